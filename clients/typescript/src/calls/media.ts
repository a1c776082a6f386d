/** The microphone, and the camera or the screen. */

import type { Devices, Sending } from "./api.js";

const CAMERA = { width: { ideal: 960 }, height: { ideal: 540 }, frameRate: { ideal: 24 }, facingMode: "user" };

export class Media {
  audio: MediaStreamTrack | undefined;
  video: MediaStreamTrack | undefined;
  /** `video`, for an element. */
  preview: MediaStream | undefined;
  sending: Sending = { isMuted: false, shows: undefined };
  /** Counts the choices of a picture. One that the browser grants after a newer one is dropped. */
  #choices = 0;
  #devices: Devices = {};
  #isClosed = false;

  constructor(private readonly changed: () => void) {}

  /** Whether opening needs no answer from the user. */
  static async isAllowed(wantsVideo: boolean): Promise<boolean> {
    const names = (wantsVideo ? ["microphone", "camera"] : ["microphone"]) as PermissionName[];
    const asked = await Promise.all(
      names.map((name) => globalThis.navigator?.permissions?.query({ name }).catch(() => {})),
    );
    return asked.every((permission) => permission?.state === "granted");
  }

  /** Asks for both at once, so that the browser shows one question. */
  async open(wantsVideo: boolean): Promise<void> {
    if (!globalThis.navigator?.mediaDevices)
      throw new DOMException("calls need a browser on https or localhost", "NotSupportedError");
    const stream = await (wantsVideo ? this.#get(true, true).catch(() => this.#get(true)) : this.#get(true));
    this.#listen(stream);
    if (this.#choices) stream.getVideoTracks()[0]?.stop();
    else this.#take(stream.getVideoTracks()[0], "camera");
    if (this.#isClosed) this.close();
  }

  setMuted(isMuted: boolean): void {
    if (this.audio) this.audio.enabled = !isMuted;
    if (this.audio?.readyState === "ended" && !isMuted) this.#reopen();
    this.sending = { ...this.sending, isMuted };
    this.changed();
  }

  async show(source: Sending["shows"]): Promise<void> {
    const choice = ++this.#choices;
    const before = this.sending.shows;
    const stream =
      source && (await (source === "camera" ? this.#get(false, true) : navigator.mediaDevices.getDisplayMedia()));
    const track = stream?.getVideoTracks()[0];
    if (choice !== this.#choices) return track?.stop();
    this.#take(track, source);
    // The browser has its own button that ends sharing.
    if (track && source === "screen" && before === "camera")
      track.onended = () => void this.show(before).catch(() => this.#take());
  }

  /** Changes the devices, and those that are open at once. */
  async use(devices: Devices): Promise<void> {
    const before = this.#devices;
    this.#devices = devices;
    if (this.audio && devices.microphone !== before.microphone) this.#listen(await this.#get(true));
    if (this.sending.shows !== "camera" || devices.camera === before.camera) return;
    this.#take(); // phones cannot open two cameras
    await this.show("camera");
  }

  /** Chromium ignores a device that is only preferred, so it is required first. */
  #get(hasAudio: boolean, hasVideo = false): Promise<MediaStream> {
    const get = ({ microphone, camera }: Devices) =>
      navigator.mediaDevices.getUserMedia({
        audio: hasAudio && (microphone ? { deviceId: { exact: microphone } } : true),
        video: hasVideo && { ...CAMERA, ...(camera && { deviceId: { exact: camera } }) },
      });
    // A chosen device that is gone or does not open must not prevent calls, in which alone another one can be chosen.
    const { microphone, camera } = this.#devices;
    const others = [
      ...(microphone && camera ? [{ microphone }, { camera }] : []),
      ...(microphone || camera ? [{}] : []),
    ];
    const orElse = (other: Devices) => (error: Error) =>
      error.name === "NotAllowedError" ? Promise.reject(error) : get(other);
    return others.reduce((stream, other) => stream.catch(orElse(other)), get(this.#devices));
  }

  close(): void {
    this.#isClosed = true;
    this.#choices++;
    for (const track of [this.audio, this.video]) track?.stop();
  }

  #listen(stream: MediaStream): void {
    this.audio?.stop();
    this.audio = stream.getAudioTracks()[0]!;
    this.audio.onended = () => this.#reopen();
    this.setMuted(this.sending.isMuted);
    if (this.#isClosed) this.audio.stop();
  }

  /** A headset was unplugged. Without another microphone, the user is shown as muted. */
  #reopen(): void {
    this.#get(true).then(
      (stream) => this.#listen(stream),
      () => this.setMuted(true),
    );
  }

  /** Stopping the old track turns the light of the camera off. */
  #take(track?: MediaStreamTrack, source?: Sending["shows"]): void {
    this.video?.stop();
    [this.video, this.preview] = [track, track && new MediaStream([track])];
    if (track) track.onended = () => this.#take();
    this.sending = { ...this.sending, shows: track && source };
    this.changed();
  }
}
