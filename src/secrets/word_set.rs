//! Searches a text for many words in one pass, with the Shift-And algorithm on the last three bytes of each word.
//!
//! ```text
//! words  "token"  "pw"
//! text   a_token       "k", "ke" and "ken" keep the bit of "token" set, so that word is compared in full
//! ```
//!
//! Every run of the CLI builds these sets. An Aho-Corasick automaton takes longer to build than a small plan takes to search.

/// One bit for each word. Beyond 64, words share bits.
type WordBits = u64;

const BITS: usize = WordBits::BITS as usize;

/// Some words, which match in any letter case.
pub struct WordSet {
    words: Vec<String>,
    /// By byte, the words that allow it in their third-last, second-last and last place.
    places: Box<[[WordBits; 3]; 256]>,
}

/// The state after the first `at` bytes.
#[derive(Clone, Copy)]
struct Scan {
    at: usize,
    /// The words whose last three bytes start with the last byte that was read.
    after_one: WordBits,
    /// Likewise, with the last two.
    after_two: WordBits,
}

impl WordSet {
    pub fn new(words: &[&str]) -> WordSet {
        let mut places = Box::new([[0; 3]; 256]);
        for (index, word) in words.iter().enumerate() {
            let bit = 1 << (index % BITS);
            let mut ending = word.bytes().rev();
            for place in (0..3).rev() {
                if let Some(byte) = ending.next() {
                    places[usize::from(byte.to_ascii_lowercase())][place] |= bit;
                    places[usize::from(byte.to_ascii_uppercase())][place] |= bit;
                } else {
                    // A shorter word may follow any byte.
                    places.iter_mut().for_each(|row| row[place] |= bit);
                }
            }
        }
        WordSet { words: words.iter().map(|word| (*word).to_owned()).collect(), places }
    }

    pub fn is_in(&self, text: &str) -> bool {
        self.any_end(text.as_bytes(), &mut |_| true)
    }

    /// Calls `accept` with the offset of the last byte of each match, and returns true as soon as it does.
    pub fn any_end(&self, text: &[u8], accept: &mut dyn FnMut(usize) -> bool) -> bool {
        // Start as if after two NULs, which only the short words allow.
        let [first, second, _] = self.places[0];
        let mut scan = Scan { at: 0, after_one: first, after_two: first & second };

        while let Some(candidates) = self.advance(&mut scan, text) {
            if self.ends_with_any(&text[..scan.at], candidates) && accept(scan.at - 1) {
                return true;
            }
        }
        false
    }

    /// Reads until some words may end, and returns them. The loop has no call, so that its state stays in registers.
    #[inline(never)]
    fn advance(&self, scan: &mut Scan, text: &[u8]) -> Option<WordBits> {
        let places = &*self.places;
        let Scan { mut at, mut after_one, mut after_two } = *scan;
        while at < text.len() {
            let [first, second, last] = places[usize::from(text[at])];
            let candidates = after_two & last;
            (at, after_one, after_two) = (at + 1, first, after_one & second);
            if candidates != 0 {
                *scan = Scan { at, after_one, after_two };
                return Some(candidates);
            }
        }
        None
    }

    fn ends_with_any(&self, text: &[u8], mut candidates: WordBits) -> bool {
        let is_ending = |word: &String| {
            text.len()
                .checked_sub(word.len())
                .is_some_and(|start| text[start..].eq_ignore_ascii_case(word.as_bytes()))
        };

        while candidates != 0 {
            if self.words[candidates.trailing_zeros() as usize..].iter().step_by(BITS).any(is_ending) {
                return true;
            }
            candidates &= candidates - 1;
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn every_match_is_found(words in prop::collection::vec("[abc_]{1,5}", 1..100), text in "[abcAB_]{0,16}") {
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            let mut ends = Vec::new();
            WordSet::new(&words).any_end(text.as_bytes(), &mut |end| {
                ends.push(end);
                false
            });

            let is_end = |end: &usize| words.iter().any(|word| text[..=*end].to_lowercase().ends_with(word));
            prop_assert_eq!(ends, (0..text.len()).filter(is_end).collect::<Vec<_>>());
        }
    }
}
