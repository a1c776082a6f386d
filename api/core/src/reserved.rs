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

const SEPARATORS: [char; 3] = ['.', '-', '_'];

impl Name {
    /// Checks that people may choose this name for themselves. Operators may create accounts with any name.
    ///
    /// # Errors
    /// [`Invalid::ReservedName`], also for a name that consists only of punctuation.
    pub fn check_unreserved(&self) -> Result<(), Invalid> {
        let whole = self.as_str().replace(SEPARATORS, "");
        let is_reserved = whole.is_empty()
            || WORDS.iter().chain(&NAMES).any(|word| looks_like(&whole, word))
            || self.as_str().split(SEPARATORS).any(|part| WORDS.iter().any(|word| looks_like(part, word)));
        if is_reserved { Err(Invalid::ReservedName) } else { Ok(()) }
    }
}

/// Whether a text is the word, perhaps with similar characters in it and with digits after it.
fn looks_like(text: &str, word: &str) -> bool {
    let shape = |byte: u8| match byte {
        b'0' => b'o',
        b'1' => b'i',
        b'3' => b'e',
        b'4' => b'a',
        b'5' => b's',
        other => other,
    };
    let is_alike = |(ours, theirs): (u8, u8)| shape(ours) == theirs || (ours, theirs) == (b'1', b'l');
    text.split_at_checked(word.len()).is_some_and(|(start, rest)| {
        start.bytes().zip(word.bytes()).all(is_alike) && rest.bytes().all(|byte| byte.is_ascii_digit())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn official_names_are_reserved_in_their_usual_disguises() {
        let check = |name: &str| Name::parse(name).expect("a name").check_unreserved();
        for name in
            ["Admin", "admin2", "adm1n", "a.d.m.i.n", "_everyone", "throng-team", "r00t", "he1p", "---"]
        {
            assert_eq!(check(name), Err(Invalid::ReservedName), "{name}");
        }
        for name in ["badminton", "allan", "ali", "amy.root", "supporter", "modest", "007"] {
            assert_eq!(check(name), Ok(()), "{name}");
        }
    }
}
