//! The mail server. Each mail has its own connection, so a failure before the envelope is never the fault of the mail.

use std::net::IpAddr;
use std::time::Duration;

use lettre::Address;
use lettre::address::Envelope;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::Response;
use serde::Deserialize;
use tokio::time::{Instant, timeout, timeout_at};

use crate::addresses::{address, greeting, sender};
use crate::failure::{Failure, reason};
use crate::letter::Letter;
use crate::limits::{ANSWER_TIME_MAX, QUIT_TIME_MAX, SEND_TIME_MAX};

/// How the connection is encrypted. It never falls back to less.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Encryption {
    /// RFC 3207.
    #[default]
    StartTls,
    /// TLS from the first byte (RFC 8314).
    Implicit,
    None,
}

impl Encryption {
    fn usual_port(self) -> u16 {
        match self {
            Self::StartTls => 587,
            Self::Implicit => 465,
            Self::None => 25,
        }
    }

    /// Returns advice if a port usually needs another kind. The mistake shows only as silence, or as an error of TLS.
    fn advice(self, port: u16) -> &'static str {
        match (self, port) {
            (Self::StartTls | Self::None, 465) => "; port 465 usually needs mail.tls = \"implicit\"",
            (Self::Implicit, 25 | 587) => "; this port usually needs mail.tls = \"starttls\"",
            _ => "",
        }
    }
}

/// The settings of a mail server.
pub struct ServerOptions {
    pub host: String,
    /// By default, the usual one for the encryption.
    pub port: Option<u16>,
    pub tls: Encryption,
    pub user: Option<String>,
    pub password: Option<String>,
    /// The sender of all mails, with or without a name.
    pub from: String,
    /// The host of the chat app, by which mails and the greeting name this server.
    pub own_host: String,
}

/// A setting is wrong. The sentence begins with its name.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub struct InvalidServer(&'static str);

/// A mail server that relays for this one.
#[derive(Clone)]
pub struct Server {
    host: String,
    port: u16,
    tls: Encryption,
    certificates: TlsParameters,
    credentials: Option<Credentials>,
    from: Mailbox,
    own_host: String,
}

impl Server {
    /// Checks the settings, and reads the certificates that the system trusts.
    ///
    /// # Errors
    /// [`InvalidServer`].
    pub fn new(options: ServerOptions) -> Result<Self, InvalidServer> {
        let ServerOptions { host, port, tls, user, password, from, own_host } = options;
        let is_name =
            !host.is_empty() && host.chars().all(|it| it.is_ascii_alphanumeric() || "._-".contains(it));
        if !is_name && host.parse::<IpAddr>().is_err() {
            return Err(InvalidServer("host must be a name such as \"smtp.example.org\", without a port"));
        }
        let credentials = match (user, password) {
            (None, None) => None,
            (Some(_), Some(_)) if tls == Encryption::None => {
                return Err(InvalidServer("password is sent only over TLS, so mail.tls cannot be \"none\""));
            }
            (Some(user), Some(password)) => Some(Credentials::new(user, password)),
            _ => return Err(InvalidServer("user and mail.password must be set together")),
        };
        let no_sender = InvalidServer("from must be an address such as \"Example Chat <chat@example.org>\"");
        Ok(Self {
            certificates: TlsParameters::new(host.clone())
                .map_err(|_| InvalidServer("tls cannot be set up"))?,
            from: sender(&from).ok_or(no_sender)?,
            port: port.unwrap_or(tls.usual_port()),
            host,
            tls,
            credentials,
            own_host,
        })
    }

    /// Returns its host and port.
    pub fn name(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }

    /// Connects and logs in, without sending anything.
    ///
    /// # Errors
    /// [`Failure::Unreachable`].
    pub async fn check(&self) -> Result<(), Failure> {
        let mut connection = self.connect(Instant::now() + SEND_TIME_MAX).await?;
        let _ = timeout(QUIT_TIME_MAX, connection.quit()).await;
        Ok(())
    }

    /// Sends a letter. A repetition has the same `id`, by which mail programs drop the second copy.
    ///
    /// # Errors
    /// [`Failure`]. If the server's last answer was lost, the mail may arrive anyway.
    pub async fn send(&self, letter: &Letter, id: &str) -> Result<(), Failure> {
        let to =
            address(&letter.to).ok_or_else(|| Failure::Undeliverable("the address is not valid".into()))?;
        let text =
            self.compose(letter, &to, id).map_err(|error| Failure::Undeliverable(error.to_string()))?;
        let deadline = Instant::now() + SEND_TIME_MAX;
        let mut connection = self.connect(deadline).await?;
        let sent = async {
            let announced = timeout_at(deadline, self.announce(&mut connection, to)).await;
            announced.map_err(|_| Failure::Refused(too_slow(SEND_TIME_MAX)))??;
            let answer = timeout(ANSWER_TIME_MAX, connection.message(&text.formatted())).await;
            require(250, answer.map_err(|_| Failure::Refused(too_slow(ANSWER_TIME_MAX)))?)
        };
        let sent = sent.await;
        let _ = timeout(QUIT_TIME_MAX, connection.abort()).await;
        sent
    }

    /// Sends the envelope. The library's `send` would not tell which command was refused, and the codes do not either.
    async fn announce(&self, connection: &mut AsyncSmtpConnection, to: Address) -> Result<(), Failure> {
        let from = self.from.email.clone();
        let mut parameters = Vec::new();
        if !(from.user().is_ascii() && to.user().is_ascii()) {
            if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                let lack = "an address needs SMTPUTF8, which the server lacks".to_owned();
                return Err(if to.user().is_ascii() {
                    Failure::Refused(lack)
                } else {
                    Failure::Undeliverable(lack)
                });
            }
            parameters =
                vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        }
        require(250, connection.command(Mail::new(Some(from), parameters)).await)?;
        connection.command(Rcpt::new(to, Vec::new())).await.map_err(|error| Failure::of_recipient(&error))?;
        require(354, connection.command(Data).await)
    }

    fn compose(
        &self,
        letter: &Letter,
        to: &Address,
        id: &str,
    ) -> Result<lettre::Message, lettre::error::Error> {
        let header =
            |name, value: &str| HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned());
        let page = letter.page(&self.own_host);
        let mut builder = lettre::Message::builder()
            .envelope(Envelope::new(Some(self.from.email.clone()), vec![to.clone()])?)
            .from(self.from.clone())
            .to(to.clone().into())
            .subject(&page.subject)
            .message_id(Some(format!("<{id}@{}>", self.from.email.domain())))
            .raw_header(header("Content-Language", letter.language.tag()))
            .raw_header(header("Auto-Submitted", "auto-generated")); // no automatic replies (RFC 3834 §5)
        if let Some(url) = &letter.one_click {
            builder = builder
                .raw_header(header("List-Unsubscribe", &format!("<{url}>")))
                .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
        }
        builder.multipart(MultiPart::alternative_plain_html(page.plain(), page.html()))
    }

    async fn connect(&self, deadline: Instant) -> Result<AsyncSmtpConnection, Failure> {
        let connecting = async {
            let hello = greeting(&self.own_host, &self.from.email);
            let implicit = (self.tls == Encryption::Implicit).then(|| self.certificates.clone());
            let address = (self.host.as_str(), self.port);
            let mut connection =
                AsyncSmtpConnection::connect_tokio1(address, None, &hello, implicit, None).await?;
            if self.tls == Encryption::StartTls {
                connection.starttls(self.certificates.clone(), &hello).await?;
            }
            if let Some(credentials) = &self.credentials {
                connection.auth(DEFAULT_MECHANISMS, credentials).await?;
            }
            Ok::<_, Error>(connection)
        };
        let why = match timeout_at(deadline, connecting).await {
            Ok(Ok(connection)) => return Ok(connection),
            Ok(Err(error)) => reason(&error),
            Err(_) => too_slow(SEND_TIME_MAX),
        };
        Err(Failure::Unreachable(why + self.tls.advice(self.port)))
    }
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Server").field("host", &self.host).field("port", &self.port).finish_non_exhaustive()
    }
}

fn require(code: u16, answer: Result<Response, Error>) -> Result<(), Failure> {
    let answer = answer.map_err(|error| Failure::Refused(reason(&error)))?;
    answer
        .has_code(code)
        .then_some(())
        .ok_or_else(|| Failure::Refused(format!("it has answered {}", answer.code())))
}

fn too_slow(limit: Duration) -> String {
    format!("it has not answered within {} s", limit.as_secs())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_usual_port_of_another_kind_of_encryption_gets_advice() {
        for tls in [Encryption::StartTls, Encryption::Implicit, Encryption::None] {
            assert_eq!(tls.advice(tls.usual_port()), "");
        }
        assert!(Encryption::StartTls.advice(465).contains("implicit"));
        assert!(Encryption::Implicit.advice(587).contains("starttls"));
    }
}
