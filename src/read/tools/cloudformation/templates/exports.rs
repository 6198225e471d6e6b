//! Relates the exports of the given stacks to the imports of the others.

use super::producers::{ChangedExport, Producer, Producers, StackOutput};
use crate::model::{Plan, Truth};
use crate::read::tools::cloudformation::display::full_forms::Formatter;
use crate::read::tools::cloudformation::values::difference::reads_stack;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::read::tools::cloudformation::{NEW, OLD};
use crate::schema::{ExportInUse, ImportName};
use indexmap::IndexSet;
use json_diff::diagnostic::{Code, Problem};
use std::collections::BTreeMap;

/// Adds to a plan what its `own` stacks share with the other `producers`.
pub fn relate(plan: &mut Plan, own: &[Producer], producers: &Producers, all_importers: &Importers) {
    for stack in own {
        plan.stacks[stack.index].import_names = import_names(stack, producers);

        for export in &stack.changed_exports {
            let importers = all_importers.of(stack, &export.output);
            if export.chance < Truth::Yes || importers.is_empty() {
                plan.problems.push(conditional_warning(export));
                continue;
            }

            let in_use =
                ExportInUse { output: export.output.clone(), is_removed: export.is_removed, importers };
            plan.stacks[stack.index].exports_in_use.push(in_use);
        }
    }
}

/// Names each import that surely reads one resource of another given stack.
fn import_names(consumer: &Producer, producers: &Producers) -> Vec<ImportName> {
    let mut names: Vec<ImportName> = Vec::new();
    for side in [NEW, OLD] {
        for call in &consumer.imports[side] {
            let [output @ StackOutput { is_exact: true, .. }] =
                producers.outputs(call, side, &consumer.location)[..]
            else {
                continue;
            };
            let Some(name) = exported_name(output, side) else { continue };

            let expression = Formatter(&StackParameters::default()).string(call);
            if names.iter().all(|known| known.expression != expression) {
                names.push(ImportName { expression, name });
            }
        }
    }
    names
}

/// For example `Data/Invoices.Arn`.
fn exported_name(StackOutput { producer, name, .. }: StackOutput, side: usize) -> Option<String> {
    let Expr::Reference(target) = producer.outputs[side].get(name).get("Value") else { return None };
    let id = split_reference(target).0;
    let resource = producer.construct_names.get(id).map_or(id, String::as_str);
    Some(format!("{}/{resource}{}", producer.location.shown, &target[id.len()..]))
}

/// The stacks whose deployed template surely imports an output, by the exporter's label and the output. `Fn::GetStackOutput` does not lock one.
pub struct Importers<'p>(BTreeMap<(&'p str, &'p str), IndexSet<&'p str>>);

impl<'p> Importers<'p> {
    pub fn new(producers: &'p Producers) -> Importers<'p> {
        let mut importers: BTreeMap<_, IndexSet<&str>> = BTreeMap::new();
        for consumer in producers.stacks().iter().flatten() {
            let is_import =
                |call: &&Expr| matches!(call, Expr::Call(function, ..) if function == "Fn::ImportValue");
            for call in consumer.imports[OLD].iter().filter(is_import) {
                if let [StackOutput { producer, name, is_exact: true }] =
                    producers.outputs(call, OLD, &consumer.location)[..]
                {
                    importers
                        .entry((&*producer.location.label, name))
                        .or_default()
                        .insert(&consumer.location.label);
                }
            }
        }
        Importers(importers)
    }

    fn of(&self, exporter: &Producer, output: &str) -> Vec<String> {
        let importers = self.0.get(&(&*exporter.location.label, output));
        importers.into_iter().flatten().map(|label| (*label).to_owned()).collect()
    }
}

fn conditional_warning(ChangedExport { output, chance, .. }: &ChangedExport) -> Problem {
    let condition = if *chance == Truth::Yes {
        format!("another stack imports output `{output}`")
    } else {
        format!("output `{output}` changes and another stack imports it")
    };

    let message = format!("the update fails if {condition}: an export in use cannot change");
    Problem::new(Code::DeploymentRisk, message, None)
        .with_note("Check with `aws cloudformation list-imports --export-name NAME`.")
}

/// Collects the calls that read another stack whenever `value` is deployed. One inside `Fn::If` may not.
pub fn collect_imports(value: &Expr, found: &mut Vec<Expr>) {
    match value {
        Expr::Call(function, ..) if function == "Fn::If" || found.contains(value) => {}
        Expr::Call(function, ..) if reads_stack(function) => found.push(value.clone()),
        Expr::Call(_, argument, _) => collect_imports(argument, found),
        Expr::List(items) | Expr::Concat(items) => items.iter().for_each(|item| collect_imports(item, found)),
        Expr::Map(fields) => fields.values().for_each(|field| collect_imports(field, found)),
        _ => {}
    }
}
