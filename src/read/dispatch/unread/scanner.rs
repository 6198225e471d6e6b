//! The state of a scan: what was read, and the signs of anything else.

use super::actions::{ActionIndex, action_named};
use super::kind::UnreadKind;
use crate::model::ResourceChange;
use crate::read::tools::common::failure::FailureDetector;
use crate::read::tools::terraform::WarningState;
use crate::schema::Action;
use json_diff::diagnostic::Span;
use json_diff::json::Source;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

pub struct UnreadScanner<'p> {
    pub changes: &'p [ResourceChange],
    /// Built on first use: most inputs contain nothing but the plan.
    index: OnceCell<ActionIndex<'p>>,
    /// The documents that a reader recognized, in input order. They are not scanned.
    pub handled: &'p [Span],
    source: &'p Source,
    handled_text: OnceCell<BTreeSet<&'p str>>,
    /// The start of each kind of output whose closing summary has not been seen yet.
    pub awaiting_summary: BTreeMap<UnreadKind, Span>,
    pub failures: FailureDetector,
    pub warning: WarningState,
    unread: Vec<(UnreadKind, Span)>,
}

impl<'p> UnreadScanner<'p> {
    pub fn new(source: &'p Source, handled: &'p [Span], changes: &'p [ResourceChange]) -> Self {
        UnreadScanner {
            changes,
            index: OnceCell::new(),
            handled,
            source,
            handled_text: OnceCell::new(),
            awaiting_summary: BTreeMap::new(),
            failures: FailureDetector::default(),
            warning: WarningState::default(),
            unread: Vec::new(),
        }
    }

    /// Returns the output that never reached its summary, then the other signs of an unread plan.
    /// The first occurrence of each kind comes last, so that it is the one reported.
    pub fn into_findings(self) -> Vec<(UnreadKind, Span)> {
        self.awaiting_summary.into_iter().chain(self.unread.into_iter().rev()).collect()
    }

    pub fn index(&self) -> &ActionIndex<'p> {
        self.index.get_or_init(|| ActionIndex::new(self.changes))
    }

    /// Whether `json` is a copy of a document that was read.
    pub fn is_echo(&self, json: &str) -> bool {
        let texts = || self.handled.iter().map(|span| self.source.slice(*span)).collect();
        self.handled_text.get_or_init(texts).contains(json)
    }

    pub fn report(&mut self, kind: UnreadKind, span: Span) {
        self.unread.push((kind, span));
    }

    pub fn expect_change(&mut self, name: &str, action: Option<Action>, kind: UnreadKind, span: Span) {
        if action.is_some_and(|action| !self.index().named.contains(&(name, action))) {
            self.report(kind, span);
        }
    }

    pub fn expect_count(&mut self, count: &str, verb: &str, kind: UnreadKind, span: Span) {
        let (Ok(count), Some(action)) = (count.parse::<usize>(), action_named(verb)) else { return };
        if count > self.index().count(action) {
            self.report(kind, span);
        }
    }
}
