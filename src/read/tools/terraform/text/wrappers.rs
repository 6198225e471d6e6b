//! The lines that Atlantis and Terragrunt put around plans, and repairs for text that lost its line breaks.

use super::header::split_symbol;
use super::landmark::{is_fence, undecorated};
use super::progress;
use super::run::{RunStage, RunTracker};
use crate::read::tools::common::failure::is_detailed_exit_code;
use crate::read::tools::common::log::LogLine;
use crate::schema::Action;
use json_diff::diagnostic::{Code, Problem};

/// Reads a line that is not Terraform's own.
pub fn read_line(runs: &mut RunTracker, line: &LogLine) {
    let text = line.text.trim();
    runs.check_applied(text, line.span());
    runs.identify(text, line.span());
    if runs.units.read_line(text) {
        return;
    }

    if let Some(name) = project_name(text) {
        runs.begin(Some(name));
        runs.enter(RunStage::Refresh, line.span());
    } else if let Some(count) = announced_plans(text) {
        runs.announced = runs.announced.saturating_add(count);
    } else if is_logged_error(text) || runs.failures.is_abort(&line.text) {
        runs.fail(Problem::new(Code::PlanIncomplete, "the log reports an error", line.span()));
    } else if matches!(progress::step(text), Some((_, Action::Read, _))) && !progress::is_workflow_echo(text)
    {
        // An apply also reads data sources, so do not start another plan here. Only note that a command is
        // still running.
        runs.unfinished = Some(line.span());
    } else if ends_command(text, runs.run.name.is_some()) {
        runs.unfinished = None;
    }
}

/// The count in Atlantis's `Ran Plan for 3 projects:`.
fn announced_plans(line: &str) -> Option<usize> {
    line.strip_prefix("Ran Plan for ")?.split(' ').next()?.parse().ok()
}

fn is_logged_error(line: &str) -> bool {
    (line.starts_with("ERROR ") || line.contains(" level=error ")) && !is_detailed_exit_code(line)
}

fn ends_command(line: &str, is_in_unit: bool) -> bool {
    // Terragrunt initializes a unit again just to read its outputs. So within a unit, a successful `init`
    // ends the command, and no plan has to follow.
    let ends_unit_init = is_in_unit && line.ends_with("has been successfully initialized!");
    ends_unit_init || progress::is_completion(line)
}

/// ``### 1. project: `db` dir: `live/db` workspace: `default` `` or ``Ran Plan for dir: `db` workspace: `staging` ``
fn project_name(line: &str) -> Option<String> {
    let fields = line.strip_prefix("### ").or_else(|| line.strip_prefix("Ran Plan for "))?;
    let field = |name: &str| {
        let value = fields.split_once(name)?.1;
        value.strip_prefix('`').map_or_else(|| value.split(' ').next(), |quoted| quoted.split('`').next())
    };
    Some(match (field("project: "), field("dir: ")?, field("workspace: ")?) {
        (Some(name), ..) | (None, name, "default") => name.to_owned(),
        (None, directory, workspace) => format!("{directory}:{workspace}"),
    })
}

/// If the fence that starts `lines` is where Atlantis split a long comment, returns the number of lines until the plan resumes.
pub fn comment_break(lines: &[LogLine]) -> Option<usize> {
    const MAX_LINES: usize = 20;
    let length = lines.iter().skip(1).take(MAX_LINES).position(|line| is_fence(&line.text))? + 2;
    lines[..length].iter().any(|line| line.text.contains("from previous comment")).then_some(length)
}

/// Whether a line holds several lines of a plan.
pub fn is_joined(line: &str) -> bool {
    if let [b' ', b' ', b' ', ..] = line.as_bytes() {
        return false;
    }
    let line = undecorated(line);
    let unquoted = line.split('"').next().unwrap_or_default();
    let has_inline_body = || line.contains(" resource \"") && line.contains("\" { ") && line.contains(" = ");
    let has_joint =
        ["following actions: ", "(new resource required) "].iter().any(|joint| unquoted.contains(joint))
            || has_inline_body();
    has_joint && line.starts_with(['T', 'O', 'A', '#', '-', '+', '~'])
}

/// Splits a joined line before each symbol, comment and flat key.
pub fn split_joined(line: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut is_quoted = false;
    let mut is_escaped = false;

    for (index, byte) in line.bytes().enumerate() {
        is_quoted ^= byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        if byte == b' ' && !is_quoted && is_line_break(&line[start..index], &line[index + 1..]) {
            parts.push(&line[start..index]);
            start = index + 1;
        }
    }
    parts.push(&line[start..]);
    parts
}

fn is_line_break(before: &str, after: &str) -> bool {
    let (word, rest) = after.split_once(' ').unwrap_or((after, ""));
    match word {
        "#" => !rest.starts_with("forces ") && !rest.starts_with("whitespace "),
        "Plan:" | "Terraform" | "OpenTofu" | "}" => true,
        _ => {
            let is_flat_key = word.ends_with(':') && rest.trim_start().starts_with(['"', '<']);
            matches!(split_symbol(word), (Some(_), _, ""))
                || is_flat_key
                || before.ends_with('{')
                || before.ends_with(" hidden)")
        }
    }
}
