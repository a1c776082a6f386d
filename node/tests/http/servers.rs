//! Accounts on several servers that share a PostgreSQL database, while these servers fail.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Mutex, PoisonError};

use serde_json::{Value, json};
use throng_rig::http;

use crate::rig;

/// People who create accounts at the same time.
const CLIENTS: usize = 3;

/// The client ports of the servers. Each server gets a new one when it starts again.
type Servers = Mutex<Vec<String>>;

/// Sends a request to the servers in turn until one answers it, as a client behind a load balancer does.
fn ask(servers: &Servers, request: (&str, &str), token: &str, body: &Value) -> (u16, Value) {
    static TURN: AtomicUsize = AtomicUsize::new(0);
    let (method, path) = request;
    rig::wait(path, || {
        let server = {
            let servers = servers.lock().unwrap_or_else(PoisonError::into_inner);
            servers[TURN.fetch_add(1, Ordering::Relaxed) % servers.len()].clone()
        };
        let mut client = http::Client::new(server);
        let response = client.ask(method, path, token, Some(body)).ok()?;
        let status = response.status;
        let answer = response.json::<Value>().ok()?;
        (answer["rule"] != "retry").then_some((status, answer))
    })
}

/// Creates an account, logs in on another device and changes the profile. Every step must succeed.
fn use_account(servers: &Servers, name: &str) {
    let account = json!({"name": name, "password": "correct horse battery staple"});
    let (status, created) = ask(servers, ("POST", "/v1/accounts"), "", &account);
    // A server may have failed after it had created the account.
    assert!(matches!(status, 201 | 409), "{created}");
    let (status, login) = ask(servers, ("POST", "/v1/login"), "", &account);
    assert_eq!(status, 200, "{login}");
    let token = login["access_token"].as_str().expect("a token");
    let change = json!({"display_name": format!("{name} II")});
    let (status, profile) = ask(servers, ("PATCH", "/v1/me"), token, &change);
    assert_eq!((status, &profile["display_name"]), (200, &change["display_name"]), "{profile}");
}

/// Ends the clients, also if the test fails.
struct Ending<'a>(&'a AtomicBool);

impl Drop for Ending<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

#[test]
#[ignore = "needs an empty PostgreSQL database in THRONG_TEST_POSTGRES; `./x http` runs it"]
fn people_log_in_while_each_server_fails_on_postgresql() {
    let url = std::env::var("THRONG_TEST_POSTGRES").expect("THRONG_TEST_POSTGRES names an empty database");
    let dir = tempfile::tempdir().expect("a directory");
    let start = rig::cluster_of_three(dir.path(), &format!("[accounts]\ndatabase = \"{url}\"\n"));
    let mut nodes: Vec<_> = (0..3).map(|node| Some(start(node))).collect();
    let address = |node: &Option<rig::Node>| node.as_ref().expect("it runs").websocket();
    let servers = Mutex::new(nodes.iter().map(address).collect::<Vec<_>>());
    let has_ended = AtomicBool::new(false);
    let used = AtomicUsize::new(0);
    std::thread::scope(|scope| {
        for client in 0..CLIENTS {
            let servers = &servers;
            let has_ended = &has_ended;
            let used = &used;
            scope.spawn(move || {
                let numbers = (0..).take_while(|_| !has_ended.load(Ordering::Relaxed));
                for number in numbers {
                    use_account(servers, &format!("user{client}-{number}"));
                    used.fetch_add(1, Ordering::Relaxed);
                }
            });
        }
        let _ending = Ending(&has_ended);
        // Each client finishes at least one account that it began after this call.
        let go_on = || {
            let before = used.load(Ordering::Relaxed);
            rig::wait("people use accounts", || {
                (used.load(Ordering::Relaxed) >= before + 3 * CLIENTS).then_some(())
            });
        };
        go_on();
        for (number, node) in nodes.iter_mut().enumerate() {
            node.take().expect("it runs").kill();
            go_on();
            *node = Some(start(number));
            servers.lock().unwrap_or_else(PoisonError::into_inner)[number] = address(node);
        }
        go_on();
    });
}
