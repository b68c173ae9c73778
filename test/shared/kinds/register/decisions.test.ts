/** What the lab says that a node of the register has decided, against the node's own rows and messages. */
import { expect, it } from "vitest";
import { readerOf } from "../../../../shared/kinds/readers.ts";
import { type Message, register, type Version } from "../../../../shared/kinds/register/register.ts";
import type { NodeCore } from "../../../../shared/node/types.ts";
import type { Decision } from "../../../../shared/trace/decisions/decision.ts";
import { decisionsAt } from "../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { sweep, sweepSeeds } from "../../../sweep.ts";
import { improvise } from "../../lab/hand/generated.ts";
import { simulatedLab } from "../../lab/hand/simulated.ts";
import {
  countInto,
  simulated,
  type ToldStep,
  toldSteps,
  watched,
  type WatchedRun,
  withDecided,
} from "../../trace/decisions/watched-steps.ts";

interface State {
  readonly nodes: number;
  readonly rows: ReadonlyMap<string, Version>;
  /** By request: the nodes that have answered in its present round. */
  readonly answered: ReadonlyMap<string, readonly string[]>;
}

type Step = ToldStep<State>;
type Tag = readonly [counter: number, writer: string];

function stateOf(core: NodeCore): State {
  const { peers, disk, memory } = core as unknown as {
    peers: string[];
    disk: Map<string, Version>;
    memory: Map<string, { answered: Set<string> }>;
  };
  const answered = new Map(Array.from(memory, ([request, each]) => [request, [...each.answered]]));
  return { nodes: peers.length + 1, rows: new Map(disk), answered };
}

const storm = (seed: number, nodes = 1 + ((seed + 2) % 5)): Promise<WatchedRun<State>> =>
  watched(register, stateOf, () =>
    simulated(
      `
name: storm
cluster: { kind: register, nodes: ${nodes}, settings: { writeBack: ${seed % 3 !== 0}, requestTimeout: 150 } }
network: { reorder: 0.3 }
load: { clients: 6, rate: 100, for: 1s, keys: 1, mix: { put: 3, get: 3, delete: 0.5 } }
storm: { for: 1s, every: 150ms, faults: [kill, pause${nodes === 1 ? "" : ", loss, duplicate, delay, isolate, one-way"}] }
`,
      seed,
    ),
  );

const byHand = (seed: number): Promise<WatchedRun<State>> =>
  watched(register, stateOf, async () =>
    (await improvise(simulatedLab(seed), seed, "register", true)).events(),
  );

const tagOf = (version: Version | undefined): Tag => [version?.counter ?? 0, version?.writer ?? ""];
const tagsIn = (text: string | null): Tag[] =>
  Array.from((text ?? "").matchAll(/\((\d+), ([\w-]+)\)/g), ([, counter, writer]) => [
    Number(counter),
    writer!,
  ]);
const nodesIn = (text: string): string[] => text.replaceAll(/\(.*?\)/g, "").match(/node-\d+/g) ?? [];
const order = (a: Tag, b: Tag): number => a[0] - b[0] || a[1].localeCompare(b[1]);
const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const tableOf = ({ compared }: Decision): Tag[] =>
  compared!.rows.map(({ cells }) => [Number(cells[0]!.text), cells[1]!.text.replace("–", "")]);
const arrivedIn = ({ input }: Step) =>
  input.kind === "message"
    ? { from: input.envelope.from as string, ...(input.envelope.body as Message) }
    : undefined;

/** `heard` has the highest tag that each node has answered with, by request and node. */
function isTrue(decision: Decision, step: Step, heard: ReadonlyMap<string, Tag>): boolean {
  const { kind, action, reason, event } = decision;
  const { before, after, output, node } = step;
  const [had, has] = [tagOf(before.rows.get(event.key!)), tagOf(after.rows.get(event.key!))];
  const got = arrivedIn(step);
  const answered = [
    ...new Set([node, ...(before.answered.get(event.request!) ?? []), ...(got ? [got.from] : [])]),
  ].sort();
  const isMajority = 2 * answered.length > before.nodes;
  const outcome = output.replies.find(({ request }) => request === event.request)?.outcome;
  const sent = output.messages.filter(
    ({ envelope }) => (envelope.body as Message).about.request === event.request,
  );
  switch (kind) {
    case "value-kept":
      return (
        order(has, had) > 0 &&
        same(tableOf(decision), [had, has]) &&
        (had[0] === 0 || same(tagsIn(reason), [has, had]))
      );
    case "value-ignored": {
      const offered = got?.kind === "WRITE" ? tagOf(got.version) : null;
      const isLower = offered !== null && offered[0] > 0 && order(offered, had) < 0;
      return (
        same(had, has) && same(tableOf(decision), [had, offered]) && reason.includes("lower") === isLower
      );
    }
    case "tag-chosen":
    case "written-back":
    case "read-returned": {
      const tags = answered.map((each) =>
        each === node && kind === "tag-chosen" ? had : heard.get(`${event.request} ${each}`)!,
      );
      const highest = tags.toSorted(order).at(-1)!;
      if (!isMajority || !same(nodesIn(reason), answered) || !same(tableOf(decision), tags)) return false;
      if (kind === "tag-chosen")
        return (
          same(tagsIn(action), [has]) &&
          same(has, [highest[0] + 1, node]) &&
          reason.endsWith(` ${highest[0]}`)
        );
      const areWritten = sent.every(({ envelope }) =>
        same(tagOf((envelope.body as { version?: Version }).version), highest),
      );
      return (
        same(tagsIn(reason), highest[0] === 0 ? [] : [highest]) &&
        (kind === "written-back" ? areWritten : outcome?.ok === true && sent.length === 0)
      );
    }
    case "majority-reached":
    case "majority-missed":
      return (
        isMajority === (kind === "majority-reached") &&
        outcome?.ok === isMajority &&
        same(nodesIn(reason), answered)
      );
    case "round-repeated":
      return !isMajority && same(nodesIn(reason), sent.map(({ to }) => to.node ?? "").sort());
    default:
      throw new Error(`No check knows the decision ${kind}.`);
  }
}

/** A node stores what arrives exactly if the tag on the message is higher than the tag on its own copy. */
function followsFromChips({ eventLog, events, before, after }: Step): boolean {
  const [reader, { key, message }] = [readerOf(eventLog), events.find(({ type }) => type === "receive")!];
  const own = before.rows.get(key!);
  const held =
    own &&
    reader.numbersOf(eventLog, {
      key: key!,
      dot: `${own.counter}:${own.writer}`,
      at: null,
    });
  const [chip] = reader.carriedBy(eventLog, eventLog.send(message!)!);
  const [[got], [had = tagOf(undefined)]] = [tagsIn(chip?.numbers ?? null), tagsIn(held ?? null)];
  const row = after.rows.get(key!);
  return got !== undefined && order(got, had) > 0
    ? same(tagOf(row), got) && row!.value === chip!.content!.value
    : row === own;
}

function findingsIn(run: WatchedRun<State>, counts = new Map<string, number>()): string[] {
  const findings: string[] = [];
  const heard = new Map<string, Tag>();
  for (const step of toldSteps(run)) {
    const { node, events, decisions, before, after } = step;
    const [got, where] = [arrivedIn(step), `event ${events[0]!.id}`];
    const asked = events.find(({ name }) => name === "request");
    if (asked !== undefined) heard.set(`${asked.request} ${node}`, tagOf(before.rows.get(asked.key!)));
    if (got?.kind === "READ_REPLY") {
      const name = `${got.about.request} ${got.from}`;
      heard.set(name, [heard.get(name) ?? tagOf(undefined), tagOf(got.version)].sort(order)[1]!);
    }
    for (const decision of decisions) {
      countInto(counts, decision.kind);
      if (!isTrue(decision, step, heard))
        findings.push(`false at ${where}: ${node} ${decision.action}: ${decision.reason}`);
    }
    const hasChanged = [...after.rows].some(([key, row]) => row !== before.rows.get(key));
    const beginsWrite = got?.kind === "READ_REPLY" && events.some(({ name }) => name === "WRITE");
    for (const [isDue, kinds] of [
      [hasChanged, /value-kept/],
      [got?.kind === "WRITE", /value-/],
      [beginsWrite, /tag-chosen|written-back/],
      [events.some(({ name }) => name === "reply"), /majority-|read-returned/],
    ] as const)
      if (isDue && !decisions.some(({ kind }) => kinds.test(kind)))
        findings.push(`missing at ${where}: ${kinds.source}`);
    if (got?.kind === "WRITE" && !followsFromChips(step)) findings.push(`misleading chips at ${where}`);
  }
  return findings;
}

it("has a true decision for each tag, copy and majority of generated runs, and chips that imply it", async () => {
  const counts = new Map<string, number>();
  for (const seed of sweepSeeds(6, 1))
    for (const play of [storm, byHand])
      expect.soft(findingsIn(await play(seed), counts).slice(0, 5), `${play.name} ${seed}`).toEqual([]);
  expect(counts.size).toBeGreaterThanOrEqual(sweep(8, 5));
});

it("finds planted mistakes, and has no decision where the values are missing", async () => {
  const run = await byHand(1);
  const version = { counter: 7, writer: "node-1", value: "v" };
  for (const [kind, changes] of [
    ["value-kept", { had: version }],
    ["value-kept", null],
    ["tag-chosen", { chosen: version }],
    ["majority-reached", { answered: ["node-1"] }],
  ] as const)
    expect(findingsIn(withDecided(run, kind, changes)), kind).not.toEqual([]);
  const older = run.events.map(({ detail: { decided: _decided, ...detail } = {}, ...event }) => ({
    ...event,
    detail,
  }));
  const eventLog = EventLog.of(older);
  expect(older.flatMap((event) => decisionsAt(eventLog, event))).toEqual([]);
});
