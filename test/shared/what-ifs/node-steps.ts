/**
 * What the simulated nodes of the store really did: each step's input and output, and what it changed in the node.
 * The checks of rows read these, where the product reads only the recorded events.
 */
import { store } from "../../../shared/kinds/store/replica/kind.ts";
import type { Replica } from "../../../shared/kinds/store/replica/replica.ts";
import type { Hint } from "../../../shared/kinds/store/replication/types.ts";
import type { Mutable } from "../../../shared/mutable.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import { Simulation } from "../../../shared/simulation/simulation.ts";

type Input = Parameters<Replica["step"]>[0];
type Envelope = Extract<Input, { kind: "message" }>["envelope"];
type Body = Envelope["body"];
type KeyState = Hint["state"];

export interface NodeStep {
  readonly node: string;
  readonly at: number;
  readonly input: Input;
  readonly output: ReturnType<Replica["step"]>;
  /** The keys whose versions it has changed. */
  readonly changedKeys: readonly string[];
  /** The members whose status it has changed, with the new one. */
  readonly changedMembers: readonly (readonly [member: string, status: string])[];
  /** All that the node keeps afterwards. */
  readonly hints: readonly Hint[];
}

interface Watched {
  readonly steps: NodeStep[];
  /** The last process of each node. */
  readonly processes: Map<string, Replica>;
}

interface Before {
  keys: ReadonlyMap<string, KeyState>;
  readonly members: Map<string, string>;
}

export const dotsIn = (state: KeyState | undefined): string =>
  (state?.versions ?? [])
    .map(({ dot }) => `${dot.node}:${dot.counter}`)
    .toSorted()
    .join();

const watchedRuns = new WeakMap<RunRecord, Watched>();

function changesIn(replica: Replica, before: Before, hasWritten: boolean) {
  const changedMembers = replica
    .members()
    .filter(({ node, status }) => before.members.get(node) !== status)
    .map(({ node, status }) => [node, status] as const);
  for (const [node, status] of changedMembers) before.members.set(node, status);
  if (!hasWritten) return { changedMembers, changedKeys: [] };
  const [old, now] = [before.keys, (before.keys = new Map<string, KeyState>(replica.keys))];
  const changedKeys = [...new Set([...old.keys(), ...now.keys()])].filter(
    (key) => old.get(key) !== now.get(key) && dotsIn(old.get(key)) !== dotsIn(now.get(key)),
  );
  return { changedMembers, changedKeys };
}

/** A crash takes back the steps whose commit was under way. Their events are not recorded. */
function withoutUndone(steps: readonly NodeStep[], { events }: RunRecord): NodeStep[] {
  const recorded = new Set(events.map(({ node, at, name }) => `${node} ${at} ${name}`));
  return steps.filter(({ node, output }) =>
    output.events.every(({ at, name }) => recorded.has(`${node} ${at} ${name}`)),
  );
}

function watch(replica: Replica, node: string, { steps, processes }: Watched): void {
  const step = replica.step.bind(replica);
  const before: Before = { keys: new Map(replica.keys), members: new Map() };
  processes.set(node, replica);
  replica.step = (input, at) => {
    const output = step(input, at);
    const changes = changesIn(replica, before, output.mutations.length > 0);
    const isIdleGossip =
      output.mutations.length + changes.changedMembers.length === 0 &&
      output.events.every(({ op }) => op === "membership");
    if (!isIdleGossip) steps.push({ node, at, input, output, hints: replica.allHints(), ...changes });
    return output;
  };
}

/** Watches the nodes of each simulation that `play` runs. The simulations must run one after the other. */
export function watchingNodes<Value>(play: () => Value): Value {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its object, and then put back.
  const [create, result] = [store.create, Simulation.prototype.result];
  let watched: Watched = { steps: [], processes: new Map() };
  const kind: Mutable<typeof store> = store;
  kind.create = (context, disk, now) => {
    const replica = create(context, disk, now);
    watch(replica, context.node, watched);
    return replica;
  };
  Simulation.prototype.result = function () {
    const whole = result.call(this);
    watchedRuns.set(whole.record, { ...watched, steps: withoutUndone(watched.steps, whole.record) });
    watched = { steps: [], processes: new Map() };
    return whole;
  };
  try {
    return play();
  } finally {
    kind.create = create;
    Simulation.prototype.result = result;
  }
}

function watchedIn(record: RunRecord): Watched {
  const watched = watchedRuns.get(record);
  if (watched === undefined) throw new Error("This run was not played inside watchingNodes.");
  return watched;
}

/** In the order of time, without gossip that changes nothing. None for another kind of node. */
export const stepsIn = (record: RunRecord): readonly NodeStep[] => watchedIn(record).steps;

export const lastProcessOf = (record: RunRecord, node: string): Replica | undefined =>
  watchedIn(record).processes.get(node);

/** The message that a step handles, if it is of this kind. */
export function receivedIn<Kind extends Body["kind"]>(
  { input }: NodeStep,
  kind: Kind,
): (Envelope & { readonly body: Extract<Body, { kind: Kind }> }) | undefined {
  if (input.kind !== "message" || input.envelope.body.kind !== kind) return undefined;
  return input.envelope as Envelope & { body: Extract<Body, { kind: Kind }> };
}

export const sentIn = <Kind extends Body["kind"]>(
  { output }: NodeStep,
  kind: Kind,
): Extract<Body, { kind: Kind }>[] =>
  output.messages
    .map(({ envelope }) => envelope.body)
    .filter((body): body is Extract<Body, { kind: Kind }> => body.kind === kind);
