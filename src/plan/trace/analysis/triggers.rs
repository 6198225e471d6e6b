//! Decides whether the fix for a spurious change also keeps a resource whose `replace_triggered_by` it fires.
//!
//! ```text
//! terraform_data.rotation   triggers_replace = 3 -> "3"
//! random_password.db        replace_triggered_by = [terraform_data.rotation]
//! ```
//!
//! Writing `3` again keeps both. But an update fires the trigger too, so the password is still replaced if
//! `terraform_data.rotation` also has a new `input`.

use crate::model::Truth;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::{ReviewedPlan, is_change};
use crate::resource::AssessedDifference;
use crate::schema::{LinkKind, ReallyChanges};

/// A trigger with more instances counts as a real change, because each of its dependents checks them all.
const MAX_INSTANCES: usize = 100;

/// The resource in `replace_triggered_by`, whose fix removes the replacement.
pub struct SpuriousTrigger {
    pub root: ChangeId,
    /// The least certain verdict among its instances.
    pub really_changes: ReallyChanges,
}

impl ReviewedPlan {
    /// The trigger of a resource, if nothing else changes that resource and all the trigger's changes are
    /// spurious.
    pub fn spurious_trigger(&self, index: ChangeId) -> Option<SpuriousTrigger> {
        if !self.changes()[index].terraform.has_sole_trigger {
            return None;
        }

        let root = self.changing(index, LinkKind::Trigger)?;
        let instances = self.instances_of(root);
        if instances.len() > MAX_INSTANCES {
            return None;
        }

        let mut really_changes = ReallyChanges::No;
        for instance in instances.iter().copied().filter(|each| is_change(self.happens(*each))) {
            really_changes = really_changes.max(self.verdict_if_restored(instance)?);
        }

        (!self.has_own_change(index)).then_some(SpuriousTrigger { root, really_changes })
    }

    /// Whether a triggered resource would also change without its trigger.
    fn has_own_change(&self, index: ChangeId) -> bool {
        let change = &self.changes()[index];
        let Some(reviewed) = self.resource(index) else { return true };
        let has_other_reason = change.other_reasons != ["trigger"] || change.terraform.is_tainted;
        if has_other_reason || !change.replace_paths.is_empty() || change.changes_secrecy {
            return true;
        }

        // Ignore the differences that any replacement has: recomputed values, and empty values that become
        // null, as in `tags = {} -> null`.
        let is_effect_of_replacement = |difference: &AssessedDifference| {
            let is_empty =
                reviewed.documents.sides().iter().all(|side| side.is_zero(&difference.path) == Truth::Yes);
            difference.consequence.is_some() || is_empty
        };
        !self.analysis(index).differences.iter().all(is_effect_of_replacement)
    }

    /// The verdict on a resource, if it is the root of its cascade and its fix leaves no change.
    fn verdict_if_restored(&self, index: ChangeId) -> Option<ReallyChanges> {
        let change = &self.changes()[index];
        if !self.is_modified(index) || !change.other_reasons.is_empty() || change.changes_secrecy {
            return None;
        }

        let (verdict, parents) = self.own_verdict(index);
        if !verdict.is_spurious() || !parents.is_empty() {
            return None;
        }

        // The fix restores only the causes of the action. Any other difference stays, even a spurious one, so
        // return no verdict if there is one that is not a mere consequence.
        let restored = self.causal_attributes(index).iter().filter(|each| each.differs_in_form());
        let is_gone = |difference: &AssessedDifference| {
            difference.consequence.is_some()
                || restored.clone().any(|each| each.path().contains(&difference.path))
        };
        self.analysis(index).differences.iter().all(is_gone).then_some(verdict)
    }
}
