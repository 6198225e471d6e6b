//! The WebAssembly module of `whyreplace/diff`. It only converts arguments and results.
//!
//! A module inherits the exports of its dependencies, so the large module has all of these too. `runtime` declares the
//! global allocator of both.

#![cfg(target_family = "wasm")]

mod rules;
mod runtime;
