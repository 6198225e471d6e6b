//! Lists the values that may be secret because of lines that an excerpt omits. The usual redaction applies as well.
//!
//! A plain word below a hidden `credentials` key is not found. Redacting every string there would also hide `"25"` against `25`.

use super::omissions::is_omitted;
use crate::secrets::{
    NameKind, SecretEvidence, decoded, generated_words, is_name_of_value, is_secret_data, is_variable_value,
};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step, is_hidden_parent};
use json_diff::pulumi_value::OMITTED;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Deeper values are redacted whole. The limit bounds recursion.
const MAX_DEPTH: usize = 200;

/// Shorter strings are valid Base64 by chance.
const MIN_BASE64_LENGTH: usize = 4;

/// The strings in an object's `metadata`, which have the same indentation as a Secret's data.
const METADATA: [&str; 6] = ["name", "namespace", "uid", "resourceVersion", "creationTimestamp", "selfLink"];

/// Whether an excerpt is of a Kubernetes Secret.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ObjectKind {
    Other,
    #[default]
    Unknown,
    /// Only the name of its file or section suggests it.
    LikelySecret,
    Secret,
}

impl ObjectKind {
    /// `kinds` are those that the excerpt states. They outrank any other sign of a Secret.
    pub fn stated(kinds: &[&str]) -> Option<ObjectKind> {
        if kinds.contains(&"Secret") {
            return Some(ObjectKind::Secret);
        }

        // A kind such as `List` may have Secrets among its items, so it does not rule a Secret out.
        let is_other = !kinds.is_empty() && !kinds.iter().any(|kind| kind.ends_with("List"));
        is_other.then_some(ObjectKind::Other)
    }
}

/// The redaction scope of a hunk or a partial document.
#[derive(Default)]
pub struct SecretScope {
    pub kind: ObjectKind,
    /// The sensitivity of the key that git names after `@@`.
    pub section: NameKind,
    /// Whether that key is `data` or `stringData`.
    pub is_in_data: bool,
    /// The keys whose hidden parent is at the top level.
    pub second_level_keys: BTreeSet<String>,
}

type Scopes = BTreeMap<Path, Rc<SecretScope>>;

/// The parts of the old and the new input that follow an unindented `...`.
type GapRanges = [Vec<Range<usize>>; 2];

/// For two documents that may omit members, such as their `kind`.
pub fn paths_in_partial(documents: [&Document; 2], gaps: &GapRanges) -> Vec<(Path, SecretEvidence)> {
    let kinds = documents.map(|document| Cursor::root(document).text_of("kind"));
    let shown: Vec<&str> =
        kinds.iter().flatten().map(String::as_str).filter(|kind| *kind != OMITTED).collect();

    // If an object has data that its kind does not explain, the omitted lines may hide the start of a Secret.
    let has_foreign_data = documents
        .map(Cursor::root)
        .iter()
        .any(|object| object.has("stringData") || (object.has("data") && !shown.contains(&"ConfigMap")));
    let kind = match ObjectKind::stated(&shown) {
        Some(ObjectKind::Other) if has_foreign_data => ObjectKind::Unknown,
        stated => stated.unwrap_or_default(),
    };

    let mut scopes = BTreeMap::new();
    scopes.insert(Path::default(), Rc::new(SecretScope { kind, ..SecretScope::default() }));
    [paths(documents, &scopes), paths_after_gaps(documents, gaps)].concat()
}

/// The values of a Secret that follow a gap, which may hide the line `data:`.
fn paths_after_gaps(documents: [&Document; 2], gaps: &GapRanges) -> Vec<(Path, SecretEvidence)> {
    let is_secret = |object: Cursor| object.text_of("kind").as_deref() == Some("Secret");
    let roots = documents.map(Cursor::root);
    if !roots.iter().any(|root| is_secret(*root) || root.elements().any(is_secret)) {
        return Vec::new();
    }

    let mut found = Vec::new();
    for (root, gaps) in roots.into_iter().zip(gaps) {
        let mut pending = vec![(root, Vec::new())];
        while let Some((value, steps)) = pending.pop() {
            if value.has("apiVersion") && value.has("kind") && !is_secret(value) {
                continue;
            }

            let below = |step| [&steps[..], &[step]].concat();
            let members = value.members().filter(|(key, _)| !METADATA.contains(&key.as_str()));
            pending.extend(members.map(|(key, member)| (member, below(Step::Key(key)))));
            pending.extend(
                value.elements().zip(0..).map(|(element, index)| (element, below(Step::Index(index)))),
            );

            let offset = value.location().0.source().original_offset(value.span().start) as usize;
            if may_be_secret(value) && gaps.iter().any(|gap| gap.contains(&offset)) {
                found.push((Path(steps), SecretEvidence::Suspect));
            }
        }
    }
    found
}

pub fn paths(documents: [&Document; 2], scopes: &Scopes) -> Vec<(Path, SecretEvidence)> {
    let mut search = ExcerptSecrets { scopes, path: Path::default(), found: Vec::new() };
    let scope = &scopes.get(&Path::default()).cloned().unwrap_or_default();
    for document in documents {
        search.visit(
            Cursor::root(document),
            SecretPlace { scope, is_below_hidden_parent: false, evidence: None },
        );
    }
    search.found.into_iter().map(|(path, evidence)| (at_any_position(path, documents), evidence)).collect()
}

/// In a list that grows or shrinks, an index selects another element on each side, and would have the whole list redacted.
fn at_any_position(path: Path, documents: [&Document; 2]) -> Path {
    let is_resized = |depth: usize| {
        let list = Path(path.0[..depth].to_vec());
        let lengths = documents.map(|document| Some(Cursor::at(document, list.find(document)?).length()));
        matches!(lengths, [Some(old), Some(new)] if old != new)
    };
    let is_member = matches!(path.0.last(), Some(Step::Key(_)));
    let may_shift =
        path.0.iter().enumerate().any(|(depth, step)| matches!(step, Step::Index(_)) && is_resized(depth));
    if is_member && may_shift { path.with_wildcards() } else { path }
}

/// The redaction context that a value inherits from its ancestors.
#[derive(Clone, Copy)]
struct SecretPlace<'s> {
    scope: &'s SecretScope,
    is_below_hidden_parent: bool,
    /// Why every string and number here is redacted, if they are.
    evidence: Option<SecretEvidence>,
}

struct ExcerptSecrets<'s> {
    scopes: &'s Scopes,
    path: Path,
    found: Vec<(Path, SecretEvidence)>,
}

impl ExcerptSecrets<'_> {
    fn visit(&mut self, value: Cursor, place: SecretPlace) {
        if self.path.0.len() > MAX_DEPTH {
            return self.found.push((self.path.clone(), place.evidence.unwrap_or(SecretEvidence::Suspect)));
        }
        if let Some(evidence) = evidence_for(value, place, &self.path) {
            return self.found.push((self.path.clone(), evidence));
        }

        for (key, member) in value.members() {
            let has_name =
                is_variable_value(&key) && value.members().any(|(name, _)| is_name_of_value(&name, &key));
            self.path.0.push(Step::Key(key.clone()));
            let scope = self.scopes.get(&self.path).map_or(place.scope, Rc::as_ref);
            self.visit(member, SecretPlace { scope, ..place }.inside(&key, has_name));
            self.path.0.pop();
        }
        for (index, element) in (0..).zip(value.elements()) {
            self.path.0.push(Step::Index(index));
            self.visit(element, place);
            self.path.0.pop();
        }
    }
}

impl SecretPlace<'_> {
    /// The place of a member. `has_name` says whether its object shows a `name`.
    fn inside(self, key: &str, has_name: bool) -> Self {
        SecretPlace {
            scope: self.scope,
            is_below_hidden_parent: self.is_below_hidden_parent || is_hidden_parent(key),
            evidence: self.evidence.max(self.evidence_of_key(key, has_name)),
        }
    }

    fn evidence_of_key(self, key: &str, has_name: bool) -> Option<SecretEvidence> {
        let SecretScope { kind, section, is_in_data, second_level_keys } = self.scope;
        let is_data = is_secret_data(key) || key == LAST_APPLIED || (is_hidden_parent(key) && *is_in_data);
        let is_data_member =
            self.is_below_hidden_parent && second_level_keys.contains(key) && !METADATA.contains(&key);
        if *kind == ObjectKind::Secret && (is_data || is_data_member) {
            return Some(SecretEvidence::Declared);
        }
        if is_hidden_parent(key) && section.suspects_any_value() {
            return Some(SecretEvidence::Named(*section));
        }

        let may_be_data = is_data && *kind != ObjectKind::Other;
        let may_be_in_secret = is_hidden_parent(key) && *kind >= ObjectKind::LikelySecret;
        let is_nameless_value = self.is_below_hidden_parent && is_variable_value(key) && !has_name;
        (may_be_data || may_be_in_secret || is_nameless_value).then_some(SecretEvidence::Suspect)
    }
}

fn may_be_secret(value: Cursor) -> bool {
    matches!(value.kind(), NodeKind::String | NodeKind::Number)
        && value.json() != "\"\""
        && !is_omitted(value)
}

fn evidence_for(value: Cursor, place: SecretPlace, path: &Path) -> Option<SecretEvidence> {
    if !may_be_secret(value) {
        return None;
    }
    if place.evidence.is_some() || !place.is_below_hidden_parent {
        return place.evidence;
    }

    let text = value.str()?;
    // Skip the Base64 test for a list element's `name`: one such as `LEVEL` is Base64 by chance.
    let names_element = matches!(&path.0[..], [.., Step::Index(_), Step::Key(key)] if key == "name");
    let looks_secret = (!names_element && is_base64_of_text(&text)) || !generated_words(&text).is_empty();
    looks_secret.then_some(SecretEvidence::Suspect)
}

fn is_base64_of_text(value: &str) -> bool {
    let symbols = value.trim_end();
    let is_text = |text: String| {
        !text.is_empty() && text.chars().all(|each| each.is_ascii_graphic() || each.is_ascii_whitespace())
    };
    let is_number = symbols.bytes().all(|byte| byte.is_ascii_digit());
    symbols.len() >= MIN_BASE64_LENGTH
        && !is_number
        && !symbols.contains(' ')
        && decoded(symbols).is_some_and(is_text)
}
