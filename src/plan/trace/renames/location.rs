//! Detects that a slot is in another region or account than an object. A move would then orphan the object.

use super::objects::Object;
use crate::model::ATTRIBUTES;

pub fn is_elsewhere(object: &Object, slot: &Object) -> bool {
    ATTRIBUTES.locations.iter().any(|location| {
        let in_identifier = object.identities.iter().find_map(|id| location.find(id));
        let attribute = location.attribute.as_deref().unwrap_or_default();
        let Some(old) = in_identifier.or_else(|| object.old.first(attribute)) else { return false };
        if let Some(new) = slot.new.first(attribute) {
            return !new.eq_ignore_ascii_case(old);
        }
        // The slot has no location of its own, so check whether a provider setting lacks the old one. A
        // setting is JSON: the value itself, a list of allowed values, or an identifier that includes it.
        let mut settings = location.settings.iter().filter_map(|name| slot.change.settings.get(name));
        settings.any(|json| {
            let mut words = json.split(['"', ':']);
            json.len() > "null".len() && !words.any(|word| word.eq_ignore_ascii_case(old))
        })
    })
}
