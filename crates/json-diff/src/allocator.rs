//! The allocator of the WebAssembly modules. Its speed affects everything, so it is compiled in this crate.
//!
//! Each crate that builds a module declares it as its global allocator. A program can have only one, so a
//! library must not.

#![expect(
    unsafe_code,
    reason = "talc has no safe way to choose how much the memory grows, or to count its use"
)]

use core::alloc::{GlobalAlloc, Layout};
use core::arch::wasm32::{memory_grow, memory_size};
use core::ptr::NonNull;
use core::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use talc::base::Talc;
use talc::base::binning::Binning;
use talc::cell::TalcSyncCell;
use talc::source::Source;
use talc::wasm::WasmBinning;

const PAGE_SIZE: usize = 64 * 1024;

/// More than the bytes that talc keeps for itself in a new heap and around a block.
const OVERHEAD: usize = 1024;

/// The memory grows by at least one part in so many. Pages that are never written take no physical memory.
const GROWTH_DIVISOR: usize = 8;

/// Smaller and faster than the default allocator.
static TALC: TalcSyncCell<ProportionalGrowth, WasmBinning> =
    TalcSyncCell::new_wasm(ProportionalGrowth { heap_end: None });

/// The module has one thread, so its atomic operations compile to plain ones.
static ALLOCATED: AtomicUsize = AtomicUsize::new(0);

/// The total size of the blocks that are in use.
pub fn allocated_bytes() -> usize {
    ALLOCATED.load(Relaxed)
}

/// Allocates with talc, and keeps the total for [`allocated_bytes`].
pub struct CountingAllocator;

// SAFETY: Each method passes its arguments to talc, and returns talc's result.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let block = unsafe { TALC.alloc(layout) };
        if !block.is_null() {
            ALLOCATED.fetch_add(layout.size(), Relaxed);
        }
        block
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        ALLOCATED.fetch_sub(layout.size(), Relaxed);
        unsafe { TALC.dealloc(block, layout) };
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        let moved = unsafe { TALC.realloc(block, layout, new_size) };
        if !moved.is_null() {
            ALLOCATED.fetch_add(new_size.wrapping_sub(layout.size()), Relaxed);
        }
        moved
    }
}

/// V8 collects garbage whenever a large memory grows. Growing by single pages, as talc's own source does, takes quadratic time.
#[derive(Debug)]
struct ProportionalGrowth {
    heap_end: Option<NonNull<u8>>,
}

// SAFETY: `acquire` does not allocate.
unsafe impl Source for ProportionalGrowth {
    fn acquire<B: Binning>(talc: &mut Talc<Self, B>, layout: Layout) -> Result<(), ()> {
        let needed = layout.size().saturating_add(layout.align() + OVERHEAD).div_ceil(PAGE_SIZE);
        let wanted = needed.max(memory_size::<0>() / GROWTH_DIVISOR);
        let NewPages { start, size } = grow(wanted).or_else(|| grow(needed)).ok_or(())?;

        // SAFETY: The pages are new, so nothing else uses them. A heap is extended only by the pages that follow it.
        talc.source.heap_end = match talc.source.heap_end {
            Some(end) if end.as_ptr() == start => Some(unsafe { talc.extend(end, end_of(start, size)) }),
            _ => unsafe { talc.claim(start, size) },
        };
        Ok(())
    }
}

struct NewPages {
    start: *mut u8,
    /// In bytes.
    size: usize,
}

/// `None` if the memory has reached its limit.
fn grow(pages: usize) -> Option<NewPages> {
    let old_pages = memory_grow::<0>(pages);
    if old_pages == usize::MAX {
        return None;
    }

    Some(NewPages { start: (old_pages * PAGE_SIZE) as *mut u8, size: pages * PAGE_SIZE })
}

/// A memory of 4 GiB ends beyond the last address.
fn end_of(start: *mut u8, size: usize) -> *mut u8 {
    start.map_addr(|address| address.saturating_add(size))
}
