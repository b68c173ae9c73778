/**
 * Decides whether a node's data fits its heap, before it is loaded.
 *
 * Nobody can tell exactly when V8 gives up. So a start is refused only if the data cannot fit. If it may fit, the node
 * names the heap that it needs, and tries.
 */
import { largerHeap } from "../../files/installation.ts";
import type { HeapRoom } from "../../storage/heap/load-meter.ts";
import { NodeStoreError } from "../../storage/node-store-error.ts";
import { mebibyte, sizeText } from "./heap.ts";

/** What the program takes without any data. */
const ownBytes = { least: 8 * mebibyte, most: 32 * mebibyte };
/** The garbage collector can waste a third of a page on long values. */
const safeShare = 0.65;
/** Data may take half of the heap, and a tenth more leaves room for writes. */
const heapPerByte = 2.2;
const roundedToMebibytes = 32;

export function heapRoom(heapBytes: number, dataDir: string, warn: (line: string) => void): HeapRoom {
  return {
    safeBytes: safeShare * Math.max(heapBytes - ownBytes.most, heapBytes / 4),
    judge({ leastBytes, pagedBytes, estimatedBytes }) {
      const needed = (ownBytes.most + heapPerByte * Math.max(leastBytes, estimatedBytes)) / mebibyte;
      const size = Math.ceil(needed / roundedToMebibytes) * roundedToMebibytes;
      const sentence = (verb: string) =>
        `The data in ${dataDir} ${verb} fit the heap of ${sizeText(heapBytes)}: start the node with a heap of ${size} MiB (${largerHeap(size)}).`;
      if (Math.max(ownBytes.least + leastBytes, pagedBytes) > heapBytes)
        throw new NodeStoreError("too_large", `${sentence("does not")} The data was not changed.`);
      warn(`${sentence("may not")} The node tries to load it anyway.`);
    },
  };
}
