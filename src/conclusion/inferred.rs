//! Compares two documents again under the type that their keys suggest. Only the conclusion uses the result.

use super::verdict::assume;
use crate::providers::facts::fitting_types;
use crate::report::{ExtraInputs, ReviewedPair};
use crate::schema::{Action, Conclusion, Options, PredictedVerdict};
use json_diff::diagnostic::Code;

const MAX_CANDIDATES: usize = 3;

pub enum TypeInference {
    None,
    /// The same documents, compared as the only type that fits.
    One(Box<ReviewedPair>),
    Several(Vec<String>),
}

pub fn infer_type(pair: &ReviewedPair) -> TypeInference {
    let reviewed = pair.resource();
    let options = &reviewed.decision().options;
    let Some(lookup) = &options.facts else { return TypeInference::None };
    if !pair.is_bare()
        || pair.outcome().plain.action != Action::Update
        || pair.aligned().has_note(Code::ShapesDiffer)
    {
        return TypeInference::None;
    }
    let mut types = fitting_types(lookup, &reviewed.documents.old, &reviewed.documents.new);
    types.truncate(MAX_CANDIDATES);
    match types.len() {
        0 => TypeInference::None,
        1 => {
            let options = Options { r#type: types.pop(), ..Options::clone(options) };
            let typed = ReviewedPair::new(pair.documents().clone(), ExtraInputs::default(), None, options);
            TypeInference::One(Box::new(typed))
        }
        _ => TypeInference::Several(types),
    }
}

/// Names the assumption, and makes every verdict only likely.
pub fn under_inferred_type(mut conclusion: Conclusion, typed: &ReviewedPair) -> Conclusion {
    for prediction in [&mut conclusion.expected, &mut conclusion.normalized] {
        match prediction.verdict {
            PredictedVerdict::Replace => prediction.verdict = PredictedVerdict::LikelyReplace,
            PredictedVerdict::Update => prediction.verdict = PredictedVerdict::LikelyUpdate,
            PredictedVerdict::NoChange => assume(prediction),
            _ => {}
        }
    }
    Conclusion { inferred: Some(typed.coverage()), with_rules: None, ..conclusion }
}
