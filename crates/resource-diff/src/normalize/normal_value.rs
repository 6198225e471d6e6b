//! The intermediate value passed between normalizers.

use json_diff::json::{Document, NodeId};
use json_diff::pulumi_value::Scalar;
use std::rc::Rc;

/// A partially normalized value.
#[derive(Clone, Debug)]
pub enum NormalValue<'d> {
    /// Absent on this side only.
    Missing,
    Scalar(Scalar<'d>),
    /// A list or map in a document.
    Container(Rc<Document>, NodeId),
}

/// The result of normalizing a pair.
#[derive(Debug)]
pub enum NormalPair<'d> {
    Same,
    /// Values that still need comparing.
    Values(NormalValue<'d>, NormalValue<'d>),
}
