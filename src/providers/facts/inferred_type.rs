//! Infers the type of a resource from the names of its attributes.

use super::TypeFacts;
use crate::model::{ChangeValues, Plan, ResourceChange, Section};
use crate::schema::{FactLookup, Format, Options};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, Source};
use json_diff::path::Path;
use resource_diff::rules::{Cost, Rule, Rules, Scope, Term, Word};
use serde_json::Value;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The types that have the keys of both documents, or else those of the new one, best first. Empty unless the caller wants inference.
pub fn fitting_types(lookup: &FactLookup, old: &Document, new: &Document) -> Vec<String> {
    let Some(find) = &lookup.fitting_types else { return Vec::new() };
    let in_new = new.property_names();
    let mut in_both = old.property_names();
    in_both.extend(in_new.iter().cloned());
    let find = |names: BTreeSet<String>| find(&Vec::from_iter(names).join("\n"));
    let types = find(in_both).or_else(|| find(in_new)).unwrap_or_default();
    types.lines().map(str::to_owned).collect()
}

/// The keys that only Old has. An inferred type may be wrong, so it does not say who set them.
#[derive(Default)]
pub struct UnsettledKeys {
    pub paths: Vec<Path>,
    /// The patterns of those that the type computes or defaults. Removing one forces no replacement.
    pub harmless: BTreeSet<Path>,
}

impl UnsettledKeys {
    /// Removes the keywords that would exclude these keys from the comparison.
    pub fn withdraw_from(&self, rules: &mut Vec<Rc<Rule>>, facts: &TypeFacts) {
        for rule in rules.iter_mut() {
            let is_harmless = self.harmless.iter().any(|key| rule.pattern.0.starts_with(&key.0));
            if is_harmless {
                *rule = rule.keeping(&|term| term.word == Word::Scope(Scope::Secret));
            } else if self.paths.iter().any(|path| rule.pattern.contains(path)) {
                *rule = rule
                    .keeping(&|term| !matches!(term.word, Word::Scope(Scope::Computed | Scope::Optional)));
            }
        }

        let mutable = |key: &Path| facts.rule(key.clone(), vec![Term::new(Word::Cost(Cost::Mutable), "")]);
        rules.extend(self.harmless.iter().map(mutable));
    }
}

/// Adds a `secret` rule for each value that is sensitive in a type that fits any of the documents.
pub fn with_fitting_secrets(mut rules: Rc<Rules>, lookup: &FactLookup, documents: &[&Document]) -> Rc<Rules> {
    let Some(find) = &lookup.masking_types else { return rules };
    let mut key_sets: Vec<BTreeSet<String>> = documents.iter().map(|each| each.property_names()).collect();
    key_sets.push(key_sets.iter().flatten().cloned().collect());

    let mut types = BTreeSet::new();
    for keys in key_sets {
        let found = find(&Vec::from_iter(keys).join("\n")).unwrap_or_default();
        types.extend(found.lines().map(str::to_owned));
    }

    for facts in types.iter().filter_map(|name| TypeFacts::find(lookup, name)) {
        let secret = |path| facts.rule(path, vec![Term::new(Word::Scope(Scope::Secret), "")]);
        let secrets: Vec<_> = facts.sensitive_paths(documents).into_iter().map(secret).collect();
        rules = Rc::new(rules.with_fallbacks(&secrets));
    }
    rules
}

/// In an excerpt of a Terraform plan, sets each missing type that the attribute names identify, and notes that it is inferred.
pub fn with_inferred_types(mut plan: Plan, options: &Options) -> Plan {
    if !matches!(plan.format, Format::TerraformText | Format::TerraformPlan) {
        return plan;
    }
    let Some(lookup) = &options.facts else { return plan };

    let is_untyped =
        |change: &&mut ResourceChange| change.r#type.is_empty() && change.section == Section::Planned;
    for change in plan.changes.iter_mut().filter(is_untyped) {
        let Some(r#type) = (lookup.infer_type)(&attribute_names(&plan.source, change)) else {
            continue;
        };
        let message = format!("the resource type `{type}` is inferred from the attribute names");
        plan.problems.push(Problem::new(Code::TypeInferred, message, None));
        change.r#type = r#type;
        change.is_type_inferred = true;
    }
    plan
}

/// The top-level names of both sides, one per line.
fn attribute_names(source: &Source, change: &ResourceChange) -> String {
    let ChangeValues::Pair(sides) = &change.values else { return String::new() };
    let texts = sides.old.iter().chain(&sides.new).map(|span| source.slice(*span));
    let values: Vec<Value> = texts.filter_map(|text| serde_json::from_str(text).ok()).collect();
    let keys = values.iter().filter_map(Value::as_object).flat_map(|object| object.keys());
    Vec::from_iter(keys.map(String::as_str).collect::<BTreeSet<_>>()).join("\n")
}
