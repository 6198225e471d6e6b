//! Compares two values recursively. They are equivalent only if there is evidence for every difference between them.
//!
//! ```text
//! old                    new                        result
//! "80"                   80                         TypeMismatch
//! "{\"a\":1,\"b\":2}"    "{\"b\": 2, \"a\": 1}"     Likely: "Both are the same JSON document."
//! "{\"a\":1,\"b\":2}"    "{\"b\":\"2\",\"a\":1}"    None: types matter inside an embedded document
//! ```
//!
//! `Matcher::values` judges one pair of values. `names` is the path to it, without list indexes.
//!
//! 1. Identical values need no evidence. If the knowledge base says that this kind of difference `matters` here, the search ends.
//! 2. `by_shape` looks for evidence in the values themselves. `scalars` accepts a lossless type mismatch or a format that
//!    `inference` recognizes. `json_documents` parses JSON strings, and `containers` calls `values` for each member or element.
//! 3. Failing that, `is_explained_by` tries each knowledge base fact about the attribute, such as its normalizers.
//! 4. `Equivalence::and` combines the results for the children. The weakest wins, and one child without evidence fails the whole.
//!
//! `ValueOrigin` limits step 2: string formats do not count in a sensitive value, and neither formats nor type mismatches count
//! in an embedded document.
//!
//! Invariant: doubt yields `None`, which means "no evidence" and not "different". That includes an exceeded limit, and an unknown
//! value, secret or asset in a container that differs. A false equivalence would report a real change as spurious.

use super::hints::removed_strings;
use super::inference;
use super::key_order::reorders_operands;
use super::values::{is_absent, parsed_json, text_of};
use crate::providers::quirks::{AttributeFact, ResourceKnowledge, fold_name};
use crate::schema::{Cause, Evidence};
use json_diff::glob::matches_glob;
use json_diff::json::{self, Document, NodeId, NodeKind};
use json_diff::pulumi_value::{self, Scalar};
use json_diff::sort::Order;
use resource_diff::mismatch::is_lossless_number;
use resource_diff::normalize::{self, NormalPair, NormalValue};
use resource_diff::rules::{EqualityWord, has_equality};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Beyond these limits the search gives up, which yields no evidence.
const MAX_DEPTH: u32 = 32;
const MAX_STEPS: u32 = 100_000;
/// Set elements without an identical partner are compared pairwise, in O(n²).
const MAX_UNPAIRED: usize = 32;

/// How two values are known to be equivalent, the strongest first.
#[derive(Clone, Debug)]
pub enum Equivalence {
    Identical,
    /// The same scalars in other types, without loss.
    TypeMismatch,
    Likely(Evidence),
}

impl Equivalence {
    fn by_format(reason: &str) -> Equivalence {
        Equivalence::Likely(Evidence { reason: reason.to_owned() })
    }

    /// Returns the weaker of the two.
    fn and(self, other: Equivalence) -> Equivalence {
        match (&self, &other) {
            (Equivalence::Likely(_), _) | (_, Equivalence::Identical) => self,
            _ => other,
        }
    }
}

/// Where a value comes from, which limits what its shape can prove.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ValueOrigin {
    Attribute,
    /// A secret that looks like a timestamp is still compared byte for byte.
    Sensitive,
    /// Inside an embedded document, types, order and empty values matter unless the format is known.
    Embedded,
}

/// Returns the evidence that the values of the attribute `names` are equivalent.
///
/// Inside an embedded document, `host` is the number of names that lead to the string that holds it.
pub fn equivalence(
    knowledge: &ResourceKnowledge,
    names: Vec<String>,
    host: Option<usize>,
    [old, new]: &[NormalValue; 2],
    origin: ValueOrigin,
) -> Option<Equivalence> {
    Matcher { knowledge, names, host, depth: 0, steps: 0 }.values(old, new, origin)
}

type DocumentNode<'d> = (&'d Rc<Document>, NodeId);

struct Matcher<'k> {
    knowledge: &'k ResourceKnowledge,
    names: Vec<String>,
    host: Option<usize>,
    depth: u32,
    steps: u32,
}

impl Matcher<'_> {
    /// How two values are equivalent, judged by their shape and then by the facts about the attribute. `None` if
    /// there is no evidence that they are.
    fn values(&mut self, old: &NormalValue, new: &NormalValue, origin: ValueOrigin) -> Option<Equivalence> {
        if are_identical(old, new, origin) {
            return Some(Equivalence::Identical);
        }

        self.steps += 1;
        if self.depth == MAX_DEPTH || self.steps > MAX_STEPS {
            return None;
        }
        let facts = self.knowledge.at(&self.names);
        if facts.iter().any(|fact| fact.matters(apparent_cause(old, new))) {
            return None;
        }

        self.depth += 1;
        let found = self.by_shape(old, new, origin).or_else(|| {
            let facts = self.host.map_or(facts, |host| self.knowledge.at_embedded(&self.names, host));
            let fact = facts.iter().find(|fact| self.is_explained_by(fact, old, new, origin))?;
            Some(Equivalence::Likely(fact.evidence()))
        });
        self.depth -= 1;

        let found = found?;
        let name = self.names.last().map_or("", String::as_str);
        if reorders_operands(name, old, new) { None } else { Some(found) }
    }

    /// Whether a fact accounts for the difference: the service added the old value or its extra elements, or the
    /// fact's normalizers make the values equivalent.
    fn is_explained_by(
        &mut self,
        fact: &AttributeFact,
        old: &NormalValue,
        new: &NormalValue,
        origin: ValueOrigin,
    ) -> bool {
        if fact.added_by_service {
            return is_absent(new) && fact.adds(text_of(old));
        }
        if !fact.added_elements.is_empty() {
            let is_added =
                |text: &String| fact.added_elements.iter().any(|pattern| matches_glob(pattern, text));
            let keeps_elements =
                !normalize::is_empty_value(new) || self.knowledge.keeps_hidden_elements(&self.names);
            return keeps_elements
                && removed_strings(old, new).is_some_and(|removed| removed.iter().all(is_added));
        }
        if self.is_exception(fact, old, new) {
            return false;
        }

        let is_set = has_equality(&fact.normalizers, EqualityWord::Set);
        let is_decoded = text_of(old).or(text_of(new)).is_some();
        let (Some(old), Some(new)) = (decoded(fact, old), decoded(fact, new)) else { return false };
        match normalize::apply(&fact.normalizers, old, new) {
            Ok(NormalPair::Same) => true,
            Ok(NormalPair::Values(NormalValue::Container(old, a), NormalValue::Container(new, b))) => {
                let origin = if is_decoded { ValueOrigin::Embedded } else { origin };
                (is_decoded || is_set) && self.containers((&old, a), (&new, b), origin, is_set).is_some()
            }
            Ok(NormalPair::Values(old, new)) => are_identical(&old, &new, origin),
            Err(_) => false,
        }
    }

    /// Whether an entry's normalizers are too lenient for these values.
    fn is_exception(&self, fact: &AttributeFact, old: &NormalValue, new: &NormalValue) -> bool {
        let uses = |word| has_equality(&fact.normalizers, word);
        let Some((old, new)) = text_of(old).zip(text_of(new)) else {
            return uses(EqualityWord::DefaultBlock)
                && [old, new].into_iter().any(inference::has_user_entries);
        };

        let ResourceKnowledge { aws, google, .. } = self.knowledge;
        let is_ambiguous_yaml = || uses(EqualityWord::Yaml) && inference::is_ambiguous_yaml(old, new);
        let is_foreign_arn =
            || uses(EqualityWord::ArnId) && (aws.may_be_foreign(old) || aws.may_be_foreign(new));
        let is_unresolved_link =
            || uses(EqualityWord::GcpLink) && !google.completes([old, new], &fact.resolves_in);
        is_ambiguous_yaml() || is_foreign_arn() || is_unresolved_link()
    }

    fn by_shape(&mut self, old: &NormalValue, new: &NormalValue, origin: ValueOrigin) -> Option<Equivalence> {
        match (old, new) {
            (NormalValue::Container(old_document, a), NormalValue::Container(new_document, b)) => self
                .containers((old_document, *a), (new_document, *b), origin, false)
                .or_else(|| iam_policy(old, new)),
            (NormalValue::Container(document, map), _) if is_absent(new) => {
                self.added_by_service(document, *map)
            }
            (NormalValue::Scalar(a), NormalValue::Scalar(b)) => {
                self.scalars(a, b, origin).or_else(|| self.json_documents(old, new))
            }
            _ if origin == ValueOrigin::Embedded => None,
            _ => self.json_documents(old, new),
        }
    }

    fn scalars(&self, old: &Scalar, new: &Scalar, origin: ValueOrigin) -> Option<Equivalence> {
        if origin == ValueOrigin::Embedded {
            return None;
        }
        if let Some(found) = type_mismatch(old, new).or_else(|| type_mismatch(new, old)) {
            return Some(found);
        }

        let is_parsed = origin == ValueOrigin::Attribute && !inference::is_verbatim(&self.names);
        if !is_parsed {
            return None;
        }
        inference::string_format(&self.names, old, new).map(Equivalence::by_format)
    }

    fn json_documents(&mut self, old: &NormalValue, new: &NormalValue) -> Option<Equivalence> {
        let (old, new) = (parsed_json(old)?, parsed_json(new)?);
        if inference::is_never_json(&self.names) {
            return None;
        }
        let (NormalValue::Container(..), NormalValue::Container(..)) = (&old, &new) else { return None };
        let outer = self.host.replace(self.names.len());
        let content = self.by_shape(&old, &new, ValueOrigin::Embedded);
        self.host = outer;
        Some(content?.and(Equivalence::by_format("Both are the same JSON document.")))
    }

    /// A removed map is noise if the service added all of its keys.
    fn added_by_service(&self, document: &Document, map: NodeId) -> Option<Equivalence> {
        if document.kind(map) != NodeKind::Map {
            return None;
        }
        let mut found = None;
        for member in document.members(map) {
            let names = [&self.names[..], &[fold_name(&document.str(member.key))]].concat();
            let value = Scalar::text_at(document, member.value);
            found = Some(self.knowledge.at(&names).into_iter().find(|fact| fact.adds(value.as_deref()))?);
        }
        found.map(|fact| Equivalence::Likely(fact.evidence()))
    }

    fn containers(
        &mut self,
        old: DocumentNode,
        new: DocumentNode,
        origin: ValueOrigin,
        is_set: bool,
    ) -> Option<Equivalence> {
        match (old.0.kind(old.1), new.0.kind(new.1)) {
            (NodeKind::Map, NodeKind::Map) => self.maps(old, new, origin),
            (NodeKind::List, NodeKind::List) if old.0.len(old.1) == new.0.len(new.1) => {
                if is_set && !inference::repeats_name(old.0, old.1) {
                    return self.sets(old, new, origin);
                }
                self.lists(old, new, origin).or_else(|| self.cidr_lists(old, new, origin))
            }
            _ => None,
        }
    }

    fn maps(&mut self, old: DocumentNode, new: DocumentNode, origin: ValueOrigin) -> Option<Equivalence> {
        let mut members = BTreeMap::new();
        for (side, (document, map)) in [old, new].into_iter().enumerate() {
            for member in document.members(map) {
                let values = members
                    .entry(document.content(member.key))
                    .or_insert([NormalValue::Missing, NormalValue::Missing]);
                values[side] = value_at(document, member.value)?;
            }
        }
        members.iter().try_fold(Equivalence::Identical, |all, (key, [old, new])| {
            self.names.push(fold_name(&String::from_utf8_lossy(key)));
            let found = self.values(old, new, origin);
            self.names.pop();
            Some(all.and(found?))
        })
    }

    fn lists(
        &mut self,
        (old, a): DocumentNode,
        (new, b): DocumentNode,
        origin: ValueOrigin,
    ) -> Option<Equivalence> {
        old.elements(a).zip(new.elements(b)).try_fold(Equivalence::Identical, |all, (a, b)| {
            Some(all.and(self.values(&value_at(old, a)?, &value_at(new, b)?, origin)?))
        })
    }

    fn cidr_lists(
        &mut self,
        old: DocumentNode,
        new: DocumentNode,
        origin: ValueOrigin,
    ) -> Option<Equivalence> {
        if origin == ValueOrigin::Embedded
            || inference::is_positional(&self.names)
            || !inference::is_cidr_list(old.0, old.1)
        {
            return None;
        }
        self.sets(old, new, origin).map(|_| Equivalence::by_format("Both list the same CIDR blocks."))
    }

    /// Pairs each old element with an equivalent new one in any order, and returns the weakest equivalence among the
    /// pairs. `None` if an element has no partner or the order matters.
    fn sets(
        &mut self,
        (old, old_list): DocumentNode,
        (new, new_list): DocumentNode,
        origin: ValueOrigin,
    ) -> Option<Equivalence> {
        let is_ordered = self.knowledge.at(&self.names).iter().any(|fact| fact.matters(Cause::Order));
        if is_ordered || pulumi_value::has_opaque(old, old_list) || pulumi_value::has_opaque(new, new_list) {
            return None;
        }

        // Pair elements with equal keys first, because the search for the rest is quadratic.
        let mut candidates: BTreeMap<_, Vec<NodeId>> = BTreeMap::new();
        for element in new.elements(new_list) {
            candidates.entry(element_key(new, element, origin)).or_default().push(element);
        }
        let mut unpaired = Vec::new();
        for element in old.elements(old_list) {
            let partner = candidates.get_mut(&element_key(old, element, origin)).and_then(Vec::pop);
            if partner.is_none() {
                unpaired.push(element);
            }
        }
        if unpaired.len() > MAX_UNPAIRED {
            return None;
        }

        let mut candidates: Vec<NodeId> = candidates.into_values().flatten().collect();
        let mut combined = Equivalence::Identical;
        for element in unpaired {
            let element = value_at(old, element)?;
            let (index, found) = candidates.iter().enumerate().find_map(|(index, candidate)| {
                Some((index, self.values(&element, &value_at(new, *candidate)?, origin)?))
            })?;
            candidates.swap_remove(index);
            combined = combined.and(found);
        }
        Some(combined)
    }
}

/// Returns `None` for unknown values, secrets and assets, which are never assumed equal.
fn value_at(document: &Rc<Document>, node: NodeId) -> Option<NormalValue<'_>> {
    if pulumi_value::is_special(document, node) || pulumi_value::is_unknown(document, node) {
        return None;
    }
    Some(
        Scalar::at(document, node)
            .map_or_else(|| NormalValue::Container(Rc::clone(document), node), NormalValue::Scalar),
    )
}

fn decoded<'v>(fact: &AttributeFact, value: &NormalValue<'v>) -> Option<NormalValue<'v>> {
    let Some(notation) = fact.decode else { return Some(value.clone()) };
    Some(NormalValue::Scalar(Scalar::Text(notation.decode(text_of(value)?)?.into_bytes().into())))
}

/// Returns a key that identical set elements share: their layout and, in an embedded document, their numbers as written.
fn element_key(document: &Document, element: NodeId, origin: ValueOrigin) -> (String, Vec<&str>) {
    let mut numbers = Vec::new();
    if origin == ValueOrigin::Embedded {
        let nodes = document.descendants(element).filter(|node| document.kind(*node) == NodeKind::Number);
        numbers.extend(nodes.map(|node| document.raw(node)));
        numbers.order();
    }
    (normalize::one_layout(document, element), numbers)
}

fn are_identical(old: &NormalValue, new: &NormalValue, origin: ValueOrigin) -> bool {
    match (old, new) {
        // In an embedded document, compare numbers as written, because its consumer may do so: EventBridge
        // tells 300 from 300.0, and 1.10 can be a version.
        (NormalValue::Scalar(Scalar::Number(old)), NormalValue::Scalar(Scalar::Number(new)))
            if origin == ValueOrigin::Embedded =>
        {
            old == new
        }
        (NormalValue::Scalar(old), NormalValue::Scalar(new)) => old == new,
        (NormalValue::Container(old, a), NormalValue::Container(new, b)) => {
            json::are_same(old.bytes(*a), new.bytes(*b)) && !pulumi_value::has_opaque(old, *a)
        }
        _ => false,
    }
}

fn iam_policy(old: &NormalValue, new: &NormalValue) -> Option<Equivalence> {
    (inference::is_iam_policy(old) && inference::are_equal_as(EqualityWord::IamPolicy, old, new))
        .then(|| Equivalence::by_format("Both are the same IAM policy."))
}

fn type_mismatch(string: &Scalar, other: &Scalar) -> Option<Equivalence> {
    match (string.as_text()?, other) {
        (text, Scalar::Number(number)) => {
            is_lossless_number(text.as_bytes(), number.as_bytes()).then_some(Equivalence::TypeMismatch)
        }
        ("true", Scalar::Boolean(true)) | ("false", Scalar::Boolean(false)) => {
            Some(Equivalence::TypeMismatch)
        }
        ("True" | "TRUE", Scalar::Boolean(true)) | ("False" | "FALSE", Scalar::Boolean(false)) => {
            Some(Equivalence::by_format("The string represents the same boolean."))
        }
        _ => None,
    }
}

/// The cause that two values suggest by themselves, for the `matters` entries of the knowledge base.
fn apparent_cause(old: &NormalValue, new: &NormalValue) -> Cause {
    match (text_of(old), text_of(new)) {
        _ if normalize::is_empty_value(old) && normalize::is_empty_value(new) => Cause::Empty,
        (Some(old), Some(new)) if normalize::are_one_folded(old, new) => Cause::Case,
        (Some(_), None) | (None, Some(_)) => Cause::Type,
        _ => Cause::Real,
    }
}
