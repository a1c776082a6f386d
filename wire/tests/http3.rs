//! The parser of HTTP/3 against hostile bytes. `tests/peers` has the clients.

use proptest::collection::vec;
use proptest::prelude::*;
use throng_wire::http3::{Connection, Fault, Request};

const CONTROL: &[u8] = b"\x00\x04\x02\x33\x01";

/// CONNECT, https, `/v1/wt?a`, the Huffman-coded `www.example.com` of RFC 7541 C.4.1, and the protocol.
const FIELDS: &[u8] = b"\0\0\xcf\xd7\x51\x08/v1/wt?a\x50\x8c\xf1\xe3\xc2\xe5\xf2\x3a\x6b\xa0\xab\x90\xf4\xff\
    \x27\x02:protocol\x0cwebtransport";

fn outcome(control: &[u8], request: &[u8], piece: usize) -> Result<Option<Box<Request>>, Fault> {
    let mut connection = Connection::default();
    for (id, bytes) in [(0, request), (2, control)] {
        bytes.chunks(piece).try_for_each(|bytes| connection.handle_bytes(id, bytes))?;
    }
    Ok(connection.take_request())
}

/// An unknown frame, then HEADERS with a length that is longer than needed.
fn request(fields: &[u8]) -> Vec<u8> {
    [&[0x21, 1, 9, 0x01, 0x40, fields.len() as u8], fields].concat()
}

#[test]
fn a_request_is_decoded_once_the_settings_are_there() {
    let authority = "www.example.com".into();
    let path = "/v1/wt".into();
    let expected = Request { is_webtransport: true, authority, path, origin: None };
    assert_eq!(outcome(CONTROL, &request(FIELDS), 1), Ok(Some(Box::new(expected))));
    assert_eq!(outcome(b"", &request(FIELDS), 1), Ok(None));
    assert_eq!(outcome(CONTROL, &request(&[FIELDS, b"\xc1"].concat()), 1), Err(Fault::Message));
}

proptest! {
    #[test]
    fn damaged_streams_cause_no_panic_and_their_pieces_do_not_matter(
        damage in vec((any::<usize>(), any::<u8>()), 1..4),
        piece in 1..9usize,
    ) {
        let mut bytes = [CONTROL, &request(FIELDS)].concat();
        let length = bytes.len();
        damage.into_iter().for_each(|(at, byte)| bytes[at % length] = byte);
        let (control, request) = bytes.split_at(CONTROL.len());
        prop_assert_eq!(outcome(control, request, piece), outcome(control, request, length));
    }

    #[test]
    fn any_bytes_on_any_streams_cause_no_panic(
        writes in vec((0..70u64, vec(any::<u8>(), 0..24), any::<bool>()), 0..30),
        fields in vec(any::<u8>(), 0..60),
    ) {
        let mut connection = Connection::default();
        for (id, bytes, is_end) in writes {
            let _ = if is_end { connection.handle_end(id) } else { connection.handle_bytes(id, &bytes) };
        }
        let _ = outcome(CONTROL, &request(&[b"\0\0".as_slice(), &fields].concat()), 64);
    }
}
