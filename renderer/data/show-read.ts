/** Reads a key at once, and opens the form Read, where the answer appears. */
import { modelAt } from "../../shared/trace/state/model.ts";
import { choiceMoment } from "../base/demonstration.ts";
import { shownNodes } from "../base/nodes.ts";
import { labStore } from "../base/store.ts";
import { ask, runningOf, useData } from "./operations.ts";
import { openRequest } from "./requests.ts";

export function showRead(key: string): void {
  const { eventLog, select } = labStore.getState();
  const running = shownNodes(modelAt(eventLog, choiceMoment())).filter(({ status }) => status === "running");
  const node = runningOf(running, useData.getState().node);
  select({ kind: "key", key });
  if (node !== null) void ask("get", node, key);
  openRequest("get", key);
}
