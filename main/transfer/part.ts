/** Reads the part of a session file that is exported, and makes a session of it. */
import { getHeapStatistics } from "node:v8";
import { type AddedSlide, emptyDeck } from "../../shared/contract/added-slides.ts";
import { withDeck } from "../../shared/contract/annotations.ts";
import { badInput } from "../../shared/contract/errors.ts";
import type { PageView, SessionPart } from "../../shared/contract/transfer.ts";
import { readSlideEvents } from "../../shared/formats/export/added-slides.ts";
import type { RenumberedPart } from "../../shared/formats/export/kept-slides.ts";
import { ownKeysOf } from "../../shared/formats/export/masking.ts";
import {
  choosePart,
  type Chosen,
  isSelective,
  isSetting,
  notesIn,
} from "../../shared/formats/export/part.ts";
import type { WholeSession } from "../../shared/formats/import/session.ts";
import { type Episodes, episodesIn } from "../../shared/explain/episodes/episodes.ts";
import { withNewIds } from "../../shared/explain/stored.ts";
import { withDiagramClocks } from "../../shared/trace/diagram/stamps.ts";
import { EventLog } from "../../shared/trace/event-log.ts";
import type { SessionFile } from "../sessions/file.ts";
import { RedactedSession } from "../sessions/redacted.ts";
import type { Report } from "./recording.ts";

export const redacted = (file: SessionFile, report: Report): Promise<RedactedSession> =>
  RedactedSession.of(file, (share) => report({ words: "Looking for secrets", share }));

/** Like `choosePart`. It stops with a LabError before the memory is full. */
export function readPart(
  session: RedactedSession,
  part: SessionPart,
  needsOrder: boolean,
  report: Report,
): Promise<Chosen> {
  return choosePart(session, part, needsOrder, (share, kept) => {
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    if (used > limit / 2)
      throw badInput(
        `Only ${kept} of ${session.last} events fit into memory: export a shorter time range as a recording first.`,
      );
    return report({ words: "Reading the recording", share });
  });
}

export const readEpisodes = async (session: RedactedSession, report: Report): Promise<Episodes> =>
  episodesIn(await readPart(session, {}, true, report), session.annotations.notes);

interface Host {
  readonly report: Report;
  /** Takes a sentence about something that was left out. */
  readonly warn: (sentence: string) => void;
}

/** The added slides that a part draws unchanged. `events` are the part's, with their old ids. */
async function slidesInPart(
  session: RedactedSession,
  events: WholeSession["events"],
  { ids, part }: Omit<RenumberedPart, "eventLog">,
  { report, warn }: Host,
): Promise<readonly AddedSlide[]> {
  const slides = session.annotations.deck?.slides ?? [];
  if (slides.length === 0) return [];
  const { droppedSlidesNote, slideInPart } = await import("../../shared/formats/export/kept-slides.ts");
  const words = "Checking the slides";
  const eventsOf = await readSlideEvents(session, (share) => report({ words, share: share / 2 }));
  const eventLog = EventLog.of(events.map((event, index) => ({ ...event, id: index + 1 })));
  const kept: AddedSlide[] = [];
  const dropped: AddedSlide[] = [];
  for (const [index, slide] of slides.entries()) {
    await report({ words, share: (1 + index / slides.length) / 2 });
    const same = slideInPart(slide, eventsOf(slide), { eventLog, ids, part });
    if (same === null) dropped.push(slide);
    else kept.push(same);
  }
  if (dropped.length > 0) warn(droppedSlidesNote(slides, dropped));
  return kept;
}

/** `kept`: the number of events, unless the export has all. */
function metaOf(session: RedactedSession, kept: number | null): WholeSession["meta"] {
  const partial = `It holds only ${kept} of the ${session.last} recorded events, so some causes may be missing.`;
  const { problem, isLater } = session.storedDeck;
  const damage = problem === null || isLater ? [] : problem;
  const note = [
    session.noteOnEvents ?? [],
    damage,
    session.problemOfNotes ?? [],
    kept === null ? [] : partial,
  ]
    .flat()
    .join(" ");
  const { name, createdAt, recordedBy } = session.meta;
  return { name, createdAt, recordedBy, ...(note !== "" && { note }) };
}

/** What the window showed may name keys and quote events that a part lacks. */
function viewInPart(view: PageView, { eventLog, isWanted, part = {} }: Chosen): PageView {
  const wanted = eventLog.all.filter(isWanted);
  const [ids, keys] = [new Set(wanted.map(({ id }) => id)), new Set(wanted.flatMap(ownKeysOf))];
  const isExplained = view.why?.sentences.every(({ events }) => events.every((id) => ids.has(id))) === true;
  return {
    ...view,
    // A part has other rows and steps.
    row: undefined,
    step: undefined,
    key: keys.has(view.key!) ? view.key : undefined,
    keys: typeof view.keys === "object" ? view.keys.filter(({ key }) => keys.has(key)) : view.keys,
    search: isSelective(part) && view.search !== part.filter ? undefined : view.search,
    why: isExplained ? view.why : undefined,
  };
}

/** Makes a session of a part. Its events get new numbers, and notes, slides and view follow them. */
export async function asRecording(
  session: RedactedSession,
  chosen: Chosen,
  { view: shown, ...host }: Host & { readonly view: PageView },
): Promise<{ readonly recording: WholeSession; readonly view: PageView }> {
  const { eventLog, isWanted, part = {} } = chosen;
  const wanted = eventLog.all.filter(isWanted);
  const start = wanted.reduce((least, { at }) => Math.min(least, at), Infinity);
  const end = wanted.reduce((most, { at }) => Math.max(most, at), start);
  const events = eventLog.all.filter(
    (event) => event.at === eventLog.first || isWanted(event) || (isSetting(event) && event.at <= end),
  );
  const isWhole = wanted.length === session.last;
  const ids = new Map<number | undefined, number>(events.map(({ id }, index) => [id, index + 1]));
  const renumbered = (some: readonly number[]) => some.flatMap((id) => ids.get(id) ?? []);
  const { annotations } = session;
  const notes = (isWhole ? annotations.notes : notesIn(chosen, annotations.notes))
    .filter(({ at }) => isWhole || (at >= start && at <= end))
    .map((note) => ({ ...note, event: ids.get(note.event) }));
  const written = (isWhole ? events : withDiagramClocks(events, session.pages())).map((event) =>
    withNewIds(event, ids),
  );
  const { deck = emptyDeck } = annotations;
  const slides = isWhole ? deck.slides : await slidesInPart(session, written, { ids, part }, host);
  if (session.storedDeck.isLater)
    host.warn(
      "The slides are left out, because a later version of Lightcone added them: export with that one.",
    );
  const view = session.redact(isWhole ? shown : viewInPart(shown, chosen));
  return {
    recording: {
      meta: metaOf(session, isWhole ? null : events.length),
      events: written,
      annotations: withDeck({ ...annotations, notes }, { ...deck, slides }),
      source: isWhole ? session.source : null,
    },
    view: {
      ...(!isWhole && { from: start - eventLog.first, to: end - eventLog.first }),
      ...view,
      event: ids.get(view.event),
      marked: view.marked && renumbered(view.marked),
      why: view.why && {
        ...view.why,
        request: ids.get(view.why.request),
        sentences: view.why.sentences.map(({ words, events: proof }) => ({
          words,
          events: renumbered(proof),
        })),
      },
    },
  };
}

/** Makes a session of what the added slides show. */
export async function slidesRecording(
  session: RedactedSession,
  { membership = true }: SessionPart,
  report: Report,
): Promise<WholeSession> {
  const { partOfSlides } = await import("../../shared/formats/export/slides-part.ts");
  const [{ annotations }, { eventLog }] = [session, await readPart(session, {}, true, report)];
  const { events, ids, shown, slides } = await partOfSlides(
    eventLog,
    annotations.deck!.slides,
    membership,
    (share) => report({ words: "Choosing the events of the slides", share }),
  );
  const notes = annotations.notes
    .filter(({ event }) => shown.has(event!))
    .map((note) => ({ ...note, event: ids.get(note.event) }));
  return {
    meta: metaOf(session, events.length),
    events,
    annotations: withDeck({ ...annotations, notes }, { ...annotations.deck!, slides }),
  };
}
