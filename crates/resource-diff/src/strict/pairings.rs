//! Finds a replacement that rests on pairing the edited elements of an unordered list by position.
//!
//! ```text
//! rules  disks: set, disks[*].kind: immutable
//! old    [{"kind": "ssd", "size": 1}, {"kind": "hdd", "size": 1}]
//! new    [{"kind": "hdd", "size": 2}, {"kind": "ssd", "size": 2}]
//! ```
//!
//! By position, both kinds change. Paired the other way, only the sizes do.

use crate::compare::{Differences, Pairing};
use crate::decide::{DecidedSites, SiteContext, SiteDecision};
use crate::rules::{Cost, EqualityWord, has_equality};
use json_diff::diagnostic::Code;
use json_diff::diff::{NodePair, PairedElement, PathId, PathPart, Side};
use json_diff::json::NodeId;
use json_diff::sort::Order;

/// The most elements for which all pairs are tried. Above it, one better partner is evidence enough.
const MAX_ELEMENTS: usize = 1000;

/// If other pairings would avoid every forcing difference, returns the first of those differences. An
/// element that replaces only by another guess is not among them.
pub fn guessed_pairing(sites: &DecidedSites) -> Option<SiteContext<'_>> {
    let mut cleared = None;
    let forcing =
        sites.contexts(sites.forcing_test()).filter(|(decision, _)| decision.effect.undecided_list.is_none());
    let mut forcing = forcing.map(|(_, context)| context).peekable();
    let first = *forcing.peek()?;
    forcing.all(|context| is_avoidable(sites, &context, &mut cleared)).then_some(first)
}

/// `cleared` is the last list that was found to have a pairing without a replacement.
fn is_avoidable(sites: &DecidedSites, forcing: &SiteContext, cleared: &mut Option<PathId>) -> bool {
    let differences = forcing.differences;
    let mut element = forcing.site.path;
    while element != PathId::ROOT {
        let list = differences.paths.parent(element);
        if *cleared == Some(list) {
            return true;
        }
        if may_be_mispaired(differences, list) && has_better_pairing(sites, differences, element) {
            *cleared = Some(list);
            return true;
        }
        element = list;
    }

    let is_avoidable_part = |content: &Differences| {
        let mut cleared = None;
        let parts = sites.decide_sites(content).into_iter().zip(&content.all);
        parts
            .filter(|(decision, _)| decision.forces_replace())
            .all(|(_, part)| is_avoidable(sites, &sites.context_in(content, part.site), &mut cleared))
    };
    differences.inside_secret(forcing.site).is_some_and(|content| is_avoidable_part(&content))
}

/// Whether position paired the elements of a list whose order does not matter, and the pairing can matter.
fn may_be_mispaired(differences: &Differences, list: PathId) -> bool {
    if differences.problems.contains(&(Code::TooManyToMatch, list)) {
        return true;
    }

    let state = differences.rule_state(list);
    let is_set = matches!(differences.paths.part(list), PathPart::Inside { .. })
        && list != PathId::ROOT
        && has_equality(differences.equalities_of(list), EqualityWord::Set);
    let always_replaces = || {
        state.resolved.cost() == Cost::Immutable && !differences.rules().patterns().lead_inside(state.level())
    };
    is_set && !always_replaces()
}

/// Whether the differing elements beside `forcing` can be paired so that none forces replacement.
fn has_better_pairing(sites: &DecidedSites, differences: &Differences, forcing: PathId) -> bool {
    let list = differences.paths.parent(forcing);
    let is_harmless = |old, new| {
        let element = PairedElement { values: NodePair { old, new }, index: 0, moved_from: None };
        let paired = differences.with_pairing(list, &[element]);
        !sites.decide_sites(&paired).into_iter().any(SiteDecision::forces_replace)
    };

    // A missing partner stands for an addition or a removal.
    let [mut olds, mut news] = [Side::Old, Side::New].map(|side| differing_elements(differences, list, side));
    let count = olds.len().max(news.len());
    olds.resize(count, None);
    news.resize(count, None);

    // After a real edit, the forcing element has no better partner. That takes only linear time to find.
    let has_partner = match differences.paths.values(forcing) {
        NodePair { old: None, new } => olds.iter().any(|old| is_harmless(*old, new)),
        NodePair { old, .. } => news.iter().any(|new| is_harmless(old, *new)),
    };
    if !has_partner {
        return false;
    }

    let mut pairing = Pairing::by_text(&vec![None; count], &vec![None; count]);
    let mut is_related = |old: u32, new: u32| is_harmless(olds[old as usize], news[new as usize]);
    !pairing.by_relation(MAX_ELEMENTS, &mut is_related) || pairing.new_of_old.iter().all(Option::is_some)
}

/// The elements of one side that have a path. The paths inside a list follow its own.
fn differing_elements(differences: &Differences, list: PathId, side: Side) -> Vec<Option<NodeId>> {
    let paths = &differences.paths;
    let inside = paths.since(list.index() + 1).take_while(|path| paths.parent(*path).index() >= list.index());
    let elements = inside.filter(|path| paths.parent(*path) == list);

    let mut nodes: Vec<NodeId> = elements.filter_map(|path| paths.values(path).side(side)).collect();
    nodes.order();
    nodes.dedup();
    nodes.into_iter().map(Some).collect()
}
