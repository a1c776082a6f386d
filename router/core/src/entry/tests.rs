use proptest::collection::vec;
use proptest::prelude::*;
use throng_wire::event::EventKind;
use throng_wire::frame::{ChannelClass, FlagChange, Mark, Measure, Role, WorkingHours};
use throng_wire::ids::*;
use throng_wire::link::PeopleList;
use throng_wire::peer::{Admission, Decision, InboxRow, Joined, OwnRun, Retraction, Shared, Subject};
use throng_wire::push::{PushKey, PushSubscription};
use throng_wire::{Attempt, Attributes};

use super::*;
use crate::salt::Salt;

fn id() -> impl Strategy<Value = [u8; 16]> {
    any::<[u8; 16]>()
}

fn who() -> impl Strategy<Value = (Tenant, UserId)> {
    (any::<u32>(), id()).prop_map(|(tenant, user)| (Tenant(tenant), UserId(user)))
}

fn mark() -> impl Strategy<Value = Mark> {
    (any::<u64>(), any::<u64>()).prop_map(|(seq, messages)| Mark { seq: Seq(seq), messages })
}

fn runs() -> impl Strategy<Value = Vec<OwnRun>> {
    vec((1..9u64, 0..9u64, 1..9u64), 0..4).prop_map(|runs| {
        let mut last = 0;
        let run = |(gap, more, count): (u64, u64, u64)| {
            let first = last + gap;
            last = first + more;
            OwnRun { first: Seq(first), last: Seq(last), count: count.min(more + 1) }
        };
        runs.into_iter().map(run).collect::<Vec<_>>()
    })
}

fn inbox_row() -> impl Strategy<Value = InboxRow> {
    let joined = (0..3u8, id(), mark(), id(), 0..4u8).prop_map(|(class, peer, mark, by, admission)| {
        let class = class_of(class).expect("0 to 2 are classes");
        let peer = if class == ChannelClass::Direct { UserId(peer) } else { UserId::NIL };
        Joined {
            class,
            peer,
            mark,
            by: UserId(by),
            admission: Admission::from_number(admission).expect("0 to 3"),
        }
    });
    let mentions = || vec((any::<u64>().prop_map(Seq), id().prop_map(UserId)), 0..3);
    let retraction = (any::<(u64, u64, bool)>(), id()).prop_map(|((message, by, is_everyone), user)| {
        Retraction { message: Seq(message), by: Seq(by), user: UserId(user), is_everyone }
    });
    let shared = (mentions(), mentions(), runs(), vec(retraction, 0..3)).prop_map(
        |(mentions, senders, silent, retractions)| {
            Box::new(Shared { mentions, senders, silent, retractions, replies: Vec::new() })
        },
    );
    let whose = (who(), id(), any::<u64>(), any::<u64>());
    (whose, prop::option::of(joined), any::<(bool, bool)>(), (runs(), runs(), prop::option::of(shared)))
        .prop_map(|(((tenant, user), channel, head, messages), joined, (has_left, is_large), lists)| {
            let channel = ChannelId(channel);
            let head = Seq(head);
            let (own, mentions, shared) = lists;
            InboxRow {
                tenant,
                user,
                channel,
                head,
                messages,
                joined,
                has_left,
                is_large,
                own,
                mentions,
                shared,
            }
        })
}

fn publish() -> impl Strategy<Value = Command> {
    let sent =
        (any::<u64>(), any::<u64>(), any::<u64>(), any::<bool>()).prop_map(|(id, oldest, after, retry)| {
            let (id, oldest) = (ClientMsgId(id), oldest.min(id));
            (
                id,
                Attempt::from_distances(id, oldest, after.min(oldest), retry)
                    .expect("distances within the id"),
            )
        });
    let attributes = prop::option::of(vec(any::<u8>(), 0..9))
        .prop_map(|value| Attributes::new(value.iter().map(|value| (64, &value[..]))).expect("short"));
    let content = (Just(EventKind::MESSAGE), id(), attributes, vec(any::<u8>(), 0..64));
    (id(), who(), any::<u64>(), sent, content).prop_map(
        |(channel, (tenant, user), device, (client_msg_id, attempt), (kind, salt, attributes, body))| {
            Command::Publish(Publish {
                channel: ChannelId(channel),
                tenant,
                user,
                device: DeviceId(device),
                client_msg_id,
                attempt,
                kind,
                salt: Salt(salt),
                attributes,
                body: body.into(),
            })
        },
    )
}

fn channels() -> impl Strategy<Value = Command> {
    let create = (id(), who(), 0..3u8, vec(id(), 0..5), any::<bool>(), 0..2usize).prop_map(
        |(channel, (tenant, user), class, members, needs_consent, kind)| {
            [Command::Create, Command::CreateManaged][kind](Create {
                channel: ChannelId(channel),
                tenant,
                user,
                class: class_of(class).expect("0 to 2 are classes"),
                members: members.into_iter().map(UserId).collect(),
                needs_consent,
            })
        },
    );
    let membership = (id(), who(), id(), 0..3).prop_map(|(channel, (tenant, actor), user, kind)| {
        let change = Change { channel: ChannelId(channel), tenant, actor, user: UserId(user) };
        [Command::Join, Command::Invite, Command::Leave][kind as usize](change)
    });
    let settings = (id(), who(), vec(any::<u8>(), 0..9)).prop_map(|(channel, (tenant, user), name)| {
        let changes = Attributes::new([(1, &name[..])]).expect("short");
        Command::Configure(Configure {
            channel: ChannelId(channel),
            tenant,
            user,
            salt: Salt(channel),
            changes,
        })
    });
    let measure = (0..3u8, 0..4u8, 0..=ServerTs::MAX.0).prop_map(|(kind, role, until)| match kind {
        0 => Measure::Role(Role::from_number(role).expect("0 to 3 are roles")),
        1 => Measure::Mute(ServerTs(until)),
        _ => Measure::Ban(ServerTs(until)),
    });
    let moderate = (id(), who(), id(), measure).prop_map(|(channel, (tenant, actor), user, measure)| {
        Command::Moderate(Moderate {
            channel: ChannelId(channel),
            tenant,
            actor,
            user: UserId(user),
            measure,
        })
    });
    prop_oneof![create, membership, settings, moderate, consent()]
}

fn users() -> impl Strategy<Value = Command> {
    let read = (who(), id(), mark()).prop_map(|((tenant, user), channel, mark)| {
        Command::Read(Read { tenant, user, channel: ChannelId(channel), mark })
    });
    let change = (1..5u8, 0..2u64).prop_map(|(flag, value)| FlagChange::from_numbers(flag, value));
    let flag = (who(), id(), change).prop_map(|((tenant, user), channel, change)| {
        let change = change.expect("0 and 1 are values of every flag");
        Command::Flag(Flag { tenant, user, channel: ChannelId(channel), change })
    });
    let seen = vec((who(), any::<u64>()), 0..5).prop_map(|users| {
        let users = users.into_iter().map(|((tenant, user), at)| (tenant, user, ServerTs(at)));
        Command::Seen(Seen { users: users.collect() })
    });
    let received = vec((who(), id(), any::<u64>()), 0..5).prop_map(|marks| {
        let mark = |((tenant, user), channel, seq)| (tenant, user, ChannelId(channel), Seq(seq));
        Command::Received(Received { marks: marks.into_iter().map(mark).collect() })
    });
    let hide_reads = (who(), any::<bool>())
        .prop_map(|((tenant, user), is_hidden)| Command::HideReads(HideReads { tenant, user, is_hidden }));
    let quiet = (who(), any::<(u64, u8, i8)>()).prop_map(|((tenant, user), (until, days, offset))| {
        let hours = WorkingHours::new(days, 540, 1_020, offset.into()).unwrap_or_default();
        Command::Quiet(Quiet { tenant, user, until: ServerTs(until), hours })
    });
    let devices = prop::option::of(vec(any::<u64>().prop_map(DeviceId), 0..5));
    let log_out = (who(), devices, any::<(u32, u32)>()).prop_map(
        |((tenant, user), devices, (issued_before_s, tokens_s))| {
            let revocation = throng_wire::Revocation { devices, issued_before_s };
            Command::LogOut(LogOut { tenant, user, revocation, tokens_s })
        },
    );
    prop_oneof![read, flag, seen, received, hide_reads, quiet, log_out, push()]
}

fn command() -> impl Strategy<Value = Command> {
    let inbox = vec(inbox_row(), 0..5).prop_map(|rows| Command::InboxUpdate(InboxUpdate { rows }));
    let clear = (any::<u32>(), vec((id(), any::<u64>()), 0..5)).prop_map(|(dest, rows)| {
        let rows = rows.into_iter().map(|(channel, head)| (ChannelId(channel), Seq(head))).collect();
        Command::OutboxClear(OutboxClear { dest: ShardId(dest), rows, pages: Vec::new() })
    });
    let retain = (id(), any::<u64>())
        .prop_map(|(id, floor)| Command::Retain(Retain { channel: ChannelId(id), floor: Seq(floor) }));
    let hold = (id(), any::<bool>())
        .prop_map(|(id, is_held)| Command::Hold(Hold { channel: ChannelId(id), is_held }));
    prop_oneof![Just(Command::Noop), publish(), channels(), inbox, clear, retain, hold, users(), large()]
}

fn consent() -> impl Strategy<Value = Command> {
    let reply = (who(), 0..3u8, id(), id(), any::<(u64, bool)>()).prop_map(
        |((tenant, user), subject, channel, other, (head, is_accepted))| {
            let subject = Subject::from_number(subject).expect("0 to 2");
            let channel = ChannelId(channel);
            let other = UserId(other);
            let head = Seq(head);
            Decision { tenant, user, subject, channel, other, head, is_accepted }
        },
    );
    let listed =
        (who(), id(), any::<(bool, bool)>()).prop_map(|((tenant, user), other, (is_block, is_listed))| {
            let list = if is_block { PeopleList::Blocked } else { PeopleList::Contacts };
            Command::SetListed(SetListed { tenant, user, list, other: UserId(other), is_listed })
        });
    let decisions = (vec(reply, 0..5), 0..2usize)
        .prop_map(|(decisions, kind)| [Command::Decisions, Command::DecisionsStored][kind](decisions));
    prop_oneof![decisions, listed]
}

fn large() -> impl Strategy<Value = Command> {
    let limit = any::<(u32, u32, u32)>()
        .prop_map(|(small, group, open)| Command::Limit(GroupLimits { small, group, open }));
    let ahead = (id(), mark(), vec(who(), 0..5), runs()).prop_map(|(channel, head, users, silent)| {
        Command::MoveAhead(MoveAhead {
            channel: ChannelId(channel),
            head,
            ts: ServerTs(1_790_000_000_000),
            users,
            silent,
        })
    });
    prop_oneof![limit, ahead]
}

fn push() -> impl Strategy<Value = Command> {
    let web = ("[a-z]{1,9}", any::<[u8; 16]>()).prop_map(|(endpoint, auth)| PushSubscription::Web {
        endpoint,
        p256dh: [auth[0]; 65],
        auth,
        is_app: auth[1] < 128,
    });
    let webhook = "[a-z]{1,9}".prop_map(|token| PushSubscription::Webhook { token });
    let app = ("[a-z]{1,9}", "[a-z]{1,9}").prop_map(|(app, token)| PushSubscription::App { app, token });
    let subscription = prop::option::of(prop_oneof![web, webhook, app]);
    let set = (who(), any::<u64>(), subscription).prop_map(|((tenant, user), device, subscription)| {
        Command::Push(Push { tenant, user, device: DeviceId(device), issued_s: device as u32, subscription })
    });
    let pushed = (who(), id(), any::<u64>()).prop_map(|((tenant, user), channel, seq)| {
        let key = PushKey { tenant, user, channel: ChannelId(channel) };
        Command::Pushed(Pushed { key, seq: Seq(seq), is_removal: seq % 3 == 1, is_shown: seq % 3 == 2 })
    });
    let gone = (who(), any::<u64>(), "[a-z]{0,9}").prop_map(|((tenant, user), device, address)| {
        Command::PushGone(PushGone { tenant, user, device: DeviceId(device), address })
    });
    prop_oneof![set, pushed, gone]
}

fn read_all(payload: &Bytes) -> Result<(ServerTs, Vec<Command>), EntryError> {
    let mut reader = EntryReader::new(payload)?;
    let mut commands = Vec::new();
    while let Some(command) = reader.read()? {
        commands.push(command);
    }
    Ok((reader.ts(), commands))
}

proptest! {
    #[test]
    fn entries_round_trip_and_cut_ones_are_refused(commands in vec(command(), 0..8), ts in 0..=TS_MAX) {
        let mut builder = EntryBuilder::new();
        commands.iter().for_each(|command| builder.push(command));
        prop_assert_eq!(builder.len(), commands.len());
        let payload = builder.seal(ServerTs(ts));
        prop_assert_eq!(read_all(&payload), Ok((ServerTs(ts), commands)));
        for len in 1..payload.len() {
            prop_assert!(read_all(&payload.slice(..len)).is_err());
        }
    }

    #[test]
    fn any_bytes_are_an_entry_or_an_error(mut bytes in vec(any::<u8>(), 0..200), version: bool) {
        if version && !bytes.is_empty() {
            bytes[0] = VERSION;
        }
        let _ = read_all(&bytes.into());
    }

    #[test]
    fn a_flipped_byte_never_panics(commands in vec(command(), 1..4), at: proptest::sample::Index, bits in 1..=255u8) {
        let mut builder = EntryBuilder::new();
        commands.iter().for_each(|command| builder.push(command));
        let mut bytes = builder.seal(ServerTs(1)).to_vec();
        let at = at.index(bytes.len());
        bytes[at] ^= bits;
        let _ = read_all(&bytes.into());
    }
}

#[test]
fn newer_versions_unknown_commands_and_trailing_bytes_are_errors() {
    let entry = |tail: &[u8], count: u32| {
        let mut bytes = vec![VERSION];
        bytes.extend(7u64.to_be_bytes());
        bytes.extend(count.to_be_bytes());
        bytes.extend(tail);
        Bytes::from(bytes)
    };
    assert_eq!(read_all(&Bytes::from_static(&[VERSION + 1])), Err(EntryError::Version(VERSION + 1)));
    assert_eq!(read_all(&Bytes::from_static(&[0])), Err(EntryError::Version(0)));
    assert_eq!(read_all(&entry(&[99], 1)), Err(EntryError::UnknownCommand(99)));
    assert_eq!(read_all(&entry(&[NOOP, 0], 1)), Err(EntryError::Corrupt("end of entry")));
    assert_eq!(read_all(&entry(&[], u32::MAX)), Err(EntryError::Corrupt("count")));
    assert_eq!(read_all(&Bytes::new()), Ok((ServerTs(0), vec![])));
}

#[test]
fn a_kind_or_an_attribute_that_the_entrys_version_does_not_know_stops_the_replica() {
    let mut builder = EntryBuilder::new();
    let id = ClientMsgId(1);
    let attempt = Attempt::from_distances(ClientMsgId(1), 0, 0, false).expect("alone");
    let content = |attributes| (EventKind::MESSAGE, attributes, &b""[..]);
    let application = Attributes::new([(64, &b"x"[..])]).expect("short");
    let channel = ChannelId([1; 16]);
    let device = DeviceId(3);
    let salt = Salt([4; 16]);
    let from = (Tenant(0), UserId([2; 16]));
    builder.publish(channel, from, device, (id, attempt), salt, content(application.as_ref()));
    let entry = builder.seal(ServerTs(1)).to_vec();
    assert_eq!(entry[0], FIRST_VERSION);
    assert!(read_all(&entry.clone().into()).is_ok());
    let attribute = entry.len() - 1 - application.as_ref().as_bytes().len(); // before the length of the empty body
    let cases = [
        (attribute - 2, &[EventKind::EDIT.0][..], true),
        (attribute - 2, &[6], false),
        (attribute - 2, &[EventKind::PIN.0], true),
        (attribute, &[1, 2, b'a', b'b'], true),
        (attribute, &[2, 2, b'a', b'b'], true),
        (attribute, &[5, 2, b'a', b'b'], false),
        (attribute, &[7, 2, b'a', b'b'], true),
    ];
    for (place, bytes, is_known) in cases {
        let mut entry = entry.clone();
        entry[place..place + bytes.len()].copy_from_slice(bytes);
        for version in FIRST_VERSION..=VERSION {
            entry[0] = version;
            let read = read_all(&entry.clone().into()).map(drop);
            assert_eq!(read, if is_known { Ok(()) } else { Err(EntryError::UnknownContent) }, "{bytes:?}");
        }
    }
}

#[test]
fn an_entry_carries_the_lowest_version_that_knows_its_commands() {
    let channel = ChannelId([1; 16]);
    let floor = Seq(1);
    let commands = [
        (Command::Noop, 1),
        (Command::Received(Received::default()), 1),
        (Command::Retain(Retain { channel, floor }), 2),
        (Command::Hold(Hold { channel, is_held: true }), 2),
    ];
    for (command, version) in commands {
        let mut builder = EntryBuilder::new();
        builder.push(&Command::Noop);
        builder.push(&command);
        builder.push(&Command::Noop);
        let entry = builder.seal(ServerTs(1));
        assert_eq!(entry[0], version, "{command:?}");
        let mut older = entry.to_vec();
        older[0] = version - 1;
        assert!(read_all(&older.into()).is_err(), "a writer of version {} knew no {command:?}", version - 1);
    }
    assert_eq!(EntryBuilder::new().seal(ServerTs(1))[0], 1);
}
