//! A helper for table-driven normalizer tests.

/// Inputs and canonical forms; `None` for invalid input.
pub type FormTable<'a> = &'a [(&'a str, Option<&'a str>)];

/// Checks each canonical form, and that normalization is idempotent.
pub fn check_forms(table: FormTable, form: impl Fn(&str) -> Option<String>) {
    for (text, expected) in table {
        assert_eq!(form(text).as_deref(), *expected, "{text}");
        if let Some(expected) = expected {
            assert_eq!(form(expected).as_deref().unwrap_or(expected), *expected, "the form of {text}");
        }
    }
}
