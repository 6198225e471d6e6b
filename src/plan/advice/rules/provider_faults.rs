//! Rules for differences that no value in the resource's configuration can remove.

use crate::model::{ResourceSide, Truth};
use crate::plan::advice::attributes::ChangedAttributes;
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::trace::{CausalAttribute, Diagnosis};
use crate::schema::FixedProperty;
use resource_diff::syntax::cursor::Cursor;

/// One attribute loses the very value that another gains. Restoring either would declare the object as something that it is not.
pub fn moved_value(changed: &ChangedAttributes) -> Option<Advice> {
    let selected = changed.select(&|attribute| attribute.diagnosis == Diagnosis::MovedValue)?;
    Some(selected.advice(Situation::MovedValue {
        properties: selected.properties(),
        can_ignore: changed.can_ignore(),
    }))
}

/// An attribute without a value becomes unknown, and causes the update or the replacement.
pub fn becomes_unknown(changed: &ChangedAttributes) -> Option<Advice> {
    advise(changed, Diagnosis::BecomesUnknown, |properties| Situation::BecomesUnknown {
        properties,
        can_ignore: changed.can_ignore(),
    })
}

/// Only an attribute changes that merges the provider's defaults, such as `tags_all`. A cut block may have lost
/// the same change to `tags`.
pub fn provider_setting(changed: &ChangedAttributes) -> Option<Advice> {
    if changed.change.printed.is_cut {
        return None;
    }

    advise(changed, Diagnosis::ProviderSetting, |properties| Situation::ProviderSetting { properties })
}

/// An attribute gets its first value, which the configuration does not set.
pub fn new_default(changed: &ChangedAttributes) -> Option<Advice> {
    advise(changed, Diagnosis::ProviderValue, |properties| Situation::NewDefault {
        properties,
        can_ignore: changed.can_ignore(),
        is_imported: changed.change.is_imported(),
    })
}

/// A first value forces replacement. The input has no configuration, and the provider facts do not rule out a default.
/// The advice covers the other first values too, so that one ignore list avoids the replacement.
pub fn probable_default(changed: &ChangedAttributes) -> Option<Advice> {
    if !changed.is_replaced() || changed.change.written.is_some() || changed.reviewed.has_three_sides() {
        return None;
    }
    if !changed.change.tool.has_providers {
        return None;
    }

    let defaults = changed.select(&|attribute| may_be_supplied(changed, attribute))?;
    let can_ignore = changed.can_ignore();
    let selected =
        changed.select(&|each| defaults.contains(each) || (can_ignore && changed.is_unrecorded(each)))?;

    let leads = changed.select(&|_| true)?.is(&[Diagnosis::Added]);
    leads.then(|| {
        selected.advice(Situation::ProbableDefault { properties: selected.properties(), can_ignore })
    })
}

/// Whether the provider facts do not rule out that an added value is a default. A block that appears in a plan is configured.
pub fn may_be_supplied(changed: &ChangedAttributes, attribute: &CausalAttribute) -> bool {
    let (facts, new) = (changed.reviewed.type_facts.as_ref(), &changed.reviewed.documents.new);
    let json = attribute.path().find(new).map_or("", |node| new.raw(node));
    let is_block = json.trim_start_matches('[').trim_ascii_start().starts_with('{');

    attribute.diagnosis == Diagnosis::Added
        && !is_block
        && facts.is_none_or(|facts| facts.may_supply(attribute.path(), json))
}

/// A configured value drifted to empty.
pub fn reads_empty(changed: &ChangedAttributes) -> Option<Advice> {
    advise(changed, Diagnosis::ReadsEmpty, |properties| Situation::ReadsEmpty {
        properties,
        can_ignore: changed.can_ignore(),
    })
}

/// The tool reports a change between equal values.
pub fn equal_values(changed: &ChangedAttributes) -> Option<Advice> {
    // Do not suggest a bug in a dynamic provider if any of the resource's differences can be removed in the
    // configuration. Beside an edit, the other keys that it names are no evidence of one.
    if changed.change.is_dynamic() && changed.attributes.iter().any(|each| !changed.needs_provider(each)) {
        return None;
    }

    let is_preview = changed.change.tool.diffs_on_apply;
    let is_provider = changed.change.is_provider();
    advise(changed, Diagnosis::NoVisibleChange, |properties| {
        if is_preview {
            Situation::EqualInputs { properties, is_provider, state_keys: Vec::new() }
        } else {
            Situation::EqualValues {}
        }
    })
}

/// The only difference is a whole block of zero values, which many providers cannot tell from no block.
pub fn zero_block(changed: &ChangedAttributes) -> Option<Advice> {
    let [attribute] = changed.attributes[..] else { return None };
    let is_plain =
        changed.change.tool.plans_state && !changed.change.printed.is_redacted && !changed.is_replaced();
    if !is_plain
        || attribute.is_masked
        || !matches!(attribute.diagnosis, Diagnosis::Added | Diagnosis::Changed)
    {
        return None;
    }

    let path = attribute.path();
    let has_block = |side: &ResourceSide| {
        let value = path.find(side.document).map(|node| Cursor::at(side.document, node));
        value.is_some_and(|value| {
            value.is_map() || (value.length() == 1 && value.elements().all(Cursor::is_map))
        })
    };
    let sides = changed.reviewed.documents.sides();
    let [side] = sides.iter().filter(|side| has_block(side)).collect::<Vec<_>>()[..] else { return None };
    let is_one_sided = path.find(side.other).is_none_or(|node| Cursor::at(side.other, node).is_zero());

    let block = path.keys().last()?.to_owned();
    let mut inexact = changed.change.printed.inexact_paths.iter();
    let is_whole = !inexact.any(|other| path.contains(other) || other.contains(path));
    let is_zero = is_whole && side.is_zero(path) == Truth::Yes;
    (is_one_sided && is_zero).then(|| changed.advice(Situation::ZeroBlock { block }))
}

fn advise(
    changed: &ChangedAttributes,
    diagnosis: Diagnosis,
    situation: impl FnOnce(Vec<FixedProperty>) -> Situation,
) -> Option<Advice> {
    let selected = changed.select(&|attribute| changed.needs_provider(attribute))?;
    if !selected.is(&[diagnosis]) {
        return None;
    }
    let selected = selected.narrowed(&|attribute| attribute.diagnosis == diagnosis)?;
    Some(selected.advice(situation(selected.properties())))
}
