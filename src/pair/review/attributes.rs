//! Takes a resource's attributes out of any wrapper, so that they can be read like those in a plan.

use super::ReviewedPair;
use crate::model::PairAttributes;
use crate::providers::facts::{stated_type, values_at};
use crate::resource::{Documents, limits};
use json_diff::json::{Document, Limits};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value;
use resource_diff::decide::SiteDecision;
use resource_diff::syntax::cursor::Cursor;
use std::rc::Rc;

/// The keys under which a state or a template has the attributes.
const WRAPPERS: [&str; 6] = ["attributes", "values", "inputs", "outputs", "properties", "Properties"];

impl ReviewedPair {
    /// One entry for each place that holds attributes, such as `inputs` and `outputs`. Empty without a type.
    pub fn attributes(&self) -> Vec<PairAttributes> {
        let reviewed = &*self.resource;
        let (decision, Documents { old, new, .. }) = (reviewed.decision(), &reviewed.documents);
        let stated = stated_type([old, new]);

        let stated_name = self.aligned.stated.as_ref().or(stated.as_ref()).map(|stated| &stated.name);
        let Some(name) = stated_name.or(decision.options.r#type.as_ref()) else { return Vec::new() };

        let (prior, changed) = match &reviewed.three_way {
            Some(three_way) => (&three_way.remote, three_way.changed_paths()),
            None => (old, decision.changed_paths(|_| true)),
        };
        let changes = decision.sites.contexts(SiteDecision::has_effect);
        let marked = changes.filter(|(_, context)| reviewed.explained.masking.is_marked_site(context));
        let sensitive: Vec<Path> = marked.map(|(_, context)| context.path()).collect();

        let at_root = |root: &Path| {
            let [old, new] =
                [prior, new].map(|side| document_at(side, root, limits(decision.options.limits)));
            PairAttributes {
                r#type: name.clone(),
                old,
                new,
                is_whole: reviewed.documents.excerpt.is_none(),
                changed: relative_to(root, &changed),
                sensitive: relative_to(root, &sensitive),
            }
        };
        match &stated {
            Some(stated) => stated.roots.iter().map(at_root).collect(),
            None => possible_roots(prior).iter().map(at_root).collect(),
        }
    }
}

/// If only an option states the type, the document may still be a wrapper, cut out without its type.
fn possible_roots(document: &Document) -> Vec<Path> {
    let is_present = |key: &&str| Cursor::root(document).get(key).is_some_and(Cursor::is_map);
    let wrappers = WRAPPERS.into_iter().filter(is_present).map(|key| Path(vec![Step::Key(key.to_owned())]));
    std::iter::once(Path::default()).chain(wrappers).collect()
}

/// Returns the whole document if it lacks that path, because it then has no attributes.
fn document_at(whole: &Rc<Document>, root: &Path, limits: Limits) -> Rc<Document> {
    if root.0.is_empty() {
        return Rc::clone(whole);
    }

    let value = values_at(&[whole], root).pop();
    let part = value.and_then(|value| pulumi_value::read_part(whole.source(), value.span(), limits).ok());
    part.map_or_else(|| Rc::clone(whole), Rc::new)
}

/// The paths that lead to `root` or into it, without that part.
fn relative_to(root: &Path, paths: &[Path]) -> Vec<Path> {
    let meets_root = |path: &&Path| root.0.iter().zip(&path.0).all(|(own, step)| own.covers(step));
    let rest = |path: &Path| Path(path.0.iter().skip(root.0.len()).cloned().collect());
    paths.iter().filter(meets_root).map(rest).collect()
}
