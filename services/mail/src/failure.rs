//! The meaning of a refusal. A mail is given up only if the server refuses its recipient, because servers also answer 5xx while
//! they are set up wrongly.

use std::error::Error as _;

use lettre::transport::smtp::Error;

use crate::limits::REASON_CHARS;

/// Exim and Postfix check the sender and its rights only at RCPT, and then use the codes of an unknown recipient.
const WORDS_ABOUT_SENDER: [&str; 4] = ["sender", "relay", "auth", "helo"];

/// Why a mail was not accepted, with the answer of the server or the network.
#[derive(Clone, Debug, thiserror::Error)]
pub enum Failure {
    /// The connection, TLS or the login has failed. No mail can be sent.
    #[error("{0}")]
    Unreachable(String),
    /// The server has refused the mail for a reason that its operator can remove, such as a rule about senders.
    #[error("{0}")]
    Refused(String),
    /// The recipient cannot get it now.
    #[error("{0}")]
    Deferred(String),
    /// The recipient will never get it.
    #[error("{0}")]
    Undeliverable(String),
}

impl Failure {
    /// Judges the answer to RCPT.
    pub(crate) fn of_recipient(error: &Error) -> Self {
        let answer = error.source().map(ToString::to_string).unwrap_or_default();
        match error.status().is_some_and(|status| is_about_recipient(status.into(), &answer)) {
            true if error.is_permanent() => Self::Undeliverable(reason(error)),
            true => Self::Deferred(reason(error)),
            false => Self::Refused(reason(error)),
        }
    }
}

/// An enhanced status code is class.subject.detail (RFC 3463). Subject 1 is an address, of which 7 and 8 are the sender's and 0 is
/// either. Subject 2 is a mailbox.
fn is_about_recipient(status: u16, answer: &str) -> bool {
    let answer = answer.to_lowercase();
    let names_sender = WORDS_ABOUT_SENDER.iter().any(|word| answer.contains(word));
    match Vec::from_iter(answer.split(' ').next().unwrap_or_default().split('.'))[..] {
        [_, "1", "0"] => !names_sender,
        [_, "1", detail] => !["7", "8"].contains(&detail),
        [_, subject, _] => subject == "2",
        _ => [450, 452, 550, 551, 552].contains(&status) && !names_sender,
    }
}

/// Returns an error as one short line.
pub(crate) fn reason(error: &Error) -> String {
    error.to_string().replace(char::is_control, " ").chars().take(REASON_CHARS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_of_the_sender_is_not_one_of_the_recipient() {
        for (answer, expected) in [
            (
                "5.1.1 <ann@example.org>: Recipient address rejected: User unknown in relay recipient table",
                true,
            ),
            ("5.2.1 The mailbox is disabled", true),
            ("Unrouteable address", true),
            ("5.1.0 <chat@example.org>: Sender address rejected: User unknown", false),
            ("5.1.8 Domain not found", false),
            ("5.7.1 Access denied", false),
            ("relay not permitted", false),
            ("Sender verify failed", false),
            ("SMTP AUTH is required", false),
        ] {
            assert_eq!(is_about_recipient(550, answer), expected, "{answer}");
        }
    }
}
