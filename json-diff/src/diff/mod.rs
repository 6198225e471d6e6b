//! Two documents → the sites at which they differ as they are written, and the paths that lead there.
//!
//! The walk knows what JSON calls one value and how Pulumi marks special ones, and no rule: it only cuts away equal parts.
//! A special value (secret, output, asset) is one site, however much differs inside it, so that its layout does not matter.

mod document_pairs;
mod members;
mod path_tree;
mod shift;
mod walk;

pub use document_pairs::{DocumentPair, DocumentPairs, DocumentRefs, PairId, PathId, Side, SideNode};
pub use members::repeated_keys;
pub use path_tree::{NodePair, PathPart, PathTree, PathTreeMark, new_key, old_key};
pub use shift::ListMode;
pub use walk::{DiffSite, find, find_below, find_inside, find_same};
