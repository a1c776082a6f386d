//! Sessions whose connection comes from a trusted proxy or load balancer.

use std::net::IpAddr;

use throng_base::{Instant, Key};

use crate::Denial;
use crate::gateway::Gateway;
use crate::proxies::{ProxyHeader, parse_proxy_header};
use crate::session::Tail;

impl Gateway {
    /// Returns whether the session's transport ends at a trusted proxy, which may have terminated TLS.
    pub fn is_proxied(&self, session: Key) -> bool {
        self.admission.stranger(session.index).is_some_and(|stranger| stranger.is_proxied)
    }

    /// Returns whether the connection must start with a PROXY header. If so, pass its first bytes to
    /// [`Gateway::handle_proxy_header`].
    pub fn awaits_proxy_header(&self, session: Key) -> bool {
        self.admission.stranger(session.index).is_some_and(|stranger| stranger.is_to_announce)
    }

    /// Handles the first bytes of a connection that must start with a PROXY header, before any TLS. Returns how many of
    /// them belong to the header.
    ///
    /// # Errors
    /// The connection must be dropped: it has no valid header, or its client may not connect now.
    pub fn handle_proxy_header(&mut self, now: Instant, session: Key, input: &[u8]) -> Result<usize, Denial> {
        let Some(record) = self.sessions.get_mut(session) else { return Ok(input.len()) };
        let before = record.partial();
        let tail = record.tail.take();
        let mut header = tail.map(|tail| tail.raw).unwrap_or_default();
        header.extend_from_slice(input);
        let parsed = parse_proxy_header(&header);
        if parsed == Ok(None) {
            record.tail = Some(Box::new(Tail { raw: header, ..Tail::default() }));
        }
        self.count_partial(now, session, before);
        let outcome = match parsed {
            Ok(None) => return Ok(input.len()),
            Ok(Some(ProxyHeader { len, source })) => {
                // Without a source the balancer itself is the client, as in a health check.
                self.admission.announce(session.index, source);
                match self.admission.peer(session.index) {
                    // The balancer is in front of an HTTP proxy, which names the client later.
                    Some(peer) if self.config.proxies.forwards(peer) => Ok(()),
                    Some(client) => self.identify(now, session, client),
                    None => Ok(()),
                }
                .map(|()| len - before)
            }
            Err(_) => Err(Denial::ProxyHeader),
        };
        outcome.inspect_err(|denial| {
            let peer = self.admission.peer(session.index);
            self.note_denial(now, *denial, peer, "");
        })
    }

    /// Applies the limits per address to the client behind a proxy.
    pub(crate) fn identify(&mut self, now: Instant, session: Key, client: IpAddr) -> Result<(), Denial> {
        self.admission.name(session.index, client);
        self.check_address(now, client)?;
        self.admission.count(session.index);
        Ok(())
    }
}
