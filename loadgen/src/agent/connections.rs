//! The open connections of an agent. Those that do not prove the secret cannot keep a coordinator out.

use std::net::{Shutdown, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Instant;

use super::limits::{CONNECTIONS_MAX, PROOF_MAX};

/// A connection. It is shared with the thread that serves it.
pub(super) struct Connection {
    pub(super) stream: TcpStream,
    since: Instant,
    has_proved: AtomicBool,
}

impl Connection {
    /// Notes that the other side knows the secret.
    pub(super) fn trust(&self) {
        self.has_proved.store(true, Ordering::Relaxed);
    }

    fn is_trusted(&self) -> bool {
        self.has_proved.load(Ordering::Relaxed)
    }

    /// Ends the reads of its thread. The thread can still send a last message.
    fn dismiss(&self) {
        // This only fails if the connection is already closed.
        let _ = self.stream.shutdown(if self.is_trusted() { Shutdown::Read } else { Shutdown::Both });
    }
}

/// All connections, the oldest first. Dropping this dismisses them.
#[derive(Default)]
pub(super) struct Connections(Vec<Arc<Connection>>);

impl Connections {
    /// Adds a connection, if necessary in place of the oldest one without a proof. Returns `None` if there is no room.
    pub(super) fn admit(&mut self, stream: TcpStream) -> Option<Arc<Connection>> {
        if self.0.len() >= CONNECTIONS_MAX {
            let oldest = self.0.iter().position(|connection| !connection.is_trusted())?;
            self.0.remove(oldest).dismiss();
        }
        let connection =
            Arc::new(Connection { stream, since: Instant::now(), has_proved: AtomicBool::new(false) });
        self.0.push(Arc::clone(&connection));
        Some(connection)
    }

    /// Closes the connections whose thread has ended or whose proof is overdue.
    pub(super) fn sweep(&mut self) {
        self.0.retain(|connection| Arc::strong_count(connection) > 1);
        let overdue = self
            .0
            .iter()
            .filter(|connection| !connection.is_trusted() && connection.since.elapsed() >= PROOF_MAX);
        overdue.for_each(|connection| connection.dismiss());
    }
}

impl Drop for Connections {
    fn drop(&mut self) {
        self.0.iter().for_each(|connection| connection.dismiss());
    }
}
