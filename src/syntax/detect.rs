//! Chooses one parser from the start of a document, so that a syntax error never leads to a different interpretation.

/// A Markdown code block.
pub struct Fence<'t> {
    pub language: &'t str,
    pub content: &'t str,
    /// The byte offset of `content`.
    pub offset: usize,
}

/// Returns the code block that makes up the whole text. An unclosed block may be truncated and is not accepted.
pub fn fence(text: &str) -> Option<Fence<'_>> {
    let (opening, rest) = text.trim_start().split_once('\n')?;
    let language = opening.trim_start_matches(['`', '~']);
    let delimiter = &opening[..opening.len() - language.len()];
    if delimiter.len() < 3 {
        return None;
    }

    let content = rest.trim_end().strip_suffix(delimiter)?;
    Some(Fence { language: language.trim(), content, offset: text.len() - rest.len() })
}

/// Whether the text starts like block-style YAML. Text that starts with a bracket never does, nor does JSON that lost its beginning.
pub fn is_yaml(text: &str) -> bool {
    let mut lines = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let Some(first) = lines.next() else { return false };
    if matches!(first.split(' ').next(), Some("---" | "%YAML" | "-")) {
        return true;
    }

    let Some((key, value)) = split_key(first) else { return false };
    let ends_like_json = value.ends_with([',', '{', '[']);
    if key.starts_with('"') {
        let has_bare_key = |line| split_key(line).is_some_and(|(key, _)| is_bare_key(key));
        return !ends_like_json && (value.is_empty() || value.starts_with('#') || lines.any(has_bare_key));
    }
    (key.starts_with('\'') && !ends_like_json) || is_bare_key(key)
}

fn split_key(line: &str) -> Option<(&str, &str)> {
    let with_value = [": ", ":\t", ":\u{a0}"].into_iter().find_map(|separator| line.split_once(separator));
    with_value.or_else(|| Some((line.strip_suffix(':')?, "")))
}

fn is_bare_key(key: &str) -> bool {
    // An address may contain quotes: `aws_instance.web["a"]`.
    let name = key.split('[').next().unwrap_or_default();
    let is_comment = key.starts_with("//") || key.starts_with("/*");
    !name.is_empty() && !is_comment && !name.contains(['"', '\'', '`']) && !key.contains(['{', '}'])
}
