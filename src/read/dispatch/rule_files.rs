//! Converts other tools' rule files to a rule set, and reports entries that cannot be converted.
//!
//! JSON has no type information, so struct fields and map keys are treated alike. Lists are positional unless
//! `keyed`, and properties are readable unless `write-only`.

use crate::read::parsing;
use crate::read::tools::common::rule_builder::{RuleFileReader, RuleSetBuilder};
use crate::read::tools::{databricks, pulumi, terraform};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, NodeKind, ParseFailure, Source};
use resource_diff::syntax::cursor::Cursor;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleFileFormat {
    /// A rule file of Databricks' direct engine, for one resource type or for all.
    Databricks,
    PulumiSchema,
    TerraformSchema,
}

impl RuleFileFormat {
    /// The format names in the public API.
    const NAMES: [(&'static str, RuleFileFormat); 3] = [
        ("databricks-resources", RuleFileFormat::Databricks),
        ("pulumi-schema", RuleFileFormat::PulumiSchema),
        ("terraform-schema", RuleFileFormat::TerraformSchema),
    ];

    /// Looks up a format by name.
    pub fn named(name: &str) -> Option<RuleFileFormat> {
        Self::NAMES.iter().find(|(known, _)| *known == name).map(|(_, file)| *file)
    }
}

/// A rule file's source, kept to locate its problems.
pub struct ReadFile {
    pub source: Source,
    pub problems: Vec<Problem>,
}

/// Merges rule files. The first takes precedence, as handwritten rules do over generated ones. Returns the rule set as
/// JSON, and each file's problems, such as entries that cannot be converted.
pub fn read_rules(texts: Vec<Vec<u8>>, file: Option<RuleFileFormat>) -> (String, Vec<ReadFile>) {
    let mut rules = RuleSetBuilder::default();
    let mut files = Vec::new();
    for (index, text) in texts.into_iter().enumerate() {
        let is_generated = index > 0;
        files.push(match parsing::read(text, Limits::default()) {
            Ok(document) => add_rules(&mut rules, &document, file, is_generated),
            Err(ParseFailure { source, problem, .. }) => ReadFile { source, problems: vec![problem] },
        });
    }
    (rules.written(), files)
}

fn add_rules(
    rules: &mut RuleSetBuilder,
    document: &Document,
    format: Option<RuleFileFormat>,
    is_generated: bool,
) -> ReadFile {
    let source = document.source().clone();
    let text = source.original().unwrap_or(&source).text();
    let mut problems = Vec::new();
    let mut reader = RuleFileReader { document, is_generated, rules, problems: &mut problems };

    match format.or_else(|| detect_format(document)) {
        Some(RuleFileFormat::Databricks) => databricks::rule_file::read(&mut reader, text),
        Some(RuleFileFormat::PulumiSchema) => pulumi::rule_file::read(&mut reader),
        Some(RuleFileFormat::TerraformSchema) => terraform::rule_file::read(&mut reader),
        None => {
            let message = "unrecognized rule file; expected a Databricks rule file, a Pulumi package \
                           schema, or the output of `terraform providers schema -json`";
            reader.report(Code::RuleFileUnknown, message.to_owned());
        }
    }
    ReadFile { source, problems }
}

/// Detects the format by shape.
fn detect_format(document: &Document) -> Option<RuleFileFormat> {
    let root = Cursor::root(document);
    let has_section = |name| root.has(name) && root.get(name).is_none_or(is_section);
    let has_category =
        |rules: Cursor| databricks::rule_file::CATEGORIES.iter().any(|(name, _)| rules.has(name));

    // The user's own rules can nest too, as in `"resources": {"limits": {"cpu": "mutable"}}`.
    let has_resources = |is_entry: &dyn Fn(&str, Cursor) -> bool| {
        let mut entries =
            root.members_of("resources").filter(|(_, entry)| entry.members().next().is_some()).peekable();
        has_section("resources")
            && (entries.peek().is_none() || entries.any(|(key, entry)| is_entry(&key, entry)))
    };

    if has_section("provider_schemas") {
        Some(RuleFileFormat::TerraformSchema)
    } else if has_resources(&is_pulumi_resource) && (root.has("name") || root.has("provider")) {
        Some(RuleFileFormat::PulumiSchema)
    } else if has_resources(&|_, rules| has_category(rules)) || has_category(root) {
        Some(RuleFileFormat::Databricks)
    } else {
        None
    }
}

fn is_pulumi_resource(token: &str, entry: Cursor) -> bool {
    let has_properties = |section| entry.get(section).is_some_and(is_section);
    token.contains(':') || has_properties("properties") || has_properties("inputProperties")
}

/// Whether a value maps names to objects, or is empty. The user's own rules have keywords there, as in
/// `"resources": "mutable"` or `"resources": {"limits": "mutable"}`.
fn is_section(value: Cursor) -> bool {
    let has_object = value.members().any(|(_, member)| member.is_map());
    let is_empty = value.is_map() && value.members().all(|(_, member)| member.kind() == NodeKind::Null);
    has_object || is_empty
}
