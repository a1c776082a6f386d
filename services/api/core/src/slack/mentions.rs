//! Whom the message of a webhook mentions.

use serde_json::Value;

/// The words for all members of a group, in Slack and in Mattermost.
const EVERYONE: [&str; 4] = ["channel", "here", "everyone", "all"];

/// Someone whom a message mentions.
#[derive(Debug, PartialEq, Eq)]
pub enum Mention {
    Everyone,
    /// The name of an account, if there is one.
    Name(String),
}

/// Returns up to `most` mentions in the `text` that [`render`](super::render) has made of a payload.
///
/// Attachments and blocks often quote what strangers wrote, such as the message of a commit. So a plain `@name` counts only in
/// the payload's own `text`, as in Mattermost. Slack's `<!channel>` and `<@name>` count anywhere. Nothing counts in code.
pub fn mentions(payload: &Value, text: &str, most: usize) -> Vec<Mention> {
    let own = payload["text"].as_str().filter(|_| payload["mrkdwn"] != false).unwrap_or_default();
    let all = payload.to_string();
    let is_meant = |name: &&str| {
        let marked = [
            format!("<!{name}>"),
            format!("<!{name}|"),
            format!("<@{name}>"),
            format!(r#""range":"{name}""#),
        ];
        names(own).any(|other| other == *name) || marked.iter().any(|it| all.contains(it))
    };
    let mut candidates = Vec::new();
    for name in names(text) {
        // Each costs a search of the payload.
        if !candidates.contains(&name) && (candidates.len() < most || EVERYONE.contains(&name)) {
            candidates.push(name);
        }
    }
    let mention = |name: &str| {
        if EVERYONE.contains(&name) { Mention::Everyone } else { Mention::Name(name.to_owned()) }
    };
    candidates.into_iter().filter(is_meant).map(mention).collect()
}

/// The words after an `@` outside code. One within a word belongs to an address.
fn names(text: &str) -> impl Iterator<Item = &str> {
    let is_of_name = |letter: char| letter.is_ascii_alphanumeric() || "._-".contains(letter);
    let prose = text.split("```").step_by(2).flat_map(|part| part.split('`').step_by(2));
    let words =
        prose.flat_map(move |part| part.split(move |letter| !is_of_name(letter) && !"@/".contains(letter)));
    words
        .filter_map(|word| Some(word.strip_prefix('@')?.trim_end_matches('.')))
        .filter(|name| !name.is_empty())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::Mention::Everyone;
    use super::*;

    #[test]
    fn only_what_the_program_means_is_a_mention() {
        let name = |name: &str| Mention::Name(name.to_owned());
        let broadcast = json!({"type": "rich_text", "elements": [{"type": "broadcast", "range": "here"}]});
        for (payload, expected) in [
            (json!({"text": "<!channel> and <@ann>, @ben."}), vec![Everyone, name("ann"), name("ben")]),
            (json!({"attachments": [{"text": "<!here|here> fix @ann"}]}), vec![Everyone]),
            (json!({"blocks": [broadcast]}), vec![Everyone]),
            (json!({"text": "@a @b @c @d @all"}), vec![name("a"), name("b"), name("c"), Everyone]),
            (json!({"text": "`<!channel>` ```\n@all\n``` ann@here.example https://a.example/@all"}), vec![]),
            (json!({"attachments": [{"text": "@all &lt;!channel&gt;"}]}), vec![]),
            (json!({"text": "@all <!channel>", "mrkdwn": false}), vec![]),
        ] {
            let text = crate::slack::render(&payload).expect("a text");
            assert_eq!(mentions(&payload, &text, 3), expected, "{payload}");
        }
    }
}
