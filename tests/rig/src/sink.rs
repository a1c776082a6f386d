//! A receiver of webhooks that only counts them, so that it takes little CPU time from a measurement.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

/// It answers every request with 204, until the process ends.
pub struct Sink {
    address: SocketAddr,
    requests: Arc<AtomicU64>,
}

impl Sink {
    /// Listens on a free port of loopback.
    pub fn start() -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let sink = Self { address: listener.local_addr()?, requests: Arc::default() };
        let requests = Arc::clone(&sink.requests);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let requests = Arc::clone(&requests);
                thread::spawn(move || serve(&stream, &requests));
            }
        });
        Ok(sink)
    }

    /// The section of a node's settings that sends its push notifications here.
    pub fn push_settings(&self) -> String {
        format!("[push]\nwebhook = {:?}\nwebhook_secret = \"no one checks this signature\"\n", self.url())
    }

    /// The URL at which it takes requests.
    pub fn url(&self) -> String {
        format!("http://{}/", self.address)
    }

    /// The number of requests so far.
    pub fn requests(&self) -> u64 {
        self.requests.load(Ordering::Relaxed)
    }
}

fn serve(mut stream: &TcpStream, requests: &AtomicU64) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let mut length = 0;
    while let Some(line) = reader.by_ref().lines().next().transpose()? {
        if let Some(value) = line.to_ascii_lowercase().strip_prefix("content-length:") {
            length = value.trim().parse().map_err(io::Error::other)?;
        } else if line.is_empty() {
            io::copy(&mut reader.by_ref().take(std::mem::take(&mut length)), &mut io::sink())?;
            requests.fetch_add(1, Ordering::Relaxed);
            stream.write_all(b"HTTP/1.1 204 No Content\r\n\r\n")?;
        }
    }
    Ok(())
}
