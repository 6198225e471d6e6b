//! Writes canonical JSON: sorted keys, no whitespace and plain decimal numbers.

use json_diff::json::{Decimal, Document, NodeId, NodeKind, quoted};
use json_diff::sort::Order;

/// Writes a whole value.
pub fn exact(document: &Document, node: NodeId) -> String {
    match document.kind(node) {
        NodeKind::Null | NodeKind::True | NodeKind::False => document.raw(node).to_owned(),
        NodeKind::Number => number(document.raw(node)),
        NodeKind::String => string(document, node),
        NodeKind::List => list(&elements(document, node, &exact)),
        NodeKind::Map => map(document, node, &|_, value| Some(exact(document, value))),
    }
}

/// Writes a map with `form` applied to each member. `None` omits the member.
pub fn map(document: &Document, map: NodeId, form: &dyn Fn(&str, NodeId) -> Option<String>) -> String {
    let mut members: Vec<String> = document
        .members(map)
        .filter_map(|member| {
            let mut text = string(document, member.key);
            let form = form(&document.text(member.key), member.value)?;
            text.push(':');
            text.push_str(&form);
            Some(text)
        })
        .collect();
    members.order();
    ["{", &members.join(","), "}"].concat()
}

/// Applies `form` to each element.
pub fn elements(
    document: &Document,
    list: NodeId,
    form: &dyn Fn(&Document, NodeId) -> String,
) -> Vec<String> {
    document.elements(list).map(|element| form(document, element)).collect()
}

/// Writes an ordered list.
pub fn list(elements: &[String]) -> String {
    ["[", &elements.join(","), "]"].concat()
}

/// Writes a multiset: order is ignored, but duplicates count.
pub fn set(mut elements: Vec<String>) -> String {
    elements.order();
    list(&elements)
}

/// Sorts objects by name. The sort is stable, because one duplicate may shadow the others.
pub fn by_name(document: &Document, list: NodeId, form: &dyn Fn(&Document, NodeId) -> String) -> String {
    let name = |element: NodeId| match document.kind(element) {
        NodeKind::Map => document.member(element, "name").map(|name| exact(document, name)),
        _ => None,
    };
    let mut elements: Vec<(Option<String>, NodeId)> =
        document.elements(list).map(|element| (name(element), element)).collect();
    elements.order_by(|(a, _), (b, _)| a.cmp(b));
    let forms: Vec<String> = elements.into_iter().map(|(_, element)| form(document, element)).collect();
    self::list(&forms)
}

/// Whether a value is a list whose elements are all of `kind`.
pub fn is_list_of(document: &Document, node: NodeId, kind: NodeKind) -> bool {
    document.kind(node) == NodeKind::List
        && document.elements(node).all(|element| document.kind(element) == kind)
}

/// Writes a plain decimal, or the source text if that is too long.
pub fn number(written: &str) -> String {
    Decimal::parse(written).and_then(|number| number.plain()).unwrap_or_else(|| written.to_owned())
}

/// Writes a string with minimal escapes, or verbatim if it has lone surrogates.
fn string(document: &Document, node: NodeId) -> String {
    match std::str::from_utf8(&document.content(node)) {
        Ok(content) => quoted(content),
        Err(_) => document.raw(node).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::{Limits, read};

    #[test]
    fn one_text_for_each_value() {
        let table = [
            (r#"{ "b": 1.0, "a": [ 1e2, -0 ] }"#, r#"{"a":[100,0],"b":1}"#),
            (r#""\u00e9\/\n\"\\""#, r#""é/\n\"\\""#),
            (r#""\ud800""#, r#""\ud800""#),
            (r#"{"\u0061b":null,"a":true}"#, r#"{"a":true,"ab":null}"#),
            ("1e5000", "1e5000"),
            ("9007199254740993.0", "9007199254740993"),
            (r#"[" 1 ",{}, [ ]]"#, r#"[" 1 ",{},[]]"#),
        ];
        for (written, expected) in table {
            let document = read(written.as_bytes().to_vec(), Limits::default()).unwrap();
            assert_eq!(exact(&document, document.root()), expected, "{written}");
            let again = read(expected.as_bytes().to_vec(), Limits::default()).unwrap();
            assert_eq!(exact(&again, again.root()), expected);
        }
    }
}
