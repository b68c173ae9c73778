/** The rows of requests against what the user and the load were answered. */
import type { DataAnswer } from "../../../../shared/contract/contract.ts";
import type { OutlineRow } from "../../../../shared/trace/outline/types.ts";
import type { Action, Session } from "../session.ts";

const verbs: Record<string, string> = { "data.put": "write", "data.get": "read", "data.delete": "delete" };

function titleOf({ name, params }: Action): string {
  const { key, value, consistency, r, w, node } = params as Record<string, string | undefined>;
  const act = `${verbs[name]} ${key}${value === undefined ? "" : ` = ${value}`}`;
  return [act, consistency, r && `R ${r}`, w && `W ${w}`, `at ${node}`].filter(Boolean).join(", ");
}

function isOutcomeOf({ name, answer, error }: Action, { status, outcome }: OutlineRow): boolean {
  if (error !== undefined)
    return status === "failed" && /^no response(, overwritten)?$/.test(outcome!) === "waitedMs" in error;
  if (answer === undefined) return status === "pending";
  const values = name === "data.get" ? (answer as DataAnswer).values.map(({ value }) => value) : ["ok"];
  return status === "ok" && outcome!.replace(/^\d+ siblings: /, "") === (values.join(" | ") || "nothing");
}

export function* requestProblems(
  { actions, events, lab }: Session,
  top: readonly OutlineRow[],
): Generator<string> {
  const left = top.filter(({ kind }) => kind === "request");
  for (const action of actions.filter(({ name }) => name in verbs)) {
    const title = titleOf(action);
    const place = left.findIndex((row) => row.title === title);
    const [row] = place === -1 ? [] : left.splice(place, 1);
    // The lab refuses bad input in the form, and sends nothing.
    if (row === undefined && action.error?.code !== "bad_input") yield `request missing: ${title}`;
    if (row === undefined) continue;
    if (!isOutcomeOf(action, row))
      yield `wrong outcome: ${title} has “${row.outcome}” for ${action.error?.message ?? "an answer"}`;
    if (row.subject.key !== action.params["key"] || row.subject.isStrong !== "consistency" in action.params)
      yield `wrong subject: ${title}`;
  }
  for (const { title } of left) yield `request invented: ${title}`;
  const ofLoad = top.flatMap(({ kind, rows = [] }) => (kind === "load" ? rows : []));
  for (const status of ["ok", "failed"] as const) {
    const [listed, real] = [ofLoad.filter((row) => row.status === status).length, lab.state().load[status]];
    if (listed !== real) yield `wrong load: ${listed} ${status}, but really ${real}`;
  }
  const told = new Set(
    top.flatMap((row) => [row, ...(row.rows ?? [])]).flatMap((row) => (row.status ? row.events : [])),
  );
  for (const { id, name } of events)
    if (name === "request" && !told.has(id)) yield `request missing: event ${id}`;
}

/** A read is stale when its context lacks the dot of a write that was acknowledged before it began. */
export function* readProblems({ actions, events }: Session, rows: readonly OutlineRow[]): Generator<string> {
  const [stale, left] = [rows.filter((row) => row.kind === "stale read" && !row.rows), [...rows]];
  const done = actions.flatMap((action) => {
    const place = action.name in verbs ? left.findIndex((row) => row.title === titleOf(action)) : -1;
    const [row] = place === -1 ? [] : left.splice(place, 1);
    return row && action.answer ? { ...action, row, answer: action.answer as DataAnswer } : [];
  });
  for (const { row, answer } of done.filter(({ name }) => name === "data.get")) {
    const missed = done.filter(({ name, row: write, answer: { key, context } }) => {
      if (name === "data.get" || key !== answer.key || write.subject.isStrong || row.subject.isStrong)
        return false;
      const isUnseen = Object.entries(context).some(
        ([node, counter]) => (answer.context[node] ?? 0) < counter,
      );
      return isUnseen && events[write.events[0]! - 1]!.at <= row.at;
    });
    const listed = stale.find((each) => each.events[0] === row.events[0]);
    const isOfLoss = rows.some(
      ({ kind, events: [, asked] }) => kind === "loss" && asked === listed?.events[2],
    );
    if (listed && missed.length === 0 && !isOfLoss) yield `stale read invented: ${row.title}`;
    const isLatest = (write: (typeof done)[number]) =>
      !done.some(
        (each) =>
          each.name !== "data.get" &&
          each.answer.key === answer.key &&
          each.row.at > write.row.at &&
          each.row.at < row.at,
      );
    if (!listed && missed.some((write) => write.name === "data.put" && isLatest(write)))
      yield `stale read missing: ${row.title}`;
  }
}
