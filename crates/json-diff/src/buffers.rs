//! Input buffers that JavaScript fills and identifies by pointer, for each WebAssembly module.
//!
//! An exported struct would need a finalizer, which costs more than copying a small document.

use crate::json;
use std::cell::RefCell;

thread_local! {
    /// Buffers for the next call.
    static PENDING: RefCell<Vec<Vec<u8>>> = const { RefCell::new(Vec::new()) };
}

/// Resizes the buffer at `pointer`, or allocates one for 0, and returns its new address. If allocation fails,
/// returns 0 and frees all pending buffers.
pub fn resize(pointer: u32, length: u32) -> u32 {
    // Buffers are identified by their pointer, so allocate one byte for an empty one to make it unique.
    let mut text = optional(pointer).unwrap_or_else(|| Vec::with_capacity(usize::from(length == 0)));
    PENDING.with_borrow_mut(|pending| {
        if !json::resize(&mut text, length as usize) {
            pending.clear();
            return 0;
        }
        let pointer = text.as_ptr() as u32;
        pending.push(text);
        pointer
    })
}

/// Takes the buffer at a pointer; `None` for 0.
pub fn optional(pointer: u32) -> Option<Vec<u8>> {
    PENDING.with_borrow_mut(|pending| {
        let index = pending.iter().position(|text| text.as_ptr() as u32 == pointer)?;
        Some(pending.swap_remove(index))
    })
}

pub fn take(pointer: u32) -> Vec<u8> {
    optional(pointer).unwrap_or_default()
}
