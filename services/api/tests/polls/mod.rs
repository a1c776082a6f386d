//! Which polls and calls are admitted. The node's tests cover what they do.

use std::time::Duration;

use throng_api::Rate;
use throng_api::limits::REQUESTS_PER_CLIENT;

use crate::rig::Rig;

#[test]
fn polls_that_hold_back_their_bodies_count_for_their_address() {
    let rig = Rig::start();
    let mut held = Vec::new();
    while rig.get("/none", "").status != 429 {
        assert!(held.len() < 4 * REQUESTS_PER_CLIENT, "the address has no limit");
        let token = rig.guest(&format!("guest{}", held.len()), 1);
        let fields = format!("Host: x\r\nAuthorization: Bearer {token}\r\nContent-Length: 100\r\n");
        held.push(rig.connect(&format!("POST /v1/poll HTTP/1.1\r\n{fields}\r\n")));
    }
}

#[test]
fn no_request_begins_after_a_logout_that_its_session_has_missed() {
    // SPEC W-POLL-7.
    let rig = Rig::start();
    let token = rig.guest("guest", 1);
    assert_eq!(rig.send("POST", "/v1/call", &token, None).status, 200);
    assert_eq!(rig.send("POST", "/v1/logout", &token, None).status, 204);
    for (method, path) in [("POST", "/v1/call"), ("POST", "/v1/poll"), ("GET", "/v1/updates")] {
        rig.send(method, path, &token, None).is_problem(401, "token_invalid", "reauthenticate");
    }
}

#[test]
fn a_new_token_gives_its_device_no_new_rate() {
    let rig = Rig::start_with(|options| options.rates.polls.burst = 3);
    let call = |issued_s| rig.send("POST", "/v1/call", &rig.guest("guest", issued_s), None).status;
    assert_eq!([1, 2, 3, 4].map(call), [200, 200, 200, 429]);
}

#[test]
fn all_devices_of_a_user_share_a_rate() {
    let rig = Rig::start_with(|options| {
        options.rates.polls = Rate { every: Duration::from_secs(3_600), burst: 1 };
    });
    let call = |device| rig.send("POST", "/v1/call", &rig.guest_on("guest", device, 1), None).status;
    assert_eq!([1, 2, 3, 4, 5].map(call), [200, 200, 200, 200, 429]);
}
