//! Distinguishes a list element from its siblings by its unchanged values.

use super::plain_settings::{is_locator, is_long_arn, is_plain_member, is_value_key, name_rank, plain_text};
use crate::schema::ContextValue;
use json_diff::json::NodeKind;
use json_diff::path::{Literal, Path, Step};
use json_diff::sort::Order;
use resource_diff::syntax::cursor::Cursor;
use std::collections::BTreeMap;

const MAX_CONTEXT: usize = 6;
/// How far into an element the search for a distinguishing value goes.
const MAX_DEPTH: usize = 8;
/// A larger object is a map of data.
const MAX_MEMBERS: usize = 100;

/// Whether masking shows the value at a path inside the element.
pub type VisibilityTest<'t> = &'t dyn Fn(&[Step]) -> bool;

#[derive(Clone, Default)]
pub struct ElementIdentity {
    /// Such as `[name="web"]`.
    pub selector: Option<String>,
    /// Whether the selector is a name, which needs no further context.
    pub is_named: bool,
    pub context: Vec<ContextValue>,
    /// Whether the selector or the context tells the element from a sibling.
    pub is_distinguished: bool,
}

/// A plain setting inside an element.
struct PlainSetting<'d> {
    steps: Vec<Step>,
    value: Cursor<'d>,
    /// The path and the value.
    key: String,
}

/// The plain settings of all elements of an old and a new list.
pub struct SiblingElements {
    /// How many elements on each side have a setting.
    counts: BTreeMap<String, [usize; 2]>,
    length: usize,
    /// Whether the input may omit other elements.
    is_excerpt: bool,
}

impl SiblingElements {
    pub fn new(lists: [Cursor; 2], is_excerpt: bool) -> SiblingElements {
        let mut siblings = SiblingElements { counts: BTreeMap::new(), length: 0, is_excerpt };
        for (side, list) in lists.into_iter().enumerate() {
            siblings.length = siblings.length.max(list.elements().len());
            for setting in list.elements().flat_map(settings_of) {
                siblings.counts.entry(setting.key).or_default()[side] += 1;
            }
        }
        siblings
    }

    /// Distinguishes an element from its siblings by its unchanged settings: one as the selector, and the rarest
    /// others as context. A nested setting is added only if none of these is unique. `keys` are the members that a rule
    /// declares to identify it.
    pub fn identify(
        &self,
        [old, new]: [Cursor; 2],
        keys: &[String],
        is_visible: VisibilityTest,
    ) -> ElementIdentity {
        let mut old_keys: Vec<String> = settings_of(old).into_iter().map(|setting| setting.key).collect();
        old_keys.order();
        let unchanged = settings_of(new).into_iter().filter(|each| old_keys.binary_search(&each.key).is_ok());
        let (mut members, mut nested): (Vec<_>, Vec<_>) = unchanged
            .partition(|each| each.is_title() || (each.steps.len() == 1 && !is_long_arn(each.value)));
        nested.order_by_key(|setting| setting.steps.len());
        members.retain(|member| is_visible(&member.steps));

        let selector = self.best_selector(&members, keys, new).map(|index| members.remove(index));

        let mut ranked: Vec<usize> = (0..members.len()).collect();
        ranked.order_by_key(|index| self.count(&members[*index]));
        ranked.truncate(MAX_CONTEXT);
        ranked.order();
        let mut context: Vec<&PlainSetting> = ranked.iter().map(|index| &members[*index]).collect();

        let is_identified = selector.is_some() || context.iter().any(|each| self.count(each) == 1);
        if !is_identified && self.length > 1 {
            context.extend(nested.iter().find(|each| self.count(each) == 1 && is_visible(&each.steps)));
        }

        ElementIdentity {
            is_distinguished: selector.is_some()
                || self.is_excerpt
                || context.iter().any(|each| self.count(each) < self.length),
            is_named: selector.as_ref().is_some_and(|setting| name_rank(setting.name()).is_some()),
            selector: selector.map(|setting| setting.selector()),
            context: context.into_iter().map(PlainSetting::context_value).collect(),
        }
    }

    /// A unique declared key, or else a unique name or `id`, or else the shortest unique scalar.
    fn best_selector(&self, members: &[PlainSetting], keys: &[String], element: Cursor) -> Option<usize> {
        if self.length == 1 && !self.is_excerpt && !is_named_value(element) {
            return None;
        }

        let is_key =
            |member: &PlainSetting| matches!(&member.steps[..], [Step::Key(key)] if keys.contains(key));
        // In an excerpt or a list of one, there may be no siblings to prove a value unique, so accept only a
        // name as the selector.
        let needs_name = self.is_excerpt || self.length == 1;
        let qualifies = |member: &PlainSetting| {
            matches!(member.value.kind(), NodeKind::String | NodeKind::Number)
                && self.count(member) == 1
                && (!needs_name || name_rank(member.name()).is_some())
        };
        let rank = |member: &PlainSetting| {
            let is_id = member.name().eq_ignore_ascii_case("id");
            (
                !is_key(member),
                name_rank(member.name()).unwrap_or(usize::MAX),
                !is_id,
                member.value.json().len(),
            )
        };
        (0..members.len())
            .filter(|index| qualifies(&members[*index]))
            .min_by_key(|index| rank(&members[*index]))
    }

    fn count(&self, setting: &PlainSetting) -> usize {
        self.counts.get(&setting.key).map_or(0, |[old, new]| *old.max(new))
    }
}

/// Whether an element is a name/value pair, whose value means nothing without its name.
pub fn is_named_value(element: Cursor) -> bool {
    element.has("value") || element.has("Value")
}

impl<'d> PlainSetting<'d> {
    fn new(steps: &[Step], value: Cursor<'d>) -> PlainSetting<'d> {
        let key = format!("{}={}", Path(steps.to_vec()), one_line(value));
        PlainSetting { steps: steps.to_vec(), value, key }
    }

    fn name(&self) -> &str {
        if let Some(Step::Key(key)) = self.steps.last() { key } else { "" }
    }

    /// Whether this is the title one level down, as in a dashboard's `properties.title`.
    fn is_title(&self) -> bool {
        self.steps.len() == 2 && self.name() == "title"
    }

    fn selector(&self) -> String {
        if self.is_title() {
            return format!("[{}]", self.key);
        }

        let value =
            self.value.text().map_or_else(|| Literal::Bare(self.value.json().to_owned()), Literal::Text);
        Path(vec![Step::Match(vec![(self.name().to_owned(), value)])]).to_string()
    }

    fn context_value(&self) -> ContextValue {
        ContextValue { path: Path(self.steps.clone()).to_string(), text: one_line(self.value) }
    }
}

fn one_line(value: Cursor) -> String {
    if value.kind() != NodeKind::List {
        return value.json().to_owned();
    }
    format!("[{}]", value.elements().map(Cursor::json).collect::<Vec<_>>().join(", "))
}

fn settings_of(element: Cursor) -> Vec<PlainSetting> {
    let mut settings = Vec::new();
    collect(element, &mut Vec::new(), &mut settings);
    settings
}

/// Enters nested blocks and lists. A nested object may be a map, so only its title and a policy's principal count.
fn collect<'d>(object: Cursor<'d>, steps: &mut Vec<Step>, settings: &mut Vec<PlainSetting<'d>>) {
    let members = object.members();
    if steps.len() >= MAX_DEPTH || members.len() > MAX_MEMBERS || object.is_special() {
        return;
    }

    for (key, value) in members {
        steps.push(Step::Key(key.clone()));
        if is_plain_member(object, &key, value) || (key == "Resource" && is_long_arn(value)) {
            settings.push(PlainSetting::new(steps, value));
        } else if key == "Principal" {
            for (kind, principal) in value.members().filter(|(_, each)| plain_text(*each).is_some()) {
                settings.push(PlainSetting::new(&[&steps[..], &[Step::Key(kind)]].concat(), principal));
            }
        } else if let Some(title) = value
            .get("title")
            .filter(|title| steps.len() == 1 && !is_value_key(&key) && plain_text(*title).is_some())
        {
            settings.push(PlainSetting::new(&[Step::Key(key.clone()), Step::Key("title".to_owned())], title));
        } else if !is_value_key(&key) || key == "values" {
            collect_elements(value, key == "Action", steps, settings);
        }
        steps.pop();
    }
}

fn collect_elements<'d>(
    list: Cursor<'d>,
    are_actions: bool,
    steps: &mut Vec<Step>,
    settings: &mut Vec<PlainSetting<'d>>,
) {
    for (index, element) in (0..).zip(list.elements().take(MAX_MEMBERS)) {
        steps.push(Step::Index(index));
        if plain_text(element).is_some_and(|text| are_actions || is_locator(&text)) {
            settings.push(PlainSetting::new(steps, element));
        } else {
            collect(element, steps, settings);
        }
        steps.pop();
    }
}
