//! Converts the type mismatches inside a list, a block or a string, and leaves the rest of it as it is.
//!
//! ```text
//! old  {"ports": [80],       "retry": "{\"limit\": 5, \"mode\": \"slow\"}"}
//! new  {"ports": [22, "80"], "retry": "{\"limit\": \"5\", \"mode\": \"fast\"}"}
//!
//! edit ports[1]  80
//! edit retry     "{\"limit\": 5, \"mode\": \"fast\"}", with retry.limit in `inner`
//! ```
//!
//! The rows say where the mismatches are. They come from masked text, so each is looked up again in New.

use super::edit::{DocumentEdit, quotable};
use super::in_place::{PathEdits, has_edits_below};
use crate::pair::conclusion::{PairDifference, PairDifferences};
use crate::read::edited;
use crate::read::objects::StreamPart;
use crate::schema::{
    Action, Classification, DiffRow, FixWhen, PairEdit, PairEditKind, ReallyChanges, ValueType,
};
use json_diff::json::quoted;
use json_diff::path::{Path, Step};
use json_diff::sort::{Gather, Order};
use resource_diff::decide::SiteContext;
use resource_diff::mismatch::is_lossless_mismatch;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;
use std::collections::BTreeSet;
use std::ops::Range;

/// The lossless mismatches that an edit of New may convert.
#[derive(Default)]
pub struct Mismatches<'r> {
    /// By position in New, the JSON to write.
    converted: PathEdits,
    /// All rows, sorted by position.
    rows: Vec<(&'r Path, &'r DiffRow)>,
    /// The paths of the values that were compared again to find them.
    pub enclosing: Vec<&'r str>,
}

/// The edits inside one value.
pub struct Conversions {
    pub edits: Vec<DocumentEdit>,
    /// The action that the value still causes after them.
    pub action: Action,
}

/// A scalar of New, and the JSON that replaces it.
struct Replacement<'r> {
    path: Path,
    range: Range<usize>,
    json: String,
    /// Its own row, or those of the mismatches in its document.
    rows: Vec<(&'r Path, &'r DiffRow)>,
}

impl<'r> Mismatches<'r> {
    pub fn of(differences: &PairDifferences<'r>) -> Mismatches<'r> {
        let mut found = Mismatches::default();
        // Offer no conversions for an excerpt, which may omit elements, or for a stream of manifests, which
        // is usually rendered from a chart.
        let documents = &differences.reviewed.documents;
        let is_stream = matches!(documents.stream, Some(StreamPart::Paired | StreamPart::Object));
        if documents.excerpt.is_some() || is_stream {
            return found;
        }

        // Skip the paths at which either side has a type that the API server rejects. Its types decide the
        // fix there, and New may be the correction.
        let mistyped =
            differences.mistyped.iter().map(|wrong| &wrong.path).chain(&differences.mistyped_in_old);
        let typed: BTreeSet<Path> = mistyped.map(Path::with_wildcards).gather();

        for row in differences.rows() {
            let Some(origin) = &row.origin else { continue };
            found.rows.push((&origin.position, row));
            if origin.converted.is_some()
                && may_convert(row)
                && !typed.contains(&origin.position.with_wildcards())
            {
                found.converted.insert(origin.position.clone(), origin.converted.clone());
                found.enclosing.extend(row.within.as_deref());
            }
        }
        if !found.converted.is_empty() {
            found.rows.order_by_key(|(position, _)| *position);
        }
        found
    }

    pub fn are_below(&self, path: &Path) -> bool {
        has_edits_below(&self.converted, &path.0)
    }

    /// The conversions inside a value whose differences are `parts`, if it has any.
    pub fn convert(
        &self,
        differences: &PairDifferences,
        value: &SiteContext,
        parts: &[&PairDifference],
        is_masked: bool,
    ) -> Option<Conversions> {
        let SiteContext { documents, old, new, .. } = *value;
        let path = &value.path();
        let (old, new) = (Cursor::at(documents.old, old?), Cursor::at(documents.new, new?));
        let mut replacements = self.replacements(new, path.clone());
        if replacements.is_empty() {
            replacements.extend(self.copied_string([old, new], path));
        }

        // In a security setting, a type change that is known to matter may be deliberate, so do not undo it.
        if parts.iter().any(|part| part.is_risky) {
            replacements.retain(|each| each.really_changes() != ReallyChanges::Yes);
        }
        // If the value is declared secret, convert nothing in a document embedded in it. The fix would list
        // that document's keys, which it must not do even if the user reveals the string.
        if differences.reviewed.explained.masking.withholds(value) {
            replacements.retain(|each| !each.is_document());
        }
        if replacements.is_empty() {
            return None;
        }

        let mut action =
            differences.action_with(value, replaced(new.json(), new.range().start, &replacements));
        if action == Action::Update && parts.iter().any(|part| part.forces_beyond_rules()) {
            action = Action::Replace;
        }

        let forces = parts.iter().any(|part| part.forces_as_written);
        let edits = replacements.into_iter().map(|each| each.into_edit(forces, is_masked)).collect();
        Some(Conversions { edits, action })
    }

    /// The rows at and below a position.
    fn rows_in(&self, path: &Path) -> &[(&'r Path, &'r DiffRow)] {
        let rest = &self.rows[self.rows.partition_point(|(position, _)| *position < path)..];
        &rest[..rest.partition_point(|(position, _)| position.0.starts_with(&path.0))]
    }

    /// The scalars to replace in a value of New, in document order.
    fn replacements(&self, value: Cursor, path: Path) -> Vec<Replacement<'r>> {
        if let Some(Some(json)) = self.converted.get(&path)
            && is_lossless_mismatch(json, value.json())
        {
            // Keep only the mismatch rows, because the row of a removed element can have the same index.
            let rows =
                self.rows_in(&path).iter().copied().filter(|(_, row)| row.is_scalar_mismatch()).collect();
            return vec![Replacement { path, range: value.range(), json: json.clone(), rows }];
        }
        if !self.are_below(&path) {
            return Vec::new();
        }
        if !value.is_container() {
            return Vec::from_iter(self.corrected_json_string(value, path));
        }

        let mut all = Vec::new();
        for (index, element) in (0..).zip(value.elements()) {
            all.extend(self.replacements(element, path.join(Step::Index(index))));
        }
        for (key, member) in value.members() {
            all.extend(self.replacements(member, path.join(Step::Key(key))));
        }
        all
    }

    fn corrected_json_string(&self, string: Cursor, path: Path) -> Option<Replacement<'r>> {
        let document = read_container(string.text()?)?;
        let inner = self.replacements(Cursor::root(&document), path.clone());
        if inner.is_empty() {
            return None;
        }

        let json = quoted(&replaced(document.source().text(), 0, &inner));
        let rows = inner.into_iter().flat_map(|each| each.rows).collect();
        Some(Replacement { path, range: string.range(), json, rows })
    }

    /// Takes Old's YAML string, if only mismatches differ. A rule that parses it would hide an edited comment.
    fn copied_string(&self, [old, new]: [Cursor; 2], path: &Path) -> Option<Replacement<'r>> {
        let rows = self.rows_in(path);
        let has_only_mismatches = rows.iter().all(|(position, row)| {
            row.is_scalar_mismatch() && row.within.is_some() && self.converted.contains_key(position)
        });
        if !has_only_mismatches || old.is_container() || new.is_container() {
            return None;
        }

        // Give up unless the strings differ only in their quotes. Key order and indentation have no row, but
        // would still differ after the listed conversions.
        if unquoted(old) != unquoted(new) {
            return None;
        }
        Some(Replacement {
            path: path.clone(),
            range: new.range(),
            json: old.json().to_owned(),
            rows: rows.to_vec(),
        })
    }
}

/// The text of a string, without any quotes in it.
fn unquoted(string: Cursor) -> Option<Vec<u8>> {
    let mut text = string.text()?.into_bytes();
    text.retain(|byte| !matches!(byte, b'"' | b'\''));
    Some(text)
}

/// Outside a string, a lossless mismatch is cleared unless its type is known to matter.
fn may_convert(row: &DiffRow) -> bool {
    let is_seen_by_tool = !matches!(row.class, Classification::Ignored(_)) && !row.is_settled_by_facts();
    row.is_scalar_mismatch()
        && is_seen_by_tool
        && (row.embedded_in.is_some() || row.really_changes.is_spurious())
}

impl Replacement<'_> {
    fn is_document(&self) -> bool {
        *self.rows[0].0 != self.path
    }

    fn really_changes(&self) -> ReallyChanges {
        self.rows.iter().fold(ReallyChanges::No, |gravest, (_, row)| gravest.max(row.really_changes))
    }

    /// `forces` and `is_masked` describe the enclosing value.
    fn into_edit(self, forces: bool, is_masked: bool) -> DocumentEdit {
        let when =
            if self.really_changes().is_spurious() { FixWhen::Recommended } else { FixWhen::IfUnintended };
        let edit_of = |(position, row): &(&Path, &DiffRow)| PairEdit {
            path: position.to_string(),
            kind: PairEditKind::Convert,
            when,
            forces_replace: forces && (self.is_document() || row.forces_as_written()),
            r#type: row.old.as_ref().map(|old| old.r#type),
            value: row.old.as_ref().and_then(|old| quotable(old.text.as_deref()?, is_masked)),
            member: None,
            inner: None,
            undoes: None,
        };

        let mut shown = edit_of(&self.rows[0]);
        if self.is_document() {
            shown = PairEdit {
                path: self.path.to_string(),
                r#type: Some(ValueType::String),
                value: quotable(&self.json, is_masked),
                inner: Some(self.rows.iter().map(edit_of).collect()),
                ..shown
            };
        }
        DocumentEdit { path: self.path, json: Some(self.json), shown }
    }
}

/// Applies replacements to a text that starts at the offset `start` of their document.
fn replaced(text: &str, start: usize, replacements: &[Replacement]) -> String {
    let edit_of = |each: &Replacement| (each.range.start - start..each.range.end - start, each.json.clone());
    edited(text, &replacements.iter().map(edit_of).collect::<Vec<_>>()).0
}
