/** The operations of the clients as Jepsen writes them. With several keys, a value is a pair of key and value. */
import { historyToJsonLines } from "../checks/json-lines.ts";
import { SessionHistory } from "../checks/session-history.ts";
import type { EventRef } from "../checks/types.ts";
import type { TimeMs } from "../ids.ts";
import { faultsAt } from "../trace/faults.ts";
import { requestEnd, type Source } from "./source.ts";

type Json = string | number | boolean | null | Json[] | { [name: string]: Json };

export function* edn({ name, history, isWanted }: Source): Generator<string> {
  const session = new SessionHistory(name);
  const requestTimes = new Map<string, TimeMs>();
  for (const event of history.all.filter(isWanted)) {
    session.add(event);
    if (requestEnd(event) === "request") requestTimes.set(placeOf(event), event.at);
  }
  const operations = session.finish(false);
  const start = requestTimes.get(placeOf(operations[0]!.events![0]!))!;
  // Jepsen numbers its processes, and the completion of a write repeats the value. Knossos relies on both.
  const asked = new Map<string, { number: number; value: Json }>();
  for (const line of historyToJsonLines(operations).split("\n")) {
    if (line === "") continue;
    const { process, type, f, key, value, time, index } = JSON.parse(line) as Record<string, Json>;
    const who = JSON.stringify(process);
    if (type === "invoke") asked.set(who, { number: asked.get(who)?.number ?? asked.size, value: value! });
    const { number, value: argument } = asked.get(who)!;
    const shown = value ?? argument;
    const pair: Json = key === undefined ? shown : [key, shown];
    const faults =
      typeof time === "number" ? faultsAt(history, { at: start + time / 1e6, id: Infinity }) : [];
    const fields = [
      `:index ${index as number}`,
      `:type :${type as string}`,
      `:process ${number}`,
      `:f :${f as string}`,
      `:value ${termOf(pair)}`,
      ...(time === undefined ? [] : [`:time ${time as number}`]),
      ...(faults.length === 0 ? [] : [`:faults ${termOf([...faults])}`]),
    ];
    yield `{${fields.join(", ")}}\n`;
  }
}

const placeOf = ({ node, life, seq }: EventRef) => `${node} ${life} ${seq}`;

function termOf(value: Json): string {
  if (value === null) return "nil";
  if (Array.isArray(value)) return `[${value.map(termOf).join(" ")}]`;
  if (typeof value !== "object") return JSON.stringify(value);
  const pairs = Object.entries(value).map(([name, inner]) => `${JSON.stringify(name)} ${termOf(inner)}`);
  return `{${pairs.join(", ")}}`;
}
