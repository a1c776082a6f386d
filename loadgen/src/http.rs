//! Reads pages from the operations port of a node.

use std::net::{SocketAddr, ToSocketAddrs};
use std::path::PathBuf;
use std::{env, io};

use throng_ops::tls::{self, CA_FILE, Credentials, KEYS_VARIABLE, Loaded, READING_TOKEN_FILE};
use throng_runtime::tls::operations::{self, Trust};

/// Returns the body of a page. Beyond loopback it uses TLS, with either scheme.
pub(crate) fn get(url: &str) -> io::Result<String> {
    tls::provide(credentials);
    let rest = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://"));
    let parts = rest.and_then(|rest| rest.split_once('/'));
    let (host, path) =
        parts.ok_or_else(|| io::Error::other(format!("{url}: expected http://HOST:PORT/PATH")))?;
    let ops =
        host.to_socket_addrs()?.min_by_key(SocketAddr::is_ipv6).ok_or(io::ErrorKind::AddrNotAvailable)?;
    throng_ops::client::get(ops, &format!("/{path}")).map_err(|error| match error {
        throng_ops::Error::Unreachable(_, cause) => cause, // the caller names the address
        other => io::Error::other(other),
    })
}

fn credentials() -> Loaded {
    let advice = format!("set {KEYS_VARIABLE} to a directory with {CA_FILE} and {READING_TOKEN_FILE}");
    let keys = PathBuf::from(env::var_os(KEYS_VARIABLE).ok_or(advice.as_str())?);
    let token = throng_runtime::text::read_value(&keys.join(READING_TOKEN_FILE))
        .map_err(|error| format!("{advice}: {error}"))?;
    Ok(Credentials { tls: operations::client(&keys.join(CA_FILE), Trust::AnyMember)?, token })
}
