//! The values that requests may have, as JSON Schema. A field names its form as its `format`, as in `#[schema(format = "id")]`, and
//! the document gets the keywords of that form instead. The handlers do the checking, and `./x http` compares them with this.
//!
//! A form has no `oneOf` or `anyOf` at its top, because generators of clients would make a union of the field's type.

use std::ops::RangeInclusive;

use serde_json::{Map, Value, json};
use throng_api_core::limits::{
    DISPLAY_NAME_CHARS, MEETING_URL_BYTES_MAX, NAME_CHARS, PASSWORD_CHARS, REFRESH_ID_BYTES,
};
use throng_wire::UserId;
use throng_wire::limits::{
    AVATAR_MAX, EMOJI_MAX, NAME_MAX, NEVER_MS, PUSH_ADDRESS_MAX, QUERY_BYTES_MAX, SLOW_MODE_S_MAX,
    TIME_MS_MAX, TIME_MS_MIN, TOPIC_MAX, WATCHED_USERS_MAX,
};

use crate::limits::{
    CHANNEL_VALUE_BYTES_MAX, CHANNEL_VALUE_NAME_BYTES_MAX, CHANNEL_VALUES_MAX, CONTENTS_CHANNELS_MAX,
    INVITATION_LIFE_MAX, INVITED_PEOPLE_MAX, LOOKUP_MAX, PHOTO_URL_BYTES_MAX, PREFERENCE_NAME_MAX,
    PREFERENCES_MAX, REPORT_COMMENT_CHARS, SUBJECT_BYTES_MAX, WEBHOOK_HEADERS_MAX, WEBHOOK_NAME_BYTES_MAX,
    WEBHOOK_URL_BYTES_MAX,
};

/// The id of a channel, a user or a file.
const ID: &str = "[0-9a-f]{32}";

/// A user named by the subject of their tokens.
const SUBJECT: &str = r"sub:[^ \t\r\n](.*[^ \t\r\n])?";

/// Base64 consists of these groups, and may end with a shorter one whose spare bits are zero.
const GROUP: &str = "([A-Za-z0-9+/]{4})";
const ONE_BYTE: &str = "[A-Za-z0-9+/][AQgw]==";
const TWO_BYTES: &str = "[A-Za-z0-9+/]{2}[AEIMQUYcgkosw048]=";

/// The characters that no name may contain, except for the line feed (SPEC W-SET-3). The private characters above U+FFFF are missing, because
/// dialects of regular expressions have no common way to write them.
const CONTROLS: &str = r"\x00-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\u202d\u202e\ue000-\uf8ff";

/// Returns the keywords of a form, or `None` for the formats of OpenAPI.
fn keywords(form: &str) -> Option<Value> {
    let base64 = format!("{GROUP}*({ONE_BYTE}|{TWO_BYTES})?");
    let line = format!(r"[^\n{CONTROLS}]*");
    let metadata = format!("[A-Za-z0-9._-]+( {base64})?");
    let list = |item: &str, most: usize| matching(&format!("({item}(,{item}){{0,{}}})?", most - 1));
    Some(match form {
        "int32" | "int64" | "float" | "double" | "binary" => return None,
        "text" => json!({ "minLength": 1 }),
        "ascii" => matching("[!-~]*"),
        "base64" => matching(&base64),

        "id" => matching(ID),
        "id-but-zero" => except(matching(ID), &UserId::NIL.to_string()),
        "ids-to-find" => list(&format!("({ID}|sub:[^,]+)"), LOOKUP_MAX),
        "ids-to-read" => list(ID, CONTENTS_CHANNELS_MAX),
        "ids-to-watch" => list(ID, WATCHED_USERS_MAX),
        "device-id" => matching("[0-9a-f]{16}"),
        "event-id" => matching("[0-9a-f]{60}"),
        "report-id" => matching("[!-~]+"),
        "user" => matching(&format!("({ID}|{SUBJECT})")),
        "member" => matching(&format!("({ID}|me|{SUBJECT})")),
        // A header has no control characters, and loses the spaces at its end.
        "acting-user" => except(
            matching(&format!(r"({ID}|sub:([^\x00-\x20\x7f][^\x00-\x1f\x7f]*)?[^\x00-\x20\x7f])")),
            &UserId::SERVICE.to_string(),
        ),
        "subject" => except(
            json!({ "minLength": 1, "maxLength": SUBJECT_BYTES_MAX }),
            r"((sub:|[ \t])[\s\S]*|[\s\S]*[ \t])",
        ),
        "grantee" => except(json!({ "minLength": 1 }), r"service:[!-~]*[^!-~][\s\S]*"),

        "account-name" => {
            except(text(NAME_CHARS, r"(\.?[A-Za-z0-9_-])+"), "[Ee][Vv][Ee][Rr][Yy][Oo][Nn][Ee]")
        }
        "mail-address" => {
            let atom = r#"[^\x00-\x20\x7f-\xa0@<>()\[\],;:\\".]+"#;
            text(3..=254, &format!(r"{atom}(\.{atom})*@{atom}(\.{atom})*"))
        }
        "display-name" => text(DISPLAY_NAME_CHARS, &line),
        "status" => text(0..=*DISPLAY_NAME_CHARS.end(), &line),
        "new-password" => json!({ "minLength": PASSWORD_CHARS.start(), "maxLength": PASSWORD_CHARS.end() }),
        "refresh-id" => json!({ "minLength": REFRESH_ID_BYTES.start(), "maxLength": REFRESH_ID_BYTES.end() }),
        "otp-secret" => matching("[A-Za-z2-7]{32,103}=*"),

        "channel-name" => text(0..=NAME_MAX, &line),
        "topic" => text(0..=TOPIC_MAX, &format!("[^{CONTROLS}]*")),
        "avatar" => text(0..=AVATAR_MAX, &line),
        "emoji" => json!({ "minLength": 1, "maxLength": EMOJI_MAX }),
        "query" => json!({ "minLength": 1, "maxLength": QUERY_BYTES_MAX }),
        "comment" => json!({ "maxLength": REPORT_COMMENT_CHARS }),
        "upload-metadata" => matching(&format!("({metadata}(,{metadata})*)?")),

        "record-name" => plain(CHANNEL_VALUE_NAME_BYTES_MAX),
        "record-value" => text(1..=CHANNEL_VALUE_BYTES_MAX, r"[^\x00]*"),
        "photo-url" => text(7..=PHOTO_URL_BYTES_MAX, "https?://[!#-;=?-~]*"),
        "meeting-url" => text(0..=MEETING_URL_BYTES_MAX, r#"(https://[!"$->@-~]+)?"#),
        "webhook-name" => plain(WEBHOOK_NAME_BYTES_MAX),
        "webhook-url" => text(8..=WEBHOOK_URL_BYTES_MAX, r#"https?://[!"$-~]+"#),
        "webhook-secret" => {
            matching(&format!("whsec_({GROUP}{{8,20}}({ONE_BYTE}|{TWO_BYTES})?|{GROUP}{{21}}({ONE_BYTE})?)"))
        }
        "push-endpoint" => text(9..=PUSH_ADDRESS_MAX, "https://[!-~]+"),
        "push-token" => json!({ "minLength": 1, "maxLength": PUSH_ADDRESS_MAX }),
        "push-key" => matching("B[A-P][A-Za-z0-9_-]{84}[AEIMQUYcgkosw048]=?"),
        "push-secret" => matching("[A-Za-z0-9_-]{21}[AQgw](==)?"),

        "seq" => json!({ "type": "integer", "format": "int64", "minimum": 1 }),
        "weekday" => json!({ "format": "int32", "minimum": 1, "maximum": 7 }),
        "slow-mode" => json!({ "format": "int32", "maximum": SLOW_MODE_S_MAX }),
        "link-life" => json!({ "format": "int32", "minimum": 1, "maximum": INVITATION_LIFE_MAX.as_secs() }),
        "link-uses" => json!({ "format": "int32", "minimum": 1, "maximum": INVITED_PEOPLE_MAX }),
        "unix-ms" => json!({
            "format": "int64",
            "maximum": NEVER_MS,
            "not": { "type": "integer", "anyOf": [
                { "minimum": 1, "maximum": TIME_MS_MIN - 1 },
                { "minimum": TIME_MS_MAX, "maximum": NEVER_MS - 1 },
            ] },
        }),
        _ => panic!("a field has the unknown format {form}"),
    })
}

/// The rules that no attribute of a field can state: those for maps, and those between fields. Each has the place of its schema.
fn rules() -> Vec<(&'static str, Value)> {
    let closed = || json!({ "additionalProperties": false });
    let filled = |list: &str| json!({ "required": [list], "properties": { list: { "minItems": 1 } } });
    // 64 to 65535.
    let attribute = "(6[4-9]|[7-9][0-9]|[1-9][0-9]{2,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])";
    vec![
        // OpenAPI Generator fails on a `not` at the top of an object.
        (
            "/Changes",
            json!({ "if": missing(&["notify", "muted_until", "archived"]), "then": given("marked_unread") }),
        ),
        ("/MemberChange/oneOf/0", closed()),
        ("/MemberChange/oneOf/1", closed()),
        ("/MemberChange/oneOf/1/properties/muted_until", json!({ "format": "unix-ms" })),
        ("/NewChannel/oneOf/0", closed()),
        ("/NewChannel/oneOf/1", closed()),
        ("/NewChannel/oneOf/2", closed()),
        ("/NewBody", json!({ "if": given("text"), "then": missing(&["data"]), "else": given("data") })),
        (
            "/NewMessage",
            json!({ "if": given("text"), "then": missing(&["data"]), "else": { "anyOf": [given("data"), filled("files")] } }),
        ),
        (
            "/NewReport",
            json!({ "if": given("channel"), "then": filled("messages"), "else": { "not": filled("messages") } }),
        ),
        (
            "/NewSubscription",
            json!({
                "if": given("endpoint"),
                "then": { "allOf": [given("keys"), missing(&["token", "app"])] },
                "else": { "allOf": [given("token"), missing(&["keys"])] },
            }),
        ),
        ("/NewMessage/properties/files", json!({ "uniqueItems": true })),
        ("/NewMessage/properties/attributes/propertyNames", matching(attribute)),
        ("/NewMessage/properties/attributes/additionalProperties", json!({ "format": "base64" })),
        ("/NewChannelRecord/properties/data", json!({ "maxProperties": CHANNEL_VALUES_MAX })),
        ("/NewChannelRecord/properties/data/propertyNames", json!({ "format": "record-name" })),
        ("/NewChannelRecord/properties/data/additionalProperties", json!({ "format": "record-value" })),
        ("/NewWebhook/properties/headers", json!({ "maxProperties": WEBHOOK_HEADERS_MAX })),
        ("/NewWebhook/properties/headers/propertyNames", matching("[A-Za-z0-9!#$%&'*+.^_`|~-]+")),
        ("/NewWebhook/properties/headers/additionalProperties", matching("[ -~]*")),
        (
            "/UserSettingsChange/properties/app",
            json!({ "maxProperties": 2 * PREFERENCES_MAX, "propertyNames": plain(PREFERENCE_NAME_MAX) }),
        ),
    ]
}

/// Adds the rules to their schemas, and replaces the names of all forms.
pub(super) fn apply(document: &mut Value) {
    for (place, rule) in rules() {
        let schema = document["components"]["schemas"].pointer_mut(place).and_then(Value::as_object_mut);
        extend(schema.expect("every rule has a schema"), rule);
    }
    expand(document);
}

fn expand(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(expand),
        Value::Object(fields) => {
            fields.values_mut().for_each(expand);
            if let Some(keywords) = fields.get("format").and_then(Value::as_str).and_then(keywords) {
                fields.remove("format");
                extend(fields, keywords);
            }
        }
        _ => {}
    }
}

fn extend(schema: &mut Map<String, Value>, keywords: Value) {
    schema.extend(
        keywords.as_object().into_iter().flatten().map(|(name, value)| (name.clone(), value.clone())),
    );
}

fn matching(pattern: &str) -> Value {
    json!({ "pattern": format!("^{pattern}$") })
}

fn text(length: RangeInclusive<usize>, pattern: &str) -> Value {
    json!({ "minLength": length.start(), "maxLength": length.end(), "pattern": format!("^{pattern}$") })
}

fn plain(length_max: usize) -> Value {
    text(1..=length_max, "[A-Za-z0-9._-]+")
}

fn except(mut keywords: Value, pattern: &str) -> Value {
    keywords["not"] = json!({ "type": "string", "pattern": format!("^{pattern}$") });
    keywords
}

/// A field that is null counts as missing.
fn given(field: &str) -> Value {
    json!({ "required": [field], "properties": { field: { "not": { "type": "null" } } } })
}

fn missing(fields: &[&str]) -> Value {
    json!({ "properties": Map::from_iter(fields.iter().map(|field| ((*field).to_owned(), json!({ "type": "null" })))) })
}
