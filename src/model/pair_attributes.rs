//! The attributes of two documents, for the stages that otherwise read a plan.

use json_diff::json::Document;
use json_diff::path::Path;
use std::rc::Rc;

/// The paths start at the attributes, as the documents do.
pub struct PairAttributes {
    pub r#type: String,
    pub old: Rc<Document>,
    pub new: Rc<Document>,
    /// False for an excerpt.
    pub is_whole: bool,
    /// The differences that lead to an update or a replacement.
    pub changed: Vec<Path>,
    /// Those of them that the input or a rule marks as secret.
    pub sensitive: Vec<Path>,
}
