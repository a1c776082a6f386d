//! Measures the cost of TLS on a link, and of a session that keeps only its secrets. Run it alone:
//! `cargo test --release -p throng-runtime --lib -- --ignored --nocapture cost`.

use std::time::{Duration, Instant};

use bytes::BytesMut;
use rustls::ContentType;

use super::testing::{Authority, Odd};
use super::tests::{NODE_2, frame, links, member};
use super::traffic::{Direction, Side, Suite, Traffic};
use crate::FrameLink;

/// Sends frames in one direction over loopback as fast as possible, with both ends on this thread.
fn carry(near: &mut FrameLink, far: &mut FrameLink, payload: &[u8], lasting: Duration) -> (u64, Duration) {
    let mut frames = 0u64;
    let start = Instant::now();
    while start.elapsed() < lasting {
        for _ in 0..64 {
            let wire: &dyn Fn(&mut BytesMut) = &|out| frame(payload)(out);
            near.queue(wire).expect("both ends are driven");
            near.flush().expect("open");
            while near.wants_write() {
                far.read(|_| frames += 1).expect("open");
                near.flush().expect("open");
            }
        }
        far.read(|_| frames += 1).expect("open");
    }
    (frames, start.elapsed())
}

fn shake_hands(near: &mut FrameLink, far: &mut FrameLink) {
    while near.peer_name().is_none() || far.peer_name().is_none() {
        near.flush().and_then(|()| far.read(|_| {})).expect("open");
        far.flush().and_then(|()| near.read(|_| {})).expect("open");
    }
}

#[test]
#[ignore = "a measurement: cargo test -p throng-runtime --lib -- --ignored --nocapture cost"]
fn cost_of_tls_on_a_link() {
    let dir = tempfile::tempdir().expect("a directory");
    let authority = Authority::new();
    let [one, two] = ["node-1", "node-2"].map(|who| member(dir.path(), &authority, who, Odd::default()));
    let start = Instant::now();
    for _ in 0..200 {
        let sessions = (one.dial(NODE_2).expect("made"), two.accept().expect("made"));
        let (mut near, mut far) = links(Some(sessions.0), Some(sessions.1));
        shake_hands(&mut near, &mut far);
    }
    println!("handshake, both sides: {:?}", start.elapsed() / 200);
    for size in [256usize, 4096, 65_536, 1 << 20] {
        for is_secure in [false, true] {
            let [dialled, accepted] = match is_secure {
                true => [Some(one.dial(NODE_2).expect("made")), Some(two.accept().expect("made"))],
                false => [None, None],
            };
            let (mut near, mut far) = links(dialled, accepted);
            if is_secure {
                shake_hands(&mut near, &mut far);
            }
            let payload = vec![0x80; size];
            carry(&mut near, &mut far, &payload, Duration::from_millis(300));
            let (frames, took) = carry(&mut near, &mut far, &payload, Duration::from_secs(3));
            let each = took.as_secs_f64() * 1e6 / frames as f64;
            let rate = frames as f64 * size as f64 / took.as_secs_f64() / f64::from(1 << 20);
            let kind = if is_secure { "TLS  " } else { "clear" };
            println!("{kind} {size:>8} B a write: {each:>8.2} µs each, both ends; {rate:>7.0} MiB/s");
        }
    }
}

/// Returns the average duration of one call.
fn each(mut work: impl FnMut()) -> Duration {
    const TIMES: u32 = 100_000;
    let start = Instant::now();
    (0..TIMES).for_each(|_| work());
    start.elapsed() / TIMES
}

#[test]
#[ignore = "a measurement: cargo test -p throng-runtime --lib -- --ignored --nocapture cost"]
fn cost_of_a_record_from_a_secret() {
    for suite in [Suite::Aes128Gcm, Suite::Aes256Gcm, Suite::ChaCha20Poly1305] {
        let direction = || Direction::new(suite, &vec![7; suite.secret_len()], 0).expect("its length");
        for size in [64, 256, 4096] {
            let content = vec![1; size];
            let mut out = Vec::with_capacity(size + 64);
            let mut kept = direction();
            let mut ready = kept.ready(suite);
            let by_key = each(|| {
                out.clear();
                ready.seal(ContentType::ApplicationData, &content, &mut out);
            });
            let mut traffic = Traffic::new(suite, Side::Server, direction(), direction());
            let by_secret = each(|| {
                out.clear();
                traffic.seal(ContentType::ApplicationData, &content, &mut out);
            });
            println!(
                "{suite:?}, {size} B: sealed in {by_key:?} with a ready key, {by_secret:?} from the secret"
            );
        }
    }
}
