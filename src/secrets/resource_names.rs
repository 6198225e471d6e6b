//! Collects the names and IDs that an input gives its resources. A weak guess that is one of them is no secret.
//!
//! ```text
//! variables.SECRETS_BUCKET = "acme-20240611093012"   hidden, for its name
//! bucket                   = "acme-20240611093012"   shown, because it names a resource
//! ```

use super::credentials::{generated_words, is_distinctive};
use super::lists;
use super::scalar_text::scalar_text;
use crate::model::ATTRIBUTES;
use json_diff::json::Needles;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The calls of a template whose argument is an export's name or a logical ID.
const CALLS: Needles = Needles::new(&[("ImportValue", 6), ("\"Ref\"", 1)]);

/// The endings of attributes such as `function_name`, which name a resource if its type ends with the rest.
const NAME_ENDINGS: [&str; 3] = ["name", "id", "identifier"];

#[derive(Clone, Debug, Default)]
pub struct ResourceNames {
    /// One per line, because a plan has thousands, and they are seldom read. Only the distinctive ones can be guesses.
    lines: String,
    /// The values of `random` resources. Each is its resource's ID, but may be a password.
    random: BTreeSet<String>,
}

impl ResourceNames {
    pub fn remove_from(&self, guesses: &mut BTreeSet<String>) {
        if guesses.is_empty() {
            return;
        }

        for name in self.lines.lines().filter(|name| !self.random.contains(*name)) {
            guesses.remove(name);
        }
    }

    fn add(&mut self, name: &str) {
        if is_distinctive(name) && !name.contains('\n') {
            self.lines.extend([name, "\n"]);
        }
    }

    /// Adds an export's name or a logical ID. The search takes the generated part of `Data:Export1A2b3C4d` for a word of its own.
    pub fn add_with_words(&mut self, name: &str) {
        self.add(name);
        for word in generated_words(name) {
            self.add(&name[word]);
        }
    }

    /// Takes the attributes of one resource, or only its ID.
    pub fn add_resource(&mut self, attributes: Cursor, r#type: &str) {
        if is_random(r#type) {
            return self.random.extend(random_values(attributes));
        }

        if let Some(id) = attributes.str() {
            return self.add(&id);
        }

        for (key, value) in attributes.entries() {
            if key.str().is_some_and(|key| is_own_name(&key, r#type))
                && let Some(name) = value.str()
            {
                self.add(&name);
            }
        }

        // The `metadata` of a Kubernetes object is a block in Terraform.
        let metadata = attributes.get("metadata").map(|each| each.elements().next().unwrap_or(each));
        if let Some(name) = metadata.and_then(|metadata| metadata.get("name")?.str()) {
            self.add(&name);
        }

        self.add_arguments(attributes.json());
    }

    /// Reads `"Ref": "Name"`, `"Fn::ImportValue": "Name"` and `${ImportValue('Name')}`.
    fn add_arguments(&mut self, json: &str) {
        CALLS.any(json.as_bytes(), &mut |_, end| {
            let argument = json[end..].trim_start_matches(['(', '\'', '"', '\\', ':', ' ']);
            let is_end = |each: char| !each.is_ascii_alphanumeric() && !":-".contains(each);
            self.add_with_words(argument.split(is_end).next().unwrap_or_default());
            false
        });
    }

    pub fn extend(&mut self, other: &ResourceNames) {
        self.lines.push_str(&other.lines);
        self.random.extend(other.random.iter().cloned());
    }
}

/// Recognizes `id`, `name`, and an attribute that is named after the type, such as `bucket` or `BucketName`.
fn is_own_name(key: &str, r#type: &str) -> bool {
    let mut general = ATTRIBUTES.identities.iter().chain(&ATTRIBUTES.names);
    if general.any(|name| name.eq_ignore_ascii_case(key)) {
        return true;
    }

    let stem = NAME_ENDINGS.iter().find_map(|ending| without_ending(key, ending));
    let stem = stem.or((key == "bucket").then_some(key));
    stem.is_some_and(|stem| without_ending(r#type, stem).is_some())
}

/// Like `strip_suffix`, but ignores letter case and underscores.
fn without_ending<'t>(text: &'t str, ending: &str) -> Option<&'t str> {
    let mut letters = text.bytes().enumerate().rev().filter(|(_, letter)| *letter != b'_');
    let mut start = text.len();
    for wanted in ending.bytes().rev().filter(|letter| *letter != b'_') {
        (start, _) = letters.next().filter(|(_, letter)| letter.eq_ignore_ascii_case(&wanted))?;
    }
    text.get(..start)
}

/// Whether a type is of Terraform's or Pulumi's `random` provider.
pub fn is_random(r#type: &str) -> bool {
    r#type.starts_with("random_") || r#type.starts_with("random:")
}

/// Its value in each encoding, from its attributes or only its ID. A `random_password` has the ID `none`.
pub fn random_values(attributes: Cursor) -> Vec<String> {
    let outputs = lists::RANDOM_OUTPUTS.iter().filter_map(|name| attributes.get(name)).chain([attributes]);
    outputs.filter_map(scalar_text).filter(|value| value != "none").collect()
}
