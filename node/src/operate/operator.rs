//! Sends requests that need the operator token.

use std::io::Read;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::Duration;

use throng_ops::client;
use throng_tokens::operator::{TOKEN_FILE, read};

use crate::cli::OperatorArgs;
use crate::error::Failure;
use crate::keys::reader::keys_from_environment;
use crate::operate::local_cluster;

/// Default data directories of `throng serve` and `throng cluster start`.
pub(crate) const NODE_DIR: &str = "throng-data";

const CLUSTER_DIR: &str = "throng-cluster";

/// A client of operations ports with the operator token.
pub(crate) struct Operator {
    token: String,
}

impl Operator {
    /// Finds the token for a node: the token from the arguments, the one in the given directory, or the one in the
    /// default directory that belongs to the cluster of the node.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if there is no token or the node does not answer.
    pub(crate) fn find(args: &OperatorArgs, ops: SocketAddr) -> Result<Self, Failure> {
        if let Some(token) = &args.ops_token {
            return Ok(Self { token: token.trim().to_owned() });
        }
        match (&args.data_dir, keys_from_environment()) {
            (Some(dir), _) => Self::of(dir),
            (None, Some(keys)) => Ok(Self { token: read(&keys.join(TOKEN_FILE))? }),
            (None, None) => Self::of(&default_dir(ops, &client::status(ops)?.cluster)?),
        }
    }

    /// Reads the token from a data directory.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if there is no token.
    pub(crate) fn of(data_dir: &Path) -> Result<Self, Failure> {
        let path = data_dir.join("keys").join(TOKEN_FILE);
        if !path.exists() {
            return Err(Failure::Runtime(format!(
                "{} does not exist, and this request needs the token in it: set --data-dir to the data directory of the node, \
                 or set THRONG_OPS_TOKEN",
                path.display()
            )));
        }
        Ok(Self { token: read(&path)? })
    }

    /// Sends a request to a node and waits up to `timeout` for the answer.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the node does not answer or refuses.
    pub(crate) fn post(
        &self,
        address: SocketAddr,
        path: &str,
        body: &str,
        timeout: Duration,
    ) -> Result<String, Failure> {
        Ok(client::post(address, path, &self.token, body, timeout)?)
    }

    /// Returns a connection for many requests to a node.
    pub(crate) fn connect(
        &self,
        address: SocketAddr,
        timeout: Duration,
    ) -> Result<client::Connection, Failure> {
        Ok(client::Connection::new(address, Some(&self.token), timeout)?)
    }

    /// Like [`Self::post`], for an answer of any size.
    ///
    /// # Errors
    /// [`Failure::Runtime`] if the node does not answer or refuses.
    pub(crate) fn download(
        &self,
        address: SocketAddr,
        path: &str,
        body: &str,
        timeout: Duration,
    ) -> Result<impl Read + use<>, Failure> {
        Ok(client::download(address, path, &self.token, body, timeout)?)
    }
}

/// Returns the default directory with data of this cluster. A node must never receive the token of another cluster.
fn default_dir(ops: SocketAddr, cluster: &str) -> Result<PathBuf, Failure> {
    let format = throng_storage::read_format(Path::new(NODE_DIR)).ok().flatten();
    let of_node = format.map(|format| throng_wire::ClusterId(format.cluster).to_string());
    let known = [(NODE_DIR, of_node), (CLUSTER_DIR, local_cluster::id_of(Path::new(CLUSTER_DIR)))];
    match known.into_iter().find(|(_, id)| id.as_deref() == Some(cluster)) {
        Some((dir, _)) => Ok(dir.into()),
        None => Err(Failure::Runtime(format!(
            "{ops} belongs to cluster {cluster}, and neither {NODE_DIR} nor {CLUSTER_DIR} has data of that cluster: use \
             --data-dir or set THRONG_OPS_TOKEN"
        ))),
    }
}
