//! The `json` normalizer.

use super::document;
use crate::normalize::normal_value::NormalValue;
use json_diff::diagnostic::Code;
use json_diff::pulumi_value::Scalar;

/// A text that is a JSON list or object becomes it.
///
/// # Errors
/// As [`document`].
pub fn json(value: Scalar) -> Result<NormalValue, Code> {
    let Scalar::Text(content) = &value else { return Ok(NormalValue::Scalar(value)) };
    Ok(document(content.to_vec())?.unwrap_or(NormalValue::Scalar(value)))
}
