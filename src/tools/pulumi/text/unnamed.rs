//! Groups the properties whose parent was cut off, so that no path names them as members of another value.
//!
//! ```text
//!   ~ name: "a" => "b"         name
//!     ...
//!       - [2]: "blue"          (unnamed)[2]
//!     ]
//! ```

use super::properties::{PrintedProperty, PropertyValue};
use crate::model::UNNAMED;

/// Returns an unnamed list if all keys are indexes, and otherwise an unnamed object.
pub fn parent_of(children: Vec<PrintedProperty>) -> PrintedProperty {
    let is_list = children.iter().all(is_element);
    container(children, is_list)
}

pub fn has_unnamed(properties: &[PrintedProperty]) -> bool {
    properties.iter().any(|property| property.key == UNNAMED)
}

/// Moves list elements and unnamed values below one unnamed member, because an object's keys must be unique names.
pub fn in_object(properties: Vec<PrintedProperty>) -> Vec<PrintedProperty> {
    if !has_unnamed(&properties) && !properties.iter().any(is_element) {
        return properties;
    }

    let (mut members, mut elements, mut unnamed) = (Vec::new(), Vec::new(), Vec::new());
    for property in properties {
        if is_element(&property) {
            elements.push(property);
        } else if property.key == UNNAMED {
            unnamed.push(property);
        } else {
            members.push(property);
        }
    }

    if !elements.is_empty() {
        unnamed.push(container(elements, true));
    }
    if unnamed.len() == 1 {
        members.append(&mut unnamed);
    } else {
        members.push(container(unnamed, true));
    }
    members
}

fn container(children: Vec<PrintedProperty>, is_list: bool) -> PrintedProperty {
    let is_changed = children.iter().any(|child| !child.marker.is_empty());
    PrintedProperty {
        marker: if is_changed { "~" } else { "" },
        key: UNNAMED,
        value: PropertyValue::Container { is_list, encoding: None, children },
        new_value: None,
        forces_replacement: false,
        column: 0,
    }
}

fn is_element(property: &PrintedProperty) -> bool {
    let index = property.key.strip_prefix('[').and_then(|rest| rest.strip_suffix(']'));
    index.is_some_and(|index| index.parse::<u32>().is_ok())
}
