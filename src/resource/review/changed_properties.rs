//! Lists the changed top-level properties with both values, for custom planners.

use super::explained_decision::masking;
use super::findings::three_way::is_declared;
use super::resource::ReviewedResource;
use crate::resource::verdict::ThreeWay;
use crate::schema::{ChangedProperty, FieldAction, PropertyAction};
use crate::secrets::Masking;
use indexmap::IndexMap;
use json_diff::json::{self, Decimal, Document, Float, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::normalize::reference_id;
use resource_diff::rules::{EqualityWord, Term, has_equality};

/// The JSON in place of a masked value, which tells it from an absent one.
const WITHHELD: &str = "\"(secret)\"";

/// A difference that affects the action, between an update's source and target values.
struct CostlyDifference<'d> {
    context: SiteContext<'d>,
    forces_replace: bool,
}

impl ReviewedResource {
    /// Empty if the resource is created or deleted.
    pub fn changed_properties(&self) -> Vec<ChangedProperty> {
        match &self.three_way {
            Some(three_way) if three_way.is_gone() => Vec::new(),
            Some(three_way) => self.against_remote(three_way),
            None => {
                let costly = self.decision().sites.contexts(SiteDecision::has_effect);
                let mut costly = costly.map(|(decision, context)| CostlyDifference {
                    context,
                    forces_replace: decision.forces_replace()
                        && self.decision().can_replace(&context.property()),
                });
                changed_properties(&mut costly, self.documents.are_objects, &|context| {
                    self.explained.masking.unrevealed_reason(context).is_some()
                })
            }
        }
    }

    /// A three-way update starts from the remote value. A secret on one side is secret on all.
    fn against_remote(&self, three_way: &ThreeWay) -> Vec<ChangedProperty> {
        let costly = three_way.fields.iter().filter(|field| field.decision.action != FieldAction::Skip);
        let mut costly = costly.filter_map(|field| {
            let [local, drift] = three_way.contexts(self.decision(), &field.difference);
            let forces_replace = field.decision.action == FieldAction::Recreate
                && self.decision().can_replace(&field.difference.path.first_name());
            Some(CostlyDifference { context: drift.or(local)?, forces_replace })
        });

        let local_masking = &self.explained.masking;
        let drift_masking: Option<Masking> =
            three_way.drift.as_ref().map(|drift| masking(drift, &self.explained.display));
        let documents: [&Document; 3] = [&self.documents.old, &self.documents.new, &three_way.remote];
        changed_properties(&mut costly, self.documents.are_objects, &|context| {
            let path = Path(vec![Step::Key(context.property())]);
            local_masking.unrevealed_reason(context).is_some()
                || drift_masking.as_ref().is_some_and(|masking| masking.unrevealed_reason(context).is_some())
                || documents.iter().any(|document| is_declared(document, &path))
        })
    }
}

/// `are_objects` says which of the old and the new document were given as JavaScript objects.
fn changed_properties<'d>(
    costly: &mut dyn Iterator<Item = CostlyDifference<'d>>,
    are_objects: [bool; 2],
    is_masked: &dyn Fn(&SiteContext) -> bool,
) -> Vec<ChangedProperty> {
    let mut changed: Vec<ChangedProperty> = Vec::new();
    let mut indexes: IndexMap<String, usize> = IndexMap::new();

    for CostlyDifference { context, forces_replace } in costly {
        let context = context.of_property();
        let property = context.property();
        let index = *indexes.entry(property.clone()).or_insert(changed.len());
        if index == changed.len() {
            changed.push(changed_property(property, &context, are_objects, is_masked(&context)));
        }
        if forces_replace {
            changed[index].action = PropertyAction::Replace;
        }
    }
    changed
}

fn changed_property(
    property: String,
    context: &SiteContext,
    [is_old_object, is_new_object]: [bool; 2],
    masked: bool,
) -> ChangedProperty {
    let action = match (context.old, context.new) {
        (None, _) => PropertyAction::Add,
        (_, None) => PropertyAction::Delete,
        _ => PropertyAction::Update,
    };
    let value = |document, node: Option<NodeId>, is_object| {
        let node = node?;
        if masked {
            return Some(WITHHELD.to_owned());
        }
        Some(for_javascript(document, node, references(context, document, node), is_object))
    };

    ChangedProperty {
        property,
        old_value: value(context.documents.old, context.old, is_old_object),
        new_value: value(context.documents.new, context.new, is_new_object),
        action,
        masked,
    }
}

/// The objects in a property's value to which the `ref` rule applies, each with its ID.
fn references(property: &SiteContext, document: &Document, value: NodeId) -> Vec<(NodeId, NodeId)> {
    let rules = property.differences.rules();
    let mut found = Vec::new();
    if !rules.rules().iter().any(|rule| has_equality(&rule.equalities, EqualityWord::Ref)) {
        return found;
    }

    let mut pending = vec![(value, property.path())];
    while let Some((node, path)) = pending.pop() {
        let state = rules.at(&path);
        let key = state.resolved.equalities().iter().find_map(Term::reference_key);
        if let Some(id) = key.and_then(|key| reference_id(document, node, key)) {
            found.push((node, id));
        } else if key.is_some() || state.leads_on() {
            let child = |node, step| (node, path.join(step));
            if document.kind(node) == NodeKind::Map {
                pending.extend(
                    document
                        .members(node)
                        .map(|member| child(member.value, Step::Key(document.text(member.key)))),
                );
            } else {
                pending.extend(
                    document.elements(node).zip(0..).map(|(item, index)| child(item, Step::Index(index))),
                );
            }
        }
    }
    found
}

/// The JSON of a value, with references reduced to their IDs and numbers that JavaScript would round written as strings.
fn for_javascript(
    document: &Document,
    node: NodeId,
    references: Vec<(NodeId, NodeId)>,
    is_object: bool,
) -> String {
    let is_inexact = |node: &NodeId| {
        document.kind(*node) == NodeKind::Number && is_rounded(document.raw(*node), is_object)
    };
    let numbers = document.descendants(node).filter(is_inexact).map(|number| (number, number));
    let edits = references.into_iter().chain(numbers).map(|(replaced, scalar)| {
        let raw = document.raw(scalar);
        (document.span(replaced), if is_inexact(&scalar) { json::quoted(raw) } else { raw.to_owned() })
    });
    json::edited(document, node, edits.collect())
}

/// Whether a JavaScript number would have another value than `number`, which is from a JavaScript object or else from text.
fn is_rounded(number: &str, is_object: bool) -> bool {
    let Some(number) = Decimal::parse(number) else { return true };

    // Up to 15 digits always round-trip through a double, except at extreme exponents.
    let (_, digits, exponent) = number.parts();
    if digits.len() <= 15 && exponent.abs() < 300 {
        return false;
    }

    // JavaScript prints a large integer with trailing zeros that its double lacks. So the shortest form of a
    // double counts as unrounded, except for an integer from text, whose zeros are exact.
    let may_be_printed_double = is_object || !number.is_integer();
    if may_be_printed_double && number.is_shortest_double() {
        return false;
    }
    number.rounded(Float::DOUBLE).as_ref() != Some(&number)
}
