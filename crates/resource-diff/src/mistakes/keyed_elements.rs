//! Finds a replacement for an added or removed element, although no rule says whether the elements of its
//! `keyed` list come and go in place.

use crate::compare::key_names;
use crate::decide::{DecidedSites, SiteDecision};
use crate::name_list::listed;
use crate::syntax::cursor::Cursor;
use json_diff::diagnostic::{Code, Problem};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::is_unknown;

/// Asks about the first such list, unless another change replaces the resource anyway.
pub fn undecided_elements(sites: &DecidedSites) -> Option<Problem> {
    let is_forcing = sites.forcing_test();
    let forcing = sites.decisions.iter().filter(|decision| is_forcing(**decision));
    let mut lists = forcing.map(|decision| decision.effect.undecided_list);
    let index = lists.next()??;
    if lists.any(|list| list.is_none()) {
        return None;
    }

    let rule = &sites.differences.rules().rules()[index as usize];
    let key_path =
        |name| Path([&rule.pattern.0, &[Step::AnyElement, Step::Key(name)][..]].concat()).to_string();
    let keys: Vec<String> = key_names(&rule.equalities)?.into_iter().map(key_path).collect();
    let message = format!(
        "no rule says whether adding or removing an element of `{}` forces replacement; mark {} `mutable` if \
         that updates the resource, or `immutable` if it replaces it",
        rule.pattern,
        listed(keys.iter().map(String::as_str), " and ")
    );
    Some(Problem::new(Code::ElementsUndecided, message, rule.span))
}

/// Whether the question may not arise once the values are known. An unknown value on either side may force the
/// replacement anyway, and a new one may turn out to be the element that seems removed.
pub fn unknown_may_settle(sites: &DecidedSites) -> bool {
    let mut properties = Vec::new();
    for (decision, context) in sites.contexts(SiteDecision::forces_replace) {
        if decision.effect.undecided_list.is_some() {
            properties.push(context.of_property().site.path);
        } else if context.sides().into_iter().any(has_unknown) {
            return true;
        }
    }

    properties.dedup();
    let removals = sites.site_decisions().filter(|(_, site)| site.kind == ChangeKind::Delete);
    let mut with_removal: Vec<_> = removals.map(|(_, site)| sites.context(site).of_property()).collect();
    with_removal.dedup_by_key(|property| property.site.path);
    with_removal
        .iter()
        .any(|property| properties.contains(&property.site.path) && has_unknown(property.sides()[1]))
}

fn has_unknown(value: Option<Cursor>) -> bool {
    let Some((document, node)) = value.map(Cursor::location) else { return false };
    is_unknown(document, node) || document.descendants(node).any(|inner| is_unknown(document, inner))
}
