//! Partially evaluated template values. Anything that is not known offline stays symbolic.

use json_diff::json::{NodeKind, push_quoted};
use json_diff::pulumi_value::signature;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

/// Bounds every recursion over values.
pub const MAX_DEPTH: usize = 128;

/// The approximate size of a value without its text, in bytes.
pub const NODE_SIZE: usize = 32;

pub type Fields = BTreeMap<String, Expr>;

#[derive(Clone, Default, PartialEq, Eq)]
pub enum Expr {
    /// A missing value, null or `AWS::NoValue`.
    #[default]
    Absent,
    /// Known only during the deployment.
    Unknown,
    Text(String),
    /// A number or a Boolean, as written. `CloudFormation` treats it as text.
    Literal(String),
    /// A number, a Boolean or null in free-form JSON, where the service may see its type.
    Typed(String),
    List(Vec<Expr>),
    Map(Fields),
    /// A parameter or pseudo parameter whose value is unknown or `NoEcho`.
    Parameter(String),
    /// `Bucket` for a `Ref`, or `Bucket.Arn` for `Fn::GetAtt`.
    Reference(String),
    /// Text with symbolic parts: the common form of `Fn::Join` and `Fn::Sub`.
    Concat(Vec<Expr>),
    /// Any other function that could not be evaluated, and its argument.
    Call(String, Box<Expr>, Label),
}

/// The part of a call that evaluation has removed. It is only displayed, so all labels are equal.
#[derive(Clone, Eq)]
pub enum Label {
    None,
    Condition(String),
    Lookup(Box<MappingLookup>),
}

#[derive(Clone, PartialEq, Eq)]
pub struct MappingLookup {
    pub mapping: String,
    /// `None` for a key that is still an argument of the call.
    pub known_keys: [Option<String>; 2],
}

impl Label {
    pub fn name(&self) -> Option<&str> {
        match self {
            Label::None => None,
            Label::Condition(name) => Some(name),
            Label::Lookup(lookup) => Some(&lookup.mapping),
        }
    }
}

impl PartialEq for Label {
    fn eq(&self, _: &Label) -> bool {
        true
    }
}

impl From<bool> for Expr {
    fn from(value: bool) -> Expr {
        Expr::Literal(value.to_string())
    }
}

impl Expr {
    /// Reads JSON without evaluating functions.
    pub fn from_json(node: Cursor, depth: usize) -> Expr {
        match node.kind() {
            _ if depth > MAX_DEPTH => Expr::Unknown,
            NodeKind::Null => Expr::Absent,
            NodeKind::String => Expr::Text(node.text().unwrap_or_default()),
            NodeKind::List => {
                Expr::List(node.elements().map(|item| Expr::from_json(item, depth + 1)).collect())
            }
            NodeKind::Map => {
                Expr::map(&mut node.members().map(|(key, value)| (key, Expr::from_json(value, depth + 1))))
            }
            _ => Expr::Literal(node.json().to_owned()),
        }
    }

    pub fn as_written(node: Option<Cursor>) -> Expr {
        node.map_or_default(|node| Expr::from_json(node, 0))
    }

    /// Builds a map without its absent values.
    pub fn map(entries: &mut dyn Iterator<Item = (String, Expr)>) -> Expr {
        let mut fields = Fields::new();
        fields.extend(entries.filter(|(_, value)| !value.is_absent()));
        Expr::Map(fields)
    }

    pub fn call(name: &str, arguments: Vec<Expr>) -> Expr {
        Expr::labeled_call(name, Expr::List(arguments), Label::None)
    }

    pub fn labeled_call(name: &str, argument: Expr, label: Label) -> Expr {
        Expr::Call(name.to_owned(), Box::new(argument), label)
    }

    /// Flattens the parts and merges adjacent text, so that equal strings have one form.
    pub fn concat(parts: Vec<Expr>) -> Expr {
        let mut merged = Vec::new();
        let mut push = |part: Expr| match (merged.last_mut(), part.scalar()) {
            (_, Some("")) => {}
            (Some(Expr::Text(last)), Some(text)) => last.push_str(text),
            (_, Some(text)) => merged.push(Expr::Text(text.to_owned())),
            (_, None) => merged.push(part),
        };
        for part in parts {
            match part {
                Expr::Concat(inner) => inner.into_iter().for_each(&mut push),
                _ => push(part),
            }
        }
        if merged.len() > 1 {
            Expr::Concat(merged)
        } else {
            merged.pop().unwrap_or(Expr::Text(String::new()))
        }
    }

    pub fn is_absent(&self) -> bool {
        matches!(self, Expr::Absent)
    }

    pub fn scalar(&self) -> Option<&str> {
        if let Expr::Text(text) | Expr::Literal(text) | Expr::Typed(text) = self { Some(text) } else { None }
    }

    /// Whether it is the text of hunks in which `cdk diff` prints only a part of a value.
    pub fn is_excerpt(&self) -> bool {
        self.scalar().is_some_and(|text| text.ends_with("\n..."))
    }

    pub fn truth(&self) -> Option<bool> {
        self.scalar()?.parse().ok()
    }

    pub fn items(&self) -> &[Expr] {
        if let Expr::List(items) = self { items } else { &[] }
    }

    pub fn fields(&self) -> &Fields {
        static EMPTY: Fields = Fields::new();
        if let Expr::Map(fields) = self { fields } else { &EMPTY }
    }

    pub fn get(&self, key: &str) -> &Expr {
        self.fields().get(key).unwrap_or(&Expr::Absent)
    }

    pub fn at(&self, keys: &[&str]) -> &Expr {
        keys.iter().fold(self, |value, key| value.get(key))
    }

    /// The keys of two maps, each once.
    pub fn keys_with<'v>(&'v self, other: &'v Expr) -> impl Iterator<Item = &'v String> {
        self.fields().keys().chain(other.fields().keys().filter(|key| !self.fields().contains_key(*key)))
    }

    /// Visits this value and everything inside it.
    pub fn visit<'v>(&'v self, visitor: &mut dyn FnMut(&'v Expr)) {
        visitor(self);
        match self {
            Expr::List(items) | Expr::Concat(items) => items.iter().for_each(|item| item.visit(visitor)),
            Expr::Map(fields) => fields.values().for_each(|value| value.visit(visitor)),
            Expr::Call(_, argument, _) => argument.visit(visitor),
            _ => {}
        }
    }

    pub fn contains(&self, test: &dyn Fn(&Expr) -> bool) -> bool {
        let mut is_found = false;
        self.visit(&mut |value| is_found |= test(value));
        is_found
    }

    /// Returns a copy in which `replace` has substituted values.
    pub fn rewrite(&self, replace: &dyn Fn(&Expr) -> Option<Expr>) -> Expr {
        let all = |items: &[Expr]| items.iter().map(|item| item.rewrite(replace)).collect();
        replace(self).unwrap_or_else(|| match self {
            Expr::List(items) => Expr::List(all(items)),
            Expr::Concat(parts) => Expr::Concat(all(parts)),
            Expr::Map(fields) => {
                Expr::map(&mut fields.iter().map(|(key, value)| (key.clone(), value.rewrite(replace))))
            }
            Expr::Call(name, argument, label) => {
                Expr::Call(name.clone(), Box::new(argument.rewrite(replace)), label.clone())
            }
            _ => self.clone(),
        })
    }

    /// The approximate memory use, in bytes.
    pub fn size(&self) -> usize {
        let mut size = 0;
        self.visit(&mut |value| {
            size += NODE_SIZE + value.scalar().or(value.symbol()).map_or(0, str::len);
            size += value.fields().keys().map(String::len).sum::<usize>();
        });
        size
    }

    fn symbol(&self) -> Option<&str> {
        if let Expr::Parameter(name) | Expr::Reference(name) = self { Some(name) } else { None }
    }

    /// The parts of a string.
    pub fn parts(&self) -> &[Expr] {
        if let Expr::Concat(parts) = self { parts } else { std::slice::from_ref(self) }
    }

    /// Writes JSON. Symbols appear as in `Fn::Sub`: `"${Bucket.Arn}/*"`.
    pub fn to_json(&self) -> String {
        let mut out = String::new();
        self.write(&mut out);
        out
    }

    fn write(&self, out: &mut String) {
        match self {
            Expr::Absent => out.push_str("null"),
            Expr::Unknown => push_quoted(out, signature::UNKNOWNS[2]),
            Expr::Text(text) => push_quoted(out, text),
            Expr::Literal(text) | Expr::Typed(text) => out.push_str(text),
            Expr::List(items) => {
                out.push('[');
                for (index, item) in items.iter().enumerate() {
                    out.push_str(if index == 0 { "" } else { "," });
                    item.write(out);
                }
                out.push(']');
            }
            Expr::Map(fields) => write_object(out, &mut fields.iter()),
            Expr::Call(name, argument, _) => write_object(out, &mut std::iter::once((name, &**argument))),
            Expr::Parameter(_) | Expr::Reference(_) | Expr::Concat(_) => self.write_string(out),
        }
    }

    fn write_string(&self, out: &mut String) {
        let mut text = String::new();
        for part in self.parts() {
            match (part.scalar(), part.symbol()) {
                (Some(literal), _) => text.push_str(literal),
                (_, Some(name)) => text.extend(["${", name, "}"]),
                _ => {
                    let arguments = vec![Expr::Text(String::new()), Expr::List(self.parts().to_vec())];
                    return Expr::call("Fn::Join", arguments).write(out);
                }
            }
        }
        push_quoted(out, &text);
    }
}

fn write_object(out: &mut String, entries: &mut dyn Iterator<Item = (&String, &Expr)>) {
    out.push('{');
    for (index, (key, value)) in entries.enumerate() {
        out.push_str(if index == 0 { "" } else { "," });
        push_quoted(out, key);
        out.push(':');
        value.write(out);
    }
    out.push('}');
}

/// Splits `Bucket.Arn` into the logical ID and the attribute, which is empty for a `Ref`.
pub fn split_reference(reference: &str) -> (&str, &str) {
    reference.split_once('.').unwrap_or((reference, ""))
}
