//! Converts a printed diff to old and new JSON, and records what the JSON cannot express.

use super::tree::{DiffEntry, DiffMark, DiffValue};
use crate::model::Gaps;
use crate::read::tools::common::hidden_members::{
    add_hidden_members, hidden_member, hidden_value, without_marker,
};
use crate::read::tools::common::literal::is_redacted;
use crate::read::tools::common::text_plan::{SENSITIVE, UNKNOWN};
use crate::schema::Event;
use json_diff::json::push_quoted;
use json_diff::path::{Path, Step};
use std::collections::BTreeSet;

/// Each level of `jsonencode` doubles the backslashes.
const MAX_JSON_DEPTH: usize = 4;

/// Limits the markers that keep list indexes correct, over the whole input.
const MAX_PADDING: usize = 100_000;

/// Indexes into `[old, new]` pairs.
const OLD: usize = 0;
const NEW: usize = 1;

/// Whether to write to the old and to the new side.
type SideMask = [bool; 2];
const BOTH: SideMask = [true, true];
/// Records the facts about a value without writing it.
const NEITHER: SideMask = [false, false];

#[derive(Default)]
pub struct DiffFacts {
    pub replace_paths: Vec<Path>,
    pub valueless_changes: Vec<(Path, Event)>,
    pub inexact_paths: Vec<Path>,
    pub redacted_paths: Vec<Path>,
    pub set_paths: Vec<Path>,
    pub unknown_map_entries: Vec<Path>,
    pub gaps: Gaps,
    pub sensitive_paths: Vec<Path>,
    /// Top-level attributes that are or contain unknown values.
    pub unknown: BTreeSet<String>,
    /// Top-level attributes that contain unknown values.
    pub partly_unknown: BTreeSet<String>,
    pub is_redacted: bool,
}

/// The position of a value, as a linked list on the call stack.
#[derive(Clone, Copy, Default)]
struct Trail<'p> {
    parent: Option<&'p Trail<'p>>,
    key: Option<&'p str>,
    index: usize,
    /// Paths end here: inside is embedded JSON, or an element whose index differs between the sides.
    is_sealed: bool,
    json_depth: usize,
}

impl<'p> Trail<'p> {
    fn child(&'p self, key: Option<&'p str>, index: usize) -> Trail<'p> {
        if self.is_sealed { *self } else { Trail { parent: Some(self), key, index, ..*self } }
    }

    fn ancestors(&self) -> impl Iterator<Item = &Trail<'p>> {
        std::iter::successors(Some(self), |trail| trail.parent).filter(|trail| trail.parent.is_some())
    }

    fn path(&self) -> Path {
        let step = |trail: &Trail| {
            trail.key.map_or(Step::Index(trail.index as i64), |key| Step::Key(key.to_owned()))
        };
        let mut steps: Vec<Step> = self.ancestors().map(step).collect();
        steps.reverse();
        Path(steps)
    }

    fn add_to(&self, paths: &mut Vec<Path>) {
        let path = self.path();
        if !path.0.is_empty() && paths.last() != Some(&path) {
            paths.push(path);
        }
    }

    fn insert_into(&self, paths: &mut BTreeSet<Path>) {
        if self.parent.is_some() {
            paths.insert(self.path());
        }
    }
}

/// Reused for all resources, to keep its buffers.
#[derive(Default)]
pub struct SideWriter {
    pub json: [String; 2],
    facts: DiffFacts,
    padding: usize,
    /// Counts the changes that leave both sides equal and are already accounted for.
    explained: usize,
}

impl SideWriter {
    pub fn write(&mut self, root: &DiffEntry) -> DiffFacts {
        self.json.iter_mut().for_each(String::clear);
        self.entry(root, BOTH, &Trail::default());
        std::mem::take(&mut self.facts)
    }

    fn for_sides(&mut self, mask: SideMask, write: impl Fn(&mut String)) {
        if mask[OLD] {
            write(&mut self.json[OLD]);
        }
        if mask[NEW] {
            write(&mut self.json[NEW]);
        }
    }

    fn push(&mut self, mask: SideMask, text: &str) {
        self.for_sides(mask, |json| json.push_str(text));
    }

    fn separate(&mut self, mask: SideMask) {
        self.for_sides(mask, |json| {
            if !matches!(json.as_bytes(), [.., b'{' | b'[']) {
                json.push(',');
            }
        });
    }

    fn lengths(&self) -> [usize; 2] {
        [self.json[OLD].len(), self.json[NEW].len()]
    }

    fn since(&self, starts: [usize; 2]) -> [&str; 2] {
        [&self.json[OLD][starts[OLD]..], &self.json[NEW][starts[NEW]..]]
    }

    fn entry(&mut self, entry: &DiffEntry, mask: SideMask, trail: &Trail) {
        let mask = sides_of(entry, mask);
        if entry.forces_replacement {
            trail.add_to(&mut self.facts.replace_paths);
        }
        if entry.is_truncated {
            trail.add_to(&mut self.facts.inexact_paths);
            // Record the value as partial, so that members that were cut off count as hidden, not as absent.
            trail.insert_into(&mut self.facts.gaps.partial_objects);
        }
        if let Some(new) = &entry.new {
            self.value(entry, &entry.value, [mask[OLD], false], trail);
            self.value(entry, new, [false, mask[NEW]], trail);
        } else {
            self.value(entry, &entry.value, mask, trail);
        }
    }

    /// Runs `write`, and records a valueless change if `entries` are marked as changed but come out equal.
    fn expect_difference(
        &mut self,
        entries: &[DiffEntry],
        mask: SideMask,
        trail: &Trail,
        write: &dyn Fn(&mut Self),
    ) {
        if !mask[OLD] || !mask[NEW] {
            return write(self);
        }

        let starts = self.lengths();
        let explained = self.explained;
        write(self);

        let [old, new] = self.since(starts);
        let is_marked = |entry: &DiffEntry| entry.mark != DiffMark::Same || entry.forces_replacement;
        if explained == self.explained && entries.iter().any(is_marked) && old == new {
            let event = if entries[0].is_reformatted { Event::Reformatted } else { Event::ValueHidden };
            self.facts.valueless_changes.push((trail.path(), event));
            self.explained += 1;
        }
    }

    /// Writes the old or new `value` of an entry as JSON to the sides in `mask`, and records any inexact or
    /// sensitive path.
    fn value(&mut self, entry: &DiffEntry, value: &DiffValue, mask: SideMask, trail: &Trail) {
        match value {
            DiffValue::Literal(literal) => self.push(mask, literal),
            DiffValue::String(text) => {
                self.for_sides(mask, |json| push_quoted(json, &without_marker(text)));
                if is_redacted(text) {
                    self.placeholder(mask != BOTH && !matches!(entry.new, Some(DiffValue::Unknown)), trail);
                }
            }
            DiffValue::Heredoc(texts) => {
                for side in (0..2).filter(|side| mask[*side]) {
                    push_quoted(&mut self.json[side], &without_marker(&texts[side]));
                    if is_redacted(&texts[side]) {
                        self.placeholder(entry.mark != DiffMark::Same, trail);
                    }
                }
                trail.add_to(&mut self.facts.inexact_paths);
            }
            DiffValue::Object(entries) => self.object(entries, entry.is_block, mask, trail),
            DiffValue::List(entries) => self.list(entries, entry.is_truncated, mask, trail),
            DiffValue::Json(entries) if trail.json_depth < MAX_JSON_DEPTH => {
                self.embedded(entries, mask, trail);
            }
            DiffValue::Unknown => self.unknown(entry, mask, trail),
            DiffValue::Sensitive => {
                let is_unchanged = mask == BOTH && entry.mark == DiffMark::Same && !entry.forces_replacement;
                self.push(mask, if is_unchanged { "\"(sensitive value)\"" } else { SENSITIVE });
                trail.add_to(&mut self.facts.sensitive_paths);
                self.explained += usize::from(trail.json_depth == 0);
            }
            DiffValue::Omitted | DiffValue::Hidden(_) | DiffValue::Json(_) => {
                self.push(mask, &hidden_value());
                self.placeholder(mask != BOTH, trail);
            }
        }
    }

    fn placeholder(&mut self, is_changed: bool, trail: &Trail) {
        trail.add_to(&mut self.facts.inexact_paths);
        trail.add_to(&mut self.facts.redacted_paths);
        self.facts.is_redacted |= is_changed;
    }

    fn unknown(&mut self, entry: &DiffEntry, mask: SideMask, trail: &Trail) {
        self.push([mask[OLD], false], if entry.is_block { "{}" } else { "null" });
        self.push(
            [false, mask[NEW]],
            if trail.json_depth == 0 { UNKNOWN } else { "\"(known after apply)\"" },
        );
        if entry.is_map_entry {
            trail.add_to(&mut self.facts.unknown_map_entries);
        }

        let Some(name) = trail.ancestors().last().and_then(|top| top.key) else { return };
        self.facts.unknown.insert(name.to_owned());
        if trail.is_sealed || trail.ancestors().count() > 1 {
            self.facts.partly_unknown.insert(name.to_owned());
        }
    }

    /// Writes a block or a map. As in JSON plans, the unset attributes of a block are null, and the removed
    /// keys of a map are absent.
    fn object(&mut self, entries: &[DiffEntry], is_block: bool, mask: SideMask, trail: &Trail) {
        let hides_blocks = !trail.is_sealed && entries.iter().any(|entry| entry.hides_blocks);
        self.push(mask, "{");
        for group in entries.chunk_by(|left, right| left.key == right.key) {
            let first = &group[0];
            let child = trail.child(first.key.as_deref(), 0);
            if hides_blocks && first.is_block {
                child.insert_into(&mut self.facts.gaps.unindexed_lists);
            }

            let is_unchanged_secret =
                matches!(group, [DiffEntry { mark: DiffMark::Same, value: DiffValue::Sensitive, .. }]);
            if (first.is_hidden() || is_unchanged_secret) && !first.forces_replacement {
                trail.add_to(&mut self.facts.inexact_paths);
                if !trail.is_sealed {
                    trail.insert_into(&mut self.facts.gaps.partial_objects);
                }
                if is_unchanged_secret {
                    self.value(first, &first.value, NEITHER, &child);
                }
            } else {
                self.member(group, is_block, mask, &child);
            }
        }
        // Gaps are recorded by path, and no path reaches into `jsonencode(…)`. So if an object there hides
        // members, write a marker member into the object itself.
        if trail.json_depth > 0 && mask == BOTH && entries.iter().any(DiffEntry::is_hidden) {
            self.element(mask, &hidden_member());
        }
        self.push(mask, "}");
    }

    /// Writes all entries that share a key. With `fills_null`, a side that lacks the key gets it as null.
    fn member(&mut self, group: &[DiffEntry], fills_null: bool, mask: SideMask, trail: &Trail) {
        let (mut old_count, mut new_count) = (0, 0);
        for entry in group {
            old_count += usize::from(entry.mark != DiffMark::Add);
            new_count += usize::from(entry.mark != DiffMark::Remove);
        }
        let is_list = group[0].is_block || old_count > 1 || new_count > 1;
        let mask = if fills_null || is_list {
            mask
        } else {
            [mask[OLD] && old_count > 0, mask[NEW] && new_count > 0]
        };

        self.separate(mask);
        self.for_sides(mask, |json| {
            push_quoted(json, &without_marker(group[0].key.as_deref().unwrap_or_default()));
            json.push(':');
        });

        self.expect_difference(group, mask, trail, &|writer| {
            if let Some(unknown) = group.iter().find(|entry| is_unknown_block(entry)) {
                writer.list(group, false, [mask[OLD], false], trail);
                writer.entry(unknown, [false, mask[NEW]], trail);
            } else if is_list {
                writer.list(group, false, mask, trail);
            } else {
                writer.push([mask[OLD] && old_count == 0, mask[NEW] && new_count == 0], "null");
                for entry in group {
                    writer.entry(entry, mask, trail);
                }
            }
        });
    }

    /// Writes a list. Hidden elements become markers, so that later elements keep their indexes.
    fn list(&mut self, entries: &[DiffEntry], is_truncated: bool, mask: SideMask, trail: &Trail) {
        if mask == BOTH && !trail.is_sealed && is_printed_as_set(entries) {
            trail.add_to(&mut self.facts.set_paths);
        }

        self.push(mask, "[");
        // The index of the next element on the old and on the new side.
        let mut indexes = [0, 0];
        // If an edited element has hidden parts, tag every edited object with its position, so that it pairs
        // by position. Tagging only some would make the others seem to be removed and added.
        let keeps_positions = entries.iter().any(is_partial);

        for (position, entry) in entries.iter().enumerate().filter(|(_, entry)| !is_unknown_block(entry)) {
            if let DiffValue::Hidden(count) = entry.value {
                trail.add_to(&mut self.facts.inexact_paths);
                trail.insert_into(&mut self.facts.gaps.partial_lists);
                let count = if position + 1 < entries.len() { self.pad(count, mask) } else { 0 };
                indexes = indexes.map(|index| index + count);
                continue;
            }

            let sides = sides_of(entry, mask);
            let has_index = sides == mask && (mask != BOTH || indexes[OLD] == indexes[NEW]);
            let child = if has_index {
                trail.child(None, indexes[OLD].max(indexes[NEW]))
            } else {
                Trail { is_sealed: true, ..*trail }
            };

            self.separate(sides);
            self.expect_difference(std::slice::from_ref(entry), sides, &child, &|writer| {
                writer.entry(entry, sides, &child);
            });
            let is_edited_object =
                entry.mark == DiffMark::Change && matches!(entry.value, DiffValue::Object(_));
            if keeps_positions && sides == BOTH && (is_partial(entry) || is_edited_object) {
                self.json.iter_mut().for_each(|json| add_hidden_members(json, position));
                // A nested list cannot take the marker member, so record that equal-looking
                // values may differ.
                self.facts.is_redacted |= matches!(entry.value, DiffValue::List(_));
            }
            indexes = [indexes[OLD] + usize::from(sides[OLD]), indexes[NEW] + usize::from(sides[NEW])];
        }

        let counts_elements = |entry: &DiffEntry| matches!(entry.value, DiffValue::Hidden(1..));
        if mask == BOTH && indexes[NEW] == 0 && entries.iter().any(counts_elements) {
            trail.insert_into(&mut self.facts.gaps.seemingly_emptied_lists);
        }

        // If a list in `jsonencode(…)` hides elements and one side has none yet, add a marker so that it does
        // not read as empty. Add none otherwise, because the marker would be compared with a real element.
        let is_one_side_empty = mask == BOTH && (indexes[OLD] == 0) != (indexes[NEW] == 0);
        let has_gap = is_truncated || entries.iter().any(DiffEntry::is_hidden);
        if trail.json_depth > 0 && is_one_side_empty && has_gap {
            self.element(mask, &hidden_value());
        }
        self.push(mask, "]");
    }

    fn pad(&mut self, count: usize, mask: SideMask) -> usize {
        let count = count.min(MAX_PADDING - self.padding);
        self.padding += count;
        for _ in 0..count {
            self.element(mask, &hidden_value());
        }
        count
    }

    fn element(&mut self, mask: SideMask, json: &str) {
        self.separate(mask);
        self.push(mask, json);
    }

    fn embedded(&mut self, entries: &[DiffEntry], mask: SideMask, trail: &Trail) {
        trail.add_to(&mut self.facts.inexact_paths);
        let starts = self.lengths();
        let inside = Trail { is_sealed: true, json_depth: trail.json_depth + 1, ..*trail };
        for entry in entries.iter().filter(|entry| !entry.is_hidden()) {
            self.entry(entry, mask, &inside);
        }
        for side in (0..2).filter(|side| mask[*side]) {
            let document = self.json[side].split_off(starts[side]);
            push_quoted(&mut self.json[side], &document);
        }
    }
}

fn sides_of(entry: &DiffEntry, mask: SideMask) -> SideMask {
    let [old, new] = entry.mark.sides();
    [mask[OLD] && old, mask[NEW] && new]
}

/// Terraform prints an edited object of a set as removed and added, and one of a list as changed in place.
fn is_printed_as_set(entries: &[DiffEntry]) -> bool {
    let is_object =
        |entry: &DiffEntry, mark| entry.mark == mark && matches!(entry.value, DiffValue::Object(_));
    let has_both = |entries: &[DiffEntry]| {
        [DiffMark::Remove, DiffMark::Add]
            .into_iter()
            .all(|mark| entries.iter().any(|entry| is_object(entry, mark)))
    };

    // A list of blocks is compared by index, so any removed and added block together show a set. Any other
    // list can lose an element here and gain one there, so the two must be adjacent.
    if entries.iter().any(|entry| entry.is_block) {
        has_both(entries)
    } else {
        entries.windows(2).any(has_both)
    }
}

/// `~ disk (known after apply)` stands for all blocks of its type.
fn is_unknown_block(entry: &DiffEntry) -> bool {
    entry.is_block && entry.mark != DiffMark::Remove && matches!(entry.value, DiffValue::Unknown)
}

/// Whether an updated value has hidden parts.
fn is_partial(entry: &DiffEntry) -> bool {
    let (DiffValue::Object(entries) | DiffValue::List(entries) | DiffValue::Json(entries)) = &entry.value
    else {
        return false;
    };
    entry.mark == DiffMark::Change && entries.iter().any(|child| child.is_hidden() || is_partial(child))
}
