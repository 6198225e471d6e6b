//! Selects the differences in which to look for the change that a rule has missed.

use crate::decide::SiteDecision;

#[derive(Clone, Copy)]
pub enum SearchedSites {
    /// Those that pass a test.
    Among(fn(SiteDecision) -> bool),
    /// All that a provider sees if it applies no normalizer. It compares a string whole, so each key of a
    /// changed string counts.
    AsWritten,
}

impl SearchedSites {
    pub(super) fn test(self) -> fn(SiteDecision) -> bool {
        match self {
            SearchedSites::Among(test) => test,
            SearchedSites::AsWritten => |decision| decision.has_effect() || decision.classification.is_same(),
        }
    }
}
