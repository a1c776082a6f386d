//! A receiver of OTLP/HTTP for tests.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex};

use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::KeyValue;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::trace::v1::Span;
use prost::Message;
use rustls::pki_types::PrivatePkcs8KeyDer;
use rustls::{ServerConfig, ServerConnection, StreamOwned};

use crate::rig::{LOOPBACK, wait};

/// The head of each request in lower case, and its body.
type Requests = Mutex<Vec<(String, ExportTraceServiceRequest)>>;

pub(crate) struct Collector {
    pub(crate) url: String,
    requests: Arc<Requests>,
}

impl Collector {
    pub(crate) fn plain() -> Self {
        Self::start(None)
    }

    /// Returns a collector with TLS, and its certificate.
    pub(super) fn with_tls() -> (Self, String) {
        let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
        let key = PrivatePkcs8KeyDer::from(made.signing_key.serialize_der());
        let config = ServerConfig::builder_with_provider(throng_runtime::tls::provider().into())
            .with_safe_default_protocol_versions()
            .expect("ring has them")
            .with_no_client_auth();
        let config =
            config.with_single_cert(vec![made.cert.der().clone()], key.into()).expect("a matching key");
        (Self::start(Some(Arc::new(config))), made.cert.pem())
    }

    fn start(tls: Option<Arc<ServerConfig>>) -> Self {
        let listener = TcpListener::bind(LOOPBACK).expect("a port");
        let scheme = if tls.is_some() { "https" } else { "http" };
        let url = format!("{scheme}://{}", listener.local_addr().expect("bound"));
        let requests = Arc::<Requests>::default();
        let received = Arc::clone(&requests);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let _closed = match tls.clone().map(|tls| ServerConnection::new(tls).expect("valid settings"))
                {
                    Some(tls) => answer(StreamOwned::new(tls, stream), &received),
                    None => answer(stream, &received),
                };
            }
        });
        Self { url, requests }
    }

    /// Returns the spans of all requests so far.
    pub(crate) fn spans(&self) -> Vec<Span> {
        let requests = self.requests.lock().expect("no panic");
        let resources = requests.iter().flat_map(|(_, request)| &request.resource_spans);
        resources.flat_map(|it| &it.scope_spans).flat_map(|scope| scope.spans.clone()).collect()
    }

    /// Waits for a request. Returns its head, and its spans with the `service.instance.id` of each.
    pub(super) fn first_request(&self) -> (String, Vec<(String, Span)>) {
        let (head, request) =
            wait("a trace arrives", || self.requests.lock().expect("no panic").first().cloned());
        let mut spans = Vec::new();
        for of_resource in request.resource_spans {
            let attributes = of_resource.resource.expect("a resource").attributes;
            let instance = text(&attributes, "service.instance.id").expect("an instance");
            let all = of_resource.scope_spans.into_iter().flat_map(|scope| scope.spans);
            spans.extend(all.map(|span| (instance.to_owned(), span)));
        }
        (head, spans)
    }
}

/// Returns the value of an attribute that is a string.
pub(super) fn text<'a>(attributes: &'a [KeyValue], key: &str) -> Option<&'a str> {
    match attributes.iter().find(|attribute| attribute.key == key)?.value.as_ref()?.value.as_ref()? {
        Value::StringValue(text) => Some(text),
        _ => None,
    }
}

fn answer(stream: impl Read + Write, requests: &Requests) -> io::Result<()> {
    let mut stream = BufReader::new(stream);
    loop {
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            if stream.read_line(&mut head)? == 0 {
                return Ok(());
            }
        }
        let head = head.to_lowercase();
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        let mut body = vec![0; length.expect("a length")];
        stream.read_exact(&mut body)?;
        requests.lock().expect("no panic").push((head, Message::decode(&body[..]).expect("OTLP")));
        stream.get_mut().write_all(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")?;
    }
}
