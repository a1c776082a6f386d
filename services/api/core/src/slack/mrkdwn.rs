//! Slack's markup as Markdown. Mattermost's is Markdown already, and stays as it is, except that `*this*` and headings become bold.
//!
//! A search for the end of a span stops at the next character that could begin one, so the time is linear.

/// The names of emoji that alerts often have.
const EMOJI: [(&str, &str); 16] = [
    (":+1:", "👍"),
    (":bell:", "🔔"),
    (":boom:", "💥"),
    (":exclamation:", "❗"),
    (":fire:", "🔥"),
    (":heavy_check_mark:", "✔️"),
    (":information_source:", "ℹ️"),
    (":large_green_circle:", "🟢"),
    (":large_yellow_circle:", "🟡"),
    (":red_circle:", "🔴"),
    (":rocket:", "🚀"),
    (":rotating_light:", "🚨"),
    (":tada:", "🎉"),
    (":warning:", "⚠️"),
    (":white_check_mark:", "✅"),
    (":x:", "❌"),
];

pub(super) fn markdown(text: &str) -> String {
    let inline = |text: &str| outside(text, "`", prose, str::to_owned);
    outside(text, "```", inline, fenced).replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

/// A link, or only its address or its label if the other is empty.
pub(super) fn link(label: &str, url: &str) -> String {
    let url = url.trim().replace(' ', "%20").replace('(', "%28").replace(')', "%29");
    match label {
        "" => url,
        _ if url.is_empty() => label.to_owned(),
        _ => format!("[{label}]({url})"),
    }
}

/// Converts the text outside pairs of a mark, and the code within them.
fn outside(text: &str, mark: &str, convert: impl Fn(&str) -> String, code: fn(&str) -> String) -> String {
    let mut rest = text;
    let mut out = String::new();
    while let Some((before, (within, after))) =
        rest.split_once(mark).and_then(|(before, rest)| Some((before, rest.split_once(mark)?)))
    {
        out += &convert(before);
        // A fence needs its own lines.
        let is_block = mark.len() > 1 && within.contains('\n');
        let lead = if is_block && !out.is_empty() && !out.ends_with('\n') { "\n" } else { "" };
        let trail = if is_block && !after.is_empty() && !after.starts_with('\n') { "\n" } else { "" };
        out.extend([lead, mark, &code(within), mark, trail]);
        rest = after;
    }
    out + &convert(rest)
}

/// In Slack, code begins right after the fence. Markdown would take its first line for the name of a language.
fn fenced(code: &str) -> String {
    match code.split_once('\n') {
        Some((first, _)) if !code.ends_with('\n') || !first.trim().chars().all(char::is_alphanumeric) => {
            format!("\n{}\n", code.trim_matches('\n'))
        }
        _ => code.to_owned(),
    }
}

fn prose(text: &str) -> String {
    let text = links(&doubled(&doubled(text, '*'), '~'));
    let text = Vec::from_iter(text.split('\n').map(heading)).join("\n");
    EMOJI
        .iter()
        .fold(text, |text, (name, emoji)| if text.contains(name) { text.replace(name, emoji) } else { text })
}

/// Chats have no headings. A single `#` may begin a comment.
fn heading(line: &str) -> String {
    let title = line.strip_prefix("##").and_then(|rest| rest.trim_start_matches('#').strip_prefix(' '));
    title.map_or_else(|| line.to_owned(), |title| format!("**{}**", title.trim().replace("**", "")))
}

/// Doubles the single marks around words.
fn doubled(text: &str, mark: char) -> String {
    let is_edge =
        |letter: Option<char>| letter.is_none_or(|it| it != mark && it != '/' && !it.is_alphanumeric());
    let mut rest = text;
    let mut out = String::new();
    while let Some((before, after)) = rest.split_once(mark) {
        out += before;
        let span = after.split_once(mark).filter(|(words, after)| {
            let is_tight = !words.is_empty() && words.trim() == *words && !words.contains('\n');
            is_tight && is_edge(out.chars().next_back()) && is_edge(after.chars().next())
        });
        out.push(mark);
        out.extend(span.map(|(words, _)| format!("{mark}{words}{mark}{mark}")));
        rest = span.map_or(after, |(_, after)| after);
    }
    out + rest
}

/// Converts `<url|label>`, `<!here>`, `<@user>` and `<#channel|name>`. None of them mentions anyone.
fn links(text: &str) -> String {
    let convert = |part: &str| {
        let (within, after) = part.split_once('>')?;
        let (target, label) = within.split_once('|').unwrap_or((within, ""));
        let shown = match target.strip_prefix(['!', '@', '#']) {
            Some(name) if label.is_empty() => {
                format!("{}{name}", if target.starts_with('#') { '#' } else { '@' })
            }
            Some(_) => label.to_owned(),
            None if ["http://", "https://", "mailto:"].iter().any(|it| target.starts_with(it)) => {
                link(label, target)
            }
            None => return None,
        };
        Some(shown + after)
    };
    let mut parts = text.split('<');
    let first = parts.next().map(str::to_owned);
    first.into_iter().chain(parts.map(|part| convert(part).unwrap_or_else(|| format!("<{part}")))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_converted_outside_code() {
        for (slack, expected) in [
            ("*disk* is ~ok~ _full_ :fire:", "**disk** is ~~ok~~ _full_ 🔥"),
            (
                "<https://a.example/?a=1&amp;b=(2)|graph> <https://b.example>",
                "[graph](https://a.example/?a=1&b=%282%29) https://b.example",
            ),
            ("#### Build\n#7", "**Build**\n#7"),
            ("<!here> 1 &lt; 2 <!date^1^{date}|today>", "@here 1 < 2 today"),
            ("log: ```a *b*\nc``` end", "log: \n```\na *b*\nc\n```\n end"),
        ] {
            assert_eq!(markdown(slack), expected);
        }
        for same in
            ["**bold** ~~gone~~", "2*3*4 * x *", "`*a*` <nil> a < b", "```sh\n*a*\n```", "/var/*/log/*", "*é"]
        {
            assert_eq!(markdown(same), same);
        }
    }
}
