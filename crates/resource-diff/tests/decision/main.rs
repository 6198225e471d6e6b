//! The specification of `diff`, as tables of rules, documents and results. `table.rs` explains the notation.
//!
//! Take each expectation from `docs/rules.md` or `docs/api.md`, and not from the code's output.

#[macro_use]
mod table;

mod costs;
mod dead_rules;
mod embedded;
mod errors;
mod flags;
mod guesses;
mod keyed_elements;
mod keyed_lists;
mod laws;
mod live;
mod members;
mod misspelled_costs;
mod mistaken_rules;
mod normalizers;
mod paths;
mod refusals;
mod result;
mod samples;
mod scopes;
mod secrets;
mod sets;
mod shortcuts;
mod single_values;
mod stored_pairs;
mod type_mismatches;
mod unknowns;
mod values;
