//! Opens a value that the engine compared whole, so that each difference inside it has a row.
//!
//! ```text
//! old               new                 rows
//! "{\"limit\": 5}"  "{\"limit\": 6}"    retry.limit
//! "limit: 5"        "limit: '5'"        retry.limit
//! "limit: 5 # why"  "limit: '5'"        retry.limit, and retry for the comment
//! "gzip: off"       "gzip: 'off'"       retry.gzip, from `false` to `"off"`
//! "{\"limit\": 5}"  {"limit": "5"}      retry.limit, and retry for the shape
//! [{"limit": 5}]    {"limit": "5"}      retry[0].limit, and retry for the shape
//! ```
//!
//! A JSON string is opened for any edit, and the other values only for a type mismatch.
//!
//! Invariant: the rows of a string come from its masked text, and rules then mask each row by its own path. The
//! exact text is only used to count the differences that they miss.

use super::container_defaults::ContainerDefaults;
use super::labels::{ancestry, values_at};
use super::{MAX_NESTING, RowBuilder, understate};
use crate::resource::equivalence::{QUOTES_MATTER, Requoted};
use crate::resource::explain::{READER_CONVERTS, by_rule};
use crate::resource::review::AssessedDifference;
use crate::schema::{
    Cause, ChangeKind, Classification, DiffRow, Embedded, Evidence, MaskReason, ReallyChanges, SettledBy,
    ShownValue, ValueType,
};
use json_diff::diagnostic::Problem;
use json_diff::diff::{DiffSite, HIDDEN, NodePair, PairedElement, PathId, repeated_keys};
use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use resource_diff::compare::Differences;
use resource_diff::mismatch::may_hold_mismatch;
use resource_diff::rules::Term;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;
use resource_diff::syntax::yaml::{to_lossless_json, to_spelled_json};
use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Opening {
    JsonStrings,
    YamlStrings,
    JsonAndContainer,
    BlockAndList,
}

impl RowBuilder<'_> {
    /// The rows that replace the `outer` row of a difference, or `None` if it stays closed.
    pub(super) fn opened_rows(
        &mut self,
        whole: &AssessedDifference,
        site: DiffSite,
        outer: &DiffRow,
    ) -> Option<Vec<DiffRow>> {
        let is_different = whole.class == Classification::Different;
        if self.nesting >= MAX_NESTING || !(is_different || whole.class.is_same()) {
            return None;
        }

        let is_edited = is_different && !whole.really_changes().is_spurious();
        let requoted = requoted_in(outer);
        let (opening, inner) = match &requoted {
            Some(requoted) => self.open_requoted(site, requoted)?,
            None => self.open(site, outer, is_edited)?,
        };
        if self.has_inner_differences(site) {
            return None;
        }

        let mut rows = self.inner_rows(inner, site.path, opening == Opening::BlockAndList);
        if let Some(requoted) = &requoted {
            mark_requoted(&mut rows, requoted);
        }

        let has_mismatch = rows.iter().any(DiffRow::is_scalar_mismatch);
        let is_edited_json = is_edited && matches!(opening, Opening::JsonStrings | Opening::JsonAndContainer);
        if !has_mismatch && !is_edited_json {
            return None;
        }

        if opening != Opening::BlockAndList {
            mark_empty_strings_as_real(&mut rows);
        }
        let defaults = ContainerDefaults::of(&self.reviewed.documents, &whole.path);
        if let Some(defaults) = &defaults {
            defaults.clear(&mut rows);
        }

        let are_strings = matches!(opening, Opening::JsonStrings | Opening::YamlStrings);
        if are_strings && whole.really_changes() == ReallyChanges::Unknown && understate(&rows, whole) {
            doubt_mismatches(&mut rows);
        }

        let is_understated = understate(&rows, whole);
        if is_understated && !has_mismatch {
            return None;
        }
        let is_complete = !is_understated && self.shows_all(opening, site, outer, &rows) == Some(true);
        if !is_complete && opening == Opening::YamlStrings {
            // Keep only the type mismatches. The line diff of the whole string, added below, shows the rest.
            rows.retain(DiffRow::is_scalar_mismatch);
        }

        inherit_diagnosis(&mut rows, outer);
        self.place_in(whole, &mut rows);
        if let Some(defaults) = &defaults {
            defaults.unmark(&mut rows);
            defaults.doubt(&mut rows);
        }

        if is_understated {
            rows.push(outer.clone());
        } else if !is_complete {
            rows.push(remainder_row(outer));
        } else if matches!(opening, Opening::JsonAndContainer | Opening::BlockAndList) {
            rows.push(masked_for(shape_row(outer, &rows), mask_reason(&rows)));
        }
        Some(rows)
    }

    /// The string around a path that a rule has parsed, if the other side is an object or a list.
    pub(super) fn reshaped_around(&self, path: PathId) -> Option<PathId> {
        if self.is_plan() || !self.compared.is_in_text(path) {
            return None;
        }

        let is_reshaped = |outer: &PathId| {
            // Skip `path` itself, and the root of a nested comparison, which gets its row from the outer one.
            let is_own = *outer != path && (self.nesting == 0 || *outer != PathId::ROOT);
            let kinds = values_at(self.compared, *outer).map(|values| values.map(Cursor::kind));
            let is_parsed = !self.compared.equalities_of(*outer).is_empty();
            is_own
                && is_parsed
                && kinds.is_some_and(|[old, new]| (old == NodeKind::String) != (new == NodeKind::String))
        };
        ancestry(self.compared, path).into_iter().find(is_reshaped)
    }

    /// The row for the shape of such a string. Beside an edit inside it, the engine has no difference for
    /// that.
    pub(super) fn parsed_shape_row(&mut self, string: PathId, inner: &[DiffRow]) -> Option<DiffRow> {
        let edit = inner.iter().max_by_key(|row| (row.class.has_effect(), row.forces_replace))?;
        let site = DiffSite { path: string, kind: ChangeKind::Update };
        let context = self.reviewed.decision().sites.context_in(self.compared, site);
        let class = Classification::Same(SettledBy::Rule);
        let shape = AssessedDifference::new(context.path(), class, Cause::Layout, by_rule(&context, class));

        let row = self.row(&shape, site);
        let findings = Vec::from_iter(edit.findings.first().copied());
        let reason = mask_reason(inner);

        // Drop the evidence: that of a provider fact would say that the whole values are equal,
        // despite the edit.
        Some(masked_for(DiffRow { within: Some(row.path.clone()), findings, evidence: None, ..row }, reason))
    }

    /// Whether a rule has opened the value already, so that its difference stands only for the order.
    fn has_inner_differences(&self, site: DiffSite) -> bool {
        self.compared.equalities_of(site.path).iter().any(Term::is_of_containers)
            && self.enclosing.get_or_init(|| enclosing_paths(self.compared)).contains(&site.path)
    }

    /// Compares the contents of a row's values, if that may give rows.
    fn open(&self, site: DiffSite, outer: &DiffRow, is_edited: bool) -> Option<(Opening, Differences)> {
        use ValueType::{List, Map, String};

        let (old, new) = (outer.old.as_ref()?, outer.new.as_ref()?);
        if [old.r#type, new.r#type] == [String, String] && masked_json(old).is_none() {
            return self.open_around_secret(site);
        }

        let texts = [masked_json(old)?, masked_json(new)?];
        let compare = |documents, format| self.compared.with_documents(site, documents, format);
        let is_visible = || self.compared.is_plain(site) && !texts.iter().any(|json| json.contains(HIDDEN));

        match [old.r#type, new.r#type] {
            [String, String] if is_edited || may_hold_mismatch(texts) => match json_documents(texts) {
                Some(documents) => Some((Opening::JsonStrings, compare(documents, Embedded::Json))),
                None if texts[0].contains(':') && may_hold_mismatch(texts) => {
                    let documents = yaml_documents(texts, to_lossless_json)?;
                    Some((Opening::YamlStrings, compare(documents, Embedded::Yaml)))
                }
                None => None,
            },
            [String, List | Map] | [List | Map, String]
                if (is_edited || may_hold_mismatch(texts)) && is_visible() =>
            {
                let are_alike = |[old, new]: &[Document; 2]| old.kind(old.root()) == new.kind(new.root());
                let documents =
                    json_documents(texts).filter(|both| are_alike(both) || may_hold_mismatch(texts))?;
                Some((Opening::JsonAndContainer, compare(documents, Embedded::Json)))
            }
            [List, Map] | [Map, List] if may_hold_mismatch(texts) && is_visible() => {
                let [old, new] = values_at(self.compared, site.path)?.map(sole_block);
                let values = NodePair::both(old?.location().1, new?.location().1);
                let element = PairedElement { values, index: 0, moved_from: None };
                Some((Opening::BlockAndList, self.compared.with_pairing(site.path, &[element])))
            }
            _ => None,
        }
    }

    /// Opens two YAML strings so that a requoted value has another type on each side.
    fn open_requoted(&self, site: DiffSite, requoted: &Requoted) -> Option<(Opening, Differences)> {
        let documents = requoted.typed_documents().filter(have_distinct_keys)?;
        Some((Opening::YamlStrings, self.compared.with_documents(site, documents, Embedded::Yaml)))
    }

    /// Opens two JSON strings that a `secret` rule for an inner path hides, so that their other edits show.
    fn open_around_secret(&self, site: DiffSite) -> Option<(Opening, Differences)> {
        let context = self.reviewed.decision().sites.context_in(self.compared, site);
        let [old, new] = self.reviewed.explained.masking.strings_around_secret(&context)?;

        let documents = json_documents([&old, &new])?;
        Some((Opening::JsonStrings, self.compared.with_documents(site, documents, Embedded::Json)))
    }

    /// Whether the rows miss nothing that masking or parsing has removed, such as a password or a comment.
    /// `None` if the exact values cannot be read.
    fn shows_all(
        &mut self,
        opening: Opening,
        site: DiffSite,
        outer: &DiffRow,
        rows: &[DiffRow],
    ) -> Option<bool> {
        let exact = self.compared.json_at(site.path)?;
        let mut count_rows = |documents, format| {
            self.inner_rows(self.compared.with_documents(site, documents, format), site.path, false).len()
        };

        if opening == Opening::YamlStrings {
            let is_readable = !rows.iter().any(has_ambiguous_number);
            let keeps_comments = comments(&content(exact[0])?) == comments(&content(exact[1])?);
            let spelled = yaml_documents(exact, to_spelled_json)?;
            return Some(is_readable && keeps_comments && count_rows(spelled, Embedded::Yaml) == rows.len());
        }

        let is_exact = opening == Opening::BlockAndList || outer.new.as_ref()?.masked.is_none();
        Some(is_exact || count_rows(json_documents(exact)?, Embedded::Json) <= rows.len())
    }
}

fn enclosing_paths(compared: &Differences) -> BTreeSet<PathId> {
    let mut paths = BTreeSet::new();
    for each in &compared.all {
        paths.extend(ancestry(compared, each.site.path).into_iter().filter(|path| *path != each.site.path));
    }
    paths
}

/// `None` if the value is masked whole.
fn masked_json(value: &ShownValue) -> Option<&str> {
    value.text.as_deref().or(value.redacted_text.as_deref())
}

fn content(string_json: &str) -> Option<String> {
    Cursor::root(&json::read(string_json.into(), Limits::default()).ok()?).text()
}

/// Parses containers, and strings that hold one. `None` if they differ in a member that a later one with the
/// same key overrides, since it would have no row.
fn json_documents([old, new]: [&str; 2]) -> Option<[Document; 2]> {
    let (old, new) = (json_document(old)?, json_document(new)?);
    (overridden_members(&old) == overridden_members(&new)).then_some([old, new])
}

/// Their keys and values, alternating.
fn overridden_members(document: &Document) -> Vec<&str> {
    let mut texts = Vec::new();
    for key in repeated_keys(document) {
        let value = NodeId(key.0 + 1);
        texts.extend([document.raw(key), document.raw(value)]);
    }
    texts
}

fn json_document(json: &str) -> Option<Document> {
    // Do not open an unevaluated template function, such as `{"${…}": …}`. It is written like an object, but
    // has no members to address.
    if !json.contains(['{', '[']) || json.starts_with(r#""{\"${"#) {
        return None;
    }
    read_container(if json.starts_with('"') { content(json)? } else { json.to_owned() })
}

fn yaml_documents(
    [old, new]: [&str; 2],
    convert: fn(&str) -> Result<String, Problem>,
) -> Option<[Document; 2]> {
    let read = |json| read_container(convert(&content(json)?).ok()?);
    Some([read(old)?, read(new)?]).filter(have_distinct_keys)
}

/// Whether neither document has a duplicate key. Only the last value of such a key would be compared.
fn have_distinct_keys(documents: &[Document; 2]) -> bool {
    documents.iter().all(|document| repeated_keys(document).is_empty())
}

/// The requoted values in the masked text of a row's two strings.
fn requoted_in(DiffRow { old, new, .. }: &DiffRow) -> Option<Requoted> {
    let [old, new] = [old, new].map(|value| {
        let string = value.as_ref().filter(|value| value.r#type == ValueType::String)?;
        masked_json(string).filter(|json| json.contains(':'))
    });
    Requoted::find(&content(old?)?, &content(new?)?)
}

/// Makes the row of each requoted value a type mismatch, which is a change only for some readers.
fn mark_requoted(rows: &mut [DiffRow], requoted: &Requoted) {
    for row in rows {
        let [Some(old), Some(new)] = [&row.old, &row.new].map(|value| masked_json(value.as_ref()?)) else {
            continue;
        };
        if requoted.has_forms(old, new) || requoted.has_forms(new, old) {
            row.cause = Cause::Type;
            row.really_changes = row.really_changes.min(ReallyChanges::Unknown);
            row.evidence = Some(Evidence { reason: QUOTES_MATTER.to_owned() });
        }
    }
}

/// An object, or the only object of a list.
fn sole_block(value: Cursor) -> Option<Cursor> {
    match value.elements().as_slice() {
        [element] if element.is_map() => Some(*element),
        _ => value.is_map().then_some(value),
    }
}

/// All text that may be a YAML comment, each followed by the key on its line or the next. Its place can
/// matter, as for `#cloud-config`.
fn comments(yaml: &str) -> Vec<&str> {
    let mut found = Vec::new();
    let mut needs_key = false;
    for line in yaml.lines() {
        let (code, comment) = line.split_once('#').unzip();
        found.extend(comment);
        needs_key |= comment.is_some();

        if needs_key && let Some((key, _)) = code.unwrap_or(line).split_once(':') {
            found.push(key);
            needs_key = false;
        }
    }
    found
}

/// The JSON for a YAML number such as `0644` has a marker, and is not for display.
fn has_ambiguous_number(row: &DiffRow) -> bool {
    row.old.iter().chain(&row.new).filter_map(masked_json).any(|json| json.contains("\\udfff"))
}

/// Inside a document, an empty string is a value, as in a policy's condition.
fn mark_empty_strings_as_real(rows: &mut [DiffRow]) {
    for row in rows {
        let has_empty_string =
            row.old.iter().chain(&row.new).any(|value| value.text.as_deref() == Some("\"\""));
        if has_empty_string && row.really_changes == ReallyChanges::Unknown {
            row.cause = Cause::Real;
            row.really_changes = ReallyChanges::Yes;
        }
    }
}

/// Evidence from the content, such as an IAM policy, does not show that anything parses the string.
fn doubt_mismatches(rows: &mut [DiffRow]) {
    for row in rows.iter_mut().filter(|row| row.class.has_effect() && row.is_scalar_mismatch()) {
        row.really_changes = ReallyChanges::Unknown;
        row.evidence = Some(Evidence { reason: READER_CONVERTS.to_owned() });
    }
}

/// Passes on what is known only of the whole value: that a rule makes it equal, or that its difference matters.
fn inherit_diagnosis(rows: &mut [DiffRow], outer: &DiffRow) {
    let is_known_change = outer.really_changes == ReallyChanges::Yes && outer.evidence.is_some();
    let types_matter = is_known_change && !has_real_change(rows);

    for row in rows.iter_mut().filter(|row| row.class.has_effect()) {
        if outer.class.is_same() {
            row.class = outer.class;
            if let Some(origin) = &mut row.origin {
                origin.is_settled_by_facts = outer.is_settled_by_facts();
            }
        } else if types_matter && row.is_scalar_mismatch() {
            row.really_changes = ReallyChanges::Yes;
            row.evidence.clone_from(&outer.evidence);
        }
    }
}

/// The outer row stands only for what the inner ones miss, so the note on the whole value does not apply.
fn remainder_row(outer: &DiffRow) -> DiffRow {
    let mut row = DiffRow { within: Some(outer.path.clone()), ..outer.clone() };
    if row.really_changes.is_spurious() {
        return row;
    }

    let is_redacted = row.new.as_ref().is_some_and(|new| new.masked.is_some());
    row.evidence = is_redacted.then(|| Evidence { reason: "A redacted part may differ too.".to_owned() });
    row
}

/// The outer row stands only for the shape, so an edit inside is not counted again.
fn shape_row(outer: &DiffRow, inner: &[DiffRow]) -> DiffRow {
    let mut row = outer.clone();
    if has_real_change(inner) {
        row.really_changes = row.really_changes.min(ReallyChanges::Unknown);
    }
    row
}

/// A row for the shape prints both values whole, so it must not show what one of the `inner` rows hides.
fn mask_reason(inner: &[DiffRow]) -> Option<MaskReason> {
    inner.iter().flat_map(|row| row.old.iter().chain(&row.new)).find_map(|value| value.masked)
}

fn masked_for(mut shape: DiffRow, reason: Option<MaskReason>) -> DiffRow {
    if reason.is_some() {
        for value in shape.old.iter_mut().chain(&mut shape.new) {
            *value =
                ShownValue { text: None, redacted_text: None, spelled_text: None, masked: reason, ..*value };
        }
    }
    shape
}

fn has_real_change(rows: &[DiffRow]) -> bool {
    rows.iter().any(|row| row.class.has_effect() && row.really_changes == ReallyChanges::Yes)
}
