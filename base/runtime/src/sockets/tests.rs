//! One test suite for both back ends.

use std::io::{IoSlice, Read as _, Write as _};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::time::Duration;

use super::*;
use crate::{Accepted, ListenOptions, accept, listen};

const TOKEN: u64 = 7;

/// Whether this machine supports a back end. Containers often forbid io_uring, but CI must test it.
fn is_available(backend: Backend) -> bool {
    let Err(error) = backend.probe() else { return true };
    assert!(std::env::var_os("THRONG_CI").is_none(), "CI must test {backend}: {error}");
    eprintln!("{backend} is not available here: {error}");
    false
}

/// Runs a test on every back end that this machine supports.
fn on_each(test: impl Fn(&mut Rig)) {
    for backend in [Backend::Epoll, Backend::IoUring] {
        if is_available(backend) {
            test(&mut Rig::new(backend));
        }
    }
}

struct Rig {
    backend: Backend,
    sockets: Sockets,
    listener: TcpListener,
    ready: Vec<Event>,
}

impl Rig {
    fn new(backend: Backend) -> Self {
        let loopback: SocketAddr = "127.0.0.1:0".parse().expect("an address");
        let listener = listen(loopback, ListenOptions::default()).expect("listening");
        Self { backend, sockets: Sockets::new(backend).expect("made"), listener, ready: Vec::new() }
    }

    /// Opens a connection. Returns the remote end and our socket, which is watched for reading.
    fn connect(&mut self, token: u64) -> (TcpStream, Socket) {
        let far = TcpStream::connect(self.listener.local_addr().expect("bound")).expect("connected");
        far.set_read_timeout(Some(Duration::from_secs(10))).expect("set");
        let stream = loop {
            if let Accepted::Connection(stream, _) = accept(&self.listener).expect("listening") {
                break stream;
            }
        };
        (far, self.sockets.adopt(stream, token, Interest::Read).expect("adopted"))
    }

    fn next(&mut self) -> Event {
        self.sockets.wait(&mut self.ready, Duration::from_secs(10)).expect("waited");
        *self.ready.first().unwrap_or_else(|| panic!("{}: nothing happened in ten seconds", self.backend))
    }

    fn is_quiet(&mut self) -> bool {
        self.sockets.wait(&mut self.ready, Duration::from_millis(20)).expect("waited");
        self.ready.is_empty()
    }
}

#[test]
fn an_event_is_repeated_until_its_cause_is_gone() {
    on_each(|rig| {
        let (mut far, mut socket) = rig.connect(TOKEN);
        assert!(rig.is_quiet());
        far.write_all(b"hello").expect("written");
        let mut buffer = [0; 3];
        for expected in [&b"hel"[..], b"lo"] {
            let event = rig.next();
            assert_eq!(event, Event { token: TOKEN, readable: true, writable: false, broken: false });
            let read = rig.sockets.read(&mut socket, &mut buffer).expect("open");
            assert_eq!(read, Read::Bytes(expected.len()));
            assert_eq!(&buffer[..expected.len()], expected);
            rig.sockets.watch(&mut socket, TOKEN, Interest::Read).expect("watched");
        }
        assert!(rig.is_quiet());
        assert_eq!(rig.sockets.read(&mut socket, &mut buffer).expect("open"), Read::Blocked);
        rig.sockets.release(socket);
    });
}

#[test]
fn a_socket_can_be_used_elsewhere_and_its_place_again() {
    on_each(|rig| {
        for _ in 0..3 {
            let (mut far, mut socket) = rig.connect(TOKEN);
            far.write_all(b"hello").expect("written");
            rig.next();
            let mut buffer = [0; 4096];
            assert_eq!(rig.sockets.read(&mut socket, &mut buffer).expect("open"), Read::Bytes(5));
            rig.sockets.watch(&mut socket, TOKEN, Interest::Read).expect("watched");
            let mut near = rig.sockets.hand_out(socket).expect("an ordinary socket");
            far.write_all(b"more").expect("written");
            assert!(rig.is_quiet(), "not watched here any more");
            assert_eq!(near.read(&mut buffer).expect("non-blocking, and the bytes are there"), 4);
            assert_eq!(near.read(&mut buffer).expect_err("no more").kind(), io::ErrorKind::WouldBlock);
            drop(near);
            assert_eq!(far.read(&mut buffer).expect("closed"), 0, "no other descriptor is left");
        }
    });
}

#[test]
fn a_full_socket_blocks_and_reports_when_it_has_room() {
    on_each(|rig| {
        let (mut far, mut socket) = rig.connect(TOKEN);
        let chunk = vec![1u8; 64 * 1024];
        let slices = [IoSlice::new(&chunk[..1000]), IoSlice::new(&chunk[1000..])];
        let mut sent = 0;
        while let Write::Bytes(bytes) = rig.sockets.writev(&mut socket, &slices).expect("open") {
            sent += bytes;
        }
        rig.sockets.watch(&mut socket, TOKEN, Interest::Both).expect("watched");
        let mut received = vec![0; sent];
        far.read_exact(&mut received).expect("everything that was taken");
        assert!(received.iter().all(|byte| *byte == 1));
        let event = rig.next();
        assert!(event.writable && !event.broken, "{event:?}");
        rig.sockets.watch(&mut socket, TOKEN, Interest::Read).expect("watched");
        assert!(rig.is_quiet());
        rig.sockets.release(socket);
    });
}

#[test]
fn a_change_of_one_socket_leaves_the_others_as_they_are() {
    on_each(|rig| {
        let [(mut first_far, mut first), (mut second_far, second)] = [1, 2].map(|token| rig.connect(token));
        rig.sockets.watch(&mut first, 1, Interest::None).expect("watched");
        first_far.write_all(b"x").expect("written");
        assert!(rig.is_quiet());
        second_far.write_all(b"x").expect("written");
        assert_eq!(rig.next().token, 2);
        let _near = rig.sockets.hand_out(second).expect("an ordinary socket");
        rig.sockets.rename(&mut first, 3, Interest::Read).expect("renamed");
        assert_eq!((rig.next().token, rig.ready.len()), (3, 1));
    });
}

#[test]
fn ends_are_seen_in_both_directions() {
    on_each(|rig| {
        let (mut far, mut socket) = rig.connect(TOKEN);
        rig.sockets.shutdown_write(&socket);
        assert_eq!(far.read(&mut [0; 8]).expect("open"), 0, "the end of our direction");
        far.write_all(b"x").expect("the other direction is open");
        drop(far);
        let mut buffer = [0; 8];
        assert!(rig.next().readable);
        assert_eq!(rig.sockets.read(&mut socket, &mut buffer).expect("open"), Read::Bytes(1));
        assert_eq!(rig.sockets.read(&mut socket, &mut buffer).expect("ended"), Read::Closed);
        rig.sockets.release(socket);
    });
}

#[test]
fn a_released_socket_is_closed_although_it_was_watched() {
    on_each(|rig| {
        let (mut far, socket) = rig.connect(TOKEN);
        rig.sockets.release(socket);
        assert!(rig.is_quiet(), "its own end is no news");
        assert_eq!(far.read(&mut [0; 8]).expect("closed in order"), 0);
    });
}

#[test]
fn slots_are_used_again_and_rings_are_added() {
    if !is_available(Backend::IoUring) {
        return;
    }
    let mut rig = Rig::new(Backend::IoUring);
    rig.sockets.rings = Some(Rings::with_slots(2).expect("made"));
    for round in 0..3 {
        let mut pairs: Vec<_> = (0..5).map(|n| (n, rig.connect(n))).collect();
        for (n, (far, socket)) in &mut pairs {
            far.write_all(&[*n as u8 + round]).expect("written");
            let mut buffer = [0; 2];
            let mut tries = 0;
            while rig.sockets.read(socket, &mut buffer).expect("open") != Read::Bytes(1) {
                tries += 1;
                assert!(tries < 1_000_000, "loopback delivers at once");
            }
            assert_eq!(buffer[0], *n as u8 + round);
        }
        assert_eq!(rig.sockets.rings.as_ref().expect("set").len(), 3);
        for (_, (far, socket)) in pairs {
            drop(far);
            rig.sockets.release(socket);
        }
        assert!(rig.is_quiet());
    }
}

#[test]
fn writes_of_many_sockets_go_out_together_and_in_order() {
    on_each(|rig| {
        let mut pairs: Vec<_> = (0..40u64).map(|n| (n, rig.connect(n))).collect();
        let mut outcomes = Vec::new();
        for round in 0..3u8 {
            for (n, (_, socket)) in &mut pairs {
                let head = [*n as u8];
                let tail = [round; 9];
                let slices = [IoSlice::new(&head), IoSlice::new(&tail)];
                if !rig.sockets.queue_write(socket, *n, &slices) {
                    assert_eq!(rig.backend, Backend::Epoll, "a ring takes as many");
                    outcomes.push((*n, rig.sockets.writev(socket, &slices)));
                }
            }
            rig.sockets.write_queued(&mut outcomes);
            for (n, (token, outcome)) in outcomes.drain(..).enumerate() {
                assert_eq!((token, outcome.expect("open")), (n as u64, Write::Bytes(10)));
            }
        }
        for (n, (far, socket)) in &mut pairs {
            let mut received = [0; 30];
            far.read_exact(&mut received).expect("all rounds");
            let expected: Vec<u8> =
                (0..3).flat_map(|round| [&[*n as u8][..], &[round; 9]].concat()).collect();
            assert_eq!(received[..], expected);
            rig.sockets.shutdown_write(socket);
        }
    });
}

#[test]
fn equal_and_different_writes_of_one_turn_reach_their_sockets() {
    on_each(|rig| {
        let messages: [&[u8]; 6] = [b"same", b"same", b"same and more", b"sam", b"sam", b"same"];
        let mut pairs: Vec<_> = (0..messages.len() as u64).map(|n| (n, rig.connect(n))).collect();
        let mut outcomes = Vec::new();
        for _ in 0..2 {
            for ((n, (_, socket)), message) in pairs.iter_mut().zip(messages) {
                if !rig.sockets.queue_write(socket, *n, &[IoSlice::new(message)]) {
                    outcomes.push((*n, rig.sockets.writev(socket, &[IoSlice::new(message)])));
                }
            }
            rig.sockets.write_queued(&mut outcomes);
            for ((_, outcome), message) in outcomes.drain(..).zip(messages) {
                assert_eq!(outcome.expect("open"), Write::Bytes(message.len()));
            }
        }
        for ((_, (far, socket)), message) in pairs.iter_mut().zip(messages) {
            rig.sockets.shutdown_write(socket);
            let mut received = Vec::new();
            far.read_to_end(&mut received).expect("all that was sent");
            assert_eq!(received, message.repeat(2));
        }
    });
}

#[test]
fn a_queued_write_to_a_full_socket_blocks_and_a_long_one_is_refused() {
    if !is_available(Backend::IoUring) {
        return;
    }
    let mut rig = Rig::new(Backend::IoUring);
    let (_far, mut socket) = rig.connect(TOKEN);
    let chunk = vec![0; 64 * 1024];
    while rig.sockets.writev(&mut socket, &[IoSlice::new(&chunk)]).expect("open") != Write::Blocked {}
    assert!(rig.sockets.queue_write(&socket, TOKEN, &[IoSlice::new(b"more")]));
    let mut outcomes = Vec::new();
    rig.sockets.write_queued(&mut outcomes);
    assert!(matches!(outcomes[..], [(TOKEN, Ok(Write::Blocked))]), "{outcomes:?}");
    let too_long = vec![0; crate::limits::BATCH_BYTES + 1];
    assert!(!rig.sockets.queue_write(&socket, TOKEN, &[IoSlice::new(&too_long)]));
}
