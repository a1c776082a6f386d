/** The usual mistakes against a real server. Each error must name the cause and the remedy (SPEC W-ERR-6). */

import assert from "node:assert/strict";
import { after, before } from "node:test";
import { sendFiles, transfers } from "../src/files/index.js";
import { Accounts, type Channel, type Client, connect, type SendOutcome, userId } from "../src/index.js";
import { scenario } from "./support/scenario.js";
import { skip, Throng } from "./support/throng.js";

type Mistake = [make: () => unknown, cause: string, remedy: string];

const PASSWORD = "correct horse battery";

let server: Throng;
const clients: Client[] = [];
before(async () => void (skip || (server = await Throng.start())));
after(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await server?.stop();
});

function start(token: string): Client {
  const client = connect({ url: server.url, token: async () => token, transports: ["websocket"] });
  clients.push(client);
  return client;
}

async function assertExplained(mistakes: Mistake[]): Promise<void> {
  const wrong: string[] = [];
  for (const [make, cause, remedy] of mistakes) {
    const message = await (async () => make())().then(
      () => "no error",
      (error: Error) => error.message,
    );
    if (!message.includes(cause) || !message.includes(remedy)) wrong.push(`${make}: ${message}`);
  }
  assert.deepEqual(wrong, []);
}

/** A send reports its refusal as an outcome. */
function stored(outcome: SendOutcome | undefined): number {
  if (outcome?.outcome !== "stored") throw outcome?.error;
  return outcome.seq;
}

scenario("mistakes in options, tokens and logins name their cause and their remedy", skip, async () => {
  const { url } = server;
  const valid = server.token("ada", 1);
  const token = async () => valid;
  const use = (text: string) => start(text).create([]);
  const closed = start(valid);
  await closed.close();
  const accounts = new Accounts({ url });
  await accounts.signUp("taken", PASSWORD);
  const login = (address: string) => new Accounts({ url: address }).login("taken", PASSWORD);
  await assertExplained([
    [() => connect({ url: "localhost:4400", token }), "url is localhost:4400", "such as http://"],
    [() => connect({ url, token: valid as never }), "token must be a function", "such as accounts.token"],
    [() => login(url.replace("http", "https")), "certificate", "check the scheme in url"],
    [() => login(`${url}/v1`), "/v1/v1/login answered 404", "set url to the server's address"],
    [() => login("http://127.0.0.1:2"), "ECONNREFUSED", "check url, and that the server runs"],
    [() => use(`Bearer ${valid}`), "not a JWT", "and nothing else"],
    [() => use(`${valid.slice(0, -8)}AAAAAAAA`), "not signed with a key", "Pass it unchanged"],
    [() => use(server.token("ada", 2, -100)), "has expired", "Get a new one"],
    [() => closed.create([]), "was closed", "call connect()"],
    [() => new Accounts({ url }).me(), "no account is signed in", "call accounts.login()"],
    [() => accounts.signUp("taken", PASSWORD), "name is taken", "Choose another"],
    [() => accounts.login("taken", "another password"), "password is wrong", "Check both"],
    [() => accounts.request("GET", "/me"), "nothing at this path", "/v1/openapi.json"],
    [() => accounts.request("PATCH", "/v1/me/settings", { readReceipts: false }), "`readReceipts`", "`read_receipts`"],
  ]);
});

scenario("mistakes in chats, messages and files name their cause and their remedy", skip, async () => {
  const token = server.token("olga", 1);
  const owner = start(token);
  const mark = await userId("throng", "mark");
  const sven = await userId("throng", "sven");
  const crowd = await Promise.all(Array.from({ length: 201 }, (_, number) => userId("throng", `${number}`)));
  const direct = await owner.open(mark);
  const group = await owner.create([mark]);
  const theirs = start(server.token("mark", 2)).channel(group.id);
  const send = (...words: Parameters<Channel["send"]>) => group.send(...words).then(stored);
  const seq = await send("hello");
  const files = transfers({ url: server.url, token: async () => token });
  const elsewhere = await files.upload(direct.id, new Blob(["notes"]));
  const seconds = Math.floor(Date.now() / 1_000);
  await assertExplained([
    [() => owner.open("mark"), 'not "mark"', "see accounts.find"],
    [() => owner.channel("1".repeat(32)).settings(), "no such channel", "Check its id"],
    [() => owner.create([mark], { name: "Chess" } as never), 'not "name"', "one of class"],
    [() => owner.create([mark], { encrypted: true } as never), "does not encrypt", "use keysOf(client)"],
    [() => owner.create(crowd), "members is outside its limit of 200", "several requests"],
    [() => direct.add(sven), "direct channel", "Create a group"],
    [() => group.configure({ name: "x".repeat(200) }), "128 bytes", "Shorten it"],
    [() => group.configure({ name: "two\nlines" }), "control characters", "Remove those"],
    [() => group.configure({ slowMode: 300_000 }), "at most 86400", "not milliseconds"],
    [() => group.setRole(mark, "moderator" as never), 'not "moderator"', "one of member"],
    [() => group.setRole(owner.user!, "member"), "last owner", "Appoint another"],
    [() => group.ban(sven), "never been a member", "add the user first"],
    [() => group.ban(mark, seconds), `not ${seconds}`, "Unix milliseconds"],
    [() => group.history({ since: seconds * 1e6 }), `not ${seconds * 1e6}`, "Unix milliseconds"],
    [() => theirs.configure({ name: "Mine" }), "Your role may not", "the setting rename"],
    [() => theirs.configure({ post: "admin" }), "Only admins and owners", "Ask one"],
    [() => theirs.remove(owner.user!), "whose role is above", "Ask one"],
    [() => theirs.edit(seq, "mine"), "Only its sender", "reply instead"],
    [() => send({ text: "hi" } as never), "not this object", "a string or a Uint8Array"],
    [() => send("x".repeat(100_000)), "longer than", "send it as a file"],
    [() => send("hi", { thread: 99 }), "A thread begins", "seq of the first message"],
    [() => send("hi", { attributes: new Map([[20, Uint8Array.of(1)]]) }), "these attributes", "from 64 on"],
    [() => send("hi", { attributes: new Map([[64, new Uint8Array(2_000)]]) }), "1024 bytes", "into the body"],
    [() => group.react(seq, ":+1:"), "one emoji", "not its name"],
    [() => group.pin(99), "does not exist", "Check its seq"],
    [() => group.delete(0), "1 or more", "Use its seq"],
    [() => files.upload(group.id, "notes.txt" as never), 'not "notes.txt"', "a Blob or File"],
    [async () => stored((await sendFiles(group, "", [elsewhere]))[0]), "channel of its upload", "Upload it again"],
    [() => files.links(group.id, seq), "no such message with files", "Check its seq"],
  ]);
});
