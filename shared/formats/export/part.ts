/** Chooses the part of a session that is exported. Events that the export does not need stay out of the memory. */
import type { Note } from "../../contract/annotations.ts";
import { badInput } from "../../contract/errors.ts";
import type { SessionPart } from "../../contract/transfer.ts";
import { Causality } from "../../trace/order/causality.ts";
import { setsConditions } from "../../trace/conditions.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { EventLog } from "../../trace/event-log.ts";
import { isInLane, isOfRequest } from "../../trace/search/matcher.ts";
import { isCausal, queryOf, termsOf } from "../../trace/search/query.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import { Masking, ownKeysOf, type Visible } from "./masking.ts";
import type { Source } from "./source.ts";
import { changesFaults } from "../../trace/faults/intervals.ts";

const pageEvents = 10_000;

export type Chosen = Pick<Source, "eventLog" | "causality" | "isWanted" | "part">;

/** The events that say which nodes and faults there are. */
export const isSetting = (event: RecordedEvent) => changesFaults(event) || setsConditions(event);

export const isWholePart = (part: SessionPart): boolean =>
  Object.values(part).every((condition) => condition === true);

/** Whether it chooses events by more than their time. */
export const isSelective = ({ key, node, request, filter, events }: SessionPart): boolean =>
  (key ?? node ?? request ?? events ?? (filter || undefined)) !== undefined;

/** The notes of the wanted events. A note of a moment may be about anything, so only a range of time has it. */
export function notesIn({ eventLog, isWanted, part = {} }: Chosen, notes: readonly Note[]): Note[] {
  const { from = -Infinity, to = Infinity } = part;
  return notes.filter(({ at, event: id }) => {
    const event = id === undefined ? undefined : eventLog.event(id);
    if (isSelective(part)) return event !== undefined && isWanted(event);
    return from <= at - eventLog.first && at - eventLog.first <= to;
  });
}

/** An export may show the lab's events, the settings and the first events, wanted or not. So they must not name what was left out. */
function withMaskedContext(chosen: Chosen & { readonly part: SessionPart }, needsOrder: boolean): Chosen {
  const { eventLog, isWanted, part } = chosen;
  if (!isSelective(part) && (part.from ?? part.to) === undefined) return chosen;
  const wanted = new Set(eventLog.all.filter(isWanted).map(({ id }) => id));
  const keys = new Set(eventLog.withIds([...wanted]).flatMap(ownKeysOf));
  const key = (each: string): boolean => keys.has(each);
  const ofWanted: Visible = { key, value: () => true, text: () => true };
  const ofContext: Visible = { key, value: () => false, text: () => false };
  const masking = new Masking();
  const mask = (event: RecordedEvent): RecordedEvent => {
    if (!wanted.has(event.id)) {
      if (!isSetting(event) && event.node !== labLane && event.at !== eventLog.first) return event;
      const masked = masking.event(event, ofContext);
      if (!needsOrder || !isLab(event, "step", "demonstration")) return masked;
      // A diagram prints neither, but its clocks count the requests that they announce.
      const { namedRequests, keys: announced } = event.detail ?? {};
      return {
        ...masked,
        detail: {
          ...masked.detail,
          ...(namedRequests && { namedRequests }),
          ...(announced && { keys: announced }),
        },
      };
    }
    // The report of a node's Merkle tree has all keys that its step has changed.
    const reported = event.key === undefined ? undefined : fieldOf(event, "merkle")?.keys;
    return reported?.every(([each]) => key(each)) === false ? masking.event(event, ofWanted) : event;
  };
  const maskedLog = EventLog.of(eventLog.all.map(mask));
  return {
    eventLog: maskedLog,
    causality: new Causality(maskedLog),
    isWanted: ({ id }) => wanted.has(id),
    part,
  };
}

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
  return withMaskedContext({ eventLog, causality, isWanted, part }, needsOrder);
}
