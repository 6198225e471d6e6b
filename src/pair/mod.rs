//! Predicts what a tool would do with two documents, and chooses the fix. It never imports `plan`.
//!
//! Takes two aligned documents, the options and the [`ExtraInputs`], such as rules. Returns a
//! [`ComparedPair`], and on request its [`Conclusion`](crate::schema::Conclusion) and the fix.
//!
//! | Stage | Question |
//! |---|---|
//! | `review` | How do the documents compare, under their rules and optional inputs? |
//! | `conclusion` | What would the real tool do? |
//! | `fix` | Which edits to the new document avoid a replacement or a spurious update? |

mod conclusion;
mod fix;
mod review;

pub use conclusion::{
    ComparedPair, PairDifferences, StreamPairing, add_effects, differences_of, logged_verdict, predict,
    reported_verdict, stream_pairing, stream_reasons, with_objects,
};
pub use fix::{corrected_new, data_at_stake, fix, reading, unsafe_removals};
pub use review::{ExtraInputs, GeneratorRules, PairKeys, coverage};
