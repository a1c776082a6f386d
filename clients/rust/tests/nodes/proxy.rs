//! A network between a client and a node, which can drop UDP and interfere with WebSocket.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

use throng_rig::server::Server;
use tokio::io::{AsyncReadExt, AsyncWriteExt, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream, UdpSocket};
use tokio::sync::watch;

/// What happens to a request for an upgrade.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Upgrades {
    Pass,
    Hang,
    /// It gets a response with this status and these fields.
    Answer(&'static str),
}

pub(crate) struct Proxy {
    /// For QUIC, WebSocket and polls.
    pub(crate) urls: [String; 3],
    pub(crate) passes_udp: Arc<AtomicBool>,
    pub(crate) upgrades: watch::Sender<Upgrades>,
    pub(crate) upgrades_seen: Arc<AtomicUsize>,
    /// Sending here breaks all TCP connections.
    pub(crate) cut: watch::Sender<()>,
}

impl Proxy {
    /// Starts a proxy that drops UDP.
    pub(crate) async fn start(node: &Server, upgrades: Upgrades) -> Self {
        let tcp = TcpListener::bind("127.0.0.1:0").await.expect("bound");
        let udp = UdpSocket::bind("127.0.0.1:0").await.expect("bound");
        let tcp_at = tcp.local_addr().expect("bound");
        let udp_at = udp.local_addr().expect("bound");
        let proxy = Self {
            urls: [format!("quic://{udp_at}"), format!("ws://{tcp_at}"), format!("http://{tcp_at}")],
            passes_udp: Arc::default(),
            upgrades: watch::Sender::new(upgrades),
            upgrades_seen: Arc::default(),
            cut: watch::Sender::new(()),
        };
        tokio::spawn(relay(udp, node.quic(), Arc::clone(&proxy.passes_udp)));
        let node = node.websocket();
        let upgrades = proxy.upgrades.subscribe();
        let cut = proxy.cut.clone();
        let seen = Arc::clone(&proxy.upgrades_seen);
        tokio::spawn(async move {
            while let Ok((client, _)) = tcp.accept().await {
                let served = serve(client, node.clone(), *upgrades.borrow(), Arc::clone(&seen));
                let mut cut = cut.subscribe();
                tokio::spawn(async move {
                    tokio::select! {
                        _ = served => {}
                        _ = cut.changed() => {}
                    }
                });
            }
        });
        proxy
    }
}

async fn serve(
    mut client: TcpStream,
    node: String,
    upgrades: Upgrades,
    seen: Arc<AtomicUsize>,
) -> std::io::Result<()> {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        head.push(client.read_u8().await?);
    }
    if head.starts_with(b"GET /v1/ws ") {
        seen.fetch_add(1, Ordering::Relaxed);
        match upgrades {
            Upgrades::Pass => {}
            Upgrades::Hang => return client.read_u8().await.map(drop),
            Upgrades::Answer(answer) => {
                return client.write_all(format!("HTTP/1.1 {answer}\r\n\r\n").as_bytes()).await;
            }
        }
    }
    let mut node = TcpStream::connect(node).await?;
    node.set_nodelay(true).and(client.set_nodelay(true))?;
    node.write_all(&head).await?;
    copy_bidirectional(&mut client, &mut node).await.map(drop)
}

/// Passes packets between the node and the client that has sent last.
async fn relay(socket: UdpSocket, node: String, passes: Arc<AtomicBool>) {
    let node = node.parse().expect("an address");
    let mut packet = [0; 2048];
    let mut client = node;
    while let Ok((len, from)) = socket.recv_from(&mut packet).await {
        if from != node {
            client = from;
        }
        if passes.load(Ordering::Relaxed) {
            let _ = socket.send_to(&packet[..len], if from == node { client } else { node }).await;
        }
    }
}
