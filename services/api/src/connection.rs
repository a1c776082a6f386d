//! A connection that a gateway has handed over, with or without TLS.

use std::io;
use std::net::{IpAddr, TcpStream};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};

use throng_runtime::tls::Tunnel;
use throng_runtime::tls::traffic::CONTENT_BYTES_MAX;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, ReadBuf};
use tokio::time::{Sleep, sleep};

use crate::limits::{WRITE_PROGRESS_BYTES, WRITE_TIME_MAX};

/// Ciphertext read at a time: about one TLS record.
const READ_BYTES: usize = 16 * 1024;

/// A connection on its way between a gateway and the HTTP service.
#[derive(Debug)]
pub struct Connection {
    /// The non-blocking socket.
    pub stream: TcpStream,
    /// The TLS session on it.
    pub tls: Option<Box<Tunnel>>,
    /// The bytes that were already read and decrypted.
    pub received: Vec<u8>,
    /// The client, or the HTTP proxy that names the client in each request.
    pub peer: IpAddr,
}

impl Connection {
    /// Registers the socket with the runtime of the current thread.
    pub(crate) fn open(self) -> io::Result<Wire> {
        Ok(Wire {
            stream: tokio::net::TcpStream::from_std(self.stream)?,
            tls: self.tls.map(|tunnel| Tls { tunnel, has_ended: false, is_closing: false }),
            received: self.received,
            taken: 0,
            is_flushed: Arc::new(AtomicBool::new(true)),
            blocked: None,
            progress: 0,
        })
    }
}

/// The decrypted byte stream of a connection.
pub(crate) struct Wire {
    stream: tokio::net::TcpStream,
    tls: Option<Tls>,
    /// Bytes to return before those of the socket. Empty once they are used up.
    received: Vec<u8>,
    /// Number of bytes of `received` that have been returned.
    taken: usize,
    /// Whether the last attempt to write was followed by a complete flush.
    pub(crate) is_flushed: Arc<AtomicBool>,
    /// Runs from the moment when the socket is full until the next complete flush.
    blocked: Option<Pin<Box<Sleep>>>,
    /// Bytes written since progress last stopped that timer.
    progress: usize,
}

struct Tls {
    tunnel: Box<Tunnel>,
    /// The peer sends nothing more.
    has_ended: bool,
    /// The peer has been notified that nothing follows.
    is_closing: bool,
}

impl Wire {
    /// Puts bytes in front of those that are read next.
    pub(crate) fn unread(&mut self, bytes: &[u8]) {
        self.received = [bytes, &self.received[self.taken..]].concat();
        self.taken = 0;
    }

    /// Waits until the client has left. If it sends more instead, that is kept for the next read.
    pub(crate) async fn end(&mut self) {
        let mut byte = [0];
        if let Ok(1) = self.read(&mut byte).await {
            self.unread(&byte);
            std::future::pending().await
        }
    }

    /// Takes the socket out of the runtime.
    pub(crate) fn into_connection(mut self, peer: IpAddr) -> io::Result<Connection> {
        let received = self.received.split_off(self.taken);
        Ok(Connection {
            stream: self.stream.into_std()?,
            tls: self.tls.map(|tls| tls.tunnel),
            received,
            peer,
        })
    }

    /// Turns a write that has to wait into an error if the client reads too slowly.
    fn in_time<T>(&mut self, cx: &mut Context<'_>, written: Poll<io::Result<T>>) -> Poll<io::Result<T>> {
        if written.is_ready() {
            return written;
        }
        let timer = self.blocked.get_or_insert_with(|| Box::pin(sleep(WRITE_TIME_MAX)));
        timer.as_mut().poll(cx).map(|()| Err(io::ErrorKind::TimedOut.into()))
    }
}

impl Tls {
    /// Reads once and appends the decrypted data, which may be none. Returns `false` at the end of the stream.
    fn poll_read(
        &mut self,
        stream: &mut tokio::net::TcpStream,
        cx: &mut Context<'_>,
        received: &mut Vec<u8>,
    ) -> Poll<io::Result<bool>> {
        if self.has_ended {
            return Poll::Ready(Ok(false));
        }
        ready!(stream.poll_read_ready(cx))?;
        let mut buffer = [0; READ_BYTES]; // on the stack, so that a connection that waits has none
        let mut read = ReadBuf::new(&mut buffer);
        ready!(Pin::new(&mut *stream).poll_read(cx, &mut read))?;
        if read.filled().is_empty() {
            return Poll::Ready(Ok(false));
        }
        let outcome = self.tunnel.receive(read.filled_mut(), |data| received.extend_from_slice(data));
        // Answers to the peer, such as alerts. If the socket is full, they are sent before the next data.
        let _ = self.poll_send(stream, cx);
        self.has_ended = outcome.as_ref().map_or(true, |outcome| outcome.closed);
        Poll::Ready(outcome.map(|outcome| !outcome.closed).map_err(io::Error::other))
    }

    /// Encrypts one record at a time, so that a client that reads slowly holds no more than that.
    fn poll_write(
        &mut self,
        stream: &mut tokio::net::TcpStream,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        ready!(self.poll_send(stream, cx))?;
        let bytes = &bytes[..bytes.len().min(CONTENT_BYTES_MAX)];
        self.tunnel.encrypt(bytes).map_err(io::Error::other)?;
        match self.poll_send(stream, cx) {
            Poll::Ready(Err(error)) => Poll::Ready(Err(error)),
            _ => Poll::Ready(Ok(bytes.len())), // the rest is sent by the next write or flush
        }
    }

    /// Sends all ciphertext that is waiting.
    fn poll_send(
        &mut self,
        stream: &mut tokio::net::TcpStream,
        cx: &mut Context<'_>,
    ) -> Poll<io::Result<()>> {
        while !self.tunnel.unsent().is_empty() {
            let written = ready!(Pin::new(&mut *stream).poll_write(cx, self.tunnel.unsent()))?;
            self.tunnel.advance(written);
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncRead for Wire {
    fn poll_read(self: Pin<&mut Self>, cx: &mut Context<'_>, out: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let Self { stream, tls, received, taken, .. } = self.get_mut();
        while received.is_empty() {
            let Some(tls) = tls else { return Pin::new(stream).poll_read(cx, out) };
            if !ready!(tls.poll_read(stream, cx, received))? && received.is_empty() {
                return Poll::Ready(Ok(()));
            }
        }
        let rest = &received[*taken..];
        let count = rest.len().min(out.remaining());
        out.put_slice(&rest[..count]);
        *taken += count;
        if *taken == received.len() {
            *received = Vec::new();
            *taken = 0;
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Wire {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let wire = self.get_mut();
        wire.is_flushed.store(false, Ordering::Relaxed);
        let written = match &mut wire.tls {
            Some(tls) => tls.poll_write(&mut wire.stream, cx, bytes),
            None => Pin::new(&mut wire.stream).poll_write(cx, bytes),
        };
        if let Poll::Ready(Ok(bytes)) = written {
            wire.progress += bytes;
            if wire.progress >= WRITE_PROGRESS_BYTES {
                wire.blocked = None;
                wire.progress = 0;
            }
        }
        wire.in_time(cx, written)
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let wire = self.get_mut();
        if let Some(tls) = &mut wire.tls {
            let sent = tls.poll_send(&mut wire.stream, cx);
            ready!(wire.in_time(cx, sent))?;
        }
        wire.is_flushed.store(true, Ordering::Relaxed);
        wire.blocked = None;
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if let Some(tls) = &mut self.tls
            && !std::mem::replace(&mut tls.is_closing, true)
        {
            let _ = tls.tunnel.close_notify(); // fails if the session has failed, and then there is nothing to say
        }
        ready!(self.as_mut().poll_flush(cx))?;
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
