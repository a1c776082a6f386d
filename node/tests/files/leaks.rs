//! URLs that must end before the collector comes.

use serde_json::json;

use super::photos::from_a_phone;
use super::{Chat, get, request};

fn without_collection() -> Chat {
    Chat::with_settings("[media]\ncollect_every = \"1h\"", |_, _| {})
}

#[test]
fn the_urls_of_a_message_end_with_it() {
    let mut chat = without_collection();
    let [deleted, kept] = [(); 2].map(|()| chat.send(&chat.upload("", &from_a_phone()).json(201)));
    let links = [chat.link(&deleted), chat.link(&kept)];
    let statuses = |chat: &Chat| {
        links.each_ref().map(|link| ["url", "thumbnail_url"].map(|it| get(&chat.node, &link[it], &[]).status))
    };
    assert_eq!(statuses(&chat), [[200; 2]; 2]);
    assert_eq!(chat.alice.ask("DELETE", &deleted, None).0, 200);
    assert_eq!(statuses(&chat), [[404; 2], [200; 2]]);
}

#[test]
fn the_url_of_a_photo_ends_when_it_is_replaced_or_removed_and_with_its_group() {
    let mut chat = without_collection();
    let new = json!({"class": "group"});
    let id = chat.alice.ask("POST", "/v1/channels", Some(&new)).1["id"].as_str().expect("an id").to_owned();
    let group = format!("/v1/channels/{id}");
    let avatar = format!("{group}/photo");
    let put = |chat: &mut Chat, owner: &str| {
        let start = format!("PUT {owner}/photo");
        let mut answer = request(&chat.node, &chat.alice.token, &start, &[], &from_a_phone()).json(200);
        if owner != group {
            return answer["photo"].take();
        }
        let photo = chat.alice.get(&group)["settings"]["avatar"].as_str().expect("set").replace("blob:", "");
        json!(format!("/v1/photos/{id}/{photo}"))
    };
    for (owner, removal) in
        [("/v1/me", "/v1/me/photo"), (group.as_str(), avatar.as_str()), (group.as_str(), group.as_str())]
    {
        let urls = [(); 2].map(|()| put(&mut chat, owner));
        assert_eq!(urls.each_ref().map(|url| get(&chat.node, url, &[]).status), [404, 200], "{owner}");
        assert_eq!(chat.alice.ask("DELETE", removal, None).0 / 100, 2);
        assert_eq!(get(&chat.node, &urls[1], &[]).status, 404, "{removal}");
    }
}
