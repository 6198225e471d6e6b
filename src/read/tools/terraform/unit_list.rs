//! Reads the list of units that Terragrunt prints before `run --all`.
//!
//! ```text
//! INFO   - Unit network          INFO   The following units will be run:
//! - Unit shop                    .
//!                                ├── network
//!                                ╰── shop
//! ```

use crate::read::tools::common::log;
use json_diff::json;
use std::collections::BTreeSet;

const TREE_HEADING: &str = "units will be run";
const ITEM_LABELS: [&str; 2] = ["- Unit ", "- Module "];

#[derive(Default)]
pub struct UnitList {
    names: BTreeSet<String>,
    is_in_tree: bool,
}

impl UnitList {
    /// Reads every list in a part of a log.
    pub fn read_log(&mut self, text: &str) {
        let may_have_list =
            ITEM_LABELS.iter().chain([&TREE_HEADING]).any(|marker| json::contains(text, marker));
        if !may_have_list {
            return;
        }

        for line in log::split(text).iter().flat_map(|stream| &stream.lines) {
            self.read_line(line.text.trim());
        }
    }

    /// Reads a line without its log prefix. Returns whether it belongs to a list.
    pub fn read_line(&mut self, line: &str) -> bool {
        if line.contains(TREE_HEADING) {
            self.is_in_tree = true;
            return true;
        }
        if let Some(name) = self.unit_in(line) {
            self.names.insert(name.to_owned());
            return true;
        }

        // Any other line ends the tree, except an empty one or the `.` that is printed as its root.
        self.is_in_tree &= line.len() <= 1;
        false
    }

    pub fn count(&self) -> usize {
        self.names.len()
    }

    fn unit_in<'l>(&self, line: &'l str) -> Option<&'l str> {
        let item = ITEM_LABELS.iter().find_map(|label| line.strip_prefix(label));
        if item.is_some() || !self.is_in_tree {
            return item;
        }
        line.trim_start_matches(['│', ' ']).strip_prefix(['├', '╰', '└'])
    }
}
