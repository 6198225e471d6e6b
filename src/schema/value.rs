//! Paths and values as a report shows them.

use json_diff::kinds::{ChangeKind, Range, ValueType};
use json_diff::path::{HIDDEN_PARENT, Literal, Path, Step, is_hidden_parent};
use json_diff::words;
use serde::{Serialize, Serializer};
#[cfg(test)]
use ts_rs::TS;

/// A changed value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ValueChange {
    /// The property path.
    pub path: String,
    pub kind: ChangeKind,
    pub old: Option<ShownValue>,
    pub new: Option<ShownValue>,
}

/// An attribute of a resource that is created or destroyed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct AttributeValue {
    /// The property path. Empty if the whole resource is sensitive.
    pub path: String,
    pub value: ShownValue,
    pub origin: AttributeOrigin,
}

words! { (test)
    /// Where the value of an attribute comes from.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum AttributeOrigin {
        /// The configuration sets it, or nothing shows otherwise.
        Set = "set",
        /// It is empty, or the provider's default.
        Default = "default",
        /// It is known after apply, or the configuration cannot set it.
        Computed = "computed",
        /// It only serves the tool, as the CDK's metadata does.
        Bookkeeping = "bookkeeping",
    }
}

/// One segment of a property path: a key, an index, or the keys that identify an element, such as `{ name: "PORT" }`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "string | number | { [member: string]: string | number | boolean | null }"))]
pub struct PathStep(pub Step);

/// Returns the segments of a path.
pub fn steps(path: &Path) -> Vec<PathStep> {
    path.0.iter().cloned().map(PathStep).collect()
}

impl Serialize for PathStep {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.0 {
            Step::Key(key) if is_hidden_parent(key) => serializer.serialize_str(HIDDEN_PARENT),
            Step::Key(key) => serializer.serialize_str(key),
            Step::Index(index) => serialize_number(*index, serializer),
            Step::Match(members) => {
                let entries = members.iter().map(|(key, value)| (key, KeyValue(value)));
                // serde-wasm-bindgen assigns properties, which would lose a key named `__proto__`. Build such
                // an object with `Object.fromEntries` instead.
                #[cfg(target_family = "wasm")]
                if members.iter().any(|(key, _)| key == "__proto__") {
                    let entries: Vec<_> = entries.collect();
                    let entries = entries.serialize(&serde_wasm_bindgen::Serializer::json_compatible()).ok();
                    let object = entries.and_then(|entries| js_sys::Object::from_entries(&entries).ok());
                    return serde_wasm_bindgen::preserve::serialize(&object.unwrap_or_default(), serializer);
                }
                serializer.collect_map(entries)
            }
            // Wildcard steps occur only in patterns. Write them in path syntax.
            pattern => serializer.collect_str(&Path(vec![pattern.clone()])),
        }
    }
}

#[expect(clippy::cast_precision_loss, reason = "serde-wasm-bindgen rejects integers from 2^53 on")]
fn serialize_number<S: Serializer>(number: i64, serializer: S) -> Result<S::Ok, S::Error> {
    if cfg!(target_family = "wasm") {
        serializer.serialize_f64(number as f64)
    } else {
        serializer.serialize_i64(number)
    }
}

/// The value of an element's key. Numbers that JavaScript may not represent exactly are serialized as strings.
struct KeyValue<'v>(&'v Literal);

impl Serialize for KeyValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        /// JavaScript represents every integer up to this one exactly.
        const SAFE: i64 = 1 << 53;
        match self.0 {
            Literal::Bare(word) if word == "null" => serializer.serialize_unit(),
            Literal::Bare(word) if word == "true" || word == "false" => {
                serializer.serialize_bool(word == "true")
            }
            Literal::Bare(word) => match word.parse() {
                Ok(number) if (-SAFE..=SAFE).contains(&number) => serialize_number(number, serializer),
                _ => serializer.serialize_str(word),
            },
            Literal::Text(text) => serializer.serialize_str(text),
        }
    }
}

words! { (test)
    /// A category of keys that are counted but not reported as findings.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum UnlistedKind {
        /// Equal on both sides, regardless of notation.
        Unchanged = "unchanged",
        /// Present in state but not in the configuration.
        Unmanaged = "unmanaged",
        /// Excluded from the comparison.
        Ignored = "ignored",
    }
}

/// A page of keys that are counted but not reported as findings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKeys {
    /// The total number of keys.
    pub total: u32,
    /// Up to 500 keys, starting at the requested offset.
    pub keys: Vec<UnlistedKey>,
}

/// A key that is counted but not reported as a finding. Its values are omitted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKey {
    pub path: String,
    /// The type of the old value.
    pub old: Option<ValueType>,
    /// The type of the new value.
    pub new: Option<ValueType>,
}

/// A value prepared for display.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ShownValue {
    /// The value's type. For a secret, the type of the wrapped value, if known.
    pub r#type: ValueType,
    /// The value as JSON; null if it is redacted, or if the input does not show it. Inside a list or map, it
    /// can contain Pulumi's markers, such as the UUID that stands for an unknown value in any tool's plan.
    pub text: Option<String>,
    /// For display only: a redacted value that is not marked as a whole, as JSON with `(secret)` in place of each secret, or
    /// `(changed secret)` if the old value has a different one.
    #[serde(rename = "redactedText", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub redacted_text: Option<String>,
    /// For display only: `text` with each number as YAML input spells it, such as `0644` for 420.
    #[serde(rename = "spelledText", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub spelled_text: Option<String>,
    /// Why the value is redacted; null if it is visible. Redaction by name affects only display, not
    /// comparison.
    pub masked: Option<MaskReason>,
    /// Set if the input hides parts of the value, which `text` then lacks. If it shows nothing of it, `text` is null.
    #[serde(rename = "isExcerpt", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub is_excerpt: Option<bool>,
    /// The value's location in the input.
    pub range: Option<Range>,
}

words! { (test)
    /// Why a value is redacted.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum MaskReason {
        /// The input marks the value as sensitive.
        Declared = "declared",
        /// The value or a part of it looks like a credential, such as that of a `password` property.
        Guessed = "guessed",
    }
}
