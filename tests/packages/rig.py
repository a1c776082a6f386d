"""What the checks of the packages share. `./x package-check` starts each in its own namespaces."""

import atexit
import json
import os
import shutil
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

if os.getpid() != 1:
    sys.exit("this check changes the network and mounts; run it with ./x package-check")

os.umask(0o022)
os.environ["PATH"] = os.environ.get("TOOLS", "/usr/bin") + ":" + os.environ["PATH"]
PACKAGES = Path(os.environ["PACKAGES"])
PASSWORD = "correct horse battery staple"
SCRATCH = Path(tempfile.mkdtemp(prefix="throng-packages-"))
SCRATCH.chmod(0o755)
atexit.register(shutil.rmtree, SCRATCH, ignore_errors=True)


def run(*words, **options):
    """Returns the output of a command, which must succeed."""
    done = subprocess.run([str(word) for word in words], capture_output=True, text=True, timeout=300, **options)
    assert done.returncode == 0, f"{done.args} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def start(name, *words, **options):
    """Starts a process. The end of its output is shown if a wait fails."""
    with open(SCRATCH / f"{name}.log", "a") as log:
        return subprocess.Popen([str(word) for word in words], stdin=subprocess.DEVNULL, stdout=log, stderr=log, **options)


def wait(what, ask, seconds=120):
    """Repeats `ask` until it returns a true value."""
    deadline, last = time.monotonic() + seconds, None
    while time.monotonic() < deadline:
        try:
            if last := ask():
                return last
        except (AssertionError, OSError) as error:
            last = error
        time.sleep(0.2)
    logs = "".join(f"\n--- {log.name}\n{log.read_text(errors='replace')[-2000:]}" for log in sorted(SCRATCH.glob("*.log")))
    raise AssertionError(f"not within {seconds} s: {what}: {last}{logs}")


def package(pattern):
    (path,) = PACKAGES.glob(pattern)
    return path


def process_status(pid):
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return {name: value.split() for name, value in (line.split(":", 1) for line in lines)}


def fetch(url, body=None, headers=None):
    """Sends a request. Development certificates do not name the addresses of the checks, so they are not verified."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    with opener.open(urllib.request.Request(url, body, headers or {}), timeout=30) as answer:
        return answer.read()


class Person:
    """Logs in or signs up, and uses the HTTP interface."""

    def __init__(self, server, name, path="/v1/login"):
        self.server, self.headers = server, {}
        login = self.ask(path, {"name": name, "password": PASSWORD})
        self.id, self.headers = login["profile"]["id"], {"Authorization": f"Bearer {login['access_token']}"}

    def ask(self, path, body=None):
        headers = {**self.headers, "Content-Type": "application/json"}
        return json.loads(fetch(self.server + path, body and json.dumps(body).encode(), headers))

    def chat_with(self, other):
        return "/v1/channels/" + self.ask("/v1/channels", {"class": "direct", "peer": other.id})["id"]

    def send(self, chat, text):
        return self.ask(f"{chat}/messages", {"text": text})

    def read(self, chat):
        return [event["text"] for event in self.ask(f"{chat}/events?after=0")["events"] if "text" in event]

    def upload_photo(self, chat):
        """The node converts photos in a child process, which a sandbox could prevent."""
        photo = Path("clients/chat/dist/icon.png").read_bytes()
        answer = json.loads(fetch(f"{self.server}{chat}/files?name=icon.png", photo, self.headers))
        assert "placeholder" in answer, answer


run("ip", "link", "set", "lo", "up")
