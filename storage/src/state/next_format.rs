//! A data format that exists only to test conversions. It keeps the events in a column family with another name, so a
//! program that skips the conversion cannot open the store.

use std::path::Path;

use rocksdb::{IteratorMode, Options};
use throng_storage_core::state::{StateError, TABLES, Table};

use super::{Db, StateConfig, failed, name, options};

/// The name of the events in this format.
pub(super) const EVENTS: &str = "next events";

const OLD_EVENTS: &str = "events";

/// Copies every event to the new column family, and drops the old one.
pub(crate) fn convert(dir: &Path) -> Result<(), StateError> {
    let config = StateConfig::default();
    let cache = options::block_cache(&config);
    let of = |table| options::table(table, &cache, &config);
    let tables =
        TABLES.map(|table| (if table == Table::Events { OLD_EVENTS } else { name(table) }, of(table)));
    let db = Db::open_cf_with_opts(&Options::default(), dir, tables).map_err(failed)?;
    db.create_cf(EVENTS, &of(Table::Events)).map_err(failed)?;
    let [old, new] = [OLD_EVENTS, EVENTS].map(|name| db.cf_handle(name).expect("opened or created above"));
    for row in db.full_iterator_cf(&old, IteratorMode::Start) {
        let (key, value) = row.map_err(failed)?;
        db.put_cf(&new, key, value).map_err(failed)?;
    }
    db.flush_cf(&new).map_err(failed)?;
    db.drop_cf(OLD_EVENTS).map_err(failed)
}

/// Reads an event from a converted store.
#[cfg(test)]
pub(crate) fn event(dir: &Path, key: &[u8]) -> Option<Vec<u8>> {
    let db = Db::open_cf_for_read_only(&Options::default(), dir, [EVENTS], false).expect("it is converted");
    db.get_cf(&db.cf_handle(EVENTS)?, key).expect("readable")
}
