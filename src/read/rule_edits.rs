//! Edits a rule set as text, preserving order, formatting and unrecognized entries. Inserted rules are copied
//! verbatim from their source.

use super::parsing;
use crate::schema::Family;
use indexmap::IndexMap;
use json_diff::diagnostic::Span;
use json_diff::json::{Document, Limits, Member, NodeId, NodeKind};
use json_diff::path::{Path, PathSyntax};
use json_diff::sort::Order;
use resource_diff::rules::{CatalogueEntry, Cost, find_word, sections};
use serde::Serialize;
use std::collections::BTreeSet;

/// The rules for one resource type, in source order.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TypeRules"))]
pub struct WrittenType {
    /// The type, `*` or an address.
    pub r#type: String,
    /// Each path and its keywords. Paths use the same notation as findings.
    #[cfg_attr(test, ts(inline))]
    pub rules: Vec<WrittenRule>,
}

/// A rule whose keywords have not been validated.
#[derive(Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct WrittenRule {
    pub path: String,
    pub words: Vec<String>,
}

/// Parses a rule set, grouped by resource type. Returns `None` if the text is not an editable rule set.
pub fn written_rules(text: Vec<u8>) -> Option<Vec<WrittenType>> {
    let text = RuleSetText::read(text)?;
    let mut types: Vec<WrittenType> = Vec::new();
    for section in text.sections() {
        let name = text.document.text(section.key);
        let rules = text.document.members(section.value).map(|rule| {
            let words = text.word_nodes(rule).into_iter().map(|word| text.document.text(word));
            WrittenRule { path: text.path(rule), words: words.collect() }
        });
        match types.iter_mut().find(|known| known.r#type == name) {
            Some(known) => known.rules.extend(rules),
            None => types.push(WrittenType { r#type: name, rules: rules.collect() }),
        }
    }
    Some(types)
}

/// Sets the keywords for one path, given as the single-rule rule set `rule`. Replaces the existing keywords
/// in the given families, or all of them if no family is given. A rule with no keywords left is removed.
/// Returns `None` if the text is unchanged.
pub fn with_words(text: Vec<u8>, rule: Vec<u8>, families: &[Family]) -> Option<String> {
    edited(text, &[RuleSetText::read(rule)?], |_| true, |there, given| exchanged(there, given, families))
}

/// Appends the rules from other rule sets, optionally filtered by type. Returns `None` if the text is
/// unchanged.
///
/// # Errors
/// The index of the first of `others` from which a rule would be lost, because it is not written as one.
pub fn merged(
    text: Vec<u8>,
    others: Vec<Vec<u8>>,
    types: Option<&BTreeSet<String>>,
) -> Result<Option<String>, usize> {
    let is_wanted = |name: &str| types.is_none_or(|types| types.contains(name));

    let mut readable = Vec::new();
    for (index, other) in others.into_iter().enumerate() {
        match RuleSetText::read(other.clone()) {
            Some(other) if other.has_only_words(is_wanted) => readable.push(other),
            None if has_no_rules(other) => {}
            _ => return Err(index),
        }
    }
    Ok(edited(text, &readable, is_wanted, appended))
}

/// Whether a text has nothing to merge: only comments, an empty value, or types without rules.
fn has_no_rules(text: Vec<u8>) -> bool {
    // A text of only comments does not parse, so retry with `{}` appended.
    let completed = [&text[..], b"\n{}"].concat();
    let read = |text| parsing::read(text, Limits::default()).ok();
    let Some(document) = read(text).or_else(|| read(completed)) else { return false };

    let is_empty = |node| match document.kind(node) {
        NodeKind::Map | NodeKind::List => document.len(node) == 0,
        kind => kind == NodeKind::Null,
    };
    match document.kind(document.root()) {
        NodeKind::Map => sections(&document).all(|section| is_empty(section.value)),
        _ => is_empty(document.root()),
    }
}

/// Replaces the keywords of `families`, at the position of the first one.
fn exchanged<'t>(there: &[&'t str], given: &[&'t str], families: &[Family]) -> Vec<&'t str> {
    let stays = |word: &&&str| {
        !families.is_empty() && entry(word).is_none_or(|entry| !families.contains(&entry.word.family()))
    };
    let before = there.iter().take_while(stays);
    let after = there.iter().skip_while(stays).filter(stays);
    before.chain(given).chain(after).copied().collect()
}

/// Appends keywords without duplicates. If costs conflict, the first wins.
fn appended<'t>(existing: &[&'t str], given: &[&'t str]) -> Vec<&'t str> {
    let costs: Vec<Cost> = existing.iter().filter_map(|word| cost(word)).collect();
    let mut words = existing.to_vec();
    for word in given {
        let is_other_cost = cost(word).is_some_and(|cost| !costs.is_empty() && !costs.contains(&cost));
        if !is_other_cost && !words.contains(word) {
            words.push(word);
        }
    }
    words
}

/// Looks up the catalogue entry for a quoted keyword.
fn entry(quoted: &str) -> Option<&'static CatalogueEntry> {
    let name = quoted.trim_matches('"').split('(').next()?;
    find_word(name.trim())
}

fn cost(quoted: &str) -> Option<Cost> {
    entry(quoted)?.word.cost()
}

/// A rule being edited. Keywords and keys are raw source, with quotes.
struct RuleTextEdit<'t> {
    name: String,
    section: &'t str,
    path: &'t str,
    /// The source entries. A path can appear more than once, in different notations.
    members: Vec<Member>,
    before: Vec<&'t str>,
    words: Vec<&'t str>,
}

/// Unique rules in insertion order.
#[derive(Default)]
struct Edits<'t> {
    edits: Vec<RuleTextEdit<'t>>,
    /// By type and path.
    index_of: IndexMap<(String, String), usize>,
}

impl<'t> Edits<'t> {
    fn of(&mut self, text: &'t RuleSetText, section: Member, rule: Member) -> &mut RuleTextEdit<'t> {
        let name = text.document.text(section.key);
        let index = *self.index_of.entry((name.clone(), text.path(rule))).or_insert(self.edits.len());
        if index == self.edits.len() {
            let [section, path] = [section.key, rule.key].map(|key| text.document.raw(key));
            let (members, before, words) = (Vec::new(), Vec::new(), Vec::new());
            self.edits.push(RuleTextEdit { name, section, path, members, before, words });
        }
        &mut self.edits[index]
    }
}

/// Merges the wanted sections of `others` into the text. `join` combines a rule's existing and new keywords. Returns
/// `None` if the text cannot be edited or nothing changes.
fn edited(
    text: Vec<u8>,
    others: &[RuleSetText],
    is_wanted: impl Fn(&str) -> bool,
    join: impl for<'t> Fn(&[&'t str], &[&'t str]) -> Vec<&'t str>,
) -> Option<String> {
    let text = RuleSetText::read(text)?.editable()?;

    let mut edits = Edits::default();
    for (section, rule) in text.rules() {
        let edit = edits.of(&text, section, rule);
        edit.before = if edit.members.is_empty() {
            text.words(rule)
        } else {
            appended(&edit.before, &text.words(rule))
        };
        edit.words.clone_from(&edit.before);
        edit.members.push(rule);
    }

    for other in others {
        for (section, rule) in other.rules() {
            if is_wanted(&other.document.str(section.key)) {
                let edit = edits.of(other, section, rule);
                edit.words = join(&edit.words, &other.words(rule));
            }
        }
    }

    edits.edits.retain(|edit| edit.words != edit.before);
    (!edits.edits.is_empty()).then(|| text.with_edits(&edits.edits))
}

/// A span and its replacement text.
type Change = (Span, String);

/// The text of a rule set: an object of objects.
struct RuleSetText {
    document: Document,
}

impl RuleSetText {
    /// Blank input is an empty rule set.
    fn read(text: Vec<u8>) -> Option<RuleSetText> {
        let text = if text.trim_ascii().is_empty() { b"{}".to_vec() } else { text };
        let text = RuleSetText { document: parsing::read(text, Limits::default()).ok()? };
        let is_map = |node| text.document.kind(node) == NodeKind::Map;
        let is_rule_set =
            is_map(text.document.root()) && text.sections().all(|section| is_map(section.value));
        is_rule_set.then_some(text)
    }

    /// Only JSON is edited in place. Rules in another syntax are rewritten as indented JSON.
    fn editable(self) -> Option<RuleSetText> {
        if self.document.source().original().is_none() {
            return Some(self);
        }
        RuleSetText::read(self.indented(self.document.root(), 0).into())
    }

    /// Writes each type and each rule on its own line.
    fn indented(&self, node: NodeId, depth: usize) -> String {
        let document = &self.document;
        if depth == 2 || document.kind(node) != NodeKind::Map || document.len(node) == 0 {
            return document.raw(node).to_owned();
        }
        let margin = "  ".repeat(depth);
        let line = |Member { key, value }| {
            format!("{margin}  {}: {}", document.raw(key), self.indented(value, depth + 1))
        };
        let lines: Vec<String> = document.members(node).map(line).collect();
        format!("{{\n{}\n{margin}}}", lines.join(",\n"))
    }

    /// Each type's name and rules. Names may repeat.
    fn sections(&self) -> impl Iterator<Item = Member> {
        sections(&self.document)
    }

    /// All rules, each with its section.
    fn rules(&self) -> impl Iterator<Item = (Member, Member)> {
        self.sections()
            .flat_map(|section| self.document.members(section.value).map(move |rule| (section, rule)))
    }

    /// Whether each rule of the wanted types is a string or a list of strings. Null stands for no keyword.
    fn has_only_words(&self, is_wanted: impl Fn(&str) -> bool) -> bool {
        let mut wanted = self.rules().filter(|(section, _)| is_wanted(&self.document.str(section.key)));
        let is_word = |item| matches!(self.document.kind(item), NodeKind::String | NodeKind::Null);
        wanted.all(|(_, rule)| self.items(rule).into_iter().all(is_word))
    }

    /// The elements of a rule's list, or else its only value.
    fn items(&self, rule: Member) -> Vec<NodeId> {
        match self.document.kind(rule.value) {
            NodeKind::List => self.document.elements(rule.value).collect(),
            _ => vec![rule.value],
        }
    }

    /// A rule's string-valued keywords.
    fn word_nodes(&self, rule: Member) -> Vec<NodeId> {
        self.items(rule).into_iter().filter(|word| self.document.kind(*word) == NodeKind::String).collect()
    }

    /// A rule's keywords as raw source.
    fn words(&self, rule: Member) -> Vec<&str> {
        self.word_nodes(rule).into_iter().map(|word| self.document.raw(word)).collect()
    }

    /// A rule's path in canonical notation. An invalid path is unchanged.
    fn path(&self, rule: Member) -> String {
        let key = self.document.text(rule.key);
        Path::parse(&key, PathSyntax::Own).map_or(key, |path| path.to_string())
    }

    /// Returns the text with rules removed, rewritten or added. An edit's `members` are the rule's existing entries.
    fn with_edits(&self, edits: &[RuleTextEdit]) -> String {
        let mut changes: Vec<Change> = Vec::new();
        let mut removed_keys: Vec<NodeId> = Vec::new();
        // New rules, grouped by section. Each group has the first edit of its section.
        let mut added: Vec<(&RuleTextEdit, Vec<String>)> = Vec::new();
        for edit in edits {
            match edit.members.split_first() {
                Some(_) if edit.words.is_empty() => {
                    removed_keys.extend(edit.members.iter().map(|member| member.key));
                }
                Some((first, others)) => {
                    changes.push((self.document.span(first.value), written(&edit.words)));
                    removed_keys.extend(others.iter().map(|member| member.key));
                }
                None => {
                    let rule = format!("{}: {}", edit.path, written(&edit.words));
                    match added.iter_mut().rev().find(|(first, _)| first.name == edit.name) {
                        Some((_, rules)) => rules.push(rule),
                        None => added.push((edit, vec![rule])),
                    }
                }
            }
        }

        if !removed_keys.is_empty() {
            for section in self.sections() {
                changes.extend(self.removals(section.value, &removed_keys));
            }
        }
        changes.extend(self.additions(&added));
        self.changed(changes)
    }

    /// The edits that remove members and their commas from an object.
    fn removals(&self, object: NodeId, removed_keys: &[NodeId]) -> Vec<Change> {
        let members: Vec<Member> = self.document.members(object).collect();
        let last_kept = members.iter().rposition(|member| !removed_keys.contains(&member.key));

        let mut removals = Vec::new();
        let mut end_before = self.document.span(object).start + 1;
        for (index, member) in members.iter().enumerate() {
            let Span { start, end } = self.span(*member);
            if removed_keys.contains(&member.key) {
                let precedes_kept = last_kept.is_some_and(|last| index < last);
                let span = match members.get(index + 1) {
                    Some(next) if precedes_kept => Span { start, end: self.span(*next).start },
                    _ => Span { start: end_before, end },
                };
                removals.push((span, String::new()));
            }
            end_before = end;
        }
        removals
    }

    /// Inserts new rules into their type's section, creating it if needed.
    fn additions(&self, added: &[(&RuleTextEdit, Vec<String>)]) -> Vec<Change> {
        let root = self.document.root();
        let indent = self.indent_in(root);
        let (inner, between, outer) = if indent.contains('\n') {
            (format!("{indent}  "), ",", indent.as_str())
        } else {
            (String::new(), ", ", "")
        };
        let mut changes = Vec::new();
        let mut sections = Vec::new();
        for (RuleTextEdit { name, section, .. }, rules) in added {
            if let Some(there) = self.sections().find(|there| self.document.is(there.key, name)) {
                changes.push(self.addition(there.value, rules));
            } else {
                let rules: Vec<String> = rules.iter().map(|rule| format!("{inner}{rule}")).collect();
                sections.push(format!("{section}: {{{}{outer}}}", rules.join(between)));
            }
        }
        if !sections.is_empty() {
            changes.push(self.addition(root, &sections));
        }
        changes
    }

    /// Appends members to an object, matching its formatting.
    fn addition(&self, object: NodeId, members: &[String]) -> Change {
        let indent = self.indent_in(object);
        if let Some(last) = self.document.members(object).last() {
            let end = self.span(last).end;
            let between = if indent.is_empty() { " " } else { &indent };
            let added = members.iter().flat_map(|member| [",", between, member]).collect();
            return (Span { start: end, end }, added);
        }
        let members: Vec<String> = members.iter().map(|member| format!("{indent}{member}")).collect();
        let outer = indent.strip_suffix("  ").unwrap_or_default();
        (self.document.span(object), format!("{{{}{outer}}}", members.join(",")))
    }

    /// The whitespace before an object's last member. If it is empty, a new line indented two more spaces.
    fn indent_in(&self, object: NodeId) -> String {
        let is_blank = |character: char| character.is_ascii_whitespace();
        let before = |end| self.document.source().slice(Span { start: 0, end });
        if let Some(last) = self.document.members(object).last() {
            let before = before(self.span(last).start);
            return before.strip_prefix(before.trim_end_matches(is_blank)).unwrap_or_default().to_owned();
        }
        let line = before(self.document.span(object).start).rsplit('\n').next().unwrap_or_default();
        let indent = line.strip_suffix(line.trim_start_matches(is_blank)).unwrap_or_default();
        format!("\n{indent}  ")
    }

    /// A member's span, from its key to the end of its value.
    fn span(&self, member: Member) -> Span {
        Span { start: self.document.span(member.key).start, end: self.document.span(member.value).end }
    }

    fn changed(&self, mut changes: Vec<Change>) -> String {
        changes.order_by_key(|(span, _)| span.start);
        let source = self.document.source();
        let mut text = String::new();
        let mut from = 0;
        for (Span { start, end }, by) in changes {
            text.push_str(source.slice(Span { start: from, end: start }));
            text.push_str(&by);
            from = end;
        }
        text.push_str(source.slice(Span { start: from, end: source.text().len() as u32 }));
        text
    }
}

/// Formats a rule's value.
fn written(words: &[&str]) -> String {
    if let [word] = words { (*word).to_owned() } else { format!("[{}]", words.join(", ")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TOPIC: &str = "{
  'topic': {
    'name':       ['immutable', 'unique'],
    'partitions': ['integer', 'increase-only']
  },
  '*': {'tags.*': 'string'}
}";

    /// Converts single-quoted test JSON.
    fn json(text: &str) -> Vec<u8> {
        text.replace('\'', "\"").into_bytes()
    }

    /// The text after an edit.
    fn result(text: &str, changed: Option<String>) -> String {
        changed.map_or_else(|| text.to_owned(), |changed| changed.replace('"', "'"))
    }

    fn with(text: &str, rule: &str, families: &[Family]) -> String {
        result(text, with_words(json(text), json(rule), families))
    }

    fn words(text: &str, of_type: &str, path: &str) -> Vec<String> {
        let types = written_rules(json(text)).unwrap();
        let rules = types.into_iter().filter(|known| known.r#type == of_type).flat_map(|known| known.rules);
        rules.filter(|rule| rule.path == path).flat_map(|rule| rule.words).collect()
    }

    #[test]
    fn words_are_written_where_their_rule_stands() {
        let table = [
            ("{'t': {'a': 'x'}}", "{'t': {'a': 'y'}}", "{'t': {'a': 'y'}}"),
            ("{'t': {'a': 'x'}}", "{'t': {'a': ['y', 'z']}}", "{'t': {'a': ['y', 'z']}}"),
            ("{'t': {'a': [], 'b': 'x'}}", "{'t': {'a': 'y'}}", "{'t': {'a': 'y', 'b': 'x'}}"),
            ("{'t': {'a': 1}}", "{'t': {'a': 'y'}}", "{'t': {'a': 'y'}}"),
            ("{'t': {'2': 'x', '1': 'y'}}", "{'t': {'1': 'z'}}", "{'t': {'2': 'x', '1': 'z'}}"),
            ("{'t': {'a[\\'b\\'].c': 'x'}}", "{'t': {'a.b.c': 'y'}}", "{'t': {'a[\\'b\\'].c': 'y'}}"),
            // A duplicate path
            (
                "{'t': {'a.b': 'x', 'a[\\'b\\']': 'y', 'c': 'z'}}",
                "{'t': {'a.b': 'w'}}",
                "{'t': {'a.b': 'w', 'c': 'z'}}",
            ),
            (
                "{'t': {'a': 'x'}, 't': {'a': 'y', 'b': 'z'}}",
                "{'t': {'a': 'w'}}",
                "{'t': {'a': 'w'}, 't': {'b': 'z'}}",
            ),
            ("{'t': {'a': 'x', 'a': 'y'}}", "{'t': {'a': 'x'}}", "{'t': {'a': 'x'}}"),
            // Another type
            ("{'*': {'a': 'x'}}", "{'t': {'a': 'y'}}", "{'*': {'a': 'x'}, 't': {'a': 'y'}}"),
            // Invalid rule set and JSON
            ("{'t': 1}", "{'t': {'a': 'y'}}", "{'t': 1}"),
            ("{'t': {'a': 'x',,}}", "{'t': {'a': 'y'}}", "{'t': {'a': 'x',,}}"),
        ];
        for (text, rule, expected) in table {
            assert_eq!(with(text, rule, &[]), expected, "{text} with {rule}");
        }
    }

    #[test]
    fn a_rule_without_words_goes() {
        let table = [
            ("{'t': {'a': 'x', 'b': 'y'}}", "a", "{'t': {'b': 'y'}}"),
            ("{'t': {'a': 'x', 'b': 'y'}}", "b", "{'t': {'a': 'x'}}"),
            ("{'t': { 'a': 'x' }}", "a", "{'t': { }}"),
            ("{'t': {'a': 'x'}}", "b", "{'t': {'a': 'x'}}"),
            ("{'t': {'a': 'x', 'b': 'y', 'b': 'z'}}", "a", "{'t': {'b': 'y', 'b': 'z'}}"),
            // In both notations
            ("{'t': {'a.b': 'x', 'a[\\'b\\']': 'y', 'c': 'z'}}", "a.b", "{'t': {'c': 'z'}}"),
            (
                "{'t': {'c': 'z', 'a.b': 'x', 'd': 'z', 'a[\\'b\\']': 'y'}}",
                "a.b",
                "{'t': {'c': 'z', 'd': 'z'}}",
            ),
            ("{'t': {'c': 'z', 'a.b': 'x', 'a[\\'b\\']': 'y'}}", "a.b", "{'t': {'c': 'z'}}"),
        ];
        for (text, path, expected) in table {
            assert_eq!(
                with(text, &format!("{{'t': {{'{path}': []}}}}"), &[]),
                expected,
                "{text} without {path}"
            );
        }
    }

    #[test]
    fn new_rules_are_laid_out_as_their_neighbours() {
        let table = [
            ("{'t': {'a': 'x'}}", "{'t': {'b': 'y'}}", "{'t': {'a': 'x', 'b': 'y'}}"),
            ("{'t': {\n  'a': 'x'\n}}", "{'t': {'b': 'y'}}", "{'t': {\n  'a': 'x',\n  'b': 'y'\n}}"),
            ("{\n  't': {}\n}", "{'t': {'b': 'y'}}", "{\n  't': {\n    'b': 'y'\n  }\n}"),
            ("{\n  't': {}\n}", "{'u': {'b': 'y'}}", "{\n  't': {},\n  'u': {\n    'b': 'y'\n  }\n}"),
            ("{}", "{'*': {'b': 'y'}}", "{\n  '*': {\n    'b': 'y'\n  }\n}"),
            (" ", "{'*': {'b': 'y'}}", "{\n  '*': {\n    'b': 'y'\n  }\n}"),
        ];
        for (text, rule, expected) in table {
            assert_eq!(with(text, rule, &[]), expected, "{text} with {rule}");
        }
    }

    #[test]
    fn a_key_is_a_key_like_any_other() {
        for key in ["__proto__", "constructor", "0", "a[", "['']", "['a.b']", "['a[0]']", "['\u{202e}']"] {
            let (path, escaped) = (key.replace('\'', "\""), key.replace('\'', "\\'"));
            let written = with(TOPIC, &format!("{{'topic': {{'{escaped}': 'immutable'}}}}"), &[]);
            assert_eq!(words(&written, "topic", &path), ["immutable"], "{key}");
            assert_eq!(words(&written, "topic", "name"), ["immutable", "unique"], "{key}");
            assert_eq!(with(&written, &format!("{{'topic': {{'{escaped}': []}}}}"), &[]), TOPIC, "{key}");
            let typed = with(TOPIC, &format!("{{'{escaped}': {{'a': 'integer'}}}}"), &[]);
            assert_eq!(words(&typed, &path, "a"), ["integer"], "{key}");
        }
    }

    #[test]
    fn words_of_some_families_are_exchanged_where_the_first_stood() {
        use Family::{Cost, Equality, Flag};
        let table: [(&str, &[Family], &str, &str); 6] = [
            ("['integer', 'immutable', 'unique']", &[Cost], "'mutable'", "['integer', 'mutable', 'unique']"),
            ("['integer', 'immutable']", &[Equality], "[]", "'immutable'"),
            ("'unique'", &[Cost], "'immutable'", "['unique', 'immutable']"),
            ("['set', 'unique', 'trim', 'stable']", &[Equality], "'nfc'", "['nfc', 'unique', 'stable']"),
            ("['unknown', 'immutable(\\'why\\')']", &[Cost, Flag], "[]", "'unknown'"),
            ("['unknown', 'immutable']", &[], "'set'", "'set'"),
        ];
        let rule = |words: &str| format!("{{'t': {{'a': {words}}}}}");
        for (there, families, given, expected) in table {
            assert_eq!(with(&rule(there), &rule(given), families), rule(expected));
        }
    }

    #[test]
    fn rule_sets_are_merged_behind_what_is_there() {
        let table: [(&str, &[&str], &str); 14] = [
            (
                "{\n  'u': {}\n}",
                &["{'t': {'a': 'x', 'b': ['y', 'z']}}"],
                "{\n  'u': {},\n  't': {\n    'a': 'x',\n    'b': ['y', 'z']\n  }\n}",
            ),
            ("{'t': {'a': 'x'}}", &["{'t': {'b': 'y', 'c': 'z'}}"], "{'t': {'a': 'x', 'b': 'y', 'c': 'z'}}"),
            (
                "{'t': {}, 'u': {'a': 'x'}}",
                &["{'v': {'a': 'x'}, 'u': {'b': 'x'}, 'w': {'a': 'x'}}"],
                "{'t': {}, 'u': {'a': 'x', 'b': 'x'}, 'v': {'a': 'x'}, 'w': {'a': 'x'}}",
            ),
            ("{'t': {'a': 'x'}}", &["{'t': {'a': ['x', 'y']}}"], "{'t': {'a': ['x', 'y']}}"),
            ("{'t': {'a': 'x', 'a': 'y'}}", &["{'t': {'a': 'z'}}"], "{'t': {'a': ['x', 'y', 'z']}}"),
            ("{'t': {'a': ['x' , 'y']}}", &["{'t': {'a': 'y'}}"], "{'t': {'a': ['x' , 'y']}}"),
            ("{'t': {'a.b': 'x'}}", &["{'t': {'a[\\'b\\']': 'y'}}"], "{'t': {'a.b': ['x', 'y']}}"),
            (
                "{'t': {'a': 'x'}}",
                &["{'t': {'b': 'y'}}", "{'t': {'b': 'z'}, 't': {'c': 'z'}}"],
                "{'t': {'a': 'x', 'b': ['y', 'z'], 'c': 'z'}}",
            ),
            // If costs conflict, the first wins.
            (
                "{'t': {'a': ['immutable', 'trim']}}",
                &["{'t': {'a': ['mutable', 'stable'], 'b': 'mutable'}}", "{'t': {'b': 'immutable'}}"],
                "{'t': {'a': ['immutable', 'trim', 'stable'], 'b': 'mutable'}}",
            ),
            (
                "{'t': {'a': 'immutable'}}",
                &["{'t': {'a': 'immutable(generated)'}}"],
                "{'t': {'a': ['immutable', 'immutable(generated)']}}",
            ),
            ("{'t': {'a': 'x'}}", &["{'t': {'b': []}}", "{}", ""], "{'t': {'a': 'x'}}"),
            ("{'t': 1}", &["{'t': {'a': 'x'}}"], "{'t': 1}"),
            ("{'$schema': 's'}", &["{'$schema': 'r', 't': {'a': 'x'}}"], "{'$schema': 's', 't': {'a': 'x'}}"),
            ("{'t': {'a': 'x'}}", &[], "{'t': {'a': 'x'}}"),
        ];
        for (text, others, expected) in table {
            let merged = merged(json(text), others.iter().map(|other| json(other)).collect(), None).unwrap();
            assert_eq!(result(text, merged), expected, "{text} with {others:?}");
        }
    }

    #[test]
    fn rules_of_other_types_stay_away() {
        let types = BTreeSet::from_iter(["t".to_owned(), "*".to_owned()]);
        let other = json("{'t': {'a': 'x'}, 'u': {'a': 'x'}, '*': {'b': 'x'}}");
        let text = "{'v': {}}";
        let merged = merged(json(text), vec![other], Some(&types)).unwrap();
        assert_eq!(result(text, merged), "{'v': {}, 't': {'a': 'x'}, '*': {'b': 'x'}}");
    }

    #[test]
    fn a_text_says_its_rules() {
        let text = "{'t': {'a[\\'b\\']': ['x', 1, 'y']}, 'u': {}, 't': {'a[': 'z'}}";
        let types = written_rules(json(text)).unwrap();
        let names: Vec<&str> = types.iter().map(|known| known.r#type.as_str()).collect();
        assert_eq!(names, ["t", "u"]);
        assert_eq!(words(text, "t", "a.b"), ["x", "y"]);
        assert_eq!(words(text, "t", "a["), ["z"]);
        let table = [
            ("", true),
            ("\u{feff}{}", true),
            ("[]", false),
            ("{'a': 'immutable'}", false),
            ("{'a': {}", false),
            ("{'a': {}} x", false),
        ];
        for (text, is_rule_set) in table {
            assert_eq!(written_rules(json(text)).is_some(), is_rule_set, "{text}");
        }
    }
}
