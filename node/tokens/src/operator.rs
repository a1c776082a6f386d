//! The operator token, which authorizes requests to the operations port.
//!
//! Requests that change the node or read its messages need the token in `keys/ops.token`. The node creates that file at
//! its first start, and commands on the same machine read it. Status and metrics need at most the [`reading_token`].

use std::path::Path;

use ring::hmac;
use ring::rand::{self, SystemRandom};

use crate::limits::{TOKEN_MAX, TOKEN_MIN};
use crate::{Error, write_private};

/// File of the token in the keys directory.
pub const TOKEN_FILE: &str = "ops.token";

/// Reads the token from a keys directory and creates it on first use. Only the owner can read the file.
///
/// # Errors
/// The file cannot be read or created, or contains no valid token.
pub fn load_or_make_token(keys: &Path) -> Result<String, Error> {
    let path = keys.join(TOKEN_FILE);
    if !path.exists() {
        let random = rand::generate::<[u8; 32]>(&SystemRandom::new());
        let bytes = random.map_err(|_| Error::NoRandomness("an operator token"))?.expose();
        write_private(&path, format!("{}\n", hex(&bytes)).as_bytes())?;
    }
    read(&path)
}

/// Returns the token that can only read. It is a one-way function of the operator token, so it is the same on all nodes,
/// and a process that has only this one can still check the other.
pub fn reading_token(operator_token: &[u8]) -> String {
    hex(hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, b"throng reading token"), operator_token).as_ref())
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Reads the token in a file.
pub fn read(path: &Path) -> Result<String, Error> {
    let text = throng_runtime::text::read(path).map_err(|e| Error::file("read", path, e))?;
    let token = text.trim();
    if !(TOKEN_MIN..=TOKEN_MAX).contains(&token.len()) || !token.bytes().all(|byte| byte.is_ascii_graphic()) {
        return Err(Error::OperatorToken(path.to_owned()));
    }
    Ok(token.to_owned())
}

#[cfg(test)]
mod tests {
    use std::fs;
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
