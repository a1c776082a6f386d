//! The files of a message (SPEC W-FILE-1).
//!
//! ```text
//!   blob id: 16 │ length: varint │ description │ blob id │ length │ description …
//! ```
//!
//! Routers read only the ids. A description has the form of attributes.

use bytes::{BufMut, BytesMut};

use super::{Attributes, AttributesError, AttributesRef, FILES};
use crate::cause::Cause;
use crate::ids::BlobId;
use crate::limits::FILES_MAX;
use crate::varint;

const NAME: u16 = 1;
const MEDIA_TYPE: u16 = 2;
const SIZE: u16 = 3;
const WIDTH: u16 = 4;
const HEIGHT: u16 = 5;
const PLACEHOLDER: u16 = 6;
const DURATION: u16 = 7;
const WAVEFORM: u16 = 8;
const IS_POSTER: u16 = 9;
const KEY: u16 = 10;

/// The lengths in bytes to which names are shortened, until the files of a message fit.
const NAME_STEPS: [usize; 6] = [96, 64, 48, 36, 24, 16];

/// A blob, and what a screen needs before it loads it. The sender writes all of this, so it may be untrue.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct File {
    pub id: BlobId,
    pub name: Option<String>,
    /// Such as `image/png`.
    pub media_type: Option<String>,
    /// In bytes.
    pub size: Option<u64>,
    /// In pixels, after rotation.
    pub width: Option<u64>,
    /// In pixels, after rotation.
    pub height: Option<u64>,
    /// A ThumbHash. Only photos have one, and they also have a thumbnail.
    pub placeholder: Option<Vec<u8>>,
    pub duration_ms: Option<u64>,
    /// The loudness over time, one byte for each bar.
    pub waveform: Option<Vec<u8>>,
    /// Whether this picture stands for the video before it.
    pub is_poster: bool,
    /// The key with which the blob is encrypted (SPEC W-KEY-15).
    pub key: Option<[u8; 32]>,
}

impl File {
    /// Encodes all but the id.
    ///
    /// # Errors
    /// [`AttributesError`] if that is too long for a message.
    pub fn description(&self) -> Result<Attributes, AttributesError> {
        let text = |text: &Option<String>| text.clone().map(String::into_bytes);
        let number = |number: Option<u64>| {
            let mut value = Vec::new();
            varint::encode(number?.min(varint::MAX), &mut value);
            Some(value)
        };
        let fields = [
            (NAME, text(&self.name)),
            (MEDIA_TYPE, text(&self.media_type)),
            (SIZE, number(self.size)),
            (WIDTH, number(self.width)),
            (HEIGHT, number(self.height)),
            (PLACEHOLDER, self.placeholder.clone()),
            (DURATION, number(self.duration_ms)),
            (WAVEFORM, self.waveform.clone()),
            (IS_POSTER, self.is_poster.then(Vec::new)),
            (KEY, self.key.map(Vec::from)),
        ];
        Attributes::new(fields.iter().filter_map(|(id, value)| Some((*id, value.as_deref()?))))
    }

    /// Decodes a description. A malformed field counts as missing (SPEC W-FILE-2).
    pub fn described(id: BlobId, description: &[u8]) -> Self {
        let fields = AttributesRef::decode(description).unwrap_or_default();
        let bytes = |id| fields.get(id).map(<[u8]>::to_vec);
        let text = |id| String::from_utf8(bytes(id)?).ok();
        let number = |id| varint::decode(&mut fields.get(id)?).ok();
        Self {
            id,
            name: text(NAME),
            media_type: text(MEDIA_TYPE),
            size: number(SIZE),
            width: number(WIDTH),
            height: number(HEIGHT),
            placeholder: bytes(PLACEHOLDER),
            duration_ms: number(DURATION),
            waveform: bytes(WAVEFORM),
            is_poster: fields.get(IS_POSTER).is_some(),
            key: fields.get(KEY).and_then(|key| key.try_into().ok()),
        }
    }
}

impl<'a> AttributesRef<'a> {
    /// The files of a message, in the sender's order.
    pub fn files(self) -> Vec<File> {
        self.entries().map(|(id, description)| File::described(id, description)).collect()
    }

    /// The ids of these files.
    pub fn blobs(self) -> impl Iterator<Item = BlobId> + 'a {
        self.entries().map(|(id, _)| id)
    }

    fn entries(self) -> impl Iterator<Item = (BlobId, &'a [u8])> {
        let mut rest = self.get(FILES).unwrap_or_default();
        core::iter::from_fn(move || take(&mut rest))
    }
}

impl Attributes {
    /// These attributes with at least one file.
    ///
    /// # Errors
    /// [`AttributesError`] if the attributes become too long, or have files.
    pub fn with_files(&self, files: &[File]) -> Result<Self, AttributesError> {
        let mut value = BytesMut::new();
        for file in files {
            let description = file.description()?;
            let description = description.as_ref().as_bytes();
            value.put_slice(&file.id.0);
            varint::encode(description.len() as u64, &mut value);
            value.put_slice(description);
        }
        self.with(FILES, &value)
    }

    /// Like [`Attributes::with_files`], but shortens the longest names until the files fit. Each keeps its beginning, and its end
    /// with the extension and any number.
    ///
    /// # Errors
    /// [`AttributesError`] if the files do not fit with short names either.
    pub fn with_files_fitted(&self, files: &[File]) -> Result<Self, AttributesError> {
        let shortened = |file: &File, most: usize| {
            let short = file.name.as_deref().filter(|name| name.len() > most).map(|name| {
                let half = (most - '…'.len_utf8()) / 2;
                let (start, end) =
                    (name.floor_char_boundary(half), name.ceil_char_boundary(name.len() - half));
                format!("{}…{}", &name[..start], &name[end..])
            });
            File { name: short.or_else(|| file.name.clone()), ..file.clone() }
        };
        NAME_STEPS.into_iter().fold(self.with_files(files), |result, most| {
            result
                .or_else(|_| self.with_files(&Vec::from_iter(files.iter().map(|file| shortened(file, most)))))
        })
    }
}

/// Checks the value of the attribute.
pub(super) fn check(mut value: &[u8]) -> Result<(), Cause> {
    let mut ids = Vec::new();
    while ids.is_empty() || !value.is_empty() {
        let (id, _) = take(&mut value).filter(|(id, _)| !ids.contains(id)).ok_or(Cause::Files)?;
        if ids.len() == FILES_MAX {
            return Err(Cause::TooManyFiles);
        }
        ids.push(id);
    }
    Ok(())
}

/// Takes one entry from the front.
fn take<'a>(rest: &mut &'a [u8]) -> Option<(BlobId, &'a [u8])> {
    let (id, mut after) = rest.split_first_chunk()?;
    let length = usize::try_from(varint::decode(&mut after).ok()?).ok()?;
    let description;
    (description, *rest) = after.split_at_checked(length)?;
    Some((BlobId(*id), description))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn entries(ids: impl IntoIterator<Item = u8>) -> Vec<u8> {
        ids.into_iter().flat_map(|id| [&[id; 16][..], &[0]].concat()).collect()
    }

    #[test]
    fn a_file_has_the_bytes_of_the_specification() {
        // SPEC W-FILE-1
        let file = File { id: BlobId([7; 16]), name: Some("a".into()), size: Some(300), ..File::default() };
        let attributes = Attributes::NONE.with_files(core::slice::from_ref(&file)).expect("short");
        let expected = [&[6, 24][..], &[7; 16], &[7, 1, 1, b'a', 3, 2, 0x41, 0x2c]].concat();
        assert_eq!(attributes.as_ref().as_bytes(), expected);
        assert_eq!(attributes.as_ref().files(), [file]);
    }

    #[test]
    fn ten_photos_with_long_names_fit_and_stay_distinct() {
        let photo = |number: u8| File {
            id: BlobId([number; 16]),
            name: Some(format!("Screenshot_20270104_Überweisung im Browser_{number}.png")),
            media_type: Some("image/png".into()),
            size: Some(3_000_000),
            width: Some(1_080),
            height: Some(2_400),
            placeholder: Some(vec![0; 25]),
            ..File::default()
        };
        let photos = Vec::from_iter((0..10).map(photo));
        let fitted = |files| Attributes::NONE.with_files_fitted(files).expect("they fit").as_ref().files();
        assert!(Attributes::NONE.with_files(&photos).is_err());
        assert_eq!(fitted(&photos)[7].name.as_deref(), Some("Screenshot…wser_7.png"));
        assert_eq!(fitted(&photos[..3]), photos[..3]);
    }

    #[test]
    fn a_list_has_one_to_ten_different_blobs() {
        // SPEC W-FILE-1
        assert_eq!((check(&entries(0..10)), check(&entries(0..11))), (Ok(()), Err(Cause::TooManyFiles)));
        for wrong in [Vec::new(), entries([1, 1]), vec![1; 16], vec![1; 17]] {
            assert_eq!(check(&wrong), Err(Cause::Files), "{wrong:?}");
        }
    }

    proptest! {
        #[test]
        fn any_description_can_be_read(description in prop::collection::vec(0..12u8, 0..30)) {
            // SPEC W-FILE-2
            let file = File::described(BlobId::NIL, &description);
            let again = file.description().expect("short");
            prop_assert_eq!(File::described(BlobId::NIL, again.as_ref().as_bytes()), file);
        }
    }
}
