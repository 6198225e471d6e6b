//! Pairs the objects of two streams of manifests. A stream is `---` documents, an array or a `List`.
//!
//! ```text
//! old                              new
//! Service yard/crane               Service yard/crane                       one identity
//! Ingress (extensions) gate        Ingress (networking.k8s.io) yard/gate    each is the other's only match
//! ConfigMap yard/horn                                                       removed
//!                                  ConfigMap yard/bell                      added, even if it has the same data
//! Pulled: registry/yard:1.4.0                                               a stray, which is no manifest
//! ```

use super::helm::{hook_events, is_hook};
use super::{is_list, is_manifest, is_object};
use crate::providers::facts::kubernetes::{is_live_object, namespace_of};
use json_diff::json::{Document, NodeKind};
use json_diff::pulumi_value::OMITTED;
use resource_diff::syntax::cursor::{Cursor, documents};
use std::collections::BTreeMap;

/// The group from which Deployments, Ingresses and other kinds have moved.
const RETIRED_GROUP: &str = "extensions";

pub struct PairedStreams<'d> {
    /// New's objects in order, and then the removed ones.
    pub pairs: Vec<ManifestPair<'d>>,
    /// The other documents of Old and of New.
    pub strays: [Vec<Cursor<'d>>; 2],
}

impl PairedStreams<'_> {
    /// Whether `...` stands for whole objects, so that one on a single side may be neither added nor removed.
    pub fn may_omit_partner(&self) -> bool {
        let is_omitted = |stray: &Cursor| stray.str().is_some_and(|text| text == OMITTED);
        self.strays.iter().flatten().any(is_omitted)
            && self.pairs.iter().any(|pair| pair.sides.iter().any(Option::is_none))
    }

    /// Why the pairs may not be all that changes.
    pub fn gate_obstacle(&self) -> Option<&'static str> {
        let side = |index: usize| self.pairs.iter().filter_map(move |pair| pair.sides[index]);
        let (old, new) = (|| side(0), || side(1));

        if old().next().is_none() {
            Some("Old has no manifest")
        } else if new().next().is_none() {
            Some("New has no manifest")
        } else if self.strays.iter().any(|strays| !strays.is_empty()) {
            Some("a document is not a manifest")
        } else if old().chain(new()).any(holds_manifests) {
            Some("the manifests in an object's `items` are not paired")
        } else if old().any(is_live_object) {
            Some("Old was read from a cluster, so it may lack some of the applied objects")
        } else {
            None
        }
    }
}

/// The items of a typed list may omit their kind.
fn holds_manifests(object: Cursor) -> bool {
    object.elements_of("items").any(|item| is_manifest(item) || item.has("metadata"))
}

/// One object, in either stream or in both.
pub struct ManifestPair<'d> {
    /// For example `ConfigMap yard/horn`.
    pub name: String,
    pub kind: String,
    /// Set if the identities differ.
    pub former: Option<FormerIdentity>,
    pub sides: [Option<Cursor<'d>>; 2],
}

pub struct FormerIdentity {
    pub name: String,
    pub kind: String,
    /// Whether it may still be the same object, as when only one side names a namespace.
    pub may_be_same: bool,
}

impl ManifestPair<'_> {
    pub fn changes_hook(&self) -> bool {
        matches!(self.sides, [Some(old), Some(new)] if hook_events(old) != hook_events(new))
    }
}

/// Why two streams are compared as lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum PairingObstacle {
    Unreadable,
    Unnamed,
    Duplicate,
    RuleForList,
    OptionForResource,
}

impl PairingObstacle {
    pub fn note(self) -> String {
        format!("The objects are not paired by name, because {}.", self.reason())
    }

    pub fn reason(self) -> &'static str {
        match self {
            Self::Unreadable => "a document cannot be read by itself",
            Self::Unnamed => "an object has no name, as with `generateName`",
            Self::Duplicate => "an object occurs twice",
            Self::RuleForList => "a rule's path starts with `[`, `*` or `items`",
            Self::OptionForResource => "an option for a single resource is set",
        }
    }
}

/// `None` unless a side is a stream, and a side has a manifest.
pub fn pair_streams(documents: [&Document; 2]) -> Option<Result<PairedStreams<'_>, PairingObstacle>> {
    let roots = documents.map(Cursor::root);
    if !roots.into_iter().any(is_stream) {
        return None;
    }

    let [old, new] = roots.map(entries);
    if old.manifests.is_empty() && new.manifests.is_empty() {
        return None;
    }

    let strays = [old.strays, new.strays];
    Some(pair(&old.manifests, &new.manifests).map(|pairs| PairedStreams { pairs, strays }))
}

/// Pairs two lone manifests whatever their identities are, or one with a New that is no manifest.
/// `is_ignored` says whether the user ignores a key of the metadata, which then is no part of the identity.
pub fn pair_lone<'d>(
    documents: [&'d Document; 2],
    is_ignored: &dyn Fn(&str) -> bool,
) -> Option<PairedStreams<'d>> {
    let [old, new] = documents.map(Cursor::root);
    if !is_object(old) {
        return None;
    }

    let [mut before, after] = [old, new].map(ObjectIdentity::of);
    if !is_object(new) {
        return Some(PairedStreams {
            pairs: vec![before.pair([Some(old), None])],
            strays: Default::default(),
        });
    }

    if is_ignored("name") {
        before.name.clone_from(&after.name);
    }
    if is_ignored("namespace") {
        before.namespace.clone_from(&after.namespace);
    }
    let pair = ManifestPair { former: before.before(&after), ..after.pair([Some(old), Some(new)]) };
    Some(PairedStreams { pairs: vec![pair], strays: Default::default() })
}

pub fn is_stream(root: Cursor) -> bool {
    root.kind() == NodeKind::List || (is_manifest(root) && is_list(root))
}

pub fn has_only_manifests(root: Cursor) -> bool {
    let StreamEntries { manifests, strays } = entries(root);
    !manifests.is_empty() && strays.is_empty()
}

#[derive(Default)]
struct StreamEntries<'d> {
    manifests: Vec<Cursor<'d>>,
    strays: Vec<Cursor<'d>>,
}

/// The documents of a stream, with the items of each `List` in its place.
fn entries(root: Cursor) -> StreamEntries {
    let mut pending = documents(&[root]);
    pending.reverse();

    let mut entries = StreamEntries::default();
    while let Some(document) = pending.pop() {
        if stands_for_items(document) {
            pending.extend(document.elements_of("items").rev());
        } else if is_object(document) && document.text_of("kind").is_some() {
            entries.manifests.push(document);
        } else if document.kind() != NodeKind::Null {
            entries.strays.push(document);
        }
    }
    entries
}

/// Helm takes all items of a list that is a hook out of the release, which the items do not show.
fn stands_for_items(document: Cursor) -> bool {
    let has_items = document.has("items") && !document.is_no_list("items");
    has_items && is_manifest(document) && is_list(document) && !is_hook(document)
}

fn pair<'d>(old: &[Cursor<'d>], new: &[Cursor<'d>]) -> Result<Vec<ManifestPair<'d>>, PairingObstacle> {
    let [old_ids, new_ids] = [identities(old)?, identities(new)?];
    let partners = partners(&by_identity(&old_ids)?, &by_identity(&new_ids)?);

    let mut unpaired: Vec<Option<Cursor>> = old.iter().copied().map(Some).collect();
    let mut pairs = Vec::new();
    for ((identity, manifest), partner) in new_ids.iter().zip(new).zip(partners) {
        let former = partner.and_then(|index| old_ids[index].before(identity));
        let sides = [partner.and_then(|index| unpaired[index].take()), Some(*manifest)];
        pairs.push(ManifestPair { former, ..identity.pair(sides) });
    }
    for (identity, removed) in old_ids.iter().zip(unpaired).filter(|(_, manifest)| manifest.is_some()) {
        pairs.push(identity.pair([removed, None]));
    }
    Ok(pairs)
}

/// The version is no part of it. The fields are in the order by which `only_match` searches.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct ObjectIdentity {
    kind: String,
    name: String,
    group: String,
    namespace: Option<String>,
}

impl ObjectIdentity {
    fn of(manifest: Cursor) -> ObjectIdentity {
        let version = manifest.text_of("apiVersion").unwrap_or_default();
        let name = manifest.get("metadata").and_then(|metadata| metadata.get("name")?.written());
        ObjectIdentity {
            kind: manifest.text_of("kind").unwrap_or_default(),
            name: name.filter(|name| name != OMITTED).unwrap_or_default(),
            group: version.split_once('/').map_or("", |(group, _)| group).to_owned(),
            namespace: namespace_of(manifest).filter(|namespace| namespace != OMITTED),
        }
    }

    /// Describes this old identity, unless it is the `new` one.
    fn before(&self, new: &ObjectIdentity) -> Option<FormerIdentity> {
        let may_be_same = self.kind == new.kind && self.name == new.name && self.may_be(new);
        (self != new).then(|| FormerIdentity { name: self.title(), kind: self.kind.clone(), may_be_same })
    }

    fn pair<'d>(&self, sides: [Option<Cursor<'d>>; 2]) -> ManifestPair<'d> {
        ManifestPair { name: self.title(), kind: self.kind.clone(), former: None, sides }
    }

    fn title(&self) -> String {
        match &self.namespace {
            Some(namespace) => format!("{} {namespace}/{}", self.kind, self.name),
            None => format!("{} {}", self.kind, self.name),
        }
    }

    /// Whether an object of the same kind and name may be this one.
    fn may_be(&self, other: &ObjectIdentity) -> bool {
        let is_same_group =
            self.group == other.group || self.group == RETIRED_GROUP || other.group == RETIRED_GROUP;
        let is_same_namespace =
            self.namespace == other.namespace || self.namespace.is_none() || other.namespace.is_none();
        is_same_group && is_same_namespace
    }
}

/// The position of each object in its stream.
type ObjectIndex<'i> = BTreeMap<&'i ObjectIdentity, usize>;

fn identities(manifests: &[Cursor]) -> Result<Vec<ObjectIdentity>, PairingObstacle> {
    let all: Vec<_> = manifests.iter().copied().map(ObjectIdentity::of).collect();
    if all.iter().any(|identity| identity.name.is_empty()) {
        return Err(PairingObstacle::Unnamed);
    }
    Ok(all)
}

fn by_identity(identities: &[ObjectIdentity]) -> Result<ObjectIndex<'_>, PairingObstacle> {
    let mut index = BTreeMap::new();
    for (position, identity) in identities.iter().enumerate() {
        if index.insert(identity, position).is_some() {
            return Err(PairingObstacle::Duplicate);
        }
    }
    Ok(index)
}

/// For each new object, the position of its old one.
fn partners(old: &ObjectIndex, new: &ObjectIndex) -> Vec<Option<usize>> {
    let mut partners = vec![None; new.len()];
    for (identity, position) in new {
        if let Some(same) = old.get(identity) {
            partners[*position] = Some(*same);
        } else if let Some(candidate) = only_match(identity, old, new)
            && only_match(candidate, new, old).is_some()
        {
            partners[*position] = old.get(candidate).copied();
        }
    }
    partners
}

/// The one object of the `other` stream that may be this one, and that has no exact partner in its `own`.
fn only_match<'i>(
    identity: &ObjectIdentity,
    other: &ObjectIndex<'i>,
    own: &ObjectIndex,
) -> Option<&'i ObjectIdentity> {
    let first = ObjectIdentity {
        kind: identity.kind.clone(),
        name: identity.name.clone(),
        ..ObjectIdentity::default()
    };
    let following = other.range::<ObjectIdentity, _>(&first..).map(|(each, _)| *each);
    let namesakes = following.take_while(|each| each.kind == first.kind && each.name == first.name);

    let mut matches = namesakes.filter(|each| identity.may_be(each) && !own.contains_key(*each));
    match (matches.next(), matches.next()) {
        (Some(only), None) => Some(only),
        _ => None,
    }
}
