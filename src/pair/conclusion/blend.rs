//! Writes the old value with the changes of only some rows.
//!
//! ```text
//! old   [{"id": "a", "size": 1}]
//! new   [{"id": "b"}, {"id": "a", "size": 2}]
//!
//! row [0] alone       [{"id": "b"}, {"id": "a", "size": 1}]
//! row [1].size alone  [{"id": "a", "size": 2}]
//! ```

use crate::schema::{ChangeKind, DiffRow};
use indexmap::IndexMap;
use json_diff::diff::{DocumentRefs, PairedElement, pair_by_content};
use json_diff::json::{NodeKind, quoted};
use json_diff::path::{Path, Step};
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;

/// One bit for each row of a value, by index.
pub type RowSet = u32;

/// Stands for the changes that no row shows, such as an omitted output.
pub const UNSHOWN: RowSet = 1 << 31;

/// Deeper values are taken whole. The limit bounds recursion.
const MAX_DEPTH: usize = 64;

type BlendedValues<'d> = [Option<Cursor<'d>>; 2];

pub struct Blend {
    pub json: String,
    /// Includes each chosen row whose change was found in the values.
    pub found: RowSet,
}

/// Applies the `chosen` of the `rows` to the old one of the values at `path`.
pub fn blend(sides: BlendedValues, path: &Path, rows: &[&DiffRow], chosen: RowSet) -> Blend {
    let mut blender = Blender { rows, chosen, found: 0, position: path.clone() };
    let json = blender.value(sides, UNSHOWN).unwrap_or_default();
    Blend { json, found: blender.found }
}

struct Blender<'b> {
    rows: &'b [&'b DiffRow],
    chosen: RowSet,
    found: RowSet,
    position: Path,
}

impl Blender<'_> {
    /// `None` if the result lacks the value. A change without a row of its own belongs to the `outer` row.
    fn value(&mut self, sides: BlendedValues, outer: RowSet) -> Option<String> {
        let [old, new] = sides.map(|side| side.map(Cursor::json));
        if old == new {
            return old.map(str::to_owned);
        }

        // A removed element can have the same index as another, so match a deletion row
        // only if New lacks the value.
        let is_own = |row: &DiffRow| row.moves.is_none() && (row.kind == ChangeKind::Delete) == new.is_none();
        let row = self.row_here(&is_own).unwrap_or(outer);
        if row & self.chosen == 0 && !self.has_chosen_row_inside() {
            self.found |= row;
            return old.map(str::to_owned);
        }

        let before = std::mem::take(&mut self.found);
        let mixed = self.contents(sides, row);
        let inside = if self.found == 0 { row } else { self.found };
        self.found = before | inside;

        match inside & self.chosen {
            0 => old.map(str::to_owned),
            all if all == inside => new.map(str::to_owned),
            _ => mixed,
        }
    }

    fn contents(&mut self, [old, new]: BlendedValues, row: RowSet) -> Option<String> {
        let (old, new) = (old?, new?);
        match (old.kind(), new.kind()) {
            _ if self.position.0.len() > MAX_DEPTH => None,
            (NodeKind::Map, NodeKind::Map) => Some(new.join_like(&self.members([old, new], row))),
            (NodeKind::List, NodeKind::List) => Some(new.join_like(&self.elements(old, new, row))),
            (NodeKind::String, NodeKind::String) => {
                let documents = [read_container(old.text()?)?, read_container(new.text()?)?];
                Some(quoted(&self.contents(documents.each_ref().map(|each| Some(Cursor::root(each))), row)?))
            }
            _ => None,
        }
    }

    fn members(&mut self, maps: [Cursor; 2], row: RowSet) -> Vec<String> {
        let mut by_key: IndexMap<String, BlendedValues> = IndexMap::new();
        // Read New (side 1) first, so that the keys keep its order.
        for side in [1, 0] {
            for (key, member) in maps[side].members() {
                by_key.entry(key).or_default()[side] = Some(member);
            }
        }

        let mut members = Vec::new();
        for (key, sides) in by_key {
            let name = quoted(&key);
            members.extend(self.child(Step::Key(key), sides, row).map(|json| format!("{name}: {json}")));
        }
        members
    }

    fn elements(&mut self, old: Cursor, new: Cursor, row: RowSet) -> Vec<String> {
        let ((old, old_list), (new, new_list)) = (old.location(), new.location());
        let mut paired = pair_by_content(DocumentRefs { old, new }, old_list, new_list, false);

        let order = self.row_here(&|row| row.moves.is_some()).unwrap_or(row);
        if paired.iter().any(|each| each.moved_from.is_some()) {
            self.found |= order;
        }
        if order & self.chosen == 0 {
            restore_order(&mut paired);
        }

        let mut elements = Vec::new();
        for each in paired {
            let nodes = [(old, each.values.old), (new, each.values.new)];
            let sides = nodes.map(|(document, node)| Some(Cursor::at(document, node?)));
            elements.extend(self.child(Step::Index(each.index.into()), sides, row));
        }
        elements
    }

    fn child(&mut self, step: Step, sides: BlendedValues, outer: RowSet) -> Option<String> {
        self.position.0.push(step);
        let json = self.value(sides, outer);
        self.position.0.pop();
        json
    }

    fn has_chosen_row_inside(&self) -> bool {
        let chosen = self.rows.iter().enumerate().filter(|(index, _)| self.chosen & (1 << index) != 0);
        let mut origins = chosen.filter_map(|(_, row)| row.origin.as_ref());
        origins.any(|origin| origin.position.0.starts_with(&self.position.0))
    }

    fn row_here(&self, is_wanted: &dyn Fn(&DiffRow) -> bool) -> Option<RowSet> {
        let is_here =
            |row: &DiffRow| row.origin.as_ref().is_some_and(|origin| origin.position == self.position);
        self.rows.iter().position(|row| is_here(row) && is_wanted(row)).map(|index| 1 << index)
    }
}

/// Sorts the elements that Old has into their old order. The added ones keep their places.
fn restore_order(elements: &mut [PairedElement]) {
    let mut original: Vec<_> = elements.iter().copied().filter(|each| each.values.old.is_some()).collect();
    original.order_by_key(|each| each.values.old);

    for (slot, element) in elements.iter_mut().filter(|each| each.values.old.is_some()).zip(original) {
        *slot = element;
    }
}
