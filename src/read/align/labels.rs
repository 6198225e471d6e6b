//! Removes the labels that two sides keep when each is copied from a provider's log.
//!
//! `olds: {"ttl": 300}` and `news: {"ttl": "300"}` become `{"ttl": 300}` and `{"ttl": "300"}`. Other sole
//! keys are never labels, because that would equate `allow` with `deny`.

use super::{AlignedPair, NEW, OLD};
use crate::read::sides::REQUEST_KEYS;
use crate::schema::Options;
use json_diff::json::Document;
use json_diff::path::{Path, PathSyntax, Step};
use resource_diff::rules::Rules;
use resource_diff::syntax::cursor::Cursor;
use std::ops::Range;

/// The range of the object under `label`, if the document has nothing else.
fn labeled_object(root: Cursor, label: &str) -> Option<Range<usize>> {
    let value = root.get(label)?;
    // Do not unwrap a special value such as a Pulumi secret: its members are not attributes.
    let is_plain_object = value.is_map() && !value.is_special();
    (root.entries().len() == 1 && is_plain_object).then(|| value.range())
}

/// Whether a path of the user starts with a label, which makes that an ordinary key.
fn is_label_named(rules: &Rules, options: &Options) -> bool {
    let is_named = |path: &Path| path.name().is_some_and(|name| REQUEST_KEYS.contains(&name));
    let mut of_options = options.ignore_changes.iter().chain(&options.replace_on_changes);

    rules.rules().iter().any(|rule| is_named(&rule.pattern))
        || of_options.any(|text| Path::parse(text, PathSyntax::Engine).is_ok_and(|path| is_named(&path)))
}

impl AlignedPair {
    /// The JSON of the old and the new input without their labels, but otherwise not aligned.
    pub fn unlabeled<'d>(&self, inputs: [&'d Document; 2]) -> [&'d str; 2] {
        [OLD, NEW].map(|side| {
            let node = self.labels[side].find(inputs[side]).unwrap_or(inputs[side].root());
            inputs[side].raw(node)
        })
    }

    /// Returns `None` if the documents are not labeled. `rules` are the user's.
    pub fn remove_labels(&mut self, rules: &Rules, options: &Options) -> Option<()> {
        let roots = self.roots();
        let [old, new] = [OLD, NEW].map(|side| labeled_object(roots[side], REQUEST_KEYS[side]));
        let objects = [old?, new?];
        if is_label_named(rules, options) {
            return None;
        }

        for (side, inner) in objects.into_iter().enumerate() {
            let outer = self.roots()[side].range();
            let edits =
                vec![(outer.start..inner.start, String::new()), (inner.end..outer.end, String::new())];
            self.edit(side, edits)?;
            self.labels[side] = Path(vec![Step::Key(REQUEST_KEYS[side].to_owned())]);
        }
        self.note(OLD, "`olds` and `news` are read as labels, so the keys inside them are compared");
        Some(())
    }
}
