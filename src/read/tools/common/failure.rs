//! The messages with which CI systems report a failed step or a truncated log.

const JENKINS_EXIT: &str = "script returned exit code ";

const ABORTS: [&str; 26] = [
    // GitHub Actions and Azure Pipelines
    "##[error]",
    "Error: The operation was canceled.",
    "This step has been truncated due to its large size",
    // GitLab
    "ERROR: Job failed",
    "Job's log exceeded limit of ",
    // Jenkins
    JENKINS_EXIT,
    "Finished: ABORTED",
    "Build timed out (after ",
    "Build was aborted",
    "KB.. Full Log",
    // CircleCI
    "Too long with no output (exceeded ",
    // Travis CI
    "The job exceeded the maximum ",
    "The log length has exceeded the limit ",
    "No output has been received in the last ",
    "Your build has been stopped.",
    // Google Cloud Build
    "ERROR: build step ",
    "ERROR: context deadline exceeded",
    "ERROR: context canceled",
    // AWS CodeBuild and the AWS CLI
    "Command did not exit successfully ",
    "Phase context status code: COMMAND_EXECUTION_ERROR",
    "An error occurred (",
    // Docker BuildKit
    "[output clipped, log limit ",
    // Crashes
    "panic: ",
    "! TERRAFORM CRASH !",
    "! OPENTOFU CRASH !",
    "The Pulumi CLI encountered a fatal error",
];

/// Messages that are followed by an exit code, which may also mean success.
const EXITS: [&str; 6] = [
    // GitHub Actions
    "Error: Process completed with exit code ",
    // CircleCI
    "Exited with code exit status ",
    "Exited with code ",
    // Buildkite
    "Error: The command exited with status ",
    // TeamCity
    "Process exited with code ",
    // Travis CI
    "Done. Your build exited with ",
];

/// Recognizes failures in the lines of one log, in order.
#[derive(Default)]
pub struct FailureDetector {
    /// Jenkins also fails a build whose plan only reported changes with exit code 2.
    is_build_excused: bool,
}

impl FailureDetector {
    /// Whether a line reports a crash, a failed or canceled CI step, or missing output.
    pub fn is_abort(&mut self, line: &str) -> bool {
        if has_message(line, "Finished: FAILURE") {
            return !std::mem::take(&mut self.is_build_excused);
        }
        if is_detailed_exit_code(line.trim_end()) {
            self.is_build_excused |= line.contains(JENKINS_EXIT);
            return false;
        }
        ABORTS.iter().any(|start| has_message(line, start))
            || EXITS.iter().filter_map(|start| exit_code(line, start)).any(|code| !matches!(code, 0 | 2))
    }
}

fn exit_code(line: &str, start: &str) -> Option<i64> {
    after_message(line, start)?.split([' ', '.', '\r', '\n']).next()?.parse().ok()
}

/// With Terraform's `-detailed-exitcode`, 2 means that the plan succeeded and has changes.
pub fn is_detailed_exit_code(message: &str) -> bool {
    let endings = ["code 2", "exit status 2", "exited with status 2"];
    endings.iter().any(|ending| message.trim_end_matches('.').ends_with(ending))
}

/// Whether `start` follows only a log prefix, rather than being part of a sentence, a script or a value.
pub fn has_message(line: &str, start: &str) -> bool {
    after_message(line, start).is_some()
}

fn after_message<'l>(line: &'l str, start: &str) -> Option<&'l str> {
    let offset = json_diff::json::find(line.as_bytes(), start.as_bytes())?;
    let prefix = &line[..offset];
    let is_embedded = prefix.ends_with(char::is_alphanumeric)
        || prefix.trim_end_matches(' ').ends_with(char::is_lowercase)
        || prefix.contains(['"', '\''])
        || prefix.trim_end_matches("+ ").trim_end_matches("- ").ends_with("      ");
    (!is_embedded).then(|| &line[offset + start.len()..])
}
