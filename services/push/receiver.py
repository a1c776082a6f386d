"""Passes on the notifications of Throng's webhook to Apple (APNs) and Google (FCM).

A device registers the token `apns:TOKEN` or `fcm:TOKEN`. See docs/use/push.md for the setup, and change the texts below.
"""

import base64
import hashlib
import hmac
import json
import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import quote

import httpx
import jwt

SECRET = os.environ["WEBHOOK_SECRET"].encode()
APNS = os.environ.get("APNS_URL", "https://api.push.apple.com")
FCM = os.environ.get("FCM_URL", "https://fcm.googleapis.com")
TITLE = "New message"
HTTP = httpx.Client(http2=True, timeout=20)


def is_genuine(headers, body):
    """Checks the signature, and that the request is not an old one that someone repeats."""
    sent = headers["webhook-timestamp"] or "0"
    signed = f"{headers['webhook-id']}.{sent}.".encode() + body
    expected = b"v1," + base64.b64encode(hmac.digest(SECRET, signed, hashlib.sha256))
    is_recent = sent.isdigit() and abs(time.time() - int(sent)) < 300
    return is_recent and hmac.compare_digest(expected, (headers["webhook-signature"] or "").encode())


def kept(seconds):
    """Keeps the result of a function for this time. Both providers want their tokens to be used again."""

    def keep(make):
        known = [0, None]

        def get():
            if known[0] < time.time():
                known[:] = [time.time() + seconds, make()]
            return known[1]

        return get

    return keep


@kept(40 * 60)
def apns_token():
    with open(os.environ["APNS_KEY_FILE"], encoding="ascii") as key:
        claims = {"iss": os.environ["APNS_TEAM_ID"], "iat": int(time.time())}
        return jwt.encode(claims, key.read(), "ES256", headers={"kid": os.environ["APNS_KEY_ID"]})


def to_apns(token, channel, seq):
    segment = quote(token, safe="").replace(".", "%2E")  # users choose their tokens, and `../` would change the path
    headers = {
        "authorization": f"bearer {apns_token()}",
        "apns-topic": os.environ["APNS_BUNDLE_ID"],
        "apns-push-type": "alert",
        "apns-collapse-id": channel,  # a newer notification of the channel replaces this one
    }
    alert = {"alert": {"title": TITLE}, "sound": "default", "thread-id": channel, "mutable-content": 1}
    answer = HTTP.post(f"{APNS}/3/device/{segment}", headers=headers, json={"aps": alert, "channel": channel, "seq": seq})
    is_unknown = answer.status_code == 400 and answer.json()["reason"] in ("BadDeviceToken", "DeviceTokenNotForTopic")
    return 410 if is_unknown else answer.status_code


def fcm_account():
    with open(os.environ["FCM_ACCOUNT_FILE"], encoding="utf-8") as account:
        return json.load(account)


@kept(50 * 60)
def fcm_token():
    account, now = fcm_account(), int(time.time())
    claims = {"iss": account["client_email"], "aud": account["token_uri"], "iat": now, "exp": now + 3600}
    claims["scope"] = "https://www.googleapis.com/auth/firebase.messaging"
    assertion = jwt.encode(claims, account["private_key"], "RS256")
    form = {"grant_type": "urn:ietf:params:oauth:grant-type:jwt-bearer", "assertion": assertion}
    return HTTP.post(account["token_uri"], data=form).raise_for_status().json()["access_token"]


def to_fcm(token, channel, seq):
    shown = {"collapse_key": channel, "priority": "high", "notification": {"title": TITLE, "tag": channel}}
    message = {"token": token, "android": shown, "data": {"channel": channel, "seq": str(seq)}}
    url = f"{FCM}/v1/projects/{fcm_account()['project_id']}/messages:send"
    headers = {"authorization": f"Bearer {fcm_token()}"}
    return HTTP.post(url, headers=headers, json={"message": message}).status_code


PROVIDERS = {"apns": to_apns, "fcm": to_fcm}


class Receiver(BaseHTTPRequestHandler):
    """Answers with the provider's status, which has the meaning that Throng expects."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"]))
        status = 401
        if is_genuine(self.headers, body):
            notification = json.loads(body)
            provider, _, token = notification["token"].partition(":")
            try:
                send = PROVIDERS.get(provider)
                status = send(token, notification["channel"], notification["seq"]) if send else 410
            except httpx.HTTPError as error:
                self.log_error("%s", error)
                status = 503  # Throng tries again
        self.send_response(status)
        self.send_header("content-length", "0")
        self.end_headers()


if __name__ == "__main__":
    server = ThreadingHTTPServer((os.environ.get("HOST", "127.0.0.1"), int(os.environ.get("PORT", "4490"))), Receiver)
    print("webhook: http://{}:{}".format(*server.server_address), flush=True)
    server.serve_forever()
