//! The last list of gateways, with which commands connect while discovery is down. All devices share it.
//!
//! ```text
//!   DATA-DIR/devices/gateways.json
//! ```

use std::path::{Path, PathBuf};
use std::{fs, io};

use throng_client::{GatewayList, Route};
use tokio::sync::watch;

/// Returns the stored list, or an empty one. The client ignores a list of another URL.
pub(crate) fn load(data_dir: &Path) -> GatewayList {
    GatewayList::from_json(&fs::read_to_string(file(data_dir)).unwrap_or_default())
}

/// Stores the client's list, and each later one. A failure only costs the next command a request.
pub(crate) fn keep(data_dir: &Path, mut stored: GatewayList, mut route: watch::Receiver<Route>) {
    let data_dir = data_dir.to_owned();
    let mut store = move |list: GatewayList| {
        // A command with `--token` may have no data directory, and must not create one.
        if list.replaces(&stored) && data_dir.is_dir() && write(&data_dir, &list).is_ok() {
            stored = list;
        }
    };
    store(route.borrow_and_update().list.clone());
    tokio::spawn(async move {
        while route.changed().await.is_ok() {
            store(route.borrow_and_update().list.clone());
        }
    });
}

/// Replaces the file in one step, because other commands may read it at the same time.
fn write(data_dir: &Path, list: &GatewayList) -> io::Result<()> {
    throng_runtime::create_private_dir(&data_dir.join("devices"))?;
    let new = file(data_dir).with_extension(std::process::id().to_string());
    fs::write(&new, list.to_json())?;
    fs::rename(new, file(data_dir))
}

fn file(data_dir: &Path) -> PathBuf {
    data_dir.join("devices/gateways.json")
}
