/**
 * The operations of the clients as a history of Jepsen, in EDN, in two forms. `edn` has all keys, and each value is a
 * pair of key and value, as with Jepsen's independent keys; a set without a key has its bare elements. `knossos` has one key as a register, which is what the
 * command lines of Knossos and elle-cli take.
 *
 * Jepsen knows no tokens, so the attempts of a repeated write are one write. Faults are operations of the nemesis.
 */
import { oneWritePerToken } from "../../checks/answers/attempts.ts";
import { type ConventionalLine, conventionalLines } from "../../checks/reading/conventions.ts";
import { isConditional } from "../../checks/answers/conditions.ts";
import { refKey } from "../../checks/recorded/event-refs.ts";
import { HistoryError } from "../../checks/reading/history-error.ts";
import { SessionHistory } from "../../checks/recorded/session-history.ts";
import type { History } from "../../checks/types.ts";
import { isList, isMap, type Value } from "../../checks/value.ts";
import type { TimeMs } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { faultsAt, faultsDuring } from "../../trace/faults/in-force.ts";
import { faultIntervals, untilSpawn } from "../../trace/faults/intervals.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { type Source } from "./source.ts";

/** How a form writes the function and the value of a line. */
type Call = (line: ConventionalLine) => readonly [f: string, value: Value];

export const edn = (source: Source): Generator<string> =>
  written(source, operationsOf(source, "edn"), ({ operation: { f, key }, value }) => [
    f,
    key === null ? value : [key, value],
  ]);

export function knossos(source: Source): Generator<string> {
  const byKey = [...Map.groupBy(operationsOf(source, "knossos"), ({ key }) => key)];
  const [key, operations] = byKey.reduce((most, each) => (each[1].length > most[1].length ? each : most));
  if (byKey.length > 1)
    source.warn(
      `Knossos checks one register, so the file has only the key ${key}, and not ${plural(byKey.length - 1, "other key")}. Export each key by itself.`,
    );
  return written(source, operations, ({ operation: { f }, value }) => [
    f === "get" ? "read" : f === "put" || f === "delete" ? "write" : f,
    value,
  ]);
}

/** `isLeftOut`: the session has requests, but none was chosen. */
function refusalOf({ parts }: SessionHistory, format: "edn" | "knossos", isLeftOut: boolean): string | null {
  if (parts.includes("keys")) return null;
  if (parts.includes("set"))
    return format === "edn"
      ? null
      : "Knossos checks a register, and the clients have used only a set: export it as edn";
  if (isLeftOut) return "the chosen part has no client request, so it has no history: choose a larger part";
  return "the recording has no client request that reads or writes data, so it has no history: export its events instead, for example as jsonl";
}

/** Warns of whatever could make a checker's verdict on the file differ from that on the session. */
function operationsOf({ name, eventLog, isWanted, part, warn }: Source, format: "edn" | "knossos"): History {
  const session = new SessionHistory(name);
  const requests = new Set(
    eventLog.all
      .filter((event) => requestEnd(event) === "request" && isWanted(event))
      .map(({ request }) => request),
  );
  // Events outside of the part may tell that a write was repeated, or that a transaction changed a key.
  for (const event of eventLog.all) if (requestEnd(event) === null || isWanted(event)) session.add(event);
  const refusal = refusalOf(session, format, requests.size === 0 && eventLog.all.some(isRequest));
  if (refusal !== null) throw new HistoryError(name, null, refusal);
  if (format === "edn" && session.parts.length > 1)
    warn(
      'The history leaves out add and read, because no checker takes a set together with keys. "lightcone check --model set-full" judges them in the recording.',
    );
  const operations = oneWritePerToken(session.finish(false));
  const keys = new Set(operations.map(({ key }) => key));
  const end = eventLog.all.reduce(
    (latest, event) => (isWanted(event) ? Math.max(latest, event.at) : latest),
    0,
  );
  const missing = eventLog.all.filter(
    (event) =>
      requestEnd(event) === "request" &&
      event.op !== "get" &&
      event.at <= end &&
      keys.has(event.key ?? null) &&
      !requests.has(event.request),
  );
  if (missing.length > 0)
    warn(
      `The part leaves out ${plural(missing.length, "write")} of its keys, so a checker may call a correct run invalid. Limit the part only by key and by end time.`,
    );
  if (session.leftOut.length > 0 && part?.key === undefined)
    warn(
      `The history leaves out ${plural(session.leftOut.length, "key")} whose values were not recorded, such as ${session.leftOut[0]}. The history.jsonl of a run has all keys.`,
    );
  const conditional = operations.filter(isConditional).length;
  if (conditional > 0)
    warn(
      `The history has ${plural(conditional, "conditional write")} without the condition, so a checker cannot judge the history. Run "lightcone check" on the recording instead.`,
    );
  return operations;
}

function* written({ eventLog }: Source, operations: History, call: Call): Generator<string> {
  const ends = new Map(eventLog.all.filter(requestEnd).map((event) => [refKey(event), event]));
  const [first] = operations;
  const start = ends.get(refKey(first!.events![0]!))!.at - first!.invokedNs / 1e6;
  const lines = [...conventionalLines(operations)];
  // Other programs judge this file, so the kill of a program or a server ends where it always has: at the spawn.
  const intervals = faultIntervals(eventLog).map(untilSpawn);
  const changes = faultsDuring(eventLog, start, start + lines.at(-1)!.time / 1e6, intervals);
  const nemesis = nemesisLines(changes, start);
  let [index, next] = [0, 0];
  const map = (fields: readonly string[]) => `{:index ${index++}, ${fields.join(", ")}}\n`;
  for (const line of lines) {
    const { type, process, time, operation } = line;
    while (next < nemesis.length && nemesis[next]!.time <= time) yield map(nemesis[next++]!.fields);
    const [f, value] = call(line);
    const request = ends.get(refKey(operation.events![0]!))!;
    const client = detailOf(request, "request").client ?? null;
    const faults = faultsAt(eventLog, { at: start + time / 1e6, id: Infinity }, intervals);
    yield map([
      `:type :${type}`,
      `:process ${process}`,
      `:f :${f}`,
      `:value ${termOf(value)}`,
      `:time ${time}`,
      ...(type === "fail" || type === "info" ? [errorOf(ends.get(refKey(operation.events!.at(-1)!))!)] : []),
      `:node ${termOf(request.node)}`,
      ...(client === null ? [] : [`:client-name ${termOf(operation.process)}`]),
      ...(faults.length === 0 ? [] : [`:faults ${termOf(faults)}`]),
    ]);
  }
}

/**
 * Each change of the faults stops the earlier ones and starts those now in force. As in Jepsen, an operation of the
 * nemesis is two lines of type info, and its plots shade the time from a start to the next stop.
 */
function nemesisLines(
  changes: ReturnType<typeof faultsDuring>,
  start: TimeMs,
): { time: number; fields: string[] }[] {
  return changes.flatMap(({ from, faults }, index, periods) => {
    const time = Math.max(0, Math.round((from.at - start) * 1e6));
    const pair = (f: string, value: readonly string[] = []) => {
      const fields = [
        ":type :info",
        ":process :nemesis",
        `:f :${f}`,
        `:value ${termOf(value)}`,
        `:time ${time}`,
      ];
      return value.length === 0
        ? []
        : [
            { time, fields },
            { time, fields },
          ];
    };
    return [...pair("stop", periods[index - 1]?.faults), ...pair("start", faults)];
  });
}

/** Not `requestEnds`: a history also needs the replies whose request is missing, and none of Raft's own requests. */
const requestEnd = ({ type, name, request }: RecordedEvent): "request" | "reply" | null =>
  request !== undefined && type === "local" && (name === "request" || name === "reply") ? name : null;

const errorOf = (last: RecordedEvent) => `:error ${termOf(fieldOf(last, "error") ?? "no reply")}`;

/** EDN has the numbers and the escapes of JSON. */
function termOf(value: Value): string {
  if (value === null) return "nil";
  if (isMap(value)) return `{${Object.entries(value).flat().map(termOf).join(" ")}}`;
  return isList(value) ? `[${value.map(termOf).join(" ")}]` : JSON.stringify(value);
}
