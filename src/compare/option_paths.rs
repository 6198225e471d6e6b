//! Matches paths from options. They use Pulumi's syntax and always select list elements by index.

use json_diff::diff::DiffSite;
use json_diff::kinds::ChangeKind;
use json_diff::path::{Path, Step};
use json_diff::path_set::PatternSet;

/// Engine paths that options name.
#[derive(Debug, Default)]
pub struct OptionPaths {
    /// Where new counts as old (`ignoreChanges`).
    pub ignore_changes: PatternSet,
    /// Where a change replaces the resource (`replaceOnChanges`).
    pub replace_on_changes: PatternSet,
}

impl OptionPaths {
    /// Whether new counts as old there. That adds no element to a list and removes none.
    pub fn ignore(&self, path: &Path, site: DiffSite) -> bool {
        let is_whole_element =
            site.kind != ChangeKind::Update && matches!(path.0.last(), Some(Step::Index(_)));
        if is_whole_element { self.ignore_changes.surround(path) } else { self.ignore_changes.cover(path) }
    }
}
