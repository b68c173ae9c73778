/** Reads a recording or a scenario of the site as a demonstration that can be continued. */
import type { ExperimentSource } from "../../../shared/contract/experiment.ts";
import { usualSeed } from "../../../shared/contract/runs.ts";
import { demonstrationOf } from "../../../shared/formats/saved-scenario/demonstration.ts";
import type { Demonstration } from "../../../shared/lab/hand/continue/types.ts";
import { updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import type { SiteLab } from "../lab.ts";

export async function readDemonstration(
  site: SiteLab,
  from: ExperimentSource = { session: site.recordings.live.id },
): Promise<Demonstration> {
  const { session } =
    "scenario" in from ? await site.call("scenario.record", { ...from, seed: usualSeed }) : from;
  const recording = site.recordings.get(session);
  return demonstrationOf({
    session,
    outline: updated(emptyOutline, recording.index.outlineSince(0)),
    source: recording.source,
    pages: () => [recording.events],
  });
}
