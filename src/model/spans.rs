//! Where the values of a change are in the source.

use crate::schema::DiffKind;
use json_diff::diagnostic::Span;
use json_diff::path::Path;

/// The location of a change's values in the source.
#[derive(Clone, Debug)]
pub enum ChangeValues {
    Pair(SideSpans),
    /// Three-way values for the changed paths only.
    Changes(Vec<StatedChange>),
    /// The plan states only an action.
    None,
}

/// A side is `None` if the resource does not exist on it.
#[derive(Clone, Debug, Default)]
pub struct SideSpans {
    pub old: Option<Span>,
    pub new: Option<Span>,
    /// A mask over `new`, with `true` for values known after apply.
    pub unknown: Option<Span>,
    /// Set if the input hides values. They are unknown on both sides, never absent. The mask has the shape of `unknown`, and is
    /// empty if the input hides even their names.
    pub elided: Option<Span>,
    /// The prior outputs.
    pub state: Option<Span>,
    /// Whether the provider compares with `state` instead of `old`.
    pub is_state: bool,
    /// Unless `is_state` is set: the paths at which `state` overrides `old`.
    pub state_paths: Vec<Path>,
    /// With `is_state`: the differences that the provider found in `state`, if it lists them. Other values that the program did not
    /// edit count as unchanged.
    pub state_diff: Option<Vec<(Path, DiffKind)>>,
    /// With `is_state`: the inputs that only `old` has. Against the state, they would look like outputs.
    pub removed_inputs: Vec<String>,
    /// Whether `new` includes outputs, so that an output missing from it was removed.
    pub new_has_outputs: bool,
    /// The service's current response, if `old` has the last inputs.
    pub live: Option<Span>,
    /// With `live`: what it returned after the last apply.
    pub live_after_apply: Option<Span>,
}

/// The change at one path of a three-way plan.
#[derive(Clone, Debug)]
pub struct StatedChange {
    pub path: Path,
    pub action: Option<String>,
    /// The plan's stated reason.
    pub reason: Option<String>,
    /// The value in state.
    pub old: Option<Span>,
    /// The desired value.
    pub new: Option<Span>,
    /// The live value.
    pub remote: Option<Span>,
}
