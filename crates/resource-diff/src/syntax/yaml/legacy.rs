//! Resolves the scalars that YAML 1.1 and 1.2 disagree about, for the tools that read 1.1.

use super::scalar::{PlainScalar, resolve};
use json_diff::json::quoted;

/// `yes`, `no`, `on` or `off`. Mixed case, as in `oN`, makes a string.
pub fn legacy_boolean(content: &str) -> Option<bool> {
    match content {
        "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Some(true),
        "no" | "No" | "NO" | "off" | "Off" | "OFF" => Some(false),
        _ => None,
    }
}

/// The JSON that kubectl and Helm send for an ambiguous scalar. `None` if there is no exact one, as for `.inf`.
pub fn kubernetes_json(content: &str) -> Option<String> {
    let boolean = match content {
        "y" | "Y" => Some(true),
        "n" | "N" => Some(false),
        _ => legacy_boolean(content),
    };
    if let Some(boolean) = boolean {
        return Some(boolean.to_string());
    }

    // The parser of kubectl and Helm has no base 60, so a value such as `12:30` stays a string.
    if content.contains(':') || content.starts_with(char::is_alphabetic) {
        return Some(quoted(content));
    }

    let sign = if content.starts_with('-') { "-" } else { "" };
    let digits = content.trim_start_matches(['-', '+']).replace('_', "");
    Some([sign, &unsigned_number(&digits)?].concat())
}

fn unsigned_number(digits: &str) -> Option<String> {
    let in_base = |digits, radix| u64::from_str_radix(digits, radix).ok().map(|number| number.to_string());
    if let Some(bits) = digits.strip_prefix("0b") {
        return in_base(bits, 2);
    }
    if digits.starts_with('0') && digits.chars().all(|digit| digit.is_digit(8)) {
        return in_base(digits, 8);
    }

    // Digits such as `089` are not valid octal, so read them as decimal without the leading zeros.
    match resolve(digits.trim_start_matches('0')) {
        PlainScalar::Json(json) => Some(json),
        _ => None,
    }
}
