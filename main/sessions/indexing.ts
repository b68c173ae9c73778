/** Makes the index of a recorded session. Other work of the lab goes on in between. */
import { setImmediate } from "node:timers/promises";
import { SessionIndex } from "../../shared/trace/state/session-index.ts";
import type { SessionFile } from "./file.ts";
import { SpillFile } from "./spill-file.ts";

/** This many events take some 10 ms. */
const chunkSize = 1_000;

export async function indexOf(fileOf: () => SessionFile): Promise<SessionIndex> {
  const index = new SessionIndex({ spill: new SpillFile() });
  for (let after = 0; after < fileOf().last;) {
    const events = fileOf().page(after, chunkSize);
    index.take(events);
    after = events.at(-1)!.id;
    await setImmediate();
  }
  return index;
}
