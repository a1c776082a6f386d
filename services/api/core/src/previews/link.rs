//! Finds the first link of a message. It ends where the chat app ends it.

use linkify::{LinkFinder, LinkKind};
use url::Url;

use crate::limits::LINK_BYTES_MAX;
use crate::prose::prose;

/// These end a sentence, or are marks of Markdown.
const TRAILING: [char; 9] = ['.', ',', ':', ';', '!', '?', '*', '_', '~'];

/// Punctuation that needs no space next to it.
const SEPARATORS: &str = "。、，．！？：；（）「」『』【】〈〉《》،؟";

/// A link in a message.
#[derive(Debug)]
pub struct Link<'a> {
    /// As the sender has written it.
    pub text: &'a str,
    /// Without the fragment, which browsers do not send either.
    pub url: Url,
}

/// Returns the first `http:` or `https:` link that is outside code and has no credentials.
pub fn first_link(message: &str) -> Option<Link<'_>> {
    let mut finder = LinkFinder::new();
    finder.kinds(&[LinkKind::Url]);
    let is_separator = |letter: char| letter.is_whitespace() || SEPARATORS.contains(letter);
    let words = prose(message).flat_map(|part| part.split(is_separator));
    let mut found = words.flat_map(|word| finder.links(word.trim_end_matches(TRAILING)));
    found.find_map(|link| Link::new(before_word(link.as_str()).trim_end_matches(TRAILING)))
}

impl<'a> Link<'a> {
    fn new(text: &'a str) -> Option<Self> {
        let mut url = Url::parse(text).ok().filter(|_| text.len() <= LINK_BYTES_MAX)?;
        url.set_fragment(None);
        let has_credentials = !url.username().is_empty() || url.password().is_some();
        (matches!(url.scheme(), "http" | "https") && !has_credentials).then_some(Self { text, url })
    }
}

/// Cuts off a word that follows an address in ASCII without a space. The titles of a wiki mix scripts, as in 2020年.
fn before_word(link: &str) -> &str {
    let (address, rest) = link.split_at(link.find(|letter: char| !letter.is_ascii()).unwrap_or(link.len()));
    let may_end =
        address.ends_with(|letter: char| letter.is_ascii_alphanumeric()) && !address.contains("/wiki/");
    if may_end && rest.starts_with(is_unspaced) { address } else { link }
}

/// Thai and Lao, Burmese, Khmer, kana, Han and Hangul.
fn is_unspaced(letter: char) -> bool {
    matches!(
        u32::from(letter),
        0xe00..=0xeff | 0x1000..=0x109f | 0x1780..=0x17ff | 0x3040..=0x30ff | 0x3400..=0x9fff | 0xac00..=0xd7af
    )
}

/// Whether a URL has the host and the port of an address, with or without TLS.
pub fn is_same_server(url: &Url, address: &str) -> bool {
    fn server(url: &Url) -> (Option<&str>, Option<u16>) {
        (url.host_str().map(|host| host.trim_end_matches('.')), url.port().filter(|port| *port != 443))
    }
    Url::parse(address).is_ok_and(|address| server(&address) == server(url))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_link_is_outside_code_and_ends_before_punctuation() {
        let long = format!("https://a.example/{}", "x".repeat(LINK_BYTES_MAX));
        for (message, expected) in [
            ("See https://a.example/x?y=1#z, or https://b.example.", Some("https://a.example/x?y=1#z")),
            ("(http://a.example/a_(b))", Some("http://a.example/a_(b)")),
            ("[Plan](https://a.example/plan)", Some("https://a.example/plan")),
            ("**https://a.example/x** <https://b.example>", Some("https://a.example/x")),
            ("_https://a.example_", Some("https://a.example")),
            ("can`t open https://a.example", Some("https://a.example")),
            ("詳細はhttps://a.example/xを見て。", Some("https://a.example/x")),
            ("「https://a.example/wiki/2020年」", Some("https://a.example/wiki/2020年")),
            ("`https://a.example` ``https://b.example`` https://c.example", Some("https://c.example")),
            ("```\nhttps://a.example\n```", None),
            ("ftp://a.example ann@a.example a.example https://", None),
            ("https://bank.example@a.example", None),
            (long.as_str(), None),
        ] {
            assert_eq!(first_link(message).map(|link| link.text), expected, "{message}");
        }
    }

    #[test]
    fn a_server_is_recognised_however_it_is_spelled() {
        let is_own =
            |text| is_same_server(&first_link(text).expect("a link").url, "https://chat.example/app");
        for own in ["https://CHAT.example/#/x", "http://chat.example./v1", "http://chat.example:443/"] {
            assert!(is_own(own), "{own}");
        }
        for other in ["https://chat.example.org", "https://www.chat.example", "https://chat.example:8443"] {
            assert!(!is_own(other), "{other}");
        }
    }
}
