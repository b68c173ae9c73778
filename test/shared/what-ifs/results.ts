/** The results of a run, read from its plain calls, events and final views. It shares no code with the product. */
import type { CallRecord, RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import type { WhatIfRuns } from "../../../shared/pictures/slides/what-if/runs.ts";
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

/** Null if the answer does not name its request. */
export function quorumOf({ events }: RunRecord, { call, answer }: CallRecord): string[] | null {
  if (answer?.request === undefined) return null;
  const reply = events.find(
    ({ name, node, request }) => name === "reply" && node === call.node && request === answer.request,
  );
  return ((field(reply, "answered") ?? []) as string[]).toSorted();
}

interface View {
  /** Of the store. */
  readonly keys?: [string, { versions: { value: string | null }[] }][];
  /** Of the register. */
  readonly rows?: Record<string, { value: string | null }>;
}

/** What a node holds in the end, by key, without its strong keys. */
export function copiesAt(record: RunRecord, node: string): Map<string, string[]> {
  const { keys = [], rows = {} } = record.final.find((view) => view.node === node) as View;
  const all = [...keys, ...Object.entries(rows).map(([key, row]) => [key, { versions: [row] }] as const)];
  return new Map(
    all.map(([key, { versions }]) => [key, versions.flatMap(({ value }) => value ?? []).sort()]),
  );
}

/** The steps before the first caption only set the scene. */
export function startOf({ steps }: Scenario, { events }: RunRecord): RecordedEvent {
  const first = Math.max(
    0,
    steps.findIndex(({ caption }) => caption !== undefined),
  );
  return events.find((event) => event.name === "step" && field(event, "number") === first + 1) ?? events[0]!;
}

/** The kills and sends of the changed run that its what-ifs have hit. A crash hits only a node that runs. */
export function changesIn({ whatIfs, right }: Pick<WhatIfRuns, "whatIfs" | "right">): RecordedEvent[] {
  const { all, first } = right.eventLog;
  return whatIfs.flatMap((whatIf) => {
    if (!("crash" in whatIf)) {
      const { message, from, to, nth } = "drop" in whatIf ? whatIf.drop : whatIf.delay;
      const sends = all.filter(({ type, name }) => type === "send" && name === message);
      return sends.filter(({ node, peer }) => node === from && peer === to)[nth - 1] ?? [];
    }
    const { node, at } = whatIf.crash;
    const isBefore = (event: RecordedEvent) => event.at < first + at - 0.0005;
    if (!runningIn(all.filter(isBefore)).includes(node)) return [];
    return (
      all.find((event) => event.name === "kill" && field(event, "node") === node && !isBefore(event)) ?? []
    );
  });
}

export const crashedIn = (runs: Pick<WhatIfRuns, "whatIfs" | "right">): string[] =>
  changesIn(runs).flatMap((change) => (change.name === "kill" ? (field(change, "node") as string) : []));

export const textsAt = (events: Events, at: string, ...names: string[]): unknown[] =>
  events
    .filter(({ node, type, name }) => node === at && type === "local" && names.includes(name))
    .map((event) => field(event, event.name === "output" ? "value" : "text"))
    .map((whole) => (typeof whole === "string" ? whole : JSON.stringify(whole)));

/** "A 2" for each election that is won, in turn. */
export const winsIn = (events: Events, group = 0): string[] => [
  ...new Set(
    events
      .filter((event) => event.name === "raft-role" && field(event, "role") === "leader")
      .filter((event) => field(event, "group") === group)
      .map((event) => [event.node, field(event, "term")].join(" ")),
  ),
];

export const leads = (events: Events, node: string, group = 0): boolean =>
  field(
    events.findLast(
      (event) => event.node === node && event.name === "raft-role" && field(event, "group") === group,
    ),
    "role",
  ) === "leader";
