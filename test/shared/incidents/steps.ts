/** The steps of an incident. They are plain data, so that a test can leave one out, and can list the faults that they use. */
import type { CommandName, CommandParams } from "../../../shared/contract/contract.ts";
import type { FaultAction } from "../../../shared/scenario/run.types.ts";
import type { NodeId } from "../../../shared/ids.ts";

/** The parts that the nodes play. They are given out when the incident begins, so any cluster can play it. */
export interface Cast {
  /** No other incident uses it, or a key that begins with it. */
  readonly key: string;
  /** The owners of the key. */
  readonly a: NodeId;
  readonly b: NodeId;
  readonly c: NodeId;
  /** The node that gets the key when an owner leaves. */
  readonly heir: NodeId;
  /** The name that the next added node will get. */
  readonly newcomer: NodeId;
  /** Raft's leader, and another voter. Without Raft, they are `a` and `b`. */
  readonly leader: NodeId;
  readonly follower: NodeId;
}

/** The oldest waiting message with these words on this link, such as a "copy" or an "ack". */
export type WaitingChoice = readonly [words: string, from: NodeId, to: NodeId];

export type RequestParams = Partial<CommandParams<"data.put">> & { node: NodeId; key: string };

export type Act =
  /** With a `client`, a write has the context of that client's last answer. */
  | { readonly kind: "request"; readonly name: "data.put" | "data.get"; readonly params: RequestParams }
  | { readonly kind: "command"; readonly name: CommandName; readonly params: object; readonly mayFail?: true }
  /** A fault of scenarios, for which the simulated lab has no command. */
  | { readonly kind: "action"; readonly action: FaultAction }
  | { readonly kind: "keep disks"; readonly label: string }
  | {
      readonly kind: "choice";
      readonly choice: "deliver" | "drop" | "duplicate" | "hold";
      readonly message: WaitingChoice;
    }
  /** Starts or resumes every node that does not run. */
  | { readonly kind: "revive" }
  | { readonly kind: "wait"; readonly ms: number };

export interface Step {
  readonly acts: readonly Act[];
  /** The name of a fault or choice that a run can leave out. */
  readonly fault?: string;
  /** What such a run does in its place. */
  readonly instead?: readonly Act[];
}

export const command = <Name extends CommandName>(name: Name, params: CommandParams<Name>): Act => ({
  kind: "command",
  name,
  params,
});

/** A command that the incident's faults make fail. */
export const failing = <Name extends CommandName>(name: Name, params: CommandParams<Name>): Act => ({
  kind: "command",
  name,
  params,
  mayFail: true,
});

export const action = (fault: FaultAction): Act => ({ kind: "action", action: fault });

export const step = (...acts: Act[]): Step => ({ acts });

export const fault = (name: string, ...acts: Act[]): Step => ({ fault: name, acts });

type Options = Partial<CommandParams<"data.put">>;

export const put = (node: NodeId, key: string, value: string, options: Options = {}): Step =>
  step({ kind: "request", name: "data.put", params: { ...options, node, key, value } });

export const get = (node: NodeId, key: string, options: Options = {}): Step =>
  step({ kind: "request", name: "data.get", params: { ...options, node, key } });

export const wait = (ms: number): Step => step({ kind: "wait", ms });

export const revive: Step = step({ kind: "revive" }, { kind: "wait", ms: 1_000 });

export const heal: Step = step(command("partition.heal", { all: true }), { kind: "wait", ms: 2_000 });

export const byHand: Step = step(command("hand.set", { on: true }));

export const deliverAll: Step = step(command("hand.deliverAll", {}));

const delivery = (message: WaitingChoice): Act => ({ kind: "choice", choice: "deliver", message });

export const deliver = (...messages: WaitingChoice[]): Step => step(...messages.map(delivery));

/** A choice about a waiting message. Without it, the message is delivered at this point. */
export const choose = (choice: "drop" | "duplicate" | "hold", message: WaitingChoice): Step => ({
  fault: choice,
  acts: [{ kind: "choice", choice, message }],
  instead: [delivery(message)],
});
