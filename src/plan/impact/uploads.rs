//! Recognizes a replaced object in a bucket whose content the configuration supplies.

use super::attributes::ResourceSettings;
use crate::model::{Listing, Truth};
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::stateful::ResourceType;
use crate::schema::Action;
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};

pub fn is_uploaded_again(plan: &ReviewedPlan, index: ChangeId, resource_type: &ResourceType) -> bool {
    if plan.happens(index) != Action::Replace {
        return false;
    }
    if resource_type.is_one_of("google_storage_bucket_object") {
        return is_uploaded_object(plan, index);
    }
    resource_type.is_one_of("azurerm_storage_blob") && is_uploaded_blob(plan, index, resource_type)
}

/// Whether both an Azure blob and its replacement have a source. A page blob is a disk, which is written
/// after its upload.
fn is_uploaded_blob(plan: &ReviewedPlan, index: ChangeId, resource_type: &ResourceType) -> bool {
    let settings = ResourceSettings::new(&plan.changes()[index], resource_type, plan.resource_values(index));
    if settings.prior("type").iter().any(|value| value.visible() == Some("Page")) {
        return false;
    }

    let source = Path(vec![Step::Key("source".to_owned())]);
    let shows_sources = plan.documents(index).is_some_and(|documents| {
        [documents.old_side(), documents.new_side()].iter().all(|side| side.is_zero(&source) == Truth::No)
    });
    shows_sources || settings.listing("source") == Some(Listing::Listed(ChangeKind::Update))
}

/// Google's provider requires either `source` or `content`, so only an imported object has neither. If one
/// of them is added, the other was unset, or the plan would show its removal.
fn is_uploaded_object(plan: &ReviewedPlan, index: ChangeId) -> bool {
    let arguments = ["source", "content"].map(|name| old_argument(plan, index, name));
    if arguments.contains(&OldArgument::Set) {
        return true;
    }
    arguments.contains(&OldArgument::Hidden) && !arguments.contains(&OldArgument::Added)
}

/// Whether the old object sets an argument, as far as the input shows.
#[derive(PartialEq, Eq)]
enum OldArgument {
    Set,
    Hidden,
    Unset,
    /// It is unset, and the new configuration sets it.
    Added,
}

fn old_argument(plan: &ReviewedPlan, index: ChangeId, name: &str) -> OldArgument {
    let Some(documents) = plan.documents(index) else { return OldArgument::Hidden };
    if let Some(Listing::Listed(kind)) = documents.old_side().listing(&|key| key == name) {
        return if kind == ChangeKind::Add { OldArgument::Added } else { OldArgument::Set };
    }

    // Terraform also prints a computed `content` as added, but that forces nothing.
    let is_forcing = plan.because(index).iter().any(|reason| reason.path.as_deref() == Some(name));
    let may_be_computed = name == "content" && plan.changes()[index].tool.plans_state && !is_forcing;

    let path = Path(vec![Step::Key(name.to_owned())]);
    let is_configured = documents.new_side().is_zero(&path) != Truth::Yes && !may_be_computed;
    match documents.old_side().is_zero(&path) {
        Truth::No => OldArgument::Set,
        Truth::Maybe => OldArgument::Hidden,
        Truth::Yes if is_configured => OldArgument::Added,
        Truth::Yes => OldArgument::Unset,
    }
}
