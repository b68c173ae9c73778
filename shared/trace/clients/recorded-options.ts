/** Version 0.1.0 did not record the options of requests, and neither did the simulated runs of some later releases. */
import type { TraceEvent } from "../../events/event.ts";
import { fieldOf } from "../../events/typed.ts";

/** Whether the recording is known to have them. Takes the lab's event "cluster". */
export const recordsOptions = (cluster: TraceEvent | null | undefined): boolean =>
  (fieldOf(cluster, "clockStore") ?? fieldOf(cluster, "kind")) !== undefined;
