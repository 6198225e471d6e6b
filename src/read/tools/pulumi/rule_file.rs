//! Derives replacement and secret rules from a Pulumi package schema (upstream: `pkg/codegen/schema`).

use super::replace_paths::{SchemaProperty, SchemaType, replace_on_changes};
use crate::read::tools::common::rule_builder::{RuleFileReader, map_member};
use json_diff::diagnostic::Code;
use json_diff::json::{Document, Member, NodeId, NodeKind};
use json_diff::path::{Path, PathSyntax};

/// The maximum type nesting depth.
const MAX_DEPTH: u32 = 50;

/// The limit on properties visited per resource, as type references can grow exponentially.
const MAX_PROPERTIES: u32 = 20_000;

/// A schema property flag.
#[derive(Clone, Copy)]
struct SchemaMark {
    /// The flag's key.
    name: &'static str,
    /// The section with those properties.
    section: &'static str,
    word: &'static str,
}

/// Upstream, `willReplaceOnChanges` only documents the provider's behavior.
const MARKS: [SchemaMark; 3] = [
    SchemaMark { name: "replaceOnChanges", section: "properties", word: "immutable(\"replaceOnChanges\")" },
    SchemaMark {
        name: "willReplaceOnChanges",
        section: "inputProperties",
        word: "immutable(\"willReplaceOnChanges\")",
    },
    SchemaMark { name: "secret", section: "inputProperties", word: "secret" },
];

/// Adds a rule for each resource property that has one of the `MARKS`.
pub fn read(reader: &mut RuleFileReader) {
    let document = reader.document;
    let Some(resources) = map_member(document, document.root(), "resources") else {
        return reader.report(Code::RuleFileKey, "the schema has no resources".to_owned());
    };

    let types = map_member(document, document.root(), "types");
    for member in document.members(resources) {
        let r#type = document.text(member.key);
        report_unneeded_rules(reader, &r#type, member.value);

        let mut is_truncated = false;
        for mark in MARKS {
            let Some(properties) = map_member(document, member.value, mark.section) else { continue };
            let mut tree = Schema {
                document,
                types,
                mark,
                open: Vec::new(),
                budget: MAX_PROPERTIES,
                is_truncated: false,
            };
            let properties = tree.properties(properties, MAX_DEPTH);
            is_truncated |= tree.is_truncated;
            for path in replace_on_changes(&properties) {
                if Path::parse(&path, PathSyntax::Own).is_ok() {
                    reader.rules.add(&r#type, &path, mark.word.to_owned());
                } else {
                    reader.report(Code::PathSyntax, format!("invalid path `{path}` in `{type}`"));
                }
            }
        }

        if is_truncated {
            let message = format!("skipping recursive or deeply nested types in `{type}`");
            reader.report(Code::RuleFilePart, message);
        }
    }
}

/// Input fields that need no rule: the SDK writes constants and defaults into the values.
const FILLED_BY_SDK: [&str; 2] = ["const", "default"];

fn report_unneeded_rules(reader: &mut RuleFileReader, r#type: &str, resource: NodeId) {
    let document = reader.document;
    let Some(inputs) = map_member(document, resource, "inputProperties") else { return };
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
        self.named_type(name, depth)
    }

    fn named_type(&mut self, name: &str, depth: u32) -> SchemaType {
        if self.open.iter().any(|open| open == name) {
            self.is_truncated = true;
            return SchemaType::Scalar;
        }

        let definition = self.types.and_then(|types| map_member(self.document, types, name));
        let Some(properties) = definition.and_then(|node| map_member(self.document, node, "properties"))
        else {
            return SchemaType::Scalar;
        };

        self.open.push(name.to_owned());
        let properties = self.properties(properties, depth);
        self.open.pop();
        SchemaType::Object(properties)
    }
}
