//! Random frames. Frames borrow their texts and bodies, so these are leaked. A test run needs only a few hundred.

use proptest::collection::vec;
use proptest::prelude::*;
use throng_wire::code::ClientRule;
use throng_wire::frame::{History, *};
use throng_wire::limits::*;
use throng_wire::*;

/// Values of a struct, from a strategy for each field, converted to the type that the caller needs.
macro_rules! any_of {
    ($name:ident { $($field:ident: $strategy:expr),* }) => {
        ($($strategy,)*).prop_map(|($($field,)*)| $name { $($field),* }.into()).boxed()
    };
}
pub(crate) use any_of;

pub(crate) fn flag() -> impl Strategy<Value = bool> {
    any::<bool>()
}

pub(crate) fn users() -> impl Strategy<Value = Vec<UserId>> {
    vec(user(), 0..6)
}

/// A varint. All lengths are equally likely.
pub(crate) fn number() -> impl Strategy<Value = u64> {
    prop_oneof![0u64..64, 0u64..1 << 14, 0u64..1 << 30, 0..=varint::MAX, Just(varint::MAX)]
}

fn bytes(max: usize) -> impl Strategy<Value = &'static [u8]> {
    vec(any::<u8>(), 0..=max).prop_map(|bytes| &*bytes.leak())
}

fn text() -> impl Strategy<Value = &'static str> {
    "\\PC{0,64}".prop_map(|text| &*text.leak())
}

pub(crate) fn channel() -> impl Strategy<Value = ChannelId> {
    any::<[u8; 16]>().prop_map(ChannelId)
}

pub(crate) fn user() -> impl Strategy<Value = UserId> {
    any::<[u8; 16]>().prop_map(UserId)
}

fn request() -> impl Strategy<Value = RequestId> {
    number().prop_map(RequestId)
}

pub(crate) fn seq() -> impl Strategy<Value = Seq> {
    number().prop_map(Seq)
}

pub(crate) fn user_seq() -> impl Strategy<Value = UserSeq> {
    number().prop_map(UserSeq)
}

pub(crate) fn epoch() -> impl Strategy<Value = Epoch> {
    number().prop_map(Epoch)
}

/// Attributes of a send, often none.
pub(crate) fn attributes() -> impl Strategy<Value = Attributes> {
    let some = proptest::collection::btree_map(any::<u16>(), vec(any::<u8>(), 0..20), 1..5);
    let some =
        some.prop_map(|map| Attributes::new(map.iter().map(|(&id, value)| (id, &value[..]))).expect("short"));
    prop_oneof![2 => Just(Attributes::NONE), 1 => some]
}

fn borrowed() -> impl Strategy<Value = AttributesRef<'static>> {
    attributes().prop_map(|attributes| Box::leak(Box::new(attributes)).as_ref())
}

fn client_msg_id() -> impl Strategy<Value = ClientMsgId> {
    number().prop_map(ClientMsgId)
}

/// The id of a send, and its relation to other sends.
pub(crate) fn sent() -> impl Strategy<Value = (ClientMsgId, Attempt)> {
    (client_msg_id(), number(), number(), any::<bool>()).prop_map(|(id, oldest, after, is_retry)| {
        let oldest = oldest.min(id.0);
        let attempt = Attempt::from_distances(id, oldest, after.min(oldest), is_retry);
        (id, attempt.expect("distances within the id"))
    })
}

pub(crate) fn member() -> impl Strategy<Value = MemberNo> {
    prop_oneof![0u32..64, any::<u32>()].prop_map(MemberNo)
}

pub(crate) fn ts() -> impl Strategy<Value = ServerTs> {
    (0u64..1 << 48).prop_map(ServerTs)
}

/// A time that a request may name in both forms (SPEC W-JSON-9).
fn given_ts() -> impl Strategy<Value = ServerTs> {
    prop_oneof![Just(0), TIME_MS_MIN..1 << 48].prop_map(ServerTs)
}

pub(crate) fn kind() -> impl Strategy<Value = EventKind> {
    prop_oneof![Just(0u8), 0u8..20, any::<u8>()].prop_map(EventKind)
}

fn code() -> impl Strategy<Value = Code> {
    any::<u16>().prop_map(Code)
}

/// Any rule with any code, because clients follow the rule in the frame and not the one in the table.
fn rule() -> impl Strategy<Value = ClientRule> {
    use ClientRule::{GiveUp, Reauthenticate, Resume, Retry};
    prop_oneof![Just(Retry), Just(Resume), Just(Reauthenticate), Just(GiveUp)]
}

fn origin() -> impl Strategy<Value = Option<Origin>> {
    proptest::option::of((any::<u64>(), client_msg_id())).prop_map(|origin| {
        origin.map(|(device, client_msg_id)| Origin { device: DeviceId(device), client_msg_id })
    })
}

pub(crate) fn class() -> impl Strategy<Value = ChannelClass> {
    prop_oneof![Just(ChannelClass::Direct), Just(ChannelClass::Group), Just(ChannelClass::Open)]
}

fn freshness() -> impl Strategy<Value = Freshness> {
    prop_oneof![Just(Freshness::Stale), seq().prop_map(Freshness::AtLeast), Just(Freshness::Linearizable)]
}

pub(crate) fn limit() -> impl Strategy<Value = u16> {
    1u16..=200
}

fn member_list() -> impl Strategy<Value = MemberList> {
    prop_oneof![Just(MemberList::Present), Just(MemberList::Banned), Just(MemberList::All)]
}

pub(crate) fn mark() -> impl Strategy<Value = Mark> {
    (seq(), number()).prop_map(|(seq, messages)| Mark { seq, messages })
}

/// A change of a channel's flags.
fn flag_change() -> impl Strategy<Value = FlagChange> {
    prop_oneof![
        (0..3u64).prop_map(|level| (1, level)),
        given_ts().prop_map(|until| (2, until.0)),
        (3..5u8, 0..2u64),
    ]
    .prop_map(|(flag, value)| FlagChange::from_numbers(flag, value).expect("a valid flag"))
}

fn flags() -> impl Strategy<Value = InboxFlags> {
    vec(flag_change(), 0..5).prop_map(|changes| {
        let mut flags = InboxFlags::default();
        for change in changes {
            flags.apply(change);
        }
        flags
    })
}

/// An inbox entry.
pub(crate) fn entry() -> impl Strategy<Value = SyncEntry> {
    let numbers = (seq(), number(), mark(), number(), number(), user_seq());
    (channel(), any::<(bool, bool, u8)>(), class(), user(), flags(), numbers).prop_map(
        |(channel, (has_left, is_large, state), class, peer, flags, numbers)| {
            let (head, messages, read, own, mentions, user_seq) = numbers;
            let peer = if class == ChannelClass::Direct { peer } else { UserId::NIL };
            SyncEntry {
                channel,
                has_left,
                is_large,
                consent: Consent::from_bits(state),
                class,
                peer,
                head,
                messages,
                read,
                own,
                mentions,
                replies: UnreadReplies::new(own % 20_000, mentions % 20_000),
                flags,
                user_seq,
            }
        },
    )
}

/// Any frame of any type.
pub(crate) fn any_frame() -> impl Strategy<Value = Frame<'static>> {
    prop_oneof![
        session_frame(),
        publish_frame(),
        (request(), client_op()).prop_map(|(request, op)| Frame::Request(request, op)),
        (request(), client_answer()).prop_map(|(request, answer)| Frame::answer(request, answer)),
        hint_frame(),
        control_frame()
    ]
}

fn session_frame() -> impl Strategy<Value = Frame<'static>> {
    let hello = (any::<u16>(), any::<u16>(), text()).prop_map(|(a, b, client)| {
        Frame::Hello(Hello { version_min: a.min(b), version_max: a.max(b), client })
    });
    let auth = (bytes(TOKEN_MAX), bytes(TICKET_MAX), any::<bool>())
        .prop_map(|(token, ticket, is_invisible)| Frame::Auth(Auth { token, ticket, is_invisible }));
    let facts = (any::<[u16; 4]>(), any::<[u32; 6]>(), any::<u64>(), 0u64..1 << 48);
    let welcome = (facts, user(), epoch(), text(), bytes(TICKET_MAX)).prop_map(
        |((small, large, device, time_ms), user, epoch, server, ticket)| {
            Frame::Welcome(Welcome {
                version: small[0],
                version_max: small[1],
                server,
                user,
                device: DeviceId(device),
                heartbeat_ms: large[0],
                body_max: large[1],
                frame_max: large[2],
                inflight_max: small[2],
                requests_max: small[3],
                subscriptions_max: large[3],
                rate: large[4],
                burst: large[5],
                epoch,
                time_ms,
                ticket,
            })
        },
    );
    let renewal = prop_oneof![
        any::<u32>().prop_map(|expires_in_ms| Frame::Expiring(Expiring { expires_in_ms })),
        (request(), bytes(TOKEN_MAX)).prop_map(|(request, token)| Frame::Renew(Renew { request, token })),
        request().prop_map(|request| Frame::Renewed(Renewed { request })),
    ];
    prop_oneof![hello, auth, welcome, renewal].boxed()
}

fn publish_frame() -> impl Strategy<Value = Frame<'static>> {
    let publish = (channel(), sent(), kind(), borrowed(), bytes(300)).prop_map(
        |(channel, (client_msg_id, attempt), kind, attributes, body)| {
            Frame::Publish(Publish { channel, client_msg_id, attempt, kind, attributes, body })
        },
    );
    let ack = (channel(), client_msg_id(), seq(), ts(), any::<bool>()).prop_map(
        |(channel, client_msg_id, seq, ts, duplicate)| {
            Frame::Ack(Ack { channel, client_msg_id, seq, ts, duplicate })
        },
    );
    let deliver = (channel(), seq(), kind(), member(), ts(), origin(), borrowed(), bytes(300)).prop_map(
        |(channel, seq, kind, sender, ts, origin, attributes, body)| {
            Frame::Deliver(Deliver { channel, seq, kind, sender, ts, origin, attributes, body })
        },
    );
    let lagged = prop_oneof![
        (channel(), seq()).prop_map(|(channel, head)| Frame::Lagged(Lagged::Channel { channel, head })),
        user_seq().prop_map(|user_seq| Frame::Lagged(Lagged::All { user_seq })),
    ];
    let reset = channel().prop_map(|channel| Frame::Reset(Reset::Subscription { channel }));
    prop_oneof![publish, ack, deliver, lagged, reset].boxed()
}

pub(crate) fn event() -> impl Strategy<Value = Event> {
    (seq(), kind(), member(), ts(), origin(), attributes(), bytes(100)).prop_map(
        |(seq, kind, sender, ts, origin, attributes, body)| Event {
            seq,
            kind,
            sender,
            ts,
            origin,
            attributes,
            body: body.into(),
        },
    )
}

/// Consecutive events with their changes.
fn page_events() -> impl Strategy<Value = (Vec<Event>, Vec<EventChange>)> {
    (1u64..1 << 40, vec(event(), 0..12), changes()).prop_map(|(first, mut events, changes)| {
        events.iter_mut().zip(first..).for_each(|(event, seq)| event.seq = Seq(seq));
        let numbered = |(change, event): (Option<_>, &Event)| Some(EventChange { seq: event.seq, ..change? });
        let changes = changes.into_iter().zip(&events).filter_map(numbered).collect();
        (events, changes)
    })
}

/// Possible changes of the events in a page, without their numbers.
fn changes() -> BoxedStrategy<Vec<Option<EventChange>>> {
    let reaction = ("\\PC{1,8}", 1u32.., any::<bool>());
    let reaction =
        reaction.prop_map(|(emoji, count, is_own)| ReactionCount { emoji: emoji.into(), count, is_own });
    let state = prop_oneof![Just(ContentState::Sent), Just(ContentState::Edited), Just(ContentState::Erased)];
    let change = (state, seq(), any::<u32>(), vec(reaction, 0..3));
    let change = change.prop_map(|(state, by, replies, reactions)| EventChange {
        seq: Seq(0),
        state,
        by,
        replies,
        reactions,
    });
    vec(proptest::option::of(change), 0..12).boxed()
}

pub(crate) fn signaled() -> BoxedStrategy<Signaled> {
    let device = any::<u64>().prop_map(DeviceId);
    let body = bytes(80).prop_map(Into::into);
    any_of!(Signaled {
        channel: channel(),
        user: user(),
        device: device,
        call: seq(),
        kind: text().prop_map(Into::into),
        body: body
    })
}

fn call_op() -> impl Strategy<Value = Op> {
    let action = proptest::sample::select(vec![CallAction::Start, CallAction::Join, CallAction::Leave]);
    prop_oneof![
        signaled().prop_map(|Signaled { channel, user, device, call, kind, body }| Signal {
            channel,
            user,
            device,
            call,
            kind,
            body
        }
        .into()),
        any_of!(Call {
            channel: channel(),
            action: action,
            is_video: flag(),
            call: seq(),
            party: any::<u32>()
        }),
    ]
}

fn call_state() -> BoxedStrategy<Answer> {
    let participant: BoxedStrategy<Participant> =
        any_of!(Participant { user: user(), device: any::<u64>().prop_map(DeviceId), party: any::<u32>() });
    any_of!(CallState {
        channel: channel(),
        is_video: flag(),
        call: seq(),
        participants: vec(participant, 0..=4)
    })
}

fn opaque() -> impl Strategy<Value = bytes::Bytes> {
    bytes(32).prop_map(Into::into)
}

fn package() -> BoxedStrategy<KeyPackage> {
    any_of!(KeyPackage { data: opaque() })
}

fn segment() -> BoxedStrategy<Segment> {
    any_of!(Segment { data: opaque() })
}

fn summary() -> BoxedStrategy<CommitSummary> {
    any_of!(CommitSummary {
        id: number(),
        pieces: any::<u32>(),
        commit_bytes: any::<u32>(),
        added: vec(any::<u32>(), 0..4)
    })
}

fn key_op() -> impl Strategy<Value = Op> {
    prop_oneof![
        any_of!(Enroll {
            replaces: flag(),
            batch: number(),
            last_resort: package(),
            packages: vec(package(), 0..4)
        }),
        any_of!(Devices { user: user() }),
        any_of!(Claim { user: user(), known: vec(any::<u32>(), 0..4) }),
        any_of!(Keys { channel: channel(), key: any::<u32>() }),
        any_of!(Commit {
            channel: channel(),
            key_epoch: number(),
            changes: number(),
            piece: any::<u32>(),
            summary: summary(),
            data: opaque()
        }),
        any_of!(ReadCommit { channel: channel(), key_epoch: number(), piece: any::<u32>() }),
        any_of!(Archive { segment: segment(), signature: opaque() }),
        any_of!(Relay { channel: channel(), data: opaque() }),
        any_of!(ReadArchive { from: number() }),
    ]
}

fn key_answer() -> impl Strategy<Value = Answer> {
    let device: BoxedStrategy<EnrolledDevice> = any_of!(EnrolledDevice {
        device: any::<u64>().prop_map(DeviceId),
        stock: any::<u32>(),
        package: package()
    });
    let holder: BoxedStrategy<KeyHolder> = any_of!(KeyHolder { user: user(), has_changed: flag() });
    prop_oneof![
        any_of!(DeviceList { user_key: opaque(), devices: vec(device, 0..4) }),
        any_of!(KeyState {
            is_stale: flag(),
            key_epoch: number(),
            oldest: number(),
            changes: number(),
            head: seq(),
            first_epoch: number(),
            first_seq: seq(),
            tenant: any::<u32>(),
            members: vec(holder, 0..4)
        }),
        any_of!(CommitPiece { summary: summary(), data: opaque() }),
        any_of!(ArchivePage { next: number(), segments: vec(segment(), 0..4) }),
    ]
}

/// Any request that is a frame.
pub(crate) fn client_op() -> impl Strategy<Value = Op> {
    let fetch = any_of!(Fetch {
        channel: channel(),
        after: seq(),
        epoch: epoch(),
        limit: limit(),
        freshness: freshness(),
        is_current: flag()
    });
    let history = any_of!(History {
        channel: channel(),
        position: seq(),
        epoch: epoch(),
        limit: limit(),
        freshness: freshness(),
        is_forward: flag()
    });
    prop_oneof![
        fetch,
        history,
        any_of!(List { channel: channel(), selection: selection(), limit: 1u16..=50 }),
        any_of!(Sync { after: user_seq(), epoch: epoch(), limit: limit(), newest: flag() }),
        any_of!(Subscribe { channel: channel(), after: seq(), epoch: epoch(), wants_digests: flag() }),
        any_of!(Flag { channel: channel(), change: flag_change() }),
        any_of!(Mentions { before: number(), limit: limit() }),
        any_of!(Create { channel: channel(), class: class(), members: users() }),
        any_of!(Open { peer: user(), is_encrypted: flag() }),
        any_of!(Join { channel: channel(), user: user() }),
        any_of!(Leave { channel: channel(), user: user() }),
        any_of!(Members { channel: channel(), after: member(), limit: limit(), list: member_list() }),
        any_of!(Describe { channel: channel() }),
        any_of!(Configure { channel: channel(), changes: attributes() }),
        any_of!(Moderate { channel: channel(), user: user(), measure: measure() }),
        any_of!(Online { channel: channel(), users: users() }),
        call_op(),
        key_op(),
    ]
}

/// Any answer to such a request.
pub(crate) fn client_answer() -> impl Strategy<Value = Answer> {
    let page = (channel(), seq(), number(), page_events()).prop_map(
        |(channel, head, messages, (events, changes))| {
            Page { channel, head, messages, events, changes }.into()
        },
    );
    let list = (channel(), flag(), seq(), page_events()).prop_map(
        |(channel, more, head, (mut events, mut changes))| {
            events.reverse(); // in any order
            changes.reverse();
            Listed { channel, more, head, events, changes }.into()
        },
    );
    let settings = any_of!(Settings {
        channel: channel(),
        class: class(),
        head: seq(),
        member: member(),
        role: role(),
        until: ts(),
        settings: attributes()
    });
    let state = presence().prop_map(|user| (user.status, user.last_active_at));
    prop_oneof![
        page,
        list,
        history_page(),
        settings,
        Just(Done.into()),
        any_of!(Synced { cursor: user_seq(), more: flag(), entries: vec(entry(), 0..8) }),
        any_of!(Subscribed { channel: channel(), head: seq(), messages: number(), member: member() }),
        any_of!(MentionsPage { more: flag(), mentions: vec(mention(), 0..6) }),
        any_of!(Channel { channel: channel(), class: class(), head: seq(), member: member() }),
        any_of!(MembersPage { channel: channel(), more: flag(), members: vec(listed(), 0..8) }),
        any_of!(OnlineList { states: vec(state, 0..6) }),
        call_state(),
        key_answer(),
        any_of!(ResetChannel { channel: channel(), epoch: epoch(), floor: seq(), head: seq() }),
        any_of!(ResetInbox { epoch: epoch(), user_seq: user_seq() }),
    ]
}

/// A page whose range reaches beyond its events.
fn history_page() -> impl Strategy<Value = Answer> {
    (channel(), flag(), 0u64..1 << 20, number(), page_events()).prop_map(
        |(channel, more, omitted, messages, (events, changes))| {
            let after = Seq(events.first().map_or(0, |first| first.seq.0 - 1).saturating_sub(omitted));
            let last = Seq(events.last().map_or(0, |last| last.seq.0) + omitted);
            let head = Seq(last.0 + omitted);
            HistoryPage { channel, more, head, after, last, messages, events, changes }.into()
        },
    )
}

/// What LIST asks for.
fn selection() -> impl Strategy<Value = Selection> {
    prop_oneof![
        seq().prop_map(|before| Selection::Pinned { before }),
        (seq(), seq()).prop_map(|(first, before)| Selection::Thread { first, before }),
        given_ts().prop_map(Selection::Since),
    ]
}

/// A member in a list.
fn listed() -> impl Strategy<Value = Member> {
    (member(), user(), role(), ts()).prop_map(|(member, user, role, until)| Member {
        member,
        user,
        role,
        until,
    })
}

fn role() -> impl Strategy<Value = Role> {
    prop_oneof![Just(Role::Reader), Just(Role::Member), Just(Role::Admin), Just(Role::Owner)]
}

/// A change of a member.
fn measure() -> impl Strategy<Value = Measure> {
    prop_oneof![
        role().prop_map(Measure::Role),
        given_ts().prop_map(Measure::Mute),
        given_ts().prop_map(Measure::Ban)
    ]
}

/// The presence of a user.
pub(crate) fn presence() -> impl Strategy<Value = UserPresence> {
    let status = prop_oneof![
        Just(PresenceStatus::Unknown),
        Just(PresenceStatus::Online),
        Just(PresenceStatus::Offline)
    ];
    (user(), status, ts()).prop_map(|(user, status, last_active_at)| UserPresence {
        user,
        status,
        last_active_at,
    })
}

/// A message that mentions a user.
fn mention() -> impl Strategy<Value = Mention> {
    (number(), channel(), seq()).prop_map(|(number, channel, seq)| Mention { number, channel, seq })
}

/// Members and how far they have read.
pub(crate) fn progress() -> impl Strategy<Value = Progress> {
    (seq(), seq()).prop_map(|(read, received)| Progress { read, received })
}

pub(crate) fn marks() -> impl Strategy<Value = Vec<(MemberNo, Progress)>> {
    vec((member(), progress()), 0..6)
}

fn hint_frame() -> impl Strategy<Value = Frame<'static>> {
    let typing = (channel(), any::<bool>())
        .prop_map(|(channel, has_stopped)| Frame::Typing(Typing { channel, has_stopped }));
    let typing_update = (channel(), vec(member(), 0..=TYPING_MEMBERS_MAX))
        .prop_map(|(channel, members)| Frame::TypingUpdate(TypingUpdate { channel, members }));
    let watch = (request(), any::<bool>(), vec(user(), 0..6)).prop_map(|(request, is_invisible, users)| {
        Frame::Presence(Presence { request, is_invisible, users })
    });
    let presence_update = (proptest::option::of(request()), vec(presence(), 0..6))
        .prop_map(|(request, users)| Frame::PresenceUpdate(PresenceUpdate { request, users }));
    let unsubscribe = any_of!(Unsubscribe { channel: channel() }).prop_map(Frame::Unsubscribe);
    let read = any_of!(Read { channel: channel(), mark: mark(), is_arrival: flag() }).prop_map(Frame::Read);
    let read_update = any_of!(ReadUpdate { entry: entry() }).prop_map(Frame::ReadUpdate);
    let seen_by = (channel(), marks()).prop_map(|(channel, marks)| Frame::SeenBy(SeenBy { channel, marks }));
    let own = proptest::sample::select(vec![OwnReaction::None, OwnReaction::Added, OwnReaction::Removed]);
    let tally: BoxedStrategy<Tally> =
        any_of!(Tally {
            seq: seq(), target: seq(), emoji: Just("👍".into()), count: any::<u32>(), own: own
        });
    let digest = any_of!(Digest { channel: channel(), after: seq(), last: seq(), tallies: vec(tally, 0..4) })
        .prop_map(Frame::Digest);
    prop_oneof![
        digest,
        audience().prop_map(Frame::Audience),
        signaled().prop_map(Frame::Signaled),
        unsubscribe,
        read,
        read_update,
        typing,
        typing_update,
        watch,
        presence_update,
        seen_by
    ]
    .boxed()
}

pub(crate) fn audience() -> BoxedStrategy<Audience> {
    let read: BoxedStrategy<ReadCount> = any_of!(ReadCount { seq: seq(), count: any::<u32>() });
    any_of!(Audience {
        channel: channel(),
        members: any::<u32>(),
        online: any::<u32>(),
        reads: vec(read, 0..4)
    })
}

fn control_frame() -> impl Strategy<Value = Frame<'static>> {
    let scope = prop_oneof![
        Just(ErrorScope::Session),
        request().prop_map(ErrorScope::Request),
        (channel(), client_msg_id()).prop_map(|(channel, id)| ErrorScope::Publish(channel, id)),
    ];
    let error = (scope, code(), rule(), any::<u32>(), text()).prop_map(
        |(scope, code, rule, retry_after_ms, detail)| {
            Frame::Error(ErrorFrame { scope, code, rule, retry_after_ms, detail })
        },
    );
    let ping =
        (any::<bool>(), number()).prop_map(|(wants_answer, nonce)| Frame::Ping(Ping { wants_answer, nonce }));
    let pong = number().prop_map(|nonce| Frame::Pong(Pong { nonce }));
    let goaway = (any::<u32>(), vec(text(), 0..=ENDPOINTS_MAX), bytes(TICKET_MAX))
        .prop_map(|(after_ms, endpoints, ticket)| Frame::Goaway(Goaway { after_ms, endpoints, ticket }));
    let close = (code(), rule(), any::<u32>(), text()).prop_map(|(code, rule, retry_after_ms, reason)| {
        Frame::Close(Close { code, rule, retry_after_ms, reason })
    });
    prop_oneof![error, ping, pong, goaway, close]
}

/// Ways to damage bytes.
#[derive(Clone, Debug)]
pub(crate) struct Damage {
    flips: Vec<(prop::sample::Index, u8)>,
    keep: Option<prop::sample::Index>,
    append: Vec<u8>,
}

impl Damage {
    /// The damaged bytes.
    pub(crate) fn apply(&self, bytes: &[u8]) -> Vec<u8> {
        let mut bytes = bytes.to_vec();
        for (at, flip) in &self.flips {
            let at = at.index(bytes.len());
            bytes[at] ^= flip;
        }
        if let Some(keep) = &self.keep {
            bytes.truncate(keep.index(bytes.len() + 1));
        }
        bytes.extend(&self.append);
        bytes
    }
}

/// Random damage: flipped, truncated and appended bytes.
pub(crate) fn damage() -> impl Strategy<Value = Damage> {
    let flips = vec((any::<prop::sample::Index>(), any::<u8>()), 0..4);
    (flips, proptest::option::of(any::<prop::sample::Index>()), vec(any::<u8>(), 0..4))
        .prop_map(|(flips, keep, append)| Damage { flips, keep, append })
}

const CHANNEL: ChannelId = ChannelId([0xcc; 16]);
const USER: UserId = UserId([0xaa; 16]);
const REQUEST: RequestId = RequestId(varint::MAX);

/// The lists without bodies, each at its limit and with its longest fields.
pub(crate) fn largest_lists() -> Vec<Frame<'static>> {
    let channel = CHANNEL;
    let request = REQUEST;
    let seq = Seq(varint::MAX);
    let number = varint::MAX;
    let entry = SyncEntry {
        channel,
        has_left: true,
        is_large: true,
        consent: Consent::Request,
        class: ChannelClass::Direct,
        peer: USER,
        head: seq,
        messages: number,
        read: Mark { seq, messages: number },
        own: number,
        mentions: number,
        replies: UnreadReplies::new(number, number),
        flags: InboxFlags { muted_until: ServerTs((1 << 48) - 1), ..InboxFlags::default() },
        user_seq: UserSeq(number),
    };
    let member =
        Member { member: MemberNo((1 << 30) - 1), user: USER, role: Role::Owner, until: ServerTs::MAX };
    let text: &str = "x".repeat(TEXT_MAX).leak();
    let presence = UserPresence { user: USER, status: PresenceStatus::Online, last_active_at: ServerTs(1) };
    let ask = |op| Frame::Request(request, op);
    let answer = |answer| Frame::Answer(request, answer);
    let mentions = vec![Mention { number, channel, seq }; MENTIONS_PAGE_MAX];
    vec![
        answer(Synced { cursor: UserSeq(number), more: true, entries: vec![entry; SYNC_ENTRIES_MAX] }.into()),
        answer(MembersPage { channel, more: true, members: vec![member; MEMBERS_PAGE_MAX] }.into()),
        answer(MentionsPage { more: true, mentions }.into()),
        answer(OnlineList { states: vec![(PresenceStatus::Online, ServerTs(1)); ONLINE_USERS_MAX] }.into()),
        ask(Create { channel, class: ChannelClass::Group, members: vec![USER; CREATE_MEMBERS_MAX] }.into()),
        ask(Online { channel, users: vec![USER; ONLINE_USERS_MAX] }.into()),
        Frame::PresenceUpdate(PresenceUpdate {
            request: Some(request),
            users: vec![presence; WATCHED_USERS_MAX],
        }),
        Frame::Goaway(Goaway {
            after_ms: u32::MAX,
            endpoints: vec![text; ENDPOINTS_MAX],
            ticket: &[0; TICKET_MAX],
        }),
    ]
}
