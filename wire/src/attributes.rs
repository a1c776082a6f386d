//! Attributes: data of an event that servers can read even if the body is encrypted.
//!
//! ```text
//!   id: varint │ length: varint │ value │ id │ length │ value …          ids rise, each at most once
//! ```

mod files;
mod values;

use core::fmt;
use std::sync::Arc;

use bytes::BytesMut;

use crate::error::DecodeError;
use crate::limits::ATTRIBUTES_MAX;
use crate::varint;

pub use files::File;
pub use values::EVERYONE;

/// The message that an edit, a deletion or a reaction changes, or that is pinned.
pub const TARGET: u16 = 1;

/// The first message of the thread that a message belongs to.
pub const THREAD: u16 = 2;

/// The event that a message answers.
pub const REPLY_TO: u16 = 3;

/// The members that a message mentions.
pub const MENTIONS: u16 = 4;

/// The files of a message.
pub const FILES: u16 = 6;

/// The message causes no push notification. The value is empty.
pub const SILENT: u16 = 7;

/// The message began a call. The value is one byte: 1 for video, 0 for voice. Only servers set it.
pub const CALL: u16 = 8;

/// The message is a notice that a backend has sent on behalf of a user. The value is empty. Gateways refuse it in a PUBLISH.
pub const SYSTEM: u16 = 9;

/// The message mentions the members who were online (SPEC W-ATT-8). The value is empty.
pub const HERE: u16 = 10;

/// The first id for applications. Servers store these attributes and return them unchanged. All lower ids are reserved
/// for the protocol (SPEC W-ATT-2).
pub const APPLICATION_ATTRIBUTE_MIN: u16 = 64;

/// The attributes of an event, borrowed from a frame or a row. The bytes always have the form shown in the module
/// documentation.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub struct AttributesRef<'a>(&'a [u8]);

impl<'a> AttributesRef<'a> {
    /// No attributes.
    pub const NONE: Self = Self(&[]);

    /// Checks the form of encoded attributes. Their total length has a separate limit, [`ATTRIBUTES_MAX`]: a server
    /// that enforces it refuses the send and keeps the session.
    ///
    /// # Errors
    /// [`DecodeError`] if an attribute is cut off, or if the ids do not rise (SPEC W-ATT-1).
    pub fn decode(bytes: &'a [u8]) -> Result<Self, DecodeError> {
        let mut rest = bytes;
        let mut lowest = 0;
        while !rest.is_empty() {
            let (id, _) = take(&mut rest)?;
            if u32::from(id) < lowest {
                return Err(DecodeError::BadValue("attributes"));
            }
            lowest = u32::from(id) + 1;
        }
        Ok(Self(bytes))
    }

    /// Whether there are none.
    pub fn is_empty(self) -> bool {
        self.0.is_empty()
    }

    /// The encoded form.
    pub fn as_bytes(self) -> &'a [u8] {
        self.0
    }

    /// Ids and values, in order of id.
    pub fn iter(self) -> impl Iterator<Item = (u16, &'a [u8])> {
        let mut rest = self.0;
        core::iter::from_fn(move || {
            if rest.is_empty() {
                None
            } else {
                Some(take(&mut rest).expect("checked when the value was made"))
            }
        })
    }

    /// The value of one attribute.
    pub fn get(self, id: u16) -> Option<&'a [u8]> {
        self.iter().find(|&(other, _)| other == id).map(|(_, value)| value)
    }

    /// The attributes with ids up to `last`.
    pub fn through(self, last: u16) -> Self {
        let mut rest = self.0;
        while !rest.is_empty() {
            let from = rest;
            if take(&mut rest).expect("checked when the value was made").0 > last {
                return Self(&self.0[..self.0.len() - from.len()]);
            }
        }
        self
    }

    /// Whether this version of the protocol defines all attributes, or leaves them to the application (SPEC W-ATT-2).
    pub fn are_supported(self) -> bool {
        let is_defined = |id| {
            matches!(
                id,
                TARGET
                    | THREAD
                    | REPLY_TO
                    | MENTIONS
                    | FILES
                    | SILENT
                    | SYSTEM
                    | HERE
                    | APPLICATION_ATTRIBUTE_MIN..
            )
        };
        self.iter().all(|(id, _)| is_defined(id))
    }
}

impl fmt::Debug for AttributesRef<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

/// Takes one attribute from the front.
fn take<'a>(rest: &mut &'a [u8]) -> Result<(u16, &'a [u8]), DecodeError> {
    let id = u16::try_from(varint::decode(rest)?).map_err(|_| DecodeError::BadValue("attributes"))?;
    let length = usize::try_from(varint::decode(rest)?).map_err(|_| DecodeError::Truncated)?;
    let (value, after) = rest.split_at_checked(length).ok_or(DecodeError::Truncated)?;
    *rest = after;
    Ok((id, value))
}

/// The attributes of an event. Clones share their memory; an event without attributes allocates nothing.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Attributes(Option<Arc<[u8]>>);

/// Why attributes are invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AttributesError {
    /// An id occurs twice.
    #[error("attribute {0} occurs twice")]
    Repeated(u16),
    /// The encoded length in bytes, which is more than [`ATTRIBUTES_MAX`].
    #[error("the attributes take {0} bytes; the limit is {ATTRIBUTES_MAX}")]
    TooLong(usize),
}

impl Attributes {
    /// No attributes.
    pub const NONE: Self = Self(None);

    /// Creates attributes from ids and values in any order.
    ///
    /// # Errors
    /// [`AttributesError`] if an id occurs twice or the encoded form is longer than [`ATTRIBUTES_MAX`].
    pub fn new<'a>(attributes: impl IntoIterator<Item = (u16, &'a [u8])>) -> Result<Self, AttributesError> {
        let mut attributes: Vec<_> = attributes.into_iter().collect();
        attributes.sort_by_key(|&(id, _)| id);
        let mut encoded = BytesMut::new();
        let mut before = None;
        for (id, value) in attributes {
            if before.replace(id) == Some(id) {
                return Err(AttributesError::Repeated(id));
            }
            varint::encode(id.into(), &mut encoded);
            varint::encode(value.len() as u64, &mut encoded);
            encoded.extend_from_slice(value);
        }
        if encoded.len() > ATTRIBUTES_MAX {
            return Err(AttributesError::TooLong(encoded.len()));
        }
        Ok(AttributesRef(&encoded).into())
    }

    /// The same attributes, borrowed.
    pub fn as_ref(&self) -> AttributesRef<'_> {
        AttributesRef(self.0.as_deref().unwrap_or_default())
    }
}

impl From<AttributesRef<'_>> for Attributes {
    fn from(attributes: AttributesRef<'_>) -> Self {
        Self(if attributes.is_empty() { None } else { Some(attributes.0.into()) })
    }
}

impl fmt::Debug for Attributes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_ref().fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn ids_rise_and_occur_once() {
        // SPEC W-ATT-1
        let wrong = Err(DecodeError::BadValue("attributes"));
        assert_eq!(AttributesRef::decode(&[1, 0, 2, 1, 9]).map(|found| found.get(2)), Ok(Some(&[9][..])));
        assert_eq!(AttributesRef::decode(&[2, 0, 1, 0]), wrong);
        assert_eq!(AttributesRef::decode(&[2, 0, 2, 0]), wrong);
        assert_eq!(AttributesRef::decode(&[2, 1]), Err(DecodeError::Truncated));
        assert_eq!(Attributes::new([(7, &[][..]), (7, &[1])]), Err(AttributesError::Repeated(7)));
    }

    #[test]
    fn the_limit_is_exact() {
        let longest = [0; ATTRIBUTES_MAX - 4];
        assert!(Attributes::new([(64, &longest[..])]).is_ok());
        let longer = [0; ATTRIBUTES_MAX - 3];
        assert_eq!(Attributes::new([(64, &longer[..])]), Err(AttributesError::TooLong(ATTRIBUTES_MAX + 1)));
    }

    proptest! {
        #[test]
        fn any_bytes_are_attributes_or_an_error(bytes in prop::collection::vec(0..70u8, 0..40)) {
            if let Ok(found) = AttributesRef::decode(&bytes) {
                prop_assert_eq!(Attributes::new(found.iter()), Ok(found.into()));
            }
        }
    }
}
