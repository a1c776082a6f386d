//! A web site on loopback, which records what it is asked.

use std::io::{BufRead, BufReader, Cursor, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use image::{ImageFormat, Rgb, RgbImage};

pub(super) struct Site {
    pub(super) address: String,
    /// The head of the request on each connection. It is empty if that has begun with TLS.
    heads: Arc<Mutex<Vec<String>>>,
}

impl Site {
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let site = Self { address: listener.local_addr().expect("bound").to_string(), heads: Arc::default() };
        let heads = Arc::clone(&site.heads);
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let head = head_of(&stream);
                heads.lock().expect("no panic").push(head.clone());
                if let Some(target) = head.split(' ').nth(1) {
                    let _ = stream.write_all(&answer(target)); // the node may have read enough
                }
            }
        });
        site
    }

    pub(super) fn url(&self, target: &str) -> String {
        format!("http://{}{target}", self.address)
    }

    /// Returns the requests since the last call.
    pub(super) fn take_heads(&self) -> Vec<String> {
        std::mem::take(&mut self.heads.lock().expect("no panic"))
    }

    /// Does the same with only their paths.
    pub(super) fn take_paths(&self) -> Vec<String> {
        let path = |head: &String| head.split([' ', '?']).nth(1).unwrap_or("TLS").to_owned();
        self.take_heads().iter().map(path).collect()
    }
}

fn head_of(stream: &TcpStream) -> String {
    let mut reader = BufReader::new(stream);
    if !reader.fill_buf().is_ok_and(|first| first.starts_with(b"GET")) {
        return String::new();
    }
    Vec::from_iter(reader.lines().map_while(Result::ok).take_while(|line| !line.is_empty())).join("\n")
}

/// The query of `/moved` is the place to which it leads, and that of `/page` is its picture.
fn answer(target: &str) -> Vec<u8> {
    const HTML: &str = "Content-Type: text/html; charset=windows-1252";
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let filler = |bytes| vec![b' '; bytes];
    match path {
        "/moved" => response(302, &format!("Location: {query}\r\nSet-Cookie: visitor=1"), b""),
        "/circle" => response(302, &format!("Location: {target}"), b""),
        "/page" => {
            let tags = format!(
                "<meta property=og:description content='High &amp; low'><meta property=og:site_name content=Harbour>\
                 <meta property=og:image content='{query}'>"
            );
            response(200, HTML, &[&b"<title>Mar\xe9es</title>"[..], tags.as_bytes()].concat())
        }
        "/long" => response(200, HTML, &[b"<title>Early</title>".to_vec(), filler(2 << 20)].concat()),
        "/late" => response(200, HTML, &[filler(1 << 20), b"<title>Late</title>".to_vec()].concat()),
        "/text" => response(200, "Content-Type: text/plain", b"<title>Text</title>"),
        "/picture" => response(200, "Content-Type: image/png", &picture()),
        "/huge" => response(200, "Content-Type: image/png", &[picture(), filler(4 << 20)].concat()),
        "/damaged" => response(200, "Content-Type: image/png", &picture()[..60]),
        "/drawing" => response(200, "Content-Type: image/svg+xml", b"<svg onload='alert(1)'/>"),
        _ => response(404, HTML, b"<title>Not found</title>"),
    }
}

fn response(status: u16, fields: &str, body: &[u8]) -> Vec<u8> {
    let head = format!("HTTP/1.1 {status} X\r\n{fields}\r\nContent-Length: {}\r\n\r\n", body.len());
    [head.as_bytes(), body].concat()
}

fn picture() -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    RgbImage::from_pixel(800, 20, Rgb([0, 0, 200])).write_to(&mut bytes, ImageFormat::Png).expect("encoded");
    bytes.into_inner()
}
