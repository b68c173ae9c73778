/** The retry storm of docs/guides/break-and-measure.md in a simulated lab, and what its saved scenario does. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { typicalDriver } from "../../../../shared/overload/client-settings.ts";
import type { RequestRecord } from "../../../../shared/overload/retrying.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

export async function stormLab(beforeMs: number, pauseMs: number, afterMs: number): Promise<DrivenLab> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 5, load: 0 });
  await lab.call("capacity.set", { capacity: { rate: 20 } });
  await lab.call("load.set", { running: true, opsPerSecond: 60, to: "all", client: typicalDriver });
  await lab.pass(beforeMs);
  for (const node of ["node-4", "node-5"]) await lab.call("node.pause", { node });
  await lab.pass(pauseMs);
  for (const node of ["node-4", "node-5"]) await lab.call("node.resume", { node });
  await lab.pass(afterMs);
  await lab.call("load.set", { running: false });
  await lab.pass(5_000);
  return lab;
}

/** Saves the session as the window does, and simulates the file. */
export function savedAndPlayed(lab: DrivenLab) {
  const saved = savedScenario(new HandEvents(true).add(lab.recorded()), { name: "mine" });
  const scenario = parseScenario(saved.text, "mine.yaml");
  return { ...saved, scenario, ...simulate({ scenario, seed: 1, version: "test", buggify: false }) };
}

/** The requests of the configured client, in the order in which they were sent. */
export const requestsIn = (events: readonly RecordedEvent[]) =>
  events
    .filter(({ name }) => name === "client-request")
    .map(({ at, detail }) => {
      const { ms, attempts, stoppedBy } = detail as RequestRecord;
      return {
        at: at - ms,
        isOk: attempts.at(-1)!.error === undefined,
        attempts: attempts.length,
        stoppedBy,
      };
    })
    .sort((a, b) => a.at - b.at);
