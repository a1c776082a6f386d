"""The JSON form (SPEC §19) of the frames in valid.json, and texts that only people write."""

import base64

LABELS = {0: "normal", 1: "going_away", 41: "busy", 61: "unsupported", 62: "not_found"}


def encoded(hexadecimal):
    return base64.b64encode(bytes.fromhex(hexadecimal)).decode()


def body(fields):
    """W-JSON-4."""
    raw = bytes.fromhex(fields["body"])
    if fields["kind"] in (0, 3) and all(byte >= 0x20 or byte in b"\t\n\r" for byte in raw):
        try:
            return {"text": raw.decode()}
        except UnicodeDecodeError:
            pass
    return {"data": encoded(fields["body"])}


def form(fields):
    """Turns the fields of the binary form into those of the JSON form."""
    result = {}
    for name, value in fields.items():
        if value is None or (name == "first" and "events" in fields):
            continue
        if name == "body":
            result.update(body(fields))
        elif name == "token":
            result[name] = bytes.fromhex(value).decode()
        elif name in ("ticket", "last_resort", "package", "user_key", "data", "segment", "signature"):
            result[name] = encoded(value)
        elif name in ("packages", "segments"):
            result[name] = [encoded(item) for item in value]
        elif name == "code":
            result.update(code=value, label=LABELS.get(value, "unknown"))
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
    short("SUBSCRIBE", at, request=0, after=0, epoch=1, digests=False)
    short("SYNC", {}, request=0, after=0, epoch=1, limit=50, newest=False)
    short("CREATE", at, request=0, members=[], **{"class": "group"})
    short("JOIN", at, request=0, user="00" * 16)
    short("MEMBERS", at, request=0, after=0, limit=50, list="present")
    short("PING", {}, wants_answer=False, nonce=0)
    short("CLOSE", {}, code=0, rule="give up", retry_after_ms=0, reason="")

    sent = {"type": "PUBLISH", **at, "client_msg_id": 1}
    bad("list", "W-JSON-7", "PROTOCOL", "object", [])
    bad("no-type", "W-JSON-7", "PROTOCOL", "type", {})
    bad("type", "W-JSON-7", "UNSUPPORTED", "type", {"type": "publish"})
    bad("missing", "W-JSON-7", "PROTOCOL", "client_msg_id", {"type": "PUBLISH", **at})
    bad("misspelt", "W-JSON-7", "PROTOCOL", "txt", {**sent, "txt": "hi"})
    bad("id", "W-JSON-7", "PROTOCOL", "channel", {**sent, "channel": "general"})
    bad("two-bodies", "W-JSON-4", "PROTOCOL", "data", {**sent, "text": "hi", "data": "aGk="})
    bad("base64", "W-JSON-4", "PROTOCOL", "data", {**sent, "data": "hi there"})
    bad("attribute", "W-JSON-7", "PROTOCOL", "attributes", {**sent, "attributes": {"3": "5"}})
    bad("window", "W-JSON-7", "PROTOCOL", "oldest", {**sent, "oldest": 2})
    bad("rounded", "W-JSON-3", "PROTOCOL", "client_msg_id", {**sent, "client_msg_id": float(2**53)})
    bad("beyond-varints", "W-JSON-3", "PROTOCOL", "client_msg_id", {**sent, "client_msg_id": 2**62})
    bad("negative", "W-JSON-3", "PROTOCOL", "after", {"type": "SYNC", "after": -1})
    bad("time", "W-JSON-3", "PROTOCOL", "since", {"type": "LIST", **at, "selection": "since", "since": 2**48})
    bad("limit", "W-JSON-7", "LIMIT", "limit", {"type": "SYNC", "limit": 201})
    bad("deep", "W-JSON-6", "LIMIT", "levels", {"type": [[[[[[[[0]]]]]]]]})
    return result
