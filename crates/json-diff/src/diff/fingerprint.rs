//! Summarizes a list element for matching. Hashes only choose which elements to compare, so a collision
//! cannot hide a difference.

use crate::json::{Document, NodeId, NodeKind, hash_bytes};

/// Stands for values that plan text hides. It is a noncharacter, which Unicode reserves for internal use. As a member of list elements,
/// it is equal only in those that the tool pairs.
pub const HIDDEN: &str = "\u{fdd0}";

/// Members that identify an element, the best first. Members that end in `name` come next.
const IDENTITY_KEYS: [&[u8]; 6] = [HIDDEN.as_bytes(), b"name", b"key", b"sid", b"urn", b"id"];

pub type FeatureHash = [u8; 4];

pub struct Fingerprint {
    /// The key and the value of the identifying member.
    pub identity: Option<[FeatureHash; 2]>,
    /// One hash of path and value for each known, non-empty scalar, sorted and without duplicates.
    pub features: Vec<FeatureHash>,
}

impl Fingerprint {
    pub fn new(document: &Document, element: NodeId) -> Fingerprint {
        let mut features = Vec::new();
        let mut pending = vec![(0, element)];
        while let Some((path, node)) = pending.pop() {
            match document.kind(node) {
                NodeKind::Map => pending.extend(
                    document.members(node).map(|member| (extend(path, document, member.key), member.value)),
                ),
                NodeKind::List => pending.extend(document.elements(node).map(|inner| (path, inner))),
                _ if is_informative(document, node) => features.push(extend(path, document, node)),
                _ => {}
            }
        }
        features.sort_unstable();
        features.dedup();
        let features = features.into_iter().map(u32::to_be_bytes).collect();
        Fingerprint { identity: identity(document, element), features }
    }

    /// Whether the two have no conflicting identity and share at least half of the smaller one's features.
    pub fn is_similar_to(&self, other: &Fingerprint) -> bool {
        let conflicts = self.identity.zip(other.identity).is_some_and(|(a, b)| a[0] == b[0] && a[1] != b[1]);
        let shared = self.features.iter().filter(|feature| other.features.binary_search(feature).is_ok());
        !conflicts && 2 * shared.count() >= self.features.len().min(other.features.len())
    }
}

/// Returns hashes of the key and the value of an element's identifying member.
pub fn identity(document: &Document, element: NodeId) -> Option<[FeatureHash; 2]> {
    if document.kind(element) != NodeKind::Map {
        return None;
    }
    let ranked = document.members(element).filter_map(|member| {
        let key = document.content(member.key);
        let is_name = key.ends_with(b"name") || key.ends_with(b"Name");
        let rank = IDENTITY_KEYS.iter().position(|known| key.eq_ignore_ascii_case(known));
        let rank = rank.or(is_name.then_some(IDENTITY_KEYS.len()))?;
        is_informative(document, member.value).then_some((rank, member))
    });
    let (_, member) = ranked.min_by_key(|(rank, _)| *rank)?;
    Some([member.key, member.value].map(|node| extend(0, document, node).to_be_bytes()))
}

pub fn is_informative(document: &Document, node: NodeId) -> bool {
    !matches!(document.kind(node), NodeKind::Null | NodeKind::List | NodeKind::Map)
        && !document.node(node).has_mark
        && document.bytes(node) != b"\"\""
}

/// Adds a scalar to a hash, ignoring its type and letter case.
fn extend(hash: u32, document: &Document, scalar: NodeId) -> u32 {
    let text = document.raw(scalar).trim_matches('"').to_ascii_lowercase();
    hash.wrapping_mul(31).wrapping_add(hash_bytes(text.as_bytes()))
}
