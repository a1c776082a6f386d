/** What a call proves and reveals, against a real server and a stand-in for WebRTC. The app's tests have real media. */

import assert from "node:assert/strict";
import type { Client, ConnectOptions } from "../src/api.js";
import { calls } from "../src/calls/index.js";
import type { ClientView } from "../src/client/client.js";
import { decodeText, encodeText } from "../src/wire/bytes.js";
import { Scene } from "./support/devices.js";
import { scenario } from "./support/scenario.js";
import { skip } from "./support/throng.js";
import { until } from "./support/until.js";

const TURN = '[calls]\nice_urls = ["turn:turn.test"]\nturn_secret = "0123456789abcdef01234567"\n';

const connections: FakeConnection[] = [];

/** It exchanges descriptions, and reaches no network. */
class FakeConnection {
  signalingState = "stable";
  configuration: RTCConfiguration = {};
  localDescription: object | undefined;
  remoteDescription: object | undefined;
  readonly #number = connections.push(this);
  getConfiguration = () => this.configuration;
  setConfiguration = (configuration: RTCConfiguration) => (this.configuration = configuration);
  addTransceiver = () => {};
  getTransceivers = () => [];
  getReceivers = () => [];
  close = () => (this.signalingState = "closed");
  setRemoteDescription = async (description: object) => (this.remoteDescription = description);
  async setLocalDescription() {
    const description = { type: this.remoteDescription ? "answer" : "offer", sdp: `a=fingerprint:${this.#number}` };
    this.localDescription = { toJSON: () => description };
  }
}

const microphone = { getAudioTracks: () => [{ stop() {} }], getVideoTracks: () => [] };
Object.assign(globalThis, { RTCPeerConnection: FakeConnection, MediaStream: class {} });
Object.assign(navigator, { mediaDevices: { getUserMedia: async () => microphone } });

type Device = { client: Client; options: ConnectOptions };

/** Makes a call in which the server changes what the caller receives. Returns which side warns of the other. */
async function warningsIn(channel: string, caller: Device, callee: Device, change = (text: string) => text) {
  const phones = [caller, callee].map(({ client, options }) => calls(client, options));
  const view = caller.client as ClientView;
  const deliver = view.onSignal!;
  view.onSignal = (signal) => deliver({ ...signal, body: encodeText(change(decodeText(signal.body))) });
  connections.length = 0;
  try {
    void phones[0]!.start(channel);
    await until(() => phones[1]!.snapshot.rings.length);
    void phones[1]!.answer(phones[1]!.snapshot.rings[0]!);
    const linked = () => connections.filter(({ remoteDescription }) => remoteDescription);
    await until(() => linked().length === 2);
    for (const { configuration } of linked()) assert.equal(configuration.iceTransportPolicy, "relay");
    return phones.map(({ snapshot }) => snapshot.call!.peers[0]!.isUnverified);
  } finally {
    view.onSignal = deliver;
    await Promise.all(phones.map((phone) => phone.close()));
  }
}

scenario("calls use the relay, and in an encrypted chat warn of fingerprints without a valid proof", skip, () =>
  Scene.play(async (scene) => {
    const [alice, bob] = [await scene.setUp("alice"), await scene.setUp("bob")];
    const chats = [await alice.keys.open(bob.id), await alice.client.open(bob.id)];
    for (const chat of chats) await chat.send("may I call?");
    await bob.client.channel(chats[0]!.id).send("yes");
    await bob.client.channel(chats[1]!.id).send("yes");
    const [encrypted, plain] = chats.map(({ id }) => id) as [string, string];
    assert.deepEqual(await warningsIn(plain, alice, bob), [false, false]);
    assert.deepEqual(await warningsIn(encrypted, alice, bob), [false, false]);
    const forged = (text: string) => text.replace("fingerprint:", "fingerprint:9");
    assert.deepEqual(await warningsIn(encrypted, alice, bob, forged), [true, false]);
    // Like one of version 0.1, this device sends no proof.
    const bare = { client: scene.bare("bob"), options: bob.options };
    await until(() => bare.client.state.snapshot.status === "online");
    assert.equal((await warningsIn(encrypted, alice, bare))[0], true);
  }, TURN),
);

scenario("a call continues elsewhere, also if a refused signal overtakes that news", skip, () =>
  Scene.play(async (scene) => {
    const devices = [await scene.connect("alice"), await scene.connect("bob"), await scene.connect("bob")] as const;
    const { id } = await devices[0].client.open(devices[1].id);
    for (const { client } of devices) await client.channel(id).send("hello");
    const [alice, laptop, phone] = devices.map(({ client, options }) => calls(client, options));
    const view = devices[1].client as ClientView;
    const deliver = view.onSignal!;
    try {
      void alice!.start(id);
      await until(() => laptop!.snapshot.rings.length);
      const ending = laptop!.answer(laptop!.snapshot.rings[0]!);
      await until(() => alice!.snapshot.call?.peers.length && laptop!.snapshot.call?.peers.length);
      const held: Parameters<typeof deliver>[0][] = [];
      let isStopped = false;
      view.onSignal = (signal) => {
        held.push(signal);
        isStopped ||= decodeText(signal.body).includes('"stop"');
      };
      void phone!.start(id);
      const release = () => {
        if (isStopped && !laptop!.snapshot.call?.peers.length) held.splice(0).forEach(deliver);
      };
      const unsubscribe = laptop!.subscribe(release);
      await until(() => isStopped);
      release();
      laptop!.setMuted(true);
      assert.equal(await ending.finally(unsubscribe), "elsewhere");
    } finally {
      await Promise.all([alice, laptop, phone].map((one) => one!.close()));
    }
  }, TURN),
);
