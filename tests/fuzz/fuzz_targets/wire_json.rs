//! The JSON form. Any text is read without a panic. An accepted one is a valid frame, whose own JSON form is the same frame.

#![no_main]

use libfuzzer_sys::fuzz_target;
use throng_wire::limits::TEXT_MAX;
use throng_wire::{Code, Epoch, Frame};
use throng_wire_json::{read, write};

fuzz_target!(|data: &[u8]| {
    match read(data, Epoch(1)) {
        Ok(payload) => {
            let frame = Frame::decode(&payload).expect("a valid frame").expect("of a known type");
            match read(write(&frame).as_bytes(), Epoch(2)) {
                Ok(again) => assert_eq!(again, payload),
                Err(error) => assert_eq!(error.code, Code::LIMIT, "only defaults can make it too long"),
            }
        }
        Err(error) => assert!(error.code.info().is_some() && error.detail.len() <= TEXT_MAX),
    }
});
