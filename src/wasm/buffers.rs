//! Input buffers that JavaScript fills and identifies by pointer.
//!
//! An exported struct would need a finalizer, which costs more than copying a small document.

use json_diff::json;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

thread_local! {
    /// The texts for the next call.
    static PENDING: RefCell<Vec<Vec<u8>>> = const { RefCell::new(Vec::new()) };
}

/// Grows or cuts the text at a pointer, or makes one for the pointer 0, and says where it stands now. If there is no memory for it,
/// that is 0, and all texts for the call are given up.
#[wasm_bindgen(js_name = resizeBuffer)]
pub fn resize_buffer(pointer: u32, length: u32) -> u32 {
    // An empty text needs a pointer of its own, too.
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

/// Takes the text at a pointer; there is none at 0.
pub fn optional(pointer: u32) -> Option<Vec<u8>> {
    PENDING.with_borrow_mut(|pending| {
        let index = pending.iter().position(|text| text.as_ptr() as u32 == pointer)?;
        Some(pending.swap_remove(index))
    })
}

pub fn take(pointer: u32) -> Vec<u8> {
    optional(pointer).unwrap_or_default()
}
