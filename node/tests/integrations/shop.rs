//! A shop with a seller and two customers, on a server with the limits of a public one.

use serde_json::{Value, json};
use throng_client::mint::Minter;
use throng_client::{Client, ClientOptions, Error};
use throng_rig::http;
use throng_rig::process::Process;
use throng_wire::frame::Open;
use throng_wire::{Attributes, Code, Content, DeviceId, Tenant};

use super::{id_of, minted, text};
use crate::channels::Person;
use crate::people::erasure::download_with;
use crate::rig::{Node, PATIENCE, wait};
use crate::search::start;

struct Shop {
    node: Node,
    backend: Person,
    /// The backend of another tenant, whose users have the same subjects.
    rival: Person,
    dir: tempfile::TempDir,
}

impl Shop {
    fn start(settings: &str) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let (node, _) = start(dir.path(), &format!("[limits]\nper_person = true\n{settings}"));
        let [backend, rival] = ["--tenant=7", "--tenant=8"]
            .map(|tenant| minted(&node.websocket(), &dir.path().join("data"), &["--service=shop", tenant]));
        Self { node, backend, rival, dir }
    }

    fn user(&mut self, subject: &str) -> Person {
        self.backend.must(
            "PUT",
            &format!("/v1/service/users/sub:{subject}"),
            json!({"display_name": subject.to_uppercase()}),
        );
        user_of(&self.node, &mut self.backend, json!({"subject": subject}))
    }

    /// Returns the path of a new chat between the seller and a customer.
    fn order(&mut self, customer: &Person) -> String {
        let new = json!({"class": "group", "members": [customer.id]});
        let (_, order) =
            self.backend.ask_with("POST", "/v1/channels", &[("Throng-User", "sub:seller")], Some(&new));
        format!("/v1/channels/{}", text(&order["id"]))
    }
}

fn user_of(node: &Node, backend: &mut Person, mut wishes: Value) -> Person {
    wishes["device"] = "0000000000000001".into();
    let token = backend.must("POST", "/v1/service/tokens", wishes);
    Person::with_token(node, text(&token["access_token"]).into(), text(&token["user"]).into())
}

fn names(profiles: &Value) -> Vec<&str> {
    let mut names =
        Vec::from_iter(profiles.as_array().expect("a list").iter().map(|it| text(&it["display_name"])));
    names.sort_unstable();
    names
}

/// SPEC W-AUTH-9.
#[tokio::test]
async fn a_customer_sees_the_seller_but_can_neither_see_nor_reach_another_customer() {
    let mut shop = Shop::start("");
    let [mut seller, mut ann, mut eve] = ["seller", "ann", "eve"].map(|subject| shop.user(subject));
    let [of_ann, of_eve] = [&ann, &eve].map(|customer| shop.order(customer));
    seller.write(&of_eve, "thank you");
    assert_eq!(names(&eve.get(&format!("{of_eve}/members?profiles=true"))["users"]), ["EVE", "SELLER"]);
    wait("the list has the name", || (names(&eve.get("/v1/inbox")["people"]) == ["SELLER"]).then_some(()));
    assert_eq!(ann.get("/v1/me")["display_name"], "ANN");
    assert_eq!(names(&shop.backend.get("/v1/users?ids=sub:ann,sub:eve")["users"]), ["ANN", "EVE"]);
    shop.user("cn=bo,dc=shop");
    let found = shop.backend.get(&format!("/v1/users?ids=sub:cn=bo,dc=shop,{}", ann.id));
    assert_eq!(names(&found["users"]), ["ANN", "CN=BO,DC=SHOP"]);

    for (status, method, path, body) in [
        (403, "POST", "/v1/channels".to_owned(), json!({"class": "direct", "peer": "sub:ann"})),
        (403, "POST", "/v1/channels".to_owned(), json!({"class": "group", "members": ["sub:ann"]})),
        (403, "PUT", format!("{of_eve}/members/sub:ann"), Value::Null),
        (403, "POST", format!("{of_eve}/invitations"), json!({})),
        (403, "GET", format!("/v1/users?ids={}", ann.id), Value::Null),
        (404, "GET", format!("{of_ann}/members?profiles=true"), Value::Null),
        (404, "PUT", format!("{of_ann}/members/me"), Value::Null),
    ] {
        assert_eq!(eve.status(method, &path, body), status, "{method} {path}");
    }
    let options = ClientOptions::new([format!("ws://{}", shop.node.websocket())], &eve.token);
    let session = Client::connect(options).await.expect("connected");
    let open = Open { peer: ann.id.parse().expect("an id"), is_encrypted: false };
    assert!(matches!(session.ask(open).await, Err(Error::Refused(Code::FORBIDDEN, _))));

    eve.must("PUT", "/v1/me/contacts/sub:ann", Value::Null);
    let authorization = format!("Authorization: Bearer {}\r\n", shop.backend.token);
    let export = download_with(&shop.node, "/v1/service/users/sub:eve/export", &authorization);
    let account: Value = serde_json::from_str(&export["account.json"]).expect("JSON");
    assert_eq!(account["contacts"], json!([{"id": ann.id}]), "a guessed id leads to no name");

    for twin in ["sub:ann", "ann ", "\tann"] {
        let wishes = json!({"subject": twin, "device": "00000000000000bb"});
        assert_eq!(
            shop.backend.status("POST", "/v1/service/tokens", wishes),
            422,
            "{twin:?} would pass for Ann"
        );
    }

    let mut trusted = user_of(&shop.node, &mut shop.backend, json!({"subject": "seller", "may_add": true}));
    trusted.must("PUT", &format!("{of_eve}/members/sub:courier"), Value::Null);
    assert_eq!(shop.rival.get(&format!("/v1/users?ids={}", ann.id))["users"], json!([]));
    let script = json!({"display_name": "Eve", "photo": "javascript:alert(1)"});
    assert_eq!(shop.backend.status("PUT", "/v1/service/users/sub:eve", script), 422);
}

#[test]
fn a_webhook_has_its_name_and_a_backend_downloads_with_its_token() {
    let mut shop = Shop::start("");
    let mut eve = shop.user("eve");
    let order = shop.order(&eve);
    let hook = json!({"name": "Parcels"});
    let created = shop.backend.ask_with(
        "POST",
        &format!("{order}/hooks"),
        &[("Throng-User", "sub:seller")],
        Some(&hook),
    );
    assert_eq!(created.0, 201, "{}", created.1);
    let users = eve.get(&format!("{order}/members?profiles=true"))["users"].take();
    let bots = users.as_array().expect("a list").iter().filter(|user| user["bot"] == true);
    assert_eq!(names(&bots.cloned().collect()), ["Parcels"]);

    let file = eve.must("POST", &format!("{order}/files"), json!("receipt"));
    let seq = eve.must("POST", &format!("{order}/messages"), json!({"files": [file]}))["seq"].take();
    let links = shop.backend.get(&format!("{order}/messages/{seq}/files"));
    assert_eq!(shop.backend.get(text(&links["files"][0]["url"])), "receipt");
    shop.backend.get("/.well-known/jwks.json");
}

#[test]
fn no_token_works_while_its_user_is_being_erased() {
    let mut shop = Shop::start("");
    let mut eve = shop.user("eve");
    shop.backend.must("POST", "/v1/service/users/sub:eve/erasure", Value::Null);
    wait("the job has begun", || (eve.status("GET", "/v1/me", Value::Null) == 401).then_some(()));
    let wishes = json!({"subject": "eve", "device": "00000000000000bb"});
    assert_eq!(shop.backend.status("POST", "/v1/service/tokens", wishes), 403);
    // A backend that signs its own tokens cannot be refused, and its clock may be ahead.
    let minter = Minter::from_file(&shop.node.keys().join("token.pk8")).expect("the node created it");
    let token =
        minter.for_tenant(Tenant(7)).mint("eve", DeviceId(9), throng_runtime::unix_millis() / 1_000 + 3, 600);
    assert_eq!(Person::connect(&shop.node.websocket(), &token).status("GET", "/v1/me", Value::Null), 401);
}

/// SPEC W-CH-9, W-CH-10 and W-AUTH-9.
#[test]
fn a_customer_does_not_inherit_a_chat_and_the_backend_appoints_its_owner() {
    let mut shop = Shop::start("");
    let [mut seller, mut eve, mut ann] = ["seller", "eve", "ann"].map(|subject| shop.user(subject));
    let order = shop.order(&eve);
    let of_ann = format!("{order}/members/sub:ann");
    let message = format!(
        "{order}/messages/{}",
        seller.must("POST", &format!("{order}/messages"), json!({"text": "Sold."}))["seq"]
    );
    seller.must("DELETE", &format!("{order}/members/me"), Value::Null);
    assert_eq!(shop.backend.ask_with("PUT", &of_ann, &[("Throng-User", "sub:eve")], None).0, 200);
    assert_eq!(eve.get(&order)["role"], "member");
    assert_eq!(eve.status("DELETE", &message, Value::Null), 403);
    assert_eq!(eve.status("DELETE", &of_ann, Value::Null), 403);

    let owner = json!({"role": "owner"});
    assert_eq!(eve.status("PATCH", &format!("{order}/members/me"), owner.clone()), 403);
    assert_eq!(shop.rival.status("PATCH", &of_ann, owner.clone()), 404);
    assert_eq!(shop.backend.status("PATCH", &of_ann, json!({"role": "admin"})), 403);
    assert_eq!(shop.backend.status("PATCH", &format!("{order}/members/sub:seller"), owner.clone()), 404);
    shop.backend.must("PATCH", &of_ann, owner);
    ann.must("DELETE", &message, Value::Null);
    assert_eq!(ann.status("DELETE", &order, Value::Null), 403, "only the backend deletes chats");

    for member in [&mut ann, &mut eve] {
        member.must("DELETE", &format!("{order}/members/me"), Value::Null);
    }
    shop.backend.must("PATCH", &format!("{order}/members/sub:seller"), json!({"role": "owner"}));
    assert_eq!(seller.get(&order)["role"], "owner", "a chat that everyone has left can go on");
    wait("the chat is in the list", || {
        seller.get("/v1/inbox").to_string().contains(id_of(&order)).then_some(())
    });
    seller.must("DELETE", &format!("{order}/members/me"), Value::Null);
    assert_eq!(shop.rival.status("DELETE", &order, Value::Null), 404);
    shop.backend.must("POST", "/v1/service/users/sub:ann/erasure", Value::Null);
    assert_eq!(shop.backend.status("PATCH", &of_ann, json!({"role": "owner"})), 403, "she is erased");
    assert_eq!([(); 2].map(|()| shop.backend.status("DELETE", &order, Value::Null)), [204, 404]);

    let headers = [("Throng-User", "sub:seller"), ("Idempotency-Key", "order 7")];
    let new = json!({"class": "group", "members": []});
    let (_, keyed) = shop.backend.ask_with("POST", "/v1/channels", &headers, Some(&new));
    shop.backend.must("DELETE", &format!("/v1/channels/{}", text(&keyed["id"])), Value::Null);
    assert_eq!(shop.backend.ask_with("POST", "/v1/channels", &headers, Some(&new)).0, 409);
}

/// SPEC W-ATT-7.
#[tokio::test]
async fn only_the_backend_sends_a_system_message_and_its_user_cannot_change_it() {
    let mut shop = Shop::start("");
    let mut eve = shop.user("eve");
    let order = shop.order(&eve);
    let messages = format!("{order}/messages");
    let paid = json!({"text": "Paid.", "system": true});
    shop.user("seller").must("PATCH", &order, json!({"slow_mode_s": 3600}));
    let mut notify = || shop.backend.ask_with("POST", &messages, &[("Throng-User", "sub:eve")], Some(&paid));
    assert_eq!(notify().0, 201);
    eve.write(&order, "slow mode has not counted that");
    let (_, stored) = notify();
    assert_eq!(eve.get(&format!("{order}/events?limit=1"))["events"][0]["system"], true);
    let message = format!("{messages}/{}", stored["seq"]);
    assert_eq!(eve.status("PATCH", &message, json!({"text": "Paid twice."})), 403);
    assert_eq!(eve.status("DELETE", &message, Value::Null), 403);
    assert_eq!(eve.status("POST", &messages, paid), 422);
    let report =
        json!({"user": "sub:eve", "reason": "spam", "channel": id_of(&order), "messages": [stored["seq"]]});
    shop.user("seller").must("POST", "/v1/reports", report);
    assert_eq!(shop.backend.get("/v1/service/reports")["reports"][0]["messages"][0]["system"], true);

    let options = ClientOptions::new([format!("ws://{}", shop.node.websocket())], &eve.token);
    let session = Client::connect(options).await.expect("connected");
    let forged =
        Content { attributes: Attributes::NONE.with_system().expect("short"), ..Content::from("Paid.") };
    let sent = session.publish(id_of(&order).parse().expect("an id"), forged).await;
    assert_eq!(sent.err(), Some(throng_wire::Cause::System.into()));

    let mut delete_as = |user| shop.backend.ask_with("DELETE", &message, &[("Throng-User", user)], None).0;
    assert_eq!(["sub:ann", "sub:eve", "sub:eve"].map(&mut delete_as), [404, 200, 404]);
}

#[test]
fn a_backend_logs_out_one_device_or_all_and_brings_no_erased_user_back() {
    let mut shop = Shop::start("");
    let mut eve = shop.user("eve");
    let logout = "/v1/service/users/sub:eve/logout";
    shop.rival.must("POST", logout, Value::Null);
    shop.backend.must("POST", &format!("{logout}?device=0000000000000002"), Value::Null);
    eve.get("/v1/me");
    for path in [&format!("{logout}?device=0000000000000001"), logout] {
        shop.backend.must("POST", path, Value::Null);
        assert_eq!(eve.status("GET", "/v1/me", Value::Null), 401, "{path}");
        eve = shop.user("eve");
        eve.get("/v1/me");
    }

    shop.backend.must("POST", "/v1/service/users/sub:eve/erasure", Value::Null);
    wait("the job has begun", || (eve.status("GET", "/v1/me", Value::Null) == 401).then_some(()));
    shop.backend.must("POST", logout, Value::Null);
    let wishes = json!({"subject": "eve", "device": "00000000000000bb"});
    assert_eq!(shop.backend.status("POST", "/v1/service/tokens", wishes), 403);
}

#[test]
fn tail_fails_when_its_token_is_revoked() {
    let mut shop = Shop::start("");
    let mut eve = shop.user("eve");
    let order = shop.order(&eve);
    eve.write(&order, "hello");
    let log = tempfile::NamedTempFile::new().expect("a file");
    let mut command = crate::rig::program();
    command.args(["tail", "--as=eve", "--in", id_of(&order), "--token", &eve.token]);
    command.args(["--server", &shop.node.websocket()]).current_dir(shop.dir.path());
    let mut tail = Process::start_logged(&mut command, log.reopen().expect("it is there")).expect("started");
    let has_said = |words| std::fs::read_to_string(&log).expect("it is there").contains(words);
    wait("the message", || has_said("hello").then_some(()));
    shop.backend.must("POST", "/v1/service/users/sub:eve/logout", Value::Null);
    assert!(!tail.wait_within(PATIENCE).expect("it ends").success() && has_said("logged out"));
}

#[test]
fn an_account_does_not_see_the_customers_of_a_backend_in_its_tenant() {
    let dir = tempfile::tempdir().expect("a directory");
    let (node, mut alice) = start(dir.path(), "");
    let mut backend = minted(&node.websocket(), &dir.path().join("data"), &["--service=shop", "--tenant=0"]);
    backend.must("PUT", "/v1/service/users/sub:17", json!({"display_name": "Bea"}));
    let group = alice.must("POST", "/v1/channels", json!({"class": "group", "members": ["sub:17"]}));
    let members = format!("/v1/channels/{}/members?profiles=true", text(&group["id"]));
    let sees_bea = |caller: &mut Person| names(&caller.get(&members)["users"]).contains(&"Bea");
    assert_eq!([&mut alice, &mut backend].map(sees_bea), [false, true]);
}

#[test]
fn a_backend_deletes_no_message_of_others_for_a_member() {
    let mut shop = Shop::start("");
    let [mut seller, eve] = ["seller", "eve"].map(|subject| shop.user(subject));
    let message = seller.write(&shop.order(&eve), "mine");
    assert_eq!(shop.backend.ask_with("DELETE", &message, &[("Throng-User", "sub:eve")], None).0, 403);
    seller.must("DELETE", &message, Value::Null);
}

#[test]
fn a_backend_is_told_of_a_user_who_would_not_stay_in_a_chat() {
    let mut shop = Shop::start("");
    let [ann, mut eve] = ["ann", "eve"].map(|subject| shop.user(subject));
    let order = shop.order(&ann);
    eve.must("PUT", "/v1/me/blocks/sub:seller", Value::Null);
    let new = json!({"class": "group", "members": ["sub:ann", "sub:eve"]});
    let (status, problem) =
        shop.backend.ask_with("POST", "/v1/channels", &[("Throng-User", "sub:seller")], Some(&new));
    assert!(status == 403 && text(&problem["detail"]).contains(&eve.id), "{problem}");
    let member = format!("{order}/members/sub:eve");
    let add_as = |user| shop.backend.ask_with("PUT", &member, &[("Throng-User", user)], None).0;
    assert_eq!(["sub:seller", "sub:ann"].map(add_as), [403, 200]);
}

#[test]
fn customers_have_settings_and_report_and_are_exported_and_erased() {
    check_customers("");
}

#[test]
#[ignore = "needs an empty PostgreSQL database in THRONG_TEST_SHOP; `./x http` runs it"]
fn customers_have_settings_and_report_and_are_exported_and_erased_on_postgresql() {
    check_customers(&format!(
        "[accounts]\ndatabase = {:?}",
        std::env::var("THRONG_TEST_SHOP").expect("a URL")
    ));
}

fn check_customers(settings: &str) {
    let mut shop = Shop::start(settings);
    let [mut seller, mut eve] = ["seller", "eve"].map(|subject| shop.user(subject));
    let order = shop.order(&eve);
    check_records(&mut shop, &seller, &eve);
    eve.must("PATCH", "/v1/me/settings", json!({"app": {"language": "de"}}));
    let mut namesake = user_of(&shop.node, &mut shop.rival, json!({"subject": "eve"}));
    assert_eq!(
        [&mut eve, &mut namesake].map(|it| it.get("/v1/me/settings")["app"].take()),
        [json!({"language": "de"}), json!({})]
    );

    for insult in ["pay here instead", "or else"] {
        let seq = eve.must("POST", &format!("{order}/messages"), json!({"text": insult}))["seq"].take();
        let report = json!({"user": eve.id, "reason": "spam", "channel": id_of(&order), "messages": [seq]});
        seller.must("POST", "/v1/reports", report);
    }
    let page = shop.backend.get("/v1/service/reports");
    let report = &page["reports"][0];
    assert_eq!([&report["channel"], &report["messages"][0]["text"]], [id_of(&order), "pay here instead"]);
    assert_eq!(names(&page["users"]), ["EVE", "SELLER"]);
    assert_eq!(shop.rival.get("/v1/service/reports")["reports"], json!([]));
    let path = format!("/v1/service/reports/{}", text(&report["id"]));
    assert_eq!(
        [&mut shop.rival, &mut shop.backend].map(|it| it.status("DELETE", &path, Value::Null)),
        [404, 204]
    );

    let newest = shop.order(&eve);
    let export = |backend: &Person| {
        let answer = http::Client::new(shop.node.websocket()).ask(
            "GET",
            "/v1/service/users/sub:eve/export",
            &backend.token,
            None,
        );
        answer.expect("an answer").body
    };
    eve.write(&newest, "just now");
    let has_chats =
        |archive: String| [&order, &newest].map(|it| archive.contains(&format!("chats/{}.jsonl", id_of(it))));
    assert_eq!([&shop.backend, &shop.rival].map(export).map(has_chats), [[true; 2], [false; 2]]);

    shop.backend.must("POST", "/v1/service/users/sub:eve/erasure", Value::Null);
    wait("the erasure", || {
        (shop.backend.get("/v1/service/users/sub:eve/erasure")["state"] == "erased").then_some(())
    });
    assert_eq!(
        names(&seller.get(&format!("{order}/members?profiles=true&former=true"))["users"]),
        ["SELLER"]
    );
    assert_eq!(shop.backend.get("/v1/service/reports")["reports"], json!([]));
    let again = format!("{order}/members/sub:eve");
    assert_eq!(shop.backend.ask_with("PUT", &again, &[("Throng-User", "sub:seller")], None).0, 403);
    assert_eq!(shop.backend.status("PUT", "/v1/service/users/sub:eve", json!({"display_name": "Eve"})), 403);
}

/// A backend finds its channels by its own ids and data, and no other backend does.
fn check_records(shop: &mut Shop, seller: &Person, customer: &Person) {
    let orders = [(); 2].map(|()| shop.order(customer));
    let [first, second] =
        orders.each_ref().map(|order| format!("/v1/service/channels/{}/record", id_of(order)));
    let record = |own_id: &str| json!({"own_id": own_id, "data": {"state": "open"}});
    let found = |backend: &mut Person, query: &str| {
        backend.get(&format!("/v1/service/records?{query}"))["channels"].take()
    };
    let stored = shop.backend.must("PUT", &first, record("order 1"));
    shop.backend.must("PUT", &second, record("order 2"));
    assert_eq!(shop.backend.status("PUT", &second, record("order 1")), 409);
    assert_eq!(shop.backend.get(&second)["own_id"], "order 2", "a refusal changes nothing");
    assert_eq!(found(&mut shop.backend, "value=order+1"), json!([stored]));
    assert_eq!(found(&mut shop.backend, "name=state&value=open").as_array().map(Vec::len), Some(2));
    assert_eq!(found(&mut shop.rival, "name=state&value=open"), json!([]));
    assert_eq!(shop.rival.status("PUT", &first, record("mine")), 404);
    assert_eq!(shop.backend.status("PUT", &first, json!({"data": {"": "order 3"}})), 422);
    assert_eq!(shop.backend.ask_with("DELETE", &orders[1], &[("Throng-User", &seller.id)], None).0, 204);
    assert_eq!(found(&mut shop.backend, "name=state&value=open"), json!([stored]));
    assert_eq!(shop.backend.status("PUT", &second, record("order 2")), 404);
}
