//! Pages of messages.

use throng_client::{Client, Cursor};
use throng_wire::frame::{ChannelClass, Freshness, HistoryPage};
use throng_wire::{ChannelId, Content, Reaction, Seq, UserId};

use crate::{Node, soon};

const NOW: Freshness = Freshness::Linearizable;

async fn alice(node: &Node) -> Client {
    let options = node.options(&format!("ws://{}", node.server.websocket()), "alice");
    Client::connect(options).await.expect("connected")
}

/// The range that a page covers, the numbers of its events, and whether there are more.
fn outline(page: &HistoryPage) -> (u64, u64, Vec<u64>, bool) {
    (page.after.0, page.last.0, page.events.iter().map(|event| event.seq.0).collect(), page.more)
}

#[tokio::test]
async fn one_page_has_the_messages_that_reactions_and_edits_have_buried() {
    let node = Node::start("");
    let client = alice(&node).await;
    let channel = soon(client.open(UserId::of("throng", "bob"))).await.expect("opened").channel;
    for text in ["first", "second"] {
        soon(client.publish(channel, text)).await.expect("stored");
    }
    for round in 0..5 {
        soon(client.edit(channel, Seq(3), format!("edit {round}"))).await.expect("stored");
        let reaction = Reaction { is_added: round % 2 == 0, emoji: "👍" };
        soon(client.publish(channel, Content::reaction(Seq(4), reaction))).await.expect("stored");
    }

    let page = soon(client.newest_messages(channel, 2, NOW)).await.expect("a page");
    assert_eq!(outline(&page), (2, 14, vec![3, 4], true));
    assert_eq!(page.events[0].body, "edit 4");
    assert_eq!(page.changes[1].reactions[0].count, 1);
    let page = soon(client.messages_before(channel, Cursor::after(Seq(3)), 5, NOW)).await.expect("a page");
    assert_eq!(outline(&page), (0, 2, vec![1, 2], false));
    let page = soon(client.messages_after(channel, Cursor::after(Seq(3)), 2, NOW)).await.expect("a page");
    assert_eq!(outline(&page), (3, 14, vec![4], false));
}

/// The pages of a server of version 0.1 are made in the same way.
#[tokio::test]
async fn the_pages_of_an_encrypted_channel_are_made_of_fetched_events() {
    let node = Node::start("");
    let client = alice(&node).await;
    let channel = ChannelId::group([7; 16]).encrypted();
    let members = ["bob", "carol", "dave", "erin"].map(|name| UserId::of("throng", name));
    soon(client.create(channel, ChannelClass::Group, members.into())).await.expect("created");

    let before = async |seq| soon(client.messages_before(channel, Cursor::after(Seq(seq)), 2, NOW)).await;
    let after = async |seq| soon(client.messages_after(channel, Cursor::after(Seq(seq)), 2, NOW)).await;
    for (page, expected) in [
        (before(0).await, (3, 5, vec![4, 5], true)),
        (before(99).await, (3, 5, vec![4, 5], true)),
        (before(2).await, (0, 1, vec![1], false)),
        (before(1).await, (0, 0, vec![], false)),
        (after(1).await, (1, 3, vec![2, 3], true)),
        (after(4).await, (4, 5, vec![5], false)),
        (after(99).await, (5, 5, vec![], false)),
    ] {
        assert_eq!(outline(&page.expect("a page")), expected);
    }
}
