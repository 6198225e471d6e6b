//! The source tool and the object name in the header of a line diff.

use crate::providers::facts::StatedType;
use json_diff::path::Path;

/// The program that printed a diff.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum DiffSource {
    /// New is the result of a server-side dry run.
    Kubectl,
    /// It names its files as kubectl does, but makes no dry run.
    Tanka,
    /// Old is usually the last rendering.
    Helm,
    /// Old is live.
    ArgoCd,
    /// git or Ansible: both sides are written files.
    File,
    /// Old may be live.
    #[default]
    Other,
}

impl DiffSource {
    /// Whether a key that only Old has is removed, as opposed to set by the service.
    pub fn has_old_inputs(self) -> bool {
        !matches!(self, DiffSource::ArgoCd | DiffSource::Other)
    }

    pub fn as_str(self) -> &'static str {
        match self {
            DiffSource::Kubectl => "kubectl",
            DiffSource::Helm => "helm",
            DiffSource::ArgoCd => "argocd",
            DiffSource::File => "file",
            DiffSource::Tanka | DiffSource::Other => "other",
        }
    }
}

/// The identity of a Kubernetes object.
#[derive(Clone)]
pub struct KubernetesName {
    /// Empty for the core group.
    pub group: String,
    pub kind: String,
    pub namespace: String,
    pub name: String,
}

impl KubernetesName {
    pub fn new(group: &str, kind: &str, namespace: &str, name: &str) -> KubernetesName {
        KubernetesName {
            group: group.into(),
            kind: kind.into(),
            namespace: namespace.into(),
            name: name.into(),
        }
    }

    /// For example `ConfigMap yard/signals`.
    pub fn title(&self) -> String {
        let separator = if self.namespace.is_empty() { "" } else { "/" };
        format!("{} {}{separator}{}", self.kind, self.namespace, self.name)
    }

    /// The facts do not depend on the version.
    pub fn stated_type(&self) -> StatedType {
        let group = if self.group.is_empty() { "core" } else { &self.group };
        let name = format!("kubernetes:{group}/v1:{}", self.kind);
        StatedType { name, roots: vec![Path::default()], is_manifest: true }
    }

    /// The Gateway API and volume snapshots are custom resources in Kubernetes' own domain.
    pub fn is_custom_resource(&self) -> bool {
        let is_extension =
            ["gateway.", "snapshot.", "autoscaling."].iter().any(|start| self.group.starts_with(start));
        is_extension || (self.group.contains('.') && !self.group.ends_with(".k8s.io"))
    }
}

#[derive(Clone, Default)]
pub struct LineDiffHeader {
    pub source: DiffSource,
    pub object: Option<KubernetesName>,
}

impl LineDiffHeader {
    pub fn kind(&self) -> Option<&str> {
        self.object.as_ref().map(|object| object.kind.as_str())
    }
}
