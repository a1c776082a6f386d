//! Encrypts and sends.

use throng_wire::attributes::{FILES, MENTIONS, SILENT, TARGET, THREAD};
use throng_wire::limits::ENCRYPTED_MEMBERS_MAX;
use throng_wire::{Action, Attributes, Cause, ChannelId, Code, Content, EventKind, Seq, ServerTs, UserId};

use crate::device::Device;
use crate::device::chat::Chat;
use crate::device::history::{Plaintext, Record};
use crate::host::Error;
use crate::limits::{ATTEMPTS_MAX, UNCONFIRMED_MAX};

impl Device {
    /// Sends a message or a change of one, for the devices that the members have now. Returns its number and time.
    ///
    /// # Errors
    /// [`Error::KeyChanged`], [`Error::NoDevice`], [`Error::NoKey`] and [`Error::Locked`] if nothing was sent; otherwise see [`Error`].
    pub async fn send(&mut self, channel: ChannelId, content: Content) -> Result<(Seq, ServerTs), Error> {
        Action::read(content.kind, content.attributes.as_ref(), &content.body)?;
        if !channel.is_encrypted() {
            return Err(Cause::NotEncrypted.into());
        }
        if content.attributes.as_ref().files().iter().any(|file| file.key.is_none()) {
            return Err(Cause::Plaintext.into());
        }
        if matches!(content.kind, EventKind::DELETE | EventKind::PIN) {
            return self.host.publish(channel, content).await;
        }
        let mut chat = self.take_chat(channel).await?;
        let plaintext = self.plaintext(channel, &content)?;
        let mut sent = Err(Cause::StaleKeys.into());
        for _ in 0..ATTEMPTS_MAX {
            if !chat.progress.is_reviewed
                || chat.group.is_none()
                || chat.progress.pending.is_some()
                || self.is_worn(&chat)
            {
                self.prepare(&mut chat, true).await?;
            }
            sent = self.attempt(&mut chat, &content, plaintext.clone()).await;
            if !matches!(sent, Err(Error::Refused(Code::STALE_KEYS, _))) {
                break;
            }
            chat.progress.is_reviewed = false;
        }
        self.save(&mut chat)?;
        self.put_chat(chat);
        sent
    }

    /// Agrees that the members of an [`Error::NoKey`] will never read what this device sends until they have a key.
    ///
    /// # Errors
    /// See [`Error`].
    pub async fn send_without(&mut self, channel: ChannelId, users: &[UserId]) -> Result<(), Error> {
        let mut chat = self.take_chat(channel).await?;
        let waived = &mut chat.progress.waived;
        *waived =
            users.iter().map(|user| user.0).chain(waived.drain(..)).take(ENCRYPTED_MEMBERS_MAX).collect();
        self.save(&mut chat)
    }

    /// An edit repeats the attributes of its message, because it erases the ciphertext that has them.
    fn plaintext(&self, channel: ChannelId, content: &Content) -> Result<Plaintext, Error> {
        let own = content.attributes.as_ref();
        let Some(target) = own.target().filter(|_| content.kind == EventKind::EDIT) else {
            return Ok(Plaintext::of(content));
        };
        let before = self.message(channel, target)?.map_err(|_| Cause::NoMessage)?.content.attributes;
        let kept = before.as_ref().iter().filter(|(id, _)| own.get(*id).is_none());
        let attributes = Attributes::new(own.iter().chain(kept)).map_err(|_| Cause::Attributes)?;
        Ok(Plaintext::of(&Content { attributes, ..content.clone() }))
    }

    async fn attempt(
        &mut self,
        chat: &mut Chat,
        content: &Content,
        mut plaintext: Plaintext,
    ) -> Result<(Seq, ServerTs), Error> {
        let envelope = self.seal(chat, &mut plaintext)?;
        let group = chat.group.as_mut().ok_or(Cause::StaleKeys)?;
        let body = group.encrypt_application_message(&plaintext.key, envelope)?.to_bytes()?;
        let unconfirmed = &mut chat.progress.unconfirmed;
        unconfirmed.drain(..unconfirmed.len().saturating_sub(UNCONFIRMED_MAX - 1));
        unconfirmed.push((body.clone(), plaintext.clone()));
        chat.progress.sends += 1;
        self.save(chat)?; // the key of this message must never be used again
        let sealed = Content { kind: content.kind, attributes: bare(&content.attributes), body: body.into() };
        let sent = self.host.publish(chat.id, sealed).await;
        if let Ok((seq, ts)) = sent {
            let record =
                Record::new(chat.id, (seq, ts, content.attributes.as_ref().target()), self.user, plaintext);
            self.record(&mut chat.changes, &record, false)?;
            if seq.0 <= chat.progress.cursor {
                self.pull_lines(chat, seq.0)?;
            }
        }
        if matches!(sent, Ok(_) | Err(Error::Refused(Code::STALE_KEYS, _))) {
            chat.progress.unconfirmed.pop();
        }
        sent
    }
}

/// The attributes that servers act on (SPEC W-KEY-3).
fn bare(attributes: &Attributes) -> Attributes {
    let blobs: Vec<u8> = attributes.as_ref().blobs().flat_map(|blob| blob.0.into_iter().chain([0])).collect();
    let kept = attributes.as_ref().iter().filter_map(|(id, value)| match id {
        TARGET | THREAD | MENTIONS | SILENT => Some((id, value)),
        FILES => Some((id, &blobs[..])),
        _ => None,
    });
    Attributes::new(kept).expect("a part of valid attributes is valid")
}
