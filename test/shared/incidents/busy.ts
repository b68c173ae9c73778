/** Incidents whose true cause is easily hidden by something else that goes on: a background load, or slow links. */
import { expect } from "vitest";
import { asNodeId, type NodeId } from "../../../shared/ids.ts";
import { accountsOf } from "./blame.ts";
import { blamedBy, judgeCauses } from "./causes.ts";
import { decisionPairs } from "./decision-order.ts";
import { block, type Incident, isolate, kill, wipe } from "./incidents.ts";
import { play, type Played } from "./play.ts";
import {
  type Act,
  byHand,
  type Cast,
  command,
  deliverAll,
  fault,
  get,
  heal,
  put,
  type Step,
  step,
  wait,
} from "./steps.ts";

interface BusyIncident extends Incident {
  /** The answer about each result that it shows has these words, and blames exactly these faults. */
  readonly says: RegExp;
  readonly blames: readonly string[];
  /** Two decisions of one step that it must have, in this order. */
  readonly decides?: string;
}

const nodes = [1, 2, 3, 4, 5].map((number) => asNodeId(`node-${number}`));
const nodesBut = (...some: NodeId[]): NodeId[] => nodes.filter((node) => !some.includes(node));
const campaign = (node: NodeId): Step => fault("order", command("raft.campaign", { node }));
const split = (side: NodeId[]): Act =>
  command("partition.make", { kind: "custom", groups: [side, nodesBut(...side)] });

const election = {
  key: "term",
  needs: "raft",
  replication: { consistency: "strong" },
  shows: ["election"],
} as const;
const withoutPreVote = { consistency: "strong", raft: { preVote: false } } as const;

/** Afterwards `a` is the only node with the write, and holds the hints for the other owners. */
const writeAlone = ({ a, key }: Cast): Step[] => [
  fault("partition", isolate(a)),
  put(a, key, "new", { w: 1 }),
  wait(3_000),
];

export const busyIncidents: readonly BusyIncident[] = [
  {
    ...election,
    name: "the lead is transferred",
    says: /: The leader node-. transferred its leadership to node-., because a transfer was requested\./,
    blames: ["transfer"],
    decides: "stepped-down, vote-granted",
    steps: ({ follower }) => [fault("transfer", command("raft.transfer", { node: follower }))],
  },
  {
    name: "the fallback nodes die with their hints",
    key: "crate",
    shows: ["stale read", "conflict"],
    says: /“new” was only on node-. and node-., which were down\./,
    blames: ["kill", "partition"],
    decides: "version-stored, quorum-reached",
    steps: ({ a, b, c, heir, key }) => [
      put(a, `${key}-2`, "any", { w: 1 }),
      wait(200),
      fault("partition", split([a, b, c])),
      wait(5_000),
      put(heir, key, "new", { sloppy: true }),
      fault("kill", ...nodesBut(a, b, c).map(kill)),
      heal,
      wait(1_000),
      get(a, key, { r: 3, client: "Ann" }),
      put(a, key, "other", { client: "Ann" }),
    ],
  },
  {
    ...election,
    name: "an election is ordered, and its votes are delivered by hand",
    replication: { consistency: "strong", raft: { preVote: false, elections: "manual" } },
    says: /: node-. was told to start an election\. node-. won/,
    blames: ["order"],
    decides: "stepped-down, vote-granted",
    steps: ({ follower }) => [byHand, deliverAll, campaign(follower), deliverAll],
  },
  {
    ...election,
    name: "an ordered election deposes the leader, and another node wins the next one",
    replication: withoutPreVote,
    says: /: node-. was told to start an election\. That began term \d+, so node-. stepped down\./,
    blames: ["order"],
    steps: ({ follower }) => [
      step(...nodesBut(follower).map((node) => block(node, follower))),
      campaign(follower),
      wait(100),
      step(kill(follower)),
      wait(3_000),
    ],
  },
  {
    ...election,
    name: "the leader loses its vote",
    says: /transferred its leadership to node-., because it was not among the requested voters\./,
    blames: ["voters"],
    steps: ({ leader }) => [fault("voters", command("raft.voters", { nodes: nodesBut(leader) }))],
  },
  {
    ...election,
    name: "the leader's outgoing links are blocked",
    says: /was blocked\. node-. no longer heard from the leader/,
    blames: ["block"],
    steps: ({ leader }) => [
      fault("block", ...nodesBut(leader).map((node) => block(leader, node))),
      wait(3_000),
    ],
  },
  {
    ...election,
    name: "all responses to the leader are lost",
    says: /lost messages\. The leader node-. no longer heard from a majority, and stepped down\./,
    blames: ["loss"],
    steps: ({ leader }) => {
      const links = nodesBut(leader).map((from) => ({ from, to: leader }));
      return [fault("loss", command("links.set", { links, settings: { loss: 1 } })), wait(3_000)];
    },
  },
  {
    ...election,
    name: "a majority is paused during a strong write",
    shows: ["failed request"],
    says: /: node-., node-. and node-. were paused\. The (write|request)/,
    blames: ["pause"],
    steps: ({ leader, follower, key }) => [
      fault("pause", ...nodesBut(leader, follower).map((node) => command("node.pause", { node }))),
      put(follower, key, "late"),
    ],
  },
  {
    name: "a read comes between the heal and the hint",
    key: "parcel",
    shows: ["stale read"],
    says: /At the read, node-. had not yet delivered the hint for node-.\./,
    blames: ["partition"],
    steps: ({ a, c, key }) => [
      fault("partition", isolate(c)),
      wait(5_000),
      put(a, key, "new", { sloppy: true, w: 3 }),
      step(command("partition.heal", {})),
      get(c, key, { r: 1 }),
    ],
  },
  {
    name: "a fallback node writes without the owners' version",
    key: "pallet",
    shows: ["conflict"],
    says: /At the second write, “old” was only on .*, which were cut off from node-.\./,
    blames: ["partition"],
    steps: ({ a, b, c, heir, key }) => [
      put(a, key, "old", { w: 3 }),
      fault("partition", split([a, b, c])),
      wait(5_000),
      put(heir, key, "new", { sloppy: true }),
    ],
  },
  {
    name: "the only holder is paused when the partition heals",
    key: "shelf",
    shows: ["stale read"],
    says: /At the read, “new” was only on node-., which was paused\./,
    blames: ["partition", "pause"],
    steps: (cast) => [
      ...writeAlone(cast),
      fault("pause", command("node.pause", { node: cast.a })),
      heal,
      wait(2_000),
      get(cast.b, cast.key),
    ],
  },
  ...(
    [
      ["killed", (node: NodeId) => [kill(node)], /the hint for node-. was on node-., which was down\./],
      ["wiped", wipe, /no hint or repair had brought “new” to node-.\./],
    ] as const
  ).map(([harm, acts, says]): BusyIncident => ({
    name: `two owners have the write, and the holder of the hint is ${harm}`,
    key: "stock",
    shows: ["stale read"],
    says,
    blames: ["harm", "partition"],
    steps: ({ a, c, heir, key }) => [
      fault("partition", isolate(c)),
      wait(5_000),
      put(a, key, "new", { sloppy: true, w: 3 }),
      fault("harm", ...acts(heir)),
      heal,
      wait(2_000),
      get(c, key, { r: 1 }),
    ],
  })),
];

interface Surroundings {
  readonly opsPerSecond: number;
  readonly latencyMs: number;
}

/** The slow links are a fault like any other, so blaming them is tested too. They outlast a heal. */
function surrounded(incident: Incident, { opsPerSecond, latencyMs }: Surroundings): Incident {
  const links = nodes.flatMap((from) => nodesBut(from).map((to) => ({ from, to })));
  const slow = command("links.set", { links, settings: { latency: { kind: "constant", ms: latencyMs } } });
  const unblock = step(command("partition.heal", {}), { kind: "wait", ms: 2_000 });
  return {
    ...incident,
    steps: (cast) => [
      ...(latencyMs > 0 ? [fault("slow links", slow)] : []),
      ...(opsPerSecond > 0 ? [step(command("load.set", { running: true, opsPerSecond }))] : []),
      wait(500),
      ...incident.steps(cast).map((each) => (each === heal ? unblock : each)),
      step(command("load.set", { running: false })),
    ],
  };
}

/** The truth does not follow the load's requests, so only the incident's own results are judged. */
export async function expectTrueCauses(incident: BusyIncident, surroundings: Surroundings): Promise<Played> {
  const played = await play([surrounded(incident, surroundings)]);
  const accounts = accountsOf(
    played,
    ({ kind, subject }) => kind === "leader" || subject.key === incident.key,
  ).filter(({ kind }) => kind !== null && incident.shows.includes(kind));
  for (const account of accounts) {
    const blamed = blamedBy(account, played)
      .flat()
      .map((cause) => cause.fault);
    expect(account.words).toMatch(incident.says);
    expect(blamed.toSorted(), account.words).toEqual(incident.blames);
  }
  expect((await judgeCauses(played, accounts)).findings).toEqual([]);
  const { right, wrong } = decisionPairs(played.events);
  expect(wrong).toEqual([]);
  if (incident.decides !== undefined) expect(right).toContain(incident.decides);
  return played;
}
