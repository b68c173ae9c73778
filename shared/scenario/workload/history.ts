/** Converts the calls of a run to a history for the checkers. */
import { refOf } from "../../checks/recorded/event-refs.ts";
import type { Mutable } from "../../mutable.ts";
import { isOfClient, type RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import type { History, Operation } from "../../checks/types.ts";
import type { RunRecord } from "../run.types.ts";
import { withFinalReads } from "../../checks/evidence/final-reads.ts";
import { keyByKey } from "../../checks/answers/key-by-key.ts";
import type { ModelName } from "../../checks/model-table.ts";
import { workloadOfModel } from "../../workloads/all.ts";
import type { DataType } from "../../workloads/types.ts";
import type { Client } from "./client.ts";

const nsPerMs = 1e6;

type Run = Pick<RunRecord, "calls" | "events">;

/**
 * The calls that have a meaning, in the order of their invocation. If `events` contains the request and its reply on
 * the node that the client spoke to, the operation refers to them.
 */
export function historyOf({ calls, events }: Run, client: Pick<Client, "decode">, type?: DataType): History {
  const traced = eventsByRequest(events);
  const operations: Operation[] = [];
  for (const record of calls.toSorted((a, b) => a.invoked - b.invoked)) {
    const meaning = client.decode(record, type);
    if (meaning === null) continue;
    const { call, invoked, returned, invokedAt, returnedAt, answer } = record;
    const own = answer?.request === undefined ? undefined : traced.get(answer.request);
    const { f, key, input, output, outcome, rare, isOnAnyLane = false } = meaning;
    const operation: Mutable<Operation> = {
      id: operations.length,
      process: call.client,
      f,
      key,
      input,
      output,
      outcome,
      invoked,
      // A write without an answer may still take effect later.
      returned: outcome === "unknown" ? Number.POSITIVE_INFINITY : returned,
      invokedNs: Math.round(invokedAt * nsPerMs),
      returnedNs: returnedAt === null ? null : Math.round(returnedAt * nsPerMs),
      node: call.node,
    };
    if (answer?.ok === false && outcome !== "ok")
      [operation.error, operation.reason] = [answer.code, answer.message];
    const refs = own?.filter(({ node }) => isOnAnyLane || node === call.node).map(refOf);
    if (refs !== undefined && refs.length > 0) operation.events = refs;
    const { servedBy } = detailOf(own?.at(-1), "reply");
    if (servedBy !== undefined) operation.servedBy = servedBy;
    operations.push(rare === undefined ? operation : Object.assign(operation, rare));
  }
  return withFinalReads(operations);
}

/** The operations that a workload's model judges, under its names. Transactions on keys count key by key. */
export function historyFor(model: ModelName, run: Run, client: Client): History {
  const { type, names, model: own } = workloadOfModel(model);
  const all = historyOf(run, client, type);
  const history = type === "keys" ? keyByKey(all) : all;
  if (names === undefined || model !== own) return history;
  return history.map((operation) => ({ ...operation, f: names[operation.f] ?? operation.f }));
}

/** All operations of a run, for its folder: one history, or one for each type where they cannot share a file. */
export function historiesOf(run: Run, client: Client): (readonly [DataType | undefined, History])[] {
  const all = (client.apart ?? [undefined]).map((type) => [type, historyOf(run, client, type)] as const);
  return all.filter(([, history]) => history.length > 0);
}

/** The events "request" and "reply" of all nodes, by request. */
const eventsByRequest = (events: readonly RecordedEvent[]) =>
  Map.groupBy(
    events.filter((event) => isOfClient(event.name) && event.type === "local"),
    ({ request }) => request,
  );
