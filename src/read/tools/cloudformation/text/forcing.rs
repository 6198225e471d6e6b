//! Judges the printed changes of a resource against its schema, as the template reader does. The CDK marks only top-level
//! create-only properties, so it prints a change to a nested one as an update.

use super::tree::PropertyTree;
use crate::model::Truth;
use crate::read::tools::cloudformation::resource::predict::replacement;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::schemas::TypeSchema;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition};
use crate::read::tools::cloudformation::values::value::{Expr, Fields};
use json_diff::path::Step;

/// The schema paths that force or may force replacement. A value that the text does not show in full may differ anywhere.
pub fn forcing_paths(
    resource: &Transition,
    tree: &PropertyTree,
    schema: Option<TypeSchema>,
) -> Vec<(String, Truth)> {
    let (Some(old), Some(new)) = (resource.old.as_deref(), resource.new.as_deref()) else {
        return Vec::new();
    };
    let mut judged = new.properties.clone();
    for path in tree.valueless.iter().chain(&tree.partial) {
        if !is_attribute(&path.first_name()) {
            set_unknown(&mut judged, &path.0);
        }
    }
    let mut paths = replacement(schema, new.behavior(), &old.properties, &judged, Differ::STATIC);
    for (name, key) in new.behavior().immutable_items() {
        if *judged.get(name) == Expr::Unknown && may_edit_item([old, new], name, key) {
            paths.push((name.to_owned(), Truth::Maybe));
        }
    }
    paths
}

/// Whether the CDK's only doubt is the attribute list of a `DynamoDB` table, which follows its global indexes.
/// [`forcing_paths`] tells whether an existing attribute may be edited.
pub fn changes_global_index(resource: &Transition, tree: &PropertyTree) -> bool {
    let changes = |name: &str| resource.changed.contains_key(name);
    let is_only_doubt =
        matches!(&resource.forced_by[..], [(name, Truth::Maybe)] if name == "AttributeDefinitions");
    is_only_doubt
        && tree.damage.is_none()
        && changes("GlobalSecondaryIndexes")
        && !changes("LocalSecondaryIndexes")
        && !changes("KeySchema")
}

/// Whether a name is a key of the resource itself, which is printed like its properties.
pub fn is_attribute(name: &str) -> bool {
    ["CreationPolicy", "DeletionPolicy", "DependsOn", "Metadata", "UpdatePolicy", "UpdateReplacePolicy"]
        .contains(&name)
}

fn set_unknown(value: &mut Expr, path: &[Step]) {
    if value.is_absent() && !path.is_empty() {
        *value = Expr::Map(Fields::new());
    }
    match (value, path) {
        (Expr::Map(fields), [Step::Key(key), rest @ ..]) => {
            set_unknown(fields.entry(key.clone()).or_default(), rest);
        }
        (value, _) => *value = Expr::Unknown,
    }
}

/// Whether the excerpts of a list allow that one of its items is edited, rather than added or removed.
fn may_edit_item(sides: [&Definition; 2], name: &str, key: &str) -> bool {
    match sides.map(|side| items_in_excerpt(side.properties.get(name))) {
        [Some(old), Some(new)] => {
            let without_key = |items: &[Expr]| -> Vec<Expr> {
                items.iter().filter(|item| item.get(key).is_absent()).cloned().collect()
            };
            without_key(&old) != without_key(&new)
                || Differ::STATIC.edits_item(&Expr::List(old), &Expr::List(new), key) > Truth::No
        }
        _ => true,
    }
}

/// Reads the printed lines of a list of flat objects. The first and the last of a hunk may be incomplete.
fn items_in_excerpt(excerpt: &Expr) -> Option<Vec<Expr>> {
    let (mut items, mut fields) = (Vec::new(), Fields::new());
    for line in excerpt.scalar().filter(|text| text.contains('\n'))?.lines() {
        let line = line.trim().trim_end_matches(',');
        if ["{", "}", "[", "]", "..."].contains(&line) {
            if !fields.is_empty() {
                items.push(Expr::Map(std::mem::take(&mut fields)));
            }
        } else {
            let (name, value) = line.strip_prefix('"')?.split_once("\": ")?;
            if value.ends_with(['{', '[']) {
                return None;
            }
            fields.insert(name.to_owned(), Expr::Text(value.to_owned()));
        }
    }
    Some(items)
}
