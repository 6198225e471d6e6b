//! Equal values in different notations, such as `2.0` and `2`. They never affect a verdict, but a tool that compares text sees a change.

use super::resource::ReviewedResource;
use crate::resource::verdict::SECRET_TESTS;
use crate::schema::{ChangeKind, ValueChange};
use crate::secrets::shown_values;
use json_diff::diff::{self, DiffSite, DocumentPairs};
use json_diff::json::NodeKind;
use resource_diff::compare::{Differences, OptionPaths};
use std::rc::Rc;

/// `Counts::spelling` has the total.
const MAX_SPELLINGS: usize = 100;

impl ReviewedResource {
    pub fn spellings(&self) -> Vec<ValueChange> {
        let (decision, old, new) = (self.decision(), &self.documents.old, &self.documents.new);
        let (same, paths) =
            diff::find_same(self.documents.pair(), decision.options.dialect, decision.list_mode());
        let pairs = DocumentPairs::new(Rc::clone(old), Rc::clone(new), decision.options.dialect);
        let differences = Differences::new(
            pairs,
            paths,
            Rc::clone(decision.sites.differences.rules()),
            Rc::new(OptionPaths { secret_tests: Some(SECRET_TESTS), ..OptionPaths::default() }),
        );
        let spelling = |path| {
            let context =
                decision.sites.context_in(&differences, DiffSite { path, kind: ChangeKind::Update });
            let (a, b) = context.old.zip(context.new)?;
            if !matches!(old.kind(a), NodeKind::Number | NodeKind::String) || old.bytes(a) == new.bytes(b) {
                return None;
            }
            let [old, new] = shown_values(&context, self.explained.masking.unrevealed_reason(&context));
            Some(ValueChange { path: context.path().to_string(), kind: ChangeKind::Update, old, new })
        };
        same.into_iter().filter_map(spelling).take(MAX_SPELLINGS).collect()
    }
}
