//! Decides which values of a parameter, mapping, condition or other declaration are masked.
//!
//! A key such as `Default` says nothing about a value. It is masked by the declaration's name, and by each property that uses it.

use crate::read::tools::cloudformation::values::calls::with_calls;
use crate::read::tools::cloudformation::values::facts::TypeBehavior;
use crate::read::tools::cloudformation::values::parameters::StackParameters;
use crate::read::tools::cloudformation::values::transition::Declaration;
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::values::written::{LeafPair, leaves};
use crate::secrets::{CredentialSearch, NameKind, credentials_in, is_value_of_secret, looks_generated};
use json_diff::json::{self, Limits};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// Takes the place of a masked value inside one that is shown whole.
pub const PLACEHOLDER: &str = "(secret)";

/// A value of this length is masked if it equals a credential, and one of twice this length also inside a text.
pub const MIN_COPY_LENGTH: usize = 4;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Mask {
    None,
    Credential,
    /// Nothing suggests a credential, but the input omits some of its uses.
    UnseenUse,
}

/// The keys of a parameter that reveal nothing about its value.
const PUBLIC_KEYS: [&str; 4] = ["MaxLength", "MinLength", "NoEcho", "Type"];

/// Knows which declarations hold credentials.
#[derive(Default)]
pub struct DeclarationMasks {
    /// The parameters that either side declares `NoEcho`.
    pub no_echo: BTreeSet<String>,
    /// Whether the input omits resources and declarations, so that any string may supply a password or be compared with one.
    pub has_unseen_uses: bool,
    /// The credentials in the stack's properties, with a marker for each declaration that supplies a part of one.
    credentials: Vec<String>,
    /// The marked texts that a `NoEcho` parameter replaces, is compared with or gets from this stack, or that
    /// a stored secret replaces.
    beside_no_echo: Vec<String>,
    /// The marked parameters of nested stacks, which can put them to any use.
    passed_on: Vec<String>,
}

impl DeclarationMasks {
    /// Reads every use of a declaration in both templates, also those that a condition turns off.
    pub fn of_templates(templates: [Cursor; 2], parameters: &StackParameters) -> DeclarationMasks {
        let no_echo = &parameters.no_echo;
        let mut masks = DeclarationMasks { no_echo: no_echo.clone(), ..DeclarationMasks::default() };
        let templates = templates.map(|template| with_calls(&Expr::from_json(template, 0)));
        for template in &templates {
            masks.add_template(template);
            masks.beside_no_echo.extend(parameters.passed_secrets(template).into_iter().map(marked_text));
        }

        masks.add_replaced_uses(templates.each_ref());
        if !no_echo.is_empty() {
            for template in &templates {
                masks.add_comparisons(template);
            }
        }
        masks
    }

    fn add_template(&mut self, template: &Expr) {
        // Search at any depth, because a resource can also be inside a loop.
        template.get("Resources").visit(&mut |inner| {
            if let Some(r#type) = inner.get("Type").scalar().filter(|name| name.contains("::")) {
                self.add_uses(r#type, inner.get("Properties"));
                self.add_uses(r#type, inner.get("Metadata"));
            }
        });

        for (section, key) in [("Outputs", "Value"), ("Parameters", "Default")] {
            let entries = template.get(section).fields().iter();
            self.add_uses(
                "",
                &Expr::map(&mut entries.map(|(name, entry)| (name.clone(), entry.get(key).clone()))),
            );
        }
        for section in ["Globals", "Mappings", "Transform"] {
            self.add_uses("", template.get(section));
        }
    }

    /// Where the lines that use a `NoEcho` parameter change, any changed line may have had or get its value.
    pub fn add_replaced_uses(&mut self, sides: [&Expr; 2]) {
        for leaf in leaves(sides) {
            if leaf.sides[0] == leaf.sides[1] {
                continue;
            }

            let [old, new] = leaf.sides.map(marked_lines);
            self.add_moved_to_store(&old, &new);
            self.add_moved_to_store(&new, &old);

            let is_secret = |line: &&String| self.uses_no_echo(line);
            if old.iter().filter(is_secret).eq(new.iter().filter(is_secret)) {
                continue;
            }
            for (lines, others) in [(&old, &new), (&new, &old)] {
                if others.iter().any(|line| self.uses_no_echo(line)) {
                    self.beside_no_echo.extend(lines_missing_from(others, lines));
                }
            }
        }
    }

    /// Records the lines in whose place the other side may read a stored secret.
    fn add_moved_to_store(&mut self, lines: &[String], others: &[String]) {
        let count = |side: &[String]| side.iter().filter(|line| reads_stored_secret(line)).count();
        if count(others) > count(lines) {
            let replaced = lines_missing_from(others, lines);
            self.beside_no_echo.extend(replaced.into_iter().filter(|line| !reads_stored_secret(line)));
        }
    }

    /// Records what a condition or a rule compares with a `NoEcho` parameter, or a branch uses in its place.
    fn add_comparisons(&mut self, template: &Expr) {
        template.visit(&mut |inner| {
            let Expr::Call(name, argument, _) = inner else { return };
            let is_no_echo =
                |operand: &Expr| matches!(operand, Expr::Reference(name) if self.no_echo.contains(name));
            if matches!(name.as_str(), "Fn::Equals" | "Fn::If") && argument.items().iter().any(is_no_echo) {
                self.beside_no_echo.push(marked_text(inner));
            }
        });
    }

    fn uses_no_echo(&self, marked: &str) -> bool {
        self.no_echo.iter().any(|name| marked.contains(&marker(name, "")))
    }

    /// Records the uses in a resource's properties, whose calls must not have been evaluated.
    pub fn add_uses(&mut self, resource_type: &str, properties: &Expr) {
        let is_nested_stack = TypeBehavior::of(resource_type).is_nested_stack();
        for (name, value) in properties.fields() {
            if is_value_of_secret(resource_type, name) {
                self.credentials.push(with_markers(value).to_json());
            } else if is_nested_stack && name == "Parameters" {
                self.passed_on.push(with_markers(value).to_json());
            }
        }
        self.credentials.extend(credentials_of(&with_markers(properties), NameKind::Plain));

        // `with_markers` flattens a call inside a string to its text, which loses the keys of an
        // `Fn::ToJsonString` object. So also search each such object by itself.
        properties.visit(&mut |inner| {
            if matches!(inner, Expr::Call(function, ..) if function == "Fn::ToJsonString") {
                self.credentials.extend(credentials_of(&with_markers(inner), NameKind::Plain));
            }
        });
    }

    /// One mask for each of the [`leaves`] of a declaration. A credential on either side hides both, because the
    /// other may be its predecessor.
    pub fn of_leaves(&self, declaration: Declaration, name: &str, sides: [&Expr; 2]) -> Vec<Mask> {
        let leaves = leaves(sides);
        let mut masks = self.by_uses(declaration, name, sides);

        // A nested stack may use any parameter as a credential, so mask those that look generated.
        if !self.passed_on.is_empty() {
            let nested =
                DeclarationMasks { credentials: self.passed_on.clone(), ..DeclarationMasks::default() };
            let is_generated =
                |side: &&Expr| side.contains(&|inner| inner.scalar().is_some_and(looks_generated));
            for (index, mask) in nested.by_uses(declaration, name, sides).into_iter().enumerate() {
                if mask == Mask::Credential && leaves[index].sides.iter().any(is_generated) {
                    masks[index] = mask;
                }
            }
        }

        if declaration == Declaration::Parameter {
            mask_repeated_default(&leaves, &mut masks);
        }
        masks
    }

    fn by_uses(&self, declaration: Declaration, name: &str, sides: [&Expr; 2]) -> Vec<Mask> {
        let own_kind = match declaration {
            Declaration::Parameter => self.parameter_kind(name),
            Declaration::Condition | Declaration::Rule => {
                self.operand_kind(sides[0]).max(self.operand_kind(sides[1]))
            }
            _ if sides.iter().any(|side| self.operand_kind(side) == NameKind::Data) => NameKind::Data,
            _ => name.split('.').fold(NameKind::Plain, NameKind::member),
        };

        let mut masks = Vec::new();
        for leaf in leaves(sides) {
            let last_key = leaf.keys.last().copied().unwrap_or_default();
            let by_keys = || leaf.keys.iter().fold(own_kind, |kind, key| kind.member(key));
            let kind = match declaration {
                Declaration::Parameter if PUBLIC_KEYS.contains(&last_key) => NameKind::Plain,
                Declaration::Parameter if last_key == "Description" && !self.no_echo.contains(name) => {
                    NameKind::Plain
                }
                Declaration::Parameter | Declaration::Condition | Declaration::Rule => own_kind,
                Declaration::Mapping => {
                    by_keys().max(self.entry_kind(name, leaf.keys.get(1).unwrap_or(&last_key)))
                }
                Declaration::Transform | Declaration::Global => by_keys(),
            };

            masks.push(if leaf.sides.iter().any(|side| self.has_credential(side, kind)) {
                Mask::Credential
            } else if self.has_unseen_uses && may_be_secret(declaration, &leaf, sides) {
                Mask::UnseenUse
            } else {
                Mask::None
            });
        }
        masks
    }

    fn has_credential(&self, value: &Expr, kind: NameKind) -> bool {
        kind == NameKind::Data
            || !credentials_of(value, kind).is_empty()
            || value.contains(&|inner| inner.scalar().is_some_and(|text| self.is_copy(text)))
    }

    fn is_copy(&self, text: &str) -> bool {
        self.credentials.iter().any(|credential| has_copy(text, credential))
    }

    /// The strictest kind among the declarations that a value uses. A condition may compare one with its value.
    fn operand_kind(&self, written: &Expr) -> NameKind {
        let mut kind = NameKind::Plain;
        written.visit(&mut |inner| {
            let variables = inner.scalar().unwrap_or_default().split("${").skip(1);
            let names = variables.filter_map(|rest| Some(rest.split_once('}')?.0.trim()));
            for parameter in names.chain(inner.get("Ref").scalar()) {
                kind = kind.max(self.parameter_kind(parameter));
            }

            if let [mapping, _, key, ..] = inner.get("Fn::FindInMap").items() {
                let [mapping, key] = [mapping, key].map(|each| each.scalar().unwrap_or_default());
                kind = kind.max(NameKind::of(mapping).member(key)).max(self.entry_kind(mapping, key));
            }
        });
        kind
    }

    /// A lookup may compute its last key, and even the name of its mapping.
    fn entry_kind(&self, mapping: &str, key: &str) -> NameKind {
        let uses = [(mapping, key), (mapping, ""), ("", key), ("", "")];
        uses.iter().fold(NameKind::Plain, |kind, (mapping, key)| kind.max(self.kind_by_use(mapping, key)))
    }

    fn parameter_kind(&self, name: &str) -> NameKind {
        if self.no_echo.contains(name) {
            return NameKind::Data;
        }
        NameKind::of(name).max(self.kind_by_use(name, ""))
    }

    fn kind_by_use(&self, name: &str, key: &str) -> NameKind {
        let marker = marker(name, key);
        let is_in = |texts: &[String]| texts.iter().any(|text| text.contains(&marker));
        if is_in(&self.beside_no_echo) {
            return NameKind::Data;
        }
        if is_in(&self.credentials) { NameKind::Credential } else { NameKind::Plain }
    }
}

/// Masks what spells out a parameter's masked default, however short: its description, pattern or allowed
/// values.
fn mask_repeated_default(leaves: &[LeafPair], masks: &mut [Mask]) {
    let Some(default) = leaves.iter().position(|leaf| leaf.keys == ["Default"]) else { return };
    let texts = || leaves[default].sides.into_iter().filter_map(Expr::scalar).filter(|text| !text.is_empty());
    let repeats = |value: &Expr| value.scalar().is_some_and(|own| texts().any(|text| own.contains(text)));

    for (index, leaf) in leaves.iter().enumerate() {
        let is_public = matches!(leaf.keys[..], [key] if PUBLIC_KEYS.contains(&key));
        if masks[index] == Mask::None && !is_public && leaf.sides.iter().any(|side| side.contains(&repeats)) {
            masks[index] = masks[default];
        }
    }
}

/// Whether a leaf has a string that only its uses could reveal as a credential. A parameter of type `Number` may
/// write its default as a string.
fn may_be_secret(declaration: Declaration, leaf: &LeafPair, sides: [&Expr; 2]) -> bool {
    // Skip the other declarations: their values have names, which say whether they are credentials.
    if !matches!(declaration, Declaration::Parameter | Declaration::Condition | Declaration::Rule) {
        return false;
    }

    let is_public = matches!(leaf.keys[..], [key] if PUBLIC_KEYS.contains(&key) || key == "Description");
    let is_numeric = sides.iter().all(|side| side.is_absent() || side.get("Type").scalar() == Some("Number"));
    let is_string = |value: &Expr| matches!(value, Expr::Text(text) if !text.is_empty());
    let has_string = leaf.sides.iter().any(|side| side.contains(&is_string));
    has_string && !is_public && !is_numeric
}

fn lines_missing_from(others: &[String], lines: &[String]) -> Vec<String> {
    let mut known = BTreeSet::new();
    known.extend(others.iter().map(String::as_str));
    lines.iter().filter(|line| !known.contains(line.as_str())).cloned().collect()
}

fn reads_stored_secret(text: &str) -> bool {
    text.contains("{{resolve:secretsmanager:") || text.contains("{{resolve:ssm-secure:")
}

pub fn credentials_of(value: &Expr, kind: NameKind) -> Vec<String> {
    let json = value.to_json();
    let Ok(document) = json::read(json.as_str().into(), Limits::default()) else { return vec![json] };
    credentials_in(&document, document.root(), kind).into_iter().map(|(credential, _)| credential).collect()
}

/// A value with a placeholder in the place of each credential. Copies stay.
pub fn with_placeholders(value: &Expr) -> Expr {
    let read = |json: String| json::read(json.into_bytes(), Limits::default()).ok();
    let hidden = || Expr::Text(PLACEHOLDER.to_owned());
    let Some(document) = read(value.to_json()) else { return hidden() };

    let mut search = CredentialSearch { copies: None, replace: &mut |_, _| PLACEHOLDER };
    let Some(json) = search.redacted(&document, document.root(), NameKind::Plain) else {
        return value.clone();
    };
    read(json).map_or_else(hidden, |redacted| Expr::from_json(Cursor::root(&redacted), 0))
}

/// Whether a text repeats a credential that is long enough to rule out a coincidence.
pub fn has_copy(text: &str, credential: &str) -> bool {
    let min_length = if text == credential { MIN_COPY_LENGTH } else { 2 * MIN_COPY_LENGTH };
    credential.len() >= min_length && text.contains(credential)
}

/// Whether a value as written takes a part of its text from a parameter. In a dynamic reference, a parameter
/// only says where the value is stored.
pub fn uses_parameter(value: &Expr, name: &str) -> bool {
    let text = marked_text(value);
    let is_dynamic_reference = text.starts_with("{{resolve:") && text.find("}}") == Some(text.len() - 2);
    !is_dynamic_reference && text.contains(&marker(name, ""))
}

/// One word that stands for a parameter, or for the entries of a mapping with this last key. An empty part matches any.
fn marker(name: &str, key: &str) -> String {
    format!("xq{name}x{key}qx")
}

/// Replaces each use of a declaration with its marker, and any other call with its arguments, so that credentials are found as usual.
fn with_markers(value: &Expr) -> Expr {
    value.rewrite(&|inner| match inner {
        Expr::Reference(name) => Some(Expr::Text(marker(name, ""))),
        Expr::Concat(parts) => Some(Expr::Text(parts.iter().map(marked_text).collect())),
        Expr::Call(function, argument, _) => Some(match (function.as_str(), argument.items()) {
            ("Fn::FindInMap", [name, _, key, default @ ..]) => {
                let mut text = marker(name.scalar().unwrap_or_default(), key.scalar().unwrap_or_default());
                text.extend(default.iter().map(marked_text));
                Expr::Text(text)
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

fn marked_lines(value: &Expr) -> Vec<String> {
    let mut lines = Vec::new();
    with_markers(value).visit(&mut |inner| {
        lines.extend(inner.scalar().unwrap_or_default().lines().map(str::to_owned));
    });
    lines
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
