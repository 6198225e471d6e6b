//! Finds the supplied parameter values that the deployed stack may not have, because they select a new
//! mapping entry.
//!
//! ```text
//! lookup   !FindInMap [Images, !Ref AWS::Region, !Ref Size], with --parameter Size=large
//! old      eu-west-1: {small: ami-1}
//! new      eu-west-1: {small: ami-1, large: ami-2}
//! ```
//!
//! The old template cannot be deployed in `eu-west-1` with `large`, so the old value of `Size` is unknown. A
//! new region raises no such doubt, because no value of `Size` could be deployed there.

use super::evaluate::Evaluator;
use crate::model::Truth;
use crate::read::tools::cloudformation::OLD;
use crate::read::tools::cloudformation::values::parameters::{StackArguments, StackParameters};
use crate::read::tools::cloudformation::values::transition::Declaration;
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::cloudformation::values::written::changed_section;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The name of a lookup's mapping, or one of its two keys.
struct LookupKey {
    value: Expr,
    /// The parameters with an assumed value that it uses.
    assumed: Vec<String>,
}

impl LookupKey {
    /// Whether it may evaluate to a name, judging by its known parts.
    fn may_be(&self, name: &str) -> bool {
        match self.value.scalar() {
            Some(text) => text == name,
            None => self.value.parts().iter().filter_map(Expr::scalar).all(|part| name.contains(part)),
        }
    }
}

/// Makes the old value of each such parameter unknown.
pub fn withdraw_doubtful_values(arguments: &mut StackArguments, templates: [Cursor; 2]) {
    if arguments.assumed.is_empty() {
        return;
    }

    for name in doubtful_parameters(arguments, templates) {
        arguments.assumed.remove(&name);
        arguments.doubted.insert(name.clone());
        arguments.values[OLD].remove(&name);
        let change = arguments.changes.get(&name).copied().unwrap_or_default();
        arguments.changes.insert(name, change.max(Truth::Maybe));
    }
}

fn doubtful_parameters(arguments: &StackArguments, templates @ [old, new]: [Cursor; 2]) -> Vec<String> {
    let Some([old_mappings, new_mappings]) = changed_section(templates, Declaration::Mapping) else {
        return Vec::new();
    };

    // Pass the assumed parameters to the evaluator as edits, so that it reports which of them each key uses.
    let mut assumed = BTreeSet::new();
    assumed.extend(arguments.assumed.iter().map(|name| (Declaration::Parameter, name.clone())));
    let bindings = &StackParameters::new(templates, arguments).bindings[OLD];
    let evaluator = Evaluator::new(old, bindings, &assumed);
    let key_of = |written: Cursor| LookupKey {
        value: bindings.reveal(&evaluator.evaluate(written)).clone(),
        assumed: evaluator.take_used_edits().into_iter().map(|(_, (_, name))| name).collect(),
    };

    let mut names = Vec::new();
    for lookup in evaluated_lookups(old, &evaluator) {
        // Skip a lookup with a fourth argument, a default, because any key is then valid.
        let [mapping, first, second] = *lookup.elements().as_slice() else { continue };
        let keys = [mapping, first, second].map(key_of);

        let is_doubtful = if has_entry(&old_mappings, &keys) {
            adds_entry([&old_mappings, &new_mappings], &[&old_mappings], &keys)
        } else {
            // The old mappings lack the entry, so doubt the values, unless the same lookup also fails in the
            // new template. It is then probably never evaluated.
            has_entry(&new_mappings, &keys) || !has_lookup(new, lookup)
        };
        if is_doubtful {
            for key in keys {
                names.extend(key.assumed);
            }
        }
    }
    names
}

/// The arguments of each lookup that no condition is known to turn off.
fn evaluated_lookups<'t>(template: Cursor<'t>, evaluator: &Evaluator) -> Vec<Cursor<'t>> {
    let truth_of = |condition: Cursor| evaluator.condition(&condition.text()?).truth();

    let mut lookups = Vec::new();
    let mut pending = vec![template];
    while let Some(value) = pending.pop() {
        let is_resource_or_output = value.has("Type") || value.has("Value");
        if is_resource_or_output && value.get("Condition").and_then(truth_of) == Some(false) {
            continue;
        }
        if let [condition, then, otherwise] = *value.elements_of("Fn::If").as_slice()
            && let Some(is_true) = truth_of(condition)
        {
            pending.push(if is_true { then } else { otherwise });
            continue;
        }

        lookups.extend(value.get("Fn::FindInMap"));
        pending.extend(value.elements());
        pending.extend(value.entries().map(|(_, member)| member));
    }

    // Discard the parameters that the conditions used, so that they are not attributed to a lookup's key.
    evaluator.take_used_edits();
    lookups
}

/// Whether a template has a lookup with these arguments, in any layout.
fn has_lookup(template: Cursor, arguments: Cursor) -> bool {
    let arguments = Expr::from_json(arguments, 0);
    let (document, root) = template.location();
    document.descendants(root).any(|node| {
        Cursor::at(document, node)
            .get("Fn::FindInMap")
            .is_some_and(|own| Expr::from_json(own, 0) == arguments)
    })
}

fn has_entry(map: &Expr, keys: &[LookupKey]) -> bool {
    let Some((key, rest)) = keys.split_first() else { return true };
    map.fields().iter().any(|(name, entry)| key.may_be(name) && has_entry(entry, rest))
}

/// Whether the keys select a new entry where other values of the parameters select an old one. `reachable`
/// has the old maps that any values lead to.
fn adds_entry([old, new]: [&Expr; 2], reachable: &[&Expr], keys: &[LookupKey]) -> bool {
    let Some((key, rest)) = keys.split_first() else { return old.is_absent() && !reachable.is_empty() };
    let is_assumed = !key.assumed.is_empty() && key.value.scalar().is_some();

    new.fields().iter().filter(|(name, _)| key.may_be(name)).any(|(name, entry)| {
        let mut below = Vec::new();
        for map in reachable {
            if is_assumed {
                below.extend(map.fields().values());
            } else {
                below.extend(map.fields().get(name));
            }
        }
        adds_entry([old.get(name), entry], &below, rest)
    })
}
