//! Identifies formatting differences between two serializations of a document.

use json_diff::diff::{DocumentRefs, NodePair};
use json_diff::json::{self, Limits, NodeId, NodeKind};
use resource_diff::compare::Differences;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The key order differs.
    pub key_order: bool,
    /// The whitespace differs.
    pub spacing: bool,
    /// Characters are escaped differently.
    pub escapes: bool,
}

impl Layout {
    pub fn count(self) -> usize {
        usize::from(self.key_order) + usize::from(self.spacing) + usize::from(self.escapes)
    }

    /// Labels for the differences, for a message.
    pub fn names(self) -> Vec<&'static str> {
        let names = [(self.key_order, "key order"), (self.spacing, "whitespace"), (self.escapes, "escapes")];
        names.into_iter().filter(|(differs, _)| *differs).map(|(_, name)| name).collect()
    }
}

/// Compares the formatting of two embedded documents.
pub fn layout(opened: &Differences) -> Layout {
    let inside = opened.paths.since(1).next().filter(|path| opened.paths.is_whole(*path));
    let Some(inside) = inside else { return Layout::default() };
    let NodePair { old: Some(old), new: Some(new) } = opened.paths.values(inside) else {
        return Layout::default();
    };
    of_values(opened.pairs.documents(opened.paths.pair_of(inside)), old, new)
}

/// Compares the formatting of two JSON strings.
pub fn of_texts(old: &str, new: &str) -> Layout {
    let read = |text: &str| json::read(text.as_bytes().to_vec(), Limits::default()).ok();
    let (Some(old), Some(new)) = (read(old), read(new)) else { return Layout::default() };
    of_values(DocumentRefs { old: &old, new: &new }, old.root(), new.root())
}

fn of_values(pair: DocumentRefs, old: NodeId, new: NodeId) -> Layout {
    let (a, b) = (spacing_of(pair.old.raw(old)), spacing_of(pair.new.raw(new)));
    let mut layout = Layout {
        spacing: a.iter().zip(b).any(|(a, b)| matches!((a, b), (Some(a), Some(b)) if *a != b)),
        ..Layout::default()
    };
    layout.compare(pair, old, new, MAX_DEPTH);
    layout
}

/// The maximum depth compared.
const MAX_DEPTH: u32 = 64;

/// The member limit for compared objects.
const MAX_MEMBERS: u32 = 1000;

impl Layout {
    /// Compares the values at one path of both documents.
    fn compare(&mut self, pair: DocumentRefs, a: NodeId, b: NodeId, depth: u32) {
        let Some(depth) = depth.checked_sub(1) else { return };
        match (pair.old.kind(a), pair.new.kind(b)) {
            (NodeKind::String, NodeKind::String) => {
                self.escapes |=
                    pair.old.content(a) == pair.new.content(b) && pair.old.raw(a) != pair.new.raw(b);
            }
            (NodeKind::List, NodeKind::List) => {
                for (a, b) in pair.old.elements(a).zip(pair.new.elements(b)) {
                    self.compare(pair, a, b, depth);
                }
            }
            (NodeKind::Map, NodeKind::Map) if pair.old.len(a) <= MAX_MEMBERS => {
                self.compare_members(pair, a, b, depth);
            }
            _ => {}
        }
    }

    fn compare_members(&mut self, pair: DocumentRefs, old: NodeId, new: NodeId, depth: u32) {
        let mut previous_index = 0;
        for member in pair.old.members(old) {
            let key = pair.old.content(member.key);
            let partner =
                pair.new.members(new).enumerate().find(|(_, other)| pair.new.content(other.key) == key);
            if let Some((index, other)) = partner {
                self.key_order |= index < previous_index;
                previous_index = index;
                self.compare(pair, member.value, other.value, depth);
            }
        }
    }
}

/// JSON punctuation whose trailing whitespace is compared.
const MARKS: [u8; 4] = *b"{[:,";

/// The whitespace after each mark's first unquoted use.
fn spacing_of(text: &str) -> [Option<&[u8]>; 4] {
    let mut spacing = [None; 4];
    let mut is_text = false;
    let mut is_escaped = false;

    let bytes = text.as_bytes();
    for (index, byte) in bytes.iter().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' if is_text => is_escaped = true,
            b'"' => is_text = !is_text,
            _ if is_text => {}
            mark => {
                let kind =
                    MARKS.iter().position(|other| other == mark).filter(|kind| spacing[*kind].is_none());
                if let Some(kind) = kind {
                    let rest = &bytes[index + 1..];
                    let length = rest.iter().take_while(|byte| byte.is_ascii_whitespace()).count();
                    spacing[kind] = Some(&rest[..length]);
                }
            }
        }
    }
    spacing
}
