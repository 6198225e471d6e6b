//! Compares the statements of a template's policies as sets, so that an edit can be read without the policy.
//!
//! Values are compared as written, and reported as displayed. A policy with a wholly masked value is left to its rows.

use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::plan::trace::values::attribute_values::values_of_side;
use crate::schema::{Action, AttributeValue, ContextValue, DiffRow, StatementChange};
use indexmap::{IndexMap, IndexSet};
use json_diff::json::Document;
use json_diff::path::{Path, PathSyntax};
use serde_json::Value;
use std::collections::BTreeSet;

const STATEMENT: &str = ".Statement";
const ACTION: &str = "Action";
const RESOURCE: &str = "Resource";

/// One string of a list, or any other value. Both fields are JSON.
#[derive(Clone)]
struct StatementItem {
    written: String,
    shown: String,
}

/// The items of a statement's values, by their path inside it. A string is a list of one.
#[derive(Clone, Default)]
struct ShownStatement(IndexMap<String, Vec<StatementItem>>);

impl ReviewedPlan {
    pub fn statement_changes(&self, id: ChangeId) -> Vec<StatementChange> {
        let Some(change) = self.change(id) else { return Vec::new() };
        if self.happens(id) != Action::Update {
            return Vec::new();
        }

        let rewritten = &self.analysis(id).security.rewritten_policies;
        let regrouped: Vec<String> = rewritten.iter().map(|policy| format!("{policy}{STATEMENT}")).collect();
        let has_sentences =
            (change.tool.template_form)(&change.r#type).is_some() && !change.has_elided_values();
        let mut changes = if has_sentences { self.edited_statements(id, &regrouped) } else { Vec::new() };
        changes.extend(regrouped.into_iter().map(|policy| StatementChange {
            policy,
            is_added: false,
            members: Vec::new(),
            is_regrouped: true,
        }));
        changes
    }

    fn edited_statements(&self, id: ChangeId, regrouped: &[String]) -> Vec<StatementChange> {
        let rows = self.rows(id);
        let mut policies: IndexSet<&str> = rows.iter().filter_map(edited_policy).collect();
        policies.extend(regrouped.iter().map(String::as_str));
        let Some(reviewed) = self.resource(id).filter(|_| !policies.is_empty()) else { return Vec::new() };

        let change = &self.changes()[id];
        let [old_values, new_values] = [false, true].map(|is_new| values_of_side(change, &reviewed, is_new));
        let compare = |policy| {
            let old = statements_of(policy, &old_values, &reviewed.documents.old)?;
            let new = statements_of(policy, &new_values, &reviewed.documents.new)?;
            let is_regrouped = regrouped.iter().any(|other| other == policy);
            Some(if is_regrouped {
                whole_statements(policy, &old, &new)
            } else {
                changes_of(policy, &old, &new)
            })
        };
        policies.into_iter().filter_map(compare).flatten().collect()
    }
}

/// The path of a policy's statements, if a row edits the inside of one.
fn edited_policy(row: &DiffRow) -> Option<&str> {
    let start = row.path.find(STATEMENT)?;
    let (policy, rest) = row.path.split_at(start + STATEMENT.len());
    let is_policy = row.path[..start].rsplit('.').next()?.contains("Policy");
    let is_edit = row.class.has_effect() && !row.really_changes.is_spurious();
    (is_policy && is_edit && split_index(rest).is_some()).then_some(policy)
}

/// Splits `[2].Action` or `.Action` into the statement's index and the path inside it.
fn split_index(path: &str) -> Option<(&str, &str)> {
    path.split_once('.').filter(|(index, _)| index.is_empty() || index.starts_with('['))
}

/// `None` if a value is hidden or redacted, or a statement is no object.
fn statements_of(
    policy: &str,
    values: &[AttributeValue],
    document: &Document,
) -> Option<Vec<ShownStatement>> {
    let mut statements: IndexMap<&str, ShownStatement> = IndexMap::new();
    for AttributeValue { path, value, .. } in values {
        let Some(rest) = path.strip_prefix(policy) else { continue };
        let (index, member) = split_index(rest)?;

        let written = split_list(document.raw(Path::parse(path, PathSyntax::Own).ok()?.find(document)?));
        let shown = split_list(value.text.as_ref().or(value.redacted_text.as_ref())?);
        if written.len() != shown.len() {
            return None;
        }
        let items = written.into_iter().zip(shown).map(|(written, shown)| StatementItem { written, shown });
        statements.entry(index).or_default().0.insert(member.to_owned(), items.collect());
    }
    (!statements.is_empty()).then(|| statements.into_values().collect())
}

fn split_list(json: &str) -> Vec<String> {
    match serde_json::from_str(json) {
        Ok(Value::Array(items)) if !items.is_empty() && items.iter().all(Value::is_string) => {
            items.iter().map(Value::to_string).collect()
        }
        _ => vec![json.to_owned()],
    }
}

/// Returns the statements that only the old side has, then those of the new side.
fn whole_statements(policy: &str, old: &[ShownStatement], new: &[ShownStatement]) -> Vec<StatementChange> {
    unmatched(old, new).iter().map(|each| each.whole.to_change(policy, each.is_added)).collect()
}

/// Returns the removed grants, then the added grants.
fn changes_of(policy: &str, old: &[ShownStatement], new: &[ShownStatement]) -> Vec<StatementChange> {
    let edited = unmatched(old, new);

    let mut shown: Vec<Option<&ShownStatement>> = vec![None; edited.len()];
    for group in related_groups(&edited) {
        let can_abridge = can_abridge(&group.iter().map(|index| &edited[*index]).collect::<Vec<_>>());
        for index in group {
            shown[index] = match &edited[index].own_part {
                OwnPart::Nothing if can_abridge => None,
                OwnPart::Exactly(part) if can_abridge => Some(part),
                _ => Some(edited[index].whole),
            };
        }
    }
    edited
        .iter()
        .zip(shown)
        .filter_map(|(each, shown)| Some(shown?.to_change(policy, each.is_added)))
        .collect()
}

fn unmatched<'s>(old: &'s [ShownStatement], new: &'s [ShownStatement]) -> Vec<EditedStatement<'s>> {
    let mut edited = Vec::new();
    for (own, others, is_added) in [(old, new, false), (new, old, true)] {
        let changed = own.iter().filter(|each| others.iter().all(|other| !each.is_equal_except(other, &[])));
        edited.extend(changed.map(|whole| EditedStatement {
            whole,
            is_added,
            own_part: whole.own_part(others),
        }));
    }
    edited
}

/// A statement that only one side has.
struct EditedStatement<'s> {
    whole: &'s ShownStatement,
    is_added: bool,
    own_part: OwnPart,
}

/// The grants of a statement that the other side lacks.
enum OwnPart {
    Nothing,
    Exactly(ShownStatement),
    /// They are not all the combinations of some actions and some resources, so no one sentence has just these.
    Scattered,
}

/// The indexes of old and new statements that share grants, directly or through others.
fn related_groups(edited: &[EditedStatement]) -> Vec<Vec<usize>> {
    let are_related =
        |a: &EditedStatement, b: &EditedStatement| a.is_added != b.is_added && a.whole.shares_grant(b.whole);

    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (index, statement) in edited.iter().enumerate() {
        let has_relative =
            |group: &mut Vec<usize>| group.iter().any(|member| are_related(statement, &edited[*member]));
        let merged = groups.extract_if(.., has_relative).flatten().chain([index]).collect();
        groups.push(merged);
    }
    groups
}

/// Whether related statements can be printed without the grants that both sides have. Either their actions or their resources must stay.
fn can_abridge(group: &[&EditedStatement]) -> bool {
    if group.iter().all(|each| matches!(each.own_part, OwnPart::Nothing)) {
        return true;
    }

    let stays = |path: &str| {
        let [old, new] = [false, true].map(|is_added| {
            let side = group.iter().filter(|each| each.is_added == is_added);
            side.flat_map(|each| each.whole.set(path)).collect::<BTreeSet<_>>()
        });
        old == new
    };
    let is_one_sided = group.len() == 1;
    let is_scattered = group.iter().any(|each| matches!(each.own_part, OwnPart::Scattered));
    !is_scattered && (is_one_sided || stays(ACTION) || stays(RESOURCE))
}

impl ShownStatement {
    fn set(&self, path: &str) -> BTreeSet<&str> {
        self.0.get(path).into_iter().flatten().map(|item| item.written.as_str()).collect()
    }

    fn is_equal_except(&self, other: &ShownStatement, ignored: &[&str]) -> bool {
        let mut paths = self.0.keys().chain(other.0.keys());
        paths.all(|path| {
            let is_in_both = self.0.contains_key(path) && other.0.contains_key(path);
            is_in_both && (ignored.contains(&path.as_str()) || self.set(path) == other.set(path))
        })
    }

    /// Whether a list has an item. A list that the statement lacks, as a trust policy does `Resource`, has only `None`.
    fn lists(&self, path: &str, wanted: Option<&str>) -> bool {
        wanted.is_none_or(|wanted| self.0.get(path).into_iter().flatten().any(|item| item.written == wanted))
    }

    fn items(&self, path: &str) -> Vec<Option<&str>> {
        if self.0.contains_key(path) { self.set(path).into_iter().map(Some).collect() } else { vec![None] }
    }

    fn shares_grant(&self, other: &ShownStatement) -> bool {
        let shares_item = |path| self.items(path).into_iter().any(|item| other.lists(path, item));
        self.is_equal_except(other, &[ACTION, RESOURCE]) && shares_item(ACTION) && shares_item(RESOURCE)
    }

    /// The statement without the resources and actions that `others` cover completely.
    fn own_part(&self, others: &[ShownStatement]) -> OwnPart {
        let alike: Vec<&ShownStatement> =
            others.iter().filter(|other| self.is_equal_except(other, &[ACTION, RESOURCE])).collect();

        let mut own_actions = BTreeSet::new();
        let mut own_resources = BTreeSet::new();
        let mut own_grants = 0;
        for action in self.items(ACTION) {
            let with_action: Vec<_> = alike.iter().filter(|other| other.lists(ACTION, action)).collect();
            for resource in self.items(RESOURCE) {
                if !with_action.iter().any(|other| other.lists(RESOURCE, resource)) {
                    own_actions.insert(action);
                    own_resources.insert(resource);
                    own_grants += 1;
                }
            }
        }
        if own_grants == 0 {
            return OwnPart::Nothing;
        }
        if own_grants < own_actions.len() * own_resources.len() {
            return OwnPart::Scattered;
        }

        let mut reduced = self.clone();
        for (path, own) in [(ACTION, own_actions), (RESOURCE, own_resources)] {
            if let Some(items) = reduced.0.get_mut(path) {
                items.retain(|item| own.contains(&Some(item.written.as_str())));
            }
        }
        OwnPart::Exactly(reduced)
    }

    fn to_change(&self, policy: &str, is_added: bool) -> StatementChange {
        let members = self.0.iter().map(|(path, items)| {
            let shown: Vec<&str> = items.iter().map(|item| item.shown.as_str()).collect();
            let text = if shown.len() == 1 { shown.concat() } else { format!("[{}]", shown.join(",")) };
            ContextValue { path: path.clone(), text }
        });
        StatementChange {
            policy: policy.to_owned(),
            is_added,
            members: members.collect(),
            is_regrouped: false,
        }
    }
}
