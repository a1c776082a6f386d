//! Tests of what an established session refuses, and of the alerts it sends.

use rustls::AlertDescription as Alert;
use rustls::{ContentType, Error, HandshakeType};

use super::record::CONTENT_BYTES_MAX;
use super::{Direction, Side, Suite, Traffic};
use crate::limits::{TLS_AFTER_HANDSHAKE_BYTES_MAX, TLS_FRUITLESS_MAX};
use crate::tls::TlsError;

const SUITE: Suite = Suite::ChaCha20Poly1305;

fn direction() -> Direction {
    Direction::new(SUITE, &[7; 32], 0).expect("32 bytes")
}

/// Passes records with these contents to a session; returns the data and the final state.
fn say(side: Side, contents: &[(ContentType, &[u8])]) -> (Vec<u8>, Result<bool, TlsError>) {
    let mut peer = direction();
    let mut input = Vec::new();
    let mut data = Vec::new();
    let mut ready = peer.ready(SUITE);
    for (kind, content) in contents {
        ready.seal(*kind, content, &mut input);
        if *kind == ContentType::Handshake && content.starts_with(&[24, 0, 0, 1]) && content.len() == 5 {
            ready.update();
        }
    }
    let mut session = Traffic::new(SUITE, side, direction(), direction());
    let opened = session.receive(&mut input, &mut Vec::new(), |said| data.extend_from_slice(said.data()));
    (data, opened.is_open)
}

fn alert(side: Side, contents: &[(ContentType, &[u8])]) -> Alert {
    match say(side, contents).1 {
        Err(TlsError::Refused(alert)) => alert,
        other => panic!("{contents:?}: {other:?}"),
    }
}

#[test]
fn each_violation_has_its_alert() {
    use ContentType as Of;
    let long = vec![1; CONTENT_BYTES_MAX + 1];
    let [_, a, b, c] = (TLS_AFTER_HANDSHAKE_BYTES_MAX as u32 + 1).to_be_bytes();
    let huge = [4, a, b, c];
    for (kind, content, expected) in [
        (Of::Handshake, &[][..], Alert::UnexpectedMessage),
        (Of::Handshake, &[u8::from(HandshakeType::ClientHello)], Alert::UnexpectedMessage),
        (Of::Handshake, &[u8::from(HandshakeType::CertificateRequest)], Alert::UnexpectedMessage),
        (Of::Handshake, &[u8::from(HandshakeType::Finished), 0, 0, 32], Alert::UnexpectedMessage),
        (Of::Handshake, &[24, 0, 0, 1, 2], Alert::IllegalParameter),
        (Of::Handshake, &[24, 0, 0, 2, 0, 0], Alert::DecodeError),
        (Of::Handshake, &[24, 0, 0, 0], Alert::DecodeError),
        (Of::Handshake, &[24, 0, 0, 1, 0, 24], Alert::UnexpectedMessage),
        (Of::Alert, &[], Alert::DecodeError),
        (Of::Alert, &[1], Alert::DecodeError),
        (Of::Alert, &[1, 0, 1], Alert::DecodeError),
        (Of::Alert, &[3, 0], Alert::IllegalParameter),
        (Of::ChangeCipherSpec, &[1], Alert::UnexpectedMessage),
        (Of::Heartbeat, &[1, 0, 0], Alert::UnexpectedMessage),
        (Of::Unknown(99), &[1], Alert::UnexpectedMessage),
        (Of::Unknown(0), &[0; 40], Alert::UnexpectedMessage),
        (Of::ApplicationData, &long, Alert::RecordOverflow),
    ] {
        for side in [Side::Client, Side::Server] {
            assert_eq!(alert(side, &[(kind, content)]), expected, "{kind:?} {:?}", content.first());
        }
    }
    assert_eq!(alert(Side::Client, &[(Of::Handshake, &huge)]), Alert::DecodeError);
    assert_eq!(alert(Side::Server, &[(Of::Handshake, &[4])]), Alert::UnexpectedMessage, "no tickets for us");
}

#[test]
fn messages_may_be_cut_but_not_interrupted() {
    use ContentType::{ApplicationData, Handshake};
    let first = [4, 0, 0, 2];
    let rest = [0, 0, 4, 0, 0, 0];
    let (data, end) =
        say(Side::Client, &[(Handshake, &first), (Handshake, &rest), (ApplicationData, b"data")]);
    assert!(matches!(end, Ok(true)), "{end:?}");
    assert_eq!(data, b"data");
    let interrupted = alert(Side::Client, &[(Handshake, &first), (ApplicationData, b"data")]);
    assert_eq!(interrupted, Alert::UnexpectedMessage);
}

#[test]
fn padding_is_removed() {
    // Inside a padded record, the content is followed by its type and zeros (RFC 8446 §5.2).
    let (data, end) = say(Side::Server, &[(ContentType::Unknown(0), &[b'h', b'i', 0, 23, 0, 0, 0])]);
    assert!(matches!(end, Ok(true)), "{end:?}");
    assert_eq!(data, b"hi\0");
}

#[test]
fn nothing_is_read_after_the_end() {
    let end = (ContentType::Alert, &[1, 0][..]);
    let (data, end) = say(Side::Server, &[end, (ContentType::ApplicationData, b"late")]);
    assert!(matches!(end, Ok(false)), "{end:?}");
    assert!(data.is_empty());
}

#[test]
fn other_alerts_are_reported_as_the_peers_reason() {
    let (_, end) = say(Side::Server, &[(ContentType::Alert, &[2, 42])]);
    let Err(TlsError::Rustls(Error::AlertReceived(Alert::BadCertificate))) = end else { panic!("{end:?}") };
    let (data, end) =
        say(Side::Server, &[(ContentType::Alert, &[1, 90]), (ContentType::ApplicationData, b"on")]);
    assert!(matches!(end, Ok(true)) && data == b"on", "user_canceled means nothing by itself");
}

#[test]
fn records_without_data_are_counted() {
    let max = usize::from(TLS_FRUITLESS_MAX);
    let empty = (ContentType::ApplicationData, &[][..]);
    let update = (ContentType::Handshake, &[24, 0, 0, 1, 1][..]);
    let data = (ContentType::ApplicationData, &b"data"[..]);
    for fruitless in [empty, update] {
        let mut records = vec![fruitless; max];
        records.push(data);
        records.extend(vec![fruitless; max]);
        assert!(matches!(say(Side::Server, &records), (_, Ok(true))));
        records.push(fruitless);
        assert_eq!(alert(Side::Server, &records), Alert::UnexpectedMessage);
    }
}
