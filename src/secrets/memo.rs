//! Remembers recent answers about short texts. A plan repeats its keys in every resource, and most values on both sides.

use std::cell::RefCell;

const SLOTS: usize = 2048;

/// Bounds the memory at 2 MB.
const MAX_LENGTH: usize = 1024;

/// A direct-mapped cache. It stores each text whole, so a hash collision is only a miss.
pub struct TextMemo<T>(RefCell<Vec<Option<(String, T)>>>);

impl<T: Copy> TextMemo<T> {
    pub const fn new() -> Self {
        TextMemo(RefCell::new(Vec::new()))
    }

    pub fn get(&self, text: &str) -> Option<T> {
        let slots = self.0.borrow();
        let (known, answer) = slots.get(slot(text)?)?.as_ref()?;
        (known == text).then_some(*answer)
    }

    pub fn insert(&self, text: &str, answer: T) {
        let Some(slot) = slot(text) else { return };
        let mut slots = self.0.borrow_mut();
        slots.resize_with(SLOTS, || None);
        slots[slot] = Some((text.to_owned(), answer));
    }
}

/// FNV-1a.
fn slot(text: &str) -> Option<usize> {
    if text.len() > MAX_LENGTH {
        return None;
    }
    let mut hash: u32 = 0x811c_9dc5;
    for byte in text.as_bytes() {
        hash = (hash ^ u32::from(*byte)).wrapping_mul(0x0100_0193);
    }
    Some((hash ^ hash >> 16) as usize % SLOTS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_never_gets_the_answer_of_another() {
        let memo = TextMemo::new();
        for number in 0..3 * SLOTS {
            assert_eq!(memo.get(&number.to_string()), None);
            memo.insert(&number.to_string(), number);
            assert_eq!(memo.get(&number.to_string()), Some(number));
        }
    }
}
