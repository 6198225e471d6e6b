//! Assessed differences. Findings, groups, causes and verdicts are all projections of them.

use crate::resource::explain::{Assessment, Consequence};
use crate::schema::{Cause, ChangeKind, ChangedBy, Classification, Finding, Grade, ReallyChanges, steps};
use json_diff::diff::DiffSite;
use json_diff::path::{Path, Step};
use json_diff::sort::Gather;
use resource_diff::compare::Differences;
use std::collections::BTreeMap;

/// One logical difference. A reordered list is one, however many positions differ.
#[derive(Clone)]
pub struct AssessedDifference {
    pub path: Path,
    pub kind: ChangeKind,
    pub side: ChangedBy,
    pub class: Classification,
    pub cause: Cause,
    pub assessment: Assessment,
    pub forces_replace: bool,
    pub consequence: Option<Consequence>,
    /// The grade of a suggestion that fully resolves it.
    pub suggested: Option<Grade>,
    /// Whether it is an edit that forces no replacement once the suggested conversion gives both sides one type.
    pub is_update_if_converted: bool,
    /// The location of both values, if a two-way comparison found the difference.
    pub site: Option<DiffSite>,
}

impl AssessedDifference {
    pub fn new(
        path: Path,
        class: Classification,
        cause: Cause,
        assessment: Assessment,
    ) -> AssessedDifference {
        AssessedDifference {
            path,
            kind: ChangeKind::Update,
            side: ChangedBy::Local,
            class,
            cause,
            assessment,
            forces_replace: false,
            consequence: None,
            suggested: None,
            is_update_if_converted: false,
            site: None,
        }
    }

    /// Its top-level property.
    pub fn property(&self) -> String {
        self.path.first_name()
    }

    /// Whether it concerns a whole top-level property with one of these names.
    pub fn is_property_in<'n>(&self, names: impl IntoIterator<Item = &'n String>) -> bool {
        matches!(self.path.0.as_slice(), [Step::Key(key)] if names.into_iter().any(|name| name == key))
    }

    pub fn really_changes(&self) -> ReallyChanges {
        self.assessment.really_changes
    }

    /// The finding without its ID, values and suggestion.
    pub(super) fn finding(&self, message: String) -> Finding {
        Finding {
            id: 0,
            path: self.path.to_string(),
            steps: steps(&self.path),
            kind: self.kind,
            old: None,
            new: None,
            remote: None,
            side: self.side,
            class: self.class,
            cause: self.cause,
            really_changes: self.really_changes(),
            evidence: self.assessment.evidence.clone(),
            action: None,
            reason: None,
            forces_replace: self.forces_replace,
            consequence: self.consequence.is_some(),
            settled_by: None,
            embedded: None,
            message,
            group: None,
            suggestion: None,
        }
    }
}

/// Drops consequences of another change, and merges the differences in each shifted list, where an index names different
/// elements on the two sides.
pub fn independent(compared: &Differences, differences: &[AssessedDifference]) -> Vec<AssessedDifference> {
    let Differences { shifts, paths, pairs, .. } = compared;
    let mut slots: BTreeMap<Vec<Step>, Option<usize>> =
        shifts.iter().map(|list| (paths.path(pairs, *list).0, None)).gather();
    let mut merged = Vec::new();
    for difference in differences.iter().filter(|difference| difference.consequence.is_none()) {
        let mut ancestors = (0..difference.path.0.len()).map(|length| &difference.path.0[..length]);
        let Some(list) = ancestors.find(|ancestor| slots.contains_key(*ancestor)) else {
            merged.push(difference.clone());
            continue;
        };
        let slot = *slots.entry(list.to_vec()).or_default().get_or_insert_with(|| {
            let AssessedDifference { class, assessment, .. } = difference.clone();
            merged.push(AssessedDifference::new(Path(list.to_vec()), class, Cause::Real, assessment));
            merged.len() - 1
        });
        let whole = &mut merged[slot];
        whole.forces_replace |= difference.forces_replace;
        if difference.really_changes() > whole.really_changes() {
            (whole.class, whole.assessment) = (difference.class, difference.assessment.clone());
        }
    }
    merged
}
