//! Says where a row of two documents is in the input, and what the rules say about its own key.

use super::RowBuilder;
use super::labels::{ancestry, values_at};
use crate::diagnostics::range;
use crate::diff::decide::SiteContext;
use crate::schema::{Action, DiffRow, EnclosingString, Range, RowOrigin};
use json_diff::diff::{DiffSite, PairId, PathId, PathPart, Side};
use json_diff::json::NodeKind;

/// The place of a value in the two documents.
#[derive(Default)]
pub struct ValueLocation {
    ranges: [Option<Range>; 2],
    strings: Vec<EnclosingString>,
}

impl RowBuilder<'_> {
    /// Adds the fields that only the rows of two documents have.
    pub(super) fn with_origin(&self, mut row: DiffRow, context: &SiteContext) -> DiffRow {
        let Some(ValueLocation { ranges, strings }) = self.locate(context.site) else { return row };

        for (value, range) in [&mut row.old, &mut row.new].into_iter().zip(ranges) {
            if let Some(value) = value {
                value.range = range;
            }
        }
        row.embedded_in = (!strings.is_empty()).then_some(strings);

        let has_fact = context.resolved().equality.as_ref().is_some_and(|rule| rule.source.is_some());
        row.origin = Some(RowOrigin {
            position: self.compared.paths.positional(&self.compared.pairs, context.site.path),
            is_settled_by_facts: row.class.is_same() && has_fact,
            forces_itself: context.effect().most == Action::Replace,
        });
        row
    }

    /// `None` in a plan.
    pub(super) fn locate(&self, site: DiffSite) -> Option<ValueLocation> {
        let outer = self.location.as_ref()?;
        let [old, new] = outer.ranges;

        let mut strings = outer.strings.clone();
        if self.compared.is_in_text(site.path) {
            let ancestors = ancestry(self.compared, site.path);
            strings.extend(ancestors.into_iter().filter_map(|path| self.string_opened_at(path)));
        }
        let ranges = [self.range(site, Side::Old).or(old), self.range(site, Side::New).or(new)];
        Some(ValueLocation { ranges, strings })
    }

    /// The range of a value, or of the string around it. `None` if the compared value is itself inside a string.
    fn range(&self, site: DiffSite, side: Side) -> Option<Range> {
        let input = self.reviewed.documents.pair().side(side);
        if !std::ptr::eq(input, self.compared.pairs.documents(PairId::MAIN).side(side)) {
            return None;
        }

        let span = input.span(self.compared.main_node(site, side));
        input.source().has(span).then(|| range(&input.line_index(), span))
    }

    fn string_opened_at(&self, path: PathId) -> Option<EnclosingString> {
        let compared = self.compared;
        if !matches!(compared.paths.part(path), PathPart::Inside { opaque: true }) {
            return None;
        }

        let format = compared.pair_at(path).embedded?;
        let written = values_at(compared, compared.paths.parent(path))?;
        let has_string = written.iter().any(|value| value.kind() == NodeKind::String);
        has_string
            .then(|| EnclosingString { path: compared.paths.path(&compared.pairs, path).to_string(), format })
    }
}
