//! Detects state written by an older version of the tool.
//!
//! Renamed, retyped and missing properties are noted only if the remote value matches the configuration. The
//! notes never suppress a finding.

use crate::resource::explain;
use crate::resource::verdict::{ResourceDecision, ThreeWay};
use crate::schema::{Cause, Classification, OldIs};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::NodeKind;
use json_diff::kinds::{ChangeKind, Dialect};
use json_diff::pulumi_value::{Equality, Scalar};
use resource_diff::compare::compare;
use resource_diff::decide::SiteContext;
use resource_diff::name_list::listed;

/// The maximum number of properties compared to find a rename.
const MAX_RENAME_CANDIDATES: usize = 200;

/// The minimum length in bytes of a value that identifies a property. Many are `true` or `0`.
const MIN_DISTINCTIVE: usize = 5;

/// Reports properties renamed in state, or retyped or missing there while the remote value matches the configuration.
pub fn state_problems(decision: &ResourceDecision, three_way: Option<&ThreeWay>) -> Vec<Problem> {
    let is_about_state = decision.options.old_is == Some(OldIs::State) || three_way.is_some();
    let renamed = if is_about_state { renamed(decision) } else { Vec::new() };
    let mut problems: Vec<Problem> = renamed.iter().map(renamed_problem).collect();

    let is_renamed =
        |context: &SiteContext| renamed.iter().any(|(_, added)| added.site.path == context.site.path);
    let mut recorded: Vec<SiteContext> =
        three_way.map_or_default(|three_way| three_way.outdated_in_state(decision));
    recorded.retain(|context| !is_renamed(context));
    let (missing, mut retyped): (Vec<&SiteContext>, Vec<&SiteContext>) =
        recorded.iter().partition(|context| context.old.is_none());
    retyped.retain(|context| explain::cause(context, Classification::Different, None) == Cause::Type);

    problems.extend(problem_for_paths(
        Code::StateMissing,
        &missing,
        "is not in state, but the remote value matches the configuration; the state may predate this \
         property",
    ));
    problems.extend(problem_for_paths(
        Code::StateRetyped,
        &retyped,
        "has a different type in state, but the remote value matches the configuration; an older version \
         may have written the state",
    ));
    problems
}

/// One problem that lists the paths, followed by `description`. `None` if there are no paths.
fn problem_for_paths(code: Code, contexts: &[&SiteContext], description: &str) -> Option<Problem> {
    if contexts.is_empty() {
        return None;
    }

    let paths: Vec<String> = contexts.iter().map(|context| context.path().to_string()).collect();
    let names = listed(paths.iter().map(String::as_str), ", ");
    Some(Problem::new(code, format!("{names} {description}"), None))
}

/// Pairs each state-only property with the one configuration-only property that has its value. A newer version of the
/// tool may have renamed it.
fn renamed(decision: &ResourceDecision) -> Vec<(SiteContext<'_>, SiteContext<'_>)> {
    let of_kind = |kind| -> Vec<SiteContext> {
        let sites = decision.sites.site_decisions().map(|(_, site)| site).filter(|site| site.kind == kind);
        sites.take(MAX_RENAME_CANDIDATES).map(|site| decision.sites.context(site)).collect()
    };
    let (gone, added) = (of_kind(ChangeKind::Delete), of_kind(ChangeKind::Add));

    let parent = |context: &SiteContext| decision.sites.differences.paths.parent(context.site.path);
    let unique_match = |gone: &SiteContext<'_>| {
        let mut same =
            added.iter().filter(|added| parent(added) == parent(gone) && is_one_value(gone, added)).copied();
        let first = same.next()?;
        if same.next().is_some() { None } else { Some(first) }
    };
    gone.iter().filter_map(|gone| Some((*gone, unique_match(gone)?))).collect()
}

fn renamed_problem((gone, added): &(SiteContext, SiteContext)) -> Problem {
    let message = format!(
        "`{}` in state has the same value as `{}` in the configuration; the property may have been renamed",
        gone.path(),
        added.path()
    );
    Problem::new(Code::StateRenamed, message, None)
}

/// Whether a removed and an added property have the same distinctive value.
fn is_one_value(gone: &SiteContext, added: &SiteContext) -> bool {
    let (Some(old), Some(new)) = (gone.old, added.new) else { return false };
    let document = gone.documents.old;
    let is_distinctive = document.raw(old).len() >= MIN_DISTINCTIVE && document.kind(old) != NodeKind::False;
    let same = |a: &Scalar, b: &Scalar| a == b;
    is_distinctive && compare(gone.documents, old, new, Dialect::Json, &same) == Equality::Same
}
