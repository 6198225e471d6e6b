//! Provider knowledge. `facts` are generated from their schemas; `quirks` are curated notes on their behavior.
//! `routine` lists the types that are replaced whenever code is deployed, and `assets` recognizes the names of such code.

pub mod assets;
pub mod facts;
pub mod quirks;
pub mod routine;
pub mod server_fields;
