//! Reads the grants and denials in a value, such as a policy or a firewall rule.

use crate::model::{ATTRIBUTES, HIDDEN};
use crate::providers::quirks::{fold_name, matches_glob};
use crate::syntax::cursor::Cursor;
use json_diff::json::{self, Document, Limits, NodeId, NodeKind};
use json_diff::sort::Order;
use std::collections::BTreeMap;
use std::net::IpAddr;

/// The flag that gives a container all rights on its host.
pub const PRIVILEGED: &str = "privileged";

/// The members that list what a statement does not apply to.
pub const EXCEPTION_KEYS: [&str; 2] = ["NotAction", "NotResource"];

/// The maximum number of grants for a change.
const MAX_GRANTS: usize = 20;

/// An object with more members is no rule.
const MAX_RULE_MEMBERS: usize = 64;

/// The nesting limit for embedded documents.
const MAX_EMBEDDED: u32 = 2;

/// The grants and denials in a value, including its embedded documents.
#[derive(Default)]
pub struct Permissions {
    /// The broad grants outside of denying statements, sorted.
    pub grants: Vec<String>,
    pub denials: usize,
    /// The numbers of allowing statements with and without a condition.
    conditional: usize,
    unconditional: usize,
    /// The number of statements that apply to every resource.
    unscoped: usize,
    /// The exclusions of `Allow` statements.
    exceptions: Vec<Exceptions>,
    /// The conditions of identity policies, by lowercase key. A wildcard there grants nothing that the statement alone would not.
    conditions: BTreeMap<String, ConditionTests>,
}

/// The tests of one condition key, in all statements.
#[derive(Default)]
struct ConditionTests {
    /// The number of tests that accept only some values.
    restricting: usize,
    /// For each other test, the value that matches everything.
    wildcards: Vec<String>,
}

impl Permissions {
    pub fn of(json: &str) -> Permissions {
        let mut permissions = Permissions::default();
        permissions.read(json, MAX_EMBEDDED);
        permissions.grants.order();
        permissions
    }

    fn read(&mut self, json: &str, embedded: u32) {
        let Ok(document) = json::read(json.into(), Limits::default()) else { return };
        let is_word = |node, word: &str| document.raw(node).trim_matches('"').eq_ignore_ascii_case(word);

        let mut pending = vec![(document.root(), false)];
        while let Some((node, is_resource)) = pending.pop() {
            match document.kind(node) {
                NodeKind::Map if is_deny_rule(&document, node) => self.denials += 1,
                NodeKind::Map => {
                    let is_allow = document.members(node).any(|each| is_word(each.value, "allow"));
                    if is_allow || hides_effect(Cursor::at(&document, node)) {
                        let has_condition = document.members(node).any(|each| is_word(each.key, "condition"));
                        if has_condition {
                            self.conditional += 1;
                        } else {
                            self.unconditional += 1;
                        }
                    }
                    if document.member(node, PRIVILEGED).is_some_and(|flag| is_word(flag, "true")) {
                        self.grants.push(PRIVILEGED.to_owned());
                    }

                    let condition = identity_condition(&document, node);
                    if let Some(condition) = condition {
                        self.read_condition(Cursor::at(&document, condition));
                    }

                    let statement = Cursor::at(&document, node);
                    self.exceptions.extend(
                        EXCEPTION_KEYS.into_iter().filter_map(|key| Exceptions::listed(statement, key)),
                    );

                    let members = document.members(node).filter(|each| {
                        let is_usual_wildcard =
                            is_word(each.value, "*") && narrows_traffic(&fold_name(&document.str(each.key)));
                        !is_usual_wildcard
                            && Some(each.value) != condition
                            && !EXCEPTION_KEYS.iter().any(|key| document.is(each.key, key))
                    });
                    pending.extend(members.map(|each| (each.value, is_word(each.key, "resource"))));
                }
                NodeKind::List => pending.extend(document.elements(node).map(|each| (each, is_resource))),
                NodeKind::String => match document.text(node) {
                    text if embedded > 0 && text.trim_ascii_start().starts_with(['{', '[']) => {
                        self.read(&text, embedded - 1);
                    }
                    // Many harmless actions require `"Resource": "*"`.
                    text if is_resource => self.unscoped += usize::from(text == "*"),
                    text if is_broad(&text) => self.grants.push(text),
                    text => {
                        self.denials += usize::from(is_word(node, "deny"));
                        self.grants.extend(open_ranges(&text).map(str::to_owned));
                    }
                },
                _ => {}
            }
        }
    }

    /// Reads `{"StringLike": {"aws:ResourceTag/Team": ["a", "*"]}}`.
    fn read_condition(&mut self, condition: Cursor) {
        for (key, values) in condition.members().flat_map(|(_, tests)| tests.members()) {
            let mut texts = values.elements().chain([values]).filter_map(Cursor::text);
            let tests = self.conditions.entry(key.to_ascii_lowercase()).or_default();
            match texts.find(|text| is_broad(text) || is_open_range(text)) {
                Some(wildcard) => tests.wildcards.push(wildcard),
                None => tests.restricting += 1,
            }
        }
    }

    /// The wildcards that take the place of a restricting value in an existing condition.
    fn opened_conditions<'p>(&'p self, old: &'p Permissions) -> impl Iterator<Item = &'p String> {
        let opened = self.conditions.iter().filter(|(key, after)| {
            old.conditions.get(*key).is_some_and(|before| {
                after.wildcards.len() > before.wildcards.len() && after.restricting < before.restricting
            })
        });
        opened.flat_map(|(_, tests)| &tests.wildcards)
    }

    /// Whether a denial is gone, or a statement has lost its condition, its scope or an exception.
    pub fn lifts_restriction(&self, old: &Permissions) -> bool {
        let has_new_statement = self.conditional + self.unconditional > old.conditional + old.unconditional;
        let loses_condition = self.conditional < old.conditional && self.unconditional > old.unconditional;
        let loses_scope = self.unscoped > old.unscoped && !has_new_statement;
        let allows_more = |after: &Exceptions| !old.exceptions.iter().any(|before| after.include(before));
        self.denials < old.denials
            || loses_condition
            || loses_scope
            || self.exceptions.iter().any(allows_more)
    }

    /// The grants that it has more often than `old`.
    pub fn added(&self, old: &Permissions) -> Vec<String> {
        let count = |grant: &String| {
            old.grants.partition_point(|each| each <= grant) - old.grants.partition_point(|each| each < grant)
        };
        let added = self.grants.chunk_by(|a, b| a == b).filter(|same| same.len() > count(&same[0]));

        let mut grants: Vec<String> =
            added.map(|same| &same[0]).chain(self.opened_conditions(old)).cloned().collect();
        grants.order();
        grants.dedup();
        grants.truncate(MAX_GRANTS);
        grants
    }
}

/// The only actions, or the only resources, to which a statement does not apply.
pub struct Exceptions {
    /// One of [`EXCEPTION_KEYS`].
    pub key: &'static str,
    patterns: Vec<String>,
}

impl Exceptions {
    fn listed(statement: Cursor, key: &'static str) -> Option<Exceptions> {
        Some(Exceptions { key, patterns: texts_in(statement.get(key)?) })
    }

    /// Also reads `"Resource": "*"` as an empty `NotResource`, and likewise for actions.
    pub fn of(statement: Cursor, key: &'static str) -> Option<Exceptions> {
        Exceptions::listed(statement, key).or_else(|| {
            let included = texts_in(statement.get(key.strip_prefix("Not")?)?);
            included.iter().any(|pattern| pattern == "*").then(|| Exceptions { key, patterns: Vec::new() })
        })
    }

    /// Whether these except all that `other` does.
    pub fn include(&self, other: &Exceptions) -> bool {
        let is_excepted = |item: &String| self.patterns.iter().any(|pattern| matches_glob(pattern, item));
        self.key == other.key && other.patterns.iter().all(is_excepted)
    }
}

/// A string is a list of one.
fn texts_in(list: Cursor) -> Vec<String> {
    list.elements().chain([list]).filter_map(Cursor::text).collect()
}

fn is_broad(text: &str) -> bool {
    text == "*"
        || text.strip_suffix(":*").is_some_and(|service| !service.contains([':', '/', '$']))
        || ATTRIBUTES.broad_grants.iter().any(|pattern| matches_glob(pattern, text))
}

/// The open ranges in a script, a configuration file or a delimited list.
fn open_ranges(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|each: char| !each.is_ascii_alphanumeric() && !".:/".contains(each));
    words.filter(|word| is_open_range(word))
}

/// Whether a range has at least an eighth of all addresses, as `0.0.0.0/1` and IPv6's global `2000::/3` do.
pub fn is_open_range(text: &str) -> bool {
    text.split_once('/').is_some_and(|(address, length)| {
        length.len() == 1 && starts_with_short_prefix(length) && address.parse::<IpAddr>().is_ok()
    })
}

/// Whether the text after a slash starts with a prefix length of at most 3.
pub fn starts_with_short_prefix(text: &str) -> bool {
    matches!(text.split(|each: char| !each.is_ascii_digit()).next(), Some("0" | "1" | "2" | "3"))
}

/// The `Condition` of an allowing statement without a principal. In other policies, a condition may be all that limits who has access.
pub fn identity_condition(document: &Document, node: NodeId) -> Option<NodeId> {
    let statement = Cursor::at(document, node);
    let has_principal = statement.has("Principal") || statement.has("NotPrincipal");
    let may_allow = statement.text_of("Effect").as_deref() == Some("Allow") || hides_effect(statement);
    if has_principal || !may_allow {
        return None;
    }
    document.member(node, "Condition")
}

/// Whether plan text prints a statement without its `Effect`. It is then judged as an Allow.
fn hides_effect(statement: Cursor) -> bool {
    statement.has(HIDDEN) && !statement.has("Effect")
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
