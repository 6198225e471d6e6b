//! Finds the changes that a reviewer must see first: those to security settings and safeguards.
//!
//! A change may weaken security if it turns off a safeguard, lifts a restriction, allows public access or adds a broad grant. Adding a
//! deny rule weakens nothing, but removing or narrowing one may.
//!
//! It reads values before redaction, except those that the input or a rule hides, and names only the grants that a report displays.

use super::analyzed::SecurityReview;
use super::permissions::{MAX_GRANTS, PRIVILEGED, Permissions, is_deny_rule, narrows_traffic};
use super::policy_changes::ComparedPolicies;
use super::public_grants::{may_have_public_grant, new_public_grants};
use super::ranges::{is_open_range, starts_with_short_prefix};
use super::setting_side::{SettingSide, displayed};
use crate::model::{ATTRIBUTES, ResourceChange, ResourceSide, Section, Seen, Truth};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::providers::quirks::{attribute_names, fold_name};
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{Action, AttributeOrigin, AttributeValue, Classification, SecurityChange, ValueType};
use indexmap::IndexMap;
use json_diff::glob::matches_glob;
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, PathSyntax, Step};
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;
use std::net::IpAddr;

/// The maximum number of changes for a resource.
const MAX_LISTED: usize = 20;

/// Parts of the names of types and attributes in which an address range grants no access.
const OUTBOUND_WORDS: [&str; 4] = ["destination", "egress", "outbound", "route"];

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

/// The attributes that limit who may use a Lambda permission.
const INVOKER_LIMITS: [&str; 3] = ["sourcearn", "sourceaccount", "principalorgid"];

impl ReviewedPlan {
    pub(in crate::plan::trace) fn review_security(
        &self,
        index: ChangeId,
        action: Action,
        reviewed: &ReviewedResource,
        differences: &[&AssessedDifference],
    ) -> SecurityReview {
        let change = &self.changes()[index];
        let mut finder = SecurityFinder {
            change,
            reviewed,
            resource_type: fold_name(&change.r#type),
            action,
            found: Vec::new(),
            rewritten_policies: Vec::new(),
            enabled_safeguards: Vec::new(),
        };
        match action {
            _ if !change.section.has_resources() => {}
            Action::Create => self.check_creation(index, &mut finder),
            Action::Delete => self.check_deletion(index, &mut finder),
            Action::Update | Action::Replace => finder.check_differences(differences),
            _ => {}
        }
        let SecurityFinder { found, rewritten_policies, enabled_safeguards, .. } = finder;
        SecurityReview { changes: found, rewritten_policies, enabled_safeguards }
    }

    fn check_creation(&self, index: ChangeId, finder: &mut SecurityFinder) {
        let new = &finder.reviewed.documents.new;
        let values = self.values_as(index, Action::Create);
        let set = values.iter().filter(|each| each.origin == AttributeOrigin::Set);
        let located = set.filter_map(|each| Some((Path::parse(&each.path, PathSyntax::Own).ok()?, each)));

        for (attribute, inside) in by_attribute(located, |(path, _)| path) {
            let shown = || inside.iter().map(|(_, each)| displayed(each.value.clone())).collect();
            let policies = finder.check_policies(&attribute, &shown);
            for (path, value) in &inside {
                if !policies.as_ref().is_some_and(|policies| policies.cover(path)) {
                    finder.check_created_value(path, value);
                }
            }
        }

        if !finder.found.iter().any(|each| each.may_weaken) {
            return;
        }
        if self.is_only_renamed(index, &values) {
            finder.found.retain(|each| !each.may_weaken);
        } else if self.affects_only_new_objects(index, new) {
            finder.found.iter_mut().for_each(|each| each.is_new = Some(true));
        }
    }

    /// Whether a created resource has the parents and the visible `values` of a destroyed predecessor, and so grants nothing new.
    fn is_only_renamed(&self, index: ChangeId, values: &[AttributeValue]) -> bool {
        let Some(predecessor) = self.matching().origin[index].map(|origin| origin.change) else {
            return false;
        };
        if self.happens(predecessor) != Action::Delete || !self.has_same_parents(predecessor, index) {
            return false;
        }

        let old_values = self.values_as(predecessor, Action::Delete);
        let is_set = |each: &&AttributeValue| each.origin == AttributeOrigin::Set;
        let is_unknown = |each: &AttributeValue| each.value.r#type == ValueType::Unknown;
        let are_equal = |old: &AttributeValue, new: &AttributeValue| {
            old.path == new.path
                && !is_unknown(new)
                && new.value.text.is_some()
                && old.value.text == new.value.text
        };

        // An old value also counts as kept if it is now unknown, as the identifiers of a new object are.
        let is_kept = |old: &AttributeValue| {
            values.iter().any(|new| are_equal(old, new) || (new.path == old.path && is_unknown(new)))
        };
        values.iter().filter(is_set).all(|new| old_values.iter().any(|old| are_equal(old, new)))
            && old_values.iter().filter(is_set).all(is_kept)
    }

    fn check_deletion(&self, index: ChangeId, finder: &mut SecurityFinder) {
        let reviewed = finder.reviewed;
        let old = &reviewed.documents.old;
        let is_setting = reviewed.knowledge().security_sensitive(&Path::default()).is_some();
        let protects = ATTRIBUTES.is_safeguard(&finder.resource_type)
            || is_deny_rule(old, old.root())
            || (is_setting && self.has_denial(index, reviewed));

        if protects || is_setting {
            let is_parent_deleted =
                || self.destroyed_parent(index).is_some_and(|parent| self.happens(parent) == Action::Delete);
            finder.add(String::new(), protects && !is_parent_deleted(), Vec::new());
        }
    }

    /// Whether a deleted resource holds a denial, as a policy may.
    fn has_denial(&self, index: ChangeId, reviewed: &ReviewedResource) -> bool {
        let old = &reviewed.documents.old;
        let values = self.values_as(index, self.happens(index));
        let located =
            values.iter().filter_map(|each| Some((Path::parse(&each.path, PathSyntax::Own).ok()?, each)));

        by_attribute(located, |(path, _)| path).iter().any(|(attribute, inside)| {
            let policies = ComparedPolicies::of(&self.changes()[index], reviewed, Action::Delete, attribute);
            let denies = |(path, value): &(Path, &AttributeValue)| {
                !policies.cover(path)
                    && unredacted(reviewed, old, path, value)
                        .is_some_and(|json| Permissions::beside_policies(json).denials > 0)
            };
            !ATTRIBUTES.is_label(&attribute.first_name())
                && (!policies.weakening.is_empty() || inside.iter().any(denies))
        })
    }
}

/// Groups items by the top-level attribute of their paths.
fn by_attribute<T>(items: impl Iterator<Item = T>, path_of: fn(&T) -> &Path) -> IndexMap<Path, Vec<T>> {
    let mut groups: IndexMap<Path, Vec<T>> = IndexMap::new();
    for item in items {
        groups.entry(attribute_of(path_of(&item))).or_default().push(item);
    }
    groups
}

fn attribute_of(path: &Path) -> Path {
    Path(path.0.iter().take(1).cloned().collect())
}

/// The JSON of a listed value, unless the input or a rule hides it.
fn unredacted<'v>(
    reviewed: &ReviewedResource,
    document: &'v Document,
    path: &Path,
    listed: &'v AttributeValue,
) -> Option<&'v str> {
    listed.value.text.as_deref().or_else(|| {
        let (node, rules) = (path.find(document)?, reviewed.decision().sites.differences.rules());
        let is_withheld = reviewed.explained.masking.withholds_at(rules, (document, node), path);
        (!is_withheld).then(|| document.raw(node))
    })
}

/// The effect of enabling an attribute, inferred from its name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SettingRole {
    Safeguard,
    Exposure,
    /// One of [`INVOKER_LIMITS`].
    InvokerLimit,
    Other,
}

/// An attribute that may matter for security.
struct SecuritySetting<'p> {
    path: &'p Path,
    /// Folded and dotted.
    name: String,
    role: SettingRole,
    /// Whether the knowledge base lists it as a security setting.
    is_sensitive: bool,
}

impl SecuritySetting<'_> {
    fn weakens_when_off(&self) -> bool {
        self.role == if is_negated(&self.name) { SettingRole::Exposure } else { SettingRole::Safeguard }
    }
}

/// Both sides of a setting, with the permissions in each.
struct SettingChange {
    old: SettingSide,
    new: SettingSide,
    before: Permissions,
    after: Permissions,
}

impl SettingChange {
    fn new(setting: &SecuritySetting, [old, new]: [SettingSide; 2]) -> SettingChange {
        let read = if setting.is_sensitive { Permissions::beside_policies } else { Permissions::of };
        let [before, after] = [&old, &new].map(|side| read(side.json.as_deref().unwrap_or_default()));
        SettingChange { old, new, before, after }
    }

    fn loses_all_grants(&self) -> bool {
        self.after.grants.is_empty() && !self.before.grants.is_empty()
    }
}

struct SecurityFinder<'r> {
    change: &'r ResourceChange,
    reviewed: &'r ReviewedResource,
    /// Folded.
    resource_type: String,
    action: Action,
    found: Vec<SecurityChange>,
    rewritten_policies: Vec<Path>,
    enabled_safeguards: Vec<Path>,
}

impl<'r> SecurityFinder<'r> {
    fn is_drift(&self) -> bool {
        self.change.section == Section::Drift
    }

    fn check_differences(&mut self, differences: &[&AssessedDifference]) {
        let reviewed = self.reviewed;
        let context_of =
            |difference: &AssessedDifference| Some(reviewed.decision().sites.context(difference.site?));
        let real = differences.iter().copied().filter(|each| !each.really_changes().is_spurious());

        for (attribute, inside) in by_attribute(real, |difference| &difference.path) {
            let contexts = || inside.iter().filter_map(|difference| context_of(difference));
            let new_text = |context: SiteContext| {
                let [_, new] = SettingSide::both(reviewed, &context);
                new.shown
            };
            let policies = self.check_policies(&attribute, &|| contexts().map(new_text).collect());

            for difference in &inside {
                let context = context_of(difference);
                if !policies
                    .as_ref()
                    .zip(context)
                    .is_some_and(|(policies, context)| policies.enclose(&context))
                {
                    self.check_difference(difference);
                }
            }
        }
    }

    /// Compares the IAM policies in an attribute, if that is a security setting or is named for them. `shown` returns its displayed new values.
    fn check_policies(
        &mut self,
        attribute: &Path,
        shown: &dyn Fn() -> String,
    ) -> Option<ComparedPolicies<'r>> {
        let name = attribute.first_name();
        if ATTRIBUTES.is_label(&name) {
            return None;
        }

        let may_hold_policy = fold_name(&name).contains("polic")
            || self.reviewed.knowledge().security_sensitive(attribute).is_some();
        if !may_hold_policy {
            return None;
        }

        let mut policies = ComparedPolicies::of(self.change, self.reviewed, self.action, attribute);
        let shown = if policies.weakening.is_empty() { String::new() } else { shown() };
        for SecurityChange { path, grants, .. } in &policies.weakening {
            let displayed = grants.iter().filter(|grant| shown.contains(grant.as_str()));
            self.add(path.clone(), true, displayed.take(MAX_GRANTS).cloned().collect());
        }
        if policies.has_other_change {
            self.add(attribute.to_string(), false, Vec::new());
        }
        self.rewritten_policies.append(&mut policies.rewritten);
        Some(policies)
    }

    fn check_created_value(&mut self, path: &Path, value: &AttributeValue) {
        let reviewed = self.reviewed;
        let new = &reviewed.documents.new;
        let json = unredacted(reviewed, new, path, value);

        self.check(path, json, &|| {
            let mut created = SettingSide {
                json: json.map(str::to_owned),
                shown: displayed(value.value.clone()),
                ..SettingSide::absent()
            };
            for end in 0..path.0.len() {
                if let Some(outer) = Path(path.0[..end].to_vec()).find(new) {
                    created.add_enclosing(new, outer);
                }
            }
            [SettingSide::absent(), created]
        });
    }

    fn check_difference(&mut self, difference: &AssessedDifference) {
        let (reviewed, path) = (self.reviewed, &difference.path);
        if difference.class == Classification::Unknown {
            // Report an unknown value only if an update puts it in place of a security-sensitive JSON
            // document, such as a policy. Other unknown values are mostly the IDs of replaced objects.
            let old = &reviewed.documents.old;
            let was_document = path.find(old).is_some_and(|node| Cursor::at(old, node).holds_json_object());
            if self.action == Action::Update
                && was_document
                && reviewed.knowledge().security_sensitive(path).is_some()
            {
                self.add(path.to_string(), false, Vec::new());
            }
            return;
        }

        let context = difference.site.map(|site| reviewed.decision().sites.context(site));
        let new = context.as_ref().and_then(|each| Some(each.documents.new.raw(each.new?)));
        self.check(path, new, &|| match &context {
            Some(context) => SettingSide::both(reviewed, context),
            None => [SettingSide::absent(), SettingSide::absent()],
        });
    }

    /// Whether a refresh only gave a value to an attribute that the state lacked, as after a provider upgrade.
    fn is_filled_in(&self, path: &Path, new_json: Option<&str>) -> bool {
        let is_attribute = matches!(path.0.last(), Some(Step::Key(_)));
        let is_plain =
            new_json.is_some_and(|json| json == "{}" || !is_on(json) || !json.contains(['{', '[']));
        self.is_drift()
            && is_attribute
            && is_plain
            && self.reviewed.documents.old_side().is_unset(path) == Truth::Yes
    }

    /// `new_json` only decides whether the `sides` are worth building.
    fn check(&mut self, path: &Path, new_json: Option<&str>, sides: &dyn Fn() -> [SettingSide; 2]) {
        if ATTRIBUTES.is_label(&path.first_name()) {
            return;
        }

        let setting = self.setting_at(path);
        if !setting.is_sensitive && setting.role == SettingRole::Other && !new_json.is_some_and(may_grant) {
            return;
        }

        let change = SettingChange::new(&setting, sides());
        if self.action == Action::Update && self.enables_safeguard(&setting, &change) {
            self.enabled_safeguards.push(path.clone());
        }

        let mut grants = self.new_grants(&setting, &change);
        let is_reset = setting.role != SettingRole::InvokerLimit && self.is_reset(path, &change.new);
        if !grants.is_empty() || (!is_reset && self.weakens(&setting, &change)) {
            grants.retain(|grant| change.new.shown.contains(grant.as_str()));
            self.add(path.to_string(), true, grants);
            return;
        }

        let is_notable = setting.is_sensitive || (self.is_drift() && setting.role != SettingRole::Other);
        if is_notable && !is_reset && !self.is_filled_in(path, new_json) {
            self.add(attribute_of(path).to_string(), false, Vec::new());
        }
    }

    fn setting_at<'p>(&self, path: &'p Path) -> SecuritySetting<'p> {
        let name = attribute_names(path).join(".");
        let is_switch = matches!(&*name, "enable" | "enabled");
        let role = if ATTRIBUTES.is_safeguard(if is_switch { &self.resource_type } else { &name }) {
            SettingRole::Safeguard
        } else if ATTRIBUTES.is_exposure(&name) {
            SettingRole::Exposure
        } else if INVOKER_LIMITS.contains(&name.as_str()) && self.is_lambda_permission() {
            SettingRole::InvokerLimit
        } else {
            SettingRole::Other
        };
        SecuritySetting {
            path,
            name,
            role,
            is_sensitive: self.reviewed.knowledge().security_sensitive(path).is_some(),
        }
    }

    /// The broad grants that a value gains.
    fn new_grants(&self, setting: &SecuritySetting, change: &SettingChange) -> Vec<String> {
        // Report no grants in a deny rule, or in a permissions boundary where there was none: a boundary
        // grants nothing, so adding one can only limit access.
        let is_first_boundary = setting.name.contains("permissionsboundary")
            && change.old.json.as_deref().is_some_and(|old| !is_on(old));
        if change.new.is_in_deny_rule || is_first_boundary {
            return Vec::new();
        }

        let mut grants = change.after.added(&change.before);
        grants.retain(|grant| self.widens_access(grant, &setting.name, setting.is_sensitive));

        let [old, new] = [&change.old, &change.new].map(|side| side.json.as_deref().unwrap_or_default());
        for grant in new_public_grants(&setting.name, old, new) {
            if !grants.contains(&grant) {
                grants.push(grant);
            }
        }
        grants
    }

    /// A replacement resets what the configuration does not set.
    fn is_reset(&self, path: &Path, new: &SettingSide) -> bool {
        self.action == Action::Replace
            && matches!(new.json.as_deref(), Some("" | "null" | "[]"))
            && !self.keeps_other_elements(path)
    }

    /// Whether a change lifts a restriction, turns off a safeguard or exposes something. Hidden values never do.
    fn weakens(&self, setting: &SecuritySetting, change: &SettingChange) -> bool {
        let (Some(old), Some(new)) = (&change.old.json, &change.new.json) else { return false };
        if setting.role == SettingRole::InvokerLimit {
            return is_on(old) && !is_on(new) && !self.gains_invoker_limit();
        }
        if setting.is_sensitive && change.after.denials < change.before.denials {
            return true;
        }
        if setting.is_sensitive && change.old.is_in_deny_rule && is_on(old) {
            return !is_on(new) || change.loses_all_grants();
        }
        if PORT_BOUNDS.contains(&&*setting.name) {
            return !change.new.is_in_deny_rule
                && self.opens_more_ports()
                && !self.is_outbound(&setting.name);
        }

        match (is_on(old), is_on(new)) {
            (true, false) => setting.weakens_when_off(),
            (false, true) => self.weakens_when_on(setting, new),
            (true, true) => is_laxer_value(&setting.name, old, new),
            (false, false) => false,
        }
    }

    /// Whether the opposite change would turn off a safeguard, or turn on an exposure.
    fn enables_safeguard(&self, setting: &SecuritySetting, change: &SettingChange) -> bool {
        let (Some(old), Some(new)) = (&change.old.json, &change.new.json) else { return false };
        match (is_on(old), is_on(new)) {
            (false, true) => setting.weakens_when_off(),
            (true, false) => self.weakens_when_on(setting, old),
            _ => false,
        }
    }

    fn is_lambda_permission(&self) -> bool {
        self.resource_type.contains("lambda") && self.resource_type.ends_with("permission")
    }

    /// Whether another limit takes the place of one that goes.
    fn gains_invoker_limit(&self) -> bool {
        let documents = &self.reviewed.documents;
        Cursor::root(&documents.new).members().any(|(key, value)| {
            INVOKER_LIMITS.contains(&fold_name(&key).as_str())
                && is_on(value.json())
                && documents.old_side().is_unset(&Path(vec![Step::Key(key)])) == Truth::Yes
        })
    }

    fn weakens_when_on(&self, setting: &SecuritySetting, new: &str) -> bool {
        let is_created = self.action == Action::Create;
        if is_negated(&setting.name) {
            return setting.role == SettingRole::Safeguard && !is_created;
        }
        if setting.role != SettingRole::Exposure {
            return false;
        }
        if is_created {
            return setting.is_sensitive && new == "true";
        }
        (setting.is_sensitive || new == "true") && !self.was_open_to(setting.path, new)
    }

    /// Whether a new grant matters in the attribute with this dotted name.
    fn widens_access(&self, grant: &str, name: &str, is_setting: bool) -> bool {
        let last_name = name.rsplit('.').next().unwrap_or_default();
        // Many harmless actions require `Resource: "*"`, so ignore it in a created resource. It counts only
        // where an existing one gains it.
        if matches!(last_name, "resource" | "resources") && self.action == Action::Create {
            return false;
        }

        match grant {
            range if is_open_range(range) => !self.is_outbound(name),
            "*" => {
                is_setting
                    && !narrows_traffic(last_name)
                    && !(last_name.starts_with("source") && self.is_outbound(name))
            }
            other => is_setting || fold_name(other) == PRIVILEGED,
        }
    }

    fn add(&mut self, path: String, may_weaken: bool, grants: Vec<String>) {
        let change = SecurityChange { path, may_weaken, grants, is_new: None };
        if !self.found.contains(&change) {
            let position = self.found.partition_point(|earlier| earlier.may_weaken >= change.may_weaken);
            self.found.insert(position, change);
            self.found.truncate(MAX_LISTED);
        }
    }

    /// Whether the list that gains an address range already had all addresses of its family. A hidden element is no evidence of that.
    fn was_open_to(&self, element: &Path, json: &str) -> bool {
        let everyone = match json.trim_matches('"').split('/').next().unwrap_or_default().parse() {
            Ok(IpAddr::V4(_)) => r#""0.0.0.0/0""#,
            Ok(IpAddr::V6(_)) => r#""::/0""#,
            Err(_) => return false,
        };
        let Some((_, parent)) = element.0.split_last() else { return false };
        let old = &self.reviewed.documents.old;
        let list = Path(parent.to_vec()).find(old).filter(|node| old.kind(*node) == NodeKind::List);
        list.is_some_and(|list| old.elements(list).any(|range| old.raw(range) == everyone))
    }

    /// Whether a path is that of an element whose list may still be set.
    fn keeps_other_elements(&self, path: &Path) -> bool {
        let [list @ .., Step::Index(_)] = &path.0[..] else { return false };
        self.reviewed.documents.new_side().is_empty_list(&Path(list.to_vec())) != Truth::Yes
    }

    fn opens_more_ports(&self) -> bool {
        let [old, new] = self.reviewed.documents.sides().map(|side| {
            let [from, to] = PORT_BOUNDS.map(|bound| port_bound(side, bound));
            to?.checked_sub(from?)
        });
        old.zip(new).is_some_and(|(old, new)| new > old)
    }

    /// A rule states its direction in its type, in the attribute's name, or in an attribute such as `type = "egress"`. If that is hidden, the
    /// rule may be inbound.
    fn is_outbound(&self, name: &str) -> bool {
        let new = &self.reviewed.documents.new;
        let stated = ["type", "direction"]
            .map(|key| new.member(new.root(), key).map_or_default(|node| new.raw(node).to_ascii_lowercase()));
        let texts = [name, &self.resource_type, &stated[0], &stated[1]];
        OUTBOUND_WORDS.iter().any(|word| texts.iter().any(|text| text.contains(word)))
    }
}

/// One end of a rule's port range, by its folded name. A hidden one is the same on both sides, so any number can stand for it.
fn port_bound(side: ResourceSide, bound: &str) -> Option<i32> {
    let printed = [side.document, side.other].into_iter().flat_map(|each| Cursor::root(each).members());
    let name = printed.map(|(key, _)| key).find(|key| fold_name(key) == bound);

    match side.at(&Path(vec![Step::Key(name.unwrap_or_else(|| bound.to_owned()))])) {
        Seen::Present(node) => side.document.raw(node).trim_matches('"').parse().ok(),
        Seen::Absent => None,
        Seen::Hidden => Some(0),
    }
}

/// A cheap test for an open address range, a privileged container, a public grant or a value such as `public`.
fn may_grant(json: &str) -> bool {
    json.split('/').skip(1).any(starts_with_short_prefix)
        || json
            .as_bytes()
            .windows(PRIVILEGED.len())
            .any(|word| word.eq_ignore_ascii_case(PRIVILEGED.as_bytes()))
        || may_have_public_grant(json)
        || is_one_of(&ATTRIBUTES.open_values, json)
}

fn is_laxer_value(name: &str, old: &str, new: &str) -> bool {
    if name.ends_with("tlsversion") {
        return new < old;
    }
    is_one_of(&ATTRIBUTES.restricted_values, old) && is_one_of(&ATTRIBUTES.open_values, new)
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
