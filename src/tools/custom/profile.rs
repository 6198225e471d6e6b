//! The semantics of custom resource lists.

use crate::model::{ReferenceDetail, ToolProfile};
use crate::tools::pulumi::urn;

pub static PROFILE: ToolProfile = ToolProfile {
    // A list may name its resources by URN.
    parse_address: urn::place,
    computed_parts: urn::computed_parts,
    references: ReferenceDetail::Resource,
    cascades_silently: false,
    borrows_types: true,
    ..ToolProfile::DEFAULT
};
