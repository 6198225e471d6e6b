//! Reads `databricks bundle plan -o json`, which lists three values per changed path instead of whole
//! documents.

use super::profile::PROFILE;
use super::rule_file::databricks_path;
use crate::model::{ChangeValues, Dependency, ResourceChange, Section, Settings, SideSpans, StatedChange};
use crate::schema::{Action, LinkKind, Stated};
use crate::syntax::cursor::Cursor;
use crate::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::{Code, Span};
use json_diff::json::NodeKind;
use json_diff::sort::Gather;
use std::rc::Rc;

const ACTIONS: [(&str, Action); 9] = [
    ("", Action::NoOp),
    ("skip", Action::NoOp),
    ("resize", Action::Update),
    ("update", Action::Update),
    ("update_id", Action::Update),
    ("create", Action::Create),
    ("recreate", Action::Replace),
    ("delete", Action::Delete),
    ("read", Action::Read),
];

/// The supported plan version.
const VERSION: &str = "2";

/// Each plan is a stack. Consecutive single entries share one.
pub fn read(builder: &mut PlanBuilder, documents: &[Cursor]) {
    let plans: Vec<_> = documents.chunk_by(|one, next| is_entry(*one) && is_entry(*next)).collect();
    builder.read_stacks(&PROFILE, &plans, |builder, documents, stack| {
        for document in documents {
            builder.stacks[stack].version = document.text_of("cli_version");
            read_document(builder, *document);
        }
    });
}

/// Reads a whole plan, its `plan` member, or one entry.
fn read_document(builder: &mut PlanBuilder, top: Cursor) {
    if let Some(version) =
        top.get("plan_version").and_then(Cursor::written).filter(|version| version != VERSION)
    {
        let message = format!("unsupported plan version {version}; reading it as version {VERSION}");
        builder.report(Code::PlanVersion, message, top.span_of("plan_version"));
    }
    let entries = if is_entry(top) {
        let name = format!("entry {}", builder.changes.len() + 1);
        vec![(name, top)].into_iter()
    } else if top.has("plan") {
        top.members_of("plan")
    } else {
        top.members()
    };
    for (key, entry) in entries {
        if !entry.is_map() {
            let message = format!("skipping `{key}`: it has no action");
            builder.report(Code::PlanEntry, message, entry.span());
            continue;
        }
        if !builder.is_whole(entry, format_args!("`{key}`")) {
            continue;
        }
        let change = resource_change(builder, &key, entry);
        builder.changes.push(change);
    }
}

fn resource_change(builder: &mut PlanBuilder, key: &str, entry: Cursor) -> ResourceChange {
    let action = entry.text_of("action").unwrap_or_default();
    let known = ACTIONS.iter().find(|(name, _)| *name == action);
    if known.is_none() {
        let message = format!("`{key}` has an unknown action; inferring one from its changes");
        builder.report(Code::PlanEntry, message, entry.span());
    }
    let stated = known.map(|(_, action)| {
        let is_gone = entry.flag("gone");
        let reasons = if is_gone { vec!["gone".to_owned()] } else { Vec::new() };
        // The object is already gone, so only its state entry is removed.
        let action = if is_gone && *action == Action::Delete { Action::Forget } else { *action };
        Stated { action, reasons, order: None }
    });
    let state = entry.span_of("new_state").and_then(|span| builder.read_part(span));
    let new = state.as_ref().and_then(|state| Cursor::root(state).span_of("value"));
    let remote = entry.span_of("remote_state");
    let (changes, has_open_reason) = changes(builder, key, entry.span_of("changes"));
    let mut dependencies: Vec<Dependency> = entry
        .elements_of("depends_on")
        .filter_map(|link| link.text_of("node"))
        .map(|address| Dependency::new(address, LinkKind::Dependency))
        .collect();
    let vars = state.as_ref().and_then(|state| Cursor::root(state).get("vars"));
    for (path, reference) in vars.into_iter().flat_map(Cursor::members) {
        let property = databricks_path(&path).ok().map(|path| path.first_name());
        let text = reference.text().unwrap_or_default();
        dependencies.extend(referred(&text).map(|address| Dependency {
            property: property.clone(),
            ..Dependency::new(address, LinkKind::Reference)
        }));
    }
    let open = dependencies.iter().filter_map(|link| link.property.clone()).collect();
    let whole = stated.as_ref().map(|stated| stated.action);
    let values = match whole {
        Some(Action::Create) => ChangeValues::Pair(SideSpans { new, ..SideSpans::default() }),
        Some(Action::Delete) => ChangeValues::Pair(SideSpans { old: remote, ..SideSpans::default() }),
        _ => ChangeValues::Changes(changes),
    };
    ResourceChange {
        stated,
        values,
        states: new.map(|new| [remote.unwrap_or(new), new]),
        dependencies,
        has_unknown_reason: has_open_reason,
        unknown: Rc::new(open),
        exported_values: entry.span_of("id").into_iter().collect(),
        settings: Rc::new(settings(builder, whole, remote)),
        ..ResourceChange::new(&PROFILE, Section::Planned, key.to_owned(), r#type(key))
    }
}

/// The live scalar attributes of a destroyed resource, for assessing data loss.
fn settings(builder: &mut PlanBuilder, action: Option<Action>, remote: Option<Span>) -> Settings {
    let is_destroyed = matches!(action, Some(Action::Delete | Action::Replace));
    let state = remote.filter(|_| is_destroyed).and_then(|span| builder.read_part(span));
    let members = state.iter().flat_map(|state| Cursor::root(state).members());
    let scalars = members.filter(|(_, value)| value.written().is_some());
    scalars.map(|(name, value)| (name, value.json().to_owned())).gather()
}

/// `resources.jobs.a` → `jobs`; `resources.jobs.a.permissions` → `jobs.permissions`.
fn r#type(key: &str) -> String {
    let mut steps = key.strip_prefix("resources.").unwrap_or(key).split('.');
    let kind = steps.next().unwrap_or_default();
    match steps.nth(1) {
        Some(inner) => format!("{kind}.{inner}"),
        None => kind.to_owned(),
    }
}

/// Returns the changes, and whether any are unreadable.
fn changes(builder: &mut PlanBuilder, key: &str, span: Option<Span>) -> (Vec<StatedChange>, bool) {
    let Some(document) = span.and_then(|span| builder.read_part(span)) else {
        return (Vec::new(), span.is_some());
    };
    let root = Cursor::root(&document);
    let mut is_open = !root.is_map();
    if is_open {
        builder.report(Code::PlanEntry, format!("skipping the changes of `{key}`: expected an object"), span);
    }
    let mut changes = Vec::new();
    for (text, change) in root.members() {
        let path = databricks_path(&text).ok().filter(|_| change.is_map());
        let Some(path) = path else {
            let message = format!("skipping `{text}` in `{key}`: invalid path or change");
            builder.report(Code::PlanEntry, message, change.span());
            is_open = true;
            continue;
        };
        changes.push(StatedChange {
            path,
            action: change.text_of("action"),
            reason: change.text_of("reason"),
            old: change.span_of("old"),
            new: change.span_of("new"),
            remote: change.span_of("remote"),
        });
    }
    (changes, is_open)
}

/// The resources that a string references: `${resources.jobs.a.id}`.
fn referred(text: &str) -> impl Iterator<Item = String> {
    let inner = text.split("${").skip(1).filter_map(|part| part.split_once('}')).map(|(inner, _)| inner);
    inner.filter(|inner| inner.starts_with("resources.")).map(|inner| {
        let steps: Vec<&str> = inner.split('.').take(3).collect();
        steps.join(".")
    })
}

/// Whether a document is a single plan entry without its key.
pub fn is_entry(document: Cursor) -> bool {
    let has_values = ["changes", "new_state", "remote_state"].iter().any(|name| document.has(name));
    let is_known = |action: String| ACTIONS.iter().any(|(name, _)| *name == action);
    has_values && document.text_of("action").is_some_and(is_known)
}

fn has_entries(document: Cursor) -> bool {
    document.members().any(|(key, entry)| key.starts_with("resources.") && entry.has("action"))
}

/// Whether a document is a bundle plan or a fragment of one.
pub fn is_plan(document: Cursor) -> bool {
    if has_entries(document) {
        return true;
    }
    let Some(plan) = document.get("plan").filter(|plan| plan.kind() == NodeKind::Map) else { return false };
    // The Terraform engine omits `plan_version`.
    let is_empty_plan = document.has("cli_version") && plan.members().len() == 0;
    document.has("plan_version") || is_empty_plan || has_entries(plan)
}

#[cfg(test)]
mod tests {
    use super::r#type;
    use super::*;

    #[test]
    fn types_and_references() {
        let table = [
            ("resources.jobs.a", "jobs"),
            ("resources.secret_scopes.a.permissions", "secret_scopes.permissions"),
            ("odd", "odd"),
        ];
        for (key, expected) in table {
            assert_eq!(r#type(key), expected);
        }
        let found: Vec<String> =
            referred("on ${resources.jobs.a.id} and ${var.x} and ${resources.b.c.d.e}").collect();
        assert_eq!(found, ["resources.jobs.a", "resources.b.c"]);
    }
}
