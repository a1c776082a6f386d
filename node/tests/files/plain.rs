//! Uploads and downloads as curl makes them.

use std::fs;
use std::io::Write;
use std::net::TcpStream;
use std::process::Command;

use serde_json::{Value, json};

use super::{Chat, reply, request};
use crate::rig::PATIENCE;
use crate::settings::saved::as_saved;

impl Chat {
    /// Runs curl as Alice in the chat's directory, with the file `report 1.bin` as its input.
    fn curl(&self, path: &str, arguments: &[&str]) -> Value {
        let mut curl = Command::new("curl");
        curl.args([
            "-sS",
            "--noproxy",
            "*",
            "--max-time",
            &PATIENCE.as_secs().to_string(),
            "--oauth2-bearer",
            &self.alice.token,
        ]);
        curl.arg(format!("http://{}{path}", self.node.websocket())).args(arguments).current_dir(&self.dir);
        let input = fs::File::open(self.dir.path().join("report 1.bin")).expect("it was written");
        let output = curl.stdin(input).output().expect("curl is installed");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        serde_json::from_slice(&output.stdout).unwrap_or_default()
    }
}

#[test]
#[ignore = "needs curl; `./x ci` runs it"]
fn a_form_and_a_pipe_store_only_the_file_and_a_download_has_its_name_in_ci() {
    let mut chat = Chat::start();
    let bytes = b"\r\n--\0\xff".repeat(400_000);
    fs::write(chat.dir.path().join("report 1.bin"), &bytes).expect("written");
    let files = format!("{}/files", chat.channel);
    let form = chat.curl(&files, &["-F", "file=@report 1.bin"]);
    let pipe = chat.curl(&format!("{files}?name=piped.bin"), &["-X", "POST", "-T", "-"]);
    let messages = format!("{}/messages", chat.channel);
    let seq = chat.alice.must("POST", &messages, json!({"files": [form, pipe]}))["seq"].take();
    let links = chat.alice.get(&format!("{messages}/{seq}/files"))["files"].take();
    fs::create_dir(chat.dir.path().join("saved")).expect("a directory");
    for (at, name) in ["report 1.bin", "piped.bin"].into_iter().enumerate() {
        chat.curl(links[at]["url"].as_str().expect("a URL"), &["-OJ", "--output-dir", "saved"]);
        assert!(fs::read(chat.dir.path().join("saved").join(name)).expect(name) == bytes, "{name}");
    }
    let two = chat.curl(&files, &["-F", "a=@report 1.bin", "-F", "b=@report 1.bin"]);
    assert_eq!(two["status"], 400, "the second would be lost");
}

#[test]
fn chunks_that_are_cut_off_or_too_many_are_not_a_file() {
    let chat = Chat::start();
    let send = |chunks: usize, end: &[u8]| {
        let mut stream = TcpStream::connect(chat.node.websocket()).expect("it listens");
        stream.set_read_timeout(Some(PATIENCE)).expect("a socket");
        let head = format!("Host: x\r\nConnection: close\r\nAuthorization: Bearer {}", chat.alice.token);
        let head =
            format!("POST {}/files HTTP/1.1\r\n{head}\r\nTransfer-Encoding: chunked\r\n\r\n", chat.channel);
        let chunk = [b"100000\r\n", &[7; 1 << 20][..], b"\r\n"].concat();
        stream.write_all(&[head.as_bytes(), &chunk.repeat(chunks), end].concat()).expect("sent");
        reply(stream).status
    };
    assert_eq!(send(1, b"0\r\n\r\n"), 201);
    assert_eq!(send(1, b"broken\r\n"), 429);
    assert_eq!(send(32, b"1\r\nx"), 413);
}

#[test]
fn a_json_file_is_a_body_however_it_was_saved() {
    let chat = Chat::start();
    let start = format!("POST {}/messages", chat.channel);
    let post = |kind: &str, body: &[u8]| request(&chat.node, &chat.alice.token, &start, &[kind], body);
    let json = "Content-Type: application/json";
    for body in as_saved(r#"{"text": "Grüße"}"#) {
        post(json, &body).json(201);
    }
    let refusal = post(json, b"{\"text\": \"Gr\xfc\xdfe\"}").json(400).to_string();
    assert!(refusal.contains("line 1 is not valid UTF-8"), "{refusal}");
    assert_eq!(post("Content-Type: image/png", b"\x89PNG").status, 415);
}
