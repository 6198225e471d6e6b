//! Parses a [`DiffResponse`] from JSON with SDK or wire field names.

use super::diff_outcome::{DiffChanges, DiffResult};
use crate::schema::{DiffKind, PropertyDiff};
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{Document, NodeId, NodeKind};

/// A `Diff` response (upstream: `plugin.DiffResult`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiffResponse {
    /// The response as the engine interprets it.
    pub result: DiffResult,
    /// The top-level inputs that force replacement.
    pub replaces: Vec<PropertyName>,
    /// The top-level outputs that an update leaves unchanged.
    pub stables: Vec<PropertyName>,
}

/// A name with its position in the response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PropertyName {
    pub text: String,
    pub span: Span,
}

impl DiffResponse {
    /// Parses a response and reports its invalid parts.
    pub fn read(document: &Document) -> (DiffResponse, Vec<Problem>) {
        let mut reader = ResponseReader { document, problems: Vec::new() };
        let root = document.root();
        if document.kind(root) != NodeKind::Map {
            reader.expected("the Diff response", "an object", root);
            return (DiffResponse::default(), reader.problems);
        }

        let mut response = DiffResponse::default();
        let mut result = DiffResult::default();
        let has_changes = document.member(root, "changes").is_some();
        let mut has_detailed_diff = None;
        for member in document.members(root) {
            let key = document.text(member.key);
            let name = key.as_str();
            let value = member.value;
            match name {
                "changes" => result.changes = reader.changes(value),
                "replaces" => response.replaces = reader.names(name, value),
                "stables" => response.stables = reader.names(name, value),
                "diffs" => result.changed_keys = texts(&reader.names(name, value)),
                "deleteBeforeReplace" | "delete_before_replace" => {
                    result.delete_before_replace = reader.flag(name, value).unwrap_or_default();
                }
                "hasDetailedDiff" => has_detailed_diff = reader.flag(name, value),
                "detailedDiff" => result.detailed = reader.detailed(value),
                // Accept a verdict as input: it is a Diff response with these extra fields, which
                // the engine ignores.
                "action" | "atLeast" | "certainty" | "reasons" | "changesId" if has_changes => {}
                _ => {
                    let message = format!(
                        "unknown Diff response field `{name}`; expected changes, replaces, stables, \
                         deleteBeforeReplace, diffs or detailedDiff"
                    );
                    reader.problem(message, member.key);
                }
            }
        }

        // Like the engine, drop `detailedDiff` if `hasDetailedDiff` is false. The wire format, in which
        // `changes` is a string, omits a false flag, so there a missing flag counts as false.
        let is_wire = document
            .member(root, "changes")
            .is_some_and(|changes| document.kind(changes) == NodeKind::String);
        if has_detailed_diff == Some(false) || (is_wire && has_detailed_diff.is_none()) {
            result.detailed = None;
        }

        result.replace_keys = texts(&response.replaces);
        (DiffResponse { result, ..response }, reader.problems)
    }
}

fn texts(names: &[PropertyName]) -> Vec<String> {
    names.iter().map(|name| name.text.clone()).collect()
}

/// Wire enum names.
const CHANGES: [(&str, DiffChanges); 3] = [
    ("DIFF_UNKNOWN", DiffChanges::Unknown),
    ("DIFF_NONE", DiffChanges::None),
    ("DIFF_SOME", DiffChanges::Some),
];

struct ResponseReader<'d> {
    document: &'d Document,
    problems: Vec<Problem>,
}

impl ResponseReader<'_> {
    fn problem(&mut self, message: String, node: NodeId) {
        self.problems.push(Problem::new(Code::AnswerShape, message, self.document.span(node)));
    }

    fn expected(&mut self, what: &str, expected: &str, node: NodeId) {
        self.problem(
            format!("{what} must be {expected}; it is ignored, so the verdict may be incomplete"),
            node,
        );
    }

    fn changes(&mut self, value: NodeId) -> DiffChanges {
        let document = self.document;
        match document.kind(value) {
            NodeKind::True => return DiffChanges::Some,
            NodeKind::False => return DiffChanges::None,
            NodeKind::Null => return DiffChanges::Unknown,
            _ => {}
        }
        let word = CHANGES.iter().find(|(word, _)| document.is(value, word));
        if word.is_none() {
            self.expected("changes", "true, false, null, DIFF_SOME, DIFF_NONE or DIFF_UNKNOWN", value);
        }
        word.map_or(DiffChanges::Unknown, |(_, changes)| *changes)
    }

    fn flag(&mut self, name: &str, value: NodeId) -> Option<bool> {
        match self.document.kind(value) {
            NodeKind::True => Some(true),
            NodeKind::False => Some(false),
            NodeKind::Null => None,
            _ => {
                self.expected(name, "true or false", value);
                None
            }
        }
    }

    fn names(&mut self, name: &str, value: NodeId) -> Vec<PropertyName> {
        let document = self.document;
        let elements: Vec<_> = document.elements(value).collect();
        let are_texts = elements.iter().all(|element| document.kind(*element) == NodeKind::String);
        match document.kind(value) {
            NodeKind::Null => Vec::new(),
            NodeKind::List if are_texts => {
                let name = |node| PropertyName { text: document.text(node), span: document.span(node) };
                elements.into_iter().map(name).collect()
            }
            _ => {
                self.expected(name, "a list of property names", value);
                Vec::new()
            }
        }
    }

    /// `{path: {kind, inputDiff}}`, or a verdict's `[{path, kind, inputDiff}]`. The wire format omits zero values.
    fn detailed(&mut self, value: NodeId) -> Option<Vec<PropertyDiff>> {
        let document = self.document;
        let path_of =
            |entry| document.member(entry, "path").filter(|path| document.kind(*path) == NodeKind::String);
        let by_path: Option<Vec<(NodeId, NodeId)>> = match document.kind(value) {
            NodeKind::Null => return None,
            NodeKind::List if document.len(value) == 0 => return None,
            NodeKind::List => document.elements(value).map(|entry| Some((path_of(entry)?, entry))).collect(),
            NodeKind::Map => Some(document.members(value).map(|member| (member.key, member.value)).collect()),
            _ => None,
        };
        let Some(by_path) = by_path else {
            self.expected("detailedDiff", "an object that maps paths to diff kinds", value);
            return None;
        };

        let mut entries = Vec::new();
        for (path, entry) in by_path {
            if document.kind(entry) != NodeKind::Map {
                self.expected("a detailedDiff entry", "an object with kind and inputDiff", entry);
                continue;
            }

            let field = |name| document.member(entry, name);
            let kind = field("kind").or_else(|| field("diffKind"));
            let input_diff = field("inputDiff").and_then(|node| self.flag("inputDiff", node));
            entries.push(PropertyDiff {
                path: document.text(path),
                kind: kind.map_or(DiffKind::Add, |node| self.kind(node)),
                input_diff: input_diff.unwrap_or_default(),
            });
        }
        Some(entries)
    }

    /// Parses a case-insensitive name or a number. The engine treats unknown kinds as updates.
    fn kind(&mut self, value: NodeId) -> DiffKind {
        let written = self.document.raw(value).trim_matches('"').to_ascii_lowercase().replace('_', "-");
        let known = DiffKind::ALL.iter().find(|kind| kind.as_str() == written);
        let known = known.or_else(|| DiffKind::ALL.get(written.parse::<usize>().ok()?));
        if known.is_none() {
            self.problem("unknown diff kind; treating it as an update, as the engine does".to_owned(), value);
        }
        known.copied().unwrap_or(DiffKind::Update)
    }
}
