//! Orders the versions of `version-prefix`. Unlike a semantic version, one may be `22.04` or have four numbers.

use json_diff::json::Decimal;

pub struct DottedVersion {
    numbers: Vec<Decimal>,
    /// The first two numbers, read as one decimal.
    decimal: Decimal,
    /// Whether it was written as a JSON number. It may then have lost a zero, as `1.30` does in JavaScript.
    is_number: bool,
}

impl DottedVersion {
    /// `None` unless the text has only digits and dots.
    pub fn parse(text: &str, is_number: bool) -> Option<DottedVersion> {
        let numbers = text.split('.').map(Decimal::of_digits).collect::<Option<_>>()?;

        let mut parts = text.split('.');
        let (major, minor) = (parts.next()?, parts.next().unwrap_or_default());
        let decimal = Decimal::of_digits(&format!("{major}.{minor}"))?;
        Some(DottedVersion { numbers, decimal, is_number })
    }

    pub fn starts_with(&self, prefix: &DottedVersion) -> bool {
        self.numbers.starts_with(&prefix.numbers)
    }

    /// If either is a JSON number, it is enough that the two are in order as decimals.
    pub fn is_at_most(&self, other: &DottedVersion) -> bool {
        let may_lack_zero = self.is_number || other.is_number;
        self.significant() <= other.significant() || (may_lack_zero && self.decimal <= other.decimal)
    }

    /// The numbers without the zeros at the end, so that `14.0` does not follow `14`.
    fn significant(&self) -> &[Decimal] {
        let last = self.numbers.iter().rposition(|number| *number != Decimal::default());
        &self.numbers[..last.map_or(0, |last| last + 1)]
    }
}
