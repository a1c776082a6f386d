//! `./x results`: fills the tables of `docs/results.md` with the figures in `benches/results`.
//!
//! `benches/tables.txt` defines each table. On the page, it is between `<!-- table NAME -->` and `<!-- end -->`, and is
//! followed by the command, the machine and the date of each result that it uses.

use std::path::Path;

use anyhow::{Context, Result};
use serde_json::Value;
use throng_rig::file;
use throng_rig::table::{grouped, median};
use throng_rig::tally::Tally;

const PAGE: &str = "docs/results.md";
const TABLES: &str = "benches/tables.txt";
const BEGIN: &str = "<!-- table ";
const END: &str = "<!-- end -->";

/// Reads the result with a name.
type Source<'a> = &'a dyn Fn(&str) -> Result<Value>;

/// `./x results`.
pub(crate) fn run() -> Result<Tally> {
    file::write(PAGE, current_page(Path::new("."))?)?;
    println!("wrote {PAGE}");
    Ok(Tally::one(true))
}

/// The rule of `./x tidy`: the page shows the committed results.
pub(crate) fn check(root: &Path) -> Result<Vec<String>> {
    let is_stale = file::read(root.join(PAGE))? != current_page(root)?;
    let breach = format!("{PAGE}: a table differs from benches/results; run `./x results`");
    Ok(Vec::from_iter(is_stale.then_some(breach)))
}

fn current_page(root: &Path) -> Result<String> {
    let source = |name: &str| file::json(root.join(format!("benches/results/{name}.json")));
    fill_page(&file::read(root.join(PAGE))?, &file::read(root.join(TABLES))?, &source)
}

fn fill_page(page: &str, tables: &str, source: Source<'_>) -> Result<String> {
    let mut parts = page.split(BEGIN);
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once(" -->").context("the mark of a table does not end")?;
        let (_, after) = rest.split_once(END).with_context(|| format!("the table {name} does not end"))?;
        let template = tables.split("\n== ").find_map(|table| table.strip_prefix(name)?.strip_prefix('\n'));
        let template = template.with_context(|| format!("{TABLES} has no table {name}"))?;
        text += &format!("{BEGIN}{name} -->\n{}{END}{after}", fill_table(template, source)?);
    }
    Ok(text)
}

fn fill_table(template: &str, source: Source<'_>) -> Result<String> {
    let mut parts = template.trim_end().split('{');
    let mut table = parts.next().unwrap_or_default().to_owned();
    let mut origins = Vec::new();
    for part in parts {
        let (field, after) = part.split_once('}').context("a brace is not closed")?;
        let (name, query) = field.split_once(':').with_context(|| format!("{field} names no result"))?;
        let result = source(name)?;
        table += &figure(&result["results"], query).with_context(|| format!("no figure for {field}"))?;
        table += after;
        let origin = origin(name, &result);
        if !origins.contains(&origin) {
            origins.push(origin);
        }
    }
    Ok(format!("{table}\n\n{}", origins.concat()))
}

/// The value for `POINTER;DECIMALS;DIVISOR`, of which the last two are optional.
fn figure(results: &Value, query: &str) -> Option<String> {
    let mut parts = query.split(';');
    let number = match results.pointer(parts.next()?)? {
        Value::String(text) => return Some(text.clone()),
        Value::Array(values) => median(values.iter().map(Value::as_f64).collect::<Option<Vec<_>>>()?),
        value => value.as_f64()?,
    };
    let decimals: usize = parts.next().unwrap_or("0").parse().ok()?;
    let divisor: f64 = parts.next().unwrap_or("1").parse().ok()?;
    let number = number / divisor;
    Some(if decimals == 0 { grouped(number) } else { format!("{number:.decimals$}") })
}

/// A line with the command, the machine and the date of a result.
fn origin(name: &str, result: &Value) -> String {
    let text = |pointer: &str| result.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    let day = text("/date").split('T').next().unwrap_or_default();
    format!(
        "- `{}` on {} cores of {}, [{day}](../benches/results/{name}.json)\n",
        text("/command"),
        result["machine"]["cores"],
        text("/machine/cpu"),
    )
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn filled(cells: &str) -> Result<String> {
        let source = |_: &str| {
            Ok(json!({
                "command": "./x bench a",
                "date": "2027-01-03T17:02:57Z",
                "machine": { "cores": 2, "cpu": "EPYC" },
                "results": { "rates": [3000, 1000, 2500], "ms": 1782 },
            }))
        };
        fill_page(
            "before\n<!-- table t -->\nstale\n<!-- end -->\nafter",
            &format!("\n== t\n{cells}\n"),
            &source,
        )
    }

    #[test]
    fn a_table_gets_medians_scaled_figures_and_its_origin_once() {
        let expected = "before\n<!-- table t -->\n| 2,500 | 1.8 s |\n\n\
            - `./x bench a` on 2 cores of EPYC, [2027-01-03](../benches/results/a.json)\n<!-- end -->\nafter";
        assert_eq!(filled("| {a:/rates} | {a:/ms;1;1000} s |").expect("both figures exist"), expected);
    }

    #[test]
    fn a_figure_that_the_result_lacks_is_an_error() {
        assert!(filled("| {a:/gone} |").is_err());
    }
}
