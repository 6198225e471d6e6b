//! Judges whether an ECR lifecycle policy expires images that the old one kept.

use super::attributes::Setting;
use json_diff::sort::Order;
use serde_json::Value;

/// Each side has one policy, or none. One that cannot be read is no evidence.
pub fn expires_more(old: &[Setting], new: &[Setting]) -> bool {
    let (Some(old), Some(new)) = (rules_of(old), rules_of(new)) else { return false };

    (0..new.len()).any(|index| is_stricter(&new[index], &new[..index], &old)) || loses_exemption(&old, &new)
}

struct ExpiryRule {
    /// The images that it applies to, and what it counts.
    selection: Value,
    /// How many images it keeps, or for how many days. Plan text hides an unchanged number.
    limit: Option<u64>,
}

impl ExpiryRule {
    fn new(rule: &Value) -> ExpiryRule {
        let mut selection = rule["selection"].clone();
        let limit = selection.as_object_mut().and_then(|members| members.remove("countNumber")?.as_u64());
        for list in ["tagPatternList", "tagPrefixList"] {
            if let Some(Value::Array(tags)) = selection.get_mut(list) {
                tags.order_by(|a, b| a.as_str().cmp(&b.as_str()));
            }
        }
        ExpiryRule { selection, limit }
    }

    fn has_status(&self, status: &str) -> bool {
        self.selection["tagStatus"] == status
    }

    /// Whether it counts in the same way as `other`, and keeps at least as much.
    fn keeps_as_much_as(&self, other: &ExpiryRule) -> bool {
        self.selection["countType"] == other.selection["countType"] && self.limit >= other.limit
    }
}

/// The rules that delete images, in the order in which ECR applies them.
fn rules_of(policy: &[Setting]) -> Option<Vec<ExpiryRule>> {
    let text = policy.first().map_or(Some(""), Setting::visible)?;
    if text.is_empty() {
        return Some(Vec::new());
    }

    let document: Value = serde_json::from_str(text).ok()?;
    let expires = |rule: &&Value| rule.is_object() && rule["action"]["type"] != "transition";
    let mut rules: Vec<&Value> = document["rules"].as_array()?.iter().filter(expires).collect();
    if rules.iter().all(|rule| rule["rulePriority"].is_u64()) {
        rules.order_by(|a, b| a["rulePriority"].as_u64().cmp(&b["rulePriority"].as_u64()));
    }
    Some(rules.into_iter().map(ExpiryRule::new).collect())
}

/// Whether a rule keeps less than the old one for its images. In plan text, the `earlier` rules can look like it.
fn is_stricter(rule: &ExpiryRule, earlier: &[ExpiryRule], old: &[ExpiryRule]) -> bool {
    let is_alike = |other: &&ExpiryRule| other.selection == rule.selection;
    let predecessor = old.iter().filter(is_alike).nth(earlier.iter().filter(is_alike).count());

    let applied = predecessor.or_else(|| old.iter().find(|other| other.has_status("any")));
    applied.is_none_or(|applied| !rule.keeps_as_much_as(applied))
}

/// A rule for tagged images exempts them from all later rules. Returns whether a stricter one now applies to them.
fn loses_exemption(old: &[ExpiryRule], new: &[ExpiryRule]) -> bool {
    let position = |rule: &ExpiryRule| new.iter().position(|other| other.selection == rule.selection);
    let now_applies = |later: &ExpiryRule, exempting: &ExpiryRule| {
        let is_stricter = !later.has_status("untagged") && !later.keeps_as_much_as(exempting);
        is_stricter && position(later).is_some_and(|at| position(exempting).is_none_or(|own| own > at))
    };

    old.iter().enumerate().any(|(index, rule)| {
        rule.has_status("tagged") && old[index + 1..].iter().any(|later| now_applies(later, rule))
    })
}
