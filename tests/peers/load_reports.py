"""The reports of `throng-loadgen` for runs against a real node, also if they end early. `./x load` runs this."""

import os
import pty
import re
import signal
import subprocess
import threading
import unittest
import urllib.request

import runner
from load_run import WAIT_SECONDS_MAX, Run, independent, merge, without_means
from server import Server

# Exit code 6 means that a busy machine delayed the generator. It takes precedence over 0 and 3.
SATURATED = 6
MESSENGER = ["messenger", "--pairs", "20", "--rate", "200"]
ENDLESS = [*MESSENGER, "--warmup", "0s", "--duration", "10m"]
BRIEF = [*MESSENGER, "--warmup", "0s", "--duration", "300ms"]
STAGES = "decode router_queue propose local_sync quorum apply fan_out gateway_queue socket_write".split()


class WithNode(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.server = Server()
        cls.addClassCleanup(cls.server.stop)
        cls.ops = ["--ops", cls.server.ready["ops"]]

    def start(self, *words, **options):
        return Run(self, self.server, words, **options)


class CompleteRuns(WithNode):
    def test_another_implementation_reads_the_same_percentiles_from_the_logs_of_generator_and_node(self):
        run = self.start(*MESSENGER, "--warmup", "300ms", "--duration", "1500ms")
        self.assertIn(run.wait(), (0, SATURATED), run.text("stdout"))
        phase, log = run.report()["phases"][0], run.paths["hlog"]
        reported = without_means({tag: phase[tag]["corrected"] for tag in ("ack", "deliver")})
        self.assertEqual((phase["acked"], reported["ack"]["count"] < 300), (300, True), "without the warm-up")
        self.assertEqual(independent(log), reported)

        node, merged = os.path.join(run.folder, "node"), os.path.join(run.folder, "merged")
        url = f"http://{self.server.ready['ops']}/latency.hlog"
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(url, timeout=WAIT_SECONDS_MAX) as answer, open(node, "wb") as file:
            file.write(answer.read())
        expected = independent(log, node)
        self.assertLessEqual({"ack", "loop_delay.router"}, set(expected))
        self.assertEqual(without_means(merge(log, node, log, "--out", merged)), expected, "each log once")
        self.assertEqual(independent(merged), expected)

        with open(merged, "w", encoding="utf-8") as file:
            file.write(run.text("hlog") + "Tag=ack,9.000,1.0")
        self.assertEqual(without_means(merge(merged)), reported, "half a line is ignored")
        value, percentile, count = run.text("hgrm").splitlines()[-3].split()
        self.assertEqual((float(percentile), int(count)), (1, reported["ack"]["count"]))
        self.assertAlmostEqual(float(value), reported["ack"]["max_ms"], delta=0.001)

    def test_objectives_and_stages_appear_in_all_reports(self):
        slo = ["--slo", "ack p99 < 100s, lost = 0, deliver p50 < 1us, read p50 < 1s"]
        run = self.start(*MESSENGER, "--warmup", "0s", "--duration", "1s", "--run-id", "<b>", *slo, *self.ops)
        self.assertIn(run.wait(), (3, SATURATED), run.text("stderr"))
        report, page = run.report(), run.text("html")
        self.assertEqual([objective["is_met"] for objective in report["objectives"]], [True, True, False, False])
        self.assertRegex(run.text("stdout"), r"FAIL  read p50 < 1s +not measured")

        server = report["server"]
        self.assertEqual([stage["name"] for stage in server["stages"]], STAGES)
        self.assertTrue(server["stages_ms"] > 0 and server["message"]["count"] > 0, server)
        node = server["nodes"][0]
        self.assertTrue(node["empty"] and node["before"] and node["after"] and not node["error"], node)
        for words in ("ack p99 &lt; 100s", "Ack over time", "Deliver by percentile", "Local sync", "bytes each"):
            self.assertIn(words, page)
        self.assertIn("--run-id '&lt;b&gt;'", page)
        self.assertIsNone(re.search(r"<script|src=|href=|url\(|NaN", page))

    def test_a_full_disk_costs_only_the_files_on_it(self):
        runs = {name: self.start(*BRIEF, **{name: "/dev/full"}) for name in ("hlog", "html", "json")}
        for name, run in runs.items():
            self.assertEqual(run.wait(), 7, name)
            self.assertIn(f"cannot write --{name} /dev/full: No space left on device", run.text("stdout"))
            self.assertIn("ack latency (60 measured)", run.text("stdout"))
            for other in {"hlog", "hgrm", "html", "json"} - {name}:
                self.assertTrue(run.text(other), other)
        self.assertEqual(runs["hlog"].report()["outcome"], "output_failed")

    def test_files_are_written_if_standard_output_fails(self):
        run = self.start(*BRIEF, stdout="/dev/full")
        self.assertEqual((run.wait(), run.report()["phases"][0]["acked"]), (1, 60))


class EarlyEnds(WithNode):
    def assert_interrupted(self, run, part):
        self.assertEqual(run.interrupt(), 130, run.text("stdout"))
        self.assertIn(f"{part}: interrupted", run.text("stdout"))
        self.assertIn("Ended early", run.text("html"))
        report = run.report()
        self.assertEqual(independent(run.paths["hlog"]), without_means(report["latency"]))
        return report

    def test_the_wrong_port_of_a_node_is_named(self):
        as_target = self.start(*ENDLESS, "--quiet", target=self.server.ready["ops"])
        as_ops = self.start(*ENDLESS, "--quiet", "--ops", self.server.ready["websocket"])
        for run, words in ((as_target, "is not the client port"), (as_ops, "cannot read the operations port")):
            self.assertEqual((run.wait(), len(run.text("stderr").splitlines())), (2, 1), run.text("stderr"))
            self.assertIn(words, run.text("stderr"))

    def test_ctrl_c_while_connecting(self):
        run = self.start("messenger", "--pairs", "500", "--ramp", "2", *self.ops)
        run.wait_for("stderr", "connecting")
        self.assertEqual(self.assert_interrupted(run, "connecting")["phases"], [])

    def test_ctrl_c_while_sending_with_the_live_view(self):
        screen, terminal = pty.openpty()
        run = self.start(*ENDLESS, "--slo", "lost = 0", *self.ops, stderr=terminal)
        os.close(terminal)
        threading.Thread(target=copy, args=(screen, run.paths["stderr"]), daemon=True).start()
        run.wait_for("stderr", "p99 over time")
        run.wait_for("hlog", "Tag=deliver")
        report = self.assert_interrupted(run, "sending")
        self.assertEqual(report["latency"]["ack"], report["phases"][0]["ack"]["corrected"])
        self.assertEqual(report["objectives"][0]["seen"], "not measured")
        run.wait_until(lambda: run.text("stderr").endswith("A\x1b[J"))
        self.assertRegex(run.text("stderr"), r"(?s)measuring.*generator lag.*ack .* ms .*█")

    def test_ctrl_c_while_waiting_for_acks(self):
        run = self.start(*ENDLESS)
        run.wait_for("hlog", "Tag=ack")
        with Stopped(self.server):
            earlier = len(run.text("stderr"))
            run.wait_until(lambda: "(0/s)" in run.text("stderr")[earlier:])
            run.process.send_signal(signal.SIGUSR1)  # ends the sending
            run.wait_for_next_line()
            report = self.assert_interrupted(run, "waiting for acks and deliveries")
        self.assertGreater(report["phases"][0]["sent"], report["phases"][0]["acked"])

    def test_ctrl_c_while_reading_the_histories_is_not_a_violation(self):
        # The generator prints its tables before it reads the histories. A full pipe holds it there.
        reader, writer = os.pipe()
        os.set_blocking(writer, False)
        os.write(writer, bytes(1 << 20))
        run = self.start(*BRIEF, stdout=f"/dev/fd/{writer}")
        os.close(writer)
        run.wait_until(run.is_blocked_on_stdout)
        run.process.send_signal(signal.SIGINT)
        with Stopped(self.server), open(reader, "rb") as pipe:
            self.assertIn(b"reading the histories: interrupted", pipe.read())
        self.assertEqual((run.wait(), run.report()["checks"]["history_errors"]), (130, 0))

    def test_a_failure_in_the_middle_keeps_the_measurements(self):
        with subprocess.Popen(["cat"], stdin=subprocess.PIPE) as watched:
            pid = str(watched.pid)
            run = self.start("fanout", "--subscribers", "3", "--warmup", "0s", "--duration", "1h", "--server-pid", pid)
            run.wait_for("hlog", "Tag=deliver")
        self.assertEqual(run.wait(), 2, run.text("stdout"))
        self.assertRegex(run.text("stdout"), f"(?s)deliver latency so far: .*--server-pid {pid}")
        self.assertEqual(independent(run.paths["hlog"]), without_means(run.report()["latency"]))


class Stopped:
    """Stops the process of a node for the time of a `with` statement."""

    def __init__(self, server):
        self.process = server.process

    def __enter__(self):
        self.process.send_signal(signal.SIGSTOP)

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGCONT)


def copy(screen, path):
    """Copies what a terminal shows into a file, until its last user closes it."""
    with open(screen, "rb", buffering=0) as source, open(path, "wb", buffering=0) as file:
        try:
            while data := source.read(65536):
                file.write(data)
        except OSError:
            pass


if __name__ == "__main__":
    runner.main()
