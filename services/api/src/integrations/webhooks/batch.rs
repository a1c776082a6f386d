//! The events of one request to a receiver. They are read with the rights that the webhook's owner has at that moment.

use futures_util::future::join_all;
use serde::Serialize;
use throng_api_core::Bearer;
use throng_database::Cursor;
use throng_wire::frame::{List, Selection};
use throng_wire::limits::PAGE_EVENTS_MAX;
use throng_wire::{Code, Seq, ServerTs};
use tokio::time::timeout;
use utoipa::ToSchema;

use crate::app::caller::Caller;
use crate::channels::events::Event;
use crate::channels::{messages, senders};
use crate::limits::{DELIVERY_BYTES, DELIVERY_READ_TIME_MAX};
use crate::problem::Problem;

#[derive(Default)]
pub(super) struct Batch {
    /// Each as JSON.
    pub(super) events: Vec<String>,
    /// The cursors to store once the receiver has accepted the events.
    pub(super) cursors: Vec<Cursor>,
    /// Whether a backlog was left out, because its allowance is used up.
    pub(super) has_left_out: bool,
}

/// The body of a request to the receiver of an outgoing webhook.
#[derive(Serialize, ToSchema)]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(dead_code, reason = "it describes what `delivery.rs` and `consent.rs` write")]
pub(crate) enum Delivery<'a> {
    /// Events, in their order within each channel.
    Events { tenant: u32, events: Vec<ChannelEvent<'a>> },
    /// Asks whether the receiver wants them.
    UrlVerification { challenge: String },
}

/// An event with the id of its channel.
#[derive(Serialize, ToSchema)]
pub(crate) struct ChannelEvent<'a> {
    channel: String,
    #[serde(flatten)]
    event: &'a Event,
}

impl Batch {
    pub(super) async fn read(reader: &Caller, queued: Vec<Cursor>) -> Self {
        let limit = PAGE_EVENTS_MAX.div_ceil(queued.len().max(1)) as u16;
        let pages =
            Vec::from_iter(queued.iter().map(|it| timeout(DELIVERY_READ_TIME_MAX, page(reader, *it, limit))));
        let mut batch = Self::default();
        let mut bytes = 0;
        for (page, queued) in join_all(pages).await.into_iter().zip(queued) {
            let (mut cursor, events) = match page {
                Ok(Ok(page)) => page,
                Ok(Err(problem)) if problem.is(Code::NOT_FOUND) => (skipped(reader, queued), Vec::new()),
                _ => (queued, Vec::new()), // a shard that is down goes to the end of the queue
            };
            let mut texts = Vec::new();
            let mut size = 0;
            for event in &events {
                let json =
                    serde_json::to_string(&ChannelEvent { channel: cursor.channel.to_string(), event });
                let json = json.expect("plain fields always serialize");
                if bytes + size + json.len() >= DELIVERY_BYTES && bytes + size > 0 {
                    break;
                }
                size += json.len() + 1;
                texts.push(json);
                cursor.seq = Seq(event.seq);
                cursor.ts = ServerTs(event.ts);
            }
            if size > 0 && !reader.app.allowances.take_backlog(reader.bearer, cursor.channel, size) {
                batch.has_left_out = true;
                batch.cursors.push(queued);
                continue;
            }
            let is_full = texts.len() < events.len();
            // A channel that has got nothing keeps its place.
            batch.cursors.extend((size > 0 || !is_full).then_some(cursor));
            batch.events.append(&mut texts);
            bytes += size;
            if is_full {
                break;
            }
        }
        batch
    }
}

/// Returns the next events of a channel, and the cursor in front of them.
async fn page(reader: &Caller, mut cursor: Cursor, limit: u16) -> Result<(Cursor, Vec<Event>), Problem> {
    let channel = cursor.channel;
    let epoch = reader.app.host.epoch();
    if cursor.epoch != epoch {
        // The webhook is new to this channel, or a restore has given the numbers to other events. A bot that has
        // left could not search by time.
        let selection = Selection::Since(ServerTs(cursor.ts.0 + 1));
        let later = reader
            .app
            .ask(Bearer::service(reader.bearer.tenant), List { channel, selection, limit: 1 })
            .await?;
        let last = later.events.first().map_or(later.head, |event| Seq(event.seq.0 - 1));
        cursor.epoch = epoch;
        cursor.seq = cursor.seq.min(last);
    }
    let mut events = messages::read_on(reader, channel, cursor.seq.0, limit).await?.events;
    senders::name(reader, channel, &mut events).await?;
    Ok((if events.is_empty() && cursor.seq < cursor.head { skipped(reader, cursor) } else { cursor }, events))
}

/// Passes the events that the reader may not see, or that retention has deleted.
fn skipped(reader: &Caller, cursor: Cursor) -> Cursor {
    Cursor { epoch: reader.app.host.epoch(), seq: cursor.head, ..cursor }
}
