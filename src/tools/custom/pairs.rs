//! Reads lists of `{"old", "new"}`, with optional `oldIs` and `dependsOn`.

use super::profile::PROFILE;
use crate::model::{ChangeValues, Dependency, ResourceChange, Section, SideSpans};
use crate::schema::LinkKind;
use crate::syntax::cursor::Cursor;
use crate::tools::common::builder::PlanBuilder;
use crate::tools::pulumi::state::{members, unknown};
use json_diff::diagnostic::{Code, Span};
use std::rc::Rc;

/// Keys that name a resource, by priority.
const NAMES: [&str; 4] = ["address", "urn", "name", "id"];

/// Each list is a stack. Pairs outside a list share one.
pub fn read(builder: &mut PlanBuilder, pairs: &[Cursor]) {
    let continues_list = |one: &Cursor, next: &Cursor| {
        let gap = Span { start: one.span().end, end: next.span().start };
        !builder.source.slice(gap).trim_start().starts_with(']')
    };
    let lists: Vec<_> = pairs.chunk_by(continues_list).collect();
    builder.read_stacks(&PROFILE, &lists, |builder, pairs, _| {
        for pair in pairs {
            read_pair(builder, *pair);
        }
    });
}

/// Adds the change for one element such as `{"type": "job", "old": {…}, "new": {…}}`.
fn read_pair(builder: &mut PlanBuilder, pair: Cursor) {
    if !builder.is_whole(pair, format_args!("an element")) {
        return;
    }

    let name = NAMES.iter().find_map(|name| pair.get(name)?.written());
    if name.is_none() && pair.has("action") {
        let message = "skipping an element that has an `action` but no `address`. If it is one change of a Databricks plan, use \
            the whole output of `databricks bundle plan -o json`";
        builder.report(Code::PlanEntry, message, pair.span());
        return;
    }
    let address = name.unwrap_or_else(|| format!("#{}", builder.changes.len() + 1));

    let side = |builder: &PlanBuilder, name| pair.span_of(name).filter(|span| !builder.is_null(*span));
    let old = side(builder, "old");
    let old_is = pair.get("oldIs").map_or("\"inputs\"", Cursor::json);
    if !["\"inputs\"", "\"state\""].contains(&old_is) {
        let message = "`oldIs` must be \"inputs\" or \"state\"; assuming \"inputs\"";
        builder.report(Code::PlanEntry, message, pair.span_of("oldIs"));
    }
    let is_state = old_is == "\"state\"";
    let sides = SideSpans { old, new: side(builder, "new"), state: old, is_state, ..SideSpans::default() };

    let dependencies = pair.texts("dependsOn").into_iter();
    // Unknown values matter only for tracing them to a dependency.
    let traced = if pair.has("dependsOn") { sides.new } else { None };
    let properties = members(builder, traced);

    let entry = ResourceChange {
        unknown: Rc::new(unknown(builder, &properties)),
        values: ChangeValues::Pair(sides),
        dependencies: dependencies.map(|address| Dependency::new(address, LinkKind::Dependency)).collect(),
        ..ResourceChange::new(&PROFILE, Section::Planned, address, pair.text_of("type").unwrap_or_default())
    };
    builder.changes.push(entry);
}
