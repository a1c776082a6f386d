"""Two nodes from the archive at addresses other than loopback, with commands and a real Prometheus."""

import json
import shutil
import unittest
from urllib.error import HTTPError

import runner
from rig import SCRATCH, fetch, package, run, start, wait

THRONG = SCRATCH / "bin/throng"
# These addresses are in deploy/prometheus.yml.
HOSTS = {1: "10.0.0.11", 2: "10.0.0.12"}


def throng(words):
    return run(THRONG, *words.split(), cwd=SCRATCH)


class TheOperationsPort(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        run("tar", "-xf", package("*.tar.gz"), "--strip-components=1", "-C", SCRATCH)
        throng(f"cluster certs --data-dir=authority --cluster-id={'ab' * 16} --nodes=2 --export=keys")
        # All addresses of this network are local, but connections to them come from the first, as if from another machine.
        run("ip", "addr", "add", "10.0.0.1/24", "dev", "lo")
        peers = ",".join(f"{node}={host}:4401" for node, host in HOSTS.items())
        for node, host in HOSTS.items():
            flags = f"""--data-dir={node} --keys=keys --node-id={node} --shards=2 --peers={peers} --listen={host}:4400
                --peer-listen={host}:4401 --ops-listen={host}:4402
                --peer-cert=keys/node-{node}.pem --peer-key=keys/node-{node}-key.pem --peer-ca=keys/peer-ca.pem"""
            cls.addClassCleanup(start(f"node-{node}", THRONG, "serve", *flags.split(), cwd=SCRATCH).kill)
        cls.reader = SCRATCH / "reader/keys"
        cls.reader.mkdir(parents=True)
        for name in ("peer-ca.pem", "ops-read.token"):
            shutil.copy(SCRATCH / "keys" / name, cls.reader)
        # The node asks the other one for this answer.
        throng(f"cluster wait --ops={HOSTS[1]} --data-dir=reader --timeout=120")

    def test_only_health_checks_work_without_tls(self):
        fetch(f"http://{HOSTS[1]}:4402/livez")
        self.assertRaisesRegex(HTTPError, "403", fetch, f"http://{HOSTS[1]}:4402/metrics")
        self.assertRaisesRegex(HTTPError, "401", fetch, f"https://{HOSTS[1]}:4402/metrics")

    def test_commands_use_tls_or_say_what_they_lack(self):
        self.assertRaisesRegex(AssertionError, "--data-dir.*peer-ca.pem", throng, f"status --ops={HOSTS[1]}")
        self.assertNotIn("?", throng(f"cluster nodes --ops={HOSTS[2]} --data-dir=reader"))
        self.assertIn("2 shards", throng(f"backup backup --without-token-key --ops={HOSTS[1]} --data-dir=."))

    def test_a_node_without_a_certificate_can_be_operated_on_its_own_machine(self):
        node = start("single", THRONG, "serve", "--shards=1", "--ops-listen=10.0.0.1:4402", cwd=SCRATCH)
        self.addCleanup(node.kill)
        throng("cluster wait --ops=10.0.0.1 --timeout=120")
        throng("drain --ops=10.0.0.1")

    def test_a_backup_does_not_take_a_gateway_for_a_node(self):
        flags = f"""--role=gateway --data-dir=gateway --keys=keys --join={HOSTS[1]}:4401 --listen=10.0.0.31:4400
            --ops-listen=10.0.0.31:4402 --peer-cert=keys/gateway.pem --peer-key=keys/gateway-key.pem --peer-ca=keys/peer-ca.pem"""
        self.addCleanup(start("gateway", THRONG, "serve", *flags.split(), cwd=SCRATCH).kill)
        wait("it answers", lambda: throng("status --ops=10.0.0.31 --data-dir=reader"))
        self.assertRaisesRegex(AssertionError, "TLS with", throng, "backup other --without-token-key --ops=10.0.0.31 --data-dir=.")

    def test_prometheus_scrapes_with_the_example_configuration(self):
        for name in ("prometheus.yml", "alerts.yml"):
            shutil.copy(SCRATCH / "share/doc/throng/examples" / name, self.reader)
        flags = ("--config.file=prometheus.yml", "--storage.tsdb.path=data")
        self.addCleanup(start("prometheus", "prometheus", *flags, cwd=self.reader).kill)
        query = "http://127.0.0.1:9090/api/v1/query?query=up==1"
        wait("both nodes are scraped", lambda: len(json.loads(fetch(query))["data"]["result"]) == 2)


runner.main()
