//! Recognizes HCL, which no reader supports, so that the error can say how to get JSON.

use json_diff::diagnostic::Problem;
use json_diff::json::ParseFailure;

const HOW_TO_GET_JSON: &str = "Run `terraform show -json` for the state, or `terraform show -json PLANFILE` for a plan. To convert a \
    single value, pass it to `jsonencode` in `terraform console`.";

/// Rewords the syntax error of a document that is written in HCL, such as the output of `terraform state show`.
pub fn explain_failure(failure: ParseFailure) -> ParseFailure {
    if failure.problem.span.is_none() || !starts_like_hcl(failure.source.slice(failure.source.whole())) {
        return failure;
    }

    let Problem { code, span, .. } = failure.problem;
    let problem = Problem::new(code, "expected JSON or YAML, but found HCL", span).with_note(HOW_TO_GET_JSON);
    ParseFailure { problem, ..failure }
}

/// Whether the first statement is a block or an argument.
pub fn starts_like_hcl(text: &str) -> bool {
    let is_preamble = |line: &&str| {
        matches!(*line, "" | "{") || ["#", "//", "```"].iter().any(|start| line.starts_with(start))
    };
    let Some(line) =
        text.trim_start_matches('\u{feff}').lines().map(str::trim).find(|line| !is_preamble(line))
    else {
        return false;
    };

    let Some((name, rest)) = line.split_once(' ') else { return false };
    let is_identifier = name.starts_with(|first: char| first.is_ascii_lowercase())
        && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));

    let rest = rest.trim_start();
    let is_block = rest.starts_with(['"', '{']) && rest.ends_with('{');
    let is_argument = rest.starts_with("= ");
    is_identifier && (is_block || is_argument)
}
