//! The SDK against a scripted server over real sockets: WebSocket, WebSocket over TLS, QUIC.

#[path = "../core/tests/it/server.rs"]
#[allow(dead_code, reason = "shared with the machine's own tests")]
mod server;

use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use server::Server;
use throng_client::{Client, ClientOptions, Cursor, Dialer, Error, Roots, Start, SubscriptionEvent};
use throng_rig::wait::PATIENCE;
use throng_wire::frame::Freshness;
use throng_wire::{ChannelId, Code, EventKind, Reaction, Seq, UserId};
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio::net::{TcpListener, TcpSocket, TcpStream, UdpSocket};

const CHANNEL: ChannelId = ChannelId([7; 16]);

type Shared = Arc<Mutex<Server>>;

/// Serves connections one after the other, all from the same scripted server.
async fn serve(server: Shared, websocket: bool, mut stream: impl AsyncRead + AsyncWrite + Unpin) {
    server.lock().expect("no panic").accept(websocket);
    let mut buffer = [0u8; 4096];
    loop {
        let read = tokio::time::timeout(Duration::from_millis(5), stream.read(&mut buffer)).await;
        let out = {
            let mut server = server.lock().expect("no panic");
            match read {
                Ok(Ok(0) | Err(_)) => return,
                Ok(Ok(bytes)) => server.feed(&buffer[..bytes]),
                Err(_) => {}
            }
            if server.conn.is_none() {
                return;
            }
            server.take_output()
        };
        if stream.write_all(&out).await.and(stream.flush().await).is_err() {
            return;
        }
    }
}

/// Creates a certificate for localhost. Returns the file for clients to trust and the server's configuration.
fn certificate(name: &str, alpn: &[&[u8]]) -> (PathBuf, rustls::ServerConfig) {
    let made = rcgen::generate_simple_self_signed(vec!["localhost".into()]).expect("made");
    let file = std::env::temp_dir().join(format!("throng-sdk-{}-{name}.pem", std::process::id()));
    std::fs::write(&file, made.cert.pem()).expect("written");
    let key = rustls::pki_types::PrivateKeyDer::Pkcs8(made.signing_key.serialize_der().into());
    #[expect(
        deprecated,
        reason = "ring lacks post-quantum key exchange, but is the only provider of the workspace"
    )]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let mut config = rustls::ServerConfig::builder_with_provider(provider)
        .with_protocol_versions(&[&rustls::version::TLS13])
        .expect("supported")
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key)
        .expect("consistent");
    config.alpn_protocols = alpn.iter().map(|name| name.to_vec()).collect();
    (file, config)
}

async fn ws(server: Shared) -> (String, Roots) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bound");
    let url = format!("ws://{}", listener.local_addr().expect("bound"));
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            serve(Arc::clone(&server), true, stream).await;
        }
    });
    (url, Roots::Files(Vec::new()))
}

async fn wss(server: Shared) -> (String, Roots) {
    let (file, config) = certificate("wss", &[]);
    let acceptor = tokio_rustls::TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("bound");
    let url = format!("wss://localhost:{}", listener.local_addr().expect("bound").port());
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            if let Ok(stream) = acceptor.accept(stream).await {
                serve(Arc::clone(&server), true, stream).await;
            }
        }
    });
    (url, Roots::Files(vec![file]))
}

async fn quic(server: Shared) -> (String, Roots) {
    let (file, config) = certificate("quic", &[b"throng/1"]);
    let config = quinn::crypto::rustls::QuicServerConfig::try_from(config).expect("TLS 1.3");
    let config = quinn::ServerConfig::with_crypto(Arc::new(config));
    let endpoint =
        quinn::Endpoint::server(config, "127.0.0.1:0".parse().expect("an address")).expect("bound");
    let url = format!("quic://localhost:{}", endpoint.local_addr().expect("bound").port());
    tokio::spawn(async move {
        while let Some(incoming) = endpoint.accept().await {
            let connection = incoming.await.expect("a handshake");
            let (send, receive) = connection.accept_bi().await.expect("a stream");
            serve(Arc::clone(&server), false, tokio::io::join(receive, send)).await;
        }
    });
    (url, Roots::Files(vec![file]))
}

fn server() -> Shared {
    Arc::new(Mutex::new(Server::new(1)))
}

async fn connect((url, roots): (String, Roots)) -> Client {
    let mut options = ClientOptions::new([url], "token");
    options.roots = roots;
    Client::connect(options).await.expect("connected")
}

async fn events(subscription: &mut throng_client::Subscription, count: u64) -> Vec<u64> {
    let mut seqs = Vec::new();
    while (seqs.len() as u64) < count {
        match tokio::time::timeout(PATIENCE, subscription.next()).await.expect("in time") {
            Some(SubscriptionEvent::Event { event, .. }) => seqs.push(event.seq.0),
            other => panic!("{other:?}"),
        }
    }
    seqs
}

/// Runs the same conversation on every transport, because all of them share one contract.
async fn converse(at: (String, Roots), server: Shared) {
    let client = connect(at).await;
    let mut subscription =
        client.subscribe(CHANNEL, Start::After(Cursor::default())).await.expect("a member");
    for n in 1..=40 {
        let ack = client.publish(CHANNEL, format!("message {n}")).await.expect("stored");
        assert_eq!((ack.seq, ack.duplicate), (Seq(n), false));
    }
    assert_eq!(events(&mut subscription, 40).await, (1..=40).collect::<Vec<_>>());
    let page =
        client.fetch(CHANNEL, Cursor::after(Seq(38)), 10, Freshness::Linearizable).await.expect("readable");
    assert_eq!((page.head, page.events.len()), (Seq(40), 2));
    let edit = client.edit(CHANNEL, Seq(7), "better").await.expect("stored");
    let like = Reaction { is_added: true, emoji: "👍" };
    for _ in 0..2 {
        client.react(CHANNEL, Seq(7), like).await.expect("stored, or already there (SPEC W-CHG-6)");
    }
    let deletion = client.delete(CHANNEL, Seq(7)).await.expect("stored");
    assert_eq!((edit.seq, deletion.seq), (Seq(41), Seq(43)));
    for kind in [EventKind::EDIT, EventKind::REACTION, EventKind::DELETE] {
        let next = tokio::time::timeout(PATIENCE, subscription.next()).await.expect("in time");
        let Some(SubscriptionEvent::Event { event, .. }) = next else { panic!("{next:?}") };
        assert_eq!((event.kind, event.attributes.as_ref().target()), (kind, Some(Seq(7))));
    }
    client.open(UserId::NIL).await.expect("opened");
    let saved = client.close().await.expect("open until now");
    assert_eq!((saved.cursors.len(), saved.sends.len()), (1, 0));
    assert_eq!(client.publish(CHANNEL, "late").await, Err(Error::Closed));
    assert!(server.lock().expect("no panic").log.contains(&"AUTH".to_string()));
}

#[tokio::test]
async fn over_websocket() {
    let server = server();
    converse(ws(Arc::clone(&server)).await, server).await;
}

#[tokio::test]
async fn over_websocket_and_tls() {
    let server = server();
    converse(wss(Arc::clone(&server)).await, server).await;
}

#[tokio::test]
async fn over_quic() {
    let server = server();
    converse(quic(Arc::clone(&server)).await, server).await;
}

#[tokio::test]
async fn a_slow_reader_gets_everything_in_the_end() {
    let server = server();
    let client = connect(ws(Arc::clone(&server)).await).await;
    let mut subscription =
        client.subscribe(CHANNEL, Start::After(Cursor::default())).await.expect("a member");
    for _ in 0..3000 {
        server.lock().expect("no panic").append(CHANNEL, "flood");
    }
    client.publish(CHANNEL, "another send is not held back").await.expect("stored");
    assert_eq!(events(&mut subscription, 3001).await, (1..=3001).collect::<Vec<_>>());
}

#[tokio::test]
async fn a_broken_connection_is_replaced_without_the_callers_help() {
    let server = server();
    let client = connect(ws(Arc::clone(&server)).await).await;
    let mut subscription = client.subscribe(CHANNEL, Start::Head).await.expect("a member");
    for n in 1..=5 {
        server.lock().expect("no panic").conn = None; // the connection breaks here
        let ack = tokio::time::timeout(PATIENCE, client.publish(CHANNEL, "again")).await.expect("in time");
        assert_eq!(ack.expect("stored").seq, Seq(n));
    }
    assert_eq!(events(&mut subscription, 5).await, [1, 2, 3, 4, 5]);
}

/// Forwards a client's bytes at 20 KB/s, and the answers without delay.
async fn slow_uplink(server: String) -> String {
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.set_recv_buffer_size(4096).expect("small");
    socket.bind("127.0.0.1:0".parse().expect("an address")).expect("bound");
    let listener = socket.listen(1).expect("listening");
    let url = format!("ws://{}", listener.local_addr().expect("bound"));
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let server = TcpStream::connect(server.trim_start_matches("ws://")).await.expect("there");
            let (mut from_client, mut to_client) = client.into_split();
            let (mut from_server, mut to_server) = server.into_split();
            tokio::spawn(async move { tokio::io::copy(&mut from_server, &mut to_client).await });
            let mut buffer = [0u8; 1000];
            while let Ok(bytes @ 1..) = from_client.read(&mut buffer).await {
                tokio::time::sleep(Duration::from_millis(50)).await;
                to_server.write_all(&buffer[..bytes]).await.expect("taken");
            }
        }
    });
    url
}

#[tokio::test]
async fn a_large_send_on_a_slow_uplink_goes_out_once() {
    let server = server();
    let (url, _) = ws(Arc::clone(&server)).await;
    let mut options = ClientOptions::new([slow_uplink(url).await], "token");
    // One fifth of the real times, because the body takes a quarter of the time it would need at 5 KB/s.
    options.config.probe_after = Duration::from_millis(400);
    options.config.probe_timeout = Duration::from_secs(1);
    options.config.answer_timeout = Duration::from_secs(2);
    let client = Client::connect(options).await.expect("connected");
    let sent = tokio::time::timeout(PATIENCE, client.publish(CHANNEL, "x".repeat(64 * 1024))).await;
    assert!(!sent.expect("in time").expect("stored").duplicate);
    let log = server.lock().expect("no panic").log.clone();
    let count = |name: &str| log.iter().filter(|logged| *logged == name).count();
    assert_eq!((count("AUTH"), count("PUBLISH")), (1, 1), "{log:?}");
}

#[tokio::test]
async fn a_refused_token_and_a_dead_address_are_reported() {
    let server = server();
    server.lock().expect("no panic").refuse_login = Some(Code::TOKEN_INVALID);
    let (url, _) = ws(Arc::clone(&server)).await;
    let error = Client::connect(ClientOptions::new([url], "token")).await.expect_err("refused");
    assert_eq!(error.to_string(), "token refused: TOKEN_INVALID: no");
    let free = TcpListener::bind("127.0.0.1:0").await.expect("bound").local_addr().expect("bound");
    let mut options = ClientOptions::new([format!("ws://{free}")], "token");
    options.connect_timeout = Duration::from_millis(300);
    let error = Client::connect(options).await.expect_err("no server");
    assert!(error.to_string().starts_with("cannot connect: transport failed: "), "{error}");
    let error = Client::connect(ClientOptions::new(["ftp://x"], "token")).await.expect_err("not an endpoint");
    assert!(error.to_string().starts_with("not an endpoint"), "{error}");
}

#[tokio::test]
async fn endpoints_that_drop_packets_are_skipped() {
    let any = "127.0.0.1:0".parse().expect("an address");
    // A single unaccepted connection fills the queue, so further SYNs are dropped.
    let socket = TcpSocket::new_v4().expect("a socket");
    socket.bind(any).expect("bound");
    let full = socket.listen(0).expect("listening");
    let full_at = full.local_addr().expect("bound");
    let _waits = TcpStream::connect(full_at).await.expect("queued");
    let deaf = UdpSocket::bind(any).await.expect("bound");
    let deaf_at = deaf.local_addr().expect("bound");

    let server = server();
    let (url, roots) = ws(Arc::clone(&server)).await;
    let dialer = Dialer::new(&roots).expect("no roots").with_reach_timeout(Duration::from_millis(200));
    let options = ClientOptions::new([format!("ws://{full_at}"), format!("quic://{deaf_at}"), url], "token");
    let (client, _) = tokio::time::timeout(PATIENCE, Client::connect_through(dialer, options))
        .await
        .expect("in time")
        .expect("the third answers");
    // The client may have started with this endpoint. To get back to it, it must try the others first.
    server.lock().expect("no panic").conn = None;
    let ack = tokio::time::timeout(PATIENCE, client.publish(CHANNEL, "again")).await.expect("in time");
    assert_eq!(ack.expect("stored").seq, Seq(1));
}

#[tokio::test]
async fn an_untrusted_certificate_is_refused() {
    let (url, _) = wss(server()).await;
    let mut options = ClientOptions::new([url], "token");
    options.roots = Roots::Files(Vec::new());
    options.connect_timeout = Duration::from_secs(1);
    let error = Client::connect(options).await.expect_err("not trusted");
    assert!(error.to_string().contains("certificate"), "{error}");
}

#[tokio::test]
async fn a_second_subscription_replaces_the_first() {
    let server = server();
    let client = connect(ws(Arc::clone(&server)).await).await;
    let mut first = client.subscribe(CHANNEL, Start::Head).await.expect("a member");
    let mut second = client.subscribe(CHANNEL, Start::Head).await.expect("a member");
    assert_eq!(first.next().await, None);
    drop(first); // must not end the second subscription
    client.publish(CHANNEL, "x").await.expect("stored");
    assert_eq!(events(&mut second, 1).await, [1]);
}
