//! Splits a line diff into files and hunks. It knows the headers of `diff`, git, kubectl, `helm diff`, Argo CD and decK.

use crate::tools::common::edit::lines;
use crate::tools::common::terminal::{strip_ansi, strip_timestamp};
use std::borrow::Cow;

/// Why a hunk cannot be read. It never quotes a line.
pub type Unread = &'static str;

/// A line of the input without its ending, colors and timestamp.
pub struct PlainLine<'t> {
    text: Cow<'t, str>,
    /// The end of the line in the input.
    end: usize,
}

pub fn plain_lines(text: &str) -> Vec<PlainLine<'_>> {
    let mut plain = Vec::new();
    for (start, line) in lines(text) {
        let line = line.trim_end_matches(['\n', '\r']);
        let content = strip_timestamp(line).unwrap_or(line.trim_start_matches('\u{feff}'));
        plain.push(PlainLine { text: strip_ansi(content), end: start + line.len() });
    }
    plain
}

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
    end: usize,
    /// False if colors were removed, so that columns do not match the input.
    is_verbatim: bool,
}

impl HunkLine<'_> {
    pub fn is_changed(&self) -> bool {
        self.sign != Sign::Context
    }

    pub fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    pub fn indent(&self) -> usize {
        self.text.len() - self.text.trim_ascii_start().len()
    }

    /// The position in the input of the line's last bytes, `rest`.
    pub fn offset_of(&self, rest: &str) -> usize {
        if self.is_verbatim { self.end - rest.len() } else { self.end }
    }
}

pub struct Hunk<'t> {
    pub lines: Vec<HunkLine<'t>>,
    /// An index into [`LineDiff::files`].
    pub file: usize,
    /// Without a header, the signs may be the bullets of a list, and the first column may be at any depth.
    pub has_header: bool,
    pub starts_file: bool,
}

impl Hunk<'_> {
    /// The position of its first changed line.
    pub fn offset(&self) -> usize {
        let first = self.lines.iter().find(|line| line.is_changed());
        first.map_or(0, |line| line.offset_of(line.text))
    }

    /// After a changed `---`, the lines of two manifests would be compared with each other.
    pub fn moves_manifest(&self) -> bool {
        self.lines.iter().any(|line| line.is_changed() && line.text.trim_end() == "---")
    }

    pub fn has_plan_row(&self) -> bool {
        self.lines.iter().any(|line| is_plan_row(line.text))
    }
}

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
    /// Whether any of its lines belongs to a Secret.
    pub shows_secret: bool,
}

#[derive(Default)]
pub struct LineDiff<'t> {
    pub files: Vec<DiffFile<'t>>,
    /// Only those with a changed line.
    pub hunks: Vec<Hunk<'t>>,
    /// Whether a line that is not under a header is in the notation of a plan.
    pub has_plan_row: bool,
}

impl<'t> LineDiff<'t> {
    pub fn split(lines: &'t [PlainLine]) -> LineDiff<'t> {
        let margin = margin_of(lines);
        let texts: Vec<&str> = lines.iter().map(|line| without_margin(&line.text, margin)).collect();
        let mut splitter = Splitter::new(&texts);

        for (index, line) in lines.iter().enumerate() {
            let previous = index.checked_sub(1).map_or("", |index| texts[index]);
            let next = texts.get(index + 1).copied().unwrap_or_default();
            splitter.read([previous, texts[index], next], line);
        }
        splitter.finish()
    }

    pub fn has_header(&self) -> bool {
        self.hunks.iter().any(|hunk| hunk.has_header)
    }
}

/// The indentation of the whole diff, which only a header can show.
fn margin_of(lines: &[PlainLine]) -> usize {
    let header = lines.iter().map(|line| &*line.text).find(|text| {
        let text = text.trim_start_matches(' ');
        text.starts_with("@@ ") || is_normal_header(text)
    });
    header.map_or(0, |text| text.len() - text.trim_start_matches(' ').len())
}

fn without_margin(text: &str, margin: usize) -> &str {
    let indent = text.len() - text.trim_start_matches(' ').len();
    &text[indent.min(margin)..]
}

struct Splitter<'t> {
    diff: LineDiff<'t>,
    hunk: Hunk<'t>,
    /// Whether a space follows each sign.
    has_wide_signs: bool,
    /// Whether `<` and `>` are signs, as opposed to a quotation.
    has_angles: bool,
    is_json: bool,
}

impl<'t> Splitter<'t> {
    fn new(lines: &[&str]) -> Splitter<'t> {
        let has_line = |test: fn(&str) -> bool| lines.iter().any(|line| test(line));
        let has_both_angles =
            has_line(|line| line.starts_with("< ")) && has_line(|line| line.starts_with("> "));

        Splitter {
            diff: LineDiff { files: vec![DiffFile::default()], ..LineDiff::default() },
            hunk: Hunk { lines: Vec::new(), file: 0, has_header: false, starts_file: false },
            has_wide_signs: false,
            has_angles: has_both_angles || has_line(is_normal_header),
            is_json: has_line(|line| line.strip_prefix(['-', '+']).is_some_and(is_json_member)),
        }
    }

    fn read(&mut self, [previous, text, next]: [&'t str; 3], line: &PlainLine) {
        let is_old_path = text.starts_with("--- ") && next.starts_with("+++ ");
        let is_angle_separator = text.trim_end() == "---" && previous.starts_with('<');
        if is_old_path || is_angle_separator || text.starts_with("\\ No newline") {
            return;
        }
        if self.read_header(previous, text) {
            return;
        }

        if !self.hunk.has_header {
            self.diff.has_plan_row |= is_plan_row(text.trim_start_matches(['-', '+']));
        }

        let is_break_in_json = text.is_empty() && self.is_json && !self.hunk.has_header;
        if is_gap(text) || is_break_in_json {
            return self.start_hunk(self.hunk.has_header);
        }
        self.read_content(text, line);
    }

    /// Returns false if the line is no header.
    fn read_header(&mut self, previous: &'t str, text: &'t str) -> bool {
        if let (Some(old), Some(new)) = (previous.strip_prefix("--- "), text.strip_prefix("+++ ")) {
            self.start_file(unified_file(old, new), false);
        } else if let Some(file) = helm_file(text) {
            self.start_file(file, true);
        } else if let Some(file) = argo_file(text) {
            self.start_file(file, false);
        } else if text.starts_with("@@") {
            self.start_hunk(true);
            self.has_wide_signs = false;
            self.hunk.starts_file =
                ["@@ -0,", "@@ -1,", "@@ -1 "].iter().any(|start| text.starts_with(start));
        } else if is_normal_header(text) {
            self.start_hunk(true);
        } else {
            return false;
        }
        true
    }

    fn read_content(&mut self, text: &'t str, line: &PlainLine) {
        let narrow = |rest: &'t str| rest.strip_prefix(' ').unwrap_or(rest);
        let (sign, content) = match text.split_at_checked(1) {
            None if text.is_empty() => (Sign::Context, text),
            Some((sign @ (" " | "-" | "+"), rest)) => {
                (sign_of(sign), if self.has_wide_signs { narrow(rest) } else { rest })
            }
            Some((sign @ ("<" | ">"), rest)) if self.has_angles => (sign_of(sign), narrow(rest)),
            // decK prints the opening brace after the name of the resource.
            _ if text.ends_with('{') => {
                self.start_hunk(false);
                (Sign::Context, &text[text.len() - 1..])
            }
            _ if text.trim_end() == "}" => (Sign::Context, text),
            _ => return self.start_hunk(false),
        };

        if sign == Sign::Context && content.trim_end() == "---" {
            return self.start_hunk(self.hunk.has_header);
        }
        if let Some(file) = self.diff.files.last_mut() {
            file.shows_secret |= is_of_secret(content);
        }

        let is_verbatim = matches!(line.text, Cow::Borrowed(_));
        let line = HunkLine { sign, text: content, end: line.end, is_verbatim };
        if !self.hunk.lines.is_empty() || line.is_changed() || !line.is_blank() {
            self.hunk.lines.push(line);
        }
    }

    /// Helm's header is that of a hunk too.
    fn start_file(&mut self, file: DiffFile<'t>, is_helm: bool) {
        self.start_hunk(is_helm);
        self.hunk.file = self.diff.files.len();
        self.diff.files.push(file);
        self.has_wide_signs = is_helm;
    }

    fn start_hunk(&mut self, has_header: bool) {
        let next = Hunk { lines: Vec::new(), file: self.hunk.file, has_header, starts_file: false };
        let mut ended = std::mem::replace(&mut self.hunk, next);

        while ended.lines.pop_if(|line| line.is_blank() && !line.is_changed()).is_some() {}
        if ended.lines.iter().any(HunkLine::is_changed) {
            self.diff.hunks.push(ended);
        }
    }

    fn finish(mut self) -> LineDiff<'t> {
        self.start_hunk(false);
        self.diff
    }
}

fn sign_of(sign: &str) -> Sign {
    match sign {
        "-" | "<" => Sign::Removed,
        "+" | ">" => Sign::Added,
        _ => Sign::Context,
    }
}

fn is_gap(text: &str) -> bool {
    matches!(text.trim().trim_end_matches(','), "..." | "…" | "[...]") || text.trim_end() == "---"
}

/// `31c31` or `4,6d3`.
fn is_normal_header(text: &str) -> bool {
    let is_range = |range: &str| {
        range.split(',').all(|number| !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()))
    };
    text.trim_end().split_once(['a', 'c', 'd']).is_some_and(|(old, new)| is_range(old) && is_range(new))
}

pub fn is_json_member(text: &str) -> bool {
    let text = text.trim();
    text.starts_with('"') && text.ends_with([',', '{', '['])
}

/// A row that is marked as updated, or `name = value`.
fn is_plan_row(text: &str) -> bool {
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

/// Recognizes the kind or a built-in type of a Secret.
fn is_of_secret(text: &str) -> bool {
    let Some((key, value)) = text.split_once(':') else { return false };
    let [key, value] = [key, value].map(|part| part.trim_matches([' ', '\t', '-', '"', '\'', ',']));
    match key {
        "kind" => value == "Secret",
        "type" => {
            value == "Opaque" || value.contains("kubernetes.io/") || value.starts_with("helm.sh/release")
        }
        _ => key == "stringData",
    }
}

/// A tab or two spaces separate a path from its time.
fn unified_file<'t>(old: &'t str, new: &'t str) -> DiffFile<'t> {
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
        shows_secret: false,
    }
}

/// `shop, cart, Deployment (apps) has changed:`
fn helm_file(text: &str) -> Option<DiffFile<'_>> {
    let endings = [" has changed:", " has been added:", " has been removed:"];
    let title = endings.iter().find_map(|ending| text.trim_end().strip_suffix(ending))?;
    let (name, _) = title.strip_suffix(')')?.rsplit_once(" (")?;
    let (_, kind) = name.rsplit_once(", ")?;
    Some(DiffFile { name, kind: Some(kind), has_old_inputs: true, ..DiffFile::default() })
}

/// `===== apps/Deployment shop/cart ======`
fn argo_file(text: &str) -> Option<DiffFile<'_>> {
    let name = text.strip_prefix("===== ")?.trim_end().trim_end_matches('=').trim();
    let kind = name.split(' ').next()?.rsplit_once('/').map(|(_, kind)| kind);
    Some(DiffFile { name, kind, ..DiffFile::default() })
}
