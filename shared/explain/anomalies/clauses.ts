/** The parts of sentences that all explanations share. Each claims what it says. */
import { Numeral, type Value } from "../../checks/value.ts";
import type { TimeMs } from "../../ids.ts";
import { asSentence } from "../../text/phrases.ts";
import { type Band, bands } from "../../trace/bands.ts";
import type { Claim } from "../claims/claim.ts";
import type { Json, RecordedEvent } from "../../trace/event.ts";
import { blindnessOf, isHeld } from "../../trace/outside.ts";
import type { ProofRole } from "../../trace/proof.ts";
import { detailOf, fieldOf } from "../../trace/typed.ts";
import { reasonOf } from "../../trace/words.ts";
import type { Evidence, Traced } from "./evidence.ts";
import { type Holding, pathTo } from "./spread.ts";
import { inOrder, is, type Mark, none, show, type Told, told } from "./told.ts";
import { aMessage, barOf, deedOf, listIn } from "./words.ts";

const hopsMax = 6;
/** So many numbers of a request or an answer are looked for in its event. */
const numbersMax = 8;

/** A value as JSON.parse would read it. */
export const jsonOf = (value: Value): Json => JSON.parse(JSON.stringify(value)) as Json;

export const isWholeBody = (event: RecordedEvent): boolean =>
  fieldOf(event, "length") === undefined && fieldOf(event, "size") === undefined;

/** A history wraps the values of a list in words of its own, so only the numbers are surely in the body. */
function contentOf(event: RecordedEvent, value: Value): Json[] {
  const numbers = (part: Value): Value[] =>
    typeof part === "number" || part instanceof Numeral
      ? [part]
      : listIn(part).slice(0, numbersMax).flatMap(numbers);
  // A key of a server holds texts, which its driver may have got or given as numbers.
  const own =
    typeof value !== "string" ? numbers(value) : [String(Number(value)) === value ? Number(value) : value];
  return isWholeBody(event) ? own.map(jsonOf) : [];
}

/** That the events are those of the operation: its nodes, what it asked, and the answer that it got. */
export function claimsOf({ operation, request, reply, asked, node }: Traced): Claim[] {
  const mentions = contentOf(request, operation.input);
  const got = is(request, { name: "request", mentions, ...(request.node === asked && { node: asked }) });
  if (operation.outcome === "unknown") return [got];
  // A history may repeat the request in the answer, where the reply does not.
  const answer = contentOf(reply, operation.output).filter(
    (each) => !contentOf(reply, operation.input).includes(each),
  );
  return [
    got,
    is(reply, { name: "reply", request: request.request, mentions: answer }),
    is(reply, reply.node === node ? { node } : { has: { servedBy: node } }),
    ...(operation.outcome === "ok" ? [is(reply, { has: { ok: true } })] : []),
  ];
}

/** "At 4.213 s, n1 answered a read of key 3 with 2." */
export function deed(evidence: Evidence, traced: Traced, role: ProofRole, key: string | null = null): Told {
  const { operation, request, reply, asked, node } = traced;
  const [end, who] = operation.outcome === "unknown" ? [request, asked] : [reply, node];
  const sentence = asSentence(deedOf(operation, who, evidence.time(end), key));
  return told`${sentence}`.with(...claimsOf(traced), show(reply, role, barOf(operation, key)));
}

/** "a GOSSIP", for a sentence that names these as its sender and its receiver. */
export const message = (send: RecordedEvent, from: string, to: string): Told =>
  told`${aMessage(send)}`.with(is(send, { type: "send", node: from, peer: to, name: send.name }));

/** "n0 sent n1 a GOSSIP". */
export const sent = (send: RecordedEvent): Told =>
  told`${send.node} sent ${send.peer!} ${message(send, send.node, send.peer!)}`;

/** The messages that brought the value to a node. Of a long way, the beginning and the end are shown. */
export function wayTo(holding: Holding, value?: { words: string; json: Json }): (Claim | Mark)[] {
  const hops = pathTo(holding).filter((each) => each.via !== null);
  const kept = hops.length <= hopsMax ? hops : [...hops.slice(0, hopsMax / 2), ...hops.slice(-hopsMax / 2)];
  return kept.flatMap(({ node, via: hop }) => [
    is(hop!.send, { node: hop!.from.node, peer: node, ...(value && { mentions: [value.json] }) }),
    { kind: "arrived", send: hop!.send.id } as const,
    show(hop!.send, "hop", value?.words ?? hop!.send.name, value?.words),
  ]);
}

interface Obstacle {
  readonly band: Band;
  /** The event of the message at which it met the fault. */
  readonly met: RecordedEvent;
}

/** Whether the fault blocked the link "a>b" at a moment. */
export function cuts(band: Band, link: string, at: TimeMs): boolean {
  if (at < band.from || at >= (band.to ?? Infinity)) return false;
  if (band.kind === "link") return band.isBlocked && band.link === link;
  return band.kind === "partition" && band.cut.includes(link) && at < (band.opened[link] ?? Infinity);
}

/** The cut, or the stopped receiver, that dropped or held a message. */
export function obstacleOf({ eventLog }: Evidence, send: RecordedEvent): Obstacle | undefined {
  const [link, lost] = [`${send.node}>${send.peer}`, eventLog.lost(send.message!)];
  const reason = isHeld(send) ? "held" : detailOf(lost, "lost").reason;
  const stops = (band: Band, at: TimeMs): boolean => {
    if (at < band.from || at >= (band.to ?? Infinity)) return false;
    if (band.kind === "down") return reason === "unreachable" && band.node === send.peer;
    if (band.kind === "paused") return reason === "held" && band.node === send.peer;
    if (reason !== "blocked" && reason !== "held") return false;
    return cuts(band, link, at);
  };
  for (const met of reason === undefined ? [] : reason === "held" ? [send] : [lost!, send]) {
    const band = bands(eventLog).find((each) => stops(each, met.at));
    if (band !== undefined) return { band, met };
  }
  return undefined;
}

/** That the obstacle was in the way of the message, and stayed until an event. */
export function blocks({ band, met }: Obstacle, send: RecordedEvent, until?: RecordedEvent): Claim {
  const time = { at: met.id, until: until?.id };
  return band.kind === "down" || band.kind === "paused"
    ? { kind: band.kind, node: send.peer!, ...time }
    : { kind: "cut", from: send.node, to: send.peer!, by: band.event, ...time };
}

export const nameOfFault = ({ kind }: Band): string =>
  kind === "partition" ? kind : kind === "link" ? "cut" : kind === "paused" ? "pause" : "outage";

function stopOf(evidence: Evidence, send: RecordedEvent, obstacle: Obstacle): Told {
  const { band } = obstacle;
  const cause = evidence.eventLog.event(band.event);
  const verb = isHeld(send) ? "held" : "dropped";
  const clause =
    band.kind === "down" || band.kind === "paused"
      ? told`which ${isHeld(send) ? "had to wait" : "was lost"} because ${band.node} was ${band.kind}`
      : told`which the ${nameOfFault(band)} ${verb}`;
  return clause.with(
    blocks(obstacle, send),
    isHeld(send) ? is(send, { has: { held: true } }) : { kind: "dropped", send: send.id },
    show(cause, "fault", cause?.name ?? ""),
  );
}

/** What became of a message that had not arrived when it was `needed`: "which the partition dropped". */
export function fate(evidence: Evidence, send: RecordedEvent, what: string, needed: RecordedEvent): Told {
  const [obstacle, arrival] = [obstacleOf(evidence, send), evidence.arrivalOf(send)];
  const lost = evidence.eventLog.lost(send.message!);
  if (obstacle !== undefined)
    return stopOf(evidence, send, obstacle).with(
      show(send, "dropped", `${what} ${isHeld(send) ? "held" : "dropped"}`),
    );
  if (lost !== undefined)
    return told`which was lost because ${reasonOf(lost)}`.with(
      { kind: "dropped", send: send.id, reason: detailOf(lost, "lost").reason },
      show(send, "dropped", `${what} dropped`),
    );
  if (arrival !== undefined)
    return told`which arrived only at ${evidence.time(arrival)}`.with(
      inOrder(needed, arrival),
      show(send, "hop", `${what}, too late`),
    );
  const mark = show(send, "dropped", `${what}, under way`);
  return evidence.isWhole(send.at, Infinity)
    ? told`which was still under way when the run ended`.with({ kind: "unarrived", send: send.id }, mark)
    : told`whose arrival was not recorded`.with(mark);
}

/** "n0 was killed at 5.013 s". */
export function ended(evidence: Evidence, node: string, act: RecordedEvent): Told {
  // The lab records a kill before it carries it out, and a busy machine lets the node work on meanwhile.
  const exit = evidence.eventLog.lab.find(
    (event) => event.at >= act.at && detailOf(event, "exited").node === node,
  );
  const end = exit && evidence.during(node, act.at, exit.at).some(isWork) ? exit : act;
  const how = act.name === "kill" || detailOf(act, "exited").signal === "SIGKILL" ? "was killed" : "ended";
  return told`${node} ${how} at ${evidence.time(end)}`.with(
    { kind: "down", node, at: end.id },
    exit && none({ node, type: "local", name: "reply", has: { ok: true } }, end, exit),
    show(end, "fault", `${node} ${how}`),
  );
}

const isWork = (event: RecordedEvent): boolean =>
  event.type === "send" || detailOf(event, "reply").ok === true;

/** The sentence that replaces a claim about missing messages. Null when the recording has all messages of this time. */
export function doubtAbout({ eventLog }: Evidence, from: TimeMs, to: TimeMs): string | null {
  const blindness = blindnessOf(eventLog, from, to);
  return blindness === null ? null : `More is not known, because ${blindness}.`;
}
