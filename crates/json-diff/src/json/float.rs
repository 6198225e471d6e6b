//! Rounds decimals to IEEE 754 binary floats.

use super::number::Decimal;

/// An IEEE 754 binary format.
#[derive(Clone, Copy, Debug)]
pub struct Float {
    /// Every integer with at most this many digits is representable.
    exact_digits: u32,
    parse: fn(&str) -> Option<f64>,
}

impl Float {
    pub const DOUBLE: Float = Float { exact_digits: f64::DIGITS, parse: |text| text.parse().ok() };
    pub const SINGLE: Float =
        Float { exact_digits: f32::DIGITS, parse: |text| text.parse::<f32>().ok().map(f64::from) };
}

impl Decimal {
    /// Returns the exact value of the nearest float, with ties to even, or `None` on overflow.
    pub fn rounded(&self, float: Float) -> Option<Decimal> {
        let (_, _, exponent) = self.parts();
        if self.is_integer() && exponent <= i64::from(float.exact_digits) {
            return Some(self.clone());
        }

        let nearest = self.nearest(float)?;
        // A double has at most 767 significant digits. `inf` is not a decimal.
        Decimal::parse(&format!("{nearest:.766e}"))
    }

    /// Whether this is how JavaScript prints some double: with the fewest digits that identify it.
    pub fn is_shortest_double(&self) -> bool {
        let Some(nearest) = self.nearest(Float::DOUBLE) else { return false };
        Decimal::parse(&format!("{nearest:e}")).as_ref() == Some(self)
    }

    fn nearest(&self, float: Float) -> Option<f64> {
        let (negative, digits, exponent) = self.parts();
        let sign = if negative { "-" } else { "" };
        (float.parse)(&format!("{sign}0.{}e{exponent}", str::from_utf8(digits).ok()?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn is_same(a: &str, b: &str, float: Float) -> bool {
        let rounded = |text| Decimal::parse(text).unwrap().rounded(float);
        rounded(a) == rounded(b)
    }

    #[test]
    fn numbers_at_the_edges() {
        // a, b, one double, one single
        let table = [
            ("0.1", "0.1000000000000000055511151231257827", true, true),
            ("0.1", "0.10000000149011612", false, true),
            ("0.1", "0.11", false, false),
            ("9007199254740993", "9007199254740992", true, true),
            ("9007199254740992", "9007199254740994", false, true),
            ("1.7976931348623157e308", "1.7976931348623158e308", true, true),
            ("1.7976931348623157e308", "1.8e308", false, true),
            ("1e400", "1e1000000", true, true),
            ("5e-324", "4e-324", true, true),
            ("5e-324", "2e-324", false, true),
            ("2e-324", "0", true, true),
            ("1e-1000000", "0", true, true),
            ("16777217", "16777216", false, true),
        ];
        for (a, b, double, single) in table {
            assert_eq!(is_same(a, b, Float::DOUBLE), double, "{a} {b}");
            assert_eq!(is_same(a, b, Float::SINGLE), single, "{a} {b}");
        }
    }

    proptest! {
        #[test]
        fn agrees_with_the_standard_library(a in any::<f64>(), digits in "[1-9][0-9]{0,24}", exponent in -345..330_i32) {
            for text in [format!("{a:e}"), format!("{digits}e{}", exponent - digits.len() as i32)] {
                if text.contains("inf") || text.contains("NaN") {
                    continue;
                }
                let ours = Decimal::parse(&text).unwrap();
                let double: f64 = text.parse().unwrap();
                let single: f32 = text.parse().unwrap();
                let exact = |value: f64| value.is_finite().then(|| Decimal::parse(&format!("{value:.1100}")).unwrap());
                prop_assert_eq!(ours.rounded(Float::DOUBLE), exact(double), "{}", text);
                prop_assert_eq!(ours.rounded(Float::SINGLE), exact(f64::from(single)), "{}", text);
            }
        }
    }
}
