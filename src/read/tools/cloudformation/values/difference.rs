//! Decides whether two partially evaluated values resolve to different values.

use super::ssm;
use super::value::{Expr, Label, split_reference};
use crate::model::{Truth, is_mangled};
use std::collections::BTreeMap;

/// A value that an expression uses but does not show.
#[derive(Clone, Copy)]
pub enum Symbol<'v> {
    Parameter(&'v str),
    Reference(&'v str),
    /// The latest value of the Systems Manager parameter with this name.
    SsmParameter(&'v Expr),
    /// The old and the new `Fn::ImportValue` or `Fn::GetStackOutput`, and whether both have the same arguments.
    StackOutput([&'v Expr; 2], bool),
    /// Old text that has `?` in place of each non-ASCII character of the new text.
    MangledText,
}

/// Wraps a function that tells whether the deployment changes the value of a symbol.
#[derive(Clone, Copy)]
pub struct Differ<'s>(pub &'s dyn Fn(Symbol) -> Truth);

impl Differ<'_> {
    /// Assumes that every symbol keeps its value.
    pub const STATIC: Differ<'static> = Differ(&|symbol| match symbol {
        Symbol::StackOutput(_, false) => Truth::Maybe,
        Symbol::MangledText => Truth::Yes,
        _ => Truth::No,
    });

    /// Whether two expressions have different values at deployment. The wrapped function answers for symbols,
    /// such as parameters and references.
    pub fn differs(self, old: &Expr, new: &Expr) -> Truth {
        use Expr::{Absent, Call, List, Literal, Map, Parameter, Reference, Text, Typed, Unknown};
        match (old, new) {
            (Unknown, _) | (_, Unknown) => Truth::Maybe,
            (Absent, Absent) => Truth::No,
            (Text(old), Typed(new)) | (Typed(old), Text(new)) if old == new => Truth::Maybe,
            (Text(before) | Literal(before) | Typed(before), Text(after) | Literal(after) | Typed(after)) => {
                let chance = if is_mangled(before, after) {
                    self.0(Symbol::MangledText)
                } else {
                    (before != after).into()
                };
                self.with_dynamic_references(chance, old, new)
            }
            // Shortcut for the many resources whose sides share one definition: no keys need matching.
            (Map(fields), _) if std::ptr::eq(old, new) => {
                fields.values().map(|value| self.differs(value, value)).max().unwrap_or_default()
            }
            (Map(_), Map(_)) => old
                .keys_with(new)
                .map(|key| self.differs(old.get(key), new.get(key)))
                .max()
                .unwrap_or_default(),
            (List(old), List(new)) if old.len() == new.len() => self.any_differs(old, new),
            (List(_), List(_)) if old.contains(&Expr::is_absent) || new.contains(&Expr::is_absent) => {
                Truth::Maybe
            }
            (Parameter(old), Parameter(new)) if old == new => self.0(Symbol::Parameter(new)),
            (Reference(old), Reference(new)) if old == new => self.0(Symbol::Reference(new)),
            (Reference(old), Reference(new)) if are_distinct(old, new) => Truth::Yes,
            (Call(name, before, _), Call(other, after, _)) if reads_stack(name) && reads_stack(other) => {
                let is_same = name == other && self.differs(before, after) == Truth::No;
                self.0(Symbol::StackOutput([old, new], is_same))
            }
            (Call(_, before, _), Call(_, after, _)) if has_two_open_keys(old) && has_two_open_keys(new) => {
                self.lookups_differ(before.items(), after.items())
            }
            (Call(name, old, _), Call(other, new, _)) if name == other => self.calls_differ(name, old, new),
            // An export always has a value, so adding or removing an import is certainly a change.
            (Absent, Call(name, ..)) | (Call(name, ..), Absent) if name == "Fn::ImportValue" => Truth::Yes,
            (one, List(items)) | (List(items), one) if has_several(items) && is_string(one) => Truth::Yes,
            (Call(..), _) | (_, Call(..)) => Truth::Maybe,
            (Absent, value) | (value, Absent) if may_be_default(value) => Truth::Maybe,
            (Absent, _) | (_, Absent) | (List(_), List(_)) => Truth::Yes,
            _ => self.with_dynamic_references(self.strings_differ(old.parts(), new.parts()), old, new),
        }
    }

    /// Compares only the values at a schema path such as `Rules/*/Id`.
    pub fn differs_at(self, old: &Expr, new: &Expr, path: &str) -> Truth {
        let (step, rest) = path.split_once('/').unwrap_or((path, ""));
        match (old, new) {
            _ if path.is_empty() => self.differs(old, new),
            (Expr::Map(_) | Expr::Absent, Expr::Map(_) | Expr::Absent) if step != "*" => {
                self.differs_at(old.get(step), new.get(step), rest)
            }
            (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
                let path = if step == "*" { rest } else { path };
                old.iter()
                    .zip(new)
                    .map(|(old, new)| self.differs_at(old, new, path))
                    .max()
                    .unwrap_or_default()
            }
            _ => self.differs(old, new).min(Truth::Maybe),
        }
    }

    /// Whether two lists have different items with the same `key`. Items in any branch of a function may be selected.
    pub fn edits_item(self, old: &Expr, new: &Expr, key: &str) -> Truth {
        let [before, after] = [old, new].map(|list| items_by_key(list, key));
        let mut chance = Truth::No;
        for (name, before) in &before {
            let Some(after) = after.get(name) else { continue };
            // Compare each item only with the first one on the other side. If those are equal, all pairs are.
            let pairs = before.iter().map(|item| (*item, after[0]));
            for (old, new) in pairs.chain(after.iter().map(|item| (before[0], *item))) {
                let fields = old.keys_with(new).filter(|field| *field != key);
                chance =
                    fields.map(|field| self.differs(old.get(field), new.get(field))).fold(chance, Truth::max);
            }
        }

        let is_computed =
            [old, new].iter().any(|list| list.contains(&|value| matches!(value, Expr::Call(..))));
        chance.min(self.differs(old, new)).min(if is_computed { Truth::Maybe } else { Truth::Yes })
    }

    fn any_differs(self, old: &[Expr], new: &[Expr]) -> Truth {
        old.iter().zip(new).map(|(old, new)| self.differs(old, new)).max().unwrap_or_default()
    }

    fn calls_differ(self, name: &str, old: &Expr, new: &Expr) -> Truth {
        match (name, old.items(), new.items()) {
            ("Fn::Base64" | "Fn::ToJsonString", ..) => self.differs(old, new),
            ("Fn::FindInMap", old @ [Expr::Map(_), _], new @ [_, _]) => self.lookups_differ(old, new),
            _ => self.differs(old, new).min(Truth::Maybe),
        }
    }

    /// The arguments are the candidates and the unknown keys. Without a default, the deployed keys are among
    /// the old entries, so added entries do not matter.
    fn lookups_differ(self, old: &[Expr], new: &[Expr]) -> Truth {
        let of_entries = self.old_entries_differ(&old[0], &new[0], old.len() - 1);
        of_entries.max(self.any_differs(&old[1..], &new[1..])).min(Truth::Maybe)
    }

    fn old_entries_differ(self, old: &Expr, new: &Expr, levels: usize) -> Truth {
        if levels == 0 {
            return self.differs(old, new);
        }
        let entries = old.fields().iter();
        entries
            .map(|(key, entry)| self.old_entries_differ(entry, new.get(key), levels - 1))
            .max()
            .unwrap_or_default()
    }

    fn strings_differ(self, old: &[Expr], new: &[Expr]) -> Truth {
        let is_symbol = |part: &&Expr| part.scalar().is_none();
        let has_same_symbols = old.iter().filter(is_symbol).eq(new.iter().filter(is_symbol));
        let is_aligned =
            old.len() == new.len() && old.iter().zip(new).all(|(a, b)| is_symbol(&a) == is_symbol(&b));
        let has_same_text = || old.iter().map(Expr::scalar).eq(new.iter().map(Expr::scalar));
        let [old_prefix, new_prefix] =
            [old, new].map(|parts| parts.first().and_then(Expr::scalar).unwrap_or(""));
        let have_compatible_prefixes =
            || old_prefix.starts_with(new_prefix) || new_prefix.starts_with(old_prefix);

        if old.len() > 1 && is_aligned && (has_same_symbols || has_same_text()) {
            self.any_differs(old, new)
        } else if has_same_symbols || !have_compatible_prefixes() {
            Truth::Yes
        } else {
            Truth::Maybe
        }
    }

    /// Corrects the comparison of two strings for the dynamic references in them.
    fn with_dynamic_references(self, chance: Truth, old: &Expr, new: &Expr) -> Truth {
        if !old.parts().iter().chain(new.parts()).filter_map(Expr::scalar).any(has_dynamic_reference) {
            return chance;
        }
        if chance > Truth::No {
            return Truth::Maybe;
        }
        ssm::latest_references(new)
            .iter()
            .map(|name| self.0(Symbol::SsmParameter(name)))
            .fold(chance, Truth::max)
    }
}

/// Whether a value is a lookup with two unknown keys, and without a default.
fn has_two_open_keys(value: &Expr) -> bool {
    let Expr::Call(_, arguments, Label::Lookup(lookup)) = value else { return false };
    lookup.known_keys == [None, None] && arguments.items().len() == 3
}

fn items_by_key<'v>(list: &'v Expr, key: &str) -> BTreeMap<String, Vec<&'v Expr>> {
    let mut items = BTreeMap::<_, Vec<_>>::new();
    list.visit(&mut |item| {
        if let Some(name) = item.fields().get(key) {
            items.entry(name.to_json()).or_default().push(item);
        }
    });
    items
}

/// Whether an attribute, or `Ref` if it is empty, has a different value for each resource.
pub fn is_identifier(attribute: &str) -> bool {
    match attribute {
        "" => true,
        "VpcId" => false,
        _ => ["Arn", "Id", "Name", "Url", "Version"].iter().any(|end| attribute.ends_with(end)),
    }
}

/// Whether two different references read the same identifier of two resources.
fn are_distinct(old: &str, new: &str) -> bool {
    let [(_, old), (_, new)] = [old, new].map(split_reference);
    old == new && is_identifier(new)
}

/// Whether a value surely is one string. A parameter, a dynamic reference and some attributes can be lists.
fn is_string(value: &Expr) -> bool {
    match value {
        Expr::Text(text) => !has_dynamic_reference(text),
        Expr::Concat(parts) => !parts.iter().filter_map(Expr::scalar).any(has_dynamic_reference),
        Expr::Reference(target) => is_identifier(split_reference(target).1),
        Expr::Call(name, ..) => name == "Fn::ImportValue",
        _ => false,
    }
}

/// Whether a list surely has several items. A function may evaluate to `AWS::NoValue`.
fn has_several(items: &[Expr]) -> bool {
    let may_be_absent = |item: &Expr| item.contains(&Expr::is_absent) || *item == Expr::Unknown;
    items.iter().filter(|item| !may_be_absent(item)).count() > 1
}

pub fn reads_stack(function: &str) -> bool {
    matches!(function, "Fn::ImportValue" | "Fn::GetStackOutput")
}

fn has_dynamic_reference(text: &str) -> bool {
    text.contains('{') && text.contains("{{resolve:")
}

/// Whether the value may only spell out the service's default.
fn may_be_default(value: &Expr) -> bool {
    match value {
        Expr::List(items) => items.is_empty(),
        Expr::Map(fields) => fields.is_empty(),
        Expr::Typed(json) if json == "null" => true,
        Expr::Parameter(_) => true,
        _ => matches!(value.scalar(), Some("false" | "")),
    }
}
