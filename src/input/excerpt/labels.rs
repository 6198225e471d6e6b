//! Compares the Kubernetes labels of different objects.
//!
//! `app: site` may equal `app: *name` or `app: "${NAME}"`, but not `app: cache`. The merge `<<: *labels` may
//! hold any label.

use crate::syntax::cursor::Cursor;
use json_diff::path::is_hidden_parent;
use std::collections::BTreeSet;

/// `None` stands for anything but plain text, such as an alias or an expression, which may have any value.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PodLabel {
    key: Option<String>,
    value: Option<String>,
}

impl PodLabel {
    pub const ANY: PodLabel = PodLabel { key: None, value: None };

    pub fn new(key: &str, value: Cursor) -> PodLabel {
        if !is_plain(key) {
            return PodLabel::ANY;
        }
        PodLabel { key: Some(key.to_owned()), value: value.written().filter(|text| is_plain(text)) }
    }

    pub fn may_be_in(&self, labels: &BTreeSet<PodLabel>) -> bool {
        if self.key.is_none() || labels.contains(&PodLabel::ANY) {
            return !labels.is_empty();
        }

        // `None` sorts before `Some`, so the unknown value of a key comes first.
        let unknown_value = PodLabel { key: self.key.clone(), value: None };
        let Some(first) = labels.range(unknown_value..).next().filter(|first| first.key == self.key) else {
            return false;
        };
        self.value.is_none() || first.value.is_none() || labels.contains(self)
    }
}

/// Reads the members of a map and of its nested maps as labels. No Service selects by a list's elements.
pub fn labels_in(value: Cursor) -> Vec<PodLabel> {
    let mut labels = Vec::new();
    let mut pending = vec![value];
    while let Some(map) = pending.pop() {
        for (key, member) in map.members() {
            if !is_hidden_parent(&key) {
                labels.push(PodLabel::new(&key, member));
            }
            pending.push(member);
        }
    }
    labels
}

/// Whether a text has only characters that a label's key or value can have.
fn is_plain(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_./".contains(&byte))
}
