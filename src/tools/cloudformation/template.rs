//! Parses a template and validates its structure.

use crate::input::cursor::Cursor;
use crate::syntax;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, ParseFailure};
use std::collections::BTreeSet;

const SECTIONS: [&str; 9] = [
    "AWSTemplateFormatVersion",
    "Conditions",
    "Description",
    "Mappings",
    "Metadata",
    "Outputs",
    "Parameters",
    "Rules",
    "Transform",
];

pub struct Template(Document);

impl Template {
    /// Reads JSON, YAML or the output of `aws cloudformation get-template`. `{}` stands for a stack that does not exist.
    ///
    /// # Errors
    /// The first syntax error, or the first part that a template cannot have.
    pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Template, ParseFailure> {
        let mut template = Template(syntax::read(bytes, limits)?);
        if let Some(body) = template.root().text() {
            template = Template(syntax::read(body.into_bytes(), limits)?);
        }
        match template.problem() {
            Some(problem) => Err(ParseFailure::new(template.0.source().clone(), problem)),
            None => Ok(template),
        }
    }

    /// See [`syntax::annotate_conflicts`].
    pub fn annotate_conflicts(templates: &[Template; 2], limits: Limits) -> [Option<Template>; 2] {
        syntax::annotate_conflicts([&templates[0].0, &templates[1].0], limits).map(|side| side.map(Template))
    }

    pub fn root(&self) -> Cursor<'_> {
        let root = Cursor::root(&self.0);
        root.get("TemplateBody").unwrap_or(root)
    }

    fn problem(&self) -> Option<Problem> {
        let root = self.root();
        // The CDK omits `Resources` from an empty stack.
        let is_empty_stack =
            || root.is_map() && root.members().all(|(key, _)| SECTIONS.contains(&key.as_str()));
        if !root.get("Resources").map_or_else(is_empty_stack, Cursor::is_map) {
            let message = "not a CloudFormation template: expected an object with a `Resources` object";
            return Some(Problem::new(Code::PlanUnknown, message, root.span_of("Resources")));
        }
        if let Some(problem) = duplicate(root).or_else(|| duplicate(root.get("Resources")?)) {
            return Some(problem);
        }
        let is_valid = |resource: Cursor| {
            resource.text_of("Type").is_some() && resource.get("Properties").is_none_or(Cursor::is_map)
        };
        let (id, resource) = entries(root, "Resources").find(|(_, resource)| !is_valid(*resource))?;
        let message = format!("invalid resource `{id}`: `Type` must be a string, and `Properties` an object");
        Some(Problem::new(Code::PlanEntry, message, resource.span()))
    }
}

/// The entries of a section, without macros such as `Fn::Transform` and `Fn::ForEach`.
pub fn entries<'t>(
    template: Cursor<'t>,
    section: &str,
) -> impl Iterator<Item = (String, Cursor<'t>)> + use<'t> {
    template.members_of(section).filter(|(key, _)| !key.starts_with("Fn::"))
}

fn duplicate(map: Cursor) -> Option<Problem> {
    let mut seen = BTreeSet::new();
    let (key, value) = map.members().find(|(key, _)| !seen.insert(key.clone()))?;
    Some(Problem::new(Code::PlanEntry, format!("`{key}` is declared twice"), value.span()))
}
