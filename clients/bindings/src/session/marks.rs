//! Read marks. The client repeats each until the server has it, but only in memory, so the folder has a copy of those.

use throng_wire::frame::Mark;
use throng_wire::{ChannelId, Seq};

use super::Session;
use crate::error::{Result, id};

/// The key of the [`Marks`] in the folder.
const MARKS: &str = "marks";

/// The marks that the server has not confirmed: a chat, an event, and the number of messages through it.
pub(super) type Marks = Vec<(String, u64, u64)>;

impl Session {
    /// Returns when the mark is on disk or on the server.
    pub(crate) async fn mark_read(&self, channel: ChannelId, mark: Mark) -> Result<()> {
        let mut stored = self.marks.lock().await;
        self.client.mark_read(channel, mark).await?;
        self.store_marks(&mut stored).await
    }

    /// Gives the client the marks of the last run. Marks never fall, so a repetition is harmless.
    pub(super) async fn load_marks(&self) -> Result<()> {
        let mut stored = self.marks.lock().await;
        *stored = self.folder.get(MARKS)?.unwrap_or_default();
        for (channel, seq, messages) in stored.iter() {
            self.client.mark_read(id(channel)?, Mark { seq: Seq(*seq), messages: *messages }).await?;
        }
        Ok(())
    }

    /// Deletes the marks that the inbox has confirmed.
    pub(super) async fn review_marks(&self) -> Result<()> {
        let mut stored = self.marks.lock().await;
        if stored.is_empty() { Ok(()) } else { self.store_marks(&mut stored).await }
    }

    async fn store_marks(&self, stored: &mut Marks) -> Result<()> {
        let open = self.client.saved_state().await?.marks.into_iter();
        let open =
            Vec::from_iter(open.map(|(channel, mark)| (channel.to_string(), mark.seq.0, mark.messages)));
        if open != *stored {
            self.folder.put(MARKS, &open)?;
            *stored = open;
        }
        Ok(())
    }
}
