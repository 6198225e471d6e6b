//! Lets an object that only its settings describe, such as a password, follow the resources that were extracted with it.
//!
//! Once `aws_db_instance.billing` is paired with `module.billing.aws_db_instance.this`, `random_password.billing` belongs in
//! `module.billing.random_password.db`, although `module.auth` has an equal slot.

use super::objects::{Index, Object, add, bare, has_other_key, in_stack, is_text};
use crate::model::address::without_instances;
use crate::model::{ConfigSyntax, address_parts};

/// How an object is linked to a slot in another module. Greater is better.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Extraction {
    #[default]
    None,
    /// Another object moves between the same two modules.
    SameModules,
    /// This one also keeps its name or its keys.
    SameName,
    /// Its name or key has that of the new module.
    NamesModule,
}

/// The accepted moves to another module call, by their two modules.
#[derive(Default)]
pub struct Extractions(Index);

impl Extractions {
    pub fn add(&mut self, object: &Object, slot: &Object) {
        let is_other_call = without_instances(&object.place.module) != without_instances(&slot.place.module);
        if object.change.tool.syntax == ConfigSyntax::Blocks && is_other_call {
            add(&mut self.0, modules_of(object, slot), object.index);
        }
    }

    pub fn link(&self, object: &Object, slot: &Object) -> Extraction {
        if self.0.is_empty() || !self.0.contains_key(&modules_of(object, slot)) || has_other_key(object, slot)
        {
            return Extraction::None;
        }

        let keeps_name = object.place.name == slot.place.name || !object.keys.is_empty();
        if names_module(object, slot) {
            Extraction::NamesModule
        } else if keeps_name && object.keys == slot.keys {
            Extraction::SameName
        } else {
            Extraction::SameModules
        }
    }
}

fn modules_of(object: &Object, slot: &Object) -> String {
    in_stack(object.change, &format!("{}\n{}", object.place.module, slot.place.module))
}

/// `billing_password` has the words of `module.billing` and of `module.service["billing"]`.
fn names_module(object: &Object, slot: &Object) -> bool {
    let Some(module) = address_parts(&slot.place.module).pop() else { return false };
    let label = if is_text(module.instance) { bare(module.instance) } else { module.name };

    let words = |text: &str| format!(" {} ", text.replace(|mark: char| !mark.is_alphanumeric(), " "));
    words(&format!("{}{}", object.place.name, object.place.key)).contains(&words(label))
}
