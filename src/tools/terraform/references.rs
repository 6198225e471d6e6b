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
//! 1. `add_module` visits each module call once, whatever its instances, and builds a `ConfiguredResource` for each resource in
//!    it.
//! 2. `configured` passes each property's references to `follow`. A `var.` reference continues at the argument in the calling
//!    module, and a `module.` reference at the output in the called one (`follow_outputs`).
//! 3. At a resource, `resource_dependency` records its address without instance keys, and a `WantedInstance` for each part of it:
//!    a literal key, the referrer's own module instance, or any. The dependency graph resolves those to instances.
//! 4. `add_meta_dependencies` adds the resources that only `for_each`, `count` or `depends_on` references.
//!
//! Invariant: a reference that cannot be followed to its end, including one beyond `MAX_DEPTH` or `MAX_FOLLOWED`, puts its
//! property in `open_references`. Later stages take the dependencies of any other property to be complete, and may conclude that
//! it is unchanged.

use super::module::{Module, references, references_of};
use super::origins::{awaited, depends_on, inputs, traces};
use super::written::{Providers, written};
use crate::model::address::is_data_source;
use crate::model::address::{AddressPart, WantedInstance, parts};
use crate::model::{Dependency, ModuleInputs, Settings, WrittenResource};
use crate::schema::LinkKind;
use crate::syntax::cursor::Cursor;
use indexmap::{IndexMap, IndexSet};
use json_diff::json::{Document, NodeKind};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The depth limit for nested modules and for references through variables and outputs.
const MAX_DEPTH: u32 = 20;

/// The limit on references followed per property. Each is followed once per module instance, and instances multiply
/// with nesting.
const MAX_FOLLOWED: usize = 1_000;

/// Each resource's configuration, by address without instance keys.
#[derive(Default)]
pub struct Configuration {
    resources: IndexMap<String, ConfiguredResource>,
    /// The module calls, by address without instance keys.
    modules: BTreeSet<String>,
    pub providers: Providers,
}

/// The configuration of one resource.
#[derive(Debug, Default)]
pub struct ConfiguredResource {
    /// Top-level properties with a reference or function call. Other unknown properties are computed.
    pub configured: Rc<BTreeSet<String>>,
    /// Properties with unresolvable references, such as local values, which plans omit.
    pub open_references: Rc<BTreeSet<String>>,
    /// The referenced resources.
    pub dependencies: Vec<Dependency>,
    pub written: Rc<WrittenResource>,
    /// Provider settings.
    pub settings: Rc<Settings>,
}

impl Configuration {
    /// `variables` are the plan's input variables.
    pub fn new(document: &Document, variables: Option<Cursor>) -> Configuration {
        let top = Cursor::root(document);
        let Some(root) = top.get("root_module") else { return Configuration::default() };
        let mut configuration =
            Configuration { providers: Providers::new(top, variables), ..Configuration::default() };
        let module = Module { prefix: String::new(), instances: Vec::new(), cursor: root, calls: None };
        configuration.add_module(&module, variables, &[], MAX_DEPTH, false);
        configuration
    }

    /// Looks up a resource by address without instance keys.
    pub fn of(&self, name: &str) -> Option<&ConfiguredResource> {
        self.resources.get(name)
    }

    /// How many leading parts of an address without instance keys are declared.
    pub fn declared_parts(&self, name: &str) -> usize {
        let ends = name.match_indices('.').map(|(end, _)| end).skip(1).step_by(2);
        2 * (ends.take_while(|end| self.modules.contains(&name[..*end])).count()
            + usize::from(self.of(name).is_some()))
    }

    /// Adds the resources of a module and of its descendants, down to `depth` more levels. `outer` has the
    /// inputs of the enclosing modules. `is_shared` means that several calls use the module's source.
    fn add_module(
        &mut self,
        module: &Module,
        variables: Option<Cursor>,
        outer: &[Rc<ModuleInputs>],
        depth: u32,
        is_shared: bool,
    ) {
        let external_module = module.external();
        let inputs = [outer, &[Rc::new(inputs(module, variables))]].concat();

        for resource in module.cursor.elements_of("resources") {
            let Some(address) = resource.text_of("address") else { continue };
            let name = format!("{}{address}", module.prefix);
            let (configured, lookups) = configured(module, resource);
            let (depends_on, awaited) = if is_data_source(&address) {
                (depends_on(module, resource, name.clone()), awaited(module, resource))
            } else {
                Default::default()
            };

            let configured = ConfiguredResource {
                written: Rc::new(WrittenResource {
                    inputs: inputs.clone(),
                    traces: traces(module, resource, variables),
                    depends_on,
                    awaited,
                    lookups,
                    external_module: external_module.clone(),
                    is_shared,
                    ..written(resource)
                }),
                settings: self.providers.of(resource),
                ..configured
            };
            self.resources.insert(name, configured);
        }

        let Some(depth) = depth.checked_sub(1) else { return };
        let repeated = repeated_sources(module);
        for (name, call) in module.cursor.members_of("module_calls") {
            let is_shared =
                is_shared || call.text_of("source").is_some_and(|source| repeated.contains(&source));
            self.modules.insert(format!("{}module.{name}", module.prefix));
            let Some(cursor) = call.get("module") else { continue };
            let inner = module.inner(&name, WantedInstance::Same, call, cursor);
            self.add_module(&inner, variables, &inputs, depth, is_shared);
        }
    }
}

/// The sources that a module calls more than once.
fn repeated_sources(module: &Module) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    let mut repeated = BTreeSet::new();
    for source in module.cursor.members_of("module_calls").filter_map(|(_, call)| call.text_of("source")) {
        if !seen.insert(source.clone()) {
            repeated.insert(source);
        }
    }
    repeated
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
fn configured(module: &Module, resource: Cursor) -> (ConfiguredResource, Vec<String>) {
    let mut configured = BTreeSet::new();
    let mut open_references = BTreeSet::new();
    let mut dependencies = Vec::new();
    let mut lookups = Vec::new();

    for (property, expression) in resource.members_of("expressions") {
        // An empty expression is a function call, such as `timestamp()`.
        let is_call = expression.kind() == NodeKind::Map && expression.members().next().is_none();
        let references = references_of(expression, resource);
        if references.is_empty() && !is_call {
            continue;
        }

        let referenced = referenced(module, &references, LinkKind::Reference);
        let followed = referenced.followed.iter().flat_map(|(.., reference)| parts(reference));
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
    let resolved = ConfiguredResource {
        configured: Rc::new(configured),
        open_references: Rc::new(open_references),
        dependencies,
        ..ConfiguredResource::default()
    };
    (resolved, lookups)
}

/// Adds the resources that only `for_each`, `count` or `depends_on` references.
fn add_meta_dependencies(dependencies: &mut Vec<Dependency>, module: &Module, resource: Cursor) {
    let for_each = resource.get("for_each_expression").map(references).unwrap_or_default();
    let count = resource.get("count_expression").map(references).unwrap_or_default();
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
            for reference in argument.map(|argument| references_of(argument, call)).unwrap_or_default() {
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
        // `each.value` is resolved elsewhere; the others are known.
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
        for reference in output.get("expression").map(references).unwrap_or_default() {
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

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::Limits;
    use serde_json::Map;
    use serde_json::Value;
    use serde_json::json;

    /// `*` for any instance, `=` for the same, or a key.
    fn shown(instances: &[WantedInstance]) -> String {
        let mark = |wanted: &WantedInstance| match wanted {
            WantedInstance::Any => "*".to_owned(),
            WantedInstance::Same => "=".to_owned(),
            WantedInstance::This(instance) => instance.clone(),
        };
        instances.iter().map(mark).collect()
    }

    #[test]
    fn references_lead_through_modules() {
        let text = r#"{"root_module": {
            "resources": [
                {"address": "a.one", "expressions": {"x": {"references": ["module.m.out", "module.m"]}, "y": {"constant_value": 1},
                    "z": {"references": ["local.z", "each.value"]}}, "for_each_expression": {"references": ["a.five"]}},
                {"address": "a.two", "expressions": {"block": [{"z": {"references": ["a.one.id", "a.one"]}}]}, "depends_on": ["a.three"]},
                {"address": "a.four", "expressions": {
                    "x": {"references": ["a.one[\"k\"].id", "a.one[\"k\"]", "a.one", "data.d.b.v", "data.d.b"]},
                    "y": {"references": ["module.m[1].out", "module.m"]}, "z": {"references": ["module.m.none", "module.m"]},
                    "w": {"references": ["var.root", "path.module", "count.index"]}}}
            ],
            "module_calls": {"m": {
                "expressions": {"in": {"references": ["a.two.id", "a.two"]}},
                "module": {
                    "outputs": {"out": {"expression": {"references": ["a.inner.id", "a.inner"]}}},
                    "resources": [{"address": "a.inner", "expressions": {
                        "v": {"references": ["var.in"]}, "w": {"references": ["a.other"]}}}]
                }
            }}
        }}"#;
        let document = json_diff::json::read(text.as_bytes().to_vec(), Limits::default()).unwrap();
        let configuration = Configuration::new(&document, None);
        let uses = |address: &str| {
            let configured = configuration.of(&crate::model::address::without_instances(address)).unwrap();
            let dependency = |used: &Dependency| {
                let [property, attribute] =
                    [&used.property, &used.attribute].map(|name| name.as_deref().unwrap_or("-"));
                format!("{property}: {} {} {attribute}", used.address, shown(&used.instances))
            };
            let open = configured.open_references.iter().map(|name| format!("{name}: open"));
            configured.dependencies.iter().map(dependency).chain(open).collect::<Vec<_>>()
        };
        let table: [(&str, &[&str]); 4] = [
            ("a.one[3]", &["x: module.m.a.inner **** id", "z: a.five ** -", "z: open"]),
            ("a.two", &["block: a.one ** id", "-: a.three ** -"]),
            (
                "a.four",
                &["x: a.one *[\"k\"] id", "x: data.d.b *** v", "y: module.m.a.inner *[1]** id", "z: open"],
            ),
            ("module.m[0].a.inner", &["v: a.two ** id", "w: module.m.a.other *=** -"]),
        ];
        for (address, expected) in table {
            assert_eq!(uses(address), expected, "{address}");
        }
        let set: Vec<&str> =
            configuration.of("a.one").unwrap().configured.iter().map(String::as_str).collect();
        assert_eq!(set, ["x", "z"]);
    }

    /// A resource that references nested modules, each with nine references to the next.
    fn wide(reference: impl Fn(usize) -> String) -> Value {
        let references: Vec<String> = (0..9).map(reference).collect();
        let innermost = json!({"outputs": {"o": {"expression": {"references": ["a.end.id"]}}}});
        let module = (0..9).fold(innermost, |inner, _| {
            json!({
                "outputs": {"o": {"expression": {"references": references}}},
                "module_calls": {"m": {"module": inner}}
            })
        });
        json!({"resources": [{"address": "a.b", "expressions": {"x": {"references": ["module.m.o"]}}}],
            "module_calls": {"m": {"module": module}}})
    }

    /// A reference cycle through variables and outputs.
    fn circle() -> Value {
        let names: Vec<String> = (0..30).map(|number| format!("v{number}")).collect();
        let given: Map<String, Value> =
            names.iter().map(|name| (name.clone(), json!({"references": ["module.m.o"]}))).collect();
        let used = names.iter().map(|name| format!("var.{name}"));
        let used: Vec<String> = used.chain(["a.end.id".to_owned()]).collect();
        json!({"resources": [{"address": "a.b", "expressions": {"x": {"references": ["module.m.o"]}}}],
            "module_calls": {"m": {"expressions": given, "module": {
                "outputs": {"o": {"expression": {"references": used}}}, "resources": []}}}})
    }

    /// Following every path would take years.
    #[test]
    fn ways_that_multiply_are_not_all_followed() {
        let table = [
            ("circle", circle(), 1..=1, false),
            ("attributes", wide(|number| format!("module.m.o[{number}]")), 1..=1, false),
            ("instances", wide(|number| format!("module.m[{number}].o")), 1..=MAX_FOLLOWED, true),
        ];
        for (name, root_module, uses, is_open) in table {
            let text = json!({"root_module": root_module}).to_string();
            let document = json_diff::json::read(text.into_bytes(), Limits::default()).unwrap();
            let configuration = Configuration::new(&document, None);
            let configured = configuration.of("a.b").unwrap();
            assert!(
                uses.contains(&configured.dependencies.len()),
                "{name}: {}",
                configured.dependencies.len()
            );
            assert_eq!(!configured.open_references.is_empty(), is_open, "{name}");
        }
    }
}
