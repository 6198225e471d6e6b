//! Hashes inline assets and archives, which the Pulumi engine compares by hash only (upstream:
//! `asset/asset.go`, `archive/archive.go`).

use sha2::{Digest, Sha256};

/// Returns the SHA-256 digest in hexadecimal.
pub fn sha256(content: &[u8]) -> String {
    const DIGITS: &[u8; 16] = b"0123456789abcdef";
    let digits = |byte: u8| [byte >> 4, byte & 15].map(|digit| char::from(DIGITS[usize::from(digit)]));
    Sha256::digest(content).iter().flat_map(|byte| digits(*byte)).collect()
}

/// The tar block size, in bytes.
const BLOCK: usize = 512;

/// The size of a header's name field, in bytes.
const LONGEST_NAME: usize = 100;

/// Builds a ustar archive without owners or timestamps, as the engine does for hashing.
#[derive(Debug, Default)]
pub struct Archive {
    packed: Vec<u8>,
    names: Vec<String>,
}

impl Archive {
    /// Adds a file, skipping duplicate names. Returns `None` if the name exceeds 100 bytes or is not ASCII:
    /// such files need header formats that are not implemented here.
    pub fn add(&mut self, name: String, content: &[u8]) -> Option<()> {
        if self.names.contains(&name) {
            return Some(());
        }
        self.packed.extend_from_slice(&header(&name, content.len())?);
        self.packed.extend_from_slice(content);
        self.packed.resize(self.packed.len().next_multiple_of(BLOCK), 0);
        self.names.push(name);
        Some(())
    }

    /// Hashes the archive.
    pub fn sha256(mut self) -> String {
        self.packed.resize(self.packed.len() + 2 * BLOCK, 0);
        sha256(&self.packed)
    }
}

/// The tar (ustar) header of a file with `length` bytes. `None` if the name is too long or not ASCII.
fn header(name: &str, length: usize) -> Option<[u8; BLOCK]> {
    if name.len() > LONGEST_NAME || !name.is_ascii() {
        return None;
    }

    let size = octal(length, 11);
    let fields: [(usize, &[u8]); 11] = [
        (0, name.as_bytes()),
        (100, b"0000600"), // mode
        (108, b"0000000"), // user ID
        (116, b"0000000"), // group ID
        (124, &size),
        (136, b"00000000000"), // modification time
        // The checksum field is summed as spaces.
        (148, b"        "),
        (156, b"0"),           // type: regular file
        (257, b"ustar\x0000"), // magic and version
        (329, b"0000000"),     // major device number
        (337, b"0000000"),     // minor device number
    ];

    let mut header = [0; BLOCK];
    for (at, field) in fields {
        header[at..at + field.len()].copy_from_slice(field);
    }

    let checksum: usize = header.iter().map(|byte: &u8| usize::from(*byte)).sum();
    header[148..154].copy_from_slice(&octal(checksum, 6));
    header[154] = 0;
    Some(header)
}

/// Formats as zero-padded octal.
fn octal(number: usize, digits: usize) -> Vec<u8> {
    (0..digits).rev().map(|digit| b'0' + (number >> (3 * digit) & 7) as u8).collect()
}
