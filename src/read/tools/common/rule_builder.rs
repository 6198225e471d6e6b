//! Accumulates converted rules and serializes them as a rule set.

use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Document, NodeId, NodeKind};
use std::collections::BTreeMap;

/// A rule file and its output buffers.
pub struct RuleFileReader<'r> {
    pub document: &'r Document,
    pub is_generated: bool,
    pub rules: &'r mut RuleSetBuilder,
    pub problems: &'r mut Vec<Problem>,
}

impl RuleFileReader<'_> {
    pub fn report(&mut self, code: Code, message: String) {
        self.problems.push(Problem::new(code, message, None));
    }
}

/// Keywords by resource type and pattern, in insertion order.
#[derive(Debug, Default)]
pub struct RuleSetBuilder(BTreeMap<String, Vec<(String, Vec<String>)>>);

impl RuleSetBuilder {
    pub fn add(&mut self, r#type: &str, pattern: &str, word: String) {
        let rules = self.0.entry(r#type.to_owned()).or_default();
        let index = rules.iter().position(|(other, _)| other == pattern).unwrap_or_else(|| {
            rules.push((pattern.to_owned(), Vec::new()));
            rules.len() - 1
        });
        if !rules[index].1.contains(&word) {
            rules[index].1.push(word);
        }
    }

    /// Serializes to JSON, one pattern per line.
    pub fn written(&self) -> String {
        let words = |words: &[String]| {
            let quoted: Vec<String> = words.iter().map(|word| json::quoted(word)).collect();
            if let [word] = &quoted[..] { word.clone() } else { format!("[{}]", quoted.join(", ")) }
        };
        let rule = |(pattern, of_pattern): &(String, Vec<String>)| {
            format!("    {}: {}", json::quoted(pattern), words(of_pattern))
        };
        let of_type = |(name, rules): (&String, &Vec<(String, Vec<String>)>)| {
            let rules: Vec<String> = rules.iter().map(rule).collect();
            format!("  {}: {{\n{}\n  }}", json::quoted(name), rules.join(",\n"))
        };
        let types: Vec<String> = self.0.iter().map(of_type).collect();
        if types.is_empty() { "{}\n".to_owned() } else { format!("{{\n{}\n}}\n", types.join(",\n")) }
    }
}

/// Returns a member if it is an object.
pub fn map_member(document: &Document, parent: NodeId, name: &str) -> Option<NodeId> {
    let is_map = |node: &NodeId| document.kind(*node) == NodeKind::Map;
    Some(parent).filter(is_map).and_then(|parent| document.member(parent, name)).filter(is_map)
}
