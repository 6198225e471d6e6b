//! Converts values and declarations to the forms that reports show.

pub mod declarations;
pub mod full_forms;
pub mod inline_calls;
pub mod short_forms;
