//! A file of a message, as JSON.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use throng_wire::{BlobId, Code, attributes};
use utoipa::ToSchema;

use crate::app::extract::id;
use crate::problem::Problem;

/// A file. In a message, all but the id is what its sender says.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = MessageFile)]
pub(crate) struct File {
    #[schema(format = "id", example = "00112233445566778899aabbccddeeff")]
    id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = "beach.jpg")]
    name: Option<String>,
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    #[schema(example = "image/jpeg")]
    media_type: Option<String>,
    /// In bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    size: Option<u64>,
    /// In pixels, after rotation.
    #[serde(skip_serializing_if = "Option::is_none")]
    width: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    height: Option<u64>,
    /// A ThumbHash in base64. Only photos have one, and they also have a thumbnail.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "base64")]
    placeholder: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    duration_ms: Option<u64>,
    /// The loudness over time in base64, one byte for each bar.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(format = "base64")]
    waveform: Option<String>,
    /// True if this picture stands for the video before it.
    #[serde(skip_serializing_if = "Option::is_none")]
    is_poster: Option<bool>,
    /// Only in the answer to an upload, and ignored in a message: tells the sender that a picture is kept as a file.
    #[serde(skip_serializing_if = "Option::is_none")]
    notice: Option<String>,
}

const NO_PREVIEW: &str = "The picture has lost its position, and is kept as a file without a preview. It is damaged, has \
                          more than 64 million pixels, or is not a JPEG, PNG, GIF or WebP.";

impl File {
    /// Describes an upload. `is_converted`: it is a picture that was not sent as a file.
    pub(super) fn uploaded(file: attributes::File, is_converted: bool) -> Self {
        let notice = (is_converted && file.placeholder.is_none()).then(|| NO_PREVIEW.to_owned());
        Self { notice, ..file.into() }
    }

    pub(super) fn with_id(self, id: BlobId) -> Self {
        Self { id: id.to_string(), ..self }
    }

    pub(super) fn is_photo(&self) -> bool {
        self.placeholder.is_some()
    }
}

impl From<attributes::File> for File {
    fn from(file: attributes::File) -> Self {
        let attributes::File { id, name, media_type, size, width, height, duration_ms, .. } = file;
        let [placeholder, waveform] = [file.placeholder, file.waveform].map(|it| Some(STANDARD.encode(it?)));
        let id = id.to_string();
        let is_poster = file.is_poster.then_some(true);
        Self {
            id,
            name,
            media_type,
            size,
            width,
            height,
            placeholder,
            duration_ms,
            waveform,
            is_poster,
            notice: None,
        }
    }
}

impl TryFrom<File> for attributes::File {
    type Error = Problem;

    fn try_from(file: File) -> Result<Self, Problem> {
        let decode = |text: Option<String>| {
            let refusal =
                |_| Problem::new(Code::PROTOCOL, "A placeholder or a waveform is not valid base64.");
            text.map(|text| STANDARD.decode(text).map_err(refusal)).transpose()
        };
        let File { name, media_type, size, width, height, duration_ms, .. } = file;
        let placeholder = decode(file.placeholder)?;
        let waveform = decode(file.waveform)?;
        let id = id(&file.id)?;
        let is_poster = file.is_poster == Some(true);
        Ok(Self {
            id,
            name,
            media_type,
            size,
            width,
            height,
            placeholder,
            duration_ms,
            waveform,
            is_poster,
            key: None,
        })
    }
}
