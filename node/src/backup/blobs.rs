//! The blobs of a backup. They are in packs, which `throng_media::backup` describes.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

use anyhow::ensure;
use throng_media::backup::Packed;
use throng_media::{Location, Media, Variant};
use throng_ops::backup::Order;
use throng_wire::frame::Blob;
use throng_wire::{BlobId, ChannelId, Tenant};
use tokio::runtime::Runtime;

use super::bucket::runtime;
use crate::cli::RestoreArgs;
use crate::error::Failure;
use crate::settings::media::{MEDIA_FOLDER, store_options};

/// A pack ends at this size, because a transfer that fails is repeated as a whole.
const PACK_KILOBYTES: u64 = 1_000_000;

/// Blobs of one pack. Their order takes 800 KB, and a node accepts 2 MiB.
const PACK_BLOBS_MAX: usize = 10_000;

/// Returns an order for each pack.
pub(super) fn orders(blobs: &[Blob]) -> impl Iterator<Item = Order> {
    let mut blobs = blobs.iter().peekable();
    std::iter::from_fn(move || {
        let mut names = Vec::new();
        let mut kilobytes = 0;
        while let Some(blob) = blobs.next_if(|_| names.len() < PACK_BLOBS_MAX && kilobytes < PACK_KILOBYTES) {
            names.push((blob.tenant.0, blob.channel.to_string(), blob.id.to_string()));
            kilobytes += blob.id.kilobytes();
        }
        (!names.is_empty()).then_some(Order::Blobs(names))
    })
}

/// Returns the blobs of a pack, or why it is incomplete.
pub(super) fn list(pack: &File) -> anyhow::Result<Vec<Blob>> {
    let mut pack = BufReader::new(pack);
    let mut blobs = Vec::new();
    while let Some(Packed { blob, variant, size }) = Packed::read(&mut pack)? {
        blobs.extend((variant == Variant::Original).then_some(blob));
        pack.seek_relative(size.try_into()?)?;
    }
    Ok(blobs)
}

/// Returns the file with the names of these blobs.
pub(super) fn encode_names(blobs: &BTreeSet<Blob>) -> Vec<u8> {
    blobs
        .iter()
        .flat_map(|blob| [&blob.tenant.0.to_be_bytes()[..], &blob.channel.0, &blob.id.0].concat())
        .collect()
}

/// Adds the blobs of such a file to a set.
pub(super) fn read_names(file: File, blobs: &mut BTreeSet<Blob>) -> io::Result<()> {
    let mut file = BufReader::new(file);
    let mut tenant = [0; 4];
    let mut channel = [0; 16];
    let mut id = [0; 16];
    while !file.fill_buf()?.is_empty() {
        [&mut tenant[..], &mut channel, &mut id].into_iter().try_for_each(|field| file.read_exact(field))?;
        blobs.insert(Blob {
            tenant: Tenant(u32::from_be_bytes(tenant)),
            channel: ChannelId(channel),
            id: BlobId(id),
        });
    }
    Ok(())
}

/// The store that a restore fills.
pub(super) struct Store {
    media: Media,
    runtime: Runtime,
    /// Its location, in words for the operator.
    pub(super) place: String,
    pub(super) blobs: u64,
}

impl Store {
    /// Chooses the store where the new nodes look for it. `dir` becomes the data directory of one of `nodes`.
    pub(super) fn new(args: &RestoreArgs, dir: &Path, nodes: usize) -> Result<Self, Failure> {
        let shared =
            args.accounts_file.as_ref().map(|file| Location::Folder(file.with_file_name(MEDIA_FOLDER)));
        let (place, location) = match (args.files.clone(), shared) {
            (Some(given), _) => (format!("{given}; set media.store"), given),
            (None, Some(shared)) => (shared.to_string(), shared),
            (None, None) if nodes == 1 => (
                args.data_dir.join(MEDIA_FOLDER).display().to_string(),
                Location::Folder(dir.join(MEDIA_FOLDER)),
            ),
            (None, None) => {
                return Err(Failure::Config(
                    "the backup has files, and several nodes need a store that they share: use --files STORE for one \
                     node, and --without-files for the others"
                        .into(),
                ));
            }
        };
        let media =
            Media::new(store_options(location, None, 1)).map_err(|error| Failure::runtime(&place, error))?;
        Ok(Self { media, runtime: runtime()?, place, blobs: 0 })
    }

    /// Stores those blobs of a pack that are named. The others were deleted while the backup was made.
    pub(super) fn unpack(&mut self, pack: File, named: &BTreeSet<Blob>) -> anyhow::Result<()> {
        let mut pack = BufReader::new(pack);
        while let Some(packed) = Packed::read(&mut pack)? {
            if !named.contains(&packed.blob) {
                pack.seek_relative(packed.size.try_into()?)?;
                continue;
            }
            let mut bytes = pack.by_ref().take(packed.size);
            self.runtime.block_on(self.media.unpack(packed, &mut bytes))?;
            ensure!(bytes.limit() == 0, "it is truncated");
            self.blobs += u64::from(packed.variant == Variant::Original);
        }
        Ok(())
    }
}
