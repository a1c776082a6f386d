//! EXPIRING, RENEW and RENEWED. The gateway answers RENEW itself, so it is not in the table of requests.

use super::fields::{Reader, Writer};
use super::layout::{Layout, layout};
use crate::error::DecodeError;
use crate::ids::RequestId;
use crate::limits::TOKEN_MAX;

layout! {
    /// EXPIRING: the session needs a new token.
    #[derive(Copy)]
    pub struct Expiring {
        /// Time until the server stops accepting the session's token.
        expires_in_ms: u32,
    }

    /// RENEWED: the session has the token of the RENEW.
    #[derive(Copy)]
    pub struct Renewed {
        request: RequestId,
    }
}

/// RENEW: replaces the token of the session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Renew<'a> {
    /// Echoed in the answer.
    pub request: RequestId,
    /// A token for the same tenant, user and device.
    pub token: &'a [u8],
}

impl<'a> Layout<'a> for Renew<'a> {
    fn write(&self, out: &mut impl Writer) {
        self.request.write(out);
        out.bytes(self.token);
    }

    fn read(_flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self { request: fields.request()?, token: fields.bytes_max(TOKEN_MAX, "token")? })
    }
}
