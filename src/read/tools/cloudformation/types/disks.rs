//! Translates an instance's `BlockDeviceMappings` to the settings that the data-loss guards read. Terraform has separate blocks for the
//! root volume and for data disks; a template has one list.

use crate::model::{Settings, Truth};
use crate::read::tools::cloudformation::values::facts::TypeBehavior;
use crate::read::tools::cloudformation::values::transition::Definition;
use crate::read::tools::cloudformation::values::value::Expr;

pub const DELETES_DATA_DISK: &str = "ebs_block_device.delete_on_termination";

pub fn settings(instance: &Definition) -> Settings {
    settings_of(instance.behavior(), instance.properties.get("BlockDeviceMappings"))
}

/// Returns the `delete_on_termination` settings of the data disks and of the root volume.
pub fn settings_of(behavior: TypeBehavior, mappings: &Expr) -> Settings {
    let roots = behavior.root_devices();
    let mut settings = Settings::new();
    if roots.is_empty() || mappings.is_absent() {
        return settings;
    }

    let is_root = |mapping: &Expr| roots.contains(mapping.get("DeviceName"));
    let mut deletes_data = Truth::No;
    // Visit nested values too, to include the mappings in each branch of a function such as `Fn::If`.
    mappings.visit(&mut |value| {
        if !is_root(value) {
            deletes_data = deletes_data.max(deletes_volume(value));
        }
    });

    let is_certain = mappings.items().iter().any(|mapping| {
        mapping.get("DeviceName").scalar().is_some()
            && !is_root(mapping)
            && deletes_volume(mapping) == Truth::Yes
    });
    let is_unreadable = matches!(mappings, Expr::Unknown | Expr::Text(_));
    if deletes_data > Truth::No || is_unreadable {
        // If the deletion is only possible, store an empty value, which the guards read as unknown.
        let value = if is_certain { "true" } else { "" };
        settings.insert(DELETES_DATA_DISK.into(), value.into());
    }

    let keeps_root = |mapping: &Expr| {
        is_root(mapping) && mapping.get("Ebs").get("DeleteOnTermination").truth() == Some(false)
    };
    if mappings.items().iter().any(keeps_root) {
        settings.insert("root_block_device.delete_on_termination".into(), "false".into());
    }
    settings
}

/// A volume that is attached at launch is deleted by default.
fn deletes_volume(mapping: &Expr) -> Truth {
    match mapping.get("Ebs") {
        Expr::Absent => Truth::No,
        volume @ Expr::Map(_) => match volume.get("DeleteOnTermination") {
            Expr::Absent => Truth::Yes,
            flag => flag.truth().map_or(Truth::Maybe, Truth::from),
        },
        _ => Truth::Maybe,
    }
}
