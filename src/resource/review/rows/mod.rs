//! Builds the rows of a resource's diff, which every output shows.
//!
//! Most differences are one row. If the engine paired a list's elements by position, or compared a string or a block
//! whole, that value is compared again, and its rows replace those of the differences inside it.

mod container_defaults;
mod labels;
mod list_rows;
mod lists;
mod lost_quotes;
mod opened;
mod origins;
mod plain_settings;
mod policy_lists;
mod siblings;
mod values;
mod whole_object;

use super::{AssessedDifference, ReviewedResource};
use crate::read::objects::StreamPart;
use crate::resource::equivalence::same_policy_members;
use crate::schema::{
    Cause, ChangeKind, Classification, DiffRow, Embedded, EnclosingString, Finding, Range, ReallyChanges,
    ShownValue, ValueType,
};
use container_defaults::ContainerDefaults;
use json_diff::diff::{DiffSite, PathId};
use json_diff::json::Document;
use json_diff::path::Path;
use json_diff::sort::Gather;
pub use labels::SiblingCache;
use labels::{Labeler, PathLabel, ancestry};
use lists::is_rematched_list;
pub use lost_quotes::note_lost_quotes;
pub use policy_lists::clear_member_order;
use policy_lists::{as_policy_lists, is_in_statement};
use resource_diff::compare::Differences;
use resource_diff::syntax::cursor::Cursor;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
pub use values::with_unknown_members;
use values::{is_edit, is_value_edit, row_values};

/// How many lists and documents inside one another are compared again.
const MAX_NESTING: usize = 6;

/// Plan metadata that rows need in addition to the compared values.
#[derive(Clone, Copy)]
pub struct RowFacts<'f> {
    /// Whether an unknown value comes from the provider rather than from the configuration.
    pub is_computed: &'f dyn Fn(&AssessedDifference) -> bool,
    /// Whether a difference is a key that the service may have set. It does not stand for the other rows of its list.
    pub is_open: &'f dyn Fn(&AssessedDifference) -> bool,
    /// The whole old and new resource, if the plan compares only the changed paths.
    pub states: Option<[&'f Document; 2]>,
}

impl ReviewedResource {
    /// The rows of two documents. The fix reads them too, so they are built once.
    pub fn pair_rows(&self, is_open: &dyn Fn(&AssessedDifference) -> bool) -> &[DiffRow] {
        self.cache.pair_rows.get_or_init(|| self.build_pair_rows(is_open))
    }

    fn build_pair_rows(&self, is_open: &dyn Fn(&AssessedDifference) -> bool) -> Vec<DiffRow> {
        let facts = RowFacts { is_computed: &|each| each.consequence.is_some(), is_open, states: None };
        let is_in_stream = self.documents.stream == Some(StreamPart::Object);
        let of_object = if is_in_stream { self.whole_object_rows(facts) } else { None };
        let mut rows = of_object
            .unwrap_or_else(|| self.rows_at(Some(ValueLocation::default()), self.differences(), facts));

        for (id, row) in (0..).zip(&mut rows) {
            row.id = Some(id);
            note_lost_quotes(row);
        }
        rows
    }

    /// The rows for the differences of a plan's resource.
    pub fn rows(&self, differences: &[AssessedDifference], facts: RowFacts) -> Vec<DiffRow> {
        self.rows_at(None, differences, facts)
    }

    fn rows_at(
        &self,
        location: Option<ValueLocation>,
        differences: &[AssessedDifference],
        facts: RowFacts,
    ) -> Vec<DiffRow> {
        let has_ranges = location.is_some();
        let mut rows = Vec::new();
        if !self.has_three_sides() {
            let finding_ids = self.explained.finding_ids(&self.documents, self.first_finding);
            let mut builder = RowBuilder {
                location,
                finding_ids,
                ..RowBuilder::new(self, facts, &self.decision().sites.differences)
            };
            rows = builder.rows(differences, false);
        }

        // Three-way differences, and those that only the plan states, have no site to compare again. Build
        // their rows directly from their findings.
        if self.has_three_sides() || differences.iter().any(|each| each.site.is_none()) {
            let findings = self.findings(differences);
            // Differences without a site come last, as do their findings, so count them from the end.
            let siteless = differences
                .iter()
                .rev()
                .take_while(|each| self.has_three_sides() || each.site.is_none())
                .count();
            let states = facts.states.unwrap_or([&self.documents.old, &self.documents.new]);
            let [mut labeler, mut remote_labeler] = [self, self].map(Labeler::new);
            let live = self.three_way.as_ref().filter(|three_way| !three_way.is_gone());
            let pairs = differences[differences.len() - siteless..]
                .iter()
                .zip(&findings[findings.len() - siteless..]);
            for (difference, Finding { id, old, new, .. }) in pairs {
                let mut values = [old.clone(), new.clone()];
                if !has_ranges {
                    values.iter_mut().flatten().for_each(|value| value.range = None);
                }

                // Lists are compared by position, so the live resource may have another element at this
                // index. Keep only the parts of the label that also hold for the live resource.
                let mut label = labeler.label_in(states, &difference.path);
                if let Some(live) = live {
                    label = label
                        .agreeing_with(&remote_labeler.label_in([&live.remote, states[1]], &difference.path));
                }
                let row = row_of(self, difference, &label, values, facts);
                rows.push(DiffRow { findings: vec![*id], ..row });
            }
        }
        rows
    }

    /// The condition under which a task's containers are equivalent, if only a hidden network mode leaves that open.
    pub fn hidden_network_doubt(&self, difference: &AssessedDifference) -> Option<&'static str> {
        self.documents.gaps.as_ref()?;
        let defaults = ContainerDefaults::of(&self.documents, &difference.path)?;

        let facts = RowFacts { is_computed: &|_| false, is_open: &|_| false, states: None };
        defaults.hidden_condition(&self.rows(std::slice::from_ref(difference), facts))
    }

    /// Names a path in prose as its row does. Returns `None` if that is the path itself.
    pub fn label_of(&self, difference: &AssessedDifference, path: &Path) -> Option<String> {
        let site = difference.site?;
        if self.has_three_sides() || !path.contains(&difference.path) {
            return None;
        }
        let label = Labeler::new(self)
            .label(&self.decision().sites.differences, &PathLabel::default(), site.path)
            .text(path);
        (label != path.to_string()).then_some(label)
    }

    /// The lists in which an index does not mean the same element on both sides.
    pub fn mispaired_paths(&self, differences: &[AssessedDifference]) -> Vec<Path> {
        if self.has_three_sides() {
            return Vec::new();
        }
        let compared = &self.decision().sites.differences;
        let lists = self.mispaired_lists(compared, differences, false);
        lists.keys().map(|list| compared.paths.path(&compared.pairs, *list)).collect()
    }
}

/// The place of a value in the two documents.
#[derive(Default)]
struct ValueLocation {
    ranges: [Option<Range>; 2],
    strings: Vec<EnclosingString>,
    position: Path,
}

/// Builds the rows of one comparison: of the resource, or of a value that is compared again.
struct RowBuilder<'r> {
    reviewed: &'r ReviewedResource,
    facts: RowFacts<'r>,
    compared: &'r Differences,
    labeler: Labeler<'r>,
    /// The label of the compared value.
    base: PathLabel,
    /// Where the compared value is in two documents. `None` in a plan.
    location: Option<ValueLocation>,
    nesting: usize,
    /// By site. A value that is compared again has no findings of its own.
    finding_ids: BTreeMap<PathId, Vec<u32>>,
    /// The paths that have a difference below them.
    enclosing: OnceCell<BTreeSet<PathId>>,
}

impl<'r> RowBuilder<'r> {
    fn new(reviewed: &'r ReviewedResource, facts: RowFacts<'r>, compared: &'r Differences) -> RowBuilder<'r> {
        RowBuilder {
            reviewed,
            facts,
            compared,
            labeler: Labeler::new(reviewed),
            base: PathLabel::default(),
            location: None,
            nesting: 0,
            finding_ids: BTreeMap::new(),
            enclosing: OnceCell::new(),
        }
    }

    fn is_plan(&self) -> bool {
        self.location.is_none()
    }

    /// Builds the rows in document order. The differences in a mispaired list are handled together. `is_paired` says
    /// that the compared value is itself a list, and already paired by content.
    fn rows(&mut self, differences: &[AssessedDifference], is_paired: bool) -> Vec<DiffRow> {
        let mut lists = BTreeMap::new();
        if self.nesting < MAX_NESTING {
            lists = self.reviewed.mispaired_lists(self.compared, differences, is_paired);
        }

        let mut by_place: BTreeMap<PathId, Vec<&AssessedDifference>> = BTreeMap::new();
        for difference in differences {
            let Some(site) = difference.site else { continue };
            let list = ancestry(self.compared, site.path).into_iter().find(|outer| lists.contains_key(outer));
            by_place.entry(list.unwrap_or(site.path)).or_default().push(difference);
        }

        // Sort the places in the order of the compared sites, because `differences` lists groups first.
        let compared = self.compared;
        let places = compared
            .all
            .iter()
            .flat_map(|each| ancestry(compared, each.site.path).into_iter().chain([each.site.path]));
        let mut ordered: Vec<_> = places.filter_map(|place| by_place.remove_entry(&place)).collect();
        ordered.extend(by_place);

        let own_rows: BTreeSet<PathId> = ordered.iter().map(|(place, _)| *place).gather();
        let reshaped: Vec<_> = ordered.iter().map(|(place, _)| self.reshaped_around(*place)).collect();

        let mut rows = Vec::new();
        let mut places = ordered.iter();
        for run in reshaped.chunk_by(|a, b| a == b) {
            let start = rows.len();
            for (place, inside) in places.by_ref().take(run.len()) {
                let of_list = lists.get(place).and_then(|elements| self.list_rows(*place, elements, inside));
                rows.extend(of_list.unwrap_or_else(|| self.separate_rows(*place, inside, differences)));
            }

            if let Some(string) = run[0].filter(|string| !own_rows.contains(string)) {
                rows.extend(self.parsed_shape_row(string, &rows[start..]));
            }
        }
        rows
    }

    /// The rows of each of the differences `inside` one place, among `all` of the comparison.
    fn separate_rows(
        &mut self,
        place: PathId,
        inside: &[&AssessedDifference],
        all: &[AssessedDifference],
    ) -> Vec<DiffRow> {
        let mut rows = Vec::new();
        for difference in inside {
            let own = if is_rematched_list(difference) && has_effect_inside(&difference.path, all) {
                Vec::from_iter(self.rematched_order_row(difference))
            } else {
                self.difference_rows(difference, place)
            };
            rows.extend(self.with_findings(own, Some(difference)));
        }
        rows
    }

    /// The difference that stands for a list: the gravest, but an open key only if there is no other.
    fn leading<'d>(&self, inside: &[&'d AssessedDifference]) -> Option<&'d AssessedDifference> {
        let is_settled = |each: &&AssessedDifference| each.class.has_effect() && !(self.facts.is_open)(each);
        let settled: Vec<_> = inside.iter().copied().filter(is_settled).collect();
        gravest_of(&settled).or_else(|| gravest_of(inside))
    }

    /// Gives rows the IDs of the findings of their `source`.
    fn with_findings(&self, mut rows: Vec<DiffRow>, source: Option<&AssessedDifference>) -> Vec<DiffRow> {
        let ids =
            source.and_then(|each| self.finding_ids.get(&each.site?.path)).map_or(&[][..], Vec::as_slice);
        for row in &mut rows {
            let count = if row.within.is_some() { ids.len().min(1) } else { ids.len() };
            row.findings = ids[..count].to_vec();
        }
        rows
    }

    fn difference_rows(&mut self, difference: &AssessedDifference, place: PathId) -> Vec<DiffRow> {
        let site = difference.site.unwrap_or(DiffSite { path: place, kind: difference.kind });
        let row = self.row(difference, site);

        if difference.class == Classification::Different
            && let Some(lists) = as_policy_lists(&difference.path, &row)
        {
            return self.policy_list_rows(difference, site, row, lists);
        }

        self.opened_rows(difference, site, &row).unwrap_or_else(|| vec![row])
    }

    /// The elements that differ between a string and a list of a policy, or else the `row` as a matter of notation.
    fn policy_list_rows(
        &mut self,
        difference: &AssessedDifference,
        site: DiffSite,
        row: DiffRow,
        lists: [Document; 2],
    ) -> Vec<DiffRow> {
        if let Some(evidence) = same_policy_members(Cursor::root(&lists[0]), Cursor::root(&lists[1])) {
            return vec![DiffRow {
                cause: Cause::OneOrMany,
                really_changes: row.really_changes.min(ReallyChanges::ProbablyNot),
                evidence: Some(evidence),
                ..row
            }];
        }

        let elements = self.compared.with_documents(site, lists, Embedded::Json);
        let mut rows = self.inner_rows(elements, site.path, false);
        for inner in &mut rows {
            inner.within = Some(difference.path.to_string());
            inner.forces_replace = row.forces_replace;
        }
        if rows.is_empty() { vec![row] } else { rows }
    }

    fn row(&mut self, difference: &AssessedDifference, site: DiffSite) -> DiffRow {
        let context = self.reviewed.decision().sites.context_in(self.compared, site);
        let values = row_values(self.reviewed, &context, self.is_plan());
        let label = self.labeler.label(self.compared, &self.base, site.path);
        self.with_origin(row_of(self.reviewed, difference, &label, values, self.facts), &context)
    }

    fn inner_rows(&mut self, mut inner: Differences, place: PathId, is_paired: bool) -> Vec<DiffRow> {
        let differences =
            self.reviewed.explained.assess_inner(&self.reviewed.documents, &mut inner, is_paired);
        let mut builder = RowBuilder {
            base: self.labeler.label(self.compared, &self.base, place),
            location: self.locate(DiffSite { path: place, kind: ChangeKind::Update }),
            nesting: self.nesting + 1,
            ..RowBuilder::new(self.reviewed, self.facts, &inner)
        };
        builder.rows(&differences, is_paired)
    }

    /// Makes the rows inside a value agree with the verdict on the `whole` value.
    fn place_in(&self, whole: &AssessedDifference, rows: &mut [DiffRow]) {
        self.mark_forcing_rows(whole, rows);
        for row in rows {
            row.within = Some(whole.path.to_string());
            inherit_assessment(row, whole);
        }
    }

    /// Decides which rows are shown as forcing replacement. None is, unless the `whole` value forces it.
    fn mark_forcing_rows(&self, whole: &AssessedDifference, rows: &mut [DiffRow]) {
        let all_may_force = self.forces_as_a_whole(whole, rows);
        let has_edit = rows.iter().any(is_edit);
        let is_order_incidental = self.is_order_incidental(rows);

        for row in rows {
            // Beside a real edit, do not blame a row that is none. A move is still blamed if the order may matter.
            let may_be_cause = is_edit(row) || (row.moves.is_some() && !is_order_incidental);
            let is_incidental = has_edit && !may_be_cause;
            let is_suspect = all_may_force || row.forces_replace;
            row.forces_replace = whole.forces_replace && is_suspect && !is_incidental;
        }
    }

    /// Whether the replacement cannot be narrowed down to the rows that force it themselves: there are none, or
    /// the plan blames the whole value.
    fn forces_as_a_whole(&self, whole: &AssessedDifference, rows: &[DiffRow]) -> bool {
        // The rules for two documents say whether the order matters. A plan does not, so there a forcing move
        // explains nothing.
        let explains = |row: &DiffRow| row.forces_replace && (row.moves.is_none() || !self.is_plan());
        !rows.iter().any(explains) || self.reviewed.decision().plan_metadata.replace_paths.cover(&whole.path)
    }

    /// Whether a plan's replacement needs no move to explain it: another row forces it, and a value is edited.
    fn is_order_incidental(&self, rows: &[DiffRow]) -> bool {
        let has_other_cause = rows.iter().any(|row| row.forces_replace && row.moves.is_none());
        self.is_plan() && has_other_cause && rows.iter().any(is_value_edit)
    }
}

/// Only the whole value is assessed with the plan's evidence, such as drift. So a row of the same class takes
/// that assessment if it is masked, or claims a real change more strongly.
fn inherit_assessment(row: &mut DiffRow, whole: &AssessedDifference) {
    let is_overstated = row.really_changes > whole.really_changes();
    let is_masked = row.class == Classification::Masked;
    if row.class != whole.class || !(is_overstated || is_masked) {
        return;
    }

    if !row.is_scalar_mismatch() {
        row.cause = whole.cause;
    }
    row.really_changes = whole.really_changes();
    row.evidence.clone_from(&whole.assessment.evidence);
}

fn gravest_of<'d>(differences: &[&'d AssessedDifference]) -> Option<&'d AssessedDifference> {
    differences.iter().copied().max_by_key(|each| (each.class.has_effect(), each.really_changes()))
}

/// Whether the rows of a value are all cleared, although the value is not.
fn understate(rows: &[DiffRow], whole: &AssessedDifference) -> bool {
    let is_cleared = |row: &DiffRow| row.really_changes.is_spurious() || !row.class.has_effect();
    rows.is_empty() || (rows.iter().all(is_cleared) && !whole.really_changes().is_spurious())
}

fn has_effect_inside(list: &Path, differences: &[AssessedDifference]) -> bool {
    differences.iter().any(|each| each.class.has_effect() && list.contains(&each.path))
}

fn row_of(
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
    label: &PathLabel,
    [old, new]: [Option<ShownValue>; 2],
    facts: RowFacts,
) -> DiffRow {
    let is_unknown = new.as_ref().is_some_and(|value| value.r#type == ValueType::Unknown);
    DiffRow {
        label: label.text(&difference.path),
        path: difference.path.to_string(),
        id: None,
        embedded_in: None,
        origin: None,
        within: None,
        findings: Vec::new(),
        kind: difference.kind,
        old,
        new,
        class: difference.class,
        cause: difference.cause,
        really_changes: difference.really_changes(),
        evidence: difference.assessment.evidence.clone(),
        note: None,
        forces_replace: difference.forces_replace,
        computed: (is_unknown || difference.consequence.is_some()) && (facts.is_computed)(difference),
        context: label.context(&|| {
            is_in_statement(&difference.path)
                || reviewed.knowledge().security_sensitive(&difference.path).is_some()
        }),
        effect: None,
        mark: None,
        moves: None,
    }
}
