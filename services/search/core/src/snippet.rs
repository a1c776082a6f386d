//! Checks a message against a query, and marks the matches.

use core::ops::Range;

use throng_wire::{Event, EventKind};

use crate::limits::{SNIPPET_BYTES_MAX, SNIPPET_LEAD_BYTES};
use crate::query::{Phrase, Query};
use crate::words::Words;

/// A part of a snippet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Piece {
    pub text: String,
    pub is_match: bool,
}

/// What can be found of an event: the text of a message, and the names of its files.
pub fn texts_of(event: &Event) -> Vec<String> {
    if event.kind != EventKind::MESSAGE {
        return Vec::new();
    }
    let body = str::from_utf8(&event.body).ok().filter(|text| !text.is_empty()).map(str::to_owned);
    let names = event.attributes.as_ref().files().into_iter().filter_map(|file| file.name);
    body.into_iter().chain(names).collect()
}

impl Query {
    /// The surroundings of the first match; `None` unless each phrase is in one of the texts.
    pub fn snippet(&self, texts: &[String]) -> Option<Vec<Piece>> {
        let mut found = vec![false; self.phrases.len()];
        let mut snippet = None;
        for text in texts {
            let line = Line::of(text);
            let mut spans = Vec::new();
            for (phrase, is_found) in self.phrases.iter().zip(&mut found) {
                let before = spans.len();
                spans.extend(line.matches(phrase).take(SNIPPET_BYTES_MAX));
                *is_found |= spans.len() > before;
            }
            snippet = snippet.or_else(|| cut(text, spans));
        }
        snippet.filter(|_| !found.contains(&false))
    }
}

/// The words of a text with a space around each, so that finding a phrase takes linear time.
struct Line {
    text: String,
    /// For each word, the space in front of it, and its bytes in the original text.
    words: Vec<(usize, Range<usize>)>,
}

impl Line {
    fn of(text: &str) -> Self {
        let mut line = Self { text: " ".to_owned(), words: Vec::new() };
        for word in Words::of(text).iter() {
            line.words.push((line.text.len() - 1, word.span));
            line.text.extend([word.text, " "]);
        }
        line
    }

    /// The bytes of each match in the original text.
    fn matches(&self, phrase: &Phrase) -> impl Iterator<Item = Range<usize>> {
        let wanted = format!(" {}{}", phrase.words.join(" "), if phrase.is_prefix { "" } else { " " });
        let mut from = 0;
        core::iter::from_fn(move || {
            let at = from + self.text[from..].find(&wanted)?;
            let first = self.words.partition_point(|(space, _)| *space < at);
            from = at + 1;
            Some(self.words.get(first)?.1.start..self.words.get(first + phrase.words.len() - 1)?.1.end)
        })
    }
}

fn cut(text: &str, mut spans: Vec<Range<usize>>) -> Option<Vec<Piece>> {
    spans.sort_unstable_by_key(|span| span.start);
    let first = spans.first()?.start;
    let mut at = text.ceil_char_boundary(first.saturating_sub(SNIPPET_LEAD_BYTES));
    if at > 0 {
        at += text[at..first].find(' ').map_or(0, |space| space + 1);
    }
    let end = text.floor_char_boundary(at + SNIPPET_BYTES_MAX);
    let mut pieces = Vec::<Piece>::new();
    let mut push = |text: &str, is_match| match pieces.last_mut() {
        _ if text.is_empty() => {}
        Some(last) if last.is_match == is_match => last.text += text,
        _ => pieces.push(Piece { text: text.to_owned(), is_match }),
    };
    push(if at > 0 { "…" } else { "" }, false);
    for span in spans {
        let [start, stop] = [span.start, span.end].map(|edge| edge.clamp(at, end));
        push(&text[at..start], false);
        push(&text[start..stop], true);
        at = stop;
    }
    push(&text[at..end], false);
    push(if end < text.len() { "…" } else { "" }, false);
    Some(pieces)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marked(query: &str, texts: &str) -> Option<String> {
        let texts: Vec<_> = texts.split('|').map(str::to_owned).collect();
        let pieces = Query::parse(query).expect("valid").snippet(&texts)?;
        Some(
            pieces
                .into_iter()
                .map(|it| if it.is_match { format!("[{}]", it.text) } else { it.text })
                .collect(),
        )
    }

    #[test]
    fn all_phrases_must_match_and_only_the_last_word_may_go_on() {
        for (query, texts, expected) in [
            ("frau mull", "Müller, Frau Müller", Some("[Müller], [Frau] [Müller]")),
            ("mull frau", "Frau Müller", None),
            ("\"frau muller", "Frau Müller", Some("[Frau Müller]")),
            ("\"frau mull", "Frau Müller", None),
            ("\"frau mull\"", "Frau Müller", None),
            ("mul", "Müller", Some("[Müller]")),
            ("mu", "Müller", None),
            ("東京", "明日は東京都へ", Some("明日は[東京]都へ")),
            ("東京", "関東、京都", None),
            ("ข้าว", "กินข้าวยัง", Some("กิน[ข้าว]ยัง")),
            ("👍", "yes👍🏽!", Some("yes[👍🏽]!")),
            ("ﷺ", "محمد ﷺ", Some("محمد [ﷺ]")),
            ("وسلم", "ﷺ", None),
            ("a-a a", "a a a", Some("[a a a]")),
            ("plan.pdf", "here|Plan.pdf", Some("[Plan.pdf]")),
            ("\"here plan\"", "here|Plan.pdf", None),
        ] {
            assert_eq!(marked(query, texts).as_deref(), expected, "{query}");
        }
    }

    #[test]
    fn a_long_text_is_cut_around_the_first_match() {
        let snippet = marked("needle", &format!("{0}needle {0}needle", "äöü ".repeat(100))).expect("a match");
        assert!(snippet.starts_with("…äöü äöü äöü [needle] äöü") && snippet.ends_with('…'), "{snippet}");
    }
}
