//! Marks the updates that Pulumi could not check.
//!
//! If a provider's own settings are unknown during a preview, the engine skips its diff, plans an update, and warns. That update
//! can turn out to be a replacement.

use super::errors::NamedResources;
use super::urn;
use crate::model::ResourceChange;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The entry in `happens.reasons`.
const REASON: &str = "unchecked";

pub fn is_unchecked_warning(message: &str) -> bool {
    message.contains("provider for this resource has inputs that are not known")
}

/// The resources that the engine warned about.
#[derive(Default)]
pub struct UncheckedUpdates {
    /// As Pulumi's table names them.
    names: BTreeSet<String>,
    /// Whether a warning does not say which resource it is about.
    has_unnamed: bool,
}

impl UncheckedUpdates {
    /// `resource` is a type and a name.
    pub fn add(&mut self, resource: Option<(&str, &str)>) {
        match resource {
            Some((r#type, name)) => self.names.extend([urn::table_name(r#type, name)]),
            None => self.has_unnamed = true,
        }
    }

    /// Adds the resource of a JSON diagnostic, if it is that warning.
    pub fn add_diagnostic(&mut self, diagnostic: Cursor) {
        if !diagnostic.text_of("message").is_some_and(|message| is_unchecked_warning(&message)) {
            return;
        }

        let urn = diagnostic.text_of("urn").unwrap_or_default();
        let r#type = urn::type_in(&urn);
        self.add(urn::fields(&urn).map(|[.., name]| (r#type.as_str(), name)));
    }

    /// Marks the updates among the changes of a run, and returns the warning that names them. If a warning fits no resource, any
    /// update may be the one.
    pub fn mark(&self, changes: &mut [ResourceChange]) -> Option<Problem> {
        if self.names.is_empty() && !self.has_unnamed {
            return None;
        }

        let listed: BTreeSet<String> =
            changes.iter().map(|each| urn::table_name(&each.r#type, name_of(each))).collect();
        let marks_all = self.has_unnamed || !self.names.is_subset(&listed);

        let mut marked = NamedResources::default();
        for change in changes.iter_mut().filter(|change| change.stated_action() == Some(Action::Update)) {
            let is_named = self.names.contains(&urn::table_name(&change.r#type, name_of(change)));
            if is_named || (marks_all && !change.r#type.starts_with("pulumi:")) {
                marked.add(&change.r#type, name_of(change));
                change.has_unknown_effect = true;
                change.stated.iter_mut().for_each(|stated| stated.reasons.push(REASON.to_owned()));
            }
        }

        let message = format!(
            "Pulumi could not check an update{}, because its provider has unknown settings. It may be a replacement",
            marked.clause()
        );
        (!marked.is_empty()).then(|| Problem::new(Code::PreviewUnchecked, message, None))
    }
}

/// Without a URN, an address is a type and a name, with a number if those repeat.
fn name_of(change: &ResourceChange) -> &str {
    if let Some([.., name]) = urn::fields(&change.address) {
        return name;
    }

    let name = change.address.split_once("::").map_or("", |(_, name)| name);
    let numbered = name.strip_suffix(')').and_then(|name| name.rsplit_once(" ("));
    numbered.filter(|(_, number)| number.parse::<usize>().is_ok()).map_or(name, |(name, _)| name)
}
