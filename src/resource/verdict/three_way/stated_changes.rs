//! Evaluates a resource that is given only as three-way changes per path, as in a Databricks plan.
//!
//! Each change is wrapped in minimal documents so that path rules apply normally. Values are copied verbatim
//! to keep numbers exact.

use super::join::FILLED;
use super::policy::{PolicyDecision, PolicyStep};
use super::{StatedDecision, ThreeSides, ThreeWay};
use crate::model::{Plan, StatedChange};
use crate::resource::verdict::documents::Documents;
use crate::resource::verdict::plan_metadata::PlanMetadata;
use crate::resource::verdict::resource::ResourceDecision;
use crate::schema::{Classification, Counts, FieldAction, Options, Outcome, SettledBy};
use json_diff::diagnostic::{Problem, Span};
use json_diff::json::{Document, Limits, ParseFailure, Source, quoted};
use json_diff::path::{Literal, Path, Step};
use json_diff::pulumi_value;
use resource_diff::decide::insert_sorted;
use resource_diff::rules::Rules;
use std::rc::Rc;

pub struct StatedChanges {
    changes: Vec<DecidedChange>,
}

/// One change, in documents that hold nothing else.
struct DecidedChange {
    documents: Documents,
    local: Rc<ResourceDecision>,
    three_way: ThreeWay,
}

impl StatedChanges {
    /// Decides each change.
    pub fn new(
        plan: &Plan,
        changes: &[StatedChange],
        rules: &Rc<Rules>,
        options: &Options,
        plan_metadata: &Rc<PlanMetadata>,
        limits: Limits,
    ) -> Result<StatedChanges, Problem> {
        let mut decided = Vec::new();
        for change in changes {
            let empty = empty_whole(plan, change);
            let text = |span: Option<Span>| span.map(|span| plan.source.slice(span));
            let document = |span: Option<Span>| document(&change.path, text(span).or(empty), limits);
            let documents = Documents::new(document(change.old)?, document(change.new)?);
            let is_recorded = text(change.remote) == text(change.old);
            let remote = if is_recorded { Rc::clone(&documents.old) } else { document(change.remote)? };

            let local = ResourceDecision::new(
                &documents,
                Rc::clone(rules),
                options.clone(),
                Rc::clone(plan_metadata),
            );
            let local = Rc::new(local);

            let by_plan = StatedDecision {
                stated: stated(change),
                regardless_of_values: regardless_of_values(change, plan_metadata),
            };
            let three_way = ThreeWay::of_change(&documents, &local, remote, change.path.clone(), by_plan);
            decided.push(DecidedChange { documents, local, three_way });
        }
        Ok(StatedChanges { changes: decided })
    }

    pub fn finding_count(&self) -> u32 {
        self.changes.iter().map(|change| change.three_way.finding_count()).sum()
    }

    /// Each change with its documents and decisions.
    pub fn sides(&self) -> impl Iterator<Item = ThreeSides<'_>> {
        self.changes.iter().map(|DecidedChange { documents, local, three_way }| ThreeSides {
            documents,
            local,
            three_way,
        })
    }

    pub fn counts(&self) -> Counts {
        let mut counts = Counts::default();
        for change in &self.changes {
            counts.add(&change.three_way.class_counts());
        }
        counts
    }

    /// The outcome of all changes together.
    pub fn outcome(&self) -> Outcome {
        combined_outcome(self.changes.iter().map(|change| change.three_way.field_outcome()))
    }

    /// The same without normalizers.
    pub fn plain_outcome(&self) -> Outcome {
        combined_outcome(self.changes.iter().map(|change| change.three_way.plain_field_outcome()))
    }

    pub fn strongest_action(&self) -> Option<FieldAction> {
        self.changes.iter().filter_map(|change| change.three_way.strongest_action()).max()
    }
}

/// The outcome of several parts of one resource.
pub fn combined_outcome(outcomes: impl Iterator<Item = Outcome>) -> Outcome {
    let mut all = Outcome::default();
    for outcome in outcomes {
        all.action = all.action.max(outcome.action);
        all.at_least = all.at_least.max(outcome.at_least);
        for property in outcome.replaces {
            insert_sorted(&mut all.replaces, property);
        }
    }
    Outcome::new(all.action, all.at_least, all.replaces)
}

/// A decision that ignores the change's values.
fn regardless_of_values(
    change: &StatedChange,
    plan_metadata: &PlanMetadata,
) -> Option<(PolicyDecision, Classification)> {
    let is_unchanged = plan_metadata.unchanged_dependencies.cover(&change.path);
    let has_values = change.old.or(change.new).or(change.remote).is_some();
    if is_unchanged {
        let reason = Some(FOLLOWS.to_owned());
        let skip = PolicyDecision { action: FieldAction::Skip, reason, step: PolicyStep::Stated };
        Some((skip, Classification::Ignored(SettledBy::Scope)))
    } else if has_values {
        None
    } else {
        let update = PolicyDecision { action: FieldAction::Update, reason: None, step: PolicyStep::Stated };
        Some((stated(change).unwrap_or(update), Classification::Unknown))
    }
}

/// Why a reference is skipped.
const FOLLOWS: &str = "the referenced resource is unchanged";

/// The planned action for a change.
fn stated(change: &StatedChange) -> Option<PolicyDecision> {
    let name = change.action.as_deref()?.replace('_', "-");
    let action = FieldAction::ALL.iter().find(|action| action.as_str() == name)?;
    Some(PolicyDecision { action: *action, reason: change.reason.clone(), step: PolicyStep::Stated })
}

/// The placeholder for a missing side of a root-level change. Without it, the resource would appear not to exist.
fn empty_whole(plan: &Plan, change: &StatedChange) -> Option<&'static str> {
    let mut sides = [change.old, change.new, change.remote].into_iter().flatten();
    let starts = |span: Span, mark| plan.source.slice(span).starts_with(mark);
    let is_list = sides.any(|span| starts(span, '['));
    change.path.0.is_empty().then_some(if is_list { "[]" } else { "{}" })
}

/// Builds a document with only one value, at `path`. The value is copied from the plan, so numbers stay as
/// written, but it has no source position.
fn document(path: &Path, value: Option<&str>, limits: Limits) -> Result<Rc<Document>, Problem> {
    let (source, whole) = Source::with_tail(String::new(), &[&nested_json(&path.0, value)]);
    let read = pulumi_value::read_part(&source, whole, limits);
    read.map(Rc::new).map_err(|ParseFailure { problem, .. }| Problem { span: None, ..problem })
}

/// Writes JSON that has `value` at the path `steps`. It is iterative, because a path may have a million steps.
fn nested_json(steps: &[Step], value: Option<&str>) -> String {
    let mut text = String::new();
    // The closing brackets of the open containers, outermost first.
    let mut closers = String::new();
    // Whether the output ends in an open element that has only its key fields so far.
    let mut in_keyed_element = false;
    let mut value = value;

    for (index, step) in steps.iter().enumerate() {
        let is_last = index + 1 == steps.len();
        let has_content = !is_last || value.is_some();
        match step {
            Step::Key(key) => {
                if !in_keyed_element {
                    text.push('{');
                }
                closers.push('}');
                if has_content {
                    text.push_str(if in_keyed_element { "," } else { "" });
                    text.push_str(&quoted(key));
                    text.push(':');
                }
                in_keyed_element = false;
            }
            Step::Index(_) | Step::Match(_) if in_keyed_element => {
                // An element that was selected by key is an object, so a list step cannot follow. End here.
                closers.push('}');
                return closed(text, &closers);
            }
            Step::Index(position) => {
                text.push('[');
                closers.push(']');
                if has_content {
                    let before = usize::try_from(*position).unwrap_or(0).min(FILLED as usize);
                    text.push_str(&"null,".repeat(before));
                }
            }
            Step::Match(members) => {
                text.push('[');
                closers.push(']');
                // If the path continues into the element, write its key fields. If it ends here, `value` is
                // the whole element and already has them.
                if !is_last {
                    push_key_fields(&mut text, members);
                    in_keyed_element = true;
                }
            }
            Step::Any | Step::AnyElement | Step::KeyLike(_) => {
                value = Some("null");
                break;
            }
        }
    }

    text.push_str(value.unwrap_or(if steps.is_empty() { "null" } else { "" }));
    closed(text, &closers)
}

fn closed(mut text: String, closers: &str) -> String {
    text.extend(closers.chars().rev());
    text
}

/// Opens a keyed element and writes its key fields: `{"task_key":"main"`.
fn push_key_fields(text: &mut String, members: &[(String, Literal)]) {
    for (index, (key, value)) in members.iter().enumerate() {
        text.push(if index == 0 { '{' } else { ',' });
        text.push_str(&quoted(key));
        text.push(':');
        match value {
            Literal::Text(content) => text.push_str(&quoted(content)),
            Literal::Bare(bare) => text.push_str(bare),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::path::PathSyntax;

    #[test]
    fn documents_of_one_value() {
        let table = [
            ("", Some("1"), "1"),
            ("a", Some("1"), "{\"a\":1}"),
            ("a", None, "{}"),
            ("a.b", None, "{\"a\":{}}"),
            ("a[1]", Some("2"), "{\"a\":[null,2]}"),
            ("a[k=\"x\"].b", Some("true"), "{\"a\":[{\"k\":\"x\",\"b\":true}]}"),
            ("a[k=\"x\"].b", None, "{\"a\":[{\"k\":\"x\"}]}"),
            ("a[k=\"x\"]", Some("{\"k\":\"x\",\"c\":1}"), "{\"a\":[{\"k\":\"x\",\"c\":1}]}"),
            ("a[k=\"x\"]", None, "{\"a\":[]}"),
            ("[k=\"x\"].b[0]", Some("1"), "[{\"k\":\"x\",\"b\":[1]}]"),
            ("t[\"a.b\"]", Some("1"), "{\"t\":{\"a.b\":1}}"),
            ("a[2]", None, "{\"a\":[]}"),
            ("[k=1][0]", Some("2"), "[{\"k\":1}]"),
            ("[k=1].b[1].c", None, "[{\"k\":1,\"b\":[null,{}]}]"),
        ];
        for (path, value, expected) in table {
            let path = Path::parse(path, PathSyntax::Own).unwrap();
            assert_eq!(nested_json(&path.0, value), expected, "{path}");
        }
    }

    #[test]
    fn long_paths_take_no_stack() {
        let path = Path(vec![Step::Key("a".to_owned()); 1_000_000]);
        assert!(nested_json(&path.0, Some("1")).ends_with(&format!(":1{}", "}".repeat(path.0.len()))));
    }
}
