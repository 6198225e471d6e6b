//! Finds the places in JSON text that are worth a search for credentials.
//!
//! ```text
//! {"size": 3, "url": "redis://cache", "tags": {"team": "shop"}}
//!                          ^^^ the only clue, so `size` and `tags` are skipped
//! ```
//!
//! A clue decides nothing. Each check needs some text, such as `://` or a part of a name, so a value without any can be
//! skipped, unless its own name is secret. A check without a clue would never run. So each file lists its clues from the
//! constants that its checks use, and a test in `search` compares the results with and without them.

use super::commands::command_clues;
use super::generated::{MIN_ENCODED, is_base64};
use super::text::text_clues;
use super::urls::{LOGIN_END, starts_with_server};
use crate::secrets::names::name_clues;
use crate::secrets::word_set::WordSet;
use json_diff::diagnostic::Span;
use json_diff::pulumi_value::{MASK, signature};
use json_diff::sort::Order;
use resource_diff::normalize::base64_decoded;
use resource_diff::syntax::cursor::Cursor;
use std::borrow::Cow;
use std::sync::LazyLock;

/// Any escape but that of a quote can hide a clue, or split one.
const ESCAPES: [&str; 8] = [r"\\", r"\/", r"\b", r"\f", r"\n", r"\r", r"\t", r"\u"];

static WORDS: LazyLock<WordSet> = LazyLock::new(|| {
    let in_text = text_clues();
    let mut words: Vec<&str> = in_text.iter().map(String::as_str).collect();
    words.extend(name_clues().chain(command_clues()).chain(ESCAPES).chain([MASK, signature::KEY]));
    WordSet::new(&words)
});

/// By byte, whether it is a symbol of Base64.
static SYMBOLS: [bool; 256] = {
    let (mut symbols, mut byte) = ([false; 256], 0);
    while byte < symbols.len() {
        symbols[byte] = is_base64(byte as u8);
        byte += 1;
    }
    symbols
};

/// The ascending offsets of the clues in one value.
pub struct Clues(Vec<u32>);

impl Clues {
    pub fn of(value: Cursor) -> Clues {
        let (json, start) = (value.json(), value.span().start);
        let mut offsets = Vec::new();
        WORDS.any_end(json.as_bytes(), &mut |end| {
            // Email addresses are common, so `@` is a clue only before a database's server.
            let is_other_address = json.as_bytes()[..=end].ends_with(LOGIN_END.as_bytes())
                && !starts_with_server(&json[end + 1..]);
            if !is_other_address {
                offsets.push(start + end as u32);
            }
            false
        });

        let count = offsets.len();
        visit_encoded_texts(json, &mut |at| offsets.push(start + at as u32));
        if offsets.len() > count {
            offsets.order();
        }
        Clues(offsets)
    }

    pub fn are_in(&self, Span { start, end }: Span) -> bool {
        self.0.get(self.0.partition_point(|offset| *offset < start)).is_some_and(|offset| *offset < end)
    }

    /// The strings in a value that have a clue.
    pub fn strings<'d>(&self, value: Cursor<'d>) -> Vec<Cow<'d, str>> {
        let (mut strings, mut pending) = (Vec::new(), vec![value]);
        while let Some(value) = pending.pop() {
            if self.are_in(value.span()) {
                strings.extend(value.str());
                pending.extend(value.elements().chain(value.entries().map(|(_, member)| member)));
            }
        }
        strings
    }
}

/// Visits the start of each word that may be text in Base64. Most bytes are not read: a word that is long enough covers one in
/// every `MIN_ENCODED`.
fn visit_encoded_texts(json: &str, visit: &mut dyn FnMut(usize)) {
    let bytes = json.as_bytes();
    let mut probe = MIN_ENCODED - 1;
    while probe < bytes.len() {
        let (mut start, mut end) = (probe, probe);
        while end < bytes.len() && SYMBOLS[usize::from(bytes[end])] {
            end += 1;
        }
        while end > probe && start > 0 && SYMBOLS[usize::from(bytes[start - 1])] {
            start -= 1;
        }

        if end - start >= MIN_ENCODED && may_encode_text(&json[start..end]) {
            visit(start);
        }
        probe = end + MIN_ENCODED;
    }
}

/// Like the search, this takes only a word with a capital letter for Base64. Its first bytes may end inside a character.
fn may_encode_text(word: &str) -> bool {
    let is_text =
        |bytes: Vec<u8>| str::from_utf8(&bytes).err().is_none_or(|error| error.error_len().is_none());
    word.bytes().any(|byte| byte.is_ascii_uppercase())
        && base64_decoded(&word[..MIN_ENCODED]).is_some_and(is_text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use json_diff::json::{self, Limits};
    use json_diff::pulumi_value;

    fn has_clue(text: &str) -> bool {
        let document = pulumi_value::read(json::quoted(text).into(), Limits::default()).unwrap();
        let value = Cursor::root(&document);
        Clues::of(value).are_in(value.span())
    }

    #[test]
    fn an_email_address_is_no_clue() {
        assert!(!has_clue("shop@example.com"));
        assert!(has_clue("shop:x@example.com:5432/shop"));
    }
}
