//! Operations on 16 bytes at a time, using WebAssembly SIMD or a wide integer on other targets.
//!
//! A comparison sets the high bit of each matching byte. [`Lanes::bits`] collects those bits, first byte
//! lowest.

/// Sixteen bytes.
#[derive(Clone, Copy)]
pub struct Lanes(
    #[cfg(target_family = "wasm")] std::arch::wasm32::v128,
    #[cfg(not(target_family = "wasm"))] u128,
);

impl Lanes {
    /// Loads 16 bytes at `offset`, if that many remain.
    #[inline(always)]
    pub fn at(text: &[u8], offset: usize) -> Option<Lanes> {
        Some(Lanes::new(text.get(offset..offset.wrapping_add(16))?.first_chunk()?))
    }

    /// Splats a byte; call it outside loops. `black_box` is needed because V8 rebuilds a constant vector at each use.
    #[inline(always)]
    pub fn of(byte: u8) -> Lanes {
        Lanes::splat(std::hint::black_box(byte))
    }
}

/// Sixty-four bytes.
#[derive(Clone, Copy)]
pub struct Block([Lanes; 4]);

impl Block {
    /// Loads the first 64 bytes, padding with zeros.
    #[inline(always)]
    pub fn new(text: &[u8]) -> Block {
        let last;
        let bytes = if let Some(bytes) = text.first_chunk::<64>() {
            bytes
        } else {
            last = padded(text);
            &last
        };
        let part = |index: usize| Lanes::new(&bytes.as_chunks().0[index]);
        Block([part(0), part(1), part(2), part(3)])
    }

    #[inline(always)]
    pub fn or(self, bits: Lanes) -> Block {
        let [a, b, c, d] = self.0;
        Block([a.or(bits), b.or(bits), c.or(bits), d.or(bits)])
    }

    /// A bitmask of the matching bytes.
    #[inline(always)]
    pub fn are(self, byte: Lanes) -> u64 {
        let part = |index: usize| u64::from(self.0[index].are(byte).bits()) << (16 * index);
        part(0) | part(1) | part(2) | part(3)
    }

    /// Equivalent to `self.are(byte) & other.are(other_byte)`, but faster when nothing matches.
    #[inline(always)]
    pub fn both_are(self, byte: Lanes, other: Block, other_byte: Lanes) -> u64 {
        let part = |index: usize| self.0[index].are(byte).and(other.0[index].are(other_byte));
        let any = part(0).or(part(1)).or(part(2)).or(part(3));
        if any.bits() == 0 { 0 } else { self.are(byte) & other.are(other_byte) }
    }

    /// A bitmask of the bytes for which `self + other == table[self & mask]`.
    #[inline(always)]
    pub fn sums_are(self, other: Block, table: Lanes, mask: Lanes) -> u64 {
        let part =
            |index: usize| self.0[index].plus(other.0[index]).are(table.select(self.0[index].and(mask)));
        let [a, b, c, d] = [part(0), part(1), part(2), part(3)];
        if a.or(b).or(c).or(d).bits() == 0 {
            return 0;
        }
        let bits = |lanes: Lanes| u64::from(lanes.bits());
        bits(a) | bits(b) << 16 | bits(c) << 32 | bits(d) << 48
    }
}

#[cold]
fn padded(rest: &[u8]) -> [u8; 64] {
    let mut bytes = [0; 64];
    bytes[..rest.len()].copy_from_slice(rest);
    bytes
}

#[cfg(target_family = "wasm")]
mod vector {
    use super::Lanes;
    use std::arch::wasm32::{
        u8x16_add, u8x16_bitmask, u8x16_eq, u8x16_le, u8x16_splat, u8x16_swizzle, v128_and, v128_or,
    };

    impl Lanes {
        #[inline(always)]
        pub fn new(bytes: &[u8; 16]) -> Lanes {
            Lanes(bytemuck::cast(*bytes))
        }

        pub(super) fn splat(byte: u8) -> Lanes {
            Lanes(u8x16_splat(byte))
        }

        pub fn are(self, other: Lanes) -> Lanes {
            Lanes(u8x16_eq(self.0, other.0))
        }

        pub fn are_at_most(self, other: Lanes) -> Lanes {
            Lanes(u8x16_le(self.0, other.0))
        }

        pub fn or(self, other: Lanes) -> Lanes {
            Lanes(v128_or(self.0, other.0))
        }

        pub fn and(self, other: Lanes) -> Lanes {
            Lanes(v128_and(self.0, other.0))
        }

        pub fn plus(self, other: Lanes) -> Lanes {
            Lanes(u8x16_add(self.0, other.0))
        }

        pub(super) fn select(self, indexes: Lanes) -> Lanes {
            Lanes(u8x16_swizzle(self.0, indexes.0))
        }

        pub fn bits(self) -> u32 {
            u8x16_bitmask(self.0).into()
        }
    }
}

#[cfg(not(target_family = "wasm"))]
mod portable {
    use super::Lanes;

    /// The high bit of each byte, which holds a comparison's result.
    const HIGH: u128 = u128::from_le_bytes([0x80; 16]);

    impl Lanes {
        pub fn new(bytes: &[u8; 16]) -> Lanes {
            Lanes(u128::from_le_bytes(*bytes))
        }

        pub(super) fn splat(byte: u8) -> Lanes {
            Lanes::new(&[byte; 16])
        }

        pub fn are(self, other: Lanes) -> Lanes {
            Lanes(self.0 ^ other.0).are_at_most(Lanes(0))
        }

        /// `other` must be ASCII.
        pub fn are_at_most(self, other: Lanes) -> Lanes {
            Lanes(((other.0 | HIGH) - (self.0 & !HIGH)) & !self.0 & HIGH)
        }

        pub fn or(self, other: Lanes) -> Lanes {
            Lanes(self.0 | other.0)
        }

        pub fn and(self, other: Lanes) -> Lanes {
            Lanes(self.0 & other.0)
        }

        /// Adds each pair of bytes, wrapping.
        pub fn plus(self, other: Lanes) -> Lanes {
            Lanes(((self.0 & !HIGH) + (other.0 & !HIGH)) ^ ((self.0 ^ other.0) & HIGH))
        }

        /// Looks up a byte for each index, which must be below 16.
        pub(super) fn select(self, indexes: Lanes) -> Lanes {
            let table = self.0.to_le_bytes();
            Lanes::new(&indexes.0.to_le_bytes().map(|index| table[usize::from(index)]))
        }

        pub fn bits(self) -> u32 {
            self.0.to_be_bytes().iter().fold(0, |bits, byte| bits << 1 | u32::from(byte >> 7))
        }
    }
}
