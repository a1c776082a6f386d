//! Whom the message of a webhook mentions.

use super::mrkdwn::MENTION;
use crate::prose::prose;

/// The words for all members of a group, in Slack and in Mattermost.
const EVERYONE: [&str; 4] = ["channel", "here", "everyone", "all"];

/// Someone whom a message mentions.
#[derive(Debug, PartialEq, Eq)]
pub enum Mention {
    Everyone,
    /// The name of an account, if there is one.
    Name(String),
}

/// Returns up to `most` names, and the mention of everyone, from the rendered `text` of a message and from its payload's `own` text.
///
/// Attachments and blocks often quote what strangers wrote, such as the message of a commit. So a plain `@name` counts only in
/// the payload's own text, as in Mattermost. Slack's `<!channel>` and `<@name>` count anywhere. Nothing counts in code.
pub(super) fn mentions(own: &str, text: &str, most: usize) -> Vec<Mention> {
    let marked = prose(text).flat_map(|part| part.split(MENTION).skip(1));
    let marked = marked
        .filter_map(|rest| rest.split(|letter| letter != '@' && !is_of_name(letter)).next())
        .flat_map(names);
    let mut mentions = Vec::new();
    for name in prose(own).flat_map(names).chain(marked) {
        let mention =
            if EVERYONE.contains(&name) { Mention::Everyone } else { Mention::Name(name.to_owned()) };
        if !mentions.contains(&mention) && (mentions.len() < most || mention == Mention::Everyone) {
            mentions.push(mention);
        }
    }
    mentions
}

fn is_of_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "._-".contains(letter)
}

/// The words after an `@`. One within a word belongs to an address.
fn names(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter| !is_of_name(letter) && !"@/".contains(letter))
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
            (json!({"text": "`@ann` can`t connect <!here>"}), vec![Everyone]),
            (json!({"blocks": [broadcast]}), vec![Everyone]),
            (json!({"text": "@a @b @c @d @all"}), vec![name("a"), name("b"), name("c"), Everyone]),
            (json!({"text": "`<!channel>` ```\n@all\n``` ann@here.example https://a.example/@all"}), vec![]),
            (json!({"attachments": [{"text": "@all &lt;!channel&gt;"}]}), vec![]),
            (json!({"text": "@all <!channel>", "mrkdwn": false}), vec![]),
            (
                json!({"text": "<!here> <@ben|ben>", "blocks": [{"text": "down"}]}),
                vec![Everyone, name("ben")],
            ),
            (
                json!({"blocks": [{"type": "rich_text", "elements": [{"type": "user", "user_id": "ben"}]}]}),
                vec![name("ben")],
            ),
            (json!({"blocks": [{"type": "plain_text", "text": "<!channel> @channel \u{fdd0}@all"}]}), vec![]),
            (json!({"attachments": [{"text": "@channel", "fallback": "<!channel>"}]}), vec![]),
            (json!({"attachments": [{"text": "<@!> @channel"}]}), vec![]),
        ] {
            let message = crate::slack::render(&payload, 3).expect("a text");
            assert_eq!(message.mentions, expected, "{payload}");
            assert!(!message.text.contains(MENTION), "{payload}");
        }
    }
}
