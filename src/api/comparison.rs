//! A comparison retains its input to compute details lazily and to reevaluate with other rules.

use crate::model::Section;
use crate::pair::{ComparedPair, logged_verdict};
use crate::plan::{PlanAdvice, PlanSet};
use crate::resource::{Documents, ReviewedResource};
use crate::schema::{Conclusion, Diagnostic, DiffRow, Format, Report, Resource};
use crate::secrets::{Redact, Redacted, Redaction, ReportSecrets};
use std::cell::{OnceCell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The analysis of a plan or a pair of documents. Details are computed on request.
pub struct Comparison {
    pub(super) overview: Report,
    /// A plan's whole report. JavaScript reads the resources one by one instead, which avoids this second copy.
    pub(super) plan_report: OnceCell<Report>,
    /// By the ID of each plan's first resource.
    pub(super) advice: RefCell<BTreeMap<u32, PlanAdvice>>,
    pub(super) concluded: OnceCell<Box<ConcludedPair>>,
    pub(super) content: Redacted<ReviewedContent>,
}

/// The conclusion on two documents and their rows, before redaction. They come from the same trials and
/// predictions, and every report reads both.
pub(super) struct ConcludedPair {
    pub(super) conclusion: Conclusion,
    pub(super) rows: Vec<DiffRow>,
}

/// The data from which report details are computed lazily.
pub(super) enum ReviewedContent {
    Pair(Rc<ComparedPair>),
    Plan(Box<PlanSet>),
    /// Keeps the documents if only an auxiliary input is invalid, so that they can be reevaluated.
    Refused(Vec<Diagnostic>, Option<Documents>),
}

impl ReviewedContent {
    /// As [`resource`](Self::resource), but never under an inferred type.
    pub(super) fn stated_resource(&self, id: u32) -> Option<Rc<ReviewedResource>> {
        match self {
            ReviewedContent::Pair(pair) if id == 0 => Some(pair.stated.resource()),
            _ => self.resource(id),
        }
    }

    /// The resource whose differences a report shows.
    pub(super) fn resource(&self, id: u32) -> Option<Rc<ReviewedResource>> {
        match self {
            ReviewedContent::Pair(pair) if id == 0 => Some(pair.shown().resource()),
            ReviewedContent::Plan(plans) => plans.locate(id).and_then(|(plan, id)| plan.resource(id)),
            _ => None,
        }
    }
}

impl Comparison {
    pub(super) fn with(report: Report, content: ReviewedContent, secrets: ReportSecrets) -> Comparison {
        let has_gaps = matches!(&content, ReviewedContent::Plan(plans) if plans.hides_values());
        let content = Redacted::new(content, secrets, has_gaps);
        Comparison {
            overview: content.verdict(report),
            plan_report: OnceCell::new(),
            advice: RefCell::default(),
            concluded: OnceCell::new(),
            content,
        }
    }
}

/// A derived comparison redacts its own secrets.
impl Redact for Comparison {
    fn redact(&mut self, _: &Redaction) {}
}

/// The resources of plans in order. A diff log states no action, so its verdict is the printed one, as for two documents.
pub(super) fn reported_resources(
    plans: &PlanSet,
    format: Format,
) -> impl Iterator<Item = (Section, Resource)> {
    plans.resources().map(move |(section, mut resource)| {
        if format == Format::DiffLog
            && let Some(reviewed) = plans.locate(resource.id).and_then(|(plan, id)| plan.resource(id))
        {
            resource.verdict = logged_verdict(&reviewed);
        }
        (section, resource)
    })
}
