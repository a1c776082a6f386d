//! Finds people and groups by parts of their names.

use crate::words::Words;

/// The words of a name without anything between them, so that `obrien` finds O'Brien.
#[derive(Clone, Debug)]
pub struct FoldedName {
    text: String,
    /// Where its words begin, ascending.
    starts: Vec<usize>,
}

impl FoldedName {
    /// Folds a name by the rules for the words of messages.
    pub fn new(name: &str) -> Self {
        let mut folded = Self { text: String::new(), starts: Vec::new() };
        for word in Words::of(name).iter().filter(|word| !word.span.is_empty()) {
            folded.starts.push(folded.text.len());
            folded.text.push_str(word.text);
        }
        folded
    }

    /// The letters of all words.
    pub fn as_str(&self) -> &str {
        &self.text
    }
}

/// What someone has typed to find a name. The name must contain each part between spaces, in any order.
#[derive(Clone, Debug)]
pub struct NameQuery {
    parts: Vec<String>,
    whole: String,
}

impl NameQuery {
    /// Returns `None` for a text without a word.
    pub fn new(text: &str) -> Option<Self> {
        let parts = text.split_whitespace().map(|part| FoldedName::new(part).text);
        let parts = Vec::from_iter(parts.filter(|part| !part.is_empty()));
        (!parts.is_empty()).then(|| Self { whole: parts.concat(), parts })
    }

    /// All parts, folded and joined in the order in which they were typed.
    pub fn whole(&self) -> &str {
        &self.whole
    }

    /// The folded parts, in the order in which they were typed. Every name that matches contains each of them.
    pub fn parts(&self) -> &[String] {
        &self.parts
    }

    /// Whether each part is one or more whole words of a name.
    pub fn has_whole_words(&self, name: &str) -> bool {
        let FoldedName { text, starts } = FoldedName::new(name);
        let ends_word = |at: usize| at == text.len() || starts.contains(&at);
        self.parts
            .iter()
            .all(|part| starts.iter().any(|&at| text[at..].starts_with(part) && ends_word(at + part.len())))
    }

    /// Returns 0 if a name is the query, 1 if it begins with it, 2 if each part begins a word, and 3 if it only contains them.
    pub fn rank(&self, name: &str) -> Option<u8> {
        let FoldedName { text, starts } = FoldedName::new(name);
        if text.starts_with(&self.whole) {
            return Some(u8::from(text.len() > self.whole.len()));
        }
        let begins_word = |part: &String| starts.iter().any(|start| text[*start..].starts_with(part));
        let has_all = self.parts.iter().all(|part| text.contains(part));
        has_all.then(|| if self.parts.iter().all(begins_word) { 2 } else { 3 })
    }
}
