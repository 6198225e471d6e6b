//! Reads the header of a file or resource, as `diff`, git, kubectl, `helm diff` and Argo CD print it.

use crate::read::excerpt::header::{DiffSource, KubernetesName, LineDiffHeader};
use crate::secrets::NameKind;
use json_diff::diff::Side;

/// The lines under one file or resource header.
#[derive(Default)]
pub struct DiffFile<'t> {
    /// Empty without a header.
    pub name: &'t str,
    /// The old and the new file, after `---` and `+++`.
    pub paths: Option<[&'t str; 2]>,
    pub header: LineDiffHeader,
    /// The side on which it does not exist, if it is created or deleted.
    pub absent_side: Option<Side>,
    /// Whether any of its lines belongs to a Secret.
    pub shows_secret: bool,
    pub notice: Option<HelmNotice>,
}

/// A notice that `helm diff` prints in place of the lines of an object.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum HelmNotice {
    /// `--suppress`, `--suppress-secrets` or `--suppress-output-line-regex` withholds them.
    Suppressed,
    /// `--take-ownership` adopts the object. The old and the new release follow the heading.
    Ownership,
}

impl DiffFile<'_> {
    /// The Kubernetes kind that the header names, even if the rest of that name cannot be read.
    pub fn kind(&self) -> Option<&str> {
        if self.header.source == DiffSource::Tanka {
            return self.name.split('.').skip(1).find(|part| is_kind(part));
        }
        self.header.kind()
    }

    /// The sensitivity of a name such as `secrets.yaml`. That of a Kubernetes object says less than its kind.
    pub fn name_kind(&self) -> NameKind {
        if self.kind().is_some() { NameKind::Plain } else { NameKind::of(self.name) }
    }

    /// In a file of another language, `#` need not start a comment.
    pub fn may_be_yaml(&self) -> bool {
        self.header.source != DiffSource::File || self.name.contains(".yaml") || self.name.contains(".yml")
    }
}

fn is_kind(word: &str) -> bool {
    word.starts_with(char::is_uppercase)
}

/// A tab or two spaces separate a path from its time.
pub fn unified_file<'t>(old: &'t str, new: &'t str) -> DiffFile<'t> {
    let [old, new] = [old, new].map(|line| {
        let path = line.split('\t').next().unwrap_or(line);
        path.split("  ").next().unwrap_or(path).trim()
    });
    let absent_side = match [old, new] {
        ["/dev/null", _] => Some(Side::Old),
        [_, "/dev/null"] => Some(Side::New),
        _ => None,
    };
    let file = DiffFile { paths: Some([old, new]), absent_side, ..DiffFile::default() };

    if new.contains("MERGED-") {
        let (directory, name) = new.rsplit_once(['/', '\\']).unwrap_or(("", new));
        let object = kubectl_object(directory, name);
        let source = if object.is_some() { DiffSource::Kubectl } else { DiffSource::Tanka };
        return DiffFile { name, header: LineDiffHeader { source, object }, ..file };
    }

    let git_name = new.strip_prefix("b/").or_else(|| old.strip_prefix("a/"));
    let is_written = git_name.is_some() || old.starts_with("before: ");
    let source = if is_written { DiffSource::File } else { DiffSource::Other };
    let name = git_name.or_else(|| ansible_name(old, new)).unwrap_or(new);
    DiffFile { name, header: LineDiffHeader { source, object: None }, ..file }
}

/// `before: /etc/app.yml` names the file. The path after `after:` may be that of a temporary copy or a template.
fn ansible_name<'t>(old: &'t str, new: &'t str) -> Option<&'t str> {
    let [file, copy] = [old.strip_prefix("before: "), new.strip_prefix("after: ")];

    // The file's name decides what is redacted, so use the `after:` name if it looks more secret.
    let sensitivity = |name: &str| (NameKind::of(name), name.to_ascii_lowercase().contains("secret"));
    if copy.map(sensitivity) > file.map(sensitivity) { copy } else { file }
}

/// `MERGED-123` and `GROUP.VERSION.KIND.NAMESPACE.NAME`. The group and the name may have dots.
fn kubectl_object(directory: &str, file: &str) -> Option<KubernetesName> {
    let (_, number) = directory.rsplit_once("MERGED-")?;
    if number.is_empty() || !number.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let parts: Vec<&str> = file.split('.').collect();
    let (api_version, rest) = parts.split_at(parts.iter().position(|part| is_kind(part))?);
    let ([group @ .., _version], [kind, namespace, name @ ..]) = (api_version, rest) else { return None };
    Some(KubernetesName::new(&group.join("."), kind, namespace, &name.join(".")))
}

/// `shop, cart, Deployment (apps) has changed:`
pub fn helm_file(text: &str) -> Option<DiffFile<'_>> {
    let endings = [
        (") has changed:", None),
        (") has been added:", Some(Side::Old)),
        (") has been removed:", Some(Side::New)),
    ];
    let (title, absent_side) =
        endings.into_iter().find_map(|(ending, side)| Some((text.trim_end().strip_suffix(ending)?, side)))?;
    Some(DiffFile { absent_side, ..helm_object(title)? })
}

/// `shop, cart, ConfigMap (v1) changed ownership:`
pub fn helm_notice_file(text: &str) -> Option<(DiffFile<'_>, HelmNotice)> {
    let (title, ending) = text.trim_end().rsplit_once(") ")?;
    let notice = match ending {
        "has changed, but diff is empty after suppression." => HelmNotice::Suppressed,
        "changed ownership:" => HelmNotice::Ownership,
        _ => return None,
    };

    // After indentation or a log's prefix, no other object's lines can be read. Skip the heading then, so
    // that it does not stand for the whole diff.
    let (namespace, _) = title.split_once(", ")?;
    if namespace.contains(char::is_whitespace) {
        return None;
    }
    Some((helm_object(title)?, notice))
}

/// Reads a heading up to its closing parenthesis.
fn helm_object(title: &str) -> Option<DiffFile<'_>> {
    let (name, group) = title.rsplit_once(" (")?;
    let (place, kind) = name.rsplit_once(", ")?;
    let (namespace, own_name) = place.rsplit_once(", ").unwrap_or(("", place));
    let group = group.split('/').next().filter(|group| *group != "v1").unwrap_or_default();

    let object = Some(KubernetesName::new(group, kind, namespace.trim(), own_name));
    let header = LineDiffHeader { source: DiffSource::Helm, object };
    Some(DiffFile { name, header, ..DiffFile::default() })
}

/// `===== apps/Deployment shop/cart ======`
pub fn argo_file(text: &str) -> Option<DiffFile<'_>> {
    let name = text.strip_prefix("===== ")?.trim_end().trim_end_matches('=').trim();
    let (r#type, place) = name.split_once(' ').unwrap_or((name, ""));
    let (namespace, own_name) = place.split_once('/').unwrap_or(("", place));

    let object =
        r#type.rsplit_once('/').map(|(group, kind)| KubernetesName::new(group, kind, namespace, own_name));
    let source = if object.is_some() { DiffSource::ArgoCd } else { DiffSource::Other };
    Some(DiffFile { name, header: LineDiffHeader { source, object }, ..DiffFile::default() })
}

/// Whether a line of a log, after any prefix, heads the changes that `helm diff`, `kubectl diff` or Argo CD finds in an object.
pub fn is_deployment_heading(line: &str) -> bool {
    const HELM_ENDINGS: [&str; 8] = [
        ") has changed:",
        ") has been added:",
        ") has been removed:",
        ") has changed, but diff is empty after suppression.",
        ") changed ownership:",
        ") to be added.",
        ") to be changed.",
        ") to be removed.",
    ];

    let line = line.trim_ascii_end();
    let from = |start: &str| line.find(start).map(|at| &line[at..]);
    let is_helm = HELM_ENDINGS.iter().any(|ending| line.strip_suffix(ending).and_then(helm_object).is_some());
    let argo = line.ends_with('=').then(|| from("===== ")).flatten().and_then(argo_file);
    let argo = argo.filter(|file| is_argo_name(file.name));
    let kubectl =
        line.contains("MERGED-").then(|| from("+++ ")).flatten().map(|path| unified_file("", &path[4..]));
    is_helm || argo.into_iter().chain(kubectl).any(|file| file.kind().is_some_and(is_kind))
}

/// Whether a name has the whole form `GROUP/KIND NAMESPACE/NAME`, unlike a banner such as `CI/CD Pipeline`. The group and the
/// namespace are lowercase, and may be empty.
fn is_argo_name(name: &str) -> bool {
    let is_scoped = |part: &str| {
        let is_foreign = |each: char| each.is_uppercase() || each == ' ';
        part.split_once('/').is_some_and(|(scope, _)| !scope.contains(is_foreign))
    };
    name.split_once(' ').is_some_and(|(r#type, place)| is_scoped(r#type) && is_scoped(place))
}
