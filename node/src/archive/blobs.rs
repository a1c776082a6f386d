//! The blobs of a backup. They are in packs, which `throng_media::backup` describes.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};

use throng_media::Variant;
use throng_media::backup::Packed;
use throng_ops::backup::Order;
use throng_wire::frame::Blob;
use throng_wire::{BlobId, ChannelId, Tenant};

/// A pack ends at this size, because a transfer that fails is repeated as a whole.
const PACK_KILOBYTES: u64 = 1_000_000;

/// Blobs of one pack. Their order takes 800 KB, and a node accepts 2 MiB.
const PACK_BLOBS_MAX: usize = 10_000;

/// Returns an order for each pack.
pub(crate) fn orders(blobs: &[Blob]) -> impl Iterator<Item = Order> {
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
pub(crate) fn list(pack: &File) -> anyhow::Result<Vec<Blob>> {
    let mut pack = BufReader::new(pack);
    let mut blobs = Vec::new();
    while let Some(Packed { blob, variant, size }) = Packed::read(&mut pack)? {
        blobs.extend((variant == Variant::Original).then_some(blob));
        pack.seek_relative(size.try_into()?)?;
    }
    Ok(blobs)
}

/// Returns the file with the names of these blobs.
pub(crate) fn encode_names(blobs: &BTreeSet<Blob>) -> Vec<u8> {
    blobs
        .iter()
        .flat_map(|blob| [&blob.tenant.0.to_be_bytes()[..], &blob.channel.0, &blob.id.0].concat())
        .collect()
}

/// Adds the blobs of such a file to a set.
pub(crate) fn read_names(file: File, blobs: &mut BTreeSet<Blob>) -> io::Result<()> {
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
