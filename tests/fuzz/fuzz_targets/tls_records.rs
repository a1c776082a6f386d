//! Records of an established TLS session. No bytes cause a panic, and our record layer behaves like that of rustls.

#![no_main]

#[path = "../../../base/runtime/tests/tls_records/pair.rs"]
mod pair;

use libfuzzer_sys::fuzz_target;

fuzz_target!(|script: &[u8]| {
    pair::compare(script);
});
