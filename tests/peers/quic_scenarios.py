"""Scenarios for features that only QUIC has. They work with any QUIC client."""

import asyncio

import certifi
import session
import wire
from relay import Relay
from scenarios import Client, fresh_user
from transports import ALPN, Closed


class Connection:
    """Tests with a single client. Mixed into a `Case` with a `transport`."""

    transport = None

    async def alice(self, server=None):
        client = Client(server or self.server, self.transport, fresh_user("alice"))
        return client, await self.open(client)

    async def refused_connect(self, **options):
        with self.assertRaises((ConnectionError, Closed)) as caught:
            await asyncio.wait_for(self.transport.connect(self.server, **options), session.ANSWER_SECONDS_MAX)
        return caught.exception

    async def test_another_protocol_is_refused_in_the_handshake(self):
        """W-QUIC-1."""
        self.assertEqual(ALPN, "throng/1")
        await self.refused_connect(alpn="h2")

    async def test_the_client_knows_whom_it_talks_to(self):
        """Without this check, every test here would pass with any certificate."""
        await self.refused_connect(authority=certifi.where())

    async def test_a_client_that_ends_its_stream_is_done(self):
        """W-QUIC-4."""
        _, at_alice = await self.alice()
        at_alice.transport.finish()
        await self.closed(at_alice, wire.Code.NORMAL)

    async def test_frames_may_be_cut_anywhere(self):
        """W-QUIC-3: one byte at a time."""
        at_alice = await self.connect(self.transport)
        for byte in session.hello() + session.auth(self.server.token(fresh_user("alice"), 1)):
            await at_alice.send_raw(bytes([byte]))
        self.assertEqual((await at_alice.first_frame()).name, "WELCOME")

    async def test_the_session_goes_on_when_the_server_changes_its_keys(self):
        """RFC 9001 §6: quinn updates its keys after 10 to 1,000 packets, to detect unsupported clients early."""
        relay = await self.relay()
        alice, at_alice = await self.alice(relay)
        while relay.updated_keys(at_alice.transport) != (True, True):
            self.assertLess(len(relay.answered), 2_000, "the keys are still the first ones")
            for nonce in range(100):
                await at_alice.send("PING", wire.ANSWER_ME, nonce=nonce)
                await at_alice.until(lambda: any(frame.name == "PONG" for frame in at_alice.others))
                at_alice.others.clear()
        await self.talk_to_self(alice, at_alice)

    async def test_the_session_goes_on_from_another_port(self):
        """RFC 9000 §9: a NAT has forgotten the client, so its next packet comes from a different port."""
        relay = await self.relay()
        alice, at_alice = await self.alice(relay)
        await self.talk_to_self(alice, at_alice)
        for _ in range(3):
            await relay.move()
            await self.talk_to_self(alice, at_alice)

    async def relay(self):
        relay = await Relay.open(self.server)
        self.addCleanup(relay.close)
        return relay

    async def talk_to_self(self, client, at_client):
        """Publishes to a new channel without other members, and waits for ACK and delivery."""
        channel = wire.drawn_channel()
        await at_client.request("CREATE", channel=channel, class_=wire.GROUP, members=[])
        await at_client.subscribe(channel)
        ack = await at_client.publish(channel, client.next_id(), b"still here")
        await at_client.until(lambda: at_client.delivered.get(channel))
        self.assertEqual([event.seq for event in at_client.delivered[channel]], [ack.seq])
