//! Signals: Ctrl-C and SIGTERM interrupt the run. SIGUSR1 only stops the sending, for callers that choose its length.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

use throng_runtime::Waker;
use tokio::signal::unix::{Signal, SignalKind, signal};

/// The signals received so far.
#[derive(Clone, Default)]
pub(crate) struct Interrupt {
    is_interrupted: Arc<AtomicBool>,
    is_finishing: Arc<AtomicBool>,
}

/// One for the process, so that a signal between two parts of a run is not lost.
static RECEIVED: LazyLock<Interrupt> = LazyLock::new(Interrupt::default);

impl Interrupt {
    /// Starts a thread that waits for these signals until the process ends.
    pub(crate) fn watch(waker: Waker) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let guard = runtime.enter();
        let interrupt = signal(SignalKind::interrupt())?;
        let terminate = signal(SignalKind::terminate())?;
        let finish = signal(SignalKind::user_defined1())?;
        drop(guard);
        let asked = RECEIVED.clone();
        let interrupted = Arc::clone(&asked.is_interrupted);
        let finishing = Arc::clone(&asked.is_finishing);
        std::thread::Builder::new().name("signals".into()).spawn(move || {
            runtime.block_on(async {
                tokio::join!(
                    note(interrupt, &interrupted, &waker),
                    note(terminate, &interrupted, &waker),
                    note(finish, &finishing, &waker)
                )
            });
        })?;
        Ok(asked)
    }

    pub(crate) fn is_interrupted(&self) -> bool {
        self.is_interrupted.load(Ordering::Relaxed)
    }

    pub(crate) fn is_finishing(&self) -> bool {
        self.is_finishing.load(Ordering::Relaxed)
    }
}

async fn note(mut signal: Signal, flag: &AtomicBool, waker: &Waker) {
    while signal.recv().await.is_some() {
        flag.store(true, Ordering::Relaxed);
        waker.wake();
    }
}
