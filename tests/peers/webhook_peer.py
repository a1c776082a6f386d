"""The receiver of docs/use/push.md between a real node and servers that answer like those of Apple and Google."""

import json
import os
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import jwt
import runner
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from server import Server

RECEIVER = os.path.join(os.path.dirname(__file__), "../../services/push/receiver.py")
SECRET = "a secret of enough bytes"
SECONDS_MAX = 60


class Providers(BaseHTTPRequestHandler):
    """APNs, FCM and Google's token server in one."""

    requests = []

    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"]))
        self.requests.append((self.path, dict(self.headers), body))
        answer = json.dumps({"access_token": "of google"} if self.path == "/token" else {}).encode()
        self.send_response(410 if self.path.endswith("/gone") else 200)
        self.send_header("content-length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)

    def log_message(self, *_):
        pass


def until(condition):
    deadline = time.monotonic() + SECONDS_MAX
    while not (found := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"not in time; the providers got {Providers.requests}")
        time.sleep(0.02)
    return found


def pem(key):
    form = serialization.PrivateFormat.PKCS8
    return key.private_bytes(serialization.Encoding.PEM, form, serialization.NoEncryption()).decode()


class Webhook(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        providers = ThreadingHTTPServer(("127.0.0.1", 0), Providers)
        self.addCleanup(providers.server_close)
        self.addCleanup(providers.shutdown)
        threading.Thread(target=providers.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{providers.server_port}"
        self.apple, google = ec.generate_private_key(ec.SECP256R1()), rsa.generate_private_key(65537, 2048)
        account = {"project_id": "chat", "client_email": "a@b", "token_uri": f"{url}/token", "private_key": pem(google)}
        files = {"apns.p8": pem(self.apple), "fcm.json": json.dumps(account)}
        for name, text in files.items():
            with open(os.path.join(folder, name), "w", encoding="utf-8") as file:
                file.write(text)
        environment = {
            **os.environ,
            "WEBHOOK_SECRET": SECRET,
            "APNS_URL": url,
            "APNS_KEY_FILE": os.path.join(folder, "apns.p8"),
            "APNS_KEY_ID": "key",
            "APNS_TEAM_ID": "team",
            "APNS_BUNDLE_ID": "example.chat",
            "FCM_URL": url,
            "FCM_ACCOUNT_FILE": os.path.join(folder, "fcm.json"),
            "PORT": "0",
        }
        receiver = subprocess.Popen([sys.executable, "-u", RECEIVER], env=environment, stdout=subprocess.PIPE, text=True)
        self.addCleanup(receiver.wait)
        self.addCleanup(receiver.kill)
        address = receiver.stdout.readline().split()[-1]  # it prints its URL
        receiver.stdout.close()
        settings = os.path.join(folder, "throng.toml")
        with open(settings, "w", encoding="utf-8") as file:
            file.write(f'[push]\nwebhook = "{address}"\nwebhook_secret = "{SECRET}"\n[limits]\npresence_grace_ms = 200\n')
        self.server = self.enterContext(Server("--config", settings))

    def ask(self, method, path, token="", body=None):
        host, port = self.server.websocket_address
        headers = {"content-type": "application/json", "authorization": f"Bearer {token}"}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{host}:{port}{path}", data, headers, method=method)
        with urllib.request.urlopen(request, timeout=SECONDS_MAX) as answer:
            return json.loads(answer.read() or "null")

    def test_phones_get_notifications_through_apns_and_fcm(self):
        account = lambda name: {"name": name, "password": "correct horse battery staple"}
        alice, *people = [self.ask("POST", "/v1/accounts", body=account(name)) for name in ("alice", "bob", "carol")]
        channels = []
        for person, token in zip(people, ("apns:iphone", "fcm:pixel")):
            self.ask("PUT", "/v1/devices/self/push", person["access_token"], {"token": token})
            chat = {"class": "direct", "peer": person["profile"]["id"]}
            channels.append(self.ask("POST", "/v1/channels", alice["access_token"], chat)["id"])
            self.ask("POST", f"/v1/channels/{channels[-1]}/messages", alice["access_token"], {"text": "hello"})
        find = lambda path: next((found for found in Providers.requests if found[0] == path), None)
        _, headers, body = until(lambda: find("/3/device/iphone"))
        claims = jwt.decode(headers["authorization"].split()[1], self.apple.public_key(), ["ES256"])
        self.assertEqual((claims["iss"], headers["apns-topic"]), ("team", "example.chat"))
        self.assertEqual((headers["apns-collapse-id"], json.loads(body)["channel"]), (channels[0], channels[0]))
        _, headers, body = until(lambda: find("/v1/projects/chat/messages:send"))
        message = json.loads(body)["message"]
        self.assertEqual((headers["authorization"], message["token"]), ("Bearer of google", "pixel"))
        self.assertEqual(message["android"]["notification"]["tag"], channels[1])


if __name__ == "__main__":
    runner.main()
