//! Steps about objects that are the same under another address: said once for a whole module or resource where all of it moves.

use super::properties::named;
use super::step::step;
use crate::decide::Documents;
use crate::model::{ATTRIBUTES, AddressPart, address_of, address_parts};
use crate::plan::{ReviewedPlan, Twin, Values};
use crate::schema::{Action, AddressMove, Fix, FixKind, FixedProperty};
use json_diff::json::Document;
use json_diff::path::{Path, Step};
use std::collections::BTreeSet;

/// Items of a list up to which their moves are listed: of more, nobody makes each by hand.
const ITEMS: usize = 100;

/// The steps for an object that has a twin, or is in a list that moved.
pub fn fixes(plan: &ReviewedPlan, index: usize) -> Vec<Fix> {
    let Some(twin) = plan.twins().later[index] else { return renumbered(plan, index).into_iter().collect() };
    let is_renamed = plan.happens(index) == Action::Delete && plan.happens(twin.change) == Action::Create;
    let fix = if is_renamed { Some(moved(plan, index, twin)) } else { renumbered(plan, index) };
    fix.into_iter().collect()
}

fn moved(plan: &ReviewedPlan, index: usize, twin: Twin) -> Fix {
    let [before, after] = [index, twin.change].map(|change| &plan.changes()[change]);
    let own = AddressMove { from: before.address.clone(), to: after.address.clone() };
    if before.r#type == after.r#type {
        let moves = vec![widest(plan, before.stack, &own).unwrap_or(own)];
        let properties = differing(plan, index, twin.change).iter().map(|name| named(name, None)).collect();
        return Fix { grade: twin.grade, moves, properties, ..step(plan, FixKind::Move, index) };
    }
    let parts = ATTRIBUTES.import_ids.get(&after.r#type).cloned().unwrap_or_else(|| vec!["id".to_owned()]);
    let reviewed = plan.resource(index as u32);
    let recorded = |name: &String| reviewed.as_ref()?.recorded(&Path(vec![Step::Key(name.clone())]));
    let property =
        |name: &String| FixedProperty { blocks: Vec::new(), name: name.clone(), recorded: recorded(name) };
    let properties = parts.iter().map(property).collect();
    Fix { grade: twin.grade, moves: vec![own], properties, ..step(plan, FixKind::Adopt, index) }
}

/// The properties that the program sets otherwise than one object has them: their change may replace it all the same.
fn differing(plan: &ReviewedPlan, index: usize, successor: usize) -> Vec<String> {
    let values = |index: usize, side: fn(&Documents) -> &Document| {
        let reviewed = plan.resource(index as u32)?;
        Some(Values::of(side(&reviewed.documents)))
    };
    let (recorded, asked) = (values(index, |sides| &sides.old), values(successor, |sides| &sides.new));
    let (Some(recorded), Some(asked)) = (recorded, asked) else { return Vec::new() };
    let written = plan.changes()[successor].written.as_deref();
    let is_written = |name: &str| written.is_none_or(|written| written.properties.contains(name));
    let differ = asked.iter().filter(|(name, value)| is_written(name) && !value.fits(recorded.get(name)));
    differ.map(|(name, _)| name.to_owned()).collect()
}

/// The move of the whole module, or else of the whole resource, if all that is in it moves along.
fn widest(plan: &ReviewedPlan, stack: usize, AddressMove { from, to }: &AddressMove) -> Option<AddressMove> {
    let (from, to) = (address_parts(from), address_parts(to));
    let shared = from.iter().rev().zip(to.iter().rev()).take_while(|(one, other)| one == other).count();
    // A module and its name are two parts, as a type and its name are; both ends must be modules.
    let modules = (1..=shared / 2).rev().filter_map(|pairs| {
        let cut = |parts: &[AddressPart]| parts.len().checked_sub(pairs * 2).filter(|length| *length > 0);
        Some((address_of(&from[..cut(&from)?]), address_of(&to[..cut(&to)?])))
    });
    let is_one_key = from.last()?.instance == to.last()?.instance && !from.last()?.instance.is_empty();
    let resource = is_one_key.then(|| (without_last_key(&from), without_last_key(&to)));
    let mut candidates = modules.chain(resource).map(|(from, to)| AddressMove { from, to });
    candidates.find(|whole| plan.is_whole(stack, whole, || moves_as_a_whole(plan, stack, whole)))
}

/// Whether everything under one address goes, each to the same place under the other.
fn moves_as_a_whole(plan: &ReviewedPlan, stack: usize, whole: &AddressMove) -> bool {
    let mut inside = plan.changes().iter().enumerate().filter_map(|(index, change)| {
        let rest = change.address.strip_prefix(&whole.from).filter(|_| change.stack == stack)?;
        (rest.is_empty() || rest.starts_with(['.', '['])).then_some((index, rest))
    });
    inside.all(|(index, rest)| {
        let later = plan.twins().later[index].map(|twin| &plan.changes()[twin.change].address);
        plan.happens(index) == Action::Delete
            && later.is_some_and(|address| address.strip_prefix(&whole.to) == Some(rest))
    })
}

fn without_last_key(parts: &[AddressPart]) -> String {
    let whole = address_of(parts);
    let key = parts.last().map_or("", |part| part.instance);
    whole.strip_suffix(key).unwrap_or(&whole).to_owned()
}

/// The moves in the state that give the items of a list, and of those that are linked with it, their own places again.
fn renumbered(plan: &ReviewedPlan, index: usize) -> Option<Fix> {
    let twins = plan.twins();
    let is_shifted = |change: usize| {
        let is_item = |twin: &Twin| plan.changes()[twin.change].name == plan.changes()[change].name;
        twins.later[change].or(twins.former[change]).is_some_and(|twin| is_item(&twin))
    };
    if !is_shifted(index) {
        return None;
    }
    let step = step(plan, FixKind::Renumber, index);
    if plan.instances_of(index).len() > ITEMS {
        return Some(step);
    }
    let mut lists = vec![plan.instances_of(index)];
    let mut next = 0;
    while let Some(list) = lists.get(next) {
        let linked: BTreeSet<usize> = list.iter().flat_map(|item| plan.linked(*item)).collect();
        for other in linked.into_iter().filter(|other| is_shifted(*other)) {
            if !lists.contains(&plan.instances_of(other)) {
                lists.push(plan.instances_of(other));
            }
        }
        next += 1;
    }
    // Every linked list gets the same fix.
    lists.sort_unstable();
    let moves = lists.iter().flat_map(|list| moves_of_list(plan, list)).collect();
    Some(Fix { moves, ..step })
}

/// The moves of one list in an order in which each place is free when something comes to it: first what really goes gets out of the way.
fn moves_of_list(plan: &ReviewedPlan, list: &[usize]) -> Vec<AddressMove> {
    let twins = plan.twins();
    let address = |change: usize| plan.changes()[change].address.clone();
    let (mut moves, mut removed) = (Vec::new(), 0);
    let mut is_moved = BTreeSet::default();
    // Chains begin where something comes in whose own object has no later place, or at a place that was free.
    let items = || list.iter().copied();
    for end in items().filter(|item| twins.former[*item].is_some() && twins.later[*item].is_none()) {
        if plan.happens(end) != Action::Create {
            removed += 1;
            let number = if removed == 1 { String::new() } else { removed.to_string() };
            let list = without_last_key(&address_parts(&address(end)));
            moves.push(AddressMove { from: address(end), to: format!("{list}_removed{number}") });
        }
        let mut to = end;
        while let Some(from) = twins.former[to] {
            moves.push(AddressMove { from: address(from.change), to: address(to) });
            is_moved.insert(from.change);
            to = from.change;
        }
    }
    // The others changed places in a circle: one steps aside until its own is free.
    for first in items() {
        let mut to = first;
        while let Some(from) = twins.former[to].filter(|from| !is_moved.contains(&from.change)) {
            let aside = || format!("{}_aside", without_last_key(&address_parts(&address(first))));
            if to == first {
                moves.push(AddressMove { from: address(first), to: aside() });
            }
            let is_last = from.change == first;
            moves.push(AddressMove {
                from: if is_last { aside() } else { address(from.change) },
                to: address(to),
            });
            is_moved.insert(from.change);
            to = from.change;
        }
    }
    moves
}
