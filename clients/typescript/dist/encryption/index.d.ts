/** End-to-end encryption (SPEC §22). This entry point is small: it loads the rest with the first encrypted channel. */
import type { Encryption } from "../api.js";
/** Whether a channel is encrypted. Its id says so, and no server can change that. */
export declare const isEncrypted: (channel: string) => boolean;
/**
 * For `connect({ encryption })`, in all tabs that share a store. Encrypted channels then work like the others, once
 * `@throng/client/keys` has enrolled the device. The store has its keys and the plaintext.
 */
export declare const encryption: Encryption;
