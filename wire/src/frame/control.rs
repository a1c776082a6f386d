//! ERROR, PING, PONG, GOAWAY and CLOSE.

use super::fields::{Reader, Writer};
use super::layout::Layout;
use crate::code::{ClientRule, Code};
use crate::error::DecodeError;
use crate::ids::{ChannelId, ClientMsgId, RequestId};
use crate::limits::{ENDPOINTS_MAX, TEXT_MAX, TICKET_MAX};

/// The subject of an ERROR.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorScope {
    /// The session as a whole, for example after a frame of an unknown type.
    Session,
    /// A request with a number.
    Request(RequestId),
    /// A PUBLISH.
    Publish(ChannelId, ClientMsgId),
}

/// ERROR: a request or send failed; the session continues.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorFrame<'a> {
    /// The request, send or session that failed.
    pub scope: ErrorScope,
    /// The reason.
    pub code: Code,
    /// How the client must react. It follows this rule even if it does not know the code.
    pub rule: ClientRule,
    /// Delay before a retry, milliseconds; 0 = the client chooses.
    pub retry_after_ms: u32,
    /// Description for people; clients never need to interpret it.
    pub detail: &'a str,
}

/// PING: shows that the sender is alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ping {
    /// Whether the receiver answers with PONG.
    pub wants_answer: bool,
    /// Echoed in PONG.
    pub nonce: u64,
}

/// PONG: the answer to a PING that requests one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pong {
    /// From the PING.
    pub nonce: u64,
}

/// GOAWAY: open a new session within `after_ms`, then close this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goaway<'a> {
    /// Milliseconds until the server closes the session.
    pub after_ms: u32,
    /// URLs for the new session, best first; empty = the same address again.
    pub endpoints: Vec<&'a str>,
    /// Ticket for the new session, or empty.
    pub ticket: &'a [u8],
}

/// CLOSE: the sender's last frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Close<'a> {
    /// The reason.
    pub code: Code,
    /// How the client must react. It follows this rule even if it does not know the code.
    pub rule: ClientRule,
    /// Delay before connecting again, milliseconds; 0 = the client chooses.
    pub retry_after_ms: u32,
    /// Description for people.
    pub reason: &'a str,
}

fn read_code(fields: &mut Reader<'_>) -> Result<Code, DecodeError> {
    fields.u16("code").map(Code)
}

/// ERROR and CLOSE: the client rule, in the same two bits of both.
const RULE_MASK: u8 = 0x0c;
const RULE_SHIFT: u32 = 2;

fn rule_flags(rule: ClientRule) -> u8 {
    rule.number() << RULE_SHIFT
}

fn read_rule(flags: u8) -> ClientRule {
    ClientRule::from_two_bits(flags >> RULE_SHIFT)
}

/// ERROR: the scope, whose fields come first.
const SCOPE_MASK: u8 = 0x03;
const SCOPE_SESSION: u8 = 0;
const SCOPE_REQUEST: u8 = 1;
const SCOPE_PUBLISH: u8 = 2;

impl<'a> Layout<'a> for ErrorFrame<'a> {
    const FLAGS: u8 = SCOPE_MASK | RULE_MASK;

    fn flags(&self) -> u8 {
        let scope = match self.scope {
            ErrorScope::Session => SCOPE_SESSION,
            ErrorScope::Request(_) => SCOPE_REQUEST,
            ErrorScope::Publish(..) => SCOPE_PUBLISH,
        };
        scope | rule_flags(self.rule)
    }

    fn write(&self, out: &mut impl Writer) {
        match self.scope {
            ErrorScope::Session => {}
            ErrorScope::Request(request) => out.varint(request.0),
            ErrorScope::Publish(channel, client_msg_id) => {
                out.raw(&channel.0);
                out.varint(client_msg_id.0);
            }
        }
        out.varint(self.code.0.into());
        out.varint(self.retry_after_ms.into());
        out.text(self.detail);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        let scope = match flags & SCOPE_MASK {
            SCOPE_SESSION => ErrorScope::Session,
            SCOPE_REQUEST => ErrorScope::Request(fields.request()?),
            SCOPE_PUBLISH => ErrorScope::Publish(fields.channel()?, fields.client_msg_id()?),
            _ => return Err(DecodeError::BadFlags(flags)),
        };
        Ok(Self {
            scope,
            code: read_code(fields)?,
            rule: read_rule(flags),
            retry_after_ms: fields.u32("retry_after_ms")?,
            detail: fields.text(TEXT_MAX, "detail")?,
        })
    }
}

/// PING: answer with PONG.
const FLAG_WANTS_ANSWER: u8 = 0x01;

impl<'a> Layout<'a> for Ping {
    const FLAGS: u8 = FLAG_WANTS_ANSWER;

    fn flags(&self) -> u8 {
        if self.wants_answer { FLAG_WANTS_ANSWER } else { 0 }
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.nonce);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self { wants_answer: flags & FLAG_WANTS_ANSWER != 0, nonce: fields.varint()? })
    }
}

impl<'a> Layout<'a> for Pong {
    fn write(&self, out: &mut impl Writer) {
        out.varint(self.nonce);
    }

    fn read(_flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self { nonce: fields.varint()? })
    }
}

impl<'a> Layout<'a> for Goaway<'a> {
    fn write(&self, out: &mut impl Writer) {
        out.varint(self.after_ms.into());
        out.varint(self.endpoints.len() as u64);
        self.endpoints.iter().for_each(|endpoint| out.text(endpoint));
        out.bytes(self.ticket);
    }

    fn read(_flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            after_ms: fields.u32("after_ms")?,
            endpoints: fields
                .list(ENDPOINTS_MAX, 1, "endpoints", |fields| fields.text(TEXT_MAX, "endpoint"))?,
            ticket: fields.bytes_max(TICKET_MAX, "ticket")?,
        })
    }
}

impl<'a> Layout<'a> for Close<'a> {
    const FLAGS: u8 = RULE_MASK;

    fn flags(&self) -> u8 {
        rule_flags(self.rule)
    }

    fn write(&self, out: &mut impl Writer) {
        out.varint(self.code.0.into());
        out.varint(self.retry_after_ms.into());
        out.text(self.reason);
    }

    fn read(flags: u8, fields: &mut Reader<'a>) -> Result<Self, DecodeError> {
        Ok(Self {
            code: read_code(fields)?,
            rule: read_rule(flags),
            retry_after_ms: fields.u32("retry_after_ms")?,
            reason: fields.text(TEXT_MAX, "reason")?,
        })
    }
}
