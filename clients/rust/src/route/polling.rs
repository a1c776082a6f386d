//! Drives the poll transport, so that the driver sees a stream of frames as on QUIC.

use std::io;

use throng_client_core::limits::{CALLS_MAX, MESSAGE_MAX, POLL_RESPONSE_MAX};
use throng_client_core::polls::{Output, Polls};
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream};
use tokio::task::{AbortHandle, JoinSet};
use tokio::time::timeout;

use super::http::{FRAMES, Http, Response};
use crate::limits::{LINGER, POLL_TIMEOUT};
use crate::transport::Transport;

/// Starts a task that ends with the transport.
pub(super) fn start(http: Http) -> Transport {
    let (outer, stream) = tokio::io::duplex(MESSAGE_MAX);
    let mut polling = Polling {
        polls: Polls::default(),
        template: http.sibling(),
        idle: vec![http],
        requests: JoinSet::new(),
        in_flight: Vec::new(),
    };
    tokio::spawn(async move {
        let reason = polling.run(stream).await.unwrap_or_else(|error| error.to_string());
        tracing::debug!(reason, "polls have ended");
        // The last request may carry CLOSE.
        let _ = timeout(LINGER, async { while polling.requests.join_next().await.is_some() {} }).await;
    });
    Transport::new(outer)
}

struct Polling {
    polls: Polls,
    template: Http,
    /// Connections without a request. With those in use, there are at most [`CALLS_MAX`] and two for polls.
    idle: Vec<Http>,
    requests: JoinSet<(u64, Http, io::Result<Response>)>,
    in_flight: Vec<(u64, AbortHandle)>,
}

impl Polling {
    /// Returns why the transport has ended.
    async fn run(&mut self, mut stream: DuplexStream) -> io::Result<String> {
        let mut buffer = vec![0; MESSAGE_MAX];
        loop {
            while let Some(output) = self.polls.poll_output() {
                match output {
                    Output::Post { id, path, token, body } => {
                        let mut http = self.idle.pop().unwrap_or_else(|| self.template.sibling());
                        let handle = self.requests.spawn(async move {
                            let asked = http.ask(path, &token, Some((FRAMES, body)), POLL_RESPONSE_MAX);
                            let response = timeout(POLL_TIMEOUT, asked).await;
                            (id, http, response.unwrap_or_else(|late| Err(late.into())))
                        });
                        self.in_flight.push((id, handle));
                        debug_assert!(
                            self.in_flight.len() <= CALLS_MAX + 3,
                            "with the poll, RENEW and CLOSE"
                        );
                    }
                    Output::Abort { id } => self.forget(id).iter().for_each(AbortHandle::abort),
                    Output::Frames(frames) => stream.write_all(&frames).await?,
                    Output::End { reason } => return Ok(reason),
                }
            }
            tokio::select! {
                read = stream.read(&mut buffer), if self.polls.has_room() => match read? {
                    0 => return Ok("dropped by the client".into()),
                    bytes => self.polls.handle_bytes(&buffer[..bytes]),
                },
                Some(done) = self.requests.join_next() => {
                    // An aborted request may have been complete already.
                    if let Ok((id, http, response)) = done && self.forget(id).is_some() {
                        let Response { status, retry_after, body } = response?;
                        self.idle.push(http);
                        self.polls.handle_response(id, status, retry_after, body);
                    }
                }
                else => return Ok("no request is in flight".into()),
            }
        }
    }

    fn forget(&mut self, id: u64) -> Option<AbortHandle> {
        let at = self.in_flight.iter().position(|(own, _)| *own == id)?;
        Some(self.in_flight.swap_remove(at).1)
    }
}
