/** The outline of a session, as a pure function of its events. */
import { faultSentence } from "../../faults/table.ts";
import { oncePer } from "../../memoise.ts";
import { labLane, type RecordedEvent } from "../event.ts";
import { type History, timeOrder } from "../history.ts";
import { beginsStrong, isReply, isRequest, requestOf } from "../requests.ts";
import { noSubject } from "../subject.ts";
import { detailOf, fieldOf, isLab } from "../typed.ts";
import type { Outline, OutlineRow } from "./types.ts";

function requestRow(asked: RecordedEvent, events: readonly RecordedEvent[], now: number): OutlineRow {
  const reply = events.find(isReply);
  const { ok, error = "no answer", values } = detailOf(reply, "reply");
  const value = fieldOf(asked, "value");
  const status = ok === true ? "ok" : reply === undefined && now - asked.at < 10_000 ? "pending" : "failed";
  const verb = asked.op === "put" ? "write" : asked.op === "get" ? "read" : asked.op;
  return {
    id: `request-${asked.id}`,
    kind: "request",
    at: asked.at,
    title: `${verb} ${asked.key ?? ""}${typeof value === "string" ? ` = ${value}` : ""}`,
    status,
    ...(status !== "pending" && { outcome: ok ? (values?.join(", ") ?? "ok") || "nothing" : error }),
    subject: {
      key: asked.key ?? null,
      isStrong: beginsStrong(asked),
      request: requestOf(asked) ?? null,
      span: { from: asked.at, to: events.at(-1)!.at },
    },
    events: reply === undefined ? [asked.id] : [reply.id, asked.id],
  };
}

function build(history: History): Outline {
  const all = history.all.toSorted(timeOrder);
  const byRequest = Map.groupBy(all, requestOf);
  const rows: OutlineRow[] = [];
  const counts = { requests: 0, failed: 0, losses: 0, faults: 0 };
  let load: OutlineRow[] = [];
  for (const event of all) {
    const { id, at } = event;
    const subject = { ...noSubject, span: { from: at, to: Math.min(history.last, at + 3_000) } };
    const row = { id: `event-${id}`, at, subject, events: [id] };
    const title = event.node === labLane && !isLab(event, "node-added") ? faultSentence(event) : null;
    if (isRequest(event)) {
      const request = requestRow(event, byRequest.get(requestOf(event))!, history.last);
      (fieldOf(event, "load") === true ? load : rows).push(request);
      counts.requests += 1;
      if (request.status === "failed") counts.failed += 1;
    } else if (detailOf(event, "load").running === true)
      rows.push({ ...row, kind: "load", title: "Load", rows: (load = []) });
    else if (title !== null) {
      rows.push({ ...row, kind: "fault", title });
      counts.faults += 1;
    }
  }
  return { rows, counts };
}

const followerOf = oncePer((history: History) => {
  let known = { version: history.version, outline: build(history) };
  return (): Outline => {
    if (known.version !== history.version) known = { version: history.version, outline: build(history) };
    return known.outline;
  };
});

export const outlineOf = (history: History): Outline => followerOf(history)();
