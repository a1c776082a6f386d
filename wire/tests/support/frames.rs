//! Random frames. Frames borrow their texts and bodies, so these are leaked. A test run needs only a few hundred.

use proptest::collection::vec;
use proptest::prelude::*;
use throng_wire::code::ClientRule;
use throng_wire::frame::*;
use throng_wire::limits::*;
use throng_wire::*;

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

fn channel() -> impl Strategy<Value = ChannelId> {
    any::<[u8; 16]>().prop_map(ChannelId)
}

fn user() -> impl Strategy<Value = UserId> {
    any::<[u8; 16]>().prop_map(UserId)
}

fn request() -> impl Strategy<Value = RequestId> {
    number().prop_map(RequestId)
}

fn seq() -> impl Strategy<Value = Seq> {
    number().prop_map(Seq)
}

fn user_seq() -> impl Strategy<Value = UserSeq> {
    number().prop_map(UserSeq)
}

fn epoch() -> impl Strategy<Value = Epoch> {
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

fn member() -> impl Strategy<Value = MemberNo> {
    prop_oneof![0u32..64, any::<u32>()].prop_map(MemberNo)
}

fn ts() -> impl Strategy<Value = ServerTs> {
    (0u64..1 << 48).prop_map(ServerTs)
}

fn kind() -> impl Strategy<Value = EventKind> {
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

fn class() -> impl Strategy<Value = ChannelClass> {
    prop_oneof![Just(ChannelClass::Direct), Just(ChannelClass::Group), Just(ChannelClass::Open)]
}

fn freshness() -> impl Strategy<Value = Freshness> {
    prop_oneof![Just(Freshness::Stale), seq().prop_map(Freshness::AtLeast), Just(Freshness::Linearizable)]
}

fn limit() -> impl Strategy<Value = u16> {
    1u16..=200
}

pub(crate) fn member_list() -> impl Strategy<Value = MemberList> {
    prop_oneof![Just(MemberList::Present), Just(MemberList::Banned), Just(MemberList::All)]
}

pub(crate) fn mark() -> impl Strategy<Value = Mark> {
    (seq(), number()).prop_map(|(seq, messages)| Mark { seq, messages })
}

/// A change of a channel's flags.
pub(crate) fn flag_change() -> impl Strategy<Value = FlagChange> {
    prop_oneof![
        (0..3u64).prop_map(|level| (1, level)),
        (0..1u64 << 48).prop_map(|until| (2, until)),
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
        read_frame(),
        channel_frame(),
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
    prop_oneof![hello, auth, welcome].boxed()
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
    let reset = prop_oneof![
        (request(), channel(), epoch(), seq(), seq()).prop_map(|(request, channel, epoch, floor, head)| {
            Frame::Reset(Reset::Channel { request, channel, epoch, floor, head })
        }),
        (request(), epoch(), user_seq()).prop_map(|(request, epoch, user_seq)| {
            Frame::Reset(Reset::Inbox { request, epoch, user_seq })
        }),
        channel().prop_map(|channel| Frame::Reset(Reset::Subscription { channel })),
    ];
    prop_oneof![publish, ack, deliver, lagged, reset].boxed()
}

fn page_events() -> impl Strategy<Value = Vec<PageEvent<'static>>> {
    let event = (kind(), member(), ts(), origin(), borrowed(), bytes(40));
    (1u64..1 << 40, vec(event, 0..12)).prop_map(|(first, events)| {
        let event = |(at, (kind, sender, ts, origin, attributes, body))| PageEvent {
            seq: Seq(first + at as u64),
            kind,
            sender,
            ts,
            origin,
            attributes,
            body,
        };
        events.into_iter().enumerate().map(event).collect()
    })
}

/// Possible changes of the events in a page, to be numbered by [`changes_of`].
pub(crate) fn changes() -> BoxedStrategy<Vec<Option<EventChange>>> {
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

/// Assigns changes to events.
pub(crate) fn changes_of(
    changes: Vec<Option<EventChange>>,
    events: impl Iterator<Item = Seq>,
) -> Vec<EventChange> {
    changes.into_iter().zip(events).filter_map(|(change, seq)| Some(EventChange { seq, ..change? })).collect()
}

fn read_frame() -> impl Strategy<Value = Frame<'static>> {
    let fetch = (request(), channel(), seq(), epoch(), limit(), freshness(), any::<bool>()).prop_map(
        |(request, channel, after, epoch, limit, freshness, is_current)| {
            Frame::Fetch(Fetch { request, channel, after, epoch, limit, freshness, is_current })
        },
    );
    let page = (request(), channel(), seq(), number(), page_events(), changes())
        .prop_map(|(request, channel, head, messages, events, changes)| {
            let changes = changes_of(changes, events.iter().map(|event| event.seq));
            Frame::Page(Page { request, channel, head, messages, events, changes })
        })
        .boxed();
    let list =
        (request(), channel(), selection(), 1u16..=50).prop_map(|(request, channel, selection, limit)| {
            Frame::List(List { request, channel, selection, limit })
        });
    let listed = (request(), channel(), any::<bool>(), seq(), page_events(), changes()).prop_map(
        |(request, channel, more, head, mut events, changes)| {
            events.reverse(); // in any order
            let changes = changes_of(changes, events.iter().map(|event| event.seq));
            Frame::Listed(Listed { request, channel, more, head, events, changes })
        },
    );
    let selected = prop_oneof![list, listed].boxed();
    let sync = (request(), user_seq(), epoch(), limit(), any::<bool>()).prop_map(
        |(request, after, epoch, limit, newest)| Frame::Sync(Sync { request, after, epoch, limit, newest }),
    );
    let synced = (request(), user_seq(), any::<bool>(), vec(entry(), 0..8)).prop_map(
        |(request, cursor, more, entries)| Frame::Synced(Synced { request, cursor, more, entries }),
    );
    let subscribe = (request(), channel(), seq(), epoch()).prop_map(|(request, channel, after, epoch)| {
        Frame::Subscribe(Subscribe { request, channel, after, epoch })
    });
    let subscribed = (request(), channel(), seq(), number(), member()).prop_map(
        |(request, channel, head, messages, member)| {
            Frame::Subscribed(Subscribed { request, channel, head, messages, member })
        },
    );
    let unsubscribe = channel().prop_map(|channel| Frame::Unsubscribe(Unsubscribe { channel }));
    let read = (channel(), mark(), any::<bool>())
        .prop_map(|(channel, mark, is_arrival)| Frame::Read(Read { channel, mark, is_arrival }));
    let read_update = entry().prop_map(|entry| Frame::ReadUpdate(ReadUpdate { entry }));
    let flag = (request(), channel(), flag_change())
        .prop_map(|(request, channel, change)| Frame::Flag(Flag { request, channel, change }));
    let flagged = request().prop_map(|request| Frame::Flagged(Flagged { request }));
    let list = (request(), number(), limit())
        .prop_map(|(request, before, limit)| Frame::Mentions(Mentions { request, before, limit }));
    let listed = (request(), any::<bool>(), vec(mention(), 0..6))
        .prop_map(|(request, more, mentions)| Frame::MentionsPage(MentionsPage { request, more, mentions }));
    let marks = prop_oneof![read, read_update, flag, flagged, list, listed];
    prop_oneof![fetch, page, selected, sync, synced, subscribe, subscribed, unsubscribe, marks].boxed()
}

/// What LIST asks for.
pub(crate) fn selection() -> impl Strategy<Value = Selection> {
    prop_oneof![
        seq().prop_map(|before| Selection::Pinned { before }),
        (seq(), seq()).prop_map(|(first, before)| Selection::Thread { first, before }),
        ts().prop_map(Selection::Since),
    ]
}

fn channel_frame() -> impl Strategy<Value = Frame<'static>> {
    let create =
        (request(), channel(), class(), vec(user(), 0..6)).prop_map(|(request, channel, class, members)| {
            Frame::Create(Create { request, channel, class, members })
        });
    let open = (request(), user()).prop_map(|(request, peer)| Frame::Open(Open { request, peer }));
    let join = (request(), channel(), user())
        .prop_map(|(request, channel, user)| Frame::Join(Join { request, channel, user }));
    let leave = (request(), channel(), user())
        .prop_map(|(request, channel, user)| Frame::Leave(Leave { request, channel, user }));
    let state = (request(), channel(), class(), seq(), member()).prop_map(
        |(request, channel, class, head, member)| {
            Frame::Channel(Channel { request, channel, class, head, member })
        },
    );
    let members = (request(), channel(), member(), limit(), member_list()).prop_map(
        |(request, channel, after, limit, list)| {
            Frame::Members(Members { request, channel, after, limit, list })
        },
    );
    let page = (request(), channel(), any::<bool>(), vec(listed(), 0..8)).prop_map(
        |(request, channel, more, members)| {
            Frame::MembersPage(MembersPage { request, channel, more, members })
        },
    );
    prop_oneof![create, open, join, leave, state, members, page, settings_frame()].boxed()
}

/// A member in a list.
pub(crate) fn listed() -> impl Strategy<Value = Member> {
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
pub(crate) fn measure() -> impl Strategy<Value = Measure> {
    prop_oneof![role().prop_map(Measure::Role), ts().prop_map(Measure::Mute), ts().prop_map(Measure::Ban)]
}

fn settings_frame() -> impl Strategy<Value = Frame<'static>> {
    let describe =
        (request(), channel()).prop_map(|(request, channel)| Frame::Describe(Describe { request, channel }));
    let settings = (request(), channel(), class(), seq(), listed(), attributes()).prop_map(
        |(request, channel, class, head, member, settings)| {
            let Member { member, role, until, .. } = member;
            Frame::Settings(Settings { request, channel, class, head, member, role, until, settings })
        },
    );
    let configure = (request(), channel(), attributes())
        .prop_map(|(request, channel, changes)| Frame::Configure(Configure { request, channel, changes }));
    let moderate = (request(), channel(), user(), measure()).prop_map(|(request, channel, user, measure)| {
        Frame::Moderate(Moderate { request, channel, user, measure })
    });
    prop_oneof![describe, settings, configure, moderate].boxed()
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
pub(crate) fn mention() -> impl Strategy<Value = Mention> {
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
    let online = (request(), channel(), vec(user(), 0..6))
        .prop_map(|(request, channel, users)| Frame::Online(Online { request, channel, users }));
    let online_list = (request(), vec(presence(), 0..6)).prop_map(|(request, users)| {
        let states = users.iter().map(|user| (user.status, user.last_active_at)).collect();
        Frame::OnlineList(OnlineList { request, states })
    });
    let seen_by = (channel(), marks()).prop_map(|(channel, marks)| Frame::SeenBy(SeenBy { channel, marks }));
    prop_oneof![online, online_list, typing, typing_update, watch, presence_update, seen_by].boxed()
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
    let (channel, request) = (CHANNEL, REQUEST);
    let (seq, number) = (Seq(varint::MAX), varint::MAX);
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
        flags: InboxFlags { muted_until: ServerTs((1 << 48) - 1), ..InboxFlags::default() },
        user_seq: UserSeq(number),
    };
    let member =
        Member { member: MemberNo((1 << 30) - 1), user: USER, role: Role::Owner, until: ServerTs::MAX };
    let text: &str = "x".repeat(TEXT_MAX).leak();
    vec![
        Frame::Synced(Synced {
            request,
            cursor: UserSeq(number),
            more: true,
            entries: vec![entry; SYNC_ENTRIES_MAX],
        }),
        Frame::MembersPage(MembersPage {
            request,
            channel,
            more: true,
            members: vec![member; MEMBERS_PAGE_MAX],
        }),
        Frame::MentionsPage(MentionsPage {
            request,
            more: true,
            mentions: vec![Mention { number, channel, seq }; MENTIONS_PAGE_MAX],
        }),
        Frame::Create(Create {
            request,
            channel,
            class: ChannelClass::Group,
            members: vec![USER; CREATE_MEMBERS_MAX],
        }),
        Frame::PresenceUpdate(PresenceUpdate {
            request: Some(request),
            users: vec![
                UserPresence {
                    user: USER,
                    status: PresenceStatus::Online,
                    last_active_at: ServerTs(1)
                };
                WATCHED_USERS_MAX
            ],
        }),
        Frame::Online(Online { request, channel, users: vec![USER; ONLINE_USERS_MAX] }),
        Frame::OnlineList(OnlineList {
            request,
            states: vec![(PresenceStatus::Online, ServerTs(1)); ONLINE_USERS_MAX],
        }),
        Frame::Goaway(Goaway {
            after_ms: u32::MAX,
            endpoints: vec![text; ENDPOINTS_MAX],
            ticket: &[0; TICKET_MAX],
        }),
    ]
}

fn plain_entry() -> SyncEntry {
    SyncEntry {
        channel: CHANNEL,
        has_left: false,
        is_large: false,
        consent: Consent::Given,
        class: ChannelClass::Group,
        peer: UserId::NIL,
        head: Seq(7),
        messages: 5,
        read: Mark { seq: Seq(7), messages: 5 },
        own: 0,
        mentions: 0,
        flags: InboxFlags::default(),
        user_seq: UserSeq(1),
    }
}

/// One frame of every type.
pub(crate) fn one_of_each() -> Vec<Frame<'static>> {
    let (channel, request, epoch, seq) = (CHANNEL, REQUEST, Epoch(1), Seq(7));
    let (user, member, ts) = (USER, MemberNo(3), ServerTs(1_700_000_000_000));
    let (client_msg_id, kind, body) = (ClientMsgId(9), EventKind::MESSAGE, b"hello".as_slice());
    vec![
        Frame::Hello(Hello { version_min: 1, version_max: 1, client: "test" }),
        Frame::Auth(Auth { token: b"token", ticket: b"", is_invisible: false }),
        Frame::Publish(Publish {
            channel,
            client_msg_id,
            attempt: Attempt::first(client_msg_id),
            kind,
            attributes: AttributesRef::NONE,
            body,
        }),
        Frame::Unsubscribe(Unsubscribe { channel }),
        Frame::Read(Read { channel, mark: Mark { seq, messages: 5 }, is_arrival: false }),
        Frame::Ping(Ping { wants_answer: true, nonce: 5 }),
        Frame::Pong(Pong { nonce: 5 }),
        Frame::Close(Close { code: Code::NORMAL, rule: Code::NORMAL.rule(), retry_after_ms: 0, reason: "" }),
        Frame::Fetch(Fetch {
            request,
            channel,
            after: seq,
            epoch,
            limit: 200,
            freshness: Freshness::Stale,
            is_current: true,
        }),
        Frame::Sync(Sync { request, after: UserSeq(1), epoch, limit: 200, newest: true }),
        Frame::Subscribe(Subscribe { request, channel, after: seq, epoch }),
        Frame::Create(Create { request, channel, class: ChannelClass::Group, members: vec![user] }),
        Frame::Open(Open { request, peer: user }),
        Frame::Join(Join { request, channel, user }),
        Frame::Leave(Leave { request, channel, user }),
        Frame::Members(Members { request, channel, after: member, limit: 1, list: MemberList::Present }),
        Frame::Describe(Describe { request, channel }),
        Frame::Configure(Configure { request, channel, changes: Attributes::NONE }),
        Frame::Moderate(Moderate { request, channel, user, measure: Measure::Role(Role::Admin) }),
        Frame::Settings(Settings {
            request,
            channel,
            class: ChannelClass::Group,
            head: seq,
            member,
            role: Role::Admin,
            until: ServerTs(0),
            settings: Attributes::NONE,
        }),
        Frame::Welcome(Welcome {
            version: 1,
            version_max: 1,
            server: "test",
            user,
            device: DeviceId(1),
            heartbeat_ms: 5000,
            body_max: 65536,
            frame_max: 69632,
            inflight_max: 16,
            requests_max: 64,
            subscriptions_max: 1024,
            rate: 0,
            burst: 0,
            epoch,
            time_ms: ts.0,
            ticket: b"",
        }),
        Frame::Ack(Ack { channel, client_msg_id, seq, ts, duplicate: false }),
        Frame::Error(ErrorFrame {
            scope: ErrorScope::Request(request),
            code: Code::BUSY,
            rule: ClientRule::Retry,
            retry_after_ms: 100,
            detail: "",
        }),
        Frame::Deliver(Deliver {
            channel,
            seq,
            kind,
            sender: member,
            ts,
            origin: None,
            attributes: AttributesRef::NONE,
            body,
        }),
        Frame::Lagged(Lagged::Channel { channel, head: seq }),
        Frame::Reset(Reset::Channel { request, channel, epoch, floor: Seq(1), head: seq }),
        Frame::ReadUpdate(ReadUpdate { entry: plain_entry() }),
        Frame::Goaway(Goaway { after_ms: 1000, endpoints: vec!["wss://b.example/v1/ws"], ticket: b"" }),
        Frame::Page(Page {
            request,
            channel,
            head: seq,
            messages: 5,
            events: Vec::new(),
            changes: Vec::new(),
        }),
        Frame::Synced(Synced { request, cursor: UserSeq(1), more: false, entries: Vec::new() }),
        Frame::Subscribed(Subscribed { request, channel, head: seq, messages: 5, member }),
        Frame::Channel(Channel { request, channel, class: ChannelClass::Open, head: seq, member }),
        Frame::MembersPage(MembersPage { request, channel, more: false, members: Vec::new() }),
        Frame::Typing(Typing { channel, has_stopped: false }),
        Frame::TypingUpdate(TypingUpdate { channel, members: vec![member] }),
        Frame::Presence(Presence { request, is_invisible: false, users: vec![user] }),
        Frame::PresenceUpdate(PresenceUpdate { request: None, users: Vec::new() }),
        Frame::Flag(Flag { request, channel, change: FlagChange::Archived(true) }),
        Frame::SeenBy(SeenBy { channel, marks: vec![(member, Progress { read: seq, received: seq })] }),
        Frame::Mentions(Mentions { request, before: 0, limit: 1 }),
        Frame::MentionsPage(MentionsPage { request, more: false, mentions: Vec::new() }),
        Frame::Flagged(Flagged { request }),
        Frame::Online(Online { request, channel, users: vec![user] }),
        Frame::OnlineList(OnlineList { request, states: Vec::new() }),
        Frame::List(List { request, channel, selection: Selection::Since(ts), limit: 1 }),
        Frame::Listed(Listed {
            request,
            channel,
            more: false,
            head: seq,
            events: Vec::new(),
            changes: Vec::new(),
        }),
    ]
}
