//! Pairs the parts of two templates as they are written, before any function is evaluated.

use super::calls::is_function;
use super::difference::Differ;
use super::transition::Declaration;
use super::value::Expr;
use crate::model::Truth;
use resource_diff::syntax::cursor::Cursor;

/// A declaration's kind, its name, and its old and new value as written.
pub type SectionEntry = (Declaration, String, [Expr; 2]);

/// The added, edited and removed entries of one section.
pub fn changed_entries(templates: [Cursor; 2], kind: Declaration) -> Vec<SectionEntry> {
    let Some([old, new]) = changed_section(templates, kind) else { return Vec::new() };
    let changed = new.keys_with(&old).filter(|name| old.get(name) != new.get(name));
    changed.map(|name| (kind, name.clone(), [old.get(name).clone(), new.get(name).clone()])).collect()
}

pub fn changed_section(templates: [Cursor; 2], kind: Declaration) -> Option<[Expr; 2]> {
    let [old, new] = templates.map(|template| template.get(kind.section()));
    (old.map(Cursor::json) != new.map(Cursor::json)).then(|| [old, new].map(Expr::as_written))
}

/// A scalar, a list or a call, on both sides.
pub struct LeafPair<'v> {
    pub keys: Vec<&'v str>,
    pub sides: [&'v Expr; 2],
}

impl LeafPair<'_> {
    pub fn differs(&self) -> bool {
        Differ::STATIC.differs(self.sides[0], self.sides[1]) != Truth::No
    }
}

/// All leaves of two values as written, whether or not they differ.
pub fn leaves(sides: [&Expr; 2]) -> Vec<LeafPair<'_>> {
    let mut found = Vec::new();
    collect_leaves(sides, Vec::new(), &mut found);
    found
}

fn collect_leaves<'v>(sides @ [old, new]: [&'v Expr; 2], keys: Vec<&'v str>, found: &mut Vec<LeafPair<'v>>) {
    let has_members = |side: &Expr| matches!(side, Expr::Map(_) | Expr::Absent) && !is_call(side);
    if !has_members(old) || !has_members(new) {
        return found.push(LeafPair { keys, sides });
    }

    for key in old.keys_with(new) {
        collect_leaves([old.get(key), new.get(key)], [&keys[..], &[key.as_str()]].concat(), found);
    }
}

fn is_call(value: &Expr) -> bool {
    value.fields().len() == 1 && value.fields().keys().all(|key| is_function(key))
}
