//! What every step has.

use crate::model::{Place, ResourceChange};
use crate::plan::ReviewedPlan;
use crate::schema::{Fix, FixKind, FixWhen, Grade, ReallyChanges};

/// A step that needs nothing but the address.
pub fn step(plan: &ReviewedPlan, kind: FixKind, index: usize) -> Fix {
    let ResourceChange { address, r#type, tool, .. } = &plan.changes()[index];
    let Place { module, name, .. } = (tool.parse_address)(address);
    Fix {
        kind,
        when: match plan.really_changes(index as u32) {
            ReallyChanges::No | ReallyChanges::ProbablyNot => FixWhen::Recommended,
            _ => FixWhen::IfUnintended,
        },
        address: address.clone(),
        r#type: r#type.clone(),
        name,
        module,
        other: None,
        grade: Grade::Certain,
        properties: Vec::new(),
        moves: Vec::new(),
    }
}
