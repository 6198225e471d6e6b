//! A hunk of a line diff, and its lines.

use crate::secrets::is_secret_data;
use json_diff::diff::Side;

/// Why a hunk cannot be read. It never quotes a line.
pub type Unread = &'static str;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Sign {
    Context,
    Removed,
    Added,
}

/// A line of a hunk, without its sign.
#[derive(Clone, Copy)]
pub struct HunkLine<'t> {
    pub sign: Sign,
    pub text: &'t str,
    /// The end of the line in the input.
    pub end: usize,
    /// False if colors were removed, so that columns do not match the input.
    pub is_verbatim: bool,
}

impl HunkLine<'_> {
    pub fn is_changed(&self) -> bool {
        self.sign != Sign::Context
    }

    pub fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    /// Whether it starts a YAML document.
    fn is_marker(&self) -> bool {
        self.text.trim_end() == "---" || self.text.starts_with("--- #")
    }

    /// kubectl prints this in place of a Secret that does not exist.
    pub fn is_null(&self) -> bool {
        self.text.trim_end() == "null"
    }

    pub fn indent(&self) -> usize {
        self.text.len() - self.text.trim_ascii_start().len()
    }

    /// The position in the input of the line's last bytes, `rest`.
    pub fn offset_of(&self, rest: &str) -> usize {
        if self.is_verbatim { self.end - rest.len() } else { self.end }
    }
}

#[derive(Default)]
pub struct Hunk<'t> {
    pub lines: Vec<HunkLine<'t>>,
    /// An index into the diff's files.
    pub file: usize,
    /// Without a header, the signs may be the bullets of a list, and the first column may be at any depth.
    pub has_header: bool,
    /// The last line with `@@` above it in its file. It may hold a secret, and is never printed.
    pub header: &'t str,
    pub starts_file: bool,
    pub lacks_final_newline: bool,
}

impl<'t> Hunk<'t> {
    /// The position of its first changed line.
    pub fn offset(&self) -> usize {
        let first = self.lines.iter().find(|line| line.is_changed());
        first.map_or(0, |line| line.offset_of(line.text))
    }

    /// After a changed `---`, the lines of two manifests would be compared with each other.
    pub fn moves_manifest(&self) -> bool {
        self.lines.iter().any(|line| line.is_changed() && line.is_marker())
    }

    /// Each document of each side, as a hunk without changes.
    pub fn parts(&self) -> Vec<Hunk<'t>> {
        let mut parts = Vec::new();
        for other in [Sign::Added, Sign::Removed] {
            let side = self.lines.iter().filter(|line| line.sign != other);
            let lines: Vec<HunkLine> = side.map(|line| HunkLine { sign: Sign::Context, ..*line }).collect();
            let documents = lines.split(HunkLine::is_marker);
            parts.extend(documents.map(|lines| Hunk { lines: lines.to_vec(), has_header: true, ..*self }));
        }
        parts
    }

    /// The `path` in the attributes of a file, which Ansible prints as JSON.
    pub fn ansible_path(&self) -> Option<&'t str> {
        let value = self.lines.iter().find_map(|line| line.text.strip_prefix("    \"path\": \""))?;
        value.trim_end().trim_end_matches(',').strip_suffix('"')
    }

    /// The side that is empty or `null`, if the other is a manifest that starts in column one.
    pub fn side_without_manifest(&self) -> Option<Side> {
        let lines = || self.lines.iter().filter(|line| !line.is_blank() && !line.is_null());
        let has_key = |key: &str| lines().any(|line| line.text.starts_with(key));
        if !self.has_header
            || self.moves_manifest()
            || !["apiVersion:", "kind:", "metadata:"].into_iter().all(has_key)
        {
            return None;
        }

        let sides = [(Side::Old, Sign::Added), (Side::New, Sign::Removed)];
        sides.into_iter().find(|(_, sign)| lines().all(|line| line.sign == *sign)).map(|(side, _)| side)
    }

    /// Whether an unquoted `generation`, indented as in `metadata`, rises by one.
    pub fn raises_generation(&self) -> bool {
        let [old, new] = [Sign::Removed, Sign::Added].map(|sign| {
            let mut lines = self.lines.iter().filter(|line| line.sign == sign);
            lines.find_map(|line| line.text.strip_prefix("  generation: ")?.trim_end().parse::<u32>().ok())
        });
        new.is_some() && old.and_then(|old| old.checked_add(1)) == new
    }

    /// The last top-level line above the hunk, which git prints after `@@`.
    pub fn heading(&self) -> Option<&str> {
        Some(self.header.trim_start_matches('@').split_once("@@ ")?.1)
    }

    /// The key of that line. An anchor, a comment or `|` may follow its colon.
    pub fn section(&self) -> Option<&str> {
        let line = self.heading()?;
        let ends_key =
            |(at, _): &(usize, &str)| line[at + 1..].chars().next().is_none_or(char::is_whitespace);
        let (end, _) = line.match_indices(':').find(ends_key)?;
        Some(line[..end].trim().trim_matches(['"', '\'']))
    }

    /// The keys of its first lines that are directly below a top-level key, as Kubernetes tools indent YAML.
    pub fn second_level_keys(&self) -> impl Iterator<Item = &str> {
        let nested = self.lines.iter().take_while(|line| line.is_blank() || line.indent() > 0);
        nested
            .filter(|line| line.indent() == 2)
            .filter_map(|line| Some(line.text.split_once(':')?.0.trim().trim_matches(['"', '\''])))
    }

    /// The values below `data` or `stringData`, found line by line, for a hunk that cannot be parsed.
    pub fn data_values(&self) -> Vec<&str> {
        let mut data_indent = self.section().filter(|section| is_secret_data(section)).map(|_| 0);
        let mut values = Vec::new();
        for line in &self.lines {
            let Some((key, value)) = line.text.split_once(':') else { continue };
            let [key, value] = [key, value].map(|text| text.trim_matches([' ', '"', '\'', ',']));
            if data_indent.is_some_and(|indent| line.indent() > indent) {
                values.push(value);
            } else {
                data_indent = is_secret_data(key).then(|| line.indent());
            }
        }
        values
    }

    /// The diff of a merge has a column of signs for each parent.
    pub fn is_of_merge(&self) -> bool {
        self.header.starts_with("@@@")
    }
}

pub fn is_json_member(text: &str) -> bool {
    let text = text.trim();
    text.starts_with('"') && text.ends_with([',', '{', '['])
}

/// A row that is marked as updated, or `name = value`.
pub fn is_plan_row(text: &str) -> bool {
    let row = text.trim_start_matches([' ', '\t', '-', '+', '/']);
    let is_name = |name: &str| {
        let name = name.trim_end();
        let is_quoted = name.starts_with('"') && name.ends_with('"') && name.matches('"').count() == 2;
        is_quoted || name.chars().all(|each| each.is_alphanumeric() || "_-.".contains(each))
    };

    row.starts_with("~ ")
        || row.starts_with("! ")
        || row.contains("# forces replacement")
        || row.split_once(" = ").is_some_and(|(name, _)| is_name(name))
}
