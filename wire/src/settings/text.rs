//! Names and other short texts that people see. A text is stored as it looks: characters that have no effect on it are
//! removed, so that two different texts cannot look the same because of them.
//!
//! Every replica checks the texts when it applies a change, so the rule must never depend on the version of a Unicode
//! table. The ranges below are therefore part of the protocol (SPEC W-SET-3), and characters that Unicode adds later,
//! such as new emoji, are accepted.

use core::ops::RangeInclusive;

use crate::cause::Cause;

/// Control characters, line separators, overrides of the direction of text, and private characters.
const REFUSED: [RangeInclusive<char>; 6] = [
    '\0'..='\u{1f}',
    '\u{7f}'..='\u{9f}',
    '\u{2028}'..='\u{2029}',
    '\u{202d}'..='\u{202e}',
    '\u{e000}'..='\u{f8ff}',
    '\u{f0000}'..='\u{10ffff}',
];

/// Spaces of all widths.
const SPACES: [RangeInclusive<char>; 7] = [
    ' '..=' ',
    '\u{a0}'..='\u{a0}',
    '\u{1680}'..='\u{1680}',
    '\u{2000}'..='\u{200a}',
    '\u{202f}'..='\u{202f}',
    '\u{205f}'..='\u{205f}',
    '\u{3000}'..='\u{3000}',
];

/// Characters that are drawn as nothing. Some of them change their neighbours; see [`has_effect`].
const INVISIBLE: [RangeInclusive<char>; 17] = [
    '\u{ad}'..='\u{ad}',
    '\u{34f}'..='\u{34f}',
    '\u{61c}'..='\u{61c}',
    '\u{115f}'..='\u{1160}',
    '\u{17b4}'..='\u{17b5}',
    '\u{180b}'..='\u{180f}',
    '\u{200b}'..='\u{200f}',
    '\u{202a}'..='\u{202c}',
    '\u{2060}'..='\u{206f}',
    '\u{2800}'..='\u{2800}',
    '\u{3164}'..='\u{3164}',
    '\u{fe00}'..='\u{fe0f}',
    '\u{feff}'..='\u{feff}',
    '\u{ffa0}'..='\u{ffa0}',
    '\u{fff0}'..='\u{fffb}',
    '\u{1d173}'..='\u{1d17a}',
    '\u{e0000}'..='\u{effff}',
];

/// Arabic and the scripts of South Asia, in which a joiner also changes the last letter of a word.
const JOINING: RangeInclusive<char> = '\u{600}'..='\u{dff}';

const BLACK_FLAG: char = '\u{1f3f4}';
const KEYCAP: char = '\u{20e3}';

/// Returns a text of one line as it is stored, or `None` if it has a character that is not allowed or nothing to see.
/// The empty text is allowed.
pub fn legible(text: &str) -> Option<String> {
    clean(text, false)
}

/// Reads a text of at most `max` bytes.
pub(super) fn read(value: &[u8], max: usize, has_lines: bool) -> Result<Box<str>, Cause> {
    if value.len() > max {
        return Err(Cause::LongText);
    }
    let text = core::str::from_utf8(value).map_err(|_| Cause::NotUtf8)?;
    clean(text, has_lines).map(Into::into).ok_or(Cause::Illegible)
}

fn clean(text: &str, has_lines: bool) -> Option<String> {
    let mut kept = String::with_capacity(text.len());
    let mut rest = text.chars();
    while let Some(c) = rest.next() {
        if is_in(&SPACES, c) {
            kept.push(' ');
        } else if is_in(&REFUSED, c) && !(has_lines && c == '\n') {
            return None;
        } else if !is_in(&INVISIBLE, c) || has_effect(kept.chars().next_back(), c, rest.clone().next()) {
            kept.push(c);
        }
        if c == BLACK_FLAG {
            let (tags, after) = rest.as_str().split_at(region_len(rest.as_str()));
            kept.push_str(tags);
            rest = after.chars();
        }
    }
    let kept = kept.trim_matches([' ', '\n']);
    (text.is_empty() || !kept.is_empty()).then(|| kept.to_owned())
}

fn is_in(ranges: &[RangeInclusive<char>], c: char) -> bool {
    ranges.iter().any(|range| range.contains(&c))
}

/// Whether an invisible character changes how its neighbours look: it selects a form of the character before it, or
/// joins or separates two. Next to ASCII, only the selector in a keycap does.
fn has_effect(before: Option<char>, c: char, after: Option<char>) -> bool {
    let is_sign =
        |c: Option<char>| c.is_some_and(|c| !c.is_ascii() && !is_in(&SPACES, c) && !is_in(&INVISIBLE, c));
    match c {
        '\u{fe0f}' if after == Some(KEYCAP) => {
            matches!(before, Some('0'..='9' | '#' | '*')) || is_sign(before)
        }
        '\u{180b}'..='\u{180f}' | '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}' => is_sign(before),
        '\u{200c}' | '\u{200d}' => {
            let is_between = (is_sign(before) || before == Some('\u{fe0f}')) && is_sign(after);
            is_between || before.is_some_and(|c| JOINING.contains(&c))
        }
        _ => false,
    }
}

/// Returns the length in bytes of the tags at the start of a text that turn a black flag into the flag of a region,
/// such as Scotland: 3 to 7 tags and their end (UTS 51, annex C.1). Returns 0 if there are none.
fn region_len(text: &str) -> usize {
    let is_tag = |c: &char| matches!(c, '\u{e0030}'..='\u{e0039}' | '\u{e0061}'..='\u{e007a}');
    let tags = text.chars().take(7).take_while(is_tag).count();
    let end = '\u{e007f}';
    if tags >= 3 && text.chars().nth(tags) == Some(end) { (tags + 1) * end.len_utf8() } else { 0 }
}
