/** Finding people and groups, their photos, invitations, and deleting groups. */

import type { ConnectOptions } from "../api.js";
import type { Directory } from "./api.js";
import { httpDirectory } from "./requests.js";

export type * from "./api.js";

/** Takes `token` and `url` as `connect` does. */
export const directory: (server: Pick<ConnectOptions, "token" | "url">) => Directory = httpDirectory;
