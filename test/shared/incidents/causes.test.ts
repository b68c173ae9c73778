import { describe, expect, it } from "vitest";
import { sweep, sweepOver } from "../../sweep.ts";
import { type Account, accountsOf } from "./blame.ts";
import { judgeCauses } from "./causes.ts";
import { type Incident, incidentOf, incidents } from "./incidents.ts";
import { judgePair, pairs } from "./pairs.ts";
import { play, type Played } from "./play.ts";
import { action, command, fault, put } from "./steps.ts";
import { wordsOf } from "./words.ts";

it.each(sweepOver(incidents).map((incident) => [incident.name, incident] as const))(
  "each blamed fault is a cause: %s",
  async (_, incident) => {
    expect((await judgeCauses(await play([incident]))).findings).toEqual([]);
  },
);

/** Chance chooses the value that rots, so this one is not played in pairs. */
it("a refill is blamed on the damage, and not on the restart that finds it", async () => {
  const incident: Incident = {
    name: "a stored value rots",
    key: "photo",
    shows: [],
    steps: ({ a, b, key }) => [
      put(a, key, "sharp"),
      fault("rot", action({ name: "disk", value: { node: b, rot: 1 } })),
      fault("restart", command("node.restart", { node: b })),
    ],
  };
  const handovers = async (...faults: string[]) => {
    const played = await play([incident], { without: faults.map((name) => ({ incident, fault: name })) });
    return wordsOf(played.events, played.incidents[0]!).filter((words) => words.includes("by resync"));
  };
  expect(await handovers()).toEqual([expect.stringMatching(/\| The disk of node-\d had been damaged\./)]);
  expect(await handovers("rot")).toEqual([]);
});

/** In each of these, the earlier incident was once blamed for a result of the later one. */
const leaks = [
  ["signal", "seat"],
  ["ticket", "order"],
  ["draft", "lease"],
].map(([earlier, later]) => [incidentOf(earlier!), incidentOf(later!)] as const);

it.each([...leaks, ...pairs.slice(0, sweep(incidents.length, 0))])(
  "nothing of $0.key is blamed in $1.key",
  async (earlier, later) => {
    expect((await judgePair([earlier, later])).findings).toEqual([]);
  },
);

/** The findings when the accounts of one kind are changed. */
async function findingsWith(
  played: Played,
  kind: Account["kind"],
  change: Partial<Account>,
): Promise<string[]> {
  const accounts = accountsOf(played).map((each) => (each.kind === kind ? { ...each, ...change } : each));
  const { findings } = await judgeCauses(played, accounts);
  return [...new Set(findings.map((finding) => finding.split(" (")[0]!))];
}
const actNamed = ({ events }: Played, name: string) =>
  events.filter((event) => event.name === name).slice(0, 1);

describe("the judge finds", () => {
  const cases: Record<string, () => Promise<void>> = {
    async "a held message that makes no difference"() {
      const played = await play([incidentOf("cart")]);
      const messages = played.incidents[0]!.steps.flatMap(({ fault, message }) =>
        fault === "hold" ? message! : [],
      );
      expect(await findingsWith(played, "conflict", { messages })).toEqual(['false cause: "hold" of cart']);
    },
    async "a harmless kill"() {
      const played = await play([incidentOf("order")]);
      const acts = actNamed(played, "kill");
      expect(await findingsWith(played, "lost write", { acts })).toEqual(['false cause: "restart" of order']);
    },
    async "a fault of an earlier incident"() {
      const played = await play([incidentOf("ticket"), incidentOf("seat")]);
      const acts = actNamed(played, "pause");
      expect(await findingsWith(played, "failed request", { acts })).toEqual([
        'false cause: "pause" of ticket',
      ]);
    },
    async "a result without its cause"() {
      expect(await findingsWith(await play([incidentOf("seat")]), "failed request", { acts: [] })).toEqual([
        "names no cause, although the result is gone without the faults",
      ]);
    },
    async "two sufficient causes that are not marked"() {
      const { findings } = await judgeCauses(await play([{ ...incidentOf("ticket"), sufficient: {} }]));
      expect(findings).toEqual([expect.stringContaining('"pause"'), expect.stringContaining('"kill"')]);
    },
    async "two needed causes that are marked"() {
      const sufficient = { "failed request": ["kill b", "kill c"] };
      const { findings } = await judgeCauses(await play([{ ...incidentOf("seat"), sufficient }]));
      expect(findings).toEqual([expect.stringContaining("is needed"), expect.stringContaining("is needed")]);
    },
  };
  it.each(sweepOver(Object.entries(cases)))("%s", (_, check) => check());
});
