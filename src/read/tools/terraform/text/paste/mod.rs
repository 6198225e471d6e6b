//! Restores plan text that went through an issue tracker or a chat. The repairs are heuristic, so they apply only to text that
//! is incomplete as it stands, and the result never counts as complete.
//!
//! | Damage | Repair |
//! |---|---|
//! | Markdown or HTML | `markup` removes emphasis, code spans, quotes, bullets, escapes and entities. |
//! | Word wrap | `word_wrap` rejoins the lines. |
//! | Lost or misplaced symbols, markers, indentation or line breaks | `notation` restores them where the rest of the line allows it. |
//!
//! Missing parts cannot be repaired, so the reader works without them:
//!
//! | Missing | Handling |
//! |---|---|
//! | The heading | The action is a replacement if a line has `# forces replacement`, otherwise an update. |
//! | The resource type | `providers::facts::inferred_type` supplies one if only one type has the attributes. |
//! | The rest of a value, as after `...` | The visible changes are reported, but no snippet is built from the value. |
//! | The enclosing blocks | Paths start at the first visible block. |

mod literals;
mod markup;
mod notation;
mod word_wrap;

pub use notation::is_elision;

use super::landmark::{Landmark, is_fence, line_prefix};
use super::wrappers::split_joined;
use crate::read::tools::common::log::{LogLine, LogStream, Prefix};
use crate::read::tools::common::terminal::{strip_numbered, strip_timestamp};
use json_diff::json::{self, Limits};
use literals::unquoted_parts;
use markup::Escaping;

/// Four times the size of a GitHub comment. Longer input is a log rather than a paste.
const MAX_BYTES: usize = 256 * 1024;

/// Returns `None` if nothing needs repair. Each line keeps the position of the one that it comes from.
pub fn repair(streams: &[LogStream]) -> Option<Vec<LogStream<'static>>> {
    let mut lengths = streams.iter().flat_map(|stream| &stream.lines).map(|line| line.text.len() + 1);
    lengths.try_fold(MAX_BYTES, usize::checked_sub)?;
    if streams.iter().all(is_json) {
        return None;
    }

    let repaired: Vec<_> = streams
        .iter()
        .map(|stream| LogStream { name: stream.name.clone(), lines: repair_lines(&stream.lines) })
        .collect();
    let is_same = |(old, new): (&LogStream, &LogStream)| {
        old.lines.iter().map(|line| &*line.text).eq(new.lines.iter().map(|line| &*line.text))
    };
    (!streams.iter().zip(&repaired).all(is_same)).then_some(repaired)
}

fn is_json(stream: &LogStream) -> bool {
    let lines: Vec<&str> = stream.lines.iter().map(|line| &*line.text).collect();
    json::read(lines.join("\n").into_bytes(), Limits::default()).is_ok()
}

/// Claims the original of each repaired line that was understood.
pub fn claim_originals(originals: &[LogStream], repaired: &[LogStream]) {
    for (original, repaired) in originals.iter().zip(repaired) {
        for start in repaired.lines.iter().filter(|line| line.is_claimed()).map(|line| line.span().start) {
            let index = original.lines.partition_point(|line| line.span().start < start);
            original.lines.get(index).inspect(|line| line.claim());
        }
    }
}

/// Restores Terraform's notation in pasted lines: removes prefixes, escapes and markup, and splits joined
/// lines. Heredocs keep their markup.
fn repair_lines(lines: &[LogLine]) -> Vec<LogLine<'static>> {
    let lines = &word_wrap::rejoin(lines.iter().map(copy_of).collect());
    let unquoted: Vec<&str> =
        lines.iter().map(|line| without_stamp(markup::without_blockquote(&line.text))).collect();
    let escaping = Escaping::detect(&unquoted);
    // Take the log prefix from any line that has one, since a selection often starts after the first line's.
    let prefix = unquoted.iter().find_map(|line| log_prefix(line));

    let mut repaired = Vec::new();
    let mut is_heredoc = false;
    for (line, text) in lines.iter().zip(unquoted) {
        let text = prefix.and_then(|prefix| strip_numbered(text, prefix.trim_end())).unwrap_or(text);
        let text = escaping.decode(text);
        let mut push = |text: String| {
            let mut part = LogLine::new(text.into(), line.span().start);
            part.carriage_returns = line.carriage_returns;
            repaired.push(part);
        };

        is_heredoc &= !text.trim_start().starts_with("EOT")
            && !matches!(Landmark::parse(&text), Some(Landmark::Header(_)));
        if is_heredoc || is_fence(&text) {
            is_heredoc &= !is_fence(&text);
            push(text);
            continue;
        }

        for row in markup::without_formatting(&escaping.unescape(&text)).split('\n') {
            let row = notation::with_plain_symbols(row);
            let parts = if notation::is_joined(&row) { split_joined(&row) } else { vec![&*row] };
            for part in parts {
                is_heredoc =
                    unquoted_parts(part).any(|code| code.contains("<<-EOT") || code.contains("<<EOT"));
                push(notation::restore_line(part));
            }
        }
    }

    notation::restore_across_lines(&mut repaired);
    repaired
}

fn copy_of(line: &LogLine) -> LogLine<'static> {
    let mut copy = LogLine::new(line.text.to_string().into(), line.span().start);
    copy.carriage_returns = line.carriage_returns;
    copy
}

fn without_stamp(line: &str) -> &str {
    strip_timestamp(line.trim_start()).unwrap_or(line)
}

/// Markup and change symbols are not a logger's, and a sentence after a prefix may be a quotation, as in a `grep` command.
fn log_prefix(line: &str) -> Option<&str> {
    let Prefix::Found(prefix) = line_prefix(line) else { return None };

    let has_markup = prefix.contains(['{', '=', '#', '~', '`', '*', '&', '<']);
    let precedes_sentence = line[prefix.len()..].starts_with(char::is_uppercase);
    (prefix.contains(char::is_alphanumeric) && !has_markup && !precedes_sentence).then_some(prefix)
}
