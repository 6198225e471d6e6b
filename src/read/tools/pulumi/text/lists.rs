//! Lays out the printed elements of a list as its old and new JSON.
//!
//! With a provider's detailed diff, Pulumi omits the unchanged elements, and numbers a removed one as in the old list and an added one
//! as in the new. Only a list without such gaps can be rebuilt and compared again.

use crate::read::tools::common::text_plan::SENSITIVE;
use json_diff::diff::GAP;

pub type JsonSides = [Option<String>; 2];

/// The printed values by index. Both are `None` for an element that is not printed.
#[derive(Default)]
pub struct PrintedList(pub Vec<JsonSides>);

impl PrintedList {
    /// Whether every element is visible, and elements are only added or only removed, at the end.
    pub fn is_whole(&self) -> bool {
        let is_visible = |json: &String| !json.contains(SENSITIVE) && !json.contains(GAP);
        let mut tail = self.0.iter().skip_while(|sides| is_on_both(sides));
        let is_extended = tail.clone().all(|sides| matches!(sides, [None, Some(_)]));
        let is_shortened = tail.all(|sides| matches!(sides, [Some(_), None]));
        (is_extended || is_shortened) && self.0.iter().flatten().flatten().all(is_visible)
    }

    /// Whether any element is printed on both sides.
    pub fn has_kept_element(&self) -> bool {
        self.0.iter().any(is_on_both)
    }

    /// Each side with the elements that it has.
    pub fn joined(&self) -> [String; 2] {
        [0, 1].map(|side| {
            let elements = self.0.iter().filter_map(|sides| match sides {
                [None, None] => Some(GAP),
                _ => sides[side].as_deref(),
            });
            list_of(elements)
        })
    }

    /// Each side with its elements at Pulumi's indexes, and a gap for those that may follow.
    pub fn with_gaps(&self) -> [String; 2] {
        [0, 1].map(|side| {
            list_of(self.0.iter().map(|sides| sides[side].as_deref().unwrap_or(GAP)).chain([GAP]))
        })
    }
}

fn is_on_both(sides: &JsonSides) -> bool {
    matches!(sides, [Some(_), Some(_)])
}

fn list_of<'e>(elements: impl Iterator<Item = &'e str>) -> String {
    format!("[{}]", elements.collect::<Vec<_>>().join(","))
}
