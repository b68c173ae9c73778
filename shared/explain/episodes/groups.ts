/** Groups of findings: the rows of an outline that report trouble, joined where they have one cause. */
import { withCommas } from "../../text/phrases.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { failureOf } from "../../trace/imported/imported.ts";
import type { OutlineRow } from "../../trace/outline/types.ts";
import { isReply } from "../../trace/clients/requests.ts";
import { labLane } from "../../events/event.ts";
import { fieldOf } from "../../events/typed.ts";
import { writtenText } from "../../trace/imported/written.ts";
import type { Work } from "../../work.ts";
import { explainRow } from "../causes/rows.ts";
import { eventsIn, type Inquiry } from "../explanation.ts";

export interface Group {
  readonly title: string;
  /** In the order of time. */
  readonly rows: readonly OutlineRow[];
  /** The one that is drawn and explained. */
  readonly example: OutlineRow;
}

/** The time of all its rows, with their causes and effects, and that of the phases that its sentence speaks of. */
export function wholeSpanOf({ rows, example }: Group): { readonly from: number; readonly to: number } {
  const times = [example, ...rows].flatMap(({ at, subject: { span } }) => [span?.from ?? at, span?.to ?? at]);
  if (example.impact !== undefined) times.push(example.impact.span.from, example.impact.span.to ?? Infinity);
  return { from: Math.min(...times), to: Math.max(...times) };
}

export const withInnerRows = (rows: readonly OutlineRow[]): OutlineRow[] =>
  rows.flatMap((row) => [row, ...withInnerRows(row.rows ?? [])]);

/** The lab adds notes too, such as that it has lost a connection. */
export const isUsersNote = (eventLog: EventLog, { kind, events }: OutlineRow): boolean =>
  kind === "note" && eventLog.event(events[0]!)?.name === "note";

/** A failed request that no node has recorded, because its node was down. Its diagram has no message. */
export const isUnreceived = (eventLog: EventLog, { status, events }: OutlineRow): boolean =>
  status === "failed" && events.every((id) => eventLog.event(id)?.node === labLane);

export function describeRow({ title, outcome, kind, status }: OutlineRow): string {
  if (outcome === undefined) return title;
  if (status === "failed" && outcome !== "failed") return `${title}: failed (${outcome})`;
  return ["fault", "load", "leader"].includes(kind) ? `${title} (${outcome})` : `${title}: ${outcome}`;
}

/** The largest group first. */
export const byOutcome = (rows: readonly OutlineRow[]): OutlineRow[][] =>
  [...Map.groupBy(rows, ({ outcome }) => outcome).values()].sort((a, b) => b.length - a.length);

const groupsBy = <Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] => [
  ...Map.groupBy(items, keyOf).values(),
];

/**
 * The cause of a failure is the faults that its explanation names, or in an import the first failure that it names.
 * Failures without either are joined by their outcome, or by their error where the outcome says nothing.
 */
function causeOf(inquiry: Inquiry, row: OutlineRow, faults: readonly OutlineRow[]) {
  const ids = eventsIn(explainRow(inquiry, row)?.sentences ?? []);
  const named = faults.filter(({ events }) => events.some((id) => ids.includes(id)));
  if (named.length > 0)
    return { id: named.map(({ id }) => id).join(), words: named.map(({ title }) => title).join("; ") };
  const events = ids.flatMap((id) => inquiry.eventLog.event(id) ?? []);
  const origin = events.find((event) => failureOf(event));
  if (origin !== undefined)
    return { id: `${origin.node} ${writtenText(origin)} ${failureOf(origin)}`, words: failureOf(origin)! };
  const reply = events.findLast(isReply);
  const words =
    (row.outcome === "failed" ? reply && fieldOf(reply, "error") : row.outcome) ?? "no reason given";
  return { id: words, words };
}

/** The example has the commonest outcome. It was received by a node if any was, and sent by hand if any of those was. */
function* failureGroups(inquiry: Inquiry, top: readonly OutlineRow[]): Work<Group[]> {
  const all = withInnerRows(top);
  const faults = all.filter(({ kind }) => kind === "fault");
  const failed = all.filter(({ status }) => status === "failed").sort((a, b) => a.at - b.at);
  const failures: { row: OutlineRow; cause: ReturnType<typeof causeOf> }[] = [];
  for (const row of failed) {
    yield failures.length / failed.length;
    failures.push({ row, cause: causeOf(inquiry, row, faults) });
  }
  const isListed = top.every(
    ({ failed = 0, rows = [] }) => failed <= rows.filter(({ status }) => status === "failed").length,
  );
  return groupsBy(failures, ({ cause }) => cause.id).map((same) => {
    const rows = same.map(({ row }) => row);
    const received = rows.filter((row) => !isUnreceived(inquiry.eventLog, row));
    const drawable = received.length > 0 ? received : rows;
    const byHand = drawable.filter((row) => top.includes(row));
    return {
      title: `${isListed ? "" : "At least "}${withCommas(rows.length)} requests failed: ${same[0]!.cause.words}`,
      rows,
      example: byOutcome(byHand.length > 0 ? byHand : drawable)[0]![0]!,
    };
  });
}

/** `top`: the rows of the outline. A group may have a single row. */
export function* findGroups(inquiry: Inquiry, top: readonly OutlineRow[]): Work<Group[]> {
  const ofKind = (kind: OutlineRow["kind"]) => top.filter((row) => row.kind === kind && !row.rows);
  // They share the fault that destroyed them, the write that they missed, or their oldest sibling.
  const losses = groupsBy(ofKind("loss"), ({ events }) => events[0]);
  const staleReads = groupsBy(ofKind("stale read"), ({ events }) => events.at(-1));
  const conflicts = groupsBy(ofKind("conflict"), ({ subject }) => `${subject.span?.from} ${subject.key}`);
  return [
    ...(yield* failureGroups(inquiry, top)),
    ...losses.map((rows) => ({
      title: `${rows.length} acknowledged writes are lost`,
      rows,
      example: rows[0]!,
    })),
    ...staleReads.map((rows) => ({
      title: `${rows.length} stale reads miss one write`,
      rows,
      example: rows[0]!,
    })),
    ...conflicts.map((rows) => ({
      title: `${rows.length} conflicts in ${rows[0]!.subject.key}`,
      rows,
      example: rows.at(-1)!,
    })),
  ];
}
