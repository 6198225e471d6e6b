//! Finds the unchanged attributes that a module argument alone supplies. They show that the argument was not edited.

use super::caches::{ArgumentUses, SuppliedAttributes};
use crate::model::{AttributeTrace, Section};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Action, EditSource};
use resource_diff::syntax::cursor::Cursor;

/// The attributes that are examined for one argument.
const MAX_USES: usize = 10;

impl ReviewedPlan {
    /// The values, as JSON, of the unchanged attributes that only this argument supplies. They may be sensitive.
    pub(in crate::plan::trace) fn unchanged_values_from(
        &self,
        stack: usize,
        argument: &EditSource,
    ) -> &[String] {
        let uses = self.values.argument_uses.get_or_init(|| self.find_argument_uses());
        let Some(SuppliedAttributes { attributes, unchanged_values }) = uses.get(&(stack, argument.clone()))
        else {
            return &[];
        };

        unchanged_values.get_or_init(|| {
            attributes.iter().filter_map(|(id, attribute)| self.unchanged_value(*id, attribute)).collect()
        })
    }

    fn find_argument_uses(&self) -> ArgumentUses {
        let mut uses = ArgumentUses::new();
        for (id, change) in with_ids(self.changes()) {
            let exists_on_both_sides =
                matches!(self.happens(id), Action::NoOp | Action::Update | Action::Replace);
            let Some(written) = &change.written else { continue };
            if change.section != Section::Planned || !exists_on_both_sides {
                continue;
            }

            for trace in &written.traces {
                let Some(argument) = sole_argument(trace) else { continue };
                let supplied = uses.entry((change.stack, argument.clone())).or_default();
                if supplied.attributes.len() < MAX_USES {
                    supplied.attributes.push((id, trace.attribute.clone()));
                }
            }
        }
        uses
    }

    /// `attribute` is a dotted path without indexes, which leads through the first of several blocks.
    fn unchanged_value(&self, id: ChangeId, attribute: &str) -> Option<String> {
        let documents = self.documents(id)?;
        let [old, new] = [&documents.old, &documents.new].map(|side| {
            let value = attribute.split('.').try_fold(Cursor::root(side), |outer, name| {
                outer.elements().next().unwrap_or(outer).get(name)
            })?;
            (!value.is_opaque()).then(|| value.json())
        });
        old.filter(|old| Some(*old) == new).map(str::to_owned)
    }
}

fn sole_argument(trace: &AttributeTrace) -> Option<&EditSource> {
    match &trace.origins[..] {
        [origin] if !trace.has_untraced_inputs && !origin.is_per_instance => origin.argument.as_ref(),
        _ => None,
    }
}
