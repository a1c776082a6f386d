//! The codes of invitation links. They are signed, so the service stores nothing about them.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::hmac;
use throng_wire::frame::Invitation;
use throng_wire::{ChannelId, Seq, Tenant, UserId};

/// The content of a code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InvitationLink {
    pub tenant: Tenant,
    pub channel: ChannelId,
    pub invitation: Invitation,
    /// Unix milliseconds.
    pub expires_ms: u64,
    /// See [`InvitationKey::stamp`].
    pub stamp: u64,
}

/// Signs and reads codes.
#[derive(Debug)]
pub struct InvitationKey(hmac::Key);

impl InvitationKey {
    /// Derives the key from a secret, so that other uses of the secret cannot produce codes.
    pub fn new(secret: &[u8]) -> Self {
        let key = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, secret), b"throng invitations");
        Self(hmac::Key::new(hmac::HMAC_SHA256, key.as_ref()))
    }

    /// Returns a number that changes with the hash of the inviter's password, and reveals nothing of it. A link that a thief
    /// has made thus ends with the thief's login.
    pub fn stamp(&self, hash: &str) -> u64 {
        let tag = hmac::sign(&self.0, format!("stamp {hash}").as_bytes());
        u64::from_be_bytes(*tag.as_ref().first_chunk().expect("32 bytes hold 8"))
    }

    /// Returns the code, in base64url.
    pub fn sign(
        &self,
        InvitationLink { tenant, channel, invitation, expires_ms, stamp }: InvitationLink,
    ) -> String {
        let numbers = [invitation.head.0, stamp, expires_ms].map(u64::to_be_bytes).concat();
        let fields = [&tenant.0.to_be_bytes()[..], &channel.0, &invitation.inviter.0, &numbers].concat();
        URL_SAFE_NO_PAD.encode([hmac::sign(&self.0, &fields).as_ref(), &fields].concat())
    }

    /// Returns `None` if the code is forged or has expired.
    pub fn read(&self, code: &str, now_ms: u64) -> Option<InvitationLink> {
        let bytes = URL_SAFE_NO_PAD.decode(code).ok()?;
        let (tag, fields) = bytes.split_at_checked(ring::digest::SHA256_OUTPUT_LEN)?;
        hmac::verify(&self.0, fields, tag).ok()?;
        let (tenant, rest) = fields.split_first_chunk()?;
        let (channel, rest) = rest.split_first_chunk()?;
        let (inviter, rest) = rest.split_first_chunk()?;
        let (head, rest) = rest.split_first_chunk()?;
        let (stamp, expires) = rest.split_first_chunk()?;
        let link = InvitationLink {
            tenant: Tenant(u32::from_be_bytes(*tenant)),
            channel: ChannelId(*channel),
            invitation: Invitation { inviter: UserId(*inviter), head: Seq(u64::from_be_bytes(*head)) },
            expires_ms: u64::from_be_bytes(expires.try_into().ok()?),
            stamp: u64::from_be_bytes(*stamp),
        };
        (now_ms < link.expires_ms).then_some(link)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_valid_for_its_cluster_and_its_time() {
        let invitation = Invitation { inviter: UserId([2; 16]), head: Seq(3) };
        let link = InvitationLink {
            tenant: Tenant(4),
            channel: ChannelId([1; 16]),
            invitation,
            expires_ms: 100,
            stamp: 5,
        };
        let key = InvitationKey::new(b"secret");
        let other = InvitationKey::new(b"other");
        let code = key.sign(link);
        assert_eq!(
            [key.read(&code, 99), key.read(&code, 100), other.read(&code, 99)],
            [Some(link), None, None]
        );
        assert!((0..code.len()).all(|length| key.read(&code[..length], 99).is_none()));
    }
}
