//! Sends the entries of one chat, one after the other.
//!
//! ```text
//!   upload ─► note the chat's head in the entry ─► encrypt, publish ─► delete the entry
//! ```
//!
//! The app may be killed at any point. If the next run finds the note, the outbox of `throng-client` may hold the message, or the
//! server may. So the sender waits until that outbox is empty for the chat, and looks for an event of this device after the noted
//! head. It sends the entry again only if it finds no such event. A restore of the server makes numbers repeat, so the note also has
//! the time of the head.

use std::sync::Arc;

use throng_client::files::{File, Treatment, Upload};
use throng_client::{Cursor, Error, RESTORED};
use throng_wire::frame::Freshness;
use throng_wire::{ChannelId, Code, Event, Seq};

use super::{Entry, Head, Outbox};
use crate::error::{Result, ThrongError};
use crate::limits::{ANSWER_POLL, DEVICE_HOLD, PAGE_EVENTS, RETRY_AFTER};
use crate::runtime::lock;
use crate::session::Session;

impl Outbox {
    pub(super) fn send_in(self: &Arc<Self>, channel: ChannelId) -> Result<()> {
        if lock(&self.senders).insert(channel) {
            self.session.spawn(
                Sender { session: Arc::clone(&self.session), outbox: Arc::clone(self), channel, head: None }
                    .run(),
            )?;
        }
        Ok(())
    }
}

struct Sender {
    session: Arc<Session>,
    outbox: Arc<Outbox>,
    channel: ChannelId,
    /// An event at or after the last send of this device, if one is known.
    head: Option<Head>,
}

impl Sender {
    async fn run(mut self) -> Result<()> {
        while let Some(entry) = self.next() {
            self.session.online().await;
            let result = self.send(&entry).await;
            self.head = result.as_ref().ok().copied();
            let session = &self.session;
            match result {
                _ if self.outbox.get(entry.id).is_err() => {} // it was discarded
                Ok(head) => self.outbox.remove(&entry, Some(Seq(head.seq)))?,
                Err(error) if error.has_code(Code::UNCHANGED) => self.outbox.remove(&entry, None)?,
                Err(error) if error.is_temporary() || error.has_code(Code::UNKNOWN_OUTCOME) => {
                    let mut occasions = session.occasions.subscribe();
                    let _ = tokio::time::timeout(RETRY_AFTER, occasions.changed()).await;
                }
                // The outcome is unknown, so the note stays for the next run.
                Err(error @ (ThrongError::Storage { .. } | ThrongError::Closed | ThrongError::LoggedOut))
                    if self.outbox.get(entry.id)?.after.is_some() =>
                {
                    return Err(error);
                }
                Err(error) => self.outbox.fail(entry.id, error)?,
            }
        }
        lock(&self.outbox.senders).remove(&self.channel);
        Ok(())
    }

    /// The entry with an unknown outcome comes first, even if an older one was retried meanwhile.
    fn next(&self) -> Option<Entry> {
        let channel = self.channel.to_string();
        let entries = self.outbox.entries.borrow();
        let waiting = entries.iter().filter(|entry| entry.channel == channel && entry.is_waiting());
        waiting.min_by_key(|entry| (entry.after.is_none(), entry.id)).cloned()
    }

    async fn send(&self, entry: &Entry) -> Result<Head> {
        let Self { session, channel, .. } = self;
        if let Some(after) = entry.after {
            if let Some(event) = self.find(entry, after).await? {
                return Ok(Head::at(event.seq, event.ts));
            }
            self.outbox.update(entry.id, |entry| entry.after = None)?;
        }
        let mut entries = self.outbox.entries.subscribe();
        let mut occasions = session.occasions.subscribe();
        let files = tokio::select! {
            files = self.upload_all(entry) => files?,
            _ = entries.wait_for(|entries| entries.iter().all(|other| other.id != entry.id)) => return Err(ThrongError::Closed),
            _ = occasions.changed() => return Err(ThrongError::unavailable("The connection has changed.")),
        };
        let content = entry.content(&files)?;
        let head = match self.head {
            Some(head) => head,
            None => {
                let seq = session.head(*channel).await?;
                Head { seq: seq.0, ts: self.time_of(seq).await? }
            }
        };
        if entry.is_stale(session.client.saved_state().await?.epoch.unwrap_or_default().0) {
            return Err(Error::Refused(Code::STALE_EPOCH, RESTORED.into()).into());
        }
        self.outbox.update(entry.id, |entry| entry.after = Some(head))?;
        if !channel.is_encrypted() {
            let ack = session.client.publish(*channel, content).await?;
            return Ok(Head::at(ack.seq, ack.ts));
        }
        let encryption = session.encryption().await?;
        let mut device = encryption.device().await;
        // Slow mode can hold a send for hours, and all encrypted chats need the device. The client retries without holding it.
        let is_held = async {
            loop {
                tokio::time::sleep(DEVICE_HOLD).await;
                if self.is_in_client().await? {
                    return Err(ThrongError::unavailable("The message waits in the client's outbox."));
                }
            }
        };
        tokio::select! {
            sent = device.send(*channel, content) => Ok(sent.map(|(seq, ts)| Head::at(seq, ts))?),
            held = is_held => held,
        }
    }

    /// Whether the outbox of `throng-client` has a send of this chat, which it repeats until it is answered.
    async fn is_in_client(&self) -> Result<bool> {
        Ok(self.session.store.unsent().await?.iter().any(|send| send.channel == self.channel))
    }

    /// Returns the time of an event, unless the user cannot read it.
    async fn time_of(&self, seq: Seq) -> Result<Option<u64>> {
        let Some(before) = seq.0.checked_sub(1) else { return Ok(None) };
        match self
            .session
            .client
            .fetch(self.channel, Cursor::after(Seq(before)), 1, Freshness::AtLeast(seq))
            .await
        {
            Err(Error::Reset { floor, .. }) if floor > seq => Ok(None),
            page => Ok(page?.events.first().filter(|event| event.seq == seq).map(|event| event.ts.0)),
        }
    }

    /// Finds the event of a send whose outcome is unknown.
    async fn find(&self, entry: &Entry, noted: Head) -> Result<Option<Event>> {
        let Self { session, channel, .. } = self;
        while self.is_in_client().await? {
            tokio::time::sleep(ANSWER_POLL).await;
            session.online().await;
        }
        let head = session.head(*channel).await?;
        let mut after = head.min(Seq(noted.seq));
        // Only after a restore can an event with such a number be newer than the note.
        while self.time_of(after).await?.is_some_and(|ts| noted.is_older_than(ts)) {
            after = Seq(after.0.saturating_sub(PAGE_EVENTS.into()));
        }
        let is_entry = |event: &&Event| {
            session.has_sent(event)
                && entry.may_be(event, *channel)
                && (event.seq.0 > noted.seq || noted.is_older_than(event.ts.0))
        };
        while after < head {
            let page = session
                .client
                .fetch(*channel, Cursor::after(after), PAGE_EVENTS, Freshness::AtLeast(head))
                .await;
            let events = match page {
                Err(Error::Reset { floor, .. }) if floor > after.next() => {
                    after = Seq(floor.0 - 1);
                    continue;
                }
                page => page?.events,
            };
            if let Some(event) = events.iter().find(is_entry) {
                return Ok(Some(event.clone()));
            }
            after = events.last().map_or(head, |last| last.seq.max(after.next()));
        }
        Ok(None)
    }

    async fn upload_all(&self, entry: &Entry) -> Result<Vec<File>> {
        let mut files = Vec::new();
        for index in 0..entry.files.len() {
            let path = self.session.folder.file(&entry.files[index].path);
            let begun = entry.files[index].upload();
            let resumed = match begun.as_ref().filter(|upload| upload.path() == path) {
                Some(upload) => self.upload(entry, index, upload).await.map(Some),
                None => Ok(None),
            };
            files.push(match resumed {
                Ok(Some(file)) => file,
                Err(error) if error.is_temporary() => return Err(error),
                // An upload expires after 12 hours.
                Ok(None) | Err(_) => {
                    if let Some(old) = &begun {
                        self.session.cancel(old).await;
                    }
                    self.upload(entry, index, &self.begin(entry, index).await?).await?
                }
            });
        }
        Ok(files)
    }

    async fn begin(&self, entry: &Entry, index: usize) -> Result<Upload> {
        let Self { session, channel, .. } = self;
        let path = session.folder.file(&entry.files[index].path);
        let treatment = if entry.files[index].as_file { Treatment::AsFile } else { Treatment::Photo };
        let upload = session.transfer(|| session.files.begin(*channel, &path, treatment)).await?;
        self.outbox.update(entry.id, |entry| entry.files[index].upload = Some(upload.to_json()))?;
        Ok(upload)
    }

    async fn upload(&self, entry: &Entry, index: usize, upload: &Upload) -> Result<File> {
        let session = &self.session;
        let progress = |bytes: u64| {
            let share =
                (index as f64 + bytes as f64 / upload.size().max(1) as f64) / entry.files.len() as f64;
            self.outbox.modify(entry.id, |entry| entry.progress = share);
        };
        session.transfer(|| session.files.upload(upload, progress)).await
    }
}
