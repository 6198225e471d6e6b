//! Redacts the tables that a tool draws with box characters. A cell can be wrapped anywhere, even inside a secret.
//!
//! ```text
//! │ + │ "sns:Endpoint": "https://hook:Zq9 │     │ + │ "sns:Endpoint": "https://hook:(secret) │
//! │   │ Hd2Gs@example.com"                │     │   │ @example.com"                     │
//! ```

use super::addresses::REDACTED;
use super::credentials::credentials;
use super::names::is_secret_name;
use super::spellings::Spellings;
use super::texts::SecretTexts;
use std::ops::Range;

const BORDER: &str = "│";

/// Bounds the search for the word before a line break.
const MAX_NAME_LENGTH: usize = 100;

/// Hides the credentials in a table, and the copies of every value that a plan's diff masks.
pub struct TableRedactor {
    secrets: Spellings,
    /// A line break can take the place of a space.
    secrets_without_spaces: Spellings,
}

impl TableRedactor {
    pub fn new(secrets: &SecretTexts) -> TableRedactor {
        let secrets = secrets.with_common().spellings;
        TableRedactor { secrets_without_spaces: secrets.without_whitespace(), secrets }
    }

    pub fn redacted(&self, table: &str) -> String {
        let lines: Vec<&str> = table.lines().collect();
        let rows = lines.chunk_by(|above, below| above.starts_with(BORDER) && below.starts_with(BORDER));
        rows.flat_map(|row| self.redacted_row(row)).collect::<Vec<_>>().join("\n")
    }

    /// Takes the lines between two horizontal borders.
    fn redacted_row(&self, row: &[&str]) -> Vec<String> {
        let mut lines: Vec<Vec<String>> =
            row.iter().map(|line| line.split(BORDER).map(str::to_owned).collect()).collect();

        for column in 0..lines.iter().map(Vec::len).max().unwrap_or_default() {
            let mut cell: Vec<&mut String> =
                lines.iter_mut().filter_map(|line| line.get_mut(column)).collect();
            self.redact_cell(&mut cell);
        }
        lines.iter().map(|line| line.join(BORDER)).collect()
    }

    /// Takes the lines of one cell, with their padding.
    fn redact_cell(&self, cell: &mut [&mut String]) {
        // A break after a full line may be inside a word, or may have replaced a space. Search the text
        // under both readings.
        let unbroken = unwrapped(cell, |_, _| false);
        let spaced = unwrapped(cell, |word, next| introduces_credential(word) || starts_credential(next));
        let compact: String = unbroken.split_whitespace().collect();

        let mut symbols = SecretSymbols(vec![false; compact.chars().count()]);
        for text in [&unbroken, &spaced] {
            symbols.mark(text, credentials(text).into_iter().map(|(range, _)| range));
            symbols.mark(text, self.secrets.copies(text));
        }
        symbols.mark(&compact, self.secrets_without_spaces.copies(&compact));

        if symbols.0.contains(&true) {
            symbols.hide_in(cell);
        }
    }
}

/// The text of a cell. A full line continues on the next, after a space if its last word and that line need one.
fn unwrapped(cell: &[&mut String], needs_space: fn(&str, &str) -> bool) -> String {
    let mut text = String::new();
    for (index, line) in cell.iter().enumerate() {
        text.push_str(line.trim());
        let next_line = cell.get(index + 1).map_or("", |next| next.trim());

        let last_word = text[text.floor_char_boundary(text.len().saturating_sub(MAX_NAME_LENGTH))..]
            .rsplit([' ', '\n', '"'])
            .next()
            .unwrap_or_default();
        match line.len() - line.trim_end().len() {
            0 | 1 if !needs_space(last_word, next_line) => {}
            // Two trailing spaces are the cell's padding and a space at which the line broke. Restore it.
            0..=2 => text.push(' '),
            _ => text.push('\n'),
        }
    }
    text
}

/// Whether a credential can follow a word, as in `password: `, `--token ` and `Bearer `. The parts of an ARN or a domain are no names.
fn introduces_credential(word: &str) -> bool {
    let name = word.trim_end_matches([':', '=']);
    matches!(name, "" | "Basic" | "Bearer") || (!name.contains([':', '.']) && is_secret_name(name))
}

/// Whether a line starts with an option or a token, which are recognized only as words of their own.
fn starts_credential(line: &str) -> bool {
    line.starts_with("--") || credentials(line).iter().any(|(range, _)| range.start == 0)
}

/// For each character of a cell that is not whitespace, whether it belongs to a secret. Wrapping changes only whitespace.
struct SecretSymbols(Vec<bool>);

impl SecretSymbols {
    /// `ranges` locate secrets in `text`, which is the cell with any whitespace.
    fn mark(&mut self, text: &str, ranges: impl IntoIterator<Item = Range<usize>>) {
        let mut is_secret = vec![false; text.len()];
        for range in ranges {
            is_secret[range].fill(true);
        }

        let symbols = text.char_indices().filter(|(_, symbol)| !symbol.is_whitespace());
        for (known, (offset, _)) in self.0.iter_mut().zip(symbols) {
            *known |= is_secret[offset];
        }
    }

    /// Replaces each secret with one placeholder, and keeps the width of each line if that fits.
    fn hide_in(self, cell: &mut [&mut String]) {
        let mut flags = self.0.into_iter();
        let mut is_inside = false;
        for line in cell {
            let mut shown = String::new();
            for symbol in line.trim_end().chars() {
                if symbol.is_whitespace() {
                    shown.push(symbol);
                    continue;
                }

                let is_secret = flags.next().unwrap_or(true);
                if !is_secret {
                    shown.push(symbol);
                } else if !is_inside {
                    shown.push_str(REDACTED);
                }
                is_inside = is_secret;
            }

            let width = line.chars().count().saturating_sub(1);
            **line = format!("{shown:width$} ");
        }
    }
}
