/**
 * What the product blames for each result of an incident. It is read from the events that rows and sentences cite, and
 * not from their words.
 */
import { labLane, type RecordedEvent } from "../../../shared/events/event.ts";
import { findingsOf } from "../../../shared/explain/causes/questions.ts";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { eventsOf } from "../../../shared/explain/claims/claim.ts";
import type { Sentence } from "../../../shared/explain/claims/sentence.ts";
import { type Draft, type Explanation, Inquiry } from "../../../shared/explain/explanation.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { OutlineRow } from "../../../shared/trace/outline/types.ts";
import { recorded } from "../trace/events.ts";
import type { ResultKind } from "./incidents.ts";
import type { Played, PlayedIncident, PlayedStep } from "./play.ts";
import { facts } from "./truth.ts";

/** One result, as the outline or Why tells it. */
export interface Account {
  /** Null for a row that tells no result, such as a healthy read. */
  readonly kind: ResultKind | null;
  readonly words: string;
  /** The event at which the result shows. */
  readonly event: number;
  /** The result is all facts that begin with this text. */
  readonly fact: string;
  /** The acts of the lab that it cites, and for an election the orders to Raft. */
  readonly acts: readonly RecordedEvent[];
  /** The ids of the messages that it says were held back or dropped by hand. */
  readonly messages: readonly string[];
  /** Its sentences that the product itself has found to be false, and has left out. */
  readonly refuted: readonly string[];
}

/** Keeps the sentences of the latest explanation with their claims. */
class WatchedInquiry extends Inquiry {
  said: Sentence[] = [];

  override checked(draft: Draft): Explanation {
    this.said = [...draft.answer, ...draft.sentences];
    return super.checked(draft);
  }
}

export const stepAt = ({ steps }: PlayedIncident, id: number): PlayedStep | undefined =>
  steps.find(({ after, last }) => after < id && id <= last);

/** The rows that began during an incident, with those that are folded into others. */
export const rowsDuring = (rows: readonly OutlineRow[], { after, last }: PlayedIncident): OutlineRow[] =>
  rows
    .flatMap((row) => row.rows ?? row)
    .filter(({ events }) => after < Math.max(...events) && Math.min(events[0]!, Math.max(...events)) <= last);

type Result = Pick<Account, "kind" | "fact">;

function resultOf(row: OutlineRow, event: RecordedEvent, stepOf: (id: number) => number): Result {
  const key = row.subject.key ?? "";
  const firstStep = Math.min(...row.events.map(stepOf));
  if (row.kind === "request" && row.status === "failed")
    return { kind: "failed request", fact: facts.failed(firstStep) };
  if (row.kind === "request" && event.op === "get") return { kind: null, fact: facts.stale(firstStep) };
  if (row.kind === "request") return { kind: "missed write", fact: facts.missed(firstStep) };
  if (row.kind === "stale read") return { kind: "stale read", fact: facts.stale(stepOf(row.events[1]!)) };
  if (row.kind === "loss") return { kind: "lost write", fact: facts.lost(key) };
  if (row.kind === "conflict")
    return { kind: "conflict", fact: event.name === "discarded" ? facts.lost(key) : facts.conflict(key) };
  if (row.kind === "leader") return { kind: "election", fact: facts.deposed("") };
  if (row.kind === "repair" && event.name !== "hints-delivered")
    return { kind: "repair", fact: facts.gained(key, event.node) };
  if (event.name === "stop" && event.node !== labLane)
    return { kind: "failed leave", fact: facts.failedLeave(event.node) };
  if (event.name === "exited") return { kind: "crash", fact: facts.crashed(event.detail!["node"] as string) };
  return { kind: null, fact: "no result" };
}

/** A message is blamed on the hand if it was dropped by it, or if it had not arrived while the mode was on. */
function sendsKeptByHand({ claims }: Sentence): number[] {
  const isByHand = claims.some((claim) => claim.kind === "is" && claim.name === "hand-mode");
  return claims.flatMap((claim) =>
    (claim.kind === "dropped" && claim.reason === "hand") || (claim.kind === "unarrived" && isByHand)
      ? claim.send
      : [],
  );
}

/** The accounts of the last incident. */
export function accountsOf(played: Played, isWanted: (row: OutlineRow) => boolean = () => true): Account[] {
  const { eventLog, causality } = recorded(played.events);
  const inquiry = new WatchedInquiry(eventLog, causality);
  const incident = played.incidents.at(-1)!;
  const orders = played.events.filter(({ name }) => name === "ordered" || name === "raft-request");
  const stepOf = (id: number) => played.incidents.flatMap((each) => stepAt(each, id) ?? [])[0]?.number ?? -1;

  /** `own` is an event that the row itself names as the cause. */
  function account(
    result: Result,
    title: string,
    event: number,
    explain: () => Explanation | null,
    own: number[],
  ): Account {
    inquiry.said = [];
    const answer = explain()?.answer ?? "";
    const cited = new Set([
      ...own,
      ...inquiry.said.flatMap(({ events, claims }) => [...events, ...eventsOf(claims)]),
    ]);
    return {
      ...result,
      words: `${title}: ${answer}`,
      event,
      acts: [...eventLog.lab, ...(result.kind === "election" ? orders : [])].filter(({ id }) =>
        cited.has(id),
      ),
      messages: inquiry.said.flatMap(sendsKeptByHand).map((id) => eventLog.event(id)!.message!),
      refuted: inquiry.refuted.splice(0).map(({ text }) => text),
    };
  }

  const ofRows = rowsDuring(outlineOf(eventLog).rows, incident)
    .filter(isWanted)
    .map((row) => {
      const first = eventLog.event(row.events[0]!)!;
      const own = row.kind === "loss" ? [first.id] : [];
      return account(
        resultOf(row, first, stepOf),
        row.title,
        Math.max(...row.events),
        () => explainRow(inquiry, row),
        own,
      );
    });
  const ofSuspicions = finished(findingsOf(inquiry))
    .filter(({ kind, event }) => kind === "suspicion" && event.id > incident.after)
    .map(({ event, explain }) => {
      const fact = facts.suspected(event.detail!["about"] as string);
      return account({ kind: "suspicion", fact }, fact, event.id, explain, []);
    });
  return [...ofRows, ...ofSuspicions];
}

function finished<Value>(work: Generator<unknown, Value>): Value {
  let next = work.next();
  while (next.done !== true) next = work.next();
  return next.value;
}
