//! SIMD byte comparison and search. The standard library's versions are scalar in WebAssembly.

use super::lanes::{Block, Lanes};

/// The mask when all 16 lanes match.
const ALL: u32 = 0xffff;

/// The length of the common prefix, in bytes.
#[inline(never)]
pub fn common_prefix(a: &[u8], b: &[u8]) -> usize {
    // A value known to be unchanged shares one slice.
    if std::ptr::eq(a, b) {
        return a.len();
    }

    // Skip equal blocks of 64 bytes, then locate the mismatch 16 bytes at a time.
    let mut offset = 0;
    for (a, b) in a.as_chunks::<64>().0.iter().zip(b.as_chunks::<64>().0) {
        let same = |part: usize| Lanes::new(&a.as_chunks().0[part]).are(Lanes::new(&b.as_chunks().0[part]));
        if same(0).and(same(1)).and(same(2)).and(same(3)).bits() != ALL {
            break;
        }
        offset += 64;
    }

    let length = a.len().min(b.len());
    while offset < length {
        // The last chunk overlaps the previous one.
        offset = offset.min(length.saturating_sub(16));
        let Some(same) = same_lanes([a, b], [offset; 2]) else {
            return a.iter().zip(b).take_while(|(a, b)| a == b).count();
        };
        offset += same;
        if same < 16 {
            break;
        }
    }
    offset
}

/// The common prefix of two equally long spans. Most are short, so one vector reads past their ends.
#[inline(always)]
pub fn common_prefix_at(texts: [&[u8]; 2], starts: [u32; 2], length: u32) -> u32 {
    let (a, b, length) = (starts[0] as usize, starts[1] as usize, length as usize);
    match same_lanes(texts, [a, b]) {
        Some(same) if same < 16 || length <= 16 => same.min(length) as u32,
        _ => common_prefix(&texts[0][a..a + length], &texts[1][b..b + length]) as u32,
    }
}

#[inline(always)]
fn same_lanes(texts: [&[u8]; 2], starts: [usize; 2]) -> Option<usize> {
    Some(Lanes::at(texts[0], starts[0])?.are(Lanes::at(texts[1], starts[1])?).bits().trailing_ones() as usize)
}

/// Whether `text` ends with `end`, which may be long.
pub fn ends_with(text: &[u8], end: &[u8]) -> bool {
    text.len().checked_sub(end.len()).is_some_and(|start| are_same(&text[start..], end))
}

/// Compares two byte slices.
pub fn are_same(a: &[u8], b: &[u8]) -> bool {
    a.len() == b.len() && common_prefix(a, b) == a.len()
}

/// Finds the first occurrence of a short needle. It is compared wherever its first and last bytes match.
#[inline(never)]
pub fn find(text: &[u8], needle: &[u8]) -> Option<usize> {
    let (Some(first), Some(last)) = (needle.first(), needle.last()) else { return Some(0) };
    let (first, last) = (Lanes::of(*first), Lanes::of(*last));
    // The number of offsets at which the needle fits.
    let count = text.len().checked_sub(needle.len())? + 1;

    let matches_at = |offset: usize| {
        let found = &text[offset..offset + needle.len()];
        let middle = needle.len() / 2;
        found[middle] == needle[middle] && found == needle
    };

    let last_block = count.saturating_sub(64);
    // A block has one bit per offset. This mask clears those beyond the end of a short text.
    let in_text = u64::MAX >> 64_usize.saturating_sub(count);
    let mut offset = 0;
    loop {
        let starts = Block::new(&text[offset..]);
        let ends = Block::new(&text[offset + needle.len() - 1..]);
        let mut candidates = starts.both_are(first, ends, last) & in_text;
        while candidates != 0 {
            let candidate = offset + candidates.trailing_zeros() as usize;
            if matches_at(candidate) {
                return Some(candidate);
            }
            candidates &= candidates - 1;
        }

        if offset == last_block {
            return None;
        }
        // The last block overlaps the previous one.
        offset = (offset + 64).min(last_block);
    }
}

/// The number of leading bytes that are ASCII.
#[inline(never)]
pub fn ascii_prefix(text: &[u8]) -> usize {
    let is_ascii = |bytes: &[u8; 16]| Lanes::new(bytes).are_at_most(Lanes::of(0x7f));
    let mut offset = 0;
    for block in text.as_chunks::<64>().0 {
        let part = |index: usize| is_ascii(&block.as_chunks().0[index]);
        if part(0).and(part(1)).and(part(2)).and(part(3)).bits() != ALL {
            break;
        }
        offset += 64;
    }
    offset + text[offset..].iter().take_while(|byte| byte.is_ascii()).count()
}

/// Searches for a short substring.
pub fn contains(text: &str, part: &str) -> bool {
    find(text.as_bytes(), part.as_bytes()).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn prefixes_are_those_of_single_bytes(same in "[aé]{0,150}", a in "[ab]{0,20}", b in "[ab]{0,20}", most in 0..200_usize) {
            let [a, b] = [a, b].map(|rest| (same.clone() + &rest).into_bytes());
            let expected = a.iter().zip(&b).take_while(|(a, b)| a == b).count();
            prop_assert_eq!(common_prefix(&a, &b), expected);
            let most = most.min(a.len()).min(b.len());
            prop_assert_eq!(common_prefix_at([&a, &b], [0, 0], most as u32) as usize, expected.min(most));
        }

        #[test]
        fn ascii_prefixes_end_at_the_first_other_byte(ascii in "[\x00-\x7f]{0,200}", rest in "(éa{0,80})?") {
            prop_assert_eq!(ascii_prefix((ascii.clone() + &rest).as_bytes()), ascii.len());
        }

        #[test]
        fn parts_are_where_the_standard_library_finds_them(text in "[abé]{0,200}", part in "[abé]{0,5}") {
            prop_assert_eq!(find(text.as_bytes(), part.as_bytes()), text.find(&part));
        }
    }
}
