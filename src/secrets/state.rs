//! Finds the values that a Terraform state marks as sensitive, when it is compared as a plain document.
//!
//! Covers `.tfstate` files, `terraform show -json`, `terraform output -json`, and resources or changes cut out of these or of a plan.
//! Also finds the data of Kubernetes Secrets, secrets in the output of `pulumi config --json`, and the inputs of Pulumi's secret outputs.

use super::names::mentions_password;
use super::pulumi_outputs::marked_outputs;
use crate::providers::quirks::UNMARKED_SECRETS;
use json_diff::json::{self, Document, Needles, NodeId, NodeKind};
use json_diff::path::{Path, Step};
use resource_diff::syntax::cursor::Cursor;

const TYPE_KEY: &str = "\"type\"";
const SECRET_KEY: &str = "\"secret\"";
const OUTPUTS_KEY_END: &str = "utputs\"";
const ESCAPE: &str = "\\u00";

/// Text that accompanies every secret: part of each mark's key, the start of the kinds `Secret` and `SecretList`, a parameter's flag,
/// the key of a resource type, the end of the keys for Pulumi's outputs, or an escape that hides one of these.
/// Most documents have none of it and are not walked.
const HINTS: Needles = Needles::new(&[
    ("sensitiv", 5),
    ("\"Secret", 1),
    ("NoEcho", 0),
    (TYPE_KEY, 2),
    (SECRET_KEY, 4),
    (OUTPUTS_KEY_END, 0),
    (ESCAPE, 0),
]);

/// Members that hold values, each with the member that marks them in a tree of the same shape.
const MARK_TREES: [(&str, &str); 4] = [
    ("value", "sensitive"),
    ("values", "sensitive_values"),
    ("before", "before_sensitive"),
    ("after", "after_sensitive"),
];

/// Modules are not nested this deeply. The limit bounds recursion.
const MAX_DEPTH: usize = 200;

/// A sensitive value.
pub struct StateSecret {
    /// The attribute that holds it, in every element of the enclosing lists: resources change position between two states.
    pub pattern: Path,
    pub node: NodeId,
    /// Whether its tool prints not even its keys. kubectl does print those of a Secret.
    pub redacts_keys: bool,
    /// Whether its strings are encoded, like the `data` of a Secret.
    pub is_base64: bool,
    /// Whether it is in a Secret whose keys say what they hold. In `db-passwords`, they say whose it is.
    pub may_hold_settings: bool,
}

pub fn may_have_state_secrets(document: &Document) -> bool {
    let text = document.raw(document.root());
    let has_special_values = !document.marks_within(document.root()).is_empty();

    HINTS.any(text.as_bytes(), &mut |hint, end| match hint {
        TYPE_KEY => member_value(&text[end..]).is_some_and(names_secret_type),
        SECRET_KEY => member_value(&text[end..]).is_some_and(|value| value.starts_with("true")),
        // An output is secret only if it holds one of Pulumi's special values, or if this list names it.
        OUTPUTS_KEY_END => has_special_values || text[..end].ends_with("\"additionalSecretOutputs\""),
        // An escaped ASCII letter (`\u004x` to `\u007x`) could disguise a key, so it counts as a hint. Other
        // escapes do not: Go writes `\u003c` and the like in ordinary documents.
        ESCAPE => text[end..].starts_with(['4', '5', '6', '7']),
        _ => true,
    })
}

/// Skips the colon after a key.
fn member_value(after_key: &str) -> Option<&str> {
    after_key.trim_ascii_start().strip_prefix(':').map(str::trim_ascii_start)
}

/// Whether the text starts with the quoted name of a resource type with unmarked secrets.
fn names_secret_type(value: &str) -> bool {
    let name = value.strip_prefix('"').and_then(|value| value.split('"').next());
    name.is_some_and(|name| UNMARKED_SECRETS.contains_key(name))
}

pub fn state_secrets(document: &Document) -> Vec<StateSecret> {
    let mut search = SecretSearch { document, steps: Vec::new(), found: Vec::new() };
    if may_have_state_secrets(document) {
        search.visit(document.root());
    }
    search.found
}

struct SecretSearch<'d> {
    document: &'d Document,
    steps: Vec<Step>,
    found: Vec<StateSecret>,
}

impl SecretSearch<'_> {
    /// Records the secrets that any supported format marks in a value or its descendants.
    fn visit(&mut self, node: NodeId) {
        let document = self.document;
        if self.steps.len() > MAX_DEPTH {
            return;
        }

        if document.kind(node) == NodeKind::Map {
            for (name, marks) in MARK_TREES {
                if let Some(marks) = document.member(node, marks)
                    && let Some(value) = document.member(node, name)
                {
                    self.within(Step::Key(name.to_owned()), |search| search.add_marked(value, marks));
                }
            }

            self.add_sensitive_attributes(node);
            self.add_unmarked_attributes(node);
            self.add_kubernetes_secrets(node);
            self.add_no_echo_default(node);
            self.add_pulumi_config(node);
            self.add_pulumi_resource(node);

            for member in document.members(node) {
                self.within(Step::Key(document.text(member.key)), |search| search.visit(member.value));
            }
        }

        for element in elements(document, node) {
            self.within(Step::AnyElement, |search| search.visit(element));
        }
    }

    fn add_marked(&mut self, value: NodeId, marks: NodeId) {
        let document = self.document;
        match (document.kind(value), document.kind(marks)) {
            _ if !json::holds_true(document, marks) => {}
            (NodeKind::Map, NodeKind::Map) if self.steps.len() < MAX_DEPTH => {
                for mark in document.members(marks) {
                    let key = document.text(mark.key);
                    if let Some(value) = document.member(value, &key) {
                        self.within(Step::Key(key), |search| search.add_marked(value, mark.value));
                    }
                }
            }
            (NodeKind::List, NodeKind::List) if self.steps.len() < MAX_DEPTH => {
                for (value, marks) in document.elements(value).zip(document.elements(marks)) {
                    self.within(Step::AnyElement, |search| search.add_marked(value, marks));
                }
            }
            _ => self.add(&[], value),
        }
    }

    /// Reads `"sensitive_attributes": [[{"type": "get_attr", "value": "password"}]]`. The whole top-level attribute is masked, because
    /// deeper steps do not mirror the JSON of sets and dynamic values.
    fn add_sensitive_attributes(&mut self, instance: NodeId) {
        let document = self.document;
        let Some(paths) = document.member(instance, "sensitive_attributes") else { return };
        let Some(attributes) = document.member(instance, "attributes") else { return };
        for path in elements(document, paths) {
            let name = elements(document, path).next().and_then(|step| document.member(step, "value"));
            match name.filter(|name| document.kind(*name) == NodeKind::String).map(|name| document.text(name))
            {
                Some(name) => {
                    if let Some(value) = document.member(attributes, &name) {
                        self.add(&["attributes", &name], without_type(document, value));
                    }
                }
                None => self.add(&["attributes"], attributes),
            }
        }
        // Always mask `private`: providers may keep anything there, including secrets.
        if let Some(private) = document.member(instance, "private") {
            self.add(&["private"], private);
        }
    }

    /// Adds the attributes that are known to be secret for the resource's type.
    fn add_unmarked_attributes(&mut self, resource: NodeId) {
        let document = self.document;
        let r#type =
            document.member(resource, "type").filter(|name| document.kind(*name) == NodeKind::String);
        let Some(names) = r#type.and_then(|name| UNMARKED_SECRETS.get(&*document.str(name))) else { return };
        for name in names {
            self.add_if_present(resource, &["values", name]);
            for [outer, inner] in [["primary", "attributes"], ["change", "before"], ["change", "after"]] {
                self.add_if_present(resource, &[outer, inner, name]);
            }
            let Some(instances) = document.member(resource, "instances") else { continue };
            self.within(Step::Key("instances".to_owned()), |search| {
                for instance in elements(document, instances) {
                    search.within(Step::AnyElement, |search| {
                        search.add_if_present(instance, &["attributes", name]);
                    });
                }
            });
        }
    }

    /// Reads a `CloudFormation` parameter: `{"NoEcho": true, "Default": "..."}`.
    fn add_no_echo_default(&mut self, parameter: NodeId) {
        let document = self.document;
        if document.member(parameter, "NoEcho").is_some_and(|flag| !document.raw(flag).contains("false"))
            && let Some(default) = document.member(parameter, "Default")
        {
            self.add(&["Default"], default);
        }
    }

    /// Reads `{"value": "...", "objectValue": {...}, "secret": true}`.
    fn add_pulumi_config(&mut self, entry: NodeId) {
        let document = self.document;
        if document.member(entry, "secret").is_some_and(|flag| document.kind(flag) == NodeKind::True) {
            self.add_if_present(entry, &["value"]);
            self.add_if_present(entry, &["objectValue"]);
        }
    }

    /// Reads `{"inputs": {...}, "outputs": {...}, "additionalSecretOutputs": [...]}`.
    fn add_pulumi_resource(&mut self, resource: NodeId) {
        let document = self.document;
        let Some(inputs) = document.member(resource, "inputs") else { return };
        let outputs = document.member(resource, "outputs");
        let mut paths =
            outputs.map_or_default(|outputs| marked_outputs(Some((document, inputs)), (document, outputs)));
        let names = document.member(resource, "additionalSecretOutputs").into_iter();
        for name in names.flat_map(|names| elements(document, names)) {
            if document.kind(name) == NodeKind::String {
                self.add_if_present(resource, &["outputs", &document.str(name)]);
                paths.push(Path(vec![Step::Key(document.text(name))]));
            }
        }
        for path in paths {
            // Mask the input of the same name as a secret output. If this document has no such input, still
            // record the pattern with the output's value: the other document may have the input.
            let found = path.find_in(document, inputs).or_else(|| path.find_in(document, outputs?));
            let Some(node) = found else { continue };
            let inner =
                path.0.into_iter().map(|step| if let Step::Key(_) = step { step } else { Step::AnyElement });
            let steps = self.steps.iter().cloned().chain([Step::Key("inputs".to_owned())]).chain(inner);
            self.found.push(StateSecret {
                pattern: Path(steps.collect()),
                node,
                redacts_keys: true,
                is_base64: false,
                may_hold_settings: false,
            });
        }
    }

    fn add_kubernetes_secrets(&mut self, manifest: NodeId) {
        let document = self.document;
        match (
            document.member(manifest, "kind").map(|kind| document.raw(kind)),
            document.member(manifest, "items"),
        ) {
            (Some("\"Secret\""), _) => self.add_secret_data(manifest),
            // The API omits the `kind` of list items, so treat every item of a `SecretList` as a Secret.
            (Some("\"SecretList\""), Some(items)) => self.within(Step::Key("items".to_owned()), |search| {
                for item in elements(document, items) {
                    search.within(Step::AnyElement, |search| search.add_secret_data(item));
                }
            }),
            _ => {}
        }
    }

    fn add_secret_data(&mut self, secret: NodeId) {
        // `kubectl apply` copies the whole manifest into this annotation, so mask it like the data.
        const LAST_APPLIED: &[&str] =
            &["metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"];
        let name = Cursor::at(self.document, secret).get("metadata").and_then(|each| each.text_of("name"));
        let may_hold_settings = name.is_some_and(|name| !mentions_password(&name));

        for keys in [LAST_APPLIED, &["data"], &["stringData"]] {
            let count = self.found.len();
            self.add_if_present(secret, keys);
            if let Some(found) = self.found.get_mut(count) {
                found.redacts_keys = false;
                found.is_base64 = keys == ["data"];
                found.may_hold_settings = may_hold_settings;
            }
        }
    }

    fn add_if_present(&mut self, parent: NodeId, keys: &[&str]) {
        if let Some(value) = keys.iter().try_fold(parent, |map, key| self.document.member(map, key)) {
            self.add(keys, value);
        }
    }

    fn add(&mut self, keys: &[&str], node: NodeId) {
        let steps = self.steps.iter().cloned().chain(keys.iter().map(|key| Step::Key((*key).to_owned())));
        self.found.push(StateSecret {
            pattern: Path(steps.collect()),
            node,
            redacts_keys: true,
            is_base64: false,
            may_hold_settings: false,
        });
    }

    fn within(&mut self, step: Step, search: impl FnOnce(&mut Self)) {
        self.steps.push(step);
        search(self);
        self.steps.pop();
    }
}

/// Unwraps a dynamic value, `{"value": "x", "type": "string"}`, so that the type name does not become a secret.
fn without_type(document: &Document, node: NodeId) -> NodeId {
    match document.member(node, "value") {
        Some(value) if document.len(node) == 2 && document.member(node, "type").is_some() => value,
        _ => node,
    }
}

fn elements(document: &Document, node: NodeId) -> impl Iterator<Item = NodeId> {
    (document.kind(node) == NodeKind::List).then(|| document.elements(node)).into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::Limits;
    use json_diff::pulumi_value;

    #[test]
    fn outputs_are_searched_only_if_one_can_be_secret() {
        let cases = [
            (r#""outputs": {"a": "x"}"#, false),
            (r#""outputs": {"a": "[secret]"}"#, true),
            (r#""outputs": {"a": "x"}, "additionalSecretOutputs": ["a"]"#, true),
            (r#""outputs": {"a": "x"}, "additional\u0053ecretOutputs": ["a"]"#, true),
        ];

        for (members, is_secret) in cases {
            let text = format!(r#"{{"inputs": {{"a": "x"}}, {members}}}"#);
            let document = pulumi_value::read(text.into(), Limits::default()).unwrap();

            assert_eq!(may_have_state_secrets(&document), is_secret, "{members}");
            assert_eq!(!state_secrets(&document).is_empty(), is_secret, "{members}");
        }
    }
}
