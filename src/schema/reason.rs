//! The facts that explain or qualify the verdict on two documents.

use json_diff::kinds::ValueType;
use json_diff::path::Path;
use json_diff::words;
use serde::{Serialize, Serializer};
#[cfg(test)]
use ts_rs::TS;

/// A fact that explains the verdict on one key, or on the whole resource if the path is empty.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(TS))]
pub struct KeyReason {
    pub path: String,
    pub kind: KeyReasonKind,
    /// Depends on the kind: a type, a condition such as "it decreases", a count or a name. Only a name quotes the input.
    #[cfg_attr(test, ts(type = "string"))]
    pub detail: ReasonDetail,
}

impl KeyReason {
    pub fn at(path: &Path, kind: KeyReasonKind) -> KeyReason {
        KeyReason { path: path.to_string(), kind, detail: ReasonDetail::None }
    }

    pub fn of_resource(kind: KeyReasonKind) -> KeyReason {
        KeyReason { path: String::new(), kind, detail: ReasonDetail::None }
    }

    #[must_use]
    pub fn with(self, detail: ReasonDetail) -> KeyReason {
        KeyReason { detail, ..self }
    }
}

/// The data of a reason. It is serialized as a string.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReasonDetail {
    None,
    /// The type that the tool expects.
    Type(ValueType),
    Mismatch {
        old: ValueType,
        new: ValueType,
    },
    /// A phrase from the provider facts, such as a condition.
    Fact(String),
    Decrease,
    Increase,
    Count(usize),
    /// The program that printed a line diff.
    Program(&'static str),
    /// A name from the input, which is redacted like a path.
    Name(String),
    CustomResource,
}

impl Serialize for ReasonDetail {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let text = match self {
            Self::None => "",
            Self::Type(expected) => expected.as_str(),
            Self::Mismatch { old, new } => &format!("{} to {}", old.as_str(), new.as_str()),
            Self::Fact(text) | Self::Name(text) => text,
            Self::Decrease => "decreases",
            Self::Increase => "increases",
            Self::Count(count) => &count.to_string(),
            Self::Program(name) => name,
            Self::CustomResource => "custom-resource",
        };
        serializer.serialize_str(text)
    }
}

words! { (test)
    /// The kind of fact that explains a verdict. It can be about one key, the whole resource, or the input.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum KeyReasonKind {
        /// The tool converts both values to the same one.
        Converted = "converted",
        /// The tool rejects the type of the new value.
        Mistyped = "mistyped",
        /// The workload's selector no longer matches this pod label, so the API server rejects the object.
        UnmatchedLabel = "unmatched-label",
        /// The key forces replacement under a condition.
        Conditional = "conditional",
        /// The provider compares the key with a function that the facts do not model.
        Suppressed = "suppressed",
        /// A value is an intrinsic function or a dynamic reference, which is not evaluated.
        Unevaluated = "unevaluated",
        /// The old document omits a value that the service has chosen, which may be the new one.
        Unrecorded = "unrecorded",
        /// Only the live object has the key, so the cluster may have set it.
        LiveOnly = "live-only",
        /// The new value is zero or empty, which the tool may treat as omitted.
        ZeroValue = "zero-value",
        /// The new document omits a computed value from an element of a set, which may make it another element.
        OmittedFromSet = "omitted-from-set",
        /// Many of the old document's keys are not attributes of the type, so it may write the same value differently.
        OtherFormat = "other-format",
        /// One document lacks the key, but may have its value under another name.
        Unmatched = "unmatched",
        /// The documents cannot be aligned. The path is empty.
        Unaligned = "unaligned",
        /// The live state is null, so the resource was deleted. The path is empty.
        Deleted = "deleted",
        /// The documents spell their top-level keys differently, and no type says that they are converted. The path is empty.
        Respelled = "respelled",
        /// The key is Pulumi's own, such as `__provider`. The normalized outcome leaves it out, as a generated `diff()` does.
        EngineKey = "engine-key",
        /// The key may change in place in one direction only. The detail is "decreases" or "increases" if the values go the other way.
        OneWay = "one-way",
        /// A type mismatch inside a JSON string. The path continues into that document.
        EmbeddedMismatch = "embedded-mismatch",
        /// Only the new document has the key, and the old one may come from an API that never returns it.
        OnlyInNew = "only-in-new",
        /// The old document may be a state that predates the key. The rule `default`, with the new value, would make both equal.
        PredatedKey = "predated-key",
        /// The last-applied annotation of a live Kubernetes object lacks the open key, so a client-side apply keeps it.
        NeverApplied = "never-applied",
        /// The facts cover only the metadata of this Kubernetes kind. The path is empty.
        NoSchema = "no-schema",
        /// The old document may be the live resource, but `CloudFormation` compares two templates. The path is empty.
        NoTemplate = "no-template",
        /// The replacement only registers a new revision of an ECS task definition. The path is empty.
        Revision = "revision",
        /// The new document has null where the old one has a value, which the service may have filled in.
        NullInNew = "null-in-new",
        /// Nothing differs but the order of keys, first in this object.
        KeyOrder = "key-order",
        /// The input shows only parts of the documents. The path is empty.
        Excerpt = "excerpt",
        /// Hunks of a line diff were not read. The path is empty, and the detail is their number.
        UnreadHunks = "unread-hunks",
        /// The input is one object of a line diff. The path is empty, and the detail is `kubectl`, `helm`, `argocd`, `file` or `other`.
        LineDiff = "line-diff",
        /// The header of the diff names a Kubernetes object. The path is empty, and the detail is its kind and name.
        ObjectName = "object-name",
        /// A line diff changes comments. The path is empty, and the detail is their number.
        ChangedComments = "changed-comments",
        /// The API server accepted the new object in a dry run. The path is empty, and the detail may be `custom-resource`.
        DryRun = "dry-run",
        /// A string of a Kubernetes object gets another type, which its field may reject.
        StringField = "string-field",
        /// A line diff removes a value that should not be copied to New, such as a secret or a privilege.
        UnsafeToWrite = "unsafe-to-write",
        /// Only New names a namespace. The verdict assumes that Old was applied there.
        AssumedNamespace = "assumed-namespace",
        /// Only removed keys force the replacement, and Old is assumed to be the applied manifest. The path is empty.
        AssumedApplied = "assumed-applied",
        /// The key identifies a Kubernetes object, so applying New creates a second one.
        OtherObject = "other-object",
        /// The deleted object may store data, or an update deletes some, which the detail describes. The path is empty.
        StoredData = "stored-data",
        /// The operator of a custom resource may delete data for this edit. The detail is the key that suggests it.
        StorageKey = "storage-key",
        /// Helm does not delete this object, because of its annotations. The path is empty.
        HelmKeeps = "helm-keeps",
        /// The object is a hook, which Helm creates again instead of updating it. The path is empty.
        HelmHook = "helm-hook",
        /// A Service drops `clusterIP: None`. The API server accepts that, but keeps the value. The path is empty.
        StaysHeadless = "stays-headless",
        /// The inputs are streams of manifests, and `objects` has their verdicts. The path is empty, and the detail counts the unchanged objects.
        Stream = "stream",
        /// The input is one object of such streams. The path is empty, and the detail is its kind.
        StreamObject = "stream-object",
        /// The input is those documents of such streams that are not manifests. The path is empty.
        StrayDocuments = "stray-documents",
        /// The object becomes a hook, so Helm deletes it from the release. The path is empty.
        HelmDeletes = "helm-deletes",
        /// The old object of a stream was read from a cluster. The path is empty.
        LiveOld = "live-old",
        /// A key that New omits is not compared, and has no value in Old.
        EmptyKey = "empty-key",
        /// Only the user's rules replace this object of a stream, and the API server does not know them. The
        /// path is empty.
        ByRule = "by-rule",
        /// A value differs inside this string, at the path of a rule that forces replacement. The detail has
        /// the keywords that would parse the string, separated by a space.
        RuleInString = "rule-in-string",
        /// Only in a saved report: an update rests on this key, whose cost neither a rule nor a fact gives.
        AssumedMutable = "assumed-mutable",
    }
}
