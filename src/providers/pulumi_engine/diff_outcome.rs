//! Derives the engine's action from a `Diff` response (upstream: `plugin.DiffResult` and the step generator).

use super::diff::{as_replace, changed_keys, detailed_diff, is_replace, property_changes};
use super::ignore_changes::ignore_changes;
use super::property::PropertyMap;
use crate::schema::{Action, Options, PropertyDiff, ReplaceOrder};
use json_diff::path::{Path, PathError, PathSyntax};
use json_diff::sort::Order;

/// Whether the provider reports changes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DiffChanges {
    /// Not reported, so the engine diffs the inputs itself.
    #[default]
    Unknown,
    None,
    Some,
}

/// The provider's diff and the action that it requires.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiffResult {
    pub changes: DiffChanges,
    /// Keys that force replacement, usually top-level inputs.
    pub replace_keys: Vec<String>,
    pub changed_keys: Vec<String>,
    /// The per-path diff, if available.
    pub detailed: Option<Vec<PropertyDiff>>,
    /// Whether to delete the old resource first.
    pub delete_before_replace: bool,
}

/// The engine's action for a resource.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiffOutcome {
    /// No-op, update or replace.
    pub action: Action,
    /// The order of a replacement.
    pub order: Option<ReplaceOrder>,
    /// The keys that force replacement.
    pub replace_keys: Vec<String>,
}

impl DiffResult {
    /// Whether it requires replacement (upstream: `Replace`).
    pub fn replaces(&self) -> bool {
        !self.replace_keys.is_empty() || self.detailed.iter().flatten().any(|entry| is_replace(entry.kind))
    }

    /// Derives the engine's action.
    ///
    /// # Errors
    /// A path in `replaceOnChanges` or the detailed diff is invalid. The engine fails the resource.
    pub fn outcome(
        self,
        old: &PropertyMap,
        new: &PropertyMap,
        options: &Options,
    ) -> Result<DiffOutcome, PathError> {
        let diff = self.comparing_inputs(old, new, &options.ignore_changes);
        let diff = diff.replacing_on(&options.replace_on_changes)?;
        let action = match diff.changes {
            DiffChanges::Some if diff.replaces() => Action::Replace,
            DiffChanges::Some => Action::Update,
            DiffChanges::None | DiffChanges::Unknown => Action::NoOp,
        };
        if action != Action::Replace {
            return Ok(DiffOutcome { action, order: None, replace_keys: Vec::new() });
        }
        // The resource option overrides the provider's order.
        let deletes_first = options.delete_before_replace.unwrap_or(diff.delete_before_replace);
        let order = if deletes_first { ReplaceOrder::DeleteFirst } else { ReplaceOrder::CreateFirst };
        Ok(DiffOutcome { action, order: Some(order), replace_keys: diff.replace_keys })
    }

    /// Diffs the inputs if the provider did not report whether anything changed. Keeps `replace_keys`, and marks no
    /// entry as replacing.
    #[must_use]
    pub fn comparing_inputs(self, old: &PropertyMap, new: &PropertyMap, ignored: &[String]) -> DiffResult {
        if self.changes != DiffChanges::Unknown {
            return self;
        }
        let (new, _) = ignore_changes(old, new, ignored);
        let changes = property_changes(old, &new);
        if changes.is_empty() {
            return DiffResult { changes: DiffChanges::None, ..self };
        }
        DiffResult {
            changes: DiffChanges::Some,
            changed_keys: changed_keys(&changes),
            detailed: Some(detailed_diff(&changes)),
            ..self
        }
    }

    /// Applies the `replaceOnChanges` option.
    ///
    /// # Errors
    /// A path in the option or the detailed diff is invalid.
    pub fn replacing_on(mut self, paths: &[String]) -> Result<DiffResult, PathError> {
        if self.changes != DiffChanges::Some {
            return Ok(self);
        }
        let parse = |text: &str| Path::parse(text, PathSyntax::Engine);
        let paths: Vec<Path> = paths.iter().map(|path| parse(path)).collect::<Result<_, _>>()?;
        let is_covered = |path: &Path| paths.iter().any(|covering| covering.contains(path));
        for entry in self.detailed.iter_mut().flatten() {
            if is_covered(&parse(&entry.path)?) {
                entry.kind = as_replace(entry.kind);
            }
        }
        let covered = self.changed_keys.iter().filter(|key| parse(key).is_ok_and(|path| is_covered(&path)));
        self.replace_keys.extend(covered.cloned());
        self.replace_keys.order();
        self.replace_keys.dedup();
        Ok(self)
    }
}
