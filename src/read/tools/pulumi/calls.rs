//! Groups logged provider calls by resource, with their requests, responses and status.

use super::state::members;
use crate::model::{LoggedCall, SideSpans};
use crate::read::tools::common::builder::PlanBuilder;
use crate::schema::{CallEnd, ProviderMethod};
use indexmap::IndexMap;
use json_diff::diagnostic::Code;
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::{Cursor, documents};

/// The service that handles resource calls.
const PROVIDER: &str = "/pulumirpc.ResourceProvider/";

/// The call in which a program declares its secret outputs.
const REGISTRATION: &str = "/pulumirpc.ResourceMonitor/RegisterResource";

/// A provider RPC.
#[derive(Clone, Copy)]
pub struct Call<'d> {
    pub method: ProviderMethod,
    line: Cursor<'d>,
}

/// All calls for one resource, in start order.
pub struct ResourceCalls<'d> {
    pub urn: String,
    pub calls: Vec<Call<'d>>,
    /// Outputs declared secret, even if their values are unmarked.
    pub secret_outputs: Vec<String>,
}

impl<'d> ResourceCalls<'d> {
    /// Groups a log's provider calls by resource, in order of first appearance, and collects their secrets.
    pub fn all(builder: &mut PlanBuilder, roots: &[Cursor<'d>]) -> Vec<ResourceCalls<'d>> {
        let mut resources: Vec<ResourceCalls> = Vec::new();
        let mut by_urn: IndexMap<String, usize> = IndexMap::new();
        for line in documents(roots) {
            // Collect secrets from every line: a provider without secret support gets them as plaintext, and
            // only another call marks them.
            builder.scan_for_secrets(line.span());
            // A registration is logged after the provider's calls, so add its secret output names to the
            // resource that those calls have already added.
            if let Some((urn, names)) = registered_secrets(line)
                && let Some(index) = by_urn.get(&urn)
            {
                resources[*index].secret_outputs = names;
            }

            let Some((urn, call)) = Call::read(builder, line) else { continue };
            let index = *by_urn.entry(urn.clone()).or_insert(resources.len());
            if index == resources.len() {
                resources.push(ResourceCalls { urn, calls: Vec::new(), secret_outputs: Vec::new() });
            }
            resources[index].add(call);
        }

        for resource in &resources {
            resource.collect_secrets(builder);
        }
        resources
    }

    /// Adds a call, replacing its earlier request-only entry if any.
    fn add(&mut self, call: Call<'d>) {
        let is_begun = |other: &Call| other.method == call.method && other.end() == CallEnd::Open;
        match self.calls.iter_mut().rfind(|other| is_begun(other)) {
            Some(begun) if call.end() != CallEnd::Open => *begun = call,
            _ => self.calls.push(call),
        }
    }

    /// Collects the values of secret outputs, which may also appear elsewhere.
    fn collect_secrets(&self, builder: &mut PlanBuilder) {
        if self.secret_outputs.is_empty() {
            return;
        }

        let states = self
            .calls
            .iter()
            .flat_map(|call| [call.asked("olds"), call.asked("properties"), call.answered("properties")]);
        for state in states.flatten() {
            let outputs = members(builder, Some(state.span()));
            builder.secrets.extend(self.secret_outputs.iter().filter_map(|name| outputs.get(name)));
        }
    }
}

/// Returns a resource's URN and the outputs that the program declares secret.
fn registered_secrets(line: Cursor) -> Option<(String, Vec<String>)> {
    let request = line.get("request")?;
    if line.text_of("method")? != REGISTRATION {
        return None;
    }

    Some((line.get("response")?.text_of("urn")?, request.texts("additionalSecretOutputs")))
}

impl<'d> Call<'d> {
    /// Parses a line as a resource call and its URN.
    fn read(builder: &mut PlanBuilder, line: Cursor<'d>) -> Option<(String, Call<'d>)> {
        let name = line.text_of("method")?.strip_prefix(PROVIDER)?.to_owned();
        let method = ProviderMethod::ALL.iter().find(|method| name.eq_ignore_ascii_case(method.as_str()))?;
        let call = Call { method: *method, line };
        let Some(urn) = call.asked("urn").and_then(Cursor::text) else {
            builder.report(Code::PlanEntry, format!("skipping a call to {name} without a URN"), line.span());
            return None;
        };
        builder.is_whole(line, format_args!("a call for `{urn}`")).then_some((urn, call))
    }

    /// A request field.
    pub fn asked(self, name: &str) -> Option<Cursor<'d>> {
        self.line.get("request")?.get(name)
    }

    /// The response.
    pub fn answer(self) -> Option<Cursor<'d>> {
        self.line.get("response")
    }

    /// A response field.
    pub fn answered(self, name: &str) -> Option<Cursor<'d>> {
        self.answer()?.get(name)
    }

    /// The properties that `Check` rejected. Reasons are omitted, as they may contain secrets.
    fn refused(self) -> Vec<String> {
        let failures = self.answered("failures").map_or_default(Cursor::elements);
        failures.filter_map(|failure| failure.text_of("property")).collect()
    }

    pub fn end(self) -> CallEnd {
        let has_failed = self.line.elements_of("errors").next().is_some()
            || self.answered("failures").is_some_and(|failures| failures.elements().next().is_some());
        match self.answer() {
            _ if has_failed => CallEnd::Failed,
            Some(_) => CallEnd::Answered,
            None => CallEnd::Open,
        }
    }

    /// Whether the request included prior values.
    pub fn has_old(self) -> bool {
        let name = match self.method {
            ProviderMethod::Create => return false,
            ProviderMethod::Read | ProviderMethod::Delete => "properties",
            ProviderMethod::Check | ProviderMethod::Diff | ProviderMethod::Update => "olds",
        };
        // Any key has quotes, so this tests for a nonempty object without parsing it.
        self.asked(name).is_some_and(|old| old.json().contains('"'))
    }

    /// Whether it is a dry run.
    pub fn is_preview(self) -> bool {
        self.asked("preview").is_some_and(Cursor::is_true)
    }

    /// Whether it changes an object, which no preview does.
    pub fn is_applied(self) -> bool {
        matches!(self.method, ProviderMethod::Create | ProviderMethod::Update | ProviderMethod::Delete)
            && !self.is_preview()
    }

    /// Whether it reads a resource already in state.
    pub fn is_refresh(self) -> bool {
        self.method == ProviderMethod::Read && self.has_old()
    }

    /// Whether a `Read` found the resource gone.
    fn finds_nothing(self) -> bool {
        let has_id = || self.answered("id").and_then(Cursor::text).is_some_and(|id| !id.is_empty());
        self.method == ProviderMethod::Read && self.end() == CallEnd::Answered && !has_id()
    }

    /// The request and response values; for `Diff`, the old and new inputs.
    fn exchange(self) -> [Option<Cursor<'d>>; 2] {
        match self.method {
            ProviderMethod::Check => [self.asked("news"), self.answered("inputs")],
            ProviderMethod::Diff => [self.asked("oldInputs"), self.asked("news")],
            ProviderMethod::Update => [self.asked("news"), self.answered("properties")],
            ProviderMethod::Create | ProviderMethod::Read => {
                [self.asked("properties"), self.answered("properties")]
            }
            ProviderMethod::Delete => [None, None],
        }
    }

    /// The properties that only the state has before a completed `Update`. The response should carry them over.
    fn prior_outputs(self, builder: &mut PlanBuilder) -> Vec<Path> {
        if self.method != ProviderMethod::Update || self.is_preview() || self.end() != CallEnd::Answered {
            return Vec::new();
        }
        let [state, old, new] =
            ["olds", "oldInputs", "news"].map(|name| members(builder, self.asked(name).map(Cursor::span)));
        let outputs = state.into_iter().filter(|(name, _)| old.get(name).or(new.get(name)).is_none());
        outputs.map(|(name, _)| Path(vec![Step::Key(name)])).collect()
    }

    /// Converts to the plan model.
    pub fn logged(self, builder: &mut PlanBuilder) -> LoggedCall {
        let end = self.end();
        let [sent, received] = self.exchange().map(|side| side.map_or(builder.empty, Cursor::span));
        let has_result = end == CallEnd::Answered && !self.finds_nothing();
        let values = SideSpans {
            old: Some(sent),
            new: has_result.then_some(received),
            state: self.asked("olds").map(Cursor::span),
            state_paths: self.prior_outputs(builder),
            new_has_outputs: self.method == ProviderMethod::Update,
            ..SideSpans::default()
        };

        let request = self.line.get("request");
        let diff_response = if self.method == ProviderMethod::Diff { self.answer() } else { None };
        LoggedCall {
            method: self.method,
            end,
            is_preview: self.is_preview(),
            has_old: self.has_old(),
            refused: self.refused(),
            ignore_changes: request.map_or_else(Vec::new, |request| request.texts("ignoreChanges")),
            values,
            provider_diff: diff_response.map(Cursor::span),
            stables: diff_response.map_or_else(Vec::new, |response| response.texts("stables")),
        }
    }
}
