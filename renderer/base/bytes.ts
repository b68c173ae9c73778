/** Converts between bytes, base64 and text. */
import { decodeText } from "../../shared/text/decode.ts";

export function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const native = Uint8Array as { fromBase64?(text: string): Uint8Array<ArrayBuffer> };
  if (native.fromBase64 !== undefined) return native.fromBase64(text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = binary.charCodeAt(index);
  return bytes;
}

export function toBase64(bytes: Uint8Array): string {
  let binary = "";
  for (let from = 0; from < bytes.length; from += 8_192)
    binary += Reflect.apply(String.fromCharCode, null, bytes.subarray(from, from + 8_192)) as string;
  return btoa(binary);
}

/** Reads a file of at most `bytesMax` for an editor. Rejects with a sentence, in which `what` names the kind of file. */
export async function readText(file: File, what: string, bytesMax: number): Promise<string> {
  const { name, size } = file;
  if (size > bytesMax)
    throw new Error(
      `${name} is too large for ${what}, which can have up to ${Math.round(bytesMax / 1e6)} MB.`,
    );
  const bytes = await file.arrayBuffer().catch(() => null);
  if (bytes === null) throw new Error(`${name} cannot be read. Choose the file again.`);
  return decodeText(new Uint8Array(bytes), name);
}
