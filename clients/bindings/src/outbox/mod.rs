//! Messages that the user has written and the server has not stored yet.
//!
//! The outbox of `throng-client` takes finished bytes. A file must be uploaded first, and encryption needs the members' current
//! keys, so messages wait here, and each chat hands over one at a time (`sender.rs`).

mod sender;

use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::time::UNIX_EPOCH;

use serde::{Deserialize, Serialize};
use throng_client::files::Upload;
use throng_wire::attributes::File;
use throng_wire::limits::FILES_MAX;
use throng_wire::{
    Action, Attributes, Cause, ChannelId, Code, Content, Event, EventKind, MemberNo, Reaction, Seq, ServerTs,
    varint,
};
use tokio::sync::{OwnedMutexGuard, watch};

use crate::error::{Result, ThrongError, id};
use crate::folder::Folder;
use crate::limits::{KEYS_POLL, SENT_KEPT, SESSION_WAIT, UNSENT_MAX};
use crate::session::Session;

/// A file to send. The outbox copies it, so the app may delete it afterwards.
#[derive(Clone, Debug, uniffi::Record)]
pub struct Attachment {
    pub path: String,
    /// Whether a picture is sent unchanged. Otherwise the server removes its metadata, such as the location, and makes a thumbnail.
    /// The server cannot do that in an encrypted chat, so there the app must remove the metadata itself, and set this flag.
    #[uniffi(default = false)]
    pub as_file: bool,
}

/// A message to send.
#[derive(Clone, Debug, Default, uniffi::Record)]
pub struct Draft {
    /// The web app renders the text as Markdown.
    #[uniffi(default = "")]
    pub text: String,
    /// At most ten files.
    #[uniffi(default = [])]
    pub files: Vec<Attachment>,
    /// The `seq` of the message that it answers.
    #[uniffi(default = None)]
    pub reply_to: Option<u64>,
    /// The `seq` of the first message of its thread.
    #[uniffi(default = None)]
    pub thread: Option<u64>,
    /// The numbers of the members whom it mentions. 0 stands for everyone.
    #[uniffi(default = [])]
    pub mentions: Vec<u32>,
}

/// The kind of an unsent message.
#[derive(Clone, Copy, Debug, PartialEq, uniffi::Enum, Serialize, Deserialize)]
pub enum SendKind {
    Message,
    Edit,
    Deletion,
    Reaction,
    ReactionRemoval,
}

/// A message, or a change to one, that the server has not stored yet.
#[derive(Clone, Debug, PartialEq, uniffi::Record)]
pub struct Unsent {
    pub id: u64,
    pub kind: SendKind,
    /// The `seq` of the message that it changes.
    pub target: Option<u64>,
    /// The text, or the emoji of a reaction.
    pub text: String,
    /// The paths of the outbox's copies of its files.
    pub files: Vec<String>,
    /// The progress of the files' upload, from 0 to 1.
    pub progress: f64,
    /// Why the send failed. A failed message stays until the app retries or discards it, and does not hold up later messages.
    pub failure: Option<ThrongError>,
}

/// A row of the outbox.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Entry {
    id: u64,
    channel: String,
    kind: SendKind,
    target: Option<u64>,
    text: String,
    reply_to: Option<u64>,
    thread: Option<u64>,
    /// The history in which the user has seen these events, or 0 before the first session.
    pub(crate) epoch: u64,
    mentions: Vec<u32>,
    files: Vec<Copy>,
    /// Set once the server may have received the entry. Any event of this device after this one belongs to the entry.
    after: Option<Head>,
    failure: Option<ThrongError>,
    #[serde(skip)]
    progress: f64,
    /// The number of its event, once the server has stored it. From then on, the entry exists only in memory.
    #[serde(skip)]
    seq: Option<u64>,
}

/// The newest event of a chat at some moment.
#[derive(Clone, Copy, Serialize, Deserialize)]
struct Head {
    seq: u64,
    /// Unix milliseconds, if the user can read the event.
    ts: Option<u64>,
}

impl Head {
    fn at(seq: Seq, ts: ServerTs) -> Self {
        Self { seq: seq.0, ts: Some(ts.0) }
    }

    fn is_older_than(self, ts: u64) -> bool {
        self.ts.is_some_and(|own| own < ts)
    }
}

#[derive(Clone, Serialize, Deserialize)]
struct Copy {
    /// Relative to the folder, whose path changes when iOS updates an app.
    path: String,
    as_file: bool,
    /// The upload that has begun, as JSON.
    upload: Option<String>,
}

impl Copy {
    fn upload(&self) -> Option<Upload> {
        Upload::from_json(self.upload.as_deref()?)
    }
}

impl Entry {
    pub(crate) fn new(channel: ChannelId, kind: SendKind, target: Option<u64>, draft: &Draft) -> Self {
        let Draft { text, reply_to, thread, mentions, .. } = draft.clone();
        let channel = channel.to_string();
        let files = Vec::new();
        Self {
            id: 0,
            channel,
            kind,
            target,
            text,
            reply_to,
            thread,
            epoch: 0,
            mentions,
            files,
            after: None,
            failure: None,
            progress: 0.0,
            seq: None,
        }
    }

    fn key(&self) -> String {
        format!("outbox/{:020}", self.id)
    }

    fn is_waiting(&self) -> bool {
        self.failure.is_none() && self.seq.is_none()
    }

    /// Whether it has failed because this device, or the other user of a direct chat, has no keys yet.
    fn waits_for_keys(&self) -> bool {
        match self.failure {
            Some(ThrongError::NoKey { .. }) => id(&self.channel).is_ok_and(|it: ChannelId| it.is_direct()),
            Some(ThrongError::Locked) => true,
            _ => false,
        }
    }

    pub(crate) fn names_event(&self) -> bool {
        self.target.or(self.reply_to).or(self.thread).is_some()
    }

    /// Whether it names an event of an earlier history (SPEC W-RST-4).
    fn is_stale(&self, epoch: u64) -> bool {
        ![0, epoch].contains(&self.epoch) && self.names_event()
    }

    /// Whether an event of this device can be this entry. A copy of the folder may be in use elsewhere. Erased and encrypted
    /// texts cannot be compared.
    fn may_be(&self, event: &Event, channel: ChannelId) -> bool {
        let is_hidden = event.body.is_empty() || channel.is_encrypted();
        self.content(&[]).is_ok_and(|own| own.kind == event.kind && (is_hidden || own.body == event.body))
    }

    /// Refuses what the server would refuse in any chat.
    fn content(&self, files: &[File]) -> Result<Content> {
        if [self.target, self.reply_to, self.thread]
            .iter()
            .flatten()
            .any(|seq| !(1..=varint::MAX).contains(seq))
        {
            return Err(Cause::EventNumber.into());
        }
        let target = Seq(self.target.unwrap_or_default());
        let content = match self.kind {
            SendKind::Message => {
                let attributes = self.attributes(files).map_err(|_| Cause::Attributes)?;
                Content { kind: EventKind::MESSAGE, attributes, body: self.text.clone().into() }
            }
            SendKind::Edit => Content::edit(target, self.text.clone()),
            SendKind::Deletion => Content::deletion(target),
            SendKind::Reaction | SendKind::ReactionRemoval => Content::reaction(
                target,
                Reaction { is_added: self.kind == SendKind::Reaction, emoji: &self.text },
            ),
        };
        Action::read(content.kind, content.attributes.as_ref(), &content.body)?;
        Ok(content)
    }

    fn attributes(
        &self,
        files: &[File],
    ) -> std::result::Result<Attributes, throng_wire::attributes::AttributesError> {
        let mut all =
            Attributes::NONE.with_mentions(&Vec::from_iter(self.mentions.iter().copied().map(MemberNo)))?;
        if let Some(seq) = self.reply_to {
            all = all.with_reply_to(Seq(seq))?;
        }
        if let Some(seq) = self.thread {
            all = all.with_thread(Seq(seq))?;
        }
        if files.is_empty() { Ok(all) } else { all.with_files_fitted(files) }
    }
}

pub(crate) struct Outbox {
    session: Arc<Session>,
    /// In the order of their ids.
    pub(crate) entries: watch::Sender<Vec<Entry>>,
    /// The chats that have a sender.
    senders: Mutex<HashSet<ChannelId>>,
    /// Held from the app's call until its entry is stored, so that no later one overtakes it.
    pub(crate) entrance: Arc<tokio::sync::Mutex<()>>,
}

impl Outbox {
    /// Loads the entries that the last run has left, and starts to send them.
    pub(crate) fn open(session: &Arc<Session>) -> Result<Arc<Self>> {
        let folder = &session.folder;
        let entries: Vec<Entry> = folder.all("outbox/")?;
        // A run may have ended after it copied the files and before it wrote their row.
        for copies in std::fs::read_dir(folder.file("outbox")).into_iter().flatten().flatten() {
            if !entries.iter().any(|entry| folder.file(&entry.key()) == copies.path()) {
                std::fs::remove_dir_all(copies.path())?;
            }
        }
        let channels = entries.iter().map(|entry| id(&entry.channel)).collect::<Result<Vec<_>>>()?;
        let session = Arc::clone(session);
        let entries = watch::Sender::new(entries);
        let outbox =
            Arc::new(Self { session, entries, senders: Mutex::default(), entrance: Default::default() });
        outbox.session.spawn(Arc::clone(&outbox).forget_sent())?;
        outbox.session.spawn(Arc::clone(&outbox).await_keys())?;
        channels.into_iter().try_for_each(|channel| outbox.send_in(channel)).map(|()| outbox)
    }

    /// Takes over the entries of an earlier login. The server would store those again that the earlier device has sent.
    pub(crate) fn inherit(folder: &Folder) -> Result<()> {
        for mut entry in folder.all::<Entry>("outbox/")?.into_iter().filter(|entry| entry.after.is_some()) {
            let detail =
                "The login has ended before the server answered. Look at the chat, and retry or discard it.";
            let error = throng_client::Error::Refused(Code::UNKNOWN_OUTCOME, detail.into());
            (entry.after, entry.failure) = (None, Some(error.into()));
            folder.put(&entry.key(), &entry)?;
        }
        Ok(())
    }

    /// Drops the entries that were stored before each new connection. If the server was restored, their events never arrive.
    async fn forget_sent(self: Arc<Self>) -> Result<()> {
        let mut statuses = self.session.status.subscribe();
        while statuses.changed().await.is_ok() {
            if self.session.is_online() {
                self.entries.send_if_modified(|entries| {
                    entries.extract_if(.., |entry| entry.seq.is_some()).count() > 0
                });
            }
        }
        Ok(())
    }

    /// Tries the messages again that wait for keys. A recipient's first device does not always cause an event.
    async fn await_keys(self: Arc<Self>) -> Result<()> {
        loop {
            self.session.online().await;
            self.resume_keyless(|_| true)?;
            tokio::time::sleep(KEYS_POLL).await;
        }
    }

    fn resume_keyless(self: &Arc<Self>, is_chosen: impl Fn(&Entry) -> bool) -> Result<()> {
        let chosen = |entry: &&Entry| entry.waits_for_keys() && is_chosen(entry);
        let ids = Vec::from_iter(self.entries.borrow().iter().filter(chosen).map(|entry| entry.id));
        for number in ids {
            self.update(number, |entry| entry.failure = None)?;
            self.send_in(id(&self.get(number)?.channel)?)?;
        }
        Ok(())
    }

    /// Notes why an entry has failed. If it waits for keys, so do the later ones, which must not overtake it.
    fn fail(&self, number: u64, error: ThrongError) -> Result<()> {
        self.update(number, |entry| (entry.after, entry.failure) = (None, Some(error.clone())))?;
        let failed = self.get(number)?;
        let follows =
            |entry: &&Entry| failed.waits_for_keys() && entry.channel == failed.channel && entry.is_waiting();
        let ids = Vec::from_iter(self.entries.borrow().iter().filter(follows).map(|entry| entry.id));
        ids.into_iter().try_for_each(|id| self.update(id, |entry| entry.failure = Some(error.clone())))
    }

    /// Waits until every message is stored or has failed.
    pub(crate) async fn idle(&self) {
        let _ = self.entries.subscribe().wait_for(|entries| !entries.iter().any(Entry::is_waiting)).await;
    }

    /// Waits a while for the messages that a chat has at present. Returns whether all are stored or have failed.
    pub(crate) async fn flush(&self, channel: ChannelId) -> bool {
        let channel = channel.to_string();
        let last = self.entries.borrow().last().map_or(0, |entry| entry.id);
        let waits = |entry: &Entry| entry.channel == channel && entry.id <= last && entry.is_waiting();
        let mut entries = self.entries.subscribe();
        tokio::time::timeout(SESSION_WAIT, entries.wait_for(|entries| !entries.iter().any(waits)))
            .await
            .is_ok()
    }

    pub(crate) fn has_unsent(&self) -> bool {
        self.entries.borrow().iter().any(|entry| entry.seq.is_none())
    }

    fn get(&self, id: u64) -> Result<Entry> {
        let found = self.entries.borrow().iter().find(|entry| entry.id == id && entry.seq.is_none()).cloned();
        found.ok_or_else(|| {
            ThrongError::invalid(
                "The outbox has no such message. It may have been sent or discarded. Use an id from `unsent`.",
            )
        })
    }

    pub(crate) async fn enqueue(
        self: &Arc<Self>,
        _turn: OwnedMutexGuard<()>,
        mut entry: Entry,
        files: &[Attachment],
    ) -> Result<u64> {
        entry.content(&[])?;
        if files.len() > FILES_MAX {
            return Err(Cause::TooManyFiles.into());
        }
        if entry.kind == SendKind::Message && entry.text.is_empty() && files.is_empty() {
            return Err(ThrongError::invalid("The message is empty. Give it a text or a file."));
        }
        if self.entries.borrow().len() >= UNSENT_MAX {
            return Err(ThrongError::unavailable(
                "The outbox is full. Wait for a connection, or discard failed messages.",
            ));
        }
        let now_us = UNIX_EPOCH.elapsed().unwrap_or_default().as_micros() as u64;
        entry.id = self.entries.borrow().last().map_or(now_us, |last| now_us.max(last.id + 1));
        for (index, Attachment { path: from, as_file }) in files.iter().enumerate() {
            let name = Path::new(from).file_name().unwrap_or_default().to_string_lossy();
            let path = format!("{}/{index}/{name}", entry.key());
            let copied = copy(Path::new(from), self.session.folder.file(&path)).await;
            copied.map_err(|error| {
                ThrongError::invalid(format!("{from:?} cannot be copied: {error}. Give the path of a file."))
            })?;
            entry.files.push(Copy { path, as_file: *as_file, upload: None });
        }
        self.session.folder.put(&entry.key(), &entry)?;
        let number = entry.id;
        let channel = id(&entry.channel)?;
        self.resume_keyless(|earlier| earlier.channel == entry.channel)?;
        self.entries.send_modify(|entries| entries.push(entry));
        self.send_in(channel).map(|()| number)
    }

    pub(crate) fn retry(self: &Arc<Self>, number: u64) -> Result<()> {
        self.update(number, |entry| {
            entry.failure = None;
            if entry.is_stale(self.session.epoch()) {
                (entry.reply_to, entry.thread) = (None, None); // a change has no meaning without its target, and fails again
            }
        })?;
        self.send_in(id(&self.get(number)?.channel)?)
    }

    pub(crate) fn discard(&self, id: u64) -> Result<()> {
        let entry = self.get(id)?;
        if entry.after.is_some() {
            return Err(ThrongError::invalid(
                "The message is on its way, or waits for slow mode or a limit. Delete it once it is sent.",
            ));
        }
        self.remove(&entry, None)?;
        let uploads = Vec::from_iter(entry.files.iter().filter_map(Copy::upload));
        let session = Arc::clone(&self.session);
        let cancel = async move {
            for upload in uploads {
                session.cancel(&upload).await;
            }
            Ok(())
        };
        self.session.spawn(cancel).map(drop)
    }

    /// Changes an entry, on disk first.
    fn update(&self, id: u64, change: impl FnOnce(&mut Entry)) -> Result<()> {
        let mut entry = self.get(id)?;
        change(&mut entry);
        self.session.folder.put(&entry.key(), &entry)?;
        self.modify(id, |old| *old = entry);
        Ok(())
    }

    /// Changes an entry in memory.
    fn modify(&self, id: u64, change: impl FnOnce(&mut Entry)) {
        self.entries.send_modify(|entries| _ = entries.iter_mut().find(|entry| entry.id == id).map(change));
    }

    /// Deletes an entry from the disk. If it has an event, timelines show it until that arrives.
    fn remove(&self, entry: &Entry, seq: Option<Seq>) -> Result<()> {
        self.session.folder.delete(&entry.key())?;
        let _ = std::fs::remove_dir_all(self.session.folder.file(&entry.key())); // or at the next start
        self.modify(entry.id, |entry| entry.seq = seq.map(|seq| seq.0));
        self.entries.send_modify(|entries| {
            entries.retain(|other| other.id != entry.id || seq.is_some());
            let mut excess =
                entries.iter().filter(|entry| entry.seq.is_some()).count().saturating_sub(SENT_KEPT);
            entries.retain(|entry| {
                let goes = excess > 0 && entry.seq.is_some();
                excess -= usize::from(goes);
                !goes
            });
        });
        Ok(())
    }

    /// Returns the unsent messages for a timeline that has the events through `head`. `own` is its newest event from this device.
    pub(crate) fn unsent(&self, channel: ChannelId, head: u64, own: u64) -> Vec<Unsent> {
        let channel = channel.to_string();
        let has_arrived = |entry: &Entry| {
            entry.after.is_some_and(|after| own > after.seq) || entry.seq.is_some_and(|seq| head >= seq)
        };
        let shown = |entry: &Entry| Unsent {
            id: entry.id,
            kind: entry.kind,
            target: entry.target,
            text: entry.text.clone(),
            files: entry
                .files
                .iter()
                .map(|copy| self.session.folder.file(&copy.path).to_string_lossy().into())
                .collect(),
            progress: entry.progress,
            failure: entry.failure.clone(),
        };
        let entries = self.entries.borrow();
        entries.iter().filter(|entry| entry.channel == channel && !has_arrived(entry)).map(shown).collect()
    }
}

async fn copy(from: &Path, to: PathBuf) -> std::io::Result<()> {
    tokio::fs::create_dir_all(to.parent().unwrap_or(&to)).await?;
    tokio::fs::copy(from, &to).await?;
    tokio::fs::File::open(&to).await?.sync_all().await
}
