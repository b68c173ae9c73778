/** The rules that compare what the lab did and recorded with what the user asked for. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import type { Sent } from "./guarded-lab.ts";
import { type Finding, findingsOf } from "./screen-rules.ts";

const destructive = /^(node\.(kill|wipe|remove)|zone\.kill)$/;

/** `named`: the words that the user has clicked or confirmed, and the title of a selection that the user has made. */
export function judgeConsent(sent: readonly Sent[], named: readonly string[]): Finding[] {
  const unasked = sent
    .filter(({ name }) => destructive.test(name))
    .map(({ name, params }) => ({ name, target: String(params["node"] ?? params["zone"]) }))
    .filter(
      ({ target }) =>
        !named.some((words) => new RegExp(`(?<![\\w-])${RegExp.escape(target)}(?![\\w-])`).test(words)),
    );
  return findingsOf(
    "consent",
    unasked.map(
      ({ name, target }) => `${name} hit ${target}, which the user has neither chosen nor confirmed`,
    ),
  );
}

/** For each act of the lab, the commands that may cause it. */
const causes: Readonly<Record<string, RegExp>> = {
  kill: /kill|restart|remove|wipe|^disk\.|^undo/i,
  stop: /^node\.(stop|remove)|^undo/,
  pause: /pause|^undo|^disk\./,
  resume: /resume|^(faults|check)\.|^undo|^disk\./,
  restart: /restart|^(faults|check)\.|^undo|^disk\./,
  wipe: /^node\.wipe/,
  "node-removed": /^node\.remove|^undo/,
  partition: /^partition\.make|isolate|^undo/i,
  heal: /^partition\.|^(faults|check)\.|^undo/,
  link: /^links?\.|^(faults|check)\.|^partition\.|^zone\.|^undo/,
  disk: /^disk\.|^(faults|check)\.|^partition\.heal|^undo/,
  clock: /^node\.clock|^(faults|check)\.|^undo/,
  "end-faults": /^(faults|check)\./,
  pace: /^pace\.set|^undo/,
  capacity: /^capacity\.set|^check\.|^undo/,
  compare: /^merkle\./,
  "zone-fault": /^zone\.|^undo/,
  "zone-latency": /^zone\.latency|^undo/,
};

/** `sent`: all commands of the walk, because a continued demonstration repeats those of an earlier recording. */
export function judgeOutline(
  rows: readonly OutlineRow[],
  eventOf: (id: number) => RecordedEvent | undefined,
  sent: readonly Sent[],
): Finding[] {
  const requests = sent.filter(({ name }) => /^(data|raft)\.|^snapshot\.take|^node\.call/.test(name));
  const left = new Map<unknown, number>();
  for (const { params } of requests) left.set(params["key"], (left.get(params["key"]) ?? 0) + 1);
  let restores = sent.filter(({ name }) => name === "snapshot.restore").length;
  const isUnasked = ({ kind, events, subject }: OutlineRow): boolean => {
    const event = eventOf(events[0]!);
    if (event === undefined) return false;
    if (kind === "task") return restores-- <= 0;
    if (kind === "request") {
      const key = left.has(subject.key) ? subject.key : undefined;
      return left.set(key, (left.get(key) ?? 0) - 1).get(key)! < 0;
    }
    const cause = event.node === "lab" ? causes[event.name] : undefined;
    return cause !== undefined && !sent.some(({ name }) => cause.test(name));
  };
  return findingsOf(
    "outline",
    rows.filter(isUnasked).map(({ title }) => `nobody has asked for “${title}”`),
  );
}
