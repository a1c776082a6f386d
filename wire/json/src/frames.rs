//! The fields of every frame, and their defaults.

use bytes::Bytes;
use throng_wire::code::ClientRule;
use throng_wire::frame::{History, *};
use throng_wire::*;

use crate::Error;
use crate::content::{read_content, write_content};
use crate::field::object::{Fields, Reader, Writer, fields};

/// The default of every `limit`: the most that all requests allow.
const LIMIT: u16 = 50;

fields! {
    Hello<'a> { version_min = 1, version_max = 1, client = "" }
    Unsubscribe { channel }
    Read { channel, mark: flat, is_arrival as "received" = false }
    Typing { channel, has_stopped as "stopped" = false }
    Ping { wants_answer = false, nonce = 0 }
    Pong { nonce = 0 }
    Close<'a> { code = (Code::NORMAL), rule = (ClientRule::GiveUp), retry_after_ms = 0, reason = "" }
    Presence { request = (RequestId(0)), is_invisible as "invisible" = false, users }

    Fetch { channel, after = (Seq(0)), epoch = current_epoch, limit = LIMIT, freshness: flat, is_current as "current" = false }
    History { channel, position = (Seq(0)), epoch = current_epoch, limit = LIMIT, freshness: flat, is_forward as "forward" = false }
    Sync { after = (UserSeq(0)), epoch = current_epoch, limit = LIMIT, newest = false }
    Subscribe { channel, after = (Seq(0)), epoch = current_epoch, wants_digests as "digests" = false }
    Create { channel, class = (ChannelClass::Group), members }
    Open { peer, is_encrypted as "encrypted" = false }
    Join { channel, user = (UserId::NIL) }
    Leave { channel, user = (UserId::NIL) }
    Members { channel, after = (MemberNo(0)), limit = LIMIT, list = (MemberList::Present) }
    Describe { channel }
    Configure { channel, changes as "settings" }
    Moderate { channel, user = (UserId::NIL), measure: flat }
    Flag { channel, change: flat }
    Mentions { before = 0, limit = LIMIT }
    List { channel, limit = LIMIT, selection: flat }
    Signal { channel, user = (UserId::NIL), device = (Signal::ALL_DEVICES), call = (Seq(0)), kind, body: flat }
    Call { channel, action, is_video as "video" = false, call = (Seq(0)), party = 0 }
    Online { channel, users }
    Enroll { replaces = false, batch, last_resort, packages }
    Devices { user }
    Claim { user, known = (Vec::new()) }
    Keys { channel, key }
    Commit { channel, key_epoch, changes, piece, summary: flat, data }
    ReadCommit { channel, key_epoch, piece = 0 }
    Archive { segment, signature = (Bytes::new()) }
    Relay { channel, data }
    ReadArchive { from = 0 }

    Ack { channel, client_msg_id, seq, ts, duplicate }
    ErrorFrame<'a> { scope: flat, code, rule, retry_after_ms, detail }
    ReadUpdate { entry: flat }
    TypingUpdate { channel, members }
    Expiring { expires_in_ms }
    PresenceUpdate { request, users }
    SeenBy { channel, marks }
    Digest { channel, after, last, tallies }
    Audience { channel, members, online, reads }
    Signaled { channel, user, device, call, kind, body: flat }
    Renewed { request }

    Synced { cursor, more, entries }
    Subscribed { channel, head, messages, member }
    Channel { channel, class, head, member }
    MembersPage { channel, more, members }
    Settings { channel, class, head, member, role, until, settings }
    Done {}
    MentionsPage { more, mentions }
    Listed { channel, more, head, events, changes }
    HistoryPage { channel, more, head, after, last, messages, events, changes }
    CallState { channel, is_video as "video", call, participants }
    OnlineList { states }
    DeviceList { user_key, devices }
    KeyState { is_stale as "stale", key_epoch, oldest, changes, head, first_epoch, first_seq, tenant, members }
    CommitPiece { summary: flat, data }
    ArchivePage { next, segments }
    ResetChannel { channel, epoch, floor, head }
    ResetInbox { epoch, user_seq }

    InboxFlags { notify, muted_until, is_archived as "archived", is_marked_unread as "marked_unread" }
    Origin { device, client_msg_id }
    EventChange { seq, state, by, replies, reactions }
    ReactionCount { emoji, count, is_own as "own" }
    Tally { seq, target, emoji, count, own }
    ReadCount { seq, count }
    Participant { user, device, party }
    EnrolledDevice { device, stock, package }
    KeyHolder { user, has_changed as "changed" }
    CommitSummary { id, pieces, commit_bytes, added }
    Mark { seq, messages }
    Progress { read, received }
    Member { member, user, role, until }
    Mention { number, channel, seq }
    UserPresence { user, status, last_active_at }
}

/// Derives both directions for the frames that have [`Fields`].
macro_rules! frames {
    (
        frames { $($frame:ident $frame_name:literal)* }
        requests { $($op:ident $op_name:literal)* }
        answers { $($answer:ident $answer_name:literal)* }
    ) => {
        /// Writes the fields of a frame.
        pub(crate) fn write(frame: &Frame<'_>, out: &mut Writer) {
            match frame {
                $(Frame::$frame(frame) => frame.write(out),)*
                $(Frame::Request(request, Op::$op(op)) => op.write(out.put("request", request)),)*
                $(Frame::Answer(request, Answer::$answer(answer)) => answer.write(out.put("request", request)),)*
                Frame::Request(..) | Frame::Answer(..) => {} // only servers exchange the others
                Frame::Auth(auth) => write_auth(auth, out),
                Frame::Renew(Renew { request, token }) => write_token(token, out.put("request", request)),
                Frame::Welcome(welcome) => write_welcome(welcome, out),
                Frame::Goaway(goaway) => write_goaway(goaway, out),
                Frame::Publish(publish) => write_publish(publish, out),
                Frame::Deliver(deliver) => write_deliver(deliver, out),
            }
        }

        /// Reads the fields of a frame of this type, and encodes it.
        pub(crate) fn read(type_name: &str, from: &mut Reader<'_>) -> Result<Bytes, Error> {
            let frame = match type_name {
                $($frame_name => Frame::$frame(Fields::read(from)?),)*
                $($op_name => Frame::Request(from.or("request", RequestId(0))?, Op::$op(Fields::read(from)?)),)*
                $($answer_name => Frame::Answer(from.get("request")?, Answer::$answer(Fields::read(from)?)),)*
                "RENEW" => Frame::Renew(Renew { request: from.or("request", RequestId(0))?, token: read_token(from)? }),
                "AUTH" => return read_auth(from),
                "WELCOME" => return read_welcome(from),
                "GOAWAY" => return read_goaway(from),
                "PUBLISH" => return read_publish(from),
                "DELIVER" => return read_deliver(from),
                _ => {
                    let detail = format!("field type must be the name of a frame, such as PUBLISH, not {type_name:.40}");
                    return Err(Error::new(Code::UNSUPPORTED, detail));
                }
            };
            Ok(frame.encoded())
        }
    };
}

frames! {
    frames {
        Hello "HELLO" Unsubscribe "UNSUBSCRIBE" Read "READ" Typing "TYPING" Ping "PING" Pong "PONG" Close "CLOSE"
        Presence "PRESENCE" Ack "ACK" Error "ERROR" Lagged "LAGGED" Reset "RESET" ReadUpdate "READ_UPDATE"
        TypingUpdate "TYPING_UPDATE" Expiring "EXPIRING" PresenceUpdate "PRESENCE_UPDATE" SeenBy "SEEN_BY"
        Renewed "RENEWED" Digest "DIGEST" Audience "AUDIENCE" Signaled "SIGNALED"
    }
    requests {
        Fetch "FETCH" Sync "SYNC" Subscribe "SUBSCRIBE" Create "CREATE" Open "OPEN" Join "JOIN" Leave "LEAVE"
        Members "MEMBERS" Describe "DESCRIBE" Configure "CONFIGURE" Moderate "MODERATE" Flag "FLAG" Mentions "MENTIONS"
        List "LIST" Online "ONLINE" Signal "SIGNAL" Call "CALL" Enroll "ENROLL" Devices "DEVICES" Claim "CLAIM" Keys "KEYS"
        Commit "COMMIT" ReadCommit "READ_COMMIT" Archive "ARCHIVE" ReadArchive "READ_ARCHIVE" Relay "RELAY"
        History "HISTORY"
    }
    answers {
        Page "PAGE" Synced "SYNCED" Subscribed "SUBSCRIBED" Channel "CHANNEL" MembersPage "MEMBERS_PAGE"
        Settings "SETTINGS" Done "FLAGGED" MentionsPage "MENTIONS_PAGE" Listed "LISTED" OnlineList "ONLINE_LIST"
        CallState "CALL_STATE" DeviceList "DEVICE_LIST" KeyState "KEY_STATE" CommitPiece "COMMIT_PIECE"
        ArchivePage "ARCHIVE_PAGE" HistoryPage "HISTORY_PAGE"
    }
}

// The other frames borrow bytes that JSON does not contain as they are, so they are encoded where those are decoded.

fn write_token(token: &[u8], out: &mut Writer) {
    out.key("token").text(&String::from_utf8_lossy(token)); // a JWT is ASCII
}

fn read_token<'a>(from: &mut Reader<'a>) -> Result<&'a [u8], Error> {
    from.get("token").map(str::as_bytes)
}

fn write_auth(Auth { token, ticket, is_invisible }: &Auth<'_>, out: &mut Writer) {
    write_token(token, out);
    out.put("ticket", &Bytes::copy_from_slice(ticket)).put("invisible", is_invisible);
}

fn read_auth(from: &mut Reader<'_>) -> Result<Bytes, Error> {
    let token = read_token(from)?;
    let ticket = from.or("ticket", Bytes::new())?;
    Ok(Frame::Auth(Auth { token, ticket: &ticket, is_invisible: from.or("invisible", false)? }).encoded())
}

macro_rules! welcome {
    ($($field:ident)*) => {
        fn write_welcome(welcome: &Welcome<'_>, out: &mut Writer) {
            $(out.put(stringify!($field), &welcome.$field);)*
            out.put("time_ms", &welcome.time_ms).put("ticket", &Bytes::copy_from_slice(welcome.ticket));
        }

        fn read_welcome(from: &mut Reader<'_>) -> Result<Bytes, Error> {
            let ServerTs(time_ms) = from.get("time_ms")?;
            let ticket: Bytes = from.get("ticket")?;
            Ok(Frame::Welcome(Welcome { $($field: from.get(stringify!($field))?,)* time_ms, ticket: &ticket }).encoded())
        }
    };
}
welcome! {
    version version_max server user device heartbeat_ms body_max frame_max inflight_max requests_max subscriptions_max
    rate burst epoch
}

fn write_goaway(Goaway { after_ms, endpoints, ticket }: &Goaway<'_>, out: &mut Writer) {
    out.put("after_ms", after_ms).put("endpoints", endpoints).put("ticket", &Bytes::copy_from_slice(ticket));
}

fn read_goaway(from: &mut Reader<'_>) -> Result<Bytes, Error> {
    let after_ms = from.get("after_ms")?;
    let endpoints = from.get("endpoints")?;
    let ticket: Bytes = from.get("ticket")?;
    Ok(Frame::Goaway(Goaway { after_ms, endpoints, ticket: &ticket }).encoded())
}

fn write_publish(
    Publish { channel, client_msg_id, attempt, kind, attributes, body }: &Publish<'_>,
    out: &mut Writer,
) {
    let (oldest, after) = attempt.distances(*client_msg_id);
    out.put("channel", channel).put("client_msg_id", client_msg_id).put("oldest", &oldest);
    out.put("after", &attempt.after.map(|_| after)).put("try", &attempt.is_retry).put("kind", kind);
    write_content(*kind, *attributes, body, out);
}

fn read_publish(from: &mut Reader<'_>) -> Result<Bytes, Error> {
    let channel = from.get("channel")?;
    let client_msg_id = from.get("client_msg_id")?;
    let attempt = Attempt::from_distances(
        client_msg_id,
        from.or("oldest", 0)?,
        from.or("after", 0)?,
        from.or("try", false)?,
    );
    let attempt =
        attempt.ok_or_else(|| Error::must_be("oldest", "at least after and at most client_msg_id"))?;
    let kind = from.or("kind", EventKind::MESSAGE)?;
    let (attributes, body) = read_content(kind, from)?;
    let attributes = attributes.as_ref();
    Ok(Frame::Publish(Publish { channel, client_msg_id, attempt, kind, attributes, body: &body }).encoded())
}

fn write_deliver(
    Deliver { channel, seq, kind, sender, ts, origin, attributes, body }: &Deliver<'_>,
    out: &mut Writer,
) {
    out.put("channel", channel).put("seq", seq).put("kind", kind).put("sender", sender).put("ts", ts);
    write_content(*kind, *attributes, body, out.put("origin", origin));
}

fn read_deliver(from: &mut Reader<'_>) -> Result<Bytes, Error> {
    let channel = from.get("channel")?;
    let Event { seq, kind, sender, ts, origin, attributes, body } = Fields::read(from)?;
    let attributes = attributes.as_ref();
    Ok(Frame::Deliver(Deliver { channel, seq, kind, sender, ts, origin, attributes, body: &body }).encoded())
}
