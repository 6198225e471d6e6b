//! Searches a text for many words in one pass. This is the only use of `aho-corasick`.
//!
//! It builds only that crate's DFA, and steps through it by hand. The crate's own `AhoCorasick` would add its search loops
//! for three automata to the module.

use aho_corasick::Anchored;
use aho_corasick::automaton::Automaton;
use aho_corasick::dfa::DFA;

/// Some words, which match in any letter case.
pub struct WordSet(DFA);

impl WordSet {
    pub fn new(words: &[&str]) -> WordSet {
        let built = DFA::builder().ascii_case_insensitive(true).prefilter(false).build(words);
        WordSet(built.unwrap_or_else(|_| unreachable!("a few words need few states")))
    }

    pub fn is_in(&self, text: &str) -> bool {
        self.any_end(text.as_bytes(), &mut |_| true)
    }

    /// Calls `accept` with the offset of the last byte of each match, and returns true as soon as it does.
    pub fn any_end(&self, text: &[u8], accept: &mut dyn FnMut(usize) -> bool) -> bool {
        let Ok(mut state) = self.0.start_state(Anchored::No) else { unreachable!("the DFA is unanchored") };

        let mut at = 0;
        while at < text.len() {
            state = self.0.next_state(Anchored::No, state, text[at]);
            if self.0.is_match(state) && accept(at) {
                return true;
            }
            at += 1;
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
        fn every_match_is_found(words in prop::collection::vec("[ab_]{1,4}", 1..5), text in "[abAB_]{0,16}") {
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
