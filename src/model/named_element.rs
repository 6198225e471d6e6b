//! A list element that stands for a member of a map, such as a container's variable or a Helm `set`.

use json_diff::path::{Literal, Step};
use resource_diff::syntax::cursor::Cursor;

/// For example `{"name": "MODE", "value": "fast"}`.
pub struct NamedElement<'d> {
    pub name: String,
    pub value: Cursor<'d>,
    /// The path from the list to the value: `[name="MODE"].value`.
    pub steps: [Step; 2],
}

impl<'d> NamedElement<'d> {
    pub fn of(element: Cursor<'d>) -> Option<NamedElement<'d>> {
        [("name", "value"), ("Name", "Value")].into_iter().find_map(|(name_key, value_key)| {
            let (name, value) = (element.text_of(name_key)?, element.get(value_key)?);
            let selector = Step::Match(vec![(name_key.to_owned(), Literal::Text(name.clone()))]);
            Some(NamedElement { name, value, steps: [selector, Step::Key(value_key.to_owned())] })
        })
    }
}
