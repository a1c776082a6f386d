//! Compares the codec with the golden vectors, which a Python program created from SPEC.md alone.

#[path = "support/order.rs"]
mod order;

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Map, Value};
use throng_wire::code::CODES;
use throng_wire::frame::{Frame, Split, Unknown, frame_types, request_of, split};
use throng_wire::limits::{BODY_MAX_CAP, FRAME_OVERHEAD_MAX};
use throng_wire::{
    ChannelId, Code, DecodeError, DeviceId, Epoch, MessageId, ShardId, Tenant, UserId, varint,
};

const FRAME_MAX: usize = BODY_MAX_CAP + FRAME_OVERHEAD_MAX;

fn read(name: &str) -> Value {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors").join(name);
    let text = std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

fn rows(name: &str) -> Vec<Map<String, Value>> {
    let Value::Array(rows) = read(name) else { panic!("{name} is not a list") };
    rows.into_iter().map(|row| row.as_object().expect("rows are objects").clone()).collect()
}

/// A number in the form of the vectors.
fn num(value: u64) -> Value {
    if value < 1 << 53 { value.into() } else { value.to_string().into() }
}

/// Bytes with spaces.
fn unhex(text: &str) -> Vec<u8> {
    let byte = |pair: &str| u8::from_str_radix(pair, 16).unwrap_or_else(|_| panic!("{pair:?} is not a byte"));
    text.split_whitespace().map(byte).collect()
}

/// A text field of a vector.
fn str<'a>(row: &'a Map<String, Value>, key: &str) -> &'a str {
    row.get(key).and_then(Value::as_str).unwrap_or_else(|| panic!("{row:?} has no text {key}"))
}

fn code_named(name: &str) -> Code {
    let row = CODES.iter().find(|row| row.name == name);
    row.unwrap_or_else(|| panic!("no code {name}")).code
}

/// The payload of the only frame in `bytes`.
fn payload(bytes: &[u8], frame_max: usize) -> Result<&[u8], DecodeError> {
    match split(bytes, frame_max)? {
        Split::Frame { consumed, payload } => {
            assert_eq!(consumed, bytes.len(), "one frame");
            Ok(&bytes[payload])
        }
        Split::NeedMore { at_least } => panic!("incomplete frame: at least {at_least} bytes needed"),
    }
}

#[test]
fn varints_match_the_vectors() {
    for row in rows("varint.json") {
        let bytes = unhex(str(&row, "hex"));
        let found = varint::decode(&mut &bytes[..]);
        match row.get("value") {
            None => {
                assert_eq!(found.expect_err("malformed").code(), code_named(str(&row, "error")), "{row:?}")
            }
            Some(value) => {
                let found = found.expect("valid");
                let mut again = Vec::new();
                varint::encode(found, &mut again);
                assert_eq!((num(found), again), (value.clone(), bytes), "{row:?}");
            }
        }
    }
}

#[test]
fn valid_frames_match_the_vectors() {
    let mut types = BTreeSet::new();
    // The JSON form has the values of `fields`; make.py derives one from the other.
    for (row, json) in rows("valid.json").into_iter().zip(rows("json.json")) {
        let name = str(&row, "name");
        let bytes = unhex(str(&row, "hex"));
        let frame = payload(&bytes, FRAME_MAX).and_then(Frame::decode);
        let frame = frame.unwrap_or_else(|error| panic!("{name}: {error}")).expect("a known type");
        types.insert(frame.type_name());
        assert_eq!(frame.type_name(), str(&row, "type"), "{name}");
        let written: Value = serde_json::from_str(&throng_wire_json::write(&frame)).expect("JSON");
        assert_eq!((&row["hex"], &written), (&json["hex"], &json["json"]), "{name}");
        // Frames of a later version can be decoded (SPEC W-FRAME-8, W-CH-8, W-MEM-2, W-SYNC-3, W-PRES-7), but encoding
        // the result gives other bytes.
        assert_eq!(frame.encoded() == bytes, !name.starts_with("later-"), "{name}");
    }
    let all: BTreeSet<&str> = frame_types().iter().map(|row| row.name).collect();
    assert_eq!(types, all, "every type has a vector");
}

/// SPEC W-JSON-3, W-JSON-4, W-JSON-5, W-JSON-7, W-JSON-8.
#[test]
fn json_texts_are_the_frames_or_the_errors_in_the_vectors() {
    for row in rows("json.json") {
        let name = str(&row, "name");
        let found = throng_wire_json::read(row["json"].to_string().as_bytes(), Epoch(1));
        if row.contains_key("code") {
            let error = found.expect_err(name);
            assert_eq!(error.code, code_named(str(&row, "code")), "{name}: {error:?}");
            assert!(error.detail.contains(str(&row, "says")), "{name}: {error:?}");
        } else {
            let bytes = unhex(str(&row, "hex"));
            let found = found.expect(name);
            assert_eq!(Frame::decode(&found), payload(&bytes, FRAME_MAX).and_then(Frame::decode), "{name}");
        }
    }
}

#[test]
fn malformed_frames_get_the_error_codes_in_the_vectors() {
    for row in rows("malformed.json") {
        let name = str(&row, "name");
        let bytes = unhex(str(&row, "hex"));
        let frame_max = row.get("frame_max").and_then(Value::as_u64).map_or(FRAME_MAX, |max| max as usize);
        let found = payload(&bytes, frame_max).and_then(Frame::decode);
        let error = found.map(|frame| frame.map(|frame| frame.type_name())).expect_err(name);
        assert_eq!(error.code(), code_named(str(&row, "code")), "{name}: {error}");
        // SPEC W-ERR-4: the id of the request to answer.
        let request = row.get("request").and_then(Value::as_u64);
        let told = payload(&bytes, frame_max).ok().and_then(request_of);
        assert_eq!(told.map(|request| request.0), request, "{name}");
    }
}

#[test]
fn unknown_types_match_the_vectors() {
    for row in rows("unknown.json") {
        let bytes = unhex(str(&row, "hex"));
        let payload = payload(&bytes, FRAME_MAX).expect("well-formed");
        assert_eq!(Frame::decode(payload), Ok(None), "{row:?}");
        let unknown = Unknown::read(payload).expect("well-formed");
        assert_eq!(unknown.request.map(|request| request.0), row["request"].as_u64(), "{row:?}");
    }
}

#[test]
fn ids_match_the_vectors() {
    let user = |text: &str| text.parse::<UserId>().unwrap_or_else(|e| panic!("{text}: {e}"));
    for row in rows("ids.json") {
        match str(&row, "spec") {
            "W-ID-1" => {
                assert_eq!(UserId::of(str(&row, "issuer"), str(&row, "subject")), user(str(&row, "user")));
            }
            "W-ID-2" => {
                let users = row["users"].as_array().expect("two users");
                let [a, b] = [&users[0], &users[1]].map(|text| user(text.as_str().expect("hexadecimal")));
                let tenant = row["tenant"].as_u64().and_then(|tenant| u32::try_from(tenant).ok());
                let channel = ChannelId::direct_in(Tenant(tenant.expect("a number")), a, b);
                assert_eq!(channel.to_string(), str(&row, "channel"));
            }
            "W-ID-4" => {
                let read = |text: &str| match str(&row, "type") {
                    "user" => text.parse::<UserId>().map(|id| (id.0.to_vec(), id.to_string())),
                    "channel" => text.parse::<ChannelId>().map(|id| (id.0.to_vec(), id.to_string())),
                    _ => text.parse::<DeviceId>().map(|id| (id.0.to_be_bytes().to_vec(), id.to_string())),
                };
                match row.get("error").and_then(Value::as_str) {
                    Some(wrong) => assert!(read(wrong).is_err(), "{wrong:?}"),
                    None => {
                        let text = str(&row, "text");
                        assert_eq!(read(text), Ok((unhex(str(&row, "hex")), text.to_owned())));
                    }
                }
            }
            "W-ID-5" => {
                let id: MessageId = str(&row, "text").parse().expect("an id");
                let channel = user(str(&row, "channel")).0;
                assert_eq!((num(id.seq.0), id.channel.0), (row["seq"].clone(), channel));
                assert_eq!(
                    (Some(id.ts.0), id.to_string()),
                    (row["ts"].as_u64(), str(&row, "text").to_owned())
                );
            }
            _ => {
                let slot = user(str(&row, "id")).slot();
                assert_eq!(Some(u64::from(slot.0)), row["slot"].as_u64(), "{row:?}");
                for (shards, shard) in row["shard"].as_object().expect("by shard count") {
                    let shards = shards.parse().expect("a number");
                    assert_eq!(Some(u64::from(ShardId::of_slot(slot, shards).0)), shard.as_u64(), "{row:?}");
                }
            }
        }
    }
}

#[test]
fn traces_follow_the_order_rules() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors/traces");
    let mut count = 0;
    for entry in std::fs::read_dir(folder).expect("the folder exists") {
        let name = format!("traces/{}", entry.expect("readable").file_name().to_string_lossy());
        let trace = read(&name);
        let mut order = order::Order::new();
        for (at, step) in trace["steps"].as_array().expect("steps").iter().enumerate() {
            let step = step.as_object().expect("a step");
            let bytes = unhex(str(step, "hex"));
            let payload = payload(&bytes, FRAME_MAX).unwrap_or_else(|error| panic!("{name} {at}: {error}"));
            if let Some(type_name) = step["type"].as_str() {
                let frame = Frame::decode(payload).expect("valid").expect("known");
                assert_eq!(frame.type_name(), type_name, "{name} {at}");
            }
            let done =
                if str(step, "from") == "client" { order.client(payload) } else { order.server(payload) };
            done.unwrap_or_else(|why| panic!("{name}, step {at}: {why}"));
        }
        order.finish().unwrap_or_else(|why| panic!("{name}: {why}"));
        count += 1;
    }
    assert!(count >= 16, "only {count} traces");
}

#[test]
fn the_generator_creates_these_vectors() {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors/make.py");
    let run = std::process::Command::new("python3").arg("-B").arg(script).arg("--check").output();
    // `cargo test` must also work without Python.
    let Ok(run) = run else { return eprintln!("no python3: the generator was not checked") };
    assert!(
        run.status.success(),
        "{}{}",
        String::from_utf8_lossy(&run.stdout),
        String::from_utf8_lossy(&run.stderr)
    );
}
