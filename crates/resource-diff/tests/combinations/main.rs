//! Laws for rules in combination. None needs an expected result: each compares `diff` with itself.
//!
//! The pairs come from the keyword catalogue, so a new normalizer is covered by its own examples. Where a law
//! does not hold, the test lists the exception beside its reason.

mod blocks;
mod context;
mod examples;
mod order;
mod pair;
mod places;
mod resources;
mod substitution;
mod unknowns;
