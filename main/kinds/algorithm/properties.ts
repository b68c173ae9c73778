/**
 * The program of a guarded worker that watches the properties of a running cluster. It gets lists of events in the order
 * of time, and posts the detail of each event "property-broken".
 */
import { parentPort, workerData } from "node:worker_threads";
import { PropertyCheck } from "../../../shared/kinds/algorithm/properties.ts";
import type { AlgorithmSource } from "../../../shared/kinds/algorithm/types.ts";
import { brokenDetail } from "../../../shared/kinds/algorithm/lab/settings.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { loadGuarded } from "./load-guarded.ts";

export interface Watched {
  readonly source: AlgorithmSource;
  readonly nodes: readonly string[];
}

const { source, nodes } = workerData as Watched;
const check = new PropertyCheck(loadGuarded(source), nodes);

parentPort!.on("message", (events: readonly RecordedEvent[]) => {
  for (const broken of events.flatMap((event) => check.see(event)))
    parentPort!.postMessage(brokenDetail(broken));
});
