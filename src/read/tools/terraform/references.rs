//! Resolves each property's references to resources, through variables, modules and outputs.
//!
//! The input is the `configuration` of a JSON plan (upstream: `internal/command/jsonconfig`), which lists the references in each
//! expression, but not the expression itself. For `aws_subnet.a` in `module "net" { vpc = aws_vpc.main.id }`:
//!
//! ```text
//! property                          configured  result
//! vpc_id = var.vpc                  yes         a Dependency on aws_vpc.main, with the attribute id
//! cidr_block = local.cidr           yes         in open_references: plans omit local values, so it is untraced
//! availability_zone = "eu-west-1a"  no          none: a constant cannot be unknown
//! ```
//!
//! 1. `configured` passes each property's references to `follow`. A `var.` reference continues at the argument in the calling
//!    module, and a `module.` reference at the output in the called one (`follow_outputs`).
//! 2. At a resource, `resource_dependency` records its address without instance keys, and a `WantedInstance` for each part of it:
//!    a literal key, the referrer's own module instance, or any. The dependency graph resolves those to instances.
//! 4. `add_meta_dependencies` adds the resources that only `for_each`, `count` or `depends_on` references.
//!
//! Invariant: a reference that cannot be followed to its end, including one beyond `MAX_DEPTH` or `MAX_FOLLOWED`, puts its
//! property in `open_references`. Later stages take the dependencies of any other property to be complete, and may conclude that
//! it is unchanged.

use super::module::{Module, references, references_of};
use crate::model::Dependency;
use crate::model::address::{AddressPart, WantedInstance, parts};
use crate::schema::LinkKind;
use indexmap::IndexSet;
use json_diff::json::NodeKind;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;

/// The depth limit for nested modules and for references through variables and outputs.
pub const MAX_DEPTH: u32 = 20;

/// The limit on references followed per property. Each is followed once per module instance, and instances multiply
/// with nesting.
pub const MAX_FOLLOWED: usize = 1_000;

/// The references of one resource block. `ConfiguredResource` describes the first three fields.
pub struct ResolvedReferences {
    pub configured: BTreeSet<String>,
    pub open_references: BTreeSet<String>,
    pub dependencies: Vec<Dependency>,
    /// The string keys in the references.
    pub lookups: Vec<String>,
}

/// Resolved references.
#[derive(Default)]
struct Referenced {
    uses: Vec<Dependency>,
    /// Whether any are unresolvable.
    has_unresolved: bool,
    /// The visited references, each with its module and instance keys.
    followed: IndexSet<(String, Vec<WantedInstance>, String)>,
}

/// Resolves a resource's references, and lists the string keys in them.
pub fn configured(module: &Module, resource: Cursor) -> ResolvedReferences {
    let mut configured = BTreeSet::new();
    let mut open_references = BTreeSet::new();
    let mut dependencies = Vec::new();
    let mut lookups = Vec::new();

    for (property, expression) in resource.members_of("expressions") {
        // A plan writes a function call without references, such as `timestamp()`, as `{}`. Count
        // it as configured.
        let is_call = expression.kind() == NodeKind::Map && expression.length() == 0;
        let references = references_of(expression, resource);
        if references.is_empty() && !is_call {
            continue;
        }

        let referenced = referenced(module, &references, LinkKind::Reference);
        let keyed = referenced.followed.iter().filter(|(.., reference)| reference.as_bytes().contains(&b'['));
        let followed = keyed.flat_map(|(.., reference)| parts(reference));
        lookups.extend(
            followed.filter(|part| part.instance.starts_with("[\"")).map(|part| part.instance.to_owned()),
        );

        let mut seen = IndexSet::new();
        for used in referenced.uses {
            let dependency = Dependency { property: Some(property.clone()), ..used };
            if seen.insert(dependency.clone()) {
                dependencies.push(dependency);
            }
        }

        if referenced.has_unresolved {
            open_references.insert(property.clone());
        }
        configured.insert(property);
    }

    add_meta_dependencies(&mut dependencies, module, resource);
    ResolvedReferences { configured, open_references, dependencies, lookups }
}

/// Adds the resources that only `for_each`, `count` or `depends_on` references.
fn add_meta_dependencies(dependencies: &mut Vec<Dependency>, module: &Module, resource: Cursor) {
    let for_each = resource.get("for_each_expression").map_or_default(references);
    let count = resource.get("count_expression").map_or_default(references);
    let targets: Vec<String> =
        for_each.into_iter().chain(count).chain(resource.texts("depends_on")).collect();

    let mut seen = IndexSet::new();
    for dependency in dependencies.iter() {
        seen.insert(dependency.address.clone());
    }
    for dependency in referenced(module, &targets, LinkKind::Dependency).uses {
        if seen.insert(dependency.address.clone()) {
            dependencies.push(dependency);
        }
    }
}

fn referenced(module: &Module, references: &[String], kind: LinkKind) -> Referenced {
    let mut referenced = Referenced::default();
    for reference in references {
        follow(&mut referenced, module, reference, kind, MAX_DEPTH);
    }
    referenced
}

/// Resolves a reference to resources, following variables to module arguments and outputs to their expressions.
fn follow(referenced: &mut Referenced, module: &Module, reference: &str, kind: LinkKind, depth: u32) {
    if depth == 0 || referenced.followed.len() >= MAX_FOLLOWED {
        referenced.has_unresolved = true;
        return;
    }
    if !referenced.followed.insert((module.prefix.clone(), module.instances.clone(), reference.to_owned())) {
        return;
    }

    let parts = parts(reference);
    let name = |index: usize| parts.get(index).map(|part| part.name);
    match (name(0), name(1), name(2)) {
        (Some("var"), Some(name), _) => {
            let Some((caller, call)) = module.calls else { return };
            let argument = call.get("expressions").and_then(|expressions| expressions.get(name));
            for reference in argument.map_or_default(|argument| references_of(argument, call)) {
                follow(referenced, caller, &reference, kind, depth - 1);
            }
        }
        (Some("module"), Some(name), output) => {
            let call = module.cursor.get("module_calls").and_then(|calls| calls.get(name));
            let Some((call, cursor)) = call.and_then(|call| Some((call, call.get("module")?))) else {
                referenced.has_unresolved = true;
                return;
            };
            let inner = module.inner(name, wanted(parts.get(1)), call, cursor);
            follow_outputs(referenced, &inner, output, kind, depth - 1);
        }
        // These add no dependency: `references_of` already follows `each.value`, and the others are known.
        (Some("each" | "count" | "path" | "terraform" | "self"), ..) => {}
        (Some("local" | "ephemeral" | "action") | None, ..) | (_, None, _) => {
            referenced.has_unresolved = true;
        }
        (Some(_), Some(_), _) => referenced.uses.push(resource_dependency(module, &parts, kind)),
    }
}

/// Follows the `selected` output of a module, or all of them.
fn follow_outputs(
    referenced: &mut Referenced,
    module: &Module,
    selected: Option<&str>,
    kind: LinkKind,
    depth: u32,
) {
    let outputs = module.cursor.get("outputs");
    if let Some(name) = selected {
        referenced.has_unresolved |= outputs.and_then(|outputs| outputs.get(name)).is_none();
    }

    for (name, output) in outputs.into_iter().flat_map(Cursor::members) {
        if selected.is_some_and(|selected| selected != name) {
            continue;
        }
        for reference in output.get("expression").map_or_default(references) {
            follow(referenced, module, &reference, kind, depth);
        }
    }
}

/// Converts a reference such as `aws_vpc.main[0].id` or `data.aws_ami.base.id`.
fn resource_dependency(module: &Module, parts: &[AddressPart], kind: LinkKind) -> Dependency {
    let length = if parts[0].name == "data" { 3 } else { 2 };
    let names: Vec<&str> = parts.iter().take(length).map(|part| part.name).collect();
    let last = names.len().saturating_sub(1);
    let leading_instances = module.instances.iter().cloned().chain(vec![WantedInstance::Any; last]);

    Dependency {
        instances: leading_instances.chain([wanted(parts.get(last))]).collect(),
        attribute: parts.get(length).map(|part| part.name.to_owned()),
        ..Dependency::new(format!("{}{}", module.prefix, names.join(".")), kind)
    }
}

/// The instance that a reference segment selects.
fn wanted(part: Option<&AddressPart>) -> WantedInstance {
    let instance = part.map_or("", |part| part.instance);
    if instance.is_empty() { WantedInstance::Any } else { WantedInstance::This(instance.to_owned()) }
}
