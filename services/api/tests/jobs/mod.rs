//! The background tasks.

use std::thread::sleep;
use std::time::{Duration, Instant};

use throng_rig::wait::PATIENCE;

use crate::bob;
use crate::rig::Rig;

#[test]
fn the_service_ends_when_a_background_task_panics() {
    let rig = Rig::start();
    bob(&rig);
    assert!(!rig.is_finished());
    rig.break_host();
    let deadline = Instant::now() + PATIENCE;
    while !rig.is_finished() {
        assert!(Instant::now() < deadline, "the service runs on without the task");
        sleep(Duration::from_millis(20));
    }
}
