//! The gateway's part of AUDIENCE (SPEC §11): it counts the subscribers of a channel, and passes on the router's summary.

use throng_base::Instant;
use throng_wire::frame::Audience;
use throng_wire::link::ToRouter;
use throng_wire::{Frame, NodeId};

use crate::Output;
use crate::gateway::Gateway;
use crate::gateway::encode::Encoded;
use crate::hub::{State, Summaries};
use crate::session::FLAG_INVISIBLE;

impl Gateway {
    pub(crate) fn audience(&mut self, now: Instant, node: NodeId, summary: Audience, is_news: bool) {
        let channel = summary.channel;
        let Some(found) = self.live_channel(node, &channel).and_then(|index| self.hub.channel(index)) else {
            return;
        };
        let mut users = Vec::new();
        let mut recipients = Vec::new();
        for subscription in found.subscriptions.iter().filter(|it| it.state == State::Live) {
            let Some(key) = self.sessions.key_at(subscription.session) else { continue };
            let Some(session) = self.sessions.get(key) else { continue };
            if !session.has(FLAG_INVISIBLE) && !self.attached.contains_key(&key) {
                users.push(session.user);
            }
            if is_news && subscription.summaries != Summaries::Unwanted {
                recipients.push((key, session.registration.hides_reads()));
            }
        }
        users.sort_unstable();
        users.dedup();
        let message = ToRouter::Audience { channel, online: users.len() as u32 };
        self.outputs.push_back(Output::ToRouter { node, message });
        let without_reads = Encoded::of(&Frame::Audience(Audience { reads: Vec::new(), ..summary }));
        let complete = Encoded::of(&Frame::Audience(summary));
        for (key, hides_reads) in recipients {
            self.hint_to(now, key, if hides_reads { &without_reads } else { &complete });
        }
    }
}
