//! Answers that are compressed, and that are not sent again to a client that has them.
//!
//! The length of a compressed text reveals whether two of its pieces are alike, so whoever can write one piece can guess
//! another (BREACH). An answer therefore consists of parts, such as chats, and no part refers to another.

use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse, Response};
use flate2::{Compress, Compression, Crc, FlushCompress};
use ring::digest::{SHA256, digest};

/// The start of a gzip file without a name or a time (RFC 1952 §2.3).
const GZIP_HEAD: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];

/// An empty block that is marked as the last (RFC 1951 §3.2.3).
const LAST_BLOCK: [u8; 2] = [3, 0];

/// What gzip adds to the parts: its head, the last block, a checksum and the length.
pub(crate) const GZIP_BYTES: usize = GZIP_HEAD.len() + LAST_BLOCK.len() + 8;

/// Compresses parts.
pub(crate) struct Packer(Compress);

/// A piece of an answer, in both encodings.
pub(crate) struct Part {
    pub(crate) plain: Vec<u8>,
    /// Blocks of deflate that end at a whole byte.
    pub(crate) packed: Vec<u8>,
}

impl Packer {
    pub(crate) fn new() -> Self {
        Self(Compress::new(Compression::default(), false))
    }

    pub(crate) fn pack(&mut self, plain: Vec<u8>) -> Part {
        // A text that cannot be compressed grows by a few bytes for each block.
        let mut packed = Vec::with_capacity(plain.len() + plain.len() / 8 + 128);
        // A full flush also forgets the text.
        self.0.compress_vec(&plain, &mut packed, FlushCompress::Full).expect("the stream is never finished");
        assert!(packed.len() < packed.capacity(), "the whole part had room");
        Part { plain, packed }
    }
}

/// Answers a request with these parts: compressed if the client accepts that, or with 304 if it has them.
pub(crate) fn respond(request: &HeaderMap, kind: &'static str, parts: &[Part]) -> Response {
    let plain = parts.iter().map(|part| &part.plain[..]).collect::<Vec<_>>().concat();
    let tag = tag(&plain);
    let weak = format!("W/{tag}"); // it is the same for both encodings
    // Messages must not stay in the cache of a browser. A client that keeps them sends the tag itself.
    let fields =
        [(header::CACHE_CONTROL, "no-store"), (header::VARY, "accept-encoding"), (header::ETAG, &weak)];
    if is_known(request, &tag) {
        return (StatusCode::NOT_MODIFIED, fields).into_response();
    }
    let kind = [(header::CONTENT_TYPE, kind)];
    match accepts_gzip(request).then(|| gzip(parts, &plain)).filter(|packed| packed.len() < plain.len()) {
        Some(packed) => (fields, kind, [(header::CONTENT_ENCODING, "gzip")], packed).into_response(),
        None => (fields, kind, plain).into_response(),
    }
}

fn gzip(parts: &[Part], plain: &[u8]) -> Vec<u8> {
    let mut out = GZIP_HEAD.to_vec();
    let mut checksum = Crc::new();
    parts.iter().for_each(|part| out.extend_from_slice(&part.packed));
    checksum.update(plain);
    out.extend(
        LAST_BLOCK.into_iter().chain(checksum.sum().to_le_bytes()).chain(checksum.amount().to_le_bytes()),
    );
    out
}

/// RFC 9110 §12.5.3.
fn accepts_gzip(request: &HeaderMap) -> bool {
    let fields = request.get_all(header::ACCEPT_ENCODING).iter().filter_map(|value| value.to_str().ok());
    fields.flat_map(|field| field.split(',')).any(|choice| {
        let (name, weight) = choice.split_once(';').unwrap_or((choice, ""));
        let is_refused =
            weight.split_once('=').is_some_and(|(_, weight)| weight.trim().parse() == Ok(0.0_f32));
        name.trim().eq_ignore_ascii_case("gzip") && !is_refused
    })
}

/// Returns a validator for a content, with its quotes.
pub(crate) fn tag(content: &[u8]) -> String {
    let hash = digest(&SHA256, content);
    let digits: String = hash.as_ref()[..8].iter().map(|byte| format!("{byte:02x}")).collect();
    format!("\"{digits}\"")
}

/// Returns whether the client has the content with this validator.
pub(crate) fn is_known(request: &HeaderMap, tag: &str) -> bool {
    let known = request.get(header::IF_NONE_MATCH).and_then(|value| value.to_str().ok()).unwrap_or_default();
    known.split(',').any(|known| known.trim().trim_start_matches("W/") == tag)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use super::*;

    #[test]
    fn the_length_of_a_guess_does_not_depend_on_a_secret_in_another_part() {
        let guess = b"the code of the door is 314159".to_vec();
        let after = |secret: &[u8]| {
            let mut packer = Packer::new();
            packer.pack(secret.to_vec());
            packer.pack(guess.clone()).packed
        };
        assert_eq!(after(&guess), after(b"nothing of that sort at all"));
    }

    #[test]
    fn parts_of_any_size_and_content_make_one_gzip_file() {
        let mut rng = throng_base::Rng::new(1);
        let mut packer = Packer::new();
        let mut noise = |bytes| (0..bytes).map(|_| rng.between(0, 255) as u8).collect::<Vec<u8>>();
        let texts = [noise(1), noise(0), noise(200_000), vec![7; 70_000], noise(33_000), noise(90)];
        let plain = texts.concat();
        let parts = texts.map(|text| packer.pack(text));
        let mut read = Vec::new();
        flate2::read::GzDecoder::new(&gzip(&parts, &plain)[..]).read_to_end(&mut read).expect("valid");
        assert!(read == plain);
    }
}
