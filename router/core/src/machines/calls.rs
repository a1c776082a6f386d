//! The call of a channel, and the recipients of a signal.

use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{CallState, Signal};
use throng_wire::ids::{ChannelId, DeviceId, ServerTs, ShardId, Tenant, UserId};

use super::{Effects, Machines};
use crate::entry::Call;
use crate::fatal::Fatal;
use crate::outcome::Outcome;

impl<S: StateRead> Machines<S> {
    pub(super) fn call(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        call: &Call,
        effects: &mut impl Effects,
    ) -> Result<Outcome, Fatal> {
        self.change(shard, (call.channel, call.tenant), effects, |channel, disk| channel.call(disk, ts, call))
    }

    /// The call of a channel that exists. This checks no rights.
    pub(crate) fn read_call(&mut self, id: &ChannelId) -> Result<Option<CallState>, Fatal> {
        Ok(self.find_channel(id)?.map(|key| self.on_disk(key).0.call_state()))
    }

    /// Checks a signal from a device, and returns the users whom it is for.
    pub(crate) fn read_recipients(
        &mut self,
        (tenant, sender): (Tenant, (UserId, DeviceId)),
        signal: &Signal,
        now: ServerTs,
    ) -> Result<Result<Vec<UserId>, Cause>, Fatal> {
        match self.find_channel(&signal.channel)?.map(|key| self.on_disk(key)) {
            Some((channel, disk)) if channel.tenant == tenant => {
                channel.recipients(disk, now, sender, signal)
            }
            _ => Ok(Err(Cause::NotMember)),
        }
    }
}
