//! Extracts changed paths, replacement paths and non-property replacement reasons from a diff.

use super::state::{MemberSpans, members};
use crate::input::builder::PlanBuilder;
use crate::schema::{DiffKind, PropertyDiff};
use crate::tools::pulumi::engine::is_replace;
use json_diff::diagnostic::Span;
use json_diff::json::Document;
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::pulumi_value::MASK;
use std::collections::BTreeSet;

/// Reasons of a replacement that are no property, unless a property has that name, and their names in a report.
const OTHER_REASONS: [(&str, &str); 5] = [
    // The user asked for it; a resource that is tainted has this too.
    ("id", "request"),
    ("provider", "provider"),
    ("replaceWith", "replaceWith"),
    ("deletedWith", "deletedWith"),
    ("#initerror", "#initerror"),
];

/// The reasons that were given for one resource.
#[derive(Clone, Debug, Default)]
pub struct DiffReasons {
    /// What forces a replacement: names of top-level properties, and words for what is none.
    pub replaces: Vec<String>,
    /// What changes: names of top-level properties.
    pub diffs: Vec<String>,
    /// The same path by path, where that is known.
    pub detail: Vec<PropertyDiff>,
    /// The engine says it, with its words for what is no property; a provider has only names.
    pub by_engine: bool,
}

/// The inputs of both sides.
pub struct Inputs {
    pub old: MemberSpans,
    pub new: MemberSpans,
}

impl Inputs {
    fn has(&self, name: &str) -> bool {
        self.old.get(name).or(self.new.get(name)).is_some()
    }

    /// The path that a name of a top-level property stands for; some providers write paths there.
    fn path(&self, name: &str) -> Path {
        if self.has(name) { Path(vec![Step::Key(name.to_owned())]) } else { path(name) }
    }

    /// Whether the program is sure to ask for the same as before there, or asks for the first time.
    fn has_old_request(&self, builder: &mut PlanBuilder, path: &Path) -> bool {
        let Some((property, inside)) = path.0.split_first() else { return false };
        let name = Path(vec![property.clone()]).first_name();
        let Some(old) = self.old.get(&name) else { return true };
        let text = builder.source.slice(*old);
        if self.new.get(&name).is_some_and(|new| builder.source.slice(*new) == text) {
            return !text.contains(MASK);
        }
        let is_new = |before: &Document| Path(inside.to_vec()).find(before).is_none();
        !inside.is_empty() && builder.read_part(*old).as_ref().is_some_and(is_new)
    }
}

impl DiffReasons {
    pub fn is_empty(&self) -> bool {
        self.replaces.is_empty() && self.detail.is_empty()
    }

    /// What changes; nothing if nothing is named. What the detail leaves out is named by its property.
    pub fn changed_paths(&self, inputs: &Inputs) -> Option<Vec<Path>> {
        let mut paths: Vec<Path> = self.detail.iter().map(|entry| path(&entry.path)).collect();
        let detailed: BTreeSet<String> = paths.iter().map(Path::first_name).collect();
        let others = self.diffs.iter().map(|name| inputs.path(name));
        paths.extend(others.filter(|path| !detailed.contains(&path.first_name())));
        (!paths.is_empty()).then_some(paths)
    }

    /// What forces the replacement, of properties.
    pub fn replace_paths(&self, inputs: &Inputs) -> Vec<Path> {
        let named = self.replaces.iter().filter(|name| self.other_reason(name, inputs).is_none());
        let named = named.map(|name| inputs.path(name));
        let replacing = self.detail.iter().filter(|entry| is_replace(entry.kind));
        let paths: BTreeSet<Path> = named.chain(replacing.map(|entry| path(&entry.path))).collect();
        paths.into_iter().collect()
    }

    /// What forces the replacement and is no property.
    pub fn other_reasons(&self, inputs: &Inputs) -> Vec<&'static str> {
        self.replaces.iter().filter_map(|name| self.other_reason(name, inputs)).collect()
    }

    /// Whether a reason may be a property or no property: it has the name of both, and nothing else is said.
    pub fn is_ambiguous(&self, inputs: &Inputs) -> bool {
        let is_all = self.by_engine && self.detail.is_empty() && self.diffs.is_empty();
        let is_word = |name: &String| OTHER_REASONS.iter().any(|(word, _)| word == name);
        is_all && self.replaces.iter().any(|name| is_word(name) && inputs.has(name))
    }

    /// Whether the provider compared the new inputs with its state, where the old inputs have nothing else. What it compared with them
    /// must stand in the state as well.
    pub fn is_about_state(&self, builder: &mut PlanBuilder, inputs: &Inputs, recorded: Option<Span>) -> bool {
        let paths = |of_inputs: bool| {
            let entries = self.detail.iter().filter(|entry| entry.input_diff == of_inputs);
            entries.map(|entry| path(&entry.path)).collect::<Vec<_>>()
        };
        let of_state = paths(false);
        if !of_state.iter().any(|path| inputs.has(&path.first_name()))
            || !of_state.iter().all(|path| inputs.has_old_request(builder, path))
        {
            return false;
        }
        let of_inputs = paths(true);
        let recorded = if of_inputs.is_empty() { MemberSpans::default() } else { members(builder, recorded) };
        of_inputs.iter().map(Path::first_name).all(|name| {
            let [asked, recorded] =
                [&inputs.old, &recorded].map(|side| side.get(&name).map(|span| builder.source.slice(*span)));
            asked == recorded
        })
    }

    /// The paths whose old value the provider took from the state.
    pub fn state_paths(&self) -> Vec<Path> {
        let entries = self.detail.iter().filter(|entry| !entry.input_diff);
        let paths = entries.map(|entry| (entry.kind, path(&entry.path))).filter(|(kind, path)| match kind {
            DiffKind::Add | DiffKind::AddReplace => false,
            // The state may order a set differently, so the index of a removed element does not apply to the inputs.
            DiffKind::Delete | DiffKind::DeleteReplace => {
                !path.0.iter().any(|step| matches!(step, Step::Index(_)))
            }
            DiffKind::Update | DiffKind::UpdateReplace => true,
        });
        paths.map(|(_, path)| path).collect()
    }

    fn other_reason(&self, name: &str, inputs: &Inputs) -> Option<&'static str> {
        let mut known = OTHER_REASONS.iter().filter(|_| self.by_engine && !inputs.has(name));
        known.find(|(word, _)| *word == name).map(|(_, reason)| *reason)
    }
}

/// A path as the engine writes it; what is none is a key, as for the engine.
fn path(text: &str) -> Path {
    Path::parse(text, PathSyntax::Engine).unwrap_or_else(|_| Path(vec![Step::Key(text.to_owned())]))
}
