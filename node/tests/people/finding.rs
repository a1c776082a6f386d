//! Searches for people and groups that have more hits than fit on a page.

use serde_json::{Value, json};

use super::on_sqlite;
use crate::channels::Person;
use crate::integrations::text;
use crate::rig::Node;

/// Follows `next`, and returns the items of each page.
fn pages(person: &mut Person, path: &str, field: &str) -> Vec<Vec<Value>> {
    let mut pages = Vec::new();
    let mut cursor = Some(String::new());
    while let Some(from) = cursor {
        assert!(pages.len() < 10, "the pages do not end");
        let page = person.get(&format!("{path}&cursor={from}"));
        assert_eq!(page["complete"], Value::Null, "{page}");
        pages.push(page[field].as_array().expect("a list").clone());
        cursor = page["next"].as_str().map(str::to_owned);
    }
    pages
}

/// Checks the sizes of pages, and that no item is on two of them.
#[track_caller]
fn assert_sizes(pages: &[Vec<Value>], sizes: &[usize]) {
    assert_eq!(Vec::from_iter(pages.iter().map(Vec::len)), sizes);
    let distinct = std::collections::BTreeSet::from_iter(pages.iter().flatten().map(Value::to_string));
    assert_eq!(distinct.len(), sizes.iter().sum::<usize>());
}

#[test]
fn namesakes_are_on_further_pages() {
    on_sqlite(namesakes);
}

pub(super) fn namesakes(node: &Node, alice: &mut Person) {
    let mut kim = Person::log_in(node, "kim");
    kim.must("PATCH", "/v1/me", json!({"display_name": "Patricia Smith"}));
    for number in 0..20 {
        kim.must(
            "POST",
            "/v1/bots",
            json!({"name": format!("smith{number}-bot"), "display_name": "Patrick Smith"}),
        );
    }
    assert_sizes(&pages(alice, "/v1/users?q=Smith+Pat", "users"), &[20, 1]);
    assert_sizes(&pages(alice, "/v1/admin/people?q=Smith+Pat", "people"), &[21]);
    assert_sizes(&pages(alice, "/v1/admin/people?q=smith1", "people"), &[11]);
    assert_eq!(pages(alice, "/v1/users?q=smith+patricia", "users")[0][0]["name"], "kim");
    assert_eq!(alice.get("/v1/users?q=p"), json!({"users": [], "complete": false}));
    assert_eq!(alice.ask("GET", "/v1/users?q=pat&cursor=x", None).0, 422);

    for number in 0..21 {
        let group = kim.must("POST", "/v1/channels", json!({"class": "open"}));
        let settings = json!({"name": format!("Chess club {number}"), "listed": true});
        kim.must("PATCH", &format!("/v1/channels/{}", text(&group["id"])), settings);
    }
    for query in ["club+chess", ""] {
        assert_sizes(&pages(alice, &format!("/v1/directory?q={query}"), "groups"), &[20, 1]);
    }
}
