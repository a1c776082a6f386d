"""WebTransport clients with `aioquic`: conversations, datagrams, refusals and hostile streams."""

import asyncio
import hashlib
import json
import os
import time
import urllib.request

import runner
import scenarios
import session
import wire
from cryptography.hazmat.primitives.serialization import Encoding
from scenarios import Client, fresh_user
from server import Server
from transports import Closed, QuicTransport, WsTransport
from webtransport import REQUEST, SESSION, WebTransport, WithDatagrams

CONTROL = b"\x00\x04\x00"  # the type of the stream, and empty SETTINGS


class Talk(scenarios.Case):
    """W-WT-1, W-WT-2. Some scenarios of the other transports."""

    first, second = WsTransport, WebTransport
    _send, _catch_up = scenarios.Conversation._send, scenarios.Conversation._catch_up
    _inbox_with = scenarios.Conversation._inbox_with
    test_a_thousand_messages = scenarios.Conversation.test_a_thousand_messages_are_numbered_without_a_gap
    test_resuming = scenarios.Conversation.test_a_client_resumes_from_cursors_alone


class Alone(scenarios.Case):
    async def handshake(self, **options):
        transport = await WebTransport.handshake(self.server, **options)
        self.sessions.append(transport)
        return transport

    async def end_of(self, transport):
        with self.assertRaises(Closed) as caught:
            await asyncio.wait_for(transport.receive(), session.ANSWER_SECONDS_MAX)
        return caught.exception.code

    def get(self, port, path):
        with urllib.request.urlopen(f"http://{self.server.ready[port]}{path}", timeout=30) as answer:
            return answer.read().decode()

    async def test_discovery_has_the_hash_of_the_certificate(self):
        """W-WT-9."""
        certificate = (await self.handshake()).quic.tls._peer_certificate
        listed = json.loads(self.get("websocket", "/v1/discover"))["gateways"][0]["webtransport"]
        self.assertEqual(listed["url"], f"https://{self.server.ready['quic']}/v1/wt")
        if self.server.certificates:
            return self.assertEqual(listed["certificate_hashes"], [])
        current, _next = listed["certificate_hashes"]
        self.assertEqual(current, hashlib.sha256(certificate.public_bytes(Encoding.DER)).hexdigest())
        self.assertLess((certificate.not_valid_after_utc - certificate.not_valid_before_utc).days, 14)

    async def test_other_requests_and_origins_are_refused(self):
        """W-WT-3. The last origin is that of the port itself."""
        self.start_other('origins = ["https://chat.example"]')
        cases = [({"path": "/v2/wt"}, 404), ({"protocol": "websocket"}, 400), ({"origin": "https://evil.example"}, 403)]
        for fields, status in [*cases, ({"origin": "https://chat.example"}, 200), ({"origin": "http://localhost"}, 200)]:
            self.assertEqual(await (await self.handshake()).request(**fields), status, fields)
        self.assertIn('reason="webtransport"} 2', self.get("ops", "/metrics"))

    async def test_codes_reach_the_client_and_strangers_have_deadlines(self):
        """W-WT-4: a client without a request, one without a stream, and one with a broken frame."""
        self.start_other("handshake_ms = 3000")
        silent, idle = await self.handshake(), await self.handshake()
        self.assertEqual(await idle.request(), 200)
        broken = await self.connect(WebTransport)
        await broken.send_raw(b"\x02\x00\x00")
        await self.closed(broken, wire.Code.PROTOCOL)
        self.assertEqual([await self.end_of(silent), await self.end_of(idle)], [0x100, wire.Code.HANDSHAKE_TIMEOUT])

    async def test_confirming_the_end_of_a_session_does_not_close_the_connection(self):
        """Chromium would lose the session's code. The time is a lower bound, so a slow machine cannot fail the test."""
        alice = await self.open(Client(self.server, WebTransport, fresh_user("alice")))
        transport, began = alice.transport, time.monotonic()
        transport.quic.reset_stream(SESSION, 0)  # the server ends the session at once
        transport.protocol.transmit()
        self.assertEqual((await alice.ended()).transport.code, wire.Code.NORMAL)
        transport.write(REQUEST, b"", end=True)
        await asyncio.wait_for(transport.protocol.wait_closed(), session.ANSWER_SECONDS_MAX)
        self.assertGreater(time.monotonic() - began, 1.9)

    def start_other(self, limits):
        path = os.path.join(scenarios.Case.server.folder, "other.toml")
        with open(path, "w", encoding="utf-8") as file:
            file.write(f"[limits]\n{limits}\n")
        self.server = Server("--config", path)
        self.addCleanup(self.server.stop)

    async def test_hostile_streams_end_only_their_connection(self):
        """W-WT-5. Each case is a list of writes (stream, bytes, whether the stream ends), and the code of HTTP/3."""
        bystander = await self.open(Client(self.server, WebTransport, fresh_user("bystander")))
        cases = [
            ([(2, b"\x00\x07\x01\x00")], 0x10A),
            ([(2, b"\x00\x04\x01\x33")], 0x109),
            ([(2, CONTROL), (6, CONTROL)], 0x103),
            ([(2, CONTROL, True)], 0x104),
            ([(2, b"\x21" + bytes(20_000))], 0x107),
            ([(2 + 4 * number, b"\x21", True) for number in range(20)], 0x107),
            ([(REQUEST, b"\x01\xbf\xff\xff\xff")], 0x107),
            ([(REQUEST, b"\x21\x00" * 10_000)], 0x107),
            ([(REQUEST, b"\x00\x01x")], 0x105),
            ([(REQUEST, b"\x01\x09", True)], 0x10D),
            ([(REQUEST, b"\x01\x03\x00\x00\x80")], 0x200),
            ([(SESSION, b"\x40\x41\x08")], 0x103),
        ]
        for writes, code in cases:
            transport = await self.handshake(has_http=False)
            for write in writes:
                transport.write(*write)
            self.assertEqual(await self.end_of(transport), code, str(writes)[:80])
        flooding = await WebTransport.connect(self.server)
        self.sessions.append(flooding)
        flooding.protocol.http.send_data(REQUEST, b"\x17\x80\x01\x00\x00" + bytes(20_000), end_stream=False)
        flooding.protocol.transmit()
        self.assertEqual(await self.end_of(flooding), 0x107, "a capsule without an end")
        await bystander.open_direct(bystander.welcome.user)

    async def test_without_webtransport_there_is_one_stream(self):
        """W-QUIC-2."""
        for stream in (2, 4):
            alice = await self.open(Client(self.server, QuicTransport, fresh_user("alice")))
            alice.transport.protocol._quic.send_stream_data(stream, b"x")
            alice.transport.protocol.transmit()
            self.assertEqual((await alice.ended()).transport.code, wire.Code.PROTOCOL)

    async def test_typing_and_presence_travel_as_datagrams_and_the_stream_repairs_presence(self):
        """W-WT-6, W-WT-7, W-WT-8. The session does not get the datagrams, as if all were lost."""
        _, bob, at_alice, at_bob, channel = await self.pair(WithDatagrams, WithDatagrams)
        own = (await at_bob.subscribe(channel)).member
        await at_alice.subscribe(channel)
        numbers = []

        async def datagram_with(is_wanted):
            while True:
                number, updates, data = await asyncio.wait_for(at_alice.transport.protocol.datagrams.get(), 30)
                numbers.append(number)
                (payload,) = wire.Splitter().feed(data)
                if is_wanted(wire.decode(payload)):
                    return updates

        at_bob.transport.send_datagram(wire.encode("TYPING", channel=channel))
        self.assertEqual(await datagram_with(lambda frame: frame.members == [own]), 0)
        await at_bob.publish(channel, bob.next_id(), b"hello")
        await scenarios.Conversation._inbox_with(self, at_alice, channel, 1)
        await at_alice.request("PRESENCE", users=[bob.user])
        status = lambda frame: [user.status for user in frame.users] if frame.name == "PRESENCE_UPDATE" else None
        on_stream = lambda: [status(frame) for frame in at_alice.others if status(frame)]
        await at_alice.until(lambda: on_stream() == [[wire.ONLINE]])
        await at_bob.close()
        self.assertEqual(await datagram_with(lambda frame: status(frame) == [wire.OFFLINE]), 2)
        await at_alice.until(lambda: on_stream() == [[wire.ONLINE], [wire.OFFLINE]])
        self.assertEqual(numbers, sorted(set(numbers)))
        self.assertNotIn("TYPING_UPDATE", [frame.name for frame in at_alice.others])
        self.assertRegex(self.get("ops", "/metrics"), r'throng_transport_sessions\{transport="webtransport"\} [1-9]')
        at_alice.transport.send_datagram(wire.encode("PING", nonce=0))
        await self.closed(at_alice, wire.Code.PROTOCOL)


def setUpModule():
    scenarios.Case.server = Server()


def tearDownModule():
    scenarios.Case.server.stop()


if __name__ == "__main__":
    runner.main()
