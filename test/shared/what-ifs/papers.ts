/**
 * Checks the rows with the results of the nine papers. The product reads states, labels and outputs. This file works
 * them out from messages, actions and timers, and shares no code with it.
 */
import { isDeepStrictEqual as isSame } from "node:util";
import type { WhatIfDeck } from "../../../shared/pictures/slides/what-if/deck.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { type Events, field, runningIn } from "./results.ts";

export type Compared = Pick<WhatIfDeck, "runs" | "comparison">;
export type Run = Pick<RunRecord, "events" | "nodes" | "settings">;

/** "send ASK", "receive OK", "action want" or "timer leave". */
const what = (event: RecordedEvent): string =>
  event.type === "local"
    ? `${event.name} ${String(field(event, event.name))}`
    : `${event.type} ${event.name}`;
export const only = (events: Events, ...kinds: string[]): Events =>
  events.filter((event) => kinds.includes(what(event)));
export const upIn = ({ nodes, events }: Run): string[] =>
  nodes.filter((node) => runningIn(events).includes(node));

const laneOf = ({ events }: Run, node: string) => events.filter((event) => event.node === node);
/** Since the node's last start. */
export const lifeOf = (run: Run, node: string): Events =>
  laneOf(run, node).filter(({ life }, _, lane) => life === lane.at(-1)!.life);

/** "commit", "abort", "prepared" or "none". A coordinator may crash before it tells anyone, so its disk counts. */
export function phaseAt(run: Run, node: string): string {
  const lane = laneOf(run, node);
  if (node === run.nodes[0]) {
    const { phase } = field(
      lane.findLast(({ name }) => name === "state"),
      "disk",
    ) as { phase: string };
    return phase === "commit" || phase === "abort" ? phase : "none";
  }
  if (only(lane, "send VOTE").some((vote) => field(vote, "yes") === false)) return "abort";
  const outcome = field(only(lane, "receive DECISION")[0], "outcome") as string | undefined;
  return outcome ?? (only(lane, "receive PREPARE").length > 0 ? "prepared" : "none");
}

/** The ballots for which a majority has sent ACCEPTED, in turn. */
export function choicesIn({ events, nodes }: Run) {
  const voters = new Map<unknown, Set<string>>();
  return only(events, "send ACCEPTED").flatMap((event) => {
    const ballot = field(event, "ballot");
    const quorum = voters.set(ballot, new Set(voters.get(ballot)).add(event.node)).get(ballot)!;
    if (quorum.size !== Math.floor(nodes.length / 2) + 1) return [];
    const proposal = only(events, "send ACCEPT").find((each) => field(each, "ballot") === ballot);
    return { value: { value: field(proposal, "value"), ballot }, quorum: [...quorum].sort() };
  });
}

/** A bank's part of the snapshot. */
export function bankAt(run: Run, node: string) {
  const bank = { saved: 100, inTransit: 0, hasSaved: false, open: new Set<unknown>(run.nodes) };
  bank.open.delete(node);
  for (const event of lifeOf(run, node)) {
    const amount = Number(field(event, "amount"));
    if (what(event) === "send MARKER") bank.hasSaved = true;
    if (what(event) === "receive MARKER") bank.open.delete(event.peer);
    if (event.name !== "PAY" || event.type === "lost") continue;
    if (!bank.hasSaved) bank.saved += event.type === "send" ? -amount : amount;
    else if (event.type === "receive" && bank.open.has(event.peer)) bank.inTransit += amount;
  }
  return bank;
}

export function snapshotIn(run: Run): { open: string[] } | { parts: number[] } {
  const open = run.nodes.filter((node) => bankAt(run, node).open.size > 0);
  const banks = run.nodes.map((node) => bankAt(run, node));
  const inTransit = banks.reduce((sum, bank) => sum + bank.inTransit, 0);
  return open.length > 0 ? { open } : { parts: [...banks.map(({ saved }) => saved), inTransit] };
}

/** In Ricart-Agrawala: "idle", "wanting" or "inside". */
export function modeAt(run: Run, node: string): string {
  let [mode, oks] = ["idle", 0];
  for (const event of only(lifeOf(run, node), "send ASK", "receive OK", "timer leave"))
    if (event.name === "ASK") [mode, oks] = ["wanting", 0];
    else if (event.name === "timer") mode = "idle";
    else if (++oks >= run.nodes.length - 1) mode = "inside";
  return mode;
}

/** In the bully election: whom a node follows. */
export function leaderAt(run: Run, node: string): string | null {
  const rank = (other: string) => run.nodes.findIndex((each) => each === other);
  let leader: string | null = null;
  for (const event of only(lifeOf(run, node), "send ELECT", "send LEADER", "receive LEADER"))
    if (event.type === "send") leader = event.name === "LEADER" ? node : null;
    else if (rank(event.peer!) >= rank(leader ?? node)) leader = event.peer!;
  return leader;
}

/** The nodes of which something becomes true after the event `from`. Several turns of one node in a row are one. */
function turnsIn(run: Run, from: number, holds: (run: Run, node: string) => boolean): string[] {
  const until = (end: number) => ({ ...run, events: run.events.slice(0, end) });
  return run.events
    .filter(({ id, node }, index) => id > from && holds(until(index + 1), node) && !holds(until(index), node))
    .map(({ node }) => node)
    .filter((node, index, all) => node !== all[index - 1]);
}

export function replicaAt(run: Run, node: string) {
  const replica = { role: node === "A" ? "primary" : "backup", log: [] as unknown[] };
  for (const event of only(lifeOf(run, node), "timer silence", "action write", "receive COPY"))
    if (event.name === "timer") replica.role = "primary";
    else if ((event.name === "action") === (replica.role === "primary"))
      replica.log.push(field(event, "value"));
  return replica;
}

/** The texts that one life has broadcast or received, each once. */
export const newsIn = (life: Events): unknown[] => [
  ...new Set(
    only(life, "action broadcast", "receive NEWS").map(
      (event) => field(event, "text") ?? field(event, "value"),
    ),
  ),
];

export const deliveredAt = (run: Run, node: string): unknown[] =>
  [...Map.groupBy(laneOf(run, node), ({ life }) => life).values()].flatMap(newsIn);

/** A general attacks after one of the last two messages. The proposal counts as message 0. */
export function attackersIn(run: Run): string[] {
  const { messages = 3 } = (run.settings?.["options"] ?? {}) as { messages?: number };
  return upIn(run).filter((node) =>
    only(lifeOf(run, node), "action propose", "receive ATTACK").some(
      (event) => Number(field(event, "number") ?? 0) >= messages - 1,
    ),
  );
}

export const loyalIn = (run: Run): string[] =>
  run.nodes.filter((node) => !laneOf(run, node).some(({ name }) => name === "traitor"));

/** Of a Byzantine general: "attack", "retreat" or "waits". */
export function planAt(run: Run, node: string): unknown {
  const life = lifeOf(run, node);
  if (node === run.nodes[0]) return field(only(life, "action order")[0], "value") ?? "waits";
  const orders = only(life, "receive ORDER", "receive HEARD").map((event) => field(event, "order"));
  if (orders.length < run.nodes.length - 1) return "waits";
  return orders.filter((order) => order === "attack").length > orders.length / 2 ? "attack" : "retreat";
}

const ofEach = (nodes: readonly string[], valueAt: (node: string) => unknown) => ({
  value: nodes.map((node) => ({ node, value: valueAt(node) })),
});

const papers: Readonly<Record<string, (run: Run, from: number) => { value: unknown; quorum?: string[] }>> = {
  "two-phase-commit": (run) =>
    ofEach(run.nodes, (node) => {
      const phase = phaseAt(run, node);
      return phase === "commit" || phase === "abort" || upIn(run).includes(node) ? phase : "down";
    }),
  paxos: (run) => choicesIn(run)[0] ?? { value: null },
  "chandy-lamport": (run) => ({ value: snapshotIn(run) }),
  "ricart-agrawala": (run, from) => ({
    value: turnsIn(run, from, (part, node) => modeAt(part, node) === "inside"),
  }),
  "bully-election": (run, from) => ({
    value: turnsIn(run, from, (part, node) => leaderAt(part, node) === node),
  }),
  "primary-backup": (run) => ofEach(upIn(run), (node) => replicaAt(run, node)),
  "reliable-broadcast": (run) => ofEach(upIn(run), (node) => deliveredAt(run, node)),
  "two-generals": (run) => ({ value: attackersIn(run) }),
  "byzantine-generals": (run) =>
    ofEach(
      loyalIn(run).filter((node) => node !== run.nodes[0]),
      (node) => planAt(run, node),
    ),
};

export function papersAreRight({ runs, comparison }: Compared): string[] {
  const { kind = "store" } = runs.left.record;
  const rows = comparison.rows.filter(({ topic }) => topic.about.kind === "result");
  const read = papers[kind];
  if (read === undefined) return rows.map(({ topic }) => `unchecked result: ${topic.name}`);
  // The steps before the first caption only set the scene.
  const first = Math.max(
    0,
    runs.scenario.steps.findIndex(({ caption }) => caption !== undefined),
  );
  return (["left", "right"] as const).flatMap((side) => {
    const { record } = runs[side];
    const step = record.events.find((event) => event.name === "step" && field(event, "number") === first + 1);
    const { value, quorum = [] } = read(record, step?.id ?? 0);
    const truth = [{ value, quorum }];
    const said = rows.map((row) => ({ value: row[side].value, quorum: row[side].quorum ?? [] }));
    return isSame(said, truth)
      ? []
      : `wrong result: ${kind} on the ${side} is ${JSON.stringify(truth)}, not ${JSON.stringify(said)}`;
  });
}
