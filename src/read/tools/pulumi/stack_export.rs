//! Compares two stack exports or checkpoints (upstream: `sdk/go/common/apitype/core.go`).

use super::profile::PROFILE;
use super::stacks::{STACK, assign_stacks};
use super::state::{
    ResourceState, deposed_id, input_sides, old_object, output_sides, secrets, stack_outputs,
};
use crate::model::{ChangeValues, ComparedSides, Plan, ResourceChange, Section, SideSpans};
use crate::read::tools::common::builder::PlanBuilder;
use crate::read::tools::common::extract::with_marks;
use crate::read::tools::common::skipped_keys::is_skipped;
use crate::schema::{Action, Format, Stated};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem, Span};
use json_diff::json::{self, Document, Limits, Source};
use resource_diff::syntax::cursor::Cursor;

/// The number of leading bytes searched for an export's top-level key.
const HEAD: usize = 2_000;

/// The supported export versions.
const VERSIONS: [&str; 2] = ["3", "4"];

/// Compares two outputs of `pulumi stack export`, and returns the changes between them as a plan. Returns
/// `None` unless both inputs are exports.
pub fn exports(old: Vec<u8>, new: Vec<u8>, limits: Limits) -> Option<Plan> {
    let is_candidate = |text: &[u8]| may_be_export(text) && text.len() <= limits.bytes as usize;
    if !is_candidate(&old) || !is_candidate(&new) {
        return None;
    }

    let [old, new] = [old, new].map(|text| Source::read(text).ok());
    let (source, old_span, mark) = with_marks(new?, &old?);
    let new_span = Span { start: 0, end: old_span.start };
    let (old, old_problem) = parse_document(&source, old_span, limits)?;
    let (new, new_problem) = parse_document(&source, new_span, limits)?;
    let (old, new) = (Cursor::root(&old), Cursor::root(&new));

    let mut builder = PlanBuilder::new(&source, mark, limits);
    builder.is_past = true;
    for export in [old, new] {
        check_version(&mut builder, export);
    }

    let [old, new] = [deployment(old)?, deployment(new)?].map(|state| resources(&mut builder, state));
    builder.changes.reserve(new.len());
    for [old, new] in matched(&old, &new) {
        push_pair(&mut builder, old, new, old_problem.is_some() || new_problem.is_some());
    }

    // Add a syntax error only if the readers above reported none with its code. Theirs name the resource.
    let is_reported = |problem: &Problem| builder.problems.iter().any(|other| other.code == problem.code);
    let malformed = new_problem.or(old_problem).filter(|problem| !is_reported(problem));
    builder.problems.extend(malformed);

    assign_stacks(&mut builder);
    Some(Plan { sides: ComparedSides::States, ..builder.finish(Format::PulumiExport, &PROFILE) })
}

/// Whether [`exports`] can read a document.
pub fn is_export(document: &Document) -> bool {
    deployment(Cursor::root(document)).is_some() && may_be_export(document.source().bytes())
}

/// A fast pre-check.
fn may_be_export(text: &[u8]) -> bool {
    const WORDS: [&[u8]; 2] = [b"\"deployment\"", b"\"checkpoint\""];
    let head = &text[..text.len().min(HEAD)];
    WORDS.iter().any(|word| json::find(head, word).is_some())
}

/// Parses a span that holds exactly one document. Also returns the first syntax error in skipped sections.
fn parse_document(source: &Source, span: Span, limits: Limits) -> Option<(Document, Option<Problem>)> {
    let text = source.slice(span);
    let start = span.start + (text.len() - text.trim_start_matches('\u{feff}').len()) as u32;
    let skimmed = json::skim_validating(source, Span { start, ..span }, limits, is_skipped);
    let rest = source.slice(Span { start: skimmed.end, ..span });
    if skimmed.problem.is_some() || !rest.trim().is_empty() {
        return None;
    }

    Some((skimmed.document?, skimmed.skipped_problem))
}

fn check_version(builder: &mut PlanBuilder, export: Cursor) {
    let version = export.get("version").and_then(Cursor::written);
    if let Some(version) = version.filter(|version| !VERSIONS.contains(&version.as_str())) {
        let message =
            format!("unsupported state version {version}; reading it as version 4 and ignoring newer fields");
        builder.report(Code::PlanVersion, message, None);
    }
}

/// A resource in a state.
struct StateResource<'d> {
    entry: Cursor<'d>,
    urn: String,
    /// Distinguishes a pending deletion from its replacement, which has the same URN.
    deposed_id: Option<String>,
}

impl StateResource<'_> {
    /// Byte-for-byte equality.
    fn is_same(&self, other: &StateResource) -> bool {
        json::are_same(self.entry.json().as_bytes(), other.entry.json().as_bytes())
    }
}

fn resources<'d>(builder: &mut PlanBuilder, deployment: Cursor<'d>) -> Vec<StateResource<'d>> {
    builder.expect_list(deployment, "resources");
    let mut resources = Vec::new();
    for entry in deployment.elements_of("resources") {
        match entry.text_of("urn") {
            Some(urn) => resources.push(StateResource { entry, urn, deposed_id: deposed_id(entry) }),
            None => builder.report(Code::PlanEntry, "skipping a resource without a URN", None),
        }
    }
    resources
}

/// Pairs resources by URN, then by alias. Results follow the new state's order, with deletions last.
fn matched<'r, 'd>(
    old: &'r [StateResource<'d>],
    new: &'r [StateResource<'d>],
) -> Vec<[Option<&'r StateResource<'d>>; 2]> {
    let mut index_of = IndexMap::new();
    for (number, StateResource { urn, deposed_id, .. }) in old.iter().enumerate() {
        index_of.insert((urn.as_str(), deposed_id), number);
    }

    let mut old = old.iter().map(Some).collect::<Vec<_>>();
    let mut take =
        |urn: &str, resource: &StateResource| old[*index_of.get(&(urn, &resource.deposed_id))?].take();
    let mut pairs =
        new.iter().map(|resource| [take(&resource.urn, resource), Some(resource)]).collect::<Vec<_>>();
    for ([found, _], resource) in pairs.iter_mut().zip(new).filter(|([found, _], _)| found.is_none()) {
        *found = resource.entry.texts("aliases").iter().find_map(|alias| take(alias, resource));
    }

    pairs.extend(old.into_iter().flatten().map(|resource| [Some(resource), None]));
    pairs
}

/// Reads identical sides only once.
fn push_pair(
    builder: &mut PlanBuilder,
    old: Option<&StateResource>,
    new: Option<&StateResource>,
    is_malformed: bool,
) {
    let is_same = old.zip(new).is_some_and(|(old, new)| old.is_same(new));
    let mut read = |side: &StateResource| ResourceState::read(builder, side.entry, &side.urn);
    let new = new.map(&mut read);
    if is_same {
        push_changes(builder, new.as_ref(), new.as_ref(), is_malformed);
    } else {
        let old = old.map(read);
        push_changes(builder, old.as_ref(), new.as_ref(), is_malformed);
    }
}

/// Infers the action. A changed ID means replacement.
fn inferred_action(
    source: &Source,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
    differs: bool,
) -> Action {
    let id = |state: &ResourceState| state.id.map(|id| source.slice(id));
    match (old, new) {
        (None, _) => Action::Create,
        (_, None) => Action::Delete,
        (Some(old), Some(new)) if old.id != new.id && id(old) != id(new) => Action::Replace,
        _ if differs => Action::Update,
        _ => Action::NoOp,
    }
}

/// Adds the change between two states of a resource, and any drift or stack outputs. `is_malformed` means
/// that either export has a syntax error.
fn push_changes(
    builder: &mut PlanBuilder,
    old: Option<&ResourceState>,
    new: Option<&ResourceState>,
    is_malformed: bool,
) {
    let Some(resource) = new.or(old) else { return };
    let ResourceState { urn, r#type, deposed_id, .. } = resource;
    let previous_urn =
        old.map(|old| &old.urn).filter(|before| !json::are_same(before.as_bytes(), urn.as_bytes()));
    let change = |section, values| ResourceChange {
        previous_address: previous_urn.cloned(),
        old_object: old_object(old),
        secrets: secrets(old, new),
        deposed: deposed_id.clone(),
        values: ChangeValues::Pair(values),
        dependencies: resource.dependencies.clone(),
        ..ResourceChange::new(&PROFILE, section, urn.clone(), r#type.clone())
    };

    let outputs = output_sides(builder, old, new);
    let inputs = input_sides(builder, old, new);
    let differ = |sides: &SideSpans| {
        let [old, new] = [sides.old, sides.new].map(|span| span.map(|span| builder.source.slice(span)));
        old.zip(new).is_some_and(|(old, new)| !json::are_same(old.as_bytes(), new.as_bytes()))
    };
    // Changed outputs with unchanged inputs are drift. Stack outputs are listed separately, by name.
    let is_drift = r#type != STACK && !differ(&inputs) && differ(&outputs);
    let stated = Some(Stated::of(inferred_action(builder.source, old, new, differ(&inputs))));

    // The exports were already checked for syntax errors. If one was found, check these outputs so that the
    // error can name its resource.
    if is_malformed && !is_drift && r#type != STACK {
        check_outputs(builder, urn, &outputs);
    }

    let drift = is_drift.then(|| change(Section::Drift, outputs));
    let planned = ResourceChange { stated, ..change(Section::Planned, inputs) };
    builder.changes.push(planned);
    builder.changes.extend(drift);

    if r#type == STACK {
        let outputs = stack_outputs(builder, old, new);
        builder.changes.extend(outputs);
    }
}

/// Reports syntax errors in uncompared outputs.
fn check_outputs(builder: &mut PlanBuilder, urn: &str, outputs: &SideSpans) {
    let old = if outputs.old == outputs.new { None } else { outputs.old };
    for (side, span) in [("old", old), ("new", outputs.new)] {
        let Some(problem) = span.and_then(|span| builder.damage_in(span)) else { continue };
        // If the scan for secret outputs just reported this error, replace it with one that names
        // the resource.
        builder.problems.pop_if(|last| *last == problem);
        let message = format!("cannot read the outputs of `{urn}` in the {side} state: {}", problem.message);
        let span = problem.span.filter(|span| builder.source.has(*span));
        builder.problems.push(Problem { message, span, ..problem });
    }
}

/// The resources of an export or of a checkpoint.
pub fn deployment(document: Cursor<'_>) -> Option<Cursor<'_>> {
    let deployment = document.get("deployment").or_else(|| document.get("checkpoint")?.get("latest"))?;
    (deployment.has("manifest") || deployment.has("resources")).then_some(deployment)
}
