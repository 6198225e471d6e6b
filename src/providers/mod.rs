//! Built-in knowledge about providers and platforms, independent of any input.
//!
//! Takes a resource type, and often an attribute or a document. Returns what is known about it, from the
//! tables in `data/` or from the tool's own logic. The parts are lookups, not stages.
//!
//! | Part | Question |
//! |---|---|
//! | `facts` | What does the provider's schema say, such as which attributes force replacement? |
//! | `quirks` | What do the curated notes add, such as which values a service treats as equal? |
//! | `routine`, `assets` | Does this type only deploy code, and does this name hold the hash of an asset? |
//! | `kubernetes`, `server_fields` | Is this a manifest, and which of its fields does the server set? |
//! | `mirrored_lists` | Which other resources set the elements of this list? |
//! | `pulumi_engine` | What does Pulumi's engine do with these values and this `Diff` response? |
//! | `stateful` | Does this type hold data, and what guards it? |
//! | `stored_digest` | Does the provider store a digest in place of this value? |

pub mod assets;
pub mod facts;
pub mod kubernetes;
pub mod mirrored_lists;
pub mod pulumi_engine;
pub mod quirks;
pub mod routine;
pub mod server_fields;
pub mod stateful;
pub mod stored_digest;

/// The attributes that identify an object. An ID comes last, because it can be a name that two accounts or clusters share. Allow
/// files store their digests, so keep every name.
pub const IDENTIFIERS: [&str; 6] =
    ["arn", "self_link", "selfLink", "metadata.uid", "object.metadata.uid", "id"];
