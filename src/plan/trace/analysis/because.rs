//! Projects a resource's analysis onto the list of causes that a report gives.

use super::analyzed::{CausalAttribute, Diagnosis, InputChange};
use super::weak_evidence::is_old_only;
use crate::model::address::{is_data_source, module_of};
use crate::model::{ATTRIBUTES, ConfigSyntax, ProviderChange, ResourceChange};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::renames::{MatchedChange, Matching};
use crate::schema::{Action, Because, ChangedBy, Classification, Event, Grade, LinkKind, ReallyChanges};
use json_diff::path::{Path, Step};
use json_diff::sort::{Gather, Order};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The maximum causes listed per resource.
const MAX_CAUSES: usize = 20;

/// Maps stated reasons and `other_reasons` to events.
const EVENTS: [(&str, Event); 8] = [
    ("taint", Event::Taint),
    ("request", Event::Request),
    ("trigger", Event::Trigger),
    ("sensitivity", Event::Sensitivity),
    ("provider", Event::Provider),
    ("replaceWith", Event::Dependency),
    ("deletedWith", Event::Dependency),
    ("#initerror", Event::Incomplete),
];

impl ReviewedPlan {
    /// The causes of a resource's replacement or other action, most significant first.
    pub fn because(&self, index: ChangeId) -> Vec<Because> {
        let Some(change) = self.change(index) else { return Vec::new() };
        let action = self.happens(index);

        let mut causes: Vec<Because> = match self.by_counterpart(index, action) {
            Some(counterpart) => vec![counterpart],
            None => events(change, action, self).into_iter().map(|event| self.event(index, event)).collect(),
        };

        if matches!(action, Action::Update | Action::Replace) && !change.may_lack_marked_line() {
            self.add_attribute_causes(index, action, &mut causes);
            causes.extend(self.edits_beside_latest_value(index).into_iter().take(MAX_CAUSES));
            causes.extend(self.drift_causes(index).into_iter().take(MAX_CAUSES));
            for (path, event) in self.valueless_causes(index).take(MAX_CAUSES) {
                let valueless = self.valueless_cause(index, path, *event);
                causes.retain(|because| because.path != valueless.path);
                causes.push(valueless);
            }
            if is_upgraded_beside_change(change) {
                causes.retain(|because| because.event != Some(Event::Provider));
            } else if change.pulumi.provider_change.is_some() {
                // A new provider can replace a resource whatever else changes. List it first, so that a
                // report does not fold it into "2 more".
                causes.order_by_key(|because| because.path.as_deref() != Some("provider"));
            }
            if self.has_rival_causes(index) {
                let is_provider = |path: &str| path == "provider" && change.pulumi.provider_change.is_some();
                causes.retain(|because| {
                    because.of.is_some() || because.path.as_deref().is_none_or(is_provider)
                });
            }
            for because in &mut causes {
                because.probable = because.path.is_some() && change.has_unmarked_cause();
            }
        }

        causes.dedup();
        if causes.is_empty() {
            causes = self.sensitivity_causes(index);
        }
        if causes.is_empty() {
            causes.extend(self.fallback_cause(index));
        }
        causes
    }

    /// The drift in an entry's live object, if that entry is updated.
    pub(super) fn drift_causes(&self, index: ChangeId) -> Vec<Because> {
        if self.happens(index) != Action::Update || !self.changes()[index].has_live_object() {
            return Vec::new();
        }
        let Some(reviewed) = self.resource(index) else { return Vec::new() };

        let cause = |path: &Path| Because {
            path: Some(path.to_string()),
            event: None,
            of: None,
            by: ChangedBy::Remote,
            probable: false,
            from_state: false,
        };
        reviewed.decision().drift.repaired.iter().map(cause).collect()
    }

    /// The attributes whose sensitive marks change, if the input shows that no value does.
    fn sensitivity_causes(&self, index: ChangeId) -> Vec<Because> {
        let change = &self.changes()[index];
        if !change.changes_secrecy || change.has_unseen_changes() {
            return Vec::new();
        }

        // Blame the sensitive marks only if every difference is an unknown value. Those are computed by the
        // provider, since none was found to be a cause.
        let differences = &self.analysis(index).differences;
        if differences.iter().any(|each| each.class != Classification::Unknown) {
            return Vec::new();
        }

        let cause = |name: &String| Because {
            path: Some(Path(vec![Step::Key(name.clone())]).to_string()),
            ..self.event(index, Event::Sensitivity)
        };
        let mut causes: Vec<Because> = change.terraform.remarked.iter().take(MAX_CAUSES).map(cause).collect();
        causes.dedup();
        causes
    }

    /// Whether any of several properties may force a program's replacement, and no provider fact tells them apart.
    pub fn has_rival_causes(&self, index: ChangeId) -> bool {
        let change = &self.changes()[index];
        if !change.has_unmarked_cause() || change.tool.syntax != ConfigSyntax::Program {
            return false;
        }

        // For a dynamic resource, Pulumi's text lists the edited inputs or the old outputs, whichever keys
        // force the replacement. So if the only differences are removed keys, leave the cause open.
        let attributes = self.causal_attributes(index);
        let lists_keys = !attributes.is_empty() || !change.printed.gaps.listed.keys.is_empty();
        if change.is_dynamic() && lists_keys && attributes.iter().all(is_old_only) {
            return true;
        }

        // The causes are not rivals if all are spurious, since that diagnosis holds whichever one forces the
        // replacement, or if a provider fact applies to one.
        let are_all_spurious = change.printed.valueless_changes.is_empty()
            && attributes.iter().all(CausalAttribute::is_spurious);
        if are_all_spurious || attributes.iter().any(|attribute| attribute.fact.is_some()) {
            return false;
        }

        let facts = self.inputs.facts_for(&change.r#type);
        let is_known = |path: &Path| facts.as_ref().is_some_and(|facts| facts.can_force(path) == Some(true));
        // Do not count `provider` as a candidate if only its version changes, which replaces nothing by
        // itself, or if the input does not say how it changes.
        let may_be_upgrade = matches!(
            change.pulumi.provider_change.as_deref(),
            Some(ProviderChange::Upgrade(_) | ProviderChange::Unspecified)
        );
        let is_candidate =
            |name: &String| !ATTRIBUTES.identities.contains(name) && (name != "provider" || !may_be_upgrade);
        let candidates: BTreeSet<String> =
            self.cause_paths(index).map(Path::first_name).filter(is_candidate).gather();
        candidates.len() + usize::from(change.printed.gaps.listed.cut_key.is_some()) > 1
            && !self.cause_paths(index).any(is_known)
    }

    /// Adds the visible differences that explain an update or a replacement.
    fn add_attribute_causes(&self, index: ChangeId, action: Action, causes: &mut Vec<Because>) {
        let change = &self.changes()[index];
        let attributes = self.causal_attributes(index);

        // An unknown or likely spurious value is a cause only if nothing else is, or if it also forces replacement.
        let is_plain = |attribute: &CausalAttribute| {
            let is_spurious = attribute.is_spurious() && !attribute.is_unreturned;
            !attribute.is_unknown() && (!is_spurious || attribute.difference.forces_replace)
        };
        let is_linked = |attribute: &CausalAttribute| {
            attribute.other_owner.is_some() || attribute.other_name.is_some() || !attribute.sources.is_empty()
        };
        // If the provider lists the changed paths, it has disregarded the other inputs that differ, so only
        // the listed ones can be direct causes.
        let is_named = |attribute: &CausalAttribute| is_named_by_step(change, attribute.path());
        let has_named = attributes.iter().any(is_named) || !change.printed.valueless_changes.is_empty();
        let is_candidate = |attribute: &CausalAttribute| !has_named || is_named(attribute);
        let has_plain = attributes
            .iter()
            .any(|attribute| (is_plain(attribute) && is_candidate(attribute)) || is_linked(attribute));

        // Old plans omit replace paths. If nothing shows what forces such a replacement, name no difference
        // as its direct cause.
        let is_explained = action == Action::Update
            || change.has_unmarked_cause()
            || !change.replace_paths.is_empty()
            || attributes.iter().any(|attribute| attribute.difference.forces_replace);
        // A fragment of a plan may omit the line that forces the replacement. Do not blame a difference in it
        // that may only be a default.
        let may_be_default = |attribute: &CausalAttribute| {
            change.has_unmarked_cause()
                && change.tool.plans_state
                && self.is_partial(change)
                && !attribute.is_unknown()
                && attribute.difference.really_changes() == ReallyChanges::Unknown
        };
        let is_direct_cause = |attribute: &CausalAttribute| {
            is_explained
                && is_candidate(attribute)
                && !may_be_default(attribute)
                && (!has_plain || is_plain(attribute))
        };

        let listed = attributes.iter().filter(|attribute| is_linked(attribute) || is_direct_cause(attribute));
        causes.extend(listed.flat_map(|attribute| self.attribute_causes(index, attribute)).take(MAX_CAUSES));
    }

    /// Explains an action for which no event or difference accounts.
    fn fallback_cause(&self, index: ChangeId) -> Option<Because> {
        let change = &self.changes()[index];
        if change.changes_secrecy {
            return Some(self.event(index, Event::Sensitivity));
        }
        let has_new_provider = change.pulumi.provider_change.is_some() && !is_upgraded_beside_change(change);
        if has_new_provider && self.is_modified(index) {
            return Some(self.event(index, Event::Provider));
        }
        if self.has_no_input_change(index) {
            let path = change.changed_paths.iter().flatten().next().map(Path::to_string);
            return Some(Because { path, ..self.event(index, Event::NoInputChange) });
        }

        let follows_root = self.roots.get(index.position()).is_some_and(|root| *root != index);
        follows_root.then(|| self.event(index, Event::Dependency))
    }

    /// The changes without visible values that can cause a resource's action.
    pub fn valueless_causes(&self, index: ChangeId) -> impl Iterator<Item = &(Path, Event)> {
        let change = &self.changes()[index];
        let facts = if change.has_unmarked_cause() { self.inputs.facts_for(&change.r#type) } else { None };
        change.valueless_causes().filter(move |(path, _)| {
            let is_identity = path.0.len() == 1 && ATTRIBUTES.identities.contains(&path.first_name());
            let can_force = facts.as_ref().and_then(|facts| facts.can_force(path));
            can_force.unwrap_or(!(is_identity && change.has_unmarked_cause()))
        })
    }

    /// The data sources that wait for the apply, in a resource's own module.
    pub fn deferred_reads(&self, index: ChangeId) -> Vec<&ResourceChange> {
        let change = &self.changes()[index];
        let module = module_of(&change.address);
        let is_beside = |read: &&ResourceChange| {
            read.stack == change.stack && is_data_source(&read.address) && module_of(&read.address) == module
        };
        let reads = self
            .analyses
            .deferred_reads
            .get_or_init(|| self.ids().filter(|index| self.happens(*index) == Action::Read).collect());
        let reads = reads.iter().map(|read| &self.changes()[*read]);
        reads.filter(is_beside).take(MAX_CAUSES).collect()
    }

    /// Whether a data source is a plausible source of an attribute. A policy document supplies only a policy.
    pub fn may_supply(&self, read: &ResourceChange, index: ChangeId, path: &Path) -> bool {
        let is_policy_document =
            read.r#type.ends_with("_policy_document") || read.r#type == "google_iam_policy";
        if !is_policy_document || path.to_string().contains("polic") {
            return true;
        }

        let Some(documents) = self.documents(index) else { return false };
        path.find(&documents.old).is_some_and(|node| Cursor::at(&documents.old, node).holds_json_object())
    }

    /// Explains an action by a rename or an index shift. If the match is uncertain, the plan's own reason applies.
    pub(in crate::plan::trace) fn by_counterpart(&self, index: ChangeId, action: Action) -> Option<Because> {
        let Matching { destination, origin } = self.matching();
        let is_known = |counterpart: &MatchedChange| counterpart.grade != Grade::Ask;
        let [destination, origin] =
            [destination[index], origin[index]].map(|counterpart| counterpart.filter(is_known));
        let action_of = |counterpart: MatchedChange| self.happens(counterpart.change);

        match (action, origin, destination) {
            (Action::Delete | Action::Forget, _, Some(counterpart))
                if action_of(counterpart) == Action::Create =>
            {
                Some(self.with_counterpart(Event::Renamed, counterpart.change))
            }
            (Action::Create, Some(counterpart), _)
                if matches!(action_of(counterpart), Action::Delete | Action::Forget) =>
            {
                Some(self.with_counterpart(Event::Renamed, counterpart.change))
            }
            // An index shift, with a counterpart to name. A deletion can be one too: removing an earlier item
            // of a list deletes the object at the last index.
            (Action::Delete, _, Some(counterpart))
            | (Action::Replace | Action::Update, Some(counterpart), _) => {
                Some(self.with_counterpart(Event::Shifted, counterpart.change))
            }
            // The object shifts to another index, and a newly inserted item takes this one, so there is no
            // counterpart to name.
            (Action::Replace | Action::Update, None, Some(_)) => Some(self.event(index, Event::Shifted)),
            _ => {
                let of = Some(self.changes()[index].cloudformation.stated_move.clone()?);
                Some(Because { of, ..self.event(index, Event::Renamed) })
            }
        }
    }

    /// Whether no other changing resource causes a difference.
    pub fn is_own(&self, index: ChangeId, attribute: &CausalAttribute) -> bool {
        self.changing_roots(index, attribute).next().is_none()
    }

    /// The cascade roots of a resource's action, excluding itself.
    pub fn roots_of(&self, index: ChangeId) -> BTreeSet<ChangeId> {
        let attributes = self.causal_attributes(index);
        let has_new_provider = self.inputs.plan.changes[index].other_reasons.contains(&"provider");
        let provider = if has_new_provider { self.changing(index, LinkKind::Provider) } else { None };
        // If the new provider only awaits another resource's update, do not follow the cascade past it. The
        // provider has its own fix, which keeps that update.
        let is_followed =
            provider.map_or(attributes.is_empty(), |provider| self.awaited_update(provider).is_none());
        let followed = is_followed.then(|| self.roots[index]);
        let roots = attributes.iter().flat_map(|attribute| self.changing_roots(index, attribute));
        let roots = roots.chain(followed).chain(provider);
        roots.filter(|root| *root != index).gather()
    }

    /// A root that is created or only read has nothing to fix, so the difference is the resource's own. A renamed root
    /// resolves to its old address.
    fn changing_roots(&self, index: ChangeId, attribute: &CausalAttribute) -> impl Iterator<Item = ChangeId> {
        self.roots_behind(index, attribute).into_iter().filter_map(|root| {
            let is_new = self.happens(root) == Action::Create;
            let root = if is_new { self.matching().origin[root]?.change } else { root };
            matches!(self.happens(root), Action::Update | Action::Replace | Action::Delete | Action::Forget)
                .then_some(root)
        })
    }

    fn with_counterpart(&self, event: Event, other: ChangeId) -> Because {
        let of = Some(self.inputs.plan.changes[other].address.clone());
        Because {
            path: None,
            event: Some(event),
            of,
            by: ChangedBy::Local,
            probable: false,
            from_state: false,
        }
    }

    fn event(&self, index: ChangeId, event: Event) -> Because {
        let root = self.roots[index];
        let of = match event {
            Event::Dependency => Some(root).filter(|root| *root != index),
            Event::Trigger if self.changes()[index].tool.triggers_by_resource => {
                self.changing(index, LinkKind::Trigger)
            }
            Event::Provider => self.changing(index, LinkKind::Provider),
            _ => None,
        };
        let of = of.map(|other| self.inputs.plan.changes[other].address.clone());
        Because {
            path: None,
            event: Some(event),
            of,
            by: ChangedBy::Local,
            probable: false,
            from_state: event == Event::Request && self.changes()[index].pulumi.may_compare_id,
        }
    }

    /// Explains a valueless change by the root of its cascade, or else by `event`.
    fn valueless_cause(&self, index: ChangeId, path: &Path, event: Event) -> Because {
        let source =
            self.inputs.graph.source_of(index, &path.first_name(), &self.inputs.outcomes(&self.resources));
        let of = source.map(|source| self.changes()[self.roots[source]].address.clone());
        Because {
            path: Some(path.to_string()),
            event: of.is_none().then_some(event),
            of,
            ..self.event(index, event)
        }
    }

    /// One entry for each root behind a cause, or one for the cause itself.
    fn attribute_causes(&self, index: ChangeId, attribute: &CausalAttribute) -> Vec<Because> {
        let roots = self.roots_behind(index, attribute);
        if roots.is_empty() {
            let from_state = is_from_state(&self.changes()[index], attribute);
            return vec![Because { from_state, ..self.attribute_cause(attribute, None) }];
        }
        roots.into_iter().map(|root| self.attribute_cause(attribute, Some(&self.changes()[root]))).collect()
    }

    /// Describes one changed attribute as a cause. `root` is the resource from which the change cascades, if any.
    fn attribute_cause(&self, attribute: &CausalAttribute, root: Option<&ResourceChange>) -> Because {
        let source = root.map(|root| root.address.clone());
        let is_lost_on_refresh = attribute.diagnosis == Diagnosis::NotReadBack && attribute.reverts_drift;
        let (event, of) = match (attribute.other_owner, &attribute.other_name) {
            (Some(other_owner), _) => {
                (Some(Event::Rival), Some(self.changes()[other_owner.change].address.clone()))
            }
            (_, Some(other)) => (Some(Event::OtherName), Some(other.clone())),
            _ if attribute.is_unreturned || is_lost_on_refresh => (Some(Event::Unreturned), None),
            _ if attribute.reads_latest && root.is_none() => (Some(Event::LatestValue), None),
            _ if attribute.changes_each_run => (Some(Event::EachRun), None),
            _ if root.is_some_and(is_read_late) => (Some(Event::ReadLate), source),
            _ if root.is_none() && attribute.diagnosis == Diagnosis::ProviderValue => {
                (Some(Event::ProviderValue), None)
            }
            _ => (None, source),
        };

        let is_whole_property = matches!(event, Some(Event::Rival | Event::OtherName));
        let path =
            if is_whole_property { attribute.difference.property() } else { attribute.path().to_string() };
        let is_drift = event.is_none() && of.is_none() && attribute.reverts_drift;
        let by = if is_drift { ChangedBy::Remote } else { ChangedBy::Local };
        Because { path: Some(path), event, of, by, probable: false, from_state: false }
    }

    /// A changing dependency with this kind of link.
    pub(in crate::plan::trace) fn changing(&self, index: ChangeId, kind: LinkKind) -> Option<ChangeId> {
        let changes = &self.inputs.plan.changes;
        let mut used = self.inputs.graph.used(index);
        let found = used.find(|(used, dependency)| {
            changes[index].dependencies[*dependency].kind == kind
                && crate::plan::trace::is_change(self.happens(*used))
        });
        found.map(|(used, _)| used)
    }
}

/// Whether a data source is deferred until a dependency changes.
pub fn is_read_late(change: &ResourceChange) -> bool {
    let reasons = change.stated.iter().flat_map(|stated| &stated.reasons);
    reasons.into_iter().any(|reason| Some(reason.as_str()) == change.tool.late_read_reason)
}

/// The causes of an action other than property changes.
fn events(change: &ResourceChange, action: Action, plan: &ReviewedPlan) -> Vec<Event> {
    // If an earlier update already deleted the object, give only that cause: the engine creates it again
    // whether or not any other reason still holds.
    if change.pulumi.is_already_deleted {
        return vec![Event::AlreadyDeleted];
    }

    let known = |reason: &str| {
        EVENTS.iter().chain(change.tool.reasons).find(|(name, _)| *name == reason).map(|(_, event)| *event)
    };
    let stated = change.stated.iter().flat_map(|stated| &stated.reasons).map(String::as_str);
    let mut events: Vec<Event> =
        change.other_reasons.iter().copied().chain(stated).filter_map(known).collect();
    events.dedup();
    if events.is_empty() {
        let event = match action {
            Action::Create if plan.drift_of(change).is_some() => Some(Event::Gone),
            Action::Create => Some(Event::New),
            Action::Delete if change.deposed.is_some() => Some(Event::Deposed),
            // For a deletion that has already happened, the input shows no cause, so give none.
            Action::Delete if plan.has_happened(change) => None,
            Action::Delete => change.delete_event,
            Action::NoOp if change.previous_address.is_some() => Some(Event::Moved),
            _ => None,
        };
        events.extend(event);
    }
    events
}

/// Text lacks the old inputs, so there another form of a value may be the state's doing.
fn is_from_state(change: &ResourceChange, attribute: &CausalAttribute) -> bool {
    let may_be_rewritten = change.has_unmarked_cause() && attribute.differs_in_form();
    change.is_dynamic() && (attribute.input != InputChange::Edited || may_be_rewritten)
}

/// Whether the input lists a path as changed, or has no such list.
pub fn is_named_by_step(change: &ResourceChange, path: &Path) -> bool {
    let Some(changed) = change.changed_paths.as_ref().filter(|_| change.tool.diffs_on_apply) else {
        return true;
    };
    changed.iter().chain(&change.replace_paths).any(|named| named.name() == path.name())
}

/// Whether a replacement has a row for an upgrade of its default provider, which it gets only beside another
/// change. Such an upgrade rarely replaces anything.
fn is_upgraded_beside_change(change: &ResourceChange) -> bool {
    matches!(change.pulumi.provider_change.as_deref(), Some(ProviderChange::Upgrade(_)))
        && change.printed.valueless_changes.iter().any(|(_, event)| *event == Event::Provider)
}
