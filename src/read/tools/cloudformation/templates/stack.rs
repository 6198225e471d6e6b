//! Predicts the updates of stacks from their templates.
//!
//! A stack can read values from another, so each is predicted again until what it has looked up no longer changes.

use super::exports;
use super::externals::{Assumption, Resolver};
use super::predictor::{PredictedStack, StackInput, predict_stack};
use super::producers::Producers;
use super::template::Template;
use crate::model::Plan;
use crate::read::tools::cloudformation::values::context::TemplateContext;
use crate::read::tools::cloudformation::values::schemas::SchemaTable;
use crate::schema::Input;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Limits, ParseFailure};
use std::collections::BTreeSet;

/// The rounds allowed in addition to one per stack. Only circular references between stacks need more.
const SPARE_ROUNDS: usize = 8;

/// The first invalid template, and which side it is.
type TemplateFailure = (ParseFailure, Input);

/// # Errors
/// If a template is invalid.
pub fn read(
    templates: [Vec<u8>; 2],
    context: TemplateContext,
    schemas: &str,
    limits: Limits,
) -> Result<Plan, TemplateFailure> {
    read_all(vec![(templates, context)], schemas, limits).remove(0)
}

/// Returns one result for each stack.
pub fn read_all(
    stacks: Vec<([Vec<u8>; 2], TemplateContext)>,
    schemas: &str,
    limits: Limits,
) -> Vec<Result<Plan, TemplateFailure>> {
    let schemas = &SchemaTable::new(schemas);
    let read = |bytes, side| Template::read(bytes, limits).map_err(|failure| (failure, side));
    let mut inputs = Vec::new();
    let mut results = Vec::new();
    for ([old, new], context) in stacks {
        match read(old, Input::Old).and_then(|old| Ok([old, read(new, Input::New)?])) {
            Ok(templates) => {
                inputs.push(StackInput { templates, context, schemas, limits });
                results.push(Ok(()));
            }
            Err(failure) => results.push(Err(failure)),
        }
    }

    let (predictions, producers) = predict_all(&inputs);
    let importers = exports::Importers::new(&producers);
    let mut plans =
        predictions.into_iter().zip(&inputs).zip(producers.stacks()).map(|((prediction, input), own)| {
            let mut plan = explained(prediction, input, &producers);
            exports::relate(&mut plan, own, &producers, &importers);
            plan
        });
    results.into_iter().map(|read| read.map(|()| plans.next().expect("each input has a plan"))).collect()
}

fn predict_all(inputs: &[StackInput]) -> (Vec<PredictedStack>, Producers) {
    let (mut predictions, mut producers) = (Vec::new(), Producers::default());
    for input in inputs {
        let (prediction, offered) = predict_stack(input, Resolver::new(Some(&producers), None));
        predictions.push(prediction);
        producers.set(predictions.len() - 1, offered);
    }
    for _ in 0..inputs.len() + SPARE_ROUNDS {
        let mut is_settled = true;
        for (index, input) in inputs.iter().enumerate() {
            if predictions[index].lookups.are_stale(&producers) {
                let (prediction, offered) = predict_stack(input, Resolver::new(Some(&producers), None));
                predictions[index] = prediction;
                producers.set(index, offered);
                is_settled = false;
            }
        }
        if is_settled {
            return (predictions, producers);
        }
    }
    (inputs.iter().map(|input| predict_stack(input, Resolver::new(None, None)).0).collect(), producers)
}

/// Adds the notes on assumptions and causes. A second prediction without an assumption shows what depends on it.
fn explained(prediction: PredictedStack, input: &StackInput, producers: &Producers) -> Plan {
    let PredictedStack { mut plan, lookups, destroyed, mut causes } = prediction;
    let mut notes = Vec::new();
    for assumption in [Assumption::SameValue, Assumption::SameText] {
        notes.extend(lookups.assumption(assumption, || {
            let (doubtful, _) = predict_stack(input, Resolver::new(Some(producers), Some(assumption)));
            doubtful.destroyed.difference(&destroyed).cloned().collect()
        }));
    }
    causes.extend(lookups.causes().map(|cause| Problem::new(Code::PredictionCause, cause, None)));
    let mut seen = BTreeSet::new();
    causes.retain(|cause| seen.insert((cause.message.clone(), cause.notes.clone())));
    notes.append(&mut causes);
    notes.append(&mut plan.problems);
    Plan { problems: notes, ..plan }
}
