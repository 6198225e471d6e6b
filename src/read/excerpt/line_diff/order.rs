//! Decides whether the hunks of a JSON list only reorder whole elements.
//!
//! Equal sets of lines do not show that, because a line may move from one element to another. So each hunk is
//! nested first. An element that the hunk cuts off must keep its place, because the rest of it is unknown.

use super::hunks::{HunkLine, Sign};
use super::items::{Content, Item, json_items};
use super::tree::{HunkNode, json_trees};
use json_diff::json::quoted;
use json_diff::sort::Order;

/// Each text has one side of all hunks, with a line `...` for each gap.
pub fn only_reorders(texts: [&str; 2]) -> bool {
    let lines = texts.map(lines_of);
    let [old, new] = lines.each_ref().map(|lines| hunks_of(lines));
    old.len() == new.len() && old.into_iter().zip(new).all(|(old, new)| is_reordered([old, new]))
}

/// Every line counts as changed, so that the parser drops none.
fn lines_of(text: &str) -> Vec<HunkLine<'_>> {
    let (mut lines, mut end) = (Vec::new(), 0);
    for line in text.lines() {
        end += line.len();
        lines.push(HunkLine { sign: Sign::Added, text: line, end, is_verbatim: true });
    }
    lines
}

fn hunks_of<'h, 't>(lines: &'h [HunkLine<'t>]) -> Vec<&'h [HunkLine<'t>]> {
    lines.split(|line| line.text == "...").filter(|hunk| !hunk.is_empty()).collect()
}

fn is_reordered(sides: [&[HunkLine]; 2]) -> bool {
    let [Some(old), Some(new)] = sides.map(json_items) else { return false };
    let (unclosed_in_old, unclosed_in_new) = (unclosed_offsets(&old), unclosed_offsets(&new));
    let Ok([old, new]) = json_trees([old, new]) else { return false };

    let differs = old.to_json().json != new.to_json().json;
    differs && sorted_text(&old, &unclosed_in_old) == sorted_text(&new, &unclosed_in_new)
}

/// The positions of the lists and objects that continue after the hunk.
fn unclosed_offsets(items: &[Item]) -> Vec<usize> {
    let mut offsets = Vec::new();
    for item in items {
        match item.content {
            Content::Opens(_) => offsets.push(item.offset),
            Content::Closes => {
                offsets.pop();
            }
            Content::Value(_) => {}
        }
    }
    offsets
}

/// Prints a node with its lists sorted. A cut node is marked, so that it equals no whole one.
fn sorted_text(node: &HunkNode, unclosed: &[usize]) -> String {
    let (text, offset) = match node {
        HunkNode::Leaf(leaf) => return leaf.json.clone(),
        HunkNode::Map(members, offset) => {
            let parts: Vec<String> =
                members.iter().map(|(key, value)| member_text(key, value, unclosed)).collect();
            (format!("{{{}}}", parts.join(",")), offset)
        }
        HunkNode::List(elements, offset) => {
            let mut parts: Vec<String> = elements.iter().map(|each| sorted_text(each, unclosed)).collect();
            parts.order();
            (format!("[{}]", parts.join(",")), offset)
        }
    };

    match offset {
        None => format!("...{text}"),
        Some(offset) if unclosed.contains(offset) => format!("{text}..."),
        Some(_) => text,
    }
}

fn member_text(key: &str, value: &HunkNode, unclosed: &[usize]) -> String {
    // Do not sort the arguments of a function such as `Fn::If`: another order gives another value.
    let text = if key.starts_with("Fn::") { value.to_json().json } else { sorted_text(value, unclosed) };
    format!("{}:{text}", quoted(key))
}
