//! Signals: Ctrl-C ends the run, SIGTERM only stops the sending.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use throng_runtime::Waker;
use tokio::signal::unix::{Signal, SignalKind, signal};

/// The signals received so far.
#[derive(Clone, Default)]
pub(crate) struct Interrupt {
    is_pressed: Arc<AtomicBool>,
    is_finishing: Arc<AtomicBool>,
}

impl Interrupt {
    /// Starts a thread that waits for both signals until the process ends.
    pub(crate) fn watch(waker: Waker) -> io::Result<Self> {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let guard = runtime.enter();
        let interrupt = signal(SignalKind::interrupt())?;
        let terminate = signal(SignalKind::terminate())?;
        drop(guard);
        let asked = Self::default();
        let pressed = Arc::clone(&asked.is_pressed);
        let finishing = Arc::clone(&asked.is_finishing);
        std::thread::Builder::new().name("signals".into()).spawn(move || {
            runtime.block_on(async {
                tokio::join!(note(interrupt, &pressed, &waker), note(terminate, &finishing, &waker))
            });
        })?;
        Ok(asked)
    }

    pub(crate) fn is_pressed(&self) -> bool {
        self.is_pressed.load(Ordering::Relaxed)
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
