//! A resource's plan metadata, and the minimum action that it implies.
//!
//! Providers can compare data that the plan omits, so the planned action is a lower bound. A change is
//! spurious only if every reason for it is known, comparable and equivalent.

use super::effect::insert_sorted;
use crate::schema::{Action, Certainty, Outcome};
use json_diff::path::Path;
use json_diff::path_set::PatternSet;
use std::collections::BTreeSet;
use std::rc::Rc;

/// What a plan says of a resource beside its values. Of a pair of documents, nothing.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct PlanFacts {
    /// The action that the plan announces.
    pub stated: Option<Action>,
    /// Reasons for the action that are no properties: taint, a request, a trigger.
    pub other_reasons: Vec<&'static str>,
    /// Paths that force the replacement, as the plan has it.
    pub replace_paths: PatternSet,
    /// Paths that change, as the plan has it; nothing if plans of its kind do not say.
    pub changed_paths: Option<PatternSet>,
    /// Paths of secret values.
    pub secrets: PatternSet,
    /// Paths of values that contain placeholders.
    pub redacted: PatternSet,
    /// Whether the values were recovered from text.
    pub is_printed: bool,
    /// Top-level properties that the program sets to something that may be unknown; nothing where that cannot be told.
    pub configured: Option<Rc<BTreeSet<String>>>,
    pub new_is: NewIs,
    /// Values that are unknown only because something else changes the resource.
    pub consequences: PatternSet,
    /// Values that are unknown only because of a change of another resource that does not happen.
    pub unchanged_dependencies: PatternSet,
    /// A value is secret on one side only.
    pub changes_secrecy: bool,
    /// What has become of the other resource whose replacement this one follows.
    pub upstream: Option<Upstream>,
    /// Other resources change, and nothing says whether unknown values come from them.
    pub unknowns_may_change: bool,
    /// The plan gives a reason that we do not know, or that cannot be read.
    pub has_unknown_reason: bool,
    /// The input lists only keys that differ, so a key missing from the new side is not assumed to be an output.
    pub counts_removed_keys: bool,
    /// The input omits unchanged attributes, so a missing attribute may be set.
    pub has_elided_values: bool,
}

/// What the new side of a resource is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum NewIs {
    /// What the program asks for.
    #[default]
    Inputs,
    /// What the resource will be, with all that only the service sets: what is missing there was taken away.
    Planned,
    /// What the service has.
    Service,
    /// A value that a plan gives out, which is no resource: no service reads it in its own way.
    Output,
}

/// Reasons that stand for the replacement of another resource.
pub const UPSTREAM_REASONS: [&str; 2] = ["replaceWith", "deletedWith"];

/// What has become of a resource whose replacement another one follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Upstream {
    Replaced,
    MaybeReplaced,
    /// It stays, although the plan says that it is replaced.
    Kept,
}

/// Where a plan and the values disagree.
#[derive(Default)]
pub struct PlanMismatch {
    /// Some value differs, and not only as a consequence of another change.
    pub differs: bool,
    /// Paths that force the replacement, as the plan has it, and at which nothing differs.
    pub unseen_replace_paths: Vec<Path>,
    /// The same of paths that change.
    pub unseen_changed_paths: Vec<Path>,
}

impl PlanFacts {
    /// Whether a masked value may have changed: a plan that names what changes names it.
    pub fn may_have_changed(&self, path: &Path) -> bool {
        self.changed_paths.as_ref().is_none_or(|names| names.meet(path))
    }

    /// Whether no rule changes what happens: it is no resource, or one that is made, destroyed, read or moved as a whole.
    pub fn is_fixed(&self) -> bool {
        let is_whole = |action| !matches!(action, Action::NoOp | Action::Update | Action::Replace);
        self.new_is == NewIs::Output || self.stated.is_some_and(is_whole)
    }

    /// Whether the plan updates it in place whatever costs the rules name: Terraform does what it planned.
    pub fn is_in_place(&self) -> bool {
        self.new_is == NewIs::Planned && self.stated == Some(Action::Update)
    }

    /// Whether the plan names a value, or something inside it, as changed.
    pub fn has_changed(&self, path: &Path) -> bool {
        self.changed_paths.as_ref().is_some_and(|names| names.list().iter().any(|name| path.contains(name)))
    }

    /// Whether a value is unknown only because something else changes.
    pub fn is_consequence(&self, path: &Path) -> bool {
        self.unchanged_dependencies.cover(path)
            || self.consequences.cover(path) && !self.replace_paths.cover(path)
    }

    /// What the resource comes to whatever its values say.
    pub fn minimum_action(&self, mismatch: &PlanMismatch) -> MinimumAction {
        let action = match self.stated {
            None | Some(Action::NoOp) => return MinimumAction::None,
            Some(action @ (Action::Update | Action::Replace)) => action,
            Some(action) => return MinimumAction::Exactly(action),
        };
        let mut rules = MINIMUM_RULES.iter().filter(|rule| rule.stated == action);
        let Some(rule) = rules.find(|rule| (rule.holds)(self, mismatch)) else { return MinimumAction::None };
        let mut replaces = Vec::new();
        if (action, rule.certainty) == (Action::Replace, Certainty::Possible) {
            for path in &mismatch.unseen_replace_paths {
                insert_sorted(&mut replaces, path.first_name());
            }
        }
        MinimumAction::AtLeast { action, certainty: rule.certainty, replaces }
    }

    /// Whether something that is no property asks for the replacement, and no other resource does.
    fn has_own_reason(&self) -> bool {
        let is_own = |reason: &&str| !UPSTREAM_REASONS.contains(reason) || self.upstream.is_none();
        self.other_reasons.iter().any(is_own)
    }
}

/// What a resource comes to whatever its values say.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum MinimumAction {
    /// The values decide alone.
    #[default]
    None,
    /// The plan makes or destroys the resource, reads it, or moves it in or out of the state: no value changes that.
    Exactly(Action),
    /// At least this; only possibly so where the reason is something that cannot be seen.
    AtLeast {
        action: Action,
        certainty: Certainty,
        /// Properties that force the replacement and do not differ as far as can be seen.
        replaces: Vec<String>,
    },
}

/// A reason why a stated action stands whatever the values say.
struct MinimumRule {
    stated: Action,
    holds: fn(&PlanFacts, &PlanMismatch) -> bool,
    certainty: Certainty,
}

/// By the stated action; the first rule that holds counts.
const MINIMUM_RULES: [MinimumRule; 9] = [
    // Taint, a request and the like ask for a replacement, and no value takes that back.
    MinimumRule {
        stated: Action::Replace,
        holds: |facts, _| facts.has_own_reason(),
        certainty: Certainty::Definite,
    },
    // What forces the replacement looks the same on both sides: the tool compares something that is not in the plan.
    MinimumRule {
        stated: Action::Replace,
        holds: |_, mismatch| !mismatch.unseen_replace_paths.is_empty(),
        certainty: Certainty::Possible,
    },
    // A reason that cannot be read may be any.
    MinimumRule {
        stated: Action::Replace,
        holds: |facts, _| facts.has_unknown_reason,
        certainty: Certainty::Possible,
    },
    // It follows another resource, which is replaced.
    MinimumRule {
        stated: Action::Replace,
        holds: |facts, _| facts.replace_paths.is_empty() && facts.upstream == Some(Upstream::Replaced),
        certainty: Certainty::Definite,
    },
    // It follows one that may be replaced, or nothing that is known.
    MinimumRule {
        stated: Action::Replace,
        holds: |facts, _| facts.replace_paths.is_empty() && facts.upstream != Some(Upstream::Kept),
        certainty: Certainty::Possible,
    },
    MinimumRule {
        stated: Action::Update,
        holds: |facts, _| facts.has_unknown_reason,
        certainty: Certainty::Possible,
    },
    // That a value becomes secret, or no longer is, is written to the state.
    MinimumRule {
        stated: Action::Update,
        holds: |facts, _| facts.changes_secrecy,
        certainty: Certainty::Definite,
    },
    // Nothing differs that can be seen, and no other resource explains the update.
    MinimumRule {
        stated: Action::Update,
        holds: |facts, mismatch| !mismatch.differs && facts.upstream != Some(Upstream::Kept),
        certainty: Certainty::Possible,
    },
    // Something that the plan names as changed looks the same on both sides.
    MinimumRule {
        stated: Action::Update,
        holds: |_, mismatch| !mismatch.unseen_changed_paths.is_empty(),
        certainty: Certainty::Possible,
    },
];

impl MinimumAction {
    /// The outcome of the values, raised to the minimum.
    pub fn apply_to(&self, values: Outcome) -> Outcome {
        let Outcome { mut action, mut at_least, mut replaces, .. } = values;
        match self {
            MinimumAction::None => {}
            MinimumAction::Exactly(exact) => {
                (action, at_least, replaces) = (*exact, *exact, Vec::new());
            }
            MinimumAction::AtLeast { action: minimum, certainty, replaces: unseen } => {
                action = action.max(*minimum);
                if *certainty == Certainty::Definite {
                    at_least = at_least.max(*minimum);
                }
                for property in unseen {
                    insert_sorted(&mut replaces, property.clone());
                }
            }
        }
        let certainty = if action == at_least { Certainty::Definite } else { Certainty::Possible };
        Outcome { action, at_least, certainty, replaces }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::path::PathSyntax;

    /// What a plan says, with a path that it names and at which nothing differs.
    type Case = (fn(&mut PlanFacts), fn(&mut PlanMismatch));

    fn path() -> Path {
        Path::parse("a.b", PathSyntax::Own).unwrap()
    }

    #[test]
    fn every_rule_has_a_case() {
        let none = |_: &mut PlanMismatch| {};
        let table: [Case; 9] = [
            (|facts| facts.other_reasons = vec!["taint"], none),
            (|_| {}, |mismatch| mismatch.unseen_replace_paths = vec![path()]),
            (|facts| facts.has_unknown_reason = true, none),
            (|facts| facts.upstream = Some(Upstream::Replaced), none),
            (|facts| facts.upstream = Some(Upstream::MaybeReplaced), none),
            (|facts| facts.has_unknown_reason = true, none),
            (|facts| facts.changes_secrecy = true, none),
            (|_| {}, none),
            (
                |_| {},
                |mismatch| {
                    mismatch.differs = true;
                    mismatch.unseen_changed_paths = vec![path()];
                },
            ),
        ];
        for (index, (rule, (state, miss))) in MINIMUM_RULES.iter().zip(table).enumerate() {
            let mut facts = PlanFacts { stated: Some(rule.stated), ..PlanFacts::default() };
            let mut mismatch = PlanMismatch::default();
            state(&mut facts);
            miss(&mut mismatch);
            let of_action = MINIMUM_RULES.iter().filter(|other| other.stated == rule.stated);
            let first = of_action.into_iter().find(|other| (other.holds)(&facts, &mismatch));
            assert!(first.is_some_and(|first| std::ptr::eq(first, rule)), "rule {index}");
            let outcome = facts.minimum_action(&mismatch).apply_to(Outcome::default());
            assert_eq!((outcome.action, outcome.certainty), (rule.stated, rule.certainty), "rule {index}");
            let names: &[String] = if index == 1 { &["a".to_owned()] } else { &[] };
            assert_eq!(outcome.replaces, names, "rule {index}");
        }
    }
}
