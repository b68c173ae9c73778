/** What an algorithm adds to the lanes of the timeline's finer levels. */
import type { LaneReader } from "../../../trace/reader.ts";
import { runsAlgorithm } from "./session.ts";
import { diskAtStart } from "./states.ts";

export const algorithmLanes: LaneReader = {
  kept(history, node, at) {
    if (!runsAlgorithm(history)) return null;
    const disk = diskAtStart(history, node, at);
    return disk === null ? "state lost" : `disk ${disk}`;
  },
};
