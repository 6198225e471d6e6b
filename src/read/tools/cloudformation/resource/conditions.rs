//! Decides whether an update can turn a condition on or off, by searching for parameter values that do (backtracking, with a budget).

use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::value::{Expr, Fields};
use std::collections::BTreeSet;

/// Beyond these limits, a condition may change either way.
const MAX_SIZE: usize = 1 << 16;
const MAX_STEPS: usize = 100_000;

#[derive(Default)]
pub struct Toggle {
    pub may_turn_on: bool,
    pub may_turn_off: bool,
}

/// `allowed` has the `AllowedValues` of parameters.
pub fn toggle([old, new]: [&Expr; 2], differ: Differ, allowed: &Fields) -> Toggle {
    if differ.differs(old, new) == Truth::No {
        return Toggle::default();
    }
    if old.size() + new.size() > MAX_SIZE {
        return Toggle { may_turn_on: old.truth() != Some(true), may_turn_off: new.truth() != Some(true) };
    }
    let mut variables = Variables { differ, all: Vec::new() };
    let [old, new] = [variables.formula(old, 0), variables.formula(new, 1)];
    let domains: Vec<_> = variables.all.iter().map(|variable| variable.domain(allowed)).collect();
    let may_hold = |holds: &Formula, fails: &Formula| {
        Search { holds, fails, domains: &domains, steps: 0 }.finds_values(&mut Vec::new())
    };
    Toggle { may_turn_on: may_hold(&new, &old), may_turn_off: may_hold(&old, &new) }
}

/// `None` stands for any value that the conditions do not mention.
type ParameterValue<'v> = Option<&'v str>;

enum Formula<'v> {
    Constant(bool),
    /// The variable at this index has this value.
    Equals(usize, &'v str),
    Not(Box<Formula<'v>>),
    And(Vec<Formula<'v>>),
    Or(Vec<Formula<'v>>),
}

impl Formula<'_> {
    /// Evaluates with the values of the first variables.
    fn holds(&self, values: &[ParameterValue], steps: &mut usize) -> Truth {
        *steps += 1;
        match self {
            Formula::Constant(holds) => (*holds).into(),
            Formula::Equals(variable, text) => {
                values.get(*variable).map_or(Truth::Maybe, |value| (*value == Some(*text)).into())
            }
            Formula::Not(operand) => !operand.holds(values, steps),
            Formula::And(operands) => {
                operands.iter().map(|operand| operand.holds(values, steps)).fold(Truth::Yes, Truth::min)
            }
            Formula::Or(operands) => {
                operands.iter().map(|operand| operand.holds(values, steps)).fold(Truth::No, Truth::max)
            }
        }
    }
}

struct Variable<'v> {
    subject: &'v Expr,
    /// Old or new. Both sides share the variable if the update keeps its value.
    side: usize,
    mentioned: BTreeSet<&'v str>,
}

impl<'v> Variable<'v> {
    fn domain(&self, allowed: &'v Fields) -> Vec<ParameterValue<'v>> {
        let declared = if let Expr::Parameter(name) = self.subject { allowed.get(name) } else { None };
        match declared {
            Some(values) => values.items().iter().map(Expr::scalar).collect(),
            None => self.mentioned.iter().copied().map(Some).chain([None]).collect(),
        }
    }
}

struct Variables<'v> {
    differ: Differ<'v>,
    all: Vec<Variable<'v>>,
}

impl<'v> Variables<'v> {
    fn formula(&mut self, condition: &'v Expr, side: usize) -> Formula<'v> {
        if let Some(holds) = condition.truth() {
            return Formula::Constant(holds);
        }
        let Expr::Call(name, argument, _) = condition else { return self.equals(condition, "true", side) };
        match (name.as_str(), argument.items()) {
            ("Fn::Not", [operand]) => Formula::Not(Box::new(self.formula(operand, side))),
            ("Fn::And" | "Fn::Or", operands @ [_, ..]) => {
                let operands = operands.iter().map(|operand| self.formula(operand, side)).collect();
                if name == "Fn::And" { Formula::And(operands) } else { Formula::Or(operands) }
            }
            ("Fn::Equals", [subject, Expr::Text(text) | Expr::Literal(text)]) => {
                self.equals(subject, text, side)
            }
            _ => self.equals(condition, "true", side),
        }
    }

    fn equals(&mut self, subject: &'v Expr, text: &'v str, side: usize) -> Formula<'v> {
        let is_same = |variable: &Variable| {
            if variable.side == side {
                variable.subject == subject && !subject.contains(&|value| *value == Expr::Unknown)
            } else {
                self.differ.differs(variable.subject, subject) == Truth::No
            }
        };
        let index = self.all.iter().position(is_same).unwrap_or(self.all.len());
        if index == self.all.len() {
            self.all.push(Variable { subject, side, mentioned: BTreeSet::new() });
        }
        self.all[index].mentioned.insert(text);
        Formula::Equals(index, text)
    }
}

/// Looks for values under which one formula holds and the other fails.
struct Search<'s> {
    holds: &'s Formula<'s>,
    fails: &'s Formula<'s>,
    domains: &'s [Vec<ParameterValue<'s>>],
    steps: usize,
}

impl<'s> Search<'s> {
    fn finds_values(&mut self, values: &mut Vec<ParameterValue<'s>>) -> bool {
        let chance =
            self.holds.holds(values, &mut self.steps).min(!self.fails.holds(values, &mut self.steps));
        if chance != Truth::Maybe || self.steps > MAX_STEPS {
            return chance > Truth::No;
        }
        self.domains[values.len()].iter().any(|value| {
            values.push(*value);
            let is_found = self.finds_values(values);
            values.pop();
            is_found
        })
    }
}
