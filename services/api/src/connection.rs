//! A connection that a gateway has handed over, with or without TLS.

use std::io;
use std::net::{IpAddr, TcpStream};
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use throng_runtime::tls::Tunnel;
use throng_runtime::tls::traffic::CONTENT_BYTES_MAX;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// Ciphertext read at a time: about one TLS record.
const READ_BYTES: usize = 16 * 1024;

/// A connection whose first request is for the HTTP service.
#[derive(Debug)]
pub struct Connection {
    stream: TcpStream,
    tls: Option<Box<Tunnel>>,
    received: Vec<u8>,
    peer: IpAddr,
}

impl Connection {
    /// Creates a connection from a non-blocking socket, the TLS session on it, and what was already read and decrypted.
    /// `peer` is the client, or the HTTP proxy that names the client in each request.
    pub fn new(stream: TcpStream, tls: Option<Box<Tunnel>>, received: Vec<u8>, peer: IpAddr) -> Self {
        Self { stream, tls, received, peer }
    }

    pub(crate) fn peer(&self) -> IpAddr {
        self.peer
    }

    pub(crate) fn has_tls(&self) -> bool {
        self.tls.is_some()
    }

    /// Registers the socket with the runtime of the current thread.
    pub(crate) fn open(self) -> io::Result<Wire> {
        let stream = tokio::net::TcpStream::from_std(self.stream)?;
        let tls = self.tls.map(|tunnel| Tls {
            tunnel,
            buffer: vec![0; READ_BYTES].into(),
            has_ended: false,
            is_closing: false,
        });
        Ok(Wire { stream, tls, received: self.received, taken: 0 })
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
}

struct Tls {
    tunnel: Box<Tunnel>,
    /// Ciphertext as it is read.
    buffer: Box<[u8]>,
    /// The peer sends nothing more.
    has_ended: bool,
    /// The peer has been notified that nothing follows.
    is_closing: bool,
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
        let mut read = ReadBuf::new(&mut self.buffer);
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
        let Self { stream, tls, received, taken } = self.get_mut();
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
            (*received, *taken) = (Vec::new(), 0);
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Wire {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let Self { stream, tls, .. } = self.get_mut();
        let Some(tls) = tls else { return Pin::new(stream).poll_write(cx, bytes) };
        // One record at a time, so that a client that reads slowly holds no more than that.
        ready!(tls.poll_send(stream, cx))?;
        let bytes = &bytes[..bytes.len().min(CONTENT_BYTES_MAX)];
        tls.tunnel.encrypt(bytes).map_err(io::Error::other)?;
        match tls.poll_send(stream, cx) {
            Poll::Ready(Err(error)) => Poll::Ready(Err(error)),
            _ => Poll::Ready(Ok(bytes.len())), // the rest is sent by the next write or flush
        }
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let Self { stream, tls, .. } = self.get_mut();
        if let Some(tls) = tls {
            ready!(tls.poll_send(stream, cx))?;
        }
        Pin::new(stream).poll_flush(cx)
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let Self { stream, tls, .. } = self.get_mut();
        if let Some(tls) = tls {
            ready!(tls.poll_send(stream, cx))?;
            if !std::mem::replace(&mut tls.is_closing, true) {
                let _ = tls.tunnel.close_notify(); // fails if the session has failed, and then there is nothing to say
            }
            ready!(tls.poll_send(stream, cx))?;
        }
        Pin::new(stream).poll_shutdown(cx)
    }
}
