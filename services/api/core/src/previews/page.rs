//! Reads what a page says about itself: its Open Graph properties, or else its title and description.

use encoding_rs::{Encoding, UTF_8};
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use mime::Mime;
use throng_wire::settings::legible;

use crate::limits::{
    CHARSET_SCAN_BYTES, DESCRIPTION_CHARS_MAX, LINK_BYTES_MAX, SITE_CHARS_MAX, TITLE_CHARS_MAX,
};

/// The names in the `meta` tags that are read, the preferred ones first.
const TITLE: &[&str] = &["og:title", "twitter:title"];
const DESCRIPTION: &[&str] = &["og:description", "twitter:description", "description"];
const SITE: &[&str] = &["og:site_name"];
const IMAGE: &[&str] = &["og:image", "twitter:image"];

/// The summary of a page. Each text is one short line.
#[derive(Debug, PartialEq, Eq)]
pub struct Page {
    pub title: String,
    pub description: Option<String>,
    pub site: Option<String>,
    /// The address of its picture, which may be relative.
    pub image: Option<String>,
}

/// Whether a `Content-Type` is that of a page.
pub fn is_page(content_type: &str) -> bool {
    let parsed = content_type.parse::<Mime>();
    parsed.is_ok_and(|it| matches!(it.essence_str(), "text/html" | "application/xhtml+xml"))
}

impl Page {
    /// Reads a page, or its beginning. Returns `None` if it has no title.
    pub fn read(bytes: &[u8], content_type: &str) -> Option<Self> {
        // A byte order mark overrules both (HTML §13.2.3.2).
        let encoding = charset_of(content_type).or_else(|| declared_charset(bytes)).unwrap_or(UTF_8);
        let tags = Tags::read(&encoding.decode(bytes).0);
        let text = |names, chars_max| tags.contents(names).find_map(|text| line(text, chars_max));
        let title = || line(&String::from_utf8_lossy(tags.title.as_deref()?), TITLE_CHARS_MAX);
        Some(Self {
            title: text(TITLE, TITLE_CHARS_MAX).or_else(title)?,
            description: text(DESCRIPTION, DESCRIPTION_CHARS_MAX),
            site: text(SITE, SITE_CHARS_MAX),
            image: tags.contents(IMAGE).find(|url| url.len() <= LINK_BYTES_MAX).map(str::to_owned),
        })
    }
}

#[derive(Default)]
struct Tags {
    title: Option<Vec<u8>>,
    /// The first content of each known name.
    meta: Vec<(&'static str, String)>,
}

impl Tags {
    fn read(html: &str) -> Self {
        let mut tags = Self::default();
        let mut has_svg = false; // its `title` is a tooltip
        let mut tokens = tokens(html.as_bytes());
        while let Some(token) = tokens.next() {
            let Token::StartTag(tag) = token else { continue };
            match tag.name.as_slice() {
                b"meta" => tags.add_meta(&tag),
                b"svg" => has_svg = true,
                b"title" if tags.title.is_none() && !has_svg => tags.title = Some(element_text(&mut tokens)),
                _ => {}
            }
        }
        tags
    }

    fn add_meta(&mut self, tag: &StartTag<()>) {
        let content = attribute(tag, "content").filter(|content| !content.trim().is_empty());
        let Some(content) = content else { return };
        for given in ["property", "name"].into_iter().filter_map(|name| attribute(tag, name)) {
            let mut known = [TITLE, DESCRIPTION, SITE, IMAGE].into_iter().flatten();
            if let Some(name) = known.find(|name| name.eq_ignore_ascii_case(given))
                && self.meta.iter().all(|(earlier, _)| earlier != name)
            {
                self.meta.push((*name, content.to_owned()));
            }
        }
    }

    fn contents(&self, names: &'static [&'static str]) -> impl Iterator<Item = &str> {
        let tags = names.iter().filter_map(|wanted| self.meta.iter().find(|(name, _)| name == wanted));
        tags.map(|(_, content)| content.as_str())
    }
}

fn tokens(html: &[u8]) -> impl Iterator<Item = Token> {
    let mut emitter = DefaultEmitter::<()>::default();
    emitter.naively_switch_states(true); // tags inside a script are ignored
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

fn attribute<'a>(tag: &'a StartTag<()>, name: &str) -> Option<&'a str> {
    str::from_utf8(tag.attributes.get(name.as_bytes())?.as_slice()).ok()
}

/// Takes the text up to the next end tag.
fn element_text(tokens: impl Iterator<Item = Token>) -> Vec<u8> {
    let mut text = Vec::new();
    for token in tokens.take_while(|token| !matches!(token, Token::EndTag(_))) {
        if let Token::String(piece) = token {
            text.extend_from_slice(piece.as_slice());
        }
    }
    text
}

fn charset_of(content_type: &str) -> Option<&'static Encoding> {
    let parsed = content_type.parse::<Mime>().ok()?;
    Encoding::for_label(parsed.get_param(mime::CHARSET)?.as_str().as_bytes())
}

fn declared_charset(page: &[u8]) -> Option<&'static Encoding> {
    let declared = tokens(&page[..page.len().min(CHARSET_SCAN_BYTES)]).find_map(|token| match token {
        Token::StartTag(tag) if tag.name == b"meta" => match attribute(&tag, "charset") {
            Some(label) => Encoding::for_label(label.as_bytes()),
            None => attribute(&tag, "http-equiv").and(attribute(&tag, "content")).and_then(charset_of),
        },
        _ => None,
    });
    // A page whose tags could be read as ASCII is not in UTF-16, whatever it claims.
    declared.map(Encoding::output_encoding)
}

/// Makes one line of a text. Words with characters that no name may have are left out (SPEC W-SET-3).
fn line(text: &str, chars_max: usize) -> Option<String> {
    let words = Vec::from_iter(text.split_whitespace().filter_map(legible).take(chars_max));
    let mut line = words.join(" ");
    if line.chars().count() > chars_max {
        line = line.chars().take(chars_max - 1).chain(['…']).collect();
    }
    Some(line).filter(|line| !line.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn title(html: impl AsRef<[u8]>, content_type: &str) -> Option<String> {
        Page::read(html.as_ref(), content_type).map(|page| page.title)
    }

    #[test]
    fn open_graph_comes_before_the_title_and_the_description() {
        let html = r#"<TITLE>Plain</TITLE><meta name=description content=Plain>
            <script>"<meta property='og:title' content='Script'>"</script><!-- <meta property=og:title content=Comment> -->
            <meta property="og:title" content=" "><meta content="Fish &amp; &lt;b&gt;chips" property="og:title">
            <meta property=og:title content=Second><body><meta name="OG:description" content="Two
            lines"><meta property=og:image content="/a.png?b=1&amp;c=2">"#;
        let expected = Page {
            title: "Fish & <b>chips".into(),
            description: Some("Two lines".into()),
            site: None,
            image: Some("/a.png?b=1&c=2".into()),
        };
        assert_eq!(Page::read(html.as_bytes(), "text/html"), Some(expected));
    }

    #[test]
    fn a_title_is_one_short_line_that_hides_nothing() {
        let of = |html: &str| title(html, "text/html");
        assert_eq!(
            of("<title>\n a <i> &amp b\u{200b} \u{202e}c \u{1b}[2J</title>d").as_deref(),
            Some("a <i> & b")
        );
        let long = of(&format!("<title>{}", "é".repeat(5_000))).expect("a page may be cut off");
        assert_eq!(long, format!("{}…", "é".repeat(TITLE_CHARS_MAX - 1)));
        for none in ["", "<title> </title>", "<svg><title>Close</title></svg>", "<meta property=og:title"] {
            assert_eq!(of(none), None, "{none}");
        }
    }

    #[test]
    fn the_charset_comes_from_the_mark_the_header_or_the_page() {
        let old_form =
            b"<meta http-equiv=Content-Type content='text/html; charset=Shift_JIS'><title>\x93\xfa";
        let cases: [(&[u8], &str, &str); 6] = [
            (b"<title>\xc3\xa9", "text/html", "é"),
            (b"<meta charset=utf-8><title>\xe9", "Text/HTML; charset=\"ISO-8859-1\"", "é"),
            (b"\xef\xbb\xbf<title>\xc3\xa9", "text/html;charset=latin1", "é"),
            (b"<meta charset=windows-1251><title>\xff", "text/html; charset=unknown", "я"),
            (b"<meta charset=utf-16><title>\xc3\xa9", "text/html", "é"),
            (old_form, "text/html", "日"),
        ];
        for (html, content_type, expected) in cases {
            assert!(is_page(content_type), "{content_type}");
            assert_eq!(title(html, content_type).as_deref(), Some(expected), "{}", html.escape_ascii());
        }
    }
}
