//! Requests that reach a port on loopback from elsewhere: through a proxy that the operator has not listed, or from a web
//! page whose name resolves to this machine (DNS rebinding).

use std::net::IpAddr;

/// Whether a request with this `Host` comes from beyond this machine. Addresses and names without a dot pass, because no
/// site on the internet has such a name, and emulators and tunnels use them. So do names below `localhost` (RFC 6761 §6.3).
pub fn is_foreign(host: &str, is_forwarded: bool) -> bool {
    let name = match host.strip_prefix('[') {
        Some(rest) => rest.split(']').next(),
        None => host.split(':').next(),
    };
    let name = name.unwrap_or_default();
    let is_public = name.rsplit_once('.').is_some_and(|(_, last)| !last.eq_ignore_ascii_case("localhost"));
    is_forwarded || (is_public && name.parse::<IpAddr>().is_err())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_public_names_are_foreign() {
        for host in
            ["127.0.0.1:4400", "10.0.2.2", "[::ffff:127.0.0.1]:1", "localhost", "app.LOCALHOST:1", "laptop"]
        {
            assert!(!is_foreign(host, false) && is_foreign(host, true), "{host}");
        }
        for host in ["chat.example", "localhost.example:4400", "127.0.0.1.example", "example.", "[a.example]"]
        {
            assert!(is_foreign(host, false), "{host}");
        }
    }
}
