//! Compares an old object with the values planned for a slot, as the provider would after a move.
//!
//! The diff engine finds the differences. A slot is planned as a creation, so this drops those that exist only because the service
//! has not supplied its values yet, and says what each of the others forces.

use super::objects::Object;
use crate::model::{ATTRIBUTES, Truth};
use crate::plan::trace::values::auto_names::is_generated;
use crate::providers::facts::Forcing;
use crate::resource::{Documents, KnownValue, ResourceDecision};
use crate::schema::{Action, OldIs, Options};
use json_diff::diff::{DiffSite, ListMode, PathId};
use json_diff::json::{Document, Limits, NodeId, NodeKind};
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::compare::Differences;
use resource_diff::decide::{SiteContext, SiteDecision};
use resource_diff::rules::{EqualityWord, Term, Word};
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Deeper values are compared as a whole.
const MAX_DEPTH: usize = 8;

/// A value that differs, or that is unknown in the slot.
pub struct SlotDifference {
    pub property: String,
    pub forcing: Forcing,
    pub old: Vec<String>,
    pub new: Vec<String>,
    /// Whether the provider supplies the value if the configuration does not.
    pub is_computed: bool,
    /// Whether the provider facts say that it comes from the configuration, and can force replacement.
    pub is_forcing_argument: bool,
    /// Whether it contradicts the old value, rather than adding a value or leaving an argument unset.
    pub is_distinguishing: bool,
}

impl SlotDifference {
    /// Whether each old string that the slot lacks contains one of these values.
    pub fn follows(&self, values: &[String]) -> bool {
        let mut lost = self.old.iter().filter(|text| !self.new.contains(text)).peekable();
        lost.peek().is_some() && lost.all(|text| values.iter().any(|value| text.contains(value)))
    }
}

#[derive(Default)]
pub struct SlotComparison {
    pub known: Vec<SlotDifference>,
    pub unknown: Vec<SlotDifference>,
    /// Whether a name that forces replacement is equal.
    pub has_same_name: bool,
}

impl SlotComparison {
    /// Compares an object's old values with a slot's planned ones. If the type changes, renamed properties are matched up.
    pub fn new(object: &Object, slot: &Object) -> SlotComparison {
        let (old, new) = (&object.documents.old, &slot.documents.new);
        let successor = ATTRIBUTES.successor(&object.change.r#type, &slot.change.r#type);
        let renamed = || successor.into_iter().flat_map(|each| &each.renamed);
        let has_same_schema = !successor.is_some_and(|each| each.has_other_schema);
        let is_compared = |name: &str| {
            let is_renamed = renamed().any(|(new, old)| name == new || name == old);
            // If the two types have different schemas, compare only the properties that are strings in both.
            let is_string = |side: &Document| {
                side.member(side.root(), name).is_some_and(|node| side.kind(node) == NodeKind::String)
            };
            !is_renamed && (has_same_schema || (is_string(old) && is_string(new)))
        };

        let mut walk = SlotWalk { object, slot, found: SlotComparison::default() };
        walk.compare(Rc::clone(old), Rc::clone(new), &Path::default(), &is_compared);
        for (name, former) in renamed() {
            if let (Some(old), Some(new)) = (part_of(old, former), part_of(new, name)) {
                walk.compare(old, new, &property_path(name), &|_| true);
            }
        }
        if let Some(parent) = successor.and_then(|each| each.parent.as_ref()) {
            walk.compare_parent(parent);
        }
        walk.add_hidden();

        walk.found.has_same_name = ATTRIBUTES.names.iter().any(|name| {
            slot.new.first(name).is_some()
                && slot.new.get(name) == object.old.get(name)
                && walk.is_compared(name)
                && walk.forcing(&property_path(name)) == Forcing::Always
        });
        walk.found
    }

    /// The strongest effect of a known difference.
    pub fn forcing(&self) -> Forcing {
        self.known.iter().map(|difference| difference.forcing).max().unwrap_or(Forcing::Never)
    }

    pub fn distinguishing(&self) -> impl Iterator<Item = &SlotDifference> {
        self.known.iter().filter(|difference| difference.is_distinguishing)
    }
}

struct SlotWalk<'o> {
    object: &'o Object<'o>,
    slot: &'o Object<'o>,
    found: SlotComparison,
}

impl SlotWalk<'_> {
    fn is_moved(&self) -> bool {
        self.object.index != self.slot.index
    }

    /// Excludes the top-level properties that the provider computes, and those that the input does not show.
    fn is_compared(&self, name: &str) -> bool {
        let SlotWalk { object, slot, .. } = *self;
        let path = property_path(name);
        let (before, after) = (path.find(&object.documents.old), path.find(&slot.documents.new));
        // The known values omit the defaults that a Pulumi provider filled in. Skip a property that is such a
        // default in the slot, or that is absent there and has no known old value.
        if slot.new.get(name).is_none() && (after.is_some() || object.old.get(name).is_none()) {
            return false;
        }
        if !self.is_moved() && slot.change.replace_paths.iter().any(|forced| forced.first_name() == name) {
            return true;
        }

        let is_hidden = |side: &Object, node: Option<NodeId>| {
            node.is_none()
                && side.change.has_elided_values()
                && !matches!(side.action, Action::Create | Action::Delete)
        };
        let is_output = ATTRIBUTES.identities.iter().any(|each| each == name)
            || ATTRIBUTES.derived.contains_key(name)
            || ATTRIBUTES.copied.contains_key(name)
            || slot.facts.as_ref().is_some_and(|facts| facts.is_read_only(&path));
        if is_output || is_hidden(object, before) || is_hidden(slot, after) {
            return false;
        }

        let value = slot.new.get(name);
        let is_unset = value.is_none_or(KnownValue::is_empty);
        // Always compare a value that the configuration sets. It may be the provider's instead if the plan
        // lacks it, or if it is not written and is either empty or in a slot that keeps its object, and
        // with it that object's computed values.
        let is_provider_value = if slot.is_written(name) {
            after.is_none() && slot.change.tool.plans_state
        } else {
            is_unset || matches!(slot.action, Action::Update | Action::NoOp)
        };
        if !is_provider_value {
            return true;
        }

        let is_removed = is_unset && !value.is_some_and(|value| value.has_unknown);
        // Compare such a value only if it is removed from a forcing, descriptive or updatable property.
        // Providers often ignore the removal of other values, which the service reported.
        let is_tracked = self.forcing(&path) == Forcing::Always
            || ATTRIBUTES.is_descriptive(name)
            || ATTRIBUTES.is_updatable(&slot.change.r#type, name);
        is_removed && is_tracked
    }

    /// An object keeps its generated name in a slot that asks for none.
    fn keeps_name(&self, path: &Path) -> bool {
        let SlotWalk { object, slot, .. } = *self;
        is_generated(object.change, &object.documents.old, path) == Truth::Yes
            && is_generated(slot.change, &slot.documents.new, path) == Truth::Yes
    }

    /// Records the differences of two documents, which are the values at `base`.
    fn compare(
        &mut self,
        old: Rc<Document>,
        new: Rc<Document>,
        base: &Path,
        is_wanted: &dyn Fn(&str) -> bool,
    ) {
        let documents = Documents::new(old, new);
        let decision = ResourceDecision::with_lists(
            &documents,
            Rc::default(),
            Options::default(),
            Rc::default(),
            ListMode::Positions,
        );

        let mut recorded = BTreeSet::new();
        for (_, context) in decision.sites.contexts(SiteDecision::has_effect) {
            let name = base.name().map_or_else(|| context.path().first_name(), str::to_owned);
            if !is_wanted(&name) || !self.is_compared(&name) || self.keeps_name(&context.path()) {
                continue;
            }
            let Some((whole, path)) = self.whole_value(&context, base) else { continue };
            if recorded.insert(path.clone()) {
                self.record(&whole, &path);
            }
        }
    }

    /// The outermost value around a difference whose elements have no stable position: a set, or a list of another length. `None` if
    /// the difference is inside a placeholder.
    fn whole_value<'d>(&self, context: &SiteContext<'d>, base: &Path) -> Option<(SiteContext<'d>, Path)> {
        let differences = context.differences;
        let (old, new) = (context.documents.old, context.documents.new);
        let parent = |path: &PathId| (*path != PathId::ROOT).then(|| differences.paths.parent(*path));
        let ancestors: Vec<PathId> = std::iter::successors(Some(context.site.path), parent).collect();

        for id in ancestors.into_iter().rev() {
            let value =
                SiteContext::new(differences, OldIs::Inputs, DiffSite { path: id, kind: ChangeKind::Update });
            let path = Path([&base.0[..], &value.path().0].concat());
            if self.is_placeholder(&value, &path) {
                return None;
            }

            let is_whole = match (value.old, value.new) {
                (Some(before), Some(after))
                    if old.kind(before) == NodeKind::List && new.kind(after) == NodeKind::List =>
                {
                    old.len(before) != new.len(after) || (old.len(before) > 1 && self.is_set(&path))
                }
                _ => false,
            };
            if is_whole || id == context.site.path || path.0.len() >= MAX_DEPTH {
                return Some((value, path));
            }
        }
        None
    }

    /// Whether the provider treats two values as equal. They have the same scalars, apart from types and empty values.
    fn is_equivalent(&self, value: &SiteContext, path: &Path) -> bool {
        let (old, new) = (value.documents.old, value.documents.new);
        let name = path.first_name();
        let adds_or_removes_trigger =
            ATTRIBUTES.triggers.contains(&name) && value.old.is_some() != value.new.is_some();
        // The provider does not convert an untyped value, and an empty trigger differs from none. For these,
        // only a top-level `null` and an absent value are equivalent.
        if ATTRIBUTES.is_untyped(&self.slot.change.r#type, &name) || adds_or_removes_trigger {
            return path.0.len() == 1
                && [(old, value.old), (new, value.new)]
                    .iter()
                    .all(|(side, node)| node.is_none_or(|node| side.kind(node) == NodeKind::Null));
        }
        is_rearranged(value.differences, value.site, MAX_DEPTH)
    }

    /// An object belongs to the parent whose ID its own starts with: `…/servers/shop/databases/orders`.
    fn compare_parent(&mut self, property: &str) {
        let Some(new) = self.slot.new.get(property) else { return };
        let id = self.object.old.first("id").unwrap_or_default();
        let parent = id.rsplitn(3, '/').last().unwrap_or_default();
        if new.texts.iter().any(|text| text.eq_ignore_ascii_case(parent)) {
            return;
        }
        let all = if new.has_unknown { &mut self.found.unknown } else { &mut self.found.known };
        all.push(SlotDifference {
            property: property.to_owned(),
            forcing: Forcing::Always,
            old: vec![parent.to_owned()],
            new: new.texts.clone(),
            is_computed: false,
            is_forcing_argument: false,
            is_distinguishing: true,
        });
    }

    /// Records a difference that leaves the two objects alike.
    fn add_subtle(&mut self, property: String, forcing: Forcing) {
        self.found.known.push(SlotDifference {
            property,
            forcing,
            old: Vec::new(),
            new: Vec::new(),
            is_computed: false,
            is_forcing_argument: false,
            is_distinguishing: false,
        });
    }

    /// Whether a value is a block without arguments, which modules write for unset inputs. The service keeps its own values there.
    fn is_placeholder(&self, value: &SiteContext, path: &Path) -> bool {
        let new = value.documents.new;
        let is_empty = |block| {
            new.kind(block) == NodeKind::Map
                && new.members(block).all(|member| new.kind(member.value) == NodeKind::Null)
        };
        matches!(path.0.last(), Some(Step::Index(_)))
            && self.slot.facts.as_ref().is_some_and(|facts| facts.has_zero_values)
            && value.new.is_some_and(is_empty)
            && self.forcing(path) == Forcing::Never
    }

    /// Without facts, any list may be a set, except in a value that never reaches a service.
    fn is_set(&self, path: &Path) -> bool {
        match &self.slot.facts {
            Some(facts) => facts.is_set(path),
            None => !ATTRIBUTES.is_local(&self.slot.change.r#type),
        }
    }

    /// Whether a value is a single scalar that the provider facts list as the default at `path`.
    fn is_default(&self, path: &Path, value: &KnownValue) -> bool {
        let ([text], Some(facts)) = (&value.texts[..], &self.slot.facts) else { return false };
        facts.is_default(path, text) || facts.is_default(path, &format!("\"{text}\""))
    }

    /// Records a difference as known or unknown, unless the values are equivalent or the provider supplies one.
    fn record(&mut self, value: &SiteContext, path: &Path) {
        let [old, new] = known_values(value);
        let known_parts_match = new.fits(Some(&old));
        if known_parts_match && !new.has_unknown {
            if !self.is_equivalent(value, path) {
                // The values differ only in form, such as `1` and `"1"` in an untyped attribute. Record that
                // as `Maybe` at most, so that the move remains a candidate.
                self.add_subtle(path.first_name(), self.forcing(path).min(Forcing::Maybe));
            }
            return;
        }

        let facts = self.slot.facts.as_ref();
        let is_computed = facts.is_some_and(|facts| facts.is_computed(path));
        let is_unset = new.is_empty() && !new.has_unknown;
        // `false` and `0` count as unset in `is_unset`. But unlike `null`, they override a default, so they
        // are not omitted.
        let is_omitted = is_unset
            && value.new.is_none_or(|node| {
                !matches!(value.documents.new.kind(node), NodeKind::False | NodeKind::Number)
            });
        let was_omitted = value.old.is_none_or(|node| value.documents.old.kind(node) == NodeKind::Null);

        let keeps_old_value = is_omitted && (is_computed || self.is_default(path, &old));
        let is_supplied = keeps_old_value || (was_omitted && self.is_default(path, &new));
        let forcing = self.forcing(path);
        // Ignore a value that the provider supplies, unless the object stays at its address and the value can
        // force replacement. For such an object, the plan's own forcing paths apply.
        if is_supplied && (self.is_moved() || forcing == Forcing::Never) {
            return;
        }

        // If a removed block may force replacement, ignore it when the plan shows that it does not. The
        // service supplies such blocks as defaults, and every replacement lists them as removed.
        if is_omitted
            && forcing == Forcing::Maybe
            && [self.object, self.slot].iter().any(|each| removes_unmarked_block(each, path, &old))
        {
            return;
        }

        let is_distinguishing = !old.is_empty() && (!is_unset || path.0.len() > 1);
        let mut old = old.texts;
        let differences = if known_parts_match {
            // Keep the old strings that the unknown parts must supply.
            old.retain(|text| !new.has(text));
            &mut self.found.unknown
        } else {
            &mut self.found.known
        };
        differences.push(SlotDifference {
            property: path.first_name(),
            forcing,
            old,
            new: new.texts,
            is_computed,
            is_forcing_argument: facts.is_some_and(|facts| facts.is_forcing_argument(path)),
            is_distinguishing,
        });
    }

    fn forcing(&self, path: &Path) -> Forcing {
        let change = self.slot.change;
        if !self.is_moved() {
            let is_forced = change.replace_paths.iter().any(|forced| overlaps(forced, path));
            return if is_forced { Forcing::Always } else { Forcing::Never };
        }
        let name = path.first_name();
        let by_facts = self.slot.facts.as_ref().and_then(|facts| facts.forcing(path));
        let by_plan = [self.object.change, change]
            .iter()
            .flat_map(|each| &each.replace_paths)
            .any(|forced| overlaps(forced, path));
        match by_facts {
            _ if by_plan || ATTRIBUTES.triggers.contains(&name) => Forcing::Always,
            Some(forcing) => forcing,
            None if ATTRIBUTES.is_updatable(&change.r#type, &name) => Forcing::Never,
            None if ATTRIBUTES.is_local(&change.r#type) => Forcing::Always,
            None => Forcing::Maybe,
        }
    }

    /// Text hides an attribute that stays at its index. If no two instances can share its value, it differs at another index.
    fn add_hidden(&mut self) {
        let Object { change, action, old, facts, .. } = self.object;
        if !self.is_moved() || *action != Action::Replace || !change.has_elided_values() {
            return;
        }
        for name in ATTRIBUTES.exclusive.iter().filter(|name| old.get(name).is_none()) {
            let path = property_path(name);
            if facts.as_ref().is_some_and(|facts| facts.can_force(&path) == Some(true)) {
                self.add_subtle(name.clone(), Forcing::Maybe);
            }
        }
    }
}

/// Whether a replacement removes a block with these values at `path`, and marks only other paths as forcing.
fn removes_unmarked_block(replaced: &Object, path: &Path, values: &KnownValue) -> bool {
    let Object { change, documents, .. } = replaced;
    let marked = &change.replace_paths;
    let is_unmarked = !marked.is_empty() && !marked.iter().any(|forced| overlaps(forced, path));
    if !change.tool.plans_state || !is_unmarked {
        return false;
    }

    let (old, new) = (&documents.old, &documents.new);
    let Some(before) = path.find(old) else { return false };
    let is_block = Cursor::at(old, before).elements().any(Cursor::is_map);
    let is_removed = path.find(new).is_none_or(|after| KnownValue::at(new, after) == KnownValue::default());
    is_block && is_removed && KnownValue::at(old, before) == *values
}

/// Whether one path is inside the other. Indexes are ignored, as the elements of a set have none.
fn overlaps(one: &Path, other: &Path) -> bool {
    let is_key = |step: &&Step| matches!(step, Step::Key(_));
    one.0.iter().filter(is_key).zip(other.0.iter().filter(is_key)).all(|(one, other)| one == other)
}

fn property_path(name: &str) -> Path {
    Path(vec![Step::Key(name.to_owned())])
}

/// One property as a document, which is null if the property is absent.
fn part_of(document: &Document, name: &str) -> Option<Rc<Document>> {
    let json = document.member(document.root(), name).map_or("null", |node| document.raw(node));
    pulumi_value::read(json.into(), Limits::default()).ok().map(Rc::new)
}

fn known_values(value: &SiteContext) -> [KnownValue; 2] {
    let known = |side, node: Option<NodeId>| node.map_or_default(|node| KnownValue::at(side, node));
    [known(value.documents.old, value.old), known(value.documents.new, value.new)]
}

/// Whether two values differ only in the order of lists, the layout of JSON, the types of scalars and empty values.
fn is_rearranged(differences: &Differences, site: DiffSite, depth: usize) -> bool {
    let value = SiteContext::new(differences, OldIs::Inputs, site);
    let [old, new] = known_values(&value);
    if old != new || depth == 0 {
        return false;
    }
    let words = match value.new.map(|node| value.documents.new.kind(node)) {
        _ if old.count() <= 1 => return true,
        Some(NodeKind::String) => &[EqualityWord::IamPolicy, EqualityWord::Json][..],
        _ => &[EqualityWord::Set],
    };
    words.iter().any(|word| {
        let retried = differences.retry(site, &[Term::new(Word::Equality(*word), "")]);
        let Some(inner) = retried.nested else { return retried.classification.is_same() };
        let mut remaining = inner.all.iter().filter(|each| each.classification.has_effect());
        remaining.all(|each| is_rearranged(&inner, each.site, depth - 1))
    })
}
