//! A helper for table-driven normalizer tests.

/// A text and its form; nothing where it does not convert.
pub type FormTable<'a> = &'a [(&'a str, Option<&'a str>)];

/// Forms are as expected. The form of a form is itself, or it does not convert and stays itself.
pub fn check_forms(table: FormTable, form: impl Fn(&str) -> Option<String>) {
    for (text, expected) in table {
        assert_eq!(form(text).as_deref(), *expected, "{text}");
        if let Some(expected) = expected {
            assert_eq!(form(expected).as_deref().unwrap_or(expected), *expected, "the form of {text}");
        }
    }
}
