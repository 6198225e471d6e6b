//! Paths and values as a report shows them.

use json_diff::kinds::{ChangeKind, Range, ValueType};
use json_diff::path::{Literal, Path, Step};
use json_diff::words;
use serde::{Serialize, Serializer};
#[cfg(test)]
use ts_rs::TS;

/// A value that is another one than before.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ValueChange {
    /// The property path.
    pub path: String,
    pub kind: ChangeKind,
    pub old: Option<ShownValue>,
    pub new: Option<ShownValue>,
}

/// One step of a property path: a key, a position, or the members by which an element is known: `{ name: "PORT" }`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "string | number | { [member: string]: string | number | boolean | null }"))]
pub struct PathStep(pub Step);

/// The steps of a path.
pub fn steps(path: &Path) -> Vec<PathStep> {
    path.0.iter().cloned().map(PathStep).collect()
}

impl Serialize for PathStep {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.0 {
            Step::Key(key) => serializer.serialize_str(key),
            Step::Index(index) => serialize_number(*index, serializer),
            Step::Match(members) => {
                let entries = members.iter().map(|(key, value)| (key, KeyValue(value)));
                // serde-wasm-bindgen assigns properties, and assigning `__proto__` does not create one.
                #[cfg(target_family = "wasm")]
                if members.iter().any(|(key, _)| key == "__proto__") {
                    let entries: Vec<_> = entries.collect();
                    let entries = entries.serialize(&serde_wasm_bindgen::Serializer::json_compatible()).ok();
                    let object = entries.and_then(|entries| js_sys::Object::from_entries(&entries).ok());
                    return serde_wasm_bindgen::preserve::serialize(&object.unwrap_or_default(), serializer);
                }
                serializer.collect_map(entries)
            }
            // Only patterns have such steps.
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

/// What a member of a keyed element is; a number that JavaScript may not hold is a text.
struct KeyValue<'v>(&'v Literal);

impl Serialize for KeyValue<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        /// JavaScript holds each integer up to here.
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
    /// Which keys to list that are counted and are no findings.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum UnlistedKind {
        /// The same on both sides, in whatever spelling.
        Unchanged = "unchanged",
        /// Of the state, and not of the program.
        Unmanaged = "unmanaged",
        /// Left out of the comparison.
        Ignored = "ignored",
    }
}

/// Some of the keys that are counted and are no findings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKeys {
    /// How many there are.
    pub total: u32,
    /// The keys from the requested number on, at most 500.
    pub keys: Vec<UnlistedKey>,
}

/// A key that is counted and is no finding. Its values are not shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct UnlistedKey {
    pub path: String,
    /// The type of the old value.
    pub old: Option<ValueType>,
    /// The type of the new value.
    pub new: Option<ValueType>,
}

/// A value as it is shown.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct ShownValue {
    /// Its type; for a secret, the type of the value inside if that is known.
    pub r#type: ValueType,
    /// The value as it is written in the input; null if it is masked.
    pub text: Option<String>,
    /// Why it is masked, if it is. Masking by name hides the value here and does not change how it is compared.
    pub masked: Option<MaskReason>,
    /// Where it stands in the input.
    pub range: Option<Range>,
}

words! { (test)
    /// Why a value is masked.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum MaskReason {
        /// The input marks it as secret.
        Declared = "declared",
        /// Its name is that of a secret, as `password` is.
        Guessed = "guessed",
    }
}
