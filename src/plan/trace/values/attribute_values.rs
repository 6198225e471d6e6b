//! Lists the attributes of a resource that is created or destroyed, which has no differences to show them.

use super::computed::{is_computed_block, is_derived};
use super::ip_addresses::has_ip_address;
use crate::model::markers::remove_markers;
use crate::model::{ATTRIBUTES, ChangeValues, ResourceChange, Section};
use crate::plan::trace::ReviewedPlan;
use crate::plan::trace::id::ChangeId;
use crate::providers::facts::Trait;
use crate::resource::{ReviewedResource, with_unknown_members};
use crate::schema::{Action, AttributeOrigin, AttributeValue, MaskReason, ValueType};
use crate::secrets::{NameKind, shown_value};
use indexmap::IndexMap;
use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::engine_keys::is_engine_key_in_state;
use resource_diff::normalize::is_empty;
use resource_diff::syntax::cursor::Cursor;

/// A value at this depth is listed whole, which bounds the length of paths.
pub const MAX_DEPTH: usize = 16;

impl ReviewedPlan {
    /// The attributes that are not null, in input order. Lists of scalars are one value. These are for
    /// display: a check needs `values_as`, which has the candidates of every lookup.
    pub fn attribute_values(&self, id: ChangeId) -> Vec<AttributeValue> {
        if !self.has(id) {
            return Vec::new();
        }

        let (change, action) = (&self.changes()[id], self.happens(id));
        if change.section == Section::Planned
            && matches!(action, Action::Create | Action::Delete)
            && let Some(short) = self.review_short_form(id)
        {
            return values_of_side(change, &short, action == Action::Create);
        }
        self.values_as(id, action)
    }

    /// The comparison of a change's short form, if it has one.
    pub(in crate::plan::trace) fn review_short_form(&self, id: ChangeId) -> Option<ReviewedResource> {
        let change = &self.changes()[id];
        let sides = change.cloudformation.short_form.as_ref()?.sides.clone();
        let short = ResourceChange { values: ChangeValues::Pair(sides), ..change.clone() };
        self.inputs.review_change(&short, &self.resources[id].effects).ok()
    }

    /// The attributes that a resource would list if this were its action.
    pub(in crate::plan::trace) fn values_as(&self, id: ChangeId, action: Action) -> Vec<AttributeValue> {
        let change = &self.changes()[id];
        // List a deferred policy document as if it were created: its known statements are all that a plan
        // shows of the new policy.
        let is_created =
            action == Action::Create || (action == Action::Read && change.r#type.contains("policy"));
        if change.section != Section::Planned || !(is_created || action == Action::Delete) {
            return Vec::new();
        }

        let Some(reviewed) = self.resource(id) else { return Vec::new() };
        values_of_side(change, &reviewed, is_created)
    }
}

/// The attributes of the new document, or else those of the old one.
pub fn values_of_side(
    change: &ResourceChange,
    reviewed: &ReviewedResource,
    is_new: bool,
) -> Vec<AttributeValue> {
    let document = if is_new { &reviewed.documents.new } else { &reviewed.documents.old };
    let mut lister = ValueLister { change, reviewed, document, is_created: is_new, values: Vec::new() };
    if !is_empty(document, document.root()) {
        lister.visit(document.root(), &mut Path::default(), NameKind::Plain);
    }
    lister.values
}

struct ValueLister<'r> {
    change: &'r ResourceChange,
    reviewed: &'r ReviewedResource,
    document: &'r Document,
    is_created: bool,
    values: Vec<AttributeValue>,
}

impl ValueLister<'_> {
    /// `kind` is that of the value's name.
    fn visit(&mut self, node: NodeId, path: &mut Path, kind: NameKind) {
        if self.document.kind(node) == NodeKind::Null {
            return;
        }
        let children = self.children(node, path);
        if children.is_empty() {
            return self.push(node, path, kind);
        }

        let start = self.values.len();
        for (step, child) in children {
            let kind = match &step {
                Step::Key(key) => kind.member_in(self.document, node, key),
                _ => kind.element(self.document, child),
            };
            path.0.push(step);
            self.visit(child, path, kind);
            path.0.pop();
        }

        // A new block without arguments, such as a firewall's `allow {}`, is a setting too. To show it, mark
        // its first value as set, or list the block itself if it has none.
        let inside = &mut self.values[start..];
        if self.is_created
            && is_element(path)
            && inside.iter().all(|each| each.origin != AttributeOrigin::Set)
            && !is_computed_block(self.change, self.reviewed, path)
        {
            match inside.first_mut() {
                Some(first) => first.origin = AttributeOrigin::Set,
                None => self.push(node, path, kind),
            }
        }
    }

    /// The parts of a value that are listed separately. None if it is listed whole.
    fn children(&self, node: NodeId, path: &Path) -> Vec<(Step, NodeId)> {
        let (document, masking) = (self.document, &self.reviewed.explained.masking);
        let is_map = |node| pulumi_value::type_of(document, node) == ValueType::Map;
        // If a list has a sensitive element, list the elements separately, so that only that one is masked.
        let marks_element =
            |mark: &Path| path.contains(mark) && matches!(mark.0[path.0.len()..], [Step::Index(_)]);
        let is_list = document.kind(node) == NodeKind::List
            && (document.elements(node).any(is_map) || masking.marks().any(marks_element));
        if !(is_list || is_map(node))
            || path.0.len() >= MAX_DEPTH
            || self.copies_secret(path)
            || masking.redacts_structure(
                self.reviewed.decision().sites.differences.rules(),
                document,
                node,
                path,
            )
        {
            return Vec::new();
        }
        if is_list {
            return (0..).map(Step::Index).zip(document.elements(node)).collect();
        }
        // The last duplicate key wins.
        let members: IndexMap<Step, NodeId> = document
            .members(node)
            .map(|member| (Step::Key(document.text(member.key)), member.value))
            .collect();
        members.into_iter().collect()
    }

    fn push(&mut self, node: NodeId, path: &Path, kind: NameKind) {
        let is_engine_key = |step: &Step| matches!(step, Step::Key(key) if is_engine_key_in_state(key));
        if !self.change.tool.plans_state && path.0.iter().any(is_engine_key) {
            return;
        }

        let masking = &self.reviewed.explained.masking;
        let rules = self.reviewed.decision().sites.differences.rules();
        let mut value = if self.copies_secret(path) {
            shown_value(self.document, node, false, Some(MaskReason::Declared))
        } else {
            with_unknown_members(
                masking.shown_at(rules, (self.document, node), path, kind),
                Cursor::at(self.document, node),
            )
        };
        remove_markers(self.change, &mut value);

        let origin = match value.r#type {
            ValueType::Unknown if self.is_unreadable_policy(path) || self.is_argument_of_grant(path) => {
                AttributeOrigin::Set
            }
            ValueType::Unknown => AttributeOrigin::Computed,
            // Always list a secret as set. Calling it a default, for example, would reveal its value.
            _ if value.masked == Some(MaskReason::Declared) => AttributeOrigin::Set,
            _ => self.origin(node, path),
        };
        self.values.push(AttributeValue { path: path.to_string(), value, origin });
    }

    /// Whether an attribute is the point of a policy resource, or an access policy that is built from another resource.
    fn is_unreadable_policy(&self, path: &Path) -> bool {
        let [Step::Key(name)] = &path.0[..] else { return false };
        if name == "policy" && self.change.r#type.ends_with("_policy") {
            return true;
        }

        let has_reference = self.change.dependencies.iter().any(|used| used.property.as_ref() == Some(name));
        has_reference
            && name.contains("policy")
            && self.reviewed.knowledge().security_sensitive(path).is_some()
    }

    /// Whether an attribute of a grant or another security setting is required, or refers to another resource.
    fn is_argument_of_grant(&self, path: &Path) -> bool {
        let [Step::Key(name)] = &path.0[..] else { return false };
        let attribute = self.reviewed.type_facts.as_ref().and_then(|facts| facts.attribute_at(path));
        let is_argument = attribute
            .is_some_and(|attribute| !attribute.is(Trait::Computed) && !attribute.is(Trait::ReadOnly))
            || self.change.dependencies.iter().any(|used| used.property.as_ref() == Some(name));

        is_argument && self.reviewed.knowledge().security_sensitive(&Path::default()).is_some()
    }

    /// Whether the provider copies a sensitive attribute to this one without its mark, as from `input` to `output`.
    fn copies_secret(&self, path: &Path) -> bool {
        let source =
            path.name().and_then(|name| ATTRIBUTES.copied.get(name).or(ATTRIBUTES.derived.get(name)));
        let secrets = self.reviewed.decision().plan_metadata.secrets.paths();
        source.is_some_and(|source| secrets.meet(&Path(vec![Step::Key(source.clone())])))
    }

    /// Whether a path is in a derived attribute such as `tagsAll`, and the provider has added nothing of its own.
    fn only_copies_source(&self, path: &Path) -> bool {
        let Some((copy, source)) = path.name().and_then(|name| ATTRIBUTES.derived.get_key_value(name)) else {
            return false;
        };
        let inputs = Cursor::root(self.document);
        let [all, own] = [copy, source].map(|name| inputs.get(name).map(Cursor::json));
        all.is_some() && all == own
    }

    fn origin(&self, node: NodeId, path: &Path) -> AttributeOrigin {
        if (self.change.tool.is_bookkeeping)(&self.change.address, Cursor::root(self.document), path) {
            return AttributeOrigin::Bookkeeping;
        }
        // A tool that plans no state lists only inputs, so a value is set unless it only copies a source.
        if !self.change.tool.plans_state {
            return if self.only_copies_source(path) {
                AttributeOrigin::Computed
            } else {
                AttributeOrigin::Set
            };
        }

        let facts = self.reviewed.type_facts.as_ref();
        let name = path.first_name();
        if is_empty(self.document, node) {
            return if is_element(path) && self.is_created {
                AttributeOrigin::Set
            } else {
                AttributeOrigin::Default
            };
        }
        // An ID or an address identifies the object, so do not hide it as computed. The same goes for the IP
        // address of a destroyed object.
        let is_identifier = name == "id"
            || ATTRIBUTES.is_address(&self.change.r#type, path)
            || (!self.is_created && has_ip_address(self.document, node));
        let is_read_only = !self.is_created && facts.is_some_and(|facts| facts.is_read_only(path));
        if !is_identifier && (is_derived(&name) || is_read_only) {
            return AttributeOrigin::Computed;
        }

        // A new resource shows its defaults too, because a default such as public access can be a risk.
        if self.is_created {
            return AttributeOrigin::Set;
        }

        let is_default = facts.is_some_and(|facts| {
            let json = self.document.raw(node);
            // Terraform's SDK records an unset Boolean as `false`, so count that as a default.
            facts.is_default(path, json) || (facts.has_zero_values && json == "false")
        });
        if is_default { AttributeOrigin::Default } else { AttributeOrigin::Set }
    }
}

fn is_element(path: &Path) -> bool {
    matches!(path.0.last(), Some(Step::Index(_)))
}
