//! Dials, reads and writes one transport of the driver, one step at a time.

use std::io;
use std::sync::Arc;

use throng_client_core::Endpoint;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::task::JoinHandle;

use crate::limits::LINGER;
use crate::transport::{Dialer, Transport};

/// Size of the read buffer.
const READ_BYTES: usize = 16 * 1024;

/// An event on a transport.
pub(crate) enum Io {
    Connected,
    /// This many bytes are at the front of [`Wire::buffer`].
    Read(usize),
    Wrote(usize),
    /// The transport failed or could not be opened.
    Gone(String),
}

/// A transport. It holds no memory while it is not connected.
#[derive(Default)]
pub(crate) struct Wire {
    dialing: Option<JoinHandle<io::Result<Transport>>>,
    reader: Option<Box<dyn AsyncRead + Send + Unpin>>,
    writer: Option<Box<dyn AsyncWrite + Send + Unpin>>,
    /// Bytes were written but not flushed. TLS may still hold part of a record.
    unflushed: bool,
    pub(crate) buffer: Vec<u8>,
}

impl Wire {
    pub(crate) fn dial(&mut self, dialer: &Dialer, endpoint: Arc<Endpoint>) {
        let dialer = dialer.clone();
        self.dialing = Some(tokio::spawn(async move { dialer.dial(&endpoint).await }));
    }

    /// Waits for the next event and writes `outgoing`. Cancel safe.
    pub(crate) async fn next(&mut self, outgoing: &[u8]) -> Io {
        let Self { dialing, reader, writer, unflushed, buffer } = self;
        let dial = async {
            match dialing {
                Some(dialing) => dialing.await.unwrap_or_else(|error| Err(io::Error::other(error))),
                None => core::future::pending().await,
            }
        };
        let read = async {
            match reader {
                Some(reader) => reader.read(buffer).await,
                None => core::future::pending().await,
            }
        };
        let write = async {
            match writer {
                Some(writer) if !outgoing.is_empty() => writer.write(outgoing).await.map(Some),
                Some(writer) if *unflushed => writer.flush().await.map(|()| None),
                _ => core::future::pending().await,
            }
        };
        let outcome = tokio::select! {
            dialed = dial => return self.dialed(dialed),
            read = read => match read {
                Ok(0) => Err("the server closed the connection".to_owned()),
                read => read.map(Io::Read).map_err(|error| error.to_string()),
            },
            wrote = write => match wrote {
                Ok(Some(0)) => Err("the connection takes no more bytes".to_owned()),
                Ok(wrote) => {
                    *unflushed = wrote.is_some();
                    Ok(Io::Wrote(wrote.unwrap_or(0)))
                }
                Err(error) => Err(error.to_string()),
            },
        };
        outcome.unwrap_or_else(|why| {
            *self = Self::default();
            Io::Gone(why)
        })
    }

    fn dialed(&mut self, outcome: io::Result<Transport>) -> Io {
        self.dialing = None;
        match outcome {
            Ok(transport) => {
                self.adopt(transport);
                Io::Connected
            }
            Err(error) => Io::Gone(error.to_string()),
        }
    }

    /// Takes an open transport.
    pub(crate) fn adopt(&mut self, transport: Transport) {
        let (reader, writer) = transport.into_halves();
        self.reader = Some(Box::new(reader));
        self.writer = Some(Box::new(writer));
        self.buffer = vec![0; READ_BYTES];
    }

    /// Writes the last bytes and closes the transport, in the background.
    pub(crate) fn close(&mut self, last_bytes: Vec<u8>) -> Option<JoinHandle<()>> {
        let Self { dialing, reader, writer, .. } = core::mem::take(self);
        if let Some(dialing) = dialing {
            dialing.abort();
        }
        let mut writer = writer?;
        Some(tokio::spawn(async move {
            let goodbye = async {
                writer.write_all(&last_bytes).await?;
                writer.shutdown().await
            };
            let _ = tokio::time::timeout(LINGER, goodbye).await;
            drop(reader);
        }))
    }
}
