/** The store as a workload's client sees it: keys, transactions, and ids. */
import type { History } from "../../../checks/types.ts";
import { withoutAbsent } from "../../../fields.ts";
import type { NodeId } from "../../../ids.ts";
import type { Json } from "../../../events/event.ts";
import type { DataType, Invocation } from "../../../workloads/types.ts";
import type { CallRecord, ClientCall, DataRequest, RunRecord } from "../../../scenario/run.types.ts";
import type { Action } from "../../../scenario/schema.ts";
import {
  asText,
  type Client,
  dataAction,
  type Meaning,
  meaningOfData,
} from "../../../scenario/workload/client.ts";
import { historyOf } from "../../../scenario/workload/history.ts";
import type { TransactionRequest } from "./requests.ts";
import { historySteps } from "./transactions.ts";

export const storeClient: Client = {
  functions: { keys: ["read", "write", "delete", "cas"], ids: ["generate"], registers: ["txn"] },
  encode(invocation, node, like) {
    if (invocation.type === "ids") return { name: "mint", value: { node } };
    return invocation.type === "keys"
      ? keyAction(invocation, node, like)
      : transactionAction(invocation, node);
  },
  decode: (record, type) => (type === undefined || isOfType(record.call, type) ? meaningOf(record) : null),
};

function keyAction(invocation: Invocation, node: NodeId, like: ClientCall["request"] | undefined): Action {
  const [from, to] = invocation.f === "cas" ? (invocation.value as [Json, Json]) : [];
  const plain = dataAction(to === undefined ? invocation : { ...invocation, f: "write", value: to }, node);
  // Strong keys are a store of their own, which a transaction always means.
  const { quorum, sloppy, consistency } =
    like?.kind === "data" ? like : ({ consistency: like && ("strong" as const) } as DataRequest);
  const options = withoutAbsent({ ...quorum, sloppy, consistency });
  const condition = to !== undefined && { if: { value: asText(from) } };
  return { ...plain, value: { ...plain.value, ...options, ...condition } } as Action;
}

/** A transaction on lists takes two requests, so it can only read its keys, or append one word to each. */
function transactionAction({ type, value }: Invocation, node: NodeId): Action {
  const steps = (value as [string, Json, Json][]).map(([kind, key, text]) => ({
    isRead: kind === "r",
    key: asText(key),
    text: asText(text),
  }));
  if (type === "lists") {
    const [{ isRead, text }] = steps as [(typeof steps)[number]];
    return {
      name: "append",
      value: { node, keys: steps.map(({ key }) => key), ...(!isRead && { value: text }) },
    };
  }
  const success = steps.map(({ isRead, key, text }) => (isRead ? { get: key } : { put: key, value: text }));
  return { name: "transaction", value: { node, success } };
}

function isOfType({ request }: ClientCall, type: DataType): boolean {
  if (request.kind !== "transaction") return type === (request.kind === "data" ? "keys" : "ids");
  return request.isOfLists ? type === "lists" : type === "keys" || type === "registers";
}

/** The dot of a strong value is its version. */
const raftDot = /^raft:(\d+)$/;

/**
 * Acts of the application (local, tell, broadcast) are left out, because they are not operations on an object. A write
 * that is repeated with its token is in the history once for each attempt; checkers merge them.
 */
export const storeHistoryOf = (record: Pick<RunRecord, "calls" | "events">): History =>
  historyOf(record, storeClient);

function meaningOf(record: CallRecord): Meaning | null {
  const { call, outcome, answer } = record;
  const { request } = call;
  if (request.kind === "data" || request.kind === "transaction") {
    const meaning = request.kind === "data" ? ofData(request, record) : ofTransaction(request, record);
    if (request.token !== undefined) meaning.rare = { ...meaning.rare, token: request.token };
    if (request.kind === "data" && request.attempt?.mayRepeat)
      meaning.rare = { ...meaning.rare, mayRepeat: true };
    return meaning;
  }
  if (request.kind !== "act" || request.act.kind !== "mint") return null;
  const output = answer?.ok === true ? (answer.minted ?? null) : null;
  return { f: "mint", key: null, input: null, output, outcome };
}

function ofData({ op, value, expected }: DataRequest, record: CallRecord): Meaning {
  const { answer } = record;
  const dot = answer?.ok === true && op !== "delete" ? answer.dots?.[0] : undefined;
  const version = dot?.startsWith("raft:") === true ? raftDot.exec(dot)?.[1] : undefined;
  const plain = meaningOfData(record)!;
  if (version !== undefined) plain.rare = { version: Number(version) };
  if (expected === undefined) return plain;
  const isMismatch = answer?.ok === false && answer.code === "compare_failed";
  // A write that expects a version keeps its condition; see checks/conditions.
  if ("version" in expected)
    return { ...plain, rare: { ...plain.rare, if: expected, ...(isMismatch && { isMismatch }) } };
  // A cas that found another value has read the key, so its answer is checked too.
  return {
    ...plain,
    f: "cas",
    input: [expected.value, value ?? null],
    ...(isMismatch && { outcome: "ok", output: false }),
  };
}

function ofTransaction(request: TransactionRequest, { outcome, answer }: CallRecord): Meaning {
  const result = answer?.ok === true ? answer.transaction : undefined;
  const version = result?.results.find(({ value, version }) => value === undefined && version > 0)?.version;
  const held = result?.succeeded === true ? request.body.compare : undefined;
  return {
    f: "txn",
    key: null,
    // The request is the branch that ran, where the answer tells which.
    input: historySteps(request, result, false),
    output: answer?.ok === true ? historySteps(request, result, true) : null,
    outcome,
    rare: withoutAbsent({ version, held }),
  };
}
