//! `fill`: gives users direct chats with history, for profiles with a `[past]`.
//!
//! The users sit on a ring, and each has a chat with its nearest neighbours on both sides. So the chats follow from two
//! numbers, and the fill only ever writes to a few hundred inboxes at a time. Each user connects once, opens the chats to
//! one side, writes their messages, and leaves.

use std::collections::HashMap;
use std::fs::File;
use std::time::Duration;

use bytes::Bytes;
use throng_base::{Instant, Rng};
use throng_client_core::{ClientEvent, Config};
use throng_runtime::text;
use throng_wire::frame::{Answer, Op, Open};

use super::cli::FillArgs;
use super::driver::{Driver, Task};
use crate::exit::{Exit, Failure};
use crate::fleet::SessionNo;
use crate::limits::{FILL_SENDS_MAX, FILL_SESSIONS_MAX, FILL_TEXT_BYTES_MAX};
use crate::print::outln;
use crate::profile::Past;
use crate::report::Report;

/// Time limit of the fill and of its requests. The tokens last twice as long.
const LONGEST: Duration = Duration::from_secs(12 * 3600);

/// The progress of a user who is connected.
#[derive(Default)]
struct Writer {
    opened: usize,
    acked: usize,
}

struct Fill {
    past: Past,
    messages: usize,
    lines: Vec<Bytes>,
    rng: Rng,
    writers: HashMap<SessionNo, Writer>,
    done: usize,
    acked_at: Option<Instant>,
    /// The longest time between two acks.
    longest_pause: Duration,
    failed: Option<String>,
}

pub(super) fn run(args: &FillArgs) -> Result<Exit, Failure> {
    let name = args.common.run_id.clone().ok_or_else(|| Failure::usage("fill needs a --run-id"))?;
    let past = Past { name, users: args.users, chats: args.chats };
    past.check().map_err(Failure::usage)?;
    let unusable = |why: String| Failure::usage(format!("--text {}: {why}", args.text.display()));
    let text = File::open(&args.text).and_then(|file| text::read_from(file, FILL_TEXT_BYTES_MAX));
    let text = text.map_err(|error| unusable(error.to_string()))?;
    let lines = text.lines().filter(|line| !line.trim().is_empty()).map(|line| Bytes::from(line.to_owned()));
    let lines: Vec<Bytes> = lines.collect();
    if lines.is_empty() {
        return Err(unusable("it is empty".into()));
    }
    let config = Config { inbox: false, request_deadline: LONGEST, ..Config::default() };
    let mut driver = Driver::new(&args.common, FILL_SESSIONS_MAX, config)?;
    let mut report = Report::new("fill", &past.name);
    report.channels = past.users * past.chats / 2;
    let messages = args.messages.into();
    let rng = Rng::new(1);
    let mut fill = Fill {
        past,
        messages,
        lines,
        rng,
        writers: HashMap::new(),
        done: 0,
        acked_at: None,
        longest_pause: Duration::ZERO,
        failed: None,
    };
    driver.drive(&mut fill, LONGEST)?.note(&mut report, "filling");
    if let Some(why) = fill.failed.take() {
        return Err(Failure::preflight(why));
    }
    outln!("{}", fill.line());
    super::conclude(driver, report, &args.common)
}

impl Fill {
    /// Opens the next chat of a user, if there is one.
    fn open(&mut self, driver: &mut Driver, user: SessionNo) {
        let writer = self.writers.entry(user).or_default();
        if writer.opened < self.past.chats / 2 {
            writer.opened += 1;
            let peer = driver.identities.user((user + writer.opened) % self.past.users);
            if driver
                .fleet
                .act(user, |client, now| client.request(now, Op::Open(Open { peer, is_encrypted: false })))
                .is_err()
            {
                self.fail("the session has ended");
            }
        }
    }

    fn acked(&mut self, driver: &mut Driver, user: SessionNo) {
        let now = driver.fleet.now();
        self.longest_pause = self.longest_pause.max(now.since(self.acked_at.replace(now).unwrap_or(now)));
        let Some(writer) = self.writers.get_mut(&user) else { return };
        writer.acked += 1;
        if writer.acked == self.past.chats / 2 * self.messages {
            self.writers.remove(&user);
            self.done += 1;
            driver.fleet.act(user, |client, now| client.close(now));
        } else if writer.acked.is_multiple_of(self.messages) {
            self.open(driver, user);
        }
    }

    fn fail(&mut self, why: impl std::fmt::Display) {
        self.failed.get_or_insert_with(|| format!("cannot fill a chat: {why}"));
    }
}

impl Task for Fill {
    fn event(&mut self, driver: &mut Driver, user: SessionNo, event: ClientEvent) {
        match event {
            ClientEvent::Answered { result: Ok(Answer::Channel(chat)), .. } => {
                for _ in 0..self.messages {
                    let body = self.lines[self.rng.below(self.lines.len() as u64) as usize].clone();
                    if driver.fleet.act(user, |client, now| client.publish(now, chat.channel, body)).is_err()
                    {
                        self.fail("the outbox is full");
                    }
                }
            }
            ClientEvent::Acked { .. } => self.acked(driver, user),
            ClientEvent::Answered { result: Err(error), .. } => self.fail(error),
            ClientEvent::SendFailed { code, .. } | ClientEvent::TokenRefused { code, .. } => self.fail(code),
            ClientEvent::Closed { reason } if self.writers.contains_key(&user) => self.fail(reason),
            _ => {}
        }
    }

    fn due(&mut self, driver: &mut Driver, now: Instant) -> Option<Instant> {
        while self.writers.len() < FILL_SESSIONS_MAX && driver.fleet.len() < self.past.users {
            let next = driver.fleet.len();
            let user = driver.fleet.add(driver.identities.login(next, next));
            (0..FILL_SENDS_MAX / self.messages).for_each(|_| self.open(driver, user));
        }
        // The acks of this turn may make room for another user.
        Some(now + Duration::from_millis(5))
    }

    fn is_over(&mut self, _: &Driver, _: Instant) -> bool {
        self.done == self.past.users || self.failed.is_some()
    }

    fn line(&mut self) -> String {
        let pause = self.longest_pause;
        format!(
            "filled the chats of {}/{} users; longest pause of acks {pause:.1?}",
            self.done, self.past.users
        )
    }
}
