//! Groups differences and rows by their *whole value*: the value that a trial compares and a fix edits.
//!
//! The whole value of a plain key is that key's own value. Inside a shifted list or a string, a path does not
//! mean the same in both documents, so the whole value is the outermost such list or string. Whole values
//! never overlap.
//!
//! ```text
//! rule  "zones": "immutable"
//! old   {"size": 1, "zones": ["b"]}
//! new   {"size": 2, "zones": ["a", "b", "c"]}
//!
//! whole value  rows
//! size         size
//! zones        zones[0], zones[2]
//! ```
//!
//! `zones[0]` is `"b"` in Old and `"a"` in New, so restoring the old value at that path would not undo the
//! row.

use super::difference::host_of;
use super::differences::PairDifferences;
use crate::schema::{ChangeKind, DiffRow};
use indexmap::IndexMap;
use json_diff::diff::DiffSite;
use json_diff::path::{Path, Step};
use json_diff::sort::Gather;
use resource_diff::decide::SiteContext;
use std::collections::{BTreeMap, BTreeSet};

pub struct WholeValue<'r> {
    pub path: Path,
    pub context: SiteContext<'r>,
    /// The indexes of its effective differences in `PairDifferences::all`.
    pub parts: Vec<usize>,
    pub rows: Vec<&'r DiffRow>,
}

impl<'r> PairDifferences<'r> {
    /// `lists` are further values to take whole. `None` if a difference is only in the remote value.
    pub fn whole_values(&self, lists: &[&'r str]) -> Option<Vec<WholeValue<'r>>> {
        let rows = self.rows();
        let mut whole_lists = shifted_forcing_lists(rows);
        whole_lists.extend(lists);

        let mut hosts = Vec::new();
        for (index, part) in self.all.iter().enumerate().filter(|(_, part)| !part.is_settled_by_facts) {
            let context = list_around(&whole_lists, &host_of(&part.context?));
            hosts.push((context.path(), context, index));
        }

        let mut values: IndexMap<&[Step], WholeValue> = IndexMap::new();
        for (path, context, _) in &hosts {
            let value =
                WholeValue { path: path.clone(), context: *context, parts: Vec::new(), rows: Vec::new() };
            values.insert(&path.0, value);
        }
        for (path, _, index) in &hosts {
            outermost(&mut values, path)?.parts.push(*index);
        }
        for row in rows {
            if let Some(value) =
                row.origin.as_ref().and_then(|origin| outermost(&mut values, &origin.position))
            {
                value.rows.push(row);
            }
        }
        Some(values.into_values().filter(|value| !value.parts.is_empty()).collect())
    }
}

fn outermost<'v, 'r>(
    values: &'v mut IndexMap<&[Step], WholeValue<'r>>,
    Path(steps): &Path,
) -> Option<&'v mut WholeValue<'r>> {
    let index = (0..=steps.len()).find_map(|length| values.get_index_of(&steps[..length]))?;
    Some(&mut values[index])
}

/// The lists that force replacement, and in which an index does not mean the same element on both sides.
fn shifted_forcing_lists(rows: &[DiffRow]) -> BTreeSet<&str> {
    let forcing: BTreeSet<&str> =
        rows.iter().filter(|row| row.forces_replace).filter_map(|row| row.within.as_deref()).gather();

    // A removal and an addition at the same index shift nothing, so the second row cancels the first's entry.
    let mut shifting = BTreeMap::new();
    for row in rows {
        let last_step = row.origin.as_ref().and_then(|origin| origin.position.0.last());
        let is_element = row.kind != ChangeKind::Update && matches!(last_step, Some(Step::Index(_)));
        if (is_element || row.moves.is_some()) && shifting.remove(row.path.as_str()).is_none() {
            shifting.extend(row.within.as_deref().map(|list| (row.path.as_str(), list)));
        }
    }
    shifting.into_values().filter(|list| forcing.contains(list)).gather()
}

/// The outermost of some `lists` around a value, or else that value.
fn list_around<'r>(lists: &BTreeSet<&str>, value: &SiteContext<'r>) -> SiteContext<'r> {
    let SiteContext { differences, old_is, mut site, .. } = *value;
    if lists.is_empty() {
        return *value;
    }

    differences.paths.up(site.path, |path| {
        if lists.contains(differences.paths.path(&differences.pairs, path).to_string().as_str()) {
            site = DiffSite { path, kind: ChangeKind::Update };
        }
        true
    });
    SiteContext::new(differences, old_is, site)
}
