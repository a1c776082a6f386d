//! Connections for the HTTP service, which shares the port.

use std::net::{IpAddr, TcpStream};

use throng_runtime::tls::Tunnel;

/// Serves connections whose first request is not for the WebSocket.
pub trait HttpService: Send + Sync {
    /// Takes over a connection. It runs on the loop's thread, so it must not block.
    fn serve(&self, connection: HttpConnection);
}

/// A connection that leaves the gateway, or returns to it.
#[derive(Debug)]
pub struct HttpConnection {
    /// The non-blocking socket.
    pub stream: TcpStream,
    /// The TLS session on the socket.
    pub tls: Option<Box<Tunnel>>,
    /// The bytes that have been read and decrypted: a complete head, and anything after it.
    pub received: Vec<u8>,
    /// The client, or the HTTP proxy that names the client in each request.
    pub peer: IpAddr,
}
