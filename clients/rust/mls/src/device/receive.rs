//! Follows the events of a channel: applies its commits, and decrypts its messages.

use mls_rs::MlsMessage;
use mls_rs::error::MlsError;
use mls_rs::group::{CommitEffect, ReceivedMessage};
use mls_rs::mls_rs_codec::MlsDecode;
use throng_wire::frame::{CommitSummary, Fetch, Freshness, Keys, ReadCommit, ResetChannel};
use throng_wire::limits::{COMMIT_PIECE_MAX, COMMIT_PIECES_MAX, PAGE_EVENTS_MAX};
use throng_wire::{ChannelId, Code, Epoch, Event, EventKind, Seq, UserId, mls, varint};

use crate::device::Device;
use crate::device::chat::{Absence, Chat, UNKNOWN_HISTORY};
use crate::device::history::{HISTORY, Plaintext, Record, Unreadable, prefix};
use crate::host::{Changes, Error};
use crate::identity::Certificate;
use crate::limits::{REARCHIVED, SPREAD, SPREAD_MAX, TREE_WIDTH_MAX};

impl Device {
    /// Decrypts the new events of a channel, and then commits if its members or their devices have changed, or this device has
    /// lost its keys. Call it for every encrypted channel whose head has moved.
    ///
    /// # Errors
    /// See [`Error`]. The device keeps the events decrypted until then.
    pub async fn update(&mut self, channel: ChannelId) -> Result<(), Error> {
        let mut chat = self.take_chat(channel).await?;
        self.catch_up(&mut chat).await?;
        if chat.progress.is_due {
            // Of many devices, few wait briefly, and their commit stops the others (Nonnenmacher and Biersack, 1999).
            let count = chat.leaves().len() as u32 + 1;
            let drawn = 1 + self.random() % u64::from(count);
            self.host.sleep(SPREAD_MAX.min(SPREAD * count) * drawn.ilog2() / count.ilog2().max(1)).await;
            match self.prepare(&mut chat, false).await {
                // These concern only those who want to send.
                Ok(()) | Err(Error::KeyChanged(_) | Error::NoDevice(_) | Error::Refused(_)) => {}
                Err(error) => return Err(error),
            }
            chat.progress.is_due = chat.group.is_none() && chat.progress.absence == Absence::Lost;
            self.save(&mut chat)?;
        }
        self.put_chat(chat);
        Ok(())
    }

    /// Handles all events up to the head.
    pub(crate) async fn catch_up(&mut self, chat: &mut Chat) -> Result<(), Error> {
        loop {
            let after = Seq(chat.progress.cursor);
            let epoch = Epoch(chat.progress.history);
            let limit = PAGE_EVENTS_MAX as u16;
            let freshness = Freshness::Linearizable;
            let page = match self
                .ask(Fetch { channel: chat.id, after, epoch, limit, freshness, is_current: false })
                .await?
            {
                Ok(page) => page,
                Err(reset) => {
                    self.skip(chat, reset).await?;
                    continue;
                }
            };
            for event in &page.events {
                self.handle(chat, event).await?;
                chat.progress.cursor = event.seq.0;
                chat.progress.ts = event.ts.0;
            }
            self.save(chat)?;
            if page.events.last().is_none_or(|last| last.seq >= page.head) {
                return Ok(());
            }
        }
    }

    /// Continues at the floor, or begins again if the server was restored from a backup.
    async fn skip(
        &mut self,
        chat: &mut Chat,
        ResetChannel { epoch, floor, head, .. }: ResetChannel,
    ) -> Result<(), Error> {
        let before = (chat.progress.cursor, chat.progress.history);
        if ![epoch.0, UNKNOWN_HISTORY].contains(&chat.progress.history) {
            if self.keys.iter().any(|(own, _)| own.history != epoch.0) {
                // The restored stock has packages whose private keys are gone.
                self.enroll(false).await?;
                self.keys.iter_mut().for_each(|(own, _)| own.history = epoch.0);
                self.save_own(Changes::new())?;
            }
            let from = prefix(HISTORY, chat.id, head.0.saturating_sub(REARCHIVED));
            self.archive_again(&[&[HISTORY], &chat.id.0[..]].concat(), from)?;
            *chat = self.begin_chat(chat.id).await?;
        }
        let floor = floor.0.saturating_sub(1);
        chat.progress.is_due |= floor > chat.progress.cursor;
        chat.progress.cursor = chat.progress.cursor.max(floor);
        chat.progress.history = epoch.0;
        match before == (chat.progress.cursor, chat.progress.history) {
            true => Err(Error::Refused(Code::PROTOCOL)),
            false => Ok(()),
        }
    }

    async fn handle(&mut self, chat: &mut Chat, event: &Event) -> Result<(), Error> {
        let place = (event.seq, event.ts, event.attributes.as_ref().target());
        let (sender, plaintext) = match event.kind {
            EventKind::COMMIT => {
                return self.advance(chat, varint::decode(&mut &event.body[..]).unwrap_or(0)).await;
            }
            EventKind::JOINED | EventKind::LEFT | EventKind::DEVICES => {
                chat.progress.is_due = true;
                chat.progress.is_reviewed = false;
                chat.progress.has_lost_member |= event.kind == EventKind::LEFT;
                return Ok(());
            }
            EventKind::CLOSED => {
                chat.group = None;
                return self.erase(chat.id, Seq(u64::MAX));
            }
            EventKind::DELETE => (UserId::NIL, Plaintext { kind: event.kind.0, ..Plaintext::default() }),
            _ => {
                // Erased events have no body, and those of other kinds are not encrypted.
                let Some(key_epoch) = mls::key_epoch_of(&chat.id, &event.body) else { return Ok(()) };
                self.advance(chat, key_epoch).await?;
                match self.decrypt(chat, event).await? {
                    Ok(found) => found,
                    Err(reason) => match Plaintext::of_failure(reason, event.kind) {
                        Some(failure) => (UserId::NIL, failure),
                        None => return Ok(()),
                    },
                }
            }
        };
        let record = Record::new(chat.id, place, sender, plaintext);
        self.record(&mut chat.changes, &record, false)
    }

    async fn decrypt(
        &mut self,
        chat: &mut Chat,
        event: &Event,
    ) -> Result<Result<(UserId, Plaintext), Unreadable>, Error> {
        if let Some(at) = chat.progress.unconfirmed.iter().position(|(body, _)| *body == event.body) {
            return Ok(Ok((self.user, chat.progress.unconfirmed.remove(at).1)));
        }
        let Some(group) = &mut chat.group else {
            return Ok(Err(if chat.progress.absence == Absence::Lost {
                Unreadable::Lost
            } else {
                Unreadable::Earlier
            }));
        };
        let message =
            match MlsMessage::from_bytes(&event.body).and_then(|it| group.process_incoming_message(it)) {
                Ok(ReceivedMessage::ApplicationMessage(message)) => message,
                Err(MlsError::CantProcessMessageFromSelf) => return Ok(Err(Unreadable::Lost)), // unless its ACK has recorded it
                _ => return Ok(Err(Unreadable::Damaged)),
            };
        let sender =
            group.member_at_index(message.sender_index).and_then(|it| Certificate::of(&it.signing_identity));
        let plaintext = Plaintext::mls_decode(&mut message.data()).ok().filter(|it| it.fits(event));
        let Some((sender, plaintext)) = sender.zip(plaintext) else { return Ok(Err(Unreadable::Damaged)) };
        Ok(if self.is_trusted(&sender).await? {
            Ok((sender.user, plaintext))
        } else {
            Err(Unreadable::Untrusted)
        })
    }

    /// Applies the commits up to a key epoch. All earlier messages must have been handled.
    pub(crate) async fn advance(&mut self, chat: &mut Chat, to: u64) -> Result<(), Error> {
        while chat.progress.key_epoch < to {
            let read = ReadCommit { channel: chat.id, key_epoch: chat.progress.key_epoch, piece: 0 };
            chat.progress.key_epoch = match self.ask(read).await {
                Ok(first) => self
                    .apply(chat, read, first.summary, first.data.to_vec())
                    .await
                    .map(|()| read.key_epoch + 1)?,
                Err(Error::Refused(Code::NO_TARGET)) => {
                    let oldest = self.ask(Keys { channel: chat.id, key: 0 }).await?.oldest;
                    if oldest <= read.key_epoch {
                        return Err(Error::Refused(Code::NO_TARGET));
                    }
                    chat.leave(Absence::Lost);
                    oldest
                }
                Err(error) => return Err(error),
            };
            let last = chat.group.as_ref().and_then(|group| group.roster().members_iter().last());
            if last.is_some_and(|member| member.index >= TREE_WIDTH_MAX) {
                chat.leave(Absence::Lost);
            }
            chat.progress.pending = None;
            chat.progress.sends = 0;
            chat.progress.is_reviewed = false;
        }
        Ok(())
    }

    async fn apply(
        &mut self,
        chat: &mut Chat,
        read: ReadCommit,
        summary: CommitSummary,
        mut data: Vec<u8>,
    ) -> Result<(), Error> {
        if let Some(own) = chat.progress.pending.take_if(|pending| pending.id == summary.id) {
            chat.group = self.mls()?.load(own.next);
            if own.added.is_empty() || own.commit.is_empty() {
                chat.progress.keyed = self.host.now().0;
            }
            return Ok(());
        }
        let commit_bytes = summary.commit_bytes as usize;
        let is_added = summary.added.contains(&mls::key_id(&self.mls()?.certificate.signature_key));
        let needed = match (is_added, &chat.group) {
            (true, _) => summary.pieces as usize,
            (false, Some(_)) => commit_bytes.div_ceil(COMMIT_PIECE_MAX),
            (false, None) => return Ok(()),
        };
        for piece in 1..needed.min(COMMIT_PIECES_MAX) {
            data.extend(self.ask(ReadCommit { piece: piece as u32, ..read }).await?.data);
        }
        let (commit, welcome) = data.split_at(commit_bytes.min(data.len()));
        if is_added && self.join(chat, welcome)? {
            return Ok(());
        }
        let group = chat.group.as_mut().filter(|_| !commit.is_empty());
        match group.map(|group| group.process_incoming_message(MlsMessage::from_bytes(commit)?)) {
            Some(Ok(ReceivedMessage::Commit(done))) if !done.is_external => match done.effect {
                CommitEffect::NewEpoch(_) => {}
                _ => chat.leave(if is_added { Absence::Lost } else { Absence::Removed }),
            },
            None if !is_added => chat.leave(Absence::Removed),
            _ => chat.leave(Absence::Lost),
        }
        Ok(())
    }

    /// Returns false if the Welcome is not for this device, or not valid.
    fn join(&mut self, chat: &mut Chat, welcome: &[u8]) -> Result<bool, Error> {
        let now = self.host.now().0;
        let (own, client) = self.keys.as_mut().ok_or(Error::Locked)?;
        let Ok(welcome) = MlsMessage::from_bytes(welcome) else { return Ok(false) };
        let named = welcome.welcome_key_package_references();
        let at = own.packages.iter().position(|it| named.iter().any(|name| name[..] == it.reference));
        let Some(at) = at else { return Ok(false) };
        let package = own.packages[at].clone();
        client.packages.insert(package.reference.clone(), package.data);
        let joined = client.client.join_group(None, &welcome, None).ok().map(|(group, _)| group);
        client.packages.delete(&package.reference);
        let next = Some(chat.progress.key_epoch + 1);
        let joined =
            joined.filter(|group| mls::key_epoch(&chat.id, group.group_id(), group.current_epoch()) == next);
        let Some(group) = joined else { return Ok(false) };
        chat.group = Some(group);
        // Other groups have the same keys of last resort, and so has an earlier state of this device.
        chat.progress.keyed = if package.is_last_resort { 0 } else { now };
        if !package.is_last_resort {
            chat.used.push(package.reference);
        }
        Ok(true)
    }
}
