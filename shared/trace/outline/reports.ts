/** The rows for failures that an event reports by itself: in an imported log, or of a process that misbehaves. */
import { endsSpan, failureOf } from "../imported.ts";
import { isMisbehaviour } from "../misbehaviour.ts";
import { detailOf } from "../typed.ts";
import { writtenText } from "../written.ts";
import type { Parts, Watcher } from "./kind.ts";
import { rowOf } from "./rows.ts";

export function reportWatcher({ journal, rows, requests, faults }: Parts): Watcher {
  const reported = journal.table<string, true>();
  return {
    take(event) {
      if (event.op !== "internal") return;
      const failure = failureOf(event);
      if (failure !== null) {
        const name = endsSpan(event) ? writtenText(event).replace(/^end of /, "") : writtenText(event);
        const row = rowOf("request", event, `${name}, at ${event.node}`);
        rows.add({ ...row, status: "failed", outcome: failure || "failed" });
        for (const what of ["requests", "failed"] as const) requests.buckets.count(what, event.at, 1);
      } else if (isMisbehaviour(event)) {
        const { kind, text = `${event.node} misbehaved` } = detailOf(event, "misbehaved");
        const name = `${event.node} ${kind}`;
        if (!reported.get(name)) faults.add(event, { kind: "violation", title: text });
        reported.set(name, true);
      }
    },
  };
}
