"""Stands in for the hosts that a node calls: an OpenID provider, and the receiver of webhooks and notifications."""

import base64
import hmac
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

CLIENT = "chat"
SECRET = "the secret of the client at its provider"


def encode(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def start():
    """Serves until the program ends, and returns its URL."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.url = f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.url


def log_in(url, name, groups):
    """Returns the query with which the provider sends a person back from `url`. Its code holds the claims."""
    asked = dict(parse_qsl(urlsplit(url).query))
    claims = {"sub": name, "preferred_username": name, "groups": groups, "nonce": asked["nonce"]}
    return urlencode({"state": asked["state"], "code": json.dumps(claims)})


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = self.server.url
        endpoints = {"authorization_endpoint": f"{url}/login", "token_endpoint": f"{url}/token", "jwks_uri": f"{url}/keys"}
        self.answer({"issuer": url, "id_token_signing_alg_values_supported": ["HS256"], **endpoints})

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path != "/token":
            return self.answer({})
        claims = json.loads(dict(parse_qsl(body.decode()))["code"])
        claims.update(iss=self.server.url, aud=CLIENT, auth_time=time.time(), exp=time.time() + 600)
        signed = ".".join(encode(json.dumps(part).encode()) for part in [{"alg": "HS256"}, claims])
        return self.answer({"id_token": f"{signed}.{encode(hmac.digest(SECRET.encode(), signed.encode(), 'sha256'))}"})

    def answer(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass
