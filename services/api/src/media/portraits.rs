//! The photos of people and groups. Lists show many of them, so their URLs are not signed: the id is the secret.

use std::sync::Arc;

use axum::body::Body;
use axum::extract::State;
use axum::http::{HeaderName, header};
use axum::response::{IntoResponse, Response};
use serde::Deserialize;
use throng_api_core::Bearer;
use throng_database::Person;
use throng_media::{Error, Variant, served_type};
use throng_wire::frame::{Blob, SetPhoto, Summarize};
use throng_wire::{BlobId, ChannelId, Code, Setting, Tenant, UserId};

use super::places::Writing;
use super::uploads::Wishes;
use crate::app::allowances::Downloader;
use crate::app::caller::Caller;
use crate::app::extract::{Binary, Client, Json, Path, Query, id, read_body};
use crate::app::{App, finish};
use crate::people::Profile;
use crate::problem::Problem;

const HEADERS: [(HeaderName, &str); 2] = [
    (HeaderName::from_static("cross-origin-resource-policy"), "cross-origin"),
    (header::CACHE_CONTROL, "private, max-age=86400, immutable"),
];

/// Set your photo
///
/// The body is a JPEG, PNG, GIF or WebP of up to 256 KiB. Others get a copy without metadata.
#[utoipa::path(put, path = "/v1/me/photo", tag = "people", responses(
    (status = 200, description = "Your profile with the photo.", body = Profile),
    (status = 413, description = "The photo is too large.", body = Problem),
    (status = 422, description = "The body is not a photo.", body = Problem),
), request_body(content((Binary = "application/octet-stream")), description = "The bytes of the photo."))]
pub(crate) async fn set_own_photo(caller: Caller, body: Body) -> Result<Json<Profile>, Problem> {
    let person = caller.app.person(caller.bearer).await?;
    finish(async move {
        let photo = caller.upload_portrait(person.user.profile(), body).await?;
        replace_own(&caller, person, Some(photo)).await
    })
    .await
}

/// Remove your photo
#[utoipa::path(delete, path = "/v1/me/photo", tag = "people", responses(
    (status = 200, description = "Your profile without a photo.", body = Profile),
))]
pub(crate) async fn remove_own_photo(caller: Caller) -> Result<Json<Profile>, Problem> {
    replace_own(&caller, caller.app.person(caller.bearer).await?, None).await
}

/// The shard comes first. If the database then fails, the profile names a photo that is gone, and no blob is lost track of.
async fn replace_own(
    caller: &Caller,
    person: Person,
    photo: Option<BlobId>,
) -> Result<Json<Profile>, Problem> {
    caller.ask(SetPhoto { blob: photo }).await?;
    caller.app.store().await?.set_photo(person.user, photo).await?;
    Ok(Profile::own(Person { photo, ..person }))
}

impl Caller {
    /// Stores a photo as a pending blob.
    pub(crate) async fn upload_portrait(&self, owner: ChannelId, body: Body) -> Result<BlobId, Problem> {
        let bytes = read_body(body).await?;
        let writing = Writing::begin(self).await?;
        let upload = self.begin_upload(owner, bytes.len() as u64, Wishes::default()).await?;
        let stored = async {
            if !self.store_upload(&upload, bytes.into(), &writing).await?.is_photo() {
                return Err(Problem::new(
                    Code::UNSUPPORTED,
                    "A photo is an undamaged JPEG, PNG, GIF or WebP.",
                ));
            }
            self.app
                .files()?
                .media
                .make_portrait(upload.blob)
                .await
                .map_err(|error| self.app.problem_of(error))
        };
        let stored = stored.await;
        if stored.is_err() {
            let _ = self.release(owner, upload.blob.id).await; // otherwise it expires
        }
        stored.map(|()| upload.blob.id)
    }
}

#[derive(Deserialize, utoipa::IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Place {
    /// The tenant of the owner. 0 by default.
    #[serde(default)]
    tenant: u32,
}

/// Download the photo of a person or a group
#[utoipa::path(get, path = "/v1/photos/{owner}/{photo}", tag = "files", responses(
    (status = 200, description = "The photo.", content((Binary = "application/octet-stream"), (Binary = "image/*"))),
    (status = 404, description = "There is no such photo.", body = Problem),
), params(Place), security(()))]
pub(crate) async fn download_photo(
    State(app): State<Arc<App>>,
    Client(client): Client,
    Path((owner, photo)): Path<(String, String)>,
    Query(place): Query<Place>,
) -> Result<Response, Problem> {
    let blob = Blob { tenant: Tenant(place.tenant), channel: id(&owner)?, id: id(&photo)? };
    let failed = |error| app.problem_of(error);
    let object = app.files()?.media.open(blob, Variant::Portrait).await.map_err(failed)?;
    if app.present_photo(blob.tenant, blob.channel).await? != Some(blob.id) {
        return Err(failed(Error::NotFound));
    }
    let media_type = served_type(Some(object.sniff().await.map_err(failed)?));
    let size = object.size;
    let own = [(header::CONTENT_TYPE, media_type.to_owned()), (header::CONTENT_LENGTH, size.to_string())];
    Ok((HEADERS, own, app.throttled(Downloader::Address(client), object.read(0..size))).into_response())
}

impl App {
    /// Returns the photo that a person or a group has. The store keeps earlier ones until the collector comes.
    async fn present_photo(&self, tenant: Tenant, owner: ChannelId) -> Result<Option<BlobId>, Problem> {
        if let Some(store) = self.accounts_of(tenant).await?
            && let Some(person) = store.people(&[UserId(owner.0)]).await?.pop()
        {
            return Ok(person.photo);
        }
        let summary =
            self.ask(Bearer::service(tenant), Summarize { channel: owner, invitation: None }).await?;
        Ok(Setting::read_all(summary.settings.as_ref())?.iter().find_map(|setting| match setting {
            Setting::Avatar(avatar) => Setting::photo_in(avatar),
            _ => None,
        }))
    }
}
