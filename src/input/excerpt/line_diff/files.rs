//! Reads the header of a file or resource, as `diff`, git, kubectl, `helm diff` and Argo CD print it.

/// The lines under one file or resource header.
#[derive(Default)]
pub struct DiffFile<'t> {
    /// Empty without a header.
    pub name: &'t str,
    /// The old and the new file, after `---` and `+++`.
    pub paths: Option<[&'t str; 2]>,
    /// The Kubernetes kind that the header states.
    pub kind: Option<&'t str>,
    pub has_old_inputs: bool,
    /// Whether a side without lines means that the object is created or deleted.
    pub may_be_absent: bool,
    /// Whether any of its lines belongs to a Secret.
    pub shows_secret: bool,
}

/// A tab or two spaces separate a path from its time.
pub fn unified_file<'t>(old: &'t str, new: &'t str) -> DiffFile<'t> {
    let [old, new] = [old, new].map(|line| {
        let path = line.split('\t').next().unwrap_or(line);
        path.split("  ").next().unwrap_or(path).trim()
    });

    // kubectl names its files `GROUP.VERSION.KIND.NAMESPACE.NAME`.
    let is_kubectl = new.contains("MERGED-");
    let base_name = new.rsplit(['/', '\\']).next().unwrap_or(new);
    let kind = base_name.split('.').find(|part| is_kubectl && part.starts_with(char::is_uppercase));

    let git_name = new.strip_prefix("b/").or_else(|| old.strip_prefix("a/"));
    DiffFile {
        name: if is_kubectl { base_name } else { git_name.unwrap_or(new) },
        paths: Some([old, new]),
        kind,
        has_old_inputs: is_kubectl || git_name.is_some(),
        may_be_absent: [old, new].contains(&"/dev/null"),
        shows_secret: false,
    }
}

/// `shop, cart, Deployment (apps) has changed:`
pub fn helm_file(text: &str) -> Option<DiffFile<'_>> {
    let endings = [" has changed:", " has been added:", " has been removed:"];
    let title = endings.iter().find_map(|ending| text.trim_end().strip_suffix(ending))?;
    let (name, _) = title.strip_suffix(')')?.rsplit_once(" (")?;
    let (_, kind) = name.rsplit_once(", ")?;
    let may_be_absent = text.contains(" has been ");
    Some(DiffFile { name, kind: Some(kind), has_old_inputs: true, may_be_absent, ..DiffFile::default() })
}

/// `===== apps/Deployment shop/cart ======`
pub fn argo_file(text: &str) -> Option<DiffFile<'_>> {
    let name = text.strip_prefix("===== ")?.trim_end().trim_end_matches('=').trim();
    let kind = name.split(' ').next()?.rsplit_once('/').map(|(_, kind)| kind);
    Some(DiffFile { name, kind, ..DiffFile::default() })
}
