//! Compares values again for display or for a diagnostic, under the same rules. The results decide no verdict.

use super::differences::Differences;
use super::old_role::OldRole;
use super::option_paths::OptionPaths;
use json_diff::diff::{
    DiffSite, DocumentPair, DocumentPairs, ListMode, NodePair, PairId, PairedElement, PathId, PathPart, find,
    find_below,
};
use json_diff::json::Document;
use json_diff::kinds::{ChangeKind, Embedded};
use json_diff::pulumi_value::has_opaque;
use json_diff::sort::Order;
use std::rc::Rc;

const WHOLE: DiffSite = DiffSite { path: PathId::ROOT, kind: ChangeKind::Update };

impl Differences {
    /// The JSON of both values at a path, if both exist.
    pub fn json_at(&self, path: PathId) -> Option<[&str; 2]> {
        let (pair, values) = (self.pair_at(path), self.paths.values(path));
        Some([pair.old.raw(values.old?), pair.new.raw(values.new?)])
    }

    /// Compares the elements of a list as they are paired.
    #[must_use]
    pub fn with_pairing(&self, list: PathId, elements: &[PairedElement]) -> Differences {
        let pair = self.pair_at(list);
        let mut inner = self.trial(DiffSite { path: list, ..WHOLE });
        let mut base = PathId::ROOT;
        // If the list is in an embedded document, such as a JSON string, mark it as embedded in the new
        // comparison too. Types and empty values matter there.
        if self.is_in_text(list) {
            let embedded = inner.pairs.push(DocumentPair { container: PathId::ROOT, ..pair.clone() });
            base = inner.add_inner_path(WHOLE, true, embedded, self.paths.values(list));
        }

        let is_unchanged = |old, new| pair.old.raw(old) == pair.new.raw(new) && !has_opaque(&pair.new, new);
        for &PairedElement { values, index, .. } in elements {
            if values.old.zip(values.new).is_some_and(|(old, new)| is_unchanged(old, new)) {
                continue;
            }
            let path = inner.paths.below(base, PathPart::Index(index), values);
            inner.resolve_new_paths();
            match values {
                NodePair { old: None, .. } => inner.push_plain(DiffSite { path, kind: ChangeKind::Add }),
                NodePair { new: None, .. } => inner.push_plain(DiffSite { path, kind: ChangeKind::Delete }),
                _ => inner.compare_below(path),
            }
        }
        inner
    }

    /// Compares the old elements that a list keeps with themselves in their new order, by position.
    #[must_use]
    pub fn with_order_alone(&self, list: PathId, elements: &[PairedElement]) -> Differences {
        let (document, old) = (&self.pair_at(list).old, self.paths.values(list).old);
        let documents = [Rc::clone(document), Rc::clone(document)];
        let mut inner =
            self.trial_of(DiffSite { path: list, ..WHOLE }, documents, NodePair { old, new: old });

        let reordered: Vec<_> =
            elements.iter().filter_map(|each| each.values.new.and(each.values.old)).collect();
        let mut original = reordered.clone();
        original.order();

        for (index, (old, new)) in (0..).zip(original.into_iter().zip(reordered)) {
            if old != new {
                inner.compare_element(PathId::ROOT, PathPart::Index(index), NodePair::both(old, new));
            }
        }
        inner
    }

    /// Finds where the old value at a path differs from another value. The sites are not yet classified.
    pub fn with_new_value(&self, path: PathId, new: Document) -> (Differences, Vec<DiffSite>) {
        let (pair, root) = (self.pair_at(path), new.root());
        let old = self.paths.values(path).old.unwrap_or(pair.old.root());
        let documents = [Rc::clone(&pair.old), Rc::new(new)];
        let mut inner = self.trial_of(DiffSite { path, ..WHOLE }, documents, NodePair::both(old, root));

        let documents = inner.pairs.documents(PairId::MAIN);
        let found = find_below(documents, pair.dialect, &mut inner.paths, PathId::ROOT, old, root);
        inner.resolve_new_paths();
        (inner, found.sites)
    }

    /// Compares the inputs with another role for the old one. The sites are not yet classified.
    pub(crate) fn with_old_role(&self, old_role: OldRole) -> (Differences, Vec<DiffSite>) {
        let DocumentPair { old, new, dialect, .. } = self.pairs.pair(PairId::MAIN);
        let (found, paths) = find(self.pairs.documents(PairId::MAIN), *dialect, ListMode::Positions);
        let pairs = DocumentPairs::new(Rc::clone(old), Rc::clone(new), *dialect);

        let options = OptionPaths { old_role, ..OptionPaths::clone(&self.option_paths) };
        (Differences::new(pairs, paths, Rc::clone(self.rules()), Rc::new(options)), found.sites)
    }

    /// Compares the documents that a site's values hold.
    #[must_use]
    pub fn with_documents(&self, site: DiffSite, [old, new]: [Document; 2], format: Embedded) -> Differences {
        let roots = NodePair::both(old.root(), new.root());
        let mut inner = self.trial(site);
        let pair = inner.inner_pair(WHOLE, Rc::new(old), Rc::new(new), Some(format));
        let base = inner.add_inner_path(WHOLE, true, pair, roots);
        inner.compare_below(base);
        inner
    }
}
