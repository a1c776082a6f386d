//! [`ToRouter`] to protobuf and back.

use super::proto::{self, RouterOp};
use crate::attempt::Attempt;
use crate::attributes::{Attributes, AttributesRef};
use crate::error::DecodeError;
use crate::event::EventKind;
use crate::frame::{ChannelClass, FlagChange, Freshness, Mark, Measure, MemberList, Role, Selection};
use crate::ids::{ChannelId, ClientMsgId, DeviceId, Epoch, Seq, ServerTs, Tenant, UserId};
use crate::limits::{
    ATTRIBUTES_MAX, CREATE_MEMBERS_MAX, LIST_EVENTS_MAX, LOG_OUT_DEVICES_MAX, MEMBERS_PAGE_MAX,
    MENTIONS_PAGE_MAX, ONLINE_USERS_MAX, PAGE_EVENTS_MAX, PEER_PRESENCES_MAX, PUSH_ADDRESS_MAX,
    SYNC_ENTRIES_MAX, WATCHED_USERS_MAX,
};
use crate::link::{Op, PeopleList, Request, SessionRef, ToRouter};
use crate::push::PushSubscription;
use crate::revocation::Revocation;

impl From<&ToRouter> for proto::ToRouter {
    fn from(message: &ToRouter) -> Self {
        match message {
            ToRouter::Request(request) => Self {
                id: request.id,
                tenant: request.tenant.0,
                user: request.user.0.into(),
                device: request.device.0,
                needs_consent: request.needs_consent,
                op: Some((&request.op).into()),
            },
            ToRouter::Unsubscribe { channel } => {
                Self { op: Some(RouterOp::Unsubscribe(channel.0.into())), ..Self::default() }
            }
            ToRouter::Unregister { tenant, user, session, is_final } => {
                let (session, is_final) = (session.0, *is_final);
                notice(*tenant, user, RouterOp::Unregister(proto::Unregister { session, is_final }))
            }
            ToRouter::Typing { tenant, user, channel, has_stopped } => {
                let (channel, has_stopped) = (channel.0.into(), *has_stopped);
                notice(*tenant, user, RouterOp::Typing(proto::Typing { channel, has_stopped }))
            }
            ToRouter::Presence { tenant, users } => {
                notice(*tenant, &UserId::NIL, RouterOp::Presence(users[..].into()))
            }
            ToRouter::Unknown { id } => Self { id: *id, ..Self::default() },
        }
    }
}

/// A message that is not a request.
fn notice(tenant: Tenant, user: &UserId, op: RouterOp) -> proto::ToRouter {
    proto::ToRouter { tenant: tenant.0, user: user.0.into(), op: Some(op), ..proto::ToRouter::default() }
}

impl From<&[UserId]> for proto::Users {
    fn from(users: &[UserId]) -> Self {
        Self { users: users.iter().map(|user| user.0.into()).collect() }
    }
}

impl From<&Op> for RouterOp {
    fn from(op: &Op) -> Self {
        match op {
            Op::Publish { channel, client_msg_id, attempt, kind, attributes, body } => {
                let (oldest, after) = attempt.distances(*client_msg_id);
                Self::Publish(proto::Publish {
                    channel: channel.0.into(),
                    client_msg_id: client_msg_id.0,
                    kind: kind.0.into(),
                    body: body.clone(),
                    oldest,
                    after,
                    is_retry: attempt.is_retry,
                    attributes: attributes.as_ref().as_bytes().to_vec(),
                })
            }
            Op::Create { channel, class, members } => Self::Create(proto::Create {
                channel: channel.0.into(),
                class: class.number().into(),
                members: members.iter().map(|user| user.0.into()).collect(),
            }),
            Op::Join { channel, user } => {
                Self::Join(proto::ChannelUser { channel: channel.0.into(), user: user.0.into() })
            }
            Op::Leave { channel, user } => {
                Self::Leave(proto::ChannelUser { channel: channel.0.into(), user: user.0.into() })
            }
            Op::Members { channel, after, limit, list } => Self::Members(proto::Members {
                channel: channel.0.into(),
                after: after.0,
                limit: (*limit).into(),
                banned: *list == MemberList::Banned,
                former: *list == MemberList::All,
            }),
            Op::Describe { channel } => Self::Describe(channel.0.into()),
            Op::Configure { channel, changes } => Self::Configure(proto::Configure {
                channel: channel.0.into(),
                changes: changes.as_ref().as_bytes().to_vec(),
            }),
            Op::Moderate { channel, user, measure } => Self::Moderate(proto::Moderate {
                channel: channel.0.into(),
                user: user.0.into(),
                measure: Some((*measure).into()),
            }),
            Op::Fetch { channel, after, epoch, limit, freshness, is_current } => Self::Fetch(proto::Fetch {
                channel: channel.0.into(),
                after: after.0,
                epoch: epoch.0,
                limit: (*limit).into(),
                freshness: Some((*freshness).into()),
                is_current: *is_current,
            }),
            Op::List { channel, selection, limit } => {
                let (before, selection) = match *selection {
                    Selection::Pinned { before } => (before, proto::Selection::Pinned(proto::Empty {})),
                    Selection::Thread { first, before } => (before, proto::Selection::Thread(first.0)),
                    Selection::Since(ts) => (Seq(0), proto::Selection::Since(ts.0)),
                };
                let (channel, selection) = (channel.0.into(), Some(selection));
                Self::List(proto::List { channel, limit: (*limit).into(), before: before.0, selection })
            }
            Op::Subscribe { channel, after, epoch } => Self::Subscribe(proto::Subscribe {
                channel: channel.0.into(),
                after: after.0,
                epoch: epoch.0,
            }),
            Op::Sync { after, epoch, limit } => {
                Self::Sync(proto::Sync { after: after.0, epoch: epoch.0, limit: (*limit).into() })
            }
            Op::Inbox { before, limit } => {
                Self::Inbox(proto::Inbox { before: before.0, limit: (*limit).into() })
            }
            Op::Mentions { before, limit } => {
                Self::Mentions(proto::Inbox { before: *before, limit: (*limit).into() })
            }
            Op::Readers { channel } => Self::Readers(channel.0.into()),
            Op::Reader { user, channel } => {
                Self::Reader(proto::ChannelUser { channel: channel.0.into(), user: user.0.into() })
            }
            Op::Read { channel, mark, is_arrival } => Self::Read(proto::Read {
                channel: channel.0.into(),
                mark: (*mark).into(),
                is_arrival: *is_arrival,
            }),
            Op::Flag { channel, change } => {
                let (flag, value) = change.numbers();
                Self::Flag(proto::Flag { channel: channel.0.into(), flag: flag.into(), value })
            }
            Op::Watch { users } => Self::Watch(users[..].into()),
            Op::Online { channel, users } => {
                let users = users.iter().map(|user| user.0.into()).collect();
                Self::Online(proto::ChannelUsers { channel: channel.0.into(), users })
            }
            &Op::Register { session, is_invisible, issued_s } => {
                Self::Register(proto::Register { session: session.0, is_invisible, issued_s })
            }
            Op::CheckToken { issued_s } => Self::CheckToken(*issued_s),
            Op::LogOut { revocation, tokens_s } => {
                Self::LogOut(proto::LogOut { revocation: revocation.into(), tokens_s: *tokens_s })
            }
            Op::Push { subscription, issued_s } => {
                Self::Push(proto::Push { issued_s: *issued_s, ..subscription.into() })
            }
            Op::HidePresence { user, is_hidden } => {
                Self::HidePresence(proto::HidePresence { user: user.0.into(), is_hidden: *is_hidden })
            }
            Op::Quiet { until } => Self::Quiet(until.0),
            Op::SetListed { list, user, is_listed } => Self::SetListed(proto::SetListed {
                is_block: *list == PeopleList::Blocked,
                user: user.0.into(),
                is_listed: *is_listed,
            }),
            Op::People { list } => Self::People(*list == PeopleList::Blocked),
            Op::Requests => Self::Requests(proto::Empty {}),
            Op::HideReads { is_hidden } => Self::HideReads(proto::HideReads { is_hidden: *is_hidden }),
            Op::Block { channel, user, is_blocked } => Self::Block(proto::Block {
                channel: channel.0.into(),
                user: user.0.into(),
                is_blocked: *is_blocked,
            }),
        }
    }
}

impl From<&Option<PushSubscription>> for proto::Push {
    fn from(subscription: &Option<PushSubscription>) -> Self {
        match subscription {
            None => Self::default(),
            Some(PushSubscription::Web { endpoint, p256dh, auth }) => Self {
                address: endpoint.clone(),
                p256dh: p256dh.to_vec(),
                auth: auth.to_vec(),
                ..Self::default()
            },
            Some(PushSubscription::Webhook { token }) => Self { address: token.clone(), ..Self::default() },
        }
    }
}

impl TryFrom<proto::Push> for Option<PushSubscription> {
    type Error = DecodeError;

    fn try_from(proto::Push { address, p256dh, auth, .. }: proto::Push) -> Result<Self, DecodeError> {
        if address.len() > PUSH_ADDRESS_MAX {
            return Err(DecodeError::OverLimit("address"));
        }
        if address.is_empty() {
            return Ok(None);
        }
        if p256dh.is_empty() && auth.is_empty() {
            return Ok(Some(PushSubscription::Webhook { token: address }));
        }
        let p256dh = p256dh.try_into().map_err(|_| DecodeError::BadValue("p256dh"))?;
        let auth = auth.try_into().map_err(|_| DecodeError::BadValue("auth"))?;
        Ok(Some(PushSubscription::Web { endpoint: address, p256dh, auth }))
    }
}

impl From<Measure> for proto::Measure {
    fn from(measure: Measure) -> Self {
        match measure {
            Measure::Role(role) => Self::Role(role.number().into()),
            Measure::Mute(until) => Self::Mute(until.0),
            Measure::Ban(until) => Self::Ban(until.0),
        }
    }
}

impl TryFrom<proto::Measure> for Measure {
    type Error = DecodeError;

    fn try_from(measure: proto::Measure) -> Result<Self, DecodeError> {
        Ok(match measure {
            proto::Measure::Role(role) => {
                let role = u8::try_from(role).ok().and_then(Role::from_number);
                Self::Role(role.ok_or(DecodeError::Unknown("role"))?)
            }
            proto::Measure::Mute(until) => Self::Mute(ts(until)?),
            proto::Measure::Ban(until) => Self::Ban(ts(until)?),
        })
    }
}

impl From<Freshness> for proto::Freshness {
    fn from(freshness: Freshness) -> Self {
        match freshness {
            Freshness::Stale => Self::Stale(proto::Empty {}),
            Freshness::AtLeast(seq) => Self::AtLeast(seq.0),
            Freshness::Linearizable => Self::Linearizable(proto::Empty {}),
        }
    }
}

impl TryFrom<proto::ToRouter> for ToRouter {
    type Error = DecodeError;

    fn try_from(message: proto::ToRouter) -> Result<Self, DecodeError> {
        let id = message.id;
        match known(message) {
            Err(DecodeError::Unknown(_)) => Ok(Self::Unknown { id }),
            result => result,
        }
    }
}

/// Converts a message; fails with [`DecodeError::Unknown`] if only newer programs know it.
fn known(message: proto::ToRouter) -> Result<ToRouter, DecodeError> {
    let (tenant, user) = (Tenant(message.tenant), UserId(message.user.into()));
    // Protobuf skips unknown variants as if the field were absent.
    Ok(match message.op.ok_or(DecodeError::Unknown("op"))? {
        RouterOp::Unsubscribe(channel) => ToRouter::Unsubscribe { channel: ChannelId(channel.into()) },
        RouterOp::Unregister(ended) => ToRouter::Unregister {
            tenant,
            user,
            session: SessionRef(ended.session),
            is_final: ended.is_final,
        },
        RouterOp::Typing(typing) => ToRouter::Typing {
            tenant,
            user,
            channel: ChannelId(typing.channel.into()),
            has_stopped: typing.has_stopped,
        },
        RouterOp::Presence(asked) => ToRouter::Presence { tenant, users: users(asked, PEER_PRESENCES_MAX)? },
        op => ToRouter::Request(Request {
            id: message.id,
            tenant,
            user,
            device: DeviceId(message.device),
            needs_consent: message.needs_consent,
            op: op.try_into()?,
        }),
    })
}

impl TryFrom<RouterOp> for Op {
    type Error = DecodeError;

    fn try_from(op: RouterOp) -> Result<Self, DecodeError> {
        Ok(match op {
            RouterOp::Publish(publish) => {
                let client_msg_id = ClientMsgId(proto::number(publish.client_msg_id, "client_msg_id")?);
                let proto::Publish { oldest, after, is_retry, .. } = publish;
                let attempt = Attempt::from_distances(client_msg_id, oldest, after, is_retry);
                Self::Publish {
                    channel: ChannelId(publish.channel.into()),
                    client_msg_id,
                    attempt: attempt.ok_or(DecodeError::BadValue("oldest"))?,
                    kind: kind(publish.kind)?,
                    attributes: AttributesRef::decode(&publish.attributes)?.into(),
                    body: publish.body,
                }
            }
            RouterOp::Create(create) => Self::Create {
                channel: ChannelId(create.channel.into()),
                class: class(create.class)?,
                members: proto::list(create.members, CREATE_MEMBERS_MAX, "members", |id| {
                    Ok(UserId(id.into()))
                })?,
            },
            RouterOp::Join(join) => {
                Self::Join { channel: ChannelId(join.channel.into()), user: UserId(join.user.into()) }
            }
            RouterOp::Leave(leave) => {
                Self::Leave { channel: ChannelId(leave.channel.into()), user: UserId(leave.user.into()) }
            }
            RouterOp::Members(members) => Self::Members {
                channel: ChannelId(members.channel.into()),
                after: proto::member(members.after),
                limit: limit(members.limit, MEMBERS_PAGE_MAX)?,
                list: match (members.banned, members.former) {
                    (true, _) => MemberList::Banned,
                    (false, true) => MemberList::All,
                    (false, false) => MemberList::Present,
                },
            },
            RouterOp::Describe(channel) => Self::Describe { channel: ChannelId(channel.into()) },
            RouterOp::Configure(configure) => Self::Configure {
                channel: ChannelId(configure.channel.into()),
                changes: settings(&configure.changes)?,
            },
            RouterOp::Moderate(moderate) => Self::Moderate {
                channel: ChannelId(moderate.channel.into()),
                user: UserId(moderate.user.into()),
                measure: moderate.measure.ok_or(DecodeError::Unknown("measure"))?.try_into()?,
            },
            RouterOp::Fetch(fetch) => Self::Fetch {
                channel: ChannelId(fetch.channel.into()),
                after: proto::seq(fetch.after)?,
                epoch: epoch(fetch.epoch)?,
                limit: limit(fetch.limit, PAGE_EVENTS_MAX)?,
                is_current: fetch.is_current,
                freshness: match fetch.freshness.ok_or(DecodeError::Unknown("freshness"))? {
                    proto::Freshness::Stale(_) => Freshness::Stale,
                    proto::Freshness::AtLeast(seq) => Freshness::AtLeast(proto::seq(seq)?),
                    proto::Freshness::Linearizable(_) => Freshness::Linearizable,
                },
            },
            RouterOp::List(list) => {
                let before = proto::seq(list.before)?;
                let selection = match list.selection.ok_or(DecodeError::Unknown("selection"))? {
                    proto::Selection::Pinned(_) => Selection::Pinned { before },
                    proto::Selection::Thread(first) => {
                        Selection::Thread { first: proto::seq(first)?, before }
                    }
                    proto::Selection::Since(at) => Selection::Since(ts(at)?),
                };
                let limit = limit(list.limit, LIST_EVENTS_MAX)?;
                Self::List { channel: ChannelId(list.channel.into()), selection, limit }
            }
            RouterOp::Subscribe(subscribe) => Self::Subscribe {
                channel: ChannelId(subscribe.channel.into()),
                after: proto::seq(subscribe.after)?,
                epoch: epoch(subscribe.epoch)?,
            },
            RouterOp::Sync(sync) => Self::Sync {
                after: proto::user_seq(sync.after)?,
                epoch: epoch(sync.epoch)?,
                limit: limit(sync.limit, SYNC_ENTRIES_MAX)?,
            },
            RouterOp::Inbox(inbox) => Self::Inbox {
                before: proto::user_seq(inbox.before)?,
                limit: limit(inbox.limit, SYNC_ENTRIES_MAX)?,
            },
            RouterOp::Mentions(list) => Self::Mentions {
                before: proto::number(list.before, "before")?,
                limit: limit(list.limit, MENTIONS_PAGE_MAX)?,
            },
            RouterOp::Readers(channel) => Self::Readers { channel: ChannelId(channel.into()) },
            RouterOp::Reader(reader) => {
                Self::Reader { user: UserId(reader.user.into()), channel: ChannelId(reader.channel.into()) }
            }
            RouterOp::Read(read) => Self::Read {
                channel: ChannelId(read.channel.into()),
                mark: read.mark.try_into()?,
                is_arrival: read.is_arrival,
            },
            RouterOp::Flag(flag) => {
                let number = u8::try_from(flag.flag).map_err(|_| DecodeError::Unknown("flag"))?;
                let change = FlagChange::from_numbers(number, flag.value);
                let channel = ChannelId(flag.channel.into());
                Self::Flag { channel, change: change.ok_or(DecodeError::Unknown("flag"))? }
            }
            RouterOp::Watch(watched) => Self::Watch { users: users(watched, WATCHED_USERS_MAX)? },
            RouterOp::Online(asked) => Self::Online {
                channel: ChannelId(asked.channel.into()),
                users: users(proto::Users { users: asked.users }, ONLINE_USERS_MAX)?,
            },
            RouterOp::Register(proto::Register { session, is_invisible, issued_s }) => {
                Self::Register { session: SessionRef(session), is_invisible, issued_s }
            }
            RouterOp::CheckToken(issued_s) => Self::CheckToken { issued_s },
            RouterOp::LogOut(log_out) => {
                Self::LogOut { revocation: log_out.revocation.try_into()?, tokens_s: log_out.tokens_s }
            }
            RouterOp::Push(push) => Self::Push { issued_s: push.issued_s, subscription: push.try_into()? },
            RouterOp::HidePresence(choice) => {
                Self::HidePresence { user: UserId(choice.user.into()), is_hidden: choice.is_hidden }
            }
            RouterOp::Quiet(until) => Self::Quiet { until: ServerTs(until) },
            RouterOp::SetListed(change) => Self::SetListed {
                list: people_list(change.is_block),
                user: UserId(change.user.into()),
                is_listed: change.is_listed,
            },
            RouterOp::People(is_block) => Self::People { list: people_list(is_block) },
            RouterOp::Requests(_) => Self::Requests,
            RouterOp::HideReads(choice) => Self::HideReads { is_hidden: choice.is_hidden },
            RouterOp::Block(block) => Self::Block {
                channel: ChannelId(block.channel.into()),
                user: UserId(block.user.into()),
                is_blocked: block.is_blocked,
            },
            RouterOp::Unsubscribe(_)
            | RouterOp::Unregister(_)
            | RouterOp::Typing(_)
            | RouterOp::Presence(_) => return Err(DecodeError::BadValue("op")),
        })
    }
}

fn people_list(is_block: bool) -> PeopleList {
    if is_block { PeopleList::Blocked } else { PeopleList::Contacts }
}

impl From<Mark> for proto::Mark {
    fn from(mark: Mark) -> Self {
        Self { seq: mark.seq.0, messages: mark.messages }
    }
}

impl TryFrom<proto::Mark> for Mark {
    type Error = DecodeError;

    fn try_from(mark: proto::Mark) -> Result<Self, DecodeError> {
        Ok(Self { seq: proto::seq(mark.seq)?, messages: proto::number(mark.messages, "messages")? })
    }
}

pub(super) fn users(users: proto::Users, max: usize) -> Result<Vec<UserId>, DecodeError> {
    proto::list(users.users, max, "users", |id| Ok(UserId(id.into())))
}

impl From<&Revocation> for proto::Revocation {
    fn from(Revocation { devices, issued_before_s }: &Revocation) -> Self {
        Self {
            devices: devices.iter().flatten().map(|device| device.0).collect(),
            is_for_all: devices.is_none(),
            issued_before_s: *issued_before_s,
        }
    }
}

impl TryFrom<proto::Revocation> for Revocation {
    type Error = DecodeError;

    fn try_from(revocation: proto::Revocation) -> Result<Self, DecodeError> {
        let proto::Revocation { devices, is_for_all, issued_before_s } = revocation;
        let devices = proto::list(devices, LOG_OUT_DEVICES_MAX, "devices", |device| Ok(DeviceId(device)))?;
        Ok(Self { devices: (!is_for_all).then_some(devices), issued_before_s })
    }
}

pub(super) fn settings(encoded: &[u8]) -> Result<Attributes, DecodeError> {
    if encoded.len() > ATTRIBUTES_MAX {
        return Err(DecodeError::OverLimit("settings"));
    }
    AttributesRef::decode(encoded).map(Attributes::from)
}

pub(super) fn ts(value: u64) -> Result<ServerTs, DecodeError> {
    if value > ServerTs::MAX.0 { Err(DecodeError::BadValue("ts")) } else { Ok(ServerTs(value)) }
}

pub(super) fn kind(value: u32) -> Result<EventKind, DecodeError> {
    u8::try_from(value).map(EventKind).map_err(|_| DecodeError::Unknown("kind"))
}

pub(super) fn class(value: u32) -> Result<ChannelClass, DecodeError> {
    u8::try_from(value).ok().and_then(ChannelClass::from_number).ok_or(DecodeError::Unknown("class"))
}

pub(super) fn epoch(value: u64) -> Result<Epoch, DecodeError> {
    proto::number(value, "epoch").map(Epoch)
}

fn limit(value: u32, max: usize) -> Result<u16, DecodeError> {
    match u16::try_from(value) {
        Ok(limit) if limit > 0 && usize::from(limit) <= max => Ok(limit),
        _ => Err(DecodeError::OverLimit("limit")),
    }
}
