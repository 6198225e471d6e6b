//! Computes the properties that an update request would send.

use crate::model::node_at;
use crate::schema::{Options, UpdateBody};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, PathSyntax, Step};
use json_diff::path_set::PatternSet;
use json_diff::sort::Order;
use resource_diff::name_list::listed;
use std::cell::LazyCell;

const ALL: &str = "*";

/// With at most this many changes, looking up each property is faster than building a sorted set of all names.
const MAX_DIRECT_LOOKUPS: usize = 8;

/// Builds the smallest update request for the changed paths, so that a retry after it succeeded sends nothing.
///
/// A change to `tags.env` sends all of `tags`, unless the update mask or the exclusions name a path inside `tags`.
pub fn update_body(changed: &[Path], new: &Document, mask: &UpdateMask) -> UpdateBody {
    let is_map = new.kind(new.root()) == NodeKind::Map;
    let keys = LazyCell::new(|| new.property_names());
    // If the new document is not an object, it is sent whole, so every path counts as set.
    let is_set = |path: &Path| match &path.0[..] {
        _ if !is_map => true,
        [Step::Key(key)] => {
            let is_found_directly =
                changed.len() <= MAX_DIRECT_LOOKUPS && new.member(new.root(), key).is_some();
            is_found_directly || keys.contains(key)
        }
        _ => node_at(new, path).is_some(),
    };

    let mut body = UpdateBody { set: Vec::new(), unset: Vec::new(), withheld: Vec::new() };
    for path in changed {
        let path = if mask.names_nested_path(path) { path.clone() } else { top_level(path) };
        let list = if !mask.allows(&path) {
            &mut body.withheld
        } else if is_set(&path) {
            &mut body.set
        } else {
            &mut body.unset
        };
        list.push(path.to_string());
    }

    for list in [&mut body.set, &mut body.unset, &mut body.withheld] {
        list.order();
        list.dedup();
    }
    body
}

fn top_level(path: &Path) -> Path {
    Path(path.0.iter().take(1).cloned().collect())
}

/// Which paths an update may send.
pub struct UpdateMask {
    /// `None` allows every path.
    allowed: Option<PatternSet>,
    excluded: PatternSet,
}

impl UpdateMask {
    pub fn new(options: &Options) -> UpdateMask {
        let paths = |texts: &[String]| -> PatternSet {
            texts.iter().filter_map(|text| Path::parse(text, PathSyntax::Own).ok()).collect()
        };
        let mask = options.update_mask.as_ref().filter(|mask| !mask.iter().any(|path| path == ALL));
        UpdateMask { allowed: mask.map(|mask| paths(mask)), excluded: paths(&options.excluded_from_update) }
    }

    /// Whether an allowed or excluded path lies inside the top-level property of `path`.
    pub fn names_nested_path(&self, path: &Path) -> bool {
        let property = LazyCell::new(|| top_level(path));
        self.allowed
            .iter()
            .chain([&self.excluded])
            .any(|named| !named.is_empty() && named.lead_inside(&property))
    }

    fn allows(&self, path: &Path) -> bool {
        self.allowed.as_ref().is_none_or(|allowed| allowed.cover(path)) && !self.excluded.cover(path)
    }
}

/// Warns if the update would send none of the changes.
pub fn problem(body: Option<&UpdateBody>) -> Option<Problem> {
    let UpdateBody { set, unset, withheld } = body?;
    let sends_nothing = set.is_empty() && unset.is_empty() && !withheld.is_empty();
    let message = format!(
        "the update request would be empty: every change is outside the update mask or excluded from updates \
         ({})",
        listed(withheld.iter().map(String::as_str), ", ")
    );
    sends_nothing.then(|| Problem::new(Code::UpdateSendsNothing, message, None))
}
