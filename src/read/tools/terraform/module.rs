//! A module of a plan's configuration, and the references in its expressions.

use super::module_sources::is_local_source;
use crate::model::address::{WantedInstance, is_around};
use json_diff::json::NodeKind;
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use std::borrow::Cow;

/// A module of the configuration.
pub struct Module<'m> {
    /// The prefix of its addresses.
    pub prefix: String,
    /// Instance keys of this module and its ancestors.
    pub instances: Vec<WantedInstance>,
    pub cursor: Cursor<'m>,
    /// The parent module and the module call.
    pub calls: Option<(&'m Module<'m>, Cursor<'m>)>,
}

impl<'m> Module<'m> {
    pub fn address(&self) -> String {
        self.prefix.trim_end_matches('.').to_owned()
    }

    /// Returns the outermost module, from this one upward, whose source is not a local path.
    pub fn external(&self) -> Option<String> {
        let (caller, call) = self.calls?;
        let is_external = call.text_of("source").is_some_and(|source| !is_local_source(&source));
        caller.external().or_else(|| is_external.then(|| self.address()))
    }

    /// Builds a child module.
    pub fn inner(
        &'m self,
        name: &str,
        instance: WantedInstance,
        call: Cursor<'m>,
        cursor: Cursor<'m>,
    ) -> Module<'m> {
        let around = self.instances.iter().cloned();
        Module {
            prefix: format!("{}module.{name}.", self.prefix),
            instances: around.chain([WantedInstance::Any, instance]).collect(),
            cursor,
            calls: Some((self, call)),
        }
    }
}

/// The references of a resource's or module call's expression. `each.value` adds those of `for_each`.
pub fn references_of(expression: Cursor, of: Cursor) -> Vec<String> {
    let mut found = references(expression);
    if found.iter().any(|reference| reference.starts_with("each.value")) {
        found.extend(of.get("for_each_expression").map_or_default(references));
    }
    found
}

/// All references in an expression or block. Plans list each one with its attribute, with its instance key, and bare;
/// only the first is needed.
pub fn references(expression: Cursor) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    let mut open = vec![expression];
    while let Some(expression) = open.pop() {
        match expression.kind() {
            NodeKind::Map if expression.has("references") => {
                let mut previous: Option<Cow<str>> = None;
                for reference in expression.elements_of("references").filter_map(Cursor::str) {
                    if previous.as_ref().is_none_or(|previous| !is_around(&reference, previous)) {
                        found.push(String::from(&*reference));
                    }
                    previous = Some(reference);
                }
            }
            NodeKind::Map => open.extend(
                expression.members().filter(|(name, _)| name != "constant_value").map(|(_, member)| member),
            ),
            NodeKind::List => open.extend(expression.elements()),
            _ => {}
        }
    }
    found.order();
    found.dedup();
    found
}
