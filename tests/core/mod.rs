//! Integration tests of the Rust core. `cargo test --lib core_tests::NAME` runs one module.

mod cases;
mod catalogue;
mod generated;
mod impact;
mod incomplete_input;
mod json;
mod knowledge;
mod laws;
mod layering;
mod paths;
mod plans;
mod plans_generated;
mod plans_mutated;
mod plans_pulumi;
mod provider_contracts;
mod pulumi;
mod rule_files;
mod secrets;
mod suggestions;
mod support;
mod templates;
mod three_way;
