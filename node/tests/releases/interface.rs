//! The HTTP interface, the frames and the settings of this build must still serve the clients and the files of each release.

use std::collections::BTreeMap;

use serde_json::{Value, json};
use throng_rig::file;
use throng_wire::Epoch;
use throng_wire::frame::{Frame, Split, split};

use super::{compare, releases};
use crate::rig::{self, Node};

/// Keywords of JSON Schema that restrict a value.
const RESTRICTIONS: [&str; 9] = [
    "minimum",
    "minLength",
    "minItems",
    "maximum",
    "maxLength",
    "maxItems",
    "maxProperties",
    "pattern",
    "uniqueItems",
];

/// An OpenAPI document as statements about places, such as `POST /v1/login request .name`.
#[derive(Default)]
struct Contract {
    /// The statements on which a client may rely, by place. A later document must have all of them.
    promises: BTreeMap<String, Vec<String>>,
    /// The restrictions of requests, by place and keyword. A later document may only relax them.
    demands: BTreeMap<(String, String), Value>,
}

/// The position of a schema in a document.
#[derive(Clone)]
struct Place<'a> {
    name: String,
    is_request: bool,
    /// Whether it is one of several alternatives. A new alternative may make its own demands.
    is_alternative: bool,
    /// The references that lead here, which a recursive schema repeats.
    references: Vec<&'a str>,
}

impl Place<'_> {
    fn new(name: String, is_request: bool) -> Self {
        Self { name, is_request, is_alternative: false, references: Vec::new() }
    }

    fn within(&self, part: &str) -> Self {
        Self { name: format!("{}{part}", self.name), ..self.clone() }
    }
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

impl Contract {
    fn of(document: &Value) -> Self {
        let mut contract = Self::default();
        // The server sends the requests of webhooks, and the client answers them.
        for (section, is_served) in [("paths", true), ("webhooks", false)] {
            for (path, methods) in members(&document[section]) {
                for (method, operation) in members(methods) {
                    contract.operation(
                        document,
                        &format!("{} {path}", method.to_uppercase()),
                        operation,
                        is_served,
                    );
                }
            }
        }
        contract
    }

    fn promise(&mut self, place: &str, promise: String) {
        self.promises.entry(place.to_owned()).or_default().push(promise);
    }

    fn operation(&mut self, document: &Value, name: &str, operation: &Value, is_served: bool) {
        self.promise(name, format!("has the id {}", operation["operationId"]));
        items(&operation["security"])
            .for_each(|way| self.promise(name, format!("takes the credentials {way}")));
        for parameter in items(&operation["parameters"]) {
            let part = format!("{} {}", parameter["in"], parameter["name"]).replace('"', "");
            if parameter["required"] == true {
                self.demands.insert((name.to_owned(), format!("required {part}")), true.into());
            }
            self.schema(document, &parameter["schema"], Place::new(format!("{name} {part}"), is_served));
        }
        if operation["requestBody"]["required"] == true {
            self.demands.insert((name.to_owned(), "required body".into()), true.into());
        }
        for (kind, content) in members(&operation["requestBody"]["content"]) {
            self.schema(
                document,
                &content["schema"],
                Place::new(format!("{name} request {kind} "), is_served),
            );
        }
        // An operation may stop refusing something, so the refusals of all operations share one place.
        for (status, response) in members(&operation["responses"]) {
            let is_success = status.starts_with('2');
            let place = if is_success { format!("{name} {status}") } else { "any refusal".into() };
            self.promise(&place, "exists".into());
            members(&response["headers"])
                .for_each(|(header, _)| self.promise(&place, format!("has {header}")));
            for (kind, content) in members(&response["content"]) {
                self.schema(document, &content["schema"], Place::new(format!("{place} {kind} "), !is_served));
            }
        }
    }

    fn schema<'a>(&mut self, document: &'a Value, schema: &'a Value, mut place: Place<'a>) {
        self.promise(&place.name, "exists".into());
        if let Some(reference) = schema["$ref"].as_str().filter(|it| !place.references.contains(it)) {
            place.references.push(reference);
            self.schema(
                document,
                document.pointer(&reference[1..]).expect("a local reference"),
                place.clone(),
            );
        }
        for kind in items(&schema["type"]).chain([&schema["type"]]).filter_map(Value::as_str) {
            match (kind, place.is_request) {
                // An answer that can newly be null breaks a client, just as a new demand does.
                ("null", false) => {
                    drop(self.demands.insert((place.name.clone(), "null".into()), true.into()))
                }
                _ => self.promise(&place.name, format!("is of type {kind}")),
            }
        }
        items(&schema["enum"]).for_each(|value| self.promise(&place.name, format!("can be {value}")));
        for field in items(&schema["required"]) {
            if !place.is_request {
                self.promise(&place.name, format!("always has {field}"));
            } else if !place.is_alternative {
                self.demands.insert((place.name.clone(), format!("required {field}")), true.into());
            }
        }
        for keyword in
            RESTRICTIONS.into_iter().filter(|keyword| place.is_request && !schema[keyword].is_null())
        {
            self.demands.insert((place.name.clone(), keyword.into()), schema[keyword].clone());
        }
        for (field, inner) in members(&schema["properties"]) {
            self.schema(document, inner, place.within(&format!(".{field}")));
        }
        for keyword in
            ["items", "additionalProperties"].into_iter().filter(|keyword| schema[keyword].is_object())
        {
            self.schema(document, &schema[keyword], place.within("[]"));
        }
        items(&schema["allOf"]).for_each(|part| self.schema(document, part, place.clone()));
        for alternative in items(&schema["oneOf"]).chain(items(&schema["anyOf"])) {
            self.schema(document, alternative, Place { is_alternative: true, ..place.clone() });
        }
    }

    /// Returns the changes in a later contract that break a client of this one.
    fn broken_by(&self, new: &Self) -> Vec<String> {
        let mut breaks = Vec::new();
        for (place, promises) in &self.promises {
            let Some(kept) = new.promises.get(place) else {
                breaks.push(format!("{place} is gone"));
                continue;
            };
            let lost = promises.iter().filter(|promise| !kept.contains(promise));
            breaks.extend(lost.map(|promise| format!("{place} no longer {promise}")));
        }
        for (key @ (place, keyword), value) in
            new.demands.iter().filter(|(key, _)| self.promises.contains_key(&key.0))
        {
            let is_kept = self.demands.get(key).is_some_and(|old| match old.as_f64().zip(value.as_f64()) {
                Some((old, new)) if keyword.starts_with("min") => new <= old,
                Some((old, new)) => new >= old,
                None => old == value,
            });
            if !is_kept {
                breaks.push(format!("{place} has a new restriction: {keyword} {value}"));
            }
        }
        breaks
    }
}

#[test]
fn the_http_interface_keeps_what_every_release_has_promised() {
    let dir = tempfile::tempdir().expect("a directory");
    let node = Node::start(dir.path(), &["--shards", "1"]);
    let now = Contract::of(&rig::get(&node.websocket(), "/v1/openapi.json").json().expect("JSON"));
    for release in releases() {
        let breaks = Contract::of(&file::json(release.join("openapi.json")).expect("JSON")).broken_by(&now);
        assert!(breaks.is_empty(), "{}:\n{}", release.display(), breaks.join("\n"));
    }
}

#[test]
fn a_change_that_breaks_a_client_is_found_and_an_addition_is_not() {
    let content = |name| json!({"content": {"json": {"schema": {"$ref": format!("#/schemas/{name}")}}}});
    let old = json!({
        "paths": {"/a": {"post": {"operationId": "a", "requestBody": content("In"), "responses": {"200": content("Out")}}}},
        "schemas": {
            "In": {"required": [], "properties": {"text": {"type": "string", "maxLength": 9}, "class": {"enum": ["a", "b"]}}},
            "Out": {"required": ["seq"], "properties": {"seq": {"type": "integer"}, "next": {"$ref": "#/schemas/Out"}}},
        },
    });
    let breaks = |pointer: &str, value: Value| {
        let mut new = old.clone();
        let (parent, name) = pointer.rsplit_once('/').expect("a pointer");
        let parent = new.pointer_mut(parent).and_then(Value::as_object_mut).expect("an object");
        let _ = if value.is_null() { parent.remove(name) } else { parent.insert(name.into(), value) };
        Contract::of(&old).broken_by(&Contract::of(&new)).join("\n")
    };
    for (pointer, value, words) in [
        ("/paths/~1a/post", Value::Null, "POST /a is gone"),
        ("/paths/~1a/post/operationId", json!("b"), "no longer has the id"),
        (
            "/paths/~1a/post/parameters",
            json!([{"in": "query", "name": "q", "required": true}]),
            "required query q",
        ),
        ("/schemas/In/properties/text", Value::Null, ".text is gone"),
        ("/schemas/In/properties/text/maxLength", json!(8), "maxLength 8"),
        ("/schemas/In/properties/class/enum", json!(["a"]), "no longer can be \"b\""),
        ("/schemas/In/required", json!(["text"]), "required \"text\""),
        ("/schemas/Out/properties/next", Value::Null, ".next is gone"),
        ("/schemas/Out/properties/seq/type", json!("string"), "no longer is of type integer"),
        ("/schemas/Out/properties/seq/type", json!(["integer", "null"]), "null"),
        ("/schemas/Out/required", json!([]), "no longer always has \"seq\""),
    ] {
        let found = breaks(pointer, value);
        assert!(found.contains(words), "{pointer}: {found}");
    }
    for (pointer, value) in [
        ("/schemas/In/properties/topic", json!({"required": ["name"], "minLength": 1})),
        ("/schemas/In/properties/text/maxLength", json!(10)),
        ("/schemas/In/properties/class/enum", json!(["a", "b", "c"])),
        ("/schemas/Out/properties/ts", json!({"type": ["integer", "null"]})),
    ] {
        assert_eq!(breaks(pointer, value), "", "{pointer}");
    }
}

#[test]
fn the_frames_of_every_release_keep_their_meaning_in_both_forms() {
    for release in releases() {
        let rows: Vec<Value> = file::json(release.join("vectors.json")).expect("JSON");
        let mut changes = Vec::new();
        for row in rows.iter().filter(|row| row["code"].is_null()) {
            let name = row["name"].as_str().expect("a name");
            let pairs = row["hex"].as_str().expect("bytes").split_whitespace();
            let bytes = Vec::from_iter(pairs.map(|pair| u8::from_str_radix(pair, 16).expect("a byte")));
            let Ok(Split::Frame { payload, .. }) = split(&bytes, bytes.len()) else {
                panic!("{name} is incomplete")
            };
            let frame = Frame::decode(&bytes[payload]).expect(name).expect(name);
            let from_json = throng_wire_json::read(row["json"].to_string().as_bytes(), Epoch(1)).expect(name);
            assert_eq!(Frame::decode(&from_json), Ok(Some(frame.clone())), "{name}");
            // Such rows are only read: a server writes these frames in another way.
            if !["short-", "words-", "later-"].iter().any(|prefix| name.starts_with(prefix)) {
                let written = serde_json::from_str(&throng_wire_json::write(&frame)).expect("JSON");
                compare(name, &row["json"], &written, &mut changes);
                assert_eq!(frame.encoded(), bytes, "{name}");
            }
        }
        assert!(changes.is_empty(), "{}:\n{}", release.display(), changes.join("\n"));
    }
}

#[test]
fn every_setting_of_every_release_still_exists() {
    let now = rig::throng(&["config", "env"]).stdout;
    for release in releases() {
        for setting in file::read(release.join("settings.txt")).expect("readable").lines() {
            assert!(now.lines().any(|known| known == setting), "{}: {setting} is gone", release.display());
        }
    }
}
