"""A slow WebSocket connection between a client and the gateway. It breaks, and loses answers to sends."""

import asyncio

import websockets
import wire
from transports import SUBPROTOCOL

PLAIN = {"subprotocols": [SUBPROTOCOL], "compression": None, "ping_interval": None, "max_size": None}


class SlowLine:
    """Behaves like the server, except that its WebSocket address is that of this connection.

    One in `lost` sends never reaches the server, and one in `lost` ACKs never reaches the client. In both cases, the
    client gets UNAVAILABLE, which leaves the outcome open. A connection breaks after `breaks_after` sends, or up to
    1.5 times as many. The first `burst` sends are held back, and arrive together.
    """

    def __init__(self, server, delay, lost, breaks_after, randomness):
        self.server = server
        self.delay = delay
        self.lost = lost
        self.breaks_after = breaks_after
        self.randomness = randomness
        self.burst = 0
        self.held = []

    def __getattr__(self, name):
        return getattr(self.server, name)

    @classmethod
    async def open(cls, *args):
        self = cls(*args)
        self.listener = await websockets.serve(self._carry, "127.0.0.1", 0, **PLAIN)
        self.websocket_address = self.listener.sockets[0].getsockname()[:2]
        return self

    def close(self):
        self.listener.close()

    async def _carry(self, near):
        """Handles a connection until either side ends it or it breaks."""
        host, port = self.server.websocket_address
        far = await websockets.connect(f"ws://{host}:{port}/v1/ws", proxy=None, **PLAIN)
        up, down = asyncio.Queue(), asyncio.Queue()
        self.left = self.randomness.randint(self.breaks_after, self.breaks_after * 3 // 2)
        tasks = [
            asyncio.ensure_future(self._receive(near, lambda frame: self._sent(frame, up, down))),
            asyncio.ensure_future(self._receive(far, lambda frame: self._answered(frame, down))),
            asyncio.ensure_future(self._deliver(up, far)),
            asyncio.ensure_future(self._deliver(down, near)),
        ]
        await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        for side in (near, far):
            side.transport.abort()

    async def _receive(self, side, take):
        splitter = wire.Splitter()
        async for message in side:
            for payload in splitter.feed(message):
                if not take(payload):
                    return

    def _sent(self, payload, up, down):
        """Handles a frame from the client. Returns false if the connection breaks."""
        frame = wire.decode(payload)
        if frame.name == "PUBLISH" and len(self.held) < self.burst:
            self.held.append(wire.put_varint(len(payload)) + payload)
            if len(self.held) == self.burst:
                self._queue(up, b"".join(self.held))
        elif frame.name == "PUBLISH" and self.randomness.randrange(self.lost) == 0:
            self._queue(down, _unavailable(frame))
        else:
            self._queue(up, wire.put_varint(len(payload)) + payload)
        self.left -= frame.name == "PUBLISH"
        return self.left > 0

    def _answered(self, payload, down):
        frame = wire.decode(payload)
        if frame.name == "ACK" and self.randomness.randrange(self.lost) == 0:
            self._queue(down, _unavailable(frame))
        else:
            self._queue(down, wire.put_varint(len(payload)) + payload)
        return True

    def _queue(self, queue, data):
        queue.put_nowait((asyncio.get_running_loop().time() + self.delay, data))

    async def _deliver(self, queue, side):
        while True:
            due, data = await queue.get()
            await asyncio.sleep(due - asyncio.get_running_loop().time())
            await side.send(data)


def _unavailable(frame):
    """The gateway's answer while a shard changes its leader."""
    about = {"channel": frame.channel, "client_msg_id": frame.client_msg_id}
    return wire.encode("ERROR", wire.SCOPE_PUBLISH, **about, code=wire.Code.UNAVAILABLE, retry_after_ms=20, detail="")
