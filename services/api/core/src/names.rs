//! Names, display names and passwords: what is accepted, and the form that is stored and compared.

use core::fmt;
use core::ops::RangeInclusive;

use throng_search_core::Words;
use throng_wire::settings::legible;
use unicode_normalization::UnicodeNormalization;

use crate::limits::{DISPLAY_NAME_CHARS, NAME_CHARS, PASSWORD_CHARS};

/// The reason why a text is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Invalid {
    /// The name is too short, too long or has other characters.
    #[error(
        "A name has 3 to 32 characters: letters a to z, digits, hyphens, underscores, and single dots before its \
         end. It is not `everyone`."
    )]
    Name,
    /// The display name is empty or too long.
    #[error("A display name has 1 to 64 characters.")]
    DisplayNameLength,
    /// The display name has a control character, or nothing to see.
    #[error("A display name has visible characters and no control characters.")]
    DisplayNameInvisible,
    /// The password is too short or too long.
    #[error("A password has 8 to 256 characters.")]
    Password,
    /// The password is a common one, or follows from the name.
    #[error("This password is too easy to guess. Choose another one.")]
    WeakPassword,
    /// The name looks official.
    #[error("This name is reserved. Choose another one.")]
    ReservedName,
}

/// The name of an account, in lower case. It is unique.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Name(String);

impl Name {
    /// Checks a name and converts it to lower case.
    ///
    /// # Errors
    /// [`Invalid::Name`].
    pub fn parse(text: &str) -> Result<Self, Invalid> {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        // A mention must name one person: in `@ben.` the dot ends the sentence, and `@everyone` means all members.
        let is_ambiguous =
            text.ends_with('.') || text.contains("..") || text.eq_ignore_ascii_case("everyone");
        match NAME_CHARS.contains(&text.len()) && text.bytes().all(is_allowed) && !is_ambiguous {
            true => Ok(Self(text.to_ascii_lowercase())),
            false => Err(Invalid::Name),
        }
    }

    /// Makes a name from the first text that yields one, such as an address. It leaves room for a suffix of nine characters.
    pub fn suggest<'a>(texts: impl IntoIterator<Item = &'a str>) -> Self {
        let mut names = texts.into_iter().filter_map(|text| {
            let text = text.split('@').next()?;
            let words = || Vec::from_iter(Words::of(text).iter().map(|word| word.text.to_owned())).join(".");
            // A name that has lost some of its letters would not be recognised.
            let name =
                Some(Self::parse(text).map_or_else(|_| words(), |name| name.0)).filter(|it| it.is_ascii())?;
            Self::parse(name[..name.len().min(NAME_CHARS.end() - 9)].trim_matches('.')).ok()
        });
        names.find(|name| name.check_unreserved().is_ok()).unwrap_or_else(|| Self("person".to_owned()))
    }

    /// Returns the name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// The name that other people see. It need not be unique.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplayName(String);

impl DisplayName {
    /// Checks a display name, cleans it like the name of a channel (SPEC W-SET-3), and converts it to Unicode's form NFC.
    ///
    /// # Errors
    /// [`Invalid::DisplayNameLength`] or [`Invalid::DisplayNameInvisible`].
    pub fn parse(text: &str) -> Result<Self, Invalid> {
        let name: String = legible(text.trim()).ok_or(Invalid::DisplayNameInvisible)?.nfc().collect();
        match has_length(&name, DISPLAY_NAME_CHARS) {
            true => Ok(Self(name)),
            false => Err(Invalid::DisplayNameLength),
        }
    }

    /// Returns the display name.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<&Name> for DisplayName {
    fn from(name: &Name) -> Self {
        Self(name.0.clone())
    }
}

/// A password as it is hashed: in Unicode's form NFKC, because keyboards produce different forms of the same text.
#[derive(Clone, PartialEq, Eq)]
pub struct Password(String);

impl Password {
    /// Checks the length of a password and normalizes it.
    ///
    /// # Errors
    /// [`Invalid::Password`].
    pub fn parse(text: &str) -> Result<Self, Invalid> {
        match has_length(text, PASSWORD_CHARS) {
            true => Ok(Self(text.nfkc().collect())),
            false => Err(Invalid::Password),
        }
    }

    /// Returns the bytes to hash.
    pub fn as_bytes(&self) -> &[u8] {
        self.0.as_bytes()
    }
}

impl fmt::Debug for Password {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Password") // never print it
    }
}

/// Checks the number of characters without reading more of the text than necessary.
fn has_length(text: &str, chars: RangeInclusive<usize>) -> bool {
    chars.contains(&text.chars().take(chars.end() + 1).count())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_compared_in_lower_case() {
        assert_eq!(Name::parse("Bob.Smith_2-x").map(|name| name.0), Ok("bob.smith_2-x".to_owned()));
        let long = "a".repeat(33);
        for bad in [
            "",
            "ab",
            &long,
            "bob smith",
            "b\u{f6}b",
            "bob\0",
            "bob\r\nx: y",
            "bob'; --",
            "bob\u{200b}",
            "b/b",
            "bob.",
            "bob..s",
            "Everyone",
        ] {
            assert_eq!(Name::parse(bad), Err(Invalid::Name), "{bad:?}");
        }
    }

    #[test]
    fn display_names_may_be_in_any_script_but_hide_nothing() {
        let stored = |text: &str| DisplayName::parse(text).map(|name| name.0);
        for good in ["Zoë", "Ольга П.", "山田 太郎", "می\u{200c}خواهم", "❤\u{fe0f}", "👩\u{200d}💻 Ada", "x"]
        {
            assert_eq!(stored(good).as_deref(), Ok(good));
        }
        assert_eq!(stored(" Zoe\u{308} ").as_deref(), Ok("Zoë"), "NFC, without the spaces around it");
        assert_eq!(stored("\u{200f}山田\u{3000}花子\u{200b}").as_deref(), Ok("山田 花子"));
        for hidden in ["\u{3164}", "\u{2800}", "a\tb", "a\nb", "\u{202e}ecila", "x\u{2028}x"] {
            assert_eq!(stored(hidden), Err(Invalid::DisplayNameInvisible), "{hidden:?}");
        }
        for length in ["".to_owned(), "   ".to_owned(), "x".repeat(65)] {
            assert_eq!(stored(&length), Err(Invalid::DisplayNameLength));
        }
        assert!(stored(&"é".repeat(64)).is_ok(), "characters are counted, not bytes");
    }

    #[test]
    fn passwords_are_equal_on_every_keyboard() {
        let of = |text: &str| Password::parse(text);
        assert_eq!(of("passw\u{f6}rd"), of("passwo\u{308}rd"));
        assert_ne!(of("password"), of("Password"));
        assert_eq!(of("seven77"), Err(Invalid::Password));
        assert_eq!(of(&"x".repeat(257)), Err(Invalid::Password));
        assert_eq!(format!("{:?}", of("password")), "Ok(Password)");
    }
}
