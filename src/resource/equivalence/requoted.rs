//! Finds the values that gain or lose their quotes in two YAML strings, if parsers disagree about the bare form.
//!
//! ```text
//! old              new                requoted   typed old
//! buffering: off   buffering: "off"   off        {"buffering": false}
//! mode: 0644       mode: "0644"       0644       {"mode": 420}
//! port: 22:22      port: "22:22"      22:22      {"port": "22:22"}, since only some parsers have base 60
//! name: web        name: "web"        none: both are strings to any parser
//! on: push         "on": push         none: it is a key
//! ```
//!
//! The `yaml` keyword follows YAML 1.2, and so equates `off` and `"off"`. Helm and Kubernetes read YAML 1.1.

use json_diff::json::{self, Document, NodeId, quoted};
use resource_diff::normalize::one_layout;
use resource_diff::syntax::cursor::Cursor;
use resource_diff::syntax::embedded::read_container;
use resource_diff::syntax::yaml::{is_ambiguous, kubernetes_json, to_lossless_json, to_spelled_json};
use std::collections::BTreeMap;

/// The evidence on a requoted value. It names none, because it may be redacted.
pub const QUOTES_MATTER: &str = "Without quotes, YAML 1.1 reads a Boolean or a number instead of the string.";

/// Two YAML documents in which at least one ambiguous value gains or loses its quotes.
pub struct Requoted {
    sides: [RequotedSide; 2],
}

struct RequotedSide {
    document: Document,
    /// The bare values that the other side quotes, with their text.
    bare: Vec<(NodeId, String)>,
}

/// The occurrences of each ambiguous word under the same keys, in document order. List indexes are left out, so
/// that an element may move.
type ScalarOccurrences = BTreeMap<(Vec<String>, String), Vec<ScalarOccurrence>>;

struct ScalarOccurrence {
    node: NodeId,
    is_bare: bool,
}

impl Requoted {
    /// `None` if no value is requoted, or a text is not one YAML document.
    pub fn find(old: &str, new: &str) -> Option<Requoted> {
        if !may_quote_ambiguous(old) && !may_quote_ambiguous(new) {
            return None;
        }

        // JSON has no bare words.
        if [old, new].iter().all(|text| read_container((*text).to_owned()).is_some()) {
            return None;
        }

        let (old, in_old) = read(old)?;
        let (new, in_new) = read(new)?;
        let mut sides = [old, new].map(|document| RequotedSide { document, bare: Vec::new() });
        for (place @ (_, word), before) in &in_old {
            let after = in_new.get(place).map_or(&[][..], Vec::as_slice);
            for (before, after) in before.iter().zip(after) {
                match (before.is_bare, after.is_bare) {
                    (true, false) => sides[0].bare.push((before.node, word.clone())),
                    (false, true) => sides[1].bare.push((after.node, word.clone())),
                    _ => {}
                }
            }
        }

        let requoted = Requoted { sides };
        let is_found = requoted.words().next().is_some();
        is_found.then_some(requoted)
    }

    /// Whether the documents are the same apart from those quotes and their formatting.
    pub fn is_only_change(&self) -> bool {
        self.documents_with(&|word| Some(quoted(word)))
            .is_some_and(|[old, new]| one_layout(&old, old.root()) == one_layout(&new, new.root()))
    }

    /// Both documents, with the requoted bare values as Helm and Kubernetes read them.
    pub fn typed_documents(&self) -> Option<[Document; 2]> {
        self.documents_with(&typed_json)
    }

    /// Whether Helm and Kubernetes read a requoted bare value as a Boolean or a number.
    pub fn changes_type(&self) -> bool {
        self.words().any(|word| typed_json(word).is_some())
    }

    /// Whether two JSON values are the quoted and the typed form of a requoted value.
    pub fn has_forms(&self, string: &str, typed: &str) -> bool {
        let Some(word) = string.strip_circumfix('"', '"') else { return false };
        typed_json(word).as_deref() == Some(typed) && self.words().any(|requoted| requoted == word)
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        self.sides.iter().flat_map(|side| &side.bare).map(|(_, word)| word.as_str())
    }

    fn documents_with(&self, json_of: &dyn Fn(&str) -> Option<String>) -> Option<[Document; 2]> {
        let [old, new] = self.sides.each_ref().map(|RequotedSide { document, bare }| {
            let edits = bare.iter().filter_map(|(node, word)| Some((document.span(*node), json_of(word)?)));
            read_container(json::edited(document, document.root(), edits.collect()))
        });
        Some([old?, new?])
    }
}

/// A cheap test, which spares most strings a second parse.
fn may_quote_ambiguous(yaml: &str) -> bool {
    yaml.contains("!!str") || yaml.split(['"', '\'']).any(is_ambiguous)
}

/// `None` if Helm and Kubernetes read the bare word as a string, or JSON cannot express it.
fn typed_json(word: &str) -> Option<String> {
    kubernetes_json(word).filter(|json| !json.starts_with('"'))
}

/// Parses a text, and finds its ambiguous values.
fn read(yaml: &str) -> Option<(Document, ScalarOccurrences)> {
    let document = read_container(to_lossless_json(yaml).ok()?)?;
    let spelled = read_container(to_spelled_json(yaml).ok()?)?;

    // Both conversions write the same tree, so their children correspond by position.
    let mut found = ScalarOccurrences::new();
    let mut pending = vec![(Vec::new(), Cursor::root(&document), Cursor::root(&spelled))];
    while let Some((keys, value, spelling)) = pending.pop() {
        for (element, spelling) in value.elements().zip(spelling.elements()).rev() {
            pending.push((keys.clone(), element, spelling));
        }
        for ((key, member), (_, spelling)) in value.members().zip(spelling.members()).rev() {
            pending.push(([&keys[..], &[key]].concat(), member, spelling));
        }

        // A spelling ends in a space for quotes, and then in a tab for a tag.
        let Some(text) = spelling.str() else { continue };
        let word = text.trim_suffix('\t').trim_suffix(' ');
        if is_ambiguous(word) {
            let occurrence = ScalarOccurrence { node: value.location().1, is_bare: word == text };
            found.entry((keys, word.to_owned())).or_default().push(occurrence);
        }
    }
    Some((document, found))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_values_that_gain_or_lose_quotes() {
        let table: [(&str, &str, &[&str]); 13] = [
            ("a: off", "a: \"off\"", &["off"]),
            ("a: 'NO'", "a: NO", &["NO"]),
            ("a: y", "a: !!str y", &["y"]),
            ("a: [-1_000, 0644, 22:22]", "a: ['-1_000', '0644', '22:22']", &["-1_000", "0644", "22:22"]),
            ("a: off\nb: 1", "{\"b\": 2, \"a\": \"off\"}", &["off"]),
            ("a: [x, off]", "a: ['off', x]", &["off"]),
            ("- v: on\n- v: 'on'", "- v: 'on'\n- v: on", &["on", "on"]),
            ("a: off\nb: 'off'", "b: \"off\"\na: off", &[]),
            ("a: off", "a: 'on'", &[]),
            ("a: off", "a: 'off '", &[]),
            ("on: push", "'on': push", &[]),
            ("a: web", "a: 'web' # 'off'", &[]),
            ("a: turn off", "a: turn 'off'", &[]),
        ];
        for (old, new, expected) in table {
            let found = Requoted::find(old, new);
            let words: Vec<&str> = found.iter().flat_map(Requoted::words).collect();
            assert_eq!(words, expected, "{old} {new}");
        }
    }

    #[test]
    fn types_only_the_requoted_values() {
        let found = Requoted::find("a: off\nb: off\nc: '0644'", "a: 'off'\nb: on\nc: 0644").unwrap();
        let typed = found.typed_documents().unwrap().map(|each| each.raw(each.root()).to_owned());

        assert_eq!(typed, [r#"{"a":false,"b":"off","c":"0644"}"#, r#"{"a":"off","b":"on","c":420}"#]);
        assert!(!found.is_only_change());
        assert!(Requoted::find("a: 0644\nb: 1", "b: 1\na: '0644'").unwrap().is_only_change());
    }
}
