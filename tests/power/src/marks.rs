//! Marks that the workload writes into the recording, between the writes of the disk.

use std::fmt;
use std::fs::File;
use std::io::Write;

use anyhow::{Context, Result, bail};

use crate::acks::Ack;
use crate::kernel::{TEXT_MAX, send_message};

/// An event at this place in the recording. Its text contains no spaces, because the kernel would split it there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    /// The data directory is about to be opened. The first time, it will be formatted.
    Opening,
    /// The node accepts requests.
    Serving,
    /// These sends were acknowledged. Only the newest of each channel is listed; all earlier ones are included.
    Acks(Vec<Ack>),
    /// The load is complete, and the node is about to close.
    Closing,
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Opening => f.write_str("opening"),
            Self::Serving => f.write_str("serving"),
            Self::Closing => f.write_str("closing"),
            Self::Acks(acks) => {
                f.write_str("acks")?;
                acks.iter().try_for_each(|ack| write!(f, ":{ack}"))
            }
        }
    }
}

impl Mark {
    /// Parses the output of `Display`. Returns `None` for the kernel's own mark at the end.
    pub(crate) fn parse(text: &str) -> Result<Option<Self>> {
        Ok(Some(match text {
            "dm-log-writes-end" => return Ok(None),
            "opening" => Self::Opening,
            "serving" => Self::Serving,
            "closing" => Self::Closing,
            _ => match text.strip_prefix("acks:") {
                Some(acks) => Self::Acks(acks.split(':').map(Ack::parse).collect::<Result<_>>()?),
                None => bail!("{text} is not a mark"),
            },
        }))
    }
}

/// The destination of marks.
#[derive(Debug)]
pub(crate) enum Marks {
    /// The recording of this device.
    Device(File, String),
    /// A file with one mark per line.
    Lines(File),
}

/// Maximum length of a mark in the kernel: a sector minus the header of the entry.
const MARK_MAX: usize = 512 - 32 - 1;

impl Marks {
    /// Opens `dm:NAME` or a file.
    pub(crate) fn open(place: &str) -> Result<Self> {
        match place.strip_prefix("dm:") {
            Some(name) => {
                let control = File::options().read(true).write(true).open("/dev/mapper/control");
                Ok(Self::Device(control.with_context(|| place.to_owned())?, name.to_owned()))
            }
            None => {
                let file = File::options().append(true).create(true).open(place);
                Ok(Self::Lines(file.with_context(|| place.to_owned())?))
            }
        }
    }

    /// Writes a mark. When this returns, everything that the disk had completed is before the mark.
    pub(crate) fn make(&mut self, mark: &Mark) -> Result<()> {
        let text = mark.to_string();
        assert!(text.len() <= MARK_MAX, "{text} would be truncated by the kernel");
        match self {
            Self::Device(control, name) => send_message(control, name, &format!("mark {text}"))
                .with_context(|| format!("mark {text} on {name}")),
            Self::Lines(file) => writeln!(file, "{text}").with_context(|| format!("mark {text}")),
        }
    }
}

const _: () = assert!("mark ".len() + MARK_MAX <= TEXT_MAX);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::CHANNELS;

    #[test]
    fn marks_round_trip() {
        let acks = (0..CHANNELS).map(|channel| Ack { channel, n: 99_999_999, seq: 100_000_000 }).collect();
        for mark in [Mark::Opening, Mark::Serving, Mark::Closing, Mark::Acks(acks)] {
            let text = mark.to_string();
            assert!(text.len() <= MARK_MAX && !text.contains(' '));
            assert_eq!(Mark::parse(&text).expect("valid"), Some(mark));
        }
        assert_eq!(Mark::parse("dm-log-writes-end").expect("valid"), None);
        assert!(Mark::parse("acks:1.2").is_err() && Mark::parse("what").is_err());
    }
}
