//! The list of routes, and the steps that every request and response goes through.

use std::net::IpAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::{Duration, Instant};

use axum::body::HttpBody;
use axum::extract::{DefaultBodyLimit, FromRequestParts, MatchedPath, Request, State};
use axum::handler::Handler;
use axum::http::{HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get, post};
use axum::{Extension, Router};
use futures_util::FutureExt;
use throng_base::{network_of, site_of};
use throng_database::fair_semaphore::for_client;
use throng_runtime::latency::{Stage, services};
use throng_wire::Code;
use throng_wire::allowance::reads;
use tokio::time::{sleep, timeout};
use utoipa::OpenApi;
use utoipa_axum::router::{OpenApiRouter, UtoipaMethodRouterExt};
use utoipa_axum::routes;

use crate::accounts::{devices, links, oidc, second_factor, token_keys};
use crate::app::allowances::with_price;
use crate::app::extract::{Client, Peer, Verified, read_body};
use crate::app::options::StaticFiles;
use crate::app::{App, discovery};
use crate::channels::{
    contents, directory, flags, history, inbox, invitations, list, lists, members, mentions, messages,
    moderation, photo, reactors, readers, sends, settings, threads,
};
use crate::integrations::webhooks::{incoming, outgoing};
use crate::integrations::{self, backend, bots, channel_data};
use crate::limits::{
    BODY_BYTES_MAX, MESSAGE_BYTES_MAX, REFUSAL_DELAY, REQUEST_TIME_MAX, UPLOAD_TIME_MAX, WAIT_MAX,
};
use crate::media::{copies, downloads, is_upload, portraits, tus, uploads};
use crate::people::{backend_users, contacts, ice, preferences, presence, push};
use crate::personal::{erasure, export};
use crate::polls::transport::{self, CALL_PATH, POLL_PATH};
use crate::problem::{Problem, TurnedOff};
use crate::server::chat_app::ChatApp;
use crate::server::document::{Document, takes_no_query};
use crate::server::prices::price_of;
use crate::server::{chat_app, cors, docs};
use crate::{accounts, admin, channels, mail, people, previews, scim};

/// Headers of every response that lacks them. Pages load nothing from other hosts, run no inline scripts and cannot be framed.
/// They may show pictures and play sound that they have made themselves, and compile the WebAssembly of encryption.
const HEADERS: [(HeaderName, &str); 4] = [
    (
        header::CONTENT_SECURITY_POLICY,
        "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'; \
         script-src 'self' 'wasm-unsafe-eval'; img-src 'self' blob: data:; media-src 'self' blob:",
    ),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::REFERRER_POLICY, "no-referrer"),
    (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
];

/// Makes browsers use TLS for this host for a year. It may only be sent over TLS (RFC 6797 §7.2).
const HSTS: HeaderValue = HeaderValue::from_static("max-age=31536000");

/// Returns the routes that the OpenAPI document describes.
pub(super) fn documented() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::with_openapi(Document::openapi())
        .merge(for_logins())
        .routes(routes!(discovery::discover))
        .routes(routes!(people::show_me, people::change_me))
        .routes(routes!(portraits::set_own_photo, portraits::remove_own_photo))
        .routes(routes!(accounts::change_password))
        .routes(routes!(preferences::show_settings, preferences::change_settings))
        .routes(routes!(devices::list_devices))
        .routes(routes!(devices::log_out_device))
        .routes(routes!(devices::permit_key))
        .routes(routes!(contacts::list_contacts))
        .routes(routes!(contacts::add_contact, contacts::remove_contact))
        .routes(routes!(contacts::list_blocks))
        .routes(routes!(contacts::block_user, contacts::unblock_user))
        .routes(routes!(people::find_users))
        .routes(routes!(people::colleagues::list_colleagues))
        .routes(routes!(inbox::json::read_inbox))
        .routes(routes!(inbox::frames::read_inbox_frames))
        .routes(routes!(inbox::rows::read_inbox_rows).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .routes(routes!(channels::requests::list_requests))
        .routes(routes!(channels::requests::accept_request, channels::requests::decline_request))
        .routes(routes!(list::list_channels, channels::create_channel))
        .routes(routes!(settings::show_channel, settings::change_channel, settings::delete_channel))
        .routes(routes!(photo::set_channel_photo, photo::remove_channel_photo))
        .routes(routes!(directory::find_groups))
        .routes(routes!(invitations::create_invitation, invitations::revoke_invitations))
        .routes(routes!(invitations::show_invitation, invitations::redeem_invitation))
        .routes(routes!(members::list_members))
        .routes(routes!(members::add_member, members::remove_member, moderation::change_member))
        .routes(routes!(moderation::list_bans))
        .routes(routes!(moderation::ban_user, moderation::lift_ban))
        .routes(routes!(sends::send_message).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .routes(
            routes!(sends::edit_message, sends::delete_message)
                .layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)),
        )
        .routes(routes!(sends::add_reaction, sends::remove_reaction))
        .routes(routes!(sends::pin_message, sends::unpin_message))
        .routes(routes!(uploads::upload_file))
        .routes(routes!(uploads::give_up_file))
        .merge(tus::routes())
        .routes(routes!(downloads::download_file))
        .routes(routes!(portraits::download_photo))
        .routes(routes!(export::download_export))
        .routes(routes!(copies::copy_files))
        .routes(routes!(reactors::list_reactors))
        .routes(routes!(threads::list_threads))
        .routes(routes!(threads::mark_thread_read))
        .routes(routes!(threads::unfollow_thread))
        .routes(routes!(downloads::list_file_links))
        .routes(routes!(previews::show_preview))
        .routes(routes!(lists::list_pins))
        .routes(routes!(lists::read_thread))
        .routes(routes!(lists::show_event))
        .routes(routes!(messages::read_events))
        .routes(routes!(history::read_messages))
        .routes(routes!(channels::updates::read_updates))
        .routes(routes!(messages::mark_read))
        .routes(routes!(ice::show_ice_servers))
        .routes(routes!(push::show_push_key))
        .routes(routes!(push::show_push_state, push::subscribe_to_push, push::unsubscribe_from_push))
        .routes(routes!(token_keys::list_token_keys))
        .routes(routes!(flags::change_flags))
        .routes(routes!(mentions::list_mentions))
        .routes(routes!(channels::search::search_messages))
        .routes(routes!(presence::show_presence))
        .routes(routes!(presence::list_presence).layer(DefaultBodyLimit::max(MESSAGE_BYTES_MAX)))
        .routes(routes!(readers::list_readers))
        .routes(routes!(export::export_me))
        .routes(routes!(erasure::erase_me))
        .routes(routes!(erasure::erase_user, erasure::show_erasure))
        .merge(admin::routes())
        .merge(mail::routes())
        .merge(for_programs())
        .routes(routes!(docs::show_document))
}

fn for_logins() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::new()
        .routes(routes!(accounts::sign_up))
        .routes(routes!(oidc::show_entrance, accounts::log_in))
        .routes(routes!(oidc::start_oidc))
        .routes(routes!(oidc::complete_oidc))
        .routes(routes!(oidc::confirm_oidc))
        .routes(routes!(links::inspect_link))
        .routes(routes!(accounts::reset_password))
        .routes(routes!(second_factor::show_factor, second_factor::change_factor))
        .routes(routes!(accounts::refresh_tokens))
        .routes(routes!(accounts::log_out))
}

fn for_programs() -> OpenApiRouter<Arc<App>> {
    OpenApiRouter::new()
        .routes(routes!(bots::list_bots, bots::create_bot))
        .routes(routes!(bots::delete_bot))
        .routes(routes!(bots::create_key))
        .routes(routes!(bots::revoke_key))
        .routes(routes!(bots::issue_bot_token))
        .routes(routes!(incoming::list_hooks, incoming::create_hook))
        .routes(routes!(incoming::delete_hook))
        .routes(routes!(incoming::post_to_hook))
        .routes(routes!(outgoing::list_webhooks))
        .routes(routes!(outgoing::set_webhook, outgoing::delete_webhook))
        .routes(routes!(backend::issue_token))
        .routes(routes!(backend::log_out_user))
        .routes(routes!(backend::list_tenant_channels))
        .routes(routes!(contents::read_contents))
        .routes(routes!(backend_users::set_profile))
        .routes(routes!(export::export_user))
        .routes(routes!(channel_data::set_channel_record, channel_data::show_channel_record))
        .routes(routes!(channel_data::find_channel_records))
}

/// Returns all routes. The document that describes them is made from the same list.
pub(crate) fn router(app: &Arc<App>, chat_app: StaticFiles) -> Router {
    let routes = Router::from(documented())
        .route(POLL_PATH, post(transport::poll))
        .route(CALL_PATH, post(transport::call))
        .route(
            mail::summaries::UNSUBSCRIBE_PATH,
            get(mail::summaries::show_unsubscribe_page).post(mail::summaries::unsubscribe),
        )
        .route(accounts::provider_logout::PATH, post(accounts::provider_logout::serve))
        .route(scim::ROUTE, any(scim::serve))
        .route(&format!("{}/", incoming::PATH), post(incoming::post_to_hook))
        .with_state(Arc::clone(app))
        .merge(docs::pages())
        .route("/v1/ws", any(no_websocket))
        .fallback_service(chat_app::serve.with_state(ChatApp::new(chat_app, Arc::clone(&app.is_open))))
        .method_not_allowed_fallback(no_method)
        .layer(DefaultBodyLimit::max(BODY_BYTES_MAX))
        .layer(middleware::from_fn_with_state(Arc::clone(app), guard));
    cors::allow(app.origins.clone(), Arc::clone(&app.discovery), routes)
}

/// Limits the time of a request and the number of a client's requests, and adds the headers that every response has.
async fn guard(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Extension(peer): Extension<Arc<Peer>>,
    request: Request,
    next: Next,
) -> Response {
    let arrival = request.extensions().get::<super::exchange::Arrival>().cloned().unwrap_or_default();
    let route = request.extensions().get::<MatchedPath>().cloned();
    // A clone of the URI would keep the connection's read buffer alive while a poll waits.
    let method = request.method().clone();
    let uri = Uri::try_from(request.uri().path()).unwrap_or_default();
    let has_token = request.headers().contains_key(header::AUTHORIZATION);
    let needs_hsts = peer.has_tls && !is_for_localhost(&request);
    app.await_policy().await;
    let refusal = foreign(&app, &request).or_else(|| stray_parameter(&request, route.as_ref()));
    let mut response = match peer.slot.begin_request(client) {
        Some(_) if let Some(problem) = refusal => problem.into_response(),
        Some(_in_progress) => {
            // Only pages and refused methods have no row.
            let price = route
                .as_ref()
                .and_then(|route| price_of(method.as_str(), route.as_str()))
                .unwrap_or(reads(1));
            let running = run(&app, client, request, next)
                .inspect(|response| app.charge_response(response.body().size_hint().lower() as usize));
            let mut running = pin!(for_client(Some(client), with_price(price, running)));
            let time_max = if is_upload(&method, uri.path()) { UPLOAD_TIME_MAX } else { REQUEST_TIME_MAX };
            let mut response = timeout(time_max, &mut running).await;
            if response.is_err() && peer.slot.is_waiting() {
                response = timeout(WAIT_MAX, running).await;
            }
            let late = |_| Problem::new(Code::UNAVAILABLE, "The request took too long. Its outcome is open.");
            let response = response.map_err(late).into_response();
            // A refusal would also hit the valid tokens of that address, which look the same until they are checked.
            let is_wrong = match response.status() {
                StatusCode::UNAUTHORIZED => has_token,
                status => status == StatusCode::NOT_FOUND && uri.path().starts_with("/hooks/"),
            };
            if is_wrong && app.by_client.take(network_of(client)).is_err() {
                sleep(REFUSAL_DELAY).await;
            }
            response
        }
        None => {
            let problem =
                Problem::new(Code::RATE_LIMITED, "Too many requests from this address at the same time.");
            problem.with_retry_after(Duration::from_secs(1)).into_response()
        }
    };
    if response.status() == StatusCode::TOO_MANY_REQUESTS && app.refusals.take(site_of(client)).is_err() {
        sleep(REFUSAL_DELAY).await;
    }
    for (name, value) in HEADERS {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
    }
    if !uri.path().starts_with("/v1/") {
        allow_other_hosts(&app, &mut response);
    }
    if needs_hsts {
        response.headers_mut().insert(header::STRICT_TRANSPORT_SECURITY, HSTS);
    }
    app.counters.count_response(client, &method, &uri, response.status());
    // The client decides how long these take.
    let is_timed = !(peer.slot.take_has_waited() || is_upload(&method, uri.path()));
    if !response.status().is_client_error() && response.extensions().get::<TurnedOff>().is_none() {
        let began = arrival.0.get().copied().filter(|_| is_timed);
        record(&method, route.as_ref().map_or("/*", MatchedPath::as_str), began, response.status());
    }
    response
}

/// Refuses a request from elsewhere to a process that serves only its own machine.
fn foreign(app: &App, request: &Request) -> Option<Box<Problem>> {
    let host = request.headers().get(header::HOST).map(|host| String::from_utf8_lossy(host.as_bytes()));
    let sentence = app.host.refusal(&host.unwrap_or_default(), discovery::is_forwarded(request.headers()))?;
    Some(Box::new(Problem::new(Code::FORBIDDEN, sentence)))
}

/// Refuses a query for an endpoint that has no parameters. The others check theirs.
fn stray_parameter(request: &Request, route: Option<&MatchedPath>) -> Option<Box<Problem>> {
    let (name, _) = form_urlencoded::parse(request.uri().query()?.as_bytes()).next()?;
    let sentence = || format!("This endpoint has no parameters in its query. Leave out `{name}`.");
    takes_no_query(request.method(), route?.as_str())
        .then(|| Box::new(Problem::new(Code::PROTOCOL, sentence())))
}

fn record(method: &Method, route: &str, began: Option<Instant>, status: StatusCode) {
    let route = format!("{method} {route}");
    let has_failed = status.is_server_error() && status != StatusCode::INSUFFICIENT_STORAGE; // that is a quota
    services::note_outcome(&route, has_failed);
    let Some(began) = began else { return };
    match route.as_str() {
        "POST /v1/login" => services::record(Stage::Login, began, has_failed),
        "GET /v1/search" => services::record(Stage::Search, began, has_failed),
        _ => {}
    }
    services::record_route(route, began, has_failed);
}

/// Runs the handler of a request. If it has a token, the whole body is read first: a handler checks the login before it
/// reads the body, so a thief could otherwise hold back a body until the login has ended.
///
/// Each step is boxed, so that a waiting poll keeps only the memory of the last one.
fn run(app: &Arc<App>, client: IpAddr, request: Request, next: Next) -> impl Future<Output = Response> {
    if integrations::is_from_program(request.headers()) {
        let running = Box::pin(integrations::run(Arc::clone(app), client, request, next));
        return running.map(IntoResponse::into_response).left_future();
    }
    let reading =
        Box::pin(with_body(app, request)).map(|request| request.map(|request| Box::pin(next.run(request))));
    async move {
        match reading.await {
            Ok(running) => running.await,
            Err(problem) => problem.into_response(),
        }
    }
    .right_future()
}

async fn with_body(app: &Arc<App>, request: Request) -> Result<Request, Problem> {
    let (mut parts, mut body) = request.into_parts();
    // Only users may make the service buffer a long body. The handler refuses the others without reading it.
    let is_short = body.size_hint().upper().is_some_and(|bytes| bytes <= BODY_BYTES_MAX as u64);
    // Uploads and the poll transport have their own limits, and check the login after they have read the body.
    if parts.headers.contains_key(header::AUTHORIZATION)
        && ![POLL_PATH, CALL_PATH].contains(&parts.uri.path())
        && !is_upload(&parts.method, parts.uri.path())
        && (is_short || Verified::from_request_parts(&mut parts, app).await.is_ok())
    {
        body = read_body(body).await?.into();
    }
    Ok(Request::from_parts(parts, body))
}

/// Lets the chat app connect to the gateways that discovery lists, and show or decrypt the files that S3 serves.
fn allow_other_hosts(app: &App, response: &mut Response) {
    let (name, policy) = HEADERS[0].clone();
    let bucket = app.files.as_ref().and_then(|files| files.media.public_url());
    let bucket = bucket.map(|bucket| format!(" {bucket}")).unwrap_or_default();
    let mut policy = policy.replace("blob:", &format!("blob:{bucket}"));
    let gateways = app.discovery.connect_sources();
    if !(gateways.is_empty() && bucket.is_empty()) {
        policy = format!("{policy}; connect-src 'self'{gateways}{bucket}");
    }
    if let Ok(policy) = HeaderValue::try_from(policy) {
        response.headers_mut().insert(name, policy);
    }
}

/// HSTS applies to all ports of a host, so for `localhost` it would break the other servers of a developer.
fn is_for_localhost(request: &Request) -> bool {
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    host.is_some_and(|host| host.split(':').next() == Some("localhost"))
}

async fn no_method() -> Problem {
    let problem = Problem::new(
        Code::UNSUPPORTED,
        "This path does not support this method. Use one that the header Allow lists.",
    );
    problem.with_status(StatusCode::METHOD_NOT_ALLOWED)
}

/// Answers a request for the WebSocket that no gateway gets.
async fn no_websocket() -> Response {
    let detail = "A request for the WebSocket has no body, and goes to a process with the gateway role.";
    let problem = Problem::new(Code::UNSUPPORTED, detail);
    let headers = [(header::CONNECTION, "close"), (header::UPGRADE, "websocket")];
    (headers, problem.with_status(StatusCode::UPGRADE_REQUIRED)).into_response()
}
