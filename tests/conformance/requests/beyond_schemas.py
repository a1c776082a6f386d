"""The rules for requests that JSON Schema cannot state. A request that the schemas allow may be refused only for one of these."""

import json
import re
import unicodedata
from dataclasses import dataclass
from typing import Callable
from urllib.parse import unquote

# The statuses that blame the form of a request or one of its values.
MALFORMED = {400, 411, 412, 413, 414, 415, 422, 431}


@dataclass
class Rule:
    # The ids of its operations. Without any, it holds for all.
    operations: str
    # A pattern for the beginning of the refusal's `detail`.
    sentence: str
    # Whether a case can have broken it.
    fits: Callable = lambda case: True


def leaves(value, kind):
    if isinstance(value, dict):
        return leaves(list(value.values()), kind)
    if isinstance(value, list):
        return [leaf for item in value for leaf in leaves(item, kind)]
    return [value] if isinstance(value, kind) else []


def has_whole_float(case):
    return any(number.is_integer() for number in leaves(case.body, float))


def grows_in_nfc(case):
    return any(len(text) <= 64 < len(unicodedata.normalize("NFC", text)) for text in leaves(case.body, str))


def has_wide_characters(case):
    return not all(text.isascii() for text in leaves([case.body, case.query], str))


def may_be_illegible(case):
    return any(text and (max(text) >= "\U000f0000" or not re.search("[!-~]", text)) for text in leaves(case.body, str))


def has_decoded_path(case):
    return any(re.search("[^!-~]", unquote(text)) for text in leaves(case.path_parameters, str))


def repeats_a_file(case):
    return len({file["id"] for file in case.body["files"]}) < len(case.body["files"])


def count(case, *names):
    return sum(name in case.query for name in names)


POSITIONS = ["after", "cursor", "before", "around", "since"]

RULES = {
    # JSON Schema cannot tell 1.0 from 1.
    "an integer has no decimal point": Rule("", "Failed to deserialize .*: invalid type: floating point", has_whole_float),
    # The generator takes a valid value such as "a%ff" for an encoded one, and so sends another.
    "a percent sign in a path is encoded": Rule("", "Ids and names have only visible ASCII", has_decoded_path),
    # Lengths in bytes. `maxLength` counts characters.
    "a body has 16 KiB": Rule("", "The body is too long", lambda case: len(json.dumps(case.body)) > 16 * 1024),
    "texts are measured in UTF-8": Rule(
        "change_channel find_channel_records issue_token refresh_tokens set_channel_record subscribe_to_push",
        r".* (bytes|bytes in UTF-8|bytes, and no NUL)\b|A setting is given twice, or its text is far too long",
        has_wide_characters,
    ),
    "the attributes of a message share 1 KiB": Rule(
        "send_message",
        "The message cannot be sent: .*(long|bytes)|The attributes of a message",
        lambda case: case.body.get("attributes") or case.body.get("files"),
    ),
    "a setting of an app has 1 KiB": Rule("change_settings", "The value of .* has more than 1024 bytes"),
    "the operator limits the size of files": Rule("create_upload", r"A file has at most \d+ bytes"),
    # Relations between parameters, and between the items of a list.
    "an upload has a length or defers it": Rule(
        "create_upload",
        "Send Upload-Length, or",
        lambda case: "Upload-Length" not in case.headers and "Upload-Defer-Length" not in case.headers,
    ),
    "events have one position": Rule("read_events read_messages", "Give only one of", lambda case: count(case, *POSITIONS) > 1),
    "waiting needs after": Rule(
        "read_events",
        "`wait` needs `after`",
        lambda case: "after" not in case.query or count(case, *POSITIONS) > 1,
    ),
    "users are found in one way": Rule("find_users", "Pass one of", lambda case: count(case, "name", "ids", "q") != 1),
    "a message names each file once": Rule("send_message", "The list of files is malformed", repeats_a_file),
    "rows with and without seq have separate limits": Rule(
        "read_inbox_rows",
        "A request has up to 200 rows",
        lambda case: len(case.body["rows"]) > 200,
    ),
    # Tables of Unicode, lists of words, and other languages.
    "a name has something to see": Rule(
        "",
        "A display name has visible|A (note|status) has .* visible|The text has control characters, or nothing that can be seen",
        may_be_illegible,
    ),
    "a display name is measured in the form NFC": Rule("", "A (display name|note|status) has .* 64", grows_in_nfc),
    "an address has no spaces of any script, and at most 254 bytes": Rule("", "A mail address has the form", has_wide_characters),
    "an invitation by mail is for one person": Rule("invite_to_server", "An invitation by mail is for one person"),
    "a reaction is an emoji": Rule("add_reaction remove_reaction", "A reaction is exactly one emoji"),
    "some names are reserved": Rule("change_me change_person create_bot sign_up", "This name is reserved"),
    "a password is hard to guess": Rule("change_password reset_password sign_up", "This password is too easy"),
    "some headers are reserved": Rule(
        "set_webhook",
        'The header "(?i:connection|expect|host|keep-alive|te|trailer|upgrade|(content|proxy|transfer|webhook)-.*)" is reserved',
    ),
    "a meeting address is a URL without credentials": Rule("change_features", "A meeting address is", lambda case: case.body.get("meeting_url")),
    "a search has a grammar": Rule("search_messages", "A query has at most|Add a word|Write dates like|After has:"),
    "a payload of Slack has something to show": Rule("post_to_hook", "The payload has nothing to show"),
    "a photo is a picture": Rule("set_channel_photo set_own_photo", "A photo is an undamaged"),
    # The state of the server.
    "only the server makes cursors": Rule(
        "",
        "This is not a cursor|The cursor is not the `next`|This cursor belongs to another user",
        lambda case: "cursor" in case.query or "Last-Event-ID" in case.headers,
    ),
    "a code belongs to its secret": Rule("change_factor log_in reset_password sign_up", "This code does not belong"),
    "an upload ends at its length": Rule("append_to_upload", "The request failed, because the request has more bytes"),
    "an owner has few webhooks": Rule("set_webhook", "You have too many webhooks"),
    "only a guest has an end date, which is ahead": Rule(
        "change_person create_invitation",
        "Only (a guest has|guests have) an end date|`guest_until` has passed|The end date of this guest",
    ),
    "a guest has no role": Rule("change_person", "A bot, a moderator or an admin cannot be a guest"),
    "only an open channel is listed": Rule("change_channel", "Only an open channel", lambda case: case.body.get("listed")),
    "an open channel stays open": Rule("change_channel", "An open channel cannot become", lambda case: case.body.get("open") is False),
    "only `here` has over 50 mentions": Rule("send_message", "A message mentions at most 50", lambda case: not case.body.get("here")),
    "a thread has no `here`": Rule("send_message", "A reply in a thread cannot mention", lambda case: case.body.get("here")),
    "only a backend sends system messages": Rule("send_message", "Only a backend", lambda case: case.body.get("system")),
    "the operator names the apps": Rule("subscribe_to_push", "This server has no such app"),
}


def explains(name, case, detail):
    """Whether a rule explains why an operation has refused a case."""
    return any(
        name in (rule.operations.split() or [name]) and re.match(rule.sentence, detail) and rule.fits(case)
        for rule in RULES.values()
    )
