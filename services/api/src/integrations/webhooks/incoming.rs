//! Incoming webhooks. Each is a member of its channel, so roles, mutes and budgets apply, and removing the member ends it.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use futures_util::future::join_all;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use throng_api_core::slack::{self, Mention, Message};
use throng_api_core::{Bearer, DisplayName, Name, form};
use throng_database::{ACCOUNTS_TENANT, BackendUser, Incoming, Person};
use throng_runtime::unix_millis;
use throng_wire::allowance::reads;
use throng_wire::attributes::EVERYONE;
use throng_wire::frame::{self, Describe, Join, Leave, Measure, Moderate, Role};
use throng_wire::{Attributes, ChannelId, Code, Content, EventKind, MemberNo, UserId};
use utoipa::ToSchema;

use crate::accounts::devices::check_presence;
use crate::app::caller::Caller;
use crate::app::counters::{Change, WebhookEvent};
use crate::app::extract::{Client, Json, Key, Path, id, read_body};
use crate::app::integrations::hash_of;
use crate::app::publish::publish;
use crate::app::{App, finish, login_ended};
use crate::limits::{INCOMING_PER_CHANNEL, INCOMING_PER_SERVED_USER, REQUEST_TIME_MAX, WEBHOOK_MENTIONS_MAX};
use crate::problem::Problem;
use crate::random::{random_bytes, random_hex};

/// The path is that of Mattermost, which some programs do not let their users change.
pub(crate) const PATH: &str = "/hooks/{key}";

/// An incoming webhook to create.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewHook {
    /// The name above its messages, 1 to 64 characters.
    #[schema(format = "display-name", example = "Alertmanager")]
    name: String,
    /// Your own. Without it, the webhook ends with this login. A service token needs none, and a user without an account needs a
    /// token with a recent `auth_time` instead.
    password: Option<String>,
}

/// An incoming webhook.
#[derive(Serialize, ToSchema)]
pub(crate) struct Hook {
    /// Id of the user who sends its messages.
    id: String,
    name: String,
    /// Id of the user who has created it.
    creator: String,
    /// Unix milliseconds.
    created: u64,
    /// True if it was made without a password. Otherwise it is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    ends_with_login: Option<bool>,
    /// The secret path to post to. You get it only when the webhook is created.
    #[serde(skip_serializing_if = "Option::is_none")]
    path: Option<String>,
}

impl From<Incoming> for Hook {
    fn from(Incoming { user, name, creator, created_ms: created, device, .. }: Incoming) -> Self {
        let ends_with_login = device.map(|_| true);
        Self {
            id: user.to_string(),
            name,
            creator: creator.to_string(),
            created,
            ends_with_login,
            path: None,
        }
    }
}

/// The incoming webhooks of a channel.
#[derive(Serialize, ToSchema)]
pub(crate) struct Hooks {
    hooks: Vec<Hook>,
}

/// Create an incoming webhook
///
/// Programs can post to its path what they would post to Slack or Mattermost. It joins the group as a bot.
#[utoipa::path(post, path = "/v1/channels/{channel}/hooks", tag = "webhooks", responses(
    (status = 201, description = "The webhook. Its path cannot be shown again.", body = Hook),
    (status = 401, description = "The access token is invalid, or the password is wrong.", body = Problem),
    (status = 403, description = "You are not an admin, or cannot give it the right to post.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
    (status = 422, description = "The channel is direct, the name is not allowed, or there are too many.", body = Problem),
), request_body = NewHook)]
pub(crate) async fn create_hook(
    caller: Caller,
    Client(client): Client,
    Path(channel): Path<String>,
    headers: HeaderMap,
    Json(new): Json<NewHook>,
) -> Result<(StatusCode, Json<Hook>), Problem> {
    let app = Arc::clone(&caller.app);
    let group = administered(&caller, &channel).await?;
    let Bearer { tenant, user: creator, is_service, .. } = caller.bearer;
    let role = group.values().rules.post;
    if role >= group.role {
        return Err(Problem::new(
            Code::FORBIDDEN,
            "Only roles below your own can be given, and those may not write here.",
        ));
    }
    if caller.is_bot().await? {
        return Err(Problem::new(Code::FORBIDDEN, "A bot cannot create incoming webhooks."));
    }
    let name = DisplayName::parse(&new.name)?.as_str().to_owned();
    let channel = group.channel;
    let ends_with_login =
        !is_service && new.password.is_none() && app.has_login(caller.bearer).await? == Some(true);
    if !is_service && !ends_with_login {
        check_presence(&app, client, (caller.bearer, &headers), &new.password.unwrap_or_default()).await?;
    }
    if !is_service {
        app.new_bots.take((tenant, creator))?;
    }
    present(&caller, channel, (!is_service).then_some(creator)).await?;
    // A backend may create the webhooks of all its customers as one user, so each gets its own budgets.
    let owner = if is_service { UserId(random_bytes()?) } else { creator };
    let user = owner.webhook(random_bytes()?);
    let key = random_hex::<16>()?;
    let account = Person::bot(user, creator, &format!("hook-{}", random_hex::<6>()?), &name);
    let device = ends_with_login.then_some(caller.bearer.device);
    let hook = Incoming { user, tenant, channel, name, creator, created_ms: unix_millis(), device };
    let most =
        if is_service { INCOMING_PER_SERVED_USER } else { app.integrations.options.bots_per_account.into() };
    finish(async move {
        let store = app.store().await?;
        let account = (tenant == ACCOUNTS_TENANT).then_some(account);
        if !store.add_incoming((&hook, &hash_of(&key)), account, most).await? {
            let sentence = format!(
                "A group can have {INCOMING_PER_CHANNEL} webhooks, and you can create {most} in all."
            );
            return Err(Problem::new(Code::LIMIT, sentence));
        }
        // A new password may have ended the creator's webhooks just before this one was stored.
        let joining = async {
            if tenant != ACCOUNTS_TENANT {
                let profile = BackendUser { user, display_name: hook.name.clone(), photo: String::new() };
                store.set_backend_user(tenant, &profile).await?;
            }
            if !is_service && app.has_login(caller.bearer).await? == Some(false) {
                return Err(login_ended());
            }
            join(&caller, &hook, role).await
        };
        if let Err(problem) = joining.await {
            return remove(&app, &hook).await.and(Err(problem));
        }
        app.counters.count_change(Change::Webhook, client, &creator);
        Ok((StatusCode::CREATED, Json(Hook { path: Some(PATH.replace("{key}", &key)), ..hook.into() })))
    })
    .await
}

/// List the incoming webhooks of a group
#[utoipa::path(get, path = "/v1/channels/{channel}/hooks", tag = "webhooks", responses(
    (status = 200, description = "The webhooks, oldest first.", body = Hooks),
    (status = 403, description = "You are not an admin.", body = Problem),
    (status = 404, description = "There is no such channel, or you are not a member.", body = Problem),
))]
pub(crate) async fn list_hooks(caller: Caller, Path(channel): Path<String>) -> Result<Json<Hooks>, Problem> {
    let channel = administered(&caller, &channel).await?.channel;
    Ok(Json(Hooks { hooks: present(&caller, channel, None).await?.into_iter().map(Hook::from).collect() }))
}

/// Delete an incoming webhook
#[utoipa::path(delete, path = "/v1/channels/{channel}/hooks/{hook}", tag = "webhooks", responses(
    (status = 204, description = "It has left the group. Its messages stay."),
    (status = 403, description = "You are not an admin.", body = Problem),
    (status = 404, description = "There is no such channel or webhook, or you are not a member.", body = Problem),
))]
pub(crate) async fn delete_hook(
    caller: Caller,
    Client(client): Client,
    Path((channel, user)): Path<(String, String)>,
) -> Result<StatusCode, Problem> {
    let channel = administered(&caller, &channel).await?.channel;
    let user: UserId = id(&user)?;
    let hooks = caller.app.store().await?.incoming_of((caller.bearer.tenant, channel), None).await?;
    let hook = hooks.iter().find(|hook| hook.user == user).ok_or_else(unknown)?;
    // The group sees who has removed it, unless its role is too high for that.
    let _ = caller.ask(Leave { channel, user }).await;
    remove(&caller.app, hook).await?;
    caller.app.counters.count_change(Change::Webhook, client, &caller.bearer.user);
    Ok(StatusCode::NO_CONTENT)
}

/// What programs post to Slack or Mattermost. Other fields are ignored.
#[derive(ToSchema)]
#[expect(dead_code, reason = "it describes what `slack::render` reads")]
pub(crate) struct HookPayload {
    /// In the markup of Slack, or in Markdown. `<!channel>` and `@name` mention people.
    #[schema(min_length = 1, example = "*Build 7* is green")]
    text: Option<String>,
    /// False if `text` has no markup.
    mrkdwn: Option<bool>,
    /// Blocks of Slack's Block Kit. They follow `text`, unless they repeat it.
    #[schema(value_type = Option<Vec<Object>>)]
    blocks: Option<Value>,
    /// Each becomes a quote.
    #[schema(value_type = Option<Vec<Object>>)]
    attachments: Option<Value>,
}

/// Post to an incoming webhook
///
/// The JSON may also be in the field `payload` of a form.
#[utoipa::path(post, path = "/hooks/{key}", tag = "webhooks", responses(
    (status = 200, description = "`ok`. Some programs take any other answer for a failure.", body = String),
    (status = 403, description = "The webhook may not write in its group.", body = Problem),
    (status = 404, description = "The webhook does not exist, or has ended.", body = Problem),
    (status = 422, description = "The payload has nothing to show.", body = Problem),
), params(Key), request_body = HookPayload, security(()))]
pub(crate) async fn post_to_hook(
    State(app): State<Arc<App>>,
    Path(key): Path<String>,
    Key(request): Key,
    body: Body,
) -> Result<&'static str, Problem> {
    let hash = hash_of(&key);
    let sender = working(&app, &hash).await?.map(|hook| (member(&hook), hook.channel));
    let sent = async {
        let (bearer, channel) = sender.ok_or_else(unknown)?;
        let caller = Caller { app: Arc::clone(&app), bearer };
        app.allowances.pay(bearer)?;
        app.allowances.check(bearer, reads(0))?; // the CPU time is charged as reads
        let payload = read_body(body).await?;
        let Message { text, mentions } = caller.in_turn(move || message_of(&payload)).await??;
        let attributes = Attributes::NONE.with_mentions(&members(&caller, channel, mentions).await?);
        working(&app, &hash).await?.ok_or_else(unknown)?; // the body may have been held back
        let content = Content {
            kind: EventKind::MESSAGE,
            attributes: attributes.expect("a few numbers fit"),
            body: text.into(),
        };
        publish(&caller, channel, request, content)
            .await
            .map_err(|it| if it.is(Code::NOT_FOUND) { unknown() } else { it })
    };
    let sent = sent.await;
    let bearer = sender.map(|(bearer, _)| bearer);
    match &sent {
        Ok(_) => app.counters.count_webhook(WebhookEvent::Posted, bearer, ""),
        Err(problem) => {
            app.counters.count_webhook(WebhookEvent::Refused, bearer, &problem.clone().into_detail())
        }
    }
    sent.map(|_| "ok")
}

/// Programs often state a wrong content type, so the body alone decides.
fn message_of(body: &[u8]) -> Result<Message, Problem> {
    if body.starts_with(b"\x1f\x8b") {
        return Err(Problem::new(Code::PROTOCOL, "The body is compressed with gzip. Send it uncompressed."));
    }
    // An alert that has lost a letter is better than none.
    let parse = |bytes: &[u8]| {
        let (text, is_damaged) = throng_runtime::text::decode_lossy(bytes);
        throng_wire_json::parse(&text).map(|payload| (payload, is_damaged))
    };
    let in_form = || {
        let field = form::fields(body).into_iter().flatten().find(|field| field.name == "payload");
        field.map(|field| field.value).or_else(|| form::encoded_field(body, "payload"))
    };
    // `curl -d` does not encode the field, so an ampersand would end it, and a plus sign would become a space.
    let unencoded = || parse(body.strip_prefix(b"payload=")?).ok();
    let payload = parse(body)
        .or_else(|error| unencoded().ok_or(error))
        .or_else(|error| parse(&in_form().ok_or(error)?));
    let malformed = |error| format!("Send JSON in UTF-8, or a form with it in the field payload: {error}.");
    let (payload, is_damaged) = payload.map_err(|error| Problem::new(Code::PROTOCOL, malformed(error)))?;
    let empty =
        || Problem::new(Code::LIMIT, "The payload has nothing to show. Give text, blocks or attachments.");
    let message = slack::render(&payload, WEBHOOK_MENTIONS_MAX).ok_or_else(empty)?;
    Ok(if is_damaged {
        message.with_note("Some characters were lost. Send this webhook UTF-8.")
    } else {
        message
    })
}

/// Returns the members whom a webhook may mention. An alert must arrive even if it names others.
async fn members(
    hook: &Caller,
    channel: ChannelId,
    mentions: Vec<Mention>,
) -> Result<Vec<MemberNo>, Problem> {
    let app = &hook.app;
    let mut members = Vec::new();
    for mention in mentions {
        let user = match &mention {
            Mention::Everyone => Some(hook.bearer.user),
            Mention::Name(name) => match (app.accounts_of(hook.bearer.tenant).await?, Name::parse(name)) {
                (Some(store), Ok(name)) => store.person_named(&name).await?.map(|person| person.user),
                _ => None,
            },
        };
        let Some(user) = user else { continue };
        match app.ask(Bearer::of(hook.bearer.tenant, user), Describe { channel }).await {
            Ok(group) if mention != Mention::Everyone => members.push(group.member),
            Ok(group) if group.role >= group.values().rules.mention_all => members.push(EVERYONE),
            Err(problem) if !problem.is(Code::NOT_FOUND) => return Err(problem),
            _ => {}
        }
    }
    Ok(members)
}

async fn working(app: &Arc<App>, hash: &str) -> Result<Option<Incoming>, Problem> {
    let Some(hook) = app.store().await?.incoming(hash).await? else { return Ok(None) };
    Ok((!end_with_login(app, &hook).await?).then_some(hook))
}

/// Ends a webhook that was made without a password, if its login has ended. Returns whether it did.
async fn end_with_login(app: &Arc<App>, hook: &Incoming) -> Result<bool, Problem> {
    let Some(device) = hook.device else { return Ok(false) };
    if app.has_login(Bearer { device, ..Bearer::of(hook.tenant, hook.creator) }).await? == Some(true) {
        return Ok(false);
    }
    let reason = "it was made without a password, and its creator has been logged out";
    app.dismiss_webhook(member(hook), hook.channel, reason).await?;
    app.store().await?.delete_incoming(hook.user).await?;
    Ok(true)
}

async fn administered(caller: &Caller, channel: &str) -> Result<frame::Settings, Problem> {
    match caller.ask(Describe { channel: id(channel)? }).await? {
        group if group.channel.is_direct() => {
            Err(Problem::new(Code::UNSUPPORTED, "Only groups have webhooks."))
        }
        group if group.role >= Role::Admin && group.until.0 == 0 => Ok(group),
        _ => Err(Problem::new(Code::FORBIDDEN, "Only admins and owners manage the webhooks of a group.")),
    }
}

async fn join(
    admin: &Caller,
    hook @ &Incoming { channel, user, .. }: &Incoming,
    role: Role,
) -> Result<(), Problem> {
    admin.ask(Join { channel, user }).await?;
    admin.app.ask(member(hook), Join { channel, user }).await?; // it may have been only invited
    admin.ask(Moderate { channel, user, measure: Measure::Role(role) }).await.map(drop)
}

pub(crate) async fn remove(
    app: &App,
    hook @ &Incoming { channel, user, .. }: &Incoming,
) -> Result<(), Problem> {
    match app.ask(member(hook), Leave { channel, user }).await {
        Err(problem) if !problem.is(Code::NOT_FOUND) => Err(problem),
        _ => Ok(app.store().await?.delete_incoming(user).await?),
    }
}

/// Returns the webhooks of a channel and of a creator that still work, and deletes the others.
async fn present(
    caller: &Caller,
    channel: ChannelId,
    creator: Option<UserId>,
) -> Result<Vec<Incoming>, Problem> {
    let store = caller.app.store().await?;
    let mut present = Vec::new();
    let hooks = store.incoming_of((caller.bearer.tenant, channel), creator).await?;
    let asked =
        Vec::from_iter(hooks.iter().map(|it| caller.app.ask(member(it), Describe { channel: it.channel })));
    for (answer, hook) in join_all(asked).await.into_iter().zip(hooks) {
        let may_be_joining = unix_millis() < hook.created_ms + REQUEST_TIME_MAX.as_millis() as u64;
        match answer.is_err_and(|problem| problem.is(Code::NOT_FOUND)) {
            true if may_be_joining => {}
            true => store.delete_incoming(hook.user).await?,
            false if end_with_login(&caller.app, &hook).await? => {}
            false => present.push(hook),
        }
    }
    Ok(present)
}

fn member(hook: &Incoming) -> Bearer {
    Bearer::of(hook.tenant, hook.user)
}

fn unknown() -> Problem {
    Problem::new(Code::NOT_FOUND, "This webhook does not exist, or has ended.")
}
