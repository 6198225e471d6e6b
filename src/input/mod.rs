//! Prepares input for the diff engine. `dispatch` chooses and runs one of the readers in `tools`, `sides` splits a document that
//! holds two, and `align` gives two documents the same shape.

pub mod align;
pub mod dispatch;
mod labeled;
pub mod sides;
