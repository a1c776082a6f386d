//! TLS session tickets that every gateway of a cluster can read, without any communication between gateways.
//!
//! ```text
//!   cluster's key file ─ HKDF ─► secret for one protocol ─ HKDF(hour, salt) ─► key of one ticket
//!   ticket = hour 4 · salt 16 · sealed session · tag 16
//! ```
//!
//! Each ticket has its own key, so two tickets can never share a nonce, however many gateways issue them. A resumed
//! session has fresh traffic secrets (RFC 8446 §2.2, `psk_dhe_ke`, the only mode that rustls supports), so someone who
//! obtains the key file later cannot decrypt recorded sessions.

use std::fmt;
use std::time::{SystemTime, UNIX_EPOCH};

use ring::aead::{self, Aad, LessSafeKey, Nonce, UnboundKey};
use ring::hkdf;
use ring::rand::{SecureRandom, SystemRandom};
use rustls::server::ProducesTickets;

/// How many hours a ticket remains valid after the hour in which it was issued.
const HOURS_TAKEN: u32 = 6;

const HOUR_SECONDS: u32 = 3600;
const SALT_BYTES: usize = 16;
const HEAD_BYTES: usize = 4 + SALT_BYTES;

/// The secret from which a cluster's ticket keys are derived.
#[derive(Clone)]
pub struct TicketSecret(hkdf::Prk);

impl TicketSecret {
    /// Derives the secret from one that all gateways share, with at least 32 random bytes. The shared secret may have
    /// other uses too: the label keeps them separate.
    pub fn shared(secret: &[u8]) -> Self {
        Self(hkdf::Salt::new(hkdf::HKDF_SHA256, b"throng session tickets").extract(secret))
    }

    /// Creates a random secret for a single process.
    ///
    /// # Errors
    /// The system's random number generator failed.
    pub fn random() -> Result<Self, rustls::Error> {
        let mut secret = [0; 32];
        SystemRandom::new().fill(&mut secret).map_err(|_| rustls::Error::FailedToGetRandomBytes)?;
        Ok(Self::shared(&secret))
    }

    /// Returns the ticketer for one protocol. It refuses tickets of other protocols.
    pub(super) fn tickets(&self, alpn: &[u8]) -> Tickets {
        let info = [alpn];
        let secret = self.0.expand(&info, hkdf::HKDF_SHA256).expect("one hash long");
        Tickets(secret.into())
    }
}

impl fmt::Debug for TicketSecret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TicketSecret")
    }
}

/// Issues and opens tickets.
pub(super) struct Tickets(hkdf::Prk);

impl Tickets {
    /// Derives the key of the ticket with this header.
    fn key(&self, head: &[u8]) -> LessSafeKey {
        let info = [head];
        let key = self.0.expand(&info, &aead::AES_256_GCM).expect("one hash long");
        LessSafeKey::new(UnboundKey::from(key))
    }

    fn seal(&self, hour: u32, session: &[u8]) -> Option<Vec<u8>> {
        let mut ticket = Vec::with_capacity(HEAD_BYTES + session.len() + aead::MAX_TAG_LEN);
        ticket.extend_from_slice(&hour.to_be_bytes());
        ticket.resize(HEAD_BYTES, 0);
        SystemRandom::new().fill(&mut ticket[4..]).ok()?;
        ticket.extend_from_slice(session);
        let (head, session) = ticket.split_at_mut(HEAD_BYTES);
        let tag = self.key(head).seal_in_place_separate_tag(nonce(), Aad::empty(), session).ok()?;
        ticket.extend_from_slice(tag.as_ref());
        Some(ticket)
    }

    fn open(&self, now: u32, ticket: &[u8]) -> Option<Vec<u8>> {
        let (head, sealed) = ticket.split_at_checked(HEAD_BYTES)?;
        let hour = u32::from_be_bytes(head[..4].try_into().expect("four bytes"));
        // Accept one hour ahead, in case another gateway's clock is fast.
        if !(now.saturating_sub(HOURS_TAKEN)..=now + 1).contains(&hour) {
            return None;
        }
        let mut sealed = sealed.to_vec();
        let len = self.key(head).open_in_place(nonce(), Aad::empty(), &mut sealed).ok()?.len();
        sealed.truncate(len);
        Some(sealed)
    }
}

impl ProducesTickets for Tickets {
    fn enabled(&self) -> bool {
        true
    }

    fn lifetime(&self) -> u32 {
        HOURS_TAKEN * HOUR_SECONDS
    }

    fn encrypt(&self, session: &[u8]) -> Option<Vec<u8>> {
        self.seal(hour(), session)
    }

    fn decrypt(&self, ticket: &[u8]) -> Option<Vec<u8>> {
        self.open(hour(), ticket)
    }
}

impl fmt::Debug for Tickets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Tickets")
    }
}

/// Returns a constant nonce, since every key seals only one ticket.
fn nonce() -> Nonce {
    Nonce::assume_unique_for_key([0; aead::NONCE_LEN])
}

fn hour() -> u32 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    (since.as_secs() / u64::from(HOUR_SECONDS)) as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(secret: &[u8], alpn: &[u8]) -> Tickets {
        TicketSecret::shared(secret).tickets(alpn)
    }

    #[test]
    fn gateways_with_the_same_secret_accept_each_others_tickets_for_hours() {
        let one = of(b"secret", b"http/1.1");
        let two = of(b"secret", b"http/1.1");
        let ticket = one.seal(1000, b"session").expect("randomness");
        for hour in 999..=1006 {
            assert_eq!(two.open(hour, &ticket).as_deref(), Some(&b"session"[..]), "{hour}");
        }
        for hour in [0, 998, 1007, 5000] {
            assert_eq!(two.open(hour, &ticket), None, "{hour}");
        }
        assert_ne!(one.seal(1000, b"session"), Some(ticket), "nothing in a ticket tells a client");
    }

    #[test]
    fn foreign_and_changed_tickets_are_refused() {
        let tickets = of(b"secret", b"http/1.1");
        let ticket = tickets.seal(1000, b"session").expect("randomness");
        assert_eq!(of(b"another", b"http/1.1").open(1000, &ticket), None);
        assert_eq!(of(b"secret", b"throng/1").open(1000, &ticket), None);
        for at in 0..ticket.len() {
            let mut changed = ticket.clone();
            changed[at] ^= 1;
            assert_eq!(tickets.open(1000, &changed), None, "byte {at}");
            assert_eq!(tickets.open(1000, &ticket[..at]), None, "{at} bytes");
        }
    }
}
