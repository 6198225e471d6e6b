//! Entry points for parsing a document, a pair of documents or a span.

use super::document::Document;
use super::encoding::{ParseFailure, Source};
use super::equal_containers::{EqualContainer, WORTHWHILE, equal_containers};
use super::parser::{Marks, NO_MARKS, Parser, Resume};
use super::search::are_same;
use super::tree::TreeBuilder;
use super::{Limits, syntax_error};
use crate::diagnostic::{Code, Problem, Span};

/// Reads one JSON document (RFC 8259) from UTF-8 bytes.
///
/// # Errors
/// Returns the first syntax error or exceeded limit.
pub fn read(bytes: Vec<u8>, limits: Limits) -> Result<Document, ParseFailure> {
    read_marked(bytes, limits, NO_MARKS)
}

/// Like [`read`], with marks.
///
/// # Errors
/// As [`read`].
pub fn read_marked(bytes: Vec<u8>, limits: Limits, marks: Marks) -> Result<Document, ParseFailure> {
    let source = source(bytes, limits)?;
    read_part(&source, source.whole(), limits, marks)
}

/// Parses two documents for comparison. Byte-identical containers are validated once and parsed lazily,
/// because two states of a resource are mostly equal.
///
/// # Errors
/// As [`read`].
pub fn read_both(texts: [Vec<u8>; 2], limits: Limits, marks: Marks) -> [Result<Document, ParseFailure>; 2] {
    let [old, new] = texts.map(|text| source(text, limits));
    match (old, new) {
        (Ok(old), Ok(new)) => read_both_parts([(&old, old.whole()), (&new, new.whole())], limits, marks),
        (old, new) => [old, new].map(|source| {
            let source = source?;
            read_part(&source, source.whole(), limits, marks)
        }),
    }
}

/// Like [`read_both`], for spans.
///
/// # Errors
/// As [`read`].
pub fn read_both_parts(
    [old, new]: [(&Source, Span); 2],
    limits: Limits,
    marks: Marks,
) -> [Result<Document, ParseFailure>; 2] {
    let is_long = part(old).len().min(part(new).len()) > WORTHWHILE;
    let equal =
        if is_long { equal_containers([old, new].map(part), limits.depth, marks) } else { Vec::new() };

    // The spans of the equal containers, which are parsed lazily. Side 0 is old, and 1 is new.
    let folds = |start: u32, side: usize| {
        let span_of = |EqualContainer { starts, length }: &EqualContainer| {
            let start = start + starts[side];
            Span { start, end: start + length }
        };
        equal.iter().rev().map(span_of).collect()
    };
    let read = |(source, span): (&Source, Span), side| {
        // In invalid input, a fold may be deeper than where it was validated, and hide the first error.
        read_with(source, span, limits, marks, folds(span.start, side))
            .or_else(|_| read_part(source, span, limits, marks))
    };

    let old_document = read(old, 0);
    // Most resources are unchanged.
    let is_same_input = old.1 == new.1 && are_same(old.0.bytes(), new.0.bytes());
    let new_document = match &old_document {
        Ok(document) if is_same_input => Ok(document.clone()),
        _ => read(new, 1),
    };
    [old_document, new_document]
}

fn part((source, Span { start, end }): (&Source, Span)) -> &[u8] {
    source.bytes().get(start as usize..end as usize).unwrap_or_default()
}

fn source(bytes: Vec<u8>, limits: Limits) -> Result<Source, ParseFailure> {
    if bytes.len() > limits.bytes as usize {
        let message = format!("the input is {} bytes; the limit is {}", bytes.len(), limits.bytes);
        return Err(ParseFailure::new(Source::default(), Problem::new(Code::TooLarge, message, None)));
    }
    Source::decode(bytes)
}

/// Parses a span as a document. The source is shared, and spans stay relative to all of it.
///
/// # Errors
/// As [`read`].
pub fn read_part(
    source: &Source,
    span: Span,
    limits: Limits,
    marks: Marks,
) -> Result<Document, ParseFailure> {
    read_with(source, span, limits, marks, Vec::new())
}

/// Parses a document, skipping the containers at `folds`, which are known to be valid and given in reverse order.
fn read_with(
    source: &Source,
    span: Span,
    limits: Limits,
    marks: Marks,
    folds: Vec<Span>,
) -> Result<Document, ParseFailure> {
    let text = until(source, span);
    let mut parser = Parser::new(TreeBuilder::folding(span, folds), limits.depth, marks);
    if !parser.document(text, span.start as usize) {
        return Err(ParseFailure::new(source.clone(), parser.problem(source, text)));
    }
    let TreeBuilder { nodes, marks, surrogates, .. } = parser.sink;
    Ok(Document::new(source.clone(), nodes, marks, syntax_error::lone_surrogates(&surrogates)))
}

/// The source up to a span's end.
fn until(source: &Source, span: Span) -> &[u8] {
    part((source, Span { start: 0, ..span }))
}

/// The outline of a value, up to any syntax error.
#[derive(Debug)]
pub struct Outline {
    /// The parsed part; `None` if there is no value.
    pub document: Option<Document>,
    /// The end of the value, or the offset of the error.
    pub end: u32,
    /// Why reading stopped before the end of the value.
    pub problem: Option<Problem>,
    /// The first syntax error inside a skipped container. Only [`skim_validating`] looks for one.
    pub skipped_problem: Option<Problem>,
}

/// Parses the first value in a span. Lists and objects under keys that `passes` accepts are skipped, to be
/// parsed later as parts. Invalid input is parsed up to the error.
pub fn skim(source: &Source, span: Span, limits: Limits, passes: fn(&[u8]) -> bool) -> Outline {
    outline(source, span, limits, TreeBuilder::passing(passes))
}

/// Like [`skim`], but also checks the syntax of skipped containers, without building nodes for them.
pub fn skim_validating(source: &Source, span: Span, limits: Limits, passes: fn(&[u8]) -> bool) -> Outline {
    outline(source, span, limits, TreeBuilder::passing(passes).validating(limits.depth))
}

fn outline(source: &Source, span: Span, limits: Limits, builder: TreeBuilder) -> Outline {
    let text = until(source, span);
    let mut parser = Parser::new(builder, limits.depth, NO_MARKS);
    let end = parser.read(text, span.start as usize, Resume::AtChild);
    let problem = end.is_none().then(|| {
        parser.sink.close_all(&parser.open_containers(), parser.stopped_at);
        parser.problem(source, text)
    });
    let skipped_problem = parser.sink.failed_validator.map(|validator| validator.problem(source, text));
    let nodes = parser.sink.nodes;
    let document = (!nodes.is_empty()).then(|| Document::new(source.clone(), nodes, Vec::new(), Vec::new()));
    Outline { document, end: end.unwrap_or(parser.stopped_at) as u32, problem, skipped_problem }
}

#[cfg(test)]
mod tests {
    use super::super::node::{NodeId, NodeKind};
    use super::super::position::LineIndex;
    use super::*;

    fn parse(text: &str) -> Result<Document, ParseFailure> {
        read(text.as_bytes().to_vec(), Limits::default())
    }

    /// Serializes a document's nodes without whitespace.
    fn compact(document: &Document, id: NodeId) -> String {
        match document.kind(id) {
            NodeKind::List => {
                let items: Vec<String> = document.elements(id).map(|item| compact(document, item)).collect();
                assert_eq!(items.len(), document.len(id) as usize);
                format!("[{}]", items.join(","))
            }
            NodeKind::Map => {
                let members: Vec<String> = document
                    .members(id)
                    .map(|member| format!("{}:{}", document.raw(member.key), compact(document, member.value)))
                    .collect();
                assert_eq!(members.len(), document.len(id) as usize);
                format!("{{{}}}", members.join(","))
            }
            _ => document.raw(id).to_owned(),
        }
    }

    #[test]
    fn keeps_everything_as_written() {
        let table = [
            ("[]", "[]"),
            ("{}", "{}"),
            (" [ 1 , [ ] , { } ] ", "[1,[],{}]"),
            (r#"{"a":{"b":[true,false,null]},"a":1}"#, r#"{"a":{"b":[true,false,null]},"a":1}"#),
            (r#"{"__proto__":1e1000000000,"":"\u0041"}"#, r#"{"__proto__":1e1000000000,"":"\u0041"}"#),
            ("9007199254740993", "9007199254740993"),
            ("-0.0E+01", "-0.0E+01"),
            ("\"\u{7f} é😀 long enough for two words\"", "\"\u{7f} é😀 long enough for two words\""),
            ("\u{feff}[1]", "[1]"),
            (r#""\ud800""#, r#""\ud800""#),
        ];
        for (text, expected) in table {
            let document = parse(text).unwrap_or_else(|refused| panic!("{text}: {:?}", refused.problem));
            assert_eq!(compact(&document, document.root()), expected);
        }
    }

    #[test]
    fn an_outline_passes_over_what_is_read_later() {
        let passes = |key: &[u8]| key == b"p";
        let from = |source: &Source, start| Span { start, end: source.text().len() as u32 };
        let table = [
            (r#"{"a":[{"p":{"x":[1,"}"]},"q":2},3],"p":[1]} x"#, r#"{"a":[{"p":{},"q":2},3],"p":[]}"#, None),
            (
                r#"{"a":[{"p":{"x":1},"q":2},{"p":{"y""#,
                r#"{"a":[{"p":{},"q":2},{}]}"#,
                Some(Code::UnexpectedEnd),
            ),
            (r#"{"a":[1,{"q":"#, r#"{"a":[1,{}]}"#, Some(Code::UnexpectedEnd)),
            (r#"{"a":[1,2 3]}"#, r#"{"a":[1,2]}"#, Some(Code::Unexpected)),
            (r#"{"p":1,"b""#, r#"{"p":1}"#, Some(Code::UnexpectedEnd)),
            (r#"[{"p":{"a":"#, "[{}]", Some(Code::UnexpectedEnd)),
            (r#"[{"p":{"a\"}"}}]"#, r#"[{"p":{}}]"#, None),
        ];
        for (text, expected, code) in table {
            let source = Source::from(text.to_owned());
            let Outline { document, problem, .. } =
                skim(&source, from(&source, 0), Limits::default(), passes);
            let document = document.unwrap();
            assert_eq!(compact(&document, document.root()), expected, "{text}");
            assert_eq!(problem.map(|problem| problem.code), code, "{text}");
        }
        let source = Source::from(r#" {"p": {"a": 1}} [2]"#.to_owned());
        let skimmed = skim(&source, from(&source, 0), Limits::default(), passes);
        assert_eq!(skimmed.end, 16);
        let outline = skimmed.document.unwrap();
        let part = outline.member(outline.root(), "p").unwrap();
        assert_eq!(outline.elements(part).count(), 0, "it is passed over");
        let read = read_part(&source, outline.span(part), Limits::default(), NO_MARKS).unwrap();
        assert_eq!((compact(&read, read.root()).as_str(), read.span(read.root()).start), ("{\"a\":1}", 7));
        assert!(skim(&source, from(&source, 20), Limits::default(), passes).document.is_none());
    }

    #[test]
    fn says_what_is_wrong_and_where() {
        use Code::Comment;
        use Code::ControlCharacter;
        use Code::Empty;
        use Code::Escape;
        use Code::NumberSyntax;
        use Code::Quotes;
        use Code::TrailingComma;
        use Code::TrailingText;
        use Code::Unexpected;
        use Code::UnexpectedEnd;
        // text, code, line, column, message prefix
        let table = [
            ("", Empty, 1, 1, "expected JSON"),
            (" \n ", Empty, 2, 2, "expected JSON"),
            (
                "{\"a\": 1\n \"b\": 2}",
                Unexpected,
                2,
                2,
                "expected ',' or '}' after the value, found a string",
            ),
            ("[1 2]", Unexpected, 1, 4, "expected ',' or ']' after the value, found a number"),
            ("{\"a\" 1}", Unexpected, 1, 6, "expected ':' after the key, found a number"),
            ("[1,]", TrailingComma, 1, 4, "expected a value after ',', found ']'"),
            ("{\"a\":1,}", TrailingComma, 1, 8, "expected a key in double quotes after ',', found '}'"),
            ("{a:1}", Quotes, 1, 2, "expected a key in double quotes or '}', found an unquoted word"),
            ("{'a':1}", Quotes, 1, 2, "expected a key in double quotes or '}', found '''"),
            ("['a']", Quotes, 1, 2, "expected a value or ']', found '''"),
            ("[1] x", TrailingText, 1, 5, "expected end of input after the value, found an unquoted word"),
            ("{}{}", TrailingText, 1, 3, "expected end of input after the value, found '{'"),
            ("// no", Comment, 1, 1, "expected a JSON value, found '/'"),
            ("[1, # no", Comment, 1, 5, "expected a value, found '#'"),
            ("[True]", Unexpected, 1, 2, "expected a value or ']', found an unquoted word"),
            ("[NaN]", Unexpected, 1, 2, "expected a value or ']', found an unquoted word"),
            ("[nul]", Unexpected, 1, 2, "expected a value or ']', found an unquoted word"),
            ("[01]", NumberSyntax, 1, 2, "invalid number: leading zero"),
            ("[-]", NumberSyntax, 1, 3, "expected a digit after '-'"),
            ("[1.]", NumberSyntax, 1, 4, "expected a digit after the decimal point"),
            ("[1e+]", NumberSyntax, 1, 5, "expected a digit in the exponent"),
            ("[\"\\x\"]", Escape, 1, 3, "invalid escape sequence"),
            ("[\"\\u12g4\"]", Escape, 1, 3, "invalid escape sequence"),
            ("[\"a\nb\"]", ControlCharacter, 1, 4, "a line break must be escaped"),
            ("[\"a\tb\"]", ControlCharacter, 1, 4, "a tab must be escaped"),
            ("[\"é😀\u{1}\"]", ControlCharacter, 1, 6, "the control character U+0001 must be escaped"),
            ("[\"abc", UnexpectedEnd, 1, 6, "unterminated string"),
            ("[\"abc\\", Escape, 1, 6, "invalid escape sequence"),
            ("{\"a\": [1", UnexpectedEnd, 1, 9, "expected ',' or ']' after the value, found end of input"),
            ("{\"a\":", UnexpectedEnd, 1, 6, "expected a value, found end of input"),
            ("\u{feff}x", Unexpected, 1, 1, "expected a JSON value, found an unquoted word"),
            ("é", Unexpected, 1, 1, "expected a JSON value, found a non-ASCII character"),
        ];
        for (text, code, line, column, sentence) in table {
            let ParseFailure { source, problem, .. } = parse(text).expect_err(text);
            let at = LineIndex::new(&source).position(problem.span.unwrap().start);
            assert_eq!((problem.code, at.line, at.column), (code, line, column), "{text}");
            assert!(problem.message.starts_with(sentence), "{text}: {}", problem.message);
        }
    }

    #[test]
    fn a_message_never_holds_the_text() {
        for text in [
            "{\"password\": hunter2}",
            "[\"hunter2\" \"hunter2\"]",
            "[\"hunter2",
            "hunter2",
            "[1] hunter2",
            "[\"hunter2\n\"]",
        ] {
            let problem = parse(text).expect_err(text).problem;
            assert!(!format!("{problem:?}").contains("hunter2"), "{problem:?}");
        }
    }

    #[test]
    fn limits_hold_at_n_and_fail_at_n_plus_one() {
        let nested = |depth: usize| format!("{}{}", "[".repeat(depth), "]".repeat(depth));
        let limits = Limits { depth: 3, bytes: 8 };
        let read_text =
            |text: &str| read(text.as_bytes().to_vec(), limits).map_err(|refused| refused.problem.code);
        assert!(read_text(&nested(3)).is_ok());
        assert_eq!(read_text(&nested(4)).unwrap_err(), Code::TooDeep);
        assert!(read_text("12345678").is_ok());
        assert_eq!(read_text("123456789").unwrap_err(), Code::TooLarge);
        assert_eq!(parse(&nested(1_001)).unwrap_err().problem.code, Code::TooDeep);
        assert!(parse(&nested(1_000)).is_ok());
    }

    #[test]
    fn what_shifts_too_deep_is_refused_for_that() {
        let texts =
            ["[0,[[P]]]", "[1,[0,[[P]]]"].map(|text| text.replace('P', &"1".repeat(WORTHWHILE)).into_bytes());
        let [_, new] = read_both(texts, Limits { depth: 3, ..Limits::default() }, NO_MARKS);
        assert_eq!(new.unwrap_err().problem.code, Code::TooDeep);
    }

    #[test]
    fn lone_surrogates_are_kept_and_reported() {
        let document = parse(r#"["\ud800", "\udc00x", "\ud83d\ude00"]"#).unwrap();
        let places: Vec<u32> =
            document.problems().iter().map(|problem| problem.span.unwrap().start).collect();
        assert_eq!(places, [2, 12]);
        let many = parse(&format!("\"{}\"", r"\ud800".repeat(25))).unwrap();
        assert_eq!(many.problems().len(), 20);
        assert_eq!(many.problems()[19].notes, ["The input contains 5 more."]);
    }

    #[test]
    fn strings_stop_where_they_should_at_every_length() {
        for length in 0..40 {
            let filler = "x".repeat(length);
            for (stop, inner) in [
                ('"', filler.clone()),
                ('\\', format!("{filler}\\n{filler}")),
                ('é', format!("{filler}é{filler}")),
            ] {
                let text = format!("[\"{inner}\",7]");
                let document = parse(&text).unwrap();
                let first = document.elements(document.root()).next().unwrap();
                assert_eq!(document.raw(first), format!("\"{inner}\""), "{stop} {length}");
                assert_eq!(document.is_escaped(first), stop == '\\');
            }
        }
    }
}
