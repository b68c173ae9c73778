/**
 * SHA-256 of a text (as UTF-8) or of bytes.
 *
 * A node hashes every operation and every changed key. Node's own SHA-256 is several times faster than one in
 * JavaScript, so it is used where it exists. Browsers have only an asynchronous one. The results are the same.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

interface Runtime {
  readonly process?: {
    getBuiltinModule?(name: "crypto"): { hash(algorithm: "sha256", data: string | Uint8Array): string };
  };
}

const native = (globalThis as Runtime).process?.getBuiltinModule?.("crypto");

/** 64 hexadecimal digits. */
export function sha256Hex(data: string | Uint8Array): string {
  if (native !== undefined) return native.hash("sha256", data);
  return bytesToHex(sha256(typeof data === "string" ? utf8ToBytes(data) : data));
}
