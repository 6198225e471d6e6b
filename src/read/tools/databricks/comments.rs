//! The comments on list items of a YAML rule file, which the YAML parser discards.

use std::collections::BTreeMap;

/// For each parent key (empty at the top level), the comment of every item under `category`; empty where there is none.
///
/// An item's comment is on one of its lines, above it with no blank line in between, or on the category. Only block
/// style is recognized.
pub fn item_comments<'t>(yaml: &'t str, category: &str) -> BTreeMap<&'t str, Vec<String>> {
    let mut comments: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    // The enclosing keys, each with its indentation.
    let mut keys: Vec<(usize, &str)> = Vec::new();
    let mut comment_lines = Vec::new();
    let mut category_comment = String::new();
    // The default comment for the current group: a run of items with no blank line in between.
    let mut group_comment = String::new();

    for line in yaml.lines() {
        let content = line.trim_start();
        if let Some(comment) = content.strip_prefix('#') {
            comment_lines.push(comment.trim());
            continue;
        }
        if content.is_empty() {
            group_comment.clone_from(&category_comment);
            continue;
        }

        let is_item = content.starts_with('-');
        // A list item may be aligned with its key, so its dash counts as indentation.
        let indent = line.len() - content.len() + usize::from(is_item);
        let (content, inline) = content.split_once(" #").unwrap_or((content, ""));
        let leading = std::mem::take(&mut comment_lines).join(" ");
        let line_comment = format!("{leading} {}", inline.trim()).trim().to_owned();

        while keys.pop_if(|(outer, _)| *outer >= indent).is_some() {}
        let is_in_category = keys.last().is_some_and(|(_, key)| *key == category);
        if !is_in_category {
            keys.push((indent, content.trim_end().trim_end_matches(':').trim_matches(['"', '\''])));
            category_comment.clone_from(&line_comment);
            group_comment = line_comment;
            continue;
        }

        let parent = keys.iter().nth_back(1).map_or("", |(_, key)| key);
        let items = comments.entry(parent).or_default();
        if is_item {
            if !leading.is_empty() {
                group_comment = leading;
            }
            items.push(group_comment.clone());
        }
        if !line_comment.is_empty()
            && let Some(last) = items.last_mut()
        {
            *last = line_comment;
        }
    }
    comments
}
