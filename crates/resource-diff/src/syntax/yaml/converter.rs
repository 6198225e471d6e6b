//! Writes parser events as JSON, without recursion. An alias repeats the JSON of its anchor.

use super::scalar::{PlainScalar, is_ambiguous, resolve};
use crate::syntax::annotation::{Annotations, UNQUOTED};
use crate::syntax::cursor::{Cursor, documents};
use crate::syntax::writer::{JsonWriter, point};
use json_diff::diagnostic::{Code, Problem};
use json_diff::json::{self, Limits, quoted};
use saphyr_parser::{Event, ParseOptions, Parser, ScalarStyle, Tag};
use std::collections::BTreeSet;
use std::ops::Range;

#[derive(Clone, Copy)]
pub enum YamlMode {
    File(Annotations),
    Lossless,
    Spelled,
}

impl YamlMode {
    /// The number of bytes that aliases may copy.
    fn alias_budget(self, input_length: usize) -> usize {
        let minimum = match self {
            YamlMode::File(_) => 1_000_000,
            YamlMode::Lossless | YamlMode::Spelled => 10_000,
        };
        input_length.saturating_mul(10).saturating_add(minimum)
    }
}

pub struct YamlConverter<'t> {
    text: &'t str,
    mode: YamlMode,
    out: JsonWriter,
    open: Vec<OpenCollection>,
    /// The complete anchored nodes, by the consecutive IDs that the parser gives them.
    anchors: Vec<Option<JsonWriter>>,
    alias_budget: usize,
    documents: usize,
    /// The input bytes of the current event.
    event: Range<usize>,
    /// The end of the last complete node in the input.
    last_end: usize,
    /// A character index and its byte offset. The parser counts characters.
    cursor: (usize, usize),
}

#[derive(Clone, Copy)]
struct NodeStart {
    offset: usize,
    /// Zero if the node has no anchor.
    anchor: usize,
    is_wrapped: bool,
}

struct OpenCollection {
    start: NodeStart,
    is_map: bool,
    expects_key: bool,
    keys: Vec<Range<usize>>,
    /// While the value of a `<<` key is being read: the output length before that key.
    merge_start: Option<usize>,
    /// The values of `<<` keys.
    merges: Vec<JsonWriter>,
}

impl YamlConverter<'_> {
    /// Converts YAML text to JSON, one parser event at a time.
    pub fn convert(text: &str, mode: YamlMode) -> Result<JsonWriter, Problem> {
        // Reject a NUL character here: the parser would take it for the end of the input, without an error.
        if let Some(offset) = text.find('\0') {
            return Err(Problem::new(Code::YamlSyntax, "invalid YAML: NUL character", point(offset)));
        }

        let content =
            if matches!(mode, YamlMode::File(_)) { text.trim_start_matches('\u{feff}') } else { text };
        let mut converter = YamlConverter {
            text,
            mode,
            out: JsonWriter::default(),
            open: Vec::new(),
            anchors: Vec::new(),
            alias_budget: mode.alias_budget(text.len()),
            documents: 0,
            event: 0..0,
            last_end: 0,
            cursor: (0, text.len() - content.len()),
        };

        // Reading events does not recurse, so leave the depth to the limit for JSON, which has a clearer error.
        let options = ParseOptions::default().max_block_depth(usize::MAX);
        for event in Parser::new_from_str_with_options(content, options) {
            let (event, span) =
                event.map_err(|error| converter.syntax_error(error.info(), error.marker().index()))?;
            converter.event =
                converter.byte_offset(span.start.index())..converter.byte_offset(span.end.index());
            converter.write(event)?;
        }
        Ok(converter.finish())
    }

    fn write(&mut self, event: Event) -> Result<(), Problem> {
        match event {
            Event::Scalar(content, style, anchor, tag) => {
                self.scalar(&content, style == ScalarStyle::Plain, anchor, tag.as_deref())
            }
            Event::SequenceStart(anchor, tag) => self.open_collection(false, anchor, tag.as_deref()),
            Event::MappingStart(anchor, tag) => self.open_collection(true, anchor, tag.as_deref()),
            Event::SequenceEnd | Event::MappingEnd => self.close_collection(),
            Event::Alias(anchor) => self.alias(anchor),
            Event::DocumentStart(_) if self.documents > 0 && !self.is_file() => {
                Err(self.unsupported("multiple documents"))
            }
            _ => Ok(()),
        }
    }

    /// Wraps multiple documents in a list.
    fn finish(mut self) -> JsonWriter {
        if self.documents > 1 {
            self.out.json = ["[", &self.out.json, "]"].concat();
            self.out.offsets.iter_mut().for_each(|offset| offset.converted += 1);
            self.out.spellings.iter_mut().for_each(|(offset, _)| *offset += 1);
            for span in self.out.warnings.iter_mut().filter_map(|warning| warning.span.as_mut()) {
                (span.start, span.end) = (span.start + 1, span.end + 1);
            }
        }
        self.out
    }

    /// Writes a scalar key or value. `is_plain` means that it is neither quoted nor a block scalar, and
    /// `anchor` is zero if it has none.
    fn scalar(
        &mut self,
        content: &str,
        is_plain: bool,
        anchor: usize,
        tag: Option<&Tag>,
    ) -> Result<(), Problem> {
        // Read `!!merge <<` as a plain, untagged `<<`, even if it is quoted. yq and yamlfmt write this tag on
        // every `<<`, even one that is a value.
        if content == "<<" && tag.and_then(core_name) == Some("merge") {
            return self.scalar(content, true, anchor, None);
        }

        let is_bare = is_plain && tag.is_none();
        let is_file = self.is_file();
        // Reject a non-breaking space as indentation or after a colon, as in text copied from a web page.
        // YAML reads it as content, so the document would silently lose its structure.
        if is_file && is_plain && (content.starts_with('\u{a0}') || content.contains(":\u{a0}")) {
            return Err(self.unsupported("a non-breaking space (U+00A0) in place of a space"));
        }

        let is_file_key = is_file && self.open.last().is_some_and(|parent| parent.expects_key);
        match self.open.last_mut() {
            // Skip an empty document, as after a trailing `---`.
            None if is_file && is_bare && matches!(content, "" | "~") => return Ok(()),
            Some(map) if is_file_key && is_bare && content == "<<" => {
                map.merge_start = Some(self.out.json.len());
            }
            _ => {}
        }

        let (infers_type, custom_tag) = match tag.and_then(core_name) {
            Some("str") => (false, None),
            Some("binary" | "timestamp") if is_file => (false, None),
            Some("int" | "float" | "bool" | "null") if is_file => (true, None),
            _ => (is_bare, tag),
        };

        let start = self.begin_node(anchor, custom_tag)?;
        if matches!(self.mode, YamlMode::Spelled) {
            self.write_spelling(content, is_plain, tag.is_some());
        } else if !infers_type || is_file_key {
            self.write_scalar(content, PlainScalar::String);
        } else if is_file && matches!(content, "..." | "…") {
            self.out.push_omitted("Pass the whole document, or quote the dots if they are the value.");
        } else if matches!(self.mode, YamlMode::File(Annotations::Keep)) && is_ambiguous(content) {
            self.write_ambiguous(&[content, UNQUOTED].concat());
        } else {
            let resolved = resolve(content);
            if is_file && resolved.hides_spelling(content) {
                self.out.spell(content);
            }
            self.write_scalar(content, resolved);
        }
        self.end_node(start, self.event.end)
    }

    fn write_scalar(&mut self, content: &str, resolved: PlainScalar) {
        match resolved {
            PlainScalar::Json(json) => self.out.json.push_str(&json),
            PlainScalar::AmbiguousBoolean | PlainScalar::AmbiguousNumber if self.is_file() => {
                self.write_ambiguous(content);
            }
            // Write a number such as `0644` as a string that starts with a lone surrogate. YAML cannot
            // express one, so the result never equals a real string such as `"0644"`.
            PlainScalar::AmbiguousNumber => self.out.json.extend(["\"\\udfff", content, "\""]),
            _ => json::push_quoted(&mut self.out.json, content),
        }
    }

    /// Marks quotes and tags with trailing whitespace, which no plain scalar has and embedded JSON allows.
    fn write_spelling(&mut self, content: &str, is_plain: bool, has_tag: bool) {
        // Integers and Booleans need no mark for quotes: `1` and `"1"` already differ by their JSON type.
        let is_integer = json::is_number(content) && content.bytes().all(|byte| byte.is_ascii_digit());
        let is_typed = is_integer || matches!(content, "true" | "false");
        if is_typed && is_plain && !has_tag {
            return self.out.json.push_str(content);
        }

        let quotes = if is_plain || is_typed { "" } else { " " };
        let tag = if has_tag { "\t" } else { "" };
        json::push_quoted(&mut self.out.json, &[content, quotes, tag].concat());
    }

    fn write_ambiguous(&mut self, content: &str) {
        let start = self.out.json.len();
        json::push_quoted(&mut self.out.json, content);
        self.out.warn_of_ambiguity(start);
    }

    fn alias(&mut self, anchor: usize) -> Result<(), Problem> {
        let Some(node) = self.anchors.get_mut(anchor).and_then(Option::take) else {
            return Err(self.unsupported("a circular alias"));
        };
        let length = node.json.len();
        self.spend(length)?;
        let start = self.begin_node(0, None)?;
        self.out.push_part(&node, 0..length);
        self.anchors[anchor] = Some(node);
        self.end_node(start, self.event.end)
    }

    fn open_collection(&mut self, is_map: bool, anchor: usize, tag: Option<&Tag>) -> Result<(), Problem> {
        let (name, bracket) = if is_map { ("map", '{') } else { ("seq", '[') };
        let start = self.begin_node(anchor, tag.filter(|tag| core_name(tag) != Some(name)))?;
        self.out.json.push(bracket);
        self.open.push(OpenCollection {
            start,
            is_map,
            expects_key: is_map,
            keys: Vec::new(),
            merge_start: None,
            merges: Vec::new(),
        });
        Ok(())
    }

    fn close_collection(&mut self) -> Result<(), Problem> {
        let Some(collection) = self.open.pop() else { return Ok(()) };
        if !collection.merges.is_empty() {
            self.merge(collection.keys, collection.merges)
                .ok_or_else(|| self.unsupported("`<<` with a value that is not a mapping"))?;
        }
        self.out.json.push(if collection.is_map { '}' } else { ']' });
        // The end event of a block collection is at the next token, so use the end of its last value. A flow
        // collection ends after its closing bracket.
        let is_flow = self.text[self.event.start..].starts_with([']', '}']);
        self.end_node(collection.start, if is_flow { self.event.start + 1 } else { self.last_end })
    }

    /// Appends merged members. A mapping's own keys take precedence, then earlier merges.
    fn merge(&mut self, keys: Vec<Range<usize>>, merges: Vec<JsonWriter>) -> Option<()> {
        let mut seen = BTreeSet::new();
        seen.extend(keys.into_iter().map(|key| self.out.json[key].to_owned()));
        for merged in merges {
            let parsed = json::read(merged.json.clone().into_bytes(), Limits::default()).ok()?;
            for map in documents(&[Cursor::root(&parsed)]) {
                if !map.is_map() {
                    return None;
                }
                for (key, value) in map.entries().filter(|(key, _)| !seen.contains(key.json())) {
                    self.out.separate();
                    self.out.json.extend([key.json(), ":"]);
                    self.out.push_part(&merged, value.range());
                }
                seen.extend(map.entries().map(|(key, _)| key.json().to_owned()));
            }
        }
        Some(())
    }

    fn begin_node(&mut self, anchor: usize, custom_tag: Option<&Tag>) -> Result<NodeStart, Problem> {
        match self.open.last() {
            Some(parent) if parent.is_map && !parent.expects_key => self.out.json.push(':'),
            None if self.documents == 0 => {}
            _ => self.out.separate(),
        }
        self.out.mark(self.event.start);
        let offset = self.out.json.len();
        if let Some(tag) = custom_tag {
            if !self.is_file() || tag.handle != "!" {
                return Err(self.unsupported("an unknown tag"));
            }
            self.out.json.extend(["{", &quoted(&tag_key(&tag.suffix)), ":"]);
        }
        Ok(NodeStart { offset, anchor, is_wrapped: custom_tag.is_some() })
    }

    fn end_node(&mut self, start: NodeStart, input_end: usize) -> Result<(), Problem> {
        self.last_end = input_end;
        self.out.mark(input_end);
        if start.is_wrapped {
            self.out.json.push('}');
        }
        let node = start.offset..self.out.json.len();
        if start.anchor > 0 {
            self.spend(node.len())?;
            self.anchors.resize_with(self.anchors.len().max(start.anchor + 1), || None);
            self.anchors[start.anchor] = Some(self.out.part(node.clone()));
        }
        self.attach(node)
    }

    /// Registers a complete node with its parent.
    fn attach(&mut self, node: Range<usize>) -> Result<(), Problem> {
        self.documents += usize::from(self.open.is_empty());
        let Some(map) = self.open.last_mut().filter(|parent| parent.is_map) else { return Ok(()) };
        let is_key = map.expects_key;
        map.expects_key = !is_key;
        if is_key {
            if !self.out.json[node.start..].starts_with('"') {
                return Err(self.unsupported("a key that is not a string"));
            }
            map.keys.push(node);
        } else if let Some(merge_start) = map.merge_start.take() {
            map.keys.pop();
            map.merges.push(self.out.part(node.clone()));
            self.out.truncate(merge_start);
            self.spend(node.len())?;
        }
        Ok(())
    }

    fn spend(&mut self, bytes: usize) -> Result<(), Problem> {
        let message = "YAML aliases expand to more than ten times the size of the input";
        let remaining = self.alias_budget.checked_sub(bytes);
        self.alias_budget =
            remaining.ok_or_else(|| Problem::new(Code::TooLarge, message, point(self.event.start)))?;
        Ok(())
    }

    fn is_file(&self) -> bool {
        matches!(self.mode, YamlMode::File(_))
    }

    /// Events are nearly in order, so moving a cursor takes linear time overall.
    fn byte_offset(&mut self, character: usize) -> usize {
        let (index, byte) = &mut self.cursor;
        while *index < character && *byte < self.text.len() {
            (*index, *byte) = (*index + 1, self.text.ceil_char_boundary(*byte + 1));
        }
        while *index > character {
            (*index, *byte) = (*index - 1, self.text.floor_char_boundary(*byte - 1));
        }
        *byte
    }

    fn syntax_error(&mut self, reason: &str, character: usize) -> Problem {
        let offset = self.byte_offset(character);
        // Cut the unexpected character from the parser's message: it may be part of a secret.
        let reason = reason.split_once(": `").map_or(reason, |(reason, _)| reason);
        let problem = Problem::new(Code::YamlSyntax, format!("invalid YAML: {reason}"), point(offset));
        if self.text[offset..].starts_with('*') {
            return problem.with_note("Quote keys and values that start with `*`.");
        }
        problem
    }

    fn unsupported(&self, construct: &str) -> Problem {
        Problem::new(Code::YamlSyntax, format!("unsupported YAML: {construct}"), point(self.event.start))
    }
}

/// The name of a standard tag: `str` for `!!str` and for a lone `!`.
fn core_name(tag: &Tag) -> Option<&str> {
    const PREFIX: &str = "tag:yaml.org,2002:";
    match (tag.handle.as_str(), tag.suffix.as_str()) {
        ("", "!") => Some("str"),
        ("", verbatim) => verbatim.strip_prefix(PREFIX),
        (handle, name) => (handle == PREFIX).then_some(name),
    }
}

/// The key for writing `!Name value` as `{key: value}`: the long form of an intrinsic function, or the tag itself, such as `!vault`.
fn tag_key(tag: &str) -> String {
    let prefix = match tag {
        "Ref" | "Condition" => "",
        _ if tag.starts_with(|first: char| first.is_ascii_uppercase()) => "Fn::",
        _ => "!",
    };
    [prefix, tag].concat()
}
