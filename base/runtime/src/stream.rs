//! A non-blocking TCP stream.

use std::io::{self, IoSlice, Read as _, Write as _};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::os::fd::{AsFd, BorrowedFd};

use bytes::BufMut;
use rustix::io::Errno;
use rustix::net::{RecvFlags, recv};

/// The result of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Read {
    /// The number of bytes read, at least one.
    Bytes(usize),
    /// No data is available yet.
    Blocked,
    /// The peer has ended the stream.
    Closed,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// The number of bytes written (0 only if none were given).
    Bytes(usize),
    /// The socket is full.
    Blocked,
}

/// A non-blocking socket, connected or connecting. Dropping it closes the connection.
#[derive(Debug)]
pub struct Stream {
    socket: TcpStream,
}

impl Stream {
    /// Wraps a socket that is already non-blocking.
    pub fn new(socket: TcpStream) -> Self {
        Self { socket }
    }

    /// Reads into `buffer`, which must not be empty.
    ///
    /// # Errors
    /// The connection has failed.
    pub fn read(&mut self, buffer: &mut [u8]) -> io::Result<Read> {
        assert!(!buffer.is_empty(), "an empty read would look like the end of the stream");
        loop {
            match self.socket.read(buffer) {
                Ok(0) => return Ok(Read::Closed),
                Ok(bytes) => return Ok(Read::Bytes(bytes)),
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(Read::Blocked),
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
    }

    /// Appends at most `most` bytes to `buffer`, without zeroing the space first. The caller reserves that space.
    #[expect(unsafe_code, reason = "the crate bytes has no safe way to fill spare capacity")]
    pub(crate) fn append_to(&mut self, buffer: &mut impl BufMut, most: usize) -> io::Result<Read> {
        // SAFETY: only `recv` gets the slice. It does not read it, and writes only initialised bytes.
        let spare = unsafe { buffer.chunk_mut().as_uninit_slice_mut() };
        let room = spare.len().min(most);
        assert!(room > 0, "an empty read would look like the end of the stream");
        let bytes = loop {
            match recv(&self.socket, &mut spare[..room], RecvFlags::empty()) {
                Ok(((filled, _), _)) => break filled.len(),
                Err(Errno::AGAIN) => return Ok(Read::Blocked),
                Err(Errno::INTR) => {}
                Err(errno) => return Err(errno.into()),
            }
        };
        // SAFETY: `recv` has initialised this many bytes at the start of the chunk.
        unsafe { buffer.advance_mut(bytes) };
        Ok(if bytes == 0 { Read::Closed } else { Read::Bytes(bytes) })
    }

    /// Writes as much of `bytes` as the kernel accepts.
    ///
    /// # Errors
    /// The connection has failed.
    pub fn write(&mut self, bytes: &[u8]) -> io::Result<Write> {
        self.writev(&[IoSlice::new(bytes)])
    }

    /// Writes as much of the slices as the kernel accepts, in one system call.
    ///
    /// # Errors
    /// The connection has failed.
    pub fn writev(&mut self, slices: &[IoSlice<'_>]) -> io::Result<Write> {
        loop {
            let written = match slices {
                [one] => self.socket.write(one), // 10 % cheaper
                _ => self.socket.write_vectored(slices),
            };
            match written {
                Ok(bytes) => return Ok(Write::Bytes(bytes)),
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return Ok(Write::Blocked),
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
    }

    /// Shuts down the outgoing direction after everything written; reading continues. It is not an error if the
    /// connection is already gone.
    pub fn shutdown_write(&self) {
        let _ = self.socket.shutdown(Shutdown::Write);
    }

    /// Returns the socket, which stays non-blocking.
    pub fn into_socket(self) -> TcpStream {
        self.socket
    }

    /// Returns the result of a non-blocking connect. Call it once the socket is writable.
    ///
    /// # Errors
    /// The reason why the connect failed.
    pub fn connected(&self) -> io::Result<()> {
        self.socket.take_error()?.map_or(Ok(()), Err)
    }

    /// Returns the local address.
    ///
    /// # Errors
    /// The socket is broken.
    pub fn local_addr(&self) -> io::Result<SocketAddr> {
        self.socket.local_addr()
    }

    /// Returns the peer's address.
    ///
    /// # Errors
    /// The socket is not connected.
    pub fn peer_addr(&self) -> io::Result<SocketAddr> {
        self.socket.peer_addr()
    }
}

impl AsFd for Stream {
    fn as_fd(&self) -> BorrowedFd<'_> {
        self.socket.as_fd()
    }
}
