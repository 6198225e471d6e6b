//! Resolves the values that one stack reads from another: outputs, exports and Systems Manager parameters.

use crate::model::Truth;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::value::Expr;
use std::collections::{BTreeMap, BTreeSet};

/// Where a stack is deployed. Each `Expr` is absent unless it is known.
#[derive(Clone)]
pub struct Location {
    /// The name in reports, which is unique among the given stacks.
    pub label: String,
    /// The name that reports print.
    pub shown: String,
    pub name: Expr,
    pub account: Expr,
    pub region: Expr,
}

impl Location {
    fn may_be_in(&self, account: &Expr, region: &Expr) -> bool {
        let may_be_same = |a: &Expr, b: &Expr| a.scalar().zip(b.scalar()).is_none_or(|(a, b)| a == b);
        may_be_same(account, &self.account) && may_be_same(region, &self.region)
    }
}

/// The values that a stack offers to others, and those that it reads from them.
pub struct Producer {
    /// An index into the stacks of its plan.
    pub index: usize,
    pub location: Location,
    /// Old and new.
    pub outputs: [Expr; 2],
    /// Old and new.
    pub exports: [ExportIndex; 2],
    /// The outputs whose value may change.
    pub changed: BTreeSet<String>,
    /// The new outputs that use a parameter or a resource that may change.
    pub unstable: BTreeSet<String>,
    /// The logical IDs and names of `AWS::SSM::Parameter` resources whose value may change.
    pub changed_parameters: Vec<(String, Expr)>,
    pub changed_exports: Vec<ChangedExport>,
    /// The old and the new calls that read other stacks.
    pub imports: [Vec<Expr>; 2],
    /// By logical ID.
    pub construct_names: BTreeMap<String, String>,
}

/// The logical IDs of a stack's exported outputs, so that an import need not be compared with all.
#[derive(Default)]
pub struct ExportIndex {
    by_name: BTreeMap<String, Vec<String>>,
    /// Those whose name has unknown parts.
    computed: Vec<String>,
}

impl ExportIndex {
    pub fn of(outputs: &Expr) -> ExportIndex {
        let mut index = ExportIndex::default();
        for (id, output) in outputs.fields() {
            let name = output.get("Export").get("Name");
            match name.scalar() {
                Some(name) => index.by_name.entry(name.to_owned()).or_default().push(id.clone()),
                None if name.is_absent() => {}
                None => index.computed.push(id.clone()),
            }
        }
        index
    }

    /// The outputs that may be exported under a name.
    fn candidates(&self, name: &str) -> Vec<&String> {
        self.by_name.get(name).into_iter().flatten().chain(&self.computed).collect()
    }
}

/// An export of the deployed stack that the update changes or may change.
pub struct ChangedExport {
    pub output: String,
    pub chance: Truth,
    pub is_removed: bool,
}

#[derive(Clone, Copy)]
pub struct StackOutput<'p> {
    pub producer: &'p Producer,
    pub name: &'p str,
    /// False if an unknown name could also refer to something else.
    pub is_exact: bool,
}

impl StackOutput<'_> {
    /// Whether this old output has the same value as a new one.
    pub fn equals(self, new: StackOutput) -> bool {
        let producer = self.producer;
        if !std::ptr::eq(producer, new.producer) {
            return false;
        }
        if self.name == new.name {
            return !producer.changed.contains(self.name);
        }
        let [before, after] = [producer.outputs[0].get(self.name), producer.outputs[1].get(new.name)];
        let is_kept = |field| Differ::STATIC.differs(before.get(field), after.get(field)) == Truth::No;
        !producer.unstable.contains(new.name) && is_kept("Value") && is_kept("Condition")
    }
}

/// The positions of the given stacks that have exports, so that an import need not visit every stack.
#[derive(Default)]
struct Exporters {
    by_name: BTreeMap<String, BTreeSet<usize>>,
    /// Those with an export whose name has unknown parts.
    computed: BTreeSet<usize>,
}

impl Exporters {
    fn add(&mut self, position: usize, exports: &ExportIndex) {
        for name in exports.by_name.keys() {
            self.by_name.entry(name.clone()).or_default().insert(position);
        }
        if !exports.computed.is_empty() {
            self.computed.insert(position);
        }
    }

    /// The stacks that may have an export of this name on either side, in order.
    fn candidates(&self, name: &str) -> Vec<usize> {
        let none = BTreeSet::new();
        self.by_name.get(name).unwrap_or(&none).union(&self.computed).copied().collect()
    }
}

#[derive(Default)]
pub struct Producers {
    /// One list for each given stack, with its nested stacks.
    stacks: Vec<Vec<Producer>>,
    exporters: Exporters,
}

impl Producers {
    /// Adds the next given stack, or replaces an earlier prediction of one.
    pub fn set(&mut self, position: usize, producers: Vec<Producer>) {
        for exports in producers.iter().flat_map(|producer| &producer.exports) {
            self.exporters.add(position, exports);
        }

        match self.stacks.get_mut(position) {
            Some(earlier) => *earlier = producers,
            None => self.stacks.push(producers),
        }
    }

    pub fn stacks(&self) -> &[Vec<Producer>] {
        &self.stacks
    }

    /// The outputs on the `OLD` or `NEW` side that `Fn::ImportValue` or `Fn::GetStackOutput` may read.
    /// An exact match excludes the merely possible ones.
    pub fn outputs(&self, call: &Expr, side: usize, consumer: &Location) -> Vec<StackOutput<'_>> {
        let Expr::Call(function, argument, _) = call else { return Vec::new() };
        let is_import = function == "Fn::ImportValue";
        let region = argument.fields().get("Region").unwrap_or(&consumer.region);
        let account = if argument.get("RoleArn").is_absent() { &consumer.account } else { &Expr::Absent };

        let export = if is_import { argument.scalar() } else { None };
        let positions = match export {
            Some(export) => self.exporters.candidates(export),
            None => (0..self.stacks.len()).collect(),
        };
        let reachable = positions
            .into_iter()
            .flat_map(|position| &self.stacks[position])
            .filter(|each| each.location.may_be_in(account, region) && each.location.label != consumer.label);

        let mut found = Vec::new();
        for producer in reachable {
            let stack_matches = if is_import {
                Truth::Yes
            } else {
                same_name(argument.get("StackName"), &producer.location.name)
            };
            if stack_matches == Truth::No {
                continue;
            }

            let outputs = producer.outputs[side].fields();
            let candidates = match export {
                Some(export) => producer.exports[side].candidates(export),
                None => outputs.keys().collect(),
            };
            for (name, output) in candidates.into_iter().filter_map(|id| outputs.get_key_value(id)) {
                let chance = if is_import {
                    same_name(argument, output.get("Export").get("Name"))
                } else {
                    stack_matches.min(same_name(argument.get("OutputName"), &Expr::Text(name.clone())))
                };
                if chance > Truth::No {
                    found.push(StackOutput { producer, name, is_exact: chance == Truth::Yes });
                }
            }
        }

        if found.iter().any(|output| output.is_exact) {
            found.retain(|output| output.is_exact);
        }
        found
    }

    /// The logical ID of a resource that may write another value to a Systems Manager parameter.
    pub fn writer(&self, name: &Expr, consumer: &Location) -> Option<&str> {
        let all = self.stacks.iter().flatten();
        let reachable = all.filter(|each| each.location.may_be_in(&consumer.account, &consumer.region));
        let mut changed = reachable.flat_map(|each| &each.changed_parameters);
        changed.find(|(_, written)| same_name(name, written) > Truth::No).map(|(id, _)| id.as_str())
    }
}

/// Compares names from two templates. A name with unknown parts may be any name with a compatible start and end.
fn same_name(a: &Expr, b: &Expr) -> Truth {
    if a.is_absent() || b.is_absent() {
        return Truth::No;
    }
    if let Some((a, b)) = a.scalar().zip(b.scalar()) {
        return (a == b).into();
    }

    let [a_start, b_start] = [a, b].map(|name| name.parts().first().and_then(Expr::scalar).unwrap_or(""));
    let [a_end, b_end] = [a, b].map(|name| name.parts().last().and_then(Expr::scalar).unwrap_or(""));
    let is_compatible = (a_start.starts_with(b_start) || b_start.starts_with(a_start))
        && (a_end.ends_with(b_end) || b_end.ends_with(a_end));
    Truth::from(is_compatible).min(Truth::Maybe)
}
