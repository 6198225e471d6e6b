//! Extracts changed paths, replacement paths and non-property replacement reasons from a diff.

use super::state::{MemberSpans, members};
use crate::model::SideSpans;
use crate::model::dynamic_provider::language;
use crate::providers::pulumi_engine::is_replace;
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{DiffKind, PropertyDiff};
use json_diff::json::Document;
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::pulumi_value::MASK;
use json_diff::sort::Gather;
use std::collections::BTreeSet;

/// The engine's only key for a requested replacement. Many resources also have an output of this name.
const ID: &str = "id";

/// Non-property replacement reasons and their report names. A property of the same name takes precedence.
const OTHER_REASONS: [(&str, &str); 5] = [
    // The engine lists `id` if the user requested the replacement, or if the resource is tainted.
    (ID, "request"),
    ("provider", "provider"),
    ("replaceWith", "replaceWith"),
    ("deletedWith", "deletedWith"),
    ("#initerror", "#initerror"),
];

/// The diff reasons for one resource.
#[derive(Clone, Debug, Default)]
pub struct DiffReasons {
    /// The top-level properties and non-property reasons that force replacement.
    pub replaces: Vec<String>,
    /// The changed top-level properties.
    pub diffs: Vec<String>,
    /// The per-path diff, if available.
    pub detail: Vec<PropertyDiff>,
    /// Whether the source is the engine. Providers report only property names.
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

    /// Whether the program no longer sets an input. Against the state, that would look like an output.
    pub fn has_removal(&self) -> bool {
        self.old.keys().any(|name| !self.new.contains_key(name))
    }

    /// The inputs that the program no longer sets. A null only declares an output.
    fn removed(&self, builder: &PlanBuilder) -> Vec<String> {
        let set = self.old.iter().filter(|(_, span)| !builder.is_null(**span));
        let is_unset = |name: &&String| self.new.get(*name).is_none_or(|span| builder.is_null(*span));
        set.map(|(name, _)| name).filter(is_unset).cloned().collect()
    }

    /// Converts a top-level property name to a path. Some providers report paths instead.
    fn path(&self, name: &str) -> Path {
        if self.has(name) { Path(vec![Step::Key(name.to_owned())]) } else { path(name) }
    }

    /// Whether the input at `path` is definitely unchanged, or is newly set.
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

    /// The changed paths, if any are named. Properties that the detailed diff omits are listed whole.
    pub fn changed_paths(&self, inputs: &Inputs) -> Option<Vec<Path>> {
        let mut paths: Vec<Path> = self.detail.iter().map(|entry| path(&entry.path)).collect();
        let detailed: BTreeSet<String> = paths.iter().map(Path::first_name).collect();
        let others = self.diffs.iter().map(|name| inputs.path(name));
        paths.extend(others.filter(|path| !detailed.contains(&path.first_name())));
        (!paths.is_empty()).then_some(paths)
    }

    /// The paths that force replacement.
    pub fn replace_paths(&self, inputs: &Inputs) -> Vec<Path> {
        let named = self.replaces.iter().filter(|name| self.other_reason(name, inputs).is_none());
        let named = named.map(|name| inputs.path(name));
        let replacing = self.detail.iter().filter(|entry| is_replace(entry.kind));
        let paths: BTreeSet<Path> = named.chain(replacing.map(|entry| path(&entry.path))).gather();
        paths.into_iter().collect()
    }

    /// The non-property replacement reasons.
    pub fn other_reasons(&self, inputs: &Inputs) -> Vec<&'static str> {
        self.replaces.iter().filter_map(|name| self.other_reason(name, inputs)).collect()
    }

    /// Whether a name is both a property and a non-property reason, with no diff to disambiguate it.
    pub fn is_ambiguous(&self, inputs: &Inputs) -> bool {
        let has_only_names = self.detail.is_empty() && self.diffs.is_empty();
        has_only_names
            && self.replaces.iter().any(|name| self.engine_reason(name).is_some() && inputs.has(name))
    }

    /// Decides which old values come from the state, so that a report shows what the provider compared. A
    /// detailed diff states that in `inputDiff`. Without one, it is inferred from the values.
    pub fn set_baseline(
        &self,
        builder: &mut PlanBuilder,
        inputs: &Inputs,
        r#type: &str,
        values: &mut SideSpans,
    ) {
        // Older engines send no `oldInputs`. The state then stands in for them, so the two are equal.
        let has_inputs = values.old != values.state;
        let compares_inputs = !self.detail.is_empty() && self.detail.iter().all(|entry| entry.input_diff);
        if has_inputs && compares_inputs {
            return;
        }

        if values.state.is_none() || language(r#type).is_some() {
            // A dynamic provider receives only the state, so use that as the baseline whenever there is one.
            values.is_state = values.state.is_some();
            if values.is_state && has_inputs && values.new.is_some() {
                values.removed_inputs = inputs.removed(builder);
            }
            return;
        }

        let state = if self.is_empty() && self.diffs.is_empty() {
            MemberSpans::default()
        } else {
            members(builder, values.state)
        };
        let entries = self.entries(builder, inputs, &state);

        if has_inputs && !is_state_diff(builder, &entries, inputs, &state) {
            values.state_paths =
                entries.into_iter().filter(Entry::has_state_value).map(|entry| entry.path).collect();
            return;
        }

        values.is_state = true;
        if has_inputs || !self.detail.is_empty() {
            let listed = entries.into_iter().filter(|entry| entry.is_against_state || !has_inputs);
            values.state_diff = Some(listed.map(|entry| (entry.path, entry.kind)).collect());
        }
    }

    /// The outputs that the provider says will change, such as the hash of a build context. Their new values are not known.
    pub fn named_outputs(&self, builder: &mut PlanBuilder, inputs: &Inputs, values: &SideSpans) -> Vec<Path> {
        let updated = self.detail.iter().filter(|entry| entry.kind == DiffKind::Update);
        let mut paths: Vec<Path> = updated.map(|entry| path(&entry.path)).collect();
        paths.retain(|path| !inputs.has(&path.first_name()));
        if paths.is_empty() {
            return paths;
        }

        let state = members(builder, values.state);
        paths.retain(|path| state.contains_key(&path.first_name()));
        paths
    }

    /// The detailed diff, and the inputs that are only named.
    fn entries(&self, builder: &PlanBuilder, inputs: &Inputs, state: &MemberSpans) -> Vec<Entry> {
        let entry = |diff: &PropertyDiff| Entry {
            path: path(&diff.path),
            kind: diff.kind,
            is_against_state: !diff.input_diff,
        };
        let mut entries: Vec<Entry> = self.detail.iter().map(entry).collect();

        let detailed: BTreeSet<String> = entries.iter().map(|entry| entry.path.first_name()).collect();
        let named: BTreeSet<Path> =
            self.replaces.iter().chain(&self.diffs).map(|name| inputs.path(name)).gather();
        for path in named {
            let name = path.first_name();
            if inputs.has(&name) && !detailed.contains(&name) {
                let sides = [&inputs.old, &inputs.new, state];
                let is_against_state = self
                    .is_compared_with_state(sides.map(|side| Some(builder.source.slice(*side.get(&name)?))));
                entries.push(Entry { path, kind: DiffKind::Update, is_against_state });
            }
        }
        entries
    }

    /// Infers the baseline of a property that has no detailed diff from its three JSON values.
    fn is_compared_with_state(&self, [old, new, state]: [Option<&str>; 3]) -> bool {
        let is_scalar = |text: &str| !text.starts_with(['{', '[']) && !text.contains(MASK);
        match (new, state) {
            _ if new == state => false,
            (None, _) => false,
            // An unchanged input that is named must differ from the state. The exception is one that the
            // state lacks and the engine names: it also names unchanged inputs when it replaces dependents.
            _ if old == new => state.is_some() || !self.by_engine,
            // The edit already explains the diff, so use the state only for scalars that it has a value for.
            // Its containers have keys that the provider may ignore, and its write-only values are empty.
            (Some(new), Some(state)) => {
                old.into_iter().chain([new, state]).all(is_scalar) && !["null", "\"\""].contains(&state)
            }
            (Some(_), None) => false,
        }
    }

    fn other_reason(&self, name: &str, inputs: &Inputs) -> Option<&'static str> {
        if inputs.has(name) { None } else { self.engine_reason(name) }
    }

    /// The reason for which the engine itself may have listed a name.
    fn engine_reason(&self, name: &str) -> Option<&'static str> {
        // A requested replacement skips the provider's diff, so it names no property. If another property is
        // listed, read `id` as a property too, not as a request.
        let names_property = || self.replaces.iter().any(|each| reason_named(each).is_none());
        if !self.by_engine || (name == ID && names_property()) {
            return None;
        }
        reason_named(name)
    }
}

fn reason_named(name: &str) -> Option<&'static str> {
    OTHER_REASONS.iter().find(|(word, _)| *word == name).map(|(_, reason)| *reason)
}

/// Whether the state has an output `id`. A `diff` that walks the state then returns the same keys as a request.
pub fn has_id_output(builder: &mut PlanBuilder, values: &SideSpans) -> bool {
    members(builder, values.state).get(ID).is_some_and(|span| !builder.is_null(*span))
}

/// A changed path and its baseline.
struct Entry {
    path: Path,
    kind: DiffKind,
    is_against_state: bool,
}

impl Entry {
    /// Whether the state's value can replace the old input at this path.
    fn has_state_value(&self) -> bool {
        self.is_against_state
            && match self.kind {
                DiffKind::Add | DiffKind::AddReplace => false,
                // Do not use the state for a removal inside a list: the state may order a set differently, so
                // its index does not apply to the inputs.
                DiffKind::Delete | DiffKind::DeleteReplace => {
                    !self.path.0.iter().any(|step| matches!(step, Step::Index(_)))
                }
                DiffKind::Update | DiffKind::UpdateReplace => true,
            }
    }
}

/// Whether the provider diffed unchanged or newly set inputs against state. Any old inputs that it diffed must also match the state.
fn is_state_diff(builder: &mut PlanBuilder, entries: &[Entry], inputs: &Inputs, state: &MemberSpans) -> bool {
    let (state_entries, input_entries): (Vec<&Entry>, Vec<&Entry>) =
        entries.iter().partition(|entry| entry.is_against_state);
    state_entries.iter().any(|entry| inputs.has(&entry.path.first_name()))
        && !inputs.has_removal()
        && state_entries.iter().all(|entry| inputs.has_old_request(builder, &entry.path))
        && input_entries.iter().map(|entry| entry.path.first_name()).all(|name| {
            let [asked, recorded] =
                [&inputs.old, state].map(|side| side.get(&name).map(|span| builder.source.slice(*span)));
            asked == recorded
        })
}

/// Parses an engine path. Like the engine, treats an invalid one as a key.
pub fn path(text: &str) -> Path {
    Path::parse(text, PathSyntax::Engine).unwrap_or_else(|_| Path(vec![Step::Key(text.to_owned())]))
}
