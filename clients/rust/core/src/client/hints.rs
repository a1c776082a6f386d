//! Typing and presence: commands of the user, and frames from the server.

use throng_base::{Full, Instant};
use throng_wire::frame::{Frame, Presence, PresenceStatus, PresenceUpdate, Typing, TypingUpdate};
use throng_wire::limits::WATCHED_USERS_MAX;
use throng_wire::{ChannelId, UserId};

use super::Client;
use crate::event::ClientEvent;
use crate::requests::Owner;

impl Client {
    /// Reports that the user is typing in a subscribed channel. Call it for every keystroke: the client sends one frame
    /// every 3 s. A send ends the typing.
    pub fn typing(&mut self, now: Instant, channel: ChannelId) {
        if self.is_open() && self.has_room() && self.hints.began(now, channel) {
            self.transmit(&Frame::Typing(Typing { channel, has_stopped: false }));
            self.flush(now);
        }
    }

    /// Reports that the user has discarded the message.
    pub fn stop_typing(&mut self, now: Instant, channel: ChannelId) {
        if self.hints.ended(channel) && self.is_open() {
            self.transmit(&Frame::Typing(Typing { channel, has_stopped: true }));
            self.flush(now);
        }
    }

    /// Watches the presence of these users, for instance of those on screen, instead of the previous ones. Each is
    /// reported as [`ClientEvent::Presence`] when it is known and whenever it changes, across reconnects. Only users
    /// with whom the user has a direct channel are visible.
    ///
    /// # Errors
    /// [`Full`] if there are more than [`WATCHED_USERS_MAX`].
    pub fn watch(&mut self, now: Instant, users: Vec<UserId>) -> Result<(), Full<Vec<UserId>>> {
        if users.len() > WATCHED_USERS_MAX {
            return Err(Full(users));
        }
        self.hints.watch(users);
        self.hints.due = Some(now);
        self.work(now);
        Ok(())
    }

    /// Sets whether the user appears offline to others while this client is connected.
    pub fn set_invisible(&mut self, now: Instant, is_invisible: bool) {
        if core::mem::replace(&mut self.hints.is_invisible, is_invisible) != is_invisible {
            self.hints.due = Some(now);
            self.work(now);
        }
    }

    /// Sends the watch list if the server does not have it.
    pub(super) fn work_hints(&mut self, now: Instant) {
        if self.hints.due.is_some_and(|due| due <= now) && self.may_request() {
            self.hints.due = None;
            let request = self.requests.add_own(self.question(now), Owner::Watch);
            let is_invisible = self.hints.is_invisible;
            let users = self.hints.watched().to_vec();
            self.transmit(&Frame::Presence(Presence { request, is_invisible, users }));
        }
    }

    pub(super) fn typing_update(&mut self, now: Instant, update: TypingUpdate) {
        let TypingUpdate { channel, members } = update;
        if self.hints.listed(now, channel, &members) {
            self.emit(ClientEvent::Typing { channel, members });
        }
    }

    /// Reports the presence of watched users. The last status stays valid if the server answers that it does
    /// not know the current one (SPEC W-PRES-5).
    pub(super) fn presence_update(&mut self, update: PresenceUpdate) {
        if let Some(request) = update.request
            && let Some(Owner::Watch) = self.requests.owner(request)
        {
            self.requests.finish(request);
        }
        for user in update.users.into_iter().filter(|user| user.status != PresenceStatus::Unknown) {
            self.emit(ClientEvent::Presence(user));
        }
    }

    /// Drops lists of typing members that the server no longer repeats.
    pub(super) fn expire_hints(&mut self, now: Instant) {
        while let Some(channel) = self.hints.expire(now) {
            self.emit(ClientEvent::Typing { channel, members: Vec::new() });
        }
    }
}
