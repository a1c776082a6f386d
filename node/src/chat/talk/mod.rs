//! `throng chat`, `group`, `send`, `tail`, `history` and `keys`: conversations from the terminal.

mod actions;
mod conversation;
mod encryption;
mod files;
pub(crate) mod format;
mod history;
mod input;
mod lines;
mod search;

use std::io::IsTerminal;
use std::pin::pin;
use std::time::Duration;

use throng_client::{Client, Cursor, Error, SubscriptionEvent};
use throng_runtime::{errln, outln};
use throng_wire::frame::{ChannelClass, Freshness, Mark};
use throng_wire::limits::{FILES_MAX, NAME_MAX};
use throng_wire::{ChannelId, ContentState, EventKind, Seq, Setting};

use self::conversation::{Conversation, sign_in};
pub(crate) use self::encryption::keys;
use self::lines::Lines;
pub(crate) use self::search::search;
use crate::chat::connect::{Connection, block_on, chain};
use crate::chat::device::Use;
use crate::cli::{ChatArgs, GroupArgs, HistoryArgs, SendArgs, TailArgs};
use crate::error::Failure;
use crate::random::random_id;

/// How long a command waits silently before it prints what it is waiting for.
const SAY_AFTER: Duration = Duration::from_secs(2);

/// Printed while an open conversation cannot be read.
const NO_MAJORITY: &str =
    "the conversation cannot be read yet: its shard may have no leader, or no majority of its replicas";

/// Printed while a message waits for its acknowledgement.
const NOT_STORED: &str =
    "the message is not stored yet: slow mode or a limit may delay it, or its shard may have no leader";

fn failed(what: &str, error: &dyn std::error::Error) -> Failure {
    Failure::runtime(what, chain(error))
}

/// Waits for a server. After [`SAY_AFTER`], prints `state` to explain the delay.
async fn patiently<T>(state: &str, answer: impl Future<Output = T>) -> T {
    let mut answer = pin!(answer);
    match tokio::time::timeout(SAY_AFTER, &mut answer).await {
        Ok(answer) => answer,
        Err(_) => {
            errln!("throng: {state}; still trying");
            answer.await
        }
    }
}

/// Runs each input line as a command or sends it as a message, and prints what arrives until the end of input.
///
/// # Errors
/// [`Failure::Runtime`] if the conversation cannot be opened or is closed.
pub(crate) fn chat(args: &ChatArgs) -> Result<(), Failure> {
    block_on(async {
        let mut talk = Conversation::open(&args.connect, &args.conversation, Use::Send).await?;
        let how = if talk.encryption.is_some() { ", encrypted" } else { "" };
        outln!("chatting as {}{how}; /help lists the commands, Ctrl-D exits", args.connect.user);
        let after = talk.print_backlog().await?;
        let mut events = talk.subscribe(after).await?;
        let mut lines = Lines::new();
        // A script that reads the messages gets nothing else, and they stay unread.
        let is_watched = std::io::stdout().is_terminal();
        let mut notices = talk.client.notices();
        loop {
            tokio::select! {
                line = lines.next() => match line? {
                    Some(line) if talk.run(&line).await?.is_continue() => {}
                    Some(_) | None => break,
                },
                event = events.next() => {
                    if let Some(mark) = show(&mut talk, event).await?.filter(|_| is_watched) {
                        let marked = talk.client.mark_read(talk.channel, mark).await;
                        marked.map_err(|e| failed("cannot mark the message as read", &e))?;
                    }
                }
                Some(notice) = notices.next(), if is_watched => {
                    if let Some(line) = notice.ok().and_then(|notice| talk.typing(&notice)) {
                        outln!("{line}");
                    }
                }
            }
        }
        talk.close().await
    })
}

/// Prints what a subscription has returned. Returns the position after an event, unless a message still waits for its key.
async fn show(talk: &mut Conversation, event: Option<SubscriptionEvent>) -> Result<Option<Mark>, Failure> {
    match event {
        Some(SubscriptionEvent::Event { event, state, messages }) => {
            talk.note_member(&event).await?;
            let is_replaced = state == ContentState::Erased && event.kind != EventKind::MESSAGE;
            let opens_direct_chat = event.kind == EventKind::JOINED && talk.channel.is_direct();
            let lacks_key = talk.lacks_key(&event).await?;
            if let Some(event) = talk.decrypted(&event).await?.filter(|_| !is_replaced && !opens_direct_chat)
            {
                outln!("{}{}", talk.line(&event), format::note(state));
            }
            let mark = Mark { seq: event.seq, messages };
            talk.follow_placeholders(event, lacks_key).await?;
            Ok(talk.placeholders.is_empty().then_some(mark))
        }
        Some(SubscriptionEvent::Digest(_)) => Ok(None), // this client does not ask for any
        Some(SubscriptionEvent::Reset { floor, .. }) => {
            outln!("(history before #{floor} was deleted)");
            Ok(None)
        }
        Some(SubscriptionEvent::Ended(code, _)) => {
            Err(Failure::Runtime(format!("the conversation ended: {code}")))
        }
        None => Err(Failure::Runtime("the connection is closed".into())),
    }
}

/// Creates a group and prints its id.
///
/// # Errors
/// [`Failure::Config`] if the name is not allowed, [`Failure::Runtime`] if the group was not created.
pub(crate) fn group(args: &GroupArgs) -> Result<(), Failure> {
    let name = [Setting::Name(args.name.as_str().into())];
    if Setting::write_all(&name).and_then(|encoded| Setting::read_all(encoded.as_ref())).is_err() {
        let rule = format!(
            "the name of a group has up to {NAME_MAX} bytes, is not invisible and has no control characters"
        );
        return Err(Failure::Config(rule));
    }
    block_on(async {
        let (Connection { client, device: _device, .. }, mut names) =
            sign_in(&args.connect, Use::Read).await?;
        let mut members = Vec::new();
        for member in &args.members {
            members.push(names.user(member).await?);
        }
        let channel = ChannelId::group(random_id()?);
        let channel = if args.encrypted { channel.encrypted() } else { channel };
        let create = async {
            client.create(channel, ChannelClass::Group, members).await?;
            client.configure(channel, &name).await
        };
        let state = "the group is not created yet: its shard may have no leader";
        patiently(state, create).await.map_err(|e| failed("cannot create the group", &e))?;
        outln!("{channel}");
        if let Err(failure) = encryption::pin_group(&args.connect, &client, &args.name, channel) {
            errln!("throng: {failure}");
        }
        close(&client).await
    })
}

/// Sends one message and prints its number.
///
/// # Errors
/// [`Failure::Config`] if there are too many files, [`Failure::Runtime`] if the message was not stored.
pub(crate) fn send(args: &SendArgs) -> Result<(), Failure> {
    if args.files.len() > FILES_MAX {
        return Err(Failure::Config(format!("a message has at most {FILES_MAX} files")));
    }
    block_on(async {
        let mut talk = Conversation::open(&args.connect, &args.conversation, Use::Send).await?;
        for name in &args.without {
            talk.send_without(name).await?;
        }
        let content = talk.message(args.text.as_deref().unwrap_or_default()).await?;
        let seq = if args.files.is_empty() {
            talk.store(content).await?
        } else {
            talk.send_files(args, content).await?
        };
        outln!("stored as #{seq}");
        talk.close().await
    })
}

/// Prints messages as they arrive.
///
/// # Errors
/// [`Failure::Runtime`] if the conversation cannot be opened or is closed.
pub(crate) fn tail(args: &TailArgs) -> Result<(), Failure> {
    block_on(async {
        let mut talk = Conversation::open(&args.connect, &args.conversation, Use::Read).await?;
        let mut events = talk.subscribe(Seq(args.after)).await?;
        let mut shown = 0;
        while args.count == 0 || shown < args.count {
            let event = events.next().await;
            shown += u64::from(
                matches!(&event, Some(SubscriptionEvent::Event { event: e, .. }) if e.kind == EventKind::MESSAGE),
            );
            show(&mut talk, event).await?;
        }
        talk.close().await
    })
}

/// Prints a range of the history as it is now, including membership events. Edits, deletions and reactions are shown at
/// their messages.
///
/// # Errors
/// [`Failure::Runtime`] if the history cannot be read.
pub(crate) fn history(args: &HistoryArgs) -> Result<(), Failure> {
    block_on(async {
        let mut talk = Conversation::open(&args.connect, &args.conversation, Use::Read).await?;
        let mut after = Seq(args.after);
        let mut left = args.limit;
        while left > 0 {
            let limit =
                u16::try_from(left.min(throng_wire::limits::PAGE_EVENTS_MAX as u64)).unwrap_or(u16::MAX);
            let fetched =
                talk.client.fetch_current(talk.channel, Cursor::after(after), limit, Freshness::Linearizable);
            let page = match patiently(NO_MAJORITY, fetched).await {
                Ok(page) => page,
                // Retention has deleted the start of the range. The floor only rises, so this loop ends.
                Err(Error::Reset { floor, .. }) if floor.0 > after.0 + 1 => {
                    outln!("(history before #{floor} was deleted)");
                    after = Seq(floor.0 - 1);
                    continue;
                }
                Err(e) => return Err(failed("cannot read the history", &e)),
            };
            talk.print(&page.events, &page.changes).await?;
            let Some(last) = page.events.last() else { break };
            after = last.seq;
            left = left.saturating_sub(page.events.len() as u64);
        }
        talk.close().await
    })
}

async fn close(client: &Client) -> Result<(), Failure> {
    client.close().await.map(drop).map_err(|e| failed("cannot close the session", &e))
}
