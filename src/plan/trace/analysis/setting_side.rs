//! One side of a security setting, with what the values around it say about it.

use super::permissions::is_deny_rule;
use crate::resource::ReviewedResource;
use crate::schema::ShownValue;
use crate::secrets::shown_values;
use json_diff::json::{Document, NodeId};
use resource_diff::decide::SiteContext;

/// The old or the new value of a setting.
pub struct SettingSide {
    /// Empty if there is no value, and `None` if the input or a rule hides it.
    pub json: Option<String>,
    /// The part that a report displays.
    pub shown: String,
    pub is_in_deny_rule: bool,
}

impl SettingSide {
    pub fn absent() -> SettingSide {
        SettingSide { json: Some(String::new()), shown: String::new(), is_in_deny_rule: false }
    }

    /// Records what a value around the setting says about it.
    pub fn add_enclosing(&mut self, document: &Document, outer: NodeId) {
        self.is_in_deny_rule |= is_deny_rule(document, outer);
    }

    pub fn both(reviewed: &ReviewedResource, context: &SiteContext) -> [SettingSide; 2] {
        let masking = &reviewed.explained.masking;
        let shown = masking.shown(context);
        let values = if masking.withholds(context) { shown.clone() } else { shown_values(context, None) };
        let mut sides = [SettingSide::absent(), SettingSide::absent()];
        for ((side, value), shown) in sides.iter_mut().zip(values).zip(shown) {
            if let Some((value, shown)) = value.zip(shown) {
                (side.json, side.shown) = (value.text, displayed(shown));
            }
        }
        let (paths, pairs) = (&context.differences.paths, &context.differences.pairs);
        paths.up(context.site.path, |outer| {
            if outer != context.site.path {
                let (documents, nodes) = (pairs.documents(paths.pair_of(outer)), paths.values(outer));
                if let Some(node) = nodes.old {
                    sides[0].add_enclosing(documents.old, node);
                }
                if let Some(node) = nodes.new {
                    sides[1].add_enclosing(documents.new, node);
                }
            }
            true
        });
        sides
    }
}

pub fn displayed(value: ShownValue) -> String {
    value.text.or(value.redacted_text).unwrap_or_default()
}
