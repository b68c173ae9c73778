/** A session of programs, as its events tell it (names.ts). */
import { memoise } from "../../../memoise.ts";
import { clusterIn } from "../../../trace/cluster.ts";
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, Json, RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isWarning } from "../../../trace/outside.ts";
import { fieldOf, isLocal } from "../../../events/typed.ts";

export const workloadIn = (eventLog: EventLog): string | null =>
  text(clusterIn(eventLog).settings["workload"]);

type Reviver = (name: string, value: Json, context: { readonly source: string }) => Json;
const parse = JSON.parse as (text: string, reviver: Reviver) => Json;

/** A number that would be rounded stays the text that was sent. */
const exactly: Reviver = (_, value, { source }) =>
  typeof value === "number" && source.length > 15 ? source : value;

/** The fields of the protocol itself, which say nothing about the data. */
const ofProtocol: ReadonlySet<string> = new Set(["type", "msg_id", "in_reply_to"]);

/** The other fields of a message's body. There are none when only its beginning is recorded. */
export const fieldsOf = memoise((event: RecordedEvent): Detail => {
  try {
    const body = parse(fieldOf(event, "body") ?? "{}", exactly);
    return Object.fromEntries(
      Object.entries(isRecord(body) ? body : {}).filter(([name]) => !ofProtocol.has(name)),
    );
  } catch {
    return {};
  }
});

/** Output that follows within this time belongs to the same step. */
const stepGapMs = 20;
/** A program that never pauses still gets a new step so often. */
const stepMaxMs = 500;

/**
 * Whether the event begins a step. Nobody sees into a program, so a step is only what it printed without a pause and
 * without a new input. A reply begins one too, so that each request has a length.
 */
export const beginsProgramStep = (event: RecordedEvent, before: RecordedEvent): boolean =>
  !(event.type === "send" || isLocal(event, "log")) ||
  isWarning(before) ||
  event.life !== before.life ||
  event.at - before.at > stepGapMs ||
  Math.floor(event.at / stepMaxMs) !== Math.floor(before.at / stepMaxMs);
