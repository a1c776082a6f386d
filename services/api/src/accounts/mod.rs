//! Accounts and logins.

pub(crate) mod devices;
pub(crate) mod links;
mod login_name;
pub(crate) mod oidc;
pub(crate) mod provider_logout;
pub(crate) mod second_factor;
pub(crate) mod token_keys;

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_api_core::limits::ACCESS_TOKEN_TIME;
use throng_api_core::{Bearer, DisplayName, Name, Password, RefreshId, RefreshOutcome, Target};
use throng_database::{ACCOUNTS_TENANT, Account, Added, NO_END, NewLogin, Origin, Purpose, ServerRole};
use throng_mail::Topic;
use throng_runtime::{confirmed_unix_millis, unix_millis};
use throng_wire::{Code, DeviceId, Reach, UserId, frame};
use utoipa::ToSchema;

use crate::accounts::links::link_ended;
use crate::accounts::login_name::LoginName;
use crate::accounts::second_factor::OtpSetup;
use crate::app::counters::Change;
use crate::app::discovery::{Discovered, Locality};
use crate::app::extract::{Client, Json, Verified, id};
use crate::app::{App, finish, login_ended};
use crate::limits::FRESH_LOGIN;
use crate::people::Profile;
use crate::problem::Problem;
use crate::random::{random, random_hex};

/// A new account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewAccount {
    /// 3 to 32 letters, digits, hyphens, underscores and single dots, which do not end it. Upper and lower case are the same.
    /// With a link for guests, its `name_suffix` is appended unless the name ends with it.
    #[schema(format = "account-name", example = "bob")]
    name: String,
    /// 8 to 256 characters. Common passwords are refused.
    #[schema(format = "new-password", example = "correct horse battery staple")]
    password: String,
    /// 1 to 64 visible characters. The name by default.
    #[schema(format = "display-name", example = "Bob Smith")]
    display_name: Option<String>,
    /// What you call this device, 1 to 64 visible characters.
    #[schema(format = "display-name", example = "Bob's laptop")]
    device_name: Option<String>,
    /// The last part of an invitation to the server, or of a group's link that `admits`.
    invitation: Option<String>,
    /// After the error `otp_setup_required`.
    otp_setup: Option<OtpSetup>,
}

/// The credentials of an account.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Credentials {
    /// The name of the account, or its mail address.
    #[schema(example = "bob")]
    name: String,
    #[schema(example = "correct horse battery staple")]
    password: String,
    /// What you call this device, 1 to 64 visible characters.
    #[schema(format = "display-name", example = "Bob's laptop")]
    device_name: Option<String>,
    /// After the error `otp_required`: the code of your authenticator app, or a recovery code.
    otp: Option<String>,
    /// After the error `otp_setup_required`.
    otp_setup: Option<OtpSetup>,
}

/// A refresh token.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Refresh {
    refresh_token: String,
    /// 16 to 64 random characters. Store them before you send the request, and send the same ones until you get an
    /// answer. Without them, a lost answer ends the login.
    #[schema(format = "refresh-id", example = "5f0c1b7e9a3d4c2e8b6a0d1f7e3c9b4a")]
    request_id: Option<String>,
}

/// Tokens of a device.
#[derive(Serialize, ToSchema)]
pub(crate) struct Tokens {
    /// Token for the WebSocket and for requests, a JWT.
    access_token: String,
    /// Lifetime of the access token, seconds.
    #[schema(example = 900)]
    expires_in: u64,
    /// Can be used once, to get new tokens.
    refresh_token: String,
    discovery: Discovered,
}

/// A login on a device.
#[derive(Serialize, ToSchema)]
pub(crate) struct Login {
    #[serde(flatten)]
    tokens: Tokens,
    /// Id of the device, 16 hexadecimal digits.
    #[schema(example = "0123456789abcdef")]
    pub(crate) device: String,
    profile: Profile,
    /// The recovery codes of a second factor that this request has set up. They cannot be shown again.
    #[serde(skip_serializing_if = "Option::is_none")]
    recovery_codes: Option<Vec<String>>,
}

/// Create an account and log in
#[utoipa::path(post, path = "/v1/accounts", tag = "accounts", responses(
    (status = 201, description = "The account exists, and this device is logged in.", body = Login),
    (status = 401, description = "The server requires a second factor.", body = Problem),
    (status = 403, description = "Sign-up is closed, or needs an invitation.", body = Problem),
    (status = 410, description = "The invitation was used up or withdrawn, or has expired.", body = Problem),
    (status = 409, description = "The name is taken.", body = Problem),
    (status = 422, description = "The name, password or display name is not allowed.", body = Problem),
    (status = 429, description = "Too many attempts from this address.", body = Problem),
), request_body = NewAccount, security(()))]
pub(crate) async fn sign_up(
    State(app): State<Arc<App>>,
    Client(client): Client,
    locality: Locality,
    Json(new): Json<NewAccount>,
) -> Result<(StatusCode, Json<Login>), Problem> {
    app.admit_password()?;
    app.admit_sign_up(client)?;
    let invitation = app.admit_newcomer(client, new.invitation.as_deref()).await?;
    let name = Name::parse(&new.name)?;
    name.check_unreserved()?;
    let password = Password::parse(&new.password)?;
    password.check_strength(&name)?;
    let display_name =
        new.display_name.map_or(Ok(DisplayName::from(&name)), |text| DisplayName::parse(&text))?;
    let device_name = name_of_device(new.device_name)?;
    let name =
        match new.invitation.filter(|_| invitation.as_ref().is_some_and(|it| it.guest_until_ms.is_some())) {
            Some(code) => app.name_of_guest(&name, &code)?,
            None => name,
        };
    let account = new_account(&app, client, &name, &display_name, password).await?;
    let role = invitation.as_ref().map(|link| link.role).unwrap_or_default();
    let enrolment = app.check_factor(client, (account.user, role), None, new.otp_setup).await?;
    let login = new_login(&app, &account, device_name)?;
    match app
        .store()
        .await?
        .add(&account, Some(&login), Origin { invitation: invitation.as_ref(), ..Origin::default() })
        .await?
    {
        Added::Done => {
            app.counters.count_change(Change::SignUp, client, &account.name);
            app.record_admission(invitation.as_ref(), account.user).await;
            let recovery_codes = app.enrol(client, (account.user, login.device), enrolment).await?;
            let login = logged_in(&app, &locality, account, login.device).await?;
            Ok((StatusCode::CREATED, Json(Login { recovery_codes, ..login })))
        }
        Added::Taken => Err(Problem::name_is_taken()),
        Added::Full => Err(link_ended()),
    }
}

/// Returns an account that is ready to be stored.
pub(crate) async fn new_account(
    app: &App,
    client: IpAddr,
    name: &Name,
    display_name: &DisplayName,
    password: Password,
) -> Result<Account, Problem> {
    if app.store().await?.person_named(name).await?.is_some() {
        return Err(Problem::name_is_taken()); // before the hash, which is expensive
    }
    let subject = random_hex::<16>()?;
    Ok(Account {
        user: app.host.user_of(&subject),
        subject,
        name: name.as_str().to_owned(),
        display_name: display_name.as_str().to_owned(),
        password: app.passwords.hash(client, password).await?,
        factor: String::new(),
        is_disabled: false,
        is_from_provider: false,
        may_rename: false,
        photo: None,
    })
}

/// Log in on a new device
#[utoipa::path(post, path = "/v1/login", tag = "accounts", responses(
    (status = 200, description = "This device is logged in.", body = Login),
    (status = 401, description = "The name or the password is wrong, or a second factor is needed.", body = Problem),
    (status = 429, description = "Too many attempts from this address or for this name.", body = Problem),
), request_body = Credentials, security(()))]
pub(crate) async fn log_in(
    State(app): State<Arc<App>>,
    Client(client): Client,
    locality: Locality,
    Json(credentials): Json<Credentials>,
) -> Result<Json<Login>, Problem> {
    app.admit_password()?;
    app.admit_login(client)?;
    let (Some(name), Ok(password)) =
        (LoginName::parse(&credentials.name), Password::parse(&credentials.password))
    else {
        return Err(app.impossible_login(client));
    };
    let device_name = name_of_device(credentials.device_name)?;
    // The right password of a disabled account counts as a wrong one, or the limits would tell them apart.
    let account = name.account(&app).await?.filter(|account| !account.is_disabled);
    let hash = account.as_ref().map(|account| account.password.clone());
    let is_right = app.verify(client, Target::Name(&name.target), password, hash).await?;
    let account = account.filter(|_| is_right).ok_or_else(Problem::wrong_login)?;
    if name.address.is_some() {
        tracing::info!(%client, account = account.name, "password accepted with the mail address");
    }
    let user = account.user;
    let role = app.store().await?.rank(user).await?;
    let enrolment = app.check_factor(client, (user, role), credentials.otp, credentials.otp_setup).await?;
    let login = begin(&app, &locality, account, device_name).await?;
    Ok(Json(Login {
        recovery_codes: app.enrol(client, (user, id(&login.device)?), enrolment).await?,
        ..login
    }))
}

/// A change of the password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PasswordChange {
    /// The present password.
    password: String,
    /// 8 to 256 characters. Common passwords are refused.
    #[schema(format = "new-password")]
    new_password: String,
    /// Whether the keys of your bots and your incoming webhooks end too. True by default.
    #[serde(default = "ends_programs")]
    end_programs: bool,
}

/// Change your password
///
/// All logins of the account end, in case someone else knew the old password or has copied tokens. This device gets a
/// new login with a new id.
#[utoipa::path(post, path = "/v1/me/password", tag = "accounts", responses(
    (status = 200, description = "The password has changed, and this is the only login.", body = Login),
    (status = 401, description = "The access token is invalid, or the present password is wrong.", body = Problem),
    (status = 422, description = "The new password is not allowed.", body = Problem),
    (status = 429, description = "Too many attempts from this device.", body = Problem),
), request_body = PasswordChange)]
pub(crate) async fn change_password(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Verified(bearer): Verified,
    locality: Locality,
    Json(change): Json<PasswordChange>,
) -> Result<Json<Login>, Problem> {
    let new = Password::parse(&change.new_password)?;
    let account = check_password(&app, client, bearer, &change.password).await?;
    if account.is_from_provider {
        return Err(Problem::new(
            Code::UNSUPPORTED,
            "This account logs in through the provider, and has no password here.",
        ));
    }
    check_policy(&app, &account.subject, bearer.device).await?;
    new.check_strength(&Name::parse(&account.name)?)?;
    let hash = app.passwords.hash(client, new).await?;
    // If the shard cannot end the sessions now, the password stays as it is.
    app.ask(bearer, frame::CheckToken { issued_s: bearer.issued_s }).await?;
    finish(async move {
        let store = app.store().await?;
        let this = store.devices(bearer.user).await?.into_iter().find(|device| device.id == bearer.device);
        let login = new_login(&app, &account, this.ok_or_else(login_ended)?.name)?;
        if !store.change_password(&account, bearer.device, &hash, &login).await? {
            return Err(login_ended()); // a new password ends all logins, so this is true in both cases
        }
        app.counters.count_change(Change::Password, client, &account.name);
        app.mail_notice(bearer.user, Topic::PasswordChanged).await;
        lock_out(&app, bearer.user, change.end_programs).await?;
        logged_in(&app, &locality, account, login.device).await.map(Json)
    })
    .await
}

/// A new password, with the code of a link from a mail or from an admin.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct PasswordReset {
    /// The last part of the link.
    code: String,
    /// 8 to 256 characters. Common passwords are refused.
    #[schema(format = "new-password")]
    password: String,
    /// Whether the keys of your bots and your incoming webhooks end too. True by default.
    #[serde(default = "ends_programs")]
    end_programs: bool,
    #[schema(format = "display-name")]
    device_name: Option<String>,
    /// After the error `otp_required`: the code of your authenticator app, or a recovery code.
    otp: Option<String>,
    /// After the error `otp_setup_required`.
    otp_setup: Option<OtpSetup>,
}

/// Reset a password, or claim an account, by a link
#[utoipa::path(post, path = "/v1/password/reset", tag = "accounts", responses(
    (status = 200, description = "The password has changed, and this is the only login.", body = Login),
    (status = 401, description = "A second factor is needed. The link stays valid.", body = Problem),
    (status = 410, description = "The link was used or replaced, or has expired.", body = Problem),
    (status = 422, description = "The password is not allowed. The link stays valid.", body = Problem),
), request_body = PasswordReset, security(()))]
pub(crate) async fn reset_password(
    State(app): State<Arc<App>>,
    Client(client): Client,
    locality: Locality,
    Json(reset): Json<PasswordReset>,
) -> Result<Json<Login>, Problem> {
    app.admit_password()?;
    app.admit_login(client)?;
    let link = app.link(client, &reset.code, &[Purpose::Reset]).await?;
    let password = Password::parse(&reset.password)?;
    let device_name = name_of_device(reset.device_name)?;
    finish(async move {
        let store = app.store().await?;
        let reader = store.reader(link.user).await?.ok_or_else(link_ended)?;
        let name = Name::parse(&reader.name)?;
        password.check_strength(&name)?;
        let account = store.account(&name).await?.filter(|it| it.user == link.user).ok_or_else(link_ended)?;
        let account = Account { password: app.passwords.hash(client, password).await?, ..account };
        // If the shard cannot end the sessions now, the link and a recovery code stay unused.
        app.check_not_erased(Bearer::of(ACCOUNTS_TENANT, link.user)).await?;
        let role = store.rank(link.user).await?;
        let enrolment = app.check_factor(client, (link.user, role), reset.otp, reset.otp_setup).await?;
        app.record(link.user, "use reset link", link.user, "").await?;
        if !store.reset_password(link.user, &account.password, Some(&link)).await? {
            return Err(link_ended());
        }
        app.counters.count_change(Change::Password, client, &account.name);
        if !reader.is_unclaimed {
            app.mail_notice(link.user, Topic::PasswordChanged).await;
        }
        lock_out(&app, link.user, reset.end_programs && !reader.is_unclaimed).await?;
        let login = begin(&app, &locality, account, device_name).await?;
        Ok(Json(Login {
            recovery_codes: app.enrol(client, (link.user, id(&login.device)?), enrolment).await?,
            ..login
        }))
    })
    .await
}

/// Anyone who knew the old password may have made keys with it.
fn ends_programs() -> bool {
    true
}

/// Completes a change of the password.
async fn lock_out(app: &Arc<App>, user: UserId, ends_programs: bool) -> Result<(), Problem> {
    let failure = |rest| Problem::new(Code::UNAVAILABLE, format!("The password has changed, but {rest}."));
    if ends_programs {
        app.end_programs(user)
            .await
            .map_err(|_| failure("bots may still work. Log in, and change it again"))?;
    }
    app.confirm_ended(user)
        .await
        .map_err(|_| failure("sessions may still be open. Log in with the new password"))
}

/// Checks the password of a user who is logged in, before a change that a stolen token must not be able to make. An
/// account of the OpenID provider has none, and needs a fresh login instead.
pub(crate) async fn check_password(
    app: &App,
    client: IpAddr,
    bearer: Bearer,
    password: &str,
) -> Result<Account, Problem> {
    let name = Name::parse(&app.owner(bearer).await?.name)?;
    let store = app.store().await?;
    let account = store.account(&name).await?.filter(|it| it.user == bearer.user).ok_or_else(login_ended)?;
    if account.is_from_provider {
        let is_fresh = store.is_newer(bearer.device, unix_millis() - FRESH_LOGIN.as_millis() as u64).await?;
        let stale = || {
            Problem::new(
                Code::FORBIDDEN,
                "Confirm who you are at the login provider, and repeat this within ten minutes.",
            )
        };
        return is_fresh.then_some(account).ok_or_else(stale);
    }
    if password.is_empty() {
        let missing = Problem::new(Code::FORBIDDEN, "Confirm this with your own password.");
        return Err(missing.with_status(StatusCode::UNAUTHORIZED));
    }
    let Ok(password) = Password::parse(password) else { return Err(Problem::wrong_login()) };
    match app
        .verify(client, Target::Device(bearer.user, bearer.device), password, Some(account.password.clone()))
        .await?
    {
        true => Ok(account),
        false => Err(Problem::wrong_login()),
    }
}

/// Ends a login with a password that began before the operator turned passwords off, or required a second factor of everyone.
async fn check_policy(app: &Arc<App>, subject: &str, device: DeviceId) -> Result<(), Problem> {
    let is_refused = app.policy().refuses_passwords
        || app.lacks_factor(app.host.user_of(subject), ServerRole::Member).await?;
    if is_refused {
        app.end_login(app.host.user_of(subject), device).await.and(Err(login_ended()))
    } else {
        Ok(())
    }
}

/// Checks the name of a device. It is empty if the client gives none.
pub(crate) fn name_of_device(name: Option<String>) -> Result<String, Problem> {
    let name = name.map(|name| DisplayName::parse(&name)).transpose()?;
    Ok(name.map_or_else(String::new, |name| name.as_str().to_owned()))
}

/// Starts a login on a new device, unless the password or the second factor has changed while it was being checked.
pub(crate) async fn begin(
    app: &App,
    locality: &Locality,
    account: Account,
    device_name: String,
) -> Result<Login, Problem> {
    let login = new_login(app, &account, device_name)?;
    if !app.store().await?.begin_login(&account, &login, app.policy().logins_per_account).await? {
        return Err(Problem::wrong_login());
    }
    // The oldest login may have ended to make room. The caller has not asked for that, so a sweep may complete it.
    let _ = app.report_ended(app.store().await?, Some(account.user)).await;
    logged_in(app, locality, account, login.device).await
}

fn new_login(app: &App, account: &Account, device_name: String) -> Result<NewLogin, Problem> {
    let device = DeviceId(u64::from_be_bytes(random().map_err(|error| Problem::internal(&error))?));
    let now_ms = unix_millis();
    let expires_ms = throng_api_core::Login::expiry(now_ms, app.login_life(account.is_from_provider), now_ms);
    Ok(NewLogin { device, device_name, now_ms, expires_ms })
}

/// Returns the response for a login that has just been stored. If the account becomes a guest after this, the login ends.
async fn logged_in(
    app: &App,
    locality: &Locality,
    account: Account,
    device: DeviceId,
) -> Result<Login, Problem> {
    let guest_until_ms = app.store().await?.guest_until(account.user).await?;
    let mut profile = Profile::new(account.user, account.name, account.display_name, account.photo);
    profile.may_rename = (account.may_rename && guest_until_ms.is_none()).then_some(true);
    Ok(Login {
        tokens: tokens(app, locality, &account.subject, guest_until_ms, device, 0).await,
        device: device.to_string(),
        profile: profile.with_end_date(guest_until_ms),
        recovery_codes: None,
    })
}

async fn tokens(
    app: &App,
    locality: &Locality,
    subject: &str,
    guest_until_ms: Option<u64>,
    device: DeviceId,
    generation: u32,
) -> Tokens {
    let user = app.host.user_of(subject);
    app.welcome(user).await;
    let reach = match guest_until_ms {
        Some(_) => Reach::Guest,
        // The refresh token is used up, so the request must not fail any more.
        None if app.is_colleague(user).await.unwrap_or(false) => Reach::Colleague,
        None => Reach::Usual,
    };
    let left_s = guest_until_ms.unwrap_or(NO_END).saturating_sub(unix_millis()).div_ceil(1_000);
    let life = ACCESS_TOKEN_TIME.min(Duration::from_secs(left_s));
    let access_token = app.host.issue(subject, device, life, reach);
    // A device that refreshes its tokens usually has a session already.
    let newcomer = (generation == 0).then_some(user);
    Tokens {
        discovery: app.discover(locality, Some(&access_token), newcomer),
        access_token,
        expires_in: life.as_secs(),
        refresh_token: app.refresh.sign(device, generation),
    }
}

/// Replace the tokens of a device
///
/// Each refresh token can be used once. If a used one comes again, someone has copied it, and the login ends. If the
/// answer was lost, repeat the request with the same `request_id`, however much later.
#[utoipa::path(post, path = "/v1/token", tag = "accounts", responses(
    (status = 200, description = "New tokens.", body = Tokens),
    (status = 401, description = "The login has ended. Log in again.", body = Problem),
    (status = 422, description = "The request id is too short or too long.", body = Problem),
), request_body = Refresh, security(()))]
pub(crate) async fn refresh_tokens(
    State(app): State<Arc<App>>,
    locality: Locality,
    Json(Refresh { refresh_token, request_id }): Json<Refresh>,
) -> Result<Json<Tokens>, Problem> {
    let id = request_id.as_deref().map_or(Some(RefreshId::default()), RefreshId::of);
    let id = id.ok_or_else(|| Problem::new(Code::LIMIT, "A request_id has 16 to 64 bytes."))?;
    let (device, presented) = app.refresh.read(&refresh_token).ok_or_else(login_ended)?;
    app.admit_device(device)?;
    let store = app.store().await?;
    // If another request refreshes the login at the same time, the second look finds its result.
    for _ in 0..2 {
        let (login, subject, is_from_provider) = store.login(device).await?.ok_or_else(login_ended)?;
        if !is_from_provider {
            check_policy(&app, &subject, device).await?;
        }
        let guest_until_ms = store.guest_until(app.host.user_of(&subject)).await?;
        let answer = |generation| tokens(&app, &locality, &subject, guest_until_ms, device, generation);
        let judge = |now_ms| login.judge(presented, &id, app.login_life(is_from_provider), now_ms);
        let outcome = match judge(unix_millis()) {
            RefreshOutcome::Expired => judge(confirmed_unix_millis()), // the end of a login cannot be undone
            outcome => outcome,
        };
        match outcome {
            RefreshOutcome::Next { expires_ms } => {
                if store.refresh(device, presented, &id, expires_ms).await? {
                    return Ok(Json(answer(presented + 1).await));
                }
            }
            RefreshOutcome::Repeat => {
                return Ok(Json(answer(login.generation).await));
            }
            outcome @ (RefreshOutcome::Expired | RefreshOutcome::Reused) => {
                if outcome == RefreshOutcome::Reused {
                    let account = app.host.user_of(&subject).to_string();
                    tracing::warn!(account, %device, "a used refresh token was presented again, so its login has ended");
                }
                app.end_login(app.host.user_of(&subject), device).await?;
                return Err(login_ended());
            }
        }
    }
    Err(Problem::new(Code::BUSY, "The login is being refreshed by another request."))
}

/// End the login of this device
///
/// Its tokens stop working, and its sessions and notifications on all servers end. For a user without an account, this
/// revokes the tokens that were issued for the device until now.
#[utoipa::path(post, path = "/v1/logout", tag = "accounts", responses(
    (status = 204, description = "The login has ended, now or earlier."),
    (status = 503, description = "The logout is not confirmed yet. Repeat the request.", body = Problem),
))]
pub(crate) async fn log_out(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Verified(bearer): Verified,
) -> Result<StatusCode, Problem> {
    app.admit_device((bearer.tenant, bearer.user, bearer.device))?;
    let has_ended_now = match app.has_login(bearer).await? {
        Some(_) => app.end_login(bearer.user, bearer.device).await?,
        None => match app.check_login(bearer).await {
            Ok(()) => app.revoke_device(bearer.tenant, bearer.user, bearer.device).await.map(|()| true)?,
            // A revoked token must not end the sessions of the device's newer tokens.
            Err(problem) if problem.is(Code::TOKEN_INVALID) => false,
            Err(problem) => return Err(problem),
        },
    };
    if has_ended_now {
        app.counters.count_change(Change::Logout, client, &bearer.user);
    }
    Ok(StatusCode::NO_CONTENT)
}
