//! The input documents of a decision.

use super::rule_subject::TypeTokens;
use crate::model::{Gaps, ResourceSide};
use crate::read::excerpt::{Excerpt, InputObject};
use crate::read::objects::StreamPart;
use crate::schema::{Action, LimitOptions};
use json_diff::diff::DocumentRefs;
use json_diff::json::{Document, Limits};
use json_diff::path::Path;
use resource_diff::decide::lifecycle;
use std::rc::Rc;

/// Both documents, shared by all decisions about them.
#[derive(Clone)]
pub struct Documents {
    pub old: Rc<Document>,
    pub new: Rc<Document>,
    pub identical: bool,
    /// Whether the old and the new document are live objects. An object is one resource, whatever its keys are.
    pub are_objects: [bool; 2],
    /// Whether a sole `olds` and a sole `news` may be labels instead of keys.
    pub may_be_labeled: bool,
    /// An update's outputs.
    pub update_outputs: Option<Rc<Document>>,
    /// `None` if the input has all values.
    pub gaps: Option<Rc<Gaps>>,
    /// Set if two documents are only parts of a resource.
    pub excerpt: Option<Rc<Excerpt>>,
    /// Each object by itself, if they are a line diff with several or streams of manifests.
    pub objects: Option<Rc<Vec<InputObject>>>,
    /// If they are one of those objects, its name.
    pub object_name: Option<Rc<str>>,
    /// If they are one of those objects, the Kubernetes types of all.
    pub input_types: Option<TypeTokens>,
    pub stream: Option<StreamPart>,
    /// The secrets that earlier comparisons of these documents hid because of their types and provider facts.
    pub earlier_secrets: Vec<Rc<EarlierSecrets>>,
}

/// Sensitive paths, and the two documents in the shape to which they refer.
pub struct EarlierSecrets {
    pub documents: [Rc<Document>; 2],
    pub paths: Vec<Path>,
}

impl Documents {
    pub fn new(old: Rc<Document>, new: Rc<Document>) -> Documents {
        Documents {
            old,
            new,
            identical: false,
            are_objects: [false; 2],
            may_be_labeled: false,
            update_outputs: None,
            gaps: None,
            excerpt: None,
            objects: None,
            object_name: None,
            input_types: None,
            stream: None,
            earlier_secrets: Vec::new(),
        }
    }

    pub fn old_side(&self) -> ResourceSide<'_> {
        ResourceSide { document: &self.old, other: &self.new, gaps: self.gaps.as_deref() }
    }

    pub fn new_side(&self) -> ResourceSide<'_> {
        ResourceSide { document: &self.new, other: &self.old, gaps: self.gaps.as_deref() }
    }

    pub fn sides(&self) -> [ResourceSide<'_>; 2] {
        [self.old_side(), self.new_side()]
    }

    pub fn pair(&self) -> DocumentRefs<'_> {
        DocumentRefs { old: &self.old, new: &self.new }
    }

    /// Whether they come from a line diff with changes that they lack.
    pub fn has_unread_hunks(&self) -> bool {
        self.excerpt.as_ref().is_some_and(|excerpt| excerpt.unread_hunks > 0)
    }

    /// Detects a create or delete. A null document means that the resource does not exist.
    pub fn lifecycle(&self) -> Option<(Action, &Document)> {
        lifecycle(self.pair())
    }
}

pub fn limits(options: LimitOptions) -> Limits {
    let default = Limits::default();
    Limits { depth: options.depth.unwrap_or(default.depth), bytes: options.bytes.unwrap_or(default.bytes) }
}
