//! Logging in through an OpenID provider. The first login claims the account with the person's verified address, or creates an
//! ordinary account without a password.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_api_core::Name;
use throng_database::{ACCOUNTS_TENANT, Account, Added, Link, Origin, Purpose, ServerRole, SignUp};
use throng_mail::Topic;
use throng_wire::{Code, UserId};
use utoipa::ToSchema;

use crate::accounts::links::link_ended;
use crate::accounts::{Login, begin, name_of_device};
use crate::app::claims::Authenticated;
use crate::app::counters::Change;
use crate::app::discovery::Locality;
use crate::app::extract::{Client, Json, Query, Verified};
use crate::app::provider::{Failure, Provider};
use crate::app::{App, finish};
use crate::limits::NAME_ATTEMPTS;
use crate::problem::Problem;
use crate::random::random_hex;

/// How people get in.
#[derive(Serialize, ToSchema)]
pub(crate) struct Entrance {
    sign_up: SignUp,
    /// False if people log in only through the provider.
    passwords: bool,
    /// The name of the OpenID provider, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    provider: Option<String>,
    /// True if people can ask for a new password by mail. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    mail: Option<bool>,
}

/// Ask how people sign up and log in here
#[utoipa::path(get, path = "/v1/login", tag = "accounts", responses(
    (status = 200, description = "The ways in.", body = Entrance),
), security(()))]
pub(crate) async fn show_entrance(State(app): State<Arc<App>>) -> Result<Json<Entrance>, Problem> {
    Ok(Json(Entrance {
        sign_up: app.sign_up().await?,
        passwords: !app.policy().refuses_passwords,
        provider: app.provider.as_ref().map(|it| it.options.name.clone()),
        mail: app.mail.is_some().then_some(true),
    }))
}

/// The first half of a login.
#[derive(Serialize, ToSchema)]
pub(crate) struct OidcStart {
    /// Send the person there. The provider sends them back to the app, with a query.
    url: String,
    /// Keep it secret, in the window that has asked. It lasts ten minutes.
    flow: String,
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Wishes {
    /// Have the provider ask for credentials again.
    #[serde(default)]
    fresh: bool,
    /// The address of your own app.
    redirect_uri: Option<String>,
}

/// Begin a login through the OpenID provider
#[utoipa::path(post, path = "/v1/oidc/start", tag = "accounts", responses(
    (status = 200, description = "Where the person logs in.", body = OidcStart),
    (status = 403, description = "The server does not list the `redirect_uri`.", body = Problem),
    (status = 422, description = "The server has no provider.", body = Problem),
    (status = 503, description = "The provider is down.", body = Problem),
), params(Wishes), security(()))]
pub(crate) async fn start_oidc(
    Query(Wishes { fresh, redirect_uri }): Query<Wishes>,
    State(app): State<Arc<App>>,
    Client(client): Client,
) -> Result<Json<OidcStart>, Problem> {
    app.admit_start(client)?;
    let (flow, url) = provider(&app)?
        .begin(&random_hex::<16>()?, fresh, redirect_uri.as_deref())
        .await
        .map_err(|why| problem(&app, client, why))?;
    Ok(Json(OidcStart { url, flow }))
}

/// The second half of a login.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OidcReturn {
    flow: String,
    /// The query of the URL to which the provider has sent the person.
    #[schema(example = "?code=…&state=…")]
    query: String,
    /// The code of an invitation, which is used only if the person has no account yet. Or that of a link with which an
    /// existing account moves to the provider.
    invitation: Option<String>,
    #[schema(format = "display-name")]
    device_name: Option<String>,
}

/// Complete a login through the OpenID provider
#[utoipa::path(post, path = "/v1/oidc/login", tag = "accounts", responses(
    (status = 200, description = "This device is logged in.", body = Login),
    (status = 403, description = "The login is not valid, the person is in no allowed group, the account is disabled, or a new one needs an invitation.", body = Problem),
    (status = 409, description = "The link is for one account, and the person already has another.", body = Problem),
    (status = 410, description = "The invitation has ended.", body = Problem),
    (status = 503, description = "The provider is down.", body = Problem),
), request_body = OidcReturn, security(()))]
pub(crate) async fn complete_oidc(
    State(app): State<Arc<App>>,
    Client(client): Client,
    locality: Locality,
    Json(back): Json<OidcReturn>,
) -> Result<Json<Login>, Problem> {
    app.admit_login(client)?;
    let store = app.store().await?;
    let device_name = name_of_device(back.device_name.clone())?;
    let mut person = back.authenticate(&app, client).await?;
    let code = back.invitation.as_deref();
    if let Some(code) = code
        && let Some(link) = app.find_link(code).await?.filter(|link| link.purpose == Purpose::Provider)
    {
        link_account(&app, &person, link).await?;
    }
    if account_of(&app, &person).await?.is_none() {
        add_profile(&app, client, &mut person).await?;
        claim_account(&app, client, &person).await?;
    }
    let account = match account_of(&app, &person).await? {
        // The operator may give the name to someone else once the account is erased.
        Some((user, name)) => {
            store.account(&Name::parse(&name)?).await?.filter(|it| it.user == user && !it.is_disabled)
        }
        None => Some(create(&app, client, &person, code).await?),
    };
    let account =
        account.ok_or_else(|| problem(&app, client, Failure::Refused("the account is disabled")))?;
    update_role(&app, &person, account.user).await?;
    app.counters.count_oidc(client, Ok(&account.name));
    let login = begin(&app, &locality, account, device_name).await?;
    store.set_provider_session(&login.device, &person.session(), person.issued_s()).await?;
    store.set_authenticated(&login.device, person.time_ms(&provider(&app)?.options).unwrap_or(0)).await?;
    Ok(Json(login))
}

/// Prove through the OpenID provider that you are still there
///
/// For ten minutes, this login can then do what others need their password for. Begin with `fresh=true`.
#[utoipa::path(post, path = "/v1/oidc/confirm", tag = "accounts", responses(
    (status = 204, description = "The login is confirmed."),
    (status = 403, description = "The proof is not valid, or is that of another person.", body = Problem),
    (status = 503, description = "The provider is down.", body = Problem),
), request_body = OidcReturn)]
pub(crate) async fn confirm_oidc(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Verified(bearer): Verified,
    Json(back): Json<OidcReturn>,
) -> Result<StatusCode, Problem> {
    app.admit_login(client)?;
    let user = app.owner(bearer).await?.user;
    let store = app.store().await?;
    let person = back.authenticate(&app, client).await?;
    if account_of(&app, &person).await?.is_none_or(|(found, _)| found != user) {
        return Err(problem(&app, client, Failure::Refused("it is that of another person")));
    }
    update_role(&app, &person, user).await?;
    let undated =
        Failure::Refused("the provider sends no auth_time, and accounts.oidc.assume_fresh is not set");
    let time_ms = person.time_ms(&provider(&app)?.options).ok_or_else(|| problem(&app, client, undated))?;
    store.set_authenticated(&bearer.device.to_string(), time_ms).await?;
    Ok(StatusCode::NO_CONTENT)
}

impl OidcReturn {
    async fn authenticate(&self, app: &Arc<App>, client: IpAddr) -> Result<Authenticated, Problem> {
        let provider = provider(app)?;
        let completed = provider.complete(&*app.host, &self.flow, self.query.trim_start_matches('?')).await;
        let mut person = completed.map_err(|why| problem(app, client, why))?;
        match provider.add_groups(&*app.host, &mut person).await {
            // The UserInfo of AD FS often refuses everyone. An outage must not take the role from an admin.
            Err(Failure::Unavailable(reason)) if !needs_groups(app, &person).await? => {
                tracing::warn!(reason, "someone logs in without groups");
            }
            added => added.map_err(|why| problem(app, client, why))?,
        }
        if person.may_log_in(&provider.options) {
            return Ok(person);
        }
        if let Some((user, _)) = account_of(app, &person).await? {
            update_role(app, &person, user).await?;
            app.end_all_logins(ACCOUNTS_TENANT, user).await?;
        }
        let reason = match person.lacks_groups(&provider.options) {
            true => {
                "the provider names no groups for you. If you are in one, accounts.oidc.groups_claim or scopes is wrong"
            }
            false => "you are in none of the groups that may use this server",
        };
        Err(problem(app, client, Failure::Refused(reason)))
    }
}

/// Whether a person would be refused, or lose the role of an admin, without groups.
async fn needs_groups(app: &App, person: &Authenticated) -> Result<bool, Problem> {
    let is_admin = match account_of(app, person).await? {
        Some((user, _)) => app.store().await?.rank(user).await? == ServerRole::Admin,
        None => false,
    };
    Ok(is_admin || !provider(app)?.options.user_groups.is_empty())
}

/// Returns the id and the name of a person's account. One from a former address of the provider moves to the present one.
async fn account_of(app: &App, person: &Authenticated) -> Result<Option<(UserId, String)>, Problem> {
    let options = &provider(app)?.options;
    let store = app.store().await?;
    let identity = person.identity_at(&options.issuer);
    let mut found = store.name_of_identity(&identity).await?;
    for issuer in &options.former_issuers {
        if found.is_none() {
            store.move_identity(&person.identity_at(issuer), &identity).await?;
            found = store.name_of_identity(&identity).await?;
        }
    }
    Ok(found)
}

/// Asks for the names and the address that the ID token lacks.
async fn add_profile(app: &App, client: IpAddr, person: &mut Authenticated) -> Result<(), Problem> {
    match provider(app)?.add_user_info(&*app.host, person).await {
        // The person can type the names.
        Err(Failure::Unavailable(reason)) => {
            tracing::warn!(reason, "a new account has only the names of its ID token");
            Ok(())
        }
        added => added.map_err(|why| problem(app, client, why)),
    }
}

/// Makes the person the owner of the unclaimed account with their verified address, if there is one. An account that is in use
/// never moves this way, because providers give the addresses of former staff to others.
async fn claim_account(app: &App, client: IpAddr, person: &Authenticated) -> Result<(), Problem> {
    let store = app.store().await?;
    let Some(address) = person.verified_address() else { return Ok(()) };
    let Some(reader) = store.reader_at(&address).await?.filter(|it| it.is_unclaimed) else { return Ok(()) };
    if reader.is_locked {
        return Err(problem(app, client, Failure::Refused("the account is disabled")));
    }
    app.record(reader.user, "claim through provider", reader.user, "").await?;
    let identity = person.identity_at(&provider(app)?.options.issuer);
    let changed = || Problem::new(Code::CONFLICT, "Your account has just changed. Log in again.");
    store.claim_by_provider(reader.user, &address, &identity).await?.then_some(()).ok_or_else(changed)
}

/// Makes the person the owner of the account that a link is for.
async fn link_account(app: &Arc<App>, person: &Authenticated, link: Link) -> Result<(), Problem> {
    if let Some((_, name)) = account_of(app, person).await?.filter(|(user, _)| *user != link.user) {
        let advice = format!("You already have the account @{name}. Erase it, and then open the link again.");
        return Err(Problem::new(Code::CONFLICT, advice));
    }
    let identity = person.identity_at(&provider(app)?.options.issuer);
    let app = Arc::clone(app);
    finish(async move {
        let store = app.store().await?;
        app.record(link.user, "use provider link", link.user, "").await?;
        let was_in_use = store.reader(link.user).await?.is_some_and(|it| !it.is_unclaimed);
        store.link_to_provider(&link, &identity).await?.then_some(()).ok_or_else(link_ended)?;
        if was_in_use {
            app.mail_notice(link.user, Topic::MovedToProvider).await;
        }
        store.remove_second_factor(link.user, "").await?;
        app.end_all_logins(ACCOUNTS_TENANT, link.user).await
    })
    .await
}

/// Gives or takes the role of an admin, if the provider's groups decide about it.
async fn update_role(app: &App, person: &Authenticated, user: UserId) -> Result<(), Problem> {
    let Some(is_admin) = person.is_admin(&provider(app)?.options) else { return Ok(()) };
    let store = app.store().await?;
    if is_admin != (store.rank(user).await? == ServerRole::Admin) && store.guest_until(user).await?.is_none()
    {
        let (role, word) =
            if is_admin { (ServerRole::Admin, "admin") } else { (ServerRole::Member, "member") };
        app.record(UserId::NIL, "role", user, &format!("{word}, by the groups at the provider")).await?;
        store.set_role(user, role).await?;
    }
    Ok(())
}

async fn create(
    app: &App,
    client: IpAddr,
    person: &Authenticated,
    code: Option<&str>,
) -> Result<Account, Problem> {
    let provider = provider(app)?;
    app.admit_new_account(client)?;
    let invitation =
        match code.is_none() && provider.options.sign_up && app.sign_up().await? != SignUp::Closed {
            true => None,
            false => app.admit_newcomer(client, code).await?,
        };
    let address = match person.verified_address().filter(|_| app.mail.is_some()) {
        Some(address) if app.store().await?.reader_at(&address).await?.is_none() => Some(address),
        _ => None,
    };
    let (stem, display_name) = person.names();
    let subject = random_hex::<16>()?;
    let mut account = Account {
        user: app.host.user_of(&subject),
        subject,
        name: stem.as_str().to_owned(),
        display_name: display_name.as_str().to_owned(),
        password: String::new(),
        factor: String::new(),
        is_disabled: false,
        is_from_provider: true,
        may_rename: true,
        photo: None,
    };
    // A guest must not learn whether the plain name is taken.
    if invitation.as_ref().is_some_and(|link| link.guest_until_ms.is_some()) {
        account.name = format!("{}-{}", stem.as_str(), random_hex::<2>()?);
    }
    let identity = person.identity_at(&provider.options.issuer);
    let origin = Origin {
        invitation: invitation.as_ref(),
        identity: &identity,
        address: address.as_ref(),
        is_by_provider: provider.options.sign_up,
        ..Origin::default()
    };
    for digits in (1..=NAME_ATTEMPTS).map(|attempt| 2 * attempt) {
        match app.store().await?.add(&account, None, origin).await? {
            Added::Done => {
                app.counters.count_change(Change::SignUp, client, &account.name);
                app.record_admission(invitation.as_ref(), account.user).await;
                return Ok(account);
            }
            Added::Taken => {
                account.name = format!("{}-{:.digits$}", stem.as_str(), random_hex::<NAME_ATTEMPTS>()?)
            }
            Added::Full => return Err(link_ended()),
        }
    }
    Err(Problem::name_is_taken())
}

pub(crate) fn provider(app: &App) -> Result<&Provider, Problem> {
    app.provider
        .as_ref()
        .ok_or_else(|| Problem::new(Code::UNSUPPORTED, "This server has no OpenID provider."))
}

fn problem(app: &App, client: IpAddr, failure: Failure) -> Problem {
    app.counters.count_oidc(client, Err(&failure));
    match failure {
        Failure::Refused(reason) => {
            Problem::new(Code::FORBIDDEN, format!("The login has failed, because {reason}."))
        }
        Failure::Unavailable(_) => Problem::new(
            Code::UNAVAILABLE,
            "The login provider does not answer as it should. Try again later.",
        ),
    }
}
