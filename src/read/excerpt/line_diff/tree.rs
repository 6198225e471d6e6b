//! Nests the items of a hunk by their indentation.
//!
//! A hunk can start at any depth. Each indentation that is less than all before it is a *level* whose parent is hidden:
//!
//! ```text
//!       weight: 10        a map, the end of an element
//!     - host: birch       a list
//!   timeout: 9            a map
//! ```
//!
//! That is `{"…": [{"weight": 10}, {"host": "birch"}], "timeout": 9}`. Both sides get the levels of both, so their hidden parents
//! always correspond, and only lines that the hunk shows can differ.

use super::comments::ChangedComments;
use super::hunks::{Hunk, HunkLine, Sign, Unread, is_json_member};
use super::items::{Container, Content, Item, Leaf, json_items, yaml_items};
use crate::secrets::is_variable_value;
use indexmap::IndexMap;
use json_diff::json::push_quoted;
use json_diff::path::{HIDDEN_PARENT, hidden_parent};
use json_diff::sort::Gather;
use resource_diff::syntax::{Annotations, JsonWriter};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::Peekable;
use std::vec::IntoIter;

/// Bounds recursion.
const MAX_DEPTH: usize = 200;

const NO_KEYS: Unread = "it has no keys";
const MIXED_LEVEL: Unread = "members and list elements have the same indentation";
const TOO_DEEP: Unread = "it is nested too deeply";

/// The distance between a dash's item and a member on the same line.
const MEMBER_OFFSET: usize = 1;

#[derive(Clone)]
pub enum HunkNode {
    Leaf(Leaf),
    /// With its position in the input, if the hunk shows its start.
    Map(IndexMap<String, HunkNode>, Option<usize>),
    List(Vec<HunkNode>, Option<usize>),
}

impl HunkNode {
    fn empty(container: Container, offset: Option<usize>) -> HunkNode {
        match container {
            Container::Map => HunkNode::Map(IndexMap::new(), offset),
            Container::List => HunkNode::List(Vec::new(), offset),
        }
    }

    pub fn member(&self, key: &str) -> Option<&HunkNode> {
        if let HunkNode::Map(members, _) = self { members.get(key) } else { None }
    }

    pub fn json_of(&self, key: &str) -> Option<&str> {
        if let Some(HunkNode::Leaf(leaf)) = self.member(key) { Some(&leaf.json) } else { None }
    }

    fn add(&mut self, key: Option<String>, child: HunkNode) -> Result<(), Unread> {
        match (self, key) {
            (HunkNode::List(elements, _), None) => elements.push(child),
            (HunkNode::Map(members, _), Some(key)) => {
                if members.insert(key, child).is_some() {
                    return Err("it repeats a key");
                }
            }
            _ => return Err(MIXED_LEVEL),
        }
        Ok(())
    }

    fn below_hidden_parent(self) -> HunkNode {
        HunkNode::Map(IndexMap::from([(HIDDEN_PARENT.to_owned(), self)]), None)
    }

    pub fn to_json(&self) -> JsonWriter {
        let mut out = JsonWriter::default();
        self.write(&mut out);
        out
    }

    fn write(&self, out: &mut JsonWriter) {
        match self {
            HunkNode::Leaf(leaf) => {
                let start = out.json.len();
                out.mark(leaf.range.start);
                out.json.push_str(&leaf.json);
                out.mark(leaf.range.end);
                if leaf.is_ambiguous {
                    out.warn_of_ambiguity(start);
                }
            }
            HunkNode::Map(members, offset) => {
                offset.inspect(|offset| out.mark(*offset));
                out.json.push('{');
                for (key, value) in members {
                    out.separate();
                    push_quoted(&mut out.json, key);
                    out.json.push(':');
                    value.write(out);
                }
                out.json.push('}');
            }
            HunkNode::List(elements, offset) => {
                offset.inspect(|offset| out.mark(*offset));
                out.json.push('[');
                for element in elements {
                    out.separate();
                    element.write(out);
                }
                out.json.push(']');
            }
        }
    }
}

/// The old and the new side of a hunk.
#[derive(Clone)]
pub struct HunkTrees {
    pub sides: [HunkNode; 2],
    /// Whether they are the top level of their document.
    pub is_rooted: bool,
    pub is_json: bool,
    pub comments: ChangedComments,
}

/// An indentation whose parent is hidden. Closing brackets alone do not show its container.
type HunkLevel = (usize, Option<Container>);

impl HunkTrees {
    pub fn read(hunk: &Hunk, annotations: Annotations) -> Result<HunkTrees, Unread> {
        let (mut items, is_json, comments) = items_of(hunk, annotations)?;
        if !hunk.has_header {
            check_is_diff(hunk, &items, is_json)?;
        }
        settle_last_key(&mut items)?;

        let levels = levels_of(&items)?;
        let Some(&(outermost, _)) = levels.last() else { return without_items(comments) };
        let [old, new] = items.map(|items| tree_of(items, &levels, is_json));
        let mut sides = [old?, new?];
        separate_nameless_value(sides.each_mut());

        if is_json {
            return if outermost == 0 { json_roots(sides) } else { Ok(unrooted(sides)) };
        }
        let is_manifest =
            |side: &HunkNode| ["apiVersion", "kind", "metadata"].iter().all(|key| side.member(key).is_some());
        let is_whole_list = hunk.starts_file && levels == [(1, Some(Container::List))];
        let is_rooted = (hunk.has_header && outermost == 0) || is_whole_list || sides.iter().all(is_manifest);
        Ok(HunkTrees { sides, is_rooted, is_json, comments })
    }
}

/// Nests both sides of a hunk of JSON as they are, without looking for the document's root.
pub fn json_trees(items: [Vec<Item>; 2]) -> Result<[HunkNode; 2], Unread> {
    let levels = levels_of(&items)?;
    let [old, new] = items.map(|items| tree_of(items, &levels, true));
    Ok([old?, new?])
}

fn unrooted(sides: [HunkNode; 2]) -> HunkTrees {
    HunkTrees { sides, is_rooted: false, is_json: true, comments: ChangedComments::default() }
}

fn without_items(comments: ChangedComments) -> Result<HunkTrees, Unread> {
    if comments.is_empty() {
        return Err("only blank lines change");
    }

    let empty = HunkNode::empty(Container::Map, None);
    Ok(HunkTrees { sides: [empty.clone(), empty], is_rooted: true, is_json: false, comments })
}

/// A hunk may start at the unchanged `value` of a variable, which is redacted for lack of a name. This moves it from its list to a
/// hidden parent of its own, so that the other elements stay readable. It is kept because a changed line may copy a secret from it.
fn separate_nameless_value(mut sides: [&mut HunkNode; 2]) {
    let [Some(old), Some(new)] = sides.each_mut().map(|side| cut_child(side)) else { return };
    let has_value =
        matches!(old, HunkNode::Map(members, None) if members.keys().any(|key| is_variable_value(key)));
    if !has_value || old.to_json().json != new.to_json().json {
        return separate_nameless_value([old, new]);
    }

    for side in sides {
        let HunkNode::List(elements, None) = side else { continue };
        let nameless = (hidden_parent(1), elements.remove(0));
        let rest = (HIDDEN_PARENT.to_owned(), HunkNode::List(std::mem::take(elements), None));
        *side = HunkNode::Map([nameless, rest].into(), None);
    }
}

/// The child in which the hunk starts, if it starts inside this node.
fn cut_child(node: &mut HunkNode) -> Option<&mut HunkNode> {
    match node {
        HunkNode::Map(members, None) => members.get_mut(HIDDEN_PARENT),
        HunkNode::List(elements, None) => elements.first_mut(),
        _ => None,
    }
}

/// The items of both sides, whether they are JSON, and the comments that change.
fn items_of(
    hunk: &Hunk,
    annotations: Annotations,
) -> Result<([Vec<Item>; 2], bool, ChangedComments), Unread> {
    let lines = [Sign::Added, Sign::Removed]
        .map(|other| hunk.lines.iter().filter(|line| line.sign != other).copied().collect::<Vec<HunkLine>>());
    if let [Some(old), Some(new)] = lines.each_ref().map(|lines| json_items(lines))
        && !(old.is_empty() && new.is_empty())
    {
        return Ok(([old, new], true, ChangedComments::default()));
    }

    let [old, new] = lines.each_ref().map(|lines| yaml_items(lines, annotations));
    let ((old, old_comments), (new, new_comments)) = (old?, new?);
    let sides = [old, new];

    // Refuse a hunk with JSON members that did not parse as JSON. Read as YAML, `"size": 20,` would have the
    // string `20,` as its value.
    let json_lines: BTreeSet<usize> = hunk
        .lines
        .iter()
        .filter(|line| is_json_member(line.text))
        .map(|line| line.offset_of(line.text.trim_start()))
        .gather();
    if sides.iter().flatten().any(|item| json_lines.contains(&item.offset)) {
        return Err("a line is not valid JSON");
    }
    Ok((sides, false, ChangedComments::new(&old_comments, &new_comments)))
}

/// Without a header, `-` may start an element of a YAML list, and either sign one of a Markdown list.
fn check_is_diff(hunk: &Hunk, sides: &[Vec<Item>; 2], is_json: bool) -> Result<(), Unread> {
    let has_key = |item: &Item| {
        item.key.is_some() || matches!(&item.content, Content::Value(leaf) if leaf.json.starts_with('{'))
    };
    if !sides.iter().flatten().any(has_key) {
        return Err(NO_KEYS);
    }

    let [removed, added] = sides.each_ref().map(|items| {
        items
            .iter()
            .filter(|item| item.is_changed)
            .filter_map(|item| item.key.as_deref())
            .gather::<BTreeSet<_>>()
    });
    let starts_with_context = hunk.lines.first().is_some_and(|line| !line.is_changed());
    let is_nested =
        starts_with_context && hunk.lines.iter().any(|line| line.is_changed() && line.indent() >= 2);
    if is_json || is_nested || !removed.is_disjoint(&added) { Ok(()) } else { Err("it may be a list") }
}

/// A last line that opens a value does not show that the value is null or empty.
fn settle_last_key(sides: &mut [Vec<Item>; 2]) -> Result<(), Unread> {
    if end_on_same_key(sides) {
        return Ok(());
    }

    for (own, other) in [(0, 1), (1, 0)] {
        let Some(last @ Item { content: Content::Opens(container), .. }) = sides[own].last() else {
            continue;
        };
        if last.is_changed {
            return Err("it ends on a changed key without its value");
        }

        // If the other side shows this key's first child, use it to tell whether the key
        // opens a list or a map.
        let child = sides[other]
            .iter()
            .skip_while(|item| (item.offset, item.indent) != (last.offset, last.indent))
            .nth(1);
        let container = container.or(child.filter(|child| child.indent > last.indent).and_then(Item::parent));
        if let Some(last) = sides[own].last_mut() {
            last.content = Content::Opens(container);
        }
    }
    Ok(())
}

/// The value of such a key follows the hunk, so both sides have the same.
fn end_on_same_key([old, new]: &[Vec<Item>; 2]) -> bool {
    let (Some(old), Some(new)) = (old.last(), new.last()) else { return false };
    let open_alike =
        matches!((&old.content, &new.content), (Content::Opens(one), Content::Opens(other)) if one == other);
    open_alike && old.key.is_some() && old.key == new.key && old.indent == new.indent
}

/// From the innermost on.
fn levels_of(sides: &[Vec<Item>; 2]) -> Result<Vec<HunkLevel>, Unread> {
    let mut levels: BTreeMap<usize, Option<Container>> = BTreeMap::new();
    for items in sides {
        let mut least = usize::MAX;
        for item in items {
            if item.indent > least {
                continue;
            }
            least = item.indent;

            let container = levels.entry(least).or_default();
            if container.zip(item.parent()).is_some_and(|(known, shown)| known != shown) {
                return Err(MIXED_LEVEL);
            }
            *container = container.or(item.parent());
        }
    }

    if levels.len() > MAX_DEPTH {
        return Err(TOO_DEEP);
    }
    Ok(levels.into_iter().rev().collect())
}

type Items = Peekable<IntoIter<Item>>;

fn tree_of(items: Vec<Item>, levels: &[HunkLevel], is_json: bool) -> Result<HunkNode, Unread> {
    let mut items = items.into_iter().peekable();
    let mut inner: Option<(usize, HunkNode)> = None;

    for &(indent, container) in levels {
        let mut node = HunkNode::empty(container.unwrap_or(Container::Map), None);
        if let Some((inner_indent, child)) = inner {
            // YAML can close several levels at once, so the preceding block may be deep inside an element of
            // this list. Unless it is aligned as the element's own members, put it below a hidden parent.
            let is_element =
                is_json || (inner_indent == indent + MEMBER_OFFSET && matches!(child, HunkNode::Map(..)));
            match container {
                Some(Container::List) if is_element => node.add(None, child)?,
                Some(Container::List) => node.add(None, child.below_hidden_parent())?,
                _ => node.add(Some(HIDDEN_PARENT.to_owned()), child)?,
            }
        }
        add_block(&mut node, &mut items, indent, MAX_DEPTH)?;
        inner = Some((indent, node));
    }

    match inner {
        Some((_, root)) if items.peek().is_none() => Ok(root),
        _ => Err("its indentation is inconsistent"),
    }
}

/// Adds the next items at one indentation, with everything inside them.
fn add_block(parent: &mut HunkNode, items: &mut Items, indent: usize, depth: usize) -> Result<(), Unread> {
    if depth == 0 {
        return Err(TOO_DEEP);
    }

    while let Some(item) = items.next_if(|item| item.indent == indent) {
        let first_child =
            items.peek().filter(|next| next.indent > indent).map(|next| (next.indent, next.parent()));
        let child = match (item.content, first_child) {
            (Content::Closes, _) => continue,
            (Content::Value(leaf), _) => HunkNode::Leaf(leaf),
            (Content::Opens(container), Some((child_indent, of_child))) => {
                let mut child =
                    HunkNode::empty(container.or(of_child).ok_or(MIXED_LEVEL)?, Some(item.offset));
                add_block(&mut child, items, child_indent, depth - 1)?;
                child
            }
            (Content::Opens(Some(container)), None) => HunkNode::empty(container, Some(item.offset)),
            (Content::Opens(None), None) => HunkNode::Leaf(Leaf {
                json: "null".to_owned(),
                range: item.offset..item.offset,
                is_ambiguous: false,
            }),
        };
        parent.add(item.key, child)?;
    }
    Ok(())
}

/// In JSON, the one value in column one is the document.
fn json_roots(sides: [HunkNode; 2]) -> Result<HunkTrees, Unread> {
    if !sides.iter().all(holds_only_root) {
        return Ok(unrooted(sides));
    }

    let [old, new] = sides.map(|side| match side {
        HunkNode::List(mut elements, _) => elements.pop(),
        HunkNode::Map(mut members, _) => members.pop().map(|(_, root)| root),
        HunkNode::Leaf(_) => None,
    });
    let is_scalar =
        |root: &HunkNode| matches!(root, HunkNode::Leaf(leaf) if !leaf.json.starts_with(['{', '[']));
    if old.iter().chain(&new).any(is_scalar) {
        return Err(NO_KEYS);
    }

    // An added or deleted file has no root on one side, so use an empty object there.
    let sides = [old, new].map(|root| root.unwrap_or_else(|| HunkNode::empty(Container::Map, None)));
    Ok(HunkTrees { sides, is_rooted: true, is_json: true, comments: ChangedComments::default() })
}

/// A list whose start is hidden does not count, because its indexes are unknown.
fn holds_only_root(top: &HunkNode) -> bool {
    match top {
        HunkNode::List(elements, _) => {
            elements.len() <= 1 && !matches!(elements.first(), Some(HunkNode::List(_, None)))
        }
        HunkNode::Map(members, _) => {
            members.len() == 1 && matches!(top.member(HIDDEN_PARENT), Some(HunkNode::Map(..)))
        }
        HunkNode::Leaf(_) => false,
    }
}
