//! Finds the blobs that a backup needs.

use std::collections::{BTreeMap, BTreeSet};

use throng_storage_core::state::{Change, Table};
use throng_wire::frame::Blob;
use throng_wire::ids::{ChannelId, Tenant};

use super::blobs::named;
use crate::channel::{self, Channel};
use crate::codec::Corrupt;
use crate::fatal::Fatal;
use crate::hash::Keyed;
use crate::state::keys::{self, tag};
use crate::user;

/// The blobs that the messages, avatars and profiles in a snapshot name.
#[derive(Debug, Default)]
pub struct NamedBlobs {
    pub blobs: BTreeSet<Blob>,
    /// The channels outside the first tenant. Their heads precede their other rows.
    tenants: BTreeMap<ChannelId, Tenant>,
}

impl NamedBlobs {
    /// Adds those of the next row.
    ///
    /// # Errors
    /// [`Fatal`] if it does not parse.
    pub fn add(&mut self, change: &Change) -> Result<(), Fatal> {
        let Change::Put(table @ (Table::Objects | Table::Events), key, row) = change else { return Ok(()) };
        let id = ChannelId(keys::id_of(key).ok_or(Corrupt("key"))?);
        let in_channel = named(self.tenants.get(&id).copied().unwrap_or(Tenant(0)), id);
        match (table, keys::tag_of(key)) {
            (Table::Events, _) => {
                self.blobs.extend(channel::blobs_in_event_row(row)?.into_iter().map(in_channel))
            }
            (_, Some(tag::SETTINGS)) => {
                self.blobs.extend(channel::photo_in_settings_row(row)?.map(in_channel))
            }
            (_, Some(tag::USER)) => {
                let (tenant, user) = keys::user_of(key)?;
                self.blobs.extend(user::photo_in_head_row(row)?.map(named(tenant, user.profile())));
            }
            (_, Some(tag::CHANNEL)) => {
                let tenant = Channel::head_only(id, row, Keyed::new(0), 1)?.tenant;
                self.tenants.extend((tenant != Tenant(0)).then_some((id, tenant)));
            }
            _ => {}
        }
        Ok(())
    }
}
