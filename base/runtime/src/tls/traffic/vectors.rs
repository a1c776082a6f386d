//! Tests with the example session of RFC 8448 §3, whose secrets and records are published.

use rustls::{AlertDescription, ContentType};

use super::schedule::Secret;
use super::{Direction, Side, Suite, Traffic, whole};
use crate::limits::TLS_RECORDS_PER_KEY;

const SUITE: Suite = Suite::Aes128Gcm;
const CLIENT: &str = "9e40646ce79a7f9dc05af8889bce6552875afa0b06df0087f792ebb7c17504a5";
const SERVER: &str = "a11af9f05531f856ad47116b45a950328204b4f44bfb6b3a4b4f1f3fcb631643";

/// The client's record 0 and, after a ticket, the server's record 1. Both contain the bytes 0 to 49.
const FROM_CLIENT: &str = "1703030043a23f7054b62c94d0affafe8228ba55cbefacea42f914aa66bcab3f2b9819a8a5b46b39\
    5bd54a9a20441e2b62974e1f5a6292a2977014bd1e3deae63aeebb21694915e4";
const FROM_SERVER: &str = "17030300432e937e11ef4ac740e538ad36005fc4a46932fc3225d05f82aa1b36e30efaf97d90e6df\
    fc602dcb501a59a8fcc49c4bf2e5f0a21c0047c2abf332540dd032e167c2955d";

/// The `close_notify` of each side, records 1 and 2.
const CLIENT_ENDS: &str = "1703030013c9872760655666b74d7ff1153efd6db6d0b0e3";
const SERVER_ENDS: &str = "1703030013b58fd67166ebf599d24720cfbe7efa7a8864a9";

fn hex(text: &str) -> Vec<u8> {
    let digit = |at: usize| u8::from_str_radix(&text[at..at + 2], 16).expect("hex");
    (0..text.len()).step_by(2).map(digit).collect()
}

fn direction(secret: &str, sequence: u64) -> Direction {
    Direction::new(SUITE, &hex(secret), sequence).expect("32 bytes")
}

/// Returns both ends after the server has sent its ticket.
fn both() -> [Traffic; 2] {
    [
        Traffic::new(SUITE, Side::Client, direction(SERVER, 1), direction(CLIENT, 0)),
        Traffic::new(SUITE, Side::Server, direction(CLIENT, 0), direction(SERVER, 1)),
    ]
}

/// Checks that `near` produces the published record and that `far` can read it.
fn say(near: &mut Traffic, far: &mut Traffic, record: &str, end: &str) {
    let data: Vec<u8> = (0..50).collect();
    let mut sealed = Vec::new();
    let mut arrived = Vec::new();
    near.seal(ContentType::ApplicationData, &data, &mut sealed);
    near.seal(ContentType::Alert, &[1, 0], &mut sealed);
    assert_eq!(sealed, [hex(record), hex(end)].concat());
    let opened = far.receive(&mut sealed, &mut Vec::new(), |said| arrived.extend_from_slice(said.data()));
    assert!(matches!(opened.is_open, Ok(false)), "{opened:?}");
    assert_eq!((opened.used, arrived), (sealed.len(), data));
}

#[test]
fn records_match_the_rfc() {
    let [mut client, mut server] = both();
    say(&mut client, &mut server, FROM_CLIENT, CLIENT_ENDS);
    say(&mut server, &mut client, FROM_SERVER, SERVER_ENDS);
}

#[test]
fn ivs_match_the_rfc() {
    assert_eq!(direction(CLIENT, 0).iv(SUITE)[..], hex("5b78923dee08579033e523d9"));
    assert_eq!(direction(SERVER, 0).iv(SUITE)[..], hex("cf782b88dd83549aadf1e984"));
}

#[test]
fn a_secret_has_the_length_of_its_hash() {
    assert!(Secret::new(Suite::Aes128Gcm, &[1; 48]).is_none());
    assert!(Secret::new(Suite::Aes256Gcm, &[1; 32]).is_none());
    assert!(Secret::new(Suite::ChaCha20Poly1305, &[]).is_none());
}

#[test]
fn a_key_at_its_limit_is_updated_before_the_next_record() {
    let last = TLS_RECORDS_PER_KEY - 1;
    let mut near = Traffic::new(SUITE, Side::Server, direction(CLIENT, 0), direction(SERVER, last));
    let mut far = Traffic::new(SUITE, Side::Client, direction(SERVER, last), direction(CLIENT, 0));
    let mut sealed = Vec::new();
    let mut arrived = Vec::new();
    for number in 0..3 {
        near.seal(ContentType::ApplicationData, &[number], &mut sealed);
    }
    assert_eq!(near.outgoing.sequence(), 2, "two of three came after the new key");
    let opened = far.receive(&mut sealed, &mut Vec::new(), |said| arrived.extend_from_slice(said.data()));
    assert!(matches!(opened.is_open, Ok(true)), "{opened:?}");
    assert_eq!((arrived, far.incoming.sequence()), (vec![0, 1, 2], 2));
}

#[test]
fn a_header_is_checked_before_the_rest_arrives() {
    assert_eq!(whole(&[]), Ok(None));
    assert_eq!(whole(&[23, 3, 3, 0]), Ok(None));
    assert_eq!(whole(&[23, 3, 3, 0, 2, 9]), Ok(None));
    assert_eq!(whole(&[23, 3, 3, 0, 2, 9, 9, 9]), Ok(Some(7)));
    assert_eq!(whole(&[23, 3, 3, 0x41, 0]), Ok(None));
    assert_eq!(whole(&[23, 3, 3, 0x41, 1]), Err(AlertDescription::RecordOverflow));
    for kind in [0, 20, 21, 22, 24, b'G'] {
        assert_eq!(whole(&[kind]), Err(AlertDescription::UnexpectedMessage));
    }
}
