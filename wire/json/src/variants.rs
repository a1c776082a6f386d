//! Values whose fields depend on a choice, or differ from those of their struct.

use throng_wire::frame::*;
use throng_wire::*;

use crate::Error;
use crate::content::{read_content, write_content};
use crate::field::GivenTime;
use crate::field::object::{Fields, Reader, Writer};

/// Derives [`Fields`] from how to write a value and how to read one.
macro_rules! by_hand {
    ($($type:ty: |$this:pat_param, $out:ident| $write:expr, |$from:ident| $read:expr;)*) => {$(
        impl<'a> Fields<'a> for $type {
            fn write(&self, $out: &mut Writer) {
                let $this = self;
                $write;
            }

            fn read($from: &mut Reader<'a>) -> Result<Self, Error> {
                Ok($read)
            }
        }
    )*};
}

by_hand! {
    Freshness: |freshness, out| match freshness {
        Self::Stale => out.put("freshness", &"stale"),
        Self::AtLeast(seq) => out.put("at_least", seq),
        Self::Linearizable => out.put("freshness", &"linearizable"),
    }, |from| match (from.get::<Option<&str>>("freshness")?, from.get("at_least")?) {
        (None, Some(seq)) => Self::AtLeast(seq),
        (Some("stale"), None) => Self::Stale,
        (Some("linearizable") | None, None) => Self::Linearizable,
        _ => return Err(Error::must_be("freshness", "stale or linearizable, or left out if there is at_least")),
    };

    Selection: |selection, out| match selection {
        Self::Pinned { before } => out.put("selection", &"pinned").put("before", before),
        Self::Thread { first, before } => out.put("selection", &"thread").put("before", before).put("first", first),
        Self::Since(ts) => out.put("selection", &"since").put("since", ts),
    }, |from| match from.get("selection")? {
        "pinned" => Self::Pinned { before: from.or("before", Seq(0))? },
        "thread" => Self::Thread { first: from.get("first")?, before: from.or("before", Seq(0))? },
        "since" => Self::Since(from.get::<GivenTime>("since")?.0),
        _ => return Err(Error::must_be("selection", "one of: pinned, thread, since")),
    };

    Measure: |measure, out| match measure {
        Self::Role(role) => out.put("measure", &"role").put("role", role),
        Self::Mute(until) => out.put("measure", &"mute").put("until", until),
        Self::Ban(until) => out.put("measure", &"ban").put("until", until),
    }, |from| match from.get("measure")? {
        "role" => Self::Role(from.get("role")?),
        "mute" => Self::Mute(from.get::<GivenTime>("until")?.0),
        "ban" => Self::Ban(from.get::<GivenTime>("until")?.0),
        _ => return Err(Error::must_be("measure", "one of: role, mute, ban")),
    };

    FlagChange: |change, out| match change {
        Self::Notify(level) => out.put("notify", level),
        Self::MutedUntil(until) => out.put("muted_until", until),
        Self::Archived(is_archived) => out.put("archived", is_archived),
        Self::MarkedUnread(is_marked) => out.put("marked_unread", is_marked),
        Self::Accepted(is_accepted) => out.put("accepted", is_accepted),
    }, |from| {
        let changes = [
            from.get::<Option<_>>("notify")?.map(Self::Notify),
            from.get::<Option<_>>("muted_until")?.map(|GivenTime(until)| Self::MutedUntil(until)),
            from.get::<Option<_>>("archived")?.map(Self::Archived),
            from.get::<Option<_>>("marked_unread")?.map(Self::MarkedUnread),
            from.get::<Option<_>>("accepted")?.map(Self::Accepted),
        ];
        let [change] = Vec::from_iter(changes.into_iter().flatten())[..] else {
            let detail = "FLAG needs exactly one of: notify, muted_until, archived, marked_unread, accepted";
            return Err(Error::new(Code::PROTOCOL, detail.into()));
        };
        change
    };

    ErrorScope: |scope, out| match scope {
        Self::Session => out,
        Self::Request(request) => out.put("request", request),
        Self::Publish(channel, id) => out.put("channel", channel).put("client_msg_id", id),
    }, |from| match from.get("request")? {
        Some(request) => Self::Request(request),
        None => match from.get("channel")? {
            Some(channel) => Self::Publish(channel, from.get("client_msg_id")?),
            None => Self::Session,
        },
    };

    Lagged: |lagged, out| match lagged {
        Self::Channel { channel, head } => out.put("channel", channel).put("head", head),
        Self::All { user_seq } => out.put("user_seq", user_seq),
    }, |from| match from.get("user_seq")? {
        Some(user_seq) => Self::All { user_seq },
        None => Self::Channel { channel: from.get("channel")?, head: from.get("head")? },
    };

    Reset: |reset, out| match reset {
        Self::Channel(request, reset) => reset.write(out.put("request", request)),
        Self::Inbox(request, reset) => reset.write(out.put("request", request)),
        Self::Subscription { channel } => _ = out.put("channel", channel),
    }, |from| match (from.get("request")?, from.get::<Option<UserSeq>>("user_seq")?) {
        (Some(request), None) => Self::Channel(request, Fields::read(from)?),
        (Some(request), Some(_)) => Self::Inbox(request, Fields::read(from)?),
        (None, _) => Self::Subscription { channel: from.get("channel")? },
    };

    (MemberNo, Progress): |(member, progress), out| progress.write(out.put("member", member)),
        |from| (from.get("member")?, Fields::read(from)?);

    (PresenceStatus, ServerTs): |(status, at), out| out.put("status", status).put("last_active_at", at),
        |from| (from.get("status")?, from.get("last_active_at")?);

    Event: |Event { seq, kind, sender, ts, origin, attributes, body }, out| {
        out.put("seq", seq).put("kind", kind).put("sender", sender).put("ts", ts).put("origin", origin);
        write_content(*kind, attributes.as_ref(), body, out)
    }, |from| {
        let seq = from.get("seq")?;
        let kind = from.get("kind")?;
        let sender = from.get("sender")?;
        let ts = from.get("ts")?;
        let origin = from.get("origin")?;
        let (attributes, body) = read_content(kind, from)?;
        Self { seq, kind, sender, ts, origin, attributes, body }
    };

    Page: |Page { channel, head, messages, events, changes }, out| {
        out.put("channel", channel).put("head", head).put("messages", messages);
        out.put("events", events).put("changes", changes)
    }, |from| {
        let events: Vec<Event> = from.get("events")?;
        if events.windows(2).any(|pair| pair[0].seq.next() != pair[1].seq) {
            return Err(Error::must_be("events", "without gaps"));
        }
        let channel = from.get("channel")?;
        let head = from.get("head")?;
        let messages = from.get("messages")?;
        Self { channel, head, messages, events, changes: from.get("changes")? }
    };

    SyncEntry: |entry, out| {
        out.put("channel", &entry.channel).put("class", &entry.class);
        out.put("peer", &(entry.class == ChannelClass::Direct).then_some(entry.peer));
        out.put("head", &entry.head).put("messages", &entry.messages).put("unread", &entry.unread());
        out.put("read", &entry.read.seq).put("read_messages", &entry.read.messages);
        out.put("own", &entry.own).put("mentions", &entry.mentions);
        out.put("unread_replies", &entry.replies.count).put("reply_mentions", &entry.replies.mentions);
        out.put("has_left", &entry.has_left).put("is_large", &entry.is_large);
        out.put("is_request", &(entry.consent == Consent::Request).then_some(true));
        out.put("is_awaited", &(entry.consent == Consent::Awaited).then_some(true));
        entry.flags.write(out.put("user_seq", &entry.user_seq))
    }, |from| {
        from.value("unread"); // it follows from the other numbers
        Self {
            channel: from.get("channel")?,
            has_left: from.get("has_left")?,
            is_large: from.get("is_large")?,
            consent: match (from.or("is_request", false)?, from.or("is_awaited", false)?) {
                (true, _) => Consent::Request,
                (false, true) => Consent::Awaited,
                (false, false) => Consent::Given,
            },
            class: from.get("class")?,
            peer: from.or("peer", UserId::NIL)?,
            head: from.get("head")?,
            messages: from.get("messages")?,
            read: Mark { seq: from.get("read")?, messages: from.get("read_messages")? },
            own: from.get("own")?,
            mentions: from.get("mentions")?,
            replies: UnreadReplies::new(from.get("unread_replies")?, from.get("reply_mentions")?),
            flags: Fields::read(from)?,
            user_seq: from.get("user_seq")?,
        }
    };
}
