//! Shortens values for the rows of a report. The prediction and the checks use the full values.
//!
//! ```text
//! full    {"${FindInMap(Images, AWS::Region)}": {"eu-west-1": "ami-1", "us-east-1": "ami-2"}}
//! short   "${FindInMap(Images, AWS::Region, 'Id')}"
//! ```
//!
//! A lookup loses its candidates only if the report prints those that differ among the declarations. An edited
//! script loses its `Fn::Base64`.

use super::declarations::ChangedDeclaration;
use super::full_forms::has_objects;
use crate::model::Truth;
use crate::read::tools::cloudformation::secrets::scripts::is_multi_line;
use crate::read::tools::cloudformation::values::difference::Differ;
use crate::read::tools::cloudformation::values::transition::Declaration;
use crate::read::tools::cloudformation::values::value::{Expr, Fields, Label};

pub struct Shortener<'s> {
    pub differ: Differ<'s>,
    pub declarations: &'s [ChangedDeclaration],
}

impl Shortener<'_> {
    /// Returns the old and the new value. Parts that do not differ stay as they are.
    pub fn shorten(&self, [old, new]: [&Expr; 2]) -> [Expr; 2] {
        match (old, new) {
            (Expr::Map(_), Expr::Map(_)) => {
                let (mut before, mut after) = (Fields::new(), Fields::new());
                for key in old.keys_with(new) {
                    let [old, new] = self.shorten([old.get(key), new.get(key)]);
                    before.insert(key.clone(), old);
                    after.insert(key.clone(), new);
                }
                [before, after].map(|fields| Expr::map(&mut fields.into_iter()))
            }
            (Expr::List(old), Expr::List(new)) if old.len() == new.len() => {
                let (mut before, mut after) = (Vec::new(), Vec::new());
                for (old, new) in old.iter().zip(new) {
                    let [old, new] = self.shorten([old, new]);
                    before.push(old);
                    after.push(new);
                }
                [before, after].map(Expr::List)
            }
            _ if self.differ.differs(old, new) == Truth::No => [old.clone(), new.clone()],
            _ => self.shorten_edit([old, new]),
        }
    }

    fn shorten_edit(&self, sides: [&Expr; 2]) -> [Expr; 2] {
        let has_same_lookups = lookups(sides[0]) == lookups(sides[1]);
        // Do not shorten the lookups of an edited mapping inside a list. An element would become the same
        // call on both sides, and lose its row.
        let may_shorten_edit = has_same_lookups && sides[0].items().is_empty();
        let is_printed = |mapping: &str| match self.changed_mapping(mapping) {
            Some(changed) => changed.is_printed_in_full() && (may_shorten_edit || !changed.is_edit()),
            None => has_same_lookups,
        };

        let [old, new] = sides.map(|side| without_candidates(side, &is_printed));
        if old == new {
            return if old == *sides[0] { [old, new] } else { [old, Expr::Unknown] };
        }
        match (encoded_script(&old), encoded_script(&new)) {
            (Some(old), Some(new)) => [old.clone(), new.clone()],
            _ => [old, new],
        }
    }

    fn changed_mapping(&self, name: &str) -> Option<&ChangedDeclaration> {
        self.declarations.iter().find(|each| each.kind == Declaration::Mapping && each.name == name)
    }
}

pub fn may_have_short_form(value: &Expr) -> bool {
    value.contains(&|inner| has_objects(inner) || encoded_script(inner).is_some())
}

fn encoded_script(value: &Expr) -> Option<&Expr> {
    match value {
        Expr::Call(name, text, _) if name == "Fn::Base64" && is_multi_line(text) => Some(text),
        _ => None,
    }
}

/// The calls of the lookups in a value, in order.
fn lookups(value: &Expr) -> Vec<Expr> {
    let mut found = Vec::new();
    value.visit(&mut |inner| {
        if matches!(inner, Expr::Call(_, _, Label::Lookup(_))) {
            found.push(without_candidates(inner, &|_| true));
        }
    });
    found
}

pub fn without_candidates(value: &Expr, is_printed: &dyn Fn(&str) -> bool) -> Expr {
    value.rewrite(&|inner| {
        let Expr::Call(function, argument, Label::Lookup(lookup)) = inner else { return None };
        if !is_printed(&lookup.mapping) {
            return None;
        }

        // The arguments are the candidates, the unknown keys, and any default. Skip the candidates.
        let mut rest = argument.items().iter().skip(1).map(|each| without_candidates(each, is_printed));
        let mut arguments = vec![Expr::Literal(lookup.mapping.clone())];
        for key in &lookup.known_keys {
            arguments.extend(key.clone().map(Expr::Text).or_else(|| rest.next()));
        }
        arguments.extend(rest);
        Some(Expr::call(function, arguments))
    })
}
