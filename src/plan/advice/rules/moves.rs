//! Rules for objects that only change their address. `src/plan/trace/renames/` decides which moves help.

use crate::model::{ATTRIBUTES, ConfigSyntax};
use crate::plan::advice::situation::{Advice, MoveOutcome, Situation};
use crate::plan::advice::subject::Subject;
use crate::plan::trace::{ChangeId, MatchedChange, MoveKind, MoveSet};
use crate::schema::{Action, FixedProperty};
use json_diff::path::{Path, Step};

/// The most moves that the advice for one resource spells out.
const MAX_MOVES: usize = 100;

/// The moves that a resource is part of, or follows.
struct InvolvedMoves<'p> {
    set: &'p MoveSet,
    /// The object that moves.
    member: Subject<'p>,
    slot: MatchedChange,
}

impl<'p> InvolvedMoves<'p> {
    fn of(subject: &Subject<'p>, kind: MoveKind) -> Option<InvolvedMoves<'p>> {
        let moves = subject.plan.moves();
        let set = moves
            .set_of(subject.index)
            .filter(|set| set.kind == kind && !subject.change.tool.pins_addresses)?;
        let member = moves.effect(subject.index)?.member;
        Some(InvolvedMoves {
            set,
            member: Subject::new(subject.plan, member),
            slot: moves.matching.destination[member]?,
        })
    }

    /// `is_complete` says whether the advice has all the moves of the set.
    fn outcome(&self, is_complete: bool) -> MoveOutcome {
        MoveOutcome {
            doubt: self.set.doubt,
            is_source_declared: self.set.is_source_declared,
            avoids: self.set.avoids,
            is_joint: self.set.is_joint || !is_complete,
        }
    }

    fn target(&self) -> String {
        self.member.plan.changes()[self.slot.change].address.clone()
    }

    fn advice(&self, situation: Situation) -> Advice {
        let advice = self.member.advice(situation);
        Advice { grade: self.slot.grade, remaining: self.set.remaining.clone(), ..advice }
            .recommended_if(self.set.doubt.is_none())
    }
}

/// A deleted object has the settings of a created one.
pub fn renamed(subject: &Subject) -> Option<Advice> {
    let moved = InvolvedMoves::of(subject, MoveKind::Rename)?;
    let Subject { plan, index, change, .. } = moved.member;
    let own = plan.moves().effect(index)?.moves.clone();
    // Terraform gets all moves of a small set at once. A program declares each alias on its own resource, so
    // it gets only this resource's moves.
    let has_all = change.tool.syntax == ConfigSyntax::Blocks && moved.set.moves.len() <= MAX_MOVES;
    let moves = if has_all { moved.set.moves.clone() } else { own.clone() };
    let is_external = change.written.as_ref().is_some_and(|written| written.external_module.is_some());
    let outcome = moved.outcome(moves.len() == moved.set.moves.len());
    // `PlanAdvice` decides `is_unconfirmed` and the components, which depend on the other renames.
    let to = moved.target();
    let needs =
        plan.moves().effect(index)?.needs.iter().map(|each| plan.changes()[*each].address.clone()).collect();
    Some(moved.advice(Situation::Renamed {
        moves,
        own,
        to,
        is_external,
        is_unconfirmed: false,
        may_cross_providers: moved.set.may_cross_providers,
        may_cancel_rotation: moved.set.may_cancel_rotation,
        component: None,
        has_other_components: false,
        needs,
        outcome,
    }))
}

/// `cdk diff` says that a refactoring can move the resource.
pub fn refactored(subject: &Subject) -> Option<Advice> {
    let to = subject.change.cloudformation.stated_move.clone()?;
    Some(subject.advice(Situation::Refactored { to }).recommended_if(true))
}

/// A deleted object has the settings of a created one of a successor type.
pub fn retyped(subject: &Subject) -> Option<Advice> {
    let moved = InvolvedMoves::of(subject, MoveKind::Adopt)?;
    let new_type = &subject.plan.changes()[moved.slot.change].r#type;
    let parts = ATTRIBUTES.import_ids.get(new_type).cloned().unwrap_or_else(|| vec!["id".to_owned()]);
    let recorded = |name: &String| moved.member.reviewed()?.recorded(&Path(vec![Step::Key(name.clone())]));
    let id = parts.iter().map(|name| FixedProperty::named(name, recorded(name))).collect();
    Some(moved.advice(Situation::Retyped { to: moved.target(), id, outcome: moved.outcome(true) }))
}

/// The objects of a list appear at other indexes, and an attribute identifies each.
pub fn shifted_with_keys(subject: &Subject) -> Option<Advice> {
    let moved = InvolvedMoves::of(subject, MoveKind::Shift)?;
    let (attribute, moves) = subject.plan.keyed_moves(moved.set)?.clone();
    Some(moved.advice(Situation::ShiftedWithKeys { attribute, moves, outcome: moved.outcome(true) }))
}

/// The objects of a list appear at other indexes.
pub fn shifted(subject: &Subject) -> Option<Advice> {
    let moved = InvolvedMoves::of(subject, MoveKind::Shift)?;
    let MoveSet { members, moves, displaced, .. } = moved.set;
    // If there are too many moves, list none: running only some would leave the state in disorder.
    let is_listed = moves.len() <= MAX_MOVES;
    let (moves, destroyed) = if is_listed { (moves.clone(), displaced.clone()) } else { Default::default() };
    let is_created = |member: &ChangeId| {
        subject.plan.matching().destination[*member]
            .is_some_and(|slot| subject.plan.happens(slot.change) == Action::Create)
    };
    let is_insertion = displaced.is_empty() && members.iter().any(is_created);
    Some(moved.advice(Situation::Shifted { moves, destroyed, is_insertion, outcome: moved.outcome(true) }))
}
