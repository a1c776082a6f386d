//! HELLO, AUTH and WELCOME.

use super::fields::{Reader, Writer};
use super::layout::Layout;
use crate::error::DecodeError;
use crate::ids::{DeviceId, Epoch, UserId};
use crate::limits::{TEXT_MAX, TICKET_MAX, TOKEN_MAX};

/// HELLO: the client's first frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hello<'a> {
    /// Lowest protocol version that the client supports.
    pub version_min: u16,
    /// Highest protocol version that the client supports.
    pub version_max: u16,
    /// Client name and version, for logs.
    pub client: &'a str,
}

/// AUTH: sent directly after HELLO, without waiting for an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Auth<'a> {
    /// The token (a JWT), at most 2 KiB.
    pub token: &'a [u8],
    /// A ticket from WELCOME or GOAWAY, or empty.
    pub ticket: &'a [u8],
    /// Whether the user appears offline to others while this session exists.
    pub is_invisible: bool,
}

/// WELCOME: the server's first frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Welcome<'a> {
    /// The version both will speak.
    pub version: u16,
    /// Highest version the server speaks.
    pub version_max: u16,
    /// Name of the server, for logs and support.
    pub server: &'a str,
    /// The authenticated user.
    pub user: UserId,
    /// The authenticated device.
    pub device: DeviceId,
    /// Maximum interval between frames from the client, milliseconds.
    pub heartbeat_ms: u32,
    /// Body limit, bytes.
    pub body_max: u32,
    /// Frame limit, bytes after the length field.
    pub frame_max: u32,
    /// Places in the send window of a channel (SPEC W-PUB-7).
    pub inflight_max: u16,
    /// Maximum number of unanswered requests and sends of the session, across all channels.
    pub requests_max: u16,
    /// Maximum number of subscriptions of the session.
    pub subscriptions_max: u32,
    /// Sustained limit of frames per second; 0 for no limit.
    pub rate: u32,
    /// Number of frames allowed at once after a pause; 0 if `rate` is 0.
    pub burst: u32,
    /// History epoch.
    pub epoch: Epoch,
    /// Server time, Unix milliseconds.
    pub time_ms: u64,
    /// Resume ticket, or empty.
    pub ticket: &'a [u8],
}

impl<'a> Layout<'a> for Hello<'a> {
    fn write(&self, out: &mut impl Writer) {
        out.varint(self.version_min.into());
        out.varint(self.version_max.into());
        out.text(self.client);
    }

    fn read(_flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        let hello = Self {
            version_min: fields.u16("version_min")?,
            version_max: fields.u16("version_max")?,
            client: fields.text(TEXT_MAX, "client")?,
        };
        if hello.version_min > hello.version_max {
            return Err(DecodeError::BadValue("version_min"));
        }
        Ok(hello)
    }
}

/// AUTH: the user appears offline.
const FLAG_INVISIBLE: u8 = 0x01;

impl<'a> Layout<'a> for Auth<'a> {
    const FLAGS: u8 = FLAG_INVISIBLE;

    fn flags(&self) -> u8 {
        if self.is_invisible { FLAG_INVISIBLE } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.bytes(self.token);
        out.bytes(self.ticket);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            token: fields.bytes_max(TOKEN_MAX, "token")?,
            ticket: fields.bytes_max(TICKET_MAX, "ticket")?,
            is_invisible: flags & FLAG_INVISIBLE != 0,
        })
    }
}

impl<'a> Layout<'a> for Welcome<'a> {
    fn write(&self, out: &mut impl Writer) {
        out.varint(self.version.into());
        out.varint(self.version_max.into());
        out.text(self.server);
        out.raw(&self.user.0);
        out.raw(&self.device.0.to_be_bytes());
        out.varint(self.heartbeat_ms.into());
        out.varint(self.body_max.into());
        out.varint(self.frame_max.into());
        out.varint(self.inflight_max.into());
        out.varint(self.requests_max.into());
        out.varint(self.subscriptions_max.into());
        out.varint(self.rate.into());
        out.varint(self.burst.into());
        out.varint(self.epoch.0);
        out.u48(self.time_ms);
        out.bytes(self.ticket);
    }

    fn read(_flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            version: fields.u16("version")?,
            version_max: fields.u16("version_max")?,
            server: fields.text(TEXT_MAX, "server")?,
            user: fields.user()?,
            device: fields.device()?,
            heartbeat_ms: fields.u32("heartbeat_ms")?,
            body_max: fields.u32("body_max")?,
            frame_max: fields.u32("frame_max")?,
            inflight_max: fields.u16("inflight_max")?,
            requests_max: fields.u16("requests_max")?,
            subscriptions_max: fields.u32("subscriptions_max")?,
            rate: fields.u32("rate")?,
            burst: fields.u32("burst")?,
            epoch: fields.epoch()?,
            time_ms: fields.u48()?,
            ticket: fields.bytes_max(TICKET_MAX, "ticket")?,
        })
    }
}
