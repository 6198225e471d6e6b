//! Names the list elements on the path to a difference, and collects their context.

use super::siblings::{ElementIdentity, SiblingElements, is_named_value};
use crate::resource::review::ReviewedResource;
use crate::schema::ElementContext;
use json_diff::diff::{PathId, PathPart};
use json_diff::json::{Document, NodeId};
use json_diff::path::{HIDDEN_PARENT, Path, Step, hidden_parent};
use resource_diff::compare::{Differences, key_names};
use resource_diff::syntax::cursor::Cursor;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Deeper lists keep their indexes and their pairing, which keeps the work linear.
pub const MAX_LIST_DEPTH: usize = 32;
/// Longer lists keep their indexes: proving a selector unique reads every element, which would take seconds.
const MAX_LIST_LENGTH: usize = 10_000;

/// The labeled elements on a path, outermost first.
#[derive(Clone, Default)]
pub struct PathLabel(Vec<Rc<LabeledElement>>);

struct LabeledElement {
    path: Path,
    identity: ElementIdentity,
    has_index: bool,
}

impl PathLabel {
    /// Keeps the names of those elements that another label of the same path names alike.
    pub fn agreeing_with(mut self, other: &PathLabel) -> PathLabel {
        for (own, other) in self.0.iter_mut().zip(&other.0) {
            if own.identity.selector != other.identity.selector {
                let LabeledElement { path, has_index, .. } = &**own;
                let identity = ElementIdentity::default();
                *own = Rc::new(LabeledElement { path: path.clone(), identity, has_index: *has_index });
            }
        }
        self
    }

    /// Prints a path with selectors in place of indexes.
    pub fn text(&self, path: &Path) -> String {
        let mut text = String::new();
        let mut start = 0;
        for element in &self.0 {
            let end = element.path.0.len();
            let unknown_index = (!element.has_index).then_some("[?]");
            if let Some(selector) = element.identity.selector.as_deref().or(unknown_index)
                && (start + 1..=path.0.len()).contains(&end)
            {
                push_steps(&mut text, &path.0[start..end - 1]);
                text.push_str(selector);
                start = end;
            }
        }
        push_steps(&mut text, &path.0[start..]);
        text
    }

    /// The context of the innermost element, and of outer ones without a name.
    /// Context that distinguishes nothing still says what a security setting applies to.
    pub fn context(&self, is_security_setting: &dyn Fn() -> bool) -> Option<Vec<ElementContext>> {
        let is_described =
            |element: &Rc<LabeledElement>| element.identity.is_named || !element.identity.context.is_empty();
        let innermost = self.0.iter().rposition(is_described)?;

        let mut context = Vec::new();
        for (index, element) in self.0.iter().enumerate() {
            let values = &element.identity.context;
            let is_candidate = !values.is_empty() && (index == innermost || !element.identity.is_named);
            if is_candidate && (element.identity.is_distinguished || is_security_setting()) {
                context.push(ElementContext { element: element.path.to_string(), values: values.clone() });
            }
        }
        (!context.is_empty()).then_some(context)
    }
}

fn push_steps(text: &mut String, steps: &[Step]) {
    let mut steps = steps.to_vec();
    // `Path` prints an inner `…` as a hidden parent only below an outermost one. If that one is already in
    // `text`, turn the leading `…` into an outermost one, so that it is not printed as an ordinary key.
    if let Some(Step::Key(key)) = steps.first_mut()
        && key == HIDDEN_PARENT
        && text.contains(HIDDEN_PARENT)
    {
        *key = hidden_parent(0);
    }

    let printed = Path(steps).to_string();
    if !text.is_empty() && !printed.is_empty() && !printed.starts_with('[') {
        text.push('.');
    }
    text.push_str(&printed);
}

/// Labels the paths of one comparison.
pub struct Labeler<'r> {
    reviewed: &'r ReviewedResource,
    siblings: BTreeMap<Path, Rc<SiblingElements>>,
    elements: BTreeMap<PathId, Rc<LabeledElement>>,
}

impl<'r> Labeler<'r> {
    pub fn new(reviewed: &'r ReviewedResource) -> Labeler<'r> {
        Labeler { reviewed, siblings: BTreeMap::new(), elements: BTreeMap::new() }
    }

    /// Extends the label of the compared value to a path inside it.
    pub fn label(&mut self, compared: &Differences, base: &PathLabel, id: PathId) -> PathLabel {
        let mut label = base.clone();
        for element in ancestry(compared, id).into_iter().skip(1) {
            if !matches!(compared.paths.part(element), PathPart::Index(_) | PathPart::Keyed { .. }) {
                continue;
            }
            if !self.elements.contains_key(&element) {
                let lists = values_at(compared, compared.paths.parent(element));
                let path = compared.paths.path(&compared.pairs, element);
                let labeled = self.element(path, lists, values_at(compared, element));
                self.elements.insert(element, labeled);
            }
            label.0.push(Rc::clone(&self.elements[&element]));
        }
        label
    }

    /// Labels a path that means the same in both documents.
    pub fn label_in(&mut self, documents: [&Document; 2], path: &Path) -> PathLabel {
        let values = |length: usize| {
            let prefix = Path(path.0[..length].to_vec());
            let [old, new] = documents.map(|document| Some(Cursor::at(document, prefix.find(document)?)));
            Some([old?, new?])
        };
        let indexes =
            (0..path.0.len().min(MAX_LIST_DEPTH)).filter(|at| matches!(path.0[*at], Step::Index(_)));
        PathLabel(
            indexes
                .map(|at| self.element(Path(path.0[..=at].to_vec()), values(at), values(at + 1)))
                .collect(),
        )
    }

    fn element(
        &mut self,
        path: Path,
        lists: Option<[Cursor; 2]>,
        values: Option<[Cursor; 2]>,
    ) -> Rc<LabeledElement> {
        let identity = lists.zip(values).map(|(lists, values)| self.identify(&path, lists, values));
        let has_index = !self.reviewed.omits_indexes(&list_of(&path));
        Rc::new(LabeledElement { path, identity: identity.unwrap_or_default(), has_index })
    }

    /// Finds the unchanged settings that tell a reader which list element is at `path`. `lists` and `values` are the
    /// old and new list and element. The result is empty if the element cannot or need not be identified.
    pub fn identify(&mut self, path: &Path, lists: [Cursor; 2], values: [Cursor; 2]) -> ElementIdentity {
        let (reviewed, list) = (self.reviewed, list_of(path));
        if !values.iter().all(|value| value.is_map()) || reviewed.has_positional_scope(path) {
            return ElementIdentity::default();
        }

        // Identify nothing in a very long list, or in a block written as an object, which has no siblings.
        if lists.iter().any(|list| list.is_map() || list.length() as usize > MAX_LIST_LENGTH) {
            return ElementIdentity::default();
        }

        let is_excerpt = reviewed.is_excerpt(&list);
        let is_sole = !is_excerpt && lists.iter().all(|list| list.length() == 1);
        let needs_context = !is_sole || reviewed.knowledge().security_sensitive(path).is_some();
        if !needs_context && !is_named_value(values[1]) {
            return ElementIdentity::default();
        }

        let is_visible = |steps: &[Step]| {
            let (masking, rules) =
                (&reviewed.explained.masking, reviewed.decision().sites.differences.rules());
            values.iter().all(|element| masking.shows_unchanged(rules, *element, path, steps))
        };
        let keys = reviewed.declared_keys(&list);
        let siblings = self.siblings.entry(list).or_insert_with(|| reviewed.siblings(lists, is_excerpt));
        let mut identity = siblings.identify(values, &keys, &is_visible);
        if !needs_context {
            identity.context.clear();
        }
        identity
    }
}

/// The nodes of a list in the resource's own documents, and whether it is an excerpt.
type SiblingKey = ([NodeId; 2], bool);

#[derive(Default)]
pub struct SiblingCache(RefCell<BTreeMap<SiblingKey, Rc<SiblingElements>>>);

impl ReviewedResource {
    /// The members that the user's `keyed` rule names for a list.
    fn declared_keys(&self, list: &Path) -> Vec<String> {
        let rule = self.decision().sites.differences.rules().at(list).resolved.equality;
        rule.filter(|rule| rule.source.is_none())
            .and_then(|rule| key_names(&rule.equalities))
            .unwrap_or_default()
    }

    /// Rows and each piece of advice label the same lists.
    fn siblings(&self, lists: [Cursor; 2], is_excerpt: bool) -> Rc<SiblingElements> {
        let read = || Rc::new(SiblingElements::new(lists, is_excerpt));
        if !lists[0].is_in(&self.documents.old) || !lists[1].is_in(&self.documents.new) {
            return read();
        }
        let key = (lists.map(|list| list.location().1), is_excerpt);
        Rc::clone(self.cache.siblings.0.borrow_mut().entry(key).or_insert_with(read))
    }
}

fn list_of(element: &Path) -> Path {
    Path(element.0[..element.0.len().saturating_sub(1)].to_vec())
}

/// The paths from the root down to `id`, up to the depth limit.
pub fn ancestry(compared: &Differences, id: PathId) -> Vec<PathId> {
    let parent = |id: &PathId| (*id != PathId::ROOT).then(|| compared.paths.parent(*id));
    let mut ancestors: Vec<PathId> = std::iter::successors(Some(id), parent).collect();
    ancestors.reverse();
    ancestors.truncate(MAX_LIST_DEPTH);
    ancestors
}

/// The old and the new value at a path, if both exist.
pub fn values_at(compared: &Differences, id: PathId) -> Option<[Cursor<'_>; 2]> {
    let (pair, values) = (compared.pair_at(id), compared.paths.values(id));
    Some([Cursor::at(&pair.old, values.old?), Cursor::at(&pair.new, values.new?)])
}
