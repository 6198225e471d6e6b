//! Reads input into a comparison. Unreadable input gives a refused report.

use super::comparison::{Comparison, ReviewedContent, reported_resources};
use crate::api::rule_sets::check_rules;
use crate::model::Plan;
use crate::pair::{ComparedPair, ExtraInputs, reported_verdict, with_objects};
use crate::plan::{CacheBudget, PlanSet, ReviewedPlan, summary};
use crate::providers::facts::with_inferred_types;
use crate::providers::kubernetes::{helm, is_manifest, pair_streams};
use crate::read::dispatch::{self, ReadOptions};
use crate::read::excerpt::{self, ExcerptPair};
use crate::read::objects::{StreamPart, stream_objects};
use crate::read::sides::refuse_sides;
use crate::read::yaml_types::{with_manifest_types, with_tool_types};
use crate::read::{TemplateContext, hcl, parsing, stack};
use crate::resource::{Documents, limits};
use crate::schema::{DetectedFormat, Diagnostic, Format, Input, Options, Report, Resource, diagnostics};
use crate::secrets::{ReportSecrets, SecretTexts};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Document, Limits, LineIndex, ParseFailure, Source};
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

const OTHER_TEXT: &str =
    "only the two objects are compared; remove the text around them if it holds no change or error";

fn read_options(options: &Options) -> ReadOptions<'_> {
    ReadOptions { limits: limits(options.limits), facts: options.facts.as_ref() }
}

/// Both documents are read alike, because the diff assumes that equal text has the same meaning.
fn read_both(
    texts: [Vec<u8>; 2],
    are_objects: [bool; 2],
    limits: Limits,
) -> [Result<Document, ParseFailure>; 2] {
    let is_serialized = (0..2).all(|side| are_objects[side] || texts[side] == b"null");
    let read = if is_serialized { pulumi_value::read_both_serialized } else { pulumi_value::read_both };
    read(texts, limits).map(|read| {
        let read = read.or_else(|failure| parsing::recover(failure, limits));
        read.map_err(parsing::template::explain_failure)
            .map_err(hcl::explain_failure)
            .map_err(helm::explain_failure)
    })
}

fn whole_documents(
    [old, new]: [Document; 2],
    identical: bool,
    are_objects: [bool; 2],
    limits: Limits,
) -> Result<Documents, Problem> {
    if are_objects == [false; 2]
        && let Some(problem) = many_resources([&old, &new])
    {
        return Err(problem);
    }

    let identical = identical && !parsing::has_omissions(&old);
    let [old, new] = with_tool_types([old, new], limits).map(Rc::new);
    Ok(Documents { identical, are_objects, ..Documents::new(old, new) })
}

fn excerpt_documents(pair: ExcerptPair, options: &Options) -> Documents {
    let [old, new] = pair.documents.map(Rc::new);
    let objects = (!pair.objects.is_empty()).then(|| Rc::new(pair.objects));
    Documents {
        excerpt: Some(Rc::new(pair.excerpt)),
        objects,
        may_be_labeled: options.may_be_labeled,
        ..Documents::new(old, new)
    }
}

fn with_stream_objects(documents: Documents, limits: Limits) -> Documents {
    match stream_objects([&documents.old, &documents.new], documents.excerpt.as_deref(), limits) {
        Some(Ok(objects)) => {
            Documents { objects: Some(Rc::new(objects)), stream: Some(StreamPart::Paired), ..documents }
        }
        Some(Err(obstacle)) => Documents { stream: Some(StreamPart::Unpaired(obstacle)), ..documents },
        None => documents,
    }
}

impl Comparison {
    /// Compares two documents of one resource: JSON, YAML, or a printed JavaScript or Python value, in UTF-8.
    ///
    /// An unreadable document produces a refused report. So do two stack exports, which [`Comparison::review_exports`] compares.
    pub fn new(old: Vec<u8>, new: Vec<u8>, extra: ExtraInputs, options: Options) -> Comparison {
        Comparison::of_inputs([old, new], [false; 2], extra, options)
    }

    /// Like [`Comparison::new`]. `are_objects` says which of the old and the new document are JavaScript objects, serialized as JSON.
    pub fn of_inputs(
        texts: [Vec<u8>; 2],
        are_objects: [bool; 2],
        extra: ExtraInputs,
        options: Options,
    ) -> Comparison {
        let limits = limits(options.limits);
        let identical = json::are_same(&texts[0], &texts[1]);

        match read_both(texts, are_objects, limits) {
            [Ok(old), Ok(new)] => match whole_documents([old, new], identical, are_objects, limits) {
                Ok(documents) => Comparison::of_pair(documents, extra, options),
                Err(problem) => Comparison::refused_for(problem),
            },
            [old, new] => Comparison::refused_pair([old.err(), new.err()], extra),
        }
    }

    /// Like [`Comparison::new`], but either document may also be a part of one: members without their braces, a document with
    /// `...`, or escaped JSON. The result is then an excerpt, which passes no gate. Two streams of Kubernetes manifests are also
    /// compared [object by object](Comparison::object).
    pub fn of_pasted(texts: [Vec<u8>; 2], extra: ExtraInputs, options: Options) -> Comparison {
        let identical = json::are_same(&texts[0], &texts[1]);
        let read = read_both(texts, [false; 2], limits(options.limits));
        Comparison::of_parsed(read, identical, extra, options)
    }

    /// Like [`Comparison::of_pasted`] with the default limits, if the texts are [YAML documents](super::are_yaml_documents) and
    /// no plans. It parses them once for both questions. Streams of manifests are searched for plans only if `is_gated`.
    pub fn of_yaml(
        texts: [Vec<u8>; 2],
        is_gated: bool,
        extra: ExtraInputs,
        options: Options,
    ) -> Option<Comparison> {
        let identical = json::are_same(&texts[0], &texts[1]);
        let documents: [Document; 2] =
            dispatch::read_yaml_documents(texts.into(), is_gated)?.try_into().ok()?;
        Some(Comparison::of_parsed(documents.map(Ok), identical, extra, options))
    }

    /// Continues with two pasted texts, as far as they could be parsed.
    fn of_parsed(
        read: [Result<Document, ParseFailure>; 2],
        identical: bool,
        extra: ExtraInputs,
        options: Options,
    ) -> Comparison {
        let limits = limits(options.limits);
        match excerpt::read_pasted(read, limits) {
            Ok(pair) if !options.is_excerpt && pair.excerpt.notes.is_empty() => {
                match whole_documents(pair.documents, identical, [false; 2], limits) {
                    Ok(documents) => {
                        let documents = Documents { may_be_labeled: options.may_be_labeled, ..documents };
                        Comparison::of_pair(with_stream_objects(documents, limits), extra, options)
                    }
                    Err(problem) => Comparison::refused_for(problem),
                }
            }
            Ok(mut pair) => {
                pair.excerpt
                    .notes
                    .extend(options.is_excerpt.then(|| (Input::Old, excerpt::note(OTHER_TEXT))));
                let documents = with_stream_objects(excerpt_documents(pair, &options), limits);
                Comparison::of_pair(documents, extra, options)
            }
            Err(failures) => Comparison::refused_pair(*failures, extra),
        }
    }

    /// Like [`Comparison::of_pasted`], but refuses everything except two whole files of Kubernetes manifests.
    pub fn of_manifests(texts: [Vec<u8>; 2], extra: ExtraInputs, options: Options) -> Comparison {
        let limits = limits(options.limits);
        let identical = json::are_same(&texts[0], &texts[1]);

        let pair = match read_both(texts, [false; 2], limits) {
            [Ok(old), Ok(new)] => excerpt::read_pasted([Ok(old), Ok(new)], limits),
            [old, new] => Err(Box::new([old.err(), new.err()])),
        };
        let pair = match pair {
            Ok(pair) => pair,
            Err(failures) => return Comparison::refused_pair(*failures, extra),
        };
        if let Some((problem, input)) = not_manifests(&pair) {
            return Comparison::refused_with(
                diagnostics::diagnostics(vec![problem], input, &Source::default()),
                None,
            );
        }

        match whole_documents(pair.documents, identical, [false; 2], limits) {
            Ok(documents) => Comparison::of_pair(with_stream_objects(documents, limits), extra, options),
            Err(problem) => Comparison::refused_for(problem),
        }
    }

    /// Compares the two sides of a line diff, or of the `diff` member of an Ansible result. Returns `None` for other input.
    pub fn of_diff(text: Vec<u8>, extra: ExtraInputs, options: Options) -> Option<Comparison> {
        Some(match excerpt::read_diff(text, limits(options.limits))? {
            Ok(pair) => Comparison::of_pair(excerpt_documents(pair, &options), extra, options),
            Err(failure) => Comparison::refused_pair([Some(failure), None], extra),
        })
    }

    fn refused_pair([old, new]: [Option<ParseFailure>; 2], extra: ExtraInputs) -> Comparison {
        Comparison::refused(&[(old, Input::Old), (new, Input::New)], extra.rules, None)
    }

    /// Analyzes a plan in any supported format, encoded as UTF-8 and possibly embedded in a log.
    /// Unsupported input produces a refused report whose diagnostics suggest a command to run.
    pub fn review(plan: Vec<u8>, rules: Option<Vec<u8>>, options: Options) -> Comparison {
        match dispatch::read(plan, read_options(&options)).map(|plan| with_inferred_types(plan, &options)) {
            Ok(plan) => Comparison::of_plan(plan, rules, options),
            Err(failure) => {
                let mut diagnostics = read_errors(helm::explain_failure(failure));
                diagnostics.extend(rules.map_or_default(check_rules));
                Comparison::refused_with(diagnostics, None)
            }
        }
    }

    /// Compares two Pulumi stack exports or two Terraform states by resource address. Other input produces a refused report.
    pub fn review_exports(
        old: Vec<u8>,
        new: Vec<u8>,
        rules: Option<Vec<u8>>,
        options: Options,
    ) -> Comparison {
        let Some(plan) = dispatch::exports(old, new, limits(options.limits)) else {
            let message = "expected two complete Pulumi stack exports or two Terraform states";
            let problem = Problem::new(Code::PlanUnknown, message, None);
            return Comparison::refused_for(
                problem.with_note("Run `pulumi stack export` or `terraform state pull`."),
            );
        };
        Comparison::of_plan(plan, rules, options)
    }

    /// Reads several named plans as one report. An unreadable input becomes an incomplete stack with an error.
    pub fn review_stacks(
        inputs: Vec<(String, Vec<u8>)>,
        rules: Option<&[u8]>,
        options: &Options,
    ) -> Comparison {
        let read =
            |(name, bytes)| (name, dispatch::read_stack(bytes, read_options(options)).and_then(refuse_sides));
        Comparison::of_stacks(inputs.into_iter().map(read).collect(), rules, options)
    }

    /// Predicts a stack update from an old and a new `CloudFormation` template. `schemas` is the table of create-only properties.
    pub fn review_templates(
        templates: [Vec<u8>; 2],
        context: TemplateContext,
        schemas: &str,
        rules: Option<Vec<u8>>,
        options: Options,
    ) -> Comparison {
        match stack::read(templates, context, schemas, limits(options.limits)) {
            Ok(plan) => Comparison::of_plan(plan, rules, options),
            Err((failure, input)) => Comparison::refused(&[(Some(failure), input)], rules, None),
        }
    }

    /// Predicts the updates of several named stacks as one report.
    pub fn review_template_stacks(
        stacks: impl Iterator<Item = (String, ([Vec<u8>; 2], TemplateContext))>,
        schemas: &str,
        rules: Option<&[u8]>,
        options: &Options,
    ) -> Comparison {
        let (names, stacks): (Vec<_>, Vec<_>) = stacks.unzip();
        let plans = stack::read_all(stacks, schemas, limits(options.limits));
        let plans = plans.into_iter().map(|plan| plan.map_err(|(failure, _)| failure));
        Comparison::of_stacks(names.into_iter().zip(plans).collect(), rules, options)
    }

    /// Reevaluates the parsed input with different rules and options.
    #[must_use]
    pub fn decide(&self, extra: ExtraInputs, options: Options) -> Comparison {
        self.content.read(|content| match content {
            ReviewedContent::Pair(pair) => {
                Comparison::of_pair(pair.shown().documents_for(&options), extra, options)
            }
            ReviewedContent::Plan(plans) => {
                Comparison::of_set(plans.decide(extra.rules.as_deref(), &options))
            }
            ReviewedContent::Refused(_, Some(documents)) => {
                Comparison::of_pair(documents.clone(), extra, options)
            }
            ReviewedContent::Refused(diagnostics, None) => {
                Comparison::refused_with(diagnostics.clone(), None)
            }
        })
    }

    /// Returns this plan with the secrets of `other` also redacted, or `None` if that would change nothing.
    pub fn with_secrets_of(&self, other: &Comparison) -> Option<Comparison> {
        let secrets = other.content.secrets();
        self.content.read(|content| match content {
            ReviewedContent::Plan(plans) if !plans.secret_texts().includes(secrets) => {
                Some(Comparison::of_set(plans.with_secrets(secrets)))
            }
            _ => None,
        })
    }

    fn refused(
        refusals: &[(Option<ParseFailure>, Input)],
        rules: Option<Vec<u8>>,
        documents: Option<Documents>,
    ) -> Comparison {
        let mut diagnostics = Vec::new();
        for (refused, input) in refusals {
            if let Some(ParseFailure { source, problem, .. }) = refused {
                diagnostics.push(diagnostics::diagnostic(problem.clone(), *input, &LineIndex::new(source)));
            }
        }
        diagnostics.extend(rules.map_or_default(check_rules));
        Comparison::refused_with(diagnostics, documents)
    }

    fn refused_for(problem: Problem) -> Comparison {
        let diagnostics = diagnostics::diagnostics(vec![problem], Input::Old, &Source::default());
        Comparison::refused_with(diagnostics, None)
    }

    fn refused_with(diagnostics: Vec<Diagnostic>, documents: Option<Documents>) -> Comparison {
        let report = Report { format: Format::Refused, ..Report::default() };
        Comparison::with(report, ReviewedContent::Refused(diagnostics, documents), ReportSecrets::default())
    }

    fn of_pair(documents: Documents, extra: ExtraInputs, options: Options) -> Comparison {
        let is_serialized = options.remote_is_object && documents.are_objects == [true; 2];
        let read = if is_serialized { pulumi_value::read_serialized } else { parsing::read };
        let remote = match extra.remote.map(|remote| read(remote, limits(options.limits))) {
            Some(Err(refused)) => {
                return Comparison::refused(&[(Some(refused), Input::Remote)], extra.rules, Some(documents));
            }
            Some(Ok(remote)) => Some(Rc::new(with_manifest_types(remote, limits(options.limits)))),
            None => None,
        };
        let extra = ExtraInputs { remote: None, ..extra };
        let pair = with_objects(documents, extra, remote, options);
        if pair.stated.has_invalid_rules() {
            return Comparison::refused_for_rules(&pair);
        }
        Comparison::of_compared(Rc::new(pair))
    }

    /// An invalid rule may have been meant to force a replacement, or to hide a value.
    fn refused_for_rules(ComparedPair { stated, .. }: &ComparedPair) -> Comparison {
        let mut diagnostics = stated.diagnostics();
        diagnostics.retain(|each| each.document == Input::Rules);
        Comparison::refused_with(diagnostics, Some(stated.documents().clone()))
    }

    /// The comparison of one of the [objects](Comparison::object_names).
    pub fn object(&self, index: usize) -> Option<Comparison> {
        self.content.read(|content| match content {
            ReviewedContent::Pair(pair) => {
                pair.objects.get(index).map(|object| Comparison::of_compared(Rc::clone(&object.pair)))
            }
            _ => None,
        })
    }

    fn of_compared(pair: Rc<ComparedPair>) -> Comparison {
        let (counts, verdict) = (pair.shown().outcome().counts, reported_verdict(&pair));
        let resource = Resource { verdict, counts, update_body: None, ..pair.stated.outcome().clone() };
        let report = Report {
            identical: pair.stated.documents().identical,
            summary: summary(&[&resource]),
            resources: vec![resource],
            ..Report::default()
        };
        let secrets = pair.shown().secrets().clone();
        Comparison::with(report, ReviewedContent::Pair(pair), secrets)
    }

    fn of_plan(plan: Plan, rules: Option<Vec<u8>>, options: Options) -> Comparison {
        let plan = ReviewedPlan::new(Rc::new(plan), rules, options, &CacheBudget::default());
        Comparison::of_set(PlanSet::new(vec![(None, plan)], Vec::new(), SecretTexts::default()))
    }

    fn of_stacks(
        inputs: Vec<(String, Result<Plan, ParseFailure>)>,
        rules: Option<&[u8]>,
        options: &Options,
    ) -> Comparison {
        let budget = CacheBudget::default();
        let review = |plan| {
            ReviewedPlan::new(
                Rc::new(with_inferred_types(plan, options)),
                rules.map(<[u8]>::to_vec),
                options.clone(),
                &budget,
            )
        };
        let (mut plans, mut unread) = (Vec::new(), Vec::new());
        for (name, result) in inputs {
            match result {
                Ok(plan) => plans.push((Some(name), review(plan))),
                Err(failure) => unread.push((name, read_errors(failure))),
            }
        }
        Comparison::of_set(PlanSet::new(plans, unread, SecretTexts::default()))
    }

    fn of_set(plans: PlanSet) -> Comparison {
        let (mut report, secrets) = (plans.overview(), plans.secret_texts().into());
        if report.format == Format::DiffLog {
            let resources: Vec<Resource> =
                reported_resources(&plans, report.format).map(|(_, each)| each).collect();
            report.summary = summary(&Vec::from_iter(&resources));
        }
        Comparison::with(report, ReviewedContent::Plan(Box::new(plans)), secrets)
    }
}

fn read_errors(ParseFailure { source, problem, earlier: mut problems }: ParseFailure) -> Vec<Diagnostic> {
    problems.push(problem);
    diagnostics::diagnostics(problems, Input::Plan, &source)
}

/// Compares the old and new documents of one resource. See [`Comparison::new`].
pub fn compare(old: Vec<u8>, new: Vec<u8>, rules: Option<Vec<u8>>, options: Options) -> Comparison {
    Comparison::new(old, new, ExtraInputs { rules, ..ExtraInputs::default() }, options)
}

/// Analyzes every resource in a plan. See [`Comparison::review`].
pub fn review(plan: Vec<u8>, rules: Option<Vec<u8>>, options: Options) -> Comparison {
    Comparison::review(plan, rules, options)
}

/// Whether [`Comparison::of_diff`] accepts an input.
pub fn is_diff(text: Vec<u8>) -> bool {
    excerpt::read_diff(text, Limits::default()).is_some()
}

/// Detects the input format.
pub fn detect(text: Vec<u8>) -> DetectedFormat {
    dispatch::detect(text)
}

/// Rejects an excerpt, and two documents without a manifest.
fn not_manifests(
    ExcerptPair { documents: [old, new], excerpt, .. }: &ExcerptPair,
) -> Option<(Problem, Input)> {
    let problem = |message: &str| Problem::new(Code::NotManifests, message, None);
    if let Some((input, _)) = excerpt.notes.first() {
        return Some((problem("expected a whole file of manifests, but found an excerpt"), *input));
    }

    let has_manifest = pair_streams([old, new]).is_some()
        || [old, new].into_iter().any(|side| is_manifest(Cursor::root(side)));
    (!has_manifest).then(|| (problem("neither file has a Kubernetes manifest"), Input::Old))
}

/// Rejects two documents that each hold many resources.
fn many_resources(documents: [&Document; 2]) -> Option<Problem> {
    let are = |holds: fn(&Document) -> bool| documents.into_iter().all(holds);
    let problem = |code, message: &str, note: &str| Some(Problem::new(code, message, None).with_note(note));
    if !are(dispatch::may_hold_many) {
        None
    } else if are(dispatch::is_export) {
        problem(
            Code::StackExports,
            "expected a single resource, but found two Pulumi stack exports",
            "Use reviewExports() to compare them resource by resource.",
        )
    } else if are(dispatch::is_plan) {
        problem(
            Code::TwoPlans,
            "expected a single resource, but found two plans",
            "Read each plan with review(), then pass both reports to comparePlans().",
        )
    } else {
        None
    }
}
