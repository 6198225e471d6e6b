//! Renames the old document's attributes to the new one's spelling: `principalId` to `principal_id`. Map keys are data, and stay.

use super::{AlignedPair, JsonEdit, NEW, OLD};
use crate::providers::facts::{AppliedFacts, Attribute, Trait, values_at};
use crate::providers::quirks::fold_name;
use indexmap::IndexMap;
use json_diff::diagnostic::Code;
use json_diff::json::{NodeKind, quoted};
use json_diff::path::{Path, Step};
use resource_diff::rules::Rules;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

impl AlignedPair {
    pub(super) fn respell(&mut self, applied: &AppliedFacts) -> Option<()> {
        // Do not rename keys in a Kubernetes manifest: the API server accepts only one spelling of each.
        if applied.facts.is_manifest {
            return None;
        }

        let mut renames = Renames { is_table_partial: applied.facts.is_partial, ..Renames::default() };
        for root in applied.roots() {
            let sides = [OLD, NEW].map(|side| values_at(&[&self.documents[side]], root));
            renames.block(&applied.facts.root, &root.0, &sides, false);
        }

        let Renames { edits, moves, .. } = renames;
        let (from, to) = moves.first().cloned()?;
        self.edit(OLD, edits)?;
        self.has_converted_keys = true;

        let [from, to] = [from, to].map(|Path(mut steps)| Path(Vec::from_iter(steps.pop())));
        self.note(
            OLD,
            format!("attributes are compared in the new document's spelling, such as `{to}` for `{from}`"),
        );
        self.moves.extend(moves);
        Some(())
    }

    /// Without a type, matches top-level keys only if most of them need it, and no rule names one of those.
    pub(super) fn respell_untyped(&mut self, rules: &Rules) -> Option<()> {
        if self.stated.is_some() || self.has_note(Code::ShapesDiffer) {
            return None;
        }

        let [old, new] = self.roots().map(keys_by_folded_name);
        let (old, new) = (old?, new?);
        let shared = old.iter().filter_map(|(name, key)| Some((*key, new.get(name)?.text()?)));
        let renamed: Vec<(Cursor, String)> =
            shared.filter(|(key, name)| key.text().as_ref() != Some(name)).collect();
        if 2 * renamed.len() <= old.len().min(new.len()) {
            return None;
        }

        let path_of = |name: String| Path(vec![Step::Key(name)]);
        let moves: Vec<(Path, Path)> = renamed
            .iter()
            .map(|(key, name)| (path_of(key.text().unwrap_or_default()), path_of(name.clone())))
            .collect();
        let is_named = |path: &Path| rules.rules().iter().any(|rule| rule.pattern.name() == path.name());
        if moves.iter().any(|(from, to)| is_named(from) || is_named(to)) {
            return None;
        }

        let edits = renamed.iter().map(|(key, name)| (key.range(), quoted(name))).collect();
        self.edit(OLD, edits)?;
        self.has_converted_keys = true;

        let (from, to) = moves.first()?;
        let message = format!(
            "keys are compared in the new document's spelling, such as `{to}` for `{from}`; a provider must convert them"
        );
        self.report(OLD, Code::KeysRespelled, message);
        self.moves.extend(moves);
        Some(())
    }
}

/// The keys of an object. `None` if two of them differ only in their spelling.
fn keys_by_folded_name(object: Cursor) -> Option<IndexMap<String, Cursor>> {
    let keys: IndexMap<String, Cursor> =
        object.entries().map(|(key, _)| (fold_name(&key.text().unwrap_or_default()), key)).collect();
    (keys.len() == object.entries().len()).then_some(keys)
}

#[derive(Default)]
struct Renames {
    is_table_partial: bool,
    edits: Vec<JsonEdit>,
    moves: Vec<(Path, Path)>,
}

/// The occurrences of one attribute on one side: their keys and values.
type Occurrences<'d> = Vec<(Cursor<'d>, Cursor<'d>)>;

impl Renames {
    /// Records a rename for each attribute of a block that the sides spell differently, and recurses. `sides`
    /// has all old and all new occurrences of a block.
    fn block(&mut self, block: &Attribute, steps: &[Step], sides: &[Vec<Cursor>; 2], is_nested: bool) {
        // Rename a key that the table does not list only where it must be an attribute, not a map's entry. A
        // partial table omits top-level attributes, and a full one only simple attributes inside blocks.
        let accepts_unlisted_keys = if is_nested { !self.is_table_partial } else { self.is_table_partial };
        let mut attributes: BTreeMap<String, (Option<&Attribute>, [Occurrences; 2])> = BTreeMap::new();
        for side in [OLD, NEW] {
            for (key, value) in sides[side].iter().flat_map(|object| object.entries()) {
                let text = key.text().unwrap_or_default();
                let child = block.child(&text);
                if child.is_some() || accepts_unlisted_keys {
                    let name = fold_name(child.map_or(&text, |child| &child.name));
                    let (_, members) = attributes.entry(name).or_insert((child, Default::default()));
                    members[side].push((key, value));
                }
            }
        }

        for (child, members) in attributes.values() {
            // A side with two spellings of one attribute is compared as written.
            let [Some(old), Some(new)] = members.each_ref().map(only_spelling) else { continue };

            let below = |key: &str| [steps, &[Step::Key(key.to_owned())]].concat();
            if old != new {
                self.edits.extend(members[OLD].iter().map(|(key, _)| (key.range(), quoted(&new))));
                self.moves.push((Path(below(&old)), Path(below(&new))));
            }
            if let Some(child) = child.filter(|child| child.children.is_some()) {
                let values = members.each_ref().map(|side| side.iter().map(|(_, value)| *value).collect());
                self.elements(child, below(&new), &values);
            }
        }
    }

    fn elements(&mut self, block: &Attribute, mut steps: Vec<Step>, values: &[Vec<Cursor>; 2]) {
        let is_map = block.is(Trait::Map);
        if is_map {
            steps.push(Step::Any);
        } else if values[OLD].iter().any(|value| value.kind() == NodeKind::List) {
            steps.push(Step::AnyElement);
        }
        let objects =
            values.each_ref().map(|side| side.iter().flat_map(|value| objects_in(*value, is_map)).collect());
        self.block(block, &steps, &objects, true);
    }
}

fn objects_in(value: Cursor, is_map: bool) -> Vec<Cursor> {
    match value.kind() {
        NodeKind::Map if is_map => value.entries().map(|(_, member)| member).collect(),
        NodeKind::Map => vec![value],
        _ => value.elements().collect(),
    }
}

fn only_spelling(members: &Occurrences) -> Option<String> {
    let mut spellings: BTreeSet<String> = members.iter().filter_map(|(key, _)| key.text()).collect();
    if spellings.len() == 1 { spellings.pop_first() } else { None }
}
