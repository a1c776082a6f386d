//! Names that people cannot choose, because others would take them for the operator or for a function of the app.

use crate::names::{Invalid, Name};

/// Words that are reserved in any part of a name, such as `the.admin`.
const WORDS: [&str; 8] =
    ["admin", "administrator", "helpdesk", "moderator", "official", "support", "sysadmin", "throng"];

/// Words that are reserved only as the whole name. They include the mailboxes of RFC 2142.
const NAMES: [&str; 21] = [
    "abuse",
    "admins",
    "all",
    "channel",
    "everybody",
    "everyone",
    "help",
    "here",
    "hostmaster",
    "info",
    "mod",
    "moderation",
    "moderators",
    "noreply",
    "operator",
    "postmaster",
    "root",
    "security",
    "staff",
    "system",
    "webmaster",
];

/// Words that are also reserved at the beginning and the end of any part, such as `bobadmin`. Unlike `support`, they
/// begin or end hardly any other word.
const AFFIXES: [&str; 5] = ["admin", "administrator", "helpdesk", "moderator", "throng"];

/// Words that leave a reserved word as official as it was, such as in `supportteam`.
const FILLERS: [&str; 14] = [
    "account", "app", "bot", "center", "chat", "customer", "desk", "real", "server", "service", "team",
    "tech", "the", "user",
];

/// [`WORDS`] of this length are also reserved with a typing error. Shorter ones are too close to names such as `armin`.
const MISSPELLED_LENGTH_MIN: usize = 7;

const SEPARATORS: [char; 3] = ['.', '-', '_'];

impl Name {
    /// Checks that people may choose this name for themselves. Operators may create accounts with any name.
    ///
    /// # Errors
    /// [`Invalid::ReservedName`], also for a name that consists only of punctuation.
    pub fn check_unreserved(&self) -> Result<(), Invalid> {
        let whole = self.as_str().replace(SEPARATORS, "");
        let is_official = |part: &str| has_affix(part) || is_made_of(part, &WORDS) || is_misspelled(part);
        let is_reserved = whole.is_empty()
            || self.as_str().starts_with("deleted-") // apps recognise erased accounts by it
            || is_official(&whole)
            || is_made_of(&whole, &NAMES)
            || self.as_str().split(SEPARATORS).any(is_official);
        if is_reserved { Err(Invalid::ReservedName) } else { Ok(()) }
    }
}

/// Whether a text begins with one of [`AFFIXES`], or ends with one and perhaps digits.
fn has_affix(text: &str) -> bool {
    let text = text.as_bytes();
    AFFIXES.iter().any(|word| {
        let is_at_edge = |at: usize| at == 0 || is_number(&text[at + word.len()..]);
        (0..text.len()).any(|at| begins_like(&text[at..], word) && is_at_edge(at))
    })
}

/// Whether a text consists of at least one of these words and any fillers, perhaps with digits after them.
fn is_made_of(text: &str, words: &[&str]) -> bool {
    let text = text.as_bytes();
    // For each position that a sequence of words reaches: whether one of them is reserved.
    let mut reached = vec![None; text.len() + 1];
    reached[0] = Some(false);
    for at in 0..text.len() {
        let Some(has_reserved) = reached[at] else { continue };
        let known = WORDS.iter().chain(&NAMES).chain(&FILLERS);
        for word in known.filter(|word| begins_like(&text[at..], word)) {
            let end = at + word.len();
            reached[end] = reached[end].max(Some(has_reserved || words.contains(word)));
        }
    }
    (0..=text.len()).any(|at| reached[at] == Some(true) && is_number(&text[at..]))
}

/// Whether a text is a long word of [`WORDS`] with one letter added, dropped, replaced or swapped with the next.
fn is_misspelled(text: &str) -> bool {
    let text = text.trim_end_matches(|last: char| last.is_ascii_digit()).as_bytes();
    WORDS.iter().filter(|word| word.len() >= MISSPELLED_LENGTH_MIN).any(|word| {
        let same = text.iter().zip(word.bytes()).take_while(|(ours, theirs)| **ours == *theirs).count();
        match (&text[same..], &word.as_bytes()[same..]) {
            ([a, b, ours @ ..], [c, d, theirs @ ..]) if (a, b, ours) == (d, c, theirs) => true,
            (ours, theirs) => {
                ours.get(1..) == theirs.get(1..)
                    || ours.get(1..) == Some(theirs)
                    || Some(ours) == theirs.get(1..)
            }
        }
    })
}

fn is_number(text: &[u8]) -> bool {
    text.iter().all(u8::is_ascii_digit)
}

/// Whether a text begins with the word, perhaps with similar characters in it.
fn begins_like(text: &[u8], word: &str) -> bool {
    let shape = |byte: u8| match byte {
        b'0' => b'o',
        b'1' => b'i',
        b'3' => b'e',
        b'4' => b'a',
        b'5' => b's',
        other => other,
    };
    let is_alike = |(ours, theirs): (u8, u8)| {
        shape(ours) == theirs || matches!((ours, theirs), (b'1', b'l') | (b'l', b'i'))
    };
    text.len() >= word.len() && text.iter().copied().zip(word.bytes()).all(is_alike)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn official_names_are_reserved_in_their_usual_disguises() {
        let check = |name: &str| Name::parse(name).expect("a name").check_unreserved();
        for name in [
            "Admin",
            "admin2",
            "adm1n",
            "admln",
            "a.d.m.i.n",
            "_everyone",
            "throng-team",
            "r00t",
            "he1p",
            "---",
            "deleted-0123",
        ] {
            assert_eq!(check(name), Err(Invalid::ReservedName), "{name}");
        }
        for name in ["adminteam", "bobadmin7", "bob.techsupport", "securityteam", "r00tuser", "the-mod"] {
            assert_eq!(check(name), Err(Invalid::ReservedName), "{name}");
        }
        for name in ["suport", "supoprt", "suppurt2", "the.oficial", "helpdeskk", "moderato"] {
            assert_eq!(check(name), Err(Invalid::ReservedName), "{name}");
        }
        for name in [
            "badminton",
            "armin",
            "sport",
            "rapport",
            "padmini",
            "rootbeer",
            "theo",
            "chatbot",
            "user1",
            "stafford",
            "allan",
            "ali",
            "amy.root",
            "supporter",
            "modest",
            "007",
        ] {
            assert_eq!(check(name), Ok(()), "{name}");
        }
    }
}
