//! Finds the secret outputs of a resource, whose inputs Pulumi records in plain text.

use json_diff::json::{Document, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use json_diff::pulumi_value::is_declared_secret;

/// A value at this depth counts as secret if any part of it is.
const MAX_DEPTH: usize = 16;

/// A value, and the document that holds it.
type NodeIn<'d> = (&'d Document, NodeId);

/// The paths of the secrets in the outputs. An input with a secret part is left out, because that part alone makes the whole
/// output secret.
pub fn marked_outputs(inputs: Option<NodeIn>, (document, outputs): NodeIn) -> Vec<Path> {
    let (mut paths, mut pending) = (Vec::new(), vec![(outputs, Path::default())]);
    while let Some((node, path)) = pending.pop() {
        if is_declared_secret(document, node) || path.0.len() == MAX_DEPTH {
            let input =
                inputs.and_then(|(document, inputs)| Some((document, path.find_in(document, inputs)?)));
            paths.extend((!input.is_some_and(has_secret)).then_some(path));
            continue;
        }
        let children: Vec<_> = match document.kind(node) {
            NodeKind::Map => {
                document.members(node).map(|each| (Step::Key(document.text(each.key)), each.value)).collect()
            }
            NodeKind::List => (0..).map(Step::Index).zip(document.elements(node)).collect(),
            _ => Vec::new(),
        };
        for (step, child) in children.into_iter().filter(|(_, child)| has_secret((document, *child))) {
            pending.push((child, path.join(step)));
        }
    }
    paths
}

fn has_secret((document, node): NodeIn) -> bool {
    !document.marks_within(node).is_empty()
        && document.descendants(node).any(|inner| is_declared_secret(document, inner))
}
