import {
  numberIn
} from "./I76RLGTL.js";
import {
  checkId,
  checkNumber
} from "./46XYUH5D.js";
import {
  filesOf
} from "./XWQ5TU6W.js";

// src/messages.ts
async function eventAt(client, id, seq) {
  const after = Math.max(checkNumber(seq, "seq") - 1, 0);
  const [event] = await client.call("history", checkId(id, "channel"), after, 1);
  if (event?.seq !== seq) return void 0;
  return event.sender === client.user ? { ...event, own: true } : event;
}
async function messageAt(client, id, seq) {
  const event = await eventAt(client, id, seq);
  const target = event?.kind === "change" && numberIn(event.attributes, 1 /* Target */);
  return target ? eventAt(client, id, target) : event;
}
async function reactors(accounts, id, seq, after = 0) {
  const message = `/v1/channels/${checkId(id, "channel")}/messages/${checkNumber(seq, "seq")}`;
  return accounts.request("GET", `${message}/reactions?after=${checkNumber(after, "after")}`);
}
async function copyFiles(accounts, from, message, to) {
  const originals = filesOf(message);
  if (!originals.length) return [];
  const [path, body] = [`/v1/channels/${checkId(to, "channel")}/files/copies`, { channel: from, seq: message.seq }];
  const { files } = await accounts.request("POST", path, body);
  const copyOf = (file) => files.splice(0, 1).map(({ id }) => ({ ...file, id, poster: file.poster && copyOf(file.poster)[0] }));
  return originals.flatMap(copyOf);
}

export {
  eventAt,
  messageAt,
  reactors,
  copyFiles
};
