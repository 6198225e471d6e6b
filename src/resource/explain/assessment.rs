//! Decides whether a difference is a real change.
//!
//! A suggested rule alone makes the answer `unknown`. Only evidence from `equivalence`, or the user's own equality rule, clears a difference.

use super::cause;
use super::explanation::RuleSuggestion;
use super::same_content::resemblance;
use super::same_items::same_items;
use crate::providers::facts::{AppliedFacts, converted_type, stated_type};
use crate::providers::kubernetes::manifest_type;
use crate::providers::quirks::{ResourceKnowledge, attribute_names};
use crate::providers::server_fields::is_server_field;
use crate::resource::equivalence::{
    Equivalence, QUOTES_MATTER, Requoted, ValueOrigin, equivalence, is_iam_policy, is_removal,
    possible_noise, respelled_number, same_policy_members, significant_whitespace, takes_policy_list,
};
use crate::resource::verdict::ResourceDecision;
use crate::schema::{Cause, Classification, Embedded, Evidence, Grade, OldIs, ReallyChanges, SettledBy};
use json_diff::diff::{DiffSite, PairId, PathId, Side};
use json_diff::json::{NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::Path;
use json_diff::pulumi_value::{self, Scalar};
use resource_diff::compare::Differences;
use resource_diff::decide::SiteContext;
use resource_diff::normalize::{self, NormalValue};
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The maximum number of enclosing values checked per difference.
const MAX_ANCESTORS: usize = 12;

/// The condition for every type mismatch inside a string.
pub const READER_CONVERTS: &str = "Equivalent only if the reader of this string converts types.";

/// Whether a difference is a real change, and the evidence for that.
#[derive(Clone, Debug)]
pub struct Assessment {
    pub really_changes: ReallyChanges,
    pub evidence: Option<Evidence>,
}

impl Assessment {
    pub fn new(really_changes: ReallyChanges, reason: &str) -> Assessment {
        Assessment { really_changes, evidence: Some(Evidence { reason: reason.to_owned() }) }
    }
}

impl From<ReallyChanges> for Assessment {
    fn from(really_changes: ReallyChanges) -> Assessment {
        Assessment { really_changes, evidence: None }
    }
}

/// A difference with its explanation so far.
pub struct Observation<'a> {
    pub context: &'a SiteContext<'a>,
    pub class: Classification,
    pub cause: Cause,
    pub suggestion: Option<&'a RuleSuggestion>,
    /// Lazy, because it searches the whole value.
    pub is_masked: &'a dyn Fn() -> bool,
}

/// Assesses the differences of one `Differences`.
pub struct Assessor {
    knowledge: ResourceKnowledge,
    manifest: Option<AppliedFacts>,
    has_hidden_parents: bool,
    /// Whether a tool has planned the change, as opposed to two documents.
    is_planned: bool,
    /// Cached results for enclosing values, which many differences share.
    ancestors: RefCell<BTreeMap<PathId, Option<Equivalence>>>,
}

impl Assessor {
    pub fn new(decision: &ResourceDecision) -> Assessor {
        let documents = decision.sites.differences.pairs.documents(PairId::MAIN);
        let stated_type = decision.options.r#type.clone().filter(|name| !name.is_empty());
        let resource_type = stated_type.or_else(|| manifest_type([documents.old, documents.new]));
        Assessor {
            knowledge: ResourceKnowledge::for_equivalence(
                &resource_type.unwrap_or_default(),
                documents,
                decision.plan_metadata.gaps.clone(),
            ),
            manifest: edited_manifest(decision),
            has_hidden_parents: decision.plan_metadata.has_hidden_parents,
            is_planned: decision.plan_metadata.stated.is_some(),
            ancestors: RefCell::default(),
        }
    }

    /// Decides whether a difference is a real change.
    pub fn assess(&self, observation: &Observation) -> Assessment {
        let assessment = self.assess_values(observation);

        // If the diff omits the key's parents, weaken "no" to "probably not". The lines may be inside a
        // string, or the type may matter there, as it does for a Service's `targetPort`.
        let is_certain = assessment.really_changes == ReallyChanges::No;
        if is_certain && self.has_hidden_parents && observation.context.path().has_hidden_parent() {
            return Assessment::new(
                ReallyChanges::ProbablyNot,
                "The diff does not show what this key belongs to.",
            );
        }
        assessment
    }

    /// Evidence of a change outranks evidence of equivalence.
    fn assess_values(&self, observation: &Observation) -> Assessment {
        let Observation { context, class, cause, suggestion, is_masked } = *observation;

        // Ignoring a difference does not make the values equal, so assess an ignored one by its values.
        let is_ignored = matches!(class, Classification::Ignored(_));
        let compared = if is_ignored { context.differences.equality(context.site).into() } else { class };
        match compared {
            Classification::Different if cause == Cause::Unknown => {
                let subject =
                    if cause::has_alias(context) { "YAML alias" } else { "ARM template expression" };
                let reason = format!("The {subject} was not evaluated, so the values cannot be compared.");
                return Assessment::new(ReallyChanges::Unknown, &reason);
            }
            Classification::Different if cause == Cause::Masked => {
                return Assessment::new(
                    ReallyChanges::Unknown,
                    "Old has only a mask, so the values cannot be compared.",
                );
            }
            Classification::Different => {}
            Classification::Unknown | Classification::Masked => return ReallyChanges::Unknown.into(),
            _ => return by_rule(context, class),
        }

        if is_ignored && is_server_field(context.resolved()) {
            return Assessment::new(ReallyChanges::ProbablyNot, "The API server sets this field.");
        }
        if !is_ignored && is_lossy_conversion(context) {
            return Assessment::new(
                ReallyChanges::Yes,
                "The number is converted to a string, and that string differs.",
            );
        }

        let suggestion =
            suggestion.filter(|suggestion| suggestion.settles_all && suggestion.grade != Grade::Ask);
        let evidence = self.evidence_of_change(context, cause, suggestion);
        if evidence.is_some() {
            return Assessment { really_changes: ReallyChanges::Yes, evidence };
        }
        if cause == Cause::Type && self.is_old_rejected(context) {
            return Assessment::new(ReallyChanges::Yes, "The API server rejects the old type.");
        }

        let found = self
            .equivalence(context, is_masked)
            .or_else(|| self.enclosing_equivalence(context, is_masked))
            .or_else(|| self.policy_member(context));
        match found {
            Some(Equivalence::Likely(evidence)) => {
                Assessment { really_changes: ReallyChanges::ProbablyNot, evidence: Some(evidence) }
            }
            Some(Equivalence::TypeMismatch) => ReallyChanges::No.into(),
            _ if is_ignored && cause != Cause::Real => ReallyChanges::Unknown.into(),
            _ => self.best_guess(observation, suggestion),
        }
    }

    fn is_old_rejected(&self, context: &SiteContext) -> bool {
        let (Some(facts), [Some(old), _]) = (&self.manifest, context.sides()) else { return false };
        !context.differences.is_in_text(context.site.path) && facts.rejects(&context.path(), old)
    }

    /// Assesses a difference with no evidence either way. `suggestion` is one that would resolve it.
    fn best_guess(&self, observation: &Observation, suggestion: Option<&RuleSuggestion>) -> Assessment {
        let Observation { context, cause, is_masked, .. } = *observation;
        let answer = suggestion.map_or(ReallyChanges::Yes, |rule| self.without_evidence(context, rule));

        let is_lossless = cause == Cause::Type && suggestion.is_some_and(|rule| rule.grade == Grade::Certain);
        if is_lossless
            && answer == ReallyChanges::Unknown
            && context.differences.is_in_text(context.site.path)
        {
            return Assessment::new(answer, READER_CONVERTS);
        }

        // If one side encodes the other, skip the hints. They would report a changed `#!` line, which a
        // script has and its Base64 lacks.
        if cause == Cause::Encoding && suggestion.is_some_and(|rule| !ignores_whitespace(rule)) {
            return answer.into();
        }

        // A hint describes the values, so give none for a secret.
        match self.by_quotes(context).or_else(|| self.by_hint(context, answer)) {
            Some(hint) if !is_masked() => hint,
            _ if suggestion.is_none() => by_resemblance(context).unwrap_or(answer.into()),
            _ => answer.into(),
        }
    }

    /// Assesses two YAML strings in which a value such as `off` gains or loses its quotes. Only their reader decides
    /// whether that is a change. Beside another edit, the value's own row gives the evidence, if it has one.
    fn by_quotes(&self, context: &SiteContext) -> Option<Assessment> {
        let old = Scalar::text_at(context.documents.old, context.old?)?;
        let new = Scalar::text_at(context.documents.new, context.new?)?;
        let requoted = Requoted::find(&old, &new)?;
        if !requoted.is_only_change() {
            return (!requoted.changes_type()).then(|| Assessment::new(ReallyChanges::Yes, QUOTES_MATTER));
        }

        let facts = self.knowledge.at(&attribute_names(&context.path()));
        let is_retyped = requoted.changes_type() && facts.iter().any(|fact| fact.legacy_yaml);
        let answer = if is_retyped { ReallyChanges::Yes } else { ReallyChanges::Unknown };
        Some(Assessment::new(answer, QUOTES_MATTER))
    }

    /// Revises an answer that has no evidence. The result is never an all-clear.
    fn by_hint(&self, context: &SiteContext, answer: ReallyChanges) -> Option<Assessment> {
        let facts = || self.knowledge.at(&attribute_names(&context.path()));
        let (really_changes, reason) = match answer {
            ReallyChanges::Unknown => {
                let values = values(context)?;
                match significant_whitespace(&values) {
                    Some(reason) => (ReallyChanges::Yes, reason),
                    None => (ReallyChanges::Unknown, respelled_number(&values)?),
                }
            }
            ReallyChanges::Yes => (
                ReallyChanges::Unknown,
                self.possibly_added(context).or_else(|| possible_noise(&values(context)?, &facts))?,
            ),
            _ => return None,
        };
        Some(Assessment::new(really_changes, reason))
    }

    /// Returns why the service may have added a removed key or element.
    fn possibly_added(&self, context: &SiteContext) -> Option<&'static str> {
        if self.knowledge.is_empty() {
            return None;
        }
        let facts = self.knowledge.at(&attribute_names(&context.path()));
        let fact = facts.into_iter().find(|fact| fact.may_be_added)?;
        let is_removed = context.site.kind == ChangeKind::Delete
            || values(context).is_some_and(|[old, new]| is_removal(&old, &new));
        is_removed.then_some(&fact.reason)
    }

    /// Assesses a difference that a suggested rule would settle.
    fn without_evidence(&self, context: &SiteContext, suggestion: &RuleSuggestion) -> ReallyChanges {
        let is_quantity = |term: &Term| cause::of_word(term.word) == Some(Cause::Quantity);
        let facts = self.knowledge.at(&attribute_names(&context.path()));
        // If the attribute's unit is known, a suggestion that equates the values in another way is wrong, and
        // the change is real. A CPU limit of `100m` is not 100 minutes.
        let has_known_unit = facts.iter().flat_map(|fact| &fact.normalizers).any(is_quantity);
        let contradicts_unit = has_known_unit && suggestion.cause != Cause::Empty;

        if contradicts_unit || changes_embedded_content(context, suggestion) {
            ReallyChanges::Yes
        } else if suggestion.grade == Grade::Certain
            && suggestion.cause == Cause::Type
            && context.differences.are_containers(context.site.path)
            && !context.differences.is_in_text(context.site.path)
        {
            // The user declared the list a set, and its elements differ only in type.
            ReallyChanges::No
        } else {
            ReallyChanges::Unknown
        }
    }

    /// Returns the knowledge base entry that says this difference matters.
    fn evidence_of_change(
        &self,
        context: &SiteContext,
        cause: Cause,
        suggestion: Option<&RuleSuggestion>,
    ) -> Option<Evidence> {
        if self.knowledge.is_empty() || cause == Cause::Real {
            return None;
        }
        let find = |path: &Path, cause| {
            self.knowledge.at(&attribute_names(path)).into_iter().find(|fact| fact.matters(cause))
        };
        let fact = find(&context.path(), cause).or_else(|| {
            suggestion?
                .rules
                .iter()
                .find_map(|rule| find(&rule.pattern, cause::of_word(rule.words.last()?.word)?))
        })?;
        Some(fact.evidence())
    }

    fn equivalence(&self, context: &SiteContext, is_masked: &dyn Fn() -> bool) -> Option<Equivalence> {
        let is_embedded = context.differences.is_in_text(context.site.path);
        let origin = if is_embedded { ValueOrigin::Embedded } else { ValueOrigin::Attribute };
        let values = values(context)?;
        // Without knowledge of the type, attribute names can only rule an equivalence out. So check two
        // scalars without names first, which rejects most real changes before the path is built.
        if self.knowledge.is_empty() && matches!(values, [NormalValue::Scalar(_), NormalValue::Scalar(_)]) {
            equivalence(&self.knowledge, Vec::new(), None, &values, origin)?;
        }
        let Differences { paths, pairs, .. } = context.differences;
        let host = is_embedded.then(|| attribute_names(&paths.positional(pairs, context.site.path)).len());
        let check =
            |origin| equivalence(&self.knowledge, attribute_names(&context.path()), host, &values, origin);
        let found = check(origin)?;
        // Masking can only rule an equivalence out, so test for it last, and check a secret
        // again as sensitive.
        if !is_embedded && is_masked() { check(ValueOrigin::Sensitive) } else { Some(found) }
    }

    /// Checks the sets and documents around a difference: an IAM policy, or one that the knowledge base describes, may be equivalent
    /// as a whole.
    fn enclosing_equivalence(
        &self,
        context: &SiteContext,
        is_masked: &dyn Fn() -> bool,
    ) -> Option<Equivalence> {
        let may_be_in_policy = self.may_be_in_policy(context);
        if self.knowledge.is_empty() && !may_be_in_policy {
            return None;
        }

        enclosing_paths(context).find_map(|path| {
            let check = || {
                let site = DiffSite { path, kind: ChangeKind::Update };
                let ancestor = SiteContext::new(context.differences, context.old_is, site);
                let is_known = !self.knowledge.at(&attribute_names(&ancestor.path())).is_empty();
                let is_policy =
                    may_be_in_policy && values(&ancestor).is_some_and(|[old, _]| is_iam_policy(&old));
                if is_known || is_policy { self.equivalence(&ancestor, is_masked) } else { None }
            };
            self.ancestors.borrow_mut().entry(path).or_insert_with(check).clone()
        })
    }

    /// A plan has its own analysis of policies.
    fn may_be_in_policy(&self, context: &SiteContext) -> bool {
        !self.is_planned && context.has_key(&|key| key == "Statement")
    }

    /// One member of a statement may be equivalent although the policy changes.
    fn policy_member(&self, context: &SiteContext) -> Option<Equivalence> {
        if !self.may_be_in_policy(context) || !takes_policy_list(&context.path()) {
            return None;
        }

        let old = Cursor::at(context.documents.old, context.old?);
        let new = Cursor::at(context.documents.new, context.new?);
        // Compare two values of the same kind only in an IAM statement. Other documents have statements too,
        // in which the order may matter.
        if old.kind() == new.kind() && !is_in_iam_statement(context) {
            return None;
        }
        same_policy_members(old, new).map(Equivalence::Likely)
    }
}

/// The facts for two versions of a manifest. A plan, state or a replacement implies that some tool has
/// applied Old, whatever its types are.
fn edited_manifest(decision: &ResourceDecision) -> Option<AppliedFacts> {
    let ResourceDecision { options, plan_metadata, .. } = decision;
    let differences = &decision.sites.differences;
    if plan_metadata.stated.is_some() || options.old_is == Some(OldIs::State) || decision.is_replaced() {
        return None;
    }

    let documents = differences.pairs.documents(PairId::MAIN);
    let stated = stated_type([documents.old, documents.new]).filter(|stated| stated.is_manifest);
    AppliedFacts::find(options.facts.as_ref()?, stated.as_ref(), None)
}

/// The values around a difference, innermost first.
fn enclosing_paths(context: &SiteContext) -> impl Iterator<Item = PathId> {
    let paths = &context.differences.paths;
    let parent = move |path: &PathId| (*path != PathId::ROOT).then(|| paths.parent(*path));
    std::iter::successors(parent(&context.site.path), parent).take(MAX_ANCESTORS)
}

fn is_in_iam_statement(context: &SiteContext) -> bool {
    enclosing_paths(context).any(|path| {
        let ancestor = SiteContext::new(
            context.differences,
            context.old_is,
            DiffSite { path, kind: ChangeKind::Update },
        );
        ancestor.old.is_some_and(|old| Cursor::at(ancestor.documents.old, old).has("Effect"))
    })
}

/// Assesses equal values. The user's own rule is proof, whereas a provider fact is only evidence.
pub fn by_rule(context: &SiteContext, class: Classification) -> Assessment {
    if class != Classification::Same(SettledBy::Rule) {
        return ReallyChanges::No.into();
    }

    let rule = context.resolved().equality.as_ref();
    match rule.and_then(|rule| rule.source.as_deref()) {
        Some(_) if converted(context).is_some_and(|[old, new]| old == new) => ReallyChanges::No.into(),
        Some(source) => {
            Assessment::new(ReallyChanges::ProbablyNot, &format!("{source} treats these values as equal."))
        }
        None => ReallyChanges::No.into(),
    }
}

/// Both scalars as the tool converts them, if provider facts say that it does.
fn converted(context: &SiteContext) -> Option<[Scalar<'static>; 2]> {
    let rule = context.resolved().equality.as_ref().filter(|rule| converted_type(rule).is_some())?;
    let [old, new] = values(context)?.map(|value| match normalize::canonical(&rule.equalities[..1], value) {
        Ok(NormalValue::Scalar(scalar)) => Some(scalar),
        _ => None,
    });
    Some([old?, new?])
}

/// Whether a number looks like the other side's string, but is converted to another one: `1.30` becomes `"1.3"`.
fn is_lossy_conversion(context: &SiteContext) -> bool {
    let is_number = |side, node: Option<NodeId>| {
        node.is_some_and(|node| context.documents.side(side).kind(node) == NodeKind::Number)
    };
    is_number(Side::Old, context.old) != is_number(Side::New, context.new)
        && converted(context).is_some_and(|[old, new]| {
            old.as_text().is_some()
                && old != new
                && old.numeric().is_some_and(|old| Some(old) == new.numeric())
        })
}

/// Leaves the question open for values with similar content. The reason describes neither, so it is safe for secrets.
fn by_resemblance(context: &SiteContext) -> Option<Assessment> {
    if let Some(reason) = same_items(context) {
        return Some(Assessment::new(ReallyChanges::Unknown, reason));
    }

    let old = Scalar::text_at(context.documents.old, context.old?)?;
    let new = Scalar::text_at(context.documents.new, context.new?)?;
    Some(Assessment::new(ReallyChanges::Unknown, resemblance(&context.path(), &old, &new)?))
}

fn equalities(suggestion: &RuleSuggestion) -> impl Iterator<Item = EqualityWord> {
    suggestion.rules.iter().flat_map(|rule| &rule.words).filter_map(|term| term.word.equality())
}

fn ignores_whitespace(suggestion: &RuleSuggestion) -> bool {
    let mut causes = equalities(suggestion).filter_map(|word| cause::of_word(Word::Equality(word)));
    causes.any(|cause| matches!(cause, Cause::Whitespace | Cause::LineEnd))
}

/// Whether a suggestion opens an embedded document, and then hides a real change: an empty value, such as a
/// selector that matches everything, or the first line of a script. In YAML, only order and types may be
/// noise.
fn changes_embedded_content(context: &SiteContext, suggestion: &RuleSuggestion) -> bool {
    let opens = |word: &EqualityWord| word.reads_json() || *word == EqualityWord::Yaml;
    let inner_words = equalities(suggestion).skip_while(|word| !opens(word)).filter(|word| !opens(word));
    let causes: Vec<_> = inner_words.filter_map(|word| cause::of_word(Word::Equality(word))).collect();
    if causes.iter().all(|cause| matches!(cause, Cause::Type | Cause::Order | Cause::KeyedOrder)) {
        return false;
    }

    let breaks_script = |inner: &SiteContext| {
        ignores_whitespace(suggestion)
            && values(inner).is_some_and(|both| significant_whitespace(&both).is_some())
    };
    causes.contains(&Cause::Empty) || has_inner_difference(context, &breaks_script).unwrap_or(true)
}

/// Searches the differences inside JSON strings, at any depth. `None` unless both sides hold JSON.
fn has_inner_difference(context: &SiteContext, is_wanted: &dyn Fn(&SiteContext) -> bool) -> Option<bool> {
    let [old, new] =
        context.sides().map(|side| read_container(side?.text().unwrap_or(side?.json().to_owned())));
    let inner = context.differences.with_documents(context.site, [old?, new?], Embedded::Json);

    Some(inner.all.iter().any(|each| {
        let context = SiteContext::new(&inner, context.old_is, each.site);
        let has_string = context.sides().iter().flatten().any(|value| value.kind() == NodeKind::String);
        is_wanted(&context) || (has_string && has_inner_difference(&context, is_wanted) == Some(true))
    }))
}

/// Returns both values of an attribute, if they are known.
fn values(context: &SiteContext) -> Option<[NormalValue<'static>; 2]> {
    let value = |side, node: Option<NodeId>| {
        let known_output = || {
            pulumi_value::opened(context.documents.side(side), node?, |document, node| {
                let scalar = Scalar::at(document, node)?;
                if pulumi_value::is_unknown(document, node) { None } else { Some(scalar.into_owned()) }
            })?
        };
        let value = context.differences.normal_value(context.site, side).map(|(value, _)| value);
        value.or_else(|| known_output().map(NormalValue::Scalar))
    };
    // Return nothing for an added or removed list element, which would be mistaken for an absent attribute of
    // the list's name.
    if context.site.kind != ChangeKind::Update && !context.differences.paths.ends_with_key(context.site.path)
    {
        return None;
    }
    Some([value(Side::Old, context.old)?, value(Side::New, context.new)?])
}
