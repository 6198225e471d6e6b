//! Classifies a generic resource by the kind of object that it states.

use super::attributes::ResourceSettings;
use crate::plan::trace::{ChangeId, ReviewedPlan};
use crate::providers::stateful::ResourceType;
use std::rc::Rc;

/// Returns the type of the old object, if the resource is generic and the catalog knows that type.
pub fn stated_type(plan: &ReviewedPlan, index: ChangeId, generic: &ResourceType) -> Option<Rc<ResourceType>> {
    if !generic.is_one_of("kubernetes_manifest azapi_resource") {
        return None;
    }

    let settings = ResourceSettings::new(&plan.changes()[index], generic, plan.resource_values(index));
    Some(Rc::new(ResourceType::of_api_object(&api_token(&settings)?)))
        .filter(|stated| stated.is_known_for(|| settings.whole_prior()))
}

/// The name that the catalog has for the object of a generic resource, such as `kubernetes:apps:Deployment`.
fn api_token(settings: &ResourceSettings) -> Option<String> {
    let text = |name| Some(settings.prior(name).pop()?.visible()?.to_owned());
    match text("manifest.api_version").zip(text("manifest.kind")) {
        Some((version, kind)) => {
            Some(format!("kubernetes:{}:{kind}", version.split_once('/').map_or("core", |(group, _)| group)))
        }
        None => azure_token(&text("type")?),
    }
}

/// Converts `Microsoft.Insights/diagnosticSettings@2021-05-01` to `azure-native:insights:DiagnosticSetting`.
fn azure_token(r#type: &str) -> Option<String> {
    let (namespace, path) = r#type.split('@').next()?.strip_prefix("Microsoft.")?.split_once('/')?;
    let plural = path.rsplit('/').next()?;
    let name = match plural.strip_suffix("ies") {
        Some(stem) => format!("{stem}y"),
        None => plural
            .strip_suffix("sses")
            .map_or_else(|| plural.trim_end_matches('s').to_owned(), |stem| format!("{stem}ss")),
    };
    let (first, rest) = name.split_at_checked(1)?;
    Some(format!("azure-native:{}:{}{rest}", namespace.to_ascii_lowercase(), first.to_ascii_uppercase()))
}
