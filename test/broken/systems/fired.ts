/** Asks whether a proof shows a step at which the system's mistake fired. test/programs/wrong/fired.mjs writes the notes. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { disposable } from "../../../main/files/with-file.ts";
import { SessionFile } from "../../../main/sessions/file.ts";
import { storedExplanation } from "../../../shared/explain/stored.ts";
import type { StepList } from "../../../shared/explain/steps/types.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { type Detail, isOfClient, type Json, type RecordedEvent } from "../../../shared/events/event.ts";

/** A message that a program got or sent. `body` may lack some fields. */
interface MessageNote {
  readonly src: string;
  readonly dest: string;
  readonly body: Detail;
  /** It counts only if the network lost it. */
  readonly ifLost?: true;
  /** A write to a service counts only if the write before it had left another value than this. */
  readonly expected?: Json;
}

/** A client's request to the server. With `at`, the request must have been open at that time. */
interface RequestNote {
  readonly f: string;
  readonly key?: Json;
  readonly value?: Json;
  readonly at?: number;
}

type Note = MessageNote | RequestNote | { readonly restarted: string };

export const firedFileIn = (folder: string): string => join(folder, "fired.jsonl");

/** Empty for a body that was cut. */
const parseBody = ({ detail = {} }: RecordedEvent): Detail =>
  typeof detail["body"] === "string" && !("length" in detail) ? (JSON.parse(detail["body"]) as Detail) : {};

function valueBefore(eventLog: EventLog, write: RecordedEvent): Json | undefined {
  const calls = eventLog
    .lane(write.peer!)
    .flatMap(({ type, message }) => (type === "receive" ? eventLog.send(message!)! : []));
  const { key } = parseBody(write);
  const before = calls
    .slice(0, calls.indexOf(write))
    .findLast((call) => call.name === "WRITE" && parseBody(call)["key"] === key);
  return before && parseBody(before)["value"];
}

/** The clients of the final reads have names in the recording, and numbers from 1000 on in messages. */
const isParty = (recorded: Json | undefined, address: string): boolean =>
  recorded === address ||
  (typeof recorded === "string" && !/^[nc]\d+$|^\w+-kv$/.test(recorded) && /^c\d{4}/.test(address));

function isMessage(eventLog: EventLog, event: RecordedEvent, note: MessageNote): boolean {
  const { node, name, peer, detail } = event;
  const ends = name === "request" ? [detail?.["client"], node] : [node, peer ?? detail?.["client"]];
  if (!isParty(ends[0], note.src) || !isParty(ends[1], note.dest)) return false;
  const body = parseBody(event);
  if (!isDeepStrictEqual(body, { ...body, ...note.body })) return false;
  if (note.ifLost) return eventLog.lost(event.message!) !== undefined;
  if (note.expected === undefined) return true;
  const before = valueBefore(eventLog, event);
  // A missing key stands for the empty value that the program has assumed.
  return before === undefined
    ? typeof note.expected === "number" && note.expected !== 0
    : !isDeepStrictEqual(before, note.expected);
}

/** The server's clock counts whole milliseconds. */
const clockErrorMs = 2;

function isRequest(eventLog: EventLog, event: RecordedEvent, { f, key, value, at }: RequestNote): boolean {
  const { name, detail = {}, request } = event;
  if (name !== "request" || detail["f"] !== f || (key != null && event.key !== key)) return false;
  if (!isDeepStrictEqual(detail["value"] ?? null, value ?? null)) return false;
  const end = eventLog.lane(event.node).findLast((each) => each.request === request)!;
  return at === undefined || (event.at - clockErrorMs <= at && at <= end.at + clockErrorMs);
}

function isNoted(eventLog: EventLog, event: RecordedEvent, note: Note): boolean {
  if ("restarted" in note) return event.name === "restart" && event.detail?.["node"] === note.restarted;
  return "f" in note ? isRequest(eventLog, event, note) : isMessage(eventLog, event, note);
}

export interface Showing {
  readonly openRows: number;
  /** Whether an open row has a step at which the mistake fired. */
  readonly showsMistake: boolean;
}

/** Null when no mistake has fired, as in a program that is only run under faults which it does not assume. */
function findMistake(folder: string, eventLog: EventLog, list: StepList): Showing | null {
  const file = firedFileIn(folder);
  if (!existsSync(file)) return null;
  const notes = readFileSync(file, "utf8")
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Note);
  const open = list.steps.filter(({ fold }) => fold === undefined);
  const shown = open.flatMap(({ events }) => events.flatMap((id) => eventLog.event(id) ?? []));
  // A row of an operation stands for its request and its reply.
  const requests = new Set(shown.flatMap(({ name, request }) => (isOfClient(name) ? request : [])));
  const events = [
    ...shown,
    ...eventLog.all.filter(({ name, request }) => isOfClient(name) && requests.has(request)),
  ];
  return {
    openRows: open.length,
    showsMistake: events.some((event) => notes.some((note) => isNoted(eventLog, event, note))),
  };
}

/** Reads the run that `play` has left in a folder. */
export function examineProof(folder: string): Showing | null {
  using session = disposable(SessionFile.open(join(folder, "run/session.lightcone"), false));
  const eventLog = EventLog.of([...session.pages()].flat());
  const [explanation] = eventLog.lab.flatMap((event) => storedExplanation(event) ?? []);
  if (explanation?.list === undefined) throw new Error("The failure has no list of steps.");
  return findMistake(folder, eventLog, explanation.list);
}
