//! The properties of one `--diff` block, as printed.

pub struct PrintedProperty<'t> {
    pub marker: &'static str,
    /// A name, or `[N]` in a list.
    pub key: &'t str,
    pub value: PropertyValue<'t>,
    /// The value after `=>`.
    pub new_value: Option<PropertyValue<'t>>,
    pub forces_replacement: bool,
    pub column: usize,
}

pub enum PropertyValue<'t> {
    Json(&'t str),
    String(String),
    /// A string that only describes the value: an asset hash, or the visible part of a line diff.
    Excerpt(String),
    /// `encoding` is `json`, `yaml` or `json => yaml` for a string that Pulumi decoded.
    Container {
        is_list: bool,
        encoding: Option<&'t str>,
        children: Vec<PrintedProperty<'t>>,
    },
    Undisplayed,
    /// A list or an object whose children were all cut off.
    Omitted,
}
