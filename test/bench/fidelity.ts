/**
 * How well the simulator predicts real processes: the same incident is played by both, and their clients' failures and
 * latencies during the fault are printed side by side.
 *
 * A p99 of so few requests is that of the slowest, which may depend on one random choice of an owner. So the same load is
 * simulated five times, as in an experiment. The value is the largest factor by which a real figure is outside their range.
 */
import { join } from "node:path";
import { runScenario } from "../../main/scenario/real-run.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { scenarioSchema, type ScenarioSource } from "../../shared/scenario/schema.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import { figuresOf } from "../../shared/trace/impact/figures.ts";
import { factsOf } from "../../shared/trace/outline/outline.ts";
import { report } from "./report.ts";

const workerEntry = join(import.meta.dirname, "..", "..", "main", "worker", "main.ts");

interface Incident {
  /** The name of the lab's event with which the fault begins. */
  readonly event: string;
  readonly begin: object;
  readonly end: object;
}

const node = "node-3";
const incidents: Readonly<Record<string, Incident>> = {
  "slow-disk": { event: "disk", begin: { disk: { node, slow: "200ms" } }, end: { disk: { node, slow: 0 } } },
  "slow-link": { event: "link", begin: { link: { from: node, latency: "400ms" } }, end: { heal: "all" } },
  pause: { event: "pause", begin: { pause: node }, end: { resume: node } },
};

const seedOffsets = [0, 1, 2, 3, 4];
const [faultAtMs, faultMs] = [2_000, 9_000];

const sourceOf = (name: string, { begin, end }: Incident): ScenarioSource => ({
  name,
  rarePaths: false,
  cluster: { nodes: 5, n: 3, r: 2, w: 2 },
  load: { rate: 20, for: "12s", keys: 50, client: { timeout: "3s", retries: 0 } },
  steps: [
    { at: `${faultAtMs}ms`, do: begin },
    { at: `${faultAtMs + faultMs}ms`, do: end },
  ],
});

interface Cost {
  readonly requests: number;
  readonly failed: number;
  readonly readP99Ms: number;
  readonly writeP99Ms: number;
}

function costOf(events: readonly RecordedEvent[], { event }: Incident): Cost {
  const eventLog = EventLog.of(events);
  const { at: from } = eventLog.lab.find(({ name }) => name === event)!;
  const { requests, failed, reads, writes } = figuresOf(factsOf(eventLog), { from, to: from + faultMs });
  const [readP99Ms, writeP99Ms] = [Math.round(reads?.p99Ms ?? 0), Math.round(writes?.p99Ms ?? 0)];
  return { requests, failed, readP99Ms, writeP99Ms };
}

/** Smaller figures count as these. The simulator has no CPU time, and one failure more is chance. */
const least = { failed: 2, readP99Ms: 50, writeP99Ms: 50 } as const;

const figures = ["failed", "readP99Ms", "writeP99Ms"] as const;

/** 1 if the real figure lies within the simulated ones. */
function factorOf(simulated: readonly Cost[], real: Cost, figure: keyof typeof least): number {
  const valueOf = (cost: Cost): number => Math.max(least[figure], cost[figure]);
  const values = simulated.map(valueOf);
  return Math.max(1, valueOf(real) / Math.max(...values), Math.min(...values) / valueOf(real));
}

export async function fidelity(): Promise<void> {
  for (const [name, incident] of Object.entries(incidents)) {
    const scenario = scenarioSchema.parse(sourceOf(name, incident));
    const run = { seed: 1, version: "bench" };
    const simulated = seedOffsets.map((seedOffset) => {
      const options = { ...run, scenario: { ...scenario, seedOffset }, buggify: false, hasher: null };
      return costOf(simulate(options).record.events, incident);
    });
    const { record, verdict } = await runScenario({ ...run, scenario, workerEntry });
    if (verdict.broken !== null) throw new Error(verdict.broken);
    const real = costOf(record.events, incident);
    const sideBySide = figures.map((figure) => [
      figure,
      { real: real[figure], simulated: simulated.map((cost) => cost[figure]) },
    ]);
    report({
      bench: `fidelity-${name}`,
      value: Math.max(...figures.map((figure) => factorOf(simulated, real, figure))),
      unit: "times",
      target: 1.5,
      better: "lower",
      detail: { requests: real.requests, ...Object.fromEntries(sideBySide) },
    });
  }
}
