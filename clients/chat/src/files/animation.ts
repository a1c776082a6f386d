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
  for (let at = isPng ? 8 : 12; (isPng || isWebp(bytes)) && at + 8 <= bytes.length;) {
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

/** Whether a file is a PNG that looks the same without its metadata, which may have an orientation. */
export async function isUprightPng(file: Blob): Promise<boolean> {
  const kinds = chunksOf(new Uint8Array(await file.arrayBuffer())).map(({ kind }) => kind);
  return kinds[0] === "IHDR" && !kinds.includes("eXIf");
}

/** The header of a GIF, and its blocks of pixels, timing, repetition and colours (GIF89a §17 to §26). */
function neededOfGif(bytes: Uint8Array<ArrayBuffer>): BlobPart[] {
  const colours = (flags = 0) => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let at = 13 + colours(bytes[10]);
  const kept = [bytes.subarray(0, at)];
  while (bytes[at] === 0x2c || bytes[at] === 0x21) {
    const [start, isFrame] = [at, bytes[at] === 0x2c];
    const isNeeded = isFrame || bytes[at + 1] === 0xf9 || /^(NETSCAPE|ICCRGBG1)/.test(textOf(bytes, at + 3, at + 11));
    at += isFrame ? 11 + colours(bytes[at + 9]) : 2;
    while (bytes[at]) at += 1 + bytes[at]!;
    at += 1;
    if (isNeeded) kept.push(bytes.subarray(start, at));
  }
  return [...kept, ";"];
}

/** A GIF, a PNG or an animated WebP without its metadata. */
export async function withoutMetadata(file: File): Promise<File> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (textOf(bytes, 0) === "GIF8") return new File(neededOfGif(bytes), file.name, { type: file.type });
  const kept = chunksOf(bytes).flatMap((chunk) => (NEEDED.test(chunk.kind) ? [chunk.bytes] : []));
  if (!kept.length) throw new Error("this is neither a PNG nor a WebP");
  if (isWebp(bytes)) {
    const size = kept.reduce((sum, chunk) => sum + chunk.length, 4);
    new DataView(bytes.buffer).setUint32(4, size, true);
    bytes[WEBP_FLAGS_AT]! &= ~WEBP_METADATA;
  }
  return new File([bytes.subarray(0, isWebp(bytes) ? 12 : 8), ...kept], file.name, { type: file.type });
}
