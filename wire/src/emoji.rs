//! What counts as one emoji (SPEC W-CHG-8): the grammar of UTS #51 over fixed ranges of characters.
//!
//! Replicas check reactions at apply, so the result must not depend on the Unicode tables of a library or a compiler. The
//! ranges have the emoji of Unicode 17 and the free places of the blocks that receive new ones. Changing them requires a
//! new version of the replicated machines.

const JOINER: char = '\u{200d}';

/// Variation selectors. They choose how an emoji is drawn, and keyboards disagree on where to put them.
const SELECTORS: [char; 2] = ['\u{fe0e}', '\u{fe0f}'];

/// Pictographs that joiners may combine. The longest emoji, such as a family, have four.
const JOINED_MAX: usize = 4;

/// The flags of England, Scotland and Wales. Other sequences of tags are refused, because tags can spell hidden text.
const TAGGED_FLAGS: [&str; 3] = [
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0065}\u{e006e}\u{e0067}\u{e007f}",
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}",
    "\u{1f3f4}\u{e0067}\u{e0062}\u{e0077}\u{e006c}\u{e0073}\u{e007f}",
];

/// The first and last code point of each range of pictographs.
#[rustfmt::skip]
pub const PICTOGRAPHS: [(u32, u32); 34] = [
    (0xa9, 0xa9), (0xae, 0xae), (0x203c, 0x203c), (0x2049, 0x2049), (0x2122, 0x2122), (0x2139, 0x2139),
    (0x2194, 0x21aa), (0x231a, 0x2328), (0x23cf, 0x23fa), (0x24c2, 0x24c2), (0x25aa, 0x27bf), (0x2934, 0x2935),
    (0x2b05, 0x2b55), (0x3030, 0x3030), (0x303d, 0x303d), (0x3297, 0x3297), (0x3299, 0x3299), (0x1f004, 0x1f004),
    (0x1f0cf, 0x1f0cf), (0x1f170, 0x1f171), (0x1f17e, 0x1f17f), (0x1f18e, 0x1f18e), (0x1f191, 0x1f19a),
    (0x1f201, 0x1f202), (0x1f21a, 0x1f21a), (0x1f22f, 0x1f22f), (0x1f232, 0x1f23a), (0x1f250, 0x1f251),
    (0x1f300, 0x1f64f), (0x1f680, 0x1f6ff), (0x1f7e0, 0x1f7ff), (0x1f90c, 0x1f9ff), (0x1fa70, 0x1faff),
    (0x1fc00, 0x1fffd),
];

/// Whether a text is one emoji, in any spelling.
pub fn is_emoji(text: &str) -> bool {
    let mut parts = text.split(JOINER);
    let is_sequence = parts.by_ref().take(JOINED_MAX).all(is_pictograph) && parts.next().is_none();
    is_sequence || is_flag(text) || is_keycap(text)
}

/// Whether two texts are spellings of the same emoji (SPEC W-CHG-6).
pub fn is_same(one: &str, other: &str) -> bool {
    fn letters(text: &str) -> impl Iterator<Item = char> {
        text.chars().filter(|letter| !SELECTORS.contains(letter))
    }
    letters(one).eq(letters(other))
}

/// One pictograph, with an optional selector and an optional skin tone.
fn is_pictograph(text: &str) -> bool {
    let text = without_suffix(text, |letter| ('\u{1f3fb}'..='\u{1f3ff}').contains(&letter));
    let is_listed =
        |letter| PICTOGRAPHS.iter().any(|&(first, last)| (first..=last).contains(&u32::from(letter)));
    without_selector(text).parse::<char>().is_ok_and(is_listed)
}

fn is_flag(text: &str) -> bool {
    let is_regional = |letter| ('\u{1f1e6}'..='\u{1f1ff}').contains(&letter);
    (text.chars().count() == 2 && text.chars().all(is_regional)) || TAGGED_FLAGS.contains(&text)
}

fn is_keycap(text: &str) -> bool {
    let key = text.strip_suffix('\u{20e3}').map(without_selector);
    key.is_some_and(|key| matches!(key.as_bytes(), [b'0'..=b'9' | b'#' | b'*']))
}

fn without_selector(text: &str) -> &str {
    without_suffix(text, |letter| SELECTORS.contains(&letter))
}

/// Removes the last character if it matches and is not the only one.
fn without_suffix(text: &str, matches: impl Fn(char) -> bool) -> &str {
    text.strip_suffix(matches).filter(|rest| !rest.is_empty()).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_of_emoji_is_accepted() {
        // SPEC W-CHG-8
        let simple = ["👍", "👍🏽", "🏽", "❤", "❤\u{fe0f}", "❤\u{fe0e}", "☝\u{fe0f}🏽", "©", "🫶", "\u{1faff}"];
        let joined = ["👨‍👩‍👧‍👦", "🏳\u{fe0f}‍🌈", "🧑🏻‍❤\u{fe0f}‍💋‍🧑🏿", "🙂‍↔\u{fe0f}"];
        let others = ["🇺🇦", "7\u{fe0f}\u{20e3}", "#\u{20e3}", TAGGED_FLAGS[1]];
        for emoji in simple.into_iter().chain(joined).chain(others) {
            assert!(is_emoji(emoji), "{emoji:?}");
        }
    }

    #[test]
    fn texts_and_several_emoji_are_refused() {
        // SPEC W-CHG-8
        let texts =
            ["", " ", "x", "7", "+1", "好", "\0", "\u{202e}👍", "👍 ", "👍x", "x\u{20e3}", "\u{1f172}"];
        let several = ["👍👍", "🇺", "🇺🇦🇺🇦", "👍🏽🏽", "👍‍👍‍👍‍👍‍👍", "77\u{20e3}"];
        let invisible =
            ["\u{fe0f}", "\u{200d}", "👍\u{200d}", "❤\u{fe0f}\u{fe0f}", "🏴\u{e0068}\u{e0069}\u{e007f}"];
        for text in texts.into_iter().chain(several).chain(invisible) {
            assert!(!is_emoji(text), "{text:?}");
        }
    }

    #[test]
    fn spellings_differ_only_in_their_selectors() {
        // SPEC W-CHG-6
        assert!(is_same("❤", "❤\u{fe0f}") && is_same("🏳\u{fe0f}‍🌈", "🏳‍🌈") && is_same("👍\u{fe0e}", "👍"));
        assert!(!is_same("👍", "👍🏽") && !is_same("❤", "❤‍🔥"));
    }
}
