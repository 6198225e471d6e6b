//! Derives rules for sets, sensitive values and computed attributes from `terraform providers schema -json`.

use crate::read::tools::common::rule_builder::{RuleFileReader, map_member};
use json_diff::diagnostic::Code;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};

/// The maximum block nesting depth.
const MAX_DEPTH: u32 = 50;

pub fn read(reader: &mut RuleFileReader) {
    let document = reader.document;
    let Some(providers) = map_member(document, document.root(), "provider_schemas") else {
        return reader.report(Code::RuleFileKey, "the schema has no provider_schemas".to_owned());
    };
    for provider in document.members(providers) {
        let Some(resources) = map_member(document, provider.value, "resource_schemas") else { continue };
        for resource in document.members(resources) {
            if let Some(block) = map_member(document, resource.value, "block") {
                self::block(reader, &document.text(resource.key), &Path::default(), block, MAX_DEPTH);
            }
        }
    }
}

fn is_true(document: &Document, node: NodeId, name: &str) -> bool {
    document.member(node, name).is_some_and(|flag| document.kind(flag) == NodeKind::True)
}

fn child_path(path: &Path, key: &str, inside: Option<Step>) -> Path {
    Path(path.0.iter().cloned().chain([Step::Key(key.to_owned())]).chain(inside).collect())
}

/// Adds the rules for the attributes and nested blocks of a schema block. `depth` is the number of levels
/// that remain.
fn block(reader: &mut RuleFileReader, r#type: &str, parent: &Path, block: NodeId, depth: u32) {
    let document = reader.document;
    let Some(depth) = depth.checked_sub(1) else {
        let message = format!("skipping blocks nested more than {MAX_DEPTH} levels deep in `{type}`");
        return reader.report(Code::RuleFilePart, message);
    };

    let attributes = map_member(document, block, "attributes");
    for member in attributes.into_iter().flat_map(|attributes| document.members(attributes)) {
        let name = document.text(member.key);
        let attribute = member.value;
        if document.kind(attribute) != NodeKind::Map {
            continue;
        }

        let path = child_path(parent, &name, None).to_string();
        let is_set = document.member(attribute, "type").is_some_and(|node| is_set_type(document, node));
        let words = [
            (is_set, "set"),
            (is_true(document, attribute, "computed"), "computed"),
            (is_true(document, attribute, "sensitive"), "secret"),
            (is_true(document, attribute, "write_only"), "write-only"),
        ];
        for (_, word) in words.iter().filter(|(holds, _)| *holds) {
            reader.rules.add(r#type, &path, (*word).to_owned());
        }

        if let Some(nested) = map_member(document, attribute, "nested_type") {
            self::nested(reader, r#type, parent, &name, nested, nested, depth);
        }
    }

    let blocks = map_member(document, block, "block_types");
    for member in blocks.into_iter().flat_map(|blocks| document.members(blocks)) {
        if let Some(inner) = map_member(document, member.value, "block") {
            self::nested(reader, r#type, parent, &document.text(member.key), member.value, inner, depth);
        }
    }
}

/// Reads blocks according to their nesting mode.
fn nested(
    reader: &mut RuleFileReader,
    r#type: &str,
    parent: &Path,
    name: &str,
    outer: NodeId,
    inner: NodeId,
    depth: u32,
) {
    let document = reader.document;
    let mode = document.member(outer, "nesting_mode").or_else(|| document.member(outer, "nesting"));
    let mode = mode.map_or_default(|mode| document.text(mode));
    let inside = match mode.as_str() {
        "list" | "set" => Some(Step::AnyElement),
        "map" => Some(Step::Any),
        _ => None,
    };
    if mode == "set" {
        reader.rules.add(r#type, &child_path(parent, name, None).to_string(), "set".to_owned());
    }
    block(reader, r#type, &child_path(parent, name, inside), inner, depth);
}

/// `["set", ...]`
fn is_set_type(document: &Document, node: NodeId) -> bool {
    document.kind(node) == NodeKind::List
        && document
            .elements(node)
            .next()
            .is_some_and(|first| document.kind(first) == NodeKind::String && document.is(first, "set"))
}
