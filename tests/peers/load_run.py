"""Runs `throng-loadgen` with all of its outputs, and reads interval logs with the package `hdrhistogram`."""

import json
import math
import os
import signal
import subprocess
import tempfile
import time

from hdrh.histogram import HdrHistogram
from hdrh.log import HistogramLogReader

WAIT_SECONDS_MAX = 90
PERCENTILES = {"p50_ms": 50, "p90_ms": 90, "p99_ms": 99, "p999_ms": 99.9, "p9999_ms": 99.99, "max_ms": 100}


class Run:
    """A running generator. Each of `paths` replaces the file of an output, and `stderr` is a file descriptor."""

    def __init__(self, test, server, words, target=None, stderr=None, **paths):
        folder = tempfile.TemporaryDirectory(prefix="throng-load-")
        test.addCleanup(folder.cleanup)
        self.folder = folder.name
        names = ("json", "hlog", "hgrm", "html", "stdout", "stderr")
        self.paths = {name: os.path.join(self.folder, name) for name in names} | paths
        command = [os.environ["LOADGEN_BIN"], "run", *words]
        command += ["--target", f"ws://{target or server.ready['websocket']}"]
        command += ["--key", os.path.join(server.data_dir, "keys", "token.pk8")]
        for name in names[:4]:
            command += [f"--{name}", self.paths[name]]
        with open(self.paths["stdout"], "wb") as out, open(self.paths["stderr"], "wb") as errors:
            environment = os.environ | {"TERM": "xterm"}
            self.process = subprocess.Popen(command, stdout=out, stderr=stderr or errors, env=environment)
        test.addCleanup(self.process.wait)
        test.addCleanup(self.process.kill)

    def text(self, name):
        if not os.path.exists(self.paths[name]):
            return ""
        with open(self.paths[name], encoding="utf-8", errors="replace") as file:
            return file.read()

    def report(self):
        return json.loads(self.text("json"))

    def wait_until(self, condition):
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while not condition():
            assert time.monotonic() < deadline, self.text("stderr")
            time.sleep(0.01)

    def wait_for(self, name, words):
        self.wait_until(lambda: words in self.text(name))

    def wait_for_next_line(self):
        """Waits for the next line of progress. There is one per second."""
        lines = self.text("stderr").count("\n")
        self.wait_until(lambda: self.text("stderr").count("\n") > lines)

    def is_blocked_on_stdout(self):
        """Whether the main thread waits in a system call whose first argument is 1."""
        with open(f"/proc/{self.process.pid}/syscall", encoding="ascii") as file:
            return file.read().split()[1:2] == ["0x1"]

    def wait(self):
        return self.process.wait(WAIT_SECONDS_MAX)

    def interrupt(self):
        self.process.send_signal(signal.SIGINT)
        return self.wait()


def merge(*words):
    """Runs `throng-loadgen merge` and returns its percentiles by tag."""
    with tempfile.NamedTemporaryFile("r", encoding="utf-8") as file:
        command = [os.environ["LOADGEN_BIN"], "merge", *words, "--json", file.name]
        subprocess.run(command, check=True, capture_output=True, timeout=WAIT_SECONDS_MAX)
        return json.load(file)


def independent(*paths):
    """Adds logs by tag. Returns the count and the percentiles of each tag, as in the generator's JSON."""
    totals = {}
    for path in paths:
        reader = HistogramLogReader(path, HdrHistogram(1, 1000, 1))
        while (interval := reader.get_next_interval_histogram()) is not None:
            total = totals.setdefault(interval.get_tag(), interval)
            if total is not interval:
                total.add(interval)
        reader.close()
    return {tag: _summary(total) for tag, total in totals.items() if total.get_total_count()}


def _summary(histogram):
    count = histogram.get_total_count()
    summary = {"count": count}
    for field, percentile in PERCENTILES.items():
        # Throng rounds the rank of a percentile up, and this package to the nearest. Ask for the same rank.
        rank = math.ceil(percentile / 100 * count)
        summary[field] = histogram.get_value_at_percentile(100 * rank / count) / 1e6
    return summary


def without_means(summaries):
    return {tag: {field: summary[field] for field in ("count", *PERCENTILES)} for tag, summary in summaries.items()}
