//! Parses a template and validates its structure.

use crate::read::parsing;
use crate::read::tools::cloudformation::values::booleans::EqualBooleans;
use crate::read::tools::cloudformation::values::decimals::with_annotated_decimals;
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Document, Limits, ParseFailure};
use resource_diff::syntax::cursor::Cursor;
use std::cell::OnceCell;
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

pub struct Template {
    document: Document,
    /// Whether this is the output of `aws cloudformation get-template`.
    pub is_response: bool,
    is_ascii: OnceCell<bool>,
}

impl Template {
    fn new(document: Document, is_response: bool) -> Template {
        Template { document, is_response, is_ascii: OnceCell::new() }
    }

    /// Reads JSON, YAML or the output of `aws cloudformation get-template`. `{}` stands for a stack that does not exist.
    ///
    /// # Errors
    /// The first syntax error, or the first part that a template cannot have.
    pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Template, ParseFailure> {
        let document = parsing::read(bytes, limits)?;
        let is_response = Cursor::root(&document).has("TemplateBody");
        let mut template = Template::new(document, is_response);
        if let Some(body) = template.root().text() {
            template = Template::new(parsing::read(body.into_bytes(), limits)?, true);
        }
        match template.problem() {
            Some(problem) => Err(ParseFailure::new(template.document.source().clone(), problem)),
            None => Ok(template),
        }
    }

    /// See [`parsing::disambiguate`] and [`with_annotated_decimals`].
    pub fn disambiguate(templates: &[Template; 2], limits: Limits) -> [Option<Template>; 2] {
        let booleans = EqualBooleans::new(templates.each_ref().map(Template::root));
        let documents = templates.each_ref().map(|template| &template.document);
        let typed = parsing::disambiguate(documents, &|scalar| booleans.json_of(scalar), limits);
        let annotated =
            with_annotated_decimals([0, 1].map(|side| typed[side].as_ref().unwrap_or(documents[side])));

        let mut reread = typed.map(|side| side.map(|document| Template::new(document, false)));
        for (side, json) in reread.iter_mut().zip(annotated) {
            if let Some(json) = json {
                *side = Template::from_json(json, Limits { bytes: u32::MAX, ..limits });
            }
        }
        reread
    }

    /// Reads a rewritten copy of a template that is valid already.
    pub fn from_json(text: String, limits: Limits) -> Option<Template> {
        Some(Template::new(json::read(text.into(), limits).ok()?, false))
    }

    /// `get-template` replaces every other character, so only such a template can have lost some.
    pub fn is_ascii(&self) -> bool {
        *self.is_ascii.get_or_init(|| is_ascii(self.root().json()))
    }

    pub fn root(&self) -> Cursor<'_> {
        let root = Cursor::root(&self.document);
        root.get("TemplateBody").unwrap_or(root)
    }

    fn problem(&self) -> Option<Problem> {
        let root = self.root();
        // The CDK omits `Resources` from an empty stack, so accept that if all keys are template sections.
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

fn is_ascii(json: &str) -> bool {
    let is_wide = |rest: &str| {
        rest.get(..4).is_some_and(|code| u16::from_str_radix(code, 16).is_ok_and(|code| code > 0x7f))
    };
    json.is_ascii() && !json.split("\\u").skip(1).any(is_wide)
}
