//! Builds the message for a finding or group.
//!
//! Messages must quote only values that `MessageFacts` marks as displayable, so that they never contain a
//! secret.

use super::alignment::ListAlignment;
use super::assessment::Assessment;
use super::explanation::{Alignment, GroupExplanation, NestedDiff, RemainingDifference, RuleSuggestion};
use super::quoted::value_names;
use super::{invisible, layout};
use crate::schema::{Action, Cause, Classification, Grade, OldIs, ReallyChanges, SettledBy, ShownValue};
use json_diff::json::{Document, NodeId};
use json_diff::kinds::ValueType;
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::decide::SiteContext;
use resource_diff::engine_keys::PROVIDER_CODE;
use resource_diff::rules::{Cost, EqualityWord, Term};
use std::borrow::Cow;

/// Labels for the two sides and for the whole document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SideLabels {
    /// Such as "in state".
    pub old: &'static str,
    pub new: &'static str,
    pub whole: &'static str,
}

impl Default for SideLabels {
    fn default() -> SideLabels {
        SideLabels { old: "in the old inputs", new: "in the configuration", whole: "The document" }
    }
}

/// Why a value is unknown, if that is an effect of the change, not a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consequence {
    /// The resource is replaced.
    OfReplacement,
    /// Another property of the resource changes.
    OfChange,
}

/// A message's inputs.
pub struct MessageFacts<'a> {
    pub context: SiteContext<'a>,
    pub path: &'a str,
    pub class: Classification,
    pub cause: Cause,
    pub assessment: &'a Assessment,
    /// The values, after redaction.
    pub shown: [Option<&'a ShownValue>; 2],
    /// The action if unknown and masked values turn out to have changed; no-op if undetermined.
    pub worst_action: Action,
    /// Set if the value is unknown only because something else changes.
    pub consequence: Option<Consequence>,
    pub labels: SideLabels,
    /// Whether the plan updates the resource in place, regardless of rules.
    pub is_in_place: bool,
    /// Whether the plan lists it as changed.
    pub is_named: bool,
    /// Whether the plan says that it forces replacement.
    pub is_stated: bool,
    /// The rule that would resolve it.
    pub suggestion: Option<&'a RuleSuggestion>,
    /// Differences in its embedded document.
    pub nested: Option<&'a NestedDiff>,
    /// The reason given by its enclosing list or object.
    pub group_reason: Option<&'a str>,
}

pub fn message(facts: &MessageFacts) -> String {
    let fact = if matches!(facts.class, Classification::Ignored(_)) {
        facts.values(". Ignored by a rule or an option.")
    } else {
        facts.fact()
    };
    let rest = match facts.class {
        Classification::Different if facts.group_reason.is_some() => facts.replacement(),
        Classification::Different => conclusion(facts.assessment, facts.suggestion) + &facts.replacement(),
        Classification::Unknown if facts.consequence.is_some() => String::new(),
        Classification::Unknown | Classification::Masked => facts.if_it_changes().to_owned(),
        Classification::Same(_) => facts.without_rule().to_owned(),
        _ => String::new(),
    };
    fact + &rest
}

/// States the evidence or, where there is none, the condition under which the values are equivalent.
fn conclusion(assessment: &Assessment, suggestion: Option<&RuleSuggestion>) -> String {
    match (assessment.really_changes, &assessment.evidence) {
        (ReallyChanges::ProbablyNot, Some(evidence)) => format!(" Likely equivalent. {}", evidence.reason),
        (_, Some(evidence)) => format!(" {}", evidence.reason),
        (ReallyChanges::Unknown, None) => {
            let mut conditions = Vec::new();
            for condition in suggestion
                .iter()
                .flat_map(|suggestion| &suggestion.rules)
                .filter_map(|rule| rule.same_if.as_deref())
            {
                if !conditions.contains(&condition) {
                    conditions.push(condition);
                }
            }
            if conditions.is_empty() {
                conditions.push("the type does not matter here");
            }
            format!(" Equivalent only if {}.", conditions.join(", and "))
        }
        _ => String::new(),
    }
}

impl<'a> MessageFacts<'a> {
    fn path(&self) -> String {
        if self.path.is_empty() { self.labels.whole.to_owned() } else { format!("`{}`", self.path) }
    }

    fn old_label(&self) -> &'static str {
        match self.context.old_is {
            OldIs::Inputs => self.labels.old,
            OldIs::State => "in state",
        }
    }

    fn new_label(&self) -> &'static str {
        self.labels.new
    }

    /// The path and both values, followed by `meaning`.
    fn values(&self, meaning: &str) -> String {
        format!("{}{meaning}", change(&self.path(), &value_names(self.shown)))
    }

    /// Describes the values according to the cause.
    fn fact(&self) -> String {
        if let Some(reason) = self.group_reason {
            return self.values(&format!(", {reason}."));
        }
        let is_settled = self.class.is_same();
        let is_refuted = self.assessment.really_changes == ReallyChanges::Yes
            && self
                .suggestion
                .is_some_and(|suggestion| suggestion.settles_all && suggestion.grade != Grade::Ask);
        match self.cause {
            Cause::Whitespace | Cause::LineEnd if self.assessment.evidence.is_some() => {
                self.blanks_and_marks()
            }
            _ if is_refuted => self.real_change(),
            Cause::Type if self.is_cleared() => self.values(", a type mismatch."),
            Cause::Type => self.values(", a type mismatch that may change the value."),
            Cause::NullMissing => self.values("."),
            Cause::Empty => self.values("; both are empty."),
            Cause::Default if is_settled => self.values("; a rule declares this value as the default."),
            Cause::Default => self.values("; this may be the default value."),
            Cause::BackendFilled => self.filled_in(),
            Cause::WriteOnly => self.values("; the cloud API never returns it."),
            Cause::Case => self.letter_case(),
            Cause::Whitespace | Cause::LineEnd | Cause::EndMark => self.blanks_and_marks(),
            // Do not say that the items are the same: the list may also gain or lose some.
            Cause::Order | Cause::KeyedOrder => self.values("; the order differs."),
            Cause::Layout => self.layout(),

            Cause::OneOrMany => self.values(", a single value and its one-element list."),
            Cause::Quantity | Cause::Network | Cause::Encoding => self.notations(),
            Cause::Identity => self.names(),
            Cause::Unicode => self.values(&format!(
                ", the same characters in different Unicode normalization forms{}.",
                self.characters()
            )),
            Cause::Reference => self.values(", an object and its ID."),
            Cause::Bookkeeping if self.path.starts_with(PROVIDER_CODE) => {
                self.values(", the dynamic provider's serialized code.")
            }
            Cause::Bookkeeping => self.values(", the tool's internal metadata."),
            Cause::Undeclared => self.values("; no rule for this resource type covers it."),
            Cause::SchemaAdded => {
                self.values(". It is not in state: either it is new, or the cloud API does not return it.")
            }
            Cause::SecretMark => {
                format!("{} has the same value on both sides; only its sensitivity changed.", self.path())
            }
            Cause::Masked | Cause::Unknown if self.class == Classification::Different => self.values("."),
            Cause::Masked if self.is_named => format!("{} changes (sensitive value).", self.path()),
            Cause::Masked => self.masked(),
            Cause::Unknown => self.unknown(),
            Cause::Asset => self.content_hash(),
            Cause::Precision if is_settled => self.values(", which round to the same float."),
            Cause::Precision if self.word() == Some(EqualityWord::Float32) => {
                self.values(", which round to the same 32-bit float.")
            }
            Cause::Precision => {
                self.values(". Both round to the same 64-bit float, so another tool may have lost precision.")
            }
            Cause::Contract => self.values(". The provider never returns it, which causes a perpetual diff."),
            Cause::Real if self.class == Classification::Same(SettledBy::BuiltIn) => {
                format!("{} has the same value on both sides.", self.path())
            }
            Cause::Real if is_settled => self.values("; equivalent under the rules."),
            Cause::Real | Cause::RealInNoise => self.real_change(),
        }
    }

    fn is_cleared(&self) -> bool {
        matches!(self.assessment.really_changes, ReallyChanges::No | ReallyChanges::ProbablyNot)
    }

    fn filled_in(&self) -> String {
        let [old, _] = value_names(self.shown);
        let (old, new) = (old.unwrap_or_default(), self.labels.new);
        let why = match self.context.differences.is_recorded_default(self.context.site.path) {
            Some(true) => "it was a provider default",
            _ => "either it was removed, or the cloud API added it",
        };
        format!("{} ({old}) is not set {new}: {why}.", self.path())
    }

    fn notations(&self) -> String {
        if self.word() == Some(EqualityWord::HashOf) {
            // Never show a value that the other side stores as a hash.
            return format!("{} differs, but {}.", self.path(), self.noun());
        }
        self.values(&format!(", {}{}.", if self.is_cleared() { "" } else { "possibly " }, self.noun()))
    }

    fn unknown(&self) -> String {
        self.values(match self.consequence {
            Some(Consequence::OfReplacement) => ", recomputed because the resource is replaced.",
            Some(Consequence::OfChange) => ", recomputed because the resource changes.",
            None if self.is_known_in_part() => "; part of the value is known only after apply.",
            None => ".",
        })
    }

    fn content_hash(&self) -> String {
        let what = match self.class {
            Classification::Same(_) => "has the same content hash on both sides",
            Classification::Unknown => "has no content hash on one side, so its content cannot be compared",
            _ => "has a different content hash, so its content changed",
        };
        format!("{} {what}.", self.path())
    }

    fn real_change(&self) -> String {
        match self.nested.filter(|nested| nested.has_examples()) {
            Some(nested) => format!("{} changes: {}.", self.path(), listed(nested)),
            None if self.shown.iter().all(|shown| {
                shown.is_some_and(|shown| shown.masked.is_some() && shown.redacted_text.is_none())
            }) =>
            {
                format!("{} changes (sensitive value).", self.path())
            }
            None => self.values(".") + &self.invisible().unwrap_or_default(),
        }
    }

    /// Whether neither side is entirely unknown.
    fn is_known_in_part(&self) -> bool {
        let is_unknown = |shown: &&ShownValue| shown.r#type == ValueType::Unknown;
        !self.shown.iter().flatten().any(is_unknown)
    }

    /// Returns both strings, unless either is redacted.
    fn texts(&self) -> Option<[Cow<'a, str>; 2]> {
        let is_masked = self.shown.iter().flatten().any(|shown| shown.masked.is_some());
        if is_masked {
            return None;
        }
        let (old, new) = (self.context.documents.old, self.context.documents.new);
        Some([Scalar::text_at(old, self.context.old?)?, Scalar::text_at(new, self.context.new?)?])
    }

    fn letter_case(&self) -> String {
        let Some(segments) = self.texts().and_then(|[old, new]| one_segment(&old, &new)) else {
            return self.values("; they differ only in letter case.");
        };
        format!("{} differs only in the letter case of one segment: {segments}.", self.path())
    }

    fn blanks_and_marks(&self) -> String {
        if self.word() == Some(EqualityWord::SpaceIsUnderscore) {
            return self.values("; one uses underscores instead of spaces.");
        }
        match self.texts().map(|[old, new]| invisible::difference(&old, &new)) {
            Some(difference) => self.values(&format!("; they differ only in {difference}.")),
            None => self.values("; they differ only in whitespace or a trailing slash or dot."),
        }
    }

    /// Describes an invisible difference between two strings.
    fn invisible(&self) -> Option<String> {
        let [old, new] = self.texts()?;
        let difference = invisible::invisible(&old, &new)?;
        Some(format!(" They look identical but differ at {difference}."))
    }

    fn characters(&self) -> String {
        let difference = self.texts().and_then(|[old, new]| invisible::characters(&old, &new));
        difference.map_or_else(String::new, |difference| format!(" ({difference})"))
    }

    fn layout(&self) -> String {
        if self.class == Classification::Unknown {
            return format!(
                "{} contains a document that parsers interpret differently, so it cannot be compared.",
                self.path()
            );
        }
        if self.nested.is_some_and(|nested| nested.assumed > 0) {
            return self.real_change();
        }
        let names = match self.nested {
            Some(nested) => nested.layout,
            None => self.texts().map_or_default(|[old, new]| layout::of_texts(&old, &new)),
        }
        .names();
        let how = if names.is_empty() { String::new() } else { format!(" ({})", names.join(", ")) };
        self.values(&format!("; the formatting differs{how}."))
    }

    fn names(&self) -> String {
        let is_end = |[old, new]: [Cow<str>; 2]| old.ends_with(&*new) || new.ends_with(&*old);
        let ends = [EqualityWord::ArnId, EqualityWord::PathSuffix, EqualityWord::GcpLink];
        self.values(match self.word() {
            Some(word) if ends.contains(&word) && self.texts().is_some_and(is_end) => {
                "; one is a suffix of the other."
            }
            _ if self.is_cleared() => ", equivalent identifiers.",
            _ => ", possibly equivalent identifiers.",
        })
    }

    /// The suggested or active normalizer that resolves it.
    fn word(&self) -> Option<EqualityWord> {
        self.term()?.word.equality()
    }

    fn term(&self) -> Option<&Term> {
        let in_force = self.context.resolved().equalities().last();
        let suggested = self.suggestion.and_then(|suggestion| suggestion.rules.first()?.words.last());
        suggested.or(in_force)
    }

    /// The normalizer's description of the two values.
    fn noun(&self) -> &'static str {
        NOUNS
            .iter()
            .find(|(word, _)| Some(*word) == self.word())
            .map_or("equivalent values", |(_, noun)| noun)
    }

    /// The sentence about replacement, if one is possible.
    fn replacement(&self) -> String {
        let rules = self.context.differences.rules();
        if rules.are_faulty && !self.is_stated && rules.are_faulty_for(&self.context.property()) {
            " Its effect is unknown because the rules are invalid.".to_owned()
        } else if self.worst_action == Action::Replace && !self.is_in_place {
            replace_reason(&self.context, self.is_stated)
        } else {
            String::new()
        }
    }

    /// The sentence about the effect if an unknown or masked value has changed.
    fn if_it_changes(&self) -> &'static str {
        match self.worst_action {
            // The plan lists this secret as changed, so an "if it changes" would be out of place.
            _ if self.is_named && !self.is_stated && self.class == Classification::Masked => "",
            // The plan already states the replacement, whatever the value turns out to be, so omit the "if".
            Action::Replace if self.is_stated => STATED,
            Action::Replace if !self.is_in_place => " If it changes, the resource is replaced.",
            Action::Replace | Action::Update => " If it changes, the resource is updated in place.",
            _ => "",
        }
    }

    /// The effect without the rule that resolves it.
    fn without_rule(&self) -> &'static str {
        let is_rule = self.class.settled_by() == Some(SettledBy::Rule);
        match is_rule && !self.is_in_place && self.context.effect().most == Action::Replace {
            true if self.is_stated => " It still forces replacement in this plan.",
            true => " Without the rule, it would force replacement.",
            false => "",
        }
    }

    fn masked(&self) -> String {
        let is_sealed = |document: &Document, node: Option<NodeId>| {
            node.is_some_and(|node| pulumi_value::opened(document, node, |_, _| ()).is_none())
        };
        let documents = self.context.documents;
        let where_from =
            match (is_sealed(documents.old, self.context.old), is_sealed(documents.new, self.context.new)) {
                (true, false) => self.old_label(),
                (false, true) => self.new_label(),
                _ => "on both sides",
            };
        format!("{} is redacted {where_from}, so it cannot be compared.", self.path())
    }
}

/// The sentence for a difference that the plan says forces replacement.
const STATED: &str = " Forces replacement.";

/// Says that a difference forces replacement, and why unless the plan states it.
pub fn replace_reason(context: &SiteContext, is_stated: bool) -> String {
    let source = context.resolved().cost.as_ref().and_then(|(_, rule)| rule.source.as_deref());
    let reason = match context.resolved().cost() {
        _ if is_stated => return STATED.to_owned(),
        Cost::Mutable | Cost::ChangesId if context.differences.is_in_replace_on_changes(context.site) => {
            "it is listed in replaceOnChanges"
        }
        Cost::IncreaseOnly if context.misses_a_number() => {
            "a rule marks it increase-only, and one value is not a number"
        }
        Cost::IncreaseOnly => "a rule marks it increase-only",
        Cost::DecreaseOnly if context.misses_a_number() => {
            "a rule marks it decrease-only, and one value is not a number"
        }
        Cost::DecreaseOnly => "a rule marks it decrease-only",
        Cost::Immutable => {
            return format!(" Forces replacement: {} marks it immutable.", source.unwrap_or("a rule"));
        }
        Cost::Mutable | Cost::ChangesId => "it contains a property that cannot be updated in place",
    };
    format!(" Forces replacement: {reason}.")
}

/// How to describe two values that a normalizer equates.
const NOUNS: [(EqualityWord, &str); 23] = [
    (EqualityWord::Duration, "equivalent durations"),
    (EqualityWord::Iso8601Duration, "equivalent durations"),
    (EqualityWord::Timestamp, "equivalent timestamps"),
    (EqualityWord::TimeOfDay, "the same time of day"),
    (EqualityWord::Quantity, "the same quantity in different units"),
    (EqualityWord::ByteSize, "the same size in different units"),
    (EqualityWord::SizeUnit, "the same size in different units"),
    (EqualityWord::Ip, "equivalent addresses"),
    (EqualityWord::Cidr, "equivalent CIDR blocks"),
    (EqualityWord::Range, "a single value written as a range"),
    (EqualityWord::Mac, "equivalent MAC addresses"),
    (EqualityWord::Url, "equivalent URLs"),
    (EqualityWord::DnsName, "equivalent domain names"),
    (EqualityWord::DnsTxt, "the same TXT record, quoted or split differently"),
    (EqualityWord::Email, "equivalent addresses"),
    (EqualityWord::Base64, "equivalent Base64 encodings"),
    (EqualityWord::Base64OrPlain, "a string and its Base64 encoding"),
    (EqualityWord::UrlEncoded, "equivalent percent-encodings"),
    (EqualityWord::Pem, "the same key or certificate with different formatting"),
    (EqualityWord::SshKey, "the same public key with different formatting"),
    (EqualityWord::HashOf, "one value is the hash of the other"),
    (EqualityWord::Xml, "the same document with different formatting"),
    (EqualityWord::Yaml, "the same document with different formatting"),
];

/// The clause that attributes a difference to its group.
pub fn group_reason(group: &GroupExplanation, path: &str) -> String {
    let whole = if path.is_empty() { "the document".to_owned() } else { format!("`{path}`") };
    let why = match &group.alignment {
        // If elements matched by key still have real changes, do not blame the reordering for them.
        Alignment::Elements(alignment) if !alignment.keys.is_empty() && group.nested.remaining > 0 => {
            return format!("because {whole} is compared by position");
        }
        Alignment::Keys => "keys changed letter case in",
        Alignment::Elements(alignment) if !alignment.moved().is_empty() => "items were reordered in",
        Alignment::Elements(alignment) if alignment.added() == 0 => "items were removed from",
        Alignment::Elements(alignment) if alignment.removed() == 0 => "items were added to",
        Alignment::Elements(_) => "items were added to and removed from",
    };
    format!("because {why} {whole}")
}

/// The inputs of a group's message.
pub struct GroupFacts<'a> {
    pub group: &'a GroupExplanation,
    pub path: &'a str,
    /// The path and both values of the whole container or, for a large one, of its first difference.
    pub sample: (&'a str, [Option<&'a ShownValue>; 2]),
    pub assessment: &'a Assessment,
    pub suggestion: Option<&'a RuleSuggestion>,
    pub replace_reason: &'a str,
}

pub fn group_message(facts: &GroupFacts) -> String {
    let GroupFacts { group, path, sample: (sample_path, shown), assessment, suggestion, replace_reason } =
        *facts;
    let whole = if path.is_empty() { "the document".to_owned() } else { format!("`{path}`") };
    let fact = match &group.alignment {
        Alignment::Keys => {
            let keys = group.members.len() / 2;
            let some = if keys == 1 { "One key".to_owned() } else { format!("{keys} keys") };
            format!("{some} of {whole} differ{} only in letter case.", if keys == 1 { "s" } else { "" })
        }
        Alignment::Elements(alignment) => list_sentence(group, alignment, &whole),
    };
    let values = if group.nested.has_examples() {
        format!("Differences: {}", listed(&group.nested))
    } else if sample_path == path {
        change("Values", &value_names(shown))
    } else {
        change(&format!("For example, `{sample_path}`"), &value_names(shown))
    };
    format!("{fact} {values}.{}{replace_reason}", conclusion(assessment, suggestion))
}

/// Describes how the elements of a list match, as in "… has the same 3 items in a different order." `whole` names
/// the list.
fn list_sentence(group: &GroupExplanation, alignment: &ListAlignment, whole: &str) -> String {
    let moved = alignment.moved();
    if let Some(names) = alignment.keys.first() {
        let names = names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(" and ");
        let order = if moved.is_empty() { "" } else { "; their order differs" };
        return format!("The items of {whole} are matched by {names}{order}.");
    }

    let list = capital(whole);
    if group.cause == Cause::Type {
        return format!("{list} has the same items with different types and in a different order.");
    }

    let matched = alignment.matched();
    let (added, removed) = (alignment.added(), alignment.removed());
    if added == 0 && removed == 0 {
        return match &moved[..] {
            [(old, new)] => {
                format!("{list} has the same {matched} items; one moved from [{old}] to [{new}].")
            }
            _ => format!("{list} has the same {matched} items in a different order."),
        };
    }

    let mut changes = vec![changed("gains", added), changed("loses", removed)];
    changes.retain(|part| !part.is_empty());
    let rest = match (matched, moved.is_empty()) {
        (1, _) => "one only changes position".to_owned(),
        (_, true) => format!("{matched} only change position"),
        _ => format!("{matched} are reordered"),
    };
    format!("{list} {}; the other {rest}.", changes.join(" and "))
}

fn changed(verb: &str, count: usize) -> String {
    match count {
        0 => String::new(),
        1 => format!("{verb} one item"),
        _ => format!("{verb} {count} items"),
    }
}

/// Capitalizes a container's label; leaves a path unchanged.
fn capital(whole: &str) -> String {
    whole.strip_prefix("the ").map_or_else(|| whole.to_owned(), |rest| format!("The {rest}"))
}

/// `A, B and 3 more`
fn listed(nested: &NestedDiff) -> String {
    let one = |left: &RemainingDifference| change(&format!("`{}`", left.path), &left.values);
    let examples: Vec<String> = nested.examples.iter().chain(&nested.assumed_examples).map(one).collect();
    let listed = examples.join("; ");
    match (nested.remaining + nested.assumed).saturating_sub(examples.len()) {
        0 => listed,
        more => format!("{listed}; and {more} more"),
    }
}

/// `PLACE: OLD → NEW`, or the added or removed value.
fn change(place: &str, values: &[Option<String>; 2]) -> String {
    match values {
        [Some(old), Some(new)] => format!("{place}: {old} → {new}"),
        [Some(old), None] => format!("{place} is removed: {old}"),
        [None, Some(new)] => format!("{place} is added: {new}"),
        [None, None] => place.to_owned(),
    }
}

/// The maximum length of a quoted segment, in bytes.
const SEGMENT: usize = 60;

/// The only differing segment of two strings that have equally many segments.
fn one_segment(old: &str, new: &str) -> Option<String> {
    let is_separator = |mark: char| "/:,;".contains(mark);
    let parts = |text: &'_ str| text.split(is_separator).map(str::to_owned).collect::<Vec<_>>();
    let (olds, news) = (parts(old), parts(new));
    let mut differing = olds.iter().zip(&news).filter(|(old, new)| old != new);
    let (a, b) = differing.next()?;
    let is_short = |part: &str| part.len() <= SEGMENT && !part.contains(char::is_control);
    (is_short(a) && is_short(b) && olds.len() == news.len() && olds.len() > 2 && differing.next().is_none())
        .then(|| format!("\"{a}\" → \"{b}\""))
}
