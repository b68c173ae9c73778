/** The experiments of the site. They run in slices on the page's thread. The site loads this file for the first one. */
import { type LoadedScenario, usualSeed } from "../../shared/contract/runs.ts";
import {
  cancelled,
  columnFile,
  Experiments,
  planScenario,
  planSession,
  seedFigures,
  type Simulator,
} from "../../shared/kinds/experiments.ts";
import type { Work } from "../../shared/work.ts";
import { inSlices } from "../base/slices.ts";
import type { SiteLab } from "./lab.ts";

interface Player {
  load(id: string): Promise<LoadedScenario>;
  record(loaded: LoadedScenario, seed: number, signal: AbortSignal): Promise<string>;
}

/** The window draws again for each report. */
const reportEveryMs = 250;

async function sliced<Result>(
  work: Work<Result>,
  signal: AbortSignal,
  onShare?: (share: number) => void,
): Promise<Result> {
  let next = 0;
  const result = await inSlices(work, signal, (share) => {
    if (performance.now() < next) return;
    next = performance.now() + reportEveryMs;
    onShare?.(share);
  });
  if (result === null) throw cancelled();
  return result;
}

function simulator(): Simulator {
  const ending = new AbortController();
  return {
    figures: (scenario, seed, onShare) => sliced(seedFigures(scenario, seed), ending.signal, onShare),
    close: () => Promise.resolve(ending.abort()),
  };
}

export function siteExperiments(lab: SiteLab, player: Player): Experiments {
  let ending = new AbortController();
  return new Experiments({
    async plan(from) {
      const { signal } = ending;
      if ("scenario" in from)
        return sliced(planScenario((await player.load(from.scenario)).scenario), signal);
      const { info, source, events } = lab.recordings.get(from.session);
      return sliced(planSession({ name: info.name, source, pages: [events] }), signal);
    },
    simulators: () => [simulator()],
    file: (column, leftOut) => Promise.resolve(columnFile(column, leftOut)),
    record(column, leftOut) {
      const { file, text } = columnFile(column, leftOut);
      return player.record(
        { id: file, path: file, text, scenario: column.scenario },
        usualSeed,
        ending.signal,
      );
    },
    hasRecording: (session) => lab.recordings.has(session),
    cancel() {
      ending.abort();
      ending = new AbortController();
      return Promise.resolve();
    },
    onChange: () => lab.changed(),
  });
}
