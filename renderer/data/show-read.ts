/** Reads a key at once, and opens the form Read, where the answer appears. */
import { choiceMoment } from "../base/demonstration.ts";
import { shownNodes } from "../base/nodes.ts";
import { modelIn } from "../base/present.ts";
import { labStore } from "../base/store.ts";
import { ask, runningOf, useData } from "./operations.ts";
import { openRequest } from "./requests.ts";

export function showRead(key: string): void {
  const state = labStore.getState();
  const running = shownNodes(modelIn(state, choiceMoment())).filter(({ status }) => status === "running");
  const node = runningOf(running, useData.getState().node);
  state.select({ kind: "key", key });
  if (node !== null) void ask("get", node, key);
  openRequest("get", key);
}
