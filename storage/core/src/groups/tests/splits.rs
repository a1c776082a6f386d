//! A node that has missed a split. The simulator covers whole splits, which need the router.

use core::time::Duration;

use raft::eraftpb::MessageType::{self, MsgHeartbeat, MsgRequestPreVote};
use throng_base::Instant;
use throng_wire::ids::{NodeId, ShardId};
use throng_wire::peer::{RaftBatch, RaftMessage};

use crate::entry::Mark;
use crate::groups::limits::NO_REPLICA;
use crate::groups::{GroupsConfig, GroupsOutput, NoLog, RaftGroups, RecoveredGroup};

const CHILD: ShardId = ShardId(1);

/// Node 1 of three, with this record of the unborn group.
fn start(mark: Option<Mark>) -> RaftGroups {
    let unborn = RecoveredGroup { mark, ..RecoveredGroup::empty(CHILD) }.unborn(true);
    let config = GroupsConfig::new(NodeId(1), [1, 2, 3].map(NodeId).into(), 2);
    let found = vec![RecoveredGroup::passive(ShardId(0)), unborn];
    RaftGroups::new(config, 1, Instant::ZERO, found, Box::new(NoLog)).expect("a possible past")
}

/// Passes a message of node 2, and returns the answers.
fn ask(groups: &mut RaftGroups, kind: MessageType, term: u64) -> Vec<RaftMessage> {
    let message =
        RaftMessage { shard: CHILD, kind: kind as u32, from: 2, to: 1, term, ..RaftMessage::default() };
    groups.handle_peer(groups.now, NodeId(2), RaftBatch { messages: vec![message] });
    let mut answers = Vec::new();
    while let Some(output) = groups.poll_output() {
        if let GroupsOutput::Persist { token, .. } = output {
            groups.handle_persisted(groups.now, token);
        } else if let GroupsOutput::Send { batch, .. } = output {
            answers.extend(batch.messages);
        }
    }
    answers
}

#[test]
fn a_voter_that_has_missed_a_split_votes_once_its_leader_is_gone() {
    let mut groups = start(Some(Mark { replica: NO_REPLICA, ..Mark::default() }));
    groups.carry(0..2);
    assert_eq!(ask(&mut groups, MsgHeartbeat, 1), [], "its shard is still in the other group");
    groups.carry(0..1);
    assert_eq!(ask(&mut groups, MsgHeartbeat, 1).len(), 1);
    assert!(!groups.may_carry(0..2), "a snapshot from before the split would overlap it");
    assert_eq!(ask(&mut groups, MsgRequestPreVote, 2), []);
    (0..50).for_each(|_| groups.handle_timeout(groups.now + Duration::from_millis(20)));
    assert!(matches!(
        ask(&mut groups, MsgRequestPreVote, 2)[..],
        [RaftMessage { reject: false, suspect: 0, .. }]
    ));
}

#[test]
fn with_a_new_disk_it_votes_as_a_suspect() {
    assert!(matches!(ask(&mut start(None), MsgRequestPreVote, 2)[..], [RaftMessage { suspect: 1.., .. }]));
}
