//! Input formats and diagnostics.

use json_diff::kinds::{Range, Severity};
use json_diff::words;
use serde::Serialize;
#[cfg(test)]
use ts_rs::TS;

words! { (test)
    /// What the input was read as.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Format {
        /// An old and a new document.
        Pair = "pair",
        /// A list of pairs of old and new documents.
        Pairs = "pairs",
        /// Several plans in different formats.
        Mixed = "mixed",
        /// `pulumi preview --json`.
        PulumiPreview = "pulumi-preview",
        /// Pulumi engine events.
        PulumiEvents = "pulumi-events",
        /// `pulumi stack export`.
        PulumiExport = "pulumi-export",
        /// Two Terraform states.
        TerraformState = "terraform-state",
        /// A log of provider calls.
        PulumiGrpcLog = "pulumi-grpc-log",
        /// `terraform show -json` of a plan.
        TerraformPlan = "terraform-plan",
        /// The human-readable output of `terraform plan` or `tofu plan`.
        TerraformText = "terraform-text",
        /// The message stream of `terraform plan -json`.
        TerraformStream = "terraform-stream",
        /// The human-readable output of `pulumi preview`.
        PulumiText = "pulumi-text",
        /// `databricks bundle plan -o json`.
        DatabricksPlan = "databricks-plan",
        /// `aws cloudformation describe-change-set`.
        CloudFormationChangeSet = "cloudformation-change-set",
        /// A prediction from an old and a new `CloudFormation` template.
        CloudFormationTemplates = "cloudformation-templates",
        /// Lines that a provider printed while comparing.
        DiffLog = "diff-log",
        /// Not read; the diagnostics say why.
        Refused = "refused",
    }
}

/// What a text is, found out without reading all of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct DetectedFormat {
    /// The format; `refused` if it is none that can be read.
    pub format: Format,
    pub confidence: Confidence,
    /// If it cannot be read: what it is, and what to run instead. Empty otherwise.
    pub hint: String,
    /// Set for a state or stack export, which `reviewExports` can compare with a second one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub pairable: Option<bool>,
}

words! { (test)
    /// How sure it is what a text is.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Confidence {
        /// It has the members that only this format has.
        Certain = "certain",
        /// It looks like it.
        Likely = "likely",
        /// It is nothing that is known.
        None = "none",
    }
}

/// A problem or remark about an input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct Diagnostic {
    /// A stable name for this kind of problem.
    pub code: &'static str,
    pub severity: Severity,
    /// One sentence; it never quotes a value.
    pub message: String,
    /// The input that it is about.
    pub document: Input,
    /// The name of that input, in a report on several named inputs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub source: Option<String>,
    /// Where in that input, if it is about a place.
    pub range: Option<Range>,
    /// Further sentences.
    pub notes: Vec<String>,
}

words! { (test)
    /// An input of a call.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Input {
        /// The old document.
        Old = "old",
        /// The new document.
        New = "new",
        /// What the service reports.
        Remote = "remote",
        /// A plan.
        Plan = "plan",
        /// The rule set.
        Rules = "rules",
        /// What a provider answered to `Diff`.
        ProviderDiff = "provider-diff",
        /// What an update returned.
        UpdateOutputs = "update-outputs",
    }
}
