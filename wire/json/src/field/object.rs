//! Reading and writing the fields of an object.

use core::fmt::{Display, Write};

use serde_json::{Map, Value};
use throng_wire::{Code, Epoch};

use crate::Error;
use crate::field::Field;

/// Writes JSON without spaces, with the fields in the order of the calls.
#[derive(Default)]
pub(crate) struct Writer(String);

impl Writer {
    pub(crate) fn finish(self) -> String {
        self.0
    }

    /// Writes a field, unless its value is absent.
    pub(crate) fn put<'a>(&mut self, name: &str, value: &impl Field<'a>) -> &mut Self {
        if !value.is_absent() {
            value.write(self.key(name));
        }
        self
    }

    /// Begins a field; its value has to follow.
    pub(crate) fn key(&mut self, name: &str) -> &mut Self {
        self.separate();
        self.raw(format_args!("\"{name}\":"));
        self
    }

    /// Writes a comma, unless the object or list has just begun.
    pub(crate) fn separate(&mut self) {
        if !self.0.ends_with(['{', '[']) {
            self.0.push(',');
        }
    }

    pub(crate) fn object(&mut self, fields: impl FnOnce(&mut Self)) {
        self.0.push('{');
        fields(self);
        self.0.push('}');
    }

    pub(crate) fn text(&mut self, text: &str) {
        self.raw(Value::from(text));
    }

    pub(crate) fn raw(&mut self, json: impl Display) {
        write!(self.0, "{json}").expect("a string grows");
    }
}

/// Reads the fields of an object, and notices those that no one has asked for.
pub(crate) struct Reader<'a> {
    fields: &'a Map<String, Value>,
    known: Vec<&'static str>,
    /// The default for the field `epoch`.
    pub(crate) epoch: Epoch,
}

impl<'a> Reader<'a> {
    pub(crate) fn of(value: &'a Value, name: &str, epoch: Epoch) -> Result<Self, Error> {
        let fields = value
            .as_object()
            .ok_or_else(|| Error::new(Code::PROTOCOL, format!("{name} must be an object")))?;
        Ok(Self { fields, known: Vec::new(), epoch })
    }

    /// Returns a field as it is. From now on it is known.
    pub(crate) fn value(&mut self, name: &'static str) -> Option<&'a Value> {
        if !self.known.contains(&name) {
            self.known.push(name);
        }
        self.fields.get(name).filter(|value| !value.is_null())
    }

    /// Reads a field that must be present, unless its type has a value for an absent one.
    pub(crate) fn get<T: Field<'a>>(&mut self, name: &'static str) -> Result<T, Error> {
        match self.value(name) {
            Some(value) => T::read(value, name),
            None => T::absent().ok_or_else(|| Error::new(Code::PROTOCOL, format!("field {name} is missing"))),
        }
    }

    /// Reads a field that has a default.
    pub(crate) fn or<T: Field<'a>>(&mut self, name: &'static str, default: T) -> Result<T, Error> {
        Ok(self.get::<Option<T>>(name)?.unwrap_or(default))
    }

    /// Refuses other fields, because a misspelt one would otherwise get its default.
    pub(crate) fn finish(self) -> Result<(), Error> {
        let Some(other) = self.fields.keys().find(|name| !self.known.contains(&name.as_str())) else {
            return Ok(());
        };
        let known = self.known.join(", ");
        Err(Error::new(Code::PROTOCOL, format!("field {other:.40} is unknown; the fields are {known}")))
    }
}

/// A value whose parts are fields of an object.
pub(crate) trait Fields<'a>: Sized {
    fn write(&self, out: &mut Writer);

    fn read(from: &mut Reader<'a>) -> Result<Self, Error>;
}

/// Derives [`Fields`] for structs. A field is `name`, `name as "key"`, either with `= default`, or `name: flat` for a
/// value whose fields belong to the outer object. A default is one token or in parentheses.
macro_rules! fields {
    (@key $field:ident) => { stringify!($field) };
    (@key $field:ident $key:literal) => { $key };
    (@write $out:ident $value:expr, $key:expr, flat) => { $crate::field::object::Fields::write(&$value, $out) };
    (@write $out:ident $value:expr, $key:expr,) => { $out.put($key, &$value) };
    (@read $from:ident $key:expr, flat;) => { $crate::field::object::Fields::read($from)? };
    (@read $from:ident $key:expr, ; current_epoch) => { $from.or($key, $from.epoch)? };
    (@read $from:ident $key:expr, ; $default:tt) => {{ let default = $default; $from.or($key, default)? }};
    (@read $from:ident $key:expr, ;) => { $from.get($key)? };
    ($($type:ty { $($field:ident $(as $key:literal)? $(: $flat:ident)? $(= $default:tt)?),* })*) => {$(
        #[allow(unused_variables, unused_parens)] // in structs without fields, and around defaults
        impl<'a> $crate::field::object::Fields<'a> for $type {
            fn write(&self, out: &mut $crate::field::object::Writer) {
                $(fields!(@write out self.$field, fields!(@key $field $($key)?), $($flat)?);)*
            }

            fn read(from: &mut $crate::field::object::Reader<'a>) -> Result<Self, $crate::Error> {
                Ok(Self { $($field: fields!(@read from fields!(@key $field $($key)?), $($flat)?; $($default)?),)* })
            }
        }
    )*};
}
pub(crate) use fields;
