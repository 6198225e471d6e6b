//! Indents the continuation lines of quoted scalars and flow collections.
//!
//! YAML 1.2 requires them to be indented more than their key, but libyaml and `PyYAML` do not, and many templates rely on that. The
//! indentation of such a line is not part of any value:
//!
//! ```yaml
//! Value: !Join ['', [
//! 'one,
//! two']]
//! ```

use super::converter::YamlMode;

/// Limits the added spaces to this many for each byte of the input.
const MAX_GROWTH: usize = 8;

/// Text with added spaces.
pub struct Indented {
    pub text: String,
    additions: Vec<Addition>,
}

/// The spaces that were added to one line.
struct Addition {
    /// An offset in the indented text.
    start: usize,
    length: usize,
    /// The total length of earlier additions.
    added_before: usize,
}

impl Indented {
    /// Returns `None` if no line needs more indentation. For YAML embedded in a string, only quoted scalars are indented,
    /// because a fragment of JSON would otherwise parse as YAML.
    pub fn new(original: &str, mode: YamlMode) -> Option<Indented> {
        let mut result = Indented { text: String::new(), additions: Vec::new() };
        let mut lexer = LineLexer::default();
        let mut added = 0;
        for line in original.split_inclusive('\n') {
            let may_indent = matches!(mode, YamlMode::File(_)) || lexer.quote.is_some();
            let missing = lexer.missing_indentation(line.trim_start_matches('\u{feff}'));
            if may_indent && missing > 0 {
                result.additions.push(Addition {
                    start: result.text.len(),
                    length: missing,
                    added_before: added,
                });
                added += missing;
                if added > original.len().saturating_mul(MAX_GROWTH) {
                    return None;
                }
                result.text.extend(std::iter::repeat_n(' ', missing));
            }
            result.text.push_str(line);
        }
        (added > 0).then_some(result)
    }

    pub fn original_offset(&self, offset: u32) -> u32 {
        let offset = offset as usize;
        let before = &self.additions[..self.additions.partition_point(|addition| addition.start < offset)];
        let added =
            before.last().map_or(0, |last| last.added_before + (offset - last.start).min(last.length));
        (offset - added) as u32
    }
}

/// Tracks just enough syntax to tell continuation lines from other lines.
#[derive(Default)]
struct LineLexer {
    /// The column of the last block key or `-`.
    parent: usize,
    /// In a block scalar or a plain one, which lasts while lines are indented more than `parent`.
    is_in_text: bool,
    quote: Option<u8>,
    flow_depth: usize,
    /// In a plain scalar inside a flow collection, where quotes are ordinary characters.
    is_in_word: bool,
}

impl LineLexer {
    fn missing_indentation(&mut self, line: &str) -> usize {
        let line = line.trim_end_matches(['\r', '\n']);
        let indentation = line.len() - line.trim_start_matches(' ').len();
        let continues_text = self.is_in_text && indentation > self.parent;
        if line.trim_ascii().is_empty() || continues_text {
            return 0;
        }

        let is_marker =
            |marker| line.strip_prefix(marker).is_some_and(|rest| is_separated(rest.as_bytes(), 0));
        if is_marker("---") || is_marker("...") {
            *self = LineLexer::default();
            return 0;
        }

        if self.is_open() {
            self.scan_flow(line.as_bytes(), 0);
            return (self.parent + 1).saturating_sub(indentation);
        }
        self.is_in_text = false;
        self.scan_block(line.as_bytes());
        0
    }

    fn is_open(&self) -> bool {
        self.quote.is_some() || self.flow_depth > 0
    }

    /// Scans a line in block style, such as `- key: "text`. Records the column of its last key or `-`, and
    /// whether its value may continue on the next line.
    fn scan_block(&mut self, line: &[u8]) {
        let mut at = 0;
        // In `!tag key:` or `&anchor key:`, the key's column is that of the tag or anchor, so remember it.
        let mut node_start = None;

        while let Some(byte) = line.get(at) {
            let start = node_start.unwrap_or(at);
            match byte {
                b' ' | b'\t' => at += 1,
                b'#' => return,
                b'-' | b'?' | b':' if is_separated(line, at + 1) => {
                    self.parent = at;
                    at += 1;
                }
                b'!' | b'&' => {
                    node_start = Some(start);
                    at = find(line, at, |at| is_separated(line, at));
                }
                _ => {
                    let is_flow = b"'\"[{".contains(byte);
                    let end = if is_flow { self.scan_flow(line, at) } else { at };
                    at = find(line, end, |at| is_comment(line, at) || ends_key(line, at));
                    if line.get(at) != Some(&b':') {
                        self.is_in_text = !is_flow;
                        return;
                    }

                    self.parent = start;
                    node_start = None;
                    at += 1;
                }
            }
        }
    }

    /// Returns the end of the quoted scalar or the flow collection, or else the end of the line.
    fn scan_flow(&mut self, line: &[u8], mut at: usize) -> usize {
        while let Some(&byte) = line.get(at) {
            match (self.quote, byte) {
                (Some(b'"'), b'\\') => at += 1,
                (Some(b'\''), b'\'') if line.get(at + 1) == Some(&b'\'') => at += 1,
                (Some(quote), _) if quote == byte => self.quote = None,
                (Some(_), _) | (None, b' ' | b'\t') => {}
                (None, b'#') if is_comment(line, at) => break,
                (None, b'[' | b'{') => {
                    self.flow_depth += 1;
                    self.is_in_word = false;
                }
                (None, b']' | b'}') => {
                    self.flow_depth -= 1;
                    self.is_in_word = false;
                }
                (None, b',') => self.is_in_word = false,
                (None, b':') => self.is_in_word &= !is_separated(line, at + 1),
                (None, b'\'' | b'"') if !self.is_in_word => self.quote = Some(byte),
                (None, b'!' | b'&') if !self.is_in_word => {
                    at = find(line, at, |at| b" \t,[]{}".contains(&line[at])) - 1;
                }
                (None, _) => self.is_in_word = true,
            }

            at += 1;
            if !self.is_open() {
                return at;
            }
        }
        line.len()
    }
}

fn find(line: &[u8], start: usize, is_found: impl Fn(usize) -> bool) -> usize {
    (start..line.len()).find(|at| is_found(*at)).unwrap_or(line.len())
}

fn is_separated(line: &[u8], at: usize) -> bool {
    line.get(at).is_none_or(u8::is_ascii_whitespace)
}

fn ends_key(line: &[u8], at: usize) -> bool {
    line[at] == b':' && is_separated(line, at + 1)
}

fn is_comment(line: &[u8], at: usize) -> bool {
    line[at] == b'#' && (at == 0 || is_separated(line, at - 1))
}
