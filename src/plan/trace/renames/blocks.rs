//! Writes renames as `moved` blocks that Terraform accepts. One block covers a whole module or resource where possible.

use super::matching::Matching;
use super::objects::{Index, Object, Objects, add, in_stack};
use crate::model::{AddressPart, ConfigSyntax, ResourceChange, Section, address_of, address_parts};
use crate::plan::trace::id::{ChangeId, with_ids};
use crate::schema::{Action, AddressMove, Event, MoveDoubt};
use std::cell::OnceCell;

/// Two module paths without the modules that both end with.
pub fn differing_modules(from: &str, to: &str) -> (String, String) {
    let (from, to) = (address_parts(from), address_parts(to));
    // Round down to whole modules, each of which is two parts: `module` and its name.
    let shared = shared_end(&from, &to) / 2 * 2;
    (address_of(&from[..from.len() - shared]), address_of(&to[..to.len() - shared]))
}

fn shared_end(from: &[AddressPart], to: &[AddressPart]) -> usize {
    from.iter().rev().zip(to.iter().rev()).take_while(|(one, other)| one == other).count()
}

/// The moves of a whole module or resource that would take one address to the other, widest first.
///
/// For `module.a[0].db.main` and `module.b[0].db.main`, they are `module.a` to `module.b`, and then `module.a[0]` to `module.b[0]`.
fn enclosing_moves(from: &str, to: &str) -> Vec<AddressMove> {
    let (from, to) = (address_parts(from), address_parts(to));
    let max_cut = shared_end(&from, &to).min(from.len().min(to.len()).saturating_sub(2));

    // Cut off the shared end, longest first. A module or a resource is two parts.
    let mut moves = Vec::new();
    for cut in (0..=max_cut / 2).rev().map(|pairs| pairs * 2) {
        let [from, to] = [&from, &to].map(|parts| &parts[..parts.len() - cut]);
        let (Some(old), Some(new)) = (from.last(), to.last()) else { break };
        let has_same_key = old.instance == new.instance && !old.instance.is_empty();

        let [from, to] = [from, to].map(address_of);
        if has_same_key {
            let [from, to] = [&from, &to].map(|address| without_last_key(address).to_owned());
            moves.push(AddressMove { from, to });
        }
        if cut > 0 {
            moves.push(AddressMove { from, to });
        }
    }
    moves
}

/// Whether a move follows a module call that gains or loses `count` or `for_each`.
pub fn changes_repetition(AddressMove { from, to }: &AddressMove) -> bool {
    without_last_key(from) == to || without_last_key(to) == from
}

pub fn without_last_key(address: &str) -> &str {
    let key = address_parts(address).last().map_or(0, |part| part.instance.len());
    &address[..address.len() - key]
}

/// The state that a move starts from.
pub struct Blocks<'o> {
    objects: &'o Objects<'o>,
    /// The changes by stack and each address that includes them.
    inside: OnceCell<Index>,
    /// By a wider move, the objects that it covers. Empty if it is not possible.
    wholes: Index,
}

impl<'o> Blocks<'o> {
    pub fn new(objects: &'o Objects<'o>) -> Blocks<'o> {
        Blocks { objects, inside: OnceCell::new(), wholes: Index::default() }
    }

    fn inside(&self, beside: &ResourceChange, address: &str) -> &[ChangeId] {
        let index = self.inside.get_or_init(|| {
            let mut index = Index::default();
            for (number, change) in
                with_ids(self.objects.changes()).filter(|(_, each)| each.section.has_resources())
            {
                for address in change.previous_address.iter().chain([&change.address]) {
                    let parts = address_parts(address);
                    for prefix in (2..=parts.len()).map(|length| address_of(&parts[..length])) {
                        add(&mut index, in_stack(change, without_last_key(&prefix)), number);
                        add(&mut index, in_stack(change, &prefix), number);
                    }
                }
            }
            index
        });
        index.get(&in_stack(beside, address)).map_or(&[], Vec::as_slice)
    }

    /// The planned resources of a module instance, including those of its modules. `beside` is any object of the same stack.
    pub fn members(&self, beside: &Object, instance: &str) -> std::vec::IntoIter<&'o Object<'o>> {
        let listed = self.inside(beside.change, instance).iter().filter_map(|index| self.objects.get(*index));
        let members =
            listed.filter(|each| each.action != Action::Read && is_in(&each.change.address, instance));
        members.collect::<Vec<_>>().into_iter()
    }

    /// Whether the state has an object at an address, or inside it.
    pub fn is_occupied(&self, beside: &ResourceChange, address: &str) -> bool {
        let planned = |index: &&ChangeId| self.objects.changes()[**index].section == Section::Planned;
        self.inside(beside, address).iter().filter(planned).any(|index| self.is_in_state(*index))
    }

    /// Terraform moves objects before it refreshes them, so one that drifted away is still in state.
    fn is_in_state(&self, index: ChangeId) -> bool {
        !matches!(self.objects.action(index), Some(Action::Create | Action::Read))
    }

    /// Why Terraform would reject or ignore the move of one object.
    pub fn obstacle(&self, object: ChangeId, slot: ChangeId) -> Option<MoveDoubt> {
        let [from, to] = [object, slot].map(|index| &self.objects.changes()[index]);
        if from.printed.is_redacted || to.printed.is_redacted {
            return Some(MoveDoubt::MaskedValues);
        }
        if from.tool.syntax != ConfigSyntax::Blocks {
            return None;
        }

        let is_rename = self.is_rename(object, slot);
        if from.previous_address.is_some() && !(is_rename && implied_move(from).is_some()) {
            return Some(MoveDoubt::AlreadyMoved);
        }
        if !is_rename {
            return to.previous_address.is_some().then_some(MoveDoubt::AlreadyMoved);
        }

        let at_target = if moves_whole(from, to) {
            self.inside(to, &to.address)
        } else {
            self.objects.at(to, &to.address)
        };
        if at_target.iter().any(|index| self.is_in_state(*index)) {
            return Some(MoveDoubt::TargetExists);
        }
        self.is_source_declared(object, slot).then_some(MoveDoubt::SourceDeclared)
    }

    /// Whether a `moved` block would fail with "Moved object still exists".
    pub fn is_source_declared(&self, object: ChangeId, slot: ChangeId) -> bool {
        let [from, to] = [object, slot].map(|index| &self.objects.changes()[index]);
        from.tool.syntax == ConfigSyntax::Blocks
            && self.is_rename(object, slot)
            && moves_whole(from, to)
            && !is_removed(from)
    }

    fn is_rename(&self, object: ChangeId, slot: ChangeId) -> bool {
        self.objects.action(object) == Some(Action::Delete)
            && self.objects.action(slot) == Some(Action::Create)
    }

    /// The widest move that includes an object, with all the objects that it covers.
    pub fn widest(
        &mut self,
        matching: &Matching,
        object: ChangeId,
        slot: ChangeId,
    ) -> Option<(AddressMove, &[ChangeId])> {
        let [old, new] = [object, slot].map(|index| &self.objects.changes()[index]);
        if old.tool.syntax != ConfigSyntax::Blocks {
            return None;
        }

        for whole in enclosing_moves(&old.address, &new.address) {
            let key = in_stack(old, &format!("{}\n{}", whole.from, whole.to));
            if !self.wholes.contains_key(&key) {
                let covered = self.covered(matching, old, &whole);
                self.wholes.insert(key.clone(), covered);
            }
            if !self.wholes[&key].is_empty() {
                return Some((whole, &self.wholes[&key]));
            }
        }
        None
    }

    /// The objects under `from`, if all of them go to the same relative address under `to`, and nothing else does. Otherwise empty.
    /// `beside` is any change in the same stack.
    fn covered(&self, matching: &Matching, beside: &ResourceChange, whole: &AddressMove) -> Vec<ChangeId> {
        let AddressMove { from, to } = whole;
        let changes = self.objects.changes();
        let length = address_parts(from).len();
        let is_of_instances = from.ends_with(']') || to.ends_with(']');
        let mut objects = self.at_end(beside, from, is_of_instances);
        objects.retain(|object| changes[*object].section == Section::Planned);

        // A module instance is gone if its call gains or loses `count` or `for_each`, or if a resource directly in it is
        // removed although still configured.
        let changes_repetition = changes_repetition(whole);
        let has_orphan = || {
            objects.iter().map(|object| &changes[*object]).any(|change| {
                let is_innermost = address_parts(&change.address).len() == length + 2;
                is_innermost && (change.written.is_some() || is_module_gone(change))
            })
        };
        let is_instance_gone = changes_repetition || (is_of_instances && has_orphan());
        // Otherwise, a resource that the input omits as unchanged could be under either address.
        if !is_instance_gone && self.objects.inputs.plan.stacks[beside.stack].omits_unchanged {
            return Vec::new();
        }

        let moves_along = |object: &ChangeId| {
            let change = &changes[*object];
            let is_gone = change.terraform.declared_parts < length || is_instance_gone;
            let destination = matching.destination[*object];
            let slot =
                destination.filter(|slot| slot.doubt.is_none() || slot.has_siblings || changes_repetition);
            let rest = slot.and_then(|slot| changes[slot.change].address.strip_prefix(to));
            let keeps_place = rest.is_some() && rest == change.address.strip_prefix(from);
            // The module is still the same one, so a member without a counterpart loses nothing by moving with it.
            let may_follow_call = changes_repetition && destination.is_none();
            is_gone
                && is_removed(change)
                && change.previous_address.is_none()
                && (keeps_place || may_follow_call)
        };

        // If a call loses its keys, moving one instance would put its member where a candidate from another one belongs.
        let instances = format!("{}[", without_last_key(from));
        let is_rival =
            |object: ChangeId| changes_repetition && changes[object].address.starts_with(&instances);
        let is_free = |slot: &ChangeId| {
            let object =
                matching.origin[*slot].filter(|object| object.doubt.is_none() || is_rival(object.change));
            !self.is_in_state(*slot)
                && object.is_none_or(|object| {
                    changes[object.change].address.strip_prefix(from)
                        == changes[*slot].address.strip_prefix(to)
                })
        };

        if objects.iter().all(moves_along) && self.at_end(beside, to, is_of_instances).iter().all(is_free) {
            objects
        } else {
            Vec::new()
        }
    }

    /// The changes under one end of a move. If either end has a key, `module.a` means only the instance without one.
    fn at_end(&self, beside: &ResourceChange, end: &str, is_of_instances: bool) -> Vec<ChangeId> {
        let is_included = |index: &ChangeId| {
            let change = &self.objects.changes()[*index];
            let mut addresses = change.previous_address.iter().chain([&change.address]);
            !is_of_instances || addresses.any(|address| is_in(address, end))
        };
        self.inside(beside, end).iter().copied().filter(is_included).collect()
    }

    /// Terraform moves `x` to `x[0]` and back by itself, but only while no block mentions that resource.
    pub fn implied(&self, object: ChangeId, slot: ChangeId) -> Vec<AddressMove> {
        let changes = self.objects.changes();
        let first = [object, slot].into_iter().flat_map(|index| {
            let resource = without_last_key(&changes[index].address);
            [resource.to_owned(), format!("{resource}[0]")]
                .map(|address| self.objects.at(&changes[index], &address))
        });
        let planned =
            first.flatten().map(|index| &changes[*index]).filter(|change| change.section == Section::Planned);
        planned.filter_map(implied_move).collect()
    }
}

/// Whether an address is inside a module instance.
pub fn is_in(address: &str, instance: &str) -> bool {
    address.strip_prefix(instance).is_some_and(|rest| rest.starts_with('.'))
}

/// Whether the plan states that an object is deleted because its module instance is gone.
pub fn is_module_gone(change: &ResourceChange) -> bool {
    change.stated.iter().flat_map(|stated| &stated.reasons).any(|reason| reason == "delete_because_no_module")
}

/// Without a key on either side, a block moves the whole resource.
fn moves_whole(from: &ResourceChange, to: &ResourceChange) -> bool {
    !from.address.ends_with(']') && !to.address.ends_with(']')
}

/// Whether an object is deleted because its block or module instance is gone, rather than its own instance key.
fn is_removed(change: &ResourceChange) -> bool {
    let reasons = change.stated.iter().flat_map(|stated| &stated.reasons);
    let mut events = reasons.filter_map(|reason| change.tool.reasons.iter().find(|(name, _)| name == reason));
    events.all(|(_, event)| *event == Event::Removed)
}

fn implied_move(change: &ResourceChange) -> Option<AddressMove> {
    let (from, to) = (change.previous_address.as_ref()?, &change.address);
    (from.strip_suffix("[0]") == Some(to) || to.strip_suffix("[0]") == Some(from))
        .then(|| AddressMove { from: from.clone(), to: to.clone() })
}
