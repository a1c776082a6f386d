/** Files of encrypted channels (SPEC W-KEY-15). */
import type { Attachment } from "../attachments.js";
import type { Transfers } from "../files/api.js";
/**
 * Transfers that encrypt the uploads to encrypted channels. The server cannot look into those: a photo keeps its metadata and gets
 * no thumbnail, and an upload begins again after a reload.
 */
export declare function encryptedTransfers(plain: Transfers): Transfers;
/**
 * Loads a file that has a `key` from its link. Only pictures, sound and video that cannot run scripts keep their type. Rejects with
 * `damaged` if the bytes were changed.
 */
export declare function decryptFile({ key, type, size }: Attachment, url: string, signal?: AbortSignal): Promise<Blob>;
