//! Two JSON texts → the sites at which they differ as they are written: parser, property paths, Pulumi's special values, and the
//! walk over both documents. Nothing here knows a rule.
//!
//! These stages touch every byte, so they are a crate of their own, in which small functions become parts of others; everything
//! above them, which looks at a few sites only, is compiled for size alone. One crate for both would be larger or slower.

#![expect(clippy::inline_always, reason = "the crate is compiled for size, and its inner loops are measured")]

pub mod asset_hash;
pub mod diagnostic;
pub mod diff;
pub mod json;
pub mod kinds;
pub mod path;
pub mod path_set;
pub mod pulumi_value;

/// Smaller and faster than the default allocator. It is here because it is compiled where it is named, and all depends on its
/// speed.
#[cfg(target_family = "wasm")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();
