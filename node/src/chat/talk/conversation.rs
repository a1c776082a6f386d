//! Opens a conversation, and keeps the names of its members.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use throng_client::encryption::Encryption;
use throng_client::{Client, ClientOptions, Cursor, Error, Start, Subscription};
use throng_wire::attributes::EVERYONE;
use throng_wire::event::Membership;
use throng_wire::frame::{Member, MemberList, MembersPage, Open};
use throng_wire::limits::{MENTIONS_MAX, SYNC_ENTRIES_MAX};
use throng_wire::{ChannelId, Code, Content, Event, EventKind, MemberNo, Seq, UserId};

use super::{NO_MAJORITY, NOT_STORED, close, encryption, failed, input, patiently};
use crate::chat::connect::{self, Connection};
use crate::chat::device::{Device, Use};
use crate::chat::names::Names;
use crate::cli::{ConnectArgs, ConversationArgs};
use crate::error::Failure;

/// Pauses before the searches for a group, milliseconds. Inboxes get a new group shortly after it was created.
const SEARCH_PAUSES_MS: [u64; 5] = [0, 100, 400, 1_500, 3_000];

/// An open direct chat or group.
pub(super) struct Conversation {
    pub(super) client: Client,
    pub(super) options: ClientOptions,
    /// Only for an encrypted channel.
    pub(super) encryption: Option<Encryption>,
    /// Keeps the device locked while the conversation is open.
    _device: Option<Device>,
    pub(super) channel: ChannelId,
    /// The newest event when the conversation was opened.
    pub(super) head: Seq,
    pub(super) me: MemberNo,
    pub(super) names: Names,
    /// Present and former members.
    pub(super) members: BTreeMap<MemberNo, UserId>,
    /// The newest messages that were printed without their texts, and whose keys may still come.
    pub(super) placeholders: VecDeque<Event>,
    /// The safety code that was printed last, and its user.
    pub(super) compared: Option<(UserId, String)>,
}

/// Connects as the user that the arguments name.
pub(super) async fn sign_in(args: &ConnectArgs, purpose: Use) -> Result<(Connection, Names), Failure> {
    let mut names = Names::open(&args.accounts, &args.data_dir).await?;
    let subject = names.subject(&args.user).await?;
    let state = format!("not connected to {} yet", args.server);
    let connection = patiently(&state, connect::connect(args, &subject, purpose)).await?;
    Ok((connection, names))
}

impl Conversation {
    pub(super) async fn open(
        args: &ConnectArgs,
        which: &ConversationArgs,
        purpose: Use,
    ) -> Result<Self, Failure> {
        let (Connection { client, device: _device, options }, mut names) = sign_in(args, purpose).await?;
        let not_opened = |error: Error| failed("cannot open the conversation", &error);
        let state =
            format!("{} has not opened the conversation yet: its shard may have no leader", args.server);
        let mut peer = None;
        let mut channel = match (&which.with, &which.group) {
            (Some(other), _) => {
                let open =
                    Open { peer: *peer.insert(names.user(other).await?), is_encrypted: which.encrypted };
                patiently(&state, client.ask(open)).await.map_err(not_opened)?.channel
            }
            (None, group) => find_group(&client, group.as_deref().unwrap_or_default()).await?,
        };
        if let Some(name) = which.group.as_deref().filter(|name| name.parse::<ChannelId>().is_err()) {
            encryption::pin_group(args, &client, name, channel)?;
        }
        if which.encrypted && !channel.is_encrypted() {
            return Err(Failure::Config("this group is not encrypted".into()));
        }
        if peer.is_some() && !which.encrypted && purpose == Use::Send {
            encryption::warn_of_plain(args, &client, channel).await;
        }
        if channel.is_encrypted() && purpose == Use::Read {
            // Reading changes the keys of a device, so it cannot be shared.
            close(&client).await?;
            return Box::pin(Self::open(args, which, Use::Send)).await;
        }
        let encryption =
            if channel.is_encrypted() { Some(encryption::unlock(args, &client).await?) } else { None };
        if let Some((encryption, peer)) = encryption.as_ref().zip(peer) {
            let opened = encryption.device().await.open_direct(peer).await;
            channel = opened.map_err(|e| failed("cannot open the conversation", &e))?;
        }
        let own = patiently(NO_MAJORITY, client.settings(channel)).await.map_err(not_opened)?;
        let head = own.head;
        let me = own.member;
        let mut conversation = Self {
            client,
            options,
            encryption,
            _device,
            channel,
            head,
            me,
            names,
            members: BTreeMap::new(),
            placeholders: VecDeque::new(),
            compared: None,
        };
        conversation.load_members(MemberList::All).await?;
        conversation.check_keys().await?;
        Ok(conversation)
    }

    /// Returns the users of a list, and loads their names.
    pub(super) async fn load_members(&mut self, list: MemberList) -> Result<Vec<Member>, Failure> {
        let mut all: Vec<Member> = Vec::new();
        loop {
            let after = all.last().map_or(MemberNo(0), |last| last.member);
            let page = patiently(NO_MAJORITY, self.client.members(self.channel, list, after)).await;
            let MembersPage { members: page, more, .. } =
                page.map_err(|e| failed("cannot list the members", &e))?;
            self.names.load(&page.iter().map(|member| member.user).collect::<Vec<_>>()).await?;
            self.members.extend(page.iter().map(|member| (member.member, member.user)));
            all.extend(&page);
            if !more || page.is_empty() {
                return Ok(all);
            }
        }
    }

    /// Loads the name of the member who joins or leaves with this event, if it is such an event.
    pub(super) async fn note_member(&mut self, event: &Event) -> Result<(), Failure> {
        if matches!(event.kind, EventKind::JOINED | EventKind::LEFT)
            && let Some(Membership { user, member }) = Membership::decode(&event.body)
            && self.members.insert(member, user).is_none()
        {
            self.names.load(&[user]).await?;
            self.check_name(user).await?;
        }
        Ok(())
    }

    pub(super) fn user_of(&self, member: MemberNo) -> Option<UserId> {
        self.members.get(&member).copied()
    }

    pub(super) fn name_of(&self, user: &UserId) -> String {
        self.names.of(user).map_or_else(|| user.to_string(), str::to_owned)
    }

    /// Sends the message of `throng send`, and returns its number.
    pub(super) async fn store(&self, content: Content) -> Result<Seq, Failure> {
        let sent = patiently(NOT_STORED, self.publish(content)).await;
        sent.map_err(|error| Failure::runtime("the message was not stored", self.explain(&error)))
    }

    pub(super) fn name(&self, member: MemberNo) -> String {
        let name = self.members.get(&member).and_then(|user| self.names.of(user));
        name.map_or_else(|| format!("member {member}"), str::to_owned)
    }

    /// Returns a message with this text. It mentions the members whose names follow an @.
    pub(super) async fn message(&mut self, text: &str) -> Result<Content, Failure> {
        let mut mentioned = Vec::new();
        for name in input::mentions(text).take(MENTIONS_MAX) {
            let user = self.names.user(name).await?;
            let member = self.members.iter().rfind(|(_, other)| **other == user).map(|(member, _)| *member);
            mentioned.extend(if name.eq_ignore_ascii_case("everyone") { Some(EVERYONE) } else { member });
        }
        let mut content = Content::from(text.to_owned());
        if !mentioned.is_empty() {
            content.attributes = content.attributes.with_mentions(&mentioned).expect("50 numbers fit");
        }
        Ok(content)
    }

    pub(super) async fn subscribe(&self, after: Seq) -> Result<Subscription, Failure> {
        self.report_readers(after).await?;
        let subscribed = self.client.subscribe(self.channel, Start::After(Cursor::after(after))).await;
        subscribed.map_err(|e| failed("cannot subscribe to the conversation", &e))
    }
}

/// Returns the group with this id, or the only one with this name.
async fn find_group(client: &Client, name: &str) -> Result<ChannelId, Failure> {
    if let Ok(id) = name.parse() {
        return Ok(id);
    }
    for pause in SEARCH_PAUSES_MS {
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let found = patiently(NO_MAJORITY, groups_named(client, name)).await;
        match found.map_err(|e| failed("cannot list the groups", &e))?[..] {
            [] => {}
            [only] => return Ok(only),
            [one, other, ..] => {
                let text =
                    format!("several groups have the name {name:?}; use an id, such as {one} or {other}");
                return Err(Failure::Runtime(text));
            }
        }
    }
    let text =
        format!("none of the user's {SYNC_ENTRIES_MAX} newest chats has the name {name:?}; use its id");
    Err(Failure::Runtime(text))
}

async fn groups_named(client: &Client, name: &str) -> Result<Vec<ChannelId>, Error> {
    let newest = client.newest(SYNC_ENTRIES_MAX as u16).await?;
    let mut found = Vec::new();
    for entry in newest.iter().filter(|entry| !entry.channel.is_direct() && !entry.has_left) {
        match client.settings(entry.channel).await {
            Ok(state) if *state.values().name == *name => found.push(entry.channel),
            Ok(_) | Err(Error::Refused(Code::NOT_FOUND, _)) => {}
            Err(error) => return Err(error),
        }
    }
    Ok(found)
}
