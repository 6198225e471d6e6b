//! Compares the keys of two elements of a keyed list under the rules for those keys.
//!
//! ```text
//! rules  ports: keyed(port, protocol), ports[*].protocol: default("TCP")
//! old    {"port": 80, "protocol": "TCP"}
//! new    {"port": 80}
//! ```
//!
//! These are one element. A canonical key cannot show that if a keyword needs both sides, as `arn-id` and
//! `computed` do.

use super::differences::Differences;
use crate::rules::RuleState;
use json_diff::diff::{NodePair, PathId, PathPart, new_key, old_key};
use json_diff::json::{Document, Member, NodeId, NodeKind};
use json_diff::kinds::{Dialect, ValueType};
use json_diff::path_set::ReachedStep;
use json_diff::pulumi_value::type_of;

pub struct KeyRules<'n> {
    list: PathId,
    /// The names of the key fields.
    names: &'n [String],
    /// The rules for every element. A selector such as `a[n=1]` must not make its element equal to any other.
    element: RuleState,
}

impl<'n> KeyRules<'n> {
    /// `None` unless a key field has a normalizer or a scope.
    pub fn new(differences: &Differences, list: PathId, names: &'n [String]) -> Option<KeyRules<'n>> {
        let rules = differences.rules();
        let element = rules.below(differences.rule_state(list), &ReachedStep::Element(None, &|_, _| false));
        let has_rules = names.iter().any(|name| {
            let key = rules.below(&element, &ReachedStep::Key(name)).resolved;
            key.equality.is_some() || key.scope.is_some()
        });
        has_rules.then_some(KeyRules { list, names, element })
    }

    /// Whether each element has a key, and the rules leave no difference between the two keys.
    pub fn match_keys(&self, differences: &mut Differences, old: NodeId, new: NodeId) -> bool {
        let pair = differences.pair_at(self.list);
        let (Some(old_fields), Some(new_fields)) =
            (self.fields(&pair.old, old, pair.dialect), self.fields(&pair.new, new, pair.dialect))
        else {
            return false;
        };

        let classification = differences.dry_run(|inside| {
            let element = inside.paths.below(self.list, PathPart::Index(0), NodePair::both(old, new));
            inside.resolve_new_paths();
            inside.set_last_rule_state(self.element.clone());

            for (old, new) in old_fields.iter().zip(&new_fields) {
                let key = match (old, new) {
                    (_, Some(new)) => new_key(new.key),
                    (Some(old), None) => old_key(old.key),
                    (None, None) => continue,
                };
                let values = NodePair { old: old.map(|old| old.value), new: new.map(|new| new.value) };
                inside.compare_element(element, key, values);
            }
        });
        !classification.has_effect()
    }

    /// An element's member for each name. `None` unless it is a plain object with at least one of them.
    fn fields(&self, document: &Document, element: NodeId, dialect: Dialect) -> Option<Vec<Option<Member>>> {
        if type_of(document, element) != ValueType::Map {
            return None;
        }

        // The last of a repeated key counts, and Pulumi drops a null.
        let field = |name: &String| {
            let member = document.members(element).filter(|member| document.is(member.key, name)).last()?;
            (dialect == Dialect::Json || document.kind(member.value) != NodeKind::Null).then_some(member)
        };
        let fields: Vec<_> = self.names.iter().map(field).collect();
        fields.iter().any(Option::is_some).then_some(fields)
    }
}
