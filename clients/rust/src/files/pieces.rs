//! Chooses how much of an upload one request carries.

use std::ops::Range;

use super::limits::{PIECE_BYTES, PIECES_MAX};

/// An upload begins with all its bytes in one request, because the server need not copy a file that has only one part. The
/// pieces shrink while a proxy does not let them pass.
pub(super) struct Pieces {
    size: u64,
    piece_bytes: u64,
    /// The last piece, until an answer shows whether it was too large.
    sent: Option<Range<u64>>,
}

impl Pieces {
    pub(super) fn new(size: u64) -> Self {
        Self { size, piece_bytes: size, sent: None }
    }

    /// Returns the piece to send if the server has `offset` bytes. A proxy may close the connection instead of answering 413,
    /// so a piece of which nothing has arrived counts as too large too.
    pub(super) fn next(&mut self, offset: u64) -> Range<u64> {
        if self.sent.as_ref().is_some_and(|sent| sent.start == offset) {
            self.shrink();
        }
        self.sent.insert(offset..self.size.min(offset + self.piece_bytes)).clone()
    }

    /// Makes the next pieces smaller than the last one. Returns false if that is not possible.
    pub(super) fn shrink(&mut self) -> bool {
        let too_many = self.sent.take().map_or(0, |sent| sent.end - sent.start);
        let sizes = PIECE_BYTES.map(|bytes| bytes.max(self.size.div_ceil(PIECES_MAX)));
        let smaller = sizes.into_iter().find(|bytes| *bytes < too_many);
        smaller.inspect(|bytes| self.piece_bytes = *bytes).is_some()
    }

    /// Notes that the last piece was refused for another reason than its size.
    pub(super) fn forget(&mut self) {
        self.sent = None;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pieces_shrink_only_while_nothing_of_them_arrives_and_stay_few_enough() {
        let mut pieces = Pieces::new(90 << 20);
        assert_eq!([pieces.next(0), pieces.next(5)], [0..90 << 20, 5..90 << 20]);
        pieces.forget();
        let lengths = [5; 6].map(|offset| pieces.next(offset).count());
        assert_eq!(lengths, [(90 << 20) - 5, 8 << 20, 1 << 20, 256 << 10, 104_858, 104_858]);
        assert!(!pieces.shrink());
    }
}
