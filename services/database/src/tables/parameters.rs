//! Statements with their parameters in one expression.

use sqlx::AssertSqlSafe;
use sqlx::any::{Any, AnyArguments};
use sqlx::query::Query;
use throng_wire::{ChannelId, DeviceId, Epoch, Seq, Tenant, UserId};

/// A statement with the values of `$1`, `$2` and so on.
macro_rules! sql {
    ($text:expr $(, $value:expr)* $(,)?) => {
        sqlx::query::<sqlx::Any>($text)$(.bind($crate::tables::parameters::Parameter::stored(&$value)))*
    };
}
pub(super) use sql;

/// Completes a statement that ends with a column, so that it selects the rows with these ids.
pub(super) fn rows_in(select: &'static str, ids: &[impl ToString]) -> Query<'static, Any, AnyArguments> {
    let numbers = Vec::from_iter((1..=ids.len()).map(|number| format!("${number}")));
    let rows = sqlx::query(AssertSqlSafe(format!("{select} IN ({})", numbers.join(", "))));
    ids.iter().fold(rows, |rows, id| rows.bind(id.to_string()))
}

/// A value that is stored as a text or as a number.
pub(super) trait Parameter {
    type Stored;

    fn stored(&self) -> Self::Stored;
}

macro_rules! parameters {
    ($($($type:ty),* => $stored:ty: $convert:expr;)*) => {$($(
        impl Parameter for $type {
            type Stored = $stored;

            fn stored(&self) -> $stored {
                let convert: fn(&Self) -> $stored = $convert;
                convert(self)
            }
        }
    )*)*};
}

parameters! {
    &str, String, UserId, ChannelId, DeviceId => String: ToString::to_string;
    i64 => i64: |number| *number;
    u32 => i64: |number| (*number).into();
    u64 => i64: |number| i64::try_from(*number).unwrap_or(i64::MAX);
    Tenant, Epoch, Seq => i64: |number| number.0.stored();
}
