//! The WebAssembly module of `whyreplace/diff`. It only converts arguments and results.
//!
//! It is a crate of its own, because a module inherits the exports of its dependencies, and the large module
//! depends on the engine too. `runtime` declares this module's global allocator.

#![cfg(target_family = "wasm")]

mod rules;
mod runtime;
