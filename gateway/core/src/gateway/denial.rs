//! Reasons for refusing clients. Each refusal is counted, logged at a limited rate, and explained to the client's
//! developer.

use std::net::IpAddr;

use throng_base::{Instant, Key};
use throng_wire::{Code, UserId};

use crate::Output;
use crate::gateway::Gateway;
use crate::limits::{DENIAL_DETAIL_MAX, DENIAL_REPORT_EVERY};
use crate::stamp::Stamp;

macro_rules! denials {
    ($($name:ident $label:literal $code:ident $sentence:literal;)*) => {
        /// The reason why a client was refused a session, or lost it.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Denial {
            $(#[doc = $sentence] $name,)*
        }

        impl Denial {
            /// All reasons, in the order of their counters.
            pub const ALL: [Self; [$(Self::$name),*].len()] = [$(Self::$name),*];

            /// Returns the label for metrics.
            pub fn label(self) -> &'static str {
                match self { $(Self::$name => $label,)* }
            }

            /// Returns a text for the client's developer and the operator. It fits into a WebSocket close frame.
            pub fn sentence(self) -> &'static str {
                match self { $(Self::$name => $sentence,)* }
            }

            /// Returns the code that the session is closed with.
            pub fn code(self) -> Code {
                match self { $(Self::$name => Code::$code,)* }
            }
        }
    };
}

denials! {
    AddressRate "address_rate" OVERLOADED "Too many connections from this address or its network in a short time.";
    AddressCrowded "address_crowded" OVERLOADED "Too many connections from this address have not sent a token yet.";
    ConnectRate "connect_rate" OVERLOADED "More clients are connecting than this server accepts per second.";
    NoRoom "no_room" OVERLOADED "The server has no room for another session, or is low on memory.";
    NoDescriptor "no_descriptor" OVERLOADED "The server is short of file descriptors (LimitNOFILE, ulimit -n).";
    AtMark "at_mark" OVERLOADED "This gateway has as many sessions as it should. GET /v1/discover lists others.";
    Draining "draining" GOING_AWAY "This gateway is moving its clients away. GET /v1/discover lists others.";
    TicketRequired "ticket_required" TICKET_REQUIRED "AUTH needs the ticket that GET /v1/discover returns for this token.";
    UserSessions "user_sessions" OVERLOADED "This user has too many sessions. Close one before you open another.";
    FrameRate "frame_rate" RATE_LIMITED "The session kept sending frames above its rate.";
    Plaintext "plaintext" PROTOCOL "This port requires TLS: connect to wss://, or list the proxy that terminates TLS in [proxies].";
    Foreign "foreign" PROTOCOL "This port serves only its own machine. Use localhost, list your proxy in [proxies], or set limits.profile to strict.";
    Tls "tls" PROTOCOL "The TLS handshake failed.";
    ProxyHeader "proxy_header" PROTOCOL "The load balancer must start each connection with a PROXY protocol header, version 2.";
    Http "bad_request" PROTOCOL "The request is not a valid WebSocket handshake.";
    HeadTooLarge "head_too_large" PROTOCOL "The request has more than 32 KiB or 128 lines of headers.";
    HttpVersion "http_version" PROTOCOL "The request is not HTTP/1.1.";
    NotWebSocket "not_websocket" PROTOCOL "The request is not an upgrade to WebSocket version 13.";
    Path "path" PROTOCOL "WebSocket is served at /v1/ws.";
    Subprotocol "subprotocol" PROTOCOL "The client must offer the WebSocket subprotocol throng.v1.bin or throng.v1.json.";
    WebTransport "webtransport" PROTOCOL "HTTP/3 serves only WebTransport, at /v1/wt.";
    Http3 "http3" PROTOCOL "The client has violated HTTP/3, or a limit on its streams.";
    Json "json" PROTOCOL "A text message is not a frame in the JSON form.";
    Origin "origin" PROTOCOL "Pages from this origin may not connect; the server's setting limits.origins lists those that may.";
    TokenMalformed "token_malformed" TOKEN_INVALID "The token is not a JWT with iss, aud, sub, dev and exp. Pass a user's access token and nothing else, not a service token.";
    TokenAlgorithm "token_algorithm" TOKEN_INVALID "The token's alg is not that of its issuer's key, or its header has crit. Sign it with the key's algorithm.";
    TokenKey "token_key" TOKEN_INVALID "No accepted key of the issuer has the token's kid. Get a token for this server, or add the key to it.";
    TokenKeyPending "token_key_pending" UNAVAILABLE "The server is asking the issuer for a key with the token's kid. Try again.";
    TokenSignature "token_signature" TOKEN_INVALID "The token is not signed with a key of its issuer. Pass it unchanged, and check the key that signs it.";
    TokenIssuer "token_issuer" TOKEN_INVALID "The server does not trust the token's issuer (iss). Correct iss, or add the issuer to the server's settings.";
    TokenAudience "token_audience" TOKEN_INVALID "The token's audience (aud) does not include the one that the server expects. Issue it for this server.";
    TokenKind "token_kind" TOKEN_INVALID "The token is an ID or logout token. Pass an access token, or set accept_id_tokens for its issuer on the server.";
    TokenDevice "token_device" TOKEN_INVALID "The token names no device: dev must be a string of 16 lower-case hexadecimal digits.";
    TokenTenant "token_tenant" TOKEN_INVALID "The token's tenant must be a whole number from 0 to 4294967295.";
    TokenNotYetValid "token_not_yet_valid" TOKEN_INVALID "The token is not valid yet (nbf or iat). Give its times in Unix seconds, and check the issuer's clock.";
    TokenLife "token_life" TOKEN_INVALID "The token is valid for longer than the server's setting tokens.life_max allows. Give it an earlier exp, in Unix seconds.";
    TokenRestore "token_restore" TOKEN_INVALID "The token was issued (iat) before the server was restored from a backup. Get a new one.";
    TokenOwner "token_owner" TOKEN_INVALID "The token in RENEW is for another tenant, user or device than the session. Open a new session for it.";
    TokenOlder "token_older" TOKEN_INVALID "The token in RENEW was issued (iat) before the one that the session has. Get a new one.";
    LoggedOut "logged_out" TOKEN_INVALID "This device was logged out. Log in again, or get a new token.";
    TokenExpired "token_expired" TOKEN_EXPIRED "The token has expired (exp). Get a new one.";
}

/// A value for each reason, in the order of [`Denial::ALL`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByDenial<T>(pub [T; Denial::ALL.len()]);

impl<T: Default> Default for ByDenial<T> {
    fn default() -> Self {
        Self(core::array::from_fn(|_| T::default()))
    }
}

/// Refusals not yet logged, and when the next log line is due, for each reason.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reports {
    by_reason: Vec<Report>,
}

#[derive(Clone, Copy, Debug, Default)]
struct Report {
    /// Refusals that were not logged since the last report.
    others: u64,
    next: Option<Stamp>,
}

impl Reports {
    /// Counts one refusal. If it should be logged, returns how many before it were not.
    fn note(&mut self, now: Stamp, denial: Denial) -> Option<u64> {
        self.by_reason.resize(Denial::ALL.len(), Report::default());
        let report = &mut self.by_reason[denial as usize];
        if report.next.is_some_and(|next| now < next) {
            report.others += 1;
            return None;
        }
        report.next = Some(now.after(DENIAL_REPORT_EVERY));
        Some(core::mem::take(&mut report.others))
    }
}

impl Gateway {
    /// Refuses a client that has no session yet and sends it the reason, as an HTTP response or a CLOSE. `detail` is
    /// for the log.
    pub fn handle_denial(&mut self, now: Instant, session: Key, denial: Denial, detail: &str) {
        // An open session keeps no address, which would cost 17 bytes each. Its user and device identify it.
        let verified = self.registering.get(&session).and_then(|verified| verified.peer);
        let peer = self.admission.peer(session.index).or(verified);
        let known = self.sessions.get(session).filter(|found| found.user != UserId::NIL);
        let who = known.map(|found| format!("user {} device {}", found.user, found.device));
        self.note_denial(now, denial, peer, who.as_deref().unwrap_or(detail));
        self.close(now, session, denial);
    }

    /// Counts a denial and reports it, unless one for the same reason was reported recently.
    pub fn note_denial(&mut self, now: Instant, denial: Denial, peer: Option<IpAddr>, detail: &str) {
        self.counters.denials.0[denial as usize] += 1;
        if let Some(others) = self.reports.note(self.clock.stamp(now), denial) {
            let detail = detail[..detail.floor_char_boundary(DENIAL_DETAIL_MAX)].to_owned();
            self.outputs.push_back(Output::Denied { denial, peer, detail, others });
        }
    }
}

#[cfg(test)]
mod tests {
    use throng_ws::limits::CLOSE_REASON_MAX;

    use super::*;

    #[test]
    fn every_sentence_fits_a_close_frame_and_every_label_is_used_once() {
        for (index, denial) in Denial::ALL.into_iter().enumerate() {
            assert_eq!(denial as usize, index);
            assert!(denial.sentence().len() <= CLOSE_REASON_MAX, "{}", denial.sentence());
            assert_eq!(Denial::ALL.iter().filter(|other| other.label() == denial.label()).count(), 1);
        }
    }

    #[test]
    fn a_flood_of_refusals_is_logged_at_a_bounded_rate_and_counted_in_full() {
        let mut reports = Reports::default();
        let ticks = 10 * DENIAL_REPORT_EVERY.as_secs() as u32;
        let noted = (0..2 * ticks).filter_map(|tick| reports.note(Stamp(tick), Denial::Origin));
        assert_eq!(noted.collect::<Vec<_>>(), [0, u64::from(ticks) - 1]);
        assert_eq!(reports.note(Stamp(1), Denial::Path), Some(0), "each reason has its own lines");
    }
}
