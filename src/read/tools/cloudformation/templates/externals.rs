//! Decides whether a value from outside the two templates changes, and records the assumptions that this takes.

use super::producers::{Location, Producers, StackOutput};
use crate::model::Truth;
use crate::read::tools::cloudformation::display::full_forms::Formatter;
use crate::read::tools::cloudformation::display::short_forms::without_candidates;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::ssm;
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::{NEW, OLD};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// See [`crate::read::tools::cloudformation::values::difference::Symbol`].
pub enum External {
    SsmParameter(Expr),
    StackOutput {
        calls: [Expr; 2],
        is_same: bool,
    },
    /// `is_response` is set if the old template is known to come from `get-template`.
    MangledText {
        is_response: bool,
    },
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Assumption {
    /// An unchanged reference keeps its value.
    SameValue,
    /// `get-template` has replaced characters with `?`.
    SameText,
}

#[derive(Clone, PartialEq, Eq)]
enum Resolution {
    Unchanged,
    /// With the name of the value.
    Assumed(Assumption, String),
    /// With the reason, unless the templates show it.
    MayChange(Option<String>),
}

struct ExternalLookup {
    external: External,
    consumer: Location,
    answer: Resolution,
}

/// The external values that one prediction has used.
#[derive(Default)]
pub struct Lookups(IndexMap<String, ExternalLookup>);

pub struct Resolver<'r> {
    /// `None` if nothing is known, so that any value may change.
    producers: Option<&'r Producers>,
    /// The assumption that this prediction does not make.
    doubted: Option<Assumption>,
    lookups: RefCell<Lookups>,
}

impl<'r> Resolver<'r> {
    pub fn new(producers: Option<&'r Producers>, doubted: Option<Assumption>) -> Resolver<'r> {
        Resolver { producers, doubted, lookups: RefCell::default() }
    }

    pub fn change(&self, external: External, consumer: &Location) -> Truth {
        let key = match &external {
            External::SsmParameter(name) => name.to_json(),
            External::StackOutput { calls: [old, new], is_same } => {
                format!("{} {} {is_same}", old.to_json(), new.to_json())
            }
            External::MangledText { is_response } => is_response.to_string(),
        };

        let lookups = &mut self.lookups.borrow_mut().0;
        let lookup = lookups.entry(key + &consumer.label).or_insert_with(|| ExternalLookup {
            answer: self
                .producers
                .map_or(Resolution::MayChange(None), |known| answer(&external, consumer, known)),
            consumer: consumer.clone(),
            external,
        });

        match lookup.answer {
            Resolution::Unchanged => Truth::No,
            Resolution::Assumed(assumption, _) if self.doubted != Some(assumption) => Truth::No,
            _ => Truth::Maybe,
        }
    }

    pub fn finish(self) -> Lookups {
        self.lookups.into_inner()
    }
}

impl Lookups {
    /// Whether any answer differs, now that more is known about the other stacks.
    pub fn are_stale(&self, producers: &Producers) -> bool {
        self.0.values().any(|each| answer(&each.external, &each.consumer, producers) != each.answer)
    }

    /// States an assumption, if the prediction makes it. `at_risk` lists the resources that are replaced or deleted if it is wrong.
    pub fn assumption(&self, wanted: Assumption, at_risk: impl FnOnce() -> Vec<String>) -> Option<Problem> {
        let mut names = BTreeSet::new();
        for lookup in self.0.values() {
            if let Resolution::Assumed(assumption, name) = &lookup.answer
                && *assumption == wanted
            {
                names.insert(name.as_str());
            }
        }
        if names.is_empty() {
            return None;
        }

        let problem = match wanted {
            Assumption::SameValue => {
                let message = "values in Systems Manager and in other stacks are assumed to be unchanged";
                let values = names.into_iter().map(str::to_owned).collect();
                Problem::new(Code::PredictionLimit, message, None).with_subjects("Values", values)
            }
            Assumption::SameText => {
                let message =
                    format!("{MANGLING}, so text that differs only in that way is assumed to be unchanged");
                Problem::new(Code::PredictionLimit, message, None)
            }
        };
        Some(problem.with_subjects("Resources that a change could replace or delete", at_risk()))
    }

    pub fn causes(&self) -> impl Iterator<Item = String> {
        self.0
            .values()
            .filter_map(|each| if let Resolution::MayChange(why) = &each.answer { why.clone() } else { None })
    }
}

const MANGLING: &str = "`get-template` returns non-ASCII characters as `?`";

fn answer(external: &External, consumer: &Location, producers: &Producers) -> Resolution {
    match external {
        External::MangledText { is_response: true } => {
            Resolution::Assumed(Assumption::SameText, String::new())
        }
        External::MangledText { .. } => Resolution::MayChange(Some(format!(
            "{MANGLING}, which may explain a difference if the old template came from it"
        ))),
        External::SsmParameter(name) => resolve_ssm_parameter(name, consumer, producers),
        External::StackOutput { calls, is_same } => resolve_output(calls, *is_same, consumer, producers),
    }
}

fn resolve_ssm_parameter(name: &Expr, consumer: &Location, producers: &Producers) -> Resolution {
    let shown = display(name);
    let reason = if ssm::public_path(name).is_some() {
        format!("AWS updates the Systems Manager parameter `{shown}`, so any deployment may read a new value")
    } else if let Some(id) = producers.writer(name, consumer) {
        format!("`{id}` may change the value of the Systems Manager parameter `{shown}`")
    } else {
        return Resolution::Assumed(Assumption::SameValue, shown);
    };
    Resolution::MayChange(Some(reason))
}

/// Decides whether a value from another stack changes. `calls` are the old and the new call that read it.
fn resolve_output(
    calls: &[Expr; 2],
    is_same_call: bool,
    consumer: &Location,
    producers: &Producers,
) -> Resolution {
    let [old, new] = [OLD, NEW].map(|side| producers.outputs(&calls[side], side, consumer));
    let is_exact = |outputs: &[StackOutput]| outputs.first().is_some_and(|output| output.is_exact);
    let are_both_exact = is_exact(&old) && is_exact(&new);
    if !is_same_call && !are_both_exact {
        return Resolution::MayChange(None);
    }

    let is_lost = |output: &&StackOutput| !new.iter().any(|other| output.equals(*other));
    let is_gained =
        |output: &&StackOutput| output.is_exact && !old.iter().any(|other| other.equals(**output));
    let changed = old.iter().find(is_lost).or_else(|| new.iter().find(is_gained));
    if let Some(StackOutput { producer, name, .. }) = changed {
        let reason = || format!("output `{name}` of stack `{}` may change", producer.location.label);
        return Resolution::MayChange(is_same_call.then(reason));
    }

    // If the producer's output was not found exactly, record the assumption that it keeps its value.
    // `Fn::ImportValue` needs none, because an export cannot change while a stack imports it.
    if let Expr::Call(function, argument, _) = &calls[NEW]
        && function != "Fn::ImportValue"
        && !is_exact(&new)
    {
        let stack = display(argument.get("StackName"));
        let output = display(argument.get("OutputName"));
        return Resolution::Assumed(Assumption::SameValue, format!("{stack}.{output}"));
    }
    Resolution::Unchanged
}

fn display(value: &Expr) -> String {
    Formatter(&StackParameters::default()).string(&without_candidates(value, &|_| true))
}
