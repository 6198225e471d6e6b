//! Reads the text of a value that may be a secret.

use json_diff::kinds::ValueType;
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;

/// A string's content, or a number as it is written. `None` for the strings that stand for an unknown or masked value.
pub fn scalar_text(value: Cursor) -> Option<String> {
    let (document, node) = value.location();
    let is_plain = matches!(pulumi_value::type_of(document, node), ValueType::String | ValueType::Number);
    if is_plain { value.written() } else { None }
}
