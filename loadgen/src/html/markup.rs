//! Small pieces of HTML. Arguments are markup, so callers escape text that comes from outside.

/// Escapes text for an element or a quoted attribute.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

/// A section whose heading is a question and its answer.
pub(super) fn section(question: &str, answer: &str, body: &str) -> String {
    format!("<section><h2><span>{question}</span> {answer}</h2>\n{body}</section>\n")
}

/// A wide column and a narrow one.
pub(super) fn split(wide: &str, narrow: &str) -> String {
    format!("<div class=\"split\"><div>{wide}</div><div>{narrow}</div></div>\n")
}

pub(super) fn table(titles: &[&str], rows: impl IntoIterator<Item = String>) -> String {
    let titles =
        titles.iter().map(|title| format!("<th scope=\"col\">{title}</th>")).collect::<Vec<_>>().concat();
    format!("<table><thead><tr>{titles}</tr></thead><tbody>\n{}</tbody></table>\n", String::from_iter(rows))
}

pub(super) fn row(name: &str, cells: &[String]) -> String {
    let cells = cells.iter().map(|cell| format!("<td>{cell}</td>")).collect::<Vec<_>>().concat();
    format!("<tr><th scope=\"row\">{name}</th>{cells}</tr>\n")
}

/// A list of names with a prominent value each.
pub(super) fn figures(items: &[(String, String)]) -> String {
    let items = items.iter().map(|(name, value)| format!("<div><dt>{name}</dt><dd>{value}</dd></div>"));
    format!("<dl>{}</dl>\n", items.collect::<Vec<_>>().concat())
}

/// Converts an identifier such as `local_sync` into `Local sync`.
pub(super) fn title(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    escape(&first.chain(letters).collect::<String>().replace('_', " "))
}
