//! Describes the edit of a parameter, mapping or condition with its old and new values.
//!
//! A key such as `Default` says nothing about a value. It is masked by the declaration's name, and by each property that uses it.

use super::facts::TypeBehavior;
use super::transition::{Declaration, TemplateEdit};
use super::value::Expr;
use crate::credentials::credentials_in;
use crate::secret_names::{NameKind, is_value_of_secret};
use json_diff::json::{self, Limits};
use std::collections::BTreeSet;

/// The most values to list for one declaration. The rest are counted.
const MAX_LISTED: usize = 20;

/// The keys of a parameter that reveal nothing about its value.
const PUBLIC_KEYS: [&str; 2] = ["NoEcho", "Type"];

/// Knows which declarations hold credentials.
#[derive(Default)]
pub struct DeclarationMasks {
    /// The parameters that either side declares `NoEcho`.
    pub no_echo: BTreeSet<String>,
    /// Whether the input omits resources and declarations, so that any string may supply a password or be compared with one.
    pub has_unseen_uses: bool,
    /// The credentials in the stack's properties, with a marker for each declaration that supplies a part of one.
    credentials: Vec<String>,
}

/// One value that differs between two declarations.
struct ChangedValue<'v> {
    keys: Vec<&'v str>,
    sides: [&'v Expr; 2],
}

impl DeclarationMasks {
    /// Records the uses in a resource's properties, whose calls must not have been evaluated.
    pub fn add_uses(&mut self, resource_type: &str, properties: &Expr) {
        let is_nested_stack = TypeBehavior::of(resource_type).is_nested_stack();
        for (name, value) in properties.fields() {
            // A nested stack can put its parameters to any use.
            if is_value_of_secret(resource_type, name) || (is_nested_stack && name == "Parameters") {
                self.credentials.push(with_markers(value).to_json());
            }
        }
        self.credentials.extend(credentials_of(&with_markers(properties), NameKind::Plain));
    }

    /// Returns a sentence for each value that differs between the old and the new declaration.
    pub fn describe(&self, edit: &TemplateEdit, sides: [&Expr; 2]) -> Vec<String> {
        let mut values = Vec::new();
        if edit.0 == Declaration::Condition {
            values.push(ChangedValue { keys: Vec::new(), sides });
        } else {
            collect_changes(sides, &[], &mut values);
        }

        let mut sentences: Vec<String> = values
            .iter()
            .take(MAX_LISTED)
            .map(|value| {
                value.sentence(self.kind_of(edit, value, sides), self.may_be_secret(edit.0, value, sides))
            })
            .collect();
        if values.len() > MAX_LISTED {
            sentences.push(format!("Other changed values: {}", values.len() - MAX_LISTED));
        }
        sentences
    }

    /// Whether a value has a string whose uses are not all known. A parameter of type `Number` may write its default as one.
    fn may_be_secret(
        &self,
        declaration: Declaration,
        value: &ChangedValue,
        declarations: [&Expr; 2],
    ) -> bool {
        // The entries of a mapping have names, which say what they hold.
        if declaration == Declaration::Mapping {
            return false;
        }

        let is_public = matches!(value.keys[..], [key] if PUBLIC_KEYS.contains(&key) || key == "Description");
        let is_numeric = declarations.iter().all(|side| side.get("Type").scalar() == Some("Number"));
        let has_string =
            value.sides.iter().any(|side| side.contains(&|inner| matches!(inner, Expr::Text(_))));
        self.has_unseen_uses && has_string && !is_public && !is_numeric
    }

    fn kind_of(
        &self,
        (declaration, name): &TemplateEdit,
        value: &ChangedValue,
        sides: [&Expr; 2],
    ) -> NameKind {
        let last_key = value.keys.last().copied().unwrap_or_default();
        match declaration {
            Declaration::Parameter if PUBLIC_KEYS.contains(&last_key) => NameKind::Plain,
            Declaration::Parameter => self.parameter_kind(name),
            Declaration::Mapping => {
                let by_name = value.keys.iter().fold(NameKind::of(name), |kind, key| kind.member(key));
                by_name.max(self.kind_by_use(name, last_key)).max(self.kind_by_use(name, ""))
            }
            // A condition may compare a parameter with its value.
            Declaration::Condition => {
                let mut kind = NameKind::Plain;
                for side in sides {
                    side.visit(&mut |inner| {
                        if let Some(parameter) = inner.get("Ref").scalar() {
                            kind = kind.max(self.parameter_kind(parameter));
                        }
                    });
                }
                kind
            }
        }
    }

    fn parameter_kind(&self, name: &str) -> NameKind {
        if self.no_echo.contains(name) {
            return NameKind::Data;
        }
        NameKind::of(name).max(self.kind_by_use(name, ""))
    }

    fn kind_by_use(&self, name: &str, key: &str) -> NameKind {
        let marker = marker(name, key);
        let is_used = self.credentials.iter().any(|credential| credential.contains(&marker));
        if is_used { NameKind::Credential } else { NameKind::Plain }
    }
}

fn collect_changes<'v>([old, new]: [&'v Expr; 2], keys: &[&'v str], found: &mut Vec<ChangedValue<'v>>) {
    let has_members = |side: &Expr| matches!(side, Expr::Map(_) | Expr::Absent);
    let is_respelled = old.scalar().is_some() && old.scalar() == new.scalar();
    if has_members(old) && has_members(new) {
        for key in old.keys_with(new) {
            collect_changes([old.get(key), new.get(key)], &[keys, &[key.as_str()]].concat(), found);
        }
    } else if old != new && !is_respelled {
        found.push(ChangedValue { keys: keys.to_vec(), sides: [old, new] });
    }
}

impl ChangedValue<'_> {
    /// A credential on either side hides both, because the other may be its predecessor.
    fn sentence(&self, kind: NameKind, may_be_secret: bool) -> String {
        let path = if self.keys.is_empty() { "It".to_owned() } else { quoted(&self.keys.join(".")) };
        let is_redacted =
            kind == NameKind::Data || self.sides.iter().any(|side| !credentials_of(side, kind).is_empty());
        let [old, new] = self.sides.map(|side| quoted(&side.to_json()));

        match self.sides {
            _ if is_redacted => format!("{path} changes (sensitive value)"),
            _ if may_be_secret => format!("{path} changes (not shown, because it may be a credential)"),
            [Expr::Absent, _] => format!("{path} is set to {new}"),
            [_, Expr::Absent] => format!("{path} was {old}, and is removed"),
            _ => format!("{path} changes from {old} to {new}"),
        }
    }
}

/// Puts JSON between backticks, which it then must not contain.
fn quoted(json: &str) -> String {
    format!("`{}`", json.replace('`', "\\u0060"))
}

fn credentials_of(value: &Expr, kind: NameKind) -> Vec<String> {
    let json = value.to_json();
    let Ok(document) = json::read(json.as_str().into(), Limits::default()) else { return vec![json] };
    credentials_in(&document, document.root(), kind).into_iter().map(|(credential, _)| credential).collect()
}

/// One word that stands for a parameter, or for the entries of a mapping with this last key. An empty key is any key.
fn marker(name: &str, key: &str) -> String {
    format!("xx{name}x{key}xx")
}

/// Replaces each use of a declaration with its marker, and any other call with its arguments, so that credentials are found as usual.
fn with_markers(value: &Expr) -> Expr {
    value.rewrite(&|inner| match inner {
        Expr::Reference(name) => Some(Expr::Text(marker(name, ""))),
        Expr::Concat(parts) => Some(Expr::Text(parts.iter().map(marked_text).collect())),
        Expr::Call(function, argument, _) => Some(match (function.as_str(), argument.items()) {
            ("Fn::FindInMap", [Expr::Text(name), _, key, ..]) => {
                Expr::Text(marker(name, key.scalar().unwrap_or_default()))
            }
            ("Fn::Sub", []) => substituted(argument, &Expr::Absent),
            ("Fn::Sub", [text, variables]) => substituted(text, variables),
            ("Fn::If", [_, branches @ ..]) => Expr::List(branches.iter().map(with_markers).collect()),
            _ => with_markers(argument),
        }),
        _ => None,
    })
}

/// All the text in a part of a string.
fn marked_text(part: &Expr) -> String {
    let mut text = String::new();
    with_markers(part).visit(&mut |inner| text.extend(inner.scalar()));
    text
}

fn substituted(text: &Expr, variables: &Expr) -> Expr {
    let mut parts = text.scalar().unwrap_or_default().split("${");
    let mut result = parts.next().unwrap_or_default().to_owned();

    // A variable is expanded once, so that nested calls cannot grow exponentially.
    let mut expanded = BTreeSet::new();
    for part in parts {
        let (name, rest) = part.split_once('}').unwrap_or((part, ""));
        match variables.fields().get(name.trim()) {
            Some(variable) if expanded.insert(name.trim()) => result.push_str(&marked_text(variable)),
            _ => result.push_str(&marker(name.trim(), "")),
        }
        result.push_str(rest);
    }
    Expr::Text(result)
}
