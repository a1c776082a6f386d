//! Low-priority background threads.

use std::io;

use rustix::process::{getpriority_process, setpriority_process};
use rustix::thread::gettid;

use crate::limits::BACKGROUND_NICE;

/// The lowest priority.
const NICE_MAX: i32 = 19;

/// Lowers the priority of the calling thread and of all threads that it starts later. On Linux, each thread has its own
/// nice value (setpriority(2)). If the system refuses, the work is done at normal priority.
pub fn yield_to_loops() {
    let thread = Some(gettid());
    let lowered = getpriority_process(thread)
        .and_then(|nice| setpriority_process(thread, (nice + BACKGROUND_NICE).min(NICE_MAX)));
    if let Err(error) = lowered {
        tracing::debug!(%error, "cannot lower the priority of a background thread");
    }
}

/// Runs `body` on a low-priority thread and waits for it. Threads that a library starts in `body` inherit the priority.
pub(crate) fn with_low_priority<T: Send>(body: impl FnOnce() -> T + Send) -> io::Result<T> {
    std::thread::scope(|scope| {
        let thread =
            std::thread::Builder::new().name("throng-open".to_owned()).spawn_scoped(scope, || {
                yield_to_loops();
                body()
            })?;
        thread.join().map_err(|_| io::Error::other("a panic, which printed itself"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn threads_started_at_low_priority_keep_it() {
        let nice = || getpriority_process(Some(gettid())).expect("a thread may ask about itself");
        let before = nice();
        let (own, inherited) = with_low_priority(|| {
            let inherited = std::thread::spawn(nice).join().expect("no panic");
            (nice(), inherited)
        })
        .expect("a thread can be started");
        let lower = (before + BACKGROUND_NICE).min(NICE_MAX);
        assert_eq!((own, inherited), (lower, lower));
        assert_eq!(nice(), before, "the caller's own priority is unchanged");
    }

    #[test]
    fn a_panic_becomes_an_error() {
        assert!(with_low_priority(|| panic!("on purpose")).is_err());
    }
}
