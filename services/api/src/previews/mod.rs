//! Previews of links (decision 0156). A reader asks for that of a message, so the server fetches only what they may read.

mod fetch;

use std::sync::Arc;

use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use bytes::Bytes;
use serde::Serialize;
use throng_api_core::previews::{Link, first_link, is_same_server};
use throng_wire::{ChannelId, Code, EventKind, Seq, varint};
use utoipa::ToSchema;

use crate::app::caller::Caller;
use crate::app::extract::{Json, Path, id};
use crate::app::previews::Preview;
use crate::problem::Problem;

/// The title and description of a page. A stranger has written these texts, so never show them as HTML.
#[derive(Serialize, ToSchema)]
pub(crate) struct LinkPreview {
    /// The link as the message has it.
    #[schema(example = "https://example.org/tides")]
    url: String,
    /// One line of up to 200 characters.
    #[schema(example = "Tide tables")]
    title: String,
    /// One line of up to 300 characters.
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<String>,
    /// The name that the site gives itself, in up to 80 characters. Show the host of `url` too.
    #[serde(skip_serializing_if = "Option::is_none")]
    site: Option<String>,
    /// A `data:` URL with a JPEG or PNG of up to 400 × 300 pixels and 32 KiB.
    #[serde(skip_serializing_if = "Option::is_none")]
    image: Option<String>,
}

impl LinkPreview {
    fn new(link: &Link, Preview { page, thumbnail }: &Preview) -> Self {
        Self {
            url: link.text.to_owned(),
            title: page.title.clone(),
            description: page.description.clone(),
            site: page.site.clone(),
            image: thumbnail.clone(),
        }
    }
}

/// Get the preview of a message's link
///
/// It is that of the first link outside code. The first reader waits for up to 10 s, while the server fetches the page.
/// `GET /v1/me` shows whether an admin has turned previews on.
#[utoipa::path(get, path = "/v1/channels/{channel}/messages/{seq}/preview", tag = "messages", responses(
    (status = 200, description = "The preview.", body = LinkPreview),
    (status = 204, description = "Previews are off, the chat is encrypted, or there is no link that leads to a page with a title."),
    (status = 404, description = "There is no such message, or you may not read it.", body = Problem),
))]
pub(crate) async fn show_preview(
    caller: Caller,
    Path((channel, seq)): Path<(String, u64)>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let channel: ChannelId = id(&channel)?;
    let body = read_message(&caller, channel, Seq(seq.min(varint::MAX))).await?;
    let text = str::from_utf8(&body).ok().filter(|_| !channel.is_encrypted());
    let link = text.and_then(first_link).filter(|link| !leads_here(link, &headers));
    let preview = match link {
        Some(link) if are_on(&caller).await? => preview_of(caller, &link).await?,
        _ => None,
    };
    Ok(preview.map_or_else(|| StatusCode::NO_CONTENT.into_response(), |it| Json(it).into_response()))
}

/// Returns the present body of a message. That of a deleted one is empty.
async fn read_message(caller: &Caller, channel: ChannelId, seq: Seq) -> Result<Bytes, Problem> {
    let page = caller.fetch(channel, Seq(seq.0.saturating_sub(1)), 1).await?.ok();
    let event = page.and_then(|page| page.events.into_iter().next());
    let message = event.filter(|event| event.seq == seq && event.kind == EventKind::MESSAGE);
    let missing = || Problem::new(Code::NO_TARGET, "There is no such message. Check its seq.");
    message.map(|message| message.body).ok_or_else(missing)
}

/// A server may not know its own address. The reader chooses this header, so it must not affect what others get.
fn leads_here(link: &Link, request: &HeaderMap) -> bool {
    let host = request.get(header::HOST).and_then(|host| host.to_str().ok());
    host.is_some_and(|host| is_same_server(&link.url, &format!("https://{host}")))
}

/// Admins decide only for the tenant of the accounts.
async fn are_on(caller: &Caller) -> Result<bool, Problem> {
    match caller.app.accounts_of(caller.bearer.tenant).await? {
        Some(store) => Ok(store.features().await?.link_previews),
        None => Ok(false),
    }
}

async fn preview_of(caller: Caller, link: &Link<'_>) -> Result<Option<LinkPreview>, Problem> {
    let app = Arc::clone(&caller.app);
    let reader = caller.bearer;
    let preview = app.previews.get(reader, &link.url, fetch::preview(caller, link.url.clone())).await?;
    Ok(preview.map(|preview| LinkPreview::new(link, &preview)))
}
