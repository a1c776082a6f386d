//! Limits of mails.

use std::time::Duration;

/// Time limit for one mail, from the connection until the server asks for its text.
pub const SEND_TIME_MAX: Duration = Duration::from_secs(15);

/// Time limit for the answer to the text. A server that is still scanning it usually delivers it, so each attempt that gives up
/// earlier makes one more copy (RFC 5321 §4.5.3.2.6).
pub const ANSWER_TIME_MAX: Duration = Duration::from_mins(2);

/// Time limit for a test mail, which must fit into an HTTP request of 20 s.
pub const TEST_TIME_MAX: Duration = Duration::from_secs(17);

/// Time limit for the goodbye, which has no effect on the mail.
pub(crate) const QUIT_TIME_MAX: Duration = Duration::from_secs(1);

/// Characters of a message that a summary shows.
pub(crate) const EXCERPT_CHARS: usize = 300;

/// Characters of a server's answer that reach the log and the operations page.
pub(crate) const REASON_CHARS: usize = 300;
