//! Reads the broad grants and the denials in a value, such as a firewall rule. IAM policies have their own [comparison](super::policy).

use super::policy::{is_broad_action, is_policy};
use super::ranges::open_ranges;
use crate::model::ATTRIBUTES;
use crate::providers::quirks::fold_name;
use json_diff::glob::matches_glob;
use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::holds_json;

/// The folded name of the flag that gives a container all rights on its host.
pub const PRIVILEGED: &str = "privileged";

/// The members of a statement in which a wildcard grants nothing. Many harmless actions require `"Resource": "*"`.
const UNGRANTING_MEMBERS: [&str; 3] = ["resource", "notaction", "notresource"];

/// The maximum number of grants for a change.
pub const MAX_GRANTS: usize = 20;

/// An object with more members is no rule.
const MAX_RULE_MEMBERS: usize = 64;

/// The nesting limit for embedded documents.
const MAX_EMBEDDED: u32 = 2;

/// The grants and denials in a value, including its embedded documents.
#[derive(Default)]
pub struct Permissions {
    /// The broad grants outside of denying rules, sorted.
    pub grants: Vec<String>,
    pub denials: usize,
}

impl Permissions {
    pub fn of(json: &str) -> Permissions {
        Permissions::read_all(json, false)
    }

    /// Leaves out the policies that are compared. One inside another string, such as an `Fn::If`, is not.
    pub fn beside_policies(json: &str) -> Permissions {
        Permissions::read_all(json, true)
    }

    fn read_all(json: &str, skips_policies: bool) -> Permissions {
        let mut permissions = Permissions::default();
        permissions.read(json, MAX_EMBEDDED, skips_policies);
        permissions.grants.order();
        permissions
    }

    fn read(&mut self, json: &str, embedded: u32, skips_policies: bool) {
        let Ok(document) = json::read(json.into(), Limits::default()) else { return };

        let mut pending = vec![Cursor::root(&document)];
        while let Some(value) = pending.pop() {
            if skips_policies && is_policy(value) {
                continue;
            }
            if is_deny_rule(&document, value.location().1) {
                self.denials += 1;
                continue;
            }

            pending.extend(value.elements());
            for (key, member) in value.members() {
                let name = fold_name(&key);
                let is_usual_wildcard = member.json() == "\"*\"" && narrows_traffic(&name);
                if name == PRIVILEGED && member.json().trim_matches('"').eq_ignore_ascii_case("true") {
                    self.grants.push(key);
                } else if !is_usual_wildcard && !UNGRANTING_MEMBERS.contains(&name.as_str()) {
                    pending.push(member);
                }
            }

            if let Some(text) = value.text() {
                self.read_text(text, embedded);
            }
        }
    }

    fn read_text(&mut self, text: String, embedded: u32) {
        if embedded > 0 && holds_json(&text) {
            self.read(&text, embedded - 1, false);
        } else if is_broad(&text) {
            self.grants.push(text);
        } else {
            self.denials += usize::from(text.eq_ignore_ascii_case("deny"));
            self.grants.extend(open_ranges(&text).map(str::to_owned));
        }
    }

    /// The grants that it has more often than `old`.
    pub fn added(&self, old: &Permissions) -> Vec<String> {
        let count = |grant: &String| {
            old.grants.partition_point(|each| each <= grant) - old.grants.partition_point(|each| each < grant)
        };
        let added = self.grants.chunk_by(|a, b| a == b).filter(|same| same.len() > count(&same[0]));
        added.map(|same| same[0].clone()).take(MAX_GRANTS).collect()
    }
}

fn is_broad(text: &str) -> bool {
    is_broad_action(text) || ATTRIBUTES.broad_grants.iter().any(|pattern| matches_glob(pattern, text))
}

/// Whether an object states that it denies what it matches: `access = "Deny"`, or a `deny` block and no `allow` block. Beside a
/// `default_action`, the other members are exceptions. A hidden effect excuses nothing, so it is no denial.
pub fn is_deny_rule(document: &Document, node: NodeId) -> bool {
    if document.kind(node) != NodeKind::Map {
        return false;
    }
    let mut denies = false;
    for member in document.members(node).take(MAX_RULE_MEMBERS) {
        let name = fold_name(&document.str(member.key));
        let has_blocks = document.kind(member.value) == NodeKind::List && document.len(member.value) > 0;
        denies |= match name.as_str() {
            "allow" | "allows" if has_blocks => return false,
            "deny" | "denies" => has_blocks,
            "access" | "action" | "effect" | "ruleaction" => {
                document.raw(member.value).get(..5).is_some_and(|start| start.eq_ignore_ascii_case("\"deny"))
            }
            _ => false,
        };
    }
    denies
}

/// Whether a folded name is that of a firewall rule's protocol, source port or destination. A wildcard is usual there.
pub fn narrows_traffic(name: &str) -> bool {
    name == "protocol" || name.starts_with("sourceport") || name.starts_with("destinationaddress")
}
