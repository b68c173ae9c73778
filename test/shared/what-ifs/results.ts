/** The results of a run, read from its plain calls, events and final views. It shares no code with the product. */
import type { CallRecord, RunRecord } from "../../../shared/scenario/run.types.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";

export type Events = readonly RecordedEvent[];

export const field = (event: RecordedEvent | undefined, name: string): unknown => event?.detail?.[name];

export function runningIn(events: Events): string[] {
  const running = new Set<string>();
  for (const event of events) {
    if (event.name === "node-started") running.add(field(event, "node") as string);
    if (event.name === "exited") running.delete(field(event, "node") as string);
  }
  return [...running].sort();
}

/** The values of a read, or else one word. */
export function answerTo({ call: { request }, answer }: CallRecord): string | string[] {
  if (answer === null) return "open";
  if (!answer.ok) return answer.code;
  return request.kind === "data" && request.op === "get" ? answer.values.toSorted() : "ok";
}

/** Null if the answer does not name its request. */
export function quorumOf({ events }: RunRecord, { call, answer }: CallRecord): string[] | null {
  if (answer?.request === undefined) return null;
  const reply = events.find(
    ({ name, node, request }) => name === "reply" && node === call.node && request === answer.request,
  );
  return ((field(reply, "answered") ?? []) as string[]).toSorted();
}

/** Events have only the beginning of a value. A write that has failed is known by its time. */
function wholeValue({ calls, events, span }: RunRecord, id: unknown): string[] {
  const { node, key, at } = events.find(({ name, request }) => name === "request" && request === id)!;
  const { request } = (
    calls.find(({ answer }) => answer?.request === id) ??
    calls.findLast(
      ({ call, answer, invokedAt }) =>
        answer?.ok !== true &&
        call.node === node &&
        call.request.kind === "data" &&
        call.request.op === "put" &&
        call.request.key === key &&
        span!.from + invokedAt < at + 0.001,
    )!
  ).call;
  return request.kind === "data" ? [request.value!] : [];
}

interface View {
  readonly keys?: [string, { versions: { value: string | null }[] }][];
}

/** Whether an entry was applied before a log was reported, and is at most at that log's index of this name. */
const isUpTo = (entry: RecordedEvent, log: RecordedEvent | undefined, name: string) =>
  entry.id < (log?.id ?? 0) && Number(field(entry, "index")) <= Number(field(log, name));

/** What a node holds in the end, by key. */
export function copiesAt(record: RunRecord, node: string, withStrong: boolean): Map<string, string[]> {
  const { keys = [] } = record.final.find((view) => view.node === node) as View;
  const copies = new Map(
    keys.map(([key, { versions }]) => [key, versions.flatMap(({ value }) => value ?? []).sort()]),
  );
  const logs = record.events.filter((event) => event.name === "raft-log" && event.node === node);
  const start = logs.findLast((log) => field(log, "reason") === "start");
  // A start applies what the disk knows to be committed. A snapshot brings the entries that other nodes have applied.
  const hasApplied = (entry: RecordedEvent) =>
    (entry.node === node && entry.id > (start?.id ?? 0)) ||
    isUpTo(entry, start, "commit") ||
    isUpTo(entry, logs.at(-1), "base");
  const writers = new Map<string, unknown>();
  for (const event of record.events) {
    if (record.kind === "register" && event.name === "stored") {
      const version = [event.key, field(event, "version")].join();
      if (!writers.has(version)) writers.set(version, event.request);
      if (event.node === node)
        copies.set(event.key!, event.op === "delete" ? [] : wholeValue(record, writers.get(version)));
    }
    if (withStrong && event.name === "raft-apply" && hasApplied(event))
      for (const [index, key] of (field(event, "keys") as string[]).entries()) {
        const isDeleted = (field(event, "values") as unknown[])[index] === null;
        copies.set(key, isDeleted ? [] : wholeValue(record, field(event, "request")));
      }
  }
  return copies;
}

export const textsAt = (events: Events, at: string, ...names: string[]): unknown[] =>
  events
    .filter(({ node, type, name }) => node === at && type === "local" && names.includes(name))
    .map((event) => field(event, event.name === "output" ? "value" : "text"))
    .map((whole) => (typeof whole === "string" ? whole : JSON.stringify(whole)));

/** "A 2" for each election that is won, in turn. */
export const winsIn = (events: Events): string[] => [
  ...new Set(
    events
      .filter((event) => event.name === "raft-role" && field(event, "role") === "leader")
      .filter((event) => field(event, "group") === 0)
      .map((event) => [event.node, field(event, "term")].join(" ")),
  ),
];

export const leads = (events: Events, node: string): boolean =>
  field(
    events.findLast((event) => event.node === node && event.name === "raft-role"),
    "role",
  ) === "leader";
