/**
 * Turns the steps of another program into events. A step may have many causes and effects on other hosts, but an event
 * has one message at most. So such a step becomes several events in a row: its receives, then its sends. The order
 * among the steps stays exactly the same.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import { asMessageId, asNodeId, type Key, type RequestId } from "../../ids.ts";
import type { Detail, Json } from "../../events/event.ts";
import { importDetail, importedMessage, spanDetail } from "../../trace/imported/imported.ts";
import type { FileLocation } from "./problems.ts";
import type { Draft } from "./settle.ts";

export interface ForeignStep {
  readonly host: string;
  /** Counts the starts of the host's process; 1 unless given. */
  readonly life?: number;
  readonly text: string;
  /** NaN when it is not known. */
  readonly at: number;
  readonly clock: VectorClock | null;
  readonly detail: Detail;
  readonly place: FileLocation;
  readonly request?: RequestId;
  readonly key?: Key;
  /** Its direct causes on other hosts. */
  readonly causes: ForeignStep[];
  /** Those of its causes that the file does not prove, each with the reason. */
  guessedCauses?: Map<ForeignStep, string>;
  /** Why it may not follow the step before it on its host. */
  guessedOrder?: string;
}

const nameLengthMax = 200;

/** The details that the further events of a step have too. */
const repeated = [spanDetail.trace, spanDetail.span, importDetail.writtenAt];

/** The steps of each host must be in program order. */
export function draftsOf(steps: readonly ForeignStep[]): Draft[] {
  // Messages are numbered in the order of their receives.
  const sends = new Map<ForeignStep, number[]>();
  let messages = 0;
  for (const step of steps)
    for (const cause of step.causes)
      if (sends.has(cause)) sends.get(cause)!.push(++messages);
      else sends.set(cause, [++messages]);
  const counts = new Map<string, number>();
  const drafts: Draft[] = [];
  let received = 0;
  for (const step of steps) {
    const { host, life = 1, causes } = step;
    const [process, sent = []] = [`${life} ${host}`, sends.get(step)];
    for (let index = 0; index < Math.max(1, causes.length + sent.length); index++) {
      counts.set(process, (counts.get(process) ?? 0) + 1);
      const draft = draftOf(step, index, counts.get(process)!);
      const message = index < causes.length ? received + causes.length - index : sent[index - causes.length];
      if (message !== undefined) {
        draft.type = index < causes.length ? "receive" : "send";
        draft.message = asMessageId(`${importedMessage}${message}`);
      }
      drafts.push(draft);
    }
    received += causes.length;
  }
  return drafts;
}

/** The event at an index in the row of a step, without its message. The last cause is received first. */
function draftOf(step: ForeignStep, index: number, seq: number): Draft {
  const { host, life = 1, text, at, clock, place, request, causes, guessedCauses, guessedOrder } = step;
  // The step itself is the first event that knows all of its causes.
  const isStep = index === Math.max(0, causes.length - 1);
  const added: Record<string, Json> = isStep ? {} : { for: nameOf(text) };
  if (!isStep) for (const name of repeated) if (name in step.detail) added[name] = step.detail[name]!;
  if (isStep && (text.length > nameLengthMax || text.includes("\n"))) added["text"] = text;
  if (index === 0 && guessedOrder !== undefined) added[importDetail.guessedOrder] = guessedOrder;
  const guess = guessedCauses?.get(causes[causes.length - 1 - index]!);
  if (guess !== undefined) added[importDetail.guessedMessage] = guess;
  const detail = !isStep ? added : isEmpty(added) ? step.detail : { ...step.detail, ...added };
  const name = isStep ? nameOf(text) : "message";
  const draft: Draft = {
    node: asNodeId(host),
    life,
    seq,
    at,
    op: "internal",
    name,
    clock: isStep ? clock : null,
    type: "local",
    place,
  };
  if (request !== undefined) draft.request = request;
  if (step.key !== undefined) draft.key = step.key;
  if (!isEmpty(detail)) draft.detail = detail;
  return draft;
}

const isEmpty = (detail: Detail) => Object.keys(detail).length === 0;

/** Single words like "stop" have a meaning in the lab's own events, so those of other programs are quoted. */
function nameOf(lines: string): string {
  const text = lines.replaceAll(/\n\s*/g, " ");
  if (text.length > nameLengthMax) return `${text.slice(0, nameLengthMax).toWellFormed()}…`;
  return /^[a-z-]*$/.test(text) ? `“${text}”` : text;
}
