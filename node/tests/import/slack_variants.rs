//! What old workspaces, Enterprise Grids and the export tools of others do differently.

use serde_json::{Value, json};

use super::{Export, assert_has, claim, import, said, start, ts, with};
use crate::integrations::text;
use crate::path;
use crate::rig::wait;

fn by_a_tool() -> Export {
    let user = |id, name: &str, more| {
        with(
            json!({"id": id, "name": name, "team_id": "T1", "profile": {"email": format!("{name}@example.org")}}),
            more,
        )
    };
    let users = json!([
        user("U0", "ann", json!({"deleted": true})),
        user("U1", "ann", json!({})),
        user("U2", "ben", json!({})),
        user("U3", "cat", json!({})),
        user("U4", "olga", json!({"team_id": "T9", "enterprise_user": {"enterprise_id": "E9"}})),
    ]);
    let channels = json!([
        {"id": "C1", "name": "general", "members": null},
        {"id": "C2", "name": "old", "members": [], "is_archived": true},
        {"id": "C3", "name": "secret", "members": null, "is_private": true},
        {"id": "C4", "name": "forgotten", "members": [], "is_archived": true},
        {"id": "G1", "name": "mpdm-three", "members": null, "is_mpim": true},
        {"id": "D1", "name": "", "user": "U2", "is_im": true},
    ]);
    let file = |id, name| json!([{"id": id, "name": name}]);
    let general = json!([
        said("U2", 0, "cut HALF, whole WHOLE"),
        said("U1", 1, "`curl <https://a.example/x>` <https://a.example|a.example> <tel:+4912|+49 12>"),
        with(
            said("U1", 2, ""),
            json!({"attachments": [{"is_share": true, "text": "forwarded", "files": file("F1", "a: b.txt")}]})
        ),
        with(said("U1", 3, "a day"), json!({"files": file("F2", "2016-01-14.json")})),
        with(said("U3", 4, ""), json!({"subtype": "channel_leave"})),
    ]);
    let general = general.to_string().replace("HALF", r"\ud83d").replace("WHOLE", r"\ud83d\ude00");
    let reacted = with(said("U2", 1, "later"), json!({"reactions": [{"name": "tada", "users": ["U2"]}]}));
    let all_three = json!([said("U1", 0, "one"), said("U2", 1, "two"), said("U3", 2, "three")]);
    Export::default()
        .with_json("users.json", users)
        .with_json("channels.json", channels)
        .with("groups.json", "null")
        .with("general/2016-01-14.json", general)
        .with_json("general/canvas_in_the_conversation.json", json!([{"id": "F3"}]))
        .with("general/attachments/F1-a_ b.txt", "soup")
        .with("__uploads/F2/2016-01-14.json", "no list")
        .with_json("old/2016-01-14.json", json!([said("U1", 0, "earlier"), reacted]))
        .with_json("secret/2016-01-14.json", json!([said("U1", 0, "with Ann"), said("U2", 1, "without Ann")]))
        .with_json("forgotten/2016-01-14.json", json!([{"bot_id": "B1", "ts": ts(0), "text": "an alert"}]))
        .with_json("mpdm-three/2016-01-14.json", all_three)
        .with_json("D1/2016-01-14.json", json!([said("U1", 0, "lunch?")]))
}

#[test]
fn an_export_with_gaps_arrives_and_opens_nothing_to_more_people() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = start(dir.path(), "");
    let report = dir.path().join("report.jsonl");
    assert_has(
        &import(&node, &by_a_tool().zip(dir.path()), &["--report", path(&report)]),
        &["chats 6 6 0", "messages 13 13 0", "files 2 2 0", "others 1 0 1", "5, the export lists no members"],
    );
    let listed = std::fs::read_to_string(report).expect("written");
    let former: Value =
        serde_json::from_str(listed.lines().find(|it| it.contains("people")).expect("a line")).expect("JSON");
    assert!(text(&former["reason"]).contains("the same address") && former["name"] == "ann", "{former}");
    assert_ne!(text(&former["account"]), "ann");
    let [mut ann, mut ben, mut cat, mut olga] = ["ann", "ben", "cat", "olga"].map(|name| claim(&node, name));
    assert_eq!(olga.get("/v1/me")["guest"], true);
    let (general, _) = ann.await_chat("general");
    let expected = [
        "ben: cut \u{fffd}, whole 😀",
        "ann: `curl https://a.example/x` [a.example](https://a.example) +49 12",
        "ann: > forwarded",
        "ann: a day",
    ];
    assert_eq!(ann.transcript(&general), expected);
    assert_eq!(ann.get(&format!("{general}/members"))["members"].as_array().map(Vec::len), Some(2));
    let (secret, _) = ben.await_chat("secret");
    assert_eq!(ben.get(&secret)["role"], "owner");
    assert!(!ann.get(&format!("{secret}/events?after=0")).to_string().contains("without Ann"));
    assert_eq!(cat.status("PUT", &format!("{secret}/members/me"), Value::Null), 404);
    assert_eq!(cat.await_chat("ann, ben, cat").1["class"], "group");
    let (direct, _) = ben.await_chat(&ann.id);
    assert_eq!(ben.transcript(&direct), ["ann: lunch?"]);

    // An archived channel can be found and read, even if no one was left in it.
    let (old, _) = ben.await_chat("old");
    assert_eq!(ben.status("POST", &format!("{old}/messages"), json!({"text": "too late"})), 403);
    let found =
        wait("it is in the directory", || cat.get("/v1/directory?q=forgotten")["groups"].get(0).cloned());
    assert_eq!(found["archived"], true);
    let forgotten = format!("/v1/channels/{}", text(&found["id"]));
    cat.must("PUT", &format!("{forgotten}/members/me"), Value::Null);
    assert_eq!(cat.messages(&forgotten)[0]["text"], "an alert");

    // The workspaces of a Grid are one company, but keep their channels.
    let user = |id, name, team| json!({"id": id, "name": name, "team_id": team, "enterprise_user": {"enterprise_id": "E1"}});
    let channel = |id, name, member| json!([{"id": id, "name": name, "members": [member]}]);
    let grid = Export::default()
        .with_json("org_users.json", json!([user("W1", "eve", "T2"), user("W2", "fay", "T3")]))
        .with_json("teams/red/channels.json", channel("C5", "red", "W1"))
        .with_json("teams/blue/channels.json", channel("C6", "blue", "W2"));
    import(&node, &grid.zip(dir.path()), &[]);
    for (name, chat) in [("eve", "red"), ("fay", "blue")] {
        let mut person = claim(&node, name);
        assert_ne!(person.get("/v1/me")["guest"], true);
        assert_eq!(person.await_chat(chat).1["class"], "group");
    }
}
