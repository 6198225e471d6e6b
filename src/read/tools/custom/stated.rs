//! Reads what a list entry states about its plan: `action`, `replaces`, `stateful` and `retain`.

use crate::model::OldObject;
use crate::read::tools::common::builder::PlanBuilder;
use crate::read::tools::pulumi::formats::step_action;
use crate::schema::Action;
use json_diff::diagnostic::Code;
use json_diff::json::NodeKind;
use json_diff::path::{Path, PathSyntax};
use resource_diff::syntax::cursor::Cursor;

const ACTION_ALIASES: [(&str, Action); 2] = [("destroy", Action::Delete), ("noop", Action::NoOp)];

/// Each field is optional. One that cannot be read is reported as an error, so that no gate passes.
pub struct StatedPlan {
    pub action: Option<Action>,
    pub replace_paths: Vec<Path>,
    pub is_stateful: Option<bool>,
    pub old_object: OldObject,
}

impl StatedPlan {
    pub fn read(builder: &mut PlanBuilder, address: &str, entry: Cursor) -> StatedPlan {
        let mut reader = EntryReader { builder, address, entry };
        let mut action = reader.action();
        let mut replace_paths = reader.replace_paths();

        if !replace_paths.is_empty() {
            match action {
                None | Some(Action::Replace) => action = Some(Action::Replace),
                Some(other) => {
                    reader.report(
                        "replaces",
                        &format!("has `replaces`, but its action is `{}`", other.as_str()),
                    );
                    replace_paths.clear();
                }
            }
        }

        StatedPlan {
            action,
            replace_paths,
            is_stateful: reader.is_stateful(),
            old_object: reader.old_object(),
        }
    }
}

/// Accepts the report's own words and their aliases, in any letter case.
pub fn action_named(word: &str) -> Option<Action> {
    let own = Action::ALL.iter().map(|action| (action.as_str(), *action));
    own.chain(ACTION_ALIASES).find(|(name, _)| name.eq_ignore_ascii_case(word)).map(|(_, action)| action)
}

struct EntryReader<'r, 'b> {
    builder: &'r mut PlanBuilder<'b>,
    address: &'r str,
    entry: Cursor<'r>,
}

impl<'r> EntryReader<'r, '_> {
    fn action(&mut self) -> Option<Action> {
        let Some(field) = self.field("action") else { return self.destructive_step() };

        let action = field.text().and_then(|word| action_named(&word));
        if action.is_none() {
            let words: Vec<&str> = Action::ALL.iter().map(|action| action.as_str()).collect();
            self.report("action", &format!("has an unknown `action`; expected one of {}", words.join(", ")));
        }
        action
    }

    /// A Pulumi step with unusual states reads as an entry. Any other `op` may be the tool's own, and is left to the rules.
    fn destructive_step(&self) -> Option<Action> {
        step_action(self.entry).filter(|action| matches!(action, Action::Replace | Action::Delete))
    }

    fn replace_paths(&mut self) -> Vec<Path> {
        let Some(list) = self.field("replaces") else { return Vec::new() };

        let paths: Option<Vec<Path>> = list.elements().map(property_path).collect();
        match paths {
            Some(paths) if list.kind() == NodeKind::List => paths,
            _ => {
                self.report(
                    "replaces",
                    "has an invalid `replaces`; expected a list of paths such as `disks[0].size`",
                );
                Vec::new()
            }
        }
    }

    fn is_stateful(&mut self) -> Option<bool> {
        match self.field("stateful")?.kind() {
            NodeKind::True => Some(true),
            NodeKind::False => Some(false),
            _ => {
                self.report("stateful", "has an invalid `stateful`; expected true or false");
                None
            }
        }
    }

    /// Any other value of `retain` may be a field of the tool's own, and is no safeguard.
    fn old_object(&self) -> OldObject {
        match self.field("retain") {
            Some(value) if value.is_true() => OldObject::Survives,
            Some(value) if value.text().as_deref() == Some("snapshot") => OldObject::Snapshot,
            _ => OldObject::Managed,
        }
    }

    /// Null is the same as no field.
    fn field(&self, name: &str) -> Option<Cursor<'r>> {
        self.entry.get(name).filter(|value| value.kind() != NodeKind::Null)
    }

    fn report(&mut self, field: &str, problem: &str) {
        let message = format!("`{}` {problem}", self.address);
        self.builder.report(Code::PlanEntry, message, self.entry.span_of(field));
    }
}

fn property_path(element: Cursor) -> Option<Path> {
    let path = Path::parse(&element.text()?, PathSyntax::Own).ok()?;
    (!path.0.is_empty()).then_some(path)
}
