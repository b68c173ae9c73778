/**
 * Generated states of a simulated cluster, in which the model of availability is compared with real requests.
 *
 * A seed gives a cluster and a few faults. Once it has settled, each key is read and written through each node. Then the
 * margin of one key is tried: as many nodes as may fail are killed, and then one more.
 */
import type { CommandName, CommandParams } from "../../../../../../shared/contract/contract.ts";
import { LabError } from "../../../../../../shared/contract/errors.ts";
import { type Draw, drawFrom } from "../../../../../../shared/draw.ts";
import { asKey, type Key, type NodeId } from "../../../../../../shared/ids.ts";
import {
  type Availability,
  availabilityAt,
  availabilityIn,
} from "../../../../../../shared/kinds/store/trace/availability/availability.ts";
import { type Margin, marginOf } from "../../../../../../shared/kinds/store/trace/availability/margin.ts";
import {
  type Operation,
  operations,
  type Outcome,
} from "../../../../../../shared/kinds/store/trace/availability/outcome.ts";
import { afterFailures } from "../../../../../../shared/kinds/store/trace/availability/situation.ts";
import { marginWatcher } from "../../../../../../shared/kinds/store/trace/availability/watcher.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { FaultStream } from "../../../../../../shared/trace/outline/fault-stream.ts";
import { Journal } from "../../../../../../shared/trace/outline/journal.ts";
import { modelAt } from "../../../../../../shared/trace/state/model.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";

const both = (from: string, to: string) => [
  { from, to },
  { from: to, to: from },
];

export interface Compared {
  readonly key: Key;
  readonly node: NodeId;
  readonly operation: Operation;
  readonly predicted: Outcome;
  /** Null when it succeeded. */
  readonly error: string | null;
}

export const disagrees = ({ predicted, error }: Compared): boolean =>
  predicted.is !== "unknown" && (predicted.is === "working") !== (error === null);

/** A simulated cluster, with the model of its present. */
export class Trial {
  readonly lab: DrivenLab;
  readonly #eventLog = new EventLog();
  readonly #journal = new Journal();
  readonly #stream = new FaultStream(this.#journal);
  readonly #watcher = marginWatcher({ journal: this.#journal, stream: this.#stream });
  #taken = 0;

  constructor(seed = 1) {
    this.lab = new DrivenLab("real", seed);
  }

  get availability(): Availability {
    this.#catchUp();
    return availabilityAt(this.#eventLog, modelAt(this.#eventLog, null))!;
  }

  get watchedMargin(): Margin | null {
    this.#catchUp();
    return this.#watcher.margin();
  }

  /** Long enough for failure detection, a resync, a move and an election. */
  settle(): Promise<void> {
    return this.lab.pass(8_000);
  }

  async kill(...nodes: readonly string[]): Promise<void> {
    for (const node of nodes) await this.lab.call("node.kill", { node });
  }

  /** Blocks both directions. */
  async block(...pairs: readonly (readonly [string, string])[]): Promise<void> {
    const links = pairs.flatMap(([from, to]) => both(from, to));
    await this.lab.call("links.set", { links, settings: { blocked: true } });
  }

  /** Reads and writes each key through each running node. */
  async compare(keys: readonly Key[]): Promise<Compared[]> {
    const { availability, lab } = this;
    const compared: Compared[] = [];
    const asked = keys.flatMap((key) =>
      availability.situation.running.flatMap((node) =>
        operations.map((operation) => ({ key, node, operation })),
      ),
    );
    for (const { key, node, operation } of asked) {
      const predicted = availability.ofKey(key).through(node, operation);
      const answer =
        operation === "read"
          ? lab.send("data.get", { node, key })
          : lab.send("data.put", { node, key, value: "v" });
      void answer
        .then(
          () => null,
          (error: LabError) => error.message,
        )
        .then((error) => compared.push({ key, node, operation, predicted, error }));
    }
    for (let waited = 0; compared.length < asked.length && waited < 60_000; waited += 10) await lab.pass(10);
    if (compared.length < asked.length) throw new Error("A request has got no response.");
    return compared;
  }

  #catchUp(): void {
    const events = this.lab.recorded().slice(this.#taken);
    this.#taken += events.length;
    this.#eventLog.append(events);
    for (const event of events) {
      this.#stream.take(event);
      this.#watcher.take(event);
    }
  }
}

function clusterOf(draw: Draw): CommandParams<"cluster.new"> {
  const nodes = draw.between(3, 7);
  const n = draw.one([2, 3, 3, 3, Math.min(nodes, 5)]);
  const quorum = draw.chance(0.5) ? { n } : { n, r: draw.between(1, n), w: draw.between(1, n) };
  const raft = {
    voters: draw.one([3, 5]),
    ...(draw.chance(0.3) && { splits: ["strong/b"] }),
    ...(draw.chance(0.15) && { preVote: false }),
  };
  const replication = {
    sloppy: draw.chance(0.4),
    ...(draw.chance(0.15) && { readRepair: "blocking" }),
    ...(draw.chance(0.4) && { consistency: { "strong/": "strong" }, raft }),
  };
  const zones = draw.chance(0.3) && {
    zones: ["eu-a", "eu-b", "eu-c"],
    zoneAware: draw.chance(0.8),
    zoneLatencyMs: draw.one([0, 2, 40]),
  };
  return { nodes, load: 0, ...quorum, replication, ...zones };
}

type Step = { [Name in CommandName]: readonly [Name, CommandParams<Name>] }[CommandName];

function faultOf(draw: Draw, nodes: readonly string[]): Step[] {
  const [node = "", other = "", third = other] = draw.shuffled(nodes);
  const blocked = { blocked: true };
  return draw.one<Step[]>([
    [["node.kill", { node }]],
    [["node.kill", { node }]],
    [["node.pause", { node }]],
    [["node.restart", { node, clock: "keep" }]],
    [
      ["node.kill", { node }],
      ["node.wipe", { node }],
      ["node.restart", { node, clock: "keep" }],
    ],
    [
      ["node.kill", { node: other }],
      ["node.kill", { node }],
      ["node.wipe", { node }],
      ["node.restart", { node, clock: "keep" }],
    ],
    [["links.set", { links: both(node, other), settings: blocked }]],
    [
      [
        "links.set",
        {
          links: [
            ...both(node, other),
            ...(third === other ? [] : [...both(node, third), ...both(other, third)]),
          ],
          settings: blocked,
        },
      ],
    ],
    [["links.set", { links: [{ from: node, to: other }], settings: blocked }]],
    [
      [
        "links.set",
        {
          links: both(node, other),
          settings: draw.one([{ loss: 0.3 }, { latency: { kind: "constant", ms: draw.one([60, 700]) } }]),
        },
      ],
    ],
    [["partition.make", { kind: "halves" }]],
    [["partition.make", { kind: draw.one(["isolate", "one-way", "bridge"]), node }]],
    [["partition.make", { kind: "majorities-ring" }]],
    [["node.add", {}]],
    [["node.remove", { node }]],
    [
      ["node.kill", { node }],
      ["node.remove", { node }],
    ],
    [["partition.heal", {}]],
  ]);
}

export interface Played {
  readonly steps: readonly unknown[];
  /** For each settled state. */
  readonly states: readonly {
    readonly requests: readonly Compared[];
    readonly margin: Margin;
    readonly watchedMargin: Margin | null;
  }[];
  /** Whether the key could be read and written after so many kills. */
  readonly kills: readonly {
    readonly killed: readonly string[];
    readonly expected: boolean;
    readonly works: boolean;
  }[];
}

/** The kills that the model expects to do the most harm. It takes `count` of them. */
function worstKills({ situation }: Availability, key: Key, count: number): NodeId[] {
  const subsets = (from: readonly NodeId[], size: number): NodeId[][] =>
    size === 0
      ? [[]]
      : from.flatMap((node, index) =>
          subsets(from.slice(index + 1), size - 1).map((rest) => [node, ...rest]),
        );
  const left = (killed: readonly NodeId[]): number =>
    availabilityIn(afterFailures(situation, killed)).ofKey(key).bounds.most;
  const rated = subsets(situation.running, count).map((killed) => ({ killed, left: left(killed) }));
  return rated.sort((a, b) => a.left - b.left)[0]!.killed;
}

export async function play(seed: number): Promise<Played> {
  const draw = drawFrom(seed);
  const trial = new Trial(seed);
  const { lab } = trial;
  const cluster = clusterOf(draw);
  await lab.call("cluster.new", cluster);
  const isStrong = cluster.replication?.["consistency"] !== undefined;
  const keys = [`k${seed}`, `x${seed}`, `y${seed}`, ...(isStrong ? ["strong/a", "strong/c"] : [])].map(asKey);
  await lab.pass(1_000);
  await trial.compare(keys);
  for (let faults = draw.between(1, 4); faults > 0; faults--) {
    for (const [name, params] of faultOf(
      draw,
      lab.state().nodes.map(({ id }) => id),
    ))
      await lab.call(name, params).catch((error: unknown) => {
        if (!(error instanceof LabError)) throw error;
      });
    await lab.pass(draw.one([10, 300, 3_000]));
  }
  const states: Played["states"][number][] = [];
  const kills: Played["kills"][number][] = [];
  const key = draw.one(keys);
  const look = async (): Promise<boolean> => {
    const { watchedMargin, availability } = trial;
    const requests = await trial.compare(keys);
    states.push({ requests, margin: availability.margin, watchedMargin });
    const succeeded = requests.filter((request) => request.key === key && request.error === null);
    return operations.every((operation) => succeeded.some((request) => request.operation === operation));
  };
  await trial.settle();
  const { availability } = trial;
  const margin = marginOf(availability.ofKey(key).bounds);
  const works = await look();
  if (margin.is !== "unknown") kills.push({ killed: [], expected: margin.is === "spare", works });
  if (margin.is === "spare") {
    const worst = draw.shuffled(worstKills(availability, key, margin.nodes + 1));
    const rounds = [worst.slice(1), ...(margin.isLowerBound ? [] : [worst.slice(0, 1)])];
    for (const [round, killed] of rounds.entries()) {
      if (killed.length === 0) continue;
      await trial.kill(...killed);
      await trial.settle();
      kills.push({ killed, expected: round === 0, works: await look() });
    }
  }
  return {
    steps: lab.script.steps.filter((step) => typeof step === "number" || !step[0].startsWith("data.")),
    states,
    kills,
  };
}
