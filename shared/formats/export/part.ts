/** Chooses the part of a session that is exported. Events that the export does not need stay out of the memory. */
import { badInput } from "../../contract/errors.ts";
import type { SessionPart } from "../../contract/transfer.ts";
import { Causality } from "../../trace/order/causality.ts";
import { setsConditions } from "../../trace/conditions.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { EventLog } from "../../trace/event-log.ts";
import { isInLane, isOfRequest } from "../../trace/search/matcher.ts";
import { isCausal, queryOf, termsOf } from "../../trace/search/query.ts";
import type { Source } from "./source.ts";
import { changesFaults } from "../../trace/faults/intervals.ts";

const pageEvents = 10_000;

export type Chosen = Pick<Source, "eventLog" | "causality" | "isWanted" | "part">;

/** The events that say which nodes and faults there are. */
export const isSetting = (event: RecordedEvent) => changesFaults(event) || setsConditions(event);

export const isWholePart = (part: SessionPart): boolean =>
  Object.values(part).every((condition) => condition === true);

/** With `needsOrder`, all events are kept, because a chain of causes may lead through those that are not wanted. */
export async function choosePart(
  session: { readonly last: number; page(after: number, limit: number): readonly RecordedEvent[] },
  part: SessionPart,
  needsOrder: boolean,
  beforePage: (share: number, kept: number) => Promise<void>,
): Promise<Chosen> {
  const {
    node,
    key,
    request,
    from = 0,
    to = Number.POSITIVE_INFINITY,
    membership = true,
    filter = "",
  } = part;
  const ids = part.events && new Set(part.events);
  const eventLog = new EventLog();
  const isInPart = (event: RecordedEvent) =>
    (membership || event.op !== "membership") &&
    (node === undefined || isInLane(eventLog, event, node)) &&
    (key === undefined || event.key === key) &&
    (request === undefined || isOfRequest(event, request)) &&
    (ids?.has(event.id) ?? true) &&
    event.at - eventLog.first >= from &&
    event.at - eventLog.first <= to;
  const keepsAll = needsOrder || isCausal(filter);
  for (let after = 0; after < session.last; after += pageEvents) {
    await beforePage(after / session.last, eventLog.size);
    const page = session.page(after, pageEvents);
    // The first page tells when the session began.
    eventLog.append(
      keepsAll || after === 0 ? page : page.filter((event) => isSetting(event) || isInPart(event)),
    );
  }
  const causality = new Causality(eventLog);
  const query = queryOf(termsOf(filter), { eventLog, order: causality });
  if (query.problem !== null) throw badInput(query.problem);
  const isWanted = (event: RecordedEvent) => isInPart(event) && query.isMatch(event);
  if (!eventLog.all.some(isWanted))
    throw badInput(`No event of this recording matches: choose from ${session.last}.`);
  return { eventLog, causality, isWanted, part };
}
