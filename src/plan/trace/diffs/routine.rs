//! Recognizes the replacements that only deploy code: a new revision, or an upload under a new hash.
//!
//! Whatever the input leaves open keeps its warning, and so does a replacement that may be spurious.

use crate::model::{ResourceChange, Section, Seen};
use crate::plan::trace::analysis::analyzed::CausalAttribute;
use crate::plan::trace::analysis::generated_names::differ_in_timestamp;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::plan::trace::{ReviewedPlan, is_change};
use crate::providers::routine::{RoutineType, set_attribute};
use crate::resource::{Documents, is_timestamp};
use crate::schema::{Action, Classification, CounterpartRelation, ReallyChanges, ReplaceOrder};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

/// The attributes that supply the content of an uploaded object.
pub const UPLOAD_SOURCES: [&str; 3] = ["source", "content", "content_base64"];

/// The attributes that hold a hash of that content.
const CONTENT_HASHES: [&str; 6] =
    ["etag", "source_hash", "detect_md5hash", "source_md5hash", "md5hash", "crc32c"];

/// The length of an abbreviated Git commit.
const MIN_HASH_LENGTH: usize = 7;

impl ReviewedPlan {
    /// Returns `Revision` or `Upload` if a resource is replaced only to deploy code.
    pub fn routine_replacement(&self, id: ChangeId) -> Option<CounterpartRelation> {
        let change = &self.changes()[id];
        if change.section != Section::Planned || self.happens(id) != Action::Replace {
            return None;
        }

        let routine = RoutineType::of(&change.r#type)?;
        if !self.is_judged_by_values(change) || !self.keeps_series(id, routine) {
            return None;
        }

        let documents = self.documents(id)?;
        if let Some(key) = &routine.upload_key {
            let reverts_drift = self.causal_attributes(id).iter().any(|attribute| attribute.reverts_drift);
            return (is_upload(&documents, key) && !reverts_drift).then_some(CounterpartRelation::Upload);
        }

        let is_harmless = keeps_stage(change, routine, &documents) && !self.may_be_shared(change, routine);
        (is_harmless && self.is_forced_by_edit(id, &documents)).then_some(CounterpartRelation::Revision)
    }

    /// Whether the input has all the changed values, and nothing else causes the replacement or says that data is at stake.
    fn is_judged_by_values(&self, change: &ResourceChange) -> bool {
        let has_other_cause = !change.other_reasons.is_empty()
            || change.has_unknown_reason
            || change.pulumi.provider_change.is_some();
        let may_omit_changes =
            change.has_elided_values() && !change.tool.compares_configurations && self.is_partial(change);
        !has_other_cause && !may_omit_changes && !change.is_type_inferred && change.is_stateful != Some(true)
    }

    fn keeps_series(&self, id: ChangeId, routine: &RoutineType) -> bool {
        let change = &self.changes()[id];
        let differences = self.analysis(id).differences.iter().filter(|each| each.class.has_effect());
        let valueless = change.printed.valueless_changes.iter().map(|(path, _)| path);

        let mut changed = differences.map(|each| &each.path).chain(valueless).chain(&change.replace_paths);
        !changed.any(|path| routine.names_series(&path.first_name()))
    }

    fn is_forced_by_edit(&self, id: ChangeId, documents: &Documents) -> bool {
        let change = &self.changes()[id];
        let attributes = self.causal_attributes(id);
        if change.tool.compares_configurations {
            return attributes.is_empty() || !attributes.iter().all(CausalAttribute::is_spurious);
        }
        attributes.iter().any(|attribute| self.is_edit(id, attribute, documents))
    }

    /// Whether a value really changes, or follows from another changing resource.
    fn is_edit(&self, id: ChangeId, attribute: &CausalAttribute, documents: &Documents) -> bool {
        let recurs = attribute.changes_each_run || is_new_time(documents, attribute.path());
        if recurs || attribute.reverts_drift {
            return false;
        }
        if attribute.is_unknown() {
            return self
                .roots_behind(id, attribute)
                .into_iter()
                .any(|root| root != id && is_change(self.happens(root)));
        }
        attribute.difference.really_changes() == ReallyChanges::Yes
    }

    /// Whether another account or stack may refer to the revision that is deleted.
    fn may_be_shared(&self, change: &ResourceChange, routine: &RoutineType) -> bool {
        if !routine.can_be_shared() {
            return false;
        }

        let mut neighbors = with_ids(self.changes()).filter(|(_, other)| other.stack == change.stack);
        let has_permission = neighbors
            .clone()
            .any(|(_, other)| routine.is_shared_by(&other.r#type) && may_refer_to(other, change));
        // If the reader does not know, assume an export when an output of the stack becomes unknown, or when
        // the input is a tool's own list of resources, which shows no outputs.
        let may_be_exported = change.cloudformation.may_be_exported.unwrap_or_else(|| {
            change.tool.lists_own_resources
                || neighbors
                    .any(|(index, other)| other.section == Section::Output && self.becomes_unknown(index))
        });
        has_permission || may_be_exported
    }

    fn becomes_unknown(&self, output: ChangeId) -> bool {
        let is_unknown = |class| matches!(class, Classification::Unknown | Classification::Masked);
        self.happens(output) == Action::Update && self.rows(output).iter().any(|row| is_unknown(row.class))
    }
}

/// Whether two values differ only in the time at which they were computed.
fn is_new_time(documents: &Documents, path: &Path) -> bool {
    let text = |side| Cursor::at(side, path.find(side)?).written();
    let (Some(old), Some(new)) = (text(&documents.old), text(&documents.new)) else { return false };
    (is_timestamp(&old) && is_timestamp(&new)) || differ_in_timestamp(&old, &new)
}

/// A permission without known dependencies may be for any revision.
fn may_refer_to(permission: &ResourceChange, revision: &ResourceChange) -> bool {
    let is_revision = |address: &String| *address == revision.address || *address == revision.name;
    permission.dependencies.is_empty()
        || permission.dependencies.iter().any(|each| is_revision(&each.address))
}

/// A deployment that is destroyed first fails while a stage points to it, or takes its own stage down.
fn keeps_stage(change: &ResourceChange, routine: &RoutineType, documents: &Documents) -> bool {
    let Some(stage) = &routine.stage else { return true };
    if let Some(order) = change.stated.as_ref().and_then(|stated| stated.order) {
        return order == ReplaceOrder::CreateFirst;
    }

    let may_hide_stage = change.has_elided_values() && !change.tool.compares_configurations;
    !may_hide_stage && set_attribute(Cursor::root(&documents.old), stage).is_none()
}

/// Whether the configuration supplies both contents, and the keys differ only in a hash.
fn is_upload(documents: &Documents, key: &str) -> bool {
    let sides = [&documents.old, &documents.new].map(|side| Cursor::root(side));
    let has_source = |side: &Cursor| UPLOAD_SOURCES.iter().any(|name| set_attribute(*side, name).is_some());

    let [Some(old_key), Some(new_key)] = sides.map(|side| set_attribute(side, key)?.text()) else {
        return false;
    };
    let is_supplied =
        sides.iter().all(has_source) || (hides_sources(documents) && has_new_content_hash(sides));
    is_supplied && differ_in_one_hash(&old_key, &new_key)
}

/// Whether text prints none of the attributes that supply the content, so that they are all unchanged.
fn hides_sources(documents: &Documents) -> bool {
    let is_hidden =
        |name: &&str| documents.new_side().at(&Path(vec![Step::Key((*name).to_owned())])) == Seen::Hidden;
    UPLOAD_SOURCES.iter().all(is_hidden)
}

/// Only content that the configuration supplies has a hash before the apply.
fn has_new_content_hash(sides: [Cursor; 2]) -> bool {
    CONTENT_HASHES.iter().any(|name| {
        let hashes = sides.map(|side| set_attribute(side, name).filter(|hash| !hash.is_opaque())?.text());
        matches!(hashes, [Some(old), Some(new)] if old != new)
    })
}

/// A date or a counter is no hash.
fn differ_in_one_hash(old: &str, new: &str) -> bool {
    let is_separator = |each: char| !each.is_ascii_alphanumeric();
    if !old.matches(is_separator).eq(new.matches(is_separator)) {
        return false;
    }

    let is_hash = |word: &str| {
        word.len() >= MIN_HASH_LENGTH
            && word.bytes().all(|byte| byte.is_ascii_hexdigit())
            && !word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let words = old.split(is_separator).zip(new.split(is_separator));
    let changed: Vec<(&str, &str)> = words.filter(|(before, after)| before != after).collect();
    matches!(changed[..], [(before, after)] if is_hash(before) && is_hash(after))
}

#[cfg(test)]
mod tests {
    use super::differ_in_one_hash;

    #[test]
    fn keys_of_an_upload_differ_in_one_hash() {
        assert!(differ_in_one_hash("builds/api-ca97811.zip", "builds/api-3e23e81.zip"));

        let others = [
            ("builds/api-ca97811.zip", "archive/api-3e23e81.zip"),
            ("builds/api-ca97811.zip", "builds/api_3e23e81.zip"),
            ("export-20260301.csv", "export-20260302.csv"),
            ("api-ca9781.zip", "api-3e23e8.zip"),
            ("api-ca97811.zip", "api-ca97811.zip"),
        ];
        for (old, new) in others {
            assert!(!differ_in_one_hash(old, new), "{old} {new}");
        }
    }
}
