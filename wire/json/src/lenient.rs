//! JSON as scripts write it by hand, or after they have cut a text in the middle of an emoji. Slack and Mattermost accept it too.

use serde_json::Value;

/// Parses JSON whose strings may have real line breaks and tabs, and halves of surrogate pairs, which become U+FFFD.
///
/// # Errors
/// Any other mistake.
pub fn parse(text: &str) -> Result<Value, serde_json::Error> {
    let text = text.trim_start_matches('\u{feff}');
    serde_json::from_str(text).or_else(|_| serde_json::from_str(&mended(text)))
}

fn mended(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    let mut is_quoted = false;
    while let Some(letter) = rest.chars().next() {
        let mut length = letter.len_utf8();
        match (letter, unit(rest)) {
            (_, Some(0xd800..0xdc00)) if matches!(unit(&rest[6..]), Some(0xdc00..0xe000)) => {
                length = 12;
                out += &rest[..length];
            }
            (_, Some(0xd800..0xe000)) => {
                length = 6;
                out.push(char::REPLACEMENT_CHARACTER);
            }
            ('\\', _) => {
                length += rest[1..].chars().next().map_or(0, char::len_utf8);
                out += &rest[..length];
            }
            ('\0'..' ', _) if is_quoted => out += &format!("\\u{:04x}", u32::from(letter)),
            _ => {
                is_quoted ^= letter == '"';
                out.push(letter);
            }
        }
        rest = &rest[length..];
    }
    out
}

/// The UTF-16 unit with whose escape a text begins.
fn unit(text: &str) -> Option<u16> {
    u16::from_str_radix(text.strip_prefix("\\u")?.get(..4)?, 16).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_strings_are_mended() {
        for (json, expected) in [
            ("\u{feff}[\n\"a\r\n\t\\\"b\\\\\"\n]", "a\r\n\t\"b\\"),
            (r#"["\ud83d\ude00 \ud83d"]"#, "😀 \u{fffd}"),
            (r#"["\ude00\ud83d\u0041 \\ud83d"]"#, "\u{fffd}\u{fffd}A \\ud83d"),
        ] {
            assert_eq!(parse(json).expect(json)[0], expected);
        }
        for wrong in ["", "{\"text\": \"a", "[\"\\", "[\"\\ud8é\"]", "{text: 1}"] {
            assert!(parse(wrong).is_err(), "{wrong}");
        }
    }
}
