//! Gives unquoted YAML scalars the types that a known tool reads them as.
//!
//! `mode: 0644` is converted to `{"mode":"0644"}`, and its spelling is recorded. For Kubernetes, it then
//! becomes `{"mode":420}`. Without a known tool, it can be annotated: `{"mode":"0644 (unquoted)"}`.

use crate::schema::diagnostics::{after_edit, first_of};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Limits, Origin, Source, push_quoted};
use json_diff::pulumi_value;
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::{Annotations, JsonWriter, UNQUOTED};

/// Returns the JSON of an unquoted scalar, or `None` if its type stays ambiguous.
pub type ScalarTypes<'t> = &'t dyn Fn(Cursor) -> Option<String>;

/// The scalars of a document whose type depends on the YAML parser.
pub struct UnquotedScalars<'d> {
    document: &'d Document,
    /// In document order, each with its JSON if it has a type.
    scalars: Vec<(Cursor<'d>, Option<String>)>,
}

impl<'d> UnquotedScalars<'d> {
    pub fn new(document: &'d Document, types: ScalarTypes) -> UnquotedScalars<'d> {
        let mut scalars = Vec::new();
        if document.source().has_spellings() {
            let values = document.descendants(document.root()).map(|node| Cursor::at(document, node));
            for scalar in values.filter(|value| value.spelling().is_some() && value.str().is_some()) {
                scalars.push((scalar, types(scalar)));
            }
        }

        scalars.order_by_key(|(scalar, _)| scalar.span().start);
        UnquotedScalars { document, scalars }
    }

    /// The document with the types. `None` if no scalar has one.
    pub fn typed(&self, limits: Limits) -> Option<Document> {
        if self.scalars.iter().all(|(_, json)| json.is_none()) {
            return None;
        }
        self.rewritten(Annotations::Drop, limits)
    }

    /// The document with the types, and an annotation on each other scalar. `None` if there is no other.
    pub fn annotated(&self, limits: Limits) -> Option<Document> {
        if self.scalars.iter().all(|(_, json)| json.is_some()) {
            return None;
        }
        self.rewritten(Annotations::Keep, limits)
    }

    fn rewritten(&self, annotations: Annotations, limits: Limits) -> Option<Document> {
        let JsonWriter { json, offsets, warnings, .. } = self.write(annotations)?;

        // Drop the problems that would be reported twice: the writer warns about ambiguous values again, and
        // the parser finds duplicate keys again.
        let is_kept = |problem: &&Problem| !matches!(problem.code, Code::YamlAmbiguous | Code::DuplicateKey);
        let kept = self.document.problems().iter().filter(is_kept);
        let mut problems: Vec<Problem> = kept.map(|problem| after_edit(problem, &offsets)).collect();
        problems.extend(first_of(warnings.into_iter(), "values are affected."));

        let source = Source::from(json);
        source.set_origin(Some(Origin::edited(self.document.source().clone(), offsets)));
        Some(pulumi_value::read_part(&source, source.whole(), limits).ok()?.with_problems(problems))
    }

    fn write(&self, annotations: Annotations) -> Option<JsonWriter> {
        let text = self.document.source().text();
        let suffix = if annotations == Annotations::Keep { UNQUOTED } else { "" };

        let mut writer = JsonWriter::default();
        let mut copied = 0;
        for (scalar, json) in &self.scalars {
            writer.json.push_str(text.get(copied..scalar.range().start)?);
            copied = scalar.range().end;

            if let Some(json) = json {
                writer.json.push_str(json);
            } else {
                let start = writer.json.len();
                push_quoted(&mut writer.json, &(scalar.text()? + suffix));
                writer.warn_of_ambiguity(start);
            }
            writer.mark(copied);
        }
        writer.json.push_str(&text[copied..]);
        Some(writer)
    }
}
