"""The contents of the vectors. make.py encodes them."""

import hashlib

import json_form

NIL = "00" * 16
FIRST_TRY = {"oldest": 0, "after": None, "try": False}  # while no other send is open


def files(m):
    return {
        "varint.json": m.dump(varints(m)),
        "valid.json": m.dump(valid(m)),
        "json.json": m.dump(json_form.rows(m, valid(m))),
        "malformed.json": m.dump(malformed(m)),
        "unknown.json": m.dump(unknown(m)),
        "ids.json": m.dump(ids()),
        **{f"traces/{name}.json": trace(m, *content) for name, content in traces(m).items()},
    }


# ---- numbers --------------------------------------------------------------------------------------------------------

def varints(m):
    rows = []
    for value in (0, 1, 37, 63, 64, 15293, 16383, 16384, 494878333, 2**30 - 1, 2**30, 151288809941952652, 2**62 - 1):
        rows.append({"spec": "W-VAR-1", "value": value, "hex": m.spaced(m.varint(value))})
    for value, size in ((37, 2), (63, 4), (0, 8), (16383, 4), (2**30 - 1, 8)):
        rows.append({"spec": "W-VAR-2", "error": "PROTOCOL", "hex": m.spaced(m.long_varint(value, size))})
    return rows


# ---- valid frames ---------------------------------------------------------------------------------------------------

def valid(m):
    rows = []

    def add(name, spec, kind, /, raw=None, **fields):
        raw = m.frame(kind, **fields) if raw is None else raw
        rows.append({"name": name, "spec": spec, "type": kind, "hex": m.spaced(raw), "fields": fields})

    hello = {"version_min": 1, "version_max": 1, "client": "demo/10"}
    add("hello", "W-ORD-1", "HELLO", **hello)
    add("hello-versions", "W-VER-1", "HELLO", version_min=1, version_max=65535, client="")
    add("auth", "W-ORD-1", "AUTH", invisible=False, token=b"jwt".hex(), ticket="")
    add("auth-ticket", "W-AUTH-3", "AUTH", invisible=False, token=b"jwt".hex(), ticket="0102ff")
    add("auth-invisible", "W-PRES-4", "AUTH", invisible=True, token=b"jwt".hex(), ticket="")
    add("welcome", "W-ORD-2", "WELCOME", **welcome(m))
    add("welcome-large", "W-LIM-1", "WELCOME", **{
        **welcome(m), "device": "ffffffffffffffff", "heartbeat_ms": 2**32 - 1, "body_max": 1048576,
        "frame_max": 1052672, "rate": 1000, "burst": 1000000, "epoch": 2**62 - 1, "time_ms": 2**48 - 1, "ticket": "77" * 256})
    add("expiring", "W-RENEW-1", "EXPIRING", expires_in_ms=180000)
    add("renew", "W-RENEW-2", "RENEW", request=5, token=b"jwt".hex())
    add("renewed", "W-RENEW-2", "RENEWED", request=5)
    add("ping", "W-HB-1", "PING", wants_answer=False, nonce=0)
    add("ping-answer", "W-HB-3", "PING", wants_answer=True, nonce=42)
    add("pong", "W-HB-3", "PONG", nonce=42)

    body = b"hello".hex()
    sent = {"channel": m.CHANNEL, "client_msg_id": 1, **FIRST_TRY, "kind": 0, "attributes": {}, "body": body}
    add("publish", "W-FRAME-1", "PUBLISH", **sent)
    add("publish-empty", "W-FRAME-1", "PUBLISH", **{**sent, "client_msg_id": 2**62 - 1, "body": ""})
    add("publish-retry-in-order", "W-FRAME-1", "PUBLISH",
        **{**sent, "client_msg_id": 100, "oldest": 70, "after": 1, "try": True})
    add("publish-window-from-id-0", "W-FRAME-1", "PUBLISH", **{**sent, "client_msg_id": 2, "oldest": 2, "after": 2})
    add("publish-kind-6", "W-EV-1", "PUBLISH", **{**sent, "kind": 6})
    add("publish-kind-7", "W-EV-1", "PUBLISH", **{**sent, "kind": 7})
    add("publish-kind-255", "W-EV-2", "PUBLISH", **{**sent, "kind": 255})
    noted = {"64": b"red".hex(), "1000": ""}  # an application's own attributes
    add("publish-attributes", "W-ATT-1", "PUBLISH", **{**sent, "attributes": noted})
    add("publish-attributes-alone", "W-ATT-1", "PUBLISH", **{**sent, "attributes": noted, "body": ""})
    add("publish-reply", "W-ATT-5", "PUBLISH", **{**sent, "attributes": {"3": "05", "4": "0003"}})
    target = {"1": "08"}
    add("publish-edit", "W-CHG-4", "PUBLISH", **{**sent, "kind": 3, "attributes": target, "body": b"hello!".hex()})
    add("publish-delete", "W-CHG-5", "PUBLISH", **{**sent, "kind": 4, "attributes": target, "body": ""})
    liked = {**sent, "kind": 5, "attributes": target, "body": m.reaction(1, "👍")}
    add("publish-reaction", "W-CHG-6", "PUBLISH", **liked)
    add("publish-reaction-removed", "W-CHG-6", "PUBLISH", **{**liked, "body": m.reaction(0, "👍")})
    add("publish-pin", "W-PIN-1", "PUBLISH", **{**sent, "kind": 8, "attributes": target, "body": "01"})
    add("publish-unpin", "W-PIN-1", "PUBLISH", **{**sent, "kind": 8, "attributes": target, "body": "00"})
    add("publish-in-thread", "W-THR-1", "PUBLISH", **{**sent, "attributes": {"2": "08", "3": "09"}})
    ack = {"channel": m.CHANNEL, "client_msg_id": 1, "seq": 7, "ts": m.TS}
    add("ack", "W-PUB-2", "ACK", duplicate=False, **ack)
    add("ack-duplicate", "W-PUB-4", "ACK", duplicate=True, **ack)

    event = {"kind": 0, "sender": 3, "ts": m.TS, "origin": None, "attributes": {}, "body": body}
    own = {"device": "0000000000000007", "client_msg_id": 4}
    add("deliver", "W-DEL-1", "DELIVER", channel=m.CHANNEL, seq=7, **event)
    add("deliver-origin", "W-DEL-3", "DELIVER", channel=m.CHANNEL, seq=7, **{**event, "origin": own})
    add("deliver-joined", "W-EV-3", "DELIVER", channel=m.CHANNEL, seq=1,
        **{**event, "kind": 1, "sender": 1, "body": m.USER_B + "00000002"})
    add("deliver-attributes", "W-ATT-1", "DELIVER", channel=m.CHANNEL, seq=7,
        **{**event, "origin": own, "attributes": {"3": "07", **noted}})
    add("deliver-unknown-kind", "W-EV-2", "DELIVER", channel=m.CHANNEL, seq=8, **{**event, "kind": 200, "origin": own})
    add("deliver-edit", "W-CHG-4", "DELIVER", channel=m.CHANNEL, seq=9,
        **{**event, "kind": 3, "attributes": target, "body": b"hello!".hex()})
    add("deliver-reaction", "W-CHG-6", "DELIVER", channel=m.CHANNEL, seq=9,
        **{**event, "kind": 5, "attributes": target, "body": m.reaction(1, "👍")})
    add("lagged-channel", "W-LAG-1", "LAGGED", channel=m.CHANNEL, head=9)
    add("lagged-all", "W-LAG-1", "LAGGED", user_seq=100)
    add("reset-channel", "W-RST-1", "RESET", request=2, channel=m.CHANNEL, epoch=2, floor=5, head=9)
    add("reset-inbox", "W-RST-1", "RESET", request=4, epoch=2, user_seq=100)
    add("reset-subscription", "W-RST-3", "RESET", channel=m.CHANNEL)

    asked = {"request": 3, "channel": m.CHANNEL, "after": 7, "epoch": 1, "limit": 200, "current": False}
    add("fetch-stale", "W-FETCH-2", "FETCH", freshness="stale", **asked)
    add("fetch-at-least", "W-FETCH-2", "FETCH", freshness={"at_least": 9}, **asked)
    add("fetch-linearizable", "W-FETCH-2", "FETCH", freshness="linearizable", **asked)
    add("fetch-current", "W-FETCH-7", "FETCH", freshness="stale", **{**asked, "current": True})
    add("fetch-current-at-least", "W-FETCH-7", "FETCH", freshness={"at_least": 9}, **{**asked, "current": True})
    events = [
        {**event, "body": b"hi".hex()},
        {**event, "sender": 1, "ts": m.TS + 256, "origin": own, "attributes": noted, "body": b"bye".hex()},
    ]
    found = {"request": 3, "channel": m.CHANNEL, "head": 9, "messages": 5, "changes": []}
    add("page", "W-FETCH-1", "PAGE", first=8, events=events, **found)
    add("page-empty", "W-FETCH-3", "PAGE", first=0, events=[], **found)
    deleted = {**event, "body": ""}
    erased = {"seq": 9, "state": "erased", "by": 0, "replies": 0, "reactions": []}
    add("page-erased", "W-FETCH-6", "PAGE", first=8, **{**found, "events": [events[0], deleted], "changes": [erased]})
    counted = [{"emoji": "👍", "count": 100, "own": True}, {"emoji": "❤️", "count": 1, "own": False}]
    add("page-current", "W-FETCH-7", "PAGE", first=8, **{
        **found, "head": 20, "events": [events[0], deleted, event], "changes": [
            {"seq": 8, "state": "edited", "by": 12, "replies": 0, "reactions": counted}, {**erased, "by": 13},
            {"seq": 10, "state": "sent", "by": 0, "replies": 0, "reactions": counted[1:]}]})
    add("page-replies", "W-THR-2", "PAGE", first=8, **{**found, "events": [event], "changes": [
        {"seq": 8, "state": "sent", "by": 0, "replies": 100, "reactions": []}]})
    add("page-last-numbers", "W-FETCH-3", "PAGE", **{**found, "head": 2**62 - 1}, first=2**62 - 2, events=events)

    asked = {"request": 3, "channel": m.CHANNEL, "limit": 50, "before": None, "first": None, "since": None}
    add("list-pinned", "W-LIST-1", "LIST", **{**asked, "selection": "pinned", "before": 0})
    add("list-thread", "W-LIST-1", "LIST", **{**asked, "selection": "thread", "before": 20, "first": 8})
    add("list-since", "W-LIST-2", "LIST", **{**asked, "selection": "since", "since": m.TS})
    chosen = [{**event, "seq": 12}, {**deleted, "seq": 9}, {**events[1], "seq": 8}]
    listed = {"request": 3, "channel": m.CHANNEL, "head": 20}
    add("listed", "W-LIST-1", "LISTED", more=True, **listed, events=chosen, changes=[
        {"seq": 12, "state": "sent", "by": 0, "replies": 2, "reactions": counted}, {**erased, "by": 13}])
    add("listed-empty", "W-LIST-1", "LISTED", more=False, **listed, events=[], changes=[])

    asked = {"request": 3, "channel": m.CHANNEL, "epoch": 1, "limit": 50}
    add("history", "W-HIST-1", "HISTORY", position=0, freshness={"at_least": 20}, forward=False, **asked)
    add("history-forward", "W-HIST-1", "HISTORY", position=7, freshness="linearizable", forward=True, **asked)
    add("history-page", "W-HIST-2", "HISTORY_PAGE", more=True, **listed, after=7, last=20, messages=5, events=chosen[::-1], changes=[
        {**erased, "by": 13}, {"seq": 12, "state": "sent", "by": 0, "replies": 2, "reactions": counted}])
    add("history-page-empty", "W-HIST-3", "HISTORY_PAGE", more=True, **listed, after=13, last=20, messages=8, events=[], changes=[])

    add("sync", "W-SYNC-1", "SYNC", newest=False, request=4, after=0, epoch=1, limit=50)
    add("sync-newest", "W-SYNC-4", "SYNC", newest=True, request=4, after=0, epoch=1, limit=50)
    moved = {"channel": m.CHANNEL, "state": 0, "class": "group", "peer": None, "head": 9, "messages": 6,
             "read": 5, "read_messages": 3, "own": 1, "mentions": 2, "replies": 4, "reply_mentions": 1, "muted_until": 0, "user_seq": 8}
    chat = {**moved, "channel": direct(m), "class": "direct", "peer": m.USER_B, "user_seq": 9}
    gone = {**moved, "channel": m.GROUP, "state": 1, "class": "open", "user_seq": 10}
    add("synced", "W-SYNC-1", "SYNCED", request=4, cursor=8, more=True, entries=[moved])
    add("synced-direct-and-left", "W-SYNC-3", "SYNCED", request=4, cursor=10, more=False, entries=[chat, gone])
    add("synced-empty", "W-SYNC-2", "SYNCED", request=4, cursor=8, more=False, entries=[])
    add("subscribe", "W-SUB-1", "SUBSCRIBE", digests=False, request=2, channel=m.CHANNEL, after=7, epoch=1)
    add("subscribe-digests", "W-DIG-1", "SUBSCRIBE", digests=True, request=2, channel=m.CHANNEL, after=7, epoch=1)
    tallies = [{"seq": 12, "target": 7, "emoji": "❤", "count": 0, "own": "none"},
               {"seq": 60, "target": 8, "emoji": "👍", "count": 50, "own": "added"}]
    add("digest", "W-DIG-2", "DIGEST", channel=m.CHANNEL, after=9, last=60, tallies=tallies)
    reads = [{"seq": 60, "count": 12}, {"seq": 9, "count": 50}]
    add("audience", "W-AUD-1", "AUDIENCE", channel=m.CHANNEL, members=1000, online=20, reads=reads)
    add("subscribed", "W-SUB-1", "SUBSCRIBED", request=2, channel=m.CHANNEL, head=9, messages=6, member=3)
    add("unsubscribe", "W-FRAME-1", "UNSUBSCRIBE", channel=m.CHANNEL)
    add("read", "W-READ-1", "READ", received=False, channel=m.CHANNEL, seq=9, messages=6)
    add("read-received", "W-READ-7", "READ", received=True, channel=m.CHANNEL, seq=9, messages=0)
    add("read-update", "W-READ-2", "READ_UPDATE", **{**moved, "read": 9, "read_messages": 6, "own": 0, "mentions": 0, "user_seq": 11})

    quiet = {**moved, "state": 0x0A, "muted_until": m.TS, "user_seq": 12}
    add("synced-muted-and-archived", "W-FLAG-2", "SYNCED", request=4, cursor=12, more=False, entries=[quiet])
    crowd = {**moved, "state": 0x38, "own": 0, "mentions": 0}
    add("synced-large", "W-SYNC-5", "SYNCED", request=4, cursor=12, more=False, entries=[quiet, crowd])
    add("flag-every", "W-FLAG-5", "FLAG", request=10, channel=m.CHANNEL, flag=1, value=3)
    add("flag-mentions", "W-FLAG-1", "FLAG", request=10, channel=m.CHANNEL, flag=1, value=1)
    add("flag-muted", "W-FLAG-1", "FLAG", request=10, channel=m.CHANNEL, flag=2, value=m.TS)
    add("flag-muted-forever", "W-FLAG-1", "FLAG", request=10, channel=m.CHANNEL, flag=2, value=2**48 - 1)
    add("flag-archived", "W-FLAG-1", "FLAG", request=10, channel=m.CHANNEL, flag=3, value=1)
    add("flag-unread", "W-FLAG-4", "FLAG", request=10, channel=m.CHANNEL, flag=4, value=0)
    add("flag-accepted", "W-CON-4", "FLAG", request=10, channel=m.CHANNEL, flag=5, value=1)
    add("read-update-request", "W-CON-2", "READ_UPDATE", **{**moved, "state": 0x40})
    add("read-update-awaited", "W-CON-5", "READ_UPDATE", **{**moved, "state": 0x80, "class": "direct", "peer": m.USER_B})
    add("flagged", "W-FLAG-2", "FLAGGED", request=10)

    add("create", "W-CH-1", "CREATE", **{"request": 5, "channel": m.GROUP, "class": "group", "members": [m.USER_B]})
    add("create-full", "W-FIELD-4", "CREATE",
        **{"request": 5, "channel": m.GROUP, "class": "open", "members": [f"{n:032x}" for n in range(1, 201)]})
    add("open", "W-CH-2", "OPEN", encrypted=False, request=6, peer=m.USER_B)
    add("open-encrypted", "W-KEY-1", "OPEN", encrypted=True, request=6, peer=m.USER_B)
    add("join", "W-CH-3", "JOIN", request=7, channel=m.GROUP, user=m.USER_B)
    add("leave-oneself", "W-CH-3", "LEAVE", request=7, channel=m.GROUP, user=NIL)
    add("channel", "W-CH-1", "CHANNEL", **{"request": 5, "channel": m.GROUP, "class": "group", "head": 2, "member": 1})
    add("members", "W-MEM-1", "MEMBERS", request=8, channel=m.CHANNEL, after=0, limit=200, list="present")
    add("members-banned", "W-MEM-3", "MEMBERS", request=8, channel=m.CHANNEL, after=0, limit=200, list="banned")
    add("members-former", "W-MEM-4", "MEMBERS", request=8, channel=m.CHANNEL, after=0, limit=200, list="all")
    listed = {"member": 3, "user": m.USER_A, "role": "owner", "until": 0}
    add("members-page", "W-MEM-1", "MEMBERS_PAGE", request=8, channel=m.CHANNEL, more=False, members=[listed])
    roles = [{"member": 4 + at, "user": m.USER_B, "role": role, "until": m.TS}
             for at, role in enumerate(("reader", "member", "admin"))]
    add("members-page-roles", "W-MEM-2", "MEMBERS_PAGE", request=8, channel=m.CHANNEL, more=True, members=roles)

    add("describe", "W-SET-4", "DESCRIBE", request=10, channel=m.GROUP)
    settings = {"1": "Book club".encode().hex(), "4": "02", "8": "1e"}
    add("settings", "W-SET-4", "SETTINGS", **{"request": 10, "channel": m.GROUP, "class": "group", "head": 9, "member": 3,
        "role": "admin", "until": 0, "settings": settings})
    add("settings-none", "W-SET-4", "SETTINGS", **{"request": 10, "channel": m.GROUP, "class": "open", "head": 9,
        "member": 3, "role": "reader", "until": 2**48 - 1, "settings": {}})
    add("configure", "W-SET-1", "CONFIGURE", request=11, channel=m.GROUP, settings=settings)
    add("configure-reset", "W-SET-1", "CONFIGURE", request=11, channel=m.GROUP, settings={"1": "", "8": ""})
    member = {"request": 12, "channel": m.GROUP, "user": m.USER_B}
    add("moderate-role", "W-MOD-1", "MODERATE", **member, measure="role", role="admin", until=None)
    add("moderate-mute", "W-MOD-2", "MODERATE", **member, measure="mute", role=None, until=m.TS)
    add("moderate-ban", "W-MOD-3", "MODERATE", **member, measure="ban", role=None, until=2**48 - 1)
    add("moderate-unban", "W-MOD-3", "MODERATE", **member, measure="ban", role=None, until=0)
    add("deliver-settings", "W-SET-5", "DELIVER", channel=m.GROUP, seq=7,
        **{**event, "kind": 6, "body": m.numbered({"1": "Chess".encode().hex()}).hex()})
    add("deliver-role", "W-MOD-5", "DELIVER", channel=m.GROUP, seq=8,
        **{**event, "kind": 7, "body": m.USER_B + "00000004" + "00" + "01" + m.u48(m.TS).hex()})

    add("typing", "W-TYP-2", "TYPING", stopped=False, channel=m.CHANNEL)
    add("typing-stopped", "W-TYP-4", "TYPING", stopped=True, channel=m.CHANNEL)
    add("typing-update", "W-TYP-3", "TYPING_UPDATE", channel=m.CHANNEL, members=[2, 3])
    add("typing-update-empty", "W-TYP-4", "TYPING_UPDATE", channel=m.CHANNEL, members=[])
    add("typing-update-full", "W-TYP-3", "TYPING_UPDATE", channel=m.CHANNEL, members=list(range(2**32 - 16, 2**32)))
    add("mentions", "W-MEN-1", "MENTIONS", request=11, before=0, limit=50)
    mentioned = [{"number": 3, "channel": m.GROUP, "seq": 7}, {"number": 2, "channel": m.CHANNEL, "seq": 9}]
    add("mentions-page", "W-MEN-1", "MENTIONS_PAGE", more=True, request=11, mentions=mentioned)
    add("mentions-page-empty", "W-MEN-1", "MENTIONS_PAGE", more=False, request=11, mentions=[])
    marks = [{"member": 1, "read": 9, "received": 9}, {"member": 3, "read": 7, "received": 9}]
    add("seen-by", "W-SEEN-1", "SEEN_BY", channel=m.CHANNEL, marks=marks)
    full = [{"member": n, "read": n - 1, "received": n} for n in range(1, 101)]
    add("seen-by-full", "W-SEEN-1", "SEEN_BY", channel=m.CHANNEL, marks=full)
    add("presence", "W-PRES-1", "PRESENCE", invisible=False, request=9, users=[m.USER_B])
    add("presence-invisible", "W-PRES-4", "PRESENCE", invisible=True, request=9, users=[])
    add("presence-full", "W-FIELD-4", "PRESENCE", invisible=False, request=9, users=[f"{n:032x}" for n in range(1, 201)])
    there = {"user": m.USER_B, "status": "online", "last_active_at": m.TS}
    unclear = {"user": m.USER_A, "status": "unknown", "last_active_at": 0}
    add("presence-answer", "W-PRES-1", "PRESENCE_UPDATE", request=9, users=[there, unclear])
    add("presence-answer-empty", "W-PRES-1", "PRESENCE_UPDATE", request=9, users=[])
    gone = {"user": m.USER_B, "status": "offline", "last_active_at": m.TS}
    add("presence-change", "W-PRES-3", "PRESENCE_UPDATE", request=None, users=[gone])

    add("online", "W-PRES-8", "ONLINE", request=9, channel=m.CHANNEL, users=[m.USER_B, m.USER_A])
    seen = [{key: user[key] for key in ("status", "last_active_at")} for user in (there, unclear)]
    add("online-list", "W-PRES-8", "ONLINE_LIST", request=9, states=seen)

    cursor = {"channel": m.CHANNEL, "call": 0, "kind": "cursor", "body": "0207"}
    add("signal", "W-SIG-1", "SIGNAL", request=9, user=m.USER_B, device="00" * 8, **cursor)
    add("signaled", "W-SIG-3", "SIGNALED", user=m.USER_A, device="d1" * 8, **cursor)
    add("call", "W-CALL-1", "CALL", video=True, request=9, channel=m.CHANNEL, action="start", call=0, party=5)
    add("call-leave", "W-CALL-4", "CALL", video=False, request=9, channel=m.CHANNEL, action="leave", call=7, party=2**32 - 1)
    caller = {"user": m.USER_A, "device": "d1" * 8, "party": 5}
    add("call-state", "W-CALL-1", "CALL_STATE", video=True, request=9, channel=m.CHANNEL, call=7, participants=[caller])
    add("call-state-ended", "W-CALL-4", "CALL_STATE", video=False, request=9, channel=m.CHANNEL, call=0, participants=[])

    add("enroll", "W-KEY-11", "ENROLL", replaces=True, request=9, batch=1, last_resort="0a0b", packages=["0c", "0d"])
    add("devices", "W-KEY-11", "DEVICES", request=9, user=m.USER_B)
    add("claim", "W-KEY-12", "CLAIM", request=9, user=m.USER_B, known=[2**30 - 1])
    enrolled = {"device": "d1" * 8, "stock": 11, "package": "0c"}
    add("device-list", "W-KEY-12", "DEVICE_LIST", request=9, user_key="ee" * 32, devices=[enrolled])
    at, piece = {"request": 9, "channel": m.CHANNEL}, {"id": 77, "pieces": 1, "commit_bytes": 2, "added": [5], "data": "0a0b0c"}
    add("keys", "W-KEY-4", "KEYS", **at, key=5)
    add("key-state", "W-KEY-4", "KEY_STATE", stale=True, request=9, key_epoch=3, oldest=1, changes=4, head=20, first_epoch=2,
        first_seq=12, tenant=7, members=[{"user": m.USER_A, "changed": False}, {"user": m.USER_B, "changed": True}])
    add("commit", "W-KEY-5", "COMMIT", **at, key_epoch=3, changes=4, piece=0, **piece)
    add("read-commit", "W-KEY-8", "READ_COMMIT", **at, key_epoch=3, piece=0)
    add("commit-piece", "W-KEY-8", "COMMIT_PIECE", request=9, **piece)
    add("archive", "W-KEY-14", "ARCHIVE", request=9, segment="0a0b", signature="0c0d")
    add("relay", "W-KEY-17", "RELAY", **at, data="0a0b")
    add("read-archive", "W-KEY-14", "READ_ARCHIVE", request=9, **{"from": 3})
    add("archive-page", "W-KEY-14", "ARCHIVE_PAGE", request=9, next=4, segments=["0a0b"])

    add("goaway", "W-GO-1", "GOAWAY", after_ms=3000, endpoints=["wss://b.example/v1/ws"], ticket="746b")
    add("goaway-bare", "W-GO-1", "GOAWAY", after_ms=0, endpoints=[], ticket="")
    add("close", "W-CLOSE-1", "CLOSE", code=1, rule="resume", retry_after_ms=0, reason="bye")
    add("close-unknown-code", "W-ERR-2", "CLOSE", code=999, rule="reauthenticate", retry_after_ms=60000, reason="Grüße")
    add("error-session", "W-ERR-1", "ERROR", scope="session", code=61, rule="give up", retry_after_ms=0, detail="")
    add("error-request", "W-ERR-1", "ERROR", scope={"request": 3}, code=41, rule="retry", retry_after_ms=100, detail="")
    add("error-publish", "W-PUB-10", "ERROR", scope={"channel": m.CHANNEL, "client_msg_id": 1}, code=62,
        rule="give up", retry_after_ms=0, detail="")

    add("error-unknown-code", "W-ERR-2", "ERROR", scope={"request": 3}, code=999, rule="give up", retry_after_ms=0, detail="")

    # Possible additions of a later version. The fields are those of version 1, but version 1 encodes them differently.
    extended = m.payload("PUBLISH", sent)
    extended = m.framed(bytes([extended[0], extended[1] | 0x80]) + m.data(b"\xff\x00new") + extended[2:])
    add("later-publish-extension", "W-FRAME-7", "PUBLISH", raw=extended, **sent)
    empty = m.payload("PONG", {"nonce": 42})
    add("later-pong-empty-extension", "W-FRAME-7", "PONG", raw=m.framed(bytes([empty[0], 0x80, 0]) + empty[2:]), nonce=42)
    add("later-hello-trailing", "W-FRAME-8", "HELLO", raw=m.framed(m.payload("HELLO", hello) + b"\x01new"), **hello)
    state = {"request": 5, "channel": m.GROUP, "head": 2, "member": 1}
    raw = m.payload("CHANNEL", {"class": "open", **state})
    add("later-channel-class", "W-CH-8", "CHANNEL", raw=m.framed(raw[:19] + b"\x07" + raw[20:]), **{"class": "open", **state})
    page = {"request": 8, "channel": m.CHANNEL, "more": False, "members": [{**listed, "role": "reader"}]}
    raw = m.payload("MEMBERS_PAGE", page)
    add("later-member-role", "W-MEM-2", "MEMBERS_PAGE", raw=m.framed(raw[:-7] + b"\x07" + raw[-6:]), **page)
    changed = {"request": None, "users": [unclear]}
    raw = m.payload("PRESENCE_UPDATE", changed)
    add("later-presence-status", "W-PRES-7", "PRESENCE_UPDATE", raw=m.framed(raw[:-7] + b"\x07" + raw[-6:]), **changed)
    add("later-page-trailing", "W-FRAME-8", "PAGE",
        raw=m.framed(m.payload("PAGE", {"first": 8, "events": events, **found}) + b"\x00"), first=8, events=events, **found)
    return rows


def welcome(m):
    return {
        "version": 1, "version_max": 1, "server": "node-1a", "user": m.USER_A, "device": "0000000000000007",
        "heartbeat_ms": 5000, "body_max": 65536, "frame_max": 69632, "inflight_max": 16, "requests_max": 64,
        "subscriptions_max": 1024, "rate": 0, "burst": 0, "epoch": 1, "time_ms": m.TS,
        "ticket": ""}


# ---- malformed frames -----------------------------------------------------------------------------------------------

def malformed(m):
    rows = []

    def add(name, spec, code, raw, **more):
        rows.append({"name": name, "spec": spec, "code": code, "hex": m.spaced(raw), **more})

    def bad(name, spec, code, body, **more):
        add(name, spec, code, m.framed(body), **more)

    channel = bytes.fromhex(m.CHANNEL)
    add("length-0", "W-FRAME-2", "PROTOCOL", b"\x00")
    add("length-1", "W-FRAME-2", "PROTOCOL", b"\x01\x08")
    add("length-long-form", "W-VAR-2", "PROTOCOL", b"\x40\x03\x09\x00\x2a")
    add("length-above-limit", "W-FRAME-4", "FRAME_TOO_LARGE", m.varint(69633) + b"\x03\x00", frame_max=69632)
    add("length-2-62", "W-FRAME-4", "FRAME_TOO_LARGE", b"\xff" * 8, frame_max=69632)
    add("length-above-limit-before-welcome", "W-FRAME-5", "FRAME_TOO_LARGE", m.varint(4097) + b"\x01\x00", frame_max=4096)
    bad("type-0", "W-FRAME-3", "PROTOCOL", b"\x00\x00")
    bad("pong-flag", "W-FRAME-6", "PROTOCOL", b"\x09\x01\x2a")
    bad("publish-origin-flag", "W-FRAME-6", "PROTOCOL", b"\x03\x10" + channel + b"\x01")
    bad("deliver-flag-40", "W-FRAME-6", "PROTOCOL", b"\x43\x40" + channel + b"\x01\x01" + m.u48(m.TS))
    bad("fetch-freshness-3", "W-FRAME-6", "PROTOCOL", b"\x10\x03\x01" + channel + b"\x00\x01\x01\x01", request=1)
    bad("error-scope-3", "W-FRAME-6", "PROTOCOL", b"\x42\x03\x01\x00\x00")
    bad("reset-flags-3", "W-FRAME-6", "PROTOCOL", b"\x45\x03\x01\x00\x00")
    bad("extension-cut", "W-FRAME-7", "PROTOCOL", b"\x09\x80\x05\x01\x02")
    bad("publish-cut-in-channel", "W-FIELD-1", "PROTOCOL", b"\x03\x00" + channel[:15])
    bad("publish-without-id", "W-FIELD-1", "PROTOCOL", b"\x03\x00" + channel)
    bad("publish-without-window", "W-FIELD-1", "PROTOCOL", b"\x03\x00" + channel + b"\x01")
    bad("publish-window-below-0", "W-FIELD-2", "PROTOCOL", b"\x03\x00" + channel + b"\x01\x02")
    bad("publish-after-itself", "W-FIELD-2", "PROTOCOL", b"\x03\x40" + channel + b"\x05\x02\x00")
    bad("publish-after-one-below-the-window", "W-FIELD-2", "PROTOCOL", b"\x03\x40" + channel + b"\x05\x02\x03")
    bad("ping-cut-in-varint", "W-FIELD-1", "PROTOCOL", b"\x08\x00\x40")
    bad("ping-long-varint", "W-VAR-2", "PROTOCOL", b"\x08\x00\x40\x2a")
    bad("ack-cut-in-time", "W-FIELD-1", "PROTOCOL", b"\x41\x00" + channel + b"\x01\x07\x01\x02\x03")
    bad("auth-token-beyond-end", "W-FIELD-1", "PROTOCOL", b"\x02\x00\x09jwt\x00")
    bad("hello-version-range", "W-FIELD-2", "PROTOCOL", b"\x01\x00\x02\x01\x00")
    bad("hello-version-65536", "W-FIELD-2", "PROTOCOL", b"\x01\x00\x01" + m.varint(65536) + b"\x00")
    bad("hello-client-not-utf8", "W-FIELD-3", "BAD_UTF8", b"\x01\x00\x01\x01\x02\xc3\x28")
    bad("hello-client-surrogate", "W-FIELD-3", "BAD_UTF8", b"\x01\x00\x01\x01\x03\xed\xa0\x80")
    bad("hello-client-257", "W-FIELD-4", "LIMIT", b"\x01\x00\x01\x01" + m.data(b"x" * 257))
    bad("auth-token-2049", "W-FIELD-4", "LIMIT", b"\x02\x00" + m.data(b"x" * 2049) + b"\x00")
    bad("auth-ticket-257", "W-FIELD-4", "LIMIT", b"\x02\x00\x00" + m.data(b"x" * 257))
    bad("close-code-65536", "W-FIELD-2", "PROTOCOL", b"\x0a\x00" + m.varint(65536) + b"\x00\x00")
    bad("close-reason-not-utf8", "W-FIELD-3", "BAD_UTF8", b"\x0a\x00\x00\x00\x01\xff")
    bad("deliver-kind-below-7", "W-EV-1", "PROTOCOL", b"\x43\x07\x06" + channel + b"\x01\x01" + m.u48(m.TS))
    for name, attributes in (("none", b""), ("falling", b"\x03\x00\x02\x00"), ("repeated", b"\x02\x00\x02\x00"),
                             ("cut", b"\x02\x01"), ("id-65536", m.varint(65536) + b"\x00")):
        head = b"\x03\x08" + channel + b"\x01\x00"
        bad("publish-attributes-" + name, "W-ATT-1", "PROTOCOL", head + m.data(attributes) + b"hello")
    bad("publish-attributes-beyond-end", "W-FIELD-1", "PROTOCOL", b"\x03\x08" + channel + b"\x01\x00\x05\x02\x00")
    bad("deliver-sender-2-32", "W-FIELD-2", "PROTOCOL", b"\x43\x00" + channel + b"\x01" + m.varint(2**32) + m.u48(m.TS))
    bad("create-class-3", "W-FIELD-2", "PROTOCOL", b"\x13\x00\x05" + channel + b"\x03\x00", request=5)
    bad("create-201", "W-FIELD-4", "LIMIT", b"\x13\x00\x05" + channel + b"\x01" + m.varint(201) + bytes(16 * 201),
        request=5)
    bad("create-count-beyond-end", "W-FIELD-1", "PROTOCOL", b"\x13\x00\x05" + channel + b"\x01\x02" + bytes(31), request=5)
    bad("fetch-limit-0", "W-FIELD-4", "LIMIT", b"\x10\x00\x03" + channel + b"\x07\x01\x00", request=3)
    bad("fetch-limit-201", "W-FIELD-4", "LIMIT", b"\x10\x00\x03" + channel + b"\x07\x01" + m.varint(201), request=3)
    bad("sync-limit-201", "W-FIELD-4", "LIMIT", b"\x11\x00\x04\x00\x01" + m.varint(201), request=4)
    bad("members-limit-0", "W-FIELD-4", "LIMIT", b"\x17\x00\x08" + channel + b"\x00\x00", request=8)
    bad("configure-1025", "W-FIELD-4", "LIMIT", b"\x1a\x00\x0b" + channel + m.data(b"\x01" + m.data(bytes(1022))), request=11)
    bad("configure-falling", "W-SET-1", "PROTOCOL", b"\x1a\x00\x0b" + channel + m.data(b"\x02\x00\x01\x00"), request=11)
    bad("members-flags-3", "W-FRAME-6", "PROTOCOL", b"\x17\x03\x08" + channel + b"\x00\x01", request=8)
    bad("moderate-flags-3", "W-FRAME-6", "PROTOCOL", b"\x1b\x03\x0c" + channel + bytes(16) + bytes(6), request=12)
    bad("moderate-role-4", "W-FIELD-2", "PROTOCOL", b"\x1b\x00\x0c" + channel + bytes(16) + b"\x04", request=12)
    bad("page-201", "W-FIELD-4", "LIMIT", b"\x50\x00\x03" + channel + b"\x09\x01\x00" + m.varint(201) + bytes(9 * 201))
    bad("page-huge-count", "W-FIELD-4", "LIMIT", b"\x50\x00\x03" + channel + b"\x09\x01\x00" + m.varint(2**62 - 1))
    bad("page-first-without-events", "W-FETCH-3", "PROTOCOL", b"\x50\x00\x03" + channel + b"\x09\x08\x00\x00")
    bad("page-events-without-first", "W-FETCH-3", "PROTOCOL", b"\x50\x00\x03" + channel + b"\x09\x00\x00\x01" + bytes(9))
    events = b"\x00\x02" + bytes(18)
    bad("page-last-above-2-62", "W-FETCH-3", "PROTOCOL", b"\x50\x00\x03" + channel + b"\x09" + m.varint(2**62 - 1) + events)
    bad("page-event-flag", "W-FRAME-6", "PROTOCOL", b"\x50\x00\x03" + channel + b"\x09\x01\x00\x01\x20" + bytes(8))
    page = b"\x50\x00\x03" + channel + b"\x0a\x08\x00\x02" + bytes(18)  # events 8 and 9, then the changes
    bad("page-without-changes", "W-FIELD-1", "PROTOCOL", page)
    bad("page-change-201", "W-FIELD-4", "LIMIT", page + m.varint(201) + bytes(5 * 201))
    bad("page-change-state-3", "W-FIELD-2", "PROTOCOL", page + b"\x01\x08\x03\x00\x00\x00")
    bad("page-change-before-page", "W-FETCH-8", "PROTOCOL", page + b"\x01\x07\x01\x00\x00\x00")
    bad("page-change-after-page", "W-FETCH-8", "PROTOCOL", page + b"\x01\x0a\x01\x00\x00\x00")
    bad("page-change-twice", "W-FETCH-8", "PROTOCOL", page + b"\x02\x08\x01\x00\x00\x00\x08\x01\x00\x00\x00")
    liked = page + b"\x01\x08\x00\x00\x00"
    bad("page-reactions-33", "W-FIELD-4", "LIMIT", liked + b"\x21" + b"\x01x\x01\x00" * 33)
    bad("page-emoji-65", "W-FIELD-4", "LIMIT", liked + b"\x01" + m.data(b"x" * 65) + b"\x01\x00")
    bad("page-emoji-not-utf8", "W-FIELD-3", "BAD_UTF8", liked + b"\x01\x01\xff\x01\x00")
    bad("page-reaction-own-2", "W-FIELD-2", "PROTOCOL", liked + b"\x01\x01x\x01\x02")
    listed = b"\x60\x00\x03" + channel + b"\x0a"
    one = b"\x01\x08" + bytes(9)  # event 8
    bad("list-limit-51", "W-FIELD-4", "LIMIT", b"\x20\x00\x03" + channel + b"\x33\x00", request=3)
    bad("list-flags-3", "W-FRAME-6", "PROTOCOL", b"\x20\x03\x03" + channel + b"\x01\x00", request=3)
    bad("listed-51", "W-FIELD-4", "LIMIT", listed + b"\x33" + (b"\x08" + bytes(9)) * 51 + b"\x00")
    bad("listed-other-change", "W-LIST-3", "PROTOCOL", listed + one + b"\x01\x07\x01\x00\x00\x00")
    bad("history-limit-201", "W-FIELD-4", "LIMIT", b"\x2e\x00\x03" + channel + b"\x00\x01" + m.varint(201), request=3)
    history = b"\x6e\x00\x03" + channel + b"\x0a"  # the head is 10; `after`, `last` and `messages` follow
    bad("history-page-inverted", "W-HIST-5", "PROTOCOL", history + b"\x09\x08\x00\x00\x00")
    bad("history-page-beyond-head", "W-HIST-5", "PROTOCOL", history + b"\x07\x0b\x00\x00\x00")
    bad("history-page-event-before-range", "W-HIST-5", "PROTOCOL", history + b"\x08\x0a\x00" + one + b"\x00")
    bad("history-page-event-after-range", "W-HIST-5", "PROTOCOL", history + b"\x00\x07\x00" + one + b"\x00")
    bad("history-page-event-twice", "W-HIST-5", "PROTOCOL", history + b"\x07\x0a\x00\x02" + one[1:] * 2 + b"\x00")
    bad("history-page-other-change", "W-HIST-5", "PROTOCOL", history + b"\x07\x0a\x00" + one + b"\x01\x09\x01\x00\x00\x00")
    bad("synced-201", "W-FIELD-4", "LIMIT", b"\x51\x00\x04\x08" + m.varint(201) + bytes(40 * 201))
    for flag, value in ((0, 0), (1, 4), (2, 2**48), (3, 2), (4, 2), (5, 2), (6, 0)):
        raw = b"\x1c\x00\x09" + channel + bytes([flag]) + m.varint(value)
        bad(f"flag-{flag}-{value}", "W-FIELD-2", "PROTOCOL", raw, request=9)
    bad("mentions-limit-0", "W-FIELD-4", "LIMIT", b"\x1d\x00\x09\x00\x00", request=9)
    bad("mentions-page-201", "W-FIELD-4", "LIMIT", b"\x5d\x00\x09" + m.varint(201) + bytes(18 * 201))
    bad("digest-own", "W-DIG-2", "PROTOCOL", b"\x4a\x00" + channel + b"\x01\x02\x01\x02\x01\x03\xe2\x9d\xa4\x01\x03")
    bad("audience-33", "W-FIELD-4", "LIMIT", b"\x4b\x00" + channel + b"\x01\x01" + m.varint(33) + bytes(2 * 33))
    bad("seen-by-101", "W-FIELD-4", "LIMIT", b"\x5e\x00" + channel + m.varint(101) + bytes(3 * 101))
    bad("typing-flag", "W-FRAME-6", "PROTOCOL", b"\x06\x02" + channel)
    bad("typing-update-17", "W-FIELD-4", "LIMIT", b"\x48\x00" + channel + b"\x11" + bytes(range(1, 18)))
    bad("typing-update-member-2-32", "W-FIELD-2", "PROTOCOL", b"\x48\x00" + channel + b"\x01" + m.varint(2**32))
    bad("presence-201", "W-FIELD-4", "LIMIT", b"\x18\x00\x09" + m.varint(201) + bytes(16 * 201), request=9)
    bad("presence-count-beyond-end", "W-FIELD-1", "PROTOCOL", b"\x18\x00\x09\x02" + bytes(31), request=9)
    bad("presence-update-201", "W-FIELD-4", "LIMIT", b"\x58\x01" + m.varint(201) + bytes(23 * 201))
    bad("goaway-9", "W-FIELD-4", "LIMIT", b"\x46\x00\x00\x09" + bytes(10))
    return rows


def unknown(m):
    """Types of later versions: skipped, or answered by UNSUPPORTED if they are requests."""
    return [
        {"name": "server-type", "spec": "W-TYPE-3", "hex": m.spaced(m.framed(b"\x7f\x55\x01\x02")), "request": None},
        {"name": "client-type", "spec": "W-TYPE-3", "hex": m.spaced(m.framed(b"\x0f\x00")), "request": None},
        {"name": "reserved-json", "spec": "W-TYPE-3", "hex": m.spaced(m.framed(b"\x7b\x00\x01")), "request": None},
        {"name": "request", "spec": "W-TYPE-3", "hex": m.spaced(m.framed(b"\x3f\x01\x25\xff")), "request": 37},
        {"name": "request-extended", "spec": "W-TYPE-2",
         "hex": m.spaced(m.framed(b"\x3f\x80\x02\xff\xff\x25")), "request": 37},
        {"name": "later-request", "spec": "W-TYPE-3", "hex": m.spaced(m.framed(b"\x3e\x00\x40\x64")), "request": 100},
    ]


# ---- ids ------------------------------------------------------------------------------------------------------------

def user_id(issuer, subject):
    return hashlib.sha256(b"throng-user\0" + issuer.encode() + b"\0" + subject.encode()).digest()[:16]


def direct_id(a, b, tenant=0):
    named = min(a, b) + max(a, b) + (tenant.to_bytes(4, "big") if tenant else b"")
    raw = hashlib.sha256(b"throng-direct\0" + named).digest()[:16]
    return bytes([raw[0] | 0x80]) + raw[1:]


def slot(raw):
    value = 0xCBF29CE484222325
    for byte in raw:
        value = (value ^ byte) * 0x100000001B3 % 2**64
    return (value ^ value >> 16 ^ value >> 32 ^ value >> 48) & 0xFFFF


def ids():
    rows = []
    for issuer, subject in (("throng", "alice"), ("throng", "bob"), ("https://id.example", "üser 7"), ("", "")):
        raw = user_id(issuer, subject)
        rows.append({"spec": "W-ID-1", "issuer": issuer, "subject": subject, "user": raw.hex()})
    alice, bob = user_id("throng", "alice"), user_id("throng", "bob")
    erin = user_id("throng", "erin")  # hashes of her pairs have the first bit 0 or 1
    for a, b in ((alice, bob), (bob, alice), (alice, alice), (bob, erin), (erin, alice), (erin, erin)):
        rows.append({"spec": "W-ID-2", "users": [a.hex(), b.hex()], "tenant": 0, "channel": direct_id(a, b).hex()})
    for tenant in (1, 2**32 - 1):
        channel = direct_id(bob, alice, tenant).hex()
        rows.append({"spec": "W-ID-2", "users": [bob.hex(), alice.hex()], "tenant": tenant, "channel": channel})
    for raw in (bytes(16), alice, bob, direct_id(alice, bob), bytes(range(16)), b"\xff" * 16):
        shards = {str(n): slot(raw) * n // 65536 for n in (1, 64, 65536)}
        rows.append({"spec": "W-ID-3", "id": raw.hex(), "slot": slot(raw), "shard": shards})
    device, text = b"\x01\x23\x45\x67\x89\xab\xcd\xef", "0123456789abcdef"
    for raw, kind in ((alice, "user"), (direct_id(alice, bob), "channel"), (device, "device"), (bytes(8), "device")):
        rows.append({"spec": "W-ID-4", "type": kind, "hex": raw.hex(" "), "text": raw.hex()})
    upper, dashed = text.upper(), "01234567-89abcdef"
    for wrong in ("", "7", text[1:], text + "0", "0x" + text[2:], upper, dashed, " " + text[1:], "+" + text[1:], text * 2):
        rows.append({"spec": "W-ID-4", "type": "device", "error": wrong})
    for ts, seq in ((1_700_000_000_000, 7), (1, 2**62 - 1)):
        text = f"{ts:012x}{seq:016x}{alice.hex()}"
        seq = seq if seq < 2**53 else str(seq)
        rows.append({"spec": "W-ID-5", "ts": ts, "seq": seq, "channel": alice.hex(), "text": text})
    return rows


# ---- state traces ---------------------------------------------------------------------------------------------------

def trace(m, about, spec, steps):
    rows = []
    for side, kind, fields in steps:
        raw = fields if isinstance(fields, bytes) else m.frame(kind, **fields)
        rows.append({"from": side, "type": kind, "hex": m.spaced(raw)})
    import json
    body = ",\n".join("    " + json.dumps(row) for row in rows)
    return f'{{\n  "about": {json.dumps(about)},\n  "spec": {json.dumps(spec)},\n  "steps": [\n{body}\n  ]\n}}\n'


def traces(m):
    client, server = "client", "server"
    opening = [
        (client, "HELLO", {"version_min": 1, "version_max": 1, "client": "demo/10"}),
        (client, "AUTH", {"invisible": False, "token": b"jwt".hex(), "ticket": ""}),
        (server, "WELCOME", welcome(m)),
    ]
    event = {"kind": 0, "sender": 3, "ts": m.TS, "origin": None, "attributes": {}, "body": b"hello".hex()}
    sent = {"channel": m.CHANNEL, "client_msg_id": 1, **FIRST_TRY, "kind": 0, "attributes": {}, "body": b"hello".hex()}
    ack = {"channel": m.CHANNEL, "client_msg_id": 1, "seq": 8, "ts": m.TS}

    def close(code, reason=""):
        rule = "reauthenticate" if code == 20 else "give up"
        return (server, "CLOSE", {"code": code, "rule": rule, "retry_after_ms": 0, "reason": reason})

    def publish_error(number, code):
        scope = {"channel": m.CHANNEL, "client_msg_id": number}
        return (server, "ERROR", {"scope": scope, "code": code, "rule": "give up", "retry_after_ms": 0, "detail": ""})

    subscribing = [
        (client, "SUBSCRIBE", {"digests": False, "request": 2, "channel": m.CHANNEL, "after": 5, "epoch": 1}),
        (server, "SUBSCRIBED", {"request": 2, "channel": m.CHANNEL, "head": 7, "messages": 5, "member": 3}),
    ]
    fetching = [
        (client, "FETCH", {"request": 3, "channel": m.CHANNEL, "after": 5, "epoch": 1, "limit": 2,
                           "freshness": {"at_least": 7}, "current": False}),
        (server, "PAGE", {"request": 3, "channel": m.CHANNEL, "head": 7, "first": 6, "messages": 3, "events": [event, event],
                          "changes": []}),
    ]
    own = {**event, "origin": {"device": "0000000000000007", "client_msg_id": 1}}
    named = {"1": "Book club".encode().hex()}

    def status(status, at):
        return {"user": m.USER_B, "status": status, "last_active_at": at}

    return {
        "changes": changes(m, opening, event, sent, publish_error),
        "send-and-receive": ("A session subscribes, fetches the events it missed, sends, and receives its own event.",
                             ["W-ORD-1", "W-ORD-2", "W-SUB-1", "W-PUB-2", "W-DEL-2", "W-DEL-3"],
                             [*opening, *subscribing, *fetching,
                              (client, "PUBLISH", sent),
                              (server, "DELIVER", {"channel": m.CHANNEL, "seq": 8, **own}),
                              (server, "ACK", {"duplicate": False, **ack}),
                              (client, "CLOSE", {"code": 0, "rule": "give up", "retry_after_ms": 0, "reason": ""})]),
        "retry": ("The answer to a send was lost: the retry gets the original number; another body is a conflict; a "
                  "forgotten id has an unknown outcome.",
                  ["W-PUB-3", "W-PUB-4", "W-PUB-5", "W-PUB-6"],
                  [*opening,
                   (client, "PUBLISH", {**sent, "client_msg_id": 20}),
                   (server, "ACK", {"duplicate": True, **{**ack, "client_msg_id": 20}}),
                   (client, "PUBLISH", {**sent, "client_msg_id": 20, "body": b"other".hex()}),
                   publish_error(20, 63),
                   (client, "PUBLISH", {**sent, "client_msg_id": 1}),
                   publish_error(1, 64)]),
        "lagged": ("Deliveries were dropped: LAGGED announces this, and FETCH closes the gap.",
                   ["W-LAG-1", "W-LAG-2", "W-DEL-4"],
                   [*opening, *subscribing,
                    (server, "LAGGED", {"channel": m.CHANNEL, "head": 7}),
                    *fetching,
                    (server, "DELIVER", {"channel": m.CHANNEL, "seq": 8, **event})]),
        "reset": ("A cursor of an older epoch cannot be continued: start over with the new epoch. Later the server ends the "
                  "subscription, and the client subscribes again from its cursor.",
                  ["W-RST-1", "W-RST-2", "W-RST-3"],
                  [*opening,
                   (client, "SUBSCRIBE", {"digests": False, "request": 2, "channel": m.CHANNEL, "after": 5, "epoch": 0}),
                   (server, "RESET", {"request": 2, "channel": m.CHANNEL, "epoch": 1, "floor": 1, "head": 7}),
                   (client, "SUBSCRIBE", {"digests": False, "request": 3, "channel": m.CHANNEL, "after": 0, "epoch": 1}),
                   (server, "SUBSCRIBED", {"request": 3, "channel": m.CHANNEL, "head": 7, "messages": 5, "member": 3}),
                   (client, "SYNC", {"newest": False, "request": 4, "after": 9, "epoch": 0, "limit": 50}),
                   (server, "RESET", {"request": 4, "epoch": 1, "user_seq": 3}),
                   (client, "SYNC", {"newest": False, "request": 5, "after": 0, "epoch": 1, "limit": 50}),
                   (server, "SYNCED", {"request": 5, "cursor": 3, "more": False, "entries": [
                       {"channel": m.CHANNEL, "state": 0, "class": "group", "peer": None, "head": 7, "messages": 5,
                        "read": 7, "read_messages": 5, "own": 0, "mentions": 0, "replies": 0, "reply_mentions": 0, "muted_until": 0, "user_seq": 3}]}),
                   (server, "RESET", {"channel": m.CHANNEL}),
                   (client, "SUBSCRIBE", {"digests": False, "request": 6, "channel": m.CHANNEL, "after": 7, "epoch": 1}),
                   (server, "SUBSCRIBED", {"request": 6, "channel": m.CHANNEL, "head": 7, "messages": 5, "member": 3})]),
        "channels": ("Open a direct channel twice (harmless), create a group, add, list, remove; two ids that CREATE refuses.",
                     ["W-CH-1", "W-CH-2", "W-CH-3", "W-CH-6", "W-MEM-1"],
                     [*opening,
                      (client, "OPEN", {"encrypted": False, "request": 1, "peer": m.USER_B}),
                      (server, "CHANNEL", {"request": 1, "channel": direct(m), "class": "direct", "head": 2, "member": 1}),
                      (client, "OPEN", {"encrypted": False, "request": 2, "peer": m.USER_B}),
                      (server, "CHANNEL", {"request": 2, "channel": direct(m), "class": "direct", "head": 2, "member": 1}),
                      (client, "CREATE", {"request": 3, "channel": m.GROUP, "class": "direct", "members": [m.USER_B]}),
                      (server, "ERROR", {"scope": {"request": 3}, "code": 61, "rule": "give up", "retry_after_ms": 0, "detail": ""}),
                      (client, "CREATE", {"request": 4, "channel": m.GROUP, "class": "group", "members": []}),
                      (server, "CHANNEL", {"request": 4, "channel": m.GROUP, "class": "group", "head": 1, "member": 1}),
                      (client, "JOIN", {"request": 5, "channel": m.GROUP, "user": m.USER_B}),
                      (server, "CHANNEL", {"request": 5, "channel": m.GROUP, "class": "group", "head": 2, "member": 2}),
                      (client, "MEMBERS", {"request": 6, "channel": m.GROUP, "after": 0, "limit": 200, "list": "present"}),
                      (server, "MEMBERS_PAGE", {"request": 6, "channel": m.GROUP, "more": False, "members": [
                          {"member": 1, "user": m.USER_A, "role": "owner", "until": 0},
                          {"member": 2, "user": m.USER_B, "role": "member", "until": 0}]}),
                      (client, "LEAVE", {"request": 7, "channel": m.GROUP, "user": m.USER_B}),
                      (server, "CHANNEL", {"request": 7, "channel": m.GROUP, "class": "group", "head": 3, "member": 2}),
                      (client, "CREATE", {"request": 8, "channel": direct(m), "class": "group", "members": []}),
                      (server, "ERROR", {"scope": {"request": 8}, "code": 66, "rule": "give up", "retry_after_ms": 0, "detail": ""}),
                      (client, "CREATE", {"request": 9, "channel": "ff" * 16, "class": "open", "members": []}),
                      (server, "ERROR", {"scope": {"request": 9}, "code": 66, "rule": "give up", "retry_after_ms": 0, "detail": ""})]),
        "settings": (
            "An owner names a group, appoints an admin and bans another member, who cannot be added again.",
            ["W-SET-1", "W-SET-4", "W-SET-5", "W-MOD-1", "W-MOD-3", "W-MOD-5", "W-MEM-3"],
            [*opening,
             (client, "CONFIGURE", {"request": 1, "channel": m.GROUP, "settings": named}),
             (server, "CHANNEL", {"request": 1, "channel": m.GROUP, "class": "group", "head": 4, "member": 1}),
             (client, "MODERATE", {"request": 2, "channel": m.GROUP, "user": m.USER_B, "measure": "role", "role": "admin",
                                   "until": None}),
             (server, "CHANNEL", {"request": 2, "channel": m.GROUP, "class": "group", "head": 5, "member": 2}),
             (client, "MODERATE", {"request": 3, "channel": m.GROUP, "user": "c3" * 16, "measure": "ban", "role": None,
                                   "until": 2**48 - 1}),
             (server, "CHANNEL", {"request": 3, "channel": m.GROUP, "class": "group", "head": 7, "member": 3}),
             (client, "JOIN", {"request": 4, "channel": m.GROUP, "user": "c3" * 16}),
             (server, "ERROR", {"scope": {"request": 4}, "code": 68, "rule": "give up", "retry_after_ms": 0, "detail": ""}),
             (client, "MEMBERS", {"request": 5, "channel": m.GROUP, "after": 0, "limit": 200, "list": "banned"}),
             (server, "MEMBERS_PAGE", {"request": 5, "channel": m.GROUP, "more": False, "members": [
                 {"member": 3, "user": "c3" * 16, "role": "member", "until": 2**48 - 1}]}),
             (client, "DESCRIBE", {"request": 6, "channel": m.GROUP}),
             (server, "SETTINGS", {"request": 6, "channel": m.GROUP, "class": "group", "head": 7, "member": 1,
                                   "role": "owner", "until": 0, "settings": named}),
             (client, "FETCH", {"request": 7, "channel": m.GROUP, "after": 3, "epoch": 1, "limit": 200,
                                "freshness": "linearizable", "current": False}),
             (server, "PAGE", {"request": 7, "channel": m.GROUP, "head": 7, "first": 4, "messages": 0, "changes": [], "events": [
                 {**event, "kind": 6, "sender": 1, "body": m.numbered(named).hex()},
                 {**event, "kind": 7, "sender": 1, "body": m.USER_B + "00000002" + "02" + "00" * 7},
                 {**event, "kind": 7, "sender": 1, "body": "c3" * 16 + "00000003" + "00" + "02" + "ff" * 6},
                 {**event, "kind": 2, "sender": 1, "body": "c3" * 16 + "00000003"}]})]),
        "typing-and-presence": (
            "Two members type, one sends and one stops. A watched user is asked for elsewhere, comes online and logs out.",
            ["W-TYP-2", "W-TYP-3", "W-TYP-4", "W-PRES-1", "W-PRES-3"],
            [*opening, *subscribing,
             (client, "TYPING", {"stopped": False, "channel": m.CHANNEL}),
             (server, "TYPING_UPDATE", {"channel": m.CHANNEL, "members": [3]}),
             (server, "TYPING_UPDATE", {"channel": m.CHANNEL, "members": [2, 3]}),
             (client, "PUBLISH", sent),
             (server, "DELIVER", {"channel": m.CHANNEL, "seq": 8, **own}),
             (server, "ACK", {"duplicate": False, **ack}),
             (server, "TYPING_UPDATE", {"channel": m.CHANNEL, "members": [2]}),
             (server, "TYPING_UPDATE", {"channel": m.CHANNEL, "members": []}),
             (client, "PRESENCE", {"invisible": False, "request": 4, "users": [m.USER_B]}),
             (server, "PRESENCE_UPDATE", {"request": 4, "users": [status("unknown", 0)]}),
             (server, "PRESENCE_UPDATE", {"request": None, "users": [status("offline", m.TS)]}),
             (server, "PRESENCE_UPDATE", {"request": None, "users": [status("online", m.TS + 5000)]}),
             (server, "PRESENCE_UPDATE", {"request": None, "users": [status("offline", m.TS + 9000)]})]),
        "liveness": ("A PING may request an answer or not; a drain is announced.",
                     ["W-HB-1", "W-HB-3", "W-GO-1", "W-CLOSE-1"],
                     [*opening,
                      (client, "PING", {"wants_answer": False, "nonce": 0}),
                      (client, "PING", {"wants_answer": True, "nonce": 7}),
                      (server, "PONG", {"nonce": 7}),
                      (server, "PING", {"wants_answer": True, "nonce": 8}),
                      (client, "PONG", {"nonce": 8}),
                      (server, "GOAWAY", {"after_ms": 3000, "endpoints": ["wss://b.example/v1/ws"], "ticket": ""}),
                      (client, "PUBLISH", sent),
                      (server, "ACK", {"duplicate": False, **ack}),
                      (client, "CLOSE", {"code": 0, "rule": "give up", "retry_after_ms": 0, "reason": ""}),
                      close(0)]),
        "unknown-request": ("A request and a frame of later versions: one is refused, the other skipped.",
                            ["W-TYPE-2", "W-TYPE-3", "W-ERR-1"],
                            [*opening,
                             (client, None, m.framed(b"\x3f\x00\x25")),
                             (server, "ERROR", {"scope": {"request": 37}, "code": 61, "rule": "give up", "retry_after_ms": 0, "detail": ""}),
                             (client, None, m.framed(b"\x0f\x00")),
                             (client, "PING", {"wants_answer": True, "nonce": 1}),
                             (server, "PONG", {"nonce": 1})]),
        "limit-in-request": ("A list above its limit fails its request, not the session.", ["W-ERR-4", "W-FIELD-4"],
                             [*opening,
                              (client, None, m.framed(b"\x11\x00\x04\x00\x01" + m.varint(201))),
                              (server, "ERROR", {"scope": {"request": 4}, "code": 66, "rule": "give up", "retry_after_ms": 0, "detail": ""}),
                              (client, "PING", {"wants_answer": True, "nonce": 1}),
                              (server, "PONG", {"nonce": 1})]),
        "early-publish": ("Nothing but HELLO, AUTH and CLOSE before WELCOME.", ["W-ORD-3"],
                          [*opening[:1], (client, "PUBLISH", sent), close(20)]),
        "early-ping": ("A PING before WELCOME is refused too.", ["W-ORD-3"],
                       [*opening[:2], (client, "PING", {"wants_answer": False, "nonce": 0}), close(20)]),
        "second-hello": ("HELLO twice.", ["W-ORD-1"], [opening[0], opening[0], close(2)]),
        "auth-first": ("AUTH before HELLO.", ["W-ORD-1"], [opening[1], close(2)]),
        "second-auth": ("AUTH twice.", ["W-ORD-4"], [*opening, opening[1], close(23)]),
        "wrong-side": ("A client sends a server's frame.", ["W-TYPE-4"],
                       [*opening, (client, "ACK", {"duplicate": False, **ack}), close(2)]),
        "no-version": ("No version in common.", ["W-VER-1"],
                       [(client, "HELLO", {"version_min": 2, "version_max": 3, "client": "demo/20"}), opening[1], close(5)]),
        "bad-varint": ("A broken frame ends the session with the code of its fault.", ["W-ERR-4", "W-VAR-2"],
                       [*opening, (client, None, m.framed(b"\x08\x00\x40\x2a")), close(2)]),
    }


def changes(m, opening, event, sent, publish_error):
    """The trace of edits, deletions and reactions."""
    client, server, steps = "client", "server", []

    def send(number, kind, target, body, seq=None, code=None):
        attributes = {"1": f"{target:02x}"} if target else {}
        fields = {"client_msg_id": number, "kind": kind, "attributes": attributes, "body": body}
        steps.append((client, "PUBLISH", {**sent, **fields}))
        ack = {"duplicate": False, "channel": m.CHANNEL, "client_msg_id": number, "seq": seq, "ts": m.TS}
        steps.append((server, "ACK", ack) if seq else publish_error(number, code))

    def fetch(request, current, events, changes):
        steps.append((client, "FETCH", {"request": request, "channel": m.CHANNEL, "after": 7, "epoch": 1, "limit": 2,
                                        "freshness": "linearizable", "current": current}))
        steps.append((server, "PAGE", {"request": request, "channel": m.CHANNEL, "head": 13, "first": 8, "messages": 5,
                                       "events": events, "changes": changes}))

    hello, bye, better = (text.encode().hex() for text in ("hello", "bye", "hello!"))
    event = {**event, "origin": {"device": "0000000000000007", "client_msg_id": 1}}
    gone = {**event, "origin": {"device": "0000000000000007", "client_msg_id": 2}, "body": ""}
    erased = {"seq": 9, "state": "erased", "by": 0, "replies": 0, "reactions": []}
    send(1, 0, 0, hello, seq=8)
    send(2, 0, 0, bye, seq=9)
    send(3, 3, 8, better, seq=10)
    send(4, 5, 8, m.reaction(1, "👍"), seq=11)
    send(5, 5, 8, m.reaction(1, "👍"), code=70)
    send(6, 5, 9, m.reaction(1, "👍"), seq=12)
    send(7, 4, 9, "", seq=13)
    send(8, 3, 9, better, code=69)
    send(9, 3, 10, better, code=69)
    fetch(1, False, [event, gone], [erased])
    fetch(2, True, [{**event, "body": better}, gone], [
        {"seq": 8, "state": "edited", "by": 10, "replies": 0, "reactions": [{"emoji": "👍", "count": 1, "own": True}]}, {**erased, "by": 13}])
    return ("A member edits a message, reacts to it twice (refused), deletes another, and changes events that are no "
            "messages (refused). Then it reads both messages as they were sent, and as they are now.",
            ["W-CHG-2", "W-CHG-4", "W-CHG-5", "W-CHG-6", "W-FETCH-6", "W-FETCH-7"], [*opening, *steps])


def direct(m):
    return direct_id(bytes.fromhex(m.USER_A), bytes.fromhex(m.USER_B)).hex()
