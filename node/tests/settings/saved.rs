//! Files and bodies as editors and shells save them, and the files that a check loads.

use std::fs;
use std::path::Path;

use crate::assert_refused;
use crate::rig::{self, Said};

/// The public key of RFC 8037 §A.2.
const KEY_SET: &str =
    r#"{"keys": [{"kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"}]}"#;

const ISSUER: &str =
    "[[tokens.issuers]]\nissuer = 'https://login.example'\naudience = 'chat'\nkeys = 'keys.json'\n";

/// Returns a text with blank lines, spaces and CRLF: as it is, with a byte order mark, and in both kinds of UTF-16.
pub(crate) fn as_saved(text: &str) -> [Vec<u8>; 4] {
    let loose = format!("\n {text} \n\n").replace('\n', "\r\n");
    let marked = format!("\u{feff}{loose}");
    let wide = |order: fn(u16) -> [u8; 2]| Vec::from_iter(marked.encode_utf16().flat_map(order));
    [loose.into(), marked.clone().into(), wide(u16::to_le_bytes), wide(u16::to_be_bytes)]
}

fn check(dir: &Path, flags: &[&str]) -> Said {
    let mut command = rig::program();
    command.current_dir(dir).args(["config", "check", "--config", "throng.toml"]).args(flags);
    rig::run(command.env("THRONG_LOG__LEVEL__FILE", "level"))
}

fn folder(settings: impl AsRef<[u8]>) -> tempfile::TempDir {
    let dir = tempfile::tempdir().expect("a directory");
    fs::write(dir.path().join("throng.toml"), settings).expect("written");
    fs::write(dir.path().join("level"), "warn").expect("written");
    dir
}

#[test]
fn settings_values_and_keys_are_read_however_they_were_saved() {
    for ((settings, keys), level) in as_saved(ISSUER).into_iter().zip(as_saved(KEY_SET)).zip(as_saved("warn"))
    {
        let dir = folder(settings);
        fs::write(dir.path().join("keys.json"), keys).expect("written");
        fs::write(dir.path().join("level"), level).expect("written");
        let said = check(dir.path(), &[]);
        assert_eq!(said.code, Some(0), "{}", said.stderr);
    }
}

#[test]
fn a_refusal_names_the_line_the_key_and_the_cause() {
    for (settings, words) in [
        (&b"\nzone = 'K\xf6ln'"[..], &["throng.toml", "line 2 is not valid UTF-8"][..]),
        (b"z\0o\0", &["UTF-16 without a byte order mark"]),
        ("\nzone =\u{a0}\"a\"".as_bytes(), &["line 2", "in zone", "U+00A0"]),
        ("zone = “a”".as_bytes(), &["line 1", "typographic quote"]),
        (b"[limits]\n\nbody_max = 100", &["body_max must be", "throng.toml, line 3"]),
    ] {
        assert_refused(&check(folder(settings).path(), &[]), 2, words);
    }
}

#[test]
fn a_check_fails_without_the_keys_that_a_start_needs() {
    let dir = folder(ISSUER);
    assert_refused(&check(dir.path(), &[]), 2, &["keys.json", "No such file"]);
    fs::write(dir.path().join("keys.json"), "<html>").expect("written");
    assert_refused(&check(dir.path(), &[]), 2, &["keys.json", "not a JSON Web Key Set"]);

    let dir = folder("");
    let gateway = ["--role", "gateway", "--join", "127.0.0.1:1", "--keys", "."];
    assert_refused(&check(dir.path(), &gateway), 2, &[throng_tokens::KEY_FILE]);
    fs::write(dir.path().join(throng_tokens::KEY_FILE), "damaged").expect("written");
    assert_refused(&check(dir.path(), &["--keys", "."]), 1, &[throng_tokens::KEY_FILE]);
}

#[test]
fn variables_of_aws_may_have_blanks_around_them_and_wrong_ones_are_named() {
    let dir = folder("[media]\nstore = 's3://chat'");
    let with = |name, value| {
        let mut command = rig::program();
        command.current_dir(dir.path()).args(["config", "check", "--config", "throng.toml"]);
        rig::run(command.env(name, value))
    };
    assert_eq!(with("AWS_ACCESS_KEY_ID", "AKIA1\r\n").code, Some(0));
    assert_eq!(with("AWS_ENDPOINT_URL", "").code, Some(0));
    assert_refused(&with("AWS_ACCESS_KEY_ID", "AKIA\n1"), 2, &["AWS_ACCESS_KEY_ID has a space"]);
    assert_refused(&with("AWS_ENDPOINT_URL", "minio:9000"), 2, &["AWS_ENDPOINT_URL must be a URL"]);
}

#[test]
fn no_refusal_repeats_the_password_of_a_url() {
    for args in [
        &["backup", "https://key:hunter2@s3.example/bucket"][..],
        &["status", "postgres://me:hunter2@db/chat"],
        &["config", "check", "--join", "https://me:hunter2@a.example"],
        &["config", "check", "--config", "postgres://db/chat?password=hunter2"],
    ] {
        let said = rig::throng(args);
        assert_eq!(said.code, Some(2), "{}", said.stderr);
        assert!(said.stderr.contains("(hidden)") && !said.stderr.contains("hunter2"), "{}", said.stderr);
    }
}
