"""An SMTP server on loopback that relays nothing: aiosmtpd, with Python's parser for the mails that it gets.

    mail_server.py FOLDER none|starttls|implicit

It writes its port to FOLDER/port, and one line of JSON for each mail and each login to FOLDER/log. For TLS, it reads FOLDER/server.pem.
While FOLDER/answer exists, its text is the answer to the command that it begins with, as in "RCPT 550 5.1.1 Unknown".
"""

import asyncio
import contextlib
import email.policy
import json
import logging
import ssl
import subprocess
import sys
import tempfile
from pathlib import Path

from aiosmtpd.smtp import SMTP, AuthResult

PASSWORD = b"the password for mail"


class Mailbox:
    def __init__(self, folder):
        self.folder = folder

    def log(self, **entry):
        with open(self.folder / "log", "a") as log:
            log.write(json.dumps(entry) + "\n")

    def refusal(self, command):
        try:
            answer = (self.folder / "answer").read_text()
        except FileNotFoundError:
            return None
        return answer.removeprefix(f"{command} ") if answer.startswith(command) else None

    def authenticate(self, server, session, envelope, mechanism, login):
        self.log(login=login.login.decode(), has_tls=server.transport.get_extra_info("ssl_object") is not None)
        return AuthResult(success=login.password == PASSWORD, handled=False)

    async def handle_EHLO(self, server, session, envelope, hostname, responses):
        session.host_name = hostname
        return [refusal] if (refusal := self.refusal("EHLO")) else responses

    async def handle_MAIL(self, server, session, envelope, address, options):
        if refusal := self.refusal("MAIL"):
            return refusal
        envelope.mail_from = address
        envelope.mail_options += options
        return "250 OK"

    async def handle_RCPT(self, server, session, envelope, address, options):
        if refusal := self.refusal("RCPT"):
            self.log(refused=address)
            return refusal
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        if refusal := self.refusal("DATA"):
            return refusal
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        text, html = (mail.get_body([kind]).get_content() for kind in ("plain", "html"))
        headers = {name.lower(): str(value).strip() for name, value in mail.items()}
        self.log(to=" ".join(envelope.rcpt_tos), options=envelope.mail_options, headers=headers, text=text, html=html)
        return "250 OK"


async def serve(folder, mode):
    tls = None
    if mode != "none":
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "server.pem")
    mailbox = Mailbox(folder)
    # It offers logins without TLS too, so that a client that would send its password in the clear does.
    options = {"authenticator": mailbox.authenticate, "auth_require_tls": False, "hostname": "localhost", "enable_SMTPUTF8": True}
    connect = lambda: SMTP(mailbox, tls_context=tls if mode == "starttls" else None, **options)
    server = await asyncio.get_running_loop().create_server(connect, "127.0.0.1", 0, ssl=tls if mode == "implicit" else None)
    (folder / "log").touch()
    (folder / "port").write_text(f"{server.sockets[0].getsockname()[1]}\n")
    print("ready", flush=True)
    # The end of the input shows that the test has ended.
    await asyncio.to_thread(sys.stdin.read)


@contextlib.contextmanager
def running():
    """Runs a server without TLS in a child process, and yields its folder."""
    with tempfile.TemporaryDirectory() as folder:
        with subprocess.Popen([sys.executable, __file__, folder, "none"], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
            server.stdout.readline()
            yield Path(folder)


if __name__ == "__main__":
    logging.disable()
    asyncio.run(serve(Path(sys.argv[1]), sys.argv[2]))
