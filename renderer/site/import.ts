/** Reads the files that the site can open as recordings. Nothing in them is ever run. */
import { badInput } from "../../shared/contract/errors.ts";
import { isPage, packedBlocksOf, readPage, unpackedBytesMax } from "../../shared/formats/import/page.ts";
import type { InputFile } from "../../shared/formats/import/problems.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { isSketch, readSketch } from "../../shared/formats/import/sketch.ts";
import { TextError, tryDecodeText } from "../../shared/text/decode.ts";
import { unpack } from "./packing.ts";
import { upgraded } from "../../shared/trace/upgrade.ts";

/** The texts of a page's blocks, up to the first one that is damaged or too large. */
async function blocksOf(file: InputFile): Promise<ReadonlyMap<string, string>> {
  const blocks = new Map<string, string>();
  let room = unpackedBytesMax;
  for (const packed of packedBlocksOf(file)) {
    const block = await unpack(packed, "gzip", room);
    if (!block.isWhole) break;
    blocks.set(packed, block.text);
    room -= block.bytes;
  }
  return blocks;
}

/** Throws LabError. */
export async function readFile(name: string, bytes: Uint8Array, version: string): Promise<WholeSession> {
  const text = tryDecodeText(bytes, name);
  const file = { name, text: text instanceof TextError ? "" : text };
  if (!isPage(file) && isSketch(file)) {
    if (text instanceof TextError) throw badInput(text.message);
    return readSketch(file, version, Date.now());
  }
  if (!isPage(file))
    throw badInput(
      `${name} is not an exported page, a scenario or a sketch. To open session files and logs, install Lightcone on your computer.`,
    );
  const blocks = await blocksOf(file);
  const session = readPage(file, (packed) => blocks.get(packed) ?? "");
  return { ...session, events: upgraded(session.events) };
}
