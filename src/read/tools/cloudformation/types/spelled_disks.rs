//! Derives the disk settings of an `AWS::EC2::Instance` from its values, for the tools that spell this type in their own way.

use super::disks::{self, DELETES_DATA_DISK};
use crate::model::{DiskList, Settings, is_marker};
use crate::read::tools::cloudformation::values::facts::TypeBehavior;
use crate::read::tools::cloudformation::values::value::Expr;
use json_diff::json::NodeKind;
use resource_diff::syntax::cursor::Cursor;

/// The keys that decide the settings, at each depth of a mapping.
const KEYS: [&[&str]; 2] = [&["DeviceName", "Ebs"], &["DeleteOnTermination"]];

pub fn settings(list: DiskList) -> Settings {
    let behavior = TypeBehavior::of("AWS::EC2::Instance");
    let mut settings = disks::settings_of(behavior, &mappings(list));
    if list.may_omit_disks {
        settings.entry(DELETES_DATA_DISK.into()).or_default();
    }
    settings
}

fn mappings(DiskList { value, is_sensitive, .. }: DiskList) -> Expr {
    let Some(list) = value.filter(|list| list.kind() != NodeKind::Null) else { return Expr::Absent };

    let is_readable = list.kind() == NodeKind::List
        && list.elements().all(|mapping| mapping.is_map() && !mapping.is_special())
        && !is_sensitive;
    if !is_readable {
        return Expr::Unknown;
    }
    Expr::List(list.elements().map(|mapping| as_in_template(mapping, &KEYS)).collect())
}

fn as_in_template(value: Cursor, keys: &[&[&str]]) -> Expr {
    if value.is_special() || is_marker(value.json()) {
        return Expr::Unknown;
    }

    match keys {
        [names, deeper @ ..] if value.is_map() => {
            Expr::map(&mut value.members().filter_map(|(key, member)| {
                let name = names.iter().find(|name| key.replace('_', "").eq_ignore_ascii_case(name))?;
                Some(((*name).to_owned(), as_in_template(member, deeper)))
            }))
        }
        _ => Expr::from_json(value, 0),
    }
}
