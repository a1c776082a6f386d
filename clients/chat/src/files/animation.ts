/** Pictures that move. A canvas would keep only their first frame. */

/** The chunks of pixels, colours and animation (PNG, third edition, §11; RFC 9649 §2.7). */
const NEEDED = /^(IHDR|PLTE|IDAT|IEND|tRNS|cHRM|gAMA|iCCP|sBIT|sRGB|cICP|acTL|fcTL|fdAT|VP8X|ANIM|ANMF|ICCP)$/;
/** The bits for EXIF and XMP in the flags of a WebP, and their place. */
const WEBP_METADATA = 0x0c;
const WEBP_FLAGS_AT = 20;

const textOf = (bytes: Uint8Array, from: number, to = from + 4) => String.fromCharCode(...bytes.subarray(from, to));
const isWebp = (bytes: Uint8Array) => textOf(bytes, 8) === "WEBP";

/** The chunks of a PNG or WebP, each with its header. Other formats have none. */
function chunksOf(bytes: Uint8Array<ArrayBuffer>): { kind: string; bytes: Uint8Array<ArrayBuffer> }[] {
  const isPng = textOf(bytes, 1, 4) === "PNG";
  const view = new DataView(bytes.buffer);
  const chunks = [];
  for (let at = isPng ? 8 : 12; (isPng || isWebp(bytes)) && at + 8 <= bytes.length; ) {
    const size = isPng ? 12 + view.getUint32(at) : 8 + 2 * Math.ceil(view.getUint32(at + 4, true) / 2);
    chunks.push({ kind: textOf(bytes, isPng ? at + 4 : at), bytes: bytes.subarray(at, at + size) });
    at += size;
  }
  return chunks;
}

/** Whether a file is a GIF, or an animated PNG, WebP, AVIF or HEIC. */
export async function mayMove(file: Blob): Promise<boolean> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (textOf(bytes, 4) === "ftyp") return /avis|msf1/.test(textOf(bytes, 8, Math.min(bytes[3]!, 64)));
  return textOf(bytes, 0) === "GIF8" || chunksOf(bytes).some(({ kind }) => kind === "acTL" || kind === "ANIM");
}

/** An animated PNG or WebP without its metadata. A GIF has no position, and stays as it is. */
export async function withoutMetadata(file: File): Promise<File> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (textOf(bytes, 0) === "GIF8") return file;
  const kept = chunksOf(bytes).flatMap((chunk) => (NEEDED.test(chunk.kind) ? [chunk.bytes] : []));
  if (!kept.length) throw new Error("this is neither a PNG nor a WebP");
  if (isWebp(bytes)) {
    const size = kept.reduce((sum, chunk) => sum + chunk.length, 4);
    new DataView(bytes.buffer).setUint32(4, size, true);
    bytes[WEBP_FLAGS_AT]! &= ~WEBP_METADATA;
  }
  return new File([bytes.subarray(0, isWebp(bytes) ? 12 : 8), ...kept], file.name, { type: file.type });
}
