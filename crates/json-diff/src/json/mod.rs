//! A lossless JSON parser. Returns a complete [`Document`] or a [`ParseFailure`], and never panics.
//!
//! Documents preserve spans, number notation, escapes, duplicate keys and key order, which
//! `serde_json::Value` discards. `tests/core/json.rs` uses `serde_json` as an oracle. Offsets are bytes
//! internally; [`LineIndex`] converts them to UTF-16 positions.

mod brackets;
mod check;
mod document;
mod encoding;
mod equal_containers;
mod equal_groups;
mod float;
mod lanes;
mod needles;
mod node;
mod number;
mod parser;
mod position;
mod read;
mod search;
mod string;
mod syntax_error;
mod tree;
mod unknowns;
mod write;

pub use check::plain_members;
pub use document::{Document, Member};
pub use encoding::{MappedOffset, Origin, ParseFailure, Source};
pub use equal_groups::{equal_groups, has_repeated, hash_bytes};
pub use float::Float;
pub use needles::Needles;
pub(crate) use node::Node;
pub use node::{NodeId, NodeKind};
pub use number::{Decimal, is_number};
pub use parser::{Marks, NO_MARKS};
pub use position::LineIndex;
pub use read::{read, read_both, read_both_parts, read_marked, read_part, skim, skim_validating};
pub(crate) use search::common_prefix_at;
pub use search::{are_same, ascii_prefix, contains, find};
pub(crate) use string::have_same_content;
pub use string::{escape_length, unescape};
pub use unknowns::{holds_true, with_unknowns};
pub use write::{edited, push_quoted, quoted};

/// Resizes an input buffer to `length` bytes, padding with zeros. Returns false if allocation fails.
pub fn resize(text: &mut Vec<u8>, length: usize) -> bool {
    // Readers append a few sentinels, which must not move a large input.
    const SPARE: usize = 64;
    let more = length.saturating_add(SPARE).saturating_sub(text.len());
    let is_possible = text.try_reserve_exact(more).is_ok();
    if is_possible {
        text.truncate(length);
        // `Vec::resize` compiles to a loop over single bytes when optimizing for size.
        while text.len() < length {
            text.extend_from_slice(&[0; 1024][..(length - text.len()).min(1024)]);
        }
    }
    is_possible
}

/// Input limits. A document that exceeds one is rejected with a problem that names it.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The maximum nesting depth.
    pub depth: u32,
    /// Bytes of input, before decoding.
    pub bytes: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Limits { depth: 1_000, bytes: 512 * 1024 * 1024 }
    }
}
