//! A device asks for the keys of the messages that it has missed, and other readers grant them (SPEC W-KEY-17, W-KEY-18).
//!
//! ```text
//!   missed event ─► vault ─► key request ─► a reader: is it a leaf, and an addressee? ─► key grant ─► check the signature ─► record
//! ```

use mls_rs::CipherSuiteProvider;
use mls_rs::crypto::{HpkeCiphertext, HpkePublicKey, HpkeSecretKey};
use mls_rs::mls_rs_codec::{self, MlsDecode, MlsEncode, MlsSize};
use throng_wire::event::Membership;
use throng_wire::frame::Relay;
use throng_wire::{AttributesRef, ChannelId, Event, EventKind, Seq, ServerTs, mls};

use crate::device::chat::Chat;
use crate::device::envelope::{self, digest};
use crate::device::history::{MISSED, Record, prefix};
use crate::device::{Device, decoded, encoded};
use crate::host::Error;
use crate::identity::Certificate;
use crate::identity::signed::Signed;
use crate::identity::suite::{failed, suite};
use crate::limits::{
    GRANT_COST, GRANTS_ENOUGH, GRANTS_MAX, MEMBER_REQUESTS_MAX, REQUESTED_MAX, REQUESTS_MAX,
};

const REQUEST: u8 = 1;
const GRANT: u8 = 2;
const INFO: &[u8] = b"throng grant";

/// The part of a channel's state that is about missed messages.
#[derive(Clone, Default, MlsSize, MlsEncode, MlsDecode)]
pub(crate) struct Relays {
    /// Whether there may be missed events after `requested`.
    pub(super) has_missed: bool,
    requested: u64,
    /// Whether the user is known not to be a member at the cursor.
    is_away: bool,
    /// The requests of other devices, oldest first.
    open: Vec<OpenRequest>,
}

#[derive(Clone, MlsSize, MlsEncode, MlsDecode)]
struct OpenRequest {
    seq: u64,
    member: u32,
    key_id: u32,
    /// The members who have answered, with the digests of their keys.
    grants: Vec<(u32, [u8; 8])>,
}

#[derive(MlsSize, MlsEncode, MlsDecode)]
struct Missed {
    target: u64,
    seq: u64,
    ts: u64,
    kind: u8,
    attributes: Vec<u8>,
    #[mls_codec(with = "mls_rs_codec::byte_vec")]
    body: Vec<u8>,
}

#[derive(MlsSize, MlsEncode, MlsDecode)]
struct Request {
    public_key: [u8; 32],
    /// Each with its target first.
    events: Vec<(u64, u64)>,
}

#[derive(MlsSize, MlsEncode, MlsDecode)]
struct Grant {
    request: u64,
    key_id: u32,
    digest: [u8; 8],
    enc: [u8; 32],
    ciphertext: Vec<u8>,
}

fn label(channel: ChannelId) -> Vec<u8> {
    [b"throng request\0", &channel.0[..]].concat()
}

fn request_in(channel: ChannelId, event: &Event) -> Option<(Certificate, Request)> {
    let signed: Signed = decoded(event.body.strip_prefix(&[REQUEST])?)?;
    Some((signed.signer(&label(channel))?, decoded(&signed.content)?))
}

impl Chat {
    pub(super) fn has_relays(&self) -> bool {
        self.progress.relays.has_missed || self.next_request().is_some()
    }

    /// The position of the oldest request whose device seems to be in the group. The others wait until theirs is added.
    fn next_request(&self) -> Option<usize> {
        let open = Some(&self.progress.relays.open).filter(|open| !open.is_empty())?;
        let ids = Vec::from_iter(self.leaves().iter().map(|(_, leaf)| mls::key_id(&leaf.signature_key)));
        open.iter().position(|request| ids.contains(&request.key_id))
    }
}

impl Device {
    /// Keeps this device from asking for what was sent while its user was not a member.
    pub(super) fn note_membership(&self, chat: &mut Chat, event: &Event) {
        let relays = &mut chat.progress.relays;
        if Membership::decode(&event.body).is_some_and(|it| it.user == self.user) {
            if event.kind == EventKind::JOINED && !relays.is_away {
                relays.requested = event.seq.0;
            }
            relays.is_away = event.kind == EventKind::LEFT;
        }
    }

    /// Keeps an event that could not be decrypted. Junk does not cause a request, unless the device loses its keys too.
    pub(super) fn miss(&self, chat: &mut Chat, event: &Event) -> Result<(), Error> {
        let attributes = event.attributes.as_ref();
        let target = attributes.target().unwrap_or(event.seq).0;
        let known = self.readable(chat, target, event.seq.0)?;
        if chat.progress.relays.is_away || known.is_some_and(|record| record.ts >= event.ts.0) {
            return Ok(());
        }
        let attributes = attributes.as_bytes().to_vec();
        let missed = Missed {
            target,
            seq: event.seq.0,
            ts: event.ts.0,
            kind: event.kind.0,
            attributes,
            body: event.body.to_vec(),
        };
        chat.changes.insert(prefix(MISSED, chat.id, missed.seq), Some(encoded(&missed)?));
        chat.progress.relays.has_missed |= chat.group.is_none();
        Ok(())
    }

    fn readable(&self, chat: &Chat, target: u64, seq: u64) -> Result<Option<Record>, Error> {
        let records = self.records(&chat.changes, chat.id, target)?;
        Ok(records.into_iter().find(|record| record.seq == seq && record.plaintext.key.len() == 16))
    }

    fn grant_key(&self) -> Result<(HpkeSecretKey, HpkePublicKey), Error> {
        suite().kem_derive(&digest::<32>(&[INFO, &self.own()?.seed].concat())).map_err(failed)
    }

    /// Takes a key request or a key grant.
    pub(super) async fn take_relay(&mut self, chat: &mut Chat, event: &Event) -> Result<(), Error> {
        let member = event.sender.0;
        let own = &self.mls()?.certificate;
        let open = &mut chat.progress.relays.open;
        if let Some((device, _)) = request_in(chat.id, event).filter(|(device, _)| device != own) {
            let same = Vec::from_iter((0..open.len()).filter(|at| open[*at].member == member));
            if same.len() >= MEMBER_REQUESTS_MAX || open.len() >= REQUESTS_MAX {
                open.remove(same.first().copied().unwrap_or(0));
            }
            open.push(OpenRequest {
                seq: event.seq.0,
                member,
                key_id: mls::key_id(&device.signature_key),
                grants: Vec::new(),
            });
            chat.doubt(device.user);
            chat.progress.is_due = true;
        } else if let Some(grant) = event.body.strip_prefix(&[GRANT]).and_then(decoded::<Grant>) {
            if let Some(OpenRequest { grants, .. }) = open.iter_mut().find(|it| it.seq == grant.request) {
                grants.retain(|(other, _)| *other != member);
                grants.insert(0, (member, grant.digest));
                grants.truncate(GRANTS_MAX);
            }
            if grant.key_id == mls::key_id(&own.signature_key) {
                let (secret, public) = self.grant_key()?;
                let sealed = HpkeCiphertext { kem_output: grant.enc.to_vec(), ciphertext: grant.ciphertext };
                let keys = suite().hpke_open(&sealed, &secret, &public, INFO, None).unwrap_or_default();
                let mut rest = &keys[..];
                while let Ok((seq, key)) = <(u64, [u8; 16])>::mls_decode(&mut rest) {
                    self.take_key(chat, seq, &key).await?;
                }
            }
        }
        Ok(())
    }

    async fn take_key(&mut self, chat: &mut Chat, seq: u64, key: &[u8]) -> Result<(), Error> {
        let row = prefix(MISSED, chat.id, seq);
        let opened = self.staged::<Missed>(&chat.changes, &row)?.and_then(|missed| {
            let (signed, plaintext) = envelope::open(chat.id, &missed.body, key)?;
            let sender =
                signed.signer(&envelope::label(chat.id, mls::key_epoch_of(&chat.id, &missed.body)?))?;
            let fits =
                plaintext.fits(EventKind(missed.kind), AttributesRef::decode(&missed.attributes).ok()?);
            let place = (Seq(seq), ServerTs(missed.ts), Some(Seq(missed.target)));
            fits.then(|| (Record::new(chat.id, place, sender.user, plaintext), sender))
        });
        if let Some((record, sender)) = opened
            && self.may_speak(chat.id, &sender).await?
        {
            self.record(&mut chat.changes, &record, false)?;
            chat.changes.insert(row, None);
        }
        Ok(())
    }

    /// Sends the requests and grants that are due.
    pub(super) async fn relay(&mut self, chat: &mut Chat) -> Result<(), Error> {
        self.save(chat)?;
        for _ in 0..MEMBER_REQUESTS_MAX {
            if chat.progress.relays.has_missed {
                self.request(chat).await?;
            }
        }
        while let Some(at) = chat.next_request() {
            self.grant(chat, &chat.progress.relays.open[at]).await?;
            chat.progress.relays.open.remove(at);
        }
        Ok(())
    }

    async fn request(&mut self, chat: &mut Chat) -> Result<(), Error> {
        let after = prefix(MISSED, chat.id, chat.progress.relays.requested);
        let rows = self.vault.scan(&[&[MISSED], &chat.id.0[..]].concat(), &after, REQUESTED_MAX)?;
        let events = Vec::from_iter(
            rows.iter().filter_map(|(_, row)| decoded::<Missed>(row)).map(|it| (it.target, it.seq)),
        );
        let Some(&(_, last)) = events.last() else {
            chat.progress.relays.has_missed = false;
            return Ok(());
        };
        let public_key = self.grant_key()?.1[..].try_into().map_err(failed)?;
        let signed = self.sign(&label(chat.id), &Request { public_key, events })?;
        self.ask(Relay { channel: chat.id, data: [vec![REQUEST], signed].concat().into() }).await?;
        chat.progress.relays.requested = last;
        self.save(chat)
    }

    async fn grant(&mut self, chat: &Chat, open: &OpenRequest) -> Result<(), Error> {
        let page = self.ask(chat.fetch(open.seq - 1, 1)).await?.ok();
        let found = page.and_then(|page| request_in(chat.id, page.events.first()?));
        let found = found.filter(|(device, _)| chat.leaves().iter().any(|(_, leaf)| leaf == device));
        let Some((device, request)) = found else { return Ok(()) };
        let mut keys = Vec::new();
        for &(target, seq) in request.events.iter().take(REQUESTED_MAX) {
            if let Some(record) = self.readable(chat, target, seq)?.filter(|it| it.plaintext.is_for(&device))
            {
                keys.extend(seq.to_be_bytes().into_iter().chain(record.plaintext.key));
            }
        }
        let digest = digest(&keys);
        let is_needed = !keys.is_empty()
            && open.grants.iter().filter(|(_, other)| *other == digest).count() < GRANTS_ENOUGH;
        // With the member's number, one who repeats the requests of another user does not use up that user's share.
        let share = (device.user.0, open.member);
        if is_needed
            && self.granted.count(share, self.host.now().0, GRANT_COST + keys.len())
            && let Ok(sealed) = suite().hpke_seal(&request.public_key.to_vec().into(), INFO, None, &keys)
        {
            let enc = sealed.kem_output[..].try_into().map_err(failed)?;
            let grant =
                Grant { request: open.seq, key_id: open.key_id, digest, enc, ciphertext: sealed.ciphertext };
            self.ask(Relay { channel: chat.id, data: encoded(&(GRANT, grant))?.into() }).await?;
        }
        Ok(())
    }
}
