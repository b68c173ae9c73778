/** Checks the zones of a scenario, and the settings and actions that need them. */
import { actsOnZone } from "../../../faults/zone.ts";
import { layoutProblems, zoneNamesOf } from "../../../faults/zone-layout.ts";
import { allActionsOf, type Names } from "../../../scenario/parse/names.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { suggestion } from "../../../text/names.ts";
import type { Path, Problem } from "../../../text/settings/problem.ts";

const needsZones = (path: Path): Problem => ({
  path,
  message: `"${path.at(-1)}" needs zones: add "zones: [eu-a, eu-b, eu-c]" to the cluster`,
});

export function* zoneProblems(scenario: Scenario, names: Names): Generator<Problem> {
  const { cluster } = scenario;
  const known = zoneNamesOf(cluster.zones);
  if (cluster.zones !== undefined) yield* problemsOfLayout(cluster.zones, scenario, names);
  else
    for (const name of ["zoneAware", "zoneLatency"] as const)
      if (cluster[name] !== undefined) yield needsZones(["cluster", name]);
  for (const { action, path: at } of allActionsOf(scenario)) {
    const path = [...at, action.name];
    const zone = actsOnZone(action) || action.name === "isolate-zone" ? action.value : undefined;
    if (cluster.zones === undefined) {
      if (zone !== undefined || action.name === "zone-latency") yield needsZones(path);
      if (action.name === "settings" && action.value.zoneAware !== undefined)
        yield needsZones([...path, "zoneAware"]);
    } else if (zone !== undefined && !known.includes(zone)) {
      const choice = suggestion(zone, known) || `: the zones are ${known.join(", ")}`;
      yield { path, message: `there is no zone "${zone}"${choice}` };
    }
  }
}

function* problemsOfLayout(
  layout: NonNullable<Scenario["cluster"]["zones"]>,
  { cluster, storm, planned }: Scenario,
  names: Names,
): Generator<Problem> {
  const at = ["cluster", "zones"];
  // A storm adds nodes under names of its own, and a minimised plan may have lost the fault that adds one.
  if (!Array.isArray(layout) && storm === undefined && planned === undefined)
    for (const [zone, nodes] of Object.entries(layout)) yield* names.unknownNodes(nodes, [...at, zone]);
  for (const { path, message } of layoutProblems(layout, cluster.nodes))
    yield { path: [...at, ...path], message };
}
