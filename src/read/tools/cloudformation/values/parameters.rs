//! Binds parameters on both sides of an update.
//!
//! A default is never taken for the deployed value. A parameter without a supplied value stays symbolic and keeps its unknown value,
//! unless its declaration changes. For a Systems Manager parameter, that value is a name, which is looked up separately.

use super::difference::Differ;
use super::ssm;
use super::value::{Expr, Fields};
use crate::model::Truth;
use crate::read::tools::cloudformation::{NEW, OLD};
use indexmap::IndexMap;
use resource_diff::syntax::cursor::Cursor;
use std::collections::{BTreeMap, BTreeSet};

/// The parameters of one template.
#[derive(Default, PartialEq, Eq)]
pub struct Bindings {
    pub values: Fields,
    /// Supplied `NoEcho` values. They decide conditions, but never enter a property.
    no_echo: Fields,
}

impl Bindings {
    pub fn reveal<'v>(&'v self, value: &'v Expr) -> &'v Expr {
        if let Expr::Parameter(name) = value { self.no_echo.get(name).unwrap_or(value) } else { value }
    }
}

/// The values that the user or a parent stack passes to a stack.
#[derive(Default)]
pub struct StackArguments {
    /// Old and new.
    pub values: [Fields; 2],
    /// The parameters whose old value is only assumed to be the new one.
    pub assumed: BTreeSet<String>,
    /// The parameters for which that assumption is withdrawn, because of an edited mapping.
    pub doubted: BTreeSet<String>,
    /// Whether each value from a parent stack changes, and each whose assumed old value is in doubt.
    pub changes: IndexMap<String, Truth>,
    /// Whether the parent computes the whole map of values, and it may change.
    pub all_may_change: bool,
    /// The values from a parent stack that may name a public Systems Manager parameter.
    pub public_paths: BTreeMap<String, String>,
}

impl StackArguments {
    /// Whether an evaluated text may come from an old value that is only assumed.
    pub fn may_be_assumed(&self, text: &str) -> bool {
        let mut values = self.assumed.iter().filter_map(|name| self.values[OLD].get(name)?.scalar());
        values.any(|value| !value.is_empty() && text.contains(value))
    }
}

/// A parameter of a nested stack that is `NoEcho` there, or in a stack below it.
pub struct NestedSecret {
    /// The logical ID of the nested stack.
    pub stack: String,
    pub parameter: String,
}

impl NestedSecret {
    /// The values for this parameter in the properties of its stack. A call may choose among several maps.
    pub fn arguments<'v>(&self, properties: &'v Expr) -> Vec<&'v Expr> {
        let mut found = Vec::new();
        properties.visit(&mut |inner| found.extend(inner.fields().get(&self.parameter)));
        found
    }
}

#[derive(Default)]
pub struct StackParameters {
    /// Old and new.
    pub bindings: [Bindings; 2],
    pub changes: IndexMap<String, Truth>,
    /// Parameters that either template declares `NoEcho`.
    pub no_echo: BTreeSet<String>,
    /// Their defaults, allowed values and supplied values.
    pub secrets: Vec<Expr>,
    /// The secret parameters of the nested stacks that were read.
    pub nested_secrets: Vec<NestedSecret>,
    /// The names of the Systems Manager parameters from which a parameter takes its value.
    pub sources: BTreeMap<String, Vec<Expr>>,
    /// The parameters whose own value may name a public Systems Manager parameter.
    public_paths: BTreeMap<String, String>,
    /// The values that a string parameter can have in either template.
    pub allowed: Fields,
}

impl StackParameters {
    /// The arguments that a template passes to nested secrets, as written.
    pub fn passed_secrets<'t>(&self, template: &'t Expr) -> Vec<&'t Expr> {
        let mut found = Vec::new();
        for secret in &self.nested_secrets {
            found.extend(secret.arguments(template.at(&["Resources", &secret.stack, "Properties"])));
        }
        found
    }

    pub fn new(templates: [Cursor; 2], arguments: &StackArguments) -> StackParameters {
        let [old, new] = templates.map(declarations);
        let mut parameters = StackParameters::default();
        for name in old.keys_with(&new) {
            parameters.bind(name, [old.get(name), new.get(name)], arguments);
        }
        for (bindings, values) in parameters.bindings.iter_mut().zip(&arguments.values) {
            let pseudo =
                arguments.values[OLD].iter().chain(values).filter(|(name, _)| name.starts_with("AWS::"));
            bindings.values.extend(pseudo.map(|(name, value)| (name.clone(), value.clone())));
        }
        parameters
    }

    /// Records a parameter's value on each side, and whether it changes. All pairs are `[old, new]`.
    fn bind(&mut self, name: &str, declarations: [&Expr; 2], arguments: &StackArguments) {
        let [old, new] = declarations;
        let inherited = arguments.changes.get(name).copied();
        let is_redeclared = is_redeclared(old, new);
        let mut supplied = arguments.values.each_ref().map(|values| values.get(name));
        if inherited.is_none() && !is_redeclared && !is_from_ssm(new) {
            // Without a new value, the parameter keeps the deployed one.
            supplied[NEW] = supplied[NEW].or(supplied[OLD]);
        }

        let is_secret = declarations.into_iter().any(is_no_echo);
        if is_secret {
            self.no_echo.insert(name.to_owned());
            let declared =
                declarations.into_iter().flat_map(|each| [each.get("Default"), each.get("AllowedValues")]);
            self.secrets.extend(declared.chain(supplied.into_iter().flatten()).cloned());
        }

        let texts = supplied.map(|value| value?.scalar());
        let values = [OLD, NEW].map(|side| typed(declarations[side], texts[side]?, inherited.is_some()));
        let change = if let [Some(old), Some(new)] = &values {
            let dynamic = if inherited == Some(Truth::Maybe) { Truth::Maybe } else { Truth::No };
            Differ::STATIC.differs(old, new).max(dynamic)
        } else if arguments.all_may_change {
            Truth::Maybe
        } else {
            symbolic_change(declarations, texts, inherited, is_redeclared)
        };

        if values.contains(&None) {
            let declaration = if new.is_absent() { old } else { new };
            self.find_sources(name, declaration, supplied[NEW], arguments);
        }
        self.allowed.extend(allowed_values(declarations).map(|values| (name.to_owned(), values)));
        self.changes.insert(name.to_owned(), change);

        self.store_values(name, declarations, values, is_secret);
    }

    /// Binds a parameter in each template that declares it. An unknown (`None`) or secret value stays symbolic.
    fn store_values(
        &mut self,
        name: &str,
        declarations: [&Expr; 2],
        values: [Option<Expr>; 2],
        is_secret: bool,
    ) {
        for ((bindings, declaration), mut value) in self.bindings.iter_mut().zip(declarations).zip(values) {
            if is_secret && let Some(secret) = value.take() {
                bindings.no_echo.insert(name.to_owned(), secret);
            }
            if !declaration.is_absent() {
                let value = value.unwrap_or_else(|| Expr::Parameter(name.to_owned()));
                bindings.values.insert(name.to_owned(), value);
            }
        }
    }

    /// Records what a parameter that stays symbolic reads from Systems Manager.
    fn find_sources(
        &mut self,
        name: &str,
        declaration: &Expr,
        supplied: Option<&Expr>,
        arguments: &StackArguments,
    ) {
        let is_passed = arguments.changes.contains_key(name);
        let declared =
            |key| if is_passed || supplied.is_some() { &Expr::Absent } else { declaration.get(key) };
        let value = supplied.unwrap_or(declared("Default"));

        let public_path = ssm::public_path(value)
            .or_else(|| ssm::public_path(declared("AllowedValues")))
            .or(arguments.public_paths.get(name).map(String::as_str));
        if let Some(path) = public_path {
            self.public_paths.insert(name.to_owned(), path.to_owned());
        }

        let is_secret = self.no_echo.contains(name);
        let sources = if !is_from_ssm(declaration) {
            if is_secret { Vec::new() } else { ssm::latest_references(value) }
        } else if let Some(path) = public_path {
            vec![Expr::Text(path.to_owned())]
        } else if is_secret || value.is_absent() {
            vec![Expr::Parameter(name.to_owned())]
        } else {
            vec![value.clone()]
        };
        self.sources.insert(name.to_owned(), sources);
    }

    pub fn is_no_echo(&self, value: &Expr) -> bool {
        matches!(value, Expr::Parameter(name) if self.no_echo.contains(name))
    }

    /// The public Systems Manager parameter from which a parameter takes its value, unless that parameter is edited.
    pub fn public_source(&self, value: &Expr) -> Option<&str> {
        let Expr::Parameter(name) = value else { return None };
        if self.changes.get(name).is_some_and(|change| *change > Truth::No) {
            return None;
        }
        self.sources.get(name)?.iter().find_map(ssm::public_path)
    }

    /// Replaces the parameters that may name a public Systems Manager parameter with that name.
    pub fn with_public_paths(&self, value: &Expr) -> Expr {
        value.rewrite(&|inner| {
            let Expr::Parameter(name) = inner else { return None };
            self.public_paths.get(name).cloned().map(Expr::Text)
        })
    }
}

/// Whether a parameter changes, if its value is unknown on at least one side. `inherited` is the change
/// of the value that a parent stack passes.
fn symbolic_change(
    declarations: [&Expr; 2],
    supplied: [Option<&str>; 2],
    inherited: Option<Truth>,
    is_redeclared: bool,
) -> Truth {
    let [was_ssm, is_ssm] = declarations.map(is_from_ssm);
    if was_ssm != is_ssm {
        return Truth::Maybe;
    }
    if let Some(change) = inherited {
        return if is_ssm { change.min(Truth::Maybe) } else { change };
    }

    let [old_name, new_name] =
        [OLD, NEW].map(|side| supplied[side].or(declarations[side].get("Default").scalar()));
    let reads_other_ssm_parameter = is_ssm && old_name != new_name;
    let may_follow_declaration = is_redeclared && supplied.contains(&None);
    if reads_other_ssm_parameter || may_follow_declaration { Truth::Maybe } else { Truth::No }
}

/// The parameters that both templates declare, with declarations that can lead to different values.
pub fn redeclared(templates: [Cursor; 2]) -> BTreeSet<String> {
    let [old, new] = templates.map(declarations);
    let kept = new.fields().iter().filter(|(name, _)| !old.get(name).is_absent());
    kept.filter(|(name, new)| is_redeclared(old.get(name), new)).map(|(name, _)| name.clone()).collect()
}

fn declarations(template: Cursor) -> Expr {
    Expr::as_written(template.get("Parameters"))
}

pub fn is_no_echo(declaration: &Expr) -> bool {
    declaration.get("NoEcho").scalar().is_some_and(|flag| !flag.eq_ignore_ascii_case("false"))
}

fn is_from_ssm(declaration: &Expr) -> bool {
    declaration.get("Type").scalar().is_some_and(|name| name.starts_with("AWS::SSM::Parameter::Value"))
}

/// Whether the new declaration can lead to another value: the default changes, or an allowed value is withdrawn.
fn is_redeclared(old: &Expr, new: &Expr) -> bool {
    let [was_allowed, allowed] = [old, new].map(|side| {
        side.get("AllowedValues").items().iter().filter_map(Expr::scalar).collect::<BTreeSet<_>>()
    });
    let changes_default = old.get("Default").scalar() != new.get("Default").scalar();
    let withdraws_value = !allowed.is_empty() && !was_allowed.is_subset(&allowed);
    changes_default || withdraws_value
}

/// The union of both lists. The `AllowedValues` of other types constrain a name, an item or a number rather than the text.
fn allowed_values(declarations: [&Expr; 2]) -> Option<Expr> {
    let lists = declarations.into_iter().filter(|each| !each.is_absent()).map(|each| {
        let values = each.get("AllowedValues").items();
        (each.get("Type").scalar() == Some("String") && !values.is_empty()).then_some(values)
    });
    Some(Expr::List(lists.collect::<Option<Vec<_>>>()?.concat()))
}

/// Converts a supplied value to the declared type. The name of a Systems Manager parameter is not its value, and a parent stack always
/// passes the name.
fn typed(declaration: &Expr, text: &str, is_passed: bool) -> Option<Expr> {
    if is_from_ssm(declaration)
        && (is_passed || ssm::is_name(text) || declaration.get("Default").scalar() == Some(text))
    {
        return None;
    }
    Some(if declaration.get("Type").scalar()?.contains("List") {
        Expr::List(text.split(',').map(|item| Expr::Text(item.trim().to_owned())).collect())
    } else {
        Expr::Text(text.to_owned())
    })
}
