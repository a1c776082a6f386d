//! The fields of a request in QPACK (RFC 9204). The server allows no dynamic table, so decoding needs no state.

use super::Fault;

/// The fields that matter. Others are skipped without decoding their values.
const NAMES: [&str; 6] = [":method", ":protocol", ":scheme", ":authority", ":path", "origin"];

/// The symbols of the Huffman code by the length of their codes, from 1 bit (RFC 7541, appendix B). The code is canonical,
/// so this defines it. Longer codes are for backslashes, control characters and bytes beyond ASCII, which none of our
/// fields has.
const SYMBOLS: [&[u8]; 15] = [
    b"",
    b"",
    b"",
    b"",
    b"012aceiost",
    b" %-./3456789=A_bdfghlmnpru",
    b":BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz",
    b"&*,;XZ",
    b"",
    b"!\"()?",
    b"'+|",
    b"#>",
    b"\0$@[]~",
    b"^}",
    b"<`{",
];

/// A client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Whether it is a CONNECT for WebTransport.
    pub is_webtransport: bool,
    /// The host, with its port.
    pub authority: String,
    /// The target, without its query.
    pub path: String,
    /// Browsers always send it.
    pub origin: Option<String>,
}

impl Request {
    pub(super) fn decode(mut input: &[u8]) -> Result<Self, Fault> {
        let input = &mut input;
        let inserts = integer(input, 8)?;
        let _base = integer(input, 7)?;
        if inserts != 0 {
            return Err(Fault::Qpack);
        }
        let mut values: [Option<String>; NAMES.len()] = Default::default();
        while let Some(&first) = input.first() {
            // RFC 9204 §4.5.2, §4.5.4 and §4.5.6. The other forms refer to the dynamic table.
            let (name, value) = match first >> 4 {
                0b1100..=0b1111 => entry(integer(input, 6)?)?,
                0b0101 | 0b0111 => (entry(integer(input, 4)?)?.0, Literal::read(input, 7)?),
                0b0010 | 0b0011 => (Literal::read(input, 3)?, Literal::read(input, 7)?),
                _ => return Err(Fault::Qpack),
            };
            let name = name.text()?;
            if let Some(at) = NAMES.iter().position(|known| *known == name)
                && values[at].replace(value.text()?).is_some()
            {
                return Err(Fault::Message);
            }
        }
        let [method, protocol, scheme, authority, path, origin] = values;
        let kind = [&method, &protocol, &scheme].map(Option::as_deref);
        let mut path = path.unwrap_or_default();
        path.truncate(path.find('?').unwrap_or(path.len()));
        let is_webtransport = kind == ["CONNECT", "webtransport", "https"].map(Some);
        Ok(Self { is_webtransport, authority: authority.unwrap_or_default(), path, origin })
    }
}

/// Returns the fields of a response: a status of three digits, and the draft that Chromium and Firefox implement.
pub(super) fn response(status: u16) -> Vec<u8> {
    let prefix = b"\0\0";
    let status_name = b"\x5f\x09\x03";
    let draft = b"\x27\x15sec-webtransport-http3-draft\x07draft02";
    [&prefix[..], status_name, status.to_string().as_bytes(), draft].concat()
}

/// Returns an entry of the static table (RFC 9204, appendix A). Texts that do not matter are empty.
fn entry(index: usize) -> Result<(Literal<'static>, Literal<'static>), Fault> {
    let (name, value) = match index {
        0 => (":authority", ""),
        1 => (":path", "/"),
        15 => (":method", "CONNECT"),
        16..=21 => (":method", ""),
        22 => (":scheme", "http"),
        23 => (":scheme", "https"),
        90 => ("origin", ""),
        99.. => return Err(Fault::Qpack),
        _ => ("", ""),
    };
    let plain = |text: &'static str| Literal { bytes: text.as_bytes(), is_huffman: false };
    Ok((plain(name), plain(value)))
}

/// Reads an integer that begins in the low `bits` of a byte (RFC 7541 §5.1). Three more bytes hold any length that fits.
fn integer(input: &mut &[u8], bits: u32) -> Result<usize, Fault> {
    let mut next = || input.split_off_first().map(|&byte| usize::from(byte)).ok_or(Fault::Qpack);
    let mask = (1 << bits) - 1;
    let mut value = next()? & mask;
    if value < mask {
        return Ok(value);
    }
    for shift in [0, 7, 14] {
        let byte = next()?;
        value += (byte & 0x7f) << shift;
        if byte < 0x80 {
            return Ok(value);
        }
    }
    Err(Fault::Qpack)
}

/// A name or a value, not yet decoded.
struct Literal<'a> {
    bytes: &'a [u8],
    is_huffman: bool,
}

impl<'a> Literal<'a> {
    /// Reads a string whose length begins in the low `bits` of a byte.
    fn read(input: &mut &'a [u8], bits: u32) -> Result<Self, Fault> {
        let is_huffman = input.first().is_some_and(|first| first >> bits & 1 == 1);
        let length = integer(input, bits)?;
        Ok(Self { bytes: input.split_off(..length).ok_or(Fault::Qpack)?, is_huffman })
    }

    fn text(&self) -> Result<String, Fault> {
        let bytes = if self.is_huffman { huffman(self.bytes)? } else { self.bytes.to_vec() };
        String::from_utf8(bytes).map_err(|_| Fault::Message)
    }
}

fn huffman(input: &[u8]) -> Result<Vec<u8>, Fault> {
    let mut out = Vec::new();
    // The bits since the last symbol, their number, and the first code of the next length.
    let mut code = 0;
    let mut length = 0;
    let mut first = 0;
    for bit in input.iter().flat_map(|byte| (0..8).rev().map(move |at| usize::from(byte >> at & 1))) {
        let symbols = SYMBOLS.get(length).ok_or(Fault::Qpack)?;
        code = code << 1 | bit;
        match symbols.get(code - first) {
            Some(&symbol) => {
                out.push(symbol);
                code = 0;
                length = 0;
                first = 0;
            }
            None => (length, first) = (length + 1, (first + symbols.len()) << 1),
        }
    }
    // The padding is at most seven ones (RFC 7541 §5.2).
    if length < 8 && code == (1 << length) - 1 { Ok(out) } else { Err(Fault::Qpack) }
}
