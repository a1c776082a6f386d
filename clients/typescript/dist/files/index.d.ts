/** Pictures and files: uploads, messages that name them, and links to load them. */
import type { Channel, ConnectOptions, SendOptions, SendOutcome } from "../api.js";
import type { Attachment } from "../attachments.js";
import type { Transfers } from "./api.js";
export { filesOf, type Attachment } from "../attachments.js";
export type * from "./api.js";
/** Takes `token` and `url` as `connect` does. Keep the result: it has the queue of uploads and the links of one user. */
export declare const transfers: (server: Pick<ConnectOptions, "token" | "url">) => Transfers;
/**
 * Sends uploaded files with a caption, which may be empty, as `channel.send` does. Files that do not fit into one message
 * (10 entries, 1 KiB of descriptions) are spread over several, each with an outcome. The last one has the caption and
 * the options; all have `thread` and `alsoInChat`. A file can be sent once: `no_target` rejects a message with any other.
 */
export declare const sendFiles: (channel: Pick<Channel, "send">, caption: string, files: readonly Attachment[], options?: SendOptions) => Promise<readonly SendOutcome[]>;
