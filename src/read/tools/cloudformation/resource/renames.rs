//! Pairs removed resources with created ones that are the same construct under another logical ID.
//!
//! Each clue maps a resource to a key, and pairs the resources that are alone with that key on their side. A pair makes references and
//! construct paths comparable, so the clues repeat until they find nothing new.

use super::predict::replacement;
use crate::model::{ATTRIBUTES, Rename, Truth};
use crate::providers::routine::RoutineType;
use crate::read::tools::cloudformation::values::constructs::scope;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::transition::{Definition, Transition, Transitions};
use crate::read::tools::cloudformation::values::value::{Expr, split_reference};
use crate::schema::{Action, Grade};
use indexmap::IndexMap;
use json_diff::diagnostic::{Code, Problem};
use resource_diff::name_list::listed;
use std::collections::{BTreeMap, BTreeSet};

/// Twice the resource quota of a stack. Each fix lists every rename, so this bounds the report.
const MAX_CANDIDATES: usize = 1000;
const MAX_ROUNDS: usize = 8;

type Clue = fn(&RenameSearch, &Transition) -> Option<String>;

const SAME_CONTENT: Clue = |search, resource| search.content(resource);

/// Gives all resources one key, so that only their type groups them.
const SAME_TYPE: Clue = |_, _| Some(String::new());

/// The strongest evidence comes first.
const CLUES: [(Clue, Grade); 7] = [
    (|_, resource| resource.custom_name(), Grade::Certain),
    (|search, resource| Some(search.content(resource)? + construct_id(resource)?), Grade::Likely),
    // Pair by equal settings, except for types that generate a value, which may differ despite them.
    (
        |search, resource| {
            let is_generated = ATTRIBUTES.is_generated(&resource.latest().r#type);
            if is_generated { None } else { search.content(resource) }
        },
        Grade::Likely,
    ),
    (|search, resource| search.moved_path(resource), Grade::Likely),
    (|search, resource| Some(search.content(resource)? + search.users.get(&resource.id)?), Grade::Likely),
    (|search, resource| search.renamed_references(resource), Grade::Likely),
    (|_, resource| construct_id(resource).map(str::to_owned), Grade::Ask),
];

struct RenameSearch<'t> {
    resources: &'t Transitions<'t>,
    unpaired: Vec<usize>,
    /// By the index of a removed resource: its successor.
    pairs: Vec<Option<(usize, Grade)>>,
    /// The new logical ID of a pair, by both of its IDs.
    new_ids: BTreeMap<String, String>,
    /// The new paths of moved constructs, by their old paths.
    moved_scopes: BTreeMap<String, String>,
    /// By logical ID: the properties of updated resources that reference it.
    users: BTreeMap<String, String>,
}

/// Finds the removed resources that were renamed. Returns one entry per resource. `Rename::to` is an index
/// into `resources`.
pub fn find(resources: &Transitions, problems: &mut Vec<Problem>) -> Vec<Option<Rename>> {
    let mut search = RenameSearch::new(resources);
    for _ in 0..MAX_ROUNDS {
        let before = search.unpaired.len();
        let is_stalled = |search: &RenameSearch| search.unpaired.len() == before;

        // A guess (`Grade::Ask`) is made only if the stronger clues paired nothing in this round.
        for (clue, grade) in CLUES {
            if grade != Grade::Ask || is_stalled(&search) {
                search.pair_by(clue, grade);
            }
        }
        if is_stalled(&search) {
            search.pair_by(SAME_TYPE, Grade::Ask);
        }
        if is_stalled(&search) {
            break;
        }
    }

    problems.extend(search.groups(SAME_CONTENT).map(|group| search.ambiguity(&group)));
    search
        .pairs
        .iter()
        .enumerate()
        .map(|(from, pair)| pair.map(|(to, grade)| search.rename(from, to, grade)))
        .collect()
}

impl<'t> RenameSearch<'t> {
    fn new(resources: &'t Transitions<'t>) -> RenameSearch<'t> {
        let unpaired = candidates(&resources.all);
        let mut users = BTreeMap::<String, String>::new();
        for user in
            resources.all.iter().filter(|each| matches!(each.action, Action::Update | Action::Replace))
        {
            for (property, target) in user.sides().flat_map(|side| &side.references) {
                users
                    .entry(split_reference(target).0.to_owned())
                    .or_default()
                    .extend([&user.id, ".", property, " "]);
            }
        }
        let pairs = vec![None; resources.all.len()];
        RenameSearch {
            resources,
            unpaired,
            pairs,
            new_ids: BTreeMap::new(),
            moved_scopes: BTreeMap::new(),
            users,
        }
    }

    /// Returns the removed and the created resources that share a type and a key.
    fn groups(&self, clue: Clue) -> impl Iterator<Item = [Vec<usize>; 2]> + use<> {
        let mut groups = IndexMap::<String, [Vec<usize>; 2]>::new();
        for index in &self.unpaired {
            let resource = &self.resources.all[*index];
            if let Some(key) = clue(self, resource) {
                let group = groups.entry(format!("{} {key}", resource.latest().r#type)).or_default();
                group[usize::from(!resource.is_removal())].push(*index);
            }
        }
        groups.into_values().filter(|group| !group.iter().any(Vec::is_empty))
    }

    fn pair_by(&mut self, clue: Clue, grade: Grade) {
        let all = &self.resources.all;
        for [removed, created] in self.groups(clue) {
            let (&[from], &[to]) = (&removed[..], &created[..]) else { continue };
            // Accept a guessed pair only if keeping the logical ID would keep the resource.
            if grade == Grade::Ask && !self.is_compatible(&all[from], &all[to]) {
                continue;
            }
            self.pairs[from] = Some((to, grade));
            self.new_ids.extend([from, to].map(|index| (all[index].id.clone(), all[to].id.clone())));
            if let Some((old, new)) = scope(&all[from]).zip(scope(&all[to])) {
                self.record_move(old, new);
            }
        }
        self.unpaired.retain(|index| !self.new_ids.contains_key(&all[*index].id));
    }

    /// `Shop/Db/Secret` → `Shop/Data/Db/Secret` also suggests `Shop/Db` → `Shop/Data/Db`.
    fn record_move(&mut self, mut old: &str, mut new: &str) {
        while let Some(((old_parent, old_id), (new_parent, new_id))) =
            old.rsplit_once('/').zip(new.rsplit_once('/'))
        {
            self.moved_scopes.insert(old.to_owned(), new.to_owned());
            if old_id != new_id {
                break;
            }
            (old, new) = (old_parent, new_parent);
        }
    }

    fn moved_path(&self, resource: &Transition) -> Option<String> {
        let path = resource.latest().construct_path()?;
        if !resource.is_removal() {
            return Some(path.to_owned());
        }
        path.rmatch_indices('/')
            .find_map(|(end, _)| Some(self.moved_scopes.get(&path[..end])?.clone() + &path[end..]))
    }

    /// The properties, without anything that a rename changes.
    fn content(&self, resource: &Transition) -> Option<String> {
        resource.has_values.then(|| self.anonymous(resource).to_json())
    }

    fn anonymous(&self, resource: &Transition) -> Expr {
        let is_open = |id: &str| self.resources.get(id).is_some_and(|target| target.sides().count() == 1);
        resource.latest().properties.rewrite(&|value| match value {
            Expr::Reference(target) => {
                self.retarget(value).or(is_open(split_reference(target).0).then_some(Expr::Unknown))
            }
            Expr::Text(text) if scope(resource).is_some_and(|path| text == path || *text == resource.id) => {
                Some(Expr::Unknown)
            }
            _ => None,
        })
    }

    fn retarget(&self, value: &Expr) -> Option<Expr> {
        let Expr::Reference(target) = value else { return None };
        let id = split_reference(target).0;
        Some(Expr::Reference(self.new_ids.get(id)?.clone() + &target[id.len()..]))
    }

    /// Identifies a companion, such as an ingress rule, by the renamed resources that it references.
    fn renamed_references(&self, resource: &Transition) -> Option<String> {
        let mut key = String::new();
        for (property, target) in &resource.latest().references {
            if let Some(id) = self.new_ids.get(split_reference(target).0) {
                key.extend([property, "=", id, " "]);
            }
        }
        (!key.is_empty()).then(|| key + &self.immutable_content(resource))
    }

    fn immutable_content(&self, resource: &Transition) -> String {
        let content = self.anonymous(resource);
        let names =
            resource.schema.map(|schema| schema.create_only).or(resource.latest().behavior().name_property());
        names.unwrap_or_default().split(' ').map(|name| content.get(name).to_json()).collect()
    }

    fn is_compatible(&self, from: &Transition, to: &Transition) -> bool {
        self.immutable_content(from) == self.immutable_content(to)
    }

    fn rename(&self, from: usize, to: usize, grade: Grade) -> Rename {
        let (removed, created) = (&self.resources.all[from], &self.resources.all[to]);
        let (old, new) = (removed.latest(), created.latest());
        let pinned = old.properties.rewrite(&|value| self.retarget(value));
        let forced_by = replacement(created.schema, new.behavior(), &pinned, &new.properties, Differ::STATIC);

        let property = |name: String| {
            let is_derived = mentions_scope(old, new, &name) || mentions_scope(new, old, &name);
            (name, is_derived)
        };
        let is_known = |name: &String| !new.properties.get(name).contains(&|value| *value == Expr::Unknown);
        Rename {
            to,
            grade,
            has_changes: Differ::STATIC.differs(&pinned, &new.properties) > Truth::No,
            forcing: forced_by.into_iter().map(|(path, _)| path).filter(is_known).map(property).collect(),
        }
    }

    fn ambiguity(&self, group: &[Vec<usize>; 2]) -> Problem {
        let [removed, created] = group
            .each_ref()
            .map(|side| listed(side.iter().map(|index| self.resources.all[*index].id.as_str()), ", "));
        let message = format!("{removed} may have been renamed to {created}, but the pairing is ambiguous");
        let note = "To keep a resource, restore its logical ID. In the CDK, call `renameLogicalId(NEW, OLD)` on the stack.";
        Problem::new(Code::DeploymentRisk, message, None).with_note(note)
    }
}

/// Excludes resources whose logical ID changes on purpose: versions, and constructs that keep their path.
fn candidates(all: &[Transition]) -> Vec<usize> {
    let paths = |actions: &[Action]| -> BTreeSet<&str> {
        all.iter()
            .filter(|each| actions.contains(&each.action))
            .filter_map(|each| each.latest().construct_path())
            .collect()
    };
    let removed = paths(&[Action::Delete, Action::Forget]);
    let created = paths(&[Action::Create]);

    let is_candidate = |resource: &Transition| {
        (resource.is_removal() || resource.action == Action::Create)
            && !resource.follows_condition()
            && !RoutineType::is_version(&resource.latest().r#type)
            && !resource
                .latest()
                .construct_path()
                .is_some_and(|path| removed.contains(path) && created.contains(path))
    };
    let found: Vec<usize> = (0..all.len()).filter(|index| is_candidate(&all[*index])).collect();
    if found.len() > MAX_CANDIDATES { Vec::new() } else { found }
}

fn construct_id<'r>(resource: &'r Transition) -> Option<&'r str> {
    scope(resource)?.rsplit('/').next()
}

/// Whether a text property has a part of the construct path that the other side lacks, as generated names and descriptions do.
fn mentions_scope(side: &Definition, other: &Definition, property: &str) -> bool {
    let [Some(text), Some(other_text)] = [side, other].map(|each| each.properties.get(property).scalar())
    else {
        return false;
    };
    let [Some(path), Some(other_path)] = [side, other].map(Definition::construct_path) else { return false };
    let other_ids: BTreeSet<&str> = other_path.split('/').collect();
    text != other_text && path.split('/').any(|id| !other_ids.contains(id) && text.contains(id))
}
