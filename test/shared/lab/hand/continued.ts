/**
 * Plays a demonstration that is drawn from a seed, continues it from one of its steps, and makes the same choices again.
 * Both endings are read from the answers, the list of waiting messages and the nodes' tables, and from no event.
 */
import { expect } from "vitest";
import type { DataAnswer } from "../../../../shared/contract/contract.ts";
import { type Draw, drawFrom } from "../../../../shared/draw.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { paperRaft } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import { apartMs } from "../../../../shared/lab/hand/continue/performers.ts";
import { type Asked, type Examined, Instructor } from "./instructor.ts";

const variants = ["eventual", "paper", "register", "strong"] as const;
type Variant = (typeof variants)[number];

interface Continued {
  readonly variant: Variant;
  /** Time has passed on nodes whose timers are random, so chance may have decided. */
  readonly hadTimers: boolean;
  /** The lab's refusal, or how the endings differ. Null when they are equal. */
  readonly difference: string | null;
}

/** `asked` are the requests so far, of the cluster that runs now. */
type Move = (by: Instructor, asked: Asked[]) => Promise<unknown>;

const keys = ["cart", "list"];
const moveCount = 24;

export async function playContinued(lab: Examined, seed: number): Promise<Continued> {
  const draw = drawFrom(seed);
  const variant = variants[(seed - 1) % variants.length]!;
  const by = new Instructor(lab);
  const script = new Script(draw, variant, variant === "register" || draw.chance(0.25));
  const asked = await script.begin(lab);
  const cut = draw.between(0, moveCount);
  const moves: Move[] = [];
  let [titles, labels, count] = [[] as string[], [] as string[], 0];
  for (let index = 0; index <= moveCount; index++) {
    if (index === cut) [titles, labels, count] = [await titlesIn(lab), await labelsIn(lab), asked.length];
    moves.push(await script.next(lab, asked));
    await moves.at(-1)!(by, asked);
  }
  const [first, allTitles] = [await endingOf(lab, variant, asked), await titlesIn(lab)];
  const { hadTimers } = script;
  try {
    const { requests } = await lab.call("hand.continue", { step: titles.length });
    expect([await titlesIn(lab), await labelsIn(lab), requests.length]).toEqual([titles, labels, count]);
    const again: Asked[] = [];
    for (const { number } of requests) again.push(await by.answer(number));
    expect(again.map(({ outcome }) => outcome === "waits")).toEqual(requests.map(({ isOpen }) => isOpen));
    for (const move of moves.slice(cut)) await move(by, again);
    expect([await endingOf(lab, variant, again), await titlesIn(lab)]).toEqual([first, allTitles]);
    return { variant, hadTimers, difference: null };
  } catch (error) {
    const { message, actual, expected } = error as Error & Record<"actual" | "expected", unknown>;
    const values = actual === undefined ? "" : `\n${JSON.stringify(expected)}\n${JSON.stringify(actual)}`;
    return { variant, hadTimers, difference: `Seed ${seed}, ${variant}: ${message}${values}` };
  }
}

/** Prints the share that differed. */
export async function expectEqualEndings(
  count: number,
  labFor: (seed: number) => Promise<Examined>,
): Promise<void> {
  const all: Continued[] = [];
  for (let seed = 1; seed <= count; seed++) all.push(await playContinued(await labFor(seed), seed));
  const timed = all.filter(({ hadTimers }) => hadTimers);
  const differing = timed.flatMap(({ difference }) => difference?.split("\n")[0] ?? []);
  const share = `${differing.length} of the ${timed.length} in which random timers ran differ, of ${count} in all.`;
  process.stdout.write(`${[share, ...differing].join("\n")}\n`);
  expect(all.flatMap(({ hadTimers, difference }) => (hadTimers ? [] : (difference ?? [])))).toEqual([]);
}

export const titlesIn = async (lab: Examined): Promise<string[]> =>
  (await lab.call("hand.steps", {})).steps.map(({ title }) => title);

const labelsIn = async (lab: Examined): Promise<string[]> =>
  (await lab.state())
    .byHand!.waiting.map((each) => `${each.label} ${each.message} ${each.from} ${each.to}`)
    .sort();

async function endingOf(lab: Examined, variant: Variant, asked: readonly Asked[]): Promise<unknown> {
  const { nodes } = await lab.state();
  const tables: unknown[] = [];
  for (const { id: node } of nodes.filter(({ status }) => status === "running")) {
    if (variant === "register")
      for (const key of keys)
        tables.push(await lab.call("node.call", { node, request: { kind: "state", key } }));
    else {
      const truth = await lab.truthAt(node);
      const copies = [...truth.keys].map(([key, { versions }]) => [
        key,
        versions.map(({ value }) => String(value)).sort(),
      ]);
      tables.push([node, Object.fromEntries(copies), Object.fromEntries(truth.strong), truth.hints.length]);
    }
  }
  return {
    answers: asked.map(({ outcome }) => outcome),
    waiting: (await new Instructor(lab).waiting()).sort(),
    statuses: nodes.map(({ status }) => status),
    tables,
    ...(variant !== "register" && (await lab.call("raft.leader", {}))),
  };
}

/** Draws moves that can be made again on another cluster. */
class Script {
  hadTimers = false;
  readonly #draw: Draw;
  readonly #variant: Variant;
  readonly #withTime: boolean;
  readonly #nodes: number;
  /** The client and the key of each request. */
  readonly #requests: { readonly client: string; readonly key: string }[] = [];

  constructor(draw: Draw, variant: Variant, withTime: boolean) {
    [this.#draw, this.#variant, this.#withTime] = [draw, variant, withTime];
    this.#nodes = draw.between(3, 5);
  }

  /** Starts the cluster, and finishes some requests before the mode begins. */
  async begin(lab: Examined): Promise<Asked[]> {
    const replication = {
      eventual: {},
      strong: { consistency: "strong" },
      paper: { consistency: "strong", raft: paperRaft },
    };
    const variant = this.#variant;
    const settings = variant === "register" ? { kind: variant } : { replication: replication[variant] };
    await lab.call("cluster.new", { nodes: this.#nodes, load: 0, ...settings });
    const asked: Asked[] = [];
    for (let count = this.#draw.between(variant === "strong" ? 1 : 0, 2); count > 0; count--) {
      const request = { client: "client 1", key: this.#draw.one(keys) };
      const node = `node-${this.#draw.between(1, this.#nodes)}`;
      const answer = await lab.call("data.put", { node, ...request, value: `early ${count}` });
      this.#requests.push(request);
      asked.push({ answer, outcome: answer.values.map(({ value }) => value).toSorted() });
      // A person is slower than the last copy, and than the news of a commit.
      await lab.wait(variant === "eventual" || variant === "register" ? 1_500 : 3_000);
    }
    await lab.call("hand.set", { on: true });
    return asked;
  }

  async next(lab: Examined, asked: readonly Asked[]): Promise<Move> {
    const draw = this.#draw;
    const { byHand, nodes, partition } = await lab.state();
    const number = draw.between(1, this.#nodes);
    const { id: node, status } = nodes[number - 1]!;
    if (byHand!.waiting.length > 0 && draw.chance(0.55)) {
      const chosen = draw.one(byHand!.waiting);
      const isDelivered = chosen.obstacle === null && draw.chance(0.8);
      const command = isDelivered ? "hand.deliver" : draw.one(["hand.drop", "hand.duplicate"] as const);
      const alike = (waiting: readonly (typeof chosen)[]) =>
        waiting.filter((each) =>
          (["message", "from", "to", "key"] as const).every((name) => each[name] === chosen[name]),
        );
      const place = alike(byHand!.waiting).indexOf(chosen);
      return async () =>
        lab.call(command, { id: alike((await lab.state()).byHand!.waiting)[place]?.id ?? 0 });
    }
    if (status !== "running") return () => this.#fault(lab, lab.call("node.restart", { node }));
    if (draw.chance(0.5)) return this.#request(number, asked);
    if (this.#variant === "paper" && draw.chance(0.4))
      return () =>
        this.#fault(
          lab,
          lab.call("raft.campaign", { node }).catch(() => undefined),
        );
    if (this.#withTime && draw.chance(0.4)) {
      this.hadTimers ||= this.#variant !== "register";
      return (by) => by.pass(500);
    }
    if (draw.chance(0.4)) return (by) => by.deliverAll();
    if (draw.chance(0.5)) return () => this.#fault(lab, lab.call("node.kill", { node }));
    if (partition !== null) return () => this.#fault(lab, lab.call("partition.heal", {}));
    const kind = draw.one(["isolate", "bridge", "one-way"] as const);
    return () => this.#fault(lab, lab.call("partition.make", { kind, node }));
  }

  async #fault(lab: Examined, act: Promise<unknown>): Promise<void> {
    await act;
    // Two changes of the network in a row would count as one step.
    await lab.wait(apartMs);
    await lab.call("hand.set", { on: true });
  }

  /** A client of eventual keys sends back the context and the session of its earlier answers. */
  #request(node: number, before: readonly Asked[]): Move {
    const draw = this.#draw;
    const request = { client: draw.one(["client 1", "client 2"]), key: draw.one(keys) };
    const isEventual = this.#variant === "eventual";
    const isCausal = isEventual && request.client === "client 2";
    const own = this.#requests.flatMap((each, index) =>
      each.client === request.client && before[index]!.answer !== undefined ? { ...each, index } : [],
    );
    const giver = isEventual && !isCausal ? own.findLast(({ key }) => key === request.key)?.index : undefined;
    const keeper = own.findLast(({ index }) => before[index]!.answer!.session !== undefined)?.index;
    const isBusy = this.#requests.some(
      ({ client }, index) => client === request.client && before[index]!.outcome === "waits",
    );
    const quorum = isEventual && draw.chance(0.3) && { r: 1, w: 1 };
    const value = draw.chance(0.6) ? `v${this.#requests.length}` : null;
    this.#requests.push(request);
    return async (by, asked) => {
      const answerOf = (index = -1): DataAnswer | undefined => asked[index]?.answer;
      const causal = isCausal &&
        !isBusy && { consistency: "causal" as const, session: answerOf(keeper)?.session };
      const options = { ...request, ...quorum, ...withoutAbsent(causal || {}) };
      const context = withoutAbsent({ context: answerOf(giver)?.context });
      asked.push(
        await (value === null ? by.get(node, options) : by.put(node, value, { ...options, ...context })),
      );
    };
  }
}
