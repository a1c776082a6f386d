/** An outbox for files: uploads with progress that survive a reload, and messages that wait for them. */
import type { Client } from "../api.js";
import type { FileOutbox, FileOutboxOptions } from "./api.js";
export type * from "./api.js";
/** Make one for each client, at the start of the page: it continues the uploads of the last one. */
export declare const fileOutbox: (client: Client, options: FileOutboxOptions) => FileOutbox;
