//! Log lines that show a run's progress, completion or failure.

use crate::read::tools::common::failure::{has_message, is_detailed_exit_code};
use crate::schema::Action;

/// A step prints its start and its end once, and any number of lines in between.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StepPhase {
    Started,
    Running,
    Ended,
}

const STEPS: [(&str, Action, StepPhase); 11] = [
    (": Refreshing state...", Action::Read, StepPhase::Started),
    (": Reading...", Action::Read, StepPhase::Started),
    (": Creating...", Action::Create, StepPhase::Started),
    (": Modifying...", Action::Update, StepPhase::Started),
    (": Destroying...", Action::Delete, StepPhase::Started),
    (": Still creating...", Action::Create, StepPhase::Running),
    (": Still modifying...", Action::Update, StepPhase::Running),
    (": Still destroying...", Action::Delete, StepPhase::Running),
    (": Creation complete", Action::Create, StepPhase::Ended),
    (": Modifications complete", Action::Update, StepPhase::Ended),
    (": Destruction complete", Action::Delete, StepPhase::Ended),
];

const COMPLETIONS: [&str; 6] = [
    "Apply complete!",
    "Destroy complete!",
    "Success! The configuration is valid",
    "Cleaning up orphan processes",
    "Job succeeded",
    "Finished: SUCCESS",
];

/// The address, action and phase in `aws_instance.web: Destroying... [id=i-1]`, after any log prefix.
pub fn step(line: &str) -> Option<(&str, Action, StepPhase)> {
    let (subject, action, phase) =
        STEPS.iter().find_map(|(step, action, phase)| Some((line.split_once(step)?.0, *action, *phase)))?;
    let deposed = subject.strip_suffix(')').and_then(|subject| subject.rsplit_once(" ("));
    let subject = deposed.map_or(subject, |(address, _)| address);
    let before_key = subject.split("[\"").next()?;
    let address = &subject[before_key.rfind([' ', '\t']).map_or(0, |space| space + 1)..];
    address.contains('.').then_some((address, action, phase))
}

/// The address and the ID in `aws_instance.web: Refreshing state... [id=i-1]`. An object without an ID has `[name=web]`, or
/// nothing. Terraform 0.11 prints `(ID: i-1)`.
pub fn refreshed_object(line: &str) -> Option<(&str, &str)> {
    if is_workflow_echo(line) {
        return None;
    }

    let (address, ..) = step(line)?;
    let label = line.split_once(": Refreshing state...")?.1.trim_ascii();
    let id = label.strip_circumfix("[id=", "]").or_else(|| label.strip_circumfix("(ID: ", ")"));
    Some((address, id.unwrap_or(label)))
}

/// The action and phase of a step of an apply, even if its address was redacted.
pub fn applied_step(line: &str) -> Option<(Action, StepPhase)> {
    let mut steps = STEPS.into_iter().filter(|(_, action, _)| *action != Action::Read);
    steps.find(|(step, ..)| line.contains(step)).map(|(_, action, phase)| (action, phase))
}

/// The counts in `Apply complete! Resources: 1 added, 0 changed, 1 destroyed.`
pub fn applied_totals(line: &str) -> impl Iterator<Item = (Action, usize)> {
    let counts = line.split_once(" complete! Resources: ").map_or("", |(_, counts)| counts);
    counts.split([',', '.']).filter_map(|part| {
        let (count, verb) = part.trim().split_once(' ')?;
        let action = match verb {
            "added" => Action::Create,
            "changed" => Action::Update,
            "destroyed" => Action::Delete,
            _ => return None,
        };
        Some((action, count.parse().ok()?))
    })
}

/// Whether a line ends a CI job, or a command that prints no plan.
pub fn is_completion(line: &str) -> bool {
    COMPLETIONS.iter().any(|start| has_message(line, start))
}

/// Whether only `terraform apply` or `destroy` prints a line.
pub fn is_of_apply(line: &str) -> bool {
    const STARTS: [&str; 4] = [
        "Do you want to perform these actions",
        "Do you really want to destroy",
        "Apply complete!",
        "Destroy complete!",
    ];
    STARTS.iter().any(|start| line.starts_with(start))
}

/// The directory, workspace, account and variable files that an echoed command selects, as `cd prod` or `terraform -chdir=prod plan` does.
pub fn place(line: &str) -> Option<String> {
    const OPTIONS: [&str; 6] =
        ["chdir=", "var-file=", "state=", "working-dir=", "TF_WORKSPACE=", "AWS_PROFILE="];
    const BEFORE_PLACE: [&str; 8] =
        ["cd", "pushd", "directory", "select", "or-create", "workspace", "var-file", "working-dir"];

    let mut previous = "";
    let words = line.split_ascii_whitespace().map(|word| word.trim_start_matches(['(', '-']));
    let places = words.filter(|word| {
        let follows_command = BEFORE_PLACE.contains(&std::mem::replace(&mut previous, *word));
        follows_command || OPTIONS.iter().any(|option| word.starts_with(option))
    });
    let places: Vec<&str> = places.collect();
    (!places.is_empty()).then(|| places.join(" "))
}

/// Whether a line starts one of Terraform's own errors.
pub fn is_error(line: &str) -> bool {
    ["Error: ", "Interrupt received."].iter().any(|start| has_message(line, start))
        && !is_detailed_exit_code(line.trim_end())
}

/// Whether a line is a state lock message that is not part of the output around it. A timer prints these, so they can
/// interrupt a plan. Elsewhere, acquiring the lock starts another run. `next` is the next line that is not blank.
pub fn is_lock_noise(line: &str, next: Option<&str>) -> bool {
    let continues_plan = |next: &str| {
        let content = next.trim_ascii_start();
        let is_body =
            content.starts_with(['+', '-', '~', '#', '<', '}', ']', ')', '"']) || content.contains(" = ");
        let is_indented = content.len() < next.len();
        (is_body && is_indented) || ["-/+ ", "+/- ", "Plan: "].iter().any(|start| next.starts_with(start))
    };
    match line.trim_ascii_end().strip_suffix(" state lock. This may take a few moments...") {
        Some("Releasing") => true,
        Some("Acquiring") => next.is_some_and(continues_plan),
        _ => false,
    }
}

/// Whether a line is a GitHub Actions command that repeats earlier output.
pub fn is_workflow_echo(line: &str) -> bool {
    ["::debug::", "::set-output ", "##[debug]"].iter().any(|command| line.contains(command))
}
