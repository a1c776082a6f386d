"""Sends over a slow connection that breaks and loses answers, and sends more than the server accepts at a time.

`./x peers` runs a short form. To run the full one after `cargo build -p throng-node`:

    THRONG_BIN=target/debug/throng python3 tests/peers/slow_line_peer.py --sends 10000
"""

import argparse
import asyncio
import random
import sys
import time

import runner
import scenarios
import wire
from scenarios import Client, fresh_user
from sender import Sender
from server import Server
from slow_line import SlowLine
from transports import WsTransport

ARGS = None


class SlowLineCase(scenarios.Case):
    async def test_every_message_is_stored_once_and_in_order(self):
        """W-PUB-3, W-PUB-4, W-PUB-7, W-PUB-12, W-PUB-13, W-LIM-3."""
        randomness = random.Random(ARGS.seed)
        line = await SlowLine.open(self.server, ARGS.delay_ms / 1000, ARGS.lost, ARGS.breaks_after, randomness)
        alice = Client(line, WsTransport, fresh_user("alice"))
        near = await self.open(Client(self.server, WsTransport, alice.name, device=2))
        # A server that is faster than this client would otherwise never answer BUSY.
        line.burst = near.welcome.requests_max + 20
        channels = [wire.drawn_channel() for _ in range(ARGS.channels)]
        for channel in channels:
            await near.request("CREATE", channel=channel, class_=wire.GROUP, members=[])
        sender = Sender(alice, randomness)
        sent = {channel: [] for channel in channels}
        for number in range(ARGS.sends):
            channel = channels[number % len(channels)]
            sent[channel].append(f"message {number}".encode())
            sender.add(channel, sent[channel][-1])

        begin = time.monotonic()
        await sender.deliver()
        seconds = time.monotonic() - begin

        line.close()
        names = {number: name for name, number in vars(wire.Code).items() if name.isupper()}
        refused = ", ".join(f"{count} {names[code]}" for code, count in sender.refusals.most_common())
        print(f"{ARGS.sends} sends to {len(channels)} channels in {seconds:.1f} s over {sender.sessions} sessions; {refused}")
        self.assertEqual(sender.failed, [])
        for channel in channels:
            history = await near.fetch_all(channel)
            bodies = [event.body for _, event in history if event.kind == wire.MESSAGE]
            self.assertEqual(bodies, sent[channel])
        # Otherwise, the connection never broke and the test proved nothing.
        self.assertGreater(sender.sessions, 1)
        self.assertTrue({wire.Code.BUSY, wire.Code.UNAVAILABLE} <= set(sender.refusals), sender.refusals)


def setUpModule():
    scenarios.Case.server = Server()


def tearDownModule():
    scenarios.Case.server.stop()


def arguments():
    """Parses our own arguments. The runner gets the rest, which are names of tests."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--sends", type=int, default=1_000)
    parser.add_argument("--channels", type=int, default=20)
    parser.add_argument("--delay-ms", type=float, default=25, help="in each direction")
    parser.add_argument("--lost", type=int, default=50, help="one send and one answer in so many is lost")
    parser.add_argument("--breaks-after", type=int, default=500, help="sends over one connection")
    parser.add_argument("--seed", type=int, default=random.randrange(2**32))
    found, sys.argv[1:] = parser.parse_known_args()
    print(f"seed {found.seed}")
    return found


if __name__ == "__main__":
    ARGS = arguments()
    runner.main()
