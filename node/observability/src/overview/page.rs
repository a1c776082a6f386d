//! The files of the operations page. They are part of the program, and the page may load nothing else.

use axum::Router;
use axum::http::header::{self, HeaderName};
use axum::response::{IntoResponse, Response};
use axum::routing::get;

/// Style attributes are allowed because the page sizes its bars with them.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; style-src-attr 'unsafe-inline'; \
                      img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; \
                      frame-ancestors 'none'";

const HTML: &str = "text/html; charset=utf-8";

const RUNBOOK: &str = include_str!("../../../../deploy/runbook.md");

/// Returns the path and the content of a file of `node/page`.
macro_rules! embedded {
    ($name:literal) => {
        (concat!("/", $name), include_str!(concat!("../../../page/", $name)))
    };
}

/// The modules of the page. A test compares this list with the directory.
const SCRIPTS: &[(&str, &str)] = &[
    embedded!("address.js"),
    embedded!("clients.js"),
    embedded!("feed.js"),
    embedded!("figures.js"),
    embedded!("focus.js"),
    embedded!("heat.js"),
    embedded!("histogram.js"),
    embedded!("hlog.js"),
    embedded!("incidents.js"),
    embedded!("latency.js"),
    embedded!("markup.js"),
    embedded!("model.js"),
    embedded!("nodes.js"),
    embedded!("ops.js"),
    embedded!("room.js"),
    embedded!("samples.js"),
    embedded!("selection.js"),
    embedded!("stages.js"),
    embedded!("verdict.js"),
];

pub(super) fn routes() -> Router {
    let fixed =
        |media_type, content: &'static str| get(move || async move { protected(media_type, content) });
    let routes = Router::new()
        .route("/", fixed(HTML, embedded!("ops.html").1))
        .route("/ops.css", fixed("text/css; charset=utf-8", embedded!("ops.css").1))
        .route("/runbook", get(|| async { protected(HTML, with_anchors(RUNBOOK)) }));
    SCRIPTS.iter().fold(routes, |routes, (path, content)| {
        routes.route(path, fixed("text/javascript; charset=utf-8", content))
    })
}

/// Shows Markdown as it is written, with an anchor at each `##` heading for the links of alerts.
fn with_anchors(markdown: &str) -> String {
    let text = markdown.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;");
    let line = |line: &str| match line.strip_prefix("## ") {
        Some(name) => format!("<b id=\"{name}\">{line}</b>\n"),
        None => format!("{line}\n"),
    };
    let head = "<!doctype html><html lang=\"en\"><title>Throng runbook</title>\
                <meta name=\"color-scheme\" content=\"light dark\">";
    format!("{head}<pre style=\"white-space:pre-wrap\">{}</pre>", text.lines().map(line).collect::<String>())
}

/// Returns a response that other sites can neither embed nor load as a script.
pub(super) fn protected(media_type: &'static str, body: impl IntoResponse) -> Response {
    let headers = [
        (header::CONTENT_TYPE, media_type),
        (header::CONTENT_SECURITY_POLICY, POLICY),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::CACHE_CONTROL, "no-store"),
        (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
    ];
    (headers, body).into_response()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_runbook_gets_anchors_and_is_escaped() {
        let page = with_anchors("## ThrongNodeDown\nRun `x <y>`.");
        assert!(page.contains("<b id=\"ThrongNodeDown\">## ThrongNodeDown</b>\nRun `x &lt;y>`."), "{page}");
    }
}
