//! Finds the Pulumi components whose rename explains that of their children.
//!
//! ```text
//! - Store orders             + Store sales             <- needs the alias `orders`
//! -   Table orders-items     +   Table sales-items     <- inherits `orders-items`
//! -   Topic log-orders       +   Topic log-sales       <- needs its own alias
//! ```

use crate::model::Place;
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::schema::{Action, AddressMove, MoveDoubt};
use json_diff::sort::Gather;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub struct RenamedComponents {
    /// By the deleted child. Built on first use.
    aliases: Option<BTreeMap<ChangeId, (RenamePair, AliasCoverage)>>,
}

/// How much of a set of moves the alias of one component declares.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum AliasCoverage {
    WholeSet,
    /// The set has other components, which need their own aliases.
    NeedsComponentAliases,
    /// The set has no other component, but resources that do not inherit the alias.
    NeedsResourceAliases,
}

impl RenamedComponents {
    /// The rename of the outermost component whose alias a deleted object would inherit.
    pub fn around(&mut self, plan: &ReviewedPlan, child: ChangeId) -> Option<(AddressMove, AliasCoverage)> {
        let (component, coverage) =
            self.aliases.get_or_insert_with(|| inherited_aliases(plan)).get(&child)?;
        let [from, to] = [component.old, component.new].map(|id| plan.changes()[id].address.clone());
        Some((AddressMove { from, to }, *coverage))
    }
}

fn inherited_aliases(plan: &ReviewedPlan) -> BTreeMap<ChangeId, (RenamePair, AliasCoverage)> {
    let outermost = outermost_renames(plan);
    let mut aliases = BTreeMap::new();

    for set in &plan.moves().sets {
        let children: Vec<(ChangeId, RenamePair)> =
            set.members.iter().filter_map(|member| Some((*member, *outermost.get(member)?))).collect();
        let Some((_, first)) = children.first() else { continue };

        let coverage = if children.iter().any(|(_, component)| component.old != first.old) {
            AliasCoverage::NeedsComponentAliases
        } else if children.len() < set.members.len() {
            AliasCoverage::NeedsResourceAliases
        } else {
            AliasCoverage::WholeSet
        };
        for (child, component) in children {
            aliases.insert(child, (component, coverage));
        }
    }
    aliases
}

/// A deletion, and the creation that takes its place.
#[derive(Clone, Copy)]
struct RenamePair {
    old: ChangeId,
    new: ChangeId,
}

fn outermost_renames(plan: &ReviewedPlan) -> BTreeMap<ChangeId, RenamePair> {
    let tree = ComponentTree::new(plan);
    let mut outermost = BTreeMap::new();
    let mut partners: BTreeMap<ChangeId, BTreeSet<ChangeId>> = BTreeMap::new();

    for child in ChangeId::all(plan.changes().len()) {
        let Some(destination) = plan.matching().destination[child] else { continue };
        let is_guessed = destination.doubt == Some(MoveDoubt::Ambiguous);

        let mut inner = RenamePair { old: child, new: destination.change };
        let mut inherits_alias = true;
        while let Some(parent) = tree.renamed_parent(inner) {
            inherits_alias &= tree.inherits_alias(inner, parent);
            if inherits_alias {
                outermost.insert(child, parent);
            } else if is_guessed {
                break;
            }

            partners.entry(parent.old).or_default().insert(parent.new);
            partners.entry(parent.new).or_default().insert(parent.old);
            inner = parent;
        }
    }

    // Drop a rename if either component is also paired with another: one alias cannot split or merge them.
    outermost.retain(|_, pair| partners[&pair.old].len() == 1 && partners[&pair.new].len() == 1);
    outermost
}

struct ComponentTree<'p> {
    plan: &'p ReviewedPlan,
    by_address: BTreeMap<&'p str, ChangeId>,
}

impl<'p> ComponentTree<'p> {
    fn new(plan: &'p ReviewedPlan) -> Self {
        let changes = plan.changes();
        let components = ChangeId::all(changes.len()).filter(|id| changes[*id].is_component);
        ComponentTree { plan, by_address: components.map(|id| (changes[id].address.as_str(), id)).gather() }
    }

    /// The old and new parent, if one is deleted and the other created.
    fn renamed_parent(&self, child: RenamePair) -> Option<RenamePair> {
        let parent = RenamePair { old: self.parent(child.old)?, new: self.parent(child.new)? };
        let actions = [parent.old, parent.new].map(|id| self.plan.happens(id));
        (actions == [Action::Delete, Action::Create]).then_some(parent)
    }

    /// Whether an alias between the parents would also keep the child.
    fn inherits_alias(&self, child: RenamePair, parent: RenamePair) -> bool {
        let changes = self.plan.changes();
        let keeps_type = changes[child.old].r#type == changes[child.new].r#type;
        let inherits_old_name = self.inherited_name(child.new, parent) == self.place(child.old).name;
        keeps_type && inherits_old_name
    }

    fn parent(&self, child: ChangeId) -> Option<ChangeId> {
        let address = self.plan.changes()[child].pulumi.parent.as_deref()?;
        let parent = *self.by_address.get(address)?;

        // Require a parent with a shorter module path. That excludes the stack, and cycles in damaged input.
        let is_nested = self.place(child).module.len() > self.place(parent).module.len();
        is_nested.then_some(parent)
    }

    /// If a child's name starts with its parent's, the engine substitutes the parent's old name.
    fn inherited_name(&self, child: ChangeId, parent: RenamePair) -> String {
        let name = self.place(child).name;
        match name.strip_prefix(&self.place(parent.new).name) {
            Some(suffix) => self.place(parent.old).name + suffix,
            None => name,
        }
    }

    fn place(&self, id: ChangeId) -> Place {
        let change = &self.plan.changes()[id];
        (change.tool.parse_address)(&change.address)
    }
}
