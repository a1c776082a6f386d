//! The attributes that the protocol defines, as fields of their event.

use bytes::Bytes;
use throng_wire::attributes::{CALL, FILES, File, HERE, MENTIONS, REPLY_TO, SILENT, SYSTEM, TARGET, THREAD};
use throng_wire::{Attributes, AttributesRef, MemberNo};

use super::write_numbered;
use crate::Error;
use crate::field::object::{Fields, Reader, Writer};

pub(super) fn write(attributes: AttributesRef<'_>, out: &mut Writer) {
    let others = attributes.iter().filter(|(id, value)| write_named(attributes, *id, value, out).is_none());
    write_numbered(&Vec::from_iter(others), out);
}

/// Writes one attribute. Returns `None` if it has no name, or its value is malformed.
fn write_named(all: AttributesRef<'_>, id: u16, value: &[u8], out: &mut Writer) -> Option<()> {
    match (id, value) {
        (TARGET, _) => out.put("target", &all.target()?),
        (THREAD, _) => {
            let first = all.thread()?;
            out.put("thread", &first).put("also_in_chat", &(!all.is_only_in_thread()).then_some(true))
        }
        (REPLY_TO, _) => out.put("reply_to", &all.reply_to()?),
        (MENTIONS, _) => out.put("mentions", &Some(all.mentions()).filter(|members| !members.is_empty())?),
        (FILES, [_, ..]) => {
            let files = all.files();
            let again = Attributes::NONE.with_files(&files).ok()?;
            out.put("files", &(again.as_ref().get(FILES) == Some(value)).then_some(files)?)
        }
        (SILENT, []) => out.put("silent", &true),
        (CALL, [0]) => out.put("call", &"voice"),
        (CALL, [1]) => out.put("call", &"video"),
        (SYSTEM, []) => out.put("system", &true),
        (HERE, []) => out.put("here", &true),
        _ => return None,
    };
    Some(())
}

pub(super) fn read(from: &mut Reader<'_>) -> Result<Attributes, Error> {
    let mut all = match from.get("call")? {
        None => Attributes::NONE,
        Some("voice") => Attributes::new([(CALL, &[0][..])])?,
        Some("video") => Attributes::new([(CALL, &[1][..])])?,
        Some(_) => return Err(Error::must_be("call", "one of: voice, video")),
    };
    if let Some(target) = from.get("target")? {
        all = all.with_target(target)?;
    }
    all = match (from.get("thread")?, from.or("also_in_chat", false)?) {
        (Some(first), false) => all.with_thread(first)?,
        (Some(first), true) => all.with_thread_and_chat(first)?,
        (None, false) => all,
        (None, true) => return Err(Error::must_be("also_in_chat", "left out if there is no thread")),
    };
    if let Some(event) = from.get("reply_to")? {
        all = all.with_reply_to(event)?;
    }
    if from.or("here", false)? {
        all = all.with_here()?;
    }
    all = all.with_mentions(&from.get::<Vec<MemberNo>>("mentions")?)?;
    if let files @ [_, ..] = &from.get::<Vec<File>>("files")?[..] {
        all = all.with_files(files)?;
    }
    if from.or("silent", false)? {
        all = all.with_silent()?;
    }
    if from.or("system", false)? {
        all = all.with_system()?;
    }
    Ok(all)
}

impl<'a> Fields<'a> for File {
    fn write(&self, out: &mut Writer) {
        let bytes = |bytes: &Option<Vec<u8>>| bytes.clone().map(Bytes::from);
        out.put("id", &self.id).put("name", &self.name.as_deref()).put("type", &self.media_type.as_deref());
        out.put("size", &self.size).put("width", &self.width).put("height", &self.height);
        out.put("placeholder", &bytes(&self.placeholder)).put("duration_ms", &self.duration_ms);
        out.put("waveform", &bytes(&self.waveform)).put("is_poster", &self.is_poster.then_some(true));
        out.put("key", &bytes(&self.key.map(Vec::from)));
    }

    fn read(from: &mut Reader<'a>) -> Result<Self, Error> {
        // The answer to an upload can be passed on as it is.
        from.value("notice");
        let key = from.get::<Option<Bytes>>("key")?.map(|key| key[..].try_into()).transpose();
        Ok(Self {
            id: from.get("id")?,
            name: from.get::<Option<&str>>("name")?.map(String::from),
            media_type: from.get::<Option<&str>>("type")?.map(String::from),
            size: from.get("size")?,
            width: from.get("width")?,
            height: from.get("height")?,
            placeholder: from.get::<Option<Bytes>>("placeholder")?.map(Vec::from),
            duration_ms: from.get("duration_ms")?,
            waveform: from.get::<Option<Bytes>>("waveform")?.map(Vec::from),
            is_poster: from.or("is_poster", false)?,
            key: key.map_err(|_| Error::must_be("key", "32 bytes"))?,
        })
    }
}
