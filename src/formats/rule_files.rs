//! Converts other tools' rule files to a rule set, and reports entries that cannot be converted.
//!
//! JSON has no type information, so struct fields and map keys are treated alike. Lists are positional unless
//! `keyed`, and properties are readable unless `write-only`.

use crate::input::rule_builder::{RuleFileReader, RuleSetBuilder};
use crate::syntax;
use crate::tools::{databricks, pulumi, terraform};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, ParseFailure, Source};

/// What a rule file is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleFileFormat {
    /// `resources.yml` of Databricks' direct engine, or the rules of one resource of it.
    Databricks,
    PulumiSchema,
    TerraformSchema,
}

impl RuleFileFormat {
    /// The names in the programming interface.
    const NAMES: [(&'static str, RuleFileFormat); 3] = [
        ("databricks-resources", RuleFileFormat::Databricks),
        ("pulumi-schema", RuleFileFormat::PulumiSchema),
        ("terraform-schema", RuleFileFormat::TerraformSchema),
    ];

    /// The kind of this name.
    pub fn named(name: &str) -> Option<RuleFileFormat> {
        Self::NAMES.iter().find(|(known, _)| *known == name).map(|(_, file)| *file)
    }
}

/// A rule file that was read, to say where in it something is wrong.
pub struct ReadFile {
    pub source: Source,
    /// What is to be said of it.
    pub problems: Vec<Problem>,
}

/// Reads rule files as one: what the first one says comes before what the others say, as rules by hand come before generated
/// ones. Gives the text of a rule set, and for each file what it says that no rule does.
pub fn read_rules(texts: Vec<Vec<u8>>, file: Option<RuleFileFormat>) -> (String, Vec<ReadFile>) {
    let mut rules = RuleSetBuilder::default();
    let mut read = Vec::new();
    for (index, text) in texts.into_iter().enumerate() {
        let is_generated = index > 0;
        match syntax::read(text, Limits::default()) {
            Ok(document) => {
                let source = document.source().clone();
                let text = source.original().unwrap_or(&source).text();
                let mut problems = Vec::new();
                let mut reader = RuleFileReader {
                    document: &document,
                    is_generated,
                    rules: &mut rules,
                    problems: &mut problems,
                };
                match file.or_else(|| kind(&document)) {
                    Some(RuleFileFormat::Databricks) => databricks::rule_file::read(&mut reader, text),
                    Some(RuleFileFormat::PulumiSchema) => pulumi::rule_file::read(&mut reader),
                    Some(RuleFileFormat::TerraformSchema) => terraform::rule_file::read(&mut reader),
                    None => reader.report(
                        Code::RuleFileUnknown,
                        "unrecognized rule file; expected a Databricks resources.yml, a Pulumi package \
                         schema, or the output of `terraform providers schema -json`"
                            .to_owned(),
                    ),
                }
                read.push(ReadFile { source, problems });
            }
            Err(ParseFailure { source, problem, .. }) => {
                read.push(ReadFile { source, problems: vec![problem] });
            }
        }
    }
    (rules.written(), read)
}

/// What a document is, by its shape.
fn kind(document: &Document) -> Option<RuleFileFormat> {
    let has = |name| document.member(document.root(), name).is_some();
    if has("provider_schemas") {
        Some(RuleFileFormat::TerraformSchema)
    } else if has("resources") && (has("name") || has("provider")) {
        Some(RuleFileFormat::PulumiSchema)
    } else if has("resources") || databricks::rule_file::CATEGORIES.iter().any(|(name, _)| has(name)) {
        Some(RuleFileFormat::Databricks)
    } else {
        None
    }
}
