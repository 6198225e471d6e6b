//! Chooses the one reading of a line diff: the likely cause of its differences, if they are no edit.
//!
//! ```text
//! ===== apps/Deployment yard/crane ======
//! <   memory: 2Gi
//! >   memory: 2048Mi
//! ```
//!
//! Argo CD's old side is live, and the two values are one quantity. So the reading is `stored-form`: if this returns after each
//! apply, the server stores `2Gi`. The same lines from git get none, because both sides are the user's.

use crate::model::ATTRIBUTES;
use crate::pair::conclusion::{PairDifference, PairDifferences};
use crate::read::excerpt::{DiffSource, LineDiffHeader};
use crate::schema::{
    Action, Cause, ChangeKind, DiffReading, DiffReadingKind, KeyReason, KeyReasonKind, ReallyChanges,
};
use crate::secrets::is_variable_value;
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

const MIN_HASH_LENGTH: usize = 32;

const SERVER_FIELDS: [&str; 5] = ["resourceVersion", "uid", "generation", "creationTimestamp", "selfLink"];

/// A new value under one of these names is a deployment, although it may look generated.
const RELEASE_WORDS: [&str; 4] = ["image", "tag", "digest", "version"];

/// `securityContext`, and the members that reveal it if a diff does not show their parent. In lowercase.
const SECURITY_CONTEXT_WORDS: [&str; 14] = [
    "securitycontext",
    "apparmor",
    "capabilities",
    "fsgroup",
    "hostprocess",
    "privilege",
    "procmount",
    "readonlyrootfilesystem",
    "runas",
    "seccomp",
    "selinux",
    "supplementalgroups",
    "sysctls",
    "unconfined",
];

/// One difference of one object.
#[derive(Clone, Copy)]
struct Symptom<'d, 'r> {
    object: &'d PairDifferences<'r>,
    difference: &'d PairDifference<'r>,
}

/// The first reading that fits the objects of a diff.
pub fn reading(objects: &[PairDifferences]) -> Option<DiffReading> {
    let sources: Vec<DiffSource> =
        objects.iter().map(|object| Some(header(object)?.source)).collect::<Option<_>>()?;
    if sources.iter().any(|source| matches!(source, DiffSource::Kubectl | DiffSource::File)) {
        return None;
    }

    let (whole, edited): (Vec<_>, Vec<_>) = objects.iter().partition(|object| is_whole(object));
    let all: Vec<Symptom> = edited.into_iter().flat_map(symptoms).collect();
    let is_all_read =
        objects.iter().filter_map(PairDifferences::excerpt).all(|excerpt| excerpt.unread_hunks == 0);
    let are_all = |test: fn(&Symptom) -> bool| is_all_read && all.iter().all(test);
    let paths = |test: fn(&Symptom) -> bool| {
        all.iter().filter(|each| test(each)).map(Symptom::path_in_diff).collect::<Vec<_>>()
    };

    let has_version = all.iter().any(|each| each.key() == Some("resourceVersion"));
    if whole.is_empty() && has_version && are_all(is_server_field) {
        return reading_of(DiffReadingKind::ServerFields, paths(is_server_field));
    }
    if are_all(is_generated) && are_renamed_runs(&whole) {
        let names = whole.iter().map(|object| path_in_diff(object, &Path::default()));
        return reading_of(DiffReadingKind::Generated, names.chain(paths(is_generated)).collect());
    }

    // The remaining readings assume that Old is a live object, so give none for a Helm diff, or if a whole
    // object is added or removed.
    if !whole.is_empty() || sources.contains(&DiffSource::Helm) {
        return None;
    }
    if all.iter().any(is_removed_key) && are_all(|each| is_removed_key(each) || is_respelled(each)) {
        return reading_of(DiffReadingKind::FilledIn, paths(is_removed_key));
    }
    reading_of(DiffReadingKind::StoredForm, paths(|each| is_respelled(each) && is_safe_to_write(each)))
}

/// Marks the removed keys whose old values no reading may advise writing.
pub fn unsafe_removals(object: &PairDifferences) -> Vec<KeyReason> {
    if header(object).is_none() {
        return Vec::new();
    }

    let removals = symptoms(object).filter(|each| is_removed_key(each) && !is_safe_to_write(each));
    removals.map(|each| KeyReason::at(each.path(), KeyReasonKind::UnsafeToWrite)).collect()
}

fn reading_of(kind: DiffReadingKind, paths: Vec<String>) -> Option<DiffReading> {
    if paths.is_empty() { None } else { Some(DiffReading { kind, paths }) }
}

fn header<'r>(object: &PairDifferences<'r>) -> Option<&'r LineDiffHeader> {
    object.excerpt()?.header.as_ref()
}

fn is_whole(object: &PairDifferences) -> bool {
    matches!(object.resource.plain.action, Action::Create | Action::Delete)
}

fn symptoms<'d, 'r>(object: &'d PairDifferences<'r>) -> impl Iterator<Item = Symptom<'d, 'r>> {
    object.all.iter().map(move |difference| Symptom { object, difference })
}

/// Among several objects, a path starts with the key of its own.
fn path_in_diff(object: &PairDifferences, path: &Path) -> String {
    let key = object.excerpt().and_then(|excerpt| excerpt.object_key.clone());
    Path(key.map(Step::Key).into_iter().chain(path.0.iter().cloned()).collect()).to_string()
}

impl Symptom<'_, '_> {
    fn path(&self) -> &Path {
        &self.difference.assessed.path
    }

    fn path_in_diff(&self) -> String {
        path_in_diff(self.object, self.path())
    }

    /// `None` for a list element.
    fn key(&self) -> Option<&str> {
        if let Some(Step::Key(key)) = self.path().0.last() { Some(key) } else { None }
    }

    /// The last key or, for the value of a variable, the name beside it.
    fn name(&self) -> String {
        let key = self.path().keys().last().unwrap_or_default();
        let Some((_, parent)) = self.path().0.split_last().filter(|_| is_variable_value(key)) else {
            return key.to_owned();
        };

        let new = &self.object.reviewed.documents.new;
        let variable = Path(parent.to_vec()).find(new).and_then(|node| Cursor::at(new, node).text_of("name"));
        variable.unwrap_or_else(|| key.to_owned())
    }

    fn is_redacted(&self) -> bool {
        let masking = &self.object.reviewed.explained.masking;
        self.difference.context.is_none_or(|context| masking.unrevealed_reason(&context).is_some())
    }
}

fn is_server_field(symptom: &Symptom) -> bool {
    symptom.key().is_some_and(|key| SERVER_FIELDS.contains(&key))
}

fn is_removed_key(symptom: &Symptom) -> bool {
    symptom.difference.assessed.kind == ChangeKind::Delete && symptom.key().is_some()
}

fn is_respelled(symptom: &Symptom) -> bool {
    use Cause::{Case, KeyedOrder, LineEnd, Order, Quantity, Type, Whitespace};

    let assessed = symptom.difference.assessed;
    let is_set = |value: Option<Cursor>| value.is_some_and(|value| value.kind() != NodeKind::Null);
    matches!(assessed.cause, Type | Quantity | Case | Whitespace | LineEnd | Order | KeyedOrder)
        && assessed.really_changes() != ReallyChanges::Yes
        && symptom.difference.values().into_iter().all(is_set)
}

/// A live value may be a manual change that weakens security, which the apply would undo.
fn is_safe_to_write(symptom: &Symptom) -> bool {
    let [Some(old), new] = symptom.difference.values() else { return false };
    let text = format!("{} {}", symptom.path(), old.json()).to_ascii_lowercase().replace(['_', '-'], "");

    let is_removed_flag = new.is_none() && (old.holds_true() || text.contains("\"true\""));
    let has_server_field = is_server_field(symptom) || SERVER_FIELDS.iter().any(|key| old.has(key));
    let is_status = symptom.path().keys().any(|key| matches!(key, "status" | "managedFields"));
    let may_add_capabilities = symptom.path().has_hidden_parent() && symptom.key() == Some("add");
    let is_security_context =
        may_add_capabilities || SECURITY_CONTEXT_WORDS.iter().any(|word| text.contains(word));
    let is_exposure = is_security_context || ATTRIBUTES.is_exposure(&text);
    !(is_removed_flag || has_server_field || is_status || is_exposure || symptom.is_redacted())
}

fn is_generated(symptom: &Symptom) -> bool {
    let [Some(old), Some(new)] = symptom.difference.values().map(|value| value?.text()) else { return false };
    let name = symptom.name().to_ascii_lowercase();
    if RELEASE_WORDS.iter().any(|word| name.ends_with(word))
        || is_server_field(symptom)
        || is_respelled(symptom)
    {
        return false;
    }

    match header(symptom.object) {
        Some(header) if header.kind() == Some("Secret") && symptom.is_redacted() => {
            header.source == DiffSource::Helm
        }
        _ if old.len() != new.len() => false,
        _ => is_timestamp(&old) || is_timestamp(&new) || are_random(&old, &new),
    }
}

/// Two random values share few characters, unlike `TLSv12` and `TLSv13`.
fn are_random(old: &str, new: &str) -> bool {
    let shared = old.bytes().zip(new.bytes()).filter(|(old, new)| old == new).count();
    let is_edited_word = old.len() < MIN_HASH_LENGTH && shared * 2 > old.len();
    !is_edited_word && (looks_random(old) || looks_random(new))
}

/// A UUID, a hash, or a word of both cases and digits.
fn looks_random(text: &str) -> bool {
    let has = |test: fn(&u8) -> bool| text.as_bytes().iter().any(test);
    let is_hash =
        text.len() >= MIN_HASH_LENGTH && text.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-');
    let is_word =
        text.len() >= 5 && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/=".contains(&byte));
    let is_mixed = has(u8::is_ascii_lowercase) && has(u8::is_ascii_uppercase) && has(u8::is_ascii_digit);
    is_hash || (is_word && is_mixed && !is_size(text))
}

/// `512Mi` has both cases and digits too.
fn is_size(text: &str) -> bool {
    matches!(
        text.trim_start_matches(|each: char| each.is_ascii_digit()).as_bytes(),
        [_, b'i'] | [_, b'i', b'B']
    )
}

/// `2026-03-04T10:15`, the same without separators, or Unix seconds.
fn is_timestamp(text: &str) -> bool {
    let digits = text.bytes().filter(|byte| !b"-:T ".contains(byte)).take_while(u8::is_ascii_digit).count();
    let is_unix_time = text.len() == 10 && digits == 10 && text.starts_with('1');
    is_unix_time || (text.starts_with("20") && digits >= 12)
}

/// Whether the objects are Jobs or Pods that are each removed, and added under another suffix.
fn are_renamed_runs(whole: &[&PairDifferences]) -> bool {
    let (mut added, mut removed) = (BTreeSet::new(), BTreeSet::new());
    for object in whole {
        let Some(name) = header(object).and_then(|header| header.object.as_ref()) else { return false };
        let ("Job" | "Pod", Some((stem, _))) = (name.kind.as_str(), name.name.rsplit_once('-')) else {
            return false;
        };

        let side = if object.resource.plain.action == Action::Create { &mut added } else { &mut removed };
        side.insert(format!("{} {}/{stem}", name.kind, name.namespace));
    }
    added == removed
}
