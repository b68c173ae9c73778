/**
 * Checks an algorithm's properties on its events.
 *
 * Real processes have no common instant. So the states are taken from the recording, in an order that respects causes.
 * Each prefix of such an order is a consistent cut: a global state that the run may have had (Chandy and Lamport 1985).
 *
 * Outputs exist only in the recording. They stand for what the outside world has seen. A property such as "one value is
 * chosen" must still know a decision that a crash has erased.
 */
import { labLane, type Json, type RecordedEvent } from "../../trace/event.ts";
import type { ObservedNode } from "./define.ts";
import { frozenFields, frozenJson, textOf } from "./json.ts";
import { inOrder } from "./members.ts";
import { mistakeIn } from "./mistake.ts";
import { firstSnapshot } from "./snapshot.ts";
import type { AlgorithmEvents } from "./trace/names.ts";
import type { LoadedAlgorithm } from "./types.ts";
import { detailOf } from "../../trace/typed.ts";

type Observed = ObservedNode<object, object>;
export type PropertyGroup = "always" | "atEnd";

export interface Broken {
  readonly name: string;
  /** One or two sentences. */
  readonly found: string;
  /** The steps without which the property would hold. For `always`, the first is the one that broke it. */
  readonly proof: readonly RecordedEvent[];
  /** True when the property has thrown, instead of being false. */
  readonly isMistake: boolean;
}

/** A node after one of its steps, or after its crash. */
interface Moment {
  readonly node: Observed;
  readonly label: string;
  /** The event that shows the step best. Null before the first. */
  readonly event: RecordedEvent | null;
}

interface Lane {
  /** The newest last. */
  readonly moments: Moment[];
  /** The events "output" and "label" of the step whose "state" has not come yet. */
  pending: RecordedEvent[];
}

/** How many earlier steps of each node are searched for the proof. */
const momentsMax = 200;

export class PropertyCheck {
  readonly #algorithm: LoadedAlgorithm;
  readonly #lanes = new Map<string, Lane>();
  /** The names under `always` that have been true so far. */
  #intact: readonly string[];
  #isIdle = true;

  /** Throws what the file's `state` or `disk` throws. */
  constructor(algorithm: LoadedAlgorithm, nodes: readonly string[]) {
    const { definition } = algorithm;
    this.#algorithm = algorithm;
    this.#intact = Object.keys(definition.always ?? {});
    for (const id of inOrder(definition, nodes)) {
      const node = { id, up: true, traitor: false, outputs: [], ...firstSnapshot(definition, id) };
      this.#lanes.set(id, { moments: [{ node: Object.freeze(node), label: "", event: null }], pending: [] });
    }
  }

  /** Returns the properties under `always` that this event breaks. Each is returned only once. */
  see(event: RecordedEvent): Broken[] {
    if (!this.advance(event)) return [];
    const broken = this.#intact.flatMap((name) => this.#judge("always", name, event) ?? []);
    if (broken.length > 0)
      this.#intact = this.#intact.filter((name) => !broken.some((one) => one.name === name));
    return broken;
  }

  /** True while all nodes have only had their first state and disk, and no output. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  /** Judges one property in the present state. Null when it is true. */
  now(group: PropertyGroup, name: string): Broken | null {
    return this.#judge(group, name, null);
  }

  /** The nodes as they are now. One that has not changed is the same object as before. */
  get nodes(): Observed[] {
    return Array.from(this.#lanes.values(), ({ moments }) => moments.at(-1)!.node);
  }

  /** Takes the event in, and judges nothing. True when a node has another state now. */
  advance(event: RecordedEvent): boolean {
    const { node, type, name } = event;
    const lane = this.#lanes.get(node === labLane ? (detailOf(event, "exited").node ?? "") : node);
    if (lane === undefined || type !== "local") return false;
    if (node !== labLane && (name === "output" || name === "label")) lane.pending.push(event);
    if (name !== (node === labLane ? "exited" : "state")) return false;
    const last = lane.moments.at(-1)!;
    lane.moments.push(node === labLane ? this.#crashed(last, event) : stepped(last, lane.pending, event));
    lane.pending = [];
    this.#isIdle &&= contentsOf(last) === contentsOf(lane.moments.at(-1)!);
    if (lane.moments.length > momentsMax) lane.moments.shift();
    return true;
  }

  #crashed({ node }: Moment, event: RecordedEvent): Moment {
    const { state } = firstSnapshot(this.#algorithm.definition, node.id);
    return { node: Object.freeze({ ...node, up: false, state }), label: "", event };
  }

  #judge(group: PropertyGroup, name: string, cause: RecordedEvent | null): Broken | null {
    const lanes = [...this.#lanes.values()];
    const moments = lanes.map((lane) => lane.moments.at(-1)!);
    const all = moments.map(({ node }) => node);
    const holds = (nodes: readonly Observed[]) => answerOf(this.#algorithm.definition[group]![name]!, nodes);
    try {
      if (holds(all)) return null;
    } catch (error) {
      const found = mistakeIn(this.#algorithm, error, `${group}.${name}`);
      return { name, found, proof: cause ? [cause] : [], isMistake: true };
    }
    const needed = neededSteps(lanes, holds);
    const shown = needed.length > 0 ? needed : moments.flatMap(({ event }) => event ?? []);
    const states = moments.map(describe).join("; ");
    return {
      name,
      found: `"${name}" is false${group === "atEnd" ? " at the end" : ""}. ${states}.`,
      proof: shown.sort((a, b) => b.at - a.at || b.id - a.id),
      isMistake: false,
    };
  }
}

/** Throws what the property throws, and when it answers neither true nor false. */
export function answerOf(property: (all: Observed[]) => boolean, nodes: readonly Observed[]): boolean {
  const answer: unknown = property([...nodes]);
  if (typeof answer === "boolean") return answer;
  throw new TypeError(`A property must return true or false, not ${JSON.stringify(answer)}`);
}

const contentsOf = ({ node }: Moment): string => JSON.stringify([node.state, node.disk, node.outputs]);

function stepped({ node, label }: Moment, pending: readonly RecordedEvent[], event: RecordedEvent): Moment {
  const { state, disk, traitor = false, handler } = event.detail as AlgorithmEvents["state"];
  const outputs = pending.filter(({ name }) => name === "output").map(({ detail }) => detail!["value"]!);
  const newLabel = pending.find(({ name }) => name === "label")?.detail!["text"] as string | undefined;
  return {
    node: Object.freeze({
      id: node.id,
      up: true,
      traitor,
      state: Object.isFrozen(state) ? state : frozenFields(state, "state"),
      disk: Object.isFrozen(disk) ? disk : frozenFields(disk, "disk"),
      outputs:
        outputs.length === 0
          ? node.outputs
          : (frozenJson([...node.outputs, ...outputs], "outputs") as Json[]),
    }),
    label: newLabel ?? (handler.endsWith("start") ? "" : label),
    event: pending[0] ?? event,
  };
}

/**
 * For each node, the step without which the property would hold. Where B and C have both committed and A aborts, neither
 * commit is needed by itself. So such nodes are set back to their beginning, the latest first, until one is needed.
 */
function neededSteps(
  lanes: readonly Lane[],
  holds: (nodes: readonly Observed[]) => boolean,
): RecordedEvent[] {
  let nodes = lanes.map(({ moments }) => moments.at(-1)!.node);
  const neededAt = (at: number) => lastNeeded(lanes[at]!, (node) => holds(nodes.with(at, node)));
  const needed = lanes.map((_, at) => neededAt(at));
  if (needed.every((event) => event === null)) return [];
  const latest = (at: number) => lanes[at]!.moments.at(-1)!.event?.id ?? 0;
  for (const at of [...lanes.keys()].sort((a, b) => latest(b) - latest(a))) {
    needed[at] ??= neededAt(at);
    if (needed[at] === null) nodes = nodes.with(at, lanes[at]!.moments[0]!.node);
  }
  return needed.filter((event) => event !== null);
}

/** The node's latest step before which the property holds, if the other nodes stay as they are. */
function lastNeeded({ moments }: Lane, holdsWith: (node: Observed) => boolean): RecordedEvent | null {
  for (let at = moments.length - 1; at > 0; at--) {
    try {
      if (holdsWith(moments[at - 1]!.node)) return moments[at]!.event;
    } catch {
      // These states were never together, so the property need not cope with them.
    }
  }
  return null;
}

const shownLengthMax = 80;

function describe({ node, label }: Moment): string {
  const text = !node.up ? "down" : label === "" ? JSON.stringify({ ...node.state, ...node.disk }) : label;
  const outputs = node.outputs.map(textOf);
  const said = outputs.every((output) => text.includes(output))
    ? ""
    : ` (output: ${short(outputs.join(", "))})`;
  return `${node.id}${node.traitor ? " (traitor)" : ""}: ${short(text)}${said}`;
}

const short = (text: string): string =>
  text.length > shownLengthMax ? `${text.slice(0, shownLengthMax)}…` : text;
