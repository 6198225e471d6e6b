//! Parses, prints and matches property paths and patterns.
//!
//! The grammar extends Pulumi's (`sdk/go/common/resource/properties_path.go`):
//!
//! ```text
//! path    = [ name | bracket ] { "." name | [ "." ] bracket }
//! name    = any characters but "." and "[" ; "*" alone is a wildcard
//! bracket = "[" ( integer | "*" | quoted | match ) "]"
//! quoted  = '"' { any character but '"', or '\"' } '"'
//! match   = key "=" scalar { "," key "=" scalar }            (ours: an element of a keyed list)
//! ```
//!
//! [`PathSyntax::Engine`] matches Pulumi exactly, so an empty key, a key that ends with a backslash and a
//! literal `*` key do not round-trip. [`PathSyntax::Own`] is unambiguous: the empty key is `[""]`, and quoted
//! keys escape `\"`, `\\` and `\*`. An unescaped `*` matches any characters except dots or, at the end of a
//! key, any characters at all.

use crate::json::{self, Document, NodeId, NodeKind};
use std::fmt;

/// Stands for one or more keys and indexes that a line diff does not show.
pub const HIDDEN_PARENT: &str = "…";

/// Starts the key of a hunk's outermost hidden parent. The noncharacter keeps it apart from real keys.
const HUNK_KEY: &str = "…\u{fdd1}";

/// The key of a hunk's outermost hidden parent. Each hunk has its own, and all are printed as [`HIDDEN_PARENT`].
pub fn hidden_parent(hunk: usize) -> String {
    format!("{HUNK_KEY}{hunk}")
}

/// Whether a key was made by [`hidden_parent`].
pub fn is_hidden_parent(key: &str) -> bool {
    key.starts_with(HUNK_KEY)
}

/// A path syntax variant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathSyntax {
    /// Exactly Pulumi's.
    Engine,
    /// Like `Engine`, but rejects `.` before a bracket, as upstream's strict mode does.
    EngineStrict,
    Own,
}

/// One step of a path or of a pattern.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Step {
    /// A member of an object.
    Key(String),
    /// An element of a list by its position, from 0. Upstream accepts negative numbers; they match nothing.
    Index(i64),
    /// A keyed list element, identified by its key fields.
    Match(Vec<(String, Literal)>),
    /// Pattern only: a key glob, stored as the two or more parts around `*`.
    KeyLike(Vec<String>),
    /// Pattern only: any one step, `*`.
    Any,
    /// Pattern only: any list element, `[*]`. The engine treats it as [`Step::Any`].
    AnyElement,
}

/// The value of an element's key field.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Literal {
    Text(String),
    /// A number, `true`, `false` or `null`, as written.
    Bare(String),
}

impl Step {
    /// Whether this step of a pattern covers a step of a path.
    pub fn covers(&self, step: &Step) -> bool {
        match self {
            Step::Any => true,
            Step::AnyElement => matches!(step, Step::Index(_) | Step::Match(_)),
            Step::KeyLike(parts) => matches!(step, Step::Key(key) if is_like(parts, key)),
            exact => exact == step,
        }
    }

    /// Whether the step names one thing rather than many.
    pub fn is_named(&self) -> bool {
        !matches!(self, Step::Any | Step::AnyElement | Step::KeyLike(_))
    }
}

/// Matches a key against glob parts. Wildcards exclude dots, but a trailing one matches anything.
///
/// No backtracking is needed: no dot precedes a later valid match of a part, so its first match works too.
pub fn is_like(parts: &[String], key: &str) -> bool {
    let Some((first, others)) = parts.split_first() else { return false };
    let Some((last, between)) = others.split_last() else { return first == key };
    let Some(mut rest) = key.strip_prefix(first.as_str()) else { return false };
    for part in between {
        let Some(found) = rest.find(part.as_str()).filter(|found| !rest[..*found].contains('.')) else {
            return false;
        };
        rest = &rest[found + part.len()..];
    }
    last.is_empty() || rest.strip_suffix(last.as_str()).is_some_and(|skipped| !skipped.contains('.'))
}

/// The steps that a key is read as if its quotes are missing: `sasl` and `login` for `sasl.login`. `None` if it
/// is one step anyway, or no valid path.
pub fn unquoted_steps(key: &str) -> Option<Vec<Step>> {
    if !key.bytes().any(|byte| matches!(byte, b'.' | b'[')) {
        return None;
    }
    let Path(steps) = Path::parse(key, PathSyntax::Own).ok()?;
    (steps.len() > 1).then_some(steps)
}

/// Whether the printed path `inner` is `outer`, or a path below it. Use [`Path::contains`] for typed paths.
pub fn covers(outer: &str, inner: &str) -> bool {
    let is_boundary = |rest: &str| rest.is_empty() || rest.starts_with(['.', '[']);
    outer.is_empty() || inner.strip_prefix(outer).is_some_and(is_boundary)
}

/// A property path or a pattern of paths; the empty one is the whole document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Path(pub Vec<Step>);

/// A path syntax error and its offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathError {
    /// Byte offset in the text.
    pub at: usize,
    pub message: &'static str,
}

impl Path {
    /// The path one step below this one.
    #[must_use]
    pub fn join(&self, step: Step) -> Path {
        Path([&self.0[..], &[step]].concat())
    }

    /// Selects every element in place of each index.
    #[must_use]
    pub fn with_wildcards(&self) -> Path {
        let widen =
            |step: &Step| if matches!(step, Step::Index(_)) { Step::AnyElement } else { step.clone() };
        Path(self.0.iter().map(widen).collect())
    }

    /// Like [`Path::with_wildcards`], but also for the elements that are selected by a key.
    #[must_use]
    pub fn with_any_element(&self) -> Path {
        let widen = |step: &Step| match step {
            Step::Index(_) | Step::Match(_) => Step::AnyElement,
            other => other.clone(),
        };
        Path(self.0.iter().map(widen).collect())
    }

    /// Reads a path or pattern.
    ///
    /// # Errors
    /// Returns the first syntax error.
    pub fn parse(text: &str, syntax: PathSyntax) -> Result<Path, PathError> {
        PathParser { text, at: 0, syntax }.path()
    }

    /// Whether this pattern matches `path` or one of its ancestors (upstream: `Contains`).
    pub fn contains(&self, path: &Path) -> bool {
        self.0.len() <= path.0.len() && self.0.iter().zip(&path.0).all(|(pattern, step)| pattern.covers(step))
    }

    /// The value at this path, if any. Supports only keys and indexes.
    pub fn find(&self, document: &Document) -> Option<NodeId> {
        self.find_in(document, document.root())
    }

    /// Like [`Path::find`], starting at `parent`.
    pub fn find_in(&self, document: &Document, parent: NodeId) -> Option<NodeId> {
        self.0.iter().try_fold(parent, |node, step| match (step, document.kind(node)) {
            (Step::Key(key), NodeKind::Map) => document.member(node, key),
            (Step::Index(index), NodeKind::List) => {
                document.elements(node).nth(usize::try_from(*index).ok()?)
            }
            _ => None,
        })
    }

    /// The keys, without list indexes and wildcards.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|step| if let Step::Key(key) = step { Some(key.as_str()) } else { None })
    }

    /// The name of the path's top-level property.
    pub fn first_name(&self) -> String {
        match self.0.first() {
            Some(Step::Key(key)) if !is_hidden_parent(key) => key.clone(),
            step => Path(step.cloned().into_iter().collect()).to_string(),
        }
    }

    /// The first step, if it is a key.
    pub fn name(&self) -> Option<&str> {
        match self.0.first() {
            Some(Step::Key(key)) => Some(key),
            _ => None,
        }
    }

    /// Whether it leads through a parent that a line diff does not show.
    pub fn has_hidden_parent(&self) -> bool {
        self.keys().any(is_hidden_parent)
    }

    pub fn spelled(&self, syntax: PathSyntax) -> String {
        let mut text = String::new();
        let mut is_hidden = false;
        for step in &self.0 {
            match step {
                Step::Key(key) if is_hidden_parent(key) || (is_hidden && key == HIDDEN_PARENT) => {
                    if !text.ends_with(HIDDEN_PARENT) {
                        push_name(&mut text, HIDDEN_PARENT);
                    }
                    is_hidden = true;
                }
                // The start of this list is hidden too.
                Step::Index(_) if is_hidden => push_bracket(&mut text, "?"),
                _ => {
                    push_step(&mut text, step, syntax);
                    is_hidden = false;
                }
            }
        }
        text
    }
}

impl fmt::Display for Path {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.spelled(PathSyntax::Own))
    }
}

fn push_step(text: &mut String, step: &Step, syntax: PathSyntax) {
    let wildcard = if syntax == PathSyntax::Own { "*" } else { "\"*\"" };
    match step {
        Step::Key(key) if is_bare(key, syntax) => push_name(text, key),
        Step::Any if syntax == PathSyntax::Own => push_name(text, wildcard),
        Step::Key(key) => push_bracket(text, &quoted_key(key, syntax)),
        Step::KeyLike(parts) => {
            let quoted: Vec<String> = parts.iter().map(|part| escaped(part, syntax)).collect();
            push_bracket(text, &format!("\"{}\"", quoted.join("*")));
        }
        Step::Any | Step::AnyElement => push_bracket(text, wildcard),
        Step::Index(index) => push_bracket(text, &index.to_string()),
        Step::Match(members) => push_bracket(text, &key_fields_text(members)),
    }
}

/// Formats the key fields of a list element: `name="PORT", size=2`.
fn key_fields_text(members: &[(String, Literal)]) -> String {
    let mut inner = String::new();
    for (key, value) in members {
        inner.push_str(if inner.is_empty() { "" } else { ", " });
        inner.push_str(&if is_bare(key, PathSyntax::Own) {
            key.clone()
        } else {
            quoted_key(key, PathSyntax::Own)
        });
        inner.push('=');
        inner.push_str(&match value {
            Literal::Text(text) => quoted_key(text, PathSyntax::Own),
            Literal::Bare(word) => word.clone(),
        });
    }
    inner
}

fn push_name(text: &mut String, name: &str) {
    if !text.is_empty() {
        text.push('.');
    }
    text.push_str(name);
}

fn push_bracket(text: &mut String, inner: &str) {
    text.push('[');
    text.push_str(inner);
    text.push(']');
}

fn is_bare(key: &str, syntax: PathSyntax) -> bool {
    let empty_is_bare = syntax != PathSyntax::Own;
    (empty_is_bare || !key.is_empty()) && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

fn quoted_key(key: &str, syntax: PathSyntax) -> String {
    format!("\"{}\"", escaped(key, syntax))
}

fn escaped(key: &str, syntax: PathSyntax) -> String {
    let mut text = String::new();
    for character in key.chars() {
        if needs_escape(character, syntax) {
            text.push('\\');
        }
        text.push(character);
    }
    text
}

fn needs_escape(character: char, syntax: PathSyntax) -> bool {
    character == '"' || (syntax == PathSyntax::Own && matches!(character, '\\' | '*'))
}

struct PathParser<'t> {
    text: &'t str,
    at: usize,
    syntax: PathSyntax,
}

impl<'t> PathParser<'t> {
    fn path(mut self) -> Result<Path, PathError> {
        let mut steps = Vec::new();
        if self.peek() == Some(b'.') {
            return Err(self.error("expected property name before '.'"));
        }

        while let Some(byte) = self.peek() {
            match byte {
                b'.' => {
                    self.at += 1;
                    let is_strict = self.syntax == PathSyntax::EngineStrict;
                    if self.peek().is_none() || (is_strict && self.peek() == Some(b'[')) {
                        return Err(self.error("expected property name after '.'"));
                    }

                    // Keep the recursive descent of JSONPath, as in `$..name`. Elsewhere, two dots are one.
                    let is_descent = self.peek() == Some(b'.') && self.text.starts_with("$.");
                    if is_descent && self.syntax == PathSyntax::Own {
                        steps.push(Step::Key("**".to_owned()));
                    }
                }
                b'[' => steps.push(self.bracket()?),
                _ => steps.push(self.name()),
            }
        }
        Ok(Path(steps))
    }

    fn name(&mut self) -> Step {
        let name = self.until(b".[");
        if name == "*" { Step::Any } else { Step::Key(name) }
    }

    /// Parses a step from its opening bracket: `[0]`, `[*]`, `["key"]` or `[name="PORT"]`.
    fn bracket(&mut self) -> Result<Step, PathError> {
        self.at += 1;
        if self.peek() == Some(b'"') {
            return self.quoted_bracket();
        }

        let start = self.at;
        let inner = self.until(b"]");
        if self.peek().is_none() {
            self.at = start;
            return Err(self.error("missing closing bracket"));
        }
        if self.syntax == PathSyntax::Own && inner.bytes().any(|byte| byte == b'=') {
            self.at = start;
            return self.members();
        }

        let step = match (inner.as_str(), self.syntax) {
            ("*", PathSyntax::Own) => Step::AnyElement,
            ("*", _) => Step::Any,
            _ => Step::Index(
                inner.parse().map_err(|_| PathError { at: start, message: "invalid array index" })?,
            ),
        };
        self.closing()?;
        Ok(step)
    }

    /// Parses the rest of a bracket that starts with a quote.
    fn quoted_bracket(&mut self) -> Result<Step, PathError> {
        let start = self.at;
        let parts = self.quoted()?;
        if self.syntax == PathSyntax::Own && self.peek() == Some(b'=') {
            self.at = start;
            return self.members();
        }

        self.closing()?;
        Ok(match &parts[..] {
            [key] => Step::Key(key.clone()),
            [before, after] if before.is_empty() && after.is_empty() => Step::Any,
            _ if self.syntax == PathSyntax::Own => Step::KeyLike(parts),
            _ => Step::Key(parts.join("*")),
        })
    }

    fn closing(&mut self) -> Result<(), PathError> {
        if self.peek() != Some(b']') {
            return Err(self.error("missing closing bracket"));
        }
        self.at += 1;
        Ok(())
    }

    /// Parses a quoted string and splits it at wildcards: `"a*b"` becomes `["a", "b"]`.
    fn quoted(&mut self) -> Result<Vec<String>, PathError> {
        let start = self.at;
        self.at += 1;

        let mut parts = vec![String::new()];
        let mut chars = self.rest().chars().peekable();
        while let Some(mut character) = chars.next() {
            self.at += character.len_utf8();
            match (character, chars.peek().copied()) {
                ('"', _) => return Ok(parts),
                ('*', _) => {
                    parts.push(String::new());
                    continue;
                }
                ('\\', Some(next)) if needs_escape(next, self.syntax) => {
                    self.at += next.len_utf8();
                    character = next;
                    chars.next();
                }
                _ => {}
            }
            if let Some(part) = parts.last_mut() {
                part.push(character);
            }
        }

        self.at = start;
        Err(self.error("missing closing quote"))
    }

    /// Parses a quoted string in which `*` is literal.
    fn quoted_text(&mut self) -> Result<String, PathError> {
        Ok(self.quoted()?.join("*"))
    }

    /// Parses key fields and the closing bracket: `name="PORT", size=2]`.
    fn members(&mut self) -> Result<Step, PathError> {
        let mut members = Vec::new();
        loop {
            self.skip_blanks();
            let key = if self.peek() == Some(b'"') {
                self.quoted_text()?
            } else {
                self.until(b"=,]\"").trim_end().to_owned()
            };
            self.skip_blanks();
            if key.is_empty() || self.peek() != Some(b'=') {
                return Err(self.error("expected a key and '='"));
            }

            self.at += 1;
            self.skip_blanks();
            members.push((key, self.scalar()?));

            self.skip_blanks();
            match self.peek() {
                Some(b',') => self.at += 1,
                _ => break,
            }
        }

        self.closing()?;
        Ok(Step::Match(members))
    }

    fn scalar(&mut self) -> Result<Literal, PathError> {
        if self.peek() == Some(b'"') {
            return Ok(Literal::Text(self.quoted_text()?));
        }
        let bare = self.until(b",]").trim_end().to_owned();
        let is_scalar = matches!(bare.as_str(), "true" | "false" | "null") || json::is_number(&bare);
        if is_scalar {
            Ok(Literal::Bare(bare))
        } else {
            Err(self.error("expected a string, a number, true, false or null"))
        }
    }

    /// Consumes up to the first of `stops`, or to the end.
    fn until(&mut self, stops: &[u8]) -> String {
        let rest = self.rest();
        let length = rest.bytes().position(|byte| stops.contains(&byte)).unwrap_or(rest.len());
        self.at += length;
        rest.get(..length).unwrap_or_default().to_owned()
    }

    fn rest(&self) -> &'t str {
        self.text.get(self.at..).unwrap_or_default()
    }

    fn skip_blanks(&mut self) {
        while self.peek() == Some(b' ') {
            self.at += 1;
        }
    }

    fn peek(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn error(&self, message: &'static str) -> PathError {
        PathError { at: self.at, message }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn key(text: &str) -> Step {
        Step::Key(text.to_owned())
    }

    #[test]
    fn own_paths_keep_every_key() {
        let table = [
            ("", vec![]),
            ("a.b", vec![key("a"), key("b")]),
            ("a[0].b", vec![key("a"), Step::Index(0), key("b")]),
            ("[\"\"]", vec![key("")]),
            ("a[\"\"]", vec![key("a"), key("")]),
            ("[\"a.b\"]", vec![key("a.b")]),
            ("[\"a[0]\"]", vec![key("a[0]")]),
            ("[\"a\\\"b\"]", vec![key("a\"b")]),
            ("[\"a\\\\\"]", vec![key("a\\")]),
            ("[\"\\*\"]", vec![key("*")]),
            ("[\"a\\*b\"]", vec![key("a*b")]),
            ("[\"aws:*\"]", vec![Step::KeyLike(vec!["aws:".into(), String::new()])]),
            ("a[\"x.*.\\*.y\"]", vec![key("a"), Step::KeyLike(vec!["x.".into(), ".*.y".into()])]),
            ("a.*", vec![key("a"), Step::Any]),
            ("*.a", vec![Step::Any, key("a")]),
            ("a[*].b", vec![key("a"), Step::AnyElement, key("b")]),
            ("__proto__.constructor", vec![key("__proto__"), key("constructor")]),
            (
                "env[name=\"PORT\"].value",
                vec![
                    key("env"),
                    Step::Match(vec![("name".into(), Literal::Text("PORT".into()))]),
                    key("value"),
                ],
            ),
            (
                "a[x=\"1\", y=2]",
                vec![
                    key("a"),
                    Step::Match(vec![
                        ("x".into(), Literal::Text("1".into())),
                        ("y".into(), Literal::Bare("2".into())),
                    ]),
                ],
            ),
        ];
        for (text, steps) in table {
            let path = Path::parse(text, PathSyntax::Own).unwrap_or_else(|error| panic!("{text}: {error:?}"));
            assert_eq!(path.0, steps, "{text}");
            assert_eq!(path.to_string(), text);
        }
    }

    #[test]
    fn patterns_of_keys() {
        let table = [
            ("a.*.b", "a.x.b", true),
            ("a.*.b", "a..b", true),
            ("a.*.b", "a.x.y.b", false),
            ("a.*.b", "a.x.c", false),
            ("a.*", "a.x.y", true),
            ("a.*", "a.", true),
            ("a.*", "a", false),
            ("aws:*", "aws:cloudformation:stack", true),
            ("*-id", "my-id", true),
            ("*-id", "x-id-id", true),
            ("*-id", "x.y-id", false),
            ("u.*.d.*", "u.m.d.x.y", true),
            ("u.*.d.*", "u.m.n.d.x", false),
            ("*é*", "caféx", true),
        ];
        for (pattern, text, expected) in table {
            let pattern = Path::parse(&format!("p[\"{pattern}\"]"), PathSyntax::Own).unwrap();
            let path = Path(vec![key("p"), key(text), key("below")]);
            assert_eq!(pattern.contains(&path), expected, "{pattern} {text}");
        }
    }

    #[test]
    fn says_where_a_path_goes_wrong() {
        let table = [
            (".a", 0, "expected property name before '.'"),
            ("a.", 2, "expected property name after '.'"),
            ("a[", 2, "missing closing bracket"),
            ("a[x]", 2, "invalid array index"),
            ("a[\"b]", 2, "missing closing quote"),
            ("a[\"b\"", 5, "missing closing bracket"),
            ("a[b=]", 4, "expected a string, a number, true, false or null"),
            ("a[=1]", 2, "expected a key and '='"),
        ];
        for (text, at, message) in table {
            assert_eq!(Path::parse(text, PathSyntax::Own), Err(PathError { at, message }), "{text}");
        }
    }

    /// A brute-force version of [`is_like`].
    fn is_like_by_trial(parts: &[String], key: &str) -> bool {
        let Some((first, others)) = parts.split_first() else { return key.is_empty() };
        let Some(rest) = key.strip_prefix(first.as_str()) else { return false };
        match others {
            [] => rest.is_empty(),
            [last] if last.is_empty() => true,
            _ => {
                let length = rest.find('.').unwrap_or(rest.len());
                (0..=length)
                    .filter(|end| rest.is_char_boundary(*end))
                    .any(|end| is_like_by_trial(others, &rest[end..]))
            }
        }
    }

    proptest! {
        #[test]
        fn keys_are_like_their_parts(parts in proptest::collection::vec("[a.]{0,3}|b", 1..5), key in "[ab.]{0,12}") {
            prop_assert_eq!(is_like(&parts, &key), is_like_by_trial(&parts, &key));
        }

        #[test]
        fn no_text_makes_the_reader_panic(text in ".{0,20}", marks in "[a-b.\\[\\]\"\\\\=*, 0-9-]{0,20}") {
            for text in [text, marks] {
                for syntax in [PathSyntax::Own, PathSyntax::Engine] {
                    let _ = Path::parse(&text, syntax);
                }
            }
        }
    }
}
