//! Uploads whose size no header tells: forms, and bodies in chunks. A blob needs its size first, so they are read into memory.

use std::borrow::Cow;
use std::future::ready;
use std::pin::pin;

use axum::body::{Body, Bytes};
use futures_util::{StreamExt, TryStreamExt, stream};
use throng_api_core::form;
use throng_wire::Code;
use tokio::sync::SemaphorePermit;

use super::places::busy;
use super::uploads::{too_large, too_slow};
use crate::app::caller::Caller;
use crate::limits::SMALL_FILE_BYTES_MAX;
use crate::problem::Problem;

/// A file in memory. It counts towards the limit for those until it is dropped.
pub(super) struct Buffered<'a> {
    pub(super) bytes: Bytes,
    /// The name that a form gives.
    pub(super) name: Option<String>,
    _counted: SemaphorePermit<'a>,
}

impl Caller {
    pub(super) async fn buffer(&self, body: Body, is_form: bool) -> Result<Buffered<'_>, Problem> {
        let room = &self.app.files()?.buffered;
        let take = |bytes: usize| {
            let taken = room.try_acquire_many(u32::try_from(bytes).map_err(|_| too_large())?);
            taken.map_err(|_| {
                busy("Too many uploads have no known size. Send the file as the body, with Content-Length.")
            })
        };
        let mut counted = take(0)?;
        let mut all = Vec::new();
        // An empty chunk tells the end of the body from a cut.
        let chunks = body.into_data_stream().try_filter(|chunk| ready(!chunk.is_empty()));
        let mut chunks = pin!(self.read(Body::from_stream(chunks.chain(stream::iter([Ok(Bytes::new())])))));
        loop {
            let chunk =
                chunks.try_next().await.map_err(|error| self.app.problem_of(error))?.ok_or_else(too_slow)?;
            if chunk.is_empty() {
                break;
            }
            if (all.len() + chunk.len()) as u64 > SMALL_FILE_BYTES_MAX {
                return Err(too_large());
            }
            counted.merge(take(chunk.len())?);
            all.extend_from_slice(&chunk);
        }
        let all = Bytes::from(all);
        let (bytes, name) = if is_form { self.in_turn(move || file_in(&all)).await?? } else { (all, None) };
        Ok(Buffered { bytes, name, _counted: counted })
    }
}

/// Returns the one field of a form. Others would be lost.
fn file_in(body: &Bytes) -> Result<(Bytes, Option<String>), Problem> {
    let Some(Ok([field])) = form::fields(body).map(<[_; 1]>::try_from) else {
        let sentence =
            "A form must be whole, and have the file as its only field, as plain bytes or in base64.";
        return Err(Problem::new(Code::PROTOCOL, sentence));
    };
    let bytes = match field.value {
        Cow::Borrowed(part) => body.slice_ref(part),
        Cow::Owned(decoded) => decoded.into(),
    };
    Ok((bytes, field.file_name))
}
