//! Keys that let a report group similar changes without building their findings.

use crate::model::ResourceChange;
use crate::plan::trace::values::computed::is_computed_block;
use crate::plan::trace::values::digest::digest;
use crate::resource::{AssessedDifference, ReviewedResource};
use crate::schema::{Classification, GroupingKeys, ValueSketch};
use crate::secrets::Masking;
use json_diff::diff::PathId;
use json_diff::path::Step;
use resource_diff::decide::SiteContext;
use resource_diff::syntax::cursor::Cursor;
use sha2::{Digest, Sha256};
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// The characters of a value that its sketch has, after any long unchanged prefix. `js/view/plan/outline/sketch.ts` does the same.
const SKETCH_LENGTH: usize = 200;

/// Resources with equal keys have equal diffs. Computed values are left out, because their prior values differ between objects.
pub fn grouping_keys(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    differences: &[AssessedDifference],
    is_shown: impl Fn(&AssessedDifference) -> bool,
) -> Option<GroupingKeys> {
    let decision = reviewed.decision();
    // The keys do not cover an entry's drift, so such a resource is grouped by its rows.
    if !decision.drift.repaired.is_empty() {
        return None;
    }

    let mut shape = String::new();
    let mut values = Sha256::new();
    let mut sketches = Vec::new();
    let mut visited = BTreeSet::new();
    let mispaired_lists = LazyCell::new(|| reviewed.mispaired_paths(differences));

    for difference in differences {
        let is_computed = difference.class == Classification::Unknown && !difference.forces_replace;
        if is_computed && !is_shown(difference) {
            // A diff prints the number of hidden attributes, so hash the path of each, though not its value.
            values.update(difference.path.to_string());
            values.update([0]);

            // If a list's elements are paired by content instead of by index, the diff may print an old
            // element whole, with its computed members. So hash the old value too.
            let is_in_list = difference.path.0.iter().any(|step| matches!(step, Step::Index(_)));
            if is_in_list && mispaired_lists.iter().any(|list| list.contains(&difference.path)) {
                let context = decision.sites.context(difference.site?);
                values.update(context.old.map_or(&[][..], |node| context.documents.old.bytes(node)));
            }
            continue;
        }

        let context = decision.sites.context(difference.site?);
        if difference.class != Classification::Unknown {
            sketches.push(sketch(reviewed, difference, &context));
        }
        add_assessment(reviewed, difference, &context, &mut shape);
        add_enclosing_elements(&context, &mut visited, &mut values);
        // A wholly unknown block gets a row only if the resource configures it. Mark a computed one, so that
        // the two kinds get different keys.
        let is_block = context.new.is_some_and(|node| Cursor::at(context.documents.new, node).is_container());
        if is_block && is_computed_block(change, reviewed, &difference.path) {
            shape.push('?');
        }

        let is_container = decision.sites.differences.are_containers(context.site.path);
        for (document, node) in [(context.documents.old, context.old), (context.documents.new, context.new)] {
            let value = node.map_or(&[][..], |node| document.bytes(node));
            values.update(value);
            values.update([0]);
            shape.push(node.map_or('-', |node| char::from(b'a' + document.kind(node) as u8)));
            // The rows of a list or map depend on its contents, so make those part of the shape too.
            if is_container {
                shape.push_str(&digest(Sha256::new_with_prefix(value)));
            }
        }
    }

    add_masking(&reviewed.explained.masking, &sketches, &mut values);

    // Return digests, not text: text would need redaction, which could make two different paths equal.
    let edit = digest(values.chain_update(&shape));
    Some(GroupingKeys { edit, shape: digest(Sha256::new_with_prefix(shape)), values: sketches })
}

/// Appends a difference's path and assessment to the shape.
fn add_assessment(
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
    context: &SiteContext,
    shape: &mut String,
) {
    let flags = [
        difference.forces_replace,
        difference.consequence.is_some(),
        difference.suggested.is_some(),
        difference.assessment.evidence.is_some(),
        reviewed.decision().plan_metadata.secrets.paths().meet(&difference.path)
            || context.resolved().is_secret,
    ];

    shape.push_str(&difference.path.to_string());
    shape.extend([
        "\n",
        difference.class.as_str(),
        difference.cause.as_str(),
        difference.really_changes().as_str(),
    ]);
    shape.extend(flags.map(|flag| if flag { '1' } else { '0' }));
}

/// Separates resources whose values are equal, but redacted differently. Rules and provider facts mask by type.
fn add_masking(masking: &Masking, sketches: &[ValueSketch], hash: &mut Sha256) {
    hash.update(masking.resource_type());
    for path in masking.marks() {
        hash.update([0]);
        hash.update(path.to_string());
    }
    for sketch in sketches {
        hash.update(&sketch.key);
    }
}

/// Adds the values from which a row may take its selectors and context.
fn add_enclosing_elements(context: &SiteContext, visited: &mut BTreeSet<PathId>, hash: &mut Sha256) {
    let compared = context.differences;
    compared.paths.up(context.site.path, |path| {
        if !visited.insert(path) {
            return false;
        }
        let Some(node) = compared.paths.values(path).new else { return true };

        let list = Cursor::at(&compared.pair_at(path).new, node);
        for element in list.elements() {
            if list.length() > 1 {
                hash.update(element.json());
                continue;
            }
            let is_flat = |value: &Cursor| !value.is_map() && !value.elements().any(Cursor::is_container);
            element
                .entries()
                .map(|(_, value)| value)
                .filter(is_flat)
                .for_each(|value| hash.update(value.json()));
        }
        true
    });
}

fn sketch(
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
    context: &SiteContext,
) -> ValueSketch {
    let shown = reviewed.explained.masking.shown(context);
    let [old, new] =
        shown.map(|side| side.and_then(|side| side.text.or(side.redacted_text)).unwrap_or_default());
    let text = if new.is_empty() { &old } else { &new };
    let common = old.chars().zip(new.chars()).take_while(|(old, new)| old == new).count();
    let start = if common < SKETCH_LENGTH / 2 { 0 } else { common };
    ValueSketch {
        path: difference.path.to_string(),
        key: digest(Sha256::new_with_prefix(&old).chain_update([0]).chain_update(&new)),
        text: text.chars().skip(start).take(SKETCH_LENGTH).collect(),
    }
}
