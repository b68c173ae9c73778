/** A scenario on a backend that cannot cause every fault. */
import { expect, it, vi } from "vitest";
import { backendFor } from "../../../main/kinds/hosts.ts";
import { runScenario } from "../../../main/scenario/real-run.ts";
import type { KindSettings } from "../../../shared/kinds/labs.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { workerEntry } from "../../entries.ts";

const onlyKills = (settings: KindSettings) =>
  Object.assign(backendFor(settings, workerEntry), { faults: ["kill"] });

const run = (text: string, onProgress?: () => void) =>
  runScenario({
    scenario: parseScenario(`name: x\n${text}\n`, "x.yaml"),
    seed: 1,
    workerEntry,
    version: "0",
    backendFor: onlyKills,
    ...(onProgress && { onProgress }),
  });

const register = "cluster: { kind: register, nodes: [A, B] }";

it.each([
  [`${register}\nsteps: [{ do: { kill: A } }, { do: { pause: B } }]`, 'The action "pause"', "pause"],
  [`${register}\nstorm: { for: 1s, every: 200ms, faults: [isolate] }`, 'The action "isolate"', "link"],
  [`${register}\nsteps: [{ do: { clock: { node: A, offset: 1s } } }]`, 'The action "clock"', "clock"],
  [`${register}\nnetwork: { loss: 0.1 }`, 'The setting "network"', "link"],
  ["cluster: { nodes: [A] }\nsteps: [{ do: { pause-leader: {} } }]", 'The action "pause-leader"', "pause"],
])("%j is refused before the cluster starts", async (text, subject, fault) => {
  const onProgress = vi.fn<() => void>();
  await expect(run(text, onProgress)).rejects.toMatchObject({
    code: "refused",
    message: `${subject} is not possible: this cluster allows no ${fault} faults.`,
  });
  expect(onProgress).not.toHaveBeenCalled();
});

it("a scenario with only the listed faults is played", async () => {
  const { record } = await run(`${register}\nsteps: [{ do: { kill: A } }]`);
  expect(record.final.map(({ running }) => running)).toEqual([false, true]);
});
