//! Reports a failed run. It names the resources, but never quotes a provider's message, which can hold a secret.

use super::stacks::STACK;
use super::urn;
use crate::model::ResourceChange;
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::Action;
use indexmap::IndexSet;
use json_diff::diagnostic::{Code, Problem, Span};
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

const MAX_NAMED: usize = 5;

pub fn is_error(diagnostic: Cursor) -> bool {
    diagnostic.text_of("severity").as_deref() == Some("error")
}

/// Whether a message, or one of its lines, is the engine's refusal to delete or replace a protected resource.
pub fn is_protection_error(message: &str) -> bool {
    message.contains("marked for protection") || message.contains("because it is protected")
}

/// The first URN in double quotes.
pub fn quoted_urn(message: &str) -> Option<&str> {
    let start = message.find("\"urn:pulumi:")? + 1;
    message[start..].split_once('"').map(|(urn, _)| urn)
}

/// Reports that the engine has stopped at protected resources, if it has.
pub fn protection_problem(protected: &NamedResources, span: Option<Span>) -> Option<Problem> {
    let message =
        format!("Pulumi stopped, because `protect` prevents a deletion or replacement{}", protected.clause());
    let note = "Undo the change, or turn `protect` off in an update of its own.";
    (!protected.is_empty()).then(|| Problem::new(Code::PlanIncomplete, message, span).with_note(note))
}

/// Stops counting `protect` as a safeguard, for a run that shows no refusal. That run may have had
/// `--ignore-protect`. Text also prints a lock if the option is new, which is too late.
pub fn distrust_protection(changes: &mut [ResourceChange]) {
    for change in changes {
        let is_destroyed = matches!(change.stated_action(), Some(Action::Delete | Action::Replace));
        if is_destroyed && change.settings.contains_key("protect") {
            Rc::make_mut(&mut change.settings).remove("protect");
            // Do not flag an object left over from an earlier replacement: the engine never
            // checks its `protect`.
            change.pulumi.has_unconfirmed_protection = change.deposed.is_none();
        }
    }
}

/// The resources that a message is about, as Pulumi's table names them.
#[derive(Default)]
pub struct NamedResources(IndexSet<String>);

impl NamedResources {
    /// The stack repeats every failure.
    pub fn add(&mut self, r#type: &str, name: &str) {
        if r#type != STACK {
            self.0.insert(urn::table_name(r#type, name));
        }
    }

    pub fn add_urn(&mut self, urn: &str) {
        if let Some([.., name]) = urn::fields(urn) {
            self.add(&urn::type_in(urn), name);
        }
    }

    pub fn contains(&self, r#type: &str, name: &str) -> bool {
        !self.is_empty() && self.0.contains(&urn::table_name(r#type, name))
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// For example " in `aws:sqs:Queue jobs`". Empty if no resource is known.
    pub fn clause(&self) -> String {
        let names: Vec<String> = self.0.iter().take(MAX_NAMED).map(|name| format!("`{name}`")).collect();
        match self.0.len() - names.len() {
            _ if names.is_empty() => String::new(),
            0 => format!(" in {}", names.join(", ")),
            others => format!(" in {} and {others} more", names.join(", ")),
        }
    }
}

/// The errors in a digest or an event stream.
#[derive(Default)]
pub struct RunErrors {
    count: usize,
    resources: NamedResources,
    protected: NamedResources,
}

impl RunErrors {
    /// `error` is a diagnostic or a failed step, either of which may have a URN.
    pub fn add(&mut self, error: Cursor) {
        self.count += 1;

        let urn = error.text_of("urn").unwrap_or_default();
        self.resources.add_urn(&urn);
        if let Some(message) = error.text_of("message").filter(|message| is_protection_error(message)) {
            self.protected.add_urn(quoted_urn(&message).unwrap_or(&urn));
        }
    }

    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Whether the engine stopped at a protected resource.
    pub fn has_refusal(&self) -> bool {
        !self.protected.is_empty()
    }

    pub fn report(&self, builder: &mut PlanBuilder) {
        let errors = match self.count {
            0 => return,
            1 => "an error".to_owned(),
            count => format!("{count} errors"),
        };
        let message =
            format!("the run reported {errors}{}, so changes may be missing", self.resources.clause());
        builder.report(Code::PlanIncomplete, message, None);
        builder.problems.extend(protection_problem(&self.protected, None));
    }
}
