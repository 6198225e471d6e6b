//! Searches for several short strings in one pass.
//!
//! As in the Teddy algorithm, a SIMD table lookup on the low nibble of each byte selects candidates, which are
//! then compared. The cost of the filter does not depend on the number of needles.

use super::lanes::{Block, Lanes};

/// The distance between a needle's two filter bytes.
const DISTANCE: usize = 2;

/// The bytes that one step reads.
const WINDOW: usize = 64 + DISTANCE;

/// No two ASCII bytes have this sum.
const UNUSED: u8 = 0xff;

/// A set of search strings.
pub struct Needles {
    /// Each needle and the offset of its first filter byte, indexed by that byte's low nibble.
    needles: [Option<(&'static str, usize)>; 16],
    /// The sum of each needle's filter bytes.
    sums: [u8; 16],
}

impl Needles {
    /// Each needle has an offset, and is filtered on the bytes at `offset` and `offset + 2`. Choose a rare pair:
    /// the choice affects only speed.
    ///
    /// # Panics
    /// If a filter byte is outside its needle, or two first filter bytes have the same low nibble.
    pub const fn new(mut needles: &[(&'static str, usize)]) -> Needles {
        let mut set = Needles { needles: [None; 16], sums: [UNUSED; 16] };
        while let [(needle, offset), rest @ ..] = needles {
            let (first, second) = (needle.as_bytes()[*offset], needle.as_bytes()[*offset + DISTANCE]);
            assert!(set.needles[slot(first)].is_none(), "two filters have the same low nibble");
            set.needles[slot(first)] = Some((needle, *offset));
            set.sums[slot(first)] = first.wrapping_add(second);
            needles = rest;
        }
        set
    }

    /// Calls `accept` with the needle and the end offset of each occurrence, and returns true as soon as it does.
    #[inline(never)]
    pub fn any(&self, text: &[u8], accept: &mut dyn FnMut(&str, usize) -> bool) -> bool {
        let sums = Lanes::new(&self.sums);
        let nibble = Lanes::of(0x0f);
        let mut padded = [0; WINDOW];

        let mut offset = 0;
        while offset < text.len() {
            let rest = &text[offset..];
            let window = if let Some(window) = rest.first_chunk::<WINDOW>() {
                window
            } else {
                padded[..rest.len()].copy_from_slice(rest);
                &padded
            };

            // One bit for each of the next 64 offsets at which a needle may occur.
            let mut candidates = Block::new(window).sums_are(Block::new(&window[DISTANCE..]), sums, nibble);
            while candidates != 0 {
                if let Some((needle, end)) = self.at(text, offset + candidates.trailing_zeros() as usize)
                    && accept(needle, end)
                {
                    return true;
                }
                candidates &= candidates - 1;
            }
            offset += 64;
        }
        false
    }

    /// The needle whose first filter byte is at `candidate`, and its end offset.
    #[inline(always)]
    fn at(&self, text: &[u8], candidate: usize) -> Option<(&str, usize)> {
        let (needle, offset) = self.needles[slot(*text.get(candidate)?)]?;
        let start = candidate.checked_sub(offset)?;
        text[start..].starts_with(needle.as_bytes()).then_some((needle, start + needle.len()))
    }
}

const fn slot(byte: u8) -> usize {
    (byte & 0x0f) as usize
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NEEDLES: [(&str, usize); 4] = [("aba", 0), ("abcb", 1), ("aéba", 2), ("ccacb", 1)];

    proptest! {
        #[test]
        fn every_occurrence_is_found_once(text in "[abcqé]{0,300}") {
            let ends = |needle: &'static str| (0..=text.len()).map(move |end| (needle.to_owned(), end));
            let mut expected: Vec<_> = NEEDLES.iter().flat_map(|(needle, _)| ends(needle)).collect();
            expected.retain(|(needle, end)| text.as_bytes()[..*end].ends_with(needle.as_bytes()));
            let (needles, mut found) = (Needles::new(&NEEDLES), Vec::new());
            let mut record = |needle: &str, end| {
                found.push((needle.to_owned(), end));
                false
            };
            prop_assert!(!needles.any(text.as_bytes(), &mut record));
            found.sort();
            prop_assert_eq!(&found, &expected);
            prop_assert_eq!(needles.any(text.as_bytes(), &mut |_, _| true), !expected.is_empty());
        }
    }
}
