/** Packs and unpacks texts with the browser's own compression. Packed data is written in base64. */
import { fromBase64, toBase64 } from "../base/bytes.ts";

export interface Unpacked {
  /** Of damaged or oversized data, the beginning. */
  readonly text: string;
  readonly bytes: number;
  /** False when the data is cut short, fails its checksum, or is larger than allowed. */
  readonly isWhole: boolean;
}

export async function pack(text: string, format: CompressionFormat): Promise<string> {
  const stream = new Response(text).body!.pipeThrough(new CompressionStream(format));
  return toBase64(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/** The bytes up to the first character that is not base64. A single character at the end is not a byte. */
function bytesIn(packed: string): Uint8Array<ArrayBuffer> {
  const end = packed.search(/[^A-Za-z\d+/]|$/);
  return fromBase64(packed.slice(0, end % 4 === 1 ? end - 1 : end));
}

export async function unpack(packed: string, format: CompressionFormat, bytesMax: number): Promise<Unpacked> {
  const reader = new Response(bytesIn(packed)).body!.pipeThrough(new DecompressionStream(format)).getReader();
  const decoder = new TextDecoder();
  let [text, bytes] = ["", 0];
  while (bytes <= bytesMax) {
    const piece = await reader.read().catch(() => null);
    if (piece === null) break;
    if (piece.done) return { text: text + decoder.decode(), bytes, isWhole: true };
    text += decoder.decode(piece.value, { stream: true });
    bytes += piece.value.length;
  }
  return { text, bytes, isWhole: false };
}
