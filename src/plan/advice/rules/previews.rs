//! Rules for previews of programs, which can name a changed property without its values or its effect.

use crate::model::ConfigSyntax;
use crate::plan::advice::situation::{Advice, Situation};
use crate::plan::advice::subject::{Subject, properties_at};
use crate::plan::trace::respelled_keys;
use crate::schema::{AddressMove, Grade};
use json_diff::path::Path;
use resource_diff::engine_keys::PROVIDER_CODE;

/// Each added key is a removed one in another spelling.
pub fn respelled(subject: &Subject) -> Option<Advice> {
    let pairs = respelled_keys(subject.change, &subject.reviewed()?.documents, subject.causal_attributes())?;
    let keys =
        pairs.iter().map(|[added, removed]| AddressMove { from: added.to_string(), to: removed.to_string() });
    Some(subject.advice(Situation::Respelled { keys: keys.collect() }).recurring())
}

/// Only the serialized code of a dynamic provider is updated.
pub fn provider_code(subject: &Subject) -> Option<Advice> {
    let paths = updated_paths(subject)?;
    matches!(paths[..], [path] if path.first_name() == PROVIDER_CODE)
        .then(|| subject.advice(Situation::ProviderCode {}))
}

/// An update shows no values.
pub fn valueless_update(subject: &Subject) -> Option<Advice> {
    let properties = properties_at(updated_paths(subject)?.into_iter());
    Some(subject.advice(Situation::ValuelessUpdate { properties }))
}

/// A replacement names no property.
pub fn valueless_cause(subject: &Subject) -> Option<Advice> {
    (subject.is_replaced() && shows_no_values(subject) && subject.change.printed.valueless_changes.is_empty())
        .then(|| subject.advice(Situation::ValuelessCause {}))
}

/// A replacement names properties without values. The grade tells whether the input or the provider facts say that they force it.
pub fn valueless_changes(subject: &Subject) -> Option<Advice> {
    if !subject.is_replaced() || !shows_no_values(subject) {
        return None;
    }
    let (reviewed, is_unmarked) = (subject.reviewed()?, subject.change.replace_paths.is_empty());
    let facts =
        reviewed.type_facts.as_ref().filter(|facts| is_unmarked && !facts.is_partial && !facts.is_manifest);
    let paths = subject.plan.cause_paths(subject.index);
    let properties =
        properties_at(paths.filter(|path| facts.is_none_or(|facts| facts.can_force(path) == Some(true))));
    let grade = match facts {
        Some(_) => Grade::Likely,
        None if is_unmarked => Grade::Ask,
        None => Grade::Certain,
    };
    Some(Advice { grade, ..subject.advice(Situation::ValuelessChanges { properties }) })
}

/// Any of several properties may force a replacement, so advice about one would be a guess.
pub fn rival_causes(subject: &Subject) -> Option<Advice> {
    let is_root = subject.plan.roots_of(subject.index).is_empty();
    is_root.then(|| subject.advice(Situation::ValuelessCause {}))
}

fn shows_no_values(subject: &Subject) -> bool {
    subject.change.tool.syntax == ConfigSyntax::Program
        && subject.change.has_elided_values()
        && subject.causal_attributes().is_empty()
        && subject.plan.roots_of(subject.index).is_empty()
        && subject.reviewed().is_none_or(|reviewed| reviewed.decision().plan_metadata.marked_nulls.is_empty())
}

fn updated_paths<'p>(subject: &Subject<'p>) -> Option<Vec<&'p Path>> {
    let paths =
        || subject.plan.cause_paths(subject.index).filter(|path| path.first_name() != "provider").collect();
    (!subject.is_replaced() && shows_no_values(subject)).then(paths)
}
