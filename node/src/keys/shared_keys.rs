//! `throng cluster certs --export`: a complete keys directory, for nodes that cannot write to theirs.

use std::path::Path;
use std::{fs, io};

use throng_push::VapidKey;
use throng_tokens::keyring::PUSH_KEY_FILE;
use throng_tokens::write_private;

use crate::error::Failure;
use crate::keys::peer_certificates::CA_KEY_FILE;
use crate::keys::{certificate, reader};

/// Adds to `keys` what a node would create at its first start, and copies all but the authority's key. Existing keys are
/// kept, so renewing the certificates ends no login.
pub(crate) fn export(keys: &Path, to: &Path) -> Result<(), Failure> {
    // Copying a file onto itself would empty it.
    if to.join(CA_KEY_FILE).exists() {
        return Err(Failure::Config(format!("--export: {} has the key of an authority", to.display())));
    }
    throng_tokens::load_or_make_key(keys)?;
    throng_tokens::operator::load_or_make_token(keys)?;
    reader::store_token(keys, &reader::token(keys)?)?;
    let push = VapidKey::generate().map_err(|e| Failure::runtime("push key", e))?;
    write_private(&keys.join(PUSH_KEY_FILE), &push)?;
    certificate::paths(None, keys)?;
    copy(keys, to).map_err(|e| Failure::runtime(format!("cannot copy the keys to {}", to.display()), e))
}

fn copy(keys: &Path, to: &Path) -> io::Result<()> {
    throng_runtime::create_private_dir(to)?;
    for entry in fs::read_dir(keys)? {
        let name = entry?.file_name();
        // This also leaves out copies of that key, such as `peer-ca-key.pem.old`.
        let is_authority = name.to_string_lossy().contains(CA_KEY_FILE.trim_end_matches(".pem"));
        if !is_authority && keys.join(&name).is_file() {
            fs::copy(keys.join(&name), to.join(&name))?;
        }
    }
    Ok(())
}
