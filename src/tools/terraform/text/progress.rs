//! Log lines that show a run's progress, completion or failure.

use crate::schema::Action;

const STEPS: [(&str, Action); 5] = [
    (": Refreshing state...", Action::Read),
    (": Reading...", Action::Read),
    (": Creating...", Action::Create),
    (": Modifying...", Action::Update),
    (": Destroying...", Action::Delete),
];

const COMPLETIONS: [&str; 6] = [
    "Apply complete!",
    "Destroy complete!",
    "Success! The configuration is valid",
    "Cleaning up orphan processes",
    "Job succeeded",
    "Finished: SUCCESS",
];

const ABORTS: [&str; 7] = [
    "##[error]",
    "panic: ",
    "! TERRAFORM CRASH !",
    "! OPENTOFU CRASH !",
    "ERROR: Job failed",
    "Finished: ABORTED",
    "An error occurred (",
];

/// The address and action in `aws_instance.web: Destroying... [id=i-1]`, after any log prefix.
pub fn step(line: &str) -> Option<(&str, Action)> {
    let (subject, action) =
        STEPS.iter().find_map(|(step, action)| Some((line.split_once(step)?.0, *action)))?;
    let deposed = subject.strip_suffix(')').and_then(|subject| subject.rsplit_once(" ("));
    let subject = deposed.map_or(subject, |(address, _)| address);
    let before_key = subject.split("[\"").next()?;
    let address = &subject[before_key.rfind([' ', '\t']).map_or(0, |space| space + 1)..];
    address.contains('.').then_some((address, action))
}

/// Whether a line ends a CI job, or a command that prints no plan.
pub fn is_completion(line: &str) -> bool {
    COMPLETIONS.iter().any(|start| has_message(line, start))
}

/// Whether a line reports a crash, or a failed or canceled CI step.
pub fn is_abort(line: &str) -> bool {
    ABORTS.iter().any(|start| has_message(line, start)) && !is_detailed_exit_code(line.trim_end())
}

/// As [`is_abort`], but including Terraform's own errors.
pub fn is_failure(line: &str) -> bool {
    let is_error = ["Error: ", "Interrupt received."].iter().any(|start| has_message(line, start));
    is_error && !is_detailed_exit_code(line.trim_end()) || is_abort(line)
}

/// With `-detailed-exitcode`, 2 means that the plan succeeded and has changes.
pub fn is_detailed_exit_code(message: &str) -> bool {
    ["code 2", "exit status 2"].iter().any(|ending| message.trim_end_matches('.').ends_with(ending))
}

/// Whether a line is a GitHub Actions command that repeats earlier output.
pub fn is_workflow_echo(line: &str) -> bool {
    ["::debug::", "::set-output ", "##[debug]"].iter().any(|command| line.contains(command))
}

/// Whether `start` follows only a log prefix, rather than being part of a sentence, a script or a value.
fn has_message(line: &str, start: &str) -> bool {
    line.split_once(start).is_some_and(|(prefix, _)| {
        !prefix.ends_with(char::is_alphanumeric)
            && !prefix.trim_end_matches(' ').ends_with(char::is_lowercase)
            && !prefix.contains(['"', '\''])
            && !prefix.trim_end_matches("+ ").trim_end_matches("- ").ends_with("      ")
    })
}
