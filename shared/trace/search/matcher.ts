/** Decides whether an event is what somebody searches for. */
import type { EventOperation, RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { hostOf, traceOf } from "../imported/imported.ts";
import { queryOf, type QueryScope, termsOf } from "./query.ts";
import { laneName } from "../imported/sketched.ts";

/** `lane` is the id of a node, or the name that a sketch or an imported file has for it. */
export const isInLane = (eventLog: EventLog, event: RecordedEvent, lane: string): boolean =>
  event.node === lane || (hostOf(event) ?? laneName(eventLog, event.node)) === lane;

/** `id` is that of a request or of a trace. A file may write the latter in capitals, but the import does not. */
export const isOfRequest = (event: RecordedEvent, id: string): boolean =>
  event.request === id || traceOf(event) === id.toLowerCase();

export interface FilterTerms {
  /** Empty for all operations. */
  readonly operations: ReadonlySet<EventOperation>;
  /** Empty for all nodes. */
  readonly node: string;
  readonly key: string;
  /** A query; see query.ts. */
  readonly text: string;
  /** False to leave out membership events, unless `operations` includes them. */
  readonly membership: boolean;
}

export const everything: FilterTerms = {
  operations: new Set(),
  node: "",
  key: "",
  text: "",
  membership: true,
};

export function matcherOf(terms: FilterTerms, scope?: QueryScope): (event: RecordedEvent) => boolean {
  const { isMatch } = queryOf(termsOf(terms.text), scope);
  const key = terms.key.trim();
  return (event) =>
    (terms.operations.size === 0
      ? terms.membership || event.op !== "membership" || event.name === "member"
      : terms.operations.has(event.op)) &&
    (terms.node === "" || event.node === terms.node || event.peer === terms.node) &&
    (key === "" || (event.key?.includes(key) ?? false)) &&
    isMatch(event);
}
