//! Files that are only links.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::os::unix::net::UnixListener;
use std::sync::{Arc, Mutex};

use serde_json::json;

use super::{Export, assert_has, claim, import, refuse, said, start, with};
use crate::path;

/// Starts a server of files, and returns its origin and the paths that were requested. `/busy` and `/hasty` fail once.
fn host(elsewhere: &str) -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let origin = format!("http://{}", listener.local_addr().expect("bound"));
    let requests = Arc::new(Mutex::new(Vec::new()));
    let seen = Arc::clone(&requests);
    let elsewhere = format!("302 X\r\nLocation: {elsewhere}/file");
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let head = Vec::from_iter(
                BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()),
            );
            let Some(target) = head.first().and_then(|line| line.split([' ', '?']).nth(1)) else { continue };
            let mut seen = seen.lock().expect("no panic");
            let status = match target {
                "/busy" if !seen.iter().any(|earlier| earlier == target) => "503 X",
                "/hasty" if !seen.iter().any(|earlier| earlier == target) => "429 X\r\nRetry-After: 0",
                "/file" | "/busy" | "/hasty" => "200 OK",
                "/moved" => "302 X\r\nLocation: /file",
                "/elsewhere" => &elsewhere,
                "/login" => "200 OK\r\nContent-Type: text/html",
                _ => "404 X",
            };
            seen.push(target.to_owned());
            let _ = write!(stream, "HTTP/1.1 {status}\r\nContent-Length: 4\r\nConnection: close\r\n\r\nsoup");
        }
    });
    (origin, requests)
}

#[test]
fn linked_files_are_fetched_only_on_request_and_only_from_allowed_hosts() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let (other, unwanted) = host("");
    let (origin, requests) = host(&other);
    let files = ["moved", "busy", "gone", "login", "elsewhere"]
        .map(|name| json!({"name": name, "url_private": format!("{origin}/{name}?t=secret")}));
    let export =
        Export::of_slack(json!([with(said("U1", 0, "files"), json!({"files": files}))])).zip(dir.path());
    let folder = dir.path().join("fetched");
    assert_has(&import(&node, &export, &["--dry-run"]), &["files 5 0 5", "see --fetch-files"]);
    assert_has(
        &import(&node, &export, &["--dry-run", "--fetch-files", path(&folder)]),
        &["files 5 0 5", "public address"],
    );
    assert!(requests.lock().expect("no panic").is_empty());

    let flags = ["--fetch-files", path(&folder), "--private-origin", &origin];
    refuse(&node, &export, &flags, &["\"busy\"", "503", "try again"]);
    assert_has(&import(&node, &export, &flags), &["files 5 2 3", "2, its link no longer leads to it"]);
    assert_eq!(
        *requests.lock().expect("no panic"),
        ["/moved", "/file", "/busy", "/busy", "/gone", "/login", "/elsewhere"]
    );
    assert!(unwanted.lock().expect("no panic").is_empty(), "a redirect gets the same guard");
    let mut ann = claim(&node, "ann");
    let (general, _) = ann.await_chat("general");
    let message = &ann.messages(&general)[0];
    assert_eq!(message["text"], "files\n📎 gone\n📎 login\n📎 elsewhere");
    assert_eq!([&message["files"][1]["name"], &message["files"][1]["size"]], [&json!("busy"), &json!(4)]);

    // An export whose token is revoked would lose all its files for good.
    let linking = |text: &str, name: &str| {
        let files = json!([{"name": name, "url_private": format!("{origin}/{name}")}]);
        Export::of_slack(json!([]))
            .with_json("channels.json", json!([{"id": "C2", "name": "more", "members": ["U1"]}]))
            .with_json(
                "more/2016-01-14.json",
                json!([said("U1", 0, text), with(said("U1", 1, ""), json!({"files": files}))]),
            )
            .zip(dir.path())
    };
    let folder = dir.path().join("fetched again");
    let flags = ["--fetch-files", path(&folder), "--private-origin", &origin];
    refuse(&node, &linking("first", "login"), &flags, &["no link leads to its file", "revoked"]);
    fs::remove_dir_all(&folder).expect("removed");
    assert_has(
        &import(&node, &linking("first", "hasty"), &[&flags[..], &["--dry-run"]].concat()),
        &["files 1 1 0"],
    );

    // A socket cannot be opened, so this import ends after its first message. Reading back finds that it was another one.
    let fetched = fs::read_dir(&folder).expect("there").flatten().next().expect("a file").path();
    let socket = dir.path().join("socket");
    let _listener = UnixListener::bind(&socket).expect("bound");
    fs::rename(socket, &fetched).expect("renamed");
    refuse(&node, &linking("first", "hasty"), &flags, &["the file \"hasty\""]);
    fs::remove_file(fetched).expect("removed");
    refuse(&node, &linking("other", "hasty"), &flags, &["on the server differs from the export"]);
    import(&node, &linking("first", "hasty"), &flags);
    ann.await_chat("more");
}
