/** What the faults of a run did to the traffic of real servers. */
import {
  describeFaultEffect,
  faultEffectsOf,
  sparedWrites,
} from "../../../shared/kinds/system/scenario/fault-figures.ts";
import {
  backgroundLosses,
  lossesBeyondTimes,
  missedWrites,
} from "../../../shared/kinds/system/scenario/stray-losses.ts";
import { quietKills, serialWrites } from "../../../shared/kinds/system/scenario/weak-load.ts";
import { weakReplayWarnings } from "../../../shared/kinds/system/scenario/weak-replay.ts";
import { historiesOf } from "../../../shared/scenario/workload/history.ts";
import { systemClient } from "../../../shared/kinds/system/scenario/client.ts";
import { faultsIn } from "../../../shared/trace/faults/cases.ts";
import type { KindPlaying } from "../../cli/kind-playing.ts";

export const systemPlaying: KindPlaying = {
  faultsOf({ storm, load }, { record, verdict, endedAt, warnings }) {
    const faults = faultsIn(record);
    const effects = faultEffectsOf(faults, endedAt);
    // A check says so itself.
    const isStormEmpty = storm !== undefined && effects.length === 0 && verdict.verdict === "holds";
    const client = systemClient(record);
    const holds = verdict.verdict === "holds";
    const history = holds ? historiesOf(record, client).flatMap(([, each]) => each) : [];
    // These warnings ask for more operations, and a replay has few on purpose.
    const mayAskForMore = holds && load?.replay === undefined;
    const spared = mayAskForMore ? sparedWrites(record, history) : [];
    const hasLoadedApplication = mayAskForMore && client.servers === "instances" && Boolean(load?.for);
    return {
      effects,
      sentences: effects.map(describeFaultEffect),
      warnings: [
        ...(isStormEmpty ? ["No fault took place: give the storm more time."] : []),
        ...(holds
          ? [...backgroundLosses(record, faults), ...missedWrites(faults)]
          : lossesBeyondTimes(faults)),
        ...weakReplayWarnings(record, verdict),
        ...spared,
        ...(hasLoadedApplication ? [...quietKills(record), ...serialWrites(history)] : []),
        ...warnings,
      ],
    };
  },
};
