//! Lists the resource blocks of a plan's configuration, and resolves each on first use.
//!
//! A public module declares hundreds of blocks, of which a plan has few and changes fewer. So a block's references are followed
//! only if the plan has an instance of it, and its values are traced only if a report asks about them.

use super::module::Module;
use super::module_sources::{ModuleSources, called_location};
use super::origins::{awaited, depends_on, inputs, traces};
use super::references::{MAX_DEPTH, ResolvedReferences, configured};
use super::written::{Providers, written};
use crate::model::address::{WantedInstance, is_data_source};
use crate::model::{Dependency, LazyWritten, ModuleInputs, Settings, WrittenResource};
use indexmap::IndexMap;
use json_diff::json::{Document, NodeId};
use resource_diff::syntax::cursor::Cursor;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Each resource's configuration, by address without instance keys.
#[derive(Default)]
pub struct Configuration {
    resources: IndexMap<String, DeclaredResource>,
    /// The module calls, by address without instance keys.
    modules: BTreeSet<String>,
    pub providers: Providers,
}

/// A resource block.
struct DeclaredResource {
    module: Rc<DeclaredModule>,
    node: NodeId,
    resolved: OnceCell<ConfiguredResource>,
}

struct ConfigurationSource {
    document: Document,
    variables: Option<Document>,
    modules: ModuleSources,
}

/// The place of a module, from which its `Module` can be built again.
struct DeclaredModule {
    source: Rc<ConfigurationSource>,
    node: NodeId,
    /// The calling module, and the name and node of the call.
    caller: Option<(Rc<DeclaredModule>, String, NodeId)>,
    /// Its path from the root module, or its remote address.
    location: String,
    inputs: OnceCell<Rc<ModuleInputs>>,
}

impl DeclaredModule {
    fn at(&self, node: NodeId) -> Cursor<'_> {
        Cursor::at(&self.source.document, node)
    }

    fn variables(&self) -> Option<Cursor<'_>> {
        self.source.variables.as_ref().map(Cursor::root)
    }

    /// A `Module` borrows its callers, so it exists only during `visit`.
    fn with_module<T>(&self, visit: &dyn Fn(&Module) -> T) -> T {
        let cursor = self.at(self.node);
        match &self.caller {
            Some((caller, name, call)) => caller.with_module(&|outer: &Module| {
                visit(&outer.inner(name, WantedInstance::Same, self.at(*call), cursor))
            }),
            None => visit(&Module { prefix: String::new(), instances: Vec::new(), cursor, calls: None }),
        }
    }

    /// The inputs of the enclosing modules and of this one.
    fn all_inputs(&self, module: &Module) -> Vec<Rc<ModuleInputs>> {
        let mut all = match (&self.caller, module.calls) {
            (Some((caller, ..)), Some((outer, _))) => caller.all_inputs(outer),
            _ => Vec::new(),
        };
        let own = self.inputs.get_or_init(|| Rc::new(inputs(module, self.variables())));
        all.push(Rc::clone(own));
        all
    }

    fn written(&self, module: &Module, resource: Cursor) -> WrittenResource {
        let address = resource.text_of("address").unwrap_or_default();
        let mut found = WrittenResource {
            inputs: self.all_inputs(module),
            traces: traces(module, resource, self.variables()),
            external_module: module.external(),
            is_in_shared_module: self.source.modules.is_repeated(&self.location),
            ..written(resource)
        };

        if is_data_source(&address) {
            found.depends_on = depends_on(module, resource, format!("{}{address}", module.prefix));
            found.awaited = awaited(module, resource);
        }
        found
    }
}

impl DeclaredResource {
    fn resolve(&self, providers: &Providers) -> ConfiguredResource {
        let resource = self.module.at(self.node);
        let ResolvedReferences { configured, open_references, dependencies, lookups } =
            self.module.with_module(&|module| configured(module, resource));

        ConfiguredResource {
            configured: Rc::new(configured),
            open_references: Rc::new(open_references),
            dependencies,
            written: Rc::new(self.lazy_written(lookups)),
            settings: providers.of(resource),
        }
    }

    fn lazy_written(&self, lookups: Vec<String>) -> LazyWritten {
        let (owner, node) = (Rc::clone(&self.module), self.node);
        LazyWritten::new(Box::new(move || {
            let written = owner.with_module(&|module| owner.written(module, owner.at(node)));
            WrittenResource { lookups, ..written }
        }))
    }
}

/// The configuration of one resource.
#[derive(Debug)]
pub struct ConfiguredResource {
    /// Top-level properties with a reference or function call. Other unknown properties are computed.
    pub configured: Rc<BTreeSet<String>>,
    /// Properties with unresolvable references, such as local values, which plans omit.
    pub open_references: Rc<BTreeSet<String>>,
    /// The referenced resources.
    pub dependencies: Vec<Dependency>,
    pub written: Rc<LazyWritten>,
    /// Provider settings.
    pub settings: Rc<Settings>,
}

impl Configuration {
    /// `variables` are the plan's input variables.
    pub fn new(document: Document, variables: Option<Document>) -> Configuration {
        let Some(root) = Cursor::root(&document).get("root_module") else { return Configuration::default() };
        let (node, modules) = (root.location().1, ModuleSources::new(root, MAX_DEPTH));

        let source = Rc::new(ConfigurationSource { document, variables, modules });
        let module = Rc::new(DeclaredModule {
            source: Rc::clone(&source),
            node,
            caller: None,
            location: String::new(),
            inputs: OnceCell::new(),
        });
        let providers = Providers::new(Cursor::root(&source.document), module.variables());
        let mut configuration = Configuration { providers, ..Configuration::default() };
        configuration.add_module(&module, "", MAX_DEPTH);
        configuration
    }

    /// Looks up a resource by address without instance keys.
    pub fn of(&self, name: &str) -> Option<&ConfiguredResource> {
        let declared = self.resources.get(name)?;
        Some(declared.resolved.get_or_init(|| declared.resolve(&self.providers)))
    }

    /// How many leading parts of an address without instance keys are declared.
    pub fn declared_parts(&self, name: &str) -> usize {
        let ends = name.match_indices('.').map(|(end, _)| end).skip(1).step_by(2);
        2 * (ends.take_while(|end| self.modules.contains(&name[..*end])).count()
            + usize::from(self.resources.contains_key(name)))
    }

    /// Adds the resources of a module and of its descendants, down to `depth` more levels.
    fn add_module(&mut self, module: &Rc<DeclaredModule>, prefix: &str, depth: u32) {
        let cursor = module.at(module.node);
        for resource in cursor.elements_of("resources") {
            let Some(address) = resource.text_of("address") else { continue };
            let declared = DeclaredResource {
                module: Rc::clone(module),
                node: resource.location().1,
                resolved: OnceCell::new(),
            };
            self.resources.insert(format!("{prefix}{address}"), declared);
        }

        let Some(depth) = depth.checked_sub(1) else { return };
        for (name, call) in cursor.members_of("module_calls") {
            let address = format!("{prefix}module.{name}");
            if let Some(inner) = call.get("module") {
                let inner = Rc::new(DeclaredModule {
                    source: Rc::clone(&module.source),
                    node: inner.location().1,
                    location: called_location(&module.location, &name, call),
                    caller: Some((Rc::clone(module), name, call.location().1)),
                    inputs: OnceCell::new(),
                });
                self.add_module(&inner, &format!("{address}."), depth);
            }
            self.modules.insert(address);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::read::tools::terraform::references::MAX_FOLLOWED;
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
        let configuration = Configuration::new(document, None);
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
            let configuration = Configuration::new(document, None);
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
