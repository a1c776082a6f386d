//! Passwords that people cannot choose, because attackers try them first (NIST SP 800-63B §5.1.1.2).

use crate::names::{Invalid, Name, Password};

/// In lower case. `data/README.md` names the source.
const COMMON: &str = include_str!("../data/common-passwords.txt");

/// Number of digits and signs after a word that do not make it hard to guess: enough for a year and one sign.
const SUFFIX_CHARS_MAX: usize = 5;

/// Length of the longest pattern whose repetition is refused, in bytes.
const PATTERN_BYTES_MAX: usize = 4;

impl Password {
    /// Checks that the account with this name may get this password. Passwords that are already set stay valid.
    ///
    /// # Errors
    /// [`Invalid::WeakPassword`].
    pub fn check_strength(&self, name: &Name) -> Result<(), Invalid> {
        let text = String::from_utf8_lossy(self.as_bytes()).to_lowercase();
        let is_word_with_suffix = |word: &str| {
            text.strip_prefix(word).is_some_and(|suffix| {
                suffix.len() <= SUFFIX_CHARS_MAX && !suffix.chars().any(char::is_alphabetic)
            })
        };
        let mut words = [name.as_str(), "throng"].into_iter().chain(COMMON.split_ascii_whitespace());
        match is_pattern(text.as_bytes()) || words.any(is_word_with_suffix) {
            true => Err(Invalid::WeakPassword),
            false => Ok(()),
        }
    }
}

/// Whether a text repeats a few characters, or counts up or down.
fn is_pattern(text: &[u8]) -> bool {
    let repeats = |period: usize| text.iter().zip(text.iter().skip(period)).all(|(one, other)| one == other);
    (1..=PATTERN_BYTES_MAX).any(repeats) || text.windows(2).all(|pair| pair[0].abs_diff(pair[1]) == 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_and_obvious_passwords_are_refused() {
        let name = Name::parse("ann.marie").expect("a name");
        let check = |text: &str| Password::parse(text).expect("long enough").check_strength(&name);
        for weak in [
            "password",
            "PassWord1!",
            "ｐａｓｓｗｏｒｄ",
            "12345678",
            "qwerty123",
            "Ann.Marie",
            "ann.marie1990",
            "throng2026!",
            "ü-ü-ü-ü-",
            "mnopqrstu",
        ] {
            assert_eq!(check(weak), Err(Invalid::WeakPassword), "{weak}");
        }
        for good in ["correct horse", "password for my chats", "ann.marie sings", "Tr0ub4dor&3", "83920571"] {
            assert_eq!(check(good), Ok(()), "{good}");
        }
    }
}
