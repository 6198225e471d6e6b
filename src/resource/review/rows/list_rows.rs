//! The rows of a list whose elements are paired by content: those inside its elements, and one for its order.

use super::labels::values_at;
use super::lists::{holds_mismatch, is_rematched_list};
use super::values::is_value_edit;
use super::{RowBuilder, row_of, understate};
use crate::resource::review::AssessedDifference;
use crate::schema::{Cause, ChangeKind, Classification, DiffRow, ElementMove, ReallyChanges};
use json_diff::diff::{DiffSite, PairedElement, PathId, pair_by_content};
use json_diff::path::{Path, Step};
use resource_diff::rules::{EqualityWord, has_equality};
use resource_diff::syntax::cursor::Cursor;

impl RowBuilder<'_> {
    /// The rows that replace those of the differences `inside` a list. Returns `None` if the new pairing does
    /// not show them.
    pub(super) fn list_rows(
        &mut self,
        list: PathId,
        elements: &[PairedElement],
        inside: &[&AssessedDifference],
    ) -> Option<Vec<DiffRow>> {
        let gravest = self.leading(inside)?;
        let whole = AssessedDifference {
            path: self.compared.paths.path(&self.compared.pairs, list),
            kind: ChangeKind::Update,
            forces_replace: inside.iter().any(|each| each.forces_replace),
            site: Some(DiffSite { path: list, kind: ChangeKind::Update }),
            ..gravest.clone()
        };

        // If this list is the whole content of an opened string, it was compared without that string's rules,
        // so do not treat it as a set.
        let is_opened = self.nesting > 0 && self.compared.paths.is_whole(list);
        if !is_opened && has_equality(self.compared.equalities_of(list), EqualityWord::Set) {
            return self.set_rows(&whole, elements, inside);
        }
        if !gravest.class.has_effect() {
            return None;
        }
        let rows = self.ordered_rows(&whole, elements, gravest.path == whole.path)?;
        Some(self.with_findings(rows, Some(gravest)))
    }

    /// The rows of a list with a `set` rule, for which the engine does not say which elements it converted.
    fn set_rows(
        &mut self,
        whole: &AssessedDifference,
        elements: &[PairedElement],
        inside: &[&AssessedDifference],
    ) -> Option<Vec<DiffRow>> {
        let list = whole.site?.path;
        let mut rows = self.inner_rows(self.compared.with_pairing(list, elements), list, true);

        // The rules can match elements whose content is not alike. Discard these rows if they show more edits
        // than the rules found, or disagree on whether anything changes.
        let changes = inside.iter().filter(|each| each.class.has_effect()).count();
        let edits = rows.iter().filter(|row| row.class.has_effect() && !row.is_scalar_mismatch()).count();
        let contradicts_rules =
            edits > changes || rows.iter().any(|row| row.class.has_effect()) != (changes > 0);
        if contradicts_rules || understate(&rows, whole) {
            return None;
        }

        self.place_in(whole, &mut rows);
        let mut rows = self.with_findings(rows, self.leading(inside));
        if let Some(own) = inside.iter().find(|each| is_rematched_list(each) && each.path == whole.path) {
            let order = Vec::from_iter(self.rematched_order_row(own));
            rows.extend(self.with_findings(order, Some(own)));
        }
        Some(rows)
    }

    /// `is_one_difference` says that `whole` was assessed as a list, and does not stand for an element.
    fn ordered_rows(
        &mut self,
        whole: &AssessedDifference,
        elements: &[PairedElement],
        is_one_difference: bool,
    ) -> Option<Vec<DiffRow>> {
        let site = whole.site?;
        let lists = values_at(self.compared, site.path)?;
        let is_edited_set = whole.really_changes() == ReallyChanges::Yes && self.reviewed.is_set(&whole.path);
        let are_scalars = !lists.iter().flat_map(|list| list.elements()).any(Cursor::is_container);
        // If containers change type, as from `["a"]` to `[{"id": "a"}]`, one row shows that best. Do not
        // split such a list into rows, unless the pairing finds a type mismatch.
        let is_retyped = whole.cause == Cause::Type && is_one_difference;
        if is_retyped && !are_scalars && !holds_mismatch(self.compared, site.path, elements) {
            return None;
        }

        // A reordered list of scalars is normally shown as one value. Do not do that if an element is
        // sensitive, because the whole list would be masked.
        let (document, node) = lists[1].location();
        let has_secret = self.reviewed.explained.masking.is_marked(document, node, &whole.path);
        if are_scalars && has_move(elements) && !is_edited_set && !has_secret {
            return self.reordered_scalar_rows(whole, elements, is_one_difference);
        }

        let mut rows = self.inner_rows(self.compared.with_pairing(site.path, elements), site.path, true);
        let has_edit = rows.iter().any(is_value_edit);
        let needs_order_row = has_move(elements) && !(is_edited_set && has_edit);
        if needs_order_row {
            let label = self.labeler.label(self.compared, &self.base, site.path);
            let mut order = DiffRow {
                class: Classification::Different,
                cause: Cause::Order,
                moves: Some(self.moves(&whole.path, lists, elements)),
                ..row_of(self.reviewed, whole, &label, [None, None], self.facts)
            };
            if has_edit || !is_one_difference {
                (order.really_changes, order.evidence) = (ReallyChanges::Unknown, None);
            }
            if order.forces_replace && !self.is_plan() {
                order.forces_replace = self.order_forces(site.path, elements);
            }
            rows.push(
                self.with_origin(order, &self.reviewed.decision().sites.context_in(self.compared, site)),
            );
        }

        if understate(&rows, whole) {
            return None;
        }
        self.place_in(whole, &mut rows);
        Some(rows)
    }

    /// A row for each type mismatch, and one that shows both lists.
    fn reordered_scalar_rows(
        &mut self,
        whole: &AssessedDifference,
        elements: &[PairedElement],
        is_one_difference: bool,
    ) -> Option<Vec<DiffRow>> {
        // Do not show an excerpt's list as reordered: the placeholders for its omitted elements are all
        // alike, and only seem to move.
        if self.reviewed.is_excerpt(&whole.path) {
            return None;
        }

        let site = whole.site?;
        let within = (!is_one_difference).then(|| whole.path.to_string());
        let mut outer = DiffRow { within, ..self.row(whole, site) };
        if outer.new.as_ref()?.masked.is_some() || !holds_mismatch(self.compared, site.path, elements) {
            return Some(vec![outer]);
        }

        let mut rows = self.inner_rows(self.compared.with_pairing(site.path, elements), site.path, true);
        rows.retain(DiffRow::is_scalar_mismatch);
        self.place_in(whole, &mut rows);
        if outer.cause == Cause::Type {
            outer.cause = Cause::Order;
        }
        rows.push(outer);
        Some(rows)
    }

    /// The row of a list that a rule has matched, if its elements have their own. Both lists would repeat their
    /// changes. `None` if the elements only shift, as after an insertion.
    pub(super) fn rematched_order_row(&mut self, list: &AssessedDifference) -> Option<DiffRow> {
        let site = list.site?;
        let context = self.reviewed.decision().sites.context_in(self.compared, site);
        let are_lists = values_at(self.compared, site.path)?.iter().all(|each| each.has_elements());
        if are_lists && !has_move(&pair_by_content(context.documents, context.old?, context.new?, false)) {
            return None;
        }
        Some(DiffRow { old: None, new: None, moves: Some(Vec::new()), ..self.row(list, site) })
    }

    /// Whether the moves alone would force replacement.
    fn order_forces(&self, list: PathId, elements: &[PairedElement]) -> bool {
        let reordered = self.compared.with_order_alone(list, elements);
        self.reviewed.decision().sites.decide_sites(&reordered).iter().any(|each| each.forces_replace())
    }

    fn moves(&mut self, list: &Path, lists: [Cursor; 2], elements: &[PairedElement]) -> Vec<ElementMove> {
        let [olds, news] = lists.map(|list| list.elements().collect::<Vec<_>>());
        let moves = elements.iter().filter_map(|element| {
            let (from, to) = (element.moved_from?, element.index);
            if from == to {
                return None;
            }

            let path = list.join(Step::Index(to.into()));
            let selector =
                self.labeler.identify(&path, lists, [olds[from as usize], news[to as usize]]).selector;
            Some(ElementMove { selector, from, to })
        });
        moves.collect()
    }
}

fn has_move(elements: &[PairedElement]) -> bool {
    elements.iter().any(|element| element.moved_from.is_some())
}
