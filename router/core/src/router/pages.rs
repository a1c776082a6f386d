//! Marks where reading a page of history begins and ends, so that a driver can measure it with its clock.

use throng_base::Instant;
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::link::{Answer, Op};

use super::Router;

/// Observes the reads for FETCH, HISTORY and LIST. It has no influence on the router.
pub trait PageObserver: Send {
    /// The router begins to work on such a request. If the request is refused or has to wait for a read index or a load, no
    /// `end` follows. After the wait, `begin` is called again.
    fn begin(&mut self);

    /// The page is complete. The router has worked on nothing else since the latest `begin`. If the page had to
    /// wait for the disk, `loading_since` is when that began.
    fn end(&mut self, loading_since: Option<Instant>);
}

pub(super) fn is_page(op: &Op) -> bool {
    matches!(op, Op::Fetch(_) | Op::History(_) | Op::SharePage(_) | Op::List(_))
}

/// The router's observer, if it has one.
#[derive(Default)]
pub(super) struct Pages(Option<Box<dyn PageObserver>>);

impl Pages {
    pub(super) fn begin(&mut self, op: &Op) {
        if let Some(observer) = self.0.as_mut().filter(|_| is_page(op)) {
            observer.begin();
        }
    }

    pub(super) fn end(&mut self, result: &Result<Answer, Cause>, loading_since: Option<Instant>) {
        if let (
            Ok(Answer::Page(_) | Answer::HistoryPage(_) | Answer::SharedPage(_) | Answer::Listed(_)),
            Some(observer),
        ) = (result, &mut self.0)
        {
            observer.end(loading_since);
        }
    }
}

impl<S: StateRead> Router<S> {
    /// Reports every page of history that is read from now on to `observer`.
    pub fn observe_pages(&mut self, observer: Box<dyn PageObserver>) {
        self.pages = Pages(Some(observer));
    }
}
