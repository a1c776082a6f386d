//! The mail server, and the accounts that wait for their owners.

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use serde::{Deserialize, Serialize};
use throng_database::{Link, Unclaimed};
use throng_mail::limits::TEST_TIME_MAX;
use throng_mail::{Failure, Letter, Topic};
use throng_runtime::unix_millis;
use throng_wire::{Code, UserId};
use tokio::time::timeout;
use utoipa::ToSchema;

use super::{Admin, Staff};
use crate::accounts::devices::Confirmation;
use crate::app::extract::{Json, Path};
use crate::app::mail::{self, Accepted, Job};
use crate::limits::CLAIM_LINK_LIFE;
use crate::mail::addresses::AddressChange;
use crate::problem::Problem;
use crate::random::random_hex;

/// The state of mail.
#[derive(Serialize, ToSchema)]
pub(super) struct MailServer {
    /// Its host and port. Missing if this server sends no mail.
    #[serde(skip_serializing_if = "Option::is_none")]
    server: Option<String>,
    /// Why it fails, as the process that answers sees it.
    #[serde(skip_serializing_if = "Option::is_none")]
    failure: Option<String>,
    /// Number of mails in the queue.
    waiting: u64,
    /// Number of enabled accounts that no one has claimed yet, and that have an address.
    unclaimed_with_address: u64,
    /// Number of those that have none.
    unclaimed_without_address: u64,
}

/// Get the state of mail, and the number of unclaimed accounts
#[utoipa::path(get, path = "/v1/admin/mail", tag = "administration", responses(
    (status = 200, description = "The state.", body = MailServer),
))]
pub(super) async fn show_mail_server(Admin(admin): Admin) -> Result<Json<MailServer>, Problem> {
    let store = admin.app.store().await?;
    let mail = admin.app.mail.as_ref();
    let Unclaimed { with_address, without_address } = store.unclaimed().await?;
    Ok(Json(MailServer {
        server: mail.map(|mail| mail.options.server.name()),
        failure: mail.and_then(|mail| mail.failure()),
        waiting: store.waiting_mails().await?,
        unclaimed_with_address: with_address,
        unclaimed_without_address: without_address,
    }))
}

/// The recipient of a test mail.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct TestMail {
    #[schema(format = "mail-address", example = "bob@example.org")]
    address: String,
}

/// Send a test mail
///
/// It is not queued, so the answer has the mail server's reason for a failure.
#[utoipa::path(post, path = "/v1/admin/mail/test", tag = "administration", responses(
    (status = 204, description = "The mail server has accepted it."),
    (status = 409, description = "The mail server cannot be used, or has refused it.", body = Problem),
    (status = 422, description = "This is not an address, or the server sends no mail.", body = Problem),
), request_body = TestMail)]
pub(super) async fn send_test_mail(
    Admin(admin): Admin,
    Accepted(language): Accepted,
    Json(TestMail { address }): Json<TestMail>,
) -> Result<StatusCode, Problem> {
    let mail = admin.app.mail()?;
    let letter = Letter::new(
        Topic::Test,
        mail::address(&address)?.as_str(),
        language.unwrap_or(mail.options.language),
    );
    admin.record("test mail", UserId::NIL, "").await?;
    let failed = |failure| {
        Problem::new(Code::CONFLICT, format!("The test has failed, because {}", mail.describe(&failure)))
    };
    let late = |_| {
        Failure::Refused(format!(
            "it has not answered within {} s, and may still deliver it",
            TEST_TIME_MAX.as_secs()
        ))
    };
    timeout(TEST_TIME_MAX, mail.send(&letter, &random_hex::<16>()?))
        .await
        .map_err(late)
        .flatten()
        .map_err(failed)?;
    Ok(StatusCode::NO_CONTENT)
}

/// The result of mailing the unclaimed accounts.
#[derive(Serialize, ToSchema)]
pub(super) struct QueuedClaims {
    /// Number of mails that were added to the queue.
    queued: u64,
}

/// Mail all unclaimed accounts a link with which to claim them
///
/// Disabled accounts, and those without an address, get none. Each link works once, within a week. Using it ends the earlier ones.
#[utoipa::path(post, path = "/v1/admin/mail/claims", tag = "administration", responses(
    (status = 202, description = "The mails are queued.", body = QueuedClaims),
    (status = 422, description = "The server sends no mail.", body = Problem),
), request_body = Confirmation)]
pub(super) async fn mail_unclaimed(
    Admin(admin): Admin,
    Accepted(language): Accepted,
    Json(Confirmation { password }): Json<Confirmation>,
) -> Result<(StatusCode, Json<QueuedClaims>), Problem> {
    let sealed = admin.app.mail()?.seal(&Job::Claim { language })?;
    admin.confirm(&password).await?;
    admin.record("mail unclaimed", UserId::NIL, "").await?;
    let expires_ms = unix_millis() + CLAIM_LINK_LIFE.as_millis() as u64;
    let queued = admin.app.store().await?.queue_claims(&sealed, expires_ms).await?;
    admin.app.new_mail.notify_one();
    Ok((StatusCode::ACCEPTED, Json(QueuedClaims { queued })))
}

/// Set the mail address of an account, without a confirmation
///
/// An address can take over its account. An admin therefore sets only that of an unclaimed account that has none, and the operator any.
#[utoipa::path(put, path = "/v1/admin/people/{person}/address", tag = "administration", responses(
    (status = 204, description = "The account has the address."),
    (status = 403, description = "Only the operator can change this address.", body = Problem),
    (status = 409, description = "Another account has it.", body = Problem),
    (status = 422, description = "This is not an address, or the account is a bot.", body = Problem),
), request_body = AddressChange)]
pub(super) async fn set_person_address(
    Admin(admin): Admin,
    Path(person): Path<String>,
    Json(AddressChange { address, password }): Json<AddressChange>,
) -> Result<StatusCode, Problem> {
    let address = address.as_deref().map(mail::address).transpose()?;
    let user = super::people::existing(admin.find(&person).await?)?.person.user;
    let reader = admin.app.store().await?.reader(user).await?;
    let reader = reader.ok_or_else(|| Problem::new(Code::UNSUPPORTED, "A bot has no address."))?;
    let is_open =
        admin.app.policy().admins_reset_passwords && reader.is_unclaimed && reader.address.is_none();
    admin.require(
        is_open || address == reader.address,
        "Only the operator can change the address of this account.",
    )?;
    admin.confirm(&password).await?;
    if address == reader.address {
        return Ok(StatusCode::NO_CONTENT); // the request was repeated
    }
    admin.record("address", user, "").await?;
    admin.app.set_address(&reader, address.as_ref(), None).await.map(|()| StatusCode::NO_CONTENT)
}

impl Staff {
    /// Makes a link into an account. If its owner can be reached by mail, no one else gets it.
    pub(super) async fn hand_over(
        &self,
        link: Link,
        topic: Topic,
        language: Accepted,
    ) -> Result<Response, Problem> {
        if let Some(reader) = self.app.store().await?.reader(link.user).await?
            && let Some(letter) = self.app.letter_to(&reader, topic, language.0).await?
            && link.user != self.user()
        {
            let mailed = match reader.is_unclaimed {
                true => {
                    let link = Link::new(link.purpose, link.creator, link.user, CLAIM_LINK_LIFE);
                    self.app.mail_link(self.device(), link, Letter { topic: Topic::Claim, ..letter }).await?
                }
                false => self.app.mail_link(self.device(), link, letter).await?,
            };
            return Ok(mailed.into_response());
        }
        Ok(Json(self.app.make_link(self.device(), link).await?).into_response())
    }

    /// Mails an invitation to the server.
    pub(super) async fn mail_invitation(
        &self,
        link: Link,
        address: &str,
        language: Accepted,
    ) -> Result<Response, Problem> {
        let store = self.app.store().await?;
        let address = mail::address(address)?;
        let language = language.0.unwrap_or(self.app.mail()?.options.language);
        if link.uses_max != 1 {
            return Err(Problem::new(
                Code::LIMIT,
                "An invitation by mail is for one person. Leave out `uses`.",
            ));
        }
        if let Some(holder) = store.reader_at(&address).await? {
            let advice = match holder.is_locked {
                true => {
                    "It is disabled. Enable it if it is the same person, or else give it another address."
                }
                false => "Send its owner a reset link instead.",
            };
            let sentence = format!("An account has this address already: @{}. {advice}", holder.name);
            return Err(Problem::new(Code::CONFLICT, sentence));
        }
        let admin = store.people(&[self.user()]).await?.pop().map(|it| it.display_name);
        let letter = Letter { admin, ..Letter::new(Topic::Invitation, address.as_str(), language) };
        Ok(self.app.mail_link(self.device(), link, letter).await?.into_response())
    }
}
