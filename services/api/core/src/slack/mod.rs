//! Turns what programs post to the incoming webhooks of Slack and Mattermost into the Markdown of a message. Unknown fields
//! and fields of another type are skipped, because an alert that lacks a part is better than none.

mod mentions;
mod mrkdwn;

use serde_json::Value;

pub use self::mentions::{Mention, mentions};
use self::mrkdwn::{escaped, link, markdown, plain};
use crate::limits::POSTED_TEXT_BYTES_MAX;

/// Returns the text of a payload, or `None` if it has nothing to show. A long one is cut, and ends with `…`.
pub fn render(payload: &Value) -> Option<String> {
    // Next to blocks, `text` is only for notifications.
    let main = or(blocks(payload), || {
        if payload["mrkdwn"] == false { escaped(verbatim(payload)) } else { text(&payload["text"]) }
    });
    let mut all = join([main].into_iter().chain(items(&payload["attachments"]).map(attachment)), "\n\n");
    if all.len() > POSTED_TEXT_BYTES_MAX {
        all.truncate(all.floor_char_boundary(POSTED_TEXT_BYTES_MAX - '…'.len_utf8()));
        all.push('…');
    }
    Some(all).filter(|all| !all.is_empty())
}

/// An attachment becomes a quote.
fn attachment(it: &Value) -> String {
    let field = |field: &Value| after(bold(&field["title"]), ": ", text(&field["value"]));
    let lines = [
        bold(&it["title"]),
        address(&it["title_link"]),
        text(&it["author_name"]),
        text(&it["text"]),
        blocks(it),
    ];
    let content =
        or(join(lines.into_iter().chain(items(&it["fields"]).map(field)), "\n"), || text(&it["fallback"]));
    let mark = it["color"].as_str().filter(|_| !content.is_empty()).and_then(mark_of).unwrap_or_default();
    let lines = [
        after(mark.to_owned(), " ", content),
        address(&it["image_url"]),
        elements(&it["actions"]),
        text(&it["footer"]),
    ];
    let quoted = join(lines, "\n");
    join([text(&it["pretext"])].into_iter().chain(quoted.lines().map(|line| format!("> {line}"))), "\n")
}

/// The colours of traffic lights say how things are. Other colours are decoration.
fn mark_of(colour: &str) -> Option<&'static str> {
    let [_, red, green, blue] =
        u32::from_str_radix(colour.trim_start_matches('#'), 16).unwrap_or(0).to_be_bytes();
    match colour {
        "danger" => Some("🔴"),
        "warning" => Some("🟡"),
        "good" => Some("🟢"),
        _ if red.max(green).saturating_sub(blue) < 48 => None,
        _ if green < red / 2 => Some("🔴"),
        _ if green <= red => Some("🟡"),
        _ => Some("🟢"),
    }
}

/// Puts a text after a label. A fence has to begin its line.
fn after(label: String, separator: &str, text: String) -> String {
    let separator = if text.starts_with("```") { "\n" } else { separator };
    join([label, text], separator)
}

fn verbatim(object: &Value) -> &str {
    object["text"].as_str().unwrap_or_default()
}

fn blocks(parent: &Value) -> String {
    join(items(&parent["blocks"]).map(block), "\n")
}

/// A block or an element of Block Kit. The parser of JSON limits the depth.
fn block(it: &Value) -> String {
    let children = || items(&it["elements"]).map(block);
    match it["type"].as_str().unwrap_or_default() {
        "header" => bold(&it["text"]),
        "section" => {
            let fields = items(&it["fields"]).map(text);
            join([text(&it["text"])].into_iter().chain(fields).chain([block(&it["accessory"])]), "\n")
        }
        "context" | "actions" => elements(&it["elements"]),
        "image" => link(&text(&it["alt_text"]), &address(&it["image_url"])),
        "button" if !it["url"].is_string() => String::new(), // nothing would answer it
        "button" | "link" => link(&text(&it["text"]), &address(&it["url"])),
        "emoji" => markdown(&format!(":{}:", text(&it["name"]))),
        "broadcast" => format!("@{}", text(&it["range"])),
        "text" if it["style"]["code"] == true => format!("`{}`", verbatim(it)),
        "text" => escaped(verbatim(it)),
        "plain_text" => text(it),
        "markdown" => verbatim(it).to_owned(),
        "rich_text" => join(children(), "\n"),
        "rich_text_list" => join(children().map(|item| format!("- {item}")), "\n"),
        "rich_text_preformatted" => {
            let code =
                items(&it["elements"]).filter_map(|part| part["text"].as_str().or(part["url"].as_str()));
            format!("```\n{}\n```", String::from_iter(code))
        }
        "rich_text_section" | "rich_text_quote" => children().collect(),
        _ => text(&it["text"]),
    }
}

fn elements(list: &Value) -> String {
    join(items(list).map(block), " · ")
}

/// A string, a number, or a text object of Block Kit.
fn text(value: &Value) -> String {
    match value {
        Value::String(text) => markdown(text.trim()),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        Value::Object(_) if value["type"] == "plain_text" => plain(verbatim(value).trim()),
        Value::Object(_) => text(&value["text"]),
        Value::Null | Value::Array(_) => String::new(),
    }
}

fn bold(value: &Value) -> String {
    let text = text(value);
    if text.is_empty() || text.contains("**") { text } else { format!("**{text}**") }
}

fn address(value: &Value) -> String {
    link("", value.as_str().unwrap_or_default())
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn or(text: String, other: impl FnOnce() -> String) -> String {
    if text.is_empty() { other() } else { text }
}

fn join(parts: impl IntoIterator<Item = String>, separator: &str) -> String {
    parts.into_iter().filter(|part| !part.trim().is_empty()).collect::<Vec<_>>().join(separator)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_attachment_becomes_a_quote() {
        let alert = json!({"attachments": [{
            "color": "#D63232", "pretext": "Look", "title": "Disk full ", "title_link": "https://a.example/1",
            "text": "db1\ndb2", "fallback": "unused", "fields": [{"title": "Used", "value": 99}], "footer": "",
        }, {"fallback": "only this"}]});
        let expected =
            "Look\n> 🔴 **Disk full**\n> https://a.example/1\n> db1\n> db2\n> **Used**: 99\n\n> only this";
        assert_eq!(render(&alert).as_deref(), Some(expected));
    }

    #[test]
    fn blocks_replace_the_text() {
        let payload = json!({"text": "unused", "blocks": [
            {"type": "header", "text": {"type": "plain_text", "text": "Build 7"}},
            {"type": "divider"},
            {"type": "section", "fields": [{"type": "mrkdwn", "text": "*State:* green"}]},
            {"type": "actions", "elements": [{"type": "button", "text": {"text": "Log"}, "url": "https://a.example"}]},
        ]});
        assert_eq!(
            render(&payload).as_deref(),
            Some("**Build 7**\n**State:** green\n[Log](https://a.example)")
        );
    }

    #[test]
    fn plain_text_is_no_markup() {
        let raw = "__init__.py a_b *c* [d](e) `f` * https://a.example/_x_";
        let parts = json!([{"type": "text", "text": raw}]);
        for payload in [
            json!({"mrkdwn": false, "text": raw}),
            json!({"blocks": [{"type": "section", "text": {"type": "plain_text", "text": raw}}]}),
            json!({"blocks": [{"type": "context", "elements": [{"type": "plain_text", "text": raw}]}]}),
            json!({"blocks": [{"type": "rich_text_section", "elements": parts}]}),
        ] {
            let expected = "`__init__.py` a_b `*c*` `[d](e)` `` `f` `` * https://a.example/_x_";
            assert_eq!(render(&payload).as_deref(), Some(expected), "{payload}");
        }
        let code = json!({"blocks": [{"type": "rich_text_preformatted", "elements": parts}]});
        assert_eq!(render(&code), Some(format!("```\n{raw}\n```")));
    }

    #[test]
    fn an_empty_payload_is_refused_and_a_long_one_is_cut() {
        for empty in
            [json!(7), json!({"text": " "}), json!({"blocks": 1, "attachments": [[], {"color": "good"}]})]
        {
            assert_eq!(render(&empty), None, "{empty}");
        }
        let cut = render(&json!({"text": "é".repeat(100_000)})).expect("a text");
        assert!(cut.len() <= POSTED_TEXT_BYTES_MAX && cut.ends_with("é…"));
    }
}
