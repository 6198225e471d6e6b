//! Parsed rules, and the decisions under them. Each text arrives as a pointer to a buffer.
//!
//! A refusal is returned as its message, because JavaScript takes an exception for a trap, and restarts the
//! module.

use json_diff::buffers::take;
use resource_diff::{
    Diff, DiffError, DiffOptions, OldIs, Responses, RuleSet, classify_sample, diff, diff_live,
};
use wasm_bindgen::prelude::*;

/// A rule set that lives in the module until it is freed.
#[wasm_bindgen]
pub struct RulesHandle(Result<RuleSet, DiffError>);

#[wasm_bindgen]
#[expect(clippy::needless_pass_by_value, reason = "the boundary passes owned values")]
impl RulesHandle {
    /// See [`RuleSet::parse`].
    #[wasm_bindgen(constructor)]
    pub fn new(rules: u32) -> RulesHandle {
        RulesHandle(RuleSet::parse(take(rules)))
    }

    /// Why the rules are invalid, if they are. The other methods need valid rules.
    pub fn refusal(&self) -> Option<String> {
        self.0.as_ref().err().map(|error| error.message.clone())
    }

    /// Returns the result of [`diff`] as an object, or its refusal as a string.
    #[wasm_bindgen(unchecked_return_type = r#"import("../generated/types.js").Diff | string"#)]
    pub fn diff(
        &self,
        old: u32,
        new: u32,
        resource_type: Option<String>,
        is_state: bool,
    ) -> Result<JsValue, JsValue> {
        let old_is = if is_state { OldIs::State } else { OldIs::Inputs };
        let options = DiffOptions { resource_type: resource_type.as_deref(), old_is };
        answer(diff(take(old), take(new), self.rules(), options))
    }

    /// The same for [`diff_live`].
    #[wasm_bindgen(js_name = diffLive, unchecked_return_type = r#"import("../generated/types.js").Diff | string"#)]
    pub fn diff_live(
        &self,
        old: u32,
        new: u32,
        resource_type: Option<String>,
        live: u32,
        live_after_apply: Option<u32>,
    ) -> Result<JsValue, JsValue> {
        let responses = Responses { live: take(live), live_after_apply: live_after_apply.map(take) };
        answer(diff_live(take(old), take(new), responses, self.rules(), resource_type.as_deref()))
    }

    /// See [`classify_sample`].
    #[wasm_bindgen(js_name = classifySample)]
    pub fn classify_sample(&self, old: u32, new: u32, resource_type: Option<String>) -> Option<String> {
        let options = DiffOptions { resource_type: resource_type.as_deref(), old_is: OldIs::Inputs };
        let classification = classify_sample([old, new].map(take), self.rules(), options)?;
        Some(classification.as_str().to_owned())
    }

    fn rules(&self) -> &RuleSet {
        self.0.as_ref().ok().expect_throw("invalid rules")
    }
}

fn answer(result: Result<Diff, DiffError>) -> Result<JsValue, JsValue> {
    match result {
        Ok(result) => Ok(serde_wasm_bindgen::to_value(&result)?),
        Err(error) => Ok(error.message.into()),
    }
}
