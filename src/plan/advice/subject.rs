//! The resource that a rule looks at.

use super::situation::{Advice, AdvisedResource, Priority, Situation, ValueSource};
use crate::model::{ConfigSyntax, Place, ResourceChange, UNNAMED};
use crate::plan::trace::{CausalAttribute, ChangeId, ReviewedPlan};
use crate::resource::ReviewedResource;
use crate::schema::{Action, Because, Event, FixWhen, FixedProperty, Grade, PropertyForm};
use json_diff::path::Path;
use std::cell::OnceCell;
use std::rc::Rc;

/// The most properties that advice names.
pub const MAX_PROPERTIES: usize = 100;

pub struct Subject<'p> {
    pub plan: &'p ReviewedPlan,
    pub index: ChangeId,
    pub change: &'p ResourceChange,
    pub action: Action,
    because: OnceCell<Vec<Because>>,
}

impl<'p> Subject<'p> {
    pub fn new(plan: &'p ReviewedPlan, index: ChangeId) -> Subject<'p> {
        Subject {
            plan,
            index,
            change: &plan.changes()[index],
            action: plan.happens(index),
            because: OnceCell::new(),
        }
    }

    /// `None` if the values are unreadable.
    pub fn reviewed(&self) -> Option<Rc<ReviewedResource>> {
        self.plan.resource(self.index)
    }

    pub fn causal_attributes(&self) -> &'p [CausalAttribute] {
        self.plan.causal_attributes(self.index)
    }

    pub fn because(&self) -> &[Because] {
        self.because.get_or_init(|| self.plan.because(self.index))
    }

    pub fn has_event(&self, events: &[Event]) -> bool {
        self.because().iter().any(|because| because.event.is_some_and(|event| events.contains(&event)))
    }

    /// Whether the object seems to continue at another address.
    pub fn is_moved(&self) -> bool {
        self.plan.matching().destination[self.index].is_some()
    }

    /// Whether the input leaves open that a `depends_on` defers an unknown value. A complete plan lists its deferred data sources, and
    /// its configuration has every `depends_on`.
    pub fn may_be_deferred(&self, source: Option<&ValueSource>) -> bool {
        self.change.written.is_none()
            && source.map_or(self.plan.is_partial(self.change), |source| source.is_data_source)
    }

    /// Whether applying the resource's dependencies first destroys nothing.
    pub fn can_target(&self) -> bool {
        !self.plan.waits_for_destruction(self.index)
    }

    pub fn is_replaced(&self) -> bool {
        self.action == Action::Replace
    }

    /// Whether the resource is in a downloaded module, to which a caller cannot add lifecycle options.
    pub fn is_external(&self) -> bool {
        self.change.written.as_ref().is_some_and(|written| written.external_module.is_some())
    }

    /// Whether the expression for a path has a reference. `None` if the input does not tell.
    pub fn has_reference(&self, path: &Path) -> Option<bool> {
        if let Some(written) = &self.change.written {
            return Some(written.has_reference(&path.0));
        }

        // A program's plan lists only references to other resources. So a listed dependency proves a
        // reference, but without one the answer is unknown.
        let property = Some(path.first_name());
        let is_program = self.change.tool.syntax == ConfigSyntax::Program;
        (is_program && self.change.dependencies.iter().any(|each| each.property == property)).then_some(true)
    }

    /// Whether the tool compares templates, so that no difference comes from a provider or from state.
    pub fn is_template(&self) -> bool {
        self.change.tool.compares_configurations
    }

    /// Creates advice that applies if the change is unintended.
    pub fn advice(&self, situation: Situation) -> Advice {
        let ResourceChange { address, r#type, tool, written, .. } = self.change;
        let Place { module, name, .. } = (tool.parse_address)(address);
        let external_module = match written {
            Some(written) if situation.kind().edits_definition() => written.external_module.clone(),
            _ => None,
        };

        Advice {
            kind: situation.kind(),
            situation,
            when: FixWhen::IfUnintended,
            recurring: false,
            grade: Grade::Certain,
            primary: false,
            notable: false,
            is_for_questions: false,
            undo: None,
            resource: AdvisedResource {
                address: address.clone(),
                r#type: r#type.clone(),
                name,
                module,
                action: self.action,
                is_external: self.is_external(),
            },
            external_module,
            remaining: Vec::new(),
            change: self.index,
            priority: Priority::Normal,
            is_beside_loss: false,
        }
    }
}

/// Names properties without their values.
pub fn properties_at<'p>(paths: impl Iterator<Item = &'p Path>) -> Vec<FixedProperty> {
    paths
        .filter(|path| is_named(path))
        .take(MAX_PROPERTIES)
        .map(|path| FixedProperty::new(&path.0, PropertyForm::Attribute, None))
        .collect()
}

/// Advice cannot refer to an attribute whose name was cut off.
pub fn is_named(path: &Path) -> bool {
    path.keys().all(|key| key != UNNAMED)
}
