//! The declarations that `cdk diff` lists for one stack.

use super::values;
use crate::read::tools::cloudformation::display::declarations::ChangedDeclaration;
use crate::read::tools::cloudformation::secrets::masks::DeclarationMasks;
use crate::read::tools::cloudformation::values::parameters::is_no_echo;
use crate::read::tools::cloudformation::values::transition::{Declaration, TemplateEdit, Transitions};
use crate::read::tools::cloudformation::values::value::Expr;
use crate::read::tools::common::builder::PlanBuilder;
use json_diff::diagnostic::Code;
use resource_diff::name_list::listed;

pub struct PrintedDeclaration {
    edit: TemplateEdit,
    /// Old and new.
    sides: [Expr; 2],
}

impl PrintedDeclaration {
    /// Reads `Parameter Path Name: OLD to NEW`. `None` for a loop or a damaged line.
    pub fn parse(mark: char, entry: &str) -> Option<PrintedDeclaration> {
        let kind = match entry.split(' ').next()? {
            "Parameter" => Declaration::Parameter,
            "Mapping" => Declaration::Mapping,
            "Condition" => Declaration::Condition,
            "Transform" => return PrintedDeclaration::transform(mark, entry),
            _ => return None,
        };
        let (name, sides) = values::named_sides(mark, entry)?;
        Some(PrintedDeclaration { edit: (kind, name.to_owned()), sides })
    }

    /// Reads `Unknown Rules: OLD to NEW`.
    pub fn rules(mark: char, entry: &str) -> Vec<PrintedDeclaration> {
        let Some((_, [old, new])) = values::named_sides(mark, entry) else { return Vec::new() };
        let rule = |name: &String| PrintedDeclaration {
            edit: (Declaration::Rule, name.clone()),
            sides: [old.get(name).clone(), new.get(name).clone()],
        };
        new.keys_with(&old).map(rule).collect()
    }

    /// A single transform is printed without quotes.
    fn transform(mark: char, entry: &str) -> Option<PrintedDeclaration> {
        let (_, text) = entry.split_once(": ")?;
        let value = |text: &str| values::whole(text.trim().to_owned());
        let sides = match mark {
            '+' => [Expr::Absent, value(text)],
            '-' => [value(text), Expr::Absent],
            _ => text.split_once(" to ").map(|(old, new)| [value(old), value(new)])?,
        };
        Some(PrintedDeclaration { edit: (Declaration::Transform, String::new()), sides })
    }

    pub fn name(&self) -> &str {
        &self.edit.1
    }

    /// Whether it is a parameter or mapping that only one template has. Any resource that uses it then differs, and is listed.
    pub fn has_only_listed_users(&self) -> bool {
        matches!(self.edit.0, Declaration::Parameter | Declaration::Mapping)
            && self.sides.iter().any(Expr::is_absent)
    }
}

/// Masks the declarations, and adds their secrets to the plan.
pub fn masked(
    declarations: &[PrintedDeclaration],
    resources: &Transitions,
    builder: &mut PlanBuilder,
) -> Vec<ChangedDeclaration> {
    if declarations.is_empty() {
        return Vec::new();
    }

    let mut masks = DeclarationMasks::default();
    masks.has_unseen_uses = true;
    for declaration in declarations.iter().filter(|each| each.sides.iter().any(is_no_echo)) {
        masks.no_echo.insert(declaration.name().to_owned());
        let defaults = declaration.sides.iter().map(|side| side.get("Default").clone());
        let span = builder.append(&Expr::List(defaults.collect()).to_json());
        builder.secrets.push(span);
    }

    for resource in &resources.all {
        for side in resource.sides() {
            masks.add_uses(&side.r#type, &side.properties);
        }
        if let (Some(old), Some(new)) = (&resource.old, &resource.new) {
            masks.add_replaced_uses([&old.properties, &new.properties]);
        }
    }

    let mask = |PrintedDeclaration { edit: (kind, name), sides }: &PrintedDeclaration| {
        ChangedDeclaration::new(*kind, name.clone(), sides.clone(), &masks)
    };
    declarations.iter().map(mask).collect()
}

/// Adds notes that name the added and removed declarations, and show the values of edited ones.
pub fn add_notes(declarations: &[ChangedDeclaration], builder: &mut PlanBuilder) {
    let named =
        declarations.iter().filter(|each| !matches!(each.kind, Declaration::Rule | Declaration::Transform));
    builder.problems.extend(named.clone().filter(|each| each.is_edit()).map(ChangedDeclaration::diagnostic));

    for (verb, missing_side) in [("adds", 0), ("removes", 1)] {
        let names = named.clone().filter(|each| each.sides[missing_side].is_absent());
        let names = listed(names.map(|each| each.name.as_str()), ", ");
        if !names.is_empty() {
            builder.report(
                Code::PredictionCause,
                format!("the template {verb} the declaration of {names}"),
                None,
            );
        }
    }
}
