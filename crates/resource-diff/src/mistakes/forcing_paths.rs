//! Finds the paths at which, or inside which, a difference forces replacement.

use crate::decide::{DecidedSites, SiteDecision};
use json_diff::diff::PathId;

/// A path whose rules can affect a replacement.
pub struct ForcingPath {
    pub path: PathId,
    /// The depths of the forcing differences at or below it. From outside, one in a parsed string has the depth
    /// of that string.
    pub depths: Vec<usize>,
}

/// Lists them, each before the paths inside it. The root is not among them.
pub fn forcing_paths(sites: &DecidedSites) -> Vec<ForcingPath> {
    let paths = &sites.differences.paths;
    let mut depths = vec![Vec::new(); paths.count()];
    for (_, context) in sites.contexts(SiteDecision::forces_replace) {
        let mut path = context.site.path;
        let mut depth = paths.depth(path);
        while !depths[path.index()].contains(&depth) {
            depths[path.index()].push(depth);

            let parent = paths.parent(path);
            if paths.pair_of(parent) != paths.pair_of(path) {
                depth = paths.depth(parent);
            }
            path = parent;
        }
    }

    let all = paths.since(0).zip(depths).map(|(path, depths)| ForcingPath { path, depths });
    all.filter(|forcing| forcing.path != PathId::ROOT && !forcing.depths.is_empty()).collect()
}
