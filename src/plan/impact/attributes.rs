//! Reads settings from a resource's unmasked values, by their Terraform paths.

use super::instance_disks;
use crate::model::{Listing, OmittedMembers, ResourceChange, Settings, is_marker};
use crate::plan::trace::ResourceValues;
use crate::providers::quirks::{TOOLS, fold_name};
use crate::providers::stateful::{GUARDS, Guard, ResourceType, is_same_name, name_hash};
use json_diff::diff::Side;
use json_diff::json::{self, Document, Limits, Member, NodeId, NodeKind};
use json_diff::kinds::{ChangeKind, ValueType};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::syntax::cursor::Cursor;
use serde_json::Value;

/// Deeper than any setting of a block. It bounds the recursion.
const MAX_BLOCK_DEPTH: usize = 12;

/// A scalar as unquoted text, so that `"7"` equals `7`.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Setting {
    Visible(String),
    /// Only compared with the other side or tested for presence: any other result could reveal the value.
    Sensitive(String),
    /// An unevaluated part of a template, such as `${Days}`. Equal expressions have equal values.
    Expression(String),
    Unknown,
    /// A table lists it, or the attribute around it, as changed. It prints no values.
    Listed,
    /// The list of changed keys is missing or cut, so nothing shows whether it changes.
    Unlisted,
    /// Text does not print it, so it is unchanged, and may be anything or absent.
    Hidden,
}

impl Setting {
    pub fn visible(&self) -> Option<&str> {
        if let Setting::Visible(text) = self { Some(text) } else { None }
    }

    /// Whether it may differ from an equal setting on the other side.
    pub fn is_undetermined(&self) -> bool {
        matches!(self, Setting::Unknown | Setting::Listed | Setting::Unlisted)
    }
}

/// The values of a repeated block, by their folded and dotted paths without indexes. The path is empty if the block cannot be read.
pub type BlockSettings = Vec<(String, Setting)>;

/// A lookup returns one setting for each repeated block, none if the attribute is absent, and one if it is hidden.
pub struct ResourceSettings<'p> {
    pub change: &'p ResourceChange,
    resource_type: &'p ResourceType,
    /// `None` if the values cannot be read.
    values: Option<ResourceValues>,
    /// The prior attributes with the hashes of their names, which rule out most of them cheaply. `None` unless the prior value is an object.
    prior_index: Option<Vec<(u32, Member)>>,
    /// Settings that no single value holds, and that the reader has not supplied.
    derived: Settings,
}

impl<'p> ResourceSettings<'p> {
    pub fn new(
        change: &'p ResourceChange,
        resource_type: &'p ResourceType,
        values: Option<ResourceValues>,
    ) -> Self {
        let prior = values.as_ref().map(|values| &*values.documents.old);
        let prior_index =
            prior.filter(|old| pulumi_value::type_of(old, old.root()) == ValueType::Map).map(|old| {
                old.members(old.root()).map(|member| (name_hash(&old.str(member.key)), member)).collect()
            });
        let settings =
            ResourceSettings { change, resource_type, values, prior_index, derived: Settings::new() };
        ResourceSettings { derived: settings.disk_settings(), ..settings }
    }

    fn disk_settings(&self) -> Settings {
        let Some(values) = &self.values else { return Settings::new() };
        if !self.resource_type.is_one_of(instance_disks::INSTANCE) {
            return Settings::new();
        }

        // Terraform prints every non-empty attribute of a destroyed resource, so there a
        // missing one is not hidden.
        let prints_all =
            self.omitted() == OmittedMembers::Attributes && values.documents.lifecycle().is_some();
        instance_disks::settings(self.change, values, self.hides_settings() && !prints_all)
    }

    /// A setting that is not read from the value at its path, as JSON. It is empty if it is unknown.
    fn supplied(&self, name: &str) -> Option<&String> {
        self.change.settings.get(name).or_else(|| self.derived.get(name))
    }

    pub fn prior(&self, name: &str) -> Vec<Setting> {
        vec![match self.supplied(name) {
            Some(json) if json.is_empty() => Setting::Unknown,
            Some(json) => Setting::Visible(json.trim_matches('"').to_owned()),
            None if !name.starts_with("provider.") => {
                return self.read(name, Side::Old);
            }
            None if self.has_provider_configuration() => Setting::Visible("null".to_owned()),
            None => Setting::Unknown,
        }]
    }

    /// Whether the input shows that the old object has a setting, even if it hides the value.
    pub fn shows(&self, name: &str) -> bool {
        if self.supplied(name).is_some() {
            return true;
        }

        let has_values = self.prior_index.is_some() || self.is_withheld(self.resource_type.path_of(name));
        has_values && self.prior(name).iter().any(|value| *value != Setting::Hidden)
    }

    /// Whether the input shows the provider's configuration, so that a setting that it omits has its default.
    pub fn has_provider_configuration(&self) -> bool {
        self.change.settings.contains_key("provider")
    }

    fn omitted(&self) -> OmittedMembers {
        if self.change.has_elided_values() {
            self.change.printed.gaps.omitted
        } else {
            OmittedMembers::Nothing
        }
    }

    pub fn hides_settings(&self) -> bool {
        self.omitted() != OmittedMembers::Nothing
    }

    /// The old values, unless the input hides some.
    pub fn whole_prior(&self) -> Option<Cursor<'_>> {
        let documents = &self.values.as_ref()?.documents;
        let prints_all = self.omitted() == OmittedMembers::Attributes && documents.lifecycle().is_some();
        let is_redacted = !self.change.printed.redacted_paths.is_empty()
            || !self.change.printed.valueless_changes.is_empty();
        ((prints_all || !self.hides_settings()) && !is_redacted).then(|| Cursor::root(&documents.old))
    }

    /// Whether further blocks with this setting may exist beside those that the input shows.
    pub fn may_hide_block_of(&self, name: &str) -> bool {
        self.hides_settings() && name.contains('.')
    }

    /// Whether a setting that the input omits may differ from its default in the catalog.
    pub fn have_unknown_defaults(&self) -> bool {
        self.hides_settings() || self.prior_index.is_none() || self.change.tool.borrows_types
    }

    /// Whether the input shows that the block in which a setting belongs does not exist.
    pub fn lacks_block_of(&self, name: &str) -> bool {
        let block = name.split('.').next().unwrap_or(name);
        self.omitted() == OmittedMembers::Attributes
            && self.supplied(name).is_none()
            && self.printed(block, Side::Old).is_empty()
    }

    pub fn planned(&self, name: &str) -> Vec<Setting> {
        self.read(name, Side::New)
    }

    /// The repeated blocks at a dotted path, without what text hides.
    pub fn blocks(&self, name: &str, side: Side) -> Vec<BlockSettings> {
        let path = self.resource_type.path_of(name);
        let first = path.split('.').next().unwrap_or(path);
        if side == Side::New && self.listing(first) == Some(Listing::Listed(ChangeKind::Delete)) {
            return Vec::new();
        }
        let (values, document) = match self.readable(path, side) {
            Ok(readable) => readable,
            Err(setting) => return vec![vec![(String::new(), setting)]],
        };
        let Some(member) =
            document.members(document.root()).find(|each| is_same_name(&document.str(each.key), first))
        else {
            return Vec::new();
        };

        let start = Path(vec![Step::Key(document.text(member.key))]);
        let mut leaves = self.lookup(values).leaves(document, member.value, &start);
        leaves.retain(|(at, value)| {
            *value != Setting::Hidden
                && at.keys().zip(path.split('.')).all(|(key, name)| is_same_name(key, name))
        });

        let depth = path.split('.').count();
        let within_block = |(at, value): &(Path, Setting)| {
            (at.keys().skip(depth).map(fold_name).collect::<Vec<_>>().join("."), value.clone())
        };
        let blocks = leaves.chunk_by(|(one, _), (next, _)| one.0.get(depth) == next.0.get(depth));
        blocks.map(|block| block.iter().map(within_block).collect()).collect()
    }

    /// Whether the plan lists the changed attributes, and this one is not among them.
    pub fn is_stated_unchanged(&self, name: &str) -> bool {
        let first = self.resource_type.path_of(name).split('.').next().unwrap_or(name);
        let paths = self.change.changed_paths.as_deref().unwrap_or_default();
        !paths.is_empty() && !paths.iter().any(|path| is_same_name(&path.first_name(), first))
    }

    /// Whether a setting is unknown only because the `awscc` provider computes whatever the configuration omits.
    pub fn is_left_to_cloud_control(&self, name: &str) -> bool {
        if !self.change.r#type.starts_with("awscc_") || self.planned(name) != [Setting::Unknown] {
            return false;
        }

        let first = self.resource_type.path_of(name).split('.').next().unwrap_or(name);
        match &self.change.configured {
            Some(configured) => !configured.iter().any(|property| is_same_name(property, first)),
            None => self.prior(name).iter().all(|value| value.visible() == Some("null")),
        }
    }

    /// Whether a top-level attribute is added, or anything in it changes, even a value that the input does not print.
    pub fn is_edited(&self, name: &str) -> bool {
        let mut unprinted = self.change.printed.valueless_changes.iter().map(|(path, _)| path.first_name());
        if unprinted.any(|attribute| is_same_name(&attribute, name)) {
            return true;
        }

        let Some(values) = &self.values else { return false };
        let [old, new] = [&values.documents.old, &values.documents.new].map(|document| {
            let (_, value) = Cursor::root(document).members().find(|(key, _)| is_same_name(key, name))?;
            serde_json::from_str::<Value>(value.json()).ok().filter(|value| !value.is_null())
        });
        new.is_some() && old != new
    }

    /// The status of a top-level attribute in a table row's key list.
    pub fn listing(&self, attribute: &str) -> Option<Listing> {
        self.values.as_ref()?.documents.old_side().listing(&|key| is_same_name(key, attribute))
    }

    /// A setting that only one side has is added or removed. One that neither has may be hidden.
    fn read(&self, name: &str, side: Side) -> Vec<Setting> {
        let printed = self.printed(name, side);
        if !printed.is_empty() || !self.hides_settings() {
            return printed;
        }

        let other = if side == Side::Old { Side::New } else { Side::Old };
        let is_deleted = self.values.as_ref().is_some_and(|values| values.documents.lifecycle().is_some());
        if is_deleted || self.printed(name, other).is_empty() { vec![Setting::Hidden] } else { Vec::new() }
    }

    /// The values of one side, or else what stands for every setting at the tool's own dotted `path`.
    fn readable(&self, path: &str, side: Side) -> Result<(&ResourceValues, &Document), Setting> {
        let values = self.values.as_ref().ok_or(Setting::Unknown)?;
        let document: &Document =
            if side == Side::Old { &values.documents.old } else { &values.documents.new };
        match self.listing(path.split('.').next().unwrap_or(path)) {
            Some(Listing::Listed(_)) => Err(Setting::Listed),
            Some(Listing::Unlisted) => Err(Setting::Unlisted),
            None if self.is_withheld(path) || document.kind(document.root()) != NodeKind::Map => {
                Err(Setting::Unknown)
            }
            None => Ok((values, document)),
        }
    }

    fn lookup<'r>(&self, values: &'r ResourceValues) -> Lookup<'r> {
        let tool = TOOLS.get(self.change.tool.info.id);
        Lookup { values, has_expressions: tool.is_some_and(|tool| tool.has_expressions) }
    }

    fn printed(&self, name: &str, side: Side) -> Vec<Setting> {
        let name = self.resource_type.path_of(name);
        let (values, document) = match self.readable(name, side) {
            Ok(readable) => readable,
            Err(setting) => return vec![setting],
        };

        let lookup = || self.lookup(values);
        let (Side::Old, Some(index)) = (side, &self.prior_index) else {
            return lookup().collect(document, document.root(), &Path::default(), name);
        };

        let (first, rest) = name.split_once('.').unwrap_or((name, ""));
        let wanted = name_hash(first);
        let found = index
            .iter()
            .rfind(|(hash, member)| *hash == wanted && is_same_name(&document.str(member.key), first));
        found.map_or_else(Vec::new, |(_, member)| {
            lookup().collect(document, member.value, &Path(vec![Step::Key(document.text(member.key))]), rest)
        })
    }

    /// Whether plan text names the setting at a dotted path without its value.
    fn is_withheld(&self, name: &str) -> bool {
        let valueless = self.change.printed.valueless_changes.iter().map(|(path, _)| path);
        valueless
            .chain(&self.change.printed.redacted_paths)
            .any(|path| path.keys().zip(name.split('.')).all(|(key, name)| is_same_name(key, name)))
    }

    /// Returns the general guards that may apply. Most need a setting that the resource certainly lacks.
    pub fn general_guards(&self) -> impl Iterator<Item = &'static Guard> {
        let printed = &self.change.printed;
        let is_complete = !self.hides_settings()
            && printed.valueless_changes.is_empty()
            && printed.redacted_paths.is_empty();
        let index = if is_complete { self.prior_index.as_ref() } else { None };
        let is_ruled_out = move |(name, wanted): &(&str, u32)| {
            index.is_some_and(|index| index.iter().all(|(hash, _)| hash != wanted))
                && self.supplied(name).is_none()
        };

        let guards = GUARDS.iter().zip(&self.resource_type.guarded_attributes);
        guards
            .filter(move |(_, attribute)| !attribute.as_ref().is_some_and(is_ruled_out))
            .map(|(guard, _)| guard)
    }
}

struct Lookup<'r> {
    values: &'r ResourceValues,
    has_expressions: bool,
}

impl Lookup<'_> {
    /// Every value at or below `node`, with its path.
    fn leaves(&self, document: &Document, node: NodeId, path: &Path) -> Vec<(Path, Setting)> {
        let descend = |child, step| self.leaves(document, child, &path.join(step));
        let may_descend = path.0.len() < MAX_BLOCK_DEPTH;
        let is_call = || self.has_expressions && is_expression(document, node);

        match pulumi_value::type_of(document, node) {
            ValueType::List if may_descend => {
                let elements = document.elements(node).zip(0..);
                elements.flat_map(|(element, index)| descend(element, Step::Index(index))).collect()
            }
            ValueType::Map if may_descend && !is_call() => {
                let members = document.members(node);
                members
                    .flat_map(|member| descend(member.value, Step::Key(document.text(member.key))))
                    .collect()
            }
            _ => self
                .collect(document, node, path, "")
                .into_iter()
                .map(|value| (path.clone(), value))
                .collect(),
        }
    }

    /// Follows the dotted path `rest` from `node` through lists and embedded JSON.
    fn collect(&self, document: &Document, node: NodeId, path: &Path, rest: &str) -> Vec<Setting> {
        let descend = |child, step, rest| self.collect(document, child, &path.join(step), rest);
        let is_sensitive = || self.values.is_sensitive(document, node, path);
        let scalar =
            |text| vec![if is_sensitive() { Setting::Sensitive(text) } else { Setting::Visible(text) }];

        match pulumi_value::type_of(document, node) {
            ValueType::String if self.values.documents.gaps.is_some() && is_marker(document.raw(node)) => {
                vec![Setting::Hidden]
            }
            ValueType::Map | ValueType::String if self.has_expressions && is_expression(document, node) => {
                vec![if is_sensitive() {
                    Setting::Unknown
                } else {
                    Setting::Expression(document.raw(node).to_owned())
                }]
            }
            // Skip a list directly inside a list. Blocks never nest that way, and `rest`
            // then bounds the recursion.
            ValueType::List if !matches!(path.0.last(), Some(Step::Index(_))) => document
                .elements(node)
                .zip(0..)
                .flat_map(|(element, index)| descend(element, Step::Index(index), rest))
                .collect(),
            ValueType::Map if !rest.is_empty() => {
                let (name, rest) = rest.split_once('.').unwrap_or((rest, ""));
                let member = document
                    .members(node)
                    .filter(|member| is_same_name(&document.str(member.key), name))
                    .last();
                member.map_or_else(Vec::new, |member| {
                    descend(member.value, Step::Key(document.text(member.key)), rest)
                })
            }
            ValueType::String if rest.is_empty() => scalar(document.text(node)),
            ValueType::String if !is_sensitive() => {
                json::read(document.content(node).into_owned(), Limits::default())
                    .map_or_else(|_| Vec::new(), |inner| self.collect(&inner, inner.root(), path, rest))
            }
            ValueType::Null | ValueType::Boolean | ValueType::Number if !rest.is_empty() => Vec::new(),
            ValueType::Null
            | ValueType::Boolean
            | ValueType::Number
            | ValueType::Asset
            | ValueType::Archive => scalar(document.raw(node).to_owned()),
            _ => vec![Setting::Unknown],
        }
    }
}

/// Recognizes a function call, a symbol and a dynamic reference, as the `CloudFormation` reader writes them.
fn is_expression(document: &Document, node: NodeId) -> bool {
    if document.kind(node) == NodeKind::Map {
        return document
            .members(node)
            .next()
            .is_some_and(|member| document.str(member.key).starts_with("Fn::"));
    }
    ["${", "{{resolve:"].iter().any(|opener| document.raw(node).contains(opener))
}
