//! Turns the comparisons of a resource's IAM policies into its security changes.

use super::permissions::Permissions;
use super::policy::{Access, PolicyPair, compare_policies, policy_pairs};
use crate::model::ResourceChange;
use crate::resource::ReviewedResource;
use crate::schema::{Action, SecurityChange};
use json_diff::json::NodeKind;
use json_diff::path::{Path, Step};
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// The policies in one security setting.
pub struct ComparedPolicies<'r> {
    pairs: Vec<PolicyPair<'r>>,
    /// Those that may weaken security. Their grants may be values that the report does not display.
    pub weakening: Vec<SecurityChange>,
    /// The paths of the policies that are rewritten, with the same access.
    pub rewritten: Vec<Path>,
    /// Whether the access of a policy may change without a warning.
    pub has_other_change: bool,
}

impl<'r> ComparedPolicies<'r> {
    /// Compares the policies in a top-level attribute, except those that the input or a rule hides.
    pub fn of(
        change: &ResourceChange,
        reviewed: &'r ReviewedResource,
        action: Action,
        attribute: &Path,
    ) -> Self {
        let documents = &reviewed.documents;
        let [old, new] = [&documents.old, &documents.new]
            .map(|side| attribute.find(side).map(|node| Cursor::at(side, node)));
        let values = [old.filter(|_| action != Action::Create), new.filter(|_| action != Action::Delete)];

        let mut compared = ComparedPolicies {
            pairs: Vec::new(),
            weakening: Vec::new(),
            rewritten: Vec::new(),
            has_other_change: false,
        };
        for pair in policy_pairs(attribute, values) {
            // A replacement resets an attribute that the configuration does not set, so do not report a
            // policy that disappears in one as removed.
            let is_reset = action == Action::Replace && pair.new.is_none() && pair.path() == *attribute;
            if !is_reset && !is_withheld(reviewed, &pair) {
                compared.add(pair, change, reviewed);
            }
        }
        compared
    }

    fn add(&mut self, pair: PolicyPair<'r>, change: &ResourceChange, reviewed: &ReviewedResource) {
        let [old, new] = [&pair.old, &pair.new].map(|side| side.as_ref().map(|policy| policy.value));
        if old.map(Cursor::json) == new.map(Cursor::json) {
            self.pairs.push(pair);
            return;
        }

        let comparison = compare_policies(old, new);
        let mut grants: BTreeMap<Path, BTreeSet<String>> = BTreeMap::new();
        for warning in comparison.warnings {
            let statement = warning.statement.filter(|_| !warning.grants.is_empty());
            grants.entry(path_in(&pair, statement)).or_default().extend(warning.grants);
        }

        let [before, after] = comparison.unread.map(|json| Permissions::of(&json));
        let unread_grants = after.added(&before);
        if !unread_grants.is_empty() || after.denials < before.denials {
            grants.entry(pair.path()).or_default().extend(unread_grants);
        }

        if !grants.is_empty() {
            self.weakening.extend(grants.into_iter().map(|(path, grants)| SecurityChange {
                path: path.to_string(),
                may_weaken: true,
                grants: grants.into_iter().collect(),
                is_new: None,
            }));
        } else if comparison.access == Access::Same && is_as_written(change, reviewed, &pair.path()) {
            self.rewritten.push(pair.path());
        } else {
            self.has_other_change = true;
        }
        self.pairs.push(pair);
    }

    /// Whether a path of a created resource is in one of the policies.
    pub fn cover(&self, path: &Path) -> bool {
        self.pairs.iter().flat_map(PolicyPair::sides).any(|policy| policy.path.contains(path))
    }

    /// Whether a difference is in one of the policies. Its path may count the elements of either side.
    pub fn enclose(&self, context: &SiteContext) -> bool {
        let (paths, pairs) = (&context.differences.paths, &context.differences.pairs);
        let mut is_enclosed = false;
        paths.up(context.site.path, |outer| {
            let (documents, nodes) = (pairs.documents(paths.pair_of(outer)), paths.values(outer));
            is_enclosed |= self.pairs.iter().flat_map(PolicyPair::sides).any(|policy| {
                let node = Some(policy.value.location().1);
                (policy.value.is_in(documents.old) && nodes.old == node)
                    || (policy.value.is_in(documents.new) && nodes.new == node)
            });
            !is_enclosed
        });
        is_enclosed
    }
}

fn is_withheld(reviewed: &ReviewedResource, pair: &PolicyPair) -> bool {
    let rules = reviewed.decision().sites.differences.rules();
    pair.sides()
        .any(|policy| reviewed.explained.masking.withholds_at(rules, policy.value.location(), &policy.path))
}

/// Whether equal text in a policy means equal values, and each omitted part has its marker.
fn is_as_written(change: &ResourceChange, reviewed: &ReviewedResource, policy: &Path) -> bool {
    let side = reviewed.documents.new_side();
    let is_encoded =
        policy.find(side.document).is_some_and(|node| side.document.kind(node) == NodeKind::String);
    let has_placeholder =
        change.printed.redacted_paths.iter().any(|path| path.contains(policy) || policy.contains(path));

    !change.cloudformation.reevaluated_properties.contains(&policy.first_name())
        && !has_placeholder
        && (is_encoded || !side.is_partial(policy))
}

/// The path of a statement, unless the policy is a string or has no list of statements.
fn path_in(pair: &PolicyPair, statement: Option<usize>) -> Path {
    let mut path = pair.path();
    let statements = pair.new.as_ref().and_then(|policy| policy.value.get("Statement"));
    if let Some(index) = statement.and_then(|index| i64::try_from(index).ok())
        && statements.is_some_and(Cursor::has_elements)
    {
        path.0.extend([Step::Key("Statement".to_owned()), Step::Index(index)]);
    }
    path
}
