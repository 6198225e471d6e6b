//! The word lists of `data/sensitive/words.json`, which has the reason for each. `build.rs` makes each a slice.

include!(concat!(env!("OUT_DIR"), "/secret_words.rs"));
