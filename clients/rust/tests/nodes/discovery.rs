//! One URL, lists of gateways, and moves between them.

use std::sync::atomic::Ordering;

use throng_client::Client;
use throng_rig::server::{Server, own_listener};
use throng_rig::{http, wait::wait};

use crate::proxy::{Proxy, Upgrades};
use crate::{Node, Notes, PATIENCE, disconnects, list, reaches, soon};

fn websocket(server: &Server) -> [String; 1] {
    [format!("ws://{}", server.websocket())]
}

#[tokio::test]
async fn one_url_leads_to_a_gateway_of_the_region_with_a_ticket_and_to_the_next_when_it_is_killed() {
    let node = Node::start("[discovery]\nrequire_ticket = true\n");
    let mut gateway = node.gateway(&["--region", "far-away"]);
    let are_listed = || {
        let answer = http::poll::<serde_json::Value>(gateway.websocket(), "/v1/discover");
        answer.is_some_and(|answer| answer["gateways"][1].is_object())
    };
    wait("both gateways are listed", PATIENCE, are_listed).expect("in time");
    // The gateway that will be killed is also the only URL. Without its certificate, QUIC fails.
    let mut options = node.options(&format!("http://{}", gateway.websocket()), "alice");
    options.region = Some("far-away".into());
    options.roots = throng_client::Roots::Files(Vec::new());
    options.better_transport_after = std::time::Duration::from_millis(200);
    // On a busy machine, polls or the second gateway of the list can win a race.
    let client = soon(async {
        loop {
            let client = Client::connect(options.clone()).await.expect("connected");
            let route = client.route().borrow().clone();
            if route
                .list
                .gateways
                .first()
                .is_some_and(|first| route.endpoint.iter().any(|at| first.endpoints.contains(at)))
            {
                assert_eq!(route.list.gateways[0].region, "far-away");
                break client;
            }
        }
    })
    .await;
    let mut notes = Notes::open(&client).await;
    notes.talk(&client, "before").await;
    gateway.process.kill();
    let begin = std::time::Instant::now();
    notes.talk(&client, "after").await;
    println!("resumed and caught up after {:?}", begin.elapsed());
    reaches(&client, &websocket(&node.server)[0]).await;

    // A new run has the list but no ticket, and gets one from a listed gateway.
    options.gateways = client.route().borrow().list.clone();
    Client::connect(options).await.expect("connected again");
}

#[tokio::test]
async fn a_stored_list_serves_while_discovery_hangs_but_only_for_its_own_url() {
    let node = Node::start("");
    let deaf = own_listener();
    let url = format!("http://{}", deaf.local_addr().expect("bound"));
    let mut options = node.options(&url, "alice");
    options.gateways =
        list(&url, &[&[format!("ws://{}", deaf.local_addr().expect("bound"))], &websocket(&node.server)]);
    let (client, notices) = Client::connect_with_notices(options.clone()).await.expect("connected");
    assert_eq!(disconnects(client, notices).await, 0);

    drop(deaf);
    options.gateways.url = "http://another.example:80".into();
    options.connect_timeout = std::time::Duration::from_secs(1);
    Client::connect(options).await.expect_err("the token must not reach another cluster");
}

#[tokio::test]
async fn a_gateway_that_has_sent_retry_after_is_left_alone() {
    let node = Node::start("");
    let full =
        Proxy::start(&node.server, Upgrades::Answer("503 Service Unavailable\r\nRetry-After: 100")).await;
    let free = Proxy::start(&node.server, Upgrades::Pass).await;
    let mut options = node.options(&free.urls[2], "alice");
    options.gateways = list(&free.urls[2], &[&full.urls[1..], &free.urls[1..2]]);
    let client = Client::connect(options).await.expect("connected");
    let mut notes = Notes::open(&client).await;
    free.cut.send_replace(());
    notes.talk(&client, "after the cut").await;
    let seen = [&full, &free].map(|proxy| proxy.upgrades_seen.load(Ordering::Relaxed));
    assert!(seen[0] == 1 && seen[1] >= 2, "{seen:?}");
}

#[tokio::test]
async fn a_client_follows_the_address_that_a_full_gateway_names() {
    let node = Node::start("");
    let [there] = websocket(&node.server);
    let answer = format!("503 Service Unavailable\r\nRetry-After: 100\r\nLocation: {there}/v1/ws");
    let full = Proxy::start(&node.server, Upgrades::Answer(answer.leak())).await;
    let client = Client::connect(node.options(&full.urls[2], "alice")).await.expect("connected");
    reaches(&client, &there).await;
}

#[tokio::test]
async fn after_goaway_a_client_moves_along_its_list_without_a_gap() {
    let node = Node::start("");
    let gateway = node.gateway(&[]);
    let url = format!("http://{}", throng_rig::server::own_address());
    let mut options = node.options(&url, "alice");
    options.gateways = list(&url, &[&websocket(&gateway), &websocket(&node.server)]);
    let (client, notices) = Client::connect_with_notices(options).await.expect("connected");
    let mut notes = Notes::open(&client).await;
    let mut drain = crate::throng();
    drain.args(["drain", "--after", "5", "--ops", &gateway.ops(), "--data-dir"]).arg(&node.server.data);
    let _drain = throng_rig::process::Process::start_quiet(&mut drain).expect("it starts");
    reaches(&client, &websocket(&node.server)[0]).await;
    notes.talk(&client, "after the move").await;
    assert_eq!(disconnects(client, notices).await, 0);
}

#[tokio::test]
async fn an_empty_answer_drops_a_stored_list_only_after_its_expiry() {
    let node = Node::start("");
    // A gateway names no address to a client that has reached it through a proxy.
    let proxy = Proxy::start(&node.server, Upgrades::Pass).await;
    let url = &proxy.urls[2];
    let given_up = [format!("ws://{}", throng_rig::server::own_address())];
    for (expires_s, kept) in [(u64::MAX, 1), (0, 0)] {
        let mut options = node.options(url, "alice");
        options.gateways = throng_client::GatewayList { expires_s, ..list(url, &[&given_up]) };
        let client = Client::connect(options).await.expect("connected");
        let mut route = client.route();
        let list = soon(route.wait_for(|route| route.list.is_withdrawn)).await.expect("open").list.clone();
        assert_eq!(list.gateways.len(), kept);
        assert_eq!(throng_client::GatewayList::from_json(&list.to_json()), list);
    }
}
