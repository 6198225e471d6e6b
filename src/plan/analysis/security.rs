//! Finds the changes that a reviewer must see first: those to security settings and safeguards.
//!
//! It reads values as they are displayed, so the result reveals nothing about a secret.

use crate::model::{ATTRIBUTES, Section};
use crate::plan::ReviewedPlan;
use crate::providers::quirks::{attribute_names, fold_name, matches_glob};
use crate::report::{AssessedDifference, ReviewedResource};
use crate::schema::{Action, AttributeOrigin, Classification, SecurityChange, ShownValue};
use json_diff::json::{self, Document, Limits, NodeKind};
use json_diff::path::{Path, PathSyntax};
use json_diff::sort::Order;
use std::net::IpAddr;

/// The maximum numbers of changes for a resource, and of grants for a change.
const MAX_LISTED: usize = 20;

/// Parts of the names of types and attributes in which an address range grants no access.
const OUTBOUND_WORDS: [&str; 4] = ["destination", "egress", "outbound", "route"];

/// The flag that gives a container all rights on its host.
const PRIVILEGED: &str = "privileged";

const PORT_BOUNDS: [&str; 2] = ["fromport", "toport"];

const OFF: [&str; 12] = [
    "",
    "null",
    "false",
    "0",
    "[]",
    "delete",
    "disabled",
    "inherited",
    "none",
    "off",
    "optional",
    "suspended",
];

/// A longer string is no value of an enumeration.
const MAX_WORD_LENGTH: usize = 60;

/// The nesting limit for embedded documents.
const MAX_EMBEDDED: u32 = 2;

impl ReviewedPlan {
    /// Those that may weaken security come first.
    pub(super) fn security_changes(
        &self,
        index: usize,
        reviewed: &ReviewedResource,
        differences: &[AssessedDifference],
    ) -> Vec<SecurityChange> {
        let change = &self.changes()[index];
        let action = Some(self.happens(index)).filter(|_| change.section == Section::Planned);
        let mut finder =
            SecurityFinder { reviewed, resource_type: fold_name(&change.r#type), action, found: Vec::new() };
        match action {
            Some(Action::Create) => {
                for each in self.attribute_values(index as u32) {
                    let path = Path::parse(&each.path, PathSyntax::Own).ok();
                    if let Some(path) = path.filter(|_| each.origin == AttributeOrigin::Set) {
                        finder.check(&path, each.value.text.as_deref(), &|| [None, Some(each.value.clone())]);
                    }
                }
            }
            Some(Action::Delete) => {
                let is_safeguard = ATTRIBUTES.is_safeguard(&finder.resource_type);
                if is_safeguard || reviewed.knowledge().security_sensitive(&Path::default()).is_some() {
                    finder.add(SecurityChange {
                        path: String::new(),
                        may_weaken: is_safeguard,
                        grants: Vec::new(),
                    });
                }
            }
            Some(Action::Update | Action::Replace) => {
                let real = differences.iter().filter(|each| {
                    each.class != Classification::Unknown && !each.really_changes().is_spurious()
                });
                for difference in real {
                    let context = difference.site.map(|site| reviewed.decision().context(site));
                    let new = context.as_ref().and_then(|each| Some(each.documents.new.raw(each.new?)));
                    let shown = || context.as_ref().map(|each| reviewed.explained.masking.shown(each));
                    finder.check(&difference.path, new, &|| shown().unwrap_or_default());
                }
            }
            _ => {}
        }
        finder.found
    }
}

struct SecurityFinder<'r> {
    reviewed: &'r ReviewedResource,
    /// Folded.
    resource_type: String,
    action: Option<Action>,
    found: Vec<SecurityChange>,
}

impl SecurityFinder<'_> {
    /// `new_json` only decides whether the displayed `values` are worth building.
    fn check(&mut self, path: &Path, new_json: Option<&str>, values: &dyn Fn() -> [Option<ShownValue>; 2]) {
        if ATTRIBUTES.is_label(&path.first_name()) {
            return;
        }
        let (name, is_created) = (attribute_names(path).join("."), self.action == Some(Action::Create));
        let is_switch = matches!(&*name, "enable" | "enabled");
        let is_safeguard = ATTRIBUTES.is_safeguard(if is_switch { &self.resource_type } else { &name });
        let is_exposure = !is_safeguard && ATTRIBUTES.is_exposure(&name);
        let is_setting = self.reviewed.knowledge().security_sensitive(path).is_some();
        let may_grant = new_json.is_some_and(|json| {
            json.split('/').skip(1).any(starts_with_short_prefix)
                || json.contains(PRIVILEGED)
                || is_one_of(&ATTRIBUTES.open_values, json)
        });
        if !(is_setting || is_safeguard || is_exposure || may_grant) {
            return;
        }
        let [old, new] =
            values().map(|side| side.map_or(Some(String::new()), |side| side.text.or(side.redacted_text)));
        let [before, after] = [&old, &new].map(|json| Permissions::of(json.as_deref().unwrap_or_default()));
        let mut grants = after.added(&before);
        grants.retain(|grant| {
            if is_open_range(grant) { !self.is_outbound(&name) } else { is_setting || grant == PRIVILEGED }
        });
        // A replacement resets what the configuration does not set.
        let is_reset =
            self.action == Some(Action::Replace) && matches!(new.as_deref(), Some("" | "null" | "[]"));
        let is_negated = is_negated(&name);
        let is_weaker = old.zip(new).is_some_and(|(old, new)| match (is_on(&old), is_on(&new)) {
            _ if is_reset => false,
            _ if is_setting && after.lifts_restriction(&before) => true,
            _ if PORT_BOUNDS.contains(&&*name) => self.opens_more_ports() && !self.is_outbound(&name),
            (true, false) if is_negated => is_exposure,
            (true, false) => is_safeguard,
            (false, true) if is_negated => is_safeguard && !is_created,
            (false, true) if is_created => is_exposure && is_setting && new == "true",
            (false, true) => is_exposure && (is_setting || new == "true"),
            (true, true) if name.ends_with("tlsversion") => new < old,
            (true, true) => {
                is_one_of(&ATTRIBUTES.restricted_values, &old) && is_one_of(&ATTRIBUTES.open_values, &new)
            }
            (false, false) => false,
        });
        if is_weaker || !grants.is_empty() {
            self.add(SecurityChange { path: path.to_string(), may_weaken: true, grants });
        } else if is_setting && !is_reset {
            let property = Path(path.0.iter().take(1).cloned().collect());
            self.add(SecurityChange { path: property.to_string(), may_weaken: false, grants });
        }
    }

    fn add(&mut self, change: SecurityChange) {
        if !self.found.contains(&change) {
            let position = self.found.partition_point(|earlier| earlier.may_weaken >= change.may_weaken);
            self.found.insert(position, change);
            self.found.truncate(MAX_LISTED);
        }
    }

    fn opens_more_ports(&self) -> bool {
        let width = |side: &Document| {
            let [from, to] = PORT_BOUNDS.map(|bound| {
                let member =
                    side.members(side.root()).find(|each| fold_name(&side.text(each.key)) == bound)?;
                side.raw(member.value).trim_matches('"').parse::<i32>().ok()
            });
            to?.checked_sub(from?)
        };
        let documents = &self.reviewed.documents;
        width(&documents.old).zip(width(&documents.new)).is_some_and(|(old, new)| new > old)
    }

    /// A rule states its direction in its type, in the attribute's name, or in an attribute such as `type = "egress"`.
    fn is_outbound(&self, name: &str) -> bool {
        let new = &self.reviewed.documents.new;
        let stated = ["type", "direction"].map(|key| {
            new.member(new.root(), key).map(|node| new.raw(node).to_ascii_lowercase()).unwrap_or_default()
        });
        let texts = [name, &self.resource_type, &stated[0], &stated[1]];
        OUTBOUND_WORDS.iter().any(|word| texts.iter().any(|text| text.contains(word)))
    }
}

/// Whether a flag turns another setting off, as `disable_encryption` does, but not `skip_destroy` or `insecure_skip_verify`.
fn is_negated(name: &str) -> bool {
    let mut negated = ["disable", "skip"].into_iter().filter_map(|word| Some(name.split_once(word)?.1));
    name.ends_with("disable")
        || name.ends_with("disabled")
        || negated.any(|rest| ATTRIBUTES.is_safeguard(rest) || ATTRIBUTES.is_exposure(rest))
}

fn is_one_of(patterns: &[String], json: &str) -> bool {
    json.len() <= MAX_WORD_LENGTH && {
        let word = json.trim_matches('"').to_ascii_lowercase();
        patterns.iter().any(|pattern| matches_glob(pattern, &word))
    }
}

/// Whether a JSON value turns a setting on, as `true`, `7`, a block and most strings do.
fn is_on(json: &str) -> bool {
    !OFF.iter().any(|word| json.trim_matches('"').eq_ignore_ascii_case(word))
}

/// The grants and denials in a value, including its embedded documents.
#[derive(Default)]
struct Permissions {
    /// The broad grants outside of denying statements, sorted.
    grants: Vec<String>,
    denials: usize,
    /// The numbers of allowing statements with and without a condition.
    conditional: usize,
    unconditional: usize,
    /// The number of statements that apply to every resource.
    unscoped: usize,
}

impl Permissions {
    fn of(json: &str) -> Permissions {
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
                NodeKind::Map if document.members(node).any(|each| is_word(each.value, "deny")) => {
                    self.denials += 1;
                }
                NodeKind::Map => {
                    if document.members(node).any(|each| is_word(each.value, "allow")) {
                        let has_condition = document.members(node).any(|each| is_word(each.key, "condition"));
                        *(if has_condition { &mut self.conditional } else { &mut self.unconditional }) += 1;
                    }
                    if document.member(node, PRIVILEGED).is_some_and(|flag| is_word(flag, "true")) {
                        self.grants.push(PRIVILEGED.to_owned());
                    }
                    pending.extend(
                        document.members(node).map(|each| (each.value, is_word(each.key, "resource"))),
                    );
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

    /// Whether a denial is gone, or a statement has lost its condition or its scope.
    fn lifts_restriction(&self, old: &Permissions) -> bool {
        let has_new_statement = self.conditional + self.unconditional > old.conditional + old.unconditional;
        self.denials < old.denials
            || self.conditional < old.conditional && self.unconditional > old.unconditional
            || self.unscoped > old.unscoped && !has_new_statement
    }

    /// The grants that it has more often than `old`.
    fn added(&self, old: &Permissions) -> Vec<String> {
        let count = |grant: &String| {
            old.grants.partition_point(|each| each <= grant) - old.grants.partition_point(|each| each < grant)
        };
        let added = self.grants.chunk_by(|a, b| a == b).filter(|same| same.len() > count(&same[0]));
        added.map(|same| same[0].clone()).take(MAX_LISTED).collect()
    }
}

fn is_broad(text: &str) -> bool {
    text == "*"
        || text.strip_suffix(":*").is_some_and(|service| !service.contains([':', '/']))
        || ATTRIBUTES.broad_grants.iter().any(|pattern| matches_glob(pattern, text))
}

/// The open ranges in a script, a configuration file or a delimited list.
fn open_ranges(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|each: char| !each.is_ascii_alphanumeric() && !".:/".contains(each));
    words.filter(|word| is_open_range(word))
}

/// Whether a range has at least an eighth of all addresses, as `0.0.0.0/1` and IPv6's global `2000::/3` do.
fn is_open_range(text: &str) -> bool {
    text.split_once('/').is_some_and(|(address, length)| {
        length.len() == 1 && starts_with_short_prefix(length) && address.parse::<IpAddr>().is_ok()
    })
}

/// Whether the text after a slash starts with a prefix length of at most 3.
fn starts_with_short_prefix(text: &str) -> bool {
    matches!(text.split(|each: char| !each.is_ascii_digit()).next(), Some("0" | "1" | "2" | "3"))
}
