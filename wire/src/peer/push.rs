//! The layout of what routers and a process with the push role tell each other.

use crate::error::DecodeError;
use crate::frame::layout::{AtMost, Form, Layout, simple};
use crate::limits::{LOG_OUT_DEVICES_MAX, PUSH_ADDRESS_MAX};
use crate::push::{PushKey, PushNotice, PushReport};

/// Devices of one user. Fewer have subscriptions than a logout can name.
type Devices = AtMost<LOG_OUT_DEVICES_MAX>;

simple! {
    PushKey: 33, |key, out| ((key.tenant, key.user), key.channel).write(out), |fields| {
        let ((tenant, user), channel) = Layout::read(0, fields)?;
        Ok(PushKey { tenant, user, channel })
    };

    PushNotice: 19, |notice, out| match notice {
        PushNotice::Due { key, seq, is_removal, badge, devices } => {
            (1u32, ((*key, *seq), (*is_removal, *badge))).write(out);
            Devices::write(devices, out);
        }
        PushNotice::Cancelled { key } => (2u32, *key).write(out),
        PushNotice::Ended { tenant, user, devices } => {
            (3u32, (*tenant, *user)).write(out);
            Devices::write(devices, out);
        }
    }, |fields| Ok(match fields.u32("notice")? {
        1 => {
            let ((key, seq), (is_removal, badge)) = Layout::read(0, fields)?;
            PushNotice::Due { key, seq, is_removal, badge, devices: Devices::read(0, fields, "devices")? }
        }
        2 => PushNotice::Cancelled { key: Layout::read(0, fields)? },
        3 => {
            let (tenant, user) = Layout::read(0, fields)?;
            PushNotice::Ended { tenant, user, devices: Devices::read(0, fields, "devices")? }
        }
        _ => return Err(DecodeError::Unknown("notice")),
    });

    PushReport: 27, |report, out| match report {
        PushReport::Finished { key, seq } => (1u32, (*key, *seq)).write(out),
        PushReport::Busy { key } => (2u32, *key).write(out),
        PushReport::Postponed { key, seq } => (3u32, (*key, *seq)).write(out),
        PushReport::Gone { tenant, user, device, address } => {
            (4u32, ((*tenant, *user), *device)).write(out);
            out.text(address);
        }
        PushReport::Refused { tenant, user, device, address } => {
            (5u32, ((*tenant, *user), *device)).write(out);
            out.text(address);
        }
    }, |fields| Ok(match fields.u32("report")? {
        1 => PushReport::Finished { key: Layout::read(0, fields)?, seq: fields.seq()? },
        2 => PushReport::Busy { key: Layout::read(0, fields)? },
        3 => PushReport::Postponed { key: Layout::read(0, fields)?, seq: fields.seq()? },
        4 => {
            let ((tenant, user), device) = Layout::read(0, fields)?;
            PushReport::Gone { tenant, user, device, address: fields.text(PUSH_ADDRESS_MAX, "address")?.to_owned() }
        }
        5 => {
            let ((tenant, user), device) = Layout::read(0, fields)?;
            PushReport::Refused { tenant, user, device, address: fields.text(PUSH_ADDRESS_MAX, "address")?.to_owned() }
        }
        _ => return Err(DecodeError::Unknown("report")),
    });
}
