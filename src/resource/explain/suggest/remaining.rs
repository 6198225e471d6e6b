//! Collects the differences that remain after suggestions are applied.

use crate::resource::explain::explainer::Explainer;
use crate::resource::explain::explanation::{Explanation, NestedDiff, RemainingDifference};
use crate::resource::explain::quoted::value_names;
use crate::schema::{Classification, Grade};
use json_diff::diff::PathId;
use resource_diff::compare::Differences;
use resource_diff::decide::SiteContext;

impl Explainer<'_> {
    /// The differences left after accepting suggestions up to a grade.
    pub fn remaining(&self, opened: &Differences, explanation: &Explanation, most: Grade) -> NestedDiff {
        let mut all = NestedDiff::default();
        let accepted = |index: Option<usize>| {
            index.map(|index| &explanation.suggestions[index]).filter(|suggestion| suggestion.grade <= most)
        };

        for (index, site) in explanation.sites.iter().enumerate().filter(|(_, site)| site.group.is_none()) {
            let context = self.context(opened, index);
            let classification = opened.all[index].classification;
            if !context.classify(classification).has_effect() {
                continue;
            }
            match (accepted(site.suggestion), &site.nested) {
                (Some(suggestion), _) if suggestion.settles_all => {
                    all.spurious += 1;
                    all.push_assumed(|| self.described(&context));
                }
                (Some(_), Some(nested)) => all.add(nested),
                _ => all.push(context.effect_of(classification), || self.described(&context)),
            }
        }

        for group in &explanation.groups {
            match accepted(group.suggestion) {
                Some(suggestion) if suggestion.settles_all => {
                    all.spurious += group.members.len();
                    all.push_assumed(|| self.described(&self.context_at(opened, group.path)));
                    all.add_assumed(&group.nested);
                }
                Some(_) => all.add(&group.nested),
                None => {
                    for context in group.members.iter().map(|index| self.context(opened, *index)) {
                        all.push(context.effect_of(Classification::Different), || self.described(&context));
                    }
                }
            }
        }

        // If the value is declared secret, give no example paths: a selector or a map key could quote it.
        if self.masking.withholds(&self.context_at(opened, PathId::ROOT)) {
            all.examples.clear();
            all.assumed_examples.clear();
        }
        all
    }

    fn described(&self, context: &SiteContext) -> RemainingDifference {
        let shown = self.masking.shown(context);
        let [old, new] = &shown;
        RemainingDifference { path: context.path(), values: value_names([old.as_ref(), new.as_ref()]) }
    }
}
