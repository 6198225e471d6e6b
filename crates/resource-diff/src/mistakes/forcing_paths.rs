//! Finds the paths at which, or inside which, a difference forces replacement.

use crate::decide::{DecidedSites, SiteDecision};
use json_diff::diff::PathId;

/// A path whose rules can affect a replacement.
#[derive(Clone, Copy)]
pub struct ForcingPath {
    pub path: PathId,
    /// The depth of the deepest forcing difference at or below it.
    pub deepest: usize,
}

/// Lists them, each before the paths inside it. The root is not among them.
pub fn forcing_paths(sites: &DecidedSites) -> Vec<ForcingPath> {
    let paths = &sites.differences.paths;
    let mut deepest = vec![0; paths.count()];
    for (_, context) in sites.contexts(SiteDecision::forces_replace) {
        let mut path = context.site.path;
        let depth = paths.depth(path);
        while deepest[path.index()] < depth {
            deepest[path.index()] = depth;
            path = paths.parent(path);
        }
    }

    let all = paths.since(1).map(|path| ForcingPath { path, deepest: deepest[path.index()] });
    all.filter(|forcing| forcing.deepest > 0).collect()
}
