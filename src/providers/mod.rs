//! Provider knowledge. `facts` are generated from their schemas; `quirks` are curated notes on their behavior.
//! `routine` lists the types that are replaced whenever code is deployed, and `assets` recognizes the names of such code.
//! `stateful` knows which types hold data. `kubernetes` and `pulumi_engine` reproduce what those tools do with values.

pub mod assets;
pub mod facts;
pub mod kubernetes;
pub mod pulumi_engine;
pub mod quirks;
pub mod routine;
pub mod server_fields;
pub mod stateful;
pub mod stored_digest;
