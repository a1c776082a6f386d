//! The operator token, which authorizes requests to the operations port.
//!
//! Health, status and metrics need no token. Requests that change the node or read its messages need the token in
//! `keys/ops.token`. The node creates that file at its first start, and commands on the same machine read it.

use std::fs;
use std::path::Path;

use crate::error::Failure;
use crate::identity;
use crate::random::random_id;

/// File of the token in the keys directory.
pub(crate) const TOKEN_FILE: &str = "ops.token";

/// Minimum length. It keeps tokens that an operator chose by hand hard to guess.
const TOKEN_MIN: usize = 32;

/// Maximum length. The token has to fit into one header line.
const TOKEN_MAX: usize = 256;

/// Reads the token from a keys directory and creates it on first use. Only the owner can read the file.
///
/// # Errors
/// [`Failure::Runtime`] if the file cannot be read or created, or contains no valid token.
pub(crate) fn load_or_make_token(keys: &Path) -> Result<String, Failure> {
    let path = keys.join(TOKEN_FILE);
    if !path.exists() {
        let halves = [random_id()?, random_id()?].map(|half| throng_wire::ChannelId(half).to_string());
        identity::write_private(&path, format!("{}\n", halves.concat()).as_bytes())?;
    }
    read(&path)
}

pub(crate) fn read(path: &Path) -> Result<String, Failure> {
    let text = fs::read_to_string(path)
        .map_err(|e| Failure::runtime(format!("cannot read {}", path.display()), e))?;
    let token = text.trim();
    if !(TOKEN_MIN..=TOKEN_MAX).contains(&token.len()) || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Failure::Runtime(format!(
            "{} must contain {TOKEN_MIN} to {TOKEN_MAX} printable characters and no spaces",
            path.display()
        )));
    }
    Ok(token.to_owned())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    #[test]
    fn a_token_is_created_once_with_private_permissions_and_a_short_one_is_refused() {
        let dir = tempfile::tempdir().expect("a directory");
        let token = load_or_make_token(dir.path()).expect("made");
        assert_eq!((token.len(), load_or_make_token(dir.path()).expect("read")), (64, token));
        let path = dir.path().join(TOKEN_FILE);
        let mode = fs::metadata(&path).expect("there").permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
        for text in ["", "secret\n", "0123456789abcdef 0123456789abcdef", &"x".repeat(257)] {
            fs::write(&path, text).expect("written");
            assert!(load_or_make_token(dir.path()).is_err(), "{text:?}");
        }
    }
}
