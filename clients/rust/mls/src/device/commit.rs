//! Makes the leaves of a group the devices of the channel's members.

use core::time::Duration;

use futures_util::{StreamExt, TryStreamExt, stream};
use mls_rs::time::MlsTime;
use mls_rs::{ExtensionList, MlsMessage};
use throng_wire::frame::{Claim, Commit, CommitSummary, DeviceList, KeyState, Keys};
use throng_wire::limits::{ENROLLED_DEVICES_MAX, LEAVES_MAX};
use throng_wire::mls::{group_id, key_id};
use throng_wire::{Code, UserId};

use crate::device::Device;
use crate::device::chat::{Absence, Chat, Pending};
use crate::host::Error;
use crate::identity::Certificate;
use crate::identity::suite::Group;
use crate::limits::{
    ATTEMPTS_MAX, CLAIMS_AT_ONCE, KEY_LIFE, PACKAGE_LEAD, RESET_EVERY, RETURN_EVERY, SENDS_PER_KEY_EPOCH,
    WAIT, WAITS_MAX,
};

type Leaves = [(u32, Certificate)];

/// The proposals of a commit.
#[derive(Default)]
struct Plan {
    removed: Vec<u32>,
    added: Vec<(Certificate, MlsMessage)>,
}

impl Device {
    /// Whether this device should replace its keys before it sends.
    pub(crate) fn is_worn(&self, chat: &Chat) -> bool {
        chat.progress.sends >= SENDS_PER_KEY_EPOCH || self.has_passed(chat.progress.keyed, KEY_LIFE)
    }

    /// Commits until the group is up to date. Unless `is_sending`, a device that the others are going to add does nothing.
    pub(crate) async fn prepare(&mut self, chat: &mut Chat, is_sending: bool) -> Result<(), Error> {
        let mut waits = 0;
        for attempt in 0..ATTEMPTS_MAX {
            let is_beaten = self.push(chat).await?;
            let state = self.ask(Keys { channel: chat.id, key: 0 }).await?;
            self.catch_up(chat).await?;
            self.advance(chat, state.key_epoch).await?;
            let own = state
                .members
                .iter()
                .find(|it| it.user == self.user)
                .ok_or(Error::Refused(Code::NOT_FOUND))?;
            if is_beaten {
                self.sleep_up_to(WAIT * (attempt + 1)).await;
            }
            if is_beaten || chat.progress.key_epoch != state.key_epoch {
                continue;
            }
            let absence = chat.group.is_none().then_some(chat.progress.absence);
            match absence {
                None => {}
                Some(Absence::Lost) if is_sending => {}
                Some(Absence::Lost) if self.has_passed(chat.progress.returned, RESET_EVERY) => {
                    chat.progress.returned = self.host.now().0;
                }
                Some(_) if is_sending && own.has_changed && state.key_epoch > 0 && waits < WAITS_MAX => {
                    waits += 1;
                    self.host.sleep(WAIT).await;
                    continue;
                }
                Some(_) if is_sending => {}
                Some(Absence::Removed)
                    if !own.has_changed && self.has_passed(chat.progress.returned, RETURN_EVERY) =>
                {
                    chat.progress.returned = self.host.now().0;
                }
                Some(_) => return Ok(()),
            }
            let plan = self.plan(chat, &state).await?;
            let is_needed = state.is_stale || absence.is_some() || (is_sending && self.is_worn(chat));
            if !is_needed && plan.added.is_empty() && plan.removed.is_empty() {
                return self.reviewed(chat, &state);
            }
            chat.progress.pending = Some(self.build(chat, state.changes, plan)?);
            self.save(chat)?;
        }
        Err(Error::Unavailable)
    }

    fn reviewed(&self, chat: &mut Chat, state: &KeyState) -> Result<(), Error> {
        let leaves = chat.leaves();
        let absent = state.members.iter().find(|it| leaves.iter().all(|(_, leaf)| leaf.user != it.user));
        if let Some(peer) = absent.filter(|_| chat.id.is_direct()) {
            return Err(Error::NoDevice(peer.user));
        }
        chat.progress.is_reviewed = true;
        chat.progress.is_due = false;
        chat.progress.has_lost_member = false;
        Ok(())
    }

    /// Sends the pending commit, if any. Returns true if another one came first.
    async fn push(&mut self, chat: &mut Chat) -> Result<bool, Error> {
        let Some(Pending { id, changes, added, commit, welcome, .. }) = chat.progress.pending.clone() else {
            return Ok(false);
        };
        let summary = CommitSummary { id, pieces: 0, commit_bytes: 0, added };
        let whole = Commit {
            channel: chat.id,
            key_epoch: chat.progress.key_epoch,
            changes,
            piece: 0,
            summary,
            data: Default::default(),
        };
        for piece in whole.pieces(&commit, &welcome) {
            match self.ask(piece).await {
                Ok(_) => {}
                Err(Error::Refused(Code::STALE_KEYS)) => return Ok(true),
                Err(error @ Error::Refused(_)) => {
                    self.catch_up(chat).await?; // an earlier attempt may have been stored
                    chat.progress.pending = None;
                    return self.save(chat).and(Err(error));
                }
                Err(error) => return Err(error),
            }
        }
        Ok(false)
    }

    async fn plan(&mut self, chat: &Chat, state: &KeyState) -> Result<Plan, Error> {
        let leaves = chat.leaves();
        let mut plan = Plan::default();
        let mut claims = Vec::new();
        let is_member = |user| state.members.iter().any(|member| member.user == user);
        plan.removed.extend(leaves.iter().filter(|(_, leaf)| !is_member(leaf.user)).map(|(index, _)| index));
        let own = self.mls()?.certificate.clone();
        let is_doubted = leaves.is_empty() || (state.is_stale && chat.progress.has_lost_member);
        for member in &state.members {
            if chat.id.is_direct() && member.user != self.user {
                self.pin_peer(chat.id, member.user)?;
            }
            let trusted =
                self.trust_in(member.user)?.filter(|trust| trust.offered.is_none()).map(|trust| trust.key);
            let devices = leaves.iter().map(|(_, leaf)| leaf).filter(|leaf| leaf.user == member.user);
            if member.has_changed || is_doubted || devices.clone().any(|leaf| Some(leaf.user_key) != trusted)
            {
                let known = devices.chain([&own]).map(|leaf| key_id(&leaf.signature_key));
                claims.push(Claim { user: member.user, known: known.take(ENROLLED_DEVICES_MAX).collect() });
            }
        }
        let this = &*self;
        let asked = stream::iter(claims)
            .map(|claim| async move { Ok::<_, Error>((claim.user, this.ask(claim).await?)) });
        let lists: Vec<_> = asked.buffered(CLAIMS_AT_ONCE).try_collect().await?;
        for (user, list) in lists {
            self.compare(user, list, &leaves, &mut plan)?;
        }
        plan.added.truncate((LEAVES_MAX + plan.removed.len()).saturating_sub(leaves.len().max(1)));
        Ok(plan)
    }

    /// Adds the differences between a user's leaves and the devices that the server lists.
    fn compare(
        &mut self,
        user: UserId,
        list: DeviceList,
        leaves: &Leaves,
        plan: &mut Plan,
    ) -> Result<(), Error> {
        let leaves: Vec<_> = leaves.iter().filter(|(_, leaf)| leaf.user == user).collect();
        let trust = self.note_key(user, &list.user_key)?;
        if trust.is_some_and(|trust| trust.offered.is_some()) {
            return Err(if user == self.user { Error::Locked } else { Error::KeyChanged(user) });
        }
        let own = self.mls()?.certificate.clone();
        let mut listed = Vec::new();
        for device in list.devices {
            let package = MlsMessage::from_bytes(&device.package.data).ok();
            let certificate = package
                .as_ref()
                .and_then(|it| Certificate::verified(it.as_key_package()?.signing_identity()));
            let certificate =
                certificate.filter(|it| it.user == user && Some(it.user_key) == trust.map(|trust| trust.key));
            let Some((certificate, package)) = certificate.zip(package) else {
                self.refuse(user);
                continue;
            };
            if certificate != own
                && !listed.contains(&certificate)
                && leaves.iter().all(|(_, leaf)| *leaf != certificate)
            {
                plan.added.push((certificate.clone(), package));
            }
            listed.push(certificate);
        }
        if user == self.user && !listed.contains(&own) {
            return Err(Error::Locked);
        }
        plan.removed.extend(leaves.iter().filter(|(_, leaf)| !listed.contains(leaf)).map(|(index, _)| index));
        Ok(())
    }

    fn refuse(&mut self, user: UserId) {
        if !self.refused.contains(&user) && self.refused.len() < LEAVES_MAX {
            self.refused.push(user);
        }
    }

    /// Makes a commit, or a new group if this device has none. The present group stays as it is.
    fn build(&mut self, chat: &Chat, changes: u64, mut plan: Plan) -> Result<Pending, Error> {
        let base = chat.group.clone().map_or_else(|| self.new_group(chat), Ok)?;
        let (mut group, commit, welcome) = match self.commit(base.clone(), &plan) {
            Ok(built) => built,
            Err(_) => {
                // A key package that is bad, or has the keys of another leaf, must not block the group.
                let mut trial =
                    self.commit(base.clone(), &Plan { removed: plan.removed.clone(), added: Vec::new() })?.0;
                for device in core::mem::take(&mut plan.added) {
                    let mut alone = Plan { removed: Vec::new(), added: vec![device] };
                    match self.commit(trial.clone(), &alone) {
                        Ok((next, ..)) => {
                            trial = next;
                            plan.added.append(&mut alone.added);
                        }
                        Err(_) => self.refuse(alone.added[0].0.user),
                    }
                }
                self.commit(base, &plan)?
            }
        };
        let founder = chat.group.is_none().then_some(&self.mls()?.certificate);
        let added =
            plan.added.iter().map(|(it, _)| it).chain(founder).map(|it| key_id(&it.signature_key)).collect();
        let commit = if founder.is_some() { Vec::new() } else { commit };
        // JavaScript has 53 bits.
        Ok(Pending {
            id: self.random() >> 11,
            changes,
            added,
            commit,
            welcome,
            next: self.mls()?.save(&mut group)?,
        })
    }

    fn new_group(&self, chat: &Chat) -> Result<Group, Error> {
        let from = MlsTime::from(Duration::from_millis(self.host.now().0).saturating_sub(PACKAGE_LEAD));
        let id = group_id(&chat.id, chat.progress.key_epoch);
        let none = ExtensionList::new;
        Ok(self.mls()?.client.create_group_with_id(id, none(), none(), Some(from))?)
    }

    /// Returns the group after the commit, the commit, and the Welcome.
    fn commit(&self, mut group: Group, plan: &Plan) -> Result<(Group, Vec<u8>, Vec<u8>), Error> {
        let mut builder = group.commit_builder().commit_time(Duration::from_millis(self.host.now().0).into());
        for index in &plan.removed {
            builder = builder.remove_member(*index)?;
        }
        for (_, package) in &plan.added {
            builder = builder.add_member(package.clone())?;
        }
        let output = builder.build()?;
        group.apply_pending_commit()?;
        let welcome = output.welcome_messages.first().map(MlsMessage::to_bytes).transpose()?;
        Ok((group, output.commit_message.to_bytes()?, welcome.unwrap_or_default()))
    }
}
