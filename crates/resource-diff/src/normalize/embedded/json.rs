//! The `json` normalizer.

use super::document;
use crate::normalize::normal_value::NormalValue;
use json_diff::diagnostic::Code;
use json_diff::pulumi_value::Scalar;

/// Parses a string that contains a JSON array or object.
///
/// # Errors
/// As [`document`].
pub fn json(value: Scalar) -> Result<NormalValue, Code> {
    let Scalar::Text(content) = &value else { return Ok(NormalValue::Scalar(value)) };
    Ok(document(content.to_vec())?.unwrap_or(NormalValue::Scalar(value)))
}
