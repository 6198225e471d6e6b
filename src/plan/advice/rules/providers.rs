//! Rules for providers that are resources of the plan, and for resources whose provider changes.

use crate::model::ProviderChange;
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::{Subject, is_named, properties_at};
use crate::plan::trace::{CausalAttribute, Diagnosis};
use crate::resource::is_placeholder;
use crate::schema::{Action, FixedProperty, Grade};

/// A provider is updated in place, which changes only the state.
pub fn updated(subject: &Subject) -> Option<Advice> {
    let Subject { plan, index, change, .. } = *subject;
    if !is_provider(subject) || subject.action != Action::Update {
        return None;
    }
    Some(if change.is_provider_upgrade(plan.cause_paths(index)) {
        let has_other_changes = plan.cause_paths(index).any(|path| !change.is_provider_version(path));
        subject.advice(Situation::ProviderUpgraded { has_other_changes }).recommended_if(true)
    } else {
        subject.advice(Situation::ProviderReconfigured {}).if_intended()
    })
}

/// A provider is replaced for a setting that really differs. Equal, equivalent and unknown values have the usual rules.
pub fn replaced(subject: &Subject) -> Option<Advice> {
    let Subject { plan, index, change, .. } = *subject;
    let attributes = subject.causal_attributes();
    let differs = || {
        !change.printed.shows_equal_inputs
            && plan.cause_paths(index).next().is_some()
            && !plan.really_changes(index).is_spurious()
            && (attributes.is_empty() || !attributes.iter().all(CausalAttribute::is_unknown))
    };
    if !is_provider(subject) || !subject.is_replaced() || !differs() {
        return None;
    }
    let mut properties =
        properties_at(plan.cause_paths(index).filter(|path| change.is_provider_target(path)));
    if properties.is_empty() || !change.has_unmarked_cause() {
        properties = properties_at(plan.cause_paths(index));
    }
    Some(Advice {
        grade: if change.has_unmarked_cause() { Grade::Likely } else { Grade::Certain },
        ..subject.advice(Situation::ProviderReplaced { properties, has_values: !attributes.is_empty() })
    })
}

/// Only a resource's provider changes, and the resource is updated in place.
pub fn swapped(subject: &Subject) -> Option<Advice> {
    let provider = provider_change(subject)?;
    (subject.action == Action::Update && !subject.change.follows_provider() && inputs(subject).is_empty())
        .then(|| {
            let advice = subject
                .advice(Situation::ProviderSwapped { providers: provider.names().cloned() })
                .if_intended();
            advice.recommended_if(matches!(provider, ProviderChange::Upgrade(_)))
        })
}

/// A resource is replaced because its provider changes.
pub fn followed(subject: &Subject) -> Option<Advice> {
    let provider = provider_change(subject)?;
    let has_no_other_cause = subject.is_replaced() && inputs(subject).is_empty();
    if !subject.change.follows_provider() && !has_no_other_cause {
        return None;
    }
    Some(subject.advice(match provider {
        ProviderChange::Upgrade(names) => Situation::DefaultProviderUpgrade {
            providers: names.clone(),
            properties: Vec::new(),
            is_moved: false,
        },
        _ => Situation::OtherProvider { providers: provider.names().cloned() },
    }))
}

/// The default provider is upgraded, and inputs are added or removed. One value that becomes another is more likely an edit.
pub fn upgraded_default(subject: &Subject) -> Option<Advice> {
    let ProviderChange::Upgrade(providers) = provider_change(subject)? else { return None };
    let fits = |attribute: &CausalAttribute| {
        attribute.diagnosis != Diagnosis::Changed
            && is_named(attribute.path())
            && !attribute.is_unknown()
            && !attribute.is_security_setting
            && !attribute.is_spurious()
    };
    let attributes = subject.causal_attributes();
    if attributes.is_empty() || !attributes.iter().all(fits) {
        return None;
    }
    let situation = Situation::DefaultProviderUpgrade {
        providers: providers.clone(),
        properties: properties_at(attributes.iter().map(CausalAttribute::path)),
        is_moved: moves_value(subject),
    };
    Some(Advice { grade: Grade::Ask, ..subject.advice(situation) })
}

/// Whether one input is removed, and another is added with the same string.
fn moves_value(subject: &Subject) -> bool {
    let ([one, other], Some(reviewed)) = (subject.causal_attributes(), subject.reviewed()) else {
        return false;
    };
    let sides = [&reviewed.documents.old, &reviewed.documents.new];
    let values = |attribute: &CausalAttribute| sides.map(|side| Some(side.raw(attribute.path().find(side)?)));
    match (values(one), values(other)) {
        ([Some(old), None], [None, Some(new)]) | ([None, Some(new)], [Some(old), None]) => {
            old == new && old.starts_with('"') && !is_placeholder(old.trim_matches('"'))
        }
        _ => false,
    }
}

/// Whether the plan shows why a resource's provider is replaced, so that the provider's advice applies.
pub fn follows_root(subject: &Subject) -> bool {
    let Subject { plan, index, change, .. } = *subject;
    change.follows_provider()
        && provider_change(subject).is_some()
        && plan.roots_of(index).iter().any(|root| plan.happens(*root) == Action::Replace)
}

fn has_other_reason(subject: &Subject) -> bool {
    subject.change.other_reasons.iter().any(|reason| *reason != "provider") || subject.is_moved()
}

fn is_provider(subject: &Subject) -> bool {
    subject.change.is_provider() && !has_other_reason(subject)
}

fn provider_change<'p>(subject: &Subject<'p>) -> Option<&'p ProviderChange> {
    let change = subject.change;
    let unspecified = change.follows_provider().then_some(&ProviderChange::Unspecified);
    let provider = change.pulumi.provider_change.as_deref().or(unspecified)?;
    if change.is_provider() || has_other_reason(subject) { None } else { Some(provider) }
}

fn inputs(subject: &Subject) -> Vec<FixedProperty> {
    properties_at(subject.plan.cause_paths(subject.index).filter(|path| path.first_name() != "provider"))
}
