//! The enrolled devices of a user, and their key packages.

use bytes::Bytes;
use ring::signature::{ED25519, UnparsedPublicKey};
use throng_storage_core::state::StateRead;
use throng_wire::cause::Cause;
use throng_wire::frame::{Claim, DeviceList, Enroll, EnrolledDevice, KeyPackage};
use throng_wire::ids::{ChannelId, DeviceId, Seq, ServerTs, ShardId, Tenant, UserId};
use throng_wire::limits::{CLAIMS_PER_USER_MAX, ENROLLED_DEVICES_MAX};
use throng_wire::mls::{Owner, key_id, signed_device};
use throng_wire::peer::{Decision, InboxRow, Subject};

use crate::codec::Reader;
use crate::entry::{Field, layouts};
use crate::fatal::Fatal;
use crate::limits::{DEVICES_CHANGED_MS, ENROLL_AFTER_LOGOUT_MS, KEY_PERMIT_MS, LATE_BATCHES};
use crate::machines::Machines;
use crate::outcome::Outcome;
use crate::state::keys::{Key, tag};
use crate::user::Need;

type Who = (Tenant, UserId);

/// The row of a user.
#[derive(Debug, Default)]
pub(super) struct Enrolled {
    user_key: Bytes,
    /// The number of changes so far, and the time of the last one.
    changes: u64,
    changed: ServerTs,
    /// With their signature keys, in the order of their last ENROLL. At most [`ENROLLED_DEVICES_MAX`].
    devices: Vec<(DeviceId, [u8; 32])>,
    /// The device that may replace the user key, and until when.
    permit: Option<(DeviceId, ServerTs)>,
}

/// The row of a device.
#[derive(Debug)]
pub(super) struct Stock {
    batch: u64,
    last_resort: KeyPackage,
    packages: Vec<KeyPackage>,
    /// The users who have claimed packages of this batch.
    claimers: Vec<UserId>,
}

layouts! {
    Enrolled { user_key, changes, changed, devices, permit }
    Stock { batch, last_resort, packages, claimers }
}

impl<S: StateRead> Machines<S> {
    /// Applies ENROLL (SPEC W-KEY-10, W-KEY-11).
    pub(in crate::machines) fn enroll(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (tenant, user, device, enroll): (Tenant, UserId, DeviceId, Enroll),
    ) -> Result<Outcome, Fatal> {
        let who = (tenant, user);
        let Enroll { replaces, batch, last_resort, packages } = enroll;
        let owner = Owner::of(&last_resort.data).filter(|owner| owner.user == user);
        let owner = owner.filter(|owner| packages.iter().all(|other| Owner::of(&other.data) == Some(*owner)));
        let Some(owner) = owner else { return Ok(Outcome::Refused(Cause::KeyMaterial)) };
        if let Err(cause) = self.check_writer(shard, who)? {
            return Ok(Outcome::Refused(cause));
        }
        // A request that was on its way during the logout must not bring the device back.
        let just_before_s =
            u32::try_from(ts.0.saturating_sub(ENROLL_AFTER_LOGOUT_MS) / 1_000).unwrap_or(u32::MAX);
        if self.is_revoked(tenant, &user, device, just_before_s, ts)? {
            return Ok(Outcome::TooSoon { wait_ms: 1_000 });
        }
        let mut enrolled = self.enrolled(who)?;
        if enrolled.user_key.is_empty() {
            // If the answer is lost, no one has seen the recovery key, and the device begins again.
            enrolled.permit = Some(permit(device, ts));
        } else if enrolled.user_key != owner.user_key[..] {
            if !replaces {
                return Ok(Outcome::Refused(Cause::OtherUserKey));
            }
            if enrolled.permit.is_none_or(|(holder, until)| holder != device || until <= ts) {
                return Ok(Outcome::Refused(Cause::NoPermit));
            }
            self.drop_devices(who, &mut enrolled, |_| true);
        }
        let entry = (device, owner.signature_key);
        let is_known = enrolled.devices.contains(&entry);
        if is_known && (batch..=batch.saturating_add(LATE_BATCHES)).contains(&self.stock(who, device)?.batch)
        {
            return Ok(Outcome::Stored);
        }
        let evicted = enrolled.devices.first().filter(|_| enrolled.devices.len() == ENROLLED_DEVICES_MAX);
        let own = enrolled.devices.iter().find(|(other, _)| *other == device);
        let replaced = own.or(evicted).map(|(device, _)| *device);
        self.drop_devices(who, &mut enrolled, |other| Some(other) == replaced);
        enrolled.devices.push(entry);
        enrolled.user_key = Bytes::copy_from_slice(&owner.user_key);
        self.put_row(
            &self.stock_key(who, device),
            &Stock { batch, last_resort, packages, claimers: Vec::new() },
        );
        if !is_known {
            self.report_devices(shard, ts, who, &mut enrolled)?;
        }
        self.put_row(&self.user_key(who, tag::ENROLLED), &enrolled);
        Ok(Outcome::Stored)
    }

    /// Applies PERMIT_KEY. It ends the permit of any other device.
    pub(in crate::machines) fn permit_key(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        (tenant, user, device): (Tenant, UserId, DeviceId),
    ) -> Result<Outcome, Fatal> {
        let who = (tenant, user);
        if let Err(cause) = self.check_writer(shard, who)? {
            return Ok(Outcome::Refused(cause));
        }
        let enrolled = Enrolled { permit: Some(permit(device, ts)), ..self.enrolled(who)? };
        self.put_row(&self.user_key(who, tag::ENROLLED), &enrolled);
        Ok(Outcome::Stored)
    }

    /// Checks that this shard keeps rows for a user.
    pub(super) fn check_writer(
        &mut self,
        shard: ShardId,
        (tenant, user): Who,
    ) -> Result<Result<(), Cause>, Fatal> {
        if ShardId::of_user(&user, self.shard_count()) != shard {
            return Ok(Err(Cause::NotMember));
        }
        let key = self.find_user(tenant, &user)?;
        Ok(if self.users.get(key).expect("it was found").is_erased { Err(Cause::Erased) } else { Ok(()) })
    }

    /// Removes devices that were logged out, and their permit; all without a list.
    pub(in crate::machines) fn unenroll(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        who: Who,
        devices: Option<&[DeviceId]>,
    ) -> Result<(), Fatal> {
        let mut enrolled = self.enrolled(who)?;
        let has_ended = |device| devices.is_none_or(|all| all.contains(&device));
        let had_permit = enrolled.permit.take_if(|(holder, _)| has_ended(*holder)).is_some();
        let was_enrolled = self.drop_devices(who, &mut enrolled, has_ended);
        if was_enrolled {
            self.report_devices(shard, ts, who, &mut enrolled)?;
        }
        if was_enrolled || had_permit {
            self.put_row(&self.user_key(who, tag::ENROLLED), &enrolled);
        }
        Ok(())
    }

    /// Deletes the devices, the user key and the archive.
    pub(in crate::machines) fn erase_keys(&mut self, who: Who) -> Result<(), Fatal> {
        self.drop_devices(who, &mut self.enrolled(who)?, |_| true);
        self.delete_row(&self.user_key(who, tag::ENROLLED));
        self.delete_row(&self.user_key(who, tag::ARCHIVE));
        self.delete_rows(&self.user_key(who, tag::SEGMENT));
        Ok(())
    }

    /// Returns whether there were any.
    fn drop_devices(
        &mut self,
        who: Who,
        enrolled: &mut Enrolled,
        is_gone: impl Fn(DeviceId) -> bool,
    ) -> bool {
        let gone: Vec<_> = enrolled.devices.extract_if(.., |(device, _)| is_gone(*device)).collect();
        gone.iter().for_each(|(device, _)| self.delete_row(&self.stock_key(who, *device)));
        !gone.is_empty()
    }

    /// Tells all encrypted channels of a user that the devices have changed.
    fn report_devices(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        who: Who,
        enrolled: &mut Enrolled,
    ) -> Result<(), Fatal> {
        enrolled.changes += 1;
        enrolled.changed = ts;
        let key = self.find_inbox(who.0, &who.1, Need::All)?;
        let channels = self.users.get(key).expect("it was found").channels().filter(ChannelId::is_encrypted);
        let decisions: Vec<_> = channels.map(|channel| report(who, channel, enrolled)).collect();
        self.queue_decisions(shard, decisions);
        Ok(())
    }

    /// Does the same for a channel that is new to the inbox, and so has missed a recent change.
    pub(in crate::machines) fn report_devices_late(
        &mut self,
        shard: ShardId,
        ts: ServerTs,
        row: &InboxRow,
    ) -> Result<(), Fatal> {
        let who = (row.tenant, row.user);
        let enrolled = self.enrolled((row.tenant, row.user))?;
        if enrolled.changes > 0 && enrolled.changed.0 + DEVICES_CHANGED_MS > ts.0 {
            self.queue_decisions(shard, [report(who, row.channel, &enrolled)]);
        }
        Ok(())
    }

    /// Applies CLAIM (SPEC W-KEY-12).
    pub(in crate::machines) fn claim(
        &mut self,
        shard: ShardId,
        (tenant, claimer, Claim { user, known }): (Tenant, UserId, Claim),
    ) -> Result<Outcome, Fatal> {
        if ShardId::of_user(&user, self.shard_count()) != shard {
            return Ok(Outcome::Refused(Cause::NotMember));
        }
        let who = (tenant, user);
        let mut devices = Vec::new();
        let Enrolled { user_key, devices: enrolled, .. } = self.enrolled(who)?;
        let is_blocked = self.has_blocked(tenant, &user, &claimer)?;
        let (claimer, _) = claimer.person().ids();
        for (device, signature_key) in enrolled {
            let mut stock = self.stock(who, device)?;
            let taken = stock.claimers.iter().filter(|other| **other == claimer).count();
            let may_take =
                !is_blocked && taken < CLAIMS_PER_USER_MAX && !known.contains(&key_id(&signature_key));
            let package = stock.packages.pop_if(|_| may_take);
            if package.is_some() {
                stock.claimers.push(claimer);
                self.put_row(&self.stock_key(who, device), &stock);
            }
            let package = package.unwrap_or(stock.last_resort);
            devices.push(EnrolledDevice { device, stock: 0, package });
        }
        self.claimed.push_back(DeviceList { user_key, devices });
        Ok(Outcome::Claimed)
    }

    /// The answer for the next [`Outcome::Claimed`] of the entry that was applied last.
    pub fn take_claimed(&mut self) -> Option<DeviceList> {
        self.claimed.pop_front()
    }

    /// Answers DEVICES. The stock would show others when a device is online.
    pub(crate) fn read_devices(&self, who: Who, asker: UserId) -> Result<DeviceList, Fatal> {
        let Enrolled { user_key, devices, .. } = self.enrolled(who)?;
        let devices = devices.into_iter().map(|(device, _)| {
            let Stock { last_resort: package, packages, .. } = self.stock(who, device)?;
            Ok(EnrolledDevice {
                device,
                stock: if asker == who.1 { packages.len() as u32 } else { 0 },
                package,
            })
        });
        Ok(DeviceList { user_key, devices: devices.collect::<Result<_, Fatal>>()? })
    }

    /// Whether an enrolled device has signed these bytes, and the user key has signed that device. A token alone can enroll
    /// a device, but cannot make either signature.
    pub(super) fn has_signed(
        &self,
        who: Who,
        device: DeviceId,
        bytes: &[u8],
        signature: &[u8],
    ) -> Result<bool, Fatal> {
        let stock = self.get_row::<Stock>(&self.stock_key(who, device))?;
        let Some(owner) = stock.as_ref().and_then(|it| Owner::of(&it.last_resort.data)) else {
            return Ok(false);
        };
        let Some((certified, name)) = owner.proof.split_at_checked(64) else { return Ok(false) };
        let key = |bytes| UnparsedPublicKey::new(&ED25519, bytes);
        let certificate = signed_device(owner.user, &owner.signature_key, name);
        Ok(key(owner.user_key).verify(&certificate, certified).is_ok()
            && key(owner.signature_key).verify(bytes, signature).is_ok())
    }

    fn enrolled(&self, who: Who) -> Result<Enrolled, Fatal> {
        Ok(self.get_row(&self.user_key(who, tag::ENROLLED))?.unwrap_or_default())
    }

    fn stock(&self, who: Who, device: DeviceId) -> Result<Stock, Fatal> {
        self.get_row(&self.stock_key(who, device))?.ok_or(Fatal::CorruptRow("stock: missing"))
    }

    fn stock_key(&self, who: Who, device: DeviceId) -> Key {
        self.user_key(who, tag::STOCK).with(&device.0.to_be_bytes())
    }
}

fn permit(device: DeviceId, from: ServerTs) -> (DeviceId, ServerTs) {
    (device, ServerTs(from.0 + KEY_PERMIT_MS))
}

/// The number of the change keeps the confirmation of an earlier report from clearing this one.
fn report((tenant, user): Who, channel: ChannelId, enrolled: &Enrolled) -> Decision {
    let subject = Subject::Devices;
    let other = UserId::NIL;
    let head = Seq(enrolled.changes);
    Decision { tenant, user, subject, channel, other, head, is_accepted: true }
}
