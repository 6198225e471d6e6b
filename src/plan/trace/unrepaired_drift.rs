//! Notes the drift of a tool's entries that no update repairs.

use super::ReviewedPlan;
use super::id::ChangeId;
use crate::model::{ChangeValues, SideSpans};
use crate::schema::diagnostics::diagnostics;
use crate::schema::{Diagnostic, Input};
use json_diff::diagnostic::{Code, Problem};
use json_diff::path::Path;
use resource_diff::LiveDrift;
use resource_diff::name_list::listed;

/// When a resource drifted. Reports print only the first notes, so the most surprising comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum DriftTime {
    AfterApply,
    /// The entry has no `liveAfterApply`.
    Unknown,
    /// The service only rewrote the inputs.
    DuringApply,
}

impl ReviewedPlan {
    /// One note for each resource with such drift.
    pub(super) fn drift_notes(&self) -> Vec<(DriftTime, Diagnostic)> {
        let (times, problems): (Vec<_>, Vec<_>) =
            self.ids().filter_map(|id| self.unrepaired_drift(id)).unzip();
        times.into_iter().zip(diagnostics(problems, Input::Plan, &self.inputs.plan.source)).collect()
    }

    fn unrepaired_drift(&self, id: ChangeId) -> Option<(DriftTime, Problem)> {
        let change = &self.changes()[id];
        let ChangeValues::Pair(SideSpans { live: Some(_), live_after_apply, .. }) = change.values else {
            return None;
        };

        let resource = self.resource(id)?;
        let LiveDrift { unrepaired, rewritten, .. } = &resource.decision().drift;
        let time = match (unrepaired.is_empty(), live_after_apply) {
            (true, _) if rewritten.is_empty() => return None,
            (true, _) => DriftTime::DuringApply,
            (false, None) => DriftTime::Unknown,
            (false, Some(_)) => DriftTime::AfterApply,
        };

        // A path is cut where it enters a string, so both lists may have it.
        let others = rewritten.iter().filter(|path| unrepaired.binary_search(path).is_err());
        let paths: Vec<String> = unrepaired.iter().chain(others).map(Path::to_string).collect();
        let paths = listed(paths.iter().map(String::as_str), ", ");
        let message = format!("`{}` has drift that no update repairs, in {paths}", change.address);
        Some((time, Problem::new(Code::DriftUnrepaired, message, None)))
    }
}
