//! Lists the values that may be secret because of lines that an excerpt omits. The usual redaction applies as well.
//!
//! A plain word below a hidden `credentials` key is not found. Redacting every string there would also hide `"25"` against `25`.

use super::omissions::is_omitted;
use crate::credentials::{decoded, generated_words};
use crate::secret_names::{is_secret_data, is_variable_name, is_variable_value};
use crate::syntax::cursor::Cursor;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step, is_hidden_parent};
use json_diff::pulumi_value::OMITTED;
use std::collections::BTreeMap;

const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Deeper values are redacted whole. The limit bounds recursion.
const MAX_DEPTH: usize = 200;

/// Shorter strings are valid Base64 by chance.
const MIN_BASE64_LENGTH: usize = 4;

/// The redaction scope of a hunk or a partial document.
#[derive(Clone, Copy, Default)]
pub struct SecretScope {
    /// Whether every value below a hidden parent may be secret.
    pub is_secret: bool,
    /// Whether the object is known to be of a kind other than Secret.
    is_other_kind: bool,
}

impl SecretScope {
    /// `kinds` are the Kubernetes kinds that the excerpt states. They outrank any other sign of a Secret.
    pub fn new(kinds: &[&str], suggests_secret: bool) -> SecretScope {
        // The items of a list can have any kind.
        let is_other_kind =
            !kinds.is_empty() && kinds.iter().all(|kind| *kind != "Secret" && !kind.ends_with("List"));
        SecretScope {
            is_secret: kinds.contains(&"Secret") || (suggests_secret && !is_other_kind),
            is_other_kind,
        }
    }
}

/// For two documents that may omit members, such as their `kind`.
pub fn paths_in_partial(documents: &[Document; 2]) -> Vec<Path> {
    let kinds = documents.each_ref().map(|document| Cursor::root(document).text_of("kind"));
    let shown: Vec<&str> =
        kinds.iter().flatten().map(String::as_str).filter(|kind| *kind != OMITTED).collect();

    let mut scopes = BTreeMap::new();
    scopes.insert(Path::default(), SecretScope::new(&shown, false));
    paths(documents, &scopes)
}

pub fn paths(documents: &[Document; 2], scopes: &BTreeMap<Path, SecretScope>) -> Vec<Path> {
    let mut search = ExcerptSecrets { scopes, path: Path::default(), found: Vec::new() };
    for document in documents {
        let scope = scopes.get(&Path::default()).copied().unwrap_or_default();
        search.visit(Cursor::root(document), SecretPlace { scope, ..SecretPlace::default() });
    }
    search.found
}

/// The redaction context that a value inherits from its ancestors.
#[derive(Clone, Copy, Default)]
struct SecretPlace {
    scope: SecretScope,
    is_below_hidden_parent: bool,
    /// Whether every string and number here may be secret.
    is_suspect: bool,
}

struct ExcerptSecrets<'s> {
    scopes: &'s BTreeMap<Path, SecretScope>,
    path: Path,
    found: Vec<Path>,
}

impl ExcerptSecrets<'_> {
    fn visit(&mut self, value: Cursor, place: SecretPlace) {
        if self.path.0.len() > MAX_DEPTH || is_secret(value, place) {
            return self.found.push(self.path.clone());
        }

        let has_name = value.members().any(|(key, _)| is_variable_name(&key));
        for (key, member) in value.members() {
            self.path.0.push(Step::Key(key.clone()));
            let scope = self.scopes.get(&self.path).copied().unwrap_or(place.scope);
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

impl SecretPlace {
    /// The place of a member. `has_name` says whether its object shows a `name`.
    fn inside(self, key: &str, has_name: bool) -> SecretPlace {
        let may_be_data = !self.scope.is_other_kind && (is_secret_data(key) || key == LAST_APPLIED);
        let is_nameless_value = self.is_below_hidden_parent && is_variable_value(key) && !has_name;
        SecretPlace {
            scope: self.scope,
            is_below_hidden_parent: self.is_below_hidden_parent || is_hidden_parent(key),
            is_suspect: self.is_suspect || may_be_data || is_nameless_value,
        }
    }
}

fn is_secret(value: Cursor, place: SecretPlace) -> bool {
    if !matches!(value.kind(), NodeKind::String | NodeKind::Number) || value.json() == "\"\"" {
        return false;
    }
    if place.is_suspect {
        return !is_omitted(value);
    }

    let looks_secret =
        || value.str().is_some_and(|text| is_base64_of_text(&text) || !generated_words(&text).is_empty());
    place.is_below_hidden_parent && (place.scope.is_secret || looks_secret())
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
