/**
 * A kind's client: all that the pipeline needs from a kind of node. It turns an invocation of a workload into an action,
 * and a recorded call into an operation. Generating, healing, the final reads and the check are the same for all kinds.
 */
import type { History, Operation, Verdict } from "../../checks/types.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Mutable } from "../../mutable.ts";
import type { Json } from "../../events/event.ts";
import type { Proof } from "../../trace/proof.ts";
import type { WorkloadName } from "../../workloads/all.ts";
import type { DataType, Invocation, KeySettings } from "../../workloads/types.ts";
import type { CallRecord, ClientCall, RunRecord } from "../run.types.ts";
import type { Action, Scenario } from "../schema.ts";

/** What a checker must know of a call, beyond who made it and when. */
export interface Meaning extends Mutable<Pick<Operation, "f" | "key" | "input" | "output" | "outcome">> {
  /** The fields that most operations do not have. */
  rare?: Pick<
    Operation,
    "token" | "mayRepeat" | "if" | "isMismatch" | "version" | "held" | "isFinal" | "access"
  >;
  /** Its events may be on the lanes of other nodes too. */
  readonly isOnAnyLane?: boolean;
}

/** What a kind needs to know of a cluster to be its client. A scenario has it, and so has the record of a run. */
export type ClientSetting = Pick<Scenario["cluster"], "settings" | "system"> &
  Partial<Pick<RunRecord, "workload" | "nodes">>;

export interface Client {
  /** The functions that the kind answers, by their type. */
  readonly functions: Readonly<Partial<Record<DataType, readonly string[]>>>;
  /** `like`: an earlier request, for the same key if there is one, whose options this one must share. */
  encode(invocation: Invocation, node: NodeId, like?: ClientCall["request"]): Action;
  /** Null for a call that is not an operation on this type. Without a type, any will do. */
  decode(call: CallRecord, type?: DataType): Meaning | null;
  /** Those of these nodes at which the load and the final reads have their clients. Without it, all. */
  locations?(nodes: readonly NodeId[]): NodeId[];
  /**
   * Only for real servers, each of which must answer writes at the end. "instances" are those of an application: they
   * may share their data, so their agreement does not show that their work is done.
   */
  readonly servers?: "replicas" | "instances";
  /** The workload for which the nodes were started, if they answer only one. */
  readonly own?: KeySettings & { readonly workload: WorkloadName };
  /** Types whose functions have the same names, so that each needs a file of its own. */
  readonly apart?: readonly DataType[];
  /**
   * Only for kinds that cannot be simulated. Their load follows the answers instead of a plan, and each run ends with
   * this calm and with final reads, which all expectations see. `restarts`: nodes that a step has killed start again.
   */
  readonly realTime?: { readonly calmMs: TimeMs; readonly restarts: boolean; readonly showsEnding: boolean };
  /** Tells why a history is invalid, from the events. Without it, the checker's own sentences stand. */
  explain?(verdict: Verdict, history: History, record: RunRecord): Proof;
}

/** Keys hold texts. A number is written as its digits. */
export const asText = (value: Json | undefined): string =>
  typeof value === "string" ? value : JSON.stringify(value);

/** The action put, get or delete. */
export function dataAction(
  { f, key: name, value }: Invocation,
  node: NodeId,
): Action<"put" | "get" | "delete"> {
  const key = String(name);
  if (f === "write") return { name: "put", value: { node, key, value: asText(value) } };
  if (f === "read" || f === "delete") return { name: f === "read" ? "get" : f, value: { node, key } };
  throw new RangeError(`This kind of node has no operation "${f}".`);
}

/** A get that found nothing has the answer null, and one that found concurrent values has a list. */
export function meaningOfData({ call: { request }, outcome, answer }: CallRecord): Meaning | null {
  if (request.kind !== "data") return null;
  const values = request.op === "get" && outcome === "ok" && answer?.ok === true ? answer.values : [];
  const output = values.length > 1 ? values : (values[0] ?? null);
  return { f: request.op, key: request.key, input: request.value ?? null, output, outcome };
}

/** For a kind that has nothing but put, get and delete. */
export const dataClient: Client = {
  functions: { keys: ["read", "write", "delete"] },
  encode: dataAction,
  decode: (call, type = "keys") => (type === "keys" ? meaningOfData(call) : null),
};
