//! Connects commands to a cluster as a client.

use std::path::Path;
use std::time::Duration;

use throng_client::{Client, ClientEvent, ClientOptions, Notices, Roots};
use throng_runtime::{PeerAddress, errln};
use throng_tokens::ISSUER;
use throng_wire::UserId;

use crate::chat::device::{Device, Use};
use crate::chat::{gateways, token};
use crate::cli::{ConnectArgs, Transport};
use crate::error::Failure;
use crate::keys::certificate::DEV_CERT_FILE;

/// Lifetime of the tokens that commands issue for themselves, seconds.
const TOKEN_TTL_S: i64 = 86_400;

/// How long a command tries to connect. A person is waiting, so a server that is down is reported soon.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// Returns the id of the user with this subject in Throng's own tokens.
pub(crate) fn user(subject: &str) -> UserId {
    UserId::of(ISSUER, subject)
}

/// Runs a command that uses the SDK.
pub(crate) fn block_on<T>(future: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|e| Failure::runtime("cannot start the async runtime", e))?
        .block_on(future)
}

/// A session of a command.
pub(crate) struct Connection {
    pub(crate) client: Client,
    /// It stays locked until it is dropped. There is none with `--token`, which names its own device.
    pub(crate) device: Option<Device>,
    /// The server, the token and the certificates, for requests over HTTP.
    pub(crate) options: ClientOptions,
}

/// Connects as the user with this subject.
///
/// # Errors
/// [`Failure::Runtime`] if there is no token key, no server answers, or another command is using the device.
pub(crate) async fn connect(args: &ConnectArgs, subject: &str, purpose: Use) -> Result<Connection, Failure> {
    let keys = args.data_dir.join("keys");
    let (token, mut device) = match &args.token {
        Some(token) if token.starts_with("thb_") => {
            return Err(Failure::Config(
                "--token is the key of a bot; POST /v1/bots/token gives a token for it".into(),
            ));
        }
        Some(token) => (token.clone(), None),
        None => {
            let minter = token::minter(&keys)?;
            let device = Device::of(&args.data_dir, user(subject), args.device, purpose)?;
            (token::mint_with(&minter, subject, device.id, TOKEN_TTL_S), Some(device))
        }
    };
    let endpoint = endpoint(args.transport, &args.server);
    let mut options = options(&endpoint, &token, &keys);
    options.saved = device.as_ref().and_then(Device::saved);
    options.gateways = gateways::load(&args.data_dir);
    let stored = options.gateways.clone();
    let client = Client::connect(options.clone()).await.map_err(|e| {
        let advice = tls_advice(args.transport, &args.server);
        Failure::runtime(format!("cannot connect to {endpoint}{advice}"), chain(&e))
    })?;
    gateways::keep(&args.data_dir, stored, client.route());
    if let Some(device) = &mut device {
        // The keys are read again each time, because they may have been rotated.
        let subject = subject.to_owned();
        let id = device.id;
        client.renew_tokens_with(move || {
            std::future::ready(token::mint(&keys, &subject, id, TOKEN_TTL_S).ok())
        });
        let state = client.saved_state().await;
        let state = state.map_err(|e| Failure::runtime("the connection is closed", chain(&e)))?;
        device.reserve(state.next_client_msg_id)?;
    } else {
        tokio::spawn(end_with_token(client.notices(), client.clone()));
    }
    Ok(Connection { client, device, options })
}

/// Ends a client once the server refuses the token that the command was given. It would wait for a new one for ever.
async fn end_with_token(mut notices: Notices, client: Client) {
    while let Some(notice) = notices.next().await {
        if let Ok(ClientEvent::TokenRefused { detail, .. }) = notice {
            errln!("throng: {detail}");
            let _ = client.close().await;
        }
    }
}

/// Returns client options that trust the development certificate if there is one, and the system's roots otherwise.
pub(crate) fn options(endpoint: &str, token: &str, keys: &Path) -> ClientOptions {
    let mut options = ClientOptions::new([endpoint], token);
    options.connect_timeout = CONNECT_TIMEOUT;
    let certificate = keys.join(DEV_CERT_FILE);
    if certificate.exists() {
        options.roots = Roots::Files(vec![certificate]);
    }
    options
}

/// Returns the URL of a server given as host and port or as a URL. A token leaves this machine only under TLS, unless
/// the caller has asked for plaintext.
pub(crate) fn endpoint(transport: Option<Transport>, server: &str) -> String {
    match transport.unwrap_or(if is_local(server) { Transport::Ws } else { Transport::Wss }) {
        _ if server.contains("://") => server.to_owned(),
        Transport::Ws => format!("ws://{server}"),
        Transport::Wss => format!("wss://{server}"),
        Transport::Quic => format!("quic://{server}"),
    }
}

/// Returns what to add to a failure if [`endpoint`] has chosen TLS by itself, and otherwise nothing.
pub(crate) fn tls_advice(transport: Option<Transport>, server: &str) -> String {
    match transport.is_none() && !server.contains("://") && !is_local(server) {
        true => format!(" (with TLS; --server ws://{server} would send the token unencrypted)"),
        false => String::new(),
    }
}

/// Whether a host, with or without a port, is this machine. A node that listens on all addresses prints the unspecified one.
fn is_local(server: &str) -> bool {
    match server.parse::<PeerAddress>().or_else(|_| format!("{server}:1").parse()) {
        Ok(PeerAddress::Ip(address)) if address.ip().is_unspecified() => true,
        address => address.is_ok_and(|address| address.is_loopback()),
    }
}

/// Formats an error and its causes on one line.
pub(crate) fn chain(error: &dyn std::error::Error) -> String {
    let mut text = error.to_string();
    let mut source = error.source();
    while let Some(cause) = source {
        text += &format!(": {cause}");
        source = cause.source();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_server_may_be_given_with_its_transport() {
        for (server, url) in [
            ("a.example:443", "ws://a.example:443"),
            ("wss://a.example", "wss://a.example"),
            ("quic://a.example:4400", "quic://a.example:4400"),
        ] {
            assert_eq!(endpoint(Some(Transport::Ws), server), url);
        }
    }

    #[test]
    fn only_this_machine_is_reached_without_tls_by_default() {
        for server in ["127.0.0.11:4400", "[::1]:4400", "localhost:4400", "localhost", "0.0.0.0:4400"] {
            assert_eq!(endpoint(None, server), format!("ws://{server}"));
            assert_eq!(tls_advice(None, server), "");
        }
        for server in [
            "a.example:4400",
            "a.example",
            "10.0.0.1:4400",
            "[fd00::1]:4400",
            "localhost.a.example:1",
            "localhost:1@a.example",
        ] {
            assert_eq!(endpoint(None, server), format!("wss://{server}"));
            assert!(tls_advice(None, server).contains(&format!("--server ws://{server}")));
        }
    }
}
