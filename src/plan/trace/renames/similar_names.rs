//! Suggests a rename in a Pulumi program from names alone, because Pulumi's table has no values.

use super::lineage::Placement;
use crate::model::{ConfigSyntax, ResourceChange, Section};
use crate::schema::Action;

const STACK_TYPE: &str = "pulumi:pulumi:Stack";

/// Whether the two are the only deletion and creation of their type, and their names share a telling word.
pub fn is_sole_similar_pair(pair: &Placement) -> bool {
    let Placement { objects, object, slot, .. } = *pair;
    let change = object.change;
    let is_program = change.tool.syntax == ConfigSyntax::Program && !change.tool.lists_own_resources;
    if !is_program || object.action != Action::Delete || slot.action != Action::Create {
        return false;
    }

    let (mut shared, new_words) = (words_in(&object.place.name), words_in(&slot.place.name));
    shared.retain(|word| new_words.contains(word) && !change.r#type.to_lowercase().contains(word));
    if shared.is_empty() {
        return false;
    }

    let in_stack = || objects.changes().iter().filter(|other| other.stack == change.stack);
    let is_of_pair = |other: &&ResourceChange| {
        other.r#type == change.r#type
            && other.section == Section::Planned
            && matches!(other.stated_action(), Some(Action::Create | Action::Delete))
    };
    if in_stack().filter(is_of_pair).nth(2).is_some() {
        return false;
    }

    // Ignore shared words that come from the project's or the stack's name. The stack's own resource is named
    // after both.
    let own_resource = in_stack().find(|other| other.r#type == STACK_TYPE);
    let own_name = own_resource.map_or_default(|stack| (stack.tool.parse_address)(&stack.address).name);
    let stack_name = &objects.inputs.plan.stacks[change.stack].name;
    let common = words_in(&format!("{own_name} {stack_name}"));
    shared.iter().any(|word| !common.contains(word))
}

/// `ordersDb-2` has "orders" and "db".
fn words_in(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && spaced.ends_with(char::is_lowercase) {
            spaced.push(' ');
        }
        spaced.push(letter);
    }

    let words = spaced.split(|each: char| !each.is_alphabetic()).filter(|word| word.chars().count() > 1);
    words.map(str::to_lowercase).collect()
}
