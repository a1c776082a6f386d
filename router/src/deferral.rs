//! Sends do not wake a loop that would only keep them for its next round
//! ([decision 0104](../../docs/decisions/0104-busy-loops-propose-in-rounds.md)).

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

/// The number of sends that other threads may still queue for a loop without waking it. Clones share it.
///
/// A thread defers only what it has queued already, and the loop reads its queue only after its wait. So either the loop finds
/// the sends, or the thread finds no room and wakes it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deferral(Arc<AtomicUsize>);

impl Deferral {
    /// Gives room while the loop waits. The wait must end by itself. Also returns whether any sends were deferred.
    pub(crate) fn during<T>(&self, room: usize, wait: impl FnOnce() -> T) -> (T, bool) {
        self.0.store(room, Ordering::Release);
        let waited = wait();
        (waited, self.0.swap(0, Ordering::AcqRel) < room)
    }

    /// Returns whether the loop will find these sends without a wake-up.
    pub(crate) fn defer(&self, sends: usize) -> bool {
        sends > 0
            && self
                .0
                .fetch_update(Ordering::AcqRel, Ordering::Acquire, |room| room.checked_sub(sends))
                .is_ok()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use throng_router_core::Layout;
    use throng_router_core::loops::Loops;
    use throng_runtime::{Interest, Poller};
    use throng_wire::link::{GatewayId, Op, Request, ToRouter};
    use throng_wire::{Attempt, Attributes, ChannelId, ClientMsgId, DeviceId, EventKind, Tenant, UserId};

    use crate::RouterHandle;

    fn send() -> ToRouter {
        let channel = ChannelId::NIL;
        let client_msg_id = ClientMsgId(1);
        let kind = EventKind::MESSAGE;
        let attempt = Attempt { oldest: client_msg_id, after: None, is_retry: false };
        let op = Op::Publish {
            channel,
            client_msg_id,
            attempt,
            kind,
            attributes: Attributes::NONE,
            body: "hi".into(),
        };
        let tenant = Tenant(0);
        let user = UserId::NIL;
        let device = DeviceId(1);
        ToRouter::Request(Request {
            id: 1,
            tenant,
            user,
            device,
            needs_consent: false,
            is_of_backend: false,
            grant: None,
            op,
        })
    }

    #[test]
    fn only_sends_that_fit_into_the_round_let_a_loop_sleep() {
        let (handle, inputs) = RouterHandle::new(Loops::new(1, Layout::founding(1))).expect("an eventfd");
        let inputs = &inputs[0];
        let mut poller = Poller::new().expect("epoll");
        let mut ready = Vec::new();
        poller.register(&inputs.waker, 0, Interest::Read).expect("registered");
        let mut wakes = |messages| {
            inputs.waker.reset();
            handle.try_send_from(GatewayId(1), messages).expect("there is room");
            assert_eq!(inputs.queue.try_iter().count(), 1);
            poller.wait(&mut ready, Some(Duration::ZERO)).expect("polled");
            !ready.is_empty()
        };
        let three = || [vec![send(), send()], vec![send()], vec![send()]].map(&mut wakes);
        assert_eq!(inputs.deferral.during(3, three), ([false, false, true], true));
        assert_eq!(inputs.deferral.during(3, || wakes(vec![send(), ToRouter::PushOffer])), (true, false));
        assert!(wakes(vec![send()]), "unused room ends with the wait");
    }
}
