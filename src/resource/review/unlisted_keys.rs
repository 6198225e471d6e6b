//! Lists keys that are counted but not reported as findings.

use crate::resource::verdict::{Documents, ResourceDecision, visible_part};
use crate::schema::{Classification, UnlistedKey, UnlistedKeys, UnlistedKind};
use json_diff::diff::{self, DocumentPairs, NodePair, PathId, PathTree};
use json_diff::json::{Document, NodeId};
use json_diff::pulumi_value;
use std::rc::Rc;

/// The number of keys per page.
const PAGE_SIZE: usize = 500;

impl ResourceDecision {
    /// One page of the keys that the report only counts, starting at the offset `from`.
    pub fn keys(&self, documents: &Documents, kind: UnlistedKind, from: u32) -> UnlistedKeys {
        if documents.lifecycle().is_some() {
            return UnlistedKeys::default();
        }

        let classification = match kind {
            UnlistedKind::Unchanged => Classification::Unchanged,
            UnlistedKind::Unmanaged => Classification::Unmanaged,
            UnlistedKind::Ignored => Classification::Computed,
        };
        let sites_of_kind =
            self.sites.site_decisions().filter(|(decision, _)| decision.classification == classification);
        let sites_of_kind: Vec<PathId> = sites_of_kind.map(|(_, site)| site.path).collect();
        let differences = &self.sites.differences;
        if kind != UnlistedKind::Unchanged {
            return listed(&sites_of_kind, &differences.paths, &differences.pairs, from);
        }

        let (mut same, paths) = diff::find_same(documents.pair(), self.options.dialect, self.list_mode());
        let pairs =
            DocumentPairs::new(Rc::clone(&documents.old), Rc::clone(&documents.new), self.options.dialect);
        if !self.plan_metadata.undisplayed.is_empty() {
            same.retain(|path| {
                let path = paths.positional(&pairs, *path);
                visible_part(&path, &self.plan_metadata) == path
            });
        }

        let first = listed(&same, &paths, &pairs, from);
        // After the equal keys, list the masked ones that count as unchanged because the plan does not list
        // them as changed.
        let rest = listed(
            &sites_of_kind,
            &differences.paths,
            &differences.pairs,
            from.saturating_sub(same.len() as u32),
        );
        let total = first.total + rest.total;
        UnlistedKeys { total, keys: first.keys.into_iter().chain(rest.keys).take(PAGE_SIZE).collect() }
    }
}

fn listed(all: &[PathId], paths: &PathTree, pairs: &DocumentPairs, from: u32) -> UnlistedKeys {
    let key = |path: &PathId| {
        let pair = pairs.documents(paths.pair_of(*path));
        let NodePair { old, new } = paths.values(*path);
        let what = |document: &Document, node: Option<NodeId>| {
            node.and_then(|node| pulumi_value::opened(document, node, pulumi_value::type_of))
        };
        UnlistedKey {
            path: paths.path(pairs, *path).to_string(),
            old: what(pair.old, old),
            new: what(pair.new, new),
        }
    };
    UnlistedKeys {
        total: all.len() as u32,
        keys: all.iter().skip(from as usize).take(PAGE_SIZE).map(key).collect(),
    }
}
