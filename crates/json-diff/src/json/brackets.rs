//! Finds the end of a value by scanning for brackets, commas and quotes, 64 bytes at a time.

use super::lanes::{Block, Lanes};

/// The end of the list or object at `start`, or `None` if unclosed.
pub fn container_end(text: &[u8], start: usize) -> Option<usize> {
    first_outside(text, start + 1, false).map(|bracket| bracket + 1)
}

/// The offset of the comma or bracket that ends the member or element at `start`, or the end of input.
pub fn child_end(text: &[u8], start: usize) -> usize {
    first_outside(text, start, true).unwrap_or(text.len())
}

/// Finds the first closing bracket (or comma) from `offset` that is outside strings and nested containers.
#[inline(never)]
fn first_outside(text: &[u8], mut offset: usize, ends_at_comma: bool) -> Option<usize> {
    let quote = Lanes::of(b'"');
    let backslash = Lanes::of(b'\\');
    let comma = Lanes::of(b',');
    // Square and curly brackets differ in one bit.
    let curly = Lanes::of(b'{' ^ b'[');
    let open = Lanes::of(b'{');
    let close = Lanes::of(b'}');

    let mut strings = StringMask::default();
    let mut depth = 0;
    while offset < text.len() {
        let block = Block::new(&text[offset..]);
        let outside = !strings.next(block.are(quote), block.are(backslash));
        let opens = block.or(curly).are(open) & outside;
        let closes = block.or(curly).are(close) & outside;

        if closes.count_ones() < depth {
            // The depth cannot reach zero in this block.
            depth = depth + opens.count_ones() - closes.count_ones();
        } else {
            let commas = if ends_at_comma { block.are(comma) & outside } else { 0 };
            let mut delimiters = opens | closes | commas;
            while delimiters != 0 {
                let bit = delimiters.trailing_zeros();
                depth += (opens >> bit & 1) as u32;
                if depth == 0 {
                    return Some(offset + bit as usize);
                }
                depth -= (closes >> bit & 1) as u32;
                delimiters &= delimiters - 1;
            }
        }
        offset += 64;
    }
    None
}

/// Masks the bytes inside strings, block by block. Must start outside a string.
#[derive(Default)]
struct StringMask {
    /// All ones if the next block starts in a string.
    is_string: u64,
    /// Whether the next block begins with an escaped byte.
    is_escaped: u64,
}

impl StringMask {
    /// Returns the next block's mask, including opening quotes.
    #[inline(always)]
    fn next(&mut self, quotes: u64, backslashes: u64) -> u64 {
        let mut escapes = backslashes & !self.is_escaped;
        // An escaped backslash does not start an escape.
        while let seconds @ 1.. = escapes & escapes << 1 {
            escapes ^= 1 << seconds.trailing_zeros();
        }
        let mut strings = quotes & !(escapes << 1 | self.is_escaped);
        // Each bit becomes the parity of the quotes up to it.
        strings ^= strings << 1;
        strings ^= strings << 2;
        strings ^= strings << 4;
        strings ^= strings << 8;
        strings ^= strings << 16;
        strings ^= strings << 32 ^ self.is_string;
        (self.is_string, self.is_escaped) = ((strings >> 63).wrapping_neg(), escapes >> 63);
        strings
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn a_value_ends_where_its_text_does(lists in prop::collection::vec(prop::collection::vec(r#"[a"\\\]{,]{0,70}"#, 0..4), 0..6)) {
            let value = serde_json::json!({ "a": lists }).to_string();
            let text = format!("[{value},[]]");
            prop_assert_eq!(container_end(text.as_bytes(), 1), Some(value.len() + 1));
            prop_assert_eq!(child_end(text.as_bytes(), 1), value.len() + 1);
            prop_assert_eq!(container_end(&text.as_bytes()[..value.len()], 1), None);
        }
    }
}
