//! Rules that make a live Kubernetes object equal to the manifest that created it.
//!
//! They depend on the values, so each has a concrete path: a live `targetPort` is a default only if it equals the manifest's `port`.

mod conditions;
mod defaults;
mod field;
mod kinds;
mod live_values;
mod merging;
mod metadata;
mod selector;
mod storage;

use super::conditions::EvaluatedCondition;
use super::stated_type::StatedType;
use super::table::{Attribute, Trait, TypeFacts};
pub use field::is_live_object;
use field::{AddedValues, Field};
use json_diff::json::{Document, NodeKind};
use json_diff::path::{Path, Step};
pub use kinds::{built_in_kind, has_mutable_spec, is_cluster_scoped, is_custom_type, stored_data};
pub use live_values::LiveOrigin;
use live_values::{KeyedList, LiveOnlyValues};
pub use metadata::{added_namespace, is_autonamed, namespace_of};
use resource_diff::normalize::base64_encoded;
use resource_diff::rules::{EqualityWord, Rules, STEPS, Scope, Term, Word};
use resource_diff::syntax::cursor::Cursor;
pub use selector::unmatched_labels;
use std::collections::BTreeMap;
pub use storage::edited_storage_key;

/// The table's entry for any other kind. It covers only the metadata.
const CUSTOM_RESOURCE: &str = "kubernetes:apiextensions.k8s.io:CustomResource";

/// How the source and the entries of Pulumi's provider start.
const PULUMI: &str = "pulumi-kubernetes";

const ADDED: &[&str] = &["computed", "optional"];

/// The name under which the tables describe a type in a Pulumi document or plan. Its Kubernetes provider has its own rules.
pub fn in_pulumi(r#type: &str) -> String {
    r#type.strip_prefix("kubernetes:").map_or_else(|| r#type.to_owned(), |kind| format!("{PULUMI}:{kind}"))
}

/// The name under which the tables describe the type that a document states.
pub fn entry_for(stated: &StatedType) -> String {
    if stated.is_manifest { stated.name.clone() } else { in_pulumi(&stated.name) }
}

/// The entry for a manifest whose kind has none.
pub fn fallback(stated: &StatedType) -> Option<&'static str> {
    (stated.is_manifest && !stated.name.ends_with("List")).then_some(CUSTOM_RESOURCE)
}

/// Whether the facts cover only the metadata, because the table has no entry for the kind.
pub fn lacks_schema(facts: &TypeFacts) -> bool {
    facts.name == CUSTOM_RESOURCE
}

/// The kind that the facts describe.
pub fn kind_of(facts: &TypeFacts) -> &str {
    facts.name.rsplit(':').next().unwrap_or_default()
}

/// What the values of two objects add to the table's facts.
#[derive(Default)]
pub struct ObjectFacts {
    /// They must precede those of the table.
    pub rules: Vec<(Path, Vec<Term>)>,
    /// The values that only a live Old has, by their offset. Empty if New is live too.
    pub origins: BTreeMap<u32, LiveOrigin>,
}

/// Returns the facts about the objects at `root` of Old, New and any live state. `users_rules` outrank them.
pub fn object_facts(
    facts: &TypeFacts,
    root: &Path,
    documents: &[&Document],
    users_rules: &Rules,
) -> ObjectFacts {
    if !facts.is_manifest && !facts.source.starts_with(PULUMI) {
        return ObjectFacts::default();
    }

    let manifest = value_at(documents[1], root);
    let written_for = |live: &Document, role: LiveRole| {
        let mut writer = ObjectRules {
            path: root.clone(),
            rules: Vec::new(),
            role,
            kept_by_apply: Vec::new(),
            live_values: LiveOnlyValues::default(),
        };
        writer.object(facts, Field { live: value_at(live, root), manifest });
        writer
    };

    let role = if documents.len() == 2 { LiveRole::Old } else { LiveRole::OldBesideRemote };
    let ObjectRules { mut rules, live_values, .. } = written_for(documents[0], role);
    if let Some(remote) = documents.get(2) {
        rules = rules_for_both(
            rules,
            written_for(remote, LiveRole::Remote),
            [documents[0], documents[1], remote],
        );
    }

    for KeyedList { path, key } in live_values.keyed_lists.values() {
        let list = Path([&root.0[..], &path.0].concat());
        if !selects_by_index(users_rules, &list) {
            rules.push((list, vec![Term::new(Word::Equality(EqualityWord::Keyed), key)]));
        }
    }
    ObjectFacts { rules, origins: live_values.origins }
}

/// A rule applies to both Old and Remote. Keeps one that was written for either only if it hides no real value of the other:
/// that has none at the path, needs the same rule, or has the value of New.
fn rules_for_both(
    mut for_old: Vec<(Path, Vec<Term>)>,
    ObjectRules { rules: mut for_remote, kept_by_apply, .. }: ObjectRules,
    [old, new, remote]: [&Document; 3],
) -> Vec<(Path, Vec<Term>)> {
    let is_edited = |path: &Path| {
        value_at(old, path).is_some_and(|value| Some(value.json()) != value_at(new, path).map(Cursor::json))
    };
    for_remote.retain(|rule| !is_edited(&rule.0) || for_old.contains(rule));
    for_old.retain(|rule| {
        is_edited(&rule.0) && value_at(remote, &rule.0).is_none() && !for_remote.contains(rule)
    });

    let never_set = kept_by_apply.into_iter().filter(|path| value_at(old, path).is_none());
    for_old.into_iter().chain(for_remote).chain(never_set.map(|path| (path, terms(ADDED)))).collect()
}

/// Evaluates the conditions of a kind that are not in the table. `old` and `new` are the objects at `root`.
pub fn object_condition(
    facts: &TypeFacts,
    root: &Path,
    old: &[Cursor],
    new: &[Cursor],
) -> Option<EvaluatedCondition> {
    let (&[old], &[new]) = (old, new) else { return None };
    if !old.is_map() || !new.is_map() {
        return None;
    }

    let object = Field { live: Some(old), manifest: Some(new) };
    let condition = if facts.is_manifest {
        conditions::object_condition(kind_of(facts), object)
    } else if facts.source.starts_with(PULUMI) {
        conditions::pulumi_condition(kind_of(facts), object)
    } else {
        None
    }?;
    Some(EvaluatedCondition { path: Path([&root.0[..], &condition.path.0].concat()), ..condition })
}

/// Whether a rule needs the list to be compared by position. The answer about an open element does not.
fn selects_by_index(rules: &Rules, Path(list): &Path) -> bool {
    rules.rules().iter().any(|rule| {
        let pattern = &rule.pattern.0;
        let leads_to_list =
            pattern.iter().zip(list).all(|(own, step)| own.covers(step) || !matches!(step, Step::Key(_)));
        let is_answer = pattern.len() == list.len() + 1 && rule.has(Word::Scope(Scope::Computed));
        leads_to_list && matches!(pattern.get(list.len()), Some(Step::Index(_))) && !is_answer
    })
}

fn terms(words: &[&str]) -> Vec<Term> {
    words.iter().filter_map(|word| Term::parse(word).ok()).collect()
}

fn value_at<'d>(document: &'d Document, path: &Path) -> Option<Cursor<'d>> {
    path.0.iter().try_fold(Cursor::root(document), |value, step| match step {
        Step::Key(key) => value.get(key),
        Step::Index(index) => value.elements().nth(usize::try_from(*index).ok()?),
        _ => None,
    })
}

/// The document that the manifest is compared with. A remote state is compared by position, and leaves nothing open.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LiveRole {
    Old,
    OldBesideRemote,
    Remote,
}

struct ObjectRules {
    /// The path of the field that is being visited.
    path: Path,
    rules: Vec<(Path, Vec<Term>)>,
    role: LiveRole,
    /// The keys that only the remote state has. An apply keeps them, unless Old has them too.
    kept_by_apply: Vec<Path>,
    live_values: LiveOnlyValues,
}

impl ObjectRules {
    fn object(&mut self, facts: &TypeFacts, object: Field) {
        if object.manifest.is_none() || !object.is_live() {
            return;
        }

        let mut added = AddedValues::new(object);
        metadata::add_generated_name(&mut added, object.key("metadata"));
        // Account for server defaults only in plain manifests. Pulumi compares inputs, so there an explicit
        // default differs from an omitted one.
        if facts.is_manifest {
            self.manifest(facts, object, &mut added);
        }
        self.added(&added, object);
    }

    /// Accounts for the values that the API server adds to a manifest, or drops from it.
    fn manifest(&mut self, facts: &TypeFacts, object: Field, added: &mut AddedValues) {
        metadata::add_metadata(added, object);
        let kind = kind_of(facts);
        let is_built_in = !lacks_schema(facts) || object.manifest.and_then(built_in_kind).is_some();
        if is_built_in {
            defaults::add_defaults(added, kind, object);
        }

        let is_only_old_live =
            object.live.is_some_and(is_live_object) && !object.manifest.is_some_and(is_live_object);
        let live_values = || LiveOnlyValues::find(object, added, !lacks_schema(facts));
        match self.role {
            LiveRole::Old if is_only_old_live => self.live_values = live_values(),
            LiveRole::Remote if is_only_old_live => self.find_kept(&live_values(), object),
            _ => {}
        }

        // The type implies `apiVersion` and `kind`, so it is no change if only one side has them.
        for name in ["apiVersion", "kind"] {
            if object.key(name).is_live() != object.key(name).is_set() {
                self.add_at(name, &["computed", "write-only"]);
            }
        }

        // Without a remote state, alignment has already moved these keys.
        if self.role == LiveRole::Remote && kind == "Secret" && stores_string_data(object) {
            self.add_at("stringData", &["write-only"]);
        }

        self.allocated(kind, object);
        self.dropped(Some(&facts.root), object);
        self.namespace(facts, object);
        if kind == "Job" && object.at("spec.suspend").live.is_none_or(Cursor::is_zero) {
            self.running_job(&facts.root);
        }
    }

    /// The pod labels and scheduling fields of a Job can change only while it is suspended.
    fn running_job(&mut self, attribute: &Attribute) {
        if attribute.is(Trait::Updatable) && attribute.is(Trait::Conditional) {
            return self.add(&["immutable"]);
        }
        for child in attribute.children.iter().flatten() {
            self.below(Step::Key(child.name.clone()), &mut |writer| writer.running_job(child));
        }
    }

    fn namespace(&mut self, facts: &TypeFacts, object: Field) {
        let (Some(old), Some(new)) = (object.live, object.manifest) else { return };

        let lacks_namespace =
            facts.root.child("metadata").is_some_and(|metadata| metadata.child("namespace").is_none());
        if lacks_namespace {
            self.add_at("metadata.namespace", &[r#"ignore("the kind is cluster-scoped")"#]);
        } else if is_cluster_scoped(new)
            || (self.role == LiveRole::Old && added_namespace(old, new).is_some())
        {
            self.add_at("metadata.namespace", &["mutable"]);
        }
    }

    /// Writes the rules for fields that can be set once, or can only grow.
    fn allocated(&mut self, kind: &str, object: Field) {
        let spec = object.key("spec");
        let address = spec.key("clusterIP");
        if kind == "Service" && address.is_set() && address.text().is_empty() && address.live_text() != "None"
        {
            self.add_at("spec.clusterIP", &[r#"ignore("set by Kubernetes")"#]);
        }

        // Removing `storageClassName` counts as changing an immutable field only if Old is an applied
        // manifest. In an object read from the cluster, the cluster may have set the class.
        let is_applied = !object.live.is_some_and(is_live_object);
        let is_stated = |name: &str| spec.key(name).is_set() || (is_applied && name != "volumeName");
        for name in ["storageClassName", "volumeName"] {
            if kind == "PersistentVolumeClaim" && spec.key(name).is_live() && is_stated(name) {
                self.add_at(&format!("spec.{name}"), &["immutable"]);
            }
        }

        if kind == "PersistentVolumeClaim" && conditions::can_only_grow(object) {
            self.add_at(conditions::CLAIM_SIZE, &["quantity", "increase-only"]);
        }

        // `loadBalancerClass` may be set or cleared when the type changes, so it is immutable only while the
        // Service stays a LoadBalancer.
        let (r#type, class) = (spec.key("type"), spec.key("loadBalancerClass"));
        let stays_load_balancer =
            kind == "Service" && [r#type.live_text(), r#type.text()] == ["LoadBalancer"; 2];
        if stays_load_balancer && (class.is_set() || (is_applied && class.is_live())) {
            self.add_at("spec.loadBalancerClass", &["immutable"]);
        }
    }

    /// Writes a rule for each added value, or for the outermost omitted container that holds nothing else.
    fn added(&mut self, added: &AddedValues, field: Field) {
        let Some(live) = field.live.filter(|live| added.has_part_of(*live)) else { return };
        if added.has(live) && live.kind() == NodeKind::List && field.manifest.is_some() {
            // The manifest has an empty list that the server filled, so write the rule for its elements.
            return self.below(Step::AnyElement, &mut |writer| writer.add(ADDED));
        }
        if added.has(live) || (field.manifest.is_none() && is_all_added(added, live)) {
            return self.add(ADDED);
        }

        for (key, value) in live.members().filter(|(_, value)| added.has_part_of(*value)) {
            let member = Field { live: Some(value), ..field.key(&key) };
            self.below(Step::Key(key), &mut |writer| writer.added(added, member));
        }
        for (step, element) in field.steps(self.live_values.key_of(field)) {
            self.below(step, &mut |writer| writer.added(added, element));
        }
    }

    /// Lists each key that only the live object has, and that no earlier apply is known to have set.
    fn find_kept(&mut self, live_values: &LiveOnlyValues, field: Field) {
        let (Some(live), Some(manifest)) = (field.live, field.manifest) else { return };
        if self.path.0.len() >= STEPS {
            return;
        }

        for (key, value) in live.members() {
            let origin = live_values.origins.get(&value.span().start);
            let member = Field { live: Some(value), manifest: manifest.get(&key) };
            if member.manifest.is_some() {
                self.below(Step::Key(key), &mut |writer| writer.find_kept(live_values, member));
            } else if origin.is_some_and(|origin| *origin != LiveOrigin::Applied) {
                self.below(Step::Key(key), &mut |writer| writer.kept_by_apply.push(writer.path.clone()));
            }
        }
        for (step, element) in field.steps(None) {
            self.below(step, &mut |writer| writer.find_kept(live_values, element));
        }
    }

    /// Writes a rule for each null, empty list and empty map that the server does not store. An empty object can have a meaning, as
    /// in `podSelector: {}`.
    fn dropped(&mut self, attribute: Option<&Attribute>, field: Field) {
        let Some(manifest) = field.manifest else { return };
        if !field.is_live() {
            return self.missing_from_live(attribute, manifest);
        }
        if attribute.is_some_and(|attribute| attribute.is(Trait::Map)) {
            return;
        }

        // The server prints some unset fields as null. Mark those that the manifest omits as optional.
        for key in field.keys().into_iter().filter(|key| !field.key(key).is_live() && !manifest.has(key)) {
            self.below(Step::Key(key), &mut |writer| writer.add(&["optional"]));
        }

        let is_root = attribute.is_some_and(|attribute| attribute.name.is_empty());
        for (key, value) in manifest.members() {
            let child = attribute.and_then(|attribute| attribute.child(&key));
            // Do not descend into a custom resource's fields or a CRD's schema: the server stores those as
            // written, including empty values.
            let is_stored_as_written = child.is_none() && (is_root || key == "openAPIV3Schema");
            if !is_stored_as_written {
                let member = Field { manifest: Some(value), ..field.key(&key) };
                self.below(Step::Key(key), &mut |writer| writer.dropped(child, member));
            }
        }

        for (step, element) in field.steps(self.live_values.key_of(field)) {
            self.below(step, &mut |writer| writer.dropped(attribute, element));
        }
    }

    /// Writes a rule for a value that only the manifest has, if the server would not store it.
    fn missing_from_live(&mut self, attribute: Option<&Attribute>, value: Cursor) {
        let is_map = attribute.is_some_and(|attribute| attribute.is(Trait::Map));
        let is_empty = match value.kind() {
            NodeKind::Map => is_map && value.members().next().is_none(),
            NodeKind::List => !value.has_elements(),
            kind => kind == NodeKind::Null,
        };
        if is_empty {
            return self.add(&["empty-is-missing"]);
        }

        // A zero value, such as `""` or `0`, leaves the choice to the server. The live object has no value
        // either, so treat that zero as equal to a missing value.
        let Some(attribute) = attribute else { return };
        let is_string_with_default = attribute.default.is_some() && value.kind() == NodeKind::String;
        let is_chosen_by_server = attribute.is(Trait::Computed) || is_string_with_default;
        if value.is_zero() && is_chosen_by_server {
            self.add(&[&format!("default({})", value.json())]);
        }
    }

    fn below(&mut self, step: Step, visit: &mut dyn FnMut(&mut ObjectRules)) {
        self.path.0.push(step);
        visit(self);
        self.path.0.pop();
    }

    fn add_at(&mut self, dotted: &str, words: &[&str]) {
        let depth = self.path.0.len();
        self.path.0.extend(dotted.split('.').map(|key| Step::Key(key.to_owned())));
        self.add(words);
        self.path.0.truncate(depth);
    }

    fn add(&mut self, words: &[&str]) {
        self.rules.push((self.path.clone(), terms(words)));
    }
}

/// Whether a live Secret has all of the manifest's `stringData` in `data`, as Base64.
fn stores_string_data(secret: Field) -> bool {
    let Some(written) = secret.key("stringData").manifest else { return false };
    written.members().all(|(key, value)| {
        let stored = secret.key("data").key(&key).live.and_then(Cursor::text);
        value.text().is_some_and(|text| stored == Some(base64_encoded(text.as_bytes())))
    })
}

fn is_all_added(added: &AddedValues, value: Cursor) -> bool {
    if added.has(value) || value.kind() == NodeKind::Null {
        return true;
    }

    let mut parts = value.members().map(|(_, member)| member).chain(value.elements());
    added.has_part_of(value) && parts.all(|part| is_all_added(added, part))
}
