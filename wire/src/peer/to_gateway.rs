//! [`ToGateway`] to protobuf and back.

use core::net::SocketAddr;

use super::proto::{self, GatewayWhat};
use super::to_router::{class, epoch, kind, settings, ts, users};
use crate::attributes::AttributesRef;
use crate::change::{ContentState, EventChange, ReactionCount};
use crate::error::DecodeError;
use crate::event::{Event, Origin};
use crate::frame::{
    ChannelClass, Consent, InboxFlags, Member, Mention, PresenceStatus, Progress, Role, SyncEntry,
    UserPresence,
};
use crate::ids::{ChannelId, ClientMsgId, DeviceId, MemberNo, NodeId, Seq, ShardId, Tenant, UserId};
use crate::limits::{
    BLOCKERS_MAX, EMOJI_MAX, LIST_EVENTS_MAX, MEMBERS_PAGE_MAX, MENTIONS_PAGE_MAX, MESSAGE_EMOJI_MAX,
    ONLINE_USERS_MAX, PAGE_EVENTS_MAX, PEER_NODES_MAX, PEER_PRESENCES_MAX, PEER_ROWS_MAX, PEOPLE_LIST_MAX,
    READERS_MAX, SYNC_ENTRIES_MAX, TYPING_MEMBERS_MAX, WATCHED_USERS_MAX,
};
use crate::link::{Answer, Refusal, Reply, SessionRef, ToGateway};
use crate::timing::Timing;

impl From<&ToGateway> for proto::ToGateway {
    fn from(message: &ToGateway) -> Self {
        let push = |what| Self { id: 0, what: Some(what) };
        match message {
            ToGateway::Reply(reply) => Self { id: reply.id, what: Some((&reply.result).into()) },
            ToGateway::Deliver { channel, event, sender } => push(GatewayWhat::Deliver(proto::Deliver {
                channel: channel.0.into(),
                sender: sender.0.into(),
                event: event.into(),
            })),
            ToGateway::Lagged { channel, head } | ToGateway::Withheld { channel, seq: head } => {
                let is_withheld = matches!(message, ToGateway::Withheld { .. });
                push(GatewayWhat::Lagged(proto::Lagged {
                    channel: channel.0.into(),
                    head: head.0,
                    is_withheld,
                }))
            }
            ToGateway::Hint { session, channel, head, user_seq } => push(GatewayWhat::Hint(proto::Hint {
                session: session.0,
                channel: channel.0.into(),
                head: head.0,
                user_seq: user_seq.0,
            })),
            ToGateway::ReadUpdate { session, entry } => {
                push(GatewayWhat::ReadUpdate(proto::ReadUpdate { session: session.0, entry: entry.into() }))
            }
            ToGateway::Typing { channel, members } => push(GatewayWhat::Typing(proto::TypingMembers {
                channel: channel.0.into(),
                members: members
                    .iter()
                    .map(|(user, member)| proto::Typist { user: user.0.into(), member: member.0 })
                    .collect(),
            })),
            ToGateway::SeenBy { channel, marks } => push(GatewayWhat::SeenBy(proto::SeenBy {
                channel: channel.0.into(),
                marks: marks
                    .iter()
                    .map(|(user, (member, progress))| proto::MemberMark {
                        user: user.0.into(),
                        member: member.0,
                        progress: (*progress).into(),
                    })
                    .collect(),
            })),
            ToGateway::Presence { tenant, users } => push(GatewayWhat::Presence(proto::Presences {
                tenant: tenant.0,
                users: users.iter().map(proto::Presence::from).collect(),
            })),
            ToGateway::Blockers { session, users } => {
                push(GatewayWhat::Blockers(proto::Blockers { session: session.0, users: users[..].into() }))
            }
            ToGateway::ReadsHidden { session, is_hidden } => {
                push(GatewayWhat::ReadsHidden(proto::ReadsHidden {
                    session: session.0,
                    is_hidden: *is_hidden,
                }))
            }
            ToGateway::LoggedOut { session, revocation } => push(GatewayWhat::LoggedOut(proto::LoggedOut {
                session: session.0,
                revocation: revocation.into(),
            })),
            ToGateway::Evicted { session } => push(GatewayWhat::Evicted(session.0)),
            ToGateway::Leads { shards } => {
                let lead = |(shard, leader, term): &(ShardId, Option<NodeId>, u64)| proto::Lead {
                    shard: shard.0,
                    leader: leader.map(|node| node.0),
                    term: *term,
                };
                push(GatewayWhat::Leads(proto::Leads { shards: shards.iter().map(lead).collect() }))
            }
            ToGateway::Nodes { nodes } => {
                let address = |(node, address): &(NodeId, SocketAddr)| proto::NodeAddress {
                    node: node.0,
                    address: address.to_string(),
                };
                push(GatewayWhat::Nodes(proto::Nodes { nodes: nodes.iter().map(address).collect() }))
            }
            &ToGateway::Timing(Timing { sends, propose, local_sync, quorum, apply, fan_out }) => {
                push(GatewayWhat::Timing(proto::Timing {
                    sends,
                    propose,
                    local_sync,
                    quorum,
                    apply,
                    fan_out,
                }))
            }
            ToGateway::Unknown => Self::default(),
        }
    }
}

impl From<&Result<Answer, Refusal>> for GatewayWhat {
    fn from(result: &Result<Answer, Refusal>) -> Self {
        let answer = match result {
            Ok(answer) => answer,
            Err(refusal) => {
                return Self::Refusal(proto::Refusal {
                    code: refusal.code.0.into(),
                    retry_after_ms: refusal.retry_after_ms,
                    leader: refusal.leader.map(|node| node.0),
                });
            }
        };
        match answer {
            Answer::Published { seq, ts, duplicate } => {
                Self::Published(proto::Published { seq: seq.0, ts: ts.0, duplicate: *duplicate })
            }
            Answer::Channel { class, head, member } => {
                Self::Channel(proto::Channel { class: class.number().into(), head: head.0, member: member.0 })
            }
            Answer::Members { more, members } => Self::Members(proto::MembersPage {
                more: *more,
                members: members.iter().map(proto::Member::from).collect(),
            }),
            Answer::Settings { class, head, member, settings } => Self::Settings(proto::Settings {
                class: class.number().into(),
                head: head.0,
                member: member.into(),
                settings: settings.as_ref().as_bytes().to_vec(),
            }),
            Answer::Page { head, messages, events, changes } => Self::Page(proto::Page {
                head: head.0,
                messages: *messages,
                events: events.iter().map(proto::Event::from).collect(),
                changes: changes.iter().map(proto::EventChange::from).collect(),
            }),
            Answer::Listed { more, head, events, changes } => Self::Listed(proto::Listed {
                more: *more,
                head: head.0,
                events: events.iter().map(proto::Event::from).collect(),
                changes: changes.iter().map(proto::EventChange::from).collect(),
            }),
            Answer::ResetChannel { epoch, floor, head } => {
                Self::ResetChannel(proto::ResetChannel { epoch: epoch.0, floor: floor.0, head: head.0 })
            }
            Answer::Subscribed { head, messages, member } => {
                Self::Subscribed(proto::Subscribed { head: head.0, member: member.0, messages: *messages })
            }
            Answer::Synced { cursor, more, entries } => Self::Synced(proto::Synced {
                cursor: cursor.0,
                more: *more,
                entries: entries.iter().map(proto::SyncEntry::from).collect(),
            }),
            Answer::ResetInbox { epoch, user_seq } => {
                Self::ResetInbox(proto::ResetInbox { epoch: epoch.0, user_seq: user_seq.0 })
            }
            Answer::Read => Self::Read(proto::Empty {}),
            Answer::Reader { progress } => Self::Reader((*progress).into()),
            Answer::Mentions { more, mentions } => Self::Mentions(proto::MentionsPage {
                more: *more,
                mentions: mentions.iter().map(proto::Mention::from).collect(),
            }),
            Answer::Flagged => Self::Flagged(proto::Empty {}),
            Answer::Watched { users } => Self::Watched(users[..].into()),
            Answer::Online { users } => Self::Online(proto::Presences {
                tenant: 0,
                users: users.iter().map(proto::Presence::from).collect(),
            }),
            Answer::Registered { user_seq, hides_reads } => {
                Self::Registered(proto::Registered { user_seq: user_seq.0, hides_reads: *hides_reads })
            }
            Answer::LoggedOut => Self::DevicesLoggedOut(proto::Empty {}),
            Answer::PushSet => Self::PushSet(proto::Empty {}),
            Answer::Blocked => Self::Blocked(proto::Empty {}),
            Answer::People { users } => Self::People(users[..].into()),
        }
    }
}

impl From<Progress> for proto::Progress {
    fn from(progress: Progress) -> Self {
        Self { read: progress.read.0, received: progress.received.0 }
    }
}

impl TryFrom<proto::Progress> for Progress {
    type Error = DecodeError;

    fn try_from(progress: proto::Progress) -> Result<Self, DecodeError> {
        Ok(Self { read: proto::seq(progress.read)?, received: proto::seq(progress.received)? })
    }
}

impl From<&Mention> for proto::Mention {
    fn from(mention: &Mention) -> Self {
        Self { number: mention.number, channel: mention.channel.0.into(), seq: mention.seq.0 }
    }
}

impl TryFrom<proto::Mention> for Mention {
    type Error = DecodeError;

    fn try_from(mention: proto::Mention) -> Result<Self, DecodeError> {
        Ok(Self {
            number: proto::number(mention.number, "number")?,
            channel: ChannelId(mention.channel.into()),
            seq: proto::seq(mention.seq)?,
        })
    }
}

impl From<&Member> for proto::Member {
    fn from(member: &Member) -> Self {
        Self {
            member: member.member.0,
            user: member.user.0.into(),
            role: member.role.number().into(),
            until: member.until.0,
        }
    }
}

impl From<&UserPresence> for proto::Presence {
    fn from(presence: &UserPresence) -> Self {
        Self {
            user: presence.user.0.into(),
            status: presence.status.number().into(),
            last_active_at: presence.last_active_at.0,
        }
    }
}

impl From<&SyncEntry> for proto::SyncEntry {
    fn from(entry: &SyncEntry) -> Self {
        Self {
            channel: entry.channel.0.into(),
            head: entry.head.0,
            messages: entry.messages,
            user_seq: entry.user_seq.0,
            class: entry.class.number().into(),
            peer: (entry.class == ChannelClass::Direct).then(|| entry.peer.0.into()),
            has_left: entry.has_left,
            is_large: entry.is_large,
            read: entry.read.into(),
            own: entry.own,
            mentions: entry.mentions,
            flags: (entry.flags.bits() | entry.consent.bits()).into(),
            muted_until: entry.flags.muted_until.0,
        }
    }
}

impl From<&Event> for proto::Event {
    fn from(event: &Event) -> Self {
        Self {
            seq: event.seq.0,
            kind: event.kind.0.into(),
            sender: event.sender.0,
            ts: event.ts.0,
            origin: event.origin.map(|origin| proto::Origin {
                device: origin.device.0,
                client_msg_id: origin.client_msg_id.0,
            }),
            attributes: event.attributes.as_ref().as_bytes().to_vec(),
            body: event.body.clone(),
        }
    }
}

impl From<&EventChange> for proto::EventChange {
    fn from(change: &EventChange) -> Self {
        let reaction = |reaction: &ReactionCount| proto::ReactionCount {
            emoji: reaction.emoji.to_string(),
            count: reaction.count,
            is_own: reaction.is_own,
        };
        Self {
            seq: change.seq.0,
            state: change.state.number().into(),
            by: change.by.0,
            reactions: change.reactions.iter().map(reaction).collect(),
            replies: change.replies,
        }
    }
}

impl TryFrom<proto::ToGateway> for ToGateway {
    type Error = DecodeError;

    fn try_from(message: proto::ToGateway) -> Result<Self, DecodeError> {
        let id = message.id;
        match known(message) {
            Err(DecodeError::Unknown(_)) if id == 0 => Ok(Self::Unknown),
            Err(error @ DecodeError::Unknown(_)) => {
                let refusal = Refusal { code: error.code(), retry_after_ms: 0, leader: None };
                Ok(Self::Reply(Reply { id, result: Err(refusal) }))
            }
            result => result,
        }
    }
}

/// Converts a message; fails with [`DecodeError::Unknown`] if only newer programs know it.
fn known(message: proto::ToGateway) -> Result<ToGateway, DecodeError> {
    // Protobuf skips unknown variants as if the field were absent.
    Ok(match message.what.ok_or(DecodeError::Unknown("what"))? {
        GatewayWhat::Deliver(deliver) => ToGateway::Deliver {
            channel: ChannelId(deliver.channel.into()),
            sender: UserId(deliver.sender.into()),
            event: deliver.event.try_into()?,
        },
        GatewayWhat::Lagged(lagged) if lagged.is_withheld => {
            ToGateway::Withheld { channel: ChannelId(lagged.channel.into()), seq: proto::seq(lagged.head)? }
        }
        GatewayWhat::Lagged(lagged) => {
            ToGateway::Lagged { channel: ChannelId(lagged.channel.into()), head: proto::seq(lagged.head)? }
        }
        GatewayWhat::Hint(hint) => ToGateway::Hint {
            session: SessionRef(hint.session),
            channel: ChannelId(hint.channel.into()),
            head: proto::seq(hint.head)?,
            user_seq: proto::user_seq(hint.user_seq)?,
        },
        GatewayWhat::ReadUpdate(update) => {
            ToGateway::ReadUpdate { session: SessionRef(update.session), entry: update.entry.try_into()? }
        }
        GatewayWhat::Typing(typing) => ToGateway::Typing {
            channel: ChannelId(typing.channel.into()),
            members: proto::list(typing.members, TYPING_MEMBERS_MAX, "members", |typist| {
                Ok((UserId(typist.user.into()), MemberNo(typist.member)))
            })?,
        },
        GatewayWhat::SeenBy(seen) => ToGateway::SeenBy {
            channel: ChannelId(seen.channel.into()),
            marks: proto::list(seen.marks, READERS_MAX, "marks", |mark| {
                Ok((UserId(mark.user.into()), (proto::member(mark.member), mark.progress.try_into()?)))
            })?,
        },
        GatewayWhat::Presence(presences) => ToGateway::Presence {
            tenant: Tenant(presences.tenant),
            users: proto::list(presences.users, PEER_PRESENCES_MAX, "users", UserPresence::try_from)?,
        },
        GatewayWhat::Blockers(hidden) => ToGateway::Blockers {
            session: SessionRef(hidden.session),
            users: users(hidden.users, BLOCKERS_MAX)?,
        },
        GatewayWhat::ReadsHidden(choice) => {
            ToGateway::ReadsHidden { session: SessionRef(choice.session), is_hidden: choice.is_hidden }
        }
        GatewayWhat::LoggedOut(out) => {
            ToGateway::LoggedOut { session: SessionRef(out.session), revocation: out.revocation.try_into()? }
        }
        GatewayWhat::Evicted(session) => ToGateway::Evicted { session: SessionRef(session) },
        GatewayWhat::Leads(leads) => ToGateway::Leads {
            shards: proto::list(leads.shards, PEER_ROWS_MAX, "shards", |lead| {
                Ok((proto::shard(lead.shard)?, lead.leader.map(NodeId), lead.term))
            })?,
        },
        GatewayWhat::Nodes(nodes) => ToGateway::Nodes {
            nodes: proto::list(nodes.nodes, PEER_NODES_MAX, "nodes", |node| {
                let address = node.address.parse().map_err(|_| DecodeError::BadValue("address"))?;
                Ok((NodeId(node.node), address))
            })?,
        },
        GatewayWhat::Timing(proto::Timing { sends, propose, local_sync, quorum, apply, fan_out }) => {
            ToGateway::Timing(Timing { sends, propose, local_sync, quorum, apply, fan_out })
        }
        GatewayWhat::Refusal(refusal) => ToGateway::Reply(Reply {
            id: message.id,
            result: Err(Refusal {
                code: proto::code(refusal.code)?,
                retry_after_ms: refusal.retry_after_ms,
                leader: refusal.leader.map(NodeId),
            }),
        }),
        answer => ToGateway::Reply(Reply { id: message.id, result: Ok(answer.try_into()?) }),
    })
}

impl TryFrom<GatewayWhat> for Answer {
    type Error = DecodeError;

    fn try_from(answer: GatewayWhat) -> Result<Self, DecodeError> {
        Ok(match answer {
            GatewayWhat::Published(published) => Self::Published {
                seq: proto::seq(published.seq)?,
                ts: ts(published.ts)?,
                duplicate: published.duplicate,
            },
            GatewayWhat::Channel(channel) => Self::Channel {
                class: class(channel.class).unwrap_or(ChannelClass::Open), // SPEC W-CH-8
                head: proto::seq(channel.head)?,
                member: proto::member(channel.member),
            },
            GatewayWhat::Members(page) => Self::Members {
                more: page.more,
                members: proto::list(page.members, MEMBERS_PAGE_MAX, "members", Member::try_from)?,
            },
            GatewayWhat::Settings(answer) => Self::Settings {
                class: class(answer.class).unwrap_or(ChannelClass::Open), // SPEC W-CH-8
                head: proto::seq(answer.head)?,
                member: answer.member.try_into()?,
                settings: settings(&answer.settings)?,
            },
            GatewayWhat::Page(page) => page.try_into()?,
            GatewayWhat::Listed(listed) => {
                let events = proto::list(listed.events, LIST_EVENTS_MAX, "events", Event::try_from)?;
                let changes = proto::list(listed.changes, LIST_EVENTS_MAX, "changes", EventChange::try_from)?;
                if !EventChange::follow(&changes, events.iter().map(|event| event.seq)) {
                    return Err(DecodeError::BadValue("changes"));
                }
                Self::Listed { more: listed.more, head: proto::seq(listed.head)?, events, changes }
            }
            GatewayWhat::ResetChannel(reset) => Self::ResetChannel {
                epoch: epoch(reset.epoch)?,
                floor: proto::seq(reset.floor)?,
                head: proto::seq(reset.head)?,
            },
            GatewayWhat::Subscribed(subscribed) => Self::Subscribed {
                head: proto::seq(subscribed.head)?,
                messages: proto::number(subscribed.messages, "messages")?,
                member: proto::member(subscribed.member),
            },
            GatewayWhat::Synced(synced) => Self::Synced {
                cursor: proto::user_seq(synced.cursor)?,
                more: synced.more,
                entries: proto::list(synced.entries, SYNC_ENTRIES_MAX, "entries", SyncEntry::try_from)?,
            },
            GatewayWhat::ResetInbox(reset) => {
                Self::ResetInbox { epoch: epoch(reset.epoch)?, user_seq: proto::user_seq(reset.user_seq)? }
            }
            GatewayWhat::Read(_) => Self::Read,
            GatewayWhat::Reader(progress) => Self::Reader { progress: progress.try_into()? },
            GatewayWhat::Mentions(page) => Self::Mentions {
                more: page.more,
                mentions: proto::list(page.mentions, MENTIONS_PAGE_MAX, "mentions", Mention::try_from)?,
            },
            GatewayWhat::Flagged(_) => Self::Flagged,
            GatewayWhat::Watched(watched) => Self::Watched { users: users(watched, WATCHED_USERS_MAX)? },
            GatewayWhat::Online(list) => Self::Online {
                users: proto::list(list.users, ONLINE_USERS_MAX, "users", UserPresence::try_from)?,
            },
            GatewayWhat::Registered(new) => {
                Self::Registered { user_seq: proto::user_seq(new.user_seq)?, hides_reads: new.hides_reads }
            }
            GatewayWhat::DevicesLoggedOut(_) => Self::LoggedOut,
            GatewayWhat::PushSet(_) => Self::PushSet,
            GatewayWhat::Blocked(_) => Self::Blocked,
            GatewayWhat::People(list) => Self::People { users: users(list, PEOPLE_LIST_MAX)? },
            GatewayWhat::Refusal(_)
            | GatewayWhat::Deliver(_)
            | GatewayWhat::Lagged(_)
            | GatewayWhat::Hint(_)
            | GatewayWhat::ReadUpdate(_)
            | GatewayWhat::Typing(_)
            | GatewayWhat::SeenBy(_)
            | GatewayWhat::Presence(_)
            | GatewayWhat::ReadsHidden(_)
            | GatewayWhat::Blockers(_)
            | GatewayWhat::LoggedOut(_)
            | GatewayWhat::Evicted(_)
            | GatewayWhat::Timing(_)
            | GatewayWhat::Leads(_)
            | GatewayWhat::Nodes(_) => return Err(DecodeError::BadValue("what")),
        })
    }
}

impl TryFrom<proto::Page> for Answer {
    type Error = DecodeError;

    fn try_from(page: proto::Page) -> Result<Self, DecodeError> {
        let events = proto::list(page.events, PAGE_EVENTS_MAX, "events", Event::try_from)?;
        // A PAGE frame cannot represent a gap, so the events must be consecutive (contract C1).
        let consecutive = events.windows(2).all(|pair| pair[0].seq.next() == pair[1].seq);
        if !consecutive || events.first().is_some_and(|event| event.seq == Seq(0)) {
            return Err(DecodeError::BadValue("events"));
        }
        let changes = proto::list(page.changes, PAGE_EVENTS_MAX, "changes", EventChange::try_from)?;
        let end = |event: Option<&Event>| event.map_or(Seq(0), |event| event.seq);
        if !EventChange::are_of(&changes, end(events.first()), end(events.last())) {
            return Err(DecodeError::BadValue("changes"));
        }
        Ok(Self::Page {
            head: proto::seq(page.head)?,
            messages: proto::number(page.messages, "messages")?,
            events,
            changes,
        })
    }
}

impl TryFrom<proto::EventChange> for EventChange {
    type Error = DecodeError;

    fn try_from(change: proto::EventChange) -> Result<Self, DecodeError> {
        let state = u8::try_from(change.state).ok().and_then(ContentState::from_number);
        Ok(Self {
            seq: proto::seq(change.seq)?,
            state: state.ok_or(DecodeError::BadValue("state"))?,
            by: proto::seq(change.by)?,
            replies: change.replies,
            reactions: proto::list(change.reactions, MESSAGE_EMOJI_MAX, "reactions", |reaction| {
                if !(1..=EMOJI_MAX).contains(&reaction.emoji.len()) || reaction.count == 0 {
                    return Err(DecodeError::BadValue("reactions"));
                }
                let emoji = reaction.emoji.into();
                Ok(ReactionCount { emoji, count: reaction.count, is_own: reaction.is_own })
            })?,
        })
    }
}

impl TryFrom<proto::Member> for Member {
    type Error = DecodeError;

    fn try_from(member: proto::Member) -> Result<Self, DecodeError> {
        let role = u8::try_from(member.role).ok().and_then(Role::from_number);
        Ok(Self {
            member: proto::member(member.member),
            user: UserId(member.user.into()),
            role: role.unwrap_or(Role::Reader), // SPEC W-MEM-2
            until: ts(member.until)?,
        })
    }
}

impl TryFrom<proto::Presence> for UserPresence {
    type Error = DecodeError;

    fn try_from(presence: proto::Presence) -> Result<Self, DecodeError> {
        let status =
            u8::try_from(presence.status).map_or(PresenceStatus::Unknown, PresenceStatus::from_number);
        Ok(Self {
            user: UserId(presence.user.into()),
            status, // SPEC W-PRES-7
            last_active_at: ts(presence.last_active_at)?,
        })
    }
}

impl TryFrom<proto::SyncEntry> for SyncEntry {
    type Error = DecodeError;

    fn try_from(entry: proto::SyncEntry) -> Result<Self, DecodeError> {
        let class = class(entry.class).unwrap_or(ChannelClass::Open); // SPEC W-CH-8
        let peer = entry.peer.filter(|_| class == ChannelClass::Direct);
        Ok(Self {
            channel: ChannelId(entry.channel.into()),
            has_left: entry.has_left,
            is_large: entry.is_large,
            consent: Consent::from_bits(entry.flags as u8),
            class,
            peer: peer.map_or(UserId::NIL, |peer| UserId(peer.into())),
            head: proto::seq(entry.head)?,
            messages: proto::number(entry.messages, "messages")?,
            read: entry.read.try_into()?,
            own: proto::number(entry.own, "own")?,
            mentions: proto::number(entry.mentions, "mentions")?,
            flags: InboxFlags::from_bits(entry.flags as u8, ts(entry.muted_until)?),
            user_seq: proto::user_seq(entry.user_seq)?,
        })
    }
}

impl TryFrom<proto::Event> for Event {
    type Error = DecodeError;

    fn try_from(event: proto::Event) -> Result<Self, DecodeError> {
        let origin = event.origin.map(|origin| {
            let client_msg_id = ClientMsgId(proto::number(origin.client_msg_id, "client_msg_id")?);
            Ok::<_, DecodeError>(Origin { device: DeviceId(origin.device), client_msg_id })
        });
        Ok(Self {
            seq: proto::seq(event.seq)?,
            kind: kind(event.kind)?,
            sender: proto::member(event.sender),
            ts: ts(event.ts)?,
            origin: origin.transpose()?,
            attributes: AttributesRef::decode(&event.attributes)?.into(),
            body: event.body,
        })
    }
}
