//! Frames as short text, which keeps the expectations readable.

use throng_wire::frame::{Answer, ErrorScope, Lagged, Progress, Reset, ResetChannel, ResetInbox};
use throng_wire::{Code, Frame, MemberNo, RequestId};

/// Returns one received frame as text.
pub(crate) fn show(payload: &[u8]) -> String {
    match Frame::decode(payload).expect("a gateway sends well-formed frames").expect("of known types") {
        Frame::Welcome(f) => format!("WELCOME {}", f.server),
        Frame::Ack(f) => {
            format!("ACK {} is {}{}", f.client_msg_id, f.seq, if f.duplicate { " again" } else { "" })
        }
        Frame::Error(f) => {
            let scope = match f.scope {
                ErrorScope::Session => String::new(),
                ErrorScope::Request(request) => format!(" for {request}"),
                ErrorScope::Publish(_, client_msg_id) => format!(" for send {client_msg_id}"),
            };
            let is_timed = f.code == Code::RATE_LIMITED;
            let when = if is_timed { format!(" in {} ms", f.retry_after_ms) } else { String::new() };
            format!("ERROR {}{scope}{when}", f.code)
        }
        Frame::Deliver(f) => {
            let body = String::from_utf8_lossy(f.body);
            let origin =
                f.origin.map_or(String::new(), |o| format!(" from {}/{}", o.device, o.client_msg_id));
            match f.kind.0 {
                0 => format!("DELIVER {}.{} {body}{origin}", f.channel.0[0], f.seq),
                kind => format!("DELIVER {}.{} kind {kind}{origin}", f.channel.0[0], f.seq),
            }
        }
        Frame::Lagged(Lagged::Channel { channel, head }) => format!("LAGGED {}.{head}", channel.0[0]),
        Frame::Lagged(Lagged::All { user_seq }) => format!("LAGGED all {user_seq}"),
        Frame::Reset(Reset::Channel(request, ResetChannel { channel, floor, head, .. })) => {
            format!("RESET {request} of channel {} to {floor}..{head}", channel.0[0])
        }
        Frame::Reset(Reset::Subscription { channel }) => format!("RESET subscription to {}", channel.0[0]),
        Frame::Reset(Reset::Inbox(request, ResetInbox { user_seq, .. })) => {
            format!("RESET {request} of inbox to {user_seq}")
        }
        Frame::ReadUpdate(f) => format!("READ_UPDATE {}.{}", f.entry.channel.0[0], f.entry.read.seq),
        Frame::SeenBy(f) => {
            let mark = |(member, progress): &(MemberNo, Progress)| {
                format!(" {}:{}/{}", member.0, progress.read.0, progress.received.0)
            };
            format!("SEEN_BY {}{}", f.channel.0[0], f.marks.iter().map(mark).collect::<String>())
        }
        Frame::Audience(f) => format!("AUDIENCE {} of {}, {} reads", f.online, f.members, f.reads.len()),
        Frame::Digest(f) => {
            let tallies = f
                .tallies
                .iter()
                .map(|it| format!(" #{}:{}{}={} {:?}", it.seq, it.target, it.emoji, it.count, it.own));
            format!("DIGEST {}..{}{}", f.after, f.last, tallies.collect::<String>())
        }
        Frame::TypingUpdate(f) => {
            let members: Vec<u32> = f.members.iter().map(|member| member.0).collect();
            format!("TYPING_UPDATE {} {members:?}", f.channel.0[0])
        }
        Frame::PresenceUpdate(f) => {
            let mut states: Vec<String> = f.users.iter().map(|user| format!(" {:?}", user.status)).collect();
            states.sort(); // users are in the order of their hashes
            let request = f.request.map_or(String::new(), |request| format!(" {request}"));
            format!("PRESENCE_UPDATE{request}:{}", states.concat())
        }
        Frame::Answer(request, answer) => show_answer(request, &answer),
        Frame::Ping(f) if f.wants_answer => "PING for an answer".to_owned(),
        Frame::Pong(f) => format!("PONG {}", f.nonce),
        Frame::Expiring(f) => format!("EXPIRING in {} s", f.expires_in_ms / 1_000),
        Frame::Renewed(f) => format!("RENEWED {}", f.request),
        Frame::Goaway(f) => format!("GOAWAY in {} to {:?}", f.after_ms, f.endpoints),
        Frame::Close(f) => format!("CLOSE {}", f.code),
        other => panic!("{} is not a server's", other.type_name()),
    }
}

fn show_answer(request: RequestId, answer: &Answer) -> String {
    match answer {
        Answer::Page(f) => format!("PAGE {request} of {} events to {}", f.events.len(), f.head),
        Answer::HistoryPage(f) => {
            let events: Vec<_> = f.events.iter().map(|event| event.seq.0).collect();
            let more = if f.more { ", more" } else { "" };
            format!("HISTORY_PAGE {events:?} after {} messages in {}..{}{more}", f.messages, f.after, f.last)
        }
        Answer::Synced(f) => format!("SYNCED {request} to {}", f.cursor),
        Answer::Channel(f) => format!("CHANNEL {request} {:?} member {}", f.class, f.member),
        Answer::MembersPage(f) => format!("MEMBERS_PAGE {request} of {}", f.members.len()),
        Answer::Settings(f) => format!("SETTINGS {request} at {} for {:?}", f.head, f.role),
        Answer::Subscribed(f) => format!("SUBSCRIBED {request} at {}", f.head),
        other => panic!("no test expects {other:?}"),
    }
}
