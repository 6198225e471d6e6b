//! A changed part of a template outside its resources, such as a parameter.
//!
//! Its two sides become a change of the plan, so its rows are built like those of any resource. This module
//! only masks them, leaf by leaf:
//!
//! ```text
//! + Parameters.Login         = {"Default": "(secret)", "NoEcho": true, "Type": "String"}
//! ~ Mappings.Sites.eu.Token  = (sensitive value) -> (sensitive value)
//! ```

use crate::read::tools::cloudformation::secrets::masks::{DeclarationMasks, Mask, PLACEHOLDER};
use crate::read::tools::cloudformation::types::bookkeeping::is_cdk_declaration;
use crate::read::tools::cloudformation::values::calls::with_calls;
use crate::read::tools::cloudformation::values::transition::Declaration;
use crate::read::tools::cloudformation::values::value::{Expr, Label};
use crate::read::tools::cloudformation::values::written::{LeafPair, leaves};
use crate::secrets::{NameKind, is_distinctive};
use json_diff::diagnostic::{Code, Problem};
use json_diff::path::{Path, Step};
use resource_diff::syntax::UNQUOTED;

/// The most values that the notes on one declaration list. The rest are counted.
const MAX_NOTES: usize = 20;

pub struct ChangedDeclaration {
    pub kind: Declaration,
    /// Empty for `Transform`.
    pub name: String,
    /// Old and new, as written.
    pub sides: [Expr; 2],
    /// One for each leaf.
    masks: Vec<Mask>,
}

impl ChangedDeclaration {
    pub fn new(kind: Declaration, name: String, sides: [Expr; 2], masks: &DeclarationMasks) -> Self {
        let masks = masks.of_leaves(kind, &name, sides.each_ref());
        ChangedDeclaration { kind, name, sides, masks }
    }

    pub fn address(&self) -> String {
        let separator = if self.name.is_empty() { "" } else { "." };
        [self.kind.section(), separator, &self.name].concat()
    }

    /// Whether both templates have it.
    pub fn is_edit(&self) -> bool {
        !self.sides.iter().any(Expr::is_absent)
    }

    pub fn is_bookkeeping(&self) -> bool {
        is_cdk_declaration(self.kind, &self.name, &self.sides)
    }

    /// Whether its rows have every value that differs.
    pub fn is_printed_in_full(&self) -> bool {
        !self.is_bookkeeping()
            && self.masked_leaves().all(|(leaf, mask)| mask == Mask::None || !leaf.differs())
    }

    /// The two sides to compare, and the paths in them that a report must not display.
    pub fn masked(&self) -> ([Expr; 2], Vec<Path>) {
        let mut sides = self.sides.clone();
        let mut paths = Vec::new();
        for (leaf, _) in self.masked_leaves().filter(|(_, mask)| *mask != Mask::None) {
            // If the leaf's parent is added or removed, one row shows that parent whole. Redact the leaf in
            // place, because masking its path would hide that row, with the leaf's siblings.
            let is_part_of_row = leaf
                .keys
                .split_last()
                .is_some_and(|(_, parent)| self.sides.iter().any(|side| side.at(parent).is_absent()));
            if is_part_of_row {
                for side in &mut sides {
                    redact(side, &leaf.keys);
                }
            } else {
                paths.push(Path(leaf.keys.iter().map(|key| Step::Key((*key).to_owned())).collect()));
            }
        }
        (sides.each_ref().map(as_expression), paths)
    }

    /// The masked values that can be recognized elsewhere, such as the literal that a new parameter replaces.
    pub fn distinctive_secrets(&self) -> Vec<Expr> {
        let is_value = |leaf: &LeafPair| match self.kind {
            Declaration::Parameter => leaf.keys == ["Default"],
            // Take no secrets from a condition or rule, whose operands also include names and keys.
            Declaration::Condition | Declaration::Rule => false,
            // A mapping named `Secrets` can also hold a region, so take only the values
            // that change or have a secret's name.
            _ => leaf.differs() || leaf.keys.last().is_some_and(|key| NameKind::of(key).is_secret()),
        };
        let masked = self.masked_leaves().filter(|(leaf, mask)| *mask == Mask::Credential && is_value(leaf));
        let values =
            masked.flat_map(|(leaf, _)| leaf.sides).flat_map(|side| side.items().iter().chain([side]));
        values.filter(|value| value.scalar().is_some_and(is_distinctive)).cloned().collect()
    }

    /// Describes an edit for readers of JSON. A printed report has its rows instead.
    pub fn diagnostic(&self) -> Problem {
        let mut changed = self.masked_leaves().filter(|(leaf, _)| leaf.differs());
        let mut notes: Vec<String> =
            changed.by_ref().take(MAX_NOTES).map(|(leaf, mask)| note(&leaf, mask)).collect();

        let rest = changed.count();
        if rest > 0 {
            notes.push(format!("Other changed values: {rest}"));
        }
        let message = format!("{} `{}` changed", self.kind.noun(), self.name);
        Problem { notes, ..Problem::new(Code::PredictionCause, message, None) }
    }

    fn masked_leaves(&self) -> impl Iterator<Item = (LeafPair<'_>, Mask)> {
        leaves(self.sides.each_ref()).into_iter().zip(self.masks.iter().copied())
    }
}

fn note(leaf: &LeafPair, mask: Mask) -> String {
    let path = if leaf.keys.is_empty() { "It".to_owned() } else { quoted(&leaf.keys.join(".")) };
    let [old, new] = leaf.sides.map(|side| quoted(&side.to_json()));

    match (mask, leaf.sides) {
        (Mask::Credential, _) => format!("{path} changes (sensitive value)"),
        (Mask::UnseenUse, _) => format!("{path} changes (not shown, because it may be a credential)"),
        (Mask::None, [Expr::Absent, _]) => format!("{path} is set to {new}"),
        (Mask::None, [_, Expr::Absent]) => format!("{path} was {old}, and is removed"),
        (Mask::None, _) => format!("{path} changes from {old} to {new}"),
    }
}

fn redact(value: &mut Expr, keys: &[&str]) {
    let Some((key, rest)) = keys.split_first() else {
        *value = Expr::Text(PLACEHOLDER.to_owned());
        return;
    };
    if let Expr::Map(fields) = value
        && let Some(member) = fields.get_mut(*key)
    {
        redact(member, rest);
    }
}

/// Recognizes calls, the conditions among their operands and ambiguous YAML scalars, but evaluates nothing.
fn as_expression(written: &Expr) -> Expr {
    let marked = written.rewrite(&|inner| {
        let text = inner.scalar()?.strip_suffix(UNQUOTED)?;
        Some(Expr::labeled_call("Unquoted", Expr::Text(text.to_owned()), Label::None))
    });
    with_calls(&marked)
        .rewrite(&|inner| matches!(inner, Expr::Call(..)).then(|| inner.rewrite(&named_condition)))
}

fn named_condition(operand: &Expr) -> Option<Expr> {
    let name = operand.get("Condition").scalar()?;
    (operand.fields().len() == 1).then(|| Expr::Reference(name.to_owned()))
}

/// Puts JSON between backticks, which it then must not contain.
fn quoted(json: &str) -> String {
    format!("`{}`", json.replace('`', "\\u0060"))
}
