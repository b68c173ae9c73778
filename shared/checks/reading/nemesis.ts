/**
 * Finds the faults of a history in the lines of its nemesis.
 *
 * Lightcone's runs write one line with `kind` for each beginning and each end, and `value` pairs them. Jepsen and
 * Maelstrom write two lines for each operation of the nemesis, and only the names of the operations say what begins and
 * what ends: start-partition and stop-partition, kill and start, pause and resume. A fault lasts from the first line of
 * its beginning to the last line of its end.
 *
 * Source: `jepsen.nemesis` and `jepsen.nemesis.combined`.
 */
import type { Mutable } from "../../mutable.ts";
import type { FaultInterval } from "../types.ts";
import { inShort, type Value } from "../value.ts";

export const nemesis = "nemesis";

export const faultKinds: readonly FaultInterval["kind"][] = ["network", "pause", "crash", "other"];

export interface NemesisLine {
  readonly f: string;
  readonly value: Value;
  readonly kind?: FaultInterval["kind"] | undefined;
  readonly impact?: FaultInterval["impact"];
  /** The position among the invocations and returns of the clients. */
  readonly at: number;
  /** Nanoseconds, if the line has them. */
  readonly time?: number | null;
}

/** In the order of their beginnings. */
export function faultsOf(lines: readonly NemesisLine[]): FaultInterval[] {
  const isOwn = ({ f, kind }: NemesisLine) => kind !== undefined && (f === "start" || f === "stop");
  const faults = [...ownFaults(lines.filter(isOwn)), ...jepsenFaults(lines.filter((line) => !isOwn(line)))];
  return faults.sort((a, b) => a.from - b.from);
}

const textOf = (value: Value): string => (typeof value === "string" ? value : inShort(value));

function ownFaults(lines: readonly NemesisLine[]): FaultInterval[] {
  const faults: Mutable<FaultInterval>[] = [];
  for (const { f, value, kind, impact, at } of lines) {
    const name = textOf(value);
    if (f === "start") faults.push({ name, kind: kind!, from: at, to: Infinity, ...(impact && { impact }) });
    else {
      const open = faults.find((fault) => fault.name === name && fault.to === Infinity);
      if (open !== undefined) open.to = at;
    }
  }
  for (const fault of faults) if (fault.kind === "other" && fault.to > fault.from) fault.isSetting = true;
  return faults;
}

/** An operation of Jepsen's nemesis. Its first and last line are the same if it has only one. */
interface Act {
  readonly first: NemesisLine;
  last: NemesisLine;
  /** The word of its name that says what it does, and the other words: "stop" and "partition". */
  readonly verb: string;
  readonly subject: string;
}

const beginnings = /^(?:start|begin|kill|crash|pause|suspend|partition|isolate|cut|split|bump|strobe)$/;
const ends = /^(?:stop|end|heal|recover|restart|revive|resume|unpause|reconnect|reset)$/;
/** To stop one of these is the fault, and to start it is the end. */
const servers = /^(?:nodes?|db|servers?|process)$/;

function actsOf(lines: readonly NemesisLine[]): Act[] {
  const acts: Act[] = [];
  for (const line of lines) {
    const open = acts.at(-1);
    if (open !== undefined && open.first === open.last && open.first.f === line.f) {
      open.last = line;
      continue;
    }
    const words = line.f.toLowerCase().split(/[^a-z\d]+/);
    const verb = words.find((word) => ends.test(word)) ?? words.find((word) => beginnings.test(word)) ?? "";
    const subject = words.filter((word) => word !== verb).join("-");
    const ofServer = servers.test(subject) ? { stop: "kill", start: "recover" }[verb] : undefined;
    acts.push({ first: line, last: line, verb: ofServer ?? verb, subject });
  }
  return acts;
}

const kindWords: readonly (readonly [RegExp, FaultInterval["kind"]])[] = [
  [/partition|isolat|cut\b|split|bridge|packet|network|reconnect/i, "network"],
  [/pause|suspend|resume/i, "pause"],
  [/kill|crash|restart|revive/i, "crash"],
];

const kindIn = (text: string): FaultInterval["kind"] | undefined =>
  kindWords.find(([words]) => words.test(text))?.[1];

/** A bare "start" tells only in its answer what it did. */
const kindOf = ({ first, last, verb }: Act): FaultInterval["kind"] =>
  kindIn(`${verb} ${first.f}`) ?? (first.f === "start" ? kindIn(textOf(last.value)) : undefined) ?? "other";

interface Open {
  readonly act: Act;
  readonly fault: Mutable<FaultInterval>;
}

/** The open faults that an act ends: those of its subject, else those of its kind. */
function endedBy(end: Act, open: readonly Open[]): readonly Open[] {
  const kind = end.verb === "start" ? "crash" : kindIn(end.first.f);
  const fitting = open.filter(({ fault }) => kind === undefined || fault.kind === kind);
  const same = fitting.filter(
    ({ act }) => act.subject === end.subject && (end.verb !== "stop" || act.verb === "start"),
  );
  if (same.length > 0 && (end.subject !== "" || end.verb === "stop")) return same;
  return kind !== undefined || end.subject === "" || end.subject === "all" ? fitting : [];
}

function jepsenFaults(lines: readonly NemesisLine[]): FaultInterval[] {
  const acts = actsOf(lines);
  const subjectsOf = (verbs: RegExp) =>
    new Set(acts.filter(({ verb }) => verbs.test(verb)).map(({ subject }) => subject));
  const [killed, stopped] = [subjectsOf(/kill|crash/), subjectsOf(/stop/)];
  const faults: FaultInterval[] = [];
  let open: Open[] = [];
  for (const act of acts) {
    const { first, last, verb, subject } = act;
    const name = first.value === null ? first.f : `${first.f} ${textOf(first.value)}`;
    const ended = ends.test(verb) || verb === "start" ? endedBy(act, open) : [];
    // Jepsen starts all servers at the end of a test, also if none is down.
    const startsServers =
      verb === "start" && killed.has(subject) && (ended.length > 0 || !stopped.has(subject));
    if (verb === "") {
      if (!subject.startsWith("check")) faults.push({ name, kind: "other", from: first.at, to: last.at });
    } else if (verb === "restart" && ended.length === 0 && killed.size === 0) {
      faults.push({ name, kind: "crash", from: first.at, to: last.at });
    } else if (ends.test(verb) || startsServers) {
      for (const { fault } of ended) fault.to = last.at;
      open = open.filter(({ fault }) => fault.to === Infinity);
    } else {
      const fault = { name, kind: kindOf(act), from: first.at, to: Infinity };
      faults.push(fault);
      open.push({ act, fault });
    }
  }
  return faults;
}
