#!/usr/bin/env python3
"""Creates the golden vectors from SPEC.md, independently of the Rust codec (standard library only).

    python3 make.py           write the files next to this script
    python3 make.py --check   exit 1 if they would change

The layouts below repeat the field tables of SPEC.md. tests/vectors.rs compares the files with the Rust codec, which
reveals mistakes in either.
"""

import hashlib
import json
import pathlib
import sys

HERE = pathlib.Path(__file__).parent
USER_A, USER_B = "a1" * 16, "b2" * 16
CHANNEL, GROUP = "41" * 16, "42" * 16  # first bit 0: random ids, not direct channels (W-ID-2)
TS = 1_700_000_000_000
SAFE = 2**53 - 1  # larger numbers are written as strings, for readers whose numbers are doubles


# ---- primitive fields (SPEC §4, §5) ---------------------------------------------------------------------------------

def varint(value):
    for size, prefix in ((1, 0), (2, 1), (4, 2), (8, 3)):
        if value < 1 << (8 * size - 2):
            return (value | prefix << (8 * size - 2)).to_bytes(size, "big")
    raise ValueError(value)


def long_varint(value, size):
    """Not the shortest form."""
    return (value | {2: 1, 4: 2, 8: 3}[size] << (8 * size - 2)).to_bytes(size, "big")


def u48(value):
    return value.to_bytes(6, "big")


def data(value):
    return varint(len(value)) + value


def text(value):
    return data(value.encode())


WRITE = {
    "varint": varint,
    "u8": lambda value: bytes([value]),
    "u48": u48,
    "id": bytes.fromhex,
    "device": bytes.fromhex,
    "bytes": lambda value: data(bytes.fromhex(value)),
    "text": text,
    "rest": bytes.fromhex,
    "class": lambda value: bytes([["direct", "group", "open"].index(value)]),
    "role": lambda value: bytes([["member", "owner", "admin", "reader"].index(value)]),
    "ids": lambda value: varint(len(value)) + b"".join(map(bytes.fromhex, value)),
    "numbers": lambda value: varint(len(value)) + b"".join(map(varint, value)),
    "status": lambda value: bytes([["unknown", "online", "offline"].index(value)]),
    "presences": lambda value: items(value, [("user", "id"), ("status", "status"), ("last_active_at", "u48")]),
    "states": lambda value: items(value, [("status", "status"), ("last_active_at", "u48")]),
    "texts": lambda value: varint(len(value)) + b"".join(map(text, value)),
    "members": lambda value: items(value, [("member", "varint"), ("user", "id"), ("role", "role"), ("until", "u48")]),
    "mentions": lambda value: items(value, [("number", "varint"), ("channel", "id"), ("seq", "varint")]),
    "marks": lambda value: items(value, [("member", "varint"), ("read", "varint"), ("received", "varint")]),
    "own": lambda value: bytes([["none", "added", "removed"].index(value)]),
    "tallies": lambda value: items(value, [
        ("seq", "varint"), ("target", "varint"), ("emoji", "text"), ("count", "varint"), ("own", "own")]),
    "reads": lambda value: items(value, [("seq", "varint"), ("count", "varint")]),
    "action": lambda value: bytes([["start", "join", "leave"].index(value)]),
    "participants": lambda value: items(value, [("user", "id"), ("device", "device"), ("party", "varint")]),
    "blobs": lambda value: varint(len(value)) + b"".join(map(WRITE["bytes"], value)),
    "devices": lambda value: items(value, [("device", "device"), ("stock", "varint"), ("package", "bytes")]),
    "holders": lambda value: items(value, [("user", "id"), ("changed", "u8")]),
    "entries": lambda value: varint(len(value)) + b"".join(map(entry, value)),
    "events": lambda value: varint(len(value)) + b"".join(map(event, value)),
    "numbered_events": lambda value: varint(len(value)) + b"".join(varint(one["seq"]) + event(one) for one in value),
    "changes": lambda value: varint(len(value)) + b"".join(map(change, value)),
    "settings": lambda value: data(numbered(value)),
}


def layout(fields, table):
    return b"".join(WRITE[kind](fields[name]) for name, kind in table)


def items(value, table):
    return varint(len(value)) + b"".join(layout(item, table) for item in value)


def entry(fields):
    """A row of the inbox (SPEC §11)."""
    peer = [("peer", "id")] if fields["class"] == "direct" else []
    numbers = ("head", "messages", "read", "read_messages", "own", "mentions", "replies", "reply_mentions", "muted_until", "user_seq")
    head = bytes.fromhex(fields["channel"]) + bytes([fields["state"]])
    return head + layout(fields, [("class", "class"), *peer, *((name, "varint") for name in numbers)])


# ---- events (SPEC §5) -----------------------------------------------------------------------------------------------

def event_head(fields):
    """Flags and kind field."""
    kind = fields["kind"]
    flags = min(kind, 7) | (0x08 if fields["attributes"] else 0) | (0x10 if fields.get("origin") else 0)
    return flags, bytes([kind]) if kind >= 7 else b""


def origin(fields):
    known = fields.get("origin")
    return bytes.fromhex(known["device"]) + varint(known["client_msg_id"]) if known else b""


def content(fields):
    """Attributes, if there are any. The body follows."""
    return data(numbered(fields["attributes"])) if fields["attributes"] else b""


def numbered(values):
    """Attributes or settings: numbers and values."""
    known = [(int(id), bytes.fromhex(value)) for id, value in values.items()]
    return b"".join(varint(id) + data(value) for id, value in known)


def event(fields):
    flags, kind = event_head(fields)
    head = bytes([flags]) + kind + varint(fields["sender"]) + u48(fields["ts"])
    return head + origin(fields) + content(fields) + data(bytes.fromhex(fields["body"]))


def change(fields):
    """What later events have changed in an event of a PAGE (SPEC §10)."""
    reactions = items([{**reaction, "own": int(reaction["own"])} for reaction in fields["reactions"]],
                      [("emoji", "text"), ("count", "varint"), ("own", "u8")])
    state = ["sent", "edited", "erased"].index(fields["state"])
    numbers = varint(fields["by"]) + varint(fields.get("replies", 0))
    return varint(fields["seq"]) + bytes([state]) + numbers + reactions


def reaction(adds, emoji):
    """The body of a reaction."""
    return (bytes([adds]) + emoji.encode()).hex()


# ---- frames (SPEC §6 to §14) ----------------------------------------------------------------------------------------

def varints(names):
    return [(name, "varint") for name in names.split()]


REQUEST = ("request", "varint")
PIECE = [*varints("id pieces commit_bytes"), ("added", "numbers"), ("data", "bytes")]
ID = ("channel", "id")
SIGNAL = [ID, ("user", "id"), ("device", "device"), ("call", "varint"), ("kind", "text"), ("body", "bytes")]
PLAIN = {  # types without flags, whose fields follow one another
    "HELLO": (0x01, [("version_min", "varint"), ("version_max", "varint"), ("client", "text")]),
    "UNSUBSCRIBE": (0x04, [ID]),
    "PONG": (0x09, [("nonce", "varint")]),
    "CREATE": (0x13, [REQUEST, ID, ("class", "class"), ("members", "ids")]),
    "JOIN": (0x15, [REQUEST, ID, ("user", "id")]),
    "LEAVE": (0x16, [REQUEST, ID, ("user", "id")]),
    "DESCRIBE": (0x19, [REQUEST, ID]),
    "CONFIGURE": (0x1A, [REQUEST, ID, ("settings", "settings")]),
    "MENTIONS": (0x1D, [REQUEST, ("before", "varint"), ("limit", "varint")]),
    "SIGNAL": (0x22, [REQUEST, *SIGNAL]),
    "SIGNALED": (0x4C, SIGNAL),
    "ONLINE": (0x24, [REQUEST, ID, ("users", "ids")]),
    "ONLINE_LIST": (0x64, [REQUEST, ("states", "states")]),
    "DEVICES": (0x26, [REQUEST, ("user", "id")]),
    "CLAIM": (0x27, [REQUEST, ("user", "id"), ("known", "numbers")]),
    "DEVICE_LIST": (0x66, [REQUEST, ("user_key", "bytes"), ("devices", "devices")]),
    "KEYS": (0x28, [REQUEST, ID, ("key", "varint")]),
    "COMMIT": (0x29, [REQUEST, ID, *varints("key_epoch changes piece"), *PIECE]),
    "READ_COMMIT": (0x2A, [REQUEST, ID, *varints("key_epoch piece")]),
    "COMMIT_PIECE": (0x6A, [REQUEST, *PIECE]),
    "ARCHIVE": (0x2B, [REQUEST, ("segment", "bytes"), ("signature", "bytes")]),
    "RELAY": (0x2D, [REQUEST, ("channel", "id"), ("data", "bytes")]),
    "READ_ARCHIVE": (0x2C, [REQUEST, ("from", "varint")]),
    "ARCHIVE_PAGE": (0x6C, [REQUEST, ("next", "varint"), ("segments", "blobs")]),
    "FLAG": (0x1C, [REQUEST, ID, ("flag", "u8"), ("value", "varint")]),
    "WELCOME": (0x40, [
        ("version", "varint"), ("version_max", "varint"), ("server", "text"), ("user", "id"), ("device", "device"),
        ("heartbeat_ms", "varint"), ("body_max", "varint"), ("frame_max", "varint"), ("inflight_max", "varint"),
        ("requests_max", "varint"), ("subscriptions_max", "varint"), ("rate", "varint"), ("burst", "varint"),
        ("epoch", "varint"), ("time_ms", "u48"), ("ticket", "bytes")]),
    "GOAWAY": (0x46, [("after_ms", "varint"), ("endpoints", "texts"), ("ticket", "bytes")]),
    "EXPIRING": (0x49, [("expires_in_ms", "varint")]),
    "RENEW": (0x21, [REQUEST, ("token", "bytes")]),
    "RENEWED": (0x61, [REQUEST]),
    "TYPING_UPDATE": (0x48, [ID, ("members", "numbers")]),
    "DIGEST": (0x4A, [ID, ("after", "varint"), ("last", "varint"), ("tallies", "tallies")]),
    "AUDIENCE": (0x4B, [ID, ("members", "varint"), ("online", "varint"), ("reads", "reads")]),
    "FLAGGED": (0x5C, [REQUEST]),
    "SEEN_BY": (0x5E, [ID, ("marks", "marks")]),
    "SUBSCRIBED": (0x52, [REQUEST, ID, ("head", "varint"), ("messages", "varint"), ("member", "varint")]),
    "SETTINGS": (0x59, [REQUEST, ID, ("class", "class"), ("head", "varint"), ("member", "varint"), ("role", "role"),
                        ("until", "u48"), ("settings", "settings")]),
    "CHANNEL": (0x53, [REQUEST, ID, ("class", "class"), ("head", "varint"), ("member", "varint")]),
}
FLAGGED = {  # types with a single flag, 0x01, which is shown as a field
    "AUTH": (0x02, "invisible", [("token", "bytes"), ("ticket", "bytes")]),
    "READ": (0x05, "received", [ID, ("seq", "varint"), ("messages", "varint")]),
    "TYPING": (0x06, "stopped", [ID]),
    "PING": (0x08, "wants_answer", [("nonce", "varint")]),
    "SYNC": (0x11, "newest", [REQUEST, ("after", "varint"), ("epoch", "varint"), ("limit", "varint")]),
    "SUBSCRIBE": (0x12, "digests", [REQUEST, ID, ("after", "varint"), ("epoch", "varint")]),
    "OPEN": (0x14, "encrypted", [REQUEST, ("peer", "id")]),
    "ENROLL": (0x25, "replaces", [REQUEST, ("batch", "varint"), ("last_resort", "bytes"), ("packages", "blobs")]),
    "KEY_STATE": (0x68, "stale", [REQUEST, *varints("key_epoch oldest changes head first_epoch first_seq tenant"), ("members", "holders")]),
    "PRESENCE": (0x18, "invisible", [REQUEST, ("users", "ids")]),
    "CALL": (0x23, "video", [REQUEST, ID, ("action", "action"), ("call", "varint"), ("party", "varint")]),
    "CALL_STATE": (0x63, "video", [REQUEST, ID, ("call", "varint"), ("participants", "participants")]),
    "ACK": (0x41, "duplicate", [ID, ("client_msg_id", "varint"), ("seq", "varint"), ("ts", "u48")]),
    "SYNCED": (0x51, "more", [REQUEST, ("cursor", "varint"), ("entries", "entries")]),
    "MENTIONS_PAGE": (0x5D, "more", [REQUEST, ("mentions", "mentions")]),
    "LISTED": (0x60, "more", [REQUEST, ID, ("head", "varint"), ("events", "numbered_events"), ("changes", "changes")]),
    "HISTORY_PAGE": (0x6E, "more", [REQUEST, ID, *varints("head after last messages"), ("events", "numbered_events"), ("changes", "changes")]),
    "MEMBERS_PAGE": (0x57, "more", [REQUEST, ID, ("members", "members")]),
}


def payload(name, fields):
    """Type, flags and fields."""
    if name in PLAIN:
        number, table = PLAIN[name]
        return bytes([number, 0]) + layout(fields, table)
    if name in FLAGGED:
        number, flag, table = FLAGGED[name]
        return bytes([number, int(fields[flag])]) + layout(fields, table)
    return {**globals(), "list": list_}[name.lower()](fields)


def publish(fields):
    flags, kind = event_head(fields)
    flags |= (0x20 if fields["try"] else 0) | (0x40 if fields["after"] is not None else 0)
    after = [] if fields["after"] is None else [("after", "varint")]
    table = [ID, ("client_msg_id", "varint"), ("oldest", "varint"), *after]
    return bytes([0x03, flags]) + kind + layout(fields, table) + content(fields) + bytes.fromhex(fields["body"])


def deliver(fields):
    flags, kind = event_head(fields)
    head = layout(fields, [ID, ("seq", "varint"), ("sender", "varint"), ("ts", "u48")])
    return bytes([0x43, flags]) + kind + head + origin(fields) + content(fields) + bytes.fromhex(fields["body"])


def read_update(fields):
    return bytes([0x47, 0]) + entry(fields)


def lagged(fields):
    if "user_seq" in fields:
        return bytes([0x44, 1]) + varint(fields["user_seq"])
    return bytes([0x44, 0]) + layout(fields, [ID, ("head", "varint")])


def reset(fields):
    if "request" not in fields:
        return bytes([0x45, 2]) + layout(fields, [ID])
    if "user_seq" in fields:
        return bytes([0x45, 1]) + layout(fields, [REQUEST, ("epoch", "varint"), ("user_seq", "varint")])
    table = [REQUEST, ID, ("epoch", "varint"), ("floor", "varint"), ("head", "varint")]
    return bytes([0x45, 0]) + layout(fields, table)


def presence_update(fields):
    is_change = fields["request"] is None
    return bytes([0x58, is_change]) + layout(fields, [*([] if is_change else [REQUEST]), ("users", "presences")])


def members(fields):
    which = ["present", "banned", "all"].index(fields["list"])
    return bytes([0x17, which]) + layout(fields, [REQUEST, ID, ("after", "varint"), ("limit", "varint")])


def moderate(fields):
    measure = ["role", "mute", "ban"].index(fields["measure"])
    change = ("until", "u48") if measure else ("role", "role")
    return bytes([0x1B, measure]) + layout(fields, [REQUEST, ID, ("user", "id"), change])


def read_events(number, position, flag, fields):
    """FETCH and HISTORY differ in the names of one field and of flag 0x04."""
    fresh = fields["freshness"]
    flags = {"stale": 0, "linearizable": 2}.get(fresh, 1) if isinstance(fresh, str) else 1
    table = [REQUEST, ID, (position, "varint"), ("epoch", "varint"), ("limit", "varint")]
    tail = varint(fresh["at_least"]) if flags == 1 else b""
    return bytes([number, flags | (0x04 if fields[flag] else 0)]) + layout(fields, table) + tail


def fetch(fields):
    return read_events(0x10, "after", "current", fields)


def history(fields):
    return read_events(0x2E, "position", "forward", fields)


def page(fields):
    numbers = [("head", "varint"), ("first", "varint"), ("messages", "varint")]
    return bytes([0x50, 0]) + layout(fields, [REQUEST, ID, *numbers, ("events", "events"), ("changes", "changes")])


def list_(fields):
    selection = ["pinned", "thread", "since"].index(fields["selection"])
    choice = [[("before", "varint")], [("before", "varint"), ("first", "varint")], [("since", "u48")]][selection]
    return bytes([0x20, selection]) + layout(fields, [REQUEST, ID, ("limit", "varint"), *choice])


def rule(fields):
    """Flags of ERROR and CLOSE: what the client does."""
    return ["retry", "resume", "reauthenticate", "give up"].index(fields["rule"]) << 2


def close(fields):
    table = [("code", "varint"), ("retry_after_ms", "varint"), ("reason", "text")]
    return bytes([0x0A, rule(fields)]) + layout(fields, table)


def error(fields):
    scope = fields["scope"]
    if scope == "session":
        head = bytes([0x42, rule(fields)])
    elif "request" in scope:
        head = bytes([0x42, 1 | rule(fields)]) + varint(scope["request"])
    else:
        head = bytes([0x42, 2 | rule(fields)]) + layout(scope, [ID, ("client_msg_id", "varint")])
    return head + layout(fields, [("code", "varint"), ("retry_after_ms", "varint"), ("detail", "text")])


def framed(body):
    return varint(len(body)) + body


def frame(kind, /, **fields):
    return framed(payload(kind, fields))


# ---- output ---------------------------------------------------------------------------------------------------------

def spaced(raw):
    return raw.hex(" ")


def jsonable(value):
    if isinstance(value, bool) or not isinstance(value, (int, dict, list)):
        return value
    if isinstance(value, int):
        return str(value) if value > SAFE else value
    if isinstance(value, dict):
        return {key: jsonable(item) for key, item in value.items()}
    return [jsonable(item) for item in value]


def dump(rows):
    return "[\n" + ",\n".join("  " + json.dumps(jsonable(row)) for row in rows) + "\n]\n"


def main():
    sys.path.insert(0, str(HERE))
    import cases
    files = cases.files(sys.modules[__name__])
    stale = [name for name, content in files.items()
             if not (HERE / name).exists() or (HERE / name).read_text() != content]
    if "--check" in sys.argv:
        print("\n".join(f"{name} is stale: run make.py" for name in stale))
        sys.exit(bool(stale))
    for name in stale:
        (HERE / name).write_text(files[name])
    print(f"{len(files)} files, {len(stale)} written")


if __name__ == "__main__":
    main()
