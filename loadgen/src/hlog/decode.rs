//! Decodes one histogram. `hdrhistogram` allocates whatever a header asks for, so the header is checked first.

use std::borrow::Cow;
use std::io::Read;

use bytes::Buf;
use flate2::read::ZlibDecoder;
use hdrhistogram::Histogram;
use hdrhistogram::serialization::Deserializer;

/// The first bytes of the V2 encoding, and of its compressed form.
const PLAIN: u32 = 0x1c84_9313;
const COMPRESSED: u32 = 0x1c84_9314;

const HEADER_BYTES: usize = 40;

/// Significant digits. With three, the widest range has 55,296 counters, which take 442 KB.
const DIGITS_MAX: u32 = 3;

/// Size of a histogram after inflating: that many counters of up to 9 bytes each, and the header.
const BYTES_MAX: u64 = 512 * 1024;

/// Returns `None` if the histogram is damaged or above the limits.
pub(super) fn histogram(bytes: &[u8]) -> Option<Histogram<u64>> {
    let plain = inflate(bytes)?;
    let (mut header, payload) = plain.split_at_checked(HEADER_BYTES)?;
    let [cookie, length, _offset, digits] = [(); 4].map(|()| header.get_u32());
    let [lowest, highest] = [(); 2].map(|()| header.get_i64());
    let is_sound = cookie == PLAIN
        && length as usize <= payload.len()
        && digits <= DIGITS_MAX
        && (1..=highest / 2).contains(&lowest);
    is_sound.then(|| Deserializer::new().deserialize(&mut &*plain).ok())?
}

fn inflate(bytes: &[u8]) -> Option<Cow<'_, [u8]>> {
    if !bytes.starts_with(&COMPRESSED.to_be_bytes()) {
        return Some(bytes.into());
    }
    let mut plain = Vec::new();
    // The cookie and the compressed length come first.
    ZlibDecoder::new(bytes.get(8..)?).take(BYTES_MAX).read_to_end(&mut plain).ok()?;
    Some(plain.into())
}

#[cfg(test)]
mod tests {
    use hdrhistogram::serialization::{Serializer, V2DeflateSerializer};

    use super::*;

    fn encoded(digits: u8) -> Vec<u8> {
        let mut values = Histogram::<u64>::new(digits).expect("valid");
        let mut bytes = Vec::new();
        values.record(1_000_000).expect("it grows");
        V2DeflateSerializer::new().serialize(&values, &mut bytes).expect("written");
        bytes
    }

    #[test]
    fn a_header_cannot_ask_for_much_memory() {
        assert_eq!(
            [3, 5].map(|digits| histogram(&encoded(digits)).map(|values| values.len())),
            [Some(1), None]
        );
        let plain = inflate(&encoded(3)).expect("intact").into_owned();
        assert!(histogram(&plain).is_some() && histogram(&plain[..HEADER_BYTES - 1]).is_none());
        // The length of the payload, the lowest value and the highest one.
        for at in [4, 16, 24] {
            let mut damaged = plain.clone();
            damaged[at] = 0xff;
            assert!(histogram(&damaged).is_none(), "{at}");
        }
    }
}
