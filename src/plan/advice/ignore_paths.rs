//! Finds the deepest path that a tool can ignore.

use crate::model::{ATTRIBUTES, ConfigSyntax, ResourceChange};
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{FixedProperty, PropertyForm};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};

/// The longest prefix of `path` that the tool's ignore list can express.
/// The form is `Block` if the path was shortened to a block that is known to be a set.
pub fn ignored_property(change: &ResourceChange, reviewed: &ReviewedResource, path: &Path) -> FixedProperty {
    let has_blocks = change.tool.syntax == ConfigSyntax::Blocks;
    let mut steps = path.0.clone();
    if let Some(Step::Key(name)) = steps.first_mut()
        && let Some(configured) = ATTRIBUTES.derived.get(name)
    {
        name.clone_from(configured);
    }

    let is_addressable = |length: &usize| match &path.0[*length] {
        Step::Key(_) => !has_blocks || !ATTRIBUTES.is_untyped(&change.r#type, &path.first_name()),
        // A Terraform replace path stops at a set, whose elements have no index. If one ends at this list,
        // take it for a set, and end the path here.
        Step::Index(_) => {
            !has_blocks || !change.replace_paths.iter().any(|forcing| forcing.0 == path.0[..*length])
        }
        _ => false,
    };
    steps.truncate(length_outside_strings(&reviewed.documents.old, path));
    steps.truncate(1 + (1..steps.len()).take_while(is_addressable).count());
    // Drop trailing indexes, because ignoring one position would not hide an insertion or a removal.
    while matches!(steps.as_slice(), [_, .., Step::Index(_)]) {
        steps.pop();
    }

    let is_set = |length: &usize| {
        let list = &steps[..*length];
        let is_indexed = matches!(steps.get(*length), Some(Step::Index(_)));
        let is_printed_as_set = change.printed.set_paths.iter().any(|set| set.0 == list);
        is_printed_as_set || (is_indexed && reviewed.is_set(&Path(list.to_vec())))
    };
    if has_blocks && let Some(length) = (1..=steps.len()).find(is_set) {
        return FixedProperty::new(&steps[..length], PropertyForm::Block, None);
    }

    let is_key = matches!(steps.as_slice(), [.., Step::Key(_), Step::Key(_)])
        && is_map(&reviewed.documents.old, &steps[..steps.len() - 1]);
    let form = if is_key { PropertyForm::Member } else { PropertyForm::Attribute };
    let is_index_assumed = unindexed_blocks(reviewed, &steps).next().is_some();
    FixedProperty { is_index_assumed, ..FixedProperty::new(&steps, form, None) }
}

/// Whether an ignore list can name a difference. If the input omits a block's index, only `[0]` can be offered, and only for a block
/// that has nothing else to identify it. A block with a selector is likely one of several.
pub fn is_addressable(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let length = ignored_property(change, reviewed, &difference.path).steps.len();
    let steps = &difference.path.0[..length.min(difference.path.0.len())];

    unindexed_blocks(reviewed, steps).all(|block| {
        let has_selector = reviewed.label_of(difference, &block).is_some_and(|label| !label.ends_with("[?]"));
        block.0.last() == Some(&Step::Index(0)) && !has_selector
    })
}

/// The blocks on a path whose index the input does not state.
fn unindexed_blocks(reviewed: &ReviewedResource, steps: &[Step]) -> impl Iterator<Item = Path> {
    let indexes = (1..steps.len()).filter(|at| matches!(steps[*at], Step::Index(_)));
    let unstated = indexes.filter(|at| reviewed.omits_indexes(&Path(steps[..*at].to_vec())));
    unstated.map(|at| Path(steps[..=at].to_vec()))
}

/// Counts the steps up to the first string. Any further steps address an embedded document.
fn length_outside_strings(document: &Document, path: &Path) -> usize {
    let mut nodes = path.0.iter().scan(document.root(), |node, step| {
        *node = match (step, document.kind(*node)) {
            (Step::Key(key), NodeKind::Map) => document.member(*node, key)?,
            (Step::Index(index), NodeKind::List) => {
                document.elements(*node).nth(usize::try_from(*index).ok()?)?
            }
            _ => return None,
        };
        Some(*node)
    });
    nodes.position(|node| document.kind(node) == NodeKind::String).map_or(path.0.len(), |index| index + 1)
}

/// JSON does not distinguish maps from objects, but nearly all maps hold only strings.
fn is_map(document: &Document, steps: &[Step]) -> bool {
    let object = Path(steps.to_vec()).find(document).filter(|node| document.kind(*node) == NodeKind::Map);
    object.is_none_or(|object| {
        document.members(object).all(|member| document.kind(member.value) == NodeKind::String)
    })
}
