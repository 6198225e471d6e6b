//! Derives replacement and secret rules from a Pulumi package schema (upstream: `pkg/codegen/schema`).

use super::replace_paths::{SchemaProperty, SchemaType, replace_on_changes};
use crate::read::tools::common::rule_builder::{RuleFileReader, map_member};
use json_diff::diagnostic::Code;
use json_diff::json::{Document, Member, NodeId, NodeKind};
use json_diff::path::{Path, PathSyntax};
use std::collections::BTreeSet;

/// The maximum type nesting depth.
const MAX_DEPTH: u32 = 50;

/// The limit on properties visited per resource, as type references can grow exponentially.
const MAX_PROPERTIES: u32 = 20_000;

/// A schema property flag.
#[derive(Clone, Copy)]
struct SchemaMark {
    /// The flag's key.
    name: &'static str,
    /// The sections of a resource in which it counts.
    sections: &'static [&'static str],
    word: &'static str,
}

const INPUTS: &str = "inputProperties";
const OUTPUTS: &str = "properties";

/// Upstream, `willReplaceOnChanges` only documents the provider's behavior. It counts only for inputs, because an output
/// can share an input's type.
const MARKS: [SchemaMark; 3] = [
    SchemaMark {
        name: "replaceOnChanges",
        sections: &[OUTPUTS, INPUTS],
        word: "immutable(\"replaceOnChanges\")",
    },
    SchemaMark {
        name: "willReplaceOnChanges",
        sections: &[INPUTS],
        word: "immutable(\"willReplaceOnChanges\")",
    },
    SchemaMark { name: "secret", sections: &[INPUTS, OUTPUTS], word: "secret" },
];

/// Adds a rule for each resource property that has one of the `MARKS`.
pub fn read(reader: &mut RuleFileReader) {
    let document = reader.document;
    let Some(resources) = map_member(document, document.root(), "resources") else {
        return reader.report(Code::RuleFileKey, "the schema has no resources".to_owned());
    };

    let mut missing_types = BTreeSet::new();
    for member in document.members(resources) {
        let r#type = document.text(member.key);
        report_unneeded_rules(reader, &r#type, member.value);
        add_marks(reader, &r#type, member.value, &mut missing_types);
    }

    for name in missing_types {
        let message =
            format!("skipping the properties of the type `{name}`, which the schema does not define");
        reader.report(Code::RuleFilePart, message);
    }
}

/// Adds the rules of one resource.
fn add_marks(
    reader: &mut RuleFileReader,
    r#type: &str,
    resource: NodeId,
    missing_types: &mut BTreeSet<String>,
) {
    let document = reader.document;
    let types = map_member(document, document.root(), "types");

    let mut is_truncated = false;
    for mark in MARKS {
        for section in mark.sections.iter().filter_map(|name| map_member(document, resource, name)) {
            let mut tree = Schema {
                document,
                types,
                mark,
                open: Vec::new(),
                missing_types,
                budget: MAX_PROPERTIES,
                is_truncated: false,
            };
            let properties = tree.properties(section, MAX_DEPTH);
            is_truncated |= tree.is_truncated;

            for path in replace_on_changes(&properties) {
                if Path::parse(&path, PathSyntax::Own).is_ok() {
                    reader.rules.add(r#type, &path, mark.word.to_owned());
                } else {
                    reader.report(Code::PathSyntax, format!("invalid path `{path}` in `{type}`"));
                }
            }
        }
    }

    if is_truncated {
        let message = format!("skipping recursive or deeply nested types in `{type}`");
        reader.report(Code::RuleFilePart, message);
    }
}

/// Input fields that need no rule: the SDK writes constants and defaults into the values.
const FILLED_BY_SDK: [&str; 2] = ["const", "default"];

fn report_unneeded_rules(reader: &mut RuleFileReader, r#type: &str, resource: NodeId) {
    let document = reader.document;
    let Some(inputs) = map_member(document, resource, INPUTS) else { return };
    for name in FILLED_BY_SDK {
        let has_field = |member: &Member| document.member(member.value, name).is_some();
        let count = document.members(inputs).filter(has_field).count();
        if count > 0 {
            let message = format!(
                "no rule is needed for `{name}` on {count} input{} of `{type}`: the SDK fills in the value \
                 before comparison",
                if count == 1 { "" } else { "s" }
            );
            reader.report(Code::RuleFilePart, message);
        }
    }
}

struct Schema<'d> {
    document: &'d Document,
    types: Option<NodeId>,
    mark: SchemaMark,
    /// The types being visited.
    open: Vec<String>,
    /// The names that references have, but `types` lacks.
    missing_types: &'d mut BTreeSet<String>,
    /// The remaining property budget.
    budget: u32,
    is_truncated: bool,
}

impl Schema<'_> {
    fn properties(&mut self, map: NodeId, depth: u32) -> Vec<SchemaProperty> {
        let document = self.document;
        let property = |member: Member| SchemaProperty {
            name: document.text(member.key),
            replaces: document.kind(member.value) == NodeKind::Map
                && document
                    .member(member.value, self.mark.name)
                    .is_some_and(|mark| document.kind(mark) == NodeKind::True),
            shape: self.shape(member.value, depth),
        };
        document.members(map).map(property).collect()
    }

    fn shape(&mut self, schema: NodeId, depth: u32) -> SchemaType {
        let document = self.document;
        if document.kind(schema) != NodeKind::Map {
            return SchemaType::Scalar;
        }
        let (Some(depth), Some(budget)) = (depth.checked_sub(1), self.budget.checked_sub(1)) else {
            self.is_truncated = true;
            return SchemaType::Scalar;
        };
        self.budget = budget;

        if let Some(items) = map_member(document, schema, "items") {
            return SchemaType::List(Box::new(self.shape(items, depth)));
        }
        if let Some(values) = map_member(document, schema, "additionalProperties") {
            return SchemaType::Map(Box::new(self.shape(values, depth)));
        }
        let reference = document.member(schema, "$ref").map(|reference| document.text(reference));
        let Some(name) = reference.as_deref().and_then(|reference| reference.strip_prefix("#/types/")) else {
            return SchemaType::Scalar;
        };
        self.named_type(&percent_decoded(name), depth)
    }

    fn named_type(&mut self, name: &str, depth: u32) -> SchemaType {
        if self.open.iter().any(|open| open == name) {
            self.is_truncated = true;
            return SchemaType::Scalar;
        }

        let Some(definition) = self.types.and_then(|types| map_member(self.document, types, name)) else {
            self.missing_types.insert(name.to_owned());
            return SchemaType::Scalar;
        };
        // An enum has no properties.
        let Some(properties) = map_member(self.document, definition, "properties") else {
            return SchemaType::Scalar;
        };

        self.open.push(name.to_owned());
        let properties = self.properties(properties, depth);
        self.open.pop();
        SchemaType::Object(properties)
    }
}

/// A reference is a URL, so it spells the type `acme:db/Disk:Disk` as `acme:db%2FDisk:Disk`. The names of types are ASCII.
fn percent_decoded(name: &str) -> String {
    let mut parts = name.split('%');
    let mut decoded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let escape =
            part.split_at_checked(2).and_then(|(hex, rest)| Some((u8::from_str_radix(hex, 16).ok()?, rest)));
        let (byte, rest) = escape.unwrap_or((b'%', part));
        decoded.push(char::from(byte));
        decoded.push_str(rest);
    }
    decoded
}
