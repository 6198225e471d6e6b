//! Abbreviates a value that is compared but must not be kept.

use sha2::{Digest, Sha256};

/// The first 128 bits, as letters.
pub fn digest(hash: Sha256) -> String {
    let nibbles = hash.finalize().into_iter().take(16).flat_map(|byte| [byte >> 4, byte & 15]);
    nibbles.map(|nibble| char::from(b'a' + nibble)).collect()
}
