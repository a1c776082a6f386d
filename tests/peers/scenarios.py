"""Scenarios for the guarantees to clients. They work with any pair of transports."""

import asyncio
import base64
import itertools
import json
import os
import unittest

import session
import wire
from session import Refused, Session
from transports import Closed, WsTransport

MESSAGES = 1_000
WINDOW = 16  # W-PUB-7
TEST_SECONDS_MAX = 180

_names = itertools.count(1)


def fresh_user(name):
    """A user name that no other test uses."""
    return f"{name}-{next(_names)}"


class Client:
    """A user's device, which can open sessions."""

    def __init__(self, server, transport, name, device=1):
        self.server = server
        self.transport = transport
        self.name = name
        self.device = device
        claims = _claims(server.token(name, device))
        self.user = wire.user_id(claims["iss"], claims["sub"])
        self._ids = itertools.count(1)

    def next_id(self):
        """W-PUB-1: a single increasing counter for all channels."""
        return next(self._ids)

    async def open(self):
        return await Session.open(self.server, self.transport, self.name, self.device)


def _claims(token):
    """The middle part of a JWT (RFC 7519 §3)."""
    part = token.split(b".")[1]
    return json.loads(base64.urlsafe_b64decode(part + b"=" * (-len(part) % 4)))


class Case(unittest.IsolatedAsyncioTestCase):
    """A test with a time limit. Closes everything that it has opened."""

    server = None  # set by `setUpModule` of the script

    async def asyncSetUp(self):
        # unittest enables debug mode, which makes every callback several times slower.
        asyncio.get_running_loop().set_debug(False)
        self.sessions = []

    async def asyncTearDown(self):
        for opened in self.sessions:
            await opened.abort()
        self.assertTrue(self.server.is_alive(), "the server must survive every client")

    def _callTestMethod(self, method):
        async def bounded():
            await asyncio.wait_for(method(), TEST_SECONDS_MAX)

        super()._callTestMethod(bounded)

    async def open(self, client):
        opened = await client.open()
        self.sessions.append(opened)
        return opened

    async def connect(self, transport):
        opened = await Session.connect(self.server, transport)
        self.sessions.append(opened)
        return opened

    async def pair(self, first, second):
        """Two users, their sessions and their direct channel."""
        alice = Client(self.server, first, fresh_user("alice"))
        bob = Client(self.server, second, fresh_user("bob"))
        at_alice, at_bob = await self.open(alice), await self.open(bob)
        channel = (await at_alice.open_direct(bob.user)).channel
        self.assertEqual(channel, wire.direct_channel(alice.user, bob.user))
        return alice, bob, at_alice, at_bob, channel

    async def refused(self, awaitable, code):
        """Expects an ERROR with `code` as the answer."""
        with self.assertRaises(Refused) as caught:
            await awaitable
        self.assertEqual(caught.exception.code, code)
        self.has_rule(caught.exception.error)

    def has_rule(self, frame):
        """W-ERR-2: ERROR and CLOSE tell the client what to do next."""
        self.assertEqual(frame.flags & wire.RULE_BITS, wire.RULES.get(frame.code, wire.GIVE_UP), frame)

    async def closed(self, over, code):
        """Expects CLOSE with `code`, followed by the matching close code of the transport (W-WS-6, W-QUIC-4)."""
        ended = await over.ended()
        self.assertIsNotNone(ended.close, f"no CLOSE: {ended}")
        self.assertEqual(ended.close.code, code, ended.close)
        self.has_rule(ended.close)
        self.assertIsInstance(ended.transport, Closed)
        on_websocket = isinstance(over.transport, WsTransport)
        self.assertEqual(ended.transport.code, wire.websocket_code(code) if on_websocket else code)


class Conversation:
    """Two users who talk. Mixed into a `Case` with their transports, `first` and `second`."""

    first = None
    second = None

    async def test_welcome_says_who_and_how_much(self):
        """W-ORD-1, W-VER-1, W-ID-1, W-LIM-1."""
        alice = Client(self.server, self.first, fresh_user("alice"), device=77)
        welcome = (await self.open(alice)).welcome
        self.assertEqual(welcome.version, 1)
        self.assertEqual(welcome.user, alice.user)
        self.assertEqual(welcome.device, 77)
        self.assertEqual(welcome.frame_max, welcome.body_max + 4096)
        self.assertEqual(welcome.inflight_max, WINDOW)
        self.assertGreaterEqual(welcome.requests_max, 64)  # W-LIM-3
        self.assertGreaterEqual(welcome.subscriptions_max, 1024)
        self.assertGreater(welcome.heartbeat_ms, 0)

    async def test_a_direct_channel_is_the_same_from_both_sides(self):
        """W-ID-2, W-CH-1."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        answer = await at_bob.open_direct(alice.user)
        again = await at_bob.open_direct(alice.user)
        self.assertEqual((answer.channel, answer.class_), (channel, wire.DIRECT))
        self.assertEqual((again.channel, again.head, again.member), (channel, answer.head, answer.member))
        members = (await at_alice.request("MEMBERS", channel=channel, after=0, limit=200)).members
        self.assertEqual({member.user for member in members}, {alice.user, bob.user})
        self.assertEqual(len({member.member for member in members}), 2)

    async def test_a_thousand_messages_are_numbered_without_a_gap(self):
        """C1, C2, W-SUB-1, W-DEL-2, W-DEL-3, W-FETCH-1, W-EV-4: both sides send at the same time."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        start = (await at_alice.subscribe(channel)).head
        await at_bob.subscribe(channel)
        acked = await asyncio.gather(
            self._send(alice, at_alice, channel, MESSAGES // 2),
            self._send(bob, at_bob, channel, MESSAGES // 2),
        )
        body_by_seq = {ack.seq: body for side in acked for ack, body in side}
        end = start + MESSAGES
        self.assertEqual(sorted(body_by_seq), list(range(start + 1, end + 1)))
        for reader in (at_alice, at_bob):
            await self._catch_up(reader, channel, start, end)
            bodies = {event.seq: event.body for event in reader.delivered[channel]}
            self.assertLessEqual(bodies.items(), body_by_seq.items())
        history = await at_bob.fetch_all(channel)
        self.assertEqual([seq for seq, _ in history], list(range(1, end + 1)))
        self.assertEqual({seq: event.body for seq, event in history[start:]}, body_by_seq)
        times = [event.ts for _, event in history]
        self.assertEqual(times, sorted(times))

    async def _send(self, client, sender, channel, count):
        """Sends with a full window, and returns (ACK, body) for each message."""
        open_sends, acked = [], []
        for number in range(count):
            if len(open_sends) == WINDOW:
                answer, body = open_sends.pop(0)
                acked.append((await asyncio.wait_for(answer, session.ANSWER_SECONDS_MAX), body))
            body = f"{client.name} {number}".encode() + os.urandom(number % 200)
            open_sends.append((await sender.start_publish(channel, client.next_id(), body), body))
        acked += [(await asyncio.wait_for(answer, session.ANSWER_SECONDS_MAX), body) for answer, body in open_sends]
        for ack, _ in acked:
            self.assertEqual((ack.name, ack.flags), ("ACK", 0), ack)
        self.assertEqual([ack.seq for ack, _ in acked], sorted(ack.seq for ack, _ in acked))  # W-PUB-11
        return acked

    async def _catch_up(self, reader, channel, start, end):
        """Waits for everything up to `end`. Events that a LAGGED announced may be fetched instead (W-LAG-2)."""
        lagged = lambda: [frame for frame in reader.others if frame.name == "LAGGED"]
        seen = lambda: reader.delivered.get(channel, [])
        await reader.until(lambda: (seen() and seen()[-1].seq == end) or lagged())
        if not lagged():
            self.assertEqual([event.seq for event in seen()], list(range(start + 1, end + 1)))

    async def test_only_the_senders_own_devices_learn_the_origin(self):
        """W-DEL-3."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        phone = Client(self.server, self.second, alice.name, device=2)
        on_phone = await self.open(phone)
        for reader in (at_alice, at_bob, on_phone):
            await reader.subscribe(channel)
        ack = await at_alice.publish(channel, alice.next_id(), b"from the desk")
        for reader, is_own in ((at_alice, True), (on_phone, True), (at_bob, False)):
            await reader.until(lambda: reader.delivered.get(channel))
            event = reader.delivered[channel][-1]
            self.assertEqual((event.seq, event.body, event.kind), (ack.seq, b"from the desk", wire.MESSAGE))
            self.assertEqual(bool(event.flags & wire.ORIGIN), is_own)
            if is_own:
                self.assertEqual((event.device, event.client_msg_id), (1, 1))

    async def test_a_client_resumes_from_cursors_alone(self):
        """C5, W-SYNC-1, W-SYNC-2, W-SUB-4: bob's connection is lost without a close while alice continues."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        first = await at_alice.publish(channel, alice.next_id(), b"before")
        _, inbox = await self._inbox_with(at_bob, channel, first.seq)
        cursor = (await at_bob.fetch_all(channel))[-1][0]
        await at_bob.abort()
        acks = [await at_alice.publish(channel, alice.next_id(), f"while away {n}".encode()) for n in range(50)]
        at_bob = await self.open(bob)
        entry, _ = await self._inbox_with(at_bob, channel, acks[-1].seq, inbox)
        self.assertEqual(entry.messages, 51)
        missed = await at_bob.fetch_all(channel, cursor)
        self.assertEqual([seq for seq, _ in missed], [ack.seq for ack in acks])
        await at_bob.subscribe(channel, after=acks[-1].seq)
        last = await at_alice.publish(channel, alice.next_id(), b"and on")
        await at_bob.until(lambda: at_bob.delivered.get(channel))
        self.assertEqual([event.seq for event in at_bob.delivered[channel]], [last.seq])

    async def _inbox_with(self, reader, channel, head, after=0):
        """The inbox entry of a channel once it shows `head`. It is updated slightly after the channel (§11)."""
        for _ in range(600):
            entries, cursor = await reader.sync(after)
            self.assertEqual([entry.user_seq for entry in entries], sorted(entry.user_seq for entry in entries))
            found = [entry for entry in entries if entry.channel == channel and entry.head >= head]
            if found:
                self.assertEqual(len([entry for entry in entries if entry.channel == channel]), 1)
                return found[0], cursor
            await asyncio.sleep(0.1)
        self.fail("the inbox never showed the channel's head")

    async def test_a_read_mark_reaches_all_devices_of_the_user(self):
        """W-READ-1, W-READ-2, W-READ-5: on a device that is online at once, on another one through SYNC."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        on_phone = await self.open(Client(self.server, self.first, bob.name, device=2))
        for number in range(3):
            last = await at_alice.publish(channel, alice.next_id(), f"{number}".encode())
        own = await at_bob.publish(channel, bob.next_id(), b"my own messages are never unread")
        entry, cursor = await self._inbox_with(at_bob, channel, own.seq)
        self.assertEqual((entry.class_, entry.peer, entry.state), (wire.DIRECT, alice.user, 0))
        self.assertEqual((entry.messages - entry.read_messages - entry.own, entry.own), (3, 1))
        await at_bob.read(channel, last.seq - 1, 2)
        for reader in (at_bob, on_phone):
            entry = await reader.read_update(channel, last.seq - 1)
            self.assertEqual((entry.messages - entry.read_messages - entry.own, entry.own), (1, 1))
        later = await self.open(Client(self.server, self.second, bob.name, device=3))
        (entry,), _ = await later.sync(cursor)
        self.assertEqual((entry.read, entry.read_messages, entry.own), (last.seq - 1, 2, 1))

    async def test_the_inbox_counts_mentions_until_they_are_read(self):
        """W-READ-6."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        number = (await at_bob.subscribe(channel)).member
        await at_alice.publish(channel, alice.next_id(), b"hello")
        for members in ((number,), (0,)):
            last = await at_alice.mention(channel, alice.next_id(), members)
        entry, _ = await self._inbox_with(at_bob, channel, last.seq)
        self.assertEqual((entry.mentions, entry.messages), (2, 3))
        await at_bob.read(channel, last.seq - 1, 2)
        self.assertEqual((await at_bob.read_update(channel, last.seq - 1)).mentions, 1)
        entry, _ = await self._inbox_with(at_alice, channel, last.seq)
        self.assertEqual(entry.mentions, 0)
        for _ in range(600):  # the list is a little later than the inbox (W-MEN-1)
            page = await at_bob.request("MENTIONS", before=0, limit=1)
            if page.mentions and page.mentions[0].seq == last.seq:
                break
            await asyncio.sleep(0.1)
        self.assertEqual((page.mentions[0].channel, page.flags), (channel, wire.MORE))
        page = await at_bob.request("MENTIONS", before=page.mentions[0].number, limit=9)
        self.assertEqual(([one.seq for one in page.mentions], page.flags), ([last.seq - 1], 0))

    async def test_senders_see_who_has_read_their_messages(self):
        """W-SEEN-1, W-SEEN-3: live, and when they subscribe later."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        own = (await at_alice.subscribe(channel)).member
        sent = await at_alice.publish(channel, alice.next_id(), b"did you see this?")
        await self._inbox_with(at_bob, channel, sent.seq)
        await at_bob.read(channel, sent.seq, 1)
        later = await self.open(Client(self.server, self.second, alice.name, device=2))
        await later.subscribe(channel)
        for reader in (at_alice, later):
            frames = lambda: [frame for frame in reader.others if frame.name == "SEEN_BY"]
            others = lambda: [mark.read for frame in frames() for mark in frame.marks if mark.member != own]
            await reader.until(lambda: others() and max(others()) == sent.seq)
            self.assertEqual({frame.channel for frame in frames()}, {channel})

    async def test_senders_see_what_has_arrived_before_it_is_read(self):
        """W-READ-7, W-SEEN-1: live, and when they subscribe later."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        own = (await at_alice.subscribe(channel)).member
        sent = await at_alice.publish(channel, alice.next_id(), b"are you there?")
        await self._inbox_with(at_bob, channel, sent.seq)
        await at_bob.send("READ", flags=wire.RECEIVED, channel=channel, seq=sent.seq, messages=0)
        later = await self.open(Client(self.server, self.second, alice.name, device=2))

        def of_bob(reader):
            frames = [frame for frame in reader.others if frame.name == "SEEN_BY"]
            return [(mark.read, mark.received) for frame in frames for mark in frame.marks if mark.member != own]

        await at_alice.until(lambda: of_bob(at_alice) and of_bob(at_alice)[-1][1] == sent.seq)
        await later.subscribe(channel)
        await later.until(lambda: of_bob(later) and of_bob(later)[-1][1] == sent.seq)
        for reader in (at_alice, later):
            self.assertLess(max(read for read, _ in of_bob(reader)), sent.seq)

    async def test_a_muted_channel_is_muted_on_all_devices(self):
        """W-FLAG-1, W-FLAG-2, W-FLAG-3."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        on_phone = await self.open(Client(self.server, self.first, bob.name, device=2))
        flag = {"channel": channel, "flag": wire.NOTIFY, "value": 1}
        await self.refused(at_bob.request("FLAG", **{**flag, "channel": bytes(16)}), wire.Code.NOT_FOUND)
        _, cursor = await self._inbox_with(at_bob, channel, 1)
        await at_bob.request("FLAG", **flag)
        await at_bob.request("FLAG", **{**flag, "flag": wire.MUTED_UNTIL, "value": 2**48 - 1})
        await at_bob.request("FLAG", **{**flag, "flag": wire.IS_UNREAD})
        flags = (wire.NOTIFY_MENTIONS | wire.MARKED_UNREAD, 2**48 - 1)
        entries = lambda: [frame.entry for frame in on_phone.others if frame.name == "READ_UPDATE"]
        await on_phone.until(lambda: entries() and (entries()[-1].state, entries()[-1].muted_until) == flags)
        sent = await at_alice.publish(channel, alice.next_id(), b"can you hear me?")
        entry, _ = await self._inbox_with(await self.open(bob), channel, sent.seq, cursor)
        self.assertEqual((entry.state, entry.muted_until), flags)
        await at_bob.read(channel, sent.seq, 1)
        self.assertEqual((await on_phone.read_update(channel, sent.seq)).state, wire.NOTIFY_MENTIONS)

    async def test_people_see_who_is_typing_and_who_is_online(self):
        """W-TYP-3, W-TYP-4, W-PRES-1, W-PRES-2, W-PRES-3."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        own = (await at_bob.subscribe(channel)).member
        await at_alice.subscribe(channel)
        await at_bob.send("TYPING", channel=channel)
        await at_alice.until(lambda: at_alice.newest("TYPING_UPDATE").members == [own])
        await at_bob.publish(channel, bob.next_id(), b"hello")
        await at_alice.until(lambda: at_alice.newest("TYPING_UPDATE").members == [])

        await self._inbox_with(at_alice, channel, 1)
        stranger = Client(self.server, self.second, fresh_user("carol"))
        await self.open(stranger)
        answer = await at_alice.request("PRESENCE", users=[bob.user, stranger.user])
        self.assertEqual({user.user for user in answer.users}, {bob.user, stranger.user})
        for status in (wire.ONLINE, wire.OFFLINE):
            await at_alice.until(lambda: [user.status for user in at_alice.newest("PRESENCE_UPDATE").users] == [status])
            self.assertEqual(at_alice.newest("PRESENCE_UPDATE").users[0].user, bob.user)
            await at_bob.close()

    async def test_members_ask_who_is_online_in_a_group(self):
        """W-PRES-8."""
        _, bob, at_alice, _, channel = await self.pair(self.first, self.second)
        stranger = Client(self.server, self.second, fresh_user("carol"))
        at_carol = await self.open(stranger)
        answer = await at_alice.request("ONLINE", channel=channel, users=[stranger.user, bob.user])
        self.assertEqual([state.status for state in answer.states], [wire.UNKNOWN, wire.ONLINE])
        await self.refused(at_carol.request("ONLINE", channel=channel, users=[bob.user]), wire.Code.NOT_FOUND)

    async def test_a_call_rings_and_is_answered(self):
        """W-SIG-3, W-CALL-1, W-CALL-6."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        state = await at_alice.request("CALL", wire.VIDEO, channel=channel, action=wire.START, call=0, party=1)
        everyone = {"user": bytes(16), "device": 0}
        await at_alice.request("SIGNAL", channel=channel, call=state.call, kind="ring", body=b"\x01", **everyone)
        await at_bob.until(lambda: hasattr(at_bob.newest("SIGNALED"), "kind"))
        ring = at_bob.newest("SIGNALED")
        self.assertEqual((ring.user, ring.call, ring.kind, ring.body), (alice.user, state.call, "ring", b"\x01"))
        state = await at_bob.request("CALL", channel=channel, action=wire.JOIN, call=ring.call, party=2)
        self.assertEqual([(it.user, it.party) for it in state.participants], [(alice.user, 1), (bob.user, 2)])

    async def test_a_retry_gets_the_original_number(self):
        """C3, W-PUB-4: on the same session, on another one, and over the other transport."""
        alice, _, at_alice, _, channel = await self.pair(self.first, self.second)
        original = await at_alice.publish(channel, 7, b"once")
        self.assertEqual(original.flags, 0)
        await at_alice.publish(channel, 8, b"another")
        other_way = Client(self.server, self.second, alice.name)
        again = [await at_alice.publish(channel, 7, b"once")]
        await at_alice.abort()
        again.append(await (await self.open(alice)).publish(channel, 7, b"once"))
        reader = await self.open(other_way)
        again.append(await reader.publish(channel, 7, b"once"))
        for ack in again:
            self.assertEqual((ack.flags, ack.seq, ack.ts), (wire.DUPLICATE, original.seq, original.ts))
        bodies = [event.body for _, event in await reader.fetch_all(channel)]
        self.assertEqual(bodies.count(b"once"), 1)

    async def test_the_same_id_with_another_body_is_a_conflict(self):
        """W-PUB-5."""
        _, _, at_alice, _, channel = await self.pair(self.first, self.second)
        original = await at_alice.publish(channel, 7, b"one")
        await self.refused(at_alice.publish(channel, 7, b"other"), wire.Code.CONFLICT)
        self.assertEqual((await at_alice.publish(channel, 7, b"one")).seq, original.seq)

    async def test_an_id_that_is_forgotten_has_an_unknown_outcome(self):
        """W-PUB-6: the channel remembers 16 ids of a device."""
        _, _, at_alice, _, channel = await self.pair(self.first, self.second)
        for number in range(10, 10 + 17):
            await at_alice.publish(channel, number, b"x")
        head = (await at_alice.fetch_all(channel))[-1][0]
        for forgotten in (10, 3):
            await self.refused(at_alice.publish(channel, forgotten, b"x"), wire.Code.UNKNOWN_OUTCOME)
        self.assertEqual((await at_alice.publish(channel, 11, b"x")).flags, wire.DUPLICATE)
        self.assertEqual((await at_alice.fetch_all(channel))[-1][0], head)

    async def test_a_member_who_is_not_subscribed_learns_the_head(self):
        """C4, W-LAG-2, §9: LAGGED for the channel, or for all."""
        alice, _, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        ack = await at_alice.publish(channel, alice.next_id(), b"look")

        def announced():
            lagged = [frame for frame in at_bob.others if frame.name == "LAGGED"]
            return any(f.flags & wire.ALL or (f.channel == channel and f.head >= ack.seq) for f in lagged)

        await at_bob.until(announced)
        self.assertEqual((await at_bob.fetch_all(channel))[-1][0], ack.seq)
        self.assertFalse(at_bob.delivered)

    async def test_a_group_and_those_who_leave_it(self):
        """C7, W-CH-1, W-CH-3, W-CH-4, W-CH-5, W-FETCH-4, W-MEM-1, W-MEM-4."""
        alice, bob, at_alice, at_bob, _ = await self.pair(self.first, self.second)
        channel = wire.drawn_channel()
        create = {"channel": channel, "class_": wire.GROUP, "members": [bob.user]}
        made = await at_alice.request("CREATE", **create)
        self.assertEqual((made.channel, made.class_), (channel, wire.GROUP))
        self.assertEqual((await at_alice.request("CREATE", **create)).head, made.head)
        await at_bob.subscribe(channel)
        before = await at_alice.publish(channel, alice.next_id(), b"all here")
        await at_bob.until(lambda: at_bob.delivered.get(channel))
        await self.refused(at_bob.request("LEAVE", channel=channel, user=alice.user), wire.Code.FORBIDDEN)
        await at_alice.request("LEAVE", channel=channel, user=bob.user)
        after = await at_alice.publish(channel, alice.next_id(), b"among us")
        readable = await at_bob.fetch_all(channel)
        self.assertEqual([event.kind for _, event in readable][-1], wire.LEFT)
        self.assertEqual(readable[-1][0], after.seq - 1)
        self.assertEqual(readable[-1][1].body[:16], bob.user)
        self.assertIn(before.seq, [seq for seq, _ in readable])
        self.assertLess(at_bob.delivered[channel][-1].seq, after.seq)
        await self.refused(at_bob.publish(channel, bob.next_id(), b"still?"), wire.Code.NOT_FOUND)
        members = (await at_alice.request("MEMBERS", channel=channel, after=0, limit=200)).members
        self.assertEqual([(member.user, member.role) for member in members], [(alice.user, 1)])
        members = (await at_alice.request("MEMBERS", wire.ALL_MEMBERS, channel=channel, after=0, limit=200)).members
        self.assertEqual([member.user for member in members], [alice.user, bob.user])
        await self.refused(at_bob.request("MEMBERS", channel=channel, after=0, limit=1), wire.Code.NOT_FOUND)

    async def test_an_owner_sets_up_a_group_and_keeps_order(self):
        """W-SET-1, W-SET-4, W-SET-5, W-SET-6, W-MOD-1, W-MOD-3, W-MOD-5, W-MEM-3."""
        alice, bob, at_alice, at_bob, _ = await self.pair(self.first, self.second)
        carol = Client(self.server, self.second, fresh_user("carol"))
        at_carol = await self.open(carol)
        channel = wire.drawn_channel()
        await at_alice.request("CREATE", channel=channel, class_=wire.GROUP, members=[bob.user, carol.user])
        named = {wire.NAME: "Book club".encode(), wire.POST: bytes([wire.ADMIN])}
        head = (await self._when_available(lambda: at_alice.request("CONFIGURE", channel=channel, settings=named))).head
        await self.refused(at_bob.request("CONFIGURE", channel=channel, settings={}), wire.Code.FORBIDDEN)
        await self.refused(at_bob.publish(channel, bob.next_id(), b"may I?"), wire.Code.FORBIDDEN)
        to_admin = {"channel": channel, "user": bob.user, "role": wire.ADMIN}
        await at_alice.request("MODERATE", wire.TO_ROLE, **to_admin)
        await at_bob.publish(channel, bob.next_id(), b"thank you")
        ban = {"channel": channel, "user": carol.user, "until": wire.FOR_GOOD}
        await at_bob.request("MODERATE", wire.BAN, **ban)
        for reader, code in ((at_bob, wire.Code.FORBIDDEN), (at_carol, wire.Code.NOT_FOUND)):
            await self.refused(reader.request("JOIN", channel=channel, user=carol.user), code)
        await self.refused(at_carol.request("DESCRIBE", channel=channel), wire.Code.NOT_FOUND)
        (listed,) = (await at_alice.request("MEMBERS", wire.BANNED, channel=channel, after=0, limit=9)).members
        self.assertEqual((listed.user, listed.until), (carol.user, wire.FOR_GOOD))
        known = await at_bob.request("DESCRIBE", channel=channel)
        self.assertEqual((known.settings, known.role, known.until), (named, wire.ADMIN, 0))
        events = await at_bob.fetch_all(channel, head - 1)
        self.assertEqual([event.kind for _, event in events], [wire.SETTINGS, wire.ROLE, wire.MESSAGE, wire.ROLE, wire.LEFT])
        self.assertEqual(wire.get_settings(wire.Reader(wire.put_varint(len(events[0][1].body)) + events[0][1].body)), named)
        end = wire.FOR_GOOD.to_bytes(6, "big")
        self.assertEqual(events[3][1].body[20:], bytes([wire.MEMBER, wire.BAN]) + end)

    async def test_a_group_hides_its_history_from_new_members(self):
        """W-SET-8, W-SET-9."""
        alice, bob, at_alice, at_bob, _ = await self.pair(self.first, self.second)
        channel = wire.drawn_channel()
        await at_alice.request("CREATE", channel=channel, class_=wire.GROUP, members=[])
        secret = await at_alice.publish(channel, alice.next_id(), b"secret")
        hide = {wire.HIDE_HISTORY: b"\x01"}
        await self._when_available(lambda: at_alice.request("CONFIGURE", channel=channel, settings=hide))
        joined = (await at_alice.request("JOIN", channel=channel, user=bob.user)).head
        reset = await at_bob.fetch(channel)
        self.assertEqual((reset.name, reset.floor), ("RESET", joined))
        await at_bob.subscribe(channel, joined)
        edit = await at_alice.change(channel, alice.next_id(), wire.EDIT, secret.seq, b"top secret")
        announces = lambda frame: frame.flags & wire.ALL or (frame.channel, frame.head) == (channel, edit.seq)
        await at_bob.until(lambda: any(frame.name == "LAGGED" and announces(frame) for frame in at_bob.others))
        self.assertEqual([event.body for _, event in await at_bob.fetch_all(channel, joined)], [b""])
        self.assertEqual([event.body for _, event in await at_alice.fetch_all(channel, joined)], [b"top secret"])
        self.assertFalse(at_bob.delivered.get(channel))

    async def _when_available(self, ask):
        """Repeats a request while the server asks for it. A server that has just started may do so for a moment."""
        for _ in range(300):
            try:
                return await ask()
            except Refused as refused:
                self.assertEqual(refused.code, wire.Code.UNAVAILABLE)
                await asyncio.sleep(0.1)
        self.fail("the server never became available")

    async def test_a_cursor_of_another_epoch_is_reset(self):
        """W-RST-1, W-RST-2."""
        alice, _, at_alice, _, channel = await self.pair(self.first, self.second)
        ack = await at_alice.publish(channel, alice.next_id(), b"history")
        epoch = at_alice.welcome.epoch
        for name, flags, fields in (
            ("FETCH", wire.STALE, {"channel": channel, "limit": 10}),
            ("SUBSCRIBE", 0, {"channel": channel}),
        ):
            reset = await at_alice.request(name, flags, after=1, epoch=epoch + 1, **fields)
            self.assertEqual((reset.name, reset.channel), ("RESET", channel))
            self.assertEqual((reset.epoch, reset.head), (epoch, ack.seq))

    async def test_reads_are_as_fresh_as_they_ask(self):
        """C6, W-FETCH-2."""
        alice, _, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        ack = await at_alice.publish(channel, alice.next_id(), b"fresh")
        page = await at_bob.fetch(channel, after=ack.seq - 1)
        self.assertEqual([event.body for event in page.events], [b"fresh"])
        page = await at_bob.fetch(channel, after=ack.seq - 1, flags=wire.AT_LEAST, at_least=ack.seq)
        self.assertEqual([event.body for event in page.events], [b"fresh"])
        stale = await at_bob.fetch(channel, after=0, flags=wire.STALE, limit=1)
        self.assertLessEqual(len(stale.events), 1)

    async def test_messages_are_edited_deleted_and_liked(self):
        """W-CHG-2, W-CHG-3, W-CHG-4, W-CHG-5, W-CHG-6, W-CHG-8, W-FETCH-6, W-FETCH-7."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        draft = await at_alice.publish(channel, alice.next_id(), b"helo")
        secret = await at_alice.publish(channel, alice.next_id(), b"my pin is 1234")
        like = b"\x01" + "👍".encode()
        change = lambda kind, target, body=b"": at_alice.change(channel, alice.next_id(), kind, target, body)
        edit = await change(wire.EDIT, draft.seq, b"hello")
        await at_bob.change(channel, bob.next_id(), wire.REACTION, draft.seq, like)
        deletion = await change(wire.DELETE, secret.seq)
        refused = (
            (at_bob.change(channel, bob.next_id(), wire.EDIT, draft.seq, b"x"), wire.Code.FORBIDDEN),
            (at_bob.change(channel, bob.next_id(), wire.REACTION, draft.seq, like), wire.Code.UNCHANGED),
            (at_bob.change(channel, bob.next_id(), wire.REACTION, secret.seq, like), wire.Code.NO_TARGET),
            (at_bob.change(channel, bob.next_id(), wire.REACTION, draft.seq, b"\x01a text"), wire.Code.LIMIT),
        )
        for answer, code in refused:
            await self.refused(answer, code)
        shown = lambda page: [event.body for event in page.events[:2]]
        sent = await at_bob.fetch(channel, after=draft.seq - 1)
        self.assertEqual(shown(sent), [b"", b""])
        states = [(one.seq, one.state) for one in sent.changes]
        self.assertEqual(states, [(draft.seq, wire.EDITED), (secret.seq, wire.ERASED)])
        current = await at_bob.fetch(channel, after=draft.seq - 1, flags=wire.LINEARIZABLE | wire.CURRENT)
        self.assertEqual(shown(current), [b"hello", b""])
        edited, erased = current.changes
        self.assertEqual((edited.seq, edited.state, edited.by), (draft.seq, wire.EDITED, edit.seq))
        self.assertEqual([(one.emoji, one.count, one.own) for one in edited.reactions], [("👍", 1, 1)])
        self.assertEqual((erased.state, erased.by, erased.reactions), (wire.ERASED, deletion.seq, []))

    async def test_messages_are_pinned_and_threads_read(self):
        """W-PIN-1, W-THR-1, W-THR-2, W-LIST-1, W-LIST-2, W-LIST-3, W-LIST-4, W-ATT-5."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        plan = await at_alice.publish(channel, alice.next_id(), b"lunch?")
        yes = await at_bob.reply(channel, bob.next_id(), b"yes", thread=plan.seq)
        no = await at_alice.reply(channel, alice.next_id(), b"no", thread=plan.seq, reply_to=yes.seq)
        pin = lambda body=b"\x01": at_bob.change(channel, bob.next_id(), wire.PIN, plan.seq, body)
        await pin()
        late = at_bob.reply(channel, bob.next_id(), b"x", reply_to=no.seq + 9)
        nested = at_bob.reply(channel, bob.next_id(), b"x", thread=yes.seq)
        for answer, code in ((pin(), "UNCHANGED"), (late, "NO_TARGET"), (nested, "NO_TARGET")):
            await self.refused(answer, getattr(wire.Code, code))

        pinned = await at_alice.list(channel, wire.PINNED, before=0)
        self.assertEqual([(event.seq, event.body) for event in pinned.events], [(plan.seq, b"lunch?")])
        self.assertEqual([(one.seq, one.replies) for one in pinned.changes], [(plan.seq, 2)])
        newest = await at_alice.list(channel, wire.OF_THREAD, limit=1, before=0, first=plan.seq)
        self.assertEqual([event.seq for event in newest.events], [no.seq])
        self.assertTrue(newest.flags & wire.MORE)
        older = await at_alice.list(channel, wire.OF_THREAD, before=no.seq, first=plan.seq)
        self.assertEqual(([event.seq for event in older.events], older.flags), ([yes.seq], 0))
        since = await at_alice.list(channel, wire.SINCE, since=plan.ts)
        self.assertLessEqual(since.events[0].seq, plan.seq)
        self.assertEqual(since.events[-1].seq, since.head)
        self.assertEqual([one.seq for one in since.changes], [plan.seq])
        later = await at_alice.list(channel, wire.SINCE, since=wire.FOR_GOOD)
        self.assertEqual(later.events, [])

        await pin(b"\x00")
        self.assertEqual((await at_alice.list(channel, wire.PINNED, before=0)).events, [])
        eve = await self.open(Client(self.server, self.first, fresh_user("eve")))
        await self.refused(eve.list(channel, wire.PINNED, before=0), wire.Code.NOT_FOUND)

    async def test_a_page_of_messages_leaves_out_what_it_has_applied(self):
        """W-HIST-1, W-HIST-2, W-HIST-5."""
        alice, bob, at_alice, at_bob, channel = await self.pair(self.first, self.second)
        plan = await at_alice.publish(channel, alice.next_id(), b"lunch?")
        await at_bob.reply(channel, bob.next_id(), b"yes", thread=plan.seq)
        edit = await at_alice.change(channel, alice.next_id(), wire.EDIT, plan.seq, b"lunch at one?")
        asked = {"channel": channel, "epoch": at_bob.welcome.epoch, "limit": 1}
        for flags, position, more in ((0, 0, wire.MORE), (wire.FORWARD, plan.seq - 1, 0)):
            page = await at_bob.request("HISTORY", flags | wire.LINEARIZABLE, position=position, **asked)
            self.assertEqual((page.after, page.last, page.flags), (plan.seq - 1, edit.seq, more))
            self.assertEqual([(event.seq, event.body) for event in page.events], [(plan.seq, b"lunch at one?")])
            self.assertEqual([(one.by, one.replies) for one in page.changes], [(edit.seq, 1)])

    async def test_a_ping_is_answered_only_if_it_asks(self):
        """W-HB-3."""
        alice = await self.open(Client(self.server, self.first, fresh_user("alice")))
        await alice.send("PING", nonce=5)
        await alice.send("PING", wire.ANSWER_ME, nonce=6)
        pongs = lambda: [frame.nonce for frame in alice.others if frame.name == "PONG"]
        await alice.until(pongs)
        await alice.send("PING", wire.ANSWER_ME, nonce=7)
        await alice.until(lambda: len(pongs()) >= 2)
        self.assertEqual(pongs(), [6, 7])

    async def test_a_client_that_says_goodbye_is_let_go(self):
        """W-CLOSE-1."""
        alice = await self.open(Client(self.server, self.first, fresh_user("alice")))
        await alice.send("CLOSE", wire.GIVE_UP, code=wire.Code.NORMAL, retry_after_ms=0, reason="done")
        ended = await alice.ended()
        self.assertIn(ended.code, (None, wire.Code.NORMAL))


def two_by_two(first_transport, second_transport):
    """Creates a `Case` in which the two users connect over these transports."""
    name = f"{first_transport.name}_to_{second_transport.name}"
    fields = {"first": first_transport, "second": second_transport, "__module__": "__main__"}
    return type(name, (Conversation, Case), fields)
