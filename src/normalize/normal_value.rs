//! The intermediate value passed between normalizers.

use json_diff::json::{Document, NodeId};
use json_diff::pulumi_value::Scalar;
use std::rc::Rc;

/// A value on its way through the words of its path.
#[derive(Clone, Debug)]
pub enum NormalValue<'d> {
    /// None: the other side has one.
    Missing,
    Scalar(Scalar<'d>),
    /// A list or map in a document.
    Container(Rc<Document>, NodeId),
}

/// What the words made of two values.
#[derive(Debug)]
pub enum NormalPair<'d> {
    Same,
    /// These, which are still to be compared.
    Values(NormalValue<'d>, NormalValue<'d>),
}
