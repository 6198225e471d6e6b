//! The report and its resources.

use super::cascade::CausedBy;
use super::finding::Counts;
use super::input::Format;
use super::outcome::{Action, Happens, Outcome, UpdateBody, Verdict};
use super::stack::Stack;
use serde::{Serialize, Serializer};
#[cfg(test)]
use ts_rs::TS;

/// What happens to each resource of the input. Findings, suggestions and diagnostics are read apart from it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "ReportFields"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// The version of these types: 1.
    pub schema: u32,
    /// What the input was read as.
    pub format: Format,
    /// Whether both documents are the same text, byte for byte.
    pub identical: bool,
    /// Counts over the resources.
    pub summary: Summary,
    /// At least one for a plan. Empty for a pair of documents and for refused input.
    pub stacks: Vec<Stack>,
    /// The resources in the order of the input; of a pair of documents, one.
    pub resources: Vec<Resource>,
    /// Resources that were changed outside the tool, as a plan lists them.
    pub drift: Vec<Resource>,
    /// Outputs of the stack or the root module that change.
    pub outputs: Vec<Resource>,
}

/// The version of these types that a report says.
const VERSION: u32 = 1;

/// A report of two documents with nothing in it.
impl Default for Report {
    fn default() -> Report {
        Report {
            schema: VERSION,
            format: Format::Pair,
            identical: false,
            summary: Summary::default(),
            stacks: Vec::new(),
            resources: Vec::new(),
            drift: Vec::new(),
            outputs: Vec::new(),
        }
    }
}

/// Counts over the resources of a report.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    /// How many resources the report has.
    pub resources: u32,
    /// To how many the plan does what. A list of old and new values does nothing: then all are 0.
    pub happens: ActionCounts,
    /// How many have which action by `verdict`.
    pub verdicts: ActionCounts,
    /// Replacements by the plan (where it says nothing, by `plain`) that the verdict makes an update or nothing.
    pub spurious_replaces: u32,
    /// Updates by the plan (where it says nothing, by `plain`) that the verdict makes nothing.
    pub spurious_updates: u32,
}

/// How many resources have each action.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(type = "Record<Action, number>"))]
pub struct ActionCounts([u32; Action::ALL.len()]);

impl ActionCounts {
    /// The actions that occur, weakest first.
    pub fn occurring(&self) -> impl Iterator<Item = (Action, u32)> {
        Action::ALL.iter().copied().zip(self.0).filter(|(_, count)| *count > 0)
    }
}

impl FromIterator<Action> for ActionCounts {
    fn from_iter<I: IntoIterator<Item = Action>>(actions: I) -> ActionCounts {
        let mut counts = ActionCounts::default();
        for action in actions {
            counts.0[action as usize] += 1;
        }
        counts
    }
}

impl Serialize for ActionCounts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(Action::ALL.iter().zip(self.0))
    }
}

/// What happens to one resource. Its findings are read by its `id`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
#[cfg_attr(test, ts(rename = "ResourceFields"))]
#[serde(rename_all = "camelCase")]
pub struct Resource {
    /// Unique in the report, over resources, drift and outputs.
    pub id: u32,
    /// The name of its stack; empty for a pair of documents.
    pub stack: String,
    /// Its address or URN; empty for a pair of documents.
    pub address: String,
    /// Its type; for a pair, that of the options.
    pub r#type: String,
    /// Its address before this plan, if it is moved.
    pub previous_address: Option<String>,
    /// The key of a deposed object: an old one that is still to be deleted.
    pub deposed: Option<String>,
    /// Why the plan defers the resource.
    pub deferred: Option<String>,
    /// What the plan does to it. Of a pair, what the engine makes of the provider's response to `Diff`, if that is given.
    pub happens: Option<Happens>,
    /// The outcome without equality rules: what a provider answers that compares values as they are written.
    pub plain: Outcome,
    /// The outcome with all rules in force.
    pub verdict: Verdict,
    /// How many differences of each class it has.
    pub counts: Counts,
    /// The resource at the root of the cascade that reaches this one.
    pub caused_by: Option<CausedBy>,
    /// What an update would send to the service, if there is one.
    pub update_body: Option<UpdateBody>,
}

impl Resource {
    /// Whether it says no more than that nothing differs and nothing happens.
    pub fn is_unchanged(&self) -> bool {
        let is_nothing = |happens: &Happens| {
            happens.action == Action::NoOp && happens.order.is_none() && happens.reasons.is_empty()
        };
        self.counts == Counts { unchanged: self.counts.unchanged, ..Counts::default() }
            && self.plain.action == Action::NoOp
            && self.verdict.action == Action::NoOp
            && self.verdict.stables.is_empty()
            && self.verdict.reasons.is_empty()
            && self.happens.as_ref().is_none_or(is_nothing)
            && self.previous_address.is_none()
            && self.deposed.is_none()
            && self.deferred.is_none()
    }
}

/// A resource of which no more is known than its outcome.
impl From<Outcome> for Resource {
    fn from(plain: Outcome) -> Resource {
        Resource {
            id: 0,
            stack: String::new(),
            address: String::new(),
            r#type: String::new(),
            previous_address: None,
            deposed: None,
            deferred: None,
            happens: None,
            verdict: Verdict {
                action: plain.action,
                at_least: plain.at_least,
                certainty: plain.certainty,
                replaces: plain.replaces.clone(),
                changes: plain.action != Action::NoOp,
                delete_before_replace: false,
                stables: Vec::new(),
                reasons: Vec::new(),
                changes_id: false,
            },
            plain,
            counts: Counts::default(),
            caused_by: None,
            update_body: None,
        }
    }
}
