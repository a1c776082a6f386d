//! A filled directory is one that a node could have written.

use std::process::{Command, Output};

use throng_router_core::machines::{Machines, MemoryLimits, first_replicas};
use throng_storage::OpenOptions;
use throng_storage_core::state::{StateRead, Table};
use throng_wire::ids::{ChannelId, MemberNo, NodeId, Seq, ShardId};

#[test]
fn the_machines_serve_a_filled_directory() {
    let dir = tempfile::tempdir().expect("a directory");
    let fill = |messages| -> Output {
        let mut command = Command::new(env!("CARGO_BIN_EXE_throng-reads"));
        command
            .arg("fill")
            .arg(dir.path())
            .args([messages, "3"])
            .output()
            .expect("the program was just built")
    };
    assert!(!fill("1500").status.success(), "each channel has a multiple of 1,000");
    let filled = fill("3000");
    assert!(filled.status.success(), "{filled:?}");
    assert!(!fill("3000").status.success(), "existing data is never changed");

    let opened = throng_storage::open(dir.path(), &OpenOptions::new([1; 16], NodeId(1), 64)).expect("opened");
    let rows = opened.state.scan(Table::Events, &[0], &[0xff], usize::MAX).expect("readable");
    assert_eq!(rows.len(), 3 * 1_002, "each channel has two JOINED events");
    let memory = MemoryLimits::default();
    let mut machines = Machines::load(opened.state, &first_replicas(64), 1, memory).expect("loaded");
    for (key, _) in rows.iter().step_by(1_002) {
        let channel = ChannelId(key[6..22].try_into().expect("an id"));
        assert_eq!(machines.applied(ShardId::of_channel(&channel, 64)).index, 0, "the log is empty");
        let page = machines.read_page(&channel, MemberNo(2), (Seq(952), true), 50, 1 << 16).expect("a page");
        assert_eq!((page.head, page.messages, page.events.len()), (Seq(1_002), 950, 50));
    }
}
