"""A real control plane, and stand-ins for the kubelet and the cluster's DNS, which follow the objects in it."""

import base64
import json
import os
import re
import secrets
import socket
import struct
import threading
import time

from container import Container
from rig import SCRATCH, fetch, run, start, wait

NETWORK = "10.77.0"


def kubectl(*words, **options):
    return run("kubectl", "--warnings-as-errors", *words, **options)


def get(*words):
    return json.loads(kubectl("get", "--output=json", *words))


def start_control_plane():
    run("mount", "-t", "tmpfs", "none", "/run")
    run("ip", "-batch", "-", input=f"link add pods type bridge\naddr add {NETWORK}.1/24 dev pods\nlink set pods address 02:00:00:00:00:01 up")
    token, key, config = secrets.token_hex(), SCRATCH / "accounts.pem", SCRATCH / "kubeconfig"
    os.environ.update(KUBECONFIG=str(config), HOME=str(SCRATCH))
    (SCRATCH / "tokens").write_text(f"{token},admin,1,system:masters\n")
    run("openssl", "genrsa", "-out", key, 2048)
    servers = [start("etcd", "etcd", f"--data-dir={SCRATCH}/etcd", "--unsafe-no-fsync", "--log-level=error")]
    flags = f"""--etcd-servers=http://127.0.0.1:2379 --cert-dir={SCRATCH} --token-auth-file={SCRATCH}/tokens
        --advertise-address={NETWORK}.1 --service-cluster-ip-range=10.78.0.0/24 --service-account-issuer=test --watch-cache=false
        --service-account-key-file={key} --service-account-signing-key-file={key}"""
    servers.append(start("api", "kube-apiserver", *flags.split()))
    kubectl("config", "set-cluster", "test", "--server=https://127.0.0.1:6443", "--insecure-skip-tls-verify")
    kubectl("config", "set-credentials", "test", f"--token={token}")
    kubectl("config", "set-context", "test", "--cluster=test", "--user=test", "--namespace=chat")
    kubectl("config", "use-context", "test")
    wait("the API server is ready", lambda: fetch("https://127.0.0.1:6443/readyz", None, {"Authorization": f"Bearer {token}"}))
    flags = f"--kubeconfig={config} --controllers=statefulset,deployment,replicaset,job,serviceaccount --leader-elect=false --secure-port=0"
    return [*servers, start("controllers", "kube-controller-manager", *flags.split())]


class Dns:
    """Answers with the IPv4 addresses in `names` (RFC 1035 §4.1)."""

    def __init__(self):
        self.names, self.is_silent, self.ignored = {}, False, set()
        self.socket = socket.socket(type=socket.SOCK_DGRAM)
        self.socket.bind((f"{NETWORK}.1", 53))
        (SCRATCH / "resolv.conf").write_text(f"nameserver {NETWORK}.1\noptions ndots:5 timeout:20 attempts:1\n")
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            query, sender = self.socket.recvfrom(512)
            if self.is_silent:
                self.ignored.add(sender[0])
                continue
            labels, at = [], 12
            while length := query[at]:
                labels.append(query[at + 1 : at + 1 + length].decode())
                at += 1 + length
            address, record = self.names.get(".".join(labels)), b""
            if address and query[at + 1 : at + 3] == b"\0\1":
                record = struct.pack("!HHHIH", 0xC00C, 1, 1, 5, 4) + socket.inet_aton(address)
            head = struct.pack("!5H", 0x8180 if address else 0x8183, 1, bool(record), 0, 0)
            self.socket.sendto(query[:2] + head + query[12 : at + 5] + record, sender)


class Pod:
    """The container of a Pod object, with its arguments, variables and volumes, at the address that ends in `host`."""

    def __init__(self, image, name, host, more_mounts, adapt=lambda args: args):
        pod = wait(f"the controller creates {name}", lambda: get("pod", name))
        self.name, self.spec, self.labels, self.address = name, pod["spec"], pod["metadata"]["labels"], f"{NETWORK}.{host}"
        (self.declared,) = self.spec.get("initContainers", self.spec["containers"])
        self.labels["topology.kubernetes.io/zone"] = f"zone-{host % 10}"
        assert self.spec["securityContext"]["runAsUser"] == image.user
        network = f"pod{host}"
        if not os.path.exists(f"/run/netns/{network}"):
            outside = f"netns add {network}\nlink add {network} type veth peer eth0 netns {network}\nlink set {network} master pods up"
            run("ip", "-batch", "-", input=outside)
            run("ip", "-n", network, "-batch", "-", input=f"addr add {self.address}/24 dev eth0\nlink set eth0 up\nlink set lo up")
        self.update_volumes()
        mounts = [(SCRATCH / name / it["name"], it["mountPath"], not it.get("readOnly")) for it in self.declared["volumeMounts"]]
        mounts += [(SCRATCH / "resolv.conf", "/etc/resolv.conf", False), *more_mounts]
        env = {it["name"]: it.get("value") or self.label(it["valueFrom"]["fieldRef"]) for it in self.declared.get("env", [])}
        args = [re.sub(r"\$\((\w+)\)", lambda found: env[found[1]], arg) for arg in self.declared["args"]]
        self.container = Container(image, name, mounts, adapt(args), env, network)

    def label(self, reference):
        return self.labels.get(reference["fieldPath"].split("'")[1], "")

    def update_volumes(self):
        """Like the kubelet, replaces all files of a Secret at once, through the link `..data`."""
        for volume in self.spec["volumes"]:
            folder = SCRATCH / self.name / volume["name"]
            run("install", "-d", "-m", "2770", "-g", self.spec["securityContext"]["fsGroup"], folder)
            if secret := volume.get("secret"):
                version = folder / f"..{time.time_ns()}"
                version.mkdir()
                for name, data in get("secret", secret["secretName"])["data"].items():
                    (version / name).write_bytes(base64.b64decode(data))
                    (version / name).chmod(secret["defaultMode"])
                    if not (folder / name).is_symlink():
                        (folder / name).symlink_to(f"..data/{name}")
                (folder / "..new").symlink_to(version.name)
                (folder / "..new").replace(folder / "..data")

    def publish(self, dns):
        """A pod that is not ready has a name only if a headless Service publishes it."""
        service = get("service", self.spec["subdomain"])["spec"]
        assert service["clusterIP"] == "None" and service["publishNotReadyAddresses"]
        assert service["selector"].items() <= self.labels.items()
        dns.names[f"{self.spec['hostname']}.{self.spec['subdomain']}.chat.svc.cluster.local"] = self.address

    def wait_ready(self):
        ports = {port["name"]: port["containerPort"] for port in self.declared["ports"]}
        for kind in ("startupProbe", "livenessProbe", "readinessProbe"):
            probe = self.declared[kind]["httpGet"]
            wait(f"{kind} of {self.name}", lambda: fetch(f"http://{self.address}:{ports[probe['port']]}{probe['path']}"))
