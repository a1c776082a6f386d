//! Memory and descriptor limits of this process, and its end.

use std::io::Write;

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Returns the resident memory of this process in bytes (`/proc/self/statm`, second field), or 0 if /proc is not
/// mounted.
pub fn resident_bytes() -> u64 {
    let Ok(statm) = std::fs::read_to_string("/proc/self/statm") else { return 0 };
    let pages: u64 = statm.split_ascii_whitespace().nth(1).and_then(|field| field.parse().ok()).unwrap_or(0);
    pages * rustix::param::page_size() as u64
}

/// Returns how many descriptors this process may open; `u64::MAX` means no limit.
pub fn nofile_limit() -> u64 {
    getrlimit(Resource::Nofile).current.unwrap_or(u64::MAX)
}

/// Returns how many of these descriptors are for the files of the state store: a sixteenth, and at most enough for 32 TiB.
pub fn state_files_max() -> u64 {
    (nofile_limit() / 16).clamp(64, 1 << 16)
}

/// Raises the soft descriptor limit to the hard limit and returns the result. If that fails, the limit is unchanged.
pub fn raise_nofile_limit() -> u64 {
    let limit = getrlimit(Resource::Nofile);
    let _ = setrlimit(Resource::Nofile, Rlimit { current: limit.maximum, maximum: limit.maximum });
    nofile_limit()
}

/// Ends the process without the destructors of C++. They destroy RocksDB's global locks, and a thread that is still
/// running would abort the process when it uses one. A node does not wait for threads with a low priority or a dead disk.
#[expect(unsafe_code, reason = "the standard library always runs those destructors")]
pub fn exit_at_once(code: u8) -> ! {
    let _ = std::io::stdout().flush(); // no one may be reading
    // SAFETY: `_exit` has no preconditions, and ends all threads together.
    unsafe { libc::_exit(code.into()) }
}

/// Returns the CPU time that the calling thread has used.
pub fn thread_cpu_time() -> std::time::Duration {
    rustix::time::clock_gettime(rustix::time::ClockId::ThreadCPUTime).try_into().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memory_and_limits_are_plausible() {
        let resident = resident_bytes();
        assert!((1 << 16..1 << 40).contains(&resident), "{resident}");
        assert!(raise_nofile_limit() >= nofile_limit());
    }
}
