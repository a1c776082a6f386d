//! Removes the metadata from MP4, QuickTime and 3GP videos (ISO/IEC 14496-12), and from WebM and Matroska, and with it the position.
//!
//! Their tables have offsets into the file, so metadata is overwritten where it is, and the size stays. Only the tables are
//! held in memory. Nothing is decoded, and the rotation is a part of each track.

mod boxes;
mod matroska;
mod movie;

use std::ops::Range;

use bytes::Bytes;
use futures_util::stream::BoxStream;
use futures_util::{Stream, TryStreamExt};

use self::boxes::{HEADER_BYTES_MAX, IsoBox};
use crate::blocks::Blocks;
use crate::limits::{VIDEO_BLANKS_MAX, VIDEO_BOXES_MAX, VIDEO_TABLES_BYTES_MAX};
use crate::names::sniff;
use crate::photo::turn;
use crate::{Error, Media, Upload};

/// The places of a file that are overwritten. Once they are found, they are in order and do not overlap.
#[derive(Debug, Default)]
pub(crate) struct Blanks(Vec<Blank>);

/// A range that gets a text, and zeros behind it.
#[derive(Debug)]
struct Blank {
    range: Range<u64>,
    text: [u8; 16],
}

impl Media {
    /// Finds the metadata of an upload that begins with `first`. Only a video that is not sent as a file has any.
    pub(crate) async fn video_metadata(
        &self,
        upload: &Upload,
        first: &[u8],
        read: impl Fn(Range<u64>) -> BoxStream<'static, Result<Bytes, Error>>,
    ) -> Result<Blanks, Error> {
        let mut blanks = Blanks::default();
        let is_matroska = first.starts_with(matroska::MAGIC);
        if upload.as_file || !(is_matroska || may_be_video(first)) {
            return Ok(blanks);
        }
        let _memory = turn(&self.quick_photos).await?;
        let load = |range: Range<u64>| {
            let length = (range.end - range.start) as usize;
            let mut blocks = Blocks::new(read(range));
            async move { blocks.next(length).await.map(Bytes::from) }
        };
        if is_matroska {
            return matroska::scan(upload.size, load).await;
        }
        let mut start = 0;
        let mut tables_bytes = 0;
        let mut has_pictures = false;
        for _ in 0..VIDEO_BOXES_MAX {
            let header = load(start..upload.size.min(start + HEADER_BYTES_MAX)).await?;
            // Any number of fragments may follow the tables, and they have only samples.
            let Some(found) = IsoBox::read(&header, start..upload.size).filter(|it| it.kind != *b"moof")
            else {
                return Ok(if has_pictures { blanks.ordered() } else { Blanks::default() });
            };
            match &found.kind {
                b"moov" => {
                    tables_bytes += found.contents.end - found.contents.start;
                    if tables_bytes > VIDEO_TABLES_BYTES_MAX {
                        break;
                    }
                    has_pictures |= movie::scan(&found, &load(found.contents.clone()).await?, &mut blanks)?;
                }
                // Editors leave earlier tables in free space, and Samsung appends `sefd`.
                b"udta" | b"meta" | b"uuid" | b"free" | b"skip" | b"sefd" => blanks.free(&found)?,
                _ => {}
            }
            start = found.contents.end;
        }
        Err(unremovable())
    }
}

/// Pictures, sound and Canon's raw format use the same boxes.
fn may_be_video(first: &[u8]) -> bool {
    matches!(first.get(4..8), Some(b"ftyp" | b"moov" | b"mdat" | b"wide" | b"free" | b"skip"))
        && first.get(8..12) != Some(b"crx ")
        && !["image/", "audio/"].iter().any(|kind| sniff(first).starts_with(kind))
}

fn unremovable() -> Error {
    Error::BadPhoto("the position cannot be removed from this video".to_owned())
}

impl Blanks {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Overwrites these places in the chunks of the whole file.
    pub(crate) fn apply(
        self,
        chunks: impl Stream<Item = Result<Bytes, Error>> + Send,
    ) -> impl Stream<Item = Result<Bytes, Error>> + Send {
        let mut end = 0;
        chunks.map_ok(move |chunk| {
            let start = end;
            end += chunk.len() as u64;
            let ahead = &self.0[self.0.partition_point(|blank| blank.range.end <= start)..];
            let within = &ahead[..ahead.partition_point(|blank| blank.range.start < end)];
            if within.is_empty() {
                return chunk;
            }
            let mut bytes = Vec::from(chunk);
            for Blank { range, text } in within {
                for at in range.start.max(start)..range.end.min(end) {
                    bytes[(at - start) as usize] =
                        text.get((at - range.start) as usize).copied().unwrap_or(0);
                }
            }
            bytes.into()
        })
    }

    /// Turns a box into free space.
    fn free(&mut self, found: &IsoBox) -> Result<(), Error> {
        if found.contents.is_empty() {
            return Ok(());
        }
        self.add(found.start + 4..found.start + 8, b"free")?;
        self.add(found.contents.clone(), b"")
    }

    fn add(&mut self, range: Range<u64>, beginning: &[u8]) -> Result<(), Error> {
        if self.0.len() >= VIDEO_BLANKS_MAX {
            return Err(unremovable());
        }
        let mut text = [0; 16];
        text[..beginning.len()].copy_from_slice(beginning);
        self.0.push(Blank { range, text });
        Ok(())
    }

    /// Only a damaged file has places that overlap.
    fn ordered(mut self) -> Self {
        self.0.sort_unstable_by_key(|blank| blank.range.start);
        let mut end = 0;
        self.0.retain_mut(|Blank { range, .. }| {
            range.start = range.start.max(end);
            end = end.max(range.end);
            !range.is_empty()
        });
        self
    }
}
