"""Who makes each request, and which real values take the place of generated ones. A value is a function of the scene."""

import stand_in
from scene import PASSWORD, PHOTO, WEBHOOK_SECRET, last_part, new_name, otp_setup

# Removes a parameter or a field.
NONE = lambda scene: None

# The values by their names. They replace only what a case has.
USUAL = {
    "Throng-User": lambda s: s.person.id,
    "Idempotency-Key": lambda s: new_name(),
    "Last-Event-ID": NONE,
    "address": lambda s: f"{new_name()}@example.org",
    "bot": lambda s: s.bot,
    "channel": lambda s: s.channel,
    "cursor": NONE,
    "device": lambda s: s.second_login.device,
    "emoji": lambda s: "👍",
    "epoch": NONE,
    "file": lambda s: s.file,
    "grant": lambda s: s.grant,
    "hook": lambda s: s.hook["id"],
    "id": lambda s: s.event,
    "invitation": lambda s: s.server_link,
    "otp": NONE,
    "otp_setup": lambda s: otp_setup(),
    "password": lambda s: PASSWORD,
    "peer": lambda s: s.other.id,
    "person": lambda s: s.other.id,
    "redirect_uri": NONE,
    "reply_to": lambda s: s.seq,
    "report": lambda s: s.report,
    "seq": lambda s: s.seq,
    "tenant": NONE,
    "thread": lambda s: s.seq,
    "upload": lambda s: s.upload,
    "user": lambda s: s.other.id,
}

MEMBER = {"user": lambda s: s.member.id}
LEAVER = {"person": lambda s: s.leaver.id}
CUSTOMER = {"user": lambda s: s.customer}
REQUEST = {"channel": lambda s: s.request}
GROUP_LINK = {"code": lambda s: s.group_link}
NEW_NAME = {"name": lambda s: new_name()}
A_PHOTO = {"body": lambda s: PHOTO}

# What differs by operation. `body` is the whole body.
OWN = {
    "accept_request": REQUEST,
    "add_default_group": {"channel": lambda s: s.admins_channel},
    "append_to_upload": {"Upload-Offset": lambda s: "0", "body": lambda s: b"x"},
    "ban_user": MEMBER,
    # The node must not fetch the links in generated messages.
    "change_features": {"link_previews": lambda s: False},
    "change_member": MEMBER,
    "change_password": {"new_password": lambda s: f"another {PASSWORD}"},
    "close_tenant_report": {"report": lambda s: s.customers_report},
    "complete_oidc": {"body": lambda s: s.flow(s.name)},
    "confirm_address": {"code": lambda s: s.address_link},
    "confirm_oidc": {"body": lambda s: s.flow(s.person.name)},
    "copy_files": {"seq": lambda s: s.seq_with_file},
    "create_bot": NEW_NAME,
    "decline_request": REQUEST,
    "delete_webhook": {"name": lambda s: s.webhook},
    "download_export": {"code": lambda s: s.export_link},
    "download_file": {"Range": NONE},
    "download_photo": {"owner": lambda s: s.person.id, "photo": lambda s: s.photo},
    "erase_user": CUSTOMER,
    "export_user": CUSTOMER,
    "file_report": {"user": lambda s: s.person.id, "messages": lambda s: [s.seq]},
    "finish_upload": {"upload": lambda s: s.full_upload},
    "hand_over": LEAVER | {"to": lambda s: s.other.id, "only": NONE, "with_private_chats": NONE},
    "inspect_link": {"code": lambda s: s.server_link},
    "issue_token": {"device": lambda s: "00112233aabbccdd"},
    "lift_ban": {"user": lambda s: s.banned.id},
    "list_belongings": LEAVER,
    "list_file_links": {"seq": lambda s: s.seq_with_file},
    "list_reported_files": {"seq": lambda s: s.seq_with_file},
    "log_in": {"name": lambda s: s.with_password.name, "otp_setup": NONE},
    "log_out_user": {"user": lambda s: f"sub:{new_name()}"},
    "make_provider_link": {"person": lambda s: s.with_password.id},
    "make_reset_link": {"person": lambda s: s.with_password.id},
    "post_to_hook": {"key": lambda s: last_part(s.hook["path"])},
    "read_contents": {"channels": lambda s: s.channel},
    "redeem_invitation": GROUP_LINK | {"Throng-User": lambda s: s.customer},
    "refresh_tokens": {"refresh_token": lambda s: s.person.refresh_token},
    "remove_default_group": {"channel": lambda s: s.admins_channel},
    "remove_member": MEMBER,
    "remove_reaction": {"emoji": lambda s: s.reaction},
    "reset_password": {"code": lambda s: s.reset_link},
    "revoke_key": {"key": lambda s: s.bot_key.device},
    "search_messages": {"q": lambda s: "hello"},
    "send_message": {"files": lambda s: [{"id": s.new_file()}]},
    "set_channel_photo": A_PHOTO,
    "set_grant": {"to": lambda s: s.bot},
    "set_own_photo": A_PHOTO,
    "set_person_address": {"person": lambda s: s.with_address.id, "address": lambda s: f"{s.with_address.name}@example.org"},
    "set_profile": CUSTOMER,
    "set_webhook": {"secret": lambda s: WEBHOOK_SECRET},
    "show_erasure": {"user": lambda s: s.erased_customer},
    "show_invitation": GROUP_LINK,
    "sign_up": NEW_NAME,
    "unpin_message": {"seq": lambda s: s.pin},
    "unsubscribe": {"code": lambda s: s.unsubscribe_link},
    "upload_file": {"body": lambda s: b"some bytes"},
    "withdraw_server_invitation": {"invitation": lambda s: s.invitation},
}

# The callers that do not follow from the path, as names in the scene.
CALLERS = {
    "change_factor": "with_password",
    "change_password": "with_password",
    "close_report": "moderator",
    "delete_webhook": "bot_in_group",
    "erase_person": "moderator",
    "file_report": "member",
    "issue_bot_token": "bot_key",
    "list_reported_files": "moderator",
    "list_reports": "moderator",
    "list_webhooks": "bot_in_group",
    "redeem_invitation": "other",
    "set_webhook": "service",
}

# A success of these ends a login or a link, or takes one of a few places. The next request gets a new scene.
USE_UP = {"change_factor", "change_password", "confirm_address", "create_bot", "create_hook", "create_key", "erase_me", "log_out", "reset_password"}

# It decides who may create an account, which scenes need.
LAST = "set_sign_up"


def caller(scene, name, case):
    """Returns the login for a case, or None if it needs none."""
    if "Throng-User" in case.headers:
        return scene.service
    if "security" not in case.operation.definition.raw:
        return None
    by_path = {"admin": "admin", "service": "service"}.get(case.path.split("/")[2], "person")
    return getattr(scene, CALLERS.get(name, by_path))


def values(name):
    return USUAL | OWN.get(name, {})


def make_harmless(scene, name, case):
    """Changes what would make the node call a generated host, or hold a request for up to 25 s."""
    if name == "set_webhook" and isinstance(case.body, dict) and str(case.body.get("url")).startswith("http"):
        case.body["url"] = scene.node.elsewhere
    if "wait" in case.query and "after" in case.query:
        scene.seq
        case.query["after"] = "0"
    elif "wait" in case.query:
        scene.channel


def settings(database, elsewhere, mail_port):
    """The configuration of a node that has every feature."""
    return f"""
loops = 1
[accounts]
database = "{database}"
url = "https://chat.example"
sign_up = true
[accounts.oidc]
issuer = "{elsewhere}"
client_id = "{stand_in.CLIENT}"
client_secret = "{stand_in.SECRET}"
sign_up = true
admin_groups = ["admins"]
[channels]
consent = true
[cluster]
shards = 4
[integrations]
private_urls = ["{elsewhere}"]
[latency]
probes = false
[limits]
profile = "open"
per_person = false
[log]
level = "error"
[mail]
host = "127.0.0.1"
port = {mail_port}
tls = "none"
from = "chat@chat.example"
summary_after = "1s"
[proxies]
forwarded_for = ["127.0.0.1"]
[push]
services = ["push.example"]
webhook = "{elsewhere}"
webhook_secret = "{stand_in.SECRET}"
"""
