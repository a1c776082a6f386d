"""The chart in a real API server, and nodes from the image with the arguments of its Pod objects."""

import json
import os
import shutil
import signal
import time
import unittest

import runner
from container import Image
from kubernetes import Dns, Pod, get, kubectl, start_control_plane
from rig import PASSWORD, SCRATCH, Person, fetch, package, run, wait

DATABASE = os.environ["DATABASE"]
SOCKETS = DATABASE.split("host=")[1]
VALUES = {
    "image": {"repository": "registry.example/throng"},
    "zones": True,
    "gateways": {"count": 1},
    "backup": {"to": "s3://backups"},
    "ingress": {"host": "chat.example", "proxies": ["10.79.0.0/16"]},
    "filesSecret": "throng-files",
    "settings": f'[accounts]\ndatabase = "{DATABASE.replace(SOCKETS, "/database")}"\npassword_file = "/etc/throng/secrets/database"',
}


def helm(*words):
    return run("helm", *words, "throng", package("throng-chart-*.tgz"), "--values=-", input=json.dumps(VALUES))


class TheChart(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        for server in start_control_plane():
            cls.addClassCleanup(server.wait)
            cls.addClassCleanup(server.kill)
        cls.image, cls.dns = Image(), Dns()
        kubectl("create", "namespace", "chat")
        kubectl("label", "namespace", "chat", *(f"pod-security.kubernetes.io/{mode}=restricted" for mode in ("enforce", "warn")))
        wait("the namespace has its account", lambda: get("serviceaccount", "default"))

    def test_the_api_server_accepts_all_options_and_enforces_the_restricted_level(self):
        options = "nodes=5,tlsSecret=tls,service.type=LoadBalancer,storage.className=fast,env[0].name=A,env[0].value=b"
        objects = helm("template", "--set", options, "--set-json", 'networkPolicy.operationsFrom=[{"podSelector": {}}]')
        create = ("create", "--dry-run=server", "--validate=strict", "--filename=-")
        kubectl(*create, input=objects)
        with self.assertRaisesRegex(AssertionError, "PodSecurity"):
            kubectl(*create, input=objects.replace("runAsNonRoot: true", "runAsNonRoot: false"))
        self.assertRaisesRegex(AssertionError, "forbidden: violates PodSecurity", kubectl, "run", "plain", "--image=plain")
        monitor = helm("template", "--set=serviceMonitor.enabled=true,networkPolicy.enabled=false")
        self.assertIn("kind: ServiceMonitor", monitor)
        for wrong in ("nodes=2", "replicas=3", "image.repository=", "founders=4", "serviceMonitor.enabled=true"):
            self.assertRaisesRegex(AssertionError, wrong.split("=")[0], helm, "template", "--set", wrong)

    def test_an_upgrade_never_confuses_the_ports_for_tcp_and_udp(self):
        for name, is_applied in (("applied", True), ("patched", False)):
            kubectl("create", "namespace", name)
            upgrade = ("upgrade", "--install", f"--namespace={name}", f"--server-side={str(is_applied).lower()}")
            helm(*upgrade)
            helm(*upgrade, "--set=nodes=4")
            for quic, expected in (("false", ["TCP"]), ("true", ["TCP", "UDP"])):
                if not is_applied:
                    self.assertRaisesRegex(AssertionError, "Delete that Service", helm, *upgrade, f"--set=service.quic={quic}")
                    kubectl("delete", "service", "throng", f"--namespace={name}")
                helm(*upgrade, f"--set=service.quic={quic}")
                ports = get("service", "throng", f"--namespace={name}")["spec"]["ports"]
                self.assertEqual([it["protocol"] for it in ports if it["port"] == 443], expected)

    def test_the_nodes_form_a_cluster_and_find_each_other_at_new_addresses(self):
        self.issue("--nodes=3", "--days=20")
        kubectl("create", "secret", "generic", "throng-files", "--from-literal=database=unused")
        kubectl("create", "secret", "generic", "throng-backup", f"--from-literal=secret={PASSWORD}")
        authority = [f"--from-file=throng-cluster/keys/{name}" for name in ("peer-ca.pem", "peer-ca-key.pem", "ops-read.token")]
        kubectl("create", "secret", "generic", "throng-authority", *authority, cwd=SCRATCH)
        helm("install")
        self.pods = {}
        self.start("three new nodes", {1: 11, 2: 12, 3: 13})
        for name in ("ada", "ben"):
            self.pods[1].container.run("throng", "user", "add", name, "--password-stdin", input=PASSWORD)
        self.ada, self.ben = Person(self.url(1), "ada"), Person(self.url(3), "ben")
        self.chat, self.sent = self.ada.chat_with(self.ben), set()
        self.talk(1, 3)
        self.check_gateway()

        self.kill(1, 2, 3)
        self.start("all at new addresses", {1: 21, 2: 22, 3: 23})
        self.talk(2, 1)
        self.kill(1, 2, 3)
        self.start("each at the address of another", {1: 22, 2: 23, 3: 21})
        self.talk(3, 2)
        self.check_silent_dns()
        self.check_renewal()
        self.check_growth()
        self.check_restore()
        self.assertEqual([pod.container.stop() for pod in self.pods.values()], [0] * 4)

    def check_silent_dns(self):
        """Two nodes look for the third one, and each lookup takes 20 s."""
        self.dns.is_silent = True
        self.kill(3)
        wait("both nodes ask", lambda: self.dns.ignored >= {pod.address for pod in self.pods.values()})
        begin = time.monotonic()
        self.talk(1, 2)
        print(f"a message while DNS is silent and a node is down: {time.monotonic() - begin:.1f} s")
        self.assertLess(time.monotonic() - begin, 15)
        self.dns.is_silent = False
        self.start("one at a new address", {3: 33})

    def pod_with(self, label, host, **options):
        (pod,) = wait(f"a pod has {label}", lambda: get("pods", "-l", label)["items"])
        return Pod(self.image, pod["metadata"]["name"], host, [(SOCKETS, "/database", False)], **options)

    def job(self, name, **options):
        self.dns.names["throng-ready.chat.svc.cluster.local"] = self.pods[2].address
        kubectl("create", "job", name, f"--from=cronjob/throng-{name}")
        pod = self.pod_with(f"job-name={name}", 60, **options)
        self.assertEqual(pod.container.process.wait(300), 0, pod.container.log())
        return pod

    def check_gateway(self):
        gateway = self.pods["gateway"] = self.pod_with("throng/role=gateway", 50)
        self.assertLessEqual(get("service", "throng")["spec"]["selector"].items(), gateway.labels.items())
        gateway.wait_ready()
        self.talk("gateway", 2)
        self.assertEqual(self.pods.pop("gateway").container.stop(), 0)
        self.assertIn("zone-3", self.pods[1].container.run("throng", "cluster", "nodes"))

    def check_restore(self):
        backup = self.job("backup", adapt=lambda args: [arg.replace("s3://backups", "/tmp/series") for arg in args])
        for pod in self.pods.values():
            pod.container.stop(signal.SIGKILL)
            shutil.rmtree(SCRATCH / pod.name)
        kubectl("delete", "statefulsets,pods", "--all")
        helm("upgrade", "--set=nodes=4,founders=4,awaitRestore=true")
        mounts = [(SOCKETS, "/database", False), (SCRATCH / backup.name / "tmp/series", "/series", False)]
        self.pods = {node: Pod(self.image, f"throng-{node}", 40 + node, mounts) for node in self.pods}
        for pod in self.pods.values():
            pod.publish(self.dns)
            wait("it waits", lambda: fetch(f"http://{pod.address}:4402/livez"))
        ops = ",".join(pod.address for pod in self.pods.values())
        (SCRATCH / backup.name / "tmp/series/secret").write_text(PASSWORD)
        flags = "--secret=/series/secret --without-token-key --adopt-database --without-ledger --data-dir=/etc/throng"
        restore = f"throng restore /series {flags} --ops={ops}".split()
        self.assertRaisesRegex(AssertionError, "token.not-before", self.pods[1].container.run, *restore)
        (SCRATCH / "throng-cluster/keys/token.not-before").write_text(str(int(time.time())))
        self.issue("--nodes=4")
        for pod in self.pods.values():
            pod.update_volumes()
        self.pods[1].container.run(*restore)
        self.ada, self.ben = (wait(f"{name} logs in", lambda: Person(self.url(1), name)) for name in ("ada", "ben"))
        self.talk(4, 1)

    def check_renewal(self):
        job = self.job("renew")
        kubectl(*(arg.replace("/tmp", str(SCRATCH / job.name / "tmp")) for arg in job.spec["containers"][0]["args"]))
        for pod in self.pods.values():
            pod.update_volumes()
        for pod in self.pods.values():
            wait("the node has the new certificate", lambda: "30.0 days left" in pod.container.run("throng", "status"))

    def check_growth(self):
        self.issue("--nodes=4")
        kubectl("create", "secret", "tls", "public", "--cert=keys/dev-cert.pem", "--key=keys/dev-key.pem", cwd=SCRATCH)
        helm("upgrade", "--set=nodes=4,tlsSecret=public")
        self.start("a fourth node", {4: 34})
        self.pods[1].container.run("throng", "cluster", "balance")
        self.talk(4, 1)
        self.kill(1, 2, 3, 4)
        self.start("all four at new addresses", {4: 44, 1: 41, 2: 42, 3: 43})
        self.talk(1, 4)

    def issue(self, *flags):
        run(self.image.root / "usr/bin/throng", "cluster", "certs", "--cluster-id", "ab" * 16, "--export=keys", *flags, cwd=SCRATCH)
        secret = kubectl("create", "secret", "generic", "throng-keys", "--from-file=keys", "--dry-run=client", "-o=yaml", cwd=SCRATCH)
        kubectl("apply", "--server-side", "--force-conflicts", "--filename=-", input=secret)

    def start(self, what, hosts):
        """Starts nodes. DNS has their addresses only afterwards, as in a real cluster."""
        for node, host in hosts.items():
            name = f"throng-{node}" if node <= 3 else f"throng-added-{node}"
            self.pods[node] = Pod(self.image, name, host, [(SOCKETS, "/database", False)])
        for node in hosts:
            self.pods[node].publish(self.dns)
        begin = time.monotonic()
        expected = {(node, "active", f"{pod.address}:4401") for node, pod in self.pods.items()}
        for pod in self.pods.values():
            wait(f"{what}: {pod.name} knows all addresses", lambda: self.members(pod) == expected)
            pod.wait_ready()
        print(f"{what}: ready after {time.monotonic() - begin:.1f} s")

    def members(self, pod):
        headers = {"Authorization": "Bearer " + (SCRATCH / "keys/ops-read.token").read_text().strip()}
        nodes = json.loads(fetch(f"https://{pod.address}:4402/cluster", None, headers))["nodes"]
        return {(it["node"], it["state"], it["peer"]) for it in nodes}

    def kill(self, *nodes):
        for node in nodes:
            self.pods.pop(node).container.stop(signal.SIGKILL)

    def url(self, node):
        return f"https://{self.pods[node].address}:4400"

    def talk(self, sender, reader):
        """Sends through one node, and reads all messages so far through another."""
        self.ada.server, self.ben.server, text = self.url(sender), self.url(reader), f"message {len(self.sent)}"
        wait("the message is stored", lambda: self.ada.send(self.chat, text))
        self.sent.add(text)
        wait("all messages are there", lambda: set(self.ben.read(self.chat)) == self.sent)


runner.main()
