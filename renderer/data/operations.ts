import { create } from "zustand";
import type { CommandParams, DataAnswer, LabState } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import type { DataOperation } from "../../shared/node/types.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { type EventLog, lowerBound } from "../../shared/trace/event-log.ts";
import { keyAsked, nodeAsked, opAsked } from "../../shared/trace/keys/requests.ts";
import { isLab, fieldOf } from "../../shared/events/typed.ts";
import { readerFor } from "../../shared/kinds/readers.ts";
import { labLane } from "../../shared/events/event.ts";
import { requestOf } from "../../shared/trace/clients/requests.ts";
import { continuingOver, useContinuation } from "../actions/continuing.ts";
import { answeredAt } from "../base/answered.ts";
import { choiceMoment } from "../base/demonstration.ts";
import { isSupported } from "../base/features.ts";
import { labStore } from "../base/store.ts";
import type { Operation, Failure, WriteMode } from "./answers.ts";
import { modelAt } from "../../shared/trace/state/model.ts";
import { asKey, type TimeMs } from "../../shared/ids.ts";
import { kindOfKey } from "../../shared/trace/keys/kind.ts";
import { firstClient } from "../../shared/trace/clients/names.ts";
import { strategyOf } from "./key-kind.ts";
import { type Context, type Memory, noMemory, remembering, mergesValues, sentBack } from "./memory.ts";

/** Settings of a request. For empty fields, the cluster's settings apply. */
export interface Asked {
  readonly sloppy: "" | "sloppy" | "strict";
  readonly consistency: "" | NonNullable<CommandParams<"data.get">["consistency"]>;
  /** For strong requests: whether a node that does not lead passes them on. */
  readonly forward: boolean;
  readonly token: string;
}

/** When a strong write is carried out. */
export type Condition = "always" | "unchanged" | "absent" | "equal";

/** The form of a request, and all requests with their answers. They are kept while the form is closed. */
interface DataStore {
  /** The form that is open: Write, Read or none. */
  readonly open: "put" | "get" | null;
  readonly node: string | null;
  readonly key: string;
  readonly value: string;
  readonly mode: WriteMode;
  readonly condition: Condition;
  /** The value that the condition "equal" asks for. */
  readonly expected: string;
  /** For empty fields, the cluster's settings apply. */
  readonly quorum: { readonly n: string; readonly r: string; readonly w: string };
  readonly asked: Asked;
  /** The key for which the consistency was chosen, until a request is sent. */
  readonly chosenFor: string | null;
  /** Requests with their answers, newest first. */
  readonly operations: readonly Operation[];
  /** The client that sends the next request. */
  readonly client: string;
  /** All clients, each with the choices that it had when the form last left it. */
  readonly clients: ReadonlyMap<string, { readonly node: string | null; readonly isCausal: boolean }>;
  readonly memories: ReadonlyMap<string, Memory>;
  /** The requests that the memories were made from, in the order of their answers. */
  readonly answered: readonly Operation[];
}

const operationsMax = 50;
const answeredMax = 500;
const usualQuorum = { n: "", r: "", w: "" };
const oneClient: Pick<DataStore, "client" | "clients"> = {
  client: firstClient,
  clients: new Map([[firstClient, { node: null, isCausal: false }]]),
};
const noAnswers: Pick<DataStore, "operations" | "memories" | "answered"> = {
  operations: [],
  memories: new Map(),
  answered: [],
};
let lastNumber = 0;

export const useData = create<DataStore>()(() => ({
  open: null,
  node: null,
  key: "cart",
  value: "",
  mode: "coordinator",
  condition: "always",
  expected: "",
  quorum: usualQuorum,
  asked: { sloppy: "", consistency: "", forward: true, token: "" },
  chosenFor: null,
  ...noAnswers,
  ...oneClient,
}));

/**
 * Forgets all clients and answers when the cluster changes. Another cluster does not know them, and its events may have the same
 * numbers. The quorum may not fit it either. A cluster that continues the live one keeps the clients and their choices.
 */
labStore.subscribe(({ lab }, before) => {
  if (before.lab === null || lab === null || lab.cluster.name === before.lab.cluster.name) return;
  useData.setState(noAnswers);
  if (useContinuation.getState().underWay !== "live")
    useData.setState({ quorum: usualQuorum, mode: "coordinator", ...oneClient });
});

/** Names the folded settings that were changed and apply to this request, because they are out of sight. */
export function changedSettings(
  { key, mode, condition, quorum, asked }: DataStore,
  isWrite: boolean,
): string[] {
  const { consistency, isStrong } = consistencyOf(key);
  const ofKind = isStrong
    ? [isWrite && condition !== "always" && `if ${condition}`, !asked.forward && "not forwarded"]
    : [
        isWrite &&
          {
            coordinator: "",
            answer: "replaces what I last saw",
            read: "replaces what I read",
            blind: "blind",
          }[mode],
        quorum.n && `N ${quorum.n}`,
        asked.sloppy,
      ];
  return [consistency, ...ofKind, isWrite && asked.token && "token"].flatMap((name) => name || []);
}

/** What the present client remembers at the moment of the next choice. */
export function memoryOf({ memories, answered, client }: DataStore): Memory {
  const [{ eventLog }, at] = [labStore.getState(), choiceMoment()];
  if (at === null) return memories.get(client) ?? noMemory;
  return answered
    .filter((each) => each.client === client && (answerTime(eventLog, each) ?? Infinity) <= at)
    .reduce((memory, { op, answer }) => remembering(memory, op, answer!), noMemory);
}

/** The version that a compare-and-set expects; undefined for other writes. */
export function expectedVersion(condition: Condition, { keys }: Memory, key: string): number | undefined {
  if (condition === "always" || condition === "equal") return undefined;
  return condition === "absent" ? 0 : (keys.get(key)?.strong?.raft?.version ?? 0);
}

/**
 * The numbers that the form of this operation shows. The other one plays no part, but a node refuses it if it exceeds N.
 * A write with a token also reads, and a delete reads from a majority of the chosen N.
 */
export function quorumFor(
  op: DataOperation,
  { quorum, asked }: DataStore,
): { n?: number; r?: number; w?: number } {
  const unused = op === "get" ? "w" : asked.token === "" ? "r" : null;
  const hidden = op === "delete" ? Math.floor(Number(quorum.n) / 2) + 1 : 1;
  const fields = { ...quorum, ...(unused && { [unused]: quorum.n && String(hidden) }) };
  const given = Object.entries(fields).filter(([, text]) => /^\d+$/.test(text.trim()));
  return Object.fromEntries(given.map(([name, text]) => [name, Number(text)]));
}

/** Only the settings that were chosen. A causal request sends the session of its client. */
function askedFor({ sloppy, consistency, token }: Asked, op: DataOperation, { session }: Memory) {
  return {
    ...(sloppy !== "" && { sloppy: sloppy === "sloppy" }),
    ...(consistency !== "" && { consistency }),
    ...(consistency === "causal" && session !== undefined && { session }),
    ...(token !== "" && op !== "get" && { token }),
  };
}

/** The consistency of a request: what was just chosen for this key, or else one that fits the kind of the key. */
export function consistencyOf(key: string): { consistency: Asked["consistency"]; isStrong: boolean } {
  const { asked, chosenFor } = useData.getState();
  const { eventLog } = labStore.getState();
  const model = modelAt(eventLog, choiceMoment());
  const isStrong = (consistency: string) => readerFor(model.cluster).isStrong(model, key, consistency);
  const kind = chosenFor === key ? null : kindOfKey(eventLog, asKey(key));
  const consistency =
    kind === null || isStrong(kind) === isStrong(asked.consistency) ? asked.consistency : kind;
  return { consistency, isStrong: isStrong(consistency) };
}

export const chooseConsistency = (consistency: Asked["consistency"]): void =>
  useData.setState(({ asked, key }) => ({ asked: { ...asked, consistency }, chosenFor: key }));

/** From now on the events tell the kind of the key. Causal stays, because its session spans keys. */
const withoutChoice = ({ asked }: DataStore): Partial<DataStore> => ({
  chosenFor: null,
  asked: asked.consistency === "causal" ? asked : { ...asked, consistency: "" },
});

/** The settings of the form that apply. A write with a context replaces siblings, which only eventual keys have. */
function settingsFor(op: DataOperation, key: string, hasContext: boolean) {
  const { asked: chosen, condition, expected } = useData.getState();
  const memory = memoryOf(useData.getState());
  if (!isSupported({ needs: ["ring"] })) return {};
  const { consistency, isStrong } = consistencyOf(key);
  const asked = { ...chosen, consistency };
  if (!isStrong) return { ...quorumFor(op, useData.getState()), ...askedFor(asked, op, memory) };
  if (hasContext) return { consistency: "eventual" as const };
  const version = op === "get" ? undefined : expectedVersion(condition, memory, key);
  return {
    ...askedFor({ ...asked, sloppy: "" }, op, memory),
    ...(!asked.forward && { forward: false }),
    ...(version !== undefined && { if: { version } }),
    ...(op !== "get" && condition === "equal" && { if: { value: expected } }),
  };
}

/** Puts a request that has no answer yet into the list. */
export function listOperation(request: Omit<Operation, "number" | "answer" | "failure">): Operation {
  const operation = { ...request, number: ++lastNumber, answer: null, failure: null };
  useData.setState(({ operations }) => ({ operations: [operation, ...operations].slice(0, operationsMax) }));
  return operation;
}

export const outcomeOf = (operation: Operation, call: Promise<DataAnswer>): Promise<Operation> =>
  call.then(
    (answer) => ({ ...operation, answer }),
    (error: unknown) => ({ ...operation, failure: failureOf(error) }),
  );

/** The open requests of a cluster fail when another replaces it. So an error counts only if its cluster has stayed. */
export async function settleLater(
  outcome: Promise<Operation>,
  asked: LabState | null,
): Promise<Operation | null> {
  const settled = await outcome;
  if (settled.failure !== null) await continuingOver();
  return settle(settled, asked);
}

/** Stores the answer or the error. Null if the cluster that was asked has ended. */
export function settle(settled: Operation, asked: LabState | null): Operation | null {
  if (labStore.getState().lab?.cluster.name !== asked?.cluster.name) return null;
  const { number, client, op, answer } = settled;
  useData.setState(({ operations, memories, answered }) => ({
    ...(answer !== null && {
      memories: new Map(memories).set(client, remembering(memories.get(client) ?? noMemory, op, answer)),
      answered: [...answered, settled].slice(-answeredMax),
    }),
    operations: operations.map((operation) => (operation.number === number ? settled : operation)),
  }));
  return settled;
}

interface Write {
  readonly value?: string;
  readonly context?: Context;
}

/**
 * Sends a request to the chosen node and stores the answer or the error. Null without a lab, or if its cluster has ended.
 * In the past of a demonstration, a new cluster takes over first. It refuses the old contexts, so `writeOf` is called
 * only then, just before the request leaves. A put without a context under a merging strategy is preceded by a read, and
 * sends its context.
 */
export async function ask(
  op: DataOperation,
  node: string,
  key: string,
  writeOf: () => Write = () => ({}),
): Promise<Operation | null> {
  const preparing = labStore.getState().prepareFor(`data.${op}`);
  if (preparing !== null && !(await preparing)) return null;
  const { connection, eventLog, lab } = labStore.getState();
  if (connection === null) return null;
  const [{ client }, write] = [useData.getState(), writeOf()];
  const send = (sent: DataOperation, fields: Write & ReturnType<typeof settingsFor>) => {
    const after = labStore.getState().eventLog.all.at(-1)?.id ?? 0;
    const first = listOperation({ client, op: sent, node, key, value: fields.value ?? null, after });
    return settleLater(
      outcomeOf(first, connection.call(`data.${sent}`, { node, key, client, ...fields })),
      lab,
    );
  };
  const fields = { ...settingsFor(op, key, write.context !== undefined), ...write };
  const needsContext =
    op === "put" &&
    write.context === undefined &&
    !consistencyOf(key).isStrong &&
    mergesValues(strategyOf(eventLog, key));
  const reading = needsContext ? settingsFor("get", key, false) : null;
  // A request to a paused node leaves no event, and its retry needs the same choice.
  if (lab?.nodes.find(({ id }) => id === node)?.status === "running") useData.setState(withoutChoice);
  if (reading === null) return send(op, fields);
  const read = await send("get", reading);
  if (read?.answer == null) return read;
  const { session } = read.answer;
  return send(op, { ...fields, context: sentBack(read.answer), ...(session !== undefined && { session }) });
}

/** If an error does not say whether the operation happened, it counts as one that may have happened. */
function failureOf(error: unknown): Failure {
  return error instanceof LabError
    ? { code: error.code, message: error.message, definite: error.definite, shortfall: error.shortfall }
    : { code: "internal", message: messageOf(error), definite: false };
}

/** The chosen node if it runs, else another running node. */
export const runningOf = (running: readonly { readonly node: string }[], chosen: string | null) =>
  (running.find(({ node }) => node === chosen) ?? running[0])?.node ?? null;

/** The first event of a request, which is the lab's if the node was paused. Undefined until it has arrived. */
export function requestEventOf(eventLog: EventLog, operation: Operation): number | undefined {
  const { all } = eventLog;
  for (let index = lowerBound(all, (event) => event.id <= operation.after); index < all.length; index++) {
    const event = all[index]!;
    if (event.name !== "request" && !isLab(event, "request-sent", "request-failed")) continue;
    const { op, key, node, client } = operation;
    if ((fieldOf(event, "client") ?? client) !== client) continue;
    if (opAsked(event) === op && keyAsked(event) === key && nodeAsked(event) === node) return event.id;
  }
  return undefined;
}

const requestEvent = (eventLog: EventLog, operation: Operation) =>
  eventLog.event(requestEventOf(eventLog, operation) ?? 0);

/** When the node answered. Undefined if the events do not tell. */
export function answerTime(eventLog: EventLog, operation: Operation): TimeMs | undefined {
  let event = requestEvent(eventLog, operation);
  // The lab's own event of a request to a paused node has no id of a request.
  if (event?.node === labLane) event = requestEvent(eventLog, { ...operation, after: event.id });
  return answeredAt(eventLog, event && requestOf(event));
}

/** The requests of the present client, newest first, as they stood at the moment of the next choice. */
export function ownOperations({ operations, client }: DataStore): Operation[] {
  const [{ eventLog }, at] = [labStore.getState(), choiceMoment()];
  const own = operations.filter((each) => each.client === client);
  if (at === null) return own;
  return own
    .filter((each) => (requestEvent(eventLog, each)?.at ?? Infinity) <= at)
    .map((each) =>
      (answerTime(eventLog, each) ?? Infinity) <= at ? each : { ...each, answer: null, failure: null },
    );
}
