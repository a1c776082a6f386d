//! Previews of links. `rights/` checks who may ask for one.

mod site;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use self::site::Site;
use super::{start, text, user};
use crate::channels::Person;
use crate::integrations::minted;
use crate::integrations::outgoing::allowing;
use crate::rig::Node;

struct Scene {
    node: Node,
    alice: Person,
    group: String,
    /// The operator has listed its URLs, so they count as public.
    public: Site,
    private: Site,
    /// It is listed too, and has the address in `accounts.url`.
    own: Site,
}

#[test]
fn the_server_fetches_a_link_once_for_all_readers_and_only_within_its_guards() {
    let dir = tempfile::tempdir().expect("a directory");
    let [public, private, own] = [(); 3].map(|()| Site::start());
    let mut listed = vec![own.url("/page")];
    let pictures = ["/picture", "/huge", "/damaged", "/drawing"];
    let others = ["/page", "/long", "/late", "/text", "/gone", "/moved?/page?/picture"];
    listed.extend(pictures.iter().chain(&others).map(|target| public.url(target)));
    listed.extend(pictures.map(|picture| public.url(&format!("/page?{picture}"))));
    for place in [private.url("/page"), own.url("/page")] {
        listed.extend(["moved", "page"].map(|path| public.url(&format!("/{path}?{place}"))));
    }
    listed.extend((0..100).map(|number| public.url(&format!("/circle?{number}"))));
    let listed = allowing(&Vec::from_iter(listed.iter().map(String::as_str)));
    let (node, mut alice) = start(dir.path(), &format!("{listed}[accounts]\nurl = {:?}", own.url("")));
    let group = alice.open_group();
    let mut scene = Scene { node, alice, group, public, private, own };

    scene.nothing_is_fetched_until_an_admin_wants_it();
    scene.many_readers_cause_one_fetch();
    scene.a_preview_follows_edits_and_deletions();
    scene.failures_are_remembered();
    scene.a_bad_picture_is_left_out();
    scene.private_addresses_and_this_server_are_never_asked();
    scene.no_one_floods_a_site();
}

impl Scene {
    fn nothing_is_fetched_until_an_admin_wants_it(&mut self) {
        assert_eq!(self.preview_of("/page").0, 204);
        assert_eq!(user(&self.node, &["link-previews", "on"]), "link previews: on\n");
        let mut customer = minted(&self.node.websocket(), &self.node.data, &["--user=ann", "--tenant=7"]);
        let group = customer.open_group();
        let message = customer.write(&group, &self.public.url("/page"));
        assert_eq!(preview(&mut customer, &message).0, 204, "admins do not decide for other tenants");
        assert_eq!(self.public.take_paths(), [""; 0]);
    }

    fn many_readers_cause_one_fetch(&mut self) {
        let url = self.public.url("/moved?/page?/picture#tides");
        let message = self.alice.write(&self.group, &format!("`{}` See {url}.", self.public.url("/page")));
        let mut readers = [(); 20].map(|()| Person::connect(&self.node.websocket(), &self.alice.token));
        let answers = std::thread::scope(|scope| {
            let asking = readers.each_mut().map(|reader| scope.spawn(|| preview(reader, &message)));
            asking.map(|reader| reader.join().expect("it ends"))
        });
        let image = text(&answers[0].1["image"]);
        let card = json!({"url": url, "title": "Marées", "description": "High & low", "site": "Harbour", "image": image});
        assert_eq!(answers, [(); 20].map(|()| (200, card.clone())));
        let jpeg = STANDARD.decode(image.strip_prefix("data:image/jpeg;base64,").expect("a JPEG"));
        let thumbnail = image::load_from_memory(&jpeg.expect("base64")).expect("a picture");
        assert_eq!([thumbnail.width(), thumbnail.height()], [400, 10]);

        let heads = self.public.take_heads();
        assert_eq!(heads.len(), 3, "{heads:?}");
        for field in heads.iter().flat_map(|head| head.lines().skip(1)) {
            assert!(["host", "user-agent", "accept"].iter().any(|name| field.starts_with(name)), "{field}");
        }
    }

    fn a_preview_follows_edits_and_deletions(&mut self) {
        let message = self.alice.write(&self.group, &self.public.url("/page"));
        assert_eq!(preview(&mut self.alice, &message).1["title"], "Marées");
        let edit = self.alice.must("PATCH", &message, json!({"text": self.public.url("/long")}));
        assert_eq!(preview(&mut self.alice, &message).1["title"], "Early");
        assert_eq!(preview(&mut self.alice, &format!("{}/messages/{}", self.group, edit["seq"])).0, 404);
        self.alice.must("DELETE", &message, Value::Null);
        assert_eq!(preview(&mut self.alice, &message).0, 204);
        assert_eq!(self.public.take_paths(), ["/page", "/long"]);
    }

    fn failures_are_remembered(&mut self) {
        for target in ["/gone", "/text", "/late", "/circle?0"] {
            assert_eq!([(); 2].map(|()| self.preview_of(target).0), [204; 2], "{target}");
        }
        assert_eq!(self.public.take_paths(), [&["/gone", "/text", "/late"][..], &["/circle"; 5]].concat());
    }

    fn a_bad_picture_is_left_out(&mut self) {
        for picture in ["/huge", "/damaged", "/drawing"] {
            let (status, card) = self.preview_of(&format!("/page?{picture}"));
            assert!(status == 200 && card["image"].is_null(), "{picture}: {card}");
            assert_eq!(self.public.take_paths(), ["/page", picture]);
        }
    }

    fn private_addresses_and_this_server_are_never_asked(&mut self) {
        for place in [self.private.url("/page"), self.own.url("/page")] {
            for link in [place.clone(), place.replace("http://127.0.0.1", "https://localhost")] {
                let message = self.alice.write(&self.group, &link);
                assert_eq!(preview(&mut self.alice, &message).0, 204, "{link}");
            }
            assert_eq!(self.preview_of(&format!("/moved?{place}")).0, 204);
            assert_eq!(self.preview_of(&format!("/page?{place}")).0, 200);
            assert_eq!(self.public.take_paths(), ["/moved", "/page"]);
        }
        assert_eq!([self.private.take_paths(), self.own.take_paths()].concat(), [""; 0]);

        let path = format!("{}/preview", self.alice.write(&self.group, &self.public.url("/page")));
        assert_eq!(self.alice.ask_with("GET", &path, &[("Host", &self.public.address)], None).0, 204);
        assert_eq!(self.alice.ask("GET", &path, None).0, 200);
    }

    fn no_one_floods_a_site(&mut self) {
        let mut bob = Person::log_in(&self.node, "bob");
        let group = bob.open_group();
        let mut refusal = |site: &Site| {
            let mut answers = (1..100).map(|number| {
                let message = bob.write(&group, &site.url(&format!("/circle?{number}")));
                preview(&mut bob, &message)
            });
            answers.find(|(status, _)| *status == 429).expect("a refusal").1["detail"].to_string()
        };
        assert!(refusal(&self.public).contains("previews of this site"));
        assert!(refusal(&self.private).contains("previews of new links"));
        let known = bob.write(&group, &self.public.url("/page"));
        assert_eq!(preview(&mut bob, &known).0, 200);
        user(&self.node, &["link-previews", "off"]);
        assert_eq!(preview(&mut bob, &known).0, 204);
    }

    /// Sends a link to the public site, and asks for its preview.
    fn preview_of(&mut self, target: &str) -> (u16, Value) {
        let message = self.alice.write(&self.group, &self.public.url(target));
        preview(&mut self.alice, &message)
    }
}

fn preview(reader: &mut Person, message: &str) -> (u16, Value) {
    reader.ask("GET", &format!("{message}/preview"), None)
}
