//! The settings of a channel, by their names.

use throng_wire::{Attributes, AttributesRef, Code, Epoch, Setting};

use super::{with_numbered, write_numbered};
use crate::Error;
use crate::field::object::{Reader, Writer};
use crate::field::simple;

simple! {
    Attributes: |settings, out| write(settings.as_ref(), out), |value, name| {
        let mut from = Reader::of(value, name, Epoch(0))?;
        let named = Setting::write_all(&read_named(&mut from)?);
        let named = named.map_err(|_| Error::new(Code::LIMIT, format!("field {name}: a text is too long")))?;
        let settings = with_numbered(&named, &mut from)?;
        from.finish().map(|()| settings)
    };
}

pub(super) fn write(settings: AttributesRef<'_>, out: &mut Writer) {
    out.object(|out| {
        let mut others = Vec::new();
        for (id, value) in settings.iter() {
            let is_exact = |setting: &Setting| {
                Setting::write_all(core::slice::from_ref(setting))
                    .is_ok_and(|it| it.as_ref().get(id) == Some(value))
            };
            match Setting::read(id, value).ok().filter(is_exact) {
                Some(setting) => write_named(&setting, out),
                None => others.push((id, value)),
            }
        }
        write_numbered(&others, out);
    });
}

macro_rules! names {
    ($($setting:ident $name:literal)*) => {
        fn write_named(setting: &Setting, out: &mut Writer) {
            match setting {
                $(Setting::$setting(value) => out.put($name, value),)*
            };
        }

        fn read_named(from: &mut Reader<'_>) -> Result<Vec<Setting>, Error> {
            Ok([$(from.get::<Option<_>>($name)?.map(Setting::$setting)),*].into_iter().flatten().collect())
        }
    };
}

names! {
    Name "name" Topic "topic" Avatar "avatar" Post "post" Add "add" MentionAll "mention_all" Rename "rename"
    SlowMode "slow_mode_s" HideHistory "hide_history" Listed "listed" InvitationsFrom "invitations_from"
    Archived "archived" Open "open" HistoryFrom "history_from"
}
