/** Generated incidents with one long delay and two harmless ones. An election, a suspicion or a stale read must blame the long one alone. */
import { drawFrom } from "../../../../shared/draw.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import type { ScenarioSource } from "../../../../shared/scenario/schema.ts";
import { playedSource } from "../causes/played.ts";
import { drawFault, faultNamedBy, type Incident, nameOf, sourceOf, withHarmlessFaults } from "./incidents.ts";

const kinds = ["election", "suspicion", "stale read"] as const;

export interface Blame {
  readonly kind: (typeof kinds)[number];
  readonly answer: string;
  readonly blamed: readonly string[];
  readonly expected: readonly string[];
}

/** The long delay is the first fault. */
export function longDelayOf(seed: number): Incident {
  const [draw, nodes] = [drawFrom(seed), ["A", "B", "C"]];
  const long = drawFault(draw, nodes, [1_300, 1_600, 1_900]);
  const request = { op: "put", node: draw.one(nodes), quorum: 1, isStrong: false } as const;
  return withHarmlessFaults({ seed, nodes, request, clientTimeoutMs: undefined, faults: [long] });
}

/** One for the first result of each kind. A write with W 1 is followed by a read with R 1 at each node. */
export function blamesOf(incident: Incident): Blame[] {
  const { seed, nodes, faults } = incident;
  const { planned, ...source } = sourceOf(incident);
  const [, write] = planned!.operations!;
  const operations = [
    { at: "0ms", client: "first", do: { put: { node: "A", key: "s", value: "v", consistency: "strong" } } },
    write,
    ...nodes.map((node) => ({ at: "1100ms", client: `at-${node}`, do: { get: { node, key: "k" } } })),
  ];
  const { eventLog, inquiry } = playedSource(
    { ...source, planned: { ...planned, operations } } as ScenarioSource,
    seed,
  );
  const began = eventLog.lab.find((event) => faultNamedBy(event).length > 0)!;
  const questions = eventLog.all
    .filter(({ at, name }) => at > began.at && ["raft-role", "member", "reply"].includes(name))
    .flatMap((event) => questionsAbout(inquiry, event).slice(0, 1));
  return kinds.flatMap((kind) => {
    const explanation = questions.find((each) => each.kind === kind)?.explain();
    if (explanation === undefined) return [];
    const cited = eventLog.withIds(explanation.sentences.flatMap(({ events }) => events));
    const blamed = [...new Set(cited.filter(({ op }) => op === "lab").flatMap(faultNamedBy))];
    return { kind, answer: explanation.answer, blamed, expected: [nameOf(faults[0]!)] };
  });
}
