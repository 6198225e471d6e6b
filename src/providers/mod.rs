//! Provider knowledge. `facts` are generated from their schemas; `quirks` are curated notes on their behavior.

pub mod facts;
pub mod quirks;
