//! Frames in the JSON form of the vectors: field names from SPEC.md, ids and bytes in hexadecimal, and numbers above
//! 2^53 - 1 as strings.

use serde_json::{Map, Value, json};
use throng_wire::frame::*;
use throng_wire::{
    AttributesRef, ContentState, Event, EventChange, MemberNo, Origin, ReactionCount, RequestId, Seq,
    ServerTs, UserId,
};

/// The fields of a frame.
pub(crate) fn fields(frame: &Frame<'_>) -> Value {
    match frame {
        Frame::Hello(f) => {
            json!({"version_min": f.version_min, "version_max": f.version_max, "client": f.client})
        }
        Frame::Auth(f) => {
            json!({"invisible": f.is_invisible, "token": hex(f.token), "ticket": hex(f.ticket)})
        }
        Frame::Welcome(f) => welcome(f),
        Frame::Publish(f) => {
            let (oldest, after) = f.attempt.distances(f.client_msg_id);
            let after = f.attempt.after.map(|_| num(after));
            json!({"channel": hex(&f.channel.0), "client_msg_id": num(f.client_msg_id.0), "oldest": num(oldest),
                "after": after, "try": f.attempt.is_retry, "kind": f.kind.0,
                "attributes": attributes(f.attributes), "body": hex(f.body)})
        }
        Frame::Ack(f) => json!({"channel": hex(&f.channel.0), "client_msg_id": num(f.client_msg_id.0),
            "seq": num(f.seq.0), "ts": f.ts.0, "duplicate": f.duplicate}),
        Frame::Error(f) => json!({"scope": scope(f.scope), "code": f.code.0, "rule": f.rule.as_str(),
            "retry_after_ms": f.retry_after_ms, "detail": f.detail}),
        Frame::Deliver(f) => json!({"channel": hex(&f.channel.0), "seq": num(f.seq.0), "kind": f.kind.0,
            "sender": f.sender.0, "ts": f.ts.0, "origin": origin(&f.origin),
            "attributes": attributes(f.attributes), "body": hex(f.body)}),
        Frame::Lagged(Lagged::Channel { channel, head }) => {
            json!({"channel": hex(&channel.0), "head": num(head.0)})
        }
        Frame::Lagged(Lagged::All { user_seq }) => json!({"user_seq": num(user_seq.0)}),
        Frame::Request(request, op) => numbered(*request, op_fields(op)),
        Frame::Answer(request, answer) => numbered(*request, answer_fields(answer)),
        Frame::Reset(Reset::Channel(request, reset)) => numbered(*request, answer_fields(&(*reset).into())),
        Frame::Reset(Reset::Inbox(request, reset)) => numbered(*request, answer_fields(&(*reset).into())),
        Frame::Reset(Reset::Subscription { channel }) => json!({"channel": hex(&channel.0)}),
        Frame::Ping(f) => json!({"wants_answer": f.wants_answer, "nonce": num(f.nonce)}),
        Frame::Pong(f) => json!({"nonce": num(f.nonce)}),
        Frame::Goaway(f) => {
            json!({"after_ms": f.after_ms, "endpoints": f.endpoints, "ticket": hex(f.ticket)})
        }
        Frame::Close(f) => {
            json!({"code": f.code.0, "rule": f.rule.as_str(), "retry_after_ms": f.retry_after_ms, "reason": f.reason})
        }
        Frame::Unsubscribe(f) => json!({"channel": hex(&f.channel.0)}),
        Frame::Read(f) => {
            json!({"received": f.is_arrival, "channel": hex(&f.channel.0), "seq": num(f.mark.seq.0),
            "messages": num(f.mark.messages)})
        }
        Frame::ReadUpdate(f) => entry(&f.entry),
        Frame::Typing(f) => json!({"stopped": f.has_stopped, "channel": hex(&f.channel.0)}),
        Frame::TypingUpdate(f) => {
            let members: Vec<u32> = f.members.iter().map(|member| member.0).collect();
            json!({"channel": hex(&f.channel.0), "members": members})
        }
        Frame::SeenBy(f) => {
            let mark = |(member, Progress { read, received }): &(MemberNo, Progress)| json!({"member": member.0, "read": num(read.0), "received": num(received.0)});
            json!({"channel": hex(&f.channel.0), "marks": f.marks.iter().map(mark).collect::<Vec<_>>()})
        }
        Frame::PresenceUpdate(f) => {
            let users: Vec<Value> = f.users.iter().map(presence).collect();
            json!({"request": f.request.map(|request| num(request.0)), "users": users})
        }
        Frame::Presence(f) => {
            numbered(f.request, json!({"invisible": f.is_invisible, "users": ids(&f.users)}))
        }
    }
}

fn numbered(request: RequestId, mut fields: Value) -> Value {
    fields["request"] = num(request.0);
    fields
}

fn ids(users: &[UserId]) -> Vec<String> {
    users.iter().map(|user| hex(&user.0)).collect()
}

fn op_fields(op: &Op) -> Value {
    match op {
        Op::Fetch(f) => {
            json!({"channel": hex(&f.channel.0), "after": num(f.after.0), "epoch": num(f.epoch.0),
            "limit": f.limit, "freshness": freshness(f.freshness), "current": f.is_current})
        }
        Op::List(f) => list(f),
        Op::Sync(f) => {
            json!({"newest": f.newest, "after": num(f.after.0), "epoch": num(f.epoch.0), "limit": f.limit})
        }
        Op::Create(f) => {
            json!({"channel": hex(&f.channel.0), "class": class(f.class), "members": ids(&f.members)})
        }
        Op::Open(f) => json!({"peer": hex(&f.peer.0)}),
        Op::Join(Join { channel, user }) | Op::Leave(Leave { channel, user }) => {
            json!({"channel": hex(&channel.0), "user": hex(&user.0)})
        }
        Op::Members(f) => {
            json!({"channel": hex(&f.channel.0), "after": f.after.0, "limit": f.limit, "list": member_list(f.list)})
        }
        Op::Describe(f) => json!({"channel": hex(&f.channel.0)}),
        Op::Configure(f) => json!({"channel": hex(&f.channel.0), "settings": attributes(f.changes.as_ref())}),
        Op::Moderate(f) => moderate(f),
        Op::Flag(f) => {
            let (flag, value) = f.change.numbers();
            json!({"channel": hex(&f.channel.0), "flag": flag, "value": value})
        }
        Op::Online(f) => json!({"channel": hex(&f.channel.0), "users": ids(&f.users)}),
        Op::Mentions(f) => json!({"before": num(f.before), "limit": f.limit}),
        Op::Subscribe(f) => {
            json!({"channel": hex(&f.channel.0), "after": num(f.after.0), "epoch": num(f.epoch.0)})
        }
        other => panic!("{other:?} is not a frame"),
    }
}

fn answer_fields(answer: &Answer) -> Value {
    match answer {
        Answer::Page(f) => page(f),
        Answer::Listed(f) => listed(f),
        Answer::Synced(f) => synced(f),
        Answer::Channel(f) => {
            json!({"channel": hex(&f.channel.0), "class": class(f.class), "head": num(f.head.0), "member": f.member.0})
        }
        Answer::Settings(f) => {
            json!({"channel": hex(&f.channel.0), "class": class(f.class), "head": num(f.head.0),
            "member": f.member.0, "role": role(f.role), "until": f.until.0, "settings": attributes(f.settings.as_ref())})
        }
        Answer::MembersPage(f) => members(f),
        Answer::OnlineList(f) => {
            let state =
                |&(state, at): &(_, ServerTs)| json!({"status": status(state), "last_active_at": num(at.0)});
            json!({"states": f.states.iter().map(state).collect::<Vec<_>>()})
        }
        Answer::MentionsPage(f) => {
            let mention = |m: &Mention| json!({"number": num(m.number), "channel": hex(&m.channel.0), "seq": num(m.seq.0)});
            json!({"more": f.more, "mentions": f.mentions.iter().map(mention).collect::<Vec<_>>()})
        }
        Answer::Done(_) => json!({}),
        Answer::Subscribed(f) => json!({"channel": hex(&f.channel.0), "head": num(f.head.0),
            "messages": num(f.messages), "member": f.member.0}),
        Answer::ResetChannel(f) => {
            json!({"channel": hex(&f.channel.0), "epoch": num(f.epoch.0), "floor": num(f.floor.0), "head": num(f.head.0)})
        }
        Answer::ResetInbox(f) => json!({"epoch": num(f.epoch.0), "user_seq": num(f.user_seq.0)}),
        other => panic!("{other:?} is not a frame"),
    }
}

fn welcome(f: &Welcome<'_>) -> Value {
    json!({"version": f.version, "version_max": f.version_max, "server": f.server, "user": hex(&f.user.0),
        "device": hex(&f.device.0.to_be_bytes()), "heartbeat_ms": f.heartbeat_ms, "body_max": f.body_max,
        "frame_max": f.frame_max, "inflight_max": f.inflight_max, "requests_max": f.requests_max,
        "subscriptions_max": f.subscriptions_max, "rate": f.rate, "burst": f.burst, "epoch": num(f.epoch.0), "time_ms": f.time_ms,
        "ticket": hex(f.ticket)})
}

fn event(event: &Event) -> Value {
    json!({"kind": event.kind.0, "sender": event.sender.0, "ts": event.ts.0,
        "origin": origin(&event.origin), "attributes": attributes(event.attributes.as_ref()), "body": hex(&event.body)})
}

fn list(f: &List) -> Value {
    let (selection, first, before, since) = match f.selection {
        Selection::Pinned { before } => ("pinned", None, Some(before), None),
        Selection::Thread { first, before } => ("thread", Some(first), Some(before), None),
        Selection::Since(ts) => ("since", None, None, Some(ts.0)),
    };
    let seq = |seq: Option<Seq>| seq.map_or(Value::Null, |seq| num(seq.0));
    json!({"channel": hex(&f.channel.0), "selection": selection, "limit": f.limit, "before": seq(before),
        "first": seq(first), "since": since})
}

fn listed(f: &Listed) -> Value {
    let event = |one: &Event| {
        let mut fields = event(one);
        fields["seq"] = num(one.seq.0);
        fields
    };
    let events: Vec<Value> = f.events.iter().map(event).collect();
    json!({"channel": hex(&f.channel.0), "more": f.more, "head": num(f.head.0), "events": events,
        "changes": f.changes.iter().map(change).collect::<Vec<_>>()})
}

fn page(f: &Page) -> Value {
    let first = f.events.first().map_or(0, |event| event.seq.0);
    let events: Vec<Value> = f.events.iter().map(event).collect();
    json!({"channel": hex(&f.channel.0), "head": num(f.head.0), "first": num(first), "messages": num(f.messages),
        "events": events, "changes": f.changes.iter().map(change).collect::<Vec<_>>()})
}

fn change(change: &EventChange) -> Value {
    let state = match change.state {
        ContentState::Sent => "sent",
        ContentState::Edited => "edited",
        ContentState::Erased => "erased",
    };
    let reaction = |reaction: &ReactionCount| json!({"emoji": reaction.emoji, "count": reaction.count, "own": reaction.is_own});
    let reactions: Vec<Value> = change.reactions.iter().map(reaction).collect();
    json!({"seq": num(change.seq.0), "state": state, "by": num(change.by.0), "replies": change.replies,
        "reactions": reactions})
}

fn entry(entry: &SyncEntry) -> Value {
    let peer = (entry.class == ChannelClass::Direct).then(|| hex(&entry.peer.0));
    json!({"channel": hex(&entry.channel.0), "state": entry.flags.bits() | entry.consent.bits() | u8::from(entry.has_left) | u8::from(entry.is_large) << 5, "class": class(entry.class), "peer": peer,
        "head": num(entry.head.0), "messages": num(entry.messages), "read": num(entry.read.seq.0),
        "read_messages": num(entry.read.messages), "own": num(entry.own), "mentions": num(entry.mentions),
        "muted_until": entry.flags.muted_until.0, "user_seq": num(entry.user_seq.0)})
}

fn synced(f: &Synced) -> Value {
    let entries: Vec<Value> = f.entries.iter().map(entry).collect();
    json!({"cursor": num(f.cursor.0), "more": f.more, "entries": entries})
}

fn members(f: &MembersPage) -> Value {
    let member = |member: &Member| {
        json!({"member": member.member.0, "user": hex(&member.user.0), "role": role(member.role),
            "until": member.until.0})
    };
    let members: Vec<Value> = f.members.iter().map(member).collect();
    json!({"channel": hex(&f.channel.0), "more": f.more, "members": members})
}

fn role(role: Role) -> &'static str {
    match role {
        Role::Reader => "reader",
        Role::Member => "member",
        Role::Admin => "admin",
        Role::Owner => "owner",
    }
}

fn moderate(f: &Moderate) -> Value {
    let (measure, new_role, until) = match f.measure {
        Measure::Role(new) => ("role", json!(role(new)), Value::Null),
        Measure::Mute(until) => ("mute", Value::Null, json!(until.0)),
        Measure::Ban(until) => ("ban", Value::Null, json!(until.0)),
    };
    json!({"channel": hex(&f.channel.0), "user": hex(&f.user.0), "measure": measure, "role": new_role, "until": until})
}

fn status(status: PresenceStatus) -> &'static str {
    match status {
        PresenceStatus::Unknown => "unknown",
        PresenceStatus::Online => "online",
        PresenceStatus::Offline => "offline",
    }
}

fn presence(presence: &UserPresence) -> Value {
    json!({"user": hex(&presence.user.0), "status": status(presence.status), "last_active_at": presence.last_active_at.0})
}

fn origin(origin: &Option<Origin>) -> Value {
    origin.map_or(Value::Null, |origin| {
        json!({"device": hex(&origin.device.0.to_be_bytes()), "client_msg_id": num(origin.client_msg_id.0)})
    })
}

/// Ids as keys, values in hexadecimal.
fn attributes(attributes: AttributesRef<'_>) -> Value {
    attributes.iter().map(|(id, value)| (id.to_string(), json!(hex(value)))).collect::<Map<_, _>>().into()
}

fn freshness(freshness: Freshness) -> Value {
    match freshness {
        Freshness::Stale => json!("stale"),
        Freshness::AtLeast(seq) => json!({"at_least": num(seq.0)}),
        Freshness::Linearizable => json!("linearizable"),
    }
}

fn scope(scope: ErrorScope) -> Value {
    match scope {
        ErrorScope::Session => json!("session"),
        ErrorScope::Request(request) => json!({"request": num(request.0)}),
        ErrorScope::Publish(channel, id) => json!({"channel": hex(&channel.0), "client_msg_id": num(id.0)}),
    }
}

fn class(class: ChannelClass) -> &'static str {
    match class {
        ChannelClass::Direct => "direct",
        ChannelClass::Group => "group",
        ChannelClass::Open => "open",
    }
}

/// A number in the form of the vectors.
pub(crate) fn num(value: u64) -> Value {
    if value < 1 << 53 { json!(value) } else { json!(value.to_string()) }
}

/// Bytes without spaces.
pub(crate) fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Bytes with spaces.
pub(crate) fn unhex(text: &str) -> Vec<u8> {
    let byte = |pair: &str| u8::from_str_radix(pair, 16).unwrap_or_else(|_| panic!("{pair:?} is not a byte"));
    text.split_whitespace().map(byte).collect()
}

/// A text field of a vector.
pub(crate) fn str<'a>(row: &'a Map<String, Value>, key: &str) -> &'a str {
    row.get(key).and_then(Value::as_str).unwrap_or_else(|| panic!("{row:?} has no text {key}"))
}

fn member_list(list: MemberList) -> &'static str {
    match list {
        MemberList::Present => "present",
        MemberList::Banned => "banned",
        MemberList::All => "all",
    }
}
