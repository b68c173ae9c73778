/**
 * Reads a key's state as node.db held it until format 3: as JSON text, or as a BLOB with that text compressed when it
 * was long. Formats 1 and 2 have only text, which reads the same.
 */
import type { KeyState } from "../../../../../shared/clock/dotted.ts";
import { decompress } from "../../../../storage/compression.ts";
import { NodeStoreError } from "../../../../storage/node-store-error.ts";

export type StoredState = string | Buffer;

/** Room for many siblings of one MiB each. A longer state means that the file is damaged. */
const stateBytesMax = 2 ** 29;

/** Throws NodeStoreError "damaged". */
export function unpackState(key: string, stored: StoredState): KeyState {
  return reading(`the value of key ${JSON.stringify(key)}`, () => {
    const text = typeof stored === "string" ? stored : decompress(stored, stateBytesMax).toString();
    return JSON.parse(text) as KeyState;
  });
}

/** Parses JSON. Throws NodeStoreError "damaged", which names what cannot be read. */
export function parseOld(what: string, text: string): unknown {
  return reading(what, () => JSON.parse(text) as unknown);
}

function reading<Result>(what: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    // The caller that opened the file adds its name, and says what to do (main/storage/rescue.ts).
    throw new NodeStoreError("damaged", `${what} cannot be read`, error);
  }
}
