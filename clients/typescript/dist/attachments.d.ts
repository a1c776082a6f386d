/** The files that a message names. This entry point only reads them; `@throng/client/files` transfers them. */
/**
 * A file in a message. Its sender has written everything but the id, and may have lied: the values have a valid form, but
 * need not match the content.
 */
export interface Attachment {
    /** 32 lower-case hexadecimal digits. */
    readonly id: string;
    /** Without control characters and those that change the direction of text. It is not a safe path. */
    readonly name?: string | undefined;
    /** A media type without parameters, such as `image/jpeg`. */
    readonly type?: string | undefined;
    /** In bytes. */
    readonly size?: number | undefined;
    /** In pixels after rotation, from 1 to 65,535. */
    readonly width?: number | undefined;
    readonly height?: number | undefined;
    /** A ThumbHash, to show until the thumbnail is loaded. Only photos have one. */
    readonly placeholder?: Uint8Array | undefined;
    readonly durationMs?: number | undefined;
    /** How loud a voice note is over time: up to 64 bars from 0 to 255. */
    readonly waveform?: Uint8Array | undefined;
    /** The photo that stands for a video until it plays. */
    readonly poster?: Attachment | undefined;
    /** In an encrypted channel: what `decryptFile` needs. */
    readonly key?: Uint8Array | undefined;
}
/** The files of an event or a pending message. Never throws: parts that cannot be read are left out. */
export declare function filesOf(message: {
    readonly attributes: ReadonlyMap<number, Uint8Array>;
}): readonly Attachment[];
