//! Logging in through an OpenID provider. The first login creates an ordinary account without a password.

use std::net::IpAddr;
use std::sync::Arc;

use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use throng_api_core::{DisplayName, Name};
use throng_database::{Account, Added, Origin, PROVIDER_PREFIX, SignUp};
use throng_wire::Code;
use utoipa::ToSchema;

use crate::accounts::links::link_ended;
use crate::accounts::{Login, begin, name_is_taken, name_of_device};
use crate::app::App;
use crate::app::counters::Change;
use crate::app::discovery::Locality;
use crate::app::extract::{Client, Json, Query, Verified};
use crate::app::provider::{Authenticated, Failure, Provider};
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
}

/// Ask how people sign up and log in here
#[utoipa::path(get, path = "/v1/login", tag = "accounts", responses(
    (status = 200, description = "The ways in.", body = Entrance),
))]
pub(crate) async fn entrance(State(app): State<Arc<App>>) -> Result<Json<Entrance>, Problem> {
    Ok(Json(Entrance {
        sign_up: app.sign_up().await?,
        passwords: !app.policy.refuses_passwords,
        provider: app.provider.as_ref().map(|it| it.options.name.clone()),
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

#[derive(Deserialize)]
pub(crate) struct Wishes {
    #[serde(default)]
    fresh: bool,
    redirect_uri: Option<String>,
}

/// Begin a login through the OpenID provider
#[utoipa::path(post, path = "/v1/oidc/start", tag = "accounts", responses(
    (status = 200, description = "Where the person logs in.", body = OidcStart),
    (status = 403, description = "The server does not list the `redirect_uri`.", body = Problem),
    (status = 422, description = "The server has no provider.", body = Problem),
    (status = 503, description = "The provider is down.", body = Problem),
), params(
    ("fresh" = Option<bool>, Query, description = "Have the provider ask for credentials again."),
    ("redirect_uri" = Option<String>, Query, description = "The address of your own app."),
))]
pub(crate) async fn start_oidc(
    Query(Wishes { fresh, redirect_uri }): Query<Wishes>,
    State(app): State<Arc<App>>,
    Client(client): Client,
) -> Result<Json<OidcStart>, Problem> {
    app.admit_login(client)?;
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
    /// The code of an invitation. It is used only if the person has no account yet.
    invitation: Option<String>,
    device_name: Option<String>,
}

/// Complete a login through the OpenID provider
#[utoipa::path(post, path = "/v1/oidc/login", tag = "accounts", responses(
    (status = 200, description = "This device is logged in.", body = Login),
    (status = 403, description = "The login is not valid, the account is disabled, or a new one needs an invitation.", body = Problem),
    (status = 410, description = "The invitation has ended.", body = Problem),
    (status = 503, description = "The provider is down.", body = Problem),
), request_body = OidcReturn)]
pub(crate) async fn complete_oidc(
    State(app): State<Arc<App>>,
    Client(client): Client,
    locality: Locality,
    Json(back): Json<OidcReturn>,
) -> Result<Json<Login>, Problem> {
    app.admit_login(client)?;
    let store = app.store().await?;
    let device_name = name_of_device(back.device_name.clone())?;
    let person = back.authenticate(&app, client).await?;
    let account = match store.name_of_identity(&person.identity).await? {
        // The operator may give the name to someone else once the account is erased.
        Some((user, name)) => {
            store.account(&Name::parse(&name)?).await?.filter(|it| it.user == user && !it.is_disabled)
        }
        None => Some(create(&app, client, &person, back.invitation.as_deref()).await?),
    };
    let account =
        account.ok_or_else(|| problem(&app, client, Failure::Refused("the account is disabled")))?;
    app.counters.count_oidc(client, Ok(&account.name));
    let login = begin(&app, &locality, account, device_name).await?;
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
), request_body = OidcReturn, security(("access_token" = [])))]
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
    if store.name_of_identity(&person.identity).await?.is_none_or(|(found, _)| found != user) {
        return Err(problem(&app, client, Failure::Refused("it is that of another person")));
    }
    let undated =
        Failure::Refused("the provider sends no auth_time, and accounts.oidc.assume_fresh is not set");
    let time_ms = person.time_ms(&provider(&app)?.options).ok_or_else(|| problem(&app, client, undated))?;
    store.set_authenticated(&bearer.device.to_string(), time_ms).await?;
    Ok(StatusCode::NO_CONTENT)
}

impl OidcReturn {
    async fn authenticate(&self, app: &App, client: IpAddr) -> Result<Authenticated, Problem> {
        let person =
            provider(app)?.complete(&*app.host, &self.flow, self.query.trim_start_matches('?')).await;
        person.map_err(|why| problem(app, client, why))
    }
}

async fn create(
    app: &App,
    client: IpAddr,
    person: &Authenticated,
    code: Option<&str>,
) -> Result<Account, Problem> {
    let provider = provider(app)?;
    app.admit_sign_up(client)?;
    let invitation =
        match code.is_none() && provider.options.sign_up && app.sign_up().await? != SignUp::Closed {
            true => None,
            false => app.admit_newcomer(client, code).await?,
        };
    let profile = provider.profile(person).await.map_err(|why| problem(app, client, why))?;
    let stem =
        Name::suggest(["preferred_username", "name"].iter().filter_map(|claim| profile[claim].as_str()));
    let display_name = profile["name"].as_str().and_then(|name| DisplayName::parse(name).ok());
    let subject = format!("{PROVIDER_PREFIX}{}", random_hex::<16>()?);
    let mut account = Account {
        user: app.host.user_of(&subject),
        subject,
        name: stem.as_str().to_owned(),
        display_name: display_name.unwrap_or_else(|| DisplayName::from(&stem)).as_str().to_owned(),
        password: String::new(),
        factor: String::new(),
        is_disabled: false,
        photo: None,
    };
    let origin = Origin { invitation: invitation.as_ref(), identity: &person.identity, is_operator: false };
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
    Err(name_is_taken())
}

fn provider(app: &App) -> Result<&Provider, Problem> {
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
