"""The JSON form (SPEC §19) of the frames in valid.json, and texts that only people write."""

import base64

LABELS = {0: "normal", 1: "going_away", 41: "busy", 61: "unsupported", 62: "not_found"}
KINDS = "message joined left edit delete reaction settings role pin call accepted closed commit devices relay".split()
ROLES = "member owner admin reader".split()
LEVELS = "all mentions none every".split()
FLAGS = {2: "muted_until", 3: "archived", 4: "marked_unread", 5: "accepted"}


def encoded(hexadecimal):
    return base64.b64encode(bytes.fromhex(hexadecimal)).decode()


def opaque(raw):
    """W-JSON-4."""
    if all(byte >= 0x20 or byte in b"\t\n\r" for byte in raw):
        try:
            return {"text": raw.decode()}
        except UnicodeDecodeError:
            pass
    return {"data": encoded(raw.hex())}


def settings(values):
    """W-JSON-8, for the settings in valid.json."""
    forms = {
        "1": ("name", bytes.decode),
        "4": ("post", lambda raw: ROLES[raw[0]]),
        "8": ("slow_mode_s", lambda raw: raw[0] if raw else 0),
    }
    return {forms[id][0]: forms[id][1](bytes.fromhex(value)) for id, value in values.items()}


def attributes(values):
    """W-JSON-8, for the attributes in valid.json, whose numbers all have one byte."""
    names = {"1": "target", "2": "thread", "3": "reply_to"}
    result = {names[id]: int(value, 16) for id, value in values.items() if id in names}
    if "4" in values:
        result["mentions"] = list(bytes.fromhex(values["4"]))
    if others := {id: encoded(value) for id, value in values.items() if int(id) >= 64}:
        result["attributes"] = others
    return result


def body(fields):
    """W-JSON-8."""
    raw = bytes.fromhex(fields["body"])
    member = {"user": raw[:16].hex(), "member": int.from_bytes(raw[16:20], "big")}
    match fields["kind"]:
        case 0 | 3 | str():
            return opaque(raw)
        case 1:
            return member
        case 4:
            return {}
        case 5:
            return {"text": raw[1:].decode(), "added": raw[0] == 1}
        case 6 if len(raw) == 2 + raw[1]:
            return {"settings": settings({str(raw[0]): raw[2:].hex()})}
        case 7 if len(raw) == 28:
            restriction = {1: "muted_until", 2: "banned_until"}[raw[21]]
            return {**member, "role": ROLES[raw[20]], restriction: int.from_bytes(raw[22:], "big")}
        case 8:
            return {"added": raw == b"\1"}
    return {"data": encoded(fields["body"])}


def inbox_row(fields):
    state = fields["state"]
    consent = {0x40: {"is_request": True}, 0x80: {"is_awaited": True}}.get(state & 0xC0, {})
    return {"has_left": bool(state & 1), "archived": bool(state & 2), "marked_unread": bool(state & 4),
            "notify": LEVELS[state >> 3 & 3], "is_large": bool(state & 0x20), **consent,
            "unread": max(0, fields["messages"] - fields["read_messages"] - fields["own"]), "unread_replies": fields["replies"]}


def flag(number, value):
    return {"notify": LEVELS[value]} if number == 1 else {FLAGS[number]: value if number == 2 else bool(value)}


def form(fields):
    """Turns the fields of the binary form into those of the JSON form."""
    result = {}
    for name, value in fields.items():
        if value is None or (name == "first" and "events" in fields):
            continue
        if name == "body":
            result.update(body(fields))
        elif name == "kind" and isinstance(value, int) and value < len(KINDS):
            result[name] = KINDS[value]
        elif name == "attributes":
            result.update(attributes(value))
        elif name == "settings":
            result[name] = settings(value)
        elif name in ("state", "replies") and "user_seq" in fields:
            result.update(inbox_row(fields))
        elif name in ("flag", "value"):
            result.update(flag(fields["flag"], fields["value"]))
        elif name == "token":
            result[name] = bytes.fromhex(value).decode()
        elif name in ("ticket", "last_resort", "package", "user_key", "data", "segment", "signature"):
            result[name] = encoded(value)
        elif name in ("packages", "segments"):
            result[name] = [encoded(item) for item in value]
        elif name == "code":
            result[name] = LABELS.get(value, value)
        elif name == "scope":
            result.update({} if value == "session" else value)
        elif name == "freshness" and isinstance(value, dict):
            result.update(value)
        elif name == "events" and "first" in fields:
            result[name] = [form({"seq": fields["first"] + at, **event}) for at, event in enumerate(value)]
        elif isinstance(value, list):
            result[name] = [form(item) if isinstance(item, dict) else item for item in value]
        else:
            result[name] = value
    return result


def rows(m, valid):
    result = [{"name": row["name"], "spec": "W-JSON-2", "hex": row["hex"], "json": {"type": row["type"], **form(row["fields"])}}
              for row in valid]

    def short(kind, written, /, **defaults):
        raw = m.frame(kind, **{**written, **defaults})
        result.append({"name": f"short-{kind.lower()}", "spec": "W-JSON-5", "hex": m.spaced(raw), "json": {"type": kind, **written}})

    def bad(name, spec, code, says, written):
        result.append({"name": f"bad-{name}", "spec": spec, "code": code, "says": says, "json": written})

    at = {"channel": m.CHANNEL}
    short("HELLO", {}, version_min=1, version_max=1, client="")
    short("AUTH", {"token": "jwt"}, token=b"jwt".hex(), ticket="", invisible=False)
    short("PUBLISH", {**at, "client_msg_id": 1, "text": "hi"}, oldest=0, after=None, kind=0, attributes={}, body="6869",
          **{"try": False})
    short("FETCH", at, request=0, after=0, epoch=1, limit=50, freshness="linearizable", current=False)
    short("HISTORY", at, request=0, position=0, epoch=1, limit=50, freshness="linearizable", forward=False)
    short("SUBSCRIBE", at, request=0, after=0, epoch=1, digests=False)
    short("SYNC", {}, request=0, after=0, epoch=1, limit=50, newest=False)
    short("CREATE", at, request=0, members=[], **{"class": "group"})
    short("JOIN", at, request=0, user="00" * 16)
    short("MEMBERS", at, request=0, after=0, limit=50, list="present")
    short("PING", {}, wants_answer=False, nonce=0)
    short("CLOSE", {}, code=0, rule="give up", retry_after_ms=0, reason="")

    for name, given, meant in [("earliest", 10**11, 10**11), ("never", 2**53 - 1, 2**48 - 1)]:
        raw = m.frame("FLAG", **at, request=0, flag=2, value=meant)
        written = {"type": "FLAG", **at, "muted_until": given}
        result.append({"name": f"short-{name}", "spec": "W-JSON-9", "hex": m.spaced(raw), "json": written})

    sent = {"type": "PUBLISH", **at, "client_msg_id": 1}

    def words(name, kind, values, raw, **written):
        frame = m.frame("PUBLISH", **{**at, "client_msg_id": 1, "oldest": 0, "after": None, "try": False, "kind": KINDS.index(kind),
                                    "attributes": values, "body": raw})
        result.append({"name": f"words-{name}", "spec": "W-JSON-8", "hex": m.spaced(frame), "json": {**sent, "kind": kind, **written}})

    blob = "b1" * 16
    words("reaction", "reaction", {"1": "4100"}, "01f09f918d", target=256, text="👍")
    words("pin", "pin", {"1": "08"}, "01", target=8)
    words("reply", "message", {"2": "0801", "4": "0003", "7": ""}, "", thread=8, also_in_chat=True, mentions=[3, 0], silent=True)
    words("file", "message", {"6": blob + "06" + "010161" + "030105"}, "", files=[{"id": blob, "name": "a", "size": 5}])

    bad("list", "W-JSON-7", "PROTOCOL", "object", [])
    bad("no-type", "W-JSON-7", "PROTOCOL", "type", {})
    bad("type", "W-JSON-7", "UNSUPPORTED", "type", {"type": "publish"})
    bad("missing", "W-JSON-7", "PROTOCOL", "client_msg_id", {"type": "PUBLISH", **at})
    bad("misspelt", "W-JSON-7", "PROTOCOL", "txt", {**sent, "txt": "hi"})
    bad("id", "W-JSON-7", "PROTOCOL", "channel", {**sent, "channel": "general"})
    bad("two-bodies", "W-JSON-4", "PROTOCOL", "data", {**sent, "text": "hi", "data": "aGk="})
    bad("base64", "W-JSON-4", "PROTOCOL", "data", {**sent, "data": "hi there"})
    bad("attribute", "W-JSON-7", "PROTOCOL", "attributes", {**sent, "attributes": {"3": "5"}})
    bad("kind", "W-JSON-8", "PROTOCOL", "reaction", {**sent, "kind": "like"})
    bad("no-emoji", "W-JSON-8", "PROTOCOL", "text", {**sent, "kind": "reaction", "target": 8})
    bad("no-thread", "W-JSON-8", "PROTOCOL", "also_in_chat", {**sent, "also_in_chat": True})
    bad("setting", "W-JSON-8", "PROTOCOL", "slow_mode_s", {"type": "CONFIGURE", **at, "settings": {"title": "Hi"}})
    bad("two-flags", "W-JSON-8", "PROTOCOL", "exactly one", {"type": "FLAG", **at, "archived": True, "notify": "none"})
    bad("window", "W-JSON-7", "PROTOCOL", "oldest", {**sent, "oldest": 2})
    bad("rounded", "W-JSON-3", "PROTOCOL", "client_msg_id", {**sent, "client_msg_id": float(2**53)})
    bad("beyond-varints", "W-JSON-3", "PROTOCOL", "client_msg_id", {**sent, "client_msg_id": 2**62})
    bad("negative", "W-JSON-3", "PROTOCOL", "after", {"type": "SYNC", "after": -1})
    since = {"type": "LIST", **at, "selection": "since"}
    bad("seconds", "W-JSON-9", "LIMIT", "since", {**since, "since": 1_700_000_000})
    bad("microseconds", "W-JSON-9", "LIMIT", "since", {**since, "since": 10**15})
    bad("ban-in-seconds", "W-JSON-9", "LIMIT", "until", {"type": "MODERATE", **at, "measure": "ban", "until": 10**11 - 1})
    bad("mute-for-a-minute", "W-JSON-9", "LIMIT", "until", {"type": "MODERATE", **at, "measure": "mute", "until": 60_000})
    bad("flag-in-seconds", "W-JSON-9", "LIMIT", "muted_until", {"type": "FLAG", **at, "muted_until": 1})
    bad("limit", "W-JSON-7", "LIMIT", "limit", {"type": "SYNC", "limit": 201})
    bad("deep", "W-JSON-6", "LIMIT", "levels", {"type": [[[[[[[[0]]]]]]]]})
    return result
