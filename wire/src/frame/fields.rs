//! Reading and writing of primitive fields (SPEC.md, "Fields").

use bytes::{BufMut, BytesMut};

use crate::error::DecodeError;
use crate::ids::{
    ChannelId, ClientMsgId, DeviceId, Epoch, MemberNo, RequestId, Seq, ServerTs, UserId, UserSeq,
};
use crate::varint;

/// The largest `u48`.
pub(crate) const U48_MAX: u64 = (1 << 48) - 1;

/// The target of an encoder: a buffer, or a counter that determines the length first. One generic function per frame
/// serves both, so they cannot disagree.
pub(crate) trait Writer {
    /// Raw bytes.
    fn raw(&mut self, bytes: &[u8]);

    /// A varint.
    fn varint(&mut self, value: u64);

    /// One byte.
    fn byte(&mut self, value: u8) {
        self.raw(&[value]);
    }

    /// Writes `bytes`: a length and that many bytes.
    fn bytes(&mut self, bytes: &[u8]) {
        self.varint(bytes.len() as u64);
        self.raw(bytes);
    }

    /// Writes `text`: `bytes` in UTF-8.
    fn text(&mut self, text: &str) {
        self.bytes(text.as_bytes());
    }

    /// Writes eight bytes, big-endian.
    fn u64(&mut self, value: u64) {
        self.raw(&value.to_be_bytes());
    }

    /// Writes a `u48`: six bytes, big-endian, used for times.
    fn u48(&mut self, value: u64) {
        assert!(value <= U48_MAX, "Unix milliseconds fit 48 bits until the year 10889");
        self.raw(&value.to_be_bytes()[2..]);
    }
}

impl Writer for BytesMut {
    fn raw(&mut self, bytes: &[u8]) {
        self.put_slice(bytes);
    }

    fn varint(&mut self, value: u64) {
        varint::encode(value, self);
    }
}

/// Counts the bytes that would be written.
pub(crate) struct Counter(usize);

impl Counter {
    pub(crate) fn of(write: impl FnOnce(&mut Self)) -> usize {
        let mut counter = Self(0);
        write(&mut counter);
        counter.0
    }
}

impl Writer for Counter {
    fn raw(&mut self, bytes: &[u8]) {
        self.0 += bytes.len();
    }

    fn varint(&mut self, value: u64) {
        self.0 += varint::len(value);
    }
}

/// Reads fields from the front of a payload.
pub(crate) struct Reader<'a> {
    rest: &'a [u8],
}

impl<'a> Reader<'a> {
    pub(crate) fn new(rest: &'a [u8]) -> Self {
        Self { rest }
    }

    /// The next `len` bytes.
    pub(crate) fn take(&mut self, len: usize) -> Result<&'a [u8], DecodeError> {
        let (bytes, rest) = self.rest.split_at_checked(len).ok_or(DecodeError::Truncated)?;
        self.rest = rest;
        Ok(bytes)
    }

    /// Takes all remaining bytes.
    pub(crate) fn rest(&mut self) -> &'a [u8] {
        core::mem::take(&mut self.rest)
    }

    pub(crate) fn array<const N: usize>(&mut self) -> Result<[u8; N], DecodeError> {
        let bytes = self.take(N)?;
        Ok(bytes.try_into().expect("take(N) returns N bytes"))
    }

    pub(crate) fn byte(&mut self) -> Result<u8, DecodeError> {
        Ok(self.array::<1>()?[0])
    }

    pub(crate) fn varint(&mut self) -> Result<u64, DecodeError> {
        varint::decode(&mut self.rest)
    }

    /// A varint of at most 2¹⁶ − 1.
    pub(crate) fn u16(&mut self, name: &'static str) -> Result<u16, DecodeError> {
        u16::try_from(self.varint()?).map_err(|_| DecodeError::BadValue(name))
    }

    /// A varint of at most 2³² − 1.
    pub(crate) fn u32(&mut self, name: &'static str) -> Result<u32, DecodeError> {
        u32::try_from(self.varint()?).map_err(|_| DecodeError::BadValue(name))
    }

    pub(crate) fn u64(&mut self) -> Result<u64, DecodeError> {
        self.array().map(u64::from_be_bytes)
    }

    pub(crate) fn u48(&mut self) -> Result<u64, DecodeError> {
        let bytes = self.array::<6>()?;
        Ok(bytes.iter().fold(0, |value, &byte| value << 8 | u64::from(byte)))
    }

    /// A length and that many bytes, limited only by the frame.
    pub(crate) fn bytes(&mut self) -> Result<&'a [u8], DecodeError> {
        let length = self.varint()?;
        if length > self.rest.len() as u64 {
            return Err(DecodeError::Truncated);
        }
        self.take(length as usize)
    }

    /// `bytes` with a separate limit.
    pub(crate) fn bytes_max(&mut self, max: usize, name: &'static str) -> Result<&'a [u8], DecodeError> {
        let bytes = self.bytes()?;
        if bytes.len() > max { Err(DecodeError::OverLimit(name, max)) } else { Ok(bytes) }
    }

    /// UTF-8 text with a limit.
    pub(crate) fn text(&mut self, max: usize, name: &'static str) -> Result<&'a str, DecodeError> {
        core::str::from_utf8(self.bytes_max(max, name)?).map_err(|_| DecodeError::BadUtf8)
    }

    /// The length of a list whose items take at least `item_min` bytes. It is checked against the list's limit and the
    /// remaining bytes before anything is allocated.
    pub(crate) fn count(
        &mut self,
        max: usize,
        item_min: usize,
        name: &'static str,
    ) -> Result<usize, DecodeError> {
        let count = self.varint()?;
        if count > max as u64 {
            return Err(DecodeError::OverLimit(name, max));
        }
        let count = count as usize;
        if count * item_min > self.rest.len() { Err(DecodeError::Truncated) } else { Ok(count) }
    }

    /// A list; see [`Reader::count`].
    pub(crate) fn list<T>(
        &mut self,
        max: usize,
        item_min: usize,
        name: &'static str,
        mut item: impl FnMut(&mut Self) -> Result<T, DecodeError>,
    ) -> Result<Vec<T>, DecodeError> {
        let count = self.count(max, item_min, name)?;
        let mut items = Vec::with_capacity(count);
        for _ in 0..count {
            items.push(item(self)?);
        }
        Ok(items)
    }

    pub(crate) fn channel(&mut self) -> Result<ChannelId, DecodeError> {
        self.array().map(ChannelId)
    }

    pub(crate) fn user(&mut self) -> Result<UserId, DecodeError> {
        self.array().map(UserId)
    }

    pub(crate) fn device(&mut self) -> Result<DeviceId, DecodeError> {
        self.u64().map(DeviceId)
    }

    pub(crate) fn request(&mut self) -> Result<RequestId, DecodeError> {
        self.varint().map(RequestId)
    }

    pub(crate) fn seq(&mut self) -> Result<Seq, DecodeError> {
        self.varint().map(Seq)
    }

    pub(crate) fn user_seq(&mut self) -> Result<UserSeq, DecodeError> {
        self.varint().map(UserSeq)
    }

    pub(crate) fn epoch(&mut self) -> Result<Epoch, DecodeError> {
        self.varint().map(Epoch)
    }

    pub(crate) fn client_msg_id(&mut self) -> Result<ClientMsgId, DecodeError> {
        self.varint().map(ClientMsgId)
    }

    pub(crate) fn member(&mut self) -> Result<MemberNo, DecodeError> {
        self.u32("member").map(MemberNo)
    }

    pub(crate) fn ts(&mut self) -> Result<ServerTs, DecodeError> {
        self.u48().map(ServerTs)
    }
}
