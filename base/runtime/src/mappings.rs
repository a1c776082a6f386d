//! Keeps the process alive when a mapped file cannot be read, because it was truncated or the disk fails.
//!
//! The kernel reports that with SIGBUS. The handler replaces the rest of the mapping with zeros and counts the fault, so
//! that the owner of the file can discard what it has read. It does so only for shared mappings that are read-only, which
//! only the search index has.

#![allow(unsafe_code)]

use std::ffi::{c_int, c_void};
use std::io;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};

use rustix::fs::{Mode, OFlags, open};

static FAULTS: AtomicU64 = AtomicU64::new(0);

/// The beginning of a line in `/proc/self/maps`: two addresses and the permissions.
const HEAD_BYTES: usize = 16 + 1 + 16 + 1 + 4;

/// Installs the handler.
///
/// # Errors
/// The kernel refuses it.
pub fn survive_faults() -> io::Result<()> {
    rustix::param::page_size(); // the first call may read a file
    // SAFETY: zeros are a valid `sigaction` with an empty mask. The handler has the signature that SA_SIGINFO requires.
    let result = unsafe {
        let mut action: libc::sigaction = std::mem::zeroed();
        action.sa_sigaction = handle as *const () as usize;
        action.sa_flags = libc::SA_SIGINFO;
        libc::sigaction(libc::SIGBUS, &raw const action, std::ptr::null_mut())
    };
    if result == 0 { Ok(()) } else { Err(io::Error::last_os_error()) }
}

/// Returns how often a mapping was replaced. The number rises before any thread can read the zeros.
pub fn faults() -> u64 {
    FAULTS.load(Ordering::SeqCst)
}

/// It must neither allocate nor take a lock.
extern "C" fn handle(signal: c_int, info: *mut libc::siginfo_t, _: *mut c_void) {
    // SAFETY: the kernel passes a valid `siginfo_t`.
    let (code, address) = unsafe { ((*info).si_code, (*info).si_addr() as usize) };
    if code != libc::BUS_ADRERR || !replace(address) {
        // SAFETY: both are async-signal-safe. The signal ends the process when this returns.
        unsafe {
            libc::signal(signal, libc::SIG_DFL);
            libc::raise(signal);
        }
    }
}

/// Returns whether the address can be read now.
fn replace(address: usize) -> bool {
    let Some(mapping) = shared_mapping(address) else { return false };
    let page = address - address % rustix::param::page_size();
    FAULTS.fetch_add(1, Ordering::SeqCst);
    // It is shared again, so that another thread with a fault in it gets here too.
    let flags = libc::MAP_SHARED | libc::MAP_ANONYMOUS | libc::MAP_FIXED | libc::MAP_NORESERVE;
    // SAFETY: the range is part of a mapping that the interrupted thread is reading, so it is not unmapped meanwhile. Its
    // content changes as it would if another process wrote to the file.
    unsafe {
        libc::mmap(page as *mut c_void, mapping.end - page, libc::PROT_READ, flags, -1, 0) != libc::MAP_FAILED
    }
}

/// Returns the mapping that contains an address, if it is shared and read-only.
fn shared_mapping(address: usize) -> Option<Range<usize>> {
    let maps = open(c"/proc/self/maps", OFlags::RDONLY | OFlags::CLOEXEC, Mode::empty()).ok()?;
    let mut chunk = [0_u8; 1024];
    let mut head = [0; HEAD_BYTES];
    let mut column = 0;
    loop {
        let count = rustix::io::read(&maps, &mut chunk).ok().filter(|count| *count > 0)?;
        for &byte in &chunk[..count] {
            if let Some(place) = head.get_mut(column) {
                *place = byte;
            }
            column = if byte == b'\n' { 0 } else { column + 1 };
            if column == 0
                && let Some(range) = shared_range(&head).filter(|range| range.contains(&address))
            {
                return Some(range);
            }
        }
    }
}

fn shared_range(head: &[u8]) -> Option<Range<usize>> {
    let mut words = str::from_utf8(head).ok()?.split(['-', ' ']);
    let mut number = || usize::from_str_radix(words.next()?, 16).ok();
    let range = number()?..number()?;
    head.windows(5).any(|word| word == b" r--s").then_some(range)
}
