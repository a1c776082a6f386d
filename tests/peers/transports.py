"""Two transports to a gateway, both as a stream of bytes: Python `websockets` and `aioquic`."""

import asyncio
import io
import ssl
from datetime import datetime, timezone
from pathlib import Path

import websockets
from aioquic.asyncio import QuicConnectionProtocol
from aioquic.asyncio import connect as quic_connect
from aioquic.quic.configuration import QuicConfiguration
from aioquic.quic.events import ConnectionTerminated, StreamDataReceived
from cryptography import x509

SUBPROTOCOL = "throng.v1.bin"
ALPN = "throng/1"


class Closed(Exception):
    """The server closed the connection. `code` is the close code of the transport."""

    def __init__(self, code, reason=""):
        super().__init__(f"closed with {code} {reason!r}")
        self.code = code


class WsTransport:
    """Frames in binary messages of the subprotocol `throng.v1.bin`."""

    name = "WebSocket"

    @classmethod
    async def connect(cls, server):
        host, port = server.websocket_address
        self = cls()
        self.socket = await websockets.connect(
            f"ws://{host}:{port}/v1/ws",
            subprotocols=[SUBPROTOCOL],
            compression=None,
            ping_interval=None,
            proxy=None,
            max_size=None,
        )
        assert self.socket.subprotocol == SUBPROTOCOL, self.socket.subprotocol
        return self

    async def send(self, data):
        try:
            await self.socket.send(data)
        except websockets.ConnectionClosed as closed:
            raise self._closed(closed) from closed

    async def receive(self):
        try:
            return await self.socket.recv()
        except websockets.ConnectionClosed as closed:
            raise self._closed(closed) from closed

    @staticmethod
    def _closed(closed):
        frame = closed.rcvd
        return Closed(frame.code, frame.reason) if frame else Closed(None, "no close frame")

    async def close(self):
        await self.socket.close()

    async def abort(self):
        """Drops the connection without closing it, like a lost network."""
        self.socket.transport.abort()


class _Nowhere:
    """A datagram transport without a network."""

    def sendto(self, *_):
        pass

    def close(self):
        pass


class _QuicProtocol(QuicConnectionProtocol):
    """Queues the data of the only stream, and records how the connection ended."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.arrived = asyncio.Queue()

    def lose(self):
        """Cuts the network: nothing is sent or received any more, but the timers continue."""
        self._transport.abort()
        self._transport = _Nowhere()

    def quic_event_received(self, event):
        if isinstance(event, StreamDataReceived):
            if event.data:
                self.arrived.put_nowait(event.data)
        elif isinstance(event, ConnectionTerminated):
            self.arrived.put_nowait(Closed(event.error_code, event.reason_phrase))


def _only(path):
    """Trusts exactly this certificate. `aioquic` follows the rules of the Web PKI, which refuse a development certificate."""
    trusted = x509.load_pem_x509_certificate(Path(path).read_bytes())
    names = trusted.extensions.get_extension_for_class(x509.SubjectAlternativeName).value

    def verify(certificates, server_name):
        assert certificates[0] == trusted
        assert server_name in names.get_values_for_type(x509.DNSName)
        assert trusted.not_valid_before_utc <= datetime.now(timezone.utc) <= trusted.not_valid_after_utc

    return verify


class QuicTransport:
    """Frames on one bidirectional stream, ALPN `throng/1`."""

    name = "QUIC"

    @classmethod
    async def connect(cls, server, alpn=ALPN, authority=None):
        host, port = server.quic_address
        configuration = QuicConfiguration(is_client=True, alpn_protocols=[alpn], server_name="localhost")
        if authority or server.certificates:
            configuration.load_verify_locations(authority or server.certificate)
        else:
            configuration.certificate_verifier = _only(server.certificate)
        configuration.verify_mode = ssl.CERT_REQUIRED
        configuration.secrets_log_file = io.StringIO()
        self = cls()
        self.ticket = asyncio.get_running_loop().create_future()
        self.context = quic_connect(
            host,
            port,
            configuration=configuration,
            create_protocol=_QuicProtocol,
            session_ticket_handler=self._take_ticket,
        )
        self.protocol = await self.context.__aenter__()
        self.stream = self.protocol._quic.get_next_available_stream_id(is_unidirectional=False)
        self.ended = None
        return self

    def _take_ticket(self, ticket):
        if not self.ticket.done():
            self.ticket.set_result(ticket)

    @property
    def secrets(self):
        """Lines as in an SSLKEYLOGFILE."""
        return self.protocol._quic.configuration.secrets_log_file.getvalue().splitlines()

    @property
    def cipher_suite(self):
        return self.protocol._quic.tls.key_schedule.cipher_suite.name

    def update_keys(self):
        self.protocol.request_key_update()

    async def send(self, data):
        self.protocol._quic.send_stream_data(self.stream, data)
        self.protocol.transmit()
        await asyncio.sleep(0)

    def finish(self):
        """Ends our side of the stream."""
        self.protocol._quic.send_stream_data(self.stream, b"", end_stream=True)
        self.protocol.transmit()

    async def receive(self):
        if self.ended is None:
            item = await self.protocol.arrived.get()
            if not isinstance(item, Closed):
                return item
            self.ended = item
        raise self.ended

    async def close(self):
        await self.context.__aexit__(None, None, None)

    async def abort(self):
        """Drops the connection without closing it, like a lost network."""
        self.protocol.lose()
