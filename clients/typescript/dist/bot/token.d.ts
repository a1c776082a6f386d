import type { ConnectOptions } from "../api.js";
/** Returns the `token` for `connect` of a bot. Its key needs the scopes `read`, `send` and `manage`. */
export declare function botToken({ url, key }: Pick<ConnectOptions, "url"> & {
    key: string;
}): () => Promise<string>;
