//! A person's data: its export and its erasure (decision 0115). Both find the channels in the person's inbox, and then read
//! the part of each in which the person has sent something.

pub(crate) mod erasure;
pub(crate) mod export;
pub(crate) mod ledger;

use futures_util::{StreamExt, TryStreamExt, stream};
use throng_api_core::Bearer;
use throng_wire::frame::{FindSent, SentRange};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{ChannelId, Code, ContentState, Event, EventChange, Seq};

use crate::app::caller::Caller;
use crate::limits::{INBOX_SETTLES, JOB_CHANNELS_IN_FLIGHT};
use crate::problem::Problem;

/// Waits until a person's inbox has all their chats. It learns of a new one only later, and not while the shard of that chat is down.
async fn await_inbox(person: &Caller) -> Result<(), Problem> {
    person.app.usage(person.bearer).await?; // this asks all shards
    tokio::time::sleep(INBOX_SETTLES).await;
    Ok(())
}

/// Reads what one person has sent to a channel, oldest first.
struct Sent {
    /// The service, because the person may have left.
    reader: Caller,
    channel: ChannelId,
    range: SentRange,
    /// The last event that was passed.
    after: Seq,
}

impl Sent {
    /// `None` if the person never was a member, or the channel is deleted.
    async fn open(person: &Caller, channel: ChannelId, after: Seq) -> Result<Option<Self>, Problem> {
        let range = match person.ask(FindSent { channel }).await {
            Err(problem) if problem.is(Code::NOT_FOUND) => return Ok(None),
            range => range?,
        };
        let reader = Caller { app: person.app.clone(), bearer: Bearer::service(person.bearer.tenant) };
        Ok(Some(Self { reader, channel, range, after: after.max(Seq(range.first.0.saturating_sub(1))) }))
    }

    /// Returns the person's events in the next page, as they are now, without erased ones. `None` at the end.
    async fn next(&mut self) -> Result<Option<Vec<(Event, Option<EventChange>)>>, Problem> {
        if self.after >= self.range.last {
            return Ok(None);
        }
        let page = match self.reader.fetch(self.channel, self.after, PAGE_EVENTS_MAX as u16).await? {
            Ok(page) => page,
            Err(reset) if self.after.next() < reset.floor => {
                self.after = Seq(reset.floor.0 - 1);
                return Ok(Some(Vec::new()));
            }
            Err(_) => {
                return Err(Problem::new(
                    Code::UNAVAILABLE,
                    "The channel has another history than this process.",
                ));
            }
        };
        self.after = page.events.last().map_or(self.range.last, |event| event.seq);
        let own =
            page.events.into_iter().filter(|event| event.sender == self.range.member).filter_map(|event| {
                let change = page.changes.iter().find(|change| change.seq == event.seq);
                change
                    .is_none_or(|change| change.state != ContentState::Erased)
                    .then(|| (event, change.cloned()))
            });
        Ok(Some(own.collect()))
    }
}

/// Returns those of some channels of which a person is or was a member.
async fn joined(person: &Caller, channels: Vec<ChannelId>) -> Result<Vec<ChannelId>, Problem> {
    let opened = stream::iter(channels).map(|channel| Sent::open(person, channel, Seq(0)));
    let opened: Vec<_> = opened.buffer_unordered(JOB_CHANNELS_IN_FLIGHT).try_collect().await?;
    Ok(opened.into_iter().flatten().map(|sent| sent.channel).collect())
}
