//! Looks up a resource type in the provider facts, which use Terraform's names.

use super::cloud_control;
use super::facts::{
    CATEGORIES, Category, GUARDS, Guard, LossyDeletion, LossyUpdate, MigrationStep, TYPES, TypeList, Variant,
};
use super::spelling::{is_same_name, name_hash};
use crate::model::ToolProfile;
use crate::providers::quirks::{TOOLS, TypeNames, fold_type};
use crate::schema::{Ending, HoldsData, Stake};
use json_diff::glob::matches_glob;
use json_diff::pulumi_value::has_opaque;
use resource_diff::syntax::cursor::Cursor;
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Bounds the cache in a long-running process.
const MAX_CACHED_TYPES: usize = 4096;

thread_local! {
    static CACHE: RefCell<BTreeMap<(&'static str, String), Rc<ResourceType>>> = RefCell::default();
}

pub struct ResourceType {
    /// The tool's own name without a version, and the corresponding Terraform name, both folded.
    names: [String; 2],
    /// Whether its attributes differ from those of the Terraform type.
    pub is_native: bool,
    pub category: Option<&'static Category>,
    pub updates: Vec<(&'static Category, &'static LossyUpdate)>,
    pub deletions: Vec<(&'static Category, &'static LossyDeletion)>,
    /// The tool's paths for Terraform attributes, where they differ by more than spelling.
    paths: Option<&'static BTreeMap<String, String>>,
    /// For each general guard, the first setting that it requires and the hash of that setting's top-level attribute.
    pub guarded_attributes: Vec<Option<(&'static str, u32)>>,
    is_known: OnceCell<bool>,
}

impl ResourceType {
    pub fn get(tool: &ToolProfile, name: &str) -> Rc<ResourceType> {
        let naming_tool = if tool.borrows_types { tool_by_spelling(name) } else { tool.info.id };
        CACHE.with_borrow_mut(|cache| {
            if cache.len() >= MAX_CACHED_TYPES {
                cache.clear();
            }
            Rc::clone(
                cache
                    .entry((naming_tool, name.to_owned()))
                    .or_insert_with(|| Rc::new(Self::new(naming_tool, name))),
            )
        })
    }

    /// Looks up a raw API object by its Pulumi token. It has none of the attributes that guards read, so it gets the worst ending.
    pub fn of_api_object(token: &str) -> ResourceType {
        ResourceType { is_native: true, ..ResourceType::new("pulumi", token) }
    }

    pub fn new(tool: &str, name: &str) -> ResourceType {
        if let Some(resolved) = cloud_control::template_type(name) {
            return ResourceType::new(cloud_control::TOOL, &resolved);
        }

        let TypeNames { names, is_native } = TypeNames::new(TOOLS.get(tool), name);
        let paths = TOOLS.get(tool).and_then(|tool| tool.settings.get(&names[0]));
        let mut found = ResourceType {
            names,
            is_native,
            category: None,
            updates: Vec::new(),
            deletions: Vec::new(),
            paths,
            guarded_attributes: Vec::new(),
            is_known: OnceCell::new(),
        };

        found.category = CATEGORIES.iter().find(|category| found.is_in(&category.types));

        let updates = CATEGORIES
            .iter()
            .flat_map(|category| category.updates.iter().map(move |update| (category, update)));
        found.updates = updates.filter(|(_, update)| found.is_one_of(&update.of)).collect();

        let deletions = CATEGORIES
            .iter()
            .flat_map(|category| category.deletions.iter().map(move |deletion| (category, deletion)));
        found.deletions = deletions.filter(|(_, deletion)| found.is_one_of(&deletion.of)).collect();

        found.guarded_attributes = GUARDS.iter().map(|guard| found.guarded_attribute(guard)).collect();
        found
    }

    fn guarded_attribute(&self, guard: &'static Guard) -> Option<(&'static str, u32)> {
        let setting = guard
            .r#if
            .first()
            .map(|test| test.setting.as_str())
            .filter(|name| !name.starts_with("provider."))?;
        Some((setting, name_hash(self.path_of(setting).split('.').next()?)))
    }

    fn variant(&self, category: &'static Category) -> Option<&'static Variant> {
        category.variants.iter().find(|variant| self.is_one_of(&variant.of))
    }

    /// The steps that preserve this type's data of a category.
    pub fn safe_order(&self, category: &'static Category) -> &'static [MigrationStep] {
        let variant_steps = self.variant(category).map(|variant| &variant.safe_order);
        variant_steps.filter(|steps| !steps.is_empty()).unwrap_or(&category.safe_order)
    }

    /// This type's own `lost` replaces that of the category, but not that of a setting.
    pub fn word(&self, stake: Stake) -> Stake {
        let Some(category) = Category::of(&stake) else { return stake };
        let lost = match self.variant(category).and_then(|variant| variant.lost.as_deref()) {
            Some(variant_lost) if stake.lost == category.lost => variant_lost,
            _ => stake.lost,
        };

        Stake { lost, ..stake }
    }

    /// Translates the path of a Terraform attribute.
    pub fn path_of<'n>(&self, name: &'n str) -> &'n str {
        self.paths.and_then(|paths| paths.get(name)).map_or(name, String::as_str)
    }

    /// Whether the type tells if the resource holds data.
    pub fn is_known(&self) -> bool {
        let is_in_family = || {
            expand(&TYPES.stateless_families)
                .any(|pattern| self.names.iter().any(|name| matches_glob(&pattern, name)))
        };
        *self.is_known.get_or_init(|| {
            !self.is_opaque() && (self.category.is_some() || self.is_in(&TYPES.stateless) || is_in_family())
        })
    }

    /// Like `is_known`, for one object. `whole` gives its old values, if the input shows all of them.
    pub fn is_known_for<'d>(&self, whole: impl FnOnce() -> Option<Cursor<'d>>) -> bool {
        let Some(key) = TYPES.stateless_without.get(&self.names[0]) else { return self.is_known() };

        let is_readable = |old: &Cursor| {
            let (document, node) = old.location();
            sets_key(*old, "spec") && !has_opaque(document, node)
        };
        whole().filter(is_readable).is_some_and(|old| !sets_key(old, key))
    }

    /// Whether the catalog says that the type can hold anything.
    pub fn is_opaque(&self) -> bool {
        self.is_in(&TYPES.opaque)
    }

    /// Whether this is one of some space-separated types, in Terraform's names or the tool's own.
    pub fn is_one_of(&self, types: &str) -> bool {
        types.split(' ').any(|name| strip_folded(&self.names[1], name) == Some("") || name == self.names[0])
    }

    pub fn is_in(&self, list: &TypeList) -> bool {
        list.iter().any(|(prefix, members)| {
            let mut rests = self.names.iter().filter_map(|name| {
                let rest = strip_folded(name, prefix)?;
                if prefix.contains('_') { Some(rest) } else { rest.strip_prefix(['_', ':']) }
            });
            rests.any(|rest| {
                members.split(' ').any(|member| rest.bytes().eq(member.bytes().filter(|byte| *byte != b'_')))
            })
        })
    }
}

/// Whether a key at any depth has another value than null or `false`.
fn sets_key(root: Cursor, key: &str) -> bool {
    let (document, root) = root.location();
    let maps = document.descendants(root).map(|node| Cursor::at(document, node));
    let mut members = maps.flat_map(Cursor::members);
    members.any(|(name, value)| is_same_name(&name, key) && !matches!(value.json(), "null" | "false"))
}

/// The ID of the tool that writes types as `AWS::S3::Bucket`, `aws:s3/bucket:Bucket` or `aws_s3_bucket`.
fn tool_by_spelling(name: &str) -> &'static str {
    if name.contains("::") {
        "cloudformation"
    } else if name.contains(':') {
        "pulumi"
    } else {
        "terraform"
    }
}

/// Equivalent to `name.strip_prefix(&fold_type(prefix))`, without allocating.
fn strip_folded<'n>(name: &'n str, prefix: &str) -> Option<&'n str> {
    let mut rest = name.as_bytes();
    let mut in_provider = true;
    for byte in prefix.bytes() {
        if byte != b'_' || std::mem::take(&mut in_provider) {
            rest = rest.split_first().filter(|(first, _)| **first == byte)?.1;
        }
    }
    name.get(name.len() - rest.len()..)
}

/// Returns the folded full names in a list.
fn expand(list: &TypeList) -> impl Iterator<Item = String> {
    list.iter().flat_map(|(prefix, members)| {
        let separator = if prefix.contains(':') { ':' } else { '_' };
        members.split(' ').map(move |member| fold_type(&format!("{prefix}{separator}{member}")))
    })
}

/// Describes the data that a stateful type may store.
pub fn data_of_type(tool: &str, name: &str) -> Option<&'static str> {
    let resource_type = ResourceType::new(tool, name);
    let category = resource_type.category.filter(|category| category.holds_data != HoldsData::No)?;
    Some(resource_type.word(category.stake(Ending::Deleted)).lost)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn each_type_is_classified_once() {
        let mut seen = BTreeSet::new();
        let stateless: BTreeSet<_> = expand(&TYPES.stateless).collect();
        for name in CATEGORIES.iter().flat_map(|category| expand(&category.types)) {
            assert!(!name.contains('*') && !name.ends_with(['_', ':']), "{name}");
            assert!(!stateless.contains(&name) && seen.insert(name.clone()), "{name}");
        }
        assert_eq!(expand(&TYPES.opaque).find(|name| stateless.contains(name)), None);
    }

    #[test]
    fn every_reference_resolves() {
        let kind = |name| ResourceType::new("terraform", name).category.map(|category| &category.kind);
        for category in CATEGORIES.iter() {
            let mut seen = BTreeSet::new();
            for name in category.endings.iter().flat_map(|behavior| behavior.of.split(' ')) {
                assert!(kind(name) == Some(&category.kind) && seen.insert(name), "{name}");
            }
            let guards = category.endings.iter().flat_map(|behavior| &behavior.guards).chain(GUARDS.iter());
            let tests = guards.flat_map(|guard| guard.r#if.iter().chain(&guard.except));
            let lists = tests.flat_map(|test| &test.of);
            assert_eq!(lists.flat_map(|list| list.split(' ')).find(|name| kind(name).is_none()), None);
            for step in &category.safe_order {
                let MigrationStep::Conditional(step) = step else { continue };
                for name in step.of.iter().chain(&step.except).flat_map(|list| list.split(' ')) {
                    assert_eq!(kind(name), Some(&category.kind), "{name}");
                }
            }
            let mut varied = BTreeSet::new();
            for name in category.variants.iter().flat_map(|variant| variant.of.split(' ')) {
                let is_indirect =
                    category.deletions.iter().any(|each| each.of.split(' ').any(|of| of == name));
                assert!((is_indirect || kind(name) == Some(&category.kind)) && varied.insert(name), "{name}");
            }
            let updated = category.updates.iter().map(|update| &update.of);
            let deleted = category.deletions.iter().map(|deletion| &deletion.of);
            for name in updated.chain(deleted).flat_map(|list| list.split(' ')) {
                let tool = if name.starts_with("AWS:") { "cloudformation" } else { tool_by_spelling(name) };
                let found = ResourceType::new(tool, name);
                assert!(found.is_known() || found.is_in(&TYPES.opaque), "{name}");
            }
        }
        for (tool, facts) in TOOLS.iter() {
            for (name, paths) in &facts.settings {
                let found = ResourceType::new(tool, name);
                let guarded = GUARDS.iter().flat_map(|guard| &guard.r#if).map(|test| &test.setting);
                let read: BTreeSet<_> =
                    guarded.chain(found.updates.iter().map(|(_, update)| &update.property)).collect();
                assert!(found.is_known() && paths.keys().all(|path| read.contains(path)), "{name}");
            }
        }
        for name in TOOLS.values().flat_map(|tool| tool.aliases.values()) {
            let found = ResourceType::new("terraform", name);
            assert!(found.is_known() || found.is_in(&TYPES.opaque), "{name}");
        }
    }
}
