//! The kinds of mail, and their paragraphs.

use fluent_bundle::FluentArgs;
use serde::{Deserialize, Serialize};

use crate::catalogue;
use crate::language::Language;
use crate::limits::EXCERPT_CHARS;
use crate::page::{Block, Page};

/// The reason for a mail. Queued mails are stored with these names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    Test,
    Invitation,
    ConfirmAddress,
    /// A reset that someone has asked for with the address.
    Reset,
    ResetByAdmin,
    /// The answer to such a request if the account logs in through the provider.
    NoPassword,
    Claim,
    MoveToProvider,
    PasswordChanged,
    FactorSet,
    FactorRemoved,
    RecoveryCodeUsed,
    AddressChanged,
    MovedToProvider,
    Summary,
}

impl Topic {
    /// The id of its message in the catalogues.
    fn id(self) -> &'static str {
        match self {
            Self::Test => "test",
            Self::Invitation => "invitation",
            Self::ConfirmAddress => "confirm-address",
            Self::Reset => "reset",
            Self::ResetByAdmin => "reset-by-admin",
            Self::NoPassword => "no-password",
            Self::Claim => "claim",
            Self::MoveToProvider => "move-to-provider",
            Self::PasswordChanged => "password-changed",
            Self::FactorSet => "factor-set",
            Self::FactorRemoved => "factor-removed",
            Self::RecoveryCodeUsed => "recovery-code-used",
            Self::AddressChanged => "address-changed",
            Self::MovedToProvider => "moved-to-provider",
            Self::Summary => "summary",
        }
    }
}

/// A mail before it is put into words.
#[derive(Clone, Serialize, Deserialize)]
pub struct Letter {
    pub topic: Topic,
    /// The reader's address.
    pub to: String,
    pub language: Language,
    /// The name of the reader's account, if there is one.
    pub account: String,
    /// The display name of the admin who invites.
    pub admin: Option<String>,
    /// The link that the reader should open. That of a summary unsubscribes.
    pub link: Option<String>,
    /// The URL to which a mail program posts to unsubscribe (RFC 8058).
    #[serde(skip)]
    pub one_click: Option<String>,
    /// The contents of a summary, which is never stored.
    #[serde(skip)]
    pub chats: Vec<Chat>,
    /// Whether the summary leaves out further chats.
    #[serde(skip)]
    pub has_more_chats: bool,
}

/// A chat in a summary.
#[derive(Clone)]
pub struct Chat {
    /// Empty for a group without a name.
    pub name: String,
    pub link: String,
    /// The newest of its unread messages, oldest first.
    pub messages: Vec<Message>,
    /// Number of further ones.
    pub more: usize,
}

/// An unread message.
#[derive(Clone)]
pub struct Message {
    /// The display name; empty if it is not known.
    pub sender: String,
    /// Empty if the message has none, or if its chat is encrypted.
    pub text: String,
}

impl Letter {
    /// Returns a letter without names and links.
    pub fn new(topic: Topic, to: &str, language: Language) -> Self {
        Self {
            topic,
            to: to.to_owned(),
            language,
            account: String::new(),
            admin: None,
            link: None,
            one_click: None,
            chats: Vec::new(),
            has_more_chats: false,
        }
    }

    /// Puts the letter into words. `server` is the host of the chat app.
    pub(crate) fn page(&self, server: &str) -> Page {
        let count = self.chats.iter().map(|chat| chat.messages.len() + chat.more).sum::<usize>();
        let say = |name: &str, count: usize| {
            let mut arguments = FluentArgs::new();
            arguments.set("server", server);
            arguments.set("account", format!("@{}", self.account));
            arguments.set("admin", one_line(self.admin.as_deref().unwrap_or_default()));
            arguments.set("count", count);
            catalogue::text(self.language, name, &arguments)
        };
        let part = |attribute: &str| say(&format!("{}.{attribute}", self.topic.id()), count);
        let text = self.admin.as_ref().and_then(|_| part("by-admin")).or_else(|| part("text"));
        let mut blocks = Vec::from_iter(text.map(Block::Text));
        for chat in &self.chats {
            let or_else = |text: &str, name: &str| match one_line(text) {
                text if text.is_empty() => say(name, 0).unwrap_or_default(),
                text => text,
            };
            blocks.push(Block::Heading { text: or_else(&chat.name, "unnamed-chat"), url: chat.link.clone() });
            blocks.extend(chat.messages.iter().map(|message| Block::Quote {
                sender: or_else(&message.sender, "unknown-sender"),
                text: or_else(&message.text, "no-text"),
            }));
            blocks.extend(say("more-messages", chat.more).filter(|_| chat.more > 0).map(Block::Text));
        }
        blocks.extend(say("more-chats", 0).filter(|_| self.has_more_chats).map(Block::Text));
        blocks.extend(part("action").zip(self.link.clone()).map(|(text, url)| Block::Link { text, url }));
        blocks.extend(part("advice").map(Block::Text));
        Page { language: self.language, subject: part("subject").unwrap_or_default(), blocks }
    }
}

/// Shortens a user's text to one line, so that it can imitate no other part of a mail. Marks that change the direction are
/// removed, because they would outlast the text.
fn one_line(text: &str) -> String {
    let is_mark = |it: char| matches!(it, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let words = text.split(|it: char| it.is_whitespace() || it.is_control()).filter(|word| !word.is_empty());
    let line = Vec::from_iter(words).join(" ").replace(is_mark, "");
    match line.char_indices().nth(EXCERPT_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}
