//! The diff and the name of a plan's resource.

use crate::diff::decide::limits;
use crate::model::{ATTRIBUTES, ResourceChange, Section};
use crate::plan::{ReviewedPlan, is_derived};
use crate::report::{AssessedDifference, ReviewedResource, RowFacts};
use crate::schema::{Action, DiffRow};
use crate::syntax::cursor::Cursor;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;

const MAX_NAME_LENGTH: usize = 100;

impl ReviewedPlan {
    pub fn rows(&self, id: u32) -> Vec<DiffRow> {
        let Some(reviewed) = self.resource(id) else { return Vec::new() };
        let change = &self.changes()[id as usize];
        // A resource that is created or destroyed lists its values instead.
        if change.section != Section::Output
            && matches!(self.happens(id as usize), Action::Create | Action::Delete)
        {
            return Vec::new();
        }

        let read = |span| {
            pulumi_value::read_part(&self.inputs.plan.source, span, limits(self.inputs.options.limits)).ok()
        };
        let states = change.states.and_then(|[old, new]| Some([read(old)?, read(new)?]));
        let facts = RowFacts {
            is_computed: &|difference| is_computed(change, &reviewed, difference),
            states: states.as_ref().map(<[_; 2]>::each_ref),
        };
        reviewed.rows(&self.analysis(id as usize).differences, facts)
    }

    /// The object's name attribute, unless it is masked. An ID is never used, because it can be a secret.
    pub fn object_name(&self, id: u32) -> Option<String> {
        let change = self.changes().get(id as usize).filter(|change| change.section != Section::Output)?;
        let reviewed = self.resource(id)?;
        let is_created = self.happens(id as usize) == Action::Create;
        let document = if is_created { &reviewed.documents.new } else { &reviewed.documents.old };

        let path = name_path(Cursor::root(document), &change.r#type)?;
        let node = path.find(document)?;
        let (masking, rules) = (&reviewed.explained.masking, reviewed.decision().differences.rules());
        let is_masked = |side| masking.reason_at(rules, side, &path).is_some();
        if is_masked(&reviewed.documents.old) || is_masked(&reviewed.documents.new) {
            return None;
        }
        Some(document.text(node))
    }
}

/// Finds `identifier`, `name`, or an attribute that is named after the type, such as `function_name` or `bucket`.
fn name_path(resource: Cursor, r#type: &str) -> Option<Path> {
    let fold = |name: &str| name.replace('_', "").to_ascii_lowercase();
    let r#type = fold(r#type);
    let is_name = |value: Cursor| {
        !value.is_opaque()
            && value.str().is_some_and(|text| {
                (1..=MAX_NAME_LENGTH).contains(&text.len()) && !text.contains(['{', '\n'])
            })
    };
    let rank = |key: &str| {
        let key = fold(key);
        let is_own = |suffix: &&str| key.strip_suffix(suffix).is_some_and(|stem| r#type.ends_with(stem));
        ["identifier", "name"]
            .iter()
            .position(is_own)
            .or((key == "bucket" && r#type.ends_with("bucket")).then_some(0))
    };

    let names = resource.members().filter(|(_, value)| is_name(*value));
    if let Some((_, key)) = names.filter_map(|(key, _)| Some((rank(&key)?, key))).min() {
        return Some(Path(vec![Step::Key(key)]));
    }

    // Kubernetes objects have their name in `metadata`, which is a block in Terraform.
    let mut steps = vec![Step::Key("metadata".to_owned())];
    let mut metadata = resource.get("metadata")?;
    if let Some(block) = metadata.elements().next() {
        steps.push(Step::Index(0));
        metadata = block;
    }
    steps.push(Step::Key("name".to_owned()));
    (r#type.starts_with("kubernetes") && is_name(metadata.get("name")?)).then_some(Path(steps))
}

/// Whether an unknown value comes from the provider rather than from the configuration.
pub fn is_computed(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    difference: &AssessedDifference,
) -> bool {
    let (path, facts) = (&difference.path, reviewed.type_facts.as_ref());
    if difference.forces_replace && difference.consequence.is_none() {
        return false;
    }
    // Other tools list only the inputs.
    if !change.tool.plans_state {
        return difference.consequence.is_some();
    }

    let is_supplied =
        facts.filter(|facts| facts.can_force(path).is_some()).map(|facts| facts.is_computed(path));
    if is_supplied == Some(false) {
        return false;
    }
    if let Some(written) = &change.written {
        let keys = path.0.iter().rposition(|step| matches!(step, Step::Key(_))).map_or(0, |last| last + 1);
        let is_inside_argument =
            is_supplied.is_none() && (1..keys).any(|length| written.has_attribute(&path.0[..length]));
        return difference.consequence.is_some() || !(written.has_attribute(&path.0) || is_inside_argument);
    }

    let is_in_security_rule =
        is_supplied.is_none() && path.0.len() > 2 && reviewed.knowledge().security_sensitive(path).is_some();
    (change.stated_action() != Some(Action::Update) && !is_in_security_rule)
        || difference.is_property_in(&ATTRIBUTES.identities)
        || is_derived(&difference.property())
        || facts.is_some_and(|facts| facts.is_read_only(path))
        || reviewed.knowledge().read_only(path).is_some()
}
