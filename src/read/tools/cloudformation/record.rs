//! Navigates a change set. The API spells its keys as in `ResourceChange`, and the console as in `resourceChange`.

use resource_diff::syntax::cursor::Cursor;
use std::borrow::Cow;

/// An object whose members are looked up by their names in the API.
#[derive(Clone, Copy)]
pub struct Record<'d>(pub Cursor<'d>);

impl<'d> Record<'d> {
    /// The spelling of a name in this object.
    pub fn key(self, name: &'static str) -> Cow<'static, str> {
        if self.0.has(name) {
            return name.into();
        }
        let (initial, rest) = name.split_at(1);
        (initial.to_ascii_lowercase() + rest).into()
    }

    pub fn has(self, name: &'static str) -> bool {
        self.0.has(&self.key(name))
    }

    pub fn get(self, name: &'static str) -> Option<Cursor<'d>> {
        self.0.get(&self.key(name))
    }

    pub fn text_of(self, name: &'static str) -> Option<String> {
        self.get(name)?.text()
    }

    pub fn record(self, name: &'static str) -> Option<Record<'d>> {
        self.get(name).map(Record)
    }

    pub fn records(self, name: &'static str) -> impl Iterator<Item = Record<'d>> {
        self.0.elements_of(&self.key(name)).map(Record)
    }
}
