//! Evaluates the expressions of one template.

use crate::providers::quirks::may_hold_json;
use crate::read::tools::cloudformation::values::functions;
use crate::read::tools::cloudformation::values::parameters::Bindings;
use crate::read::tools::cloudformation::values::transition::{Declaration, TemplateEdit};
use crate::read::tools::cloudformation::values::value::{Expr, Label, MAX_DEPTH, MappingLookup, NODE_SIZE};
use indexmap::IndexMap;
use json_diff::json::NodeKind;
use resource_diff::syntax::UNQUOTED;
use resource_diff::syntax::cursor::Cursor;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

/// Conditions and `Fn::Sub` can expand exponentially, so evaluation may allocate only this many bytes.
const BASE_BUDGET: usize = 1 << 21;
const BUDGET_PER_BYTE: usize = 64;

pub struct Evaluator<'t> {
    bindings: &'t Bindings,
    conditions: IndexMap<String, Cursor<'t>>,
    mappings: Expr,
    depth: Cell<usize>,
    /// `None` once a limit is exceeded.
    budget: Cell<Option<usize>>,
    has_transform: Cell<bool>,
    is_in_json: Cell<bool>,
    edits: &'t BTreeSet<TemplateEdit>,
    /// The property or resource attribute that is being evaluated.
    property: RefCell<String>,
    used_edits: RefCell<BTreeSet<(String, TemplateEdit)>>,
}

impl<'t> Evaluator<'t> {
    pub fn new(
        template: Cursor<'t>,
        bindings: &'t Bindings,
        edits: &'t BTreeSet<TemplateEdit>,
    ) -> Evaluator<'t> {
        let mut conditions = IndexMap::new();
        conditions.extend(template.members_of("Conditions"));
        let mappings = Expr::as_written(template.get("Mappings"));

        let has_macro = |section: Cursor| section.members().any(|(key, _)| key.starts_with("Fn::"));
        let has_transform = template.get("Transform").is_some()
            || has_macro(template)
            || template.members().any(|(_, section)| has_macro(section))
            || mappings.contains(&|value| !value.get("Fn::Transform").is_absent());

        let budget = template.json().len().saturating_mul(BUDGET_PER_BYTE).saturating_add(BASE_BUDGET);
        Evaluator {
            bindings,
            conditions,
            mappings,
            depth: Cell::new(0),
            budget: Cell::new(Some(budget)),
            has_transform: Cell::new(has_transform),
            is_in_json: Cell::new(false),
            edits,
            property: RefCell::default(),
            used_edits: RefCell::default(),
        }
    }

    pub fn has_transform(&self) -> bool {
        self.has_transform.get()
    }

    pub fn is_exhausted(&self) -> bool {
        self.budget.get().is_none()
    }

    /// Attributes the edits that are used from now on to a property.
    pub fn enter(&self, property: &str) {
        if !self.edits.is_empty() {
            property.clone_into(&mut self.property.borrow_mut());
        }
    }

    /// The edits that each property has used since the last call.
    pub fn take_used_edits(&self) -> BTreeSet<(String, TemplateEdit)> {
        self.used_edits.take()
    }

    fn record_use(&self, kind: Declaration, name: &str) {
        if !self.edits.is_empty()
            && let Some(edit) = self.edits.get(&(kind, name.to_owned()))
        {
            self.used_edits.borrow_mut().insert((self.property.borrow().clone(), edit.clone()));
        }
    }

    /// Evaluates a template value as far as possible. Returns `Expr::Unknown` once the depth limit or the
    /// size budget is exceeded.
    pub fn evaluate(&self, node: Cursor) -> Expr {
        if self.depth.get() == MAX_DEPTH {
            self.budget.set(None);
        }
        if self.spend(NODE_SIZE).is_none() {
            return Expr::Unknown;
        }

        self.depth.update(|depth| depth + 1);
        let value = match node.kind() {
            NodeKind::Map => self.object(node),
            NodeKind::List => Expr::List(
                node.elements().map(|item| self.evaluate(item)).filter(|item| !item.is_absent()).collect(),
            ),
            NodeKind::Null if self.is_in_json.get() => Expr::Typed("null".to_owned()),
            _ => self.spend(node.json().len()).map_or(Expr::Unknown, |()| Expr::from_json(node, 0)),
        };
        self.depth.update(|depth| depth - 1);

        // The value of an ambiguous scalar depends on the YAML parser, so it stays symbolic.
        match value.scalar().and_then(|text| text.strip_suffix(UNQUOTED)) {
            Some(text) => Expr::labeled_call("Unquoted", Expr::Text(text.to_owned()), Label::None),
            None => value,
        }
    }

    /// Evaluates the value of a key. Free-form JSON keeps its types and nulls.
    fn member(&self, key: &str, node: Cursor) -> Expr {
        let is_container = matches!(node.kind(), NodeKind::Map | NodeKind::List);
        // Do not take a key at depth 1 for free-form JSON: it is a resource attribute, such as `Properties`.
        if !is_container || self.is_in_json.get() || self.depth.get() == 1 || !may_hold_json(key) {
            return self.evaluate(node);
        }
        self.is_in_json.set(true);
        let value = self.evaluate(node);
        self.is_in_json.set(false);
        value.rewrite(&|inner| {
            if let Expr::Literal(json) = inner { Some(Expr::Typed(json.clone())) } else { None }
        })
    }

    /// Returns a Boolean, or the expression that the named condition depends on.
    pub fn condition(&self, name: &str) -> Expr {
        self.record_use(Declaration::Condition, name);
        let undefined = || Expr::call("Condition", vec![Expr::Text(name.to_owned())]);
        self.conditions.get(name).map_or_else(undefined, |node| self.evaluate(*node))
    }

    fn spend(&self, bytes: usize) -> Option<()> {
        self.budget.update(|budget| budget?.checked_sub(bytes));
        self.budget.get().map(drop)
    }

    fn copy(&self, value: &Expr) -> Expr {
        if self.is_exhausted() || self.spend(value.size()).is_none() { Expr::Unknown } else { value.clone() }
    }

    /// Evaluates an object, which is a function call (`{"Ref": "Bucket"}`), a use of a condition, or a plain
    /// map.
    fn object(&self, node: Cursor) -> Expr {
        let members = node.members();
        if members.as_slice().iter().any(|(key, _)| key == "Fn::Transform") {
            self.has_transform.set(true);
        }

        if let [(name, argument)] = members.as_slice() {
            if name == "Ref" || name.starts_with("Fn::") {
                return self.function(name, *argument);
            }
            if name == "Condition"
                && let Some(condition) = argument.text().filter(|name| self.conditions.contains_key(name))
            {
                return self.condition(&condition);
            }
        }

        Expr::map(&mut members.map(|(key, value)| {
            // Attribute the edits that this value uses to its key, if that is a resource attribute (depth 1)
            // or a top-level property (depth 2).
            if self.depth.get() <= 2 {
                self.enter(&key);
            }
            let value = self.member(&key, value);
            (key, value)
        }))
    }

    fn function(&self, name: &str, argument: Cursor) -> Expr {
        if name == "Fn::If"
            && let [condition, then, otherwise] = argument.elements().as_slice()
            && let Some(condition) = condition.text()
        {
            return self.choose(&condition, *then, *otherwise);
        }
        let argument = self.member(name, argument);
        self.apply(name, &argument).unwrap_or_else(|| Expr::labeled_call(name, argument, Label::None))
    }

    fn choose(&self, name: &str, then: Cursor, otherwise: Cursor) -> Expr {
        let condition = self.condition(name);
        if let Some(holds) = condition.truth() {
            return self.evaluate(if holds { then } else { otherwise });
        }
        let (then, otherwise) = (self.evaluate(then), self.evaluate(otherwise));
        if then == otherwise {
            return then;
        }
        Expr::labeled_call(
            "Fn::If",
            Expr::List(vec![condition, then, otherwise]),
            Label::Condition(name.to_owned()),
        )
    }

    /// Applies an intrinsic function. Returns `None` if the call stays symbolic.
    fn apply(&self, name: &str, argument: &Expr) -> Option<Expr> {
        match (name, argument.items()) {
            ("Ref" | "Fn::GetAtt", []) => Some(self.resolve(argument.scalar()?)),
            ("Fn::GetAtt", [id, rest @ ..]) => {
                let names: Option<Vec<&str>> = argument.items().iter().map(Expr::scalar).collect();
                Some(match names {
                    Some(names) => Expr::Reference(names.join(".")),
                    None => Expr::call(name, [&[self.resolve(id.scalar()?)], rest].concat()),
                })
            }
            ("Fn::Sub", []) => Some(self.substitute(argument.scalar()?, &Expr::Absent)),
            ("Fn::Sub", [text, rest @ ..]) => {
                Some(self.substitute(text.scalar()?, rest.first().unwrap_or(&Expr::Absent)))
            }
            ("Fn::Join", [separator, list]) => {
                self.spend(separator.size().saturating_mul(list.items().len()))?;
                functions::join(separator, list)
            }
            ("Fn::Select", [index, list]) => functions::select(index, list),
            ("Fn::Split", [separator, text]) => Some(self.copy(&functions::split(separator, text)?)),
            ("Fn::FindInMap", arguments) => self.find_in_map(arguments),
            ("Fn::Equals", [left, right]) => self.equals(left, right),
            ("Fn::Not", [operand]) => Some((!operand.truth()?).into()),
            ("Fn::And" | "Fn::Or", operands @ [_, ..]) => {
                self.spend(argument.size())?;
                Some(functions::connective(name, name == "Fn::Or", operands))
            }
            _ => None,
        }
    }

    fn find_in_map(&self, arguments: &[Expr]) -> Option<Expr> {
        let (keys, options) = arguments.split_at_checked(3)?;
        let default = options.first().map_or(&Expr::Unknown, |options| options.get("DefaultValue"));
        let mapping = keys[0].scalar();
        self.record_use(Declaration::Mapping, mapping.unwrap_or_default());

        let label = mapping.map_or(Label::None, |mapping| {
            let known_keys = [&keys[1], &keys[2]].map(|key| key.scalar().map(str::to_owned));
            Label::Lookup(Box::new(MappingLookup { mapping: mapping.to_owned(), known_keys }))
        });
        let found = functions::lookup(&self.mappings, keys, default, label);
        (found != Expr::Unknown).then(|| self.copy(&found))
    }

    fn equals(&self, left: &Expr, right: &Expr) -> Option<Expr> {
        match [left, right].map(|side| self.bindings.reveal(side).scalar()) {
            [Some(left), Some(right)] => Some((left == right).into()),
            // Normalize the call, so that the constant comes last.
            [Some(_), None] => Some(Expr::call("Fn::Equals", vec![right.clone(), left.clone()])),
            _ => None,
        }
    }

    fn resolve(&self, name: &str) -> Expr {
        self.record_use(Declaration::Parameter, name);
        match self.bindings.values.get(name) {
            Some(value) => self.copy(value),
            None if name == "AWS::NoValue" => Expr::Absent,
            None if name.starts_with("AWS::") => Expr::Parameter(name.to_owned()),
            None => Expr::Reference(name.to_owned()),
        }
    }

    /// Expands `${Name}` and `${Resource.Attribute}`. `${!Name}` is the literal text `${Name}`.
    fn substitute(&self, mut text: &str, variables: &Expr) -> Expr {
        let mut parts = Vec::new();
        while let Some((before, rest)) = text.split_once("${")
            && let Some((name, after)) = rest.split_once('}')
        {
            parts.push(Expr::Text(before.to_owned()));
            if let Some(literal) = rest.strip_prefix('!') {
                parts.push(Expr::Text("${".to_owned()));
                text = literal;
                continue;
            }
            let variable = variables.fields().get(name.trim());
            parts.push(variable.map_or_else(|| self.resolve(name.trim()), |value| self.copy(value)));
            text = after;
        }
        parts.push(Expr::Text(text.to_owned()));
        Expr::concat(parts)
    }
}
