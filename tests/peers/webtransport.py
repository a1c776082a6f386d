"""WebTransport with the HTTP/3 of `aioquic`, as a stream of bytes like the other transports."""

import asyncio
import ssl

from aioquic.asyncio import connect as quic_connect
from aioquic.buffer import Buffer
from aioquic.h3.connection import H3Connection
from aioquic.h3.events import DatagramReceived, DataReceived, HeadersReceived
from aioquic.quic.configuration import QuicConfiguration
from aioquic.quic.events import ConnectionTerminated, StreamDataReceived
from transports import Closed, QuicTransport, _QuicProtocol

REQUEST, SESSION = 0, 4  # W-WT-2
STREAM_HEADER = b"\x40\x41\x00"  # WEBTRANSPORT_STREAM, and the stream of the request
CLOSE_CAPSULE = b"\x68\x43\x04"  # type and length


class _WebProtocol(_QuicProtocol):
    """Queues the data of the session's stream, and keeps datagrams apart."""

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.http = None
        self.status = asyncio.get_running_loop().create_future()
        self.datagrams = asyncio.Queue()

    def quic_event_received(self, event):
        if isinstance(event, ConnectionTerminated) or (isinstance(event, StreamDataReceived) and event.stream_id == SESSION):
            return super().quic_event_received(event)
        for found in self.http.handle_event(event) if self.http else []:
            if isinstance(found, HeadersReceived):
                self.status.set_result(int(dict(found.headers)[b":status"]))
            elif isinstance(found, DataReceived) and found.data.startswith(CLOSE_CAPSULE):
                self.arrived.put_nowait(Closed(int.from_bytes(found.data[3:], "big")))
            elif isinstance(found, DatagramReceived):
                buffer = Buffer(data=found.data)
                self.datagrams.put_nowait((buffer.pull_uint_var(), buffer.pull_uint_var(), found.data[buffer.tell() :]))


class WebTransport(QuicTransport):
    """A client that accepts no datagrams, and therefore gets everything on its stream."""

    name = "WebTransport"
    has_datagrams = False

    @classmethod
    async def handshake(cls, server, has_http=True):
        """Connects without a request. Without `has_http`, it opens no streams at all."""
        size = 65536 if cls.has_datagrams else None
        configuration = QuicConfiguration(alpn_protocols=["h3"], server_name="localhost", max_datagram_frame_size=size)
        if server.certificates:
            configuration.load_verify_locations(server.certificate)
        else:
            configuration.verify_mode = ssl.CERT_NONE  # see the test of the hashes

        def create(*args, **kwargs):
            protocol = _WebProtocol(*args, **kwargs)
            protocol.http = H3Connection(protocol._quic, enable_webtransport=cls.has_datagrams) if has_http else None
            return protocol

        self = cls()
        self.context = quic_connect(*server.quic_address, configuration=configuration, create_protocol=create)
        self.protocol = await self.context.__aenter__()
        self.quic, self.stream, self.ended = self.protocol._quic, SESSION, None
        return self

    async def request(self, **changed):
        """Returns the status of the answer."""
        fields = {"method": "CONNECT", "protocol": "webtransport", "scheme": "https", "authority": "localhost"}
        fields = {**fields, "path": "/v1/wt", **changed}
        headers = [((name if name == "origin" else f":{name}").encode(), value.encode()) for name, value in fields.items()]
        self.protocol.http.send_headers(REQUEST, headers)
        self.protocol.transmit()
        return await self.protocol.status

    @classmethod
    async def connect(cls, server):
        self = await cls.handshake(server)
        assert await self.request() == 200
        if cls.has_datagrams:
            assert self.protocol.http.create_webtransport_stream(REQUEST) == SESSION
            self.protocol.transmit()
        else:
            self.write(SESSION, STREAM_HEADER)  # `aioquic` has no WebTransport without datagrams
        return self

    def write(self, stream, data, end=False):
        self.quic.send_stream_data(stream, data, end_stream=end)
        self.protocol.transmit()

    def send_datagram(self, data):
        self.protocol.http.send_datagram(REQUEST, data)
        self.protocol.transmit()


class WithDatagrams(WebTransport):
    has_datagrams = True
