/**
 * Upgrades the events of earlier releases to today's fields, so that views need no case for old recordings.
 *
 * It runs in memory, wherever stored events enter: for a session file in main/sessions/file.ts, and so for every import,
 * run folder and export; for a lesson's recording; for the runs in a recording's source; for a page that the site opens;
 * and for the events of a joined node. A stored file never changes, so SQL sees its original rows.
 *
 * The number of a format does not tell which fields a recording has, so each rule looks for its own field. A rule only
 * adds fields, and returns a current event as it is. Its patterns match what earlier releases wrote: they must not
 * change when a current message is reworded. After a change of a rule, raise `stateVersion` and `outlineVersion`, because
 * a stored index is made of upgraded events.
 *
 * A fact that was never recorded cannot be upgraded. Its field stays optional, and its view says that it is unknown.
 */
import { text } from "../events/detail.ts";
import { type Detail, labLane, type TraceEvent } from "../events/event.ts";
import type { PropertyFinding } from "../events/finding.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../events/typed.ts";
import { recordsOptions } from "./clients/recorded-options.ts";
import { exitEvent, isExit } from "./faults/processes.ts";

/** The lab's events with these names, in the order of recording. */
type LabEvents = (names: readonly string[]) => readonly TraceEvent[];

export type Upgrade = <Event extends TraceEvent>(event: Event) => Event;

/** What the rules need from the rest of a recording. */
interface Context {
  /** The events "load" of a lab that did not mark the load's requests. */
  readonly unmarkedLoads: readonly TraceEvent[];
  readonly exits: readonly TraceEvent[];
}

/**
 * The upgrade for the events of one recording, which may be read in any order. `labEvents` is called only when an event
 * needs its context, so opening a recording costs nothing.
 */
export function upgradeOf(labEvents: LabEvents): Upgrade {
  let context: Context | undefined;
  let types: readonly string[] | undefined;
  const getContext = (): Context => (context ??= contextOf(labEvents(["cluster", "load", exitEvent])));
  const getTypes = (): readonly string[] =>
    (types ??= [...new Set(labEvents(["request-ended"]).flatMap((each) => fieldOf(each, "type") ?? []))]);
  return (event) => {
    const added = missingFields(event, getContext, getTypes);
    return added === undefined ? event : { ...event, detail: { ...event.detail, ...added } };
  };
}

/** Upgrades all events of a recording. */
export const upgraded = <Event extends TraceEvent>(events: readonly Event[]): Event[] =>
  events.map(
    upgradeOf((names) => events.filter(({ node, name }) => node === labLane && names.includes(name))),
  );

/** For an event that a running node sends to a lab of this release. */
export const upgradeLive: Upgrade = upgradeOf(() => []);

const isLoadOfLab = (act: TraceEvent): boolean =>
  isLab(act, "load") && detailOf(act, "load").planned !== true;

function contextOf(acts: readonly TraceEvent[]): Context {
  const isMarked = recordsOptions(acts.find((act) => isLab(act, "cluster")));
  return { unmarkedLoads: isMarked ? [] : acts.filter(isLoadOfLab), exits: acts.filter(isExit) };
}

function missingFields(
  event: TraceEvent,
  context: () => Context,
  types: () => readonly string[],
): Detail | undefined {
  const { name, detail } = event;
  if (detail === undefined) return undefined;
  const lacks = (field: string): boolean => detail[field] === undefined;
  if (event.node === labLane) {
    if (name === "step" && lacks("namedRequests")) return namedRequestsOf(event);
    if (name === "property-broken" && lacks("finding")) return { finding: findingOf(event) };
    if ((name === "restart" || name === "node-removed") && lacks("endedProcess"))
      return followsExit(event, context()) ? { endedProcess: true } : undefined;
    return undefined;
  }
  if (isLocal(event, "request") && lacks("load"))
    return looksLikeLoad(event) && isDuringLoad(event, context()) ? { load: true } : undefined;
  if (name === "raft-request" && lacks("type")) return typeOf(event, types);
  if (name === "move" && lacks("isOnRing")) return ringPlaceOf(event);
  if (name === "misbehaved" && lacks("headline")) return headlineOf(event);
  // Up to 0.9.0, only this placeholder tells that the lab could not read the request that a loss has hit.
  if (detail["request"] === "a request" && !lacks("loss") && lacks("isUnnamed")) return { isUnnamed: true };
  return undefined;
}

// Version 0.1.0 did not mark the requests of its load. They are known by their keys and values.
const loadKey = /^(cart|profile|score|lamp):(ada|alan|barbara|edsger|grace)$/;
const loadValue = /^\d [a-z]+$/;
/** The last requests of a load arrive within this time after its end. */
const inFlightMs = 1_000;

function looksLikeLoad(request: TraceEvent): boolean {
  if (!loadKey.test(request.key ?? "")) return false;
  const { value, context } = detailOf(request, "request");
  return context === undefined && (request.op !== "put" || loadValue.test(text(value) ?? ""));
}

const isDuringLoad = ({ at }: TraceEvent, { unmarkedLoads }: Context): boolean =>
  unmarkedLoads.some(
    (act, index) =>
      detailOf(act, "load").running === true &&
      act.at <= at &&
      at <= (unmarkedLoads[index + 1]?.at ?? Infinity) + inFlightMs,
  );

/** Before 0.9.0, a restart or a removal that comes within this time after an exit is taken to have caused it. */
const sameCommandMs = 150;

const followsExit = (act: TraceEvent, { exits }: Context): boolean =>
  exits.some(
    (exit) =>
      exit.seq < act.seq &&
      act.at - exit.at <= sameCommandMs &&
      fieldOf(exit, "node") === fieldOf(act, "node"),
  );

const beforeSubject: ReadonlySet<string> = new Set(["under", "get", "delete", "call", "query"]);

/** Up to 0.9.0, a step names its requests only in words: "get cart at A", "ask A for read", "a transaction on x at A". */
function namedRequestsOf(step: TraceEvent): Detail | undefined {
  const words = detailOf(step, "step").words?.split(/[,:]?\s+/);
  if (words === undefined) return undefined;
  const namedRequests = words.flatMap((word, index) => {
    const [first, second, third] = words.slice(index + 1, index + 4);
    if (beforeSubject.has(word) && second === "at") return `${third} ${first}`;
    if (word === "ask" && second === "for") return `${first} ${third}`;
    const place = word === "transaction" && first === "on" ? words.indexOf("at", index) : -1;
    return place === -1 ? [] : `${words[place + 1]} transaction`;
  });
  return { namedRequests };
}

/** Up to 0.9.0, a broken property has only its sentences. */
function findingOf(event: TraceEvent): PropertyFinding {
  const { name = "", text: found = "" } = detailOf(event, "property-broken");
  const atEnd = `"${name}" is false at the end.`;
  const opening = [`"${name}" is false.`, atEnd].find((each) => found.startsWith(each));
  return {
    isFalse: opening !== undefined,
    isFalseAtEnd: opening === atEnd,
    blamesNoStep: found.endsWith("No single step is to blame."),
    reason: found.slice(opening?.length ?? 0).trim(),
  };
}

/**
 * Up to 0.9.0, only its text tells a transaction or a module's function. The text shortens a long name, which the lab's
 * "request-ended" has in full.
 */
function typeOf(request: TraceEvent, types: () => readonly string[]): Detail | undefined {
  const { text: said = "" } = detailOf(request, "raft-request");
  if (said.startsWith("transaction on ")) return { type: "transaction" };
  if (said.includes(" ")) return undefined;
  const type = said.endsWith("…") ? types().find((each) => each.startsWith(said.slice(0, -1))) : said;
  return type ? { type } : undefined;
}

/** The first releases record only the phase of a move. That does not tell where an abandoned move has left its node. */
function ringPlaceOf(move: TraceEvent): Detail | undefined {
  const { kind, phase } = detailOf(move, "move");
  if (kind === undefined || phase === undefined || phase === "given up") return undefined;
  const hasSwitched = phase === "switching" || phase === "done";
  return { isOnRing: kind === "join" ? hasSwitched : kind !== "leave" || !hasSwitched };
}

/** Up to 0.9.0, the headline of a crash is the first sentence of its text. */
function headlineOf(event: TraceEvent): Detail | undefined {
  const { crashed, text: said } = detailOf(event, "misbehaved");
  return crashed === undefined || said === undefined ? undefined : { headline: said.split(/(?<=\.) /u)[0]! };
}
