//! Finds a replacement for an added or removed element, although no rule says whether the elements of its
//! `keyed` list come and go in place.

use crate::compare::key_names;
use crate::decide::DecidedSites;
use crate::name_list::listed;
use json_diff::diagnostic::{Code, Problem};
use json_diff::path::{Path, Step};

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
