//! Keeps the addresses of a plan readable and distinct. Stack names, types, module names and resource names come from the
//! code, so they are never redacted. Instance keys and other computed parts are.

use crate::model::{ResourceChange, Section};
use indexmap::IndexMap;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Replaces a secret in names, messages and parts of values.
pub const REDACTED: &str = "(secret)";

/// Longer text is not searched for a name, which bounds the running time.
const MAX_NAME: usize = 1024;

/// Redacts every secret in a text.
pub type RedactText<'h> = &'h dyn Fn(&str) -> Cow<str>;

/// How the names that contain a secret are displayed.
#[derive(Clone, Debug, Default)]
pub struct DisplayNames {
    names: BTreeMap<String, String>,
    /// The same for computed parts, such as `["key"]`.
    parts: BTreeMap<String, String>,
    /// How many different parts have each redacted form.
    counts: IndexMap<String, usize>,
}

impl DisplayNames {
    /// Records a name that is displayed as it is.
    pub fn add_public(&mut self, name: &str, redact: RedactText) {
        if matches!(redact(name), Cow::Owned(_)) {
            self.names.insert(name.to_owned(), name.to_owned());
        }
    }

    pub fn add_change(&mut self, change: &ResourceChange, redact: RedactText) {
        self.add_public(&change.r#type, redact);
        for address in [Some(&change.address), change.previous_address.as_ref()].into_iter().flatten() {
            if matches!(redact(address), Cow::Borrowed(_)) {
                continue;
            }
            if matches!(change.section, Section::Output | Section::Declaration) {
                let shown = self.part(address, redact);
                self.names.entry(address.clone()).or_insert(shown);
            } else {
                self.add_address(address, change, redact);
            }
        }
    }

    /// Also records the enclosing modules and the resource without its key, which fixes name.
    fn add_address(&mut self, address: &str, change: &ResourceChange, redact: RedactText) {
        let (mut shown, mut at) = (String::new(), 0);
        let end = address.len()..address.len();
        for part in (change.tool.computed_parts)(address).into_iter().chain([end]) {
            let literal = &address[at..part.start];
            for cut in literal.match_indices('.').map(|(cut, _)| cut).chain([literal.len()]) {
                let prefix = &address[..at + cut];
                if prefix.len() <= MAX_NAME && matches!(redact(prefix), Cow::Owned(_)) {
                    self.names.insert(prefix.to_owned(), [&shown, &literal[..cut]].concat());
                }
            }
            // A fix may name a resource or module without the rest of its address, so record each name too.
            for name in literal.split('.') {
                self.add_public(name, redact);
            }
            shown = [&shown, literal, &self.part(&address[part.clone()], redact)].concat();
            at = part.end;
        }
        self.names.insert(address.to_owned(), shown);
    }

    /// Numbers the parts that would look the same, in the order of the plan: `(secret)`, `(secret 2)`.
    fn part(&mut self, part: &str, redact: RedactText) -> String {
        let Cow::Owned(redacted) = redact(part) else { return part.to_owned() };
        let numbered = || {
            let count = self.counts.entry(redacted.clone()).or_default();
            *count += 1;
            if *count == 1 { redacted } else { redacted.replacen(REDACTED, &format!("(secret {count})"), 1) }
        };
        self.parts.entry(part.to_owned()).or_insert_with(numbered).clone()
    }

    /// Finds the longest recorded name that a text starts with. Returns its length and how it is displayed.
    pub fn leading(&self, text: &str) -> Option<(usize, &str)> {
        let cuts = text.match_indices(['.', '[']).map(|(cut, _)| cut).take_while(|cut| *cut <= MAX_NAME);
        let names =
            cuts.chain([text.len()]).filter_map(|cut| Some((cut, self.names.get(&text[..cut])?.as_str())));
        names.last()
    }
}
