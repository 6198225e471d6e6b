//! The parameters, mappings and conditions that `cdk diff` lists for one stack.

use super::values;
use crate::diagnostics::listed;
use crate::tools::cloudformation::declarations::DeclarationMasks;
use crate::tools::cloudformation::parameters::is_no_echo;
use crate::tools::cloudformation::transition::{Declaration, TemplateEdit, Transition, Transitions};
use crate::tools::cloudformation::value::Expr;
use crate::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::{Code, Problem};

pub struct PrintedDeclaration {
    edit: TemplateEdit,
    /// Old and new.
    sides: [Expr; 2],
}

impl PrintedDeclaration {
    /// Reads `Parameter Path Name: OLD to NEW`. `None` for a transform, a loop or a damaged line.
    pub fn parse(mark: char, entry: &str) -> Option<PrintedDeclaration> {
        let kind = match entry.split(' ').next()? {
            "Parameter" => Declaration::Parameter,
            "Mapping" => Declaration::Mapping,
            "Condition" => Declaration::Condition,
            _ => return None,
        };
        let (name, sides) = values::named_sides(mark, entry)?;
        Some(PrintedDeclaration { edit: (kind, name.to_owned()), sides })
    }

    pub fn name(&self) -> &str {
        &self.edit.1
    }

    /// Whether it is a parameter or mapping that only one template has. Any resource that uses it then differs, and is listed.
    pub fn has_only_listed_users(&self) -> bool {
        self.edit.0 != Declaration::Condition && self.sides.iter().any(Expr::is_absent)
    }
}

/// Adds notes that name the added and removed declarations, and show the values of edited ones.
pub fn emit(declarations: &[PrintedDeclaration], resources: &Transitions, builder: &mut PlanBuilder) {
    let mut masks = DeclarationMasks::default();
    masks.has_unseen_uses = true;
    for declaration in declarations.iter().filter(|each| each.sides.iter().any(is_no_echo)) {
        masks.no_echo.insert(declaration.name().to_owned());
        let defaults = declaration.sides.iter().map(|side| side.get("Default").clone());
        let span = builder.append(&Expr::List(defaults.collect()).to_json());
        builder.secrets.push(span);
    }

    let edited: Vec<_> = declarations.iter().filter(|each| !each.sides.iter().any(Expr::is_absent)).collect();
    if !edited.is_empty() {
        for side in resources.all.iter().flat_map(Transition::sides) {
            masks.add_uses(&side.r#type, &side.properties);
        }
    }
    for PrintedDeclaration { edit, sides } in edited {
        let problem =
            Problem::new(Code::PredictionCause, format!("{} `{}` changed", edit.0.noun(), edit.1), None);
        builder.problems.push(Problem { notes: masks.describe(edit, sides.each_ref()), ..problem });
    }

    for (verb, missing_side) in [("adds", 0), ("removes", 1)] {
        let names = declarations.iter().filter(|each| each.sides[missing_side].is_absent());
        let names = listed(names.map(PrintedDeclaration::name), ", ");
        if !names.is_empty() {
            builder.report(
                Code::PredictionCause,
                format!("the template {verb} the declaration of {names}"),
                None,
            );
        }
    }
}
