//! Recognizes Kubernetes manifests and ignores their server-set fields.

pub mod helm;
mod stream;

pub use stream::{
    ManifestPair, PairedStreams, PairingObstacle, has_only_manifests, is_stream, pair_lone, pair_streams,
};

use crate::providers::facts::kubernetes::built_in_kind;
use crate::providers::server_fields::SERVER_FIELD;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::rules::{Rules, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;
use std::sync::LazyLock;

static SERVER_FIELDS: LazyLock<Vec<Vec<String>>> = LazyLock::new(|| {
    serde_json::from_str(include_str!(concat!(env!("OUT_DIR"), "/kubernetes/server-fields.json")))
        .expect("embedded data is valid")
});

/// If both documents are manifests, adds a rule for each server-set field that they have and that `rules` does not
/// mention. With `are_manifests`, the header of a diff says so, although they may lack their `kind`.
pub fn ignore_server_fields(
    rules: Rc<Rules>,
    [old, new]: [&Document; 2],
    remote: Option<&Document>,
    are_manifests: bool,
) -> (Rc<Rules>, Option<Problem>) {
    let find = if are_manifests { as_manifest } else { manifests };
    let Some(((prefix, mut all), (_, in_new))) = find(old).zip(find(new)) else {
        return (rules, None);
    };
    all.extend(in_new);
    all.extend(remote.and_then(manifests).into_iter().flat_map(|(_, manifests)| manifests));
    let mut paths: Vec<Path> = present_fields(&all)
        .map(|keys| Path(prefix.iter().cloned().chain(keys.iter().cloned().map(Step::Key)).collect()))
        .filter(|path| !rules.rules().iter().any(|rule| rule.pattern.0.starts_with(&path.0)))
        .collect();
    paths.dedup();
    let note = (!paths.is_empty()).then(|| note([old, new]));
    (Rc::new(with_server_fields(Rc::unwrap_or_clone(rules), paths)), note)
}

pub fn with_server_fields(rules: Rules, paths: Vec<Path>) -> Rules {
    let ignore = Term::new(Word::Scope(Scope::Ignore), &format!("\"{SERVER_FIELD}\""));
    rules.before(paths.into_iter().map(|path| (path, vec![ignore.clone()])))
}

fn as_manifest(document: &Document) -> Option<(Vec<Step>, Vec<Cursor<'_>>)> {
    let root = Cursor::root(document);
    root.is_map().then(|| (Vec::new(), vec![root]))
}

/// The type under which the knowledge base describes two manifests.
pub fn manifest_type(documents: [&Document; 2]) -> Option<String> {
    let [old, new] = documents.map(|document| Some(manifests(document)?.1));
    let mut kinds = old?.into_iter().chain(new?).map(built_in_kind);
    let kind = kinds.next()?.filter(|first| kinds.all(|kind| kind.as_ref() == Some(first)));
    Some(format!("kubernetes_{}", kind.as_deref().unwrap_or("manifest").to_ascii_lowercase()))
}

fn note(documents: [&Document; 2]) -> Problem {
    let message =
        "Kubernetes manifest: server-set fields such as `status` and `metadata.resourceVersion` are ignored";
    let note = Problem::new(Code::ServerFields, message, None);
    match documents.map(|document| Cursor::root(document).get("metadata")?.text_of("uid")) {
        [Some(old), Some(new)] if old != new => {
            note.with_note("The UIDs differ: the object was recreated, or these are two objects.")
        }
        _ => note,
    }
}

/// The path to the manifests of a document, and the manifests: one, a multi-document stream, or the items of a `List`.
fn manifests(document: &Document) -> Option<(Vec<Step>, Vec<Cursor<'_>>)> {
    let root = Cursor::root(document);
    if root.kind() == NodeKind::List {
        let first = document.elements(document.root()).next()?;
        document.member(first, "apiVersion")?;
        return root.elements().all(is_manifest).then(|| (vec![Step::AnyElement], root.elements().collect()));
    }
    is_manifest(root).then(|| match root.get("items") {
        Some(items) => (vec![Step::Key("items".to_owned()), Step::AnyElement], items.elements().collect()),
        None => (Vec::new(), vec![root]),
    })
}

/// Whether a value is the manifest of one object.
pub fn is_object(value: Cursor) -> bool {
    is_manifest(value) && !is_list(value)
}

/// A custom kind can end in `List` too, but its objects have a name.
fn is_list(manifest: Cursor) -> bool {
    let kind = manifest.text_of("kind").unwrap_or_default();
    let is_built_in = kind == "List" && manifest.text_of("apiVersion").as_deref() == Some("v1");
    let has_name = manifest.get("metadata").is_some_and(|metadata| metadata.get("name").is_some());
    is_built_in || (!has_name && kind.ends_with("List"))
}

pub fn is_manifest(value: Cursor) -> bool {
    // Require a version such as `v1` or `apps/v1`. Azure resources have these keys too, with a
    // date as version.
    value.text_of("apiVersion").is_some_and(|version| version == "v1" || version.contains("/v"))
        && value.has("kind")
        && (value.has("metadata") || value.has("items"))
}

/// A map that holds only server-set fields is returned in their place, because the other side may lack it entirely.
fn present_fields(manifests: &[Cursor]) -> impl Iterator<Item = &'static [String]> {
    SERVER_FIELDS.iter().filter_map(|field| {
        let (name, parent) = field.split_last()?;
        let maps = || {
            manifests.iter().filter_map(|manifest| parent.iter().try_fold(*manifest, |map, key| map.get(key)))
        };
        let is_server_set =
            |key: &String| SERVER_FIELDS.iter().any(|other| other.split_last() == Some((key, parent)));
        let has_no_others =
            maps().all(|map| map.is_map() && map.members().all(|(key, _)| is_server_set(&key)));
        maps().any(|map| map.has(name)).then_some(if has_no_others { parent } else { field.as_slice() })
    })
}
