//! Exact decimal numbers. Values are never converted to floats, and exponents are never expanded.

use std::cmp::Ordering;

/// A number's value: `0.DIGITS × 10^exponent`, with digits that neither begin nor end with a zero.
///
/// Equal values compare equal in any notation (`42`, `42.0`, `4.2e1`), and zero has no sign. A number with an
/// exponent beyond 10^17 has no `Decimal`: it is compared as written. Defaults to zero.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decimal {
    negative: bool,
    digits: Vec<u8>,
    exponent: i64,
}

/// The maximum number of digits when an exponent is expanded.
const LONGEST: i64 = 1000;

impl Decimal {
    /// Parses exactly one JSON number; anything else is `None`.
    pub fn parse(text: &str) -> Option<Self> {
        let (end, parts) = scan(text.as_bytes(), 0).ok()?;
        if end == text.len() { value(text.as_bytes(), &parts) } else { None }
    }

    /// Parses digits with an optional decimal point, as in quantities: `007`, `1.` and `.5` are valid.
    /// Signs and exponents are not.
    pub fn of_digits(text: &str) -> Option<Self> {
        let (integer, fraction) = text.split_once('.').unwrap_or((text, ""));
        let digits = [integer.as_bytes(), fraction.as_bytes()].concat();
        let is_number = !digits.is_empty() && digits.iter().all(u8::is_ascii_digit);
        is_number.then(|| Self::normalized(false, digits, integer.len() as i64))
    }

    /// Strips leading and trailing zeros.
    fn normalized(negative: bool, mut digits: Vec<u8>, exponent: i64) -> Self {
        while digits.last() == Some(&b'0') {
            digits.pop();
        }
        let leading = digits.iter().take_while(|digit| **digit == b'0').count();
        digits.drain(..leading);
        if digits.is_empty() {
            return Decimal { negative: false, digits, exponent: 0 };
        }
        Decimal { negative, digits, exponent: exponent - leading as i64 }
    }

    /// The value times `factor × 10^places`, for factors up to 2^60.
    #[must_use]
    pub fn scaled(&self, factor: u64, places: i32) -> Self {
        let mut digits = Vec::with_capacity(self.digits.len() + 19);
        let mut carry = 0_u64;
        for digit in self.digits.iter().rev() {
            carry += u64::from(digit - b'0') * factor;
            digits.push(b'0' + (carry % 10) as u8);
            carry /= 10;
        }
        while carry > 0 {
            digits.push(b'0' + (carry % 10) as u8);
            carry /= 10;
        }
        let longer = digits.len() as i64 - self.digits.len() as i64;
        digits.reverse();
        Self::normalized(self.negative, digits, self.exponent + longer + i64::from(places))
    }

    /// Adds two non-negative values. `None` if either is negative or the sum needs over 1,000 digits.
    pub fn plus(&self, other: &Self) -> Option<Self> {
        let lowest = |decimal: &Self| decimal.exponent - decimal.digits.len() as i64;
        let (top, bottom) = (self.exponent.max(other.exponent), lowest(self).min(lowest(other)));
        if self.negative || other.negative || top - bottom > LONGEST {
            return None;
        }
        let digit = |decimal: &Self, place: i64| {
            let index = usize::try_from(decimal.exponent - 1 - place).ok();
            index.and_then(|index| decimal.digits.get(index)).map_or(0, |digit| digit - b'0')
        };
        let mut carry = 0;
        let mut digits = Vec::new();
        for place in bottom..top {
            let sum = digit(self, place) + digit(other, place) + carry;
            digits.push(b'0' + sum % 10);
            carry = sum / 10;
        }
        digits.push(b'0' + carry);
        digits.reverse();
        Some(Self::normalized(false, digits, top + 1))
    }

    /// Flips the sign. Zero stays unsigned.
    #[must_use]
    pub fn negated(self) -> Self {
        Decimal { negative: !self.negative && !self.digits.is_empty(), ..self }
    }

    /// Whether the value has no fraction.
    pub fn is_integer(&self) -> bool {
        self.exponent >= self.digits.len() as i64
    }

    /// Sign, digits and exponent; see the type.
    pub fn parts(&self) -> (bool, &[u8], i64) {
        (self.negative, &self.digits, self.exponent)
    }

    /// The canonical JSON form: an integer without trailing zeros, and an exponent.
    pub fn normal(&self) -> String {
        let sign = if self.negative { "-" } else { "" };
        match str::from_utf8(&self.digits) {
            Ok(digits) if !digits.is_empty() => {
                format!("{sign}{digits}e{}", self.exponent - self.digits.len() as i64)
            }
            _ => "0".to_owned(),
        }
    }

    /// The value without an exponent; `None` if that needs over 1,000 digits.
    pub fn plain(&self) -> Option<String> {
        if self.digits.is_empty() {
            return Some("0".to_owned());
        }
        let before_point = self.exponent.max(0);
        let zeros = (-self.exponent).max(0);
        let length = self.digits.len() as i64;
        if before_point.max(zeros).max(length) > LONGEST {
            return None;
        }
        let mut plain = String::from(if self.negative { "-" } else { "" });
        if before_point == 0 {
            plain.push_str("0.");
        }
        plain.extend((0..zeros).map(|_| '0'));
        let trailing = (0..(before_point - length).max(0)).map(|_| b'0');
        for (index, digit) in (0..).zip(self.digits.iter().copied().chain(trailing)) {
            if index == before_point && index > 0 {
                plain.push('.');
            }
            plain.push(char::from(digit));
        }
        Some(plain)
    }

    fn magnitude(&self, other: &Self) -> Ordering {
        match (self.digits.is_empty(), other.digits.is_empty()) {
            (false, false) => self.exponent.cmp(&other.exponent).then_with(|| self.digits.cmp(&other.digits)),
            (zero, other_zero) => other_zero.cmp(&zero),
        }
    }
}

impl PartialOrd for Decimal {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Decimal {
    fn cmp(&self, other: &Self) -> Ordering {
        match (self.negative, other.negative) {
            (false, false) => self.magnitude(other),
            (true, true) => other.magnitude(self),
            (negative, _) => other.negative.cmp(&negative),
        }
    }
}

/// The parts of a number literal, as byte offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NumberParts {
    start: usize,
    integer_end: usize,
    fraction_end: usize,
    end: usize,
}

/// A syntax error in a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NumberError {
    LeadingZero,
    NoDigitAfterMinus,
    NoDigitAfterPoint,
    NoDigitInExponent,
}

/// Whether a string is exactly one JSON number, even one too large for a [`Decimal`].
pub fn is_number(text: &str) -> bool {
    scan(text.as_bytes(), 0).is_ok_and(|(end, _)| end == text.len())
}

/// Scans the JSON number at `start`, returning its end offset and its parts.
#[inline]
pub fn scan(bytes: &[u8], start: usize) -> Result<(usize, NumberParts), (usize, NumberError)> {
    let skip_digits = |mut at: usize| {
        while bytes.get(at).is_some_and(u8::is_ascii_digit) {
            at += 1;
        }
        at
    };

    let first_digit = start + usize::from(bytes.get(start) == Some(&b'-'));
    let integer_end = skip_digits(first_digit);
    if integer_end == first_digit {
        return Err((first_digit, NumberError::NoDigitAfterMinus));
    }
    if bytes[first_digit] == b'0' && integer_end > first_digit + 1 {
        return Err((first_digit, NumberError::LeadingZero));
    }

    let mut fraction_end = integer_end;
    if bytes.get(integer_end) == Some(&b'.') {
        fraction_end = skip_digits(integer_end + 1);
        if fraction_end == integer_end + 1 {
            return Err((fraction_end, NumberError::NoDigitAfterPoint));
        }
    }

    let mut end = fraction_end;
    if matches!(bytes.get(end), Some(b'e' | b'E')) {
        let sign = end + 1;
        let exponent_start = sign + usize::from(matches!(bytes.get(sign), Some(b'+' | b'-')));
        end = skip_digits(exponent_start);
        if end == exponent_start {
            return Err((end, NumberError::NoDigitInExponent));
        }
    }

    Ok((end, NumberParts { start, integer_end, fraction_end, end }))
}

fn value(bytes: &[u8], parts: &NumberParts) -> Option<Decimal> {
    let part = |from: usize, to: usize| bytes.get(from..to).unwrap_or_default();
    let negative = bytes.get(parts.start) == Some(&b'-');
    let integer = part(parts.start + usize::from(negative), parts.integer_end);
    let mut digits = integer.to_vec();
    // Skip the decimal point.
    digits.extend_from_slice(part(parts.integer_end + 1, parts.fraction_end));
    let mut value = Decimal::normalized(negative, digits, integer.len() as i64);
    // Zero takes any exponent.
    if !value.digits.is_empty() {
        value.exponent += written_exponent(part(parts.fraction_end, parts.end))?;
    }
    Some(value)
}

/// Parses a suffix such as `e+12`; 0 if empty. `None` if adding the mantissa's shift could overflow.
fn written_exponent(bytes: &[u8]) -> Option<i64> {
    const LARGEST: i64 = i64::MAX / 16;
    let is_negative = bytes.get(1) == Some(&b'-');
    let mut value = 0_i64;
    for digit in bytes.iter().filter(|byte| byte.is_ascii_digit()) {
        value = value * 10 + i64::from(digit - b'0');
        if value > LARGEST {
            return None;
        }
    }
    Some(if is_negative { -value } else { value })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn decimal(text: &str) -> Decimal {
        Decimal::parse(text).unwrap_or_else(|| panic!("{text} is a number"))
    }

    #[test]
    fn one_value_in_two_spellings() {
        let table = [
            ("42", "42.0"),
            ("42", "4.2e1"),
            ("42", "420E-1"),
            ("0", "-0"),
            ("0", "0e99999999999999999999999999999999999999999999"),
            ("0.5", "5e-1"),
            ("1e5", "1e000000000000000000000000000000000000000000005"),
            ("1e1000000000", "10e999999999"),
            ("-1.50", "-15e-1"),
        ];
        for (a, b) in table {
            assert_eq!(decimal(a), decimal(b), "{a} {b}");
        }
    }

    #[test]
    fn order() {
        let ascending = [
            "-1e30",
            "-2",
            "-1.5",
            "-1e-30",
            "0",
            "1e-9",
            "0.1",
            "9007199254740992",
            "9007199254740993",
            "1e1000000000",
        ];
        for (at, a) in ascending.iter().enumerate() {
            for (other, b) in ascending.iter().enumerate() {
                assert_eq!(decimal(a).cmp(&decimal(b)), at.cmp(&other), "{a} {b}");
            }
        }
    }

    #[test]
    fn integers() {
        for (text, expected) in [
            ("3", true),
            ("3.0", true),
            ("2578225.0", true),
            ("1e3", true),
            ("0", true),
            ("0.0", true),
            ("0.3", false),
            ("1e-1", false),
            ("10e-1", true),
        ] {
            assert_eq!(decimal(text).is_integer(), expected, "{text}");
        }
    }

    #[test]
    fn plain_decimals() {
        for (text, expected) in [
            ("42.0", Some("42")),
            ("-1.50", Some("-1.5")),
            ("2.578225e+06", Some("2578225")),
            ("1e3", Some("1000")),
            ("1e-3", Some("0.001")),
            ("0.00", Some("0")),
            ("9007199254740993", Some("9007199254740993")),
            ("1e1000000000", None),
            ("1e-1000000000", None),
        ] {
            assert_eq!(decimal(text).plain().as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn digits_of_other_notations() {
        for (text, expected) in [
            ("007", Some("7")),
            ("1.", Some("1")),
            (".5", Some("0.5")),
            ("0010.500", Some("10.5")),
            ("000", Some("0")),
            ("", None),
            (".", None),
            ("-1", None),
            ("+1", None),
            ("1.2.3", None),
            ("1e3", None),
            ("1 ", None),
            ("１", None),
        ] {
            let plain = Decimal::of_digits(text).and_then(|decimal| decimal.plain());
            assert_eq!(plain.as_deref(), expected, "{text}");
        }
    }

    #[test]
    fn sums_are_exact_and_short() {
        for (a, b, expected) in [
            ("0", "0", Some("0")),
            ("0.001", "3600", Some("3600.001")),
            ("99.99", "0.01", Some("100")),
            ("1e20", "1", Some("100000000000000000001")),
            ("0", "0.5", Some("0.5")),
            ("-1", "1", None),
            ("1e1001", "1", None),
            ("1e-1001", "1", None),
        ] {
            let sum = |a: &str, b: &str| decimal(a).plus(&decimal(b)).and_then(|sum| sum.plain());
            assert_eq!(sum(a, b).as_deref(), expected, "{a} {b}");
            assert_eq!(sum(b, a).as_deref(), expected, "{b} {a}");
        }
    }

    #[test]
    fn the_other_sign() {
        for (a, b) in [("1.5", "-1.5"), ("-2e9", "2e9"), ("0", "0")] {
            assert_eq!(decimal(a).negated(), decimal(b), "{a}");
        }
    }

    #[test]
    fn not_numbers() {
        for text in
            ["", "-", "+1", "01", "1.", ".5", "1e", "1e+", " 1", "1 ", "0x10", "NaN", "1_000", "--1", "1e1e1"]
        {
            assert_eq!(Decimal::parse(text), None, "{text}");
        }
        assert_eq!(
            Decimal::parse(&format!("1e{}", "9".repeat(18))),
            None,
            "beyond the exponent limit: compared as written"
        );
    }

    proptest! {
        #[test]
        fn agrees_with_integers(a in any::<i64>(), b in any::<i64>(), zeros in 0_usize..5) {
            let spelled = format!("{b}.{}", "0".repeat(zeros + 1));
            prop_assert_eq!(decimal(&a.to_string()).cmp(&decimal(&spelled)), a.cmp(&b));
        }

        #[test]
        fn scales_and_adds_as_integers_do(a in 0..u64::MAX, b in 0..u64::MAX, power in 0_u32..=60, places in 0_u32..5) {
            let (a, b, factor) = (u128::from(a), u128::from(b), 1_u128 << power);
            let scaled = decimal(&a.to_string()).scaled(1 << power, places as i32);
            prop_assert_eq!(&scaled, &decimal(&format!("{}e{places}", a * factor)));
            prop_assert_eq!(decimal(&a.to_string()).plus(&decimal(&b.to_string())), Some(decimal(&(a + b).to_string())));
        }

        #[test]
        fn shifting_the_point_keeps_the_value(mantissa in any::<i64>(), places in 0_usize..400) {
            prop_assert_eq!(decimal(&format!("{mantissa}e{places}")), decimal(&format!("{mantissa}{}", "0".repeat(places))));
        }
    }
}
