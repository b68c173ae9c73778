/** The storms with joins, leaves, lost disks and cleanups, played on clusters with zones. Their expectations stay. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { planOf } from "../../shared/scenario/plan.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { huntsRarePaths } from "../../shared/scenario/rare-paths.ts";
import type { Plan, Scenario } from "../../shared/scenario/schema.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import { complaints } from "../assets/scenarios.ts";

const storms = [
  "assets/scenarios/storm-operators.yaml",
  "assets/scenarios/storm-raft-operators.yaml",
  "assets/scenarios/storm-replication.yaml",
  "test/promises/scenarios/cleanup/storm-cleanup.yaml",
  "test/promises/scenarios/leaves-and-restarts/storm-leaves.yaml",
];

type Layout = (nodes: readonly string[]) => Record<string, string[]>;

/** The zones b and c disappear when their only node leaves. */
const unequal: Layout = ([first, second, third, ...others]) => ({
  a: [first!, ...others, "joiner-1"],
  b: [second!, "joiner-2"],
  c: [third!, "joiner-3"],
});

/** The zones c and d appear with a joiner. */
const growing: Layout = ([first, second, ...others]) => ({
  a: [first!, second!],
  b: others,
  c: ["joiner-1", "joiner-2"],
  d: ["joiner-3"],
});

const variants = {
  "unequal zones": { layout: unequal, adoption: null },
  "zones that appear": { layout: growing, adoption: null },
  "adoption after all have left": { layout: growing, adoption: "stop" },
  "adoption by nodes that stay": { layout: unequal, adoption: "kill" },
} as const;

export interface ZoneStorm {
  readonly storm: string;
  readonly variant: keyof typeof variants;
}

export const zoneStorms: readonly ZoneStorm[] = storms.flatMap((storm) =>
  Object.keys(variants).map((variant) => ({ storm, variant: variant as ZoneStorm["variant"] })),
);

/** A plan in which the first change of the settings also adopts the zones. Killed nodes return one by one. */
function planWithAdoption(scenario: Scenario, seed: number, how: "stop" | "kill"): Plan {
  const storm = { ...scenario.storm!, faults: [...scenario.storm!.faults, "settings" as const] };
  for (let attempt = 0; ; attempt++) {
    const plan = planOf({ ...scenario, storm }, 1_000 * seed + attempt);
    const index = plan.faults.findIndex((fault) => fault.do.name === "settings");
    if (index < 0) continue;
    const faults = plan.faults.with(index, {
      ...plan.faults[index]!,
      do: { name: "settings", value: { zoneAware: true } },
    });
    return { ...plan, faults: how === "stop" ? faults : withKills(faults, index) };
  }
}

function withKills(planned: Plan["faults"], index: number): Plan["faults"] {
  const faults = [...planned];
  const end = planned[index]!.at;
  const begin = planned.slice(0, index).findLast((fault) => fault.do.name === "stop")!.at;
  const stops = planned.filter(({ at, do: { name } }) => at === begin && name === "stop");
  for (const [turn, stop] of stops.entries()) {
    faults[planned.indexOf(stop)] = {
      at: begin,
      do: { name: "kill", value: stop.do.value } as typeof stop.do,
    };
    const at = Math.round(begin + ((turn + 1) * (end - begin)) / stops.length);
    faults[index + 1 + turn] = { ...planned[index + 1 + turn]!, at };
  }
  faults[index] = { ...planned[index]!, at: begin };
  return faults.sort((one, other) => one.at - other.at);
}

function zoneScenario({ storm, variant }: ZoneStorm, seed: number, changes: Partial<Plan>): Scenario {
  const plain = parseScenario(readFileSync(join(import.meta.dirname, "../..", storm), "utf8"), storm);
  const { layout, adoption } = variants[variant];
  const cluster = { ...plain.cluster, zones: layout(plain.cluster.nodes), zoneAware: adoption === null };
  const plan = adoption === null ? planOf(plain, seed) : planWithAdoption(plain, seed, adoption);
  return { ...plain, cluster, planned: { ...plan, ...changes } };
}

/** The expectations that do not hold with this seed. `changes` apply to its plan. */
export function complaintsOf(zoneStorm: ZoneStorm, seed: number, changes: Partial<Plan> = {}): string[] {
  const scenario = zoneScenario(zoneStorm, seed, changes);
  const options = { scenario, seed, version: "test", buggify: huntsRarePaths(scenario), hasher: null };
  return complaints(simulate({ ...options, keepEvents: "judged" }).verdict);
}
