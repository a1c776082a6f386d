//! The record of all devices, and the rules that it must obey.

use std::collections::{BTreeMap, BTreeSet};

use throng_base::Rng;
use throng_mls::{Certificate, Device, RecoveryKey};
use throng_wire::event::Membership;
use throng_wire::{ChannelId, Event, EventKind, Seq, UserId, mls, varint};

use crate::check::Model;
use crate::counts::ChatCounts;

#[derive(Default)]
pub(super) struct Ledger {
    pub(super) channel: ChannelId,
    /// Number of messages that are still to be sent.
    pub(super) left: u64,
    pub(super) devices: usize,
    /// How often devices have arrived at a barrier.
    pub(super) arrived: usize,
    pub(super) is_created: bool,
    pub(super) recovery_keys: BTreeMap<UserId, RecoveryKey>,
    /// The senders and texts of acknowledged messages and edits.
    pub(super) sent: BTreeMap<Seq, (UserId, String)>,
    /// For each of them, the members without a key whom its sender had agreed to leave out.
    pub(super) left_out: BTreeMap<Seq, Vec<UserId>>,
    /// The events that at least one device can read in the end.
    readable: BTreeSet<Seq>,
    /// The messages that were sent when all devices were awake.
    pub(super) last_words: Vec<Seq>,
    /// The authenticator and the devices of each key epoch, as the first device saw them.
    epochs: BTreeMap<u64, (Vec<u8>, Vec<Certificate>)>,
    pub(super) counts: ChatCounts,
    pub(super) violations: Vec<String>,
}

impl Ledger {
    pub(super) fn new(left: u64, devices: usize, rng: &mut Rng) -> Self {
        let channel = ChannelId::group(core::array::from_fn(|_| rng.next_u64() as u8)).encrypted();
        Self { channel, left, devices, ..Self::default() }
    }

    pub(super) fn report(&mut self, model: &mut Model) {
        model.violations.append(&mut self.violations);
        model.chat.add(&core::mem::take(&mut self.counts));
    }

    /// All devices in a key epoch must have the same secrets.
    pub(super) fn compare(&mut self, device: &Device) {
        let Ok(Some((key_epoch, authenticator))) = device.authenticator(self.channel) else { return };
        let first = self.epochs.entry(key_epoch).or_insert_with(|| {
            self.counts.key_epochs += 1;
            (authenticator.clone(), device.devices(self.channel).expect("it has a group"))
        });
        if first.0 != authenticator {
            self.violations.push(format!("MLS: the group has forked in key epoch {key_epoch}"));
        }
    }

    pub(super) fn note_readable(&mut self, device: &Device, events: &[Event]) {
        let is_read =
            |event: &&Event| device.reveal(self.channel, event).expect("memory can be read").is_ok();
        self.readable.extend(events.iter().filter(is_read).map(|event| event.seq));
    }

    /// Checks a device against the events that the server still has. `own` is its certificate.
    pub(super) fn check(&mut self, device: &Device, own: &Certificate, events: &[Event]) {
        let mut present_epoch = None;
        let mut former = Vec::new();
        // Retention may have deleted the event with which the user has left.
        let is_own = |event: &&Event| {
            matches!(event.kind, EventKind::JOINED | EventKind::LEFT)
                && Membership::decode(&event.body).is_some_and(|it| it.user == own.user)
        };
        former.extend(events.iter().find(is_own).filter(|it| it.kind == EventKind::JOINED).map(|_| own.user));
        for event in events {
            let seq = event.seq;
            let member = Membership::decode(&event.body).map(|it| it.user);
            match event.kind {
                EventKind::LEFT => former.extend(member),
                EventKind::JOINED => former.retain(|user| Some(*user) != member),
                EventKind::COMMIT => {
                    let begun = varint::decode(&mut &event.body[..]).ok();
                    if present_epoch.is_some_and(|before| begun != Some(before + 1)) {
                        self.violations.push(format!(
                            "MLS: commit {seq} begins key epoch {begun:?} after {present_epoch:?}"
                        ));
                    }
                    present_epoch = begun;
                }
                _ => {}
            }
            let named = mls::key_epoch_of(&self.channel, &event.body);
            let Some((_, devices)) = named.and_then(|named| self.epochs.get(&named)) else { continue };
            if devices.iter().any(|device| former.contains(&device.user)) {
                self.violations.push(format!("MLS: event {seq} is encrypted for a former member"));
            }
            if devices.contains(own) || self.last_words.contains(&seq) {
                self.check_text(device, event);
            } else if former.contains(&own.user) {
                if device.reveal(self.channel, event).expect("memory can be read").is_ok() {
                    self.violations
                        .push(format!("MLS: a user reads event {seq} without having been a member"));
                }
            } else if !self.readable.contains(&seq) {
                self.counts.orphans += 1;
            } else if devices.iter().any(|it| it.user_key == own.user_key)
                || self.left_out.get(&seq).is_some_and(|users| !users.contains(&own.user))
            {
                self.counts.recovered += 1;
                self.check_text(device, event);
            }
        }
    }

    fn check_text(&mut self, device: &Device, event: &Event) {
        self.counts.decrypted += 1;
        let read = device.reveal(self.channel, event).expect("memory can be read");
        let read = read.map(|it| (it.sender, String::from_utf8_lossy(&it.content.body).into_owned()));
        let sent = self.sent.get(&event.seq);
        if !read.as_ref().is_ok_and(|read| sent.is_none_or(|sent| sent == read)) {
            self.violations
                .push(format!("MLS: an addressee reads event {} as {read:?}, not {sent:?}", event.seq));
        }
    }
}
