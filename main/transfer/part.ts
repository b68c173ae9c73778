/** Reads the part of a session that is exported. Events that the export does not need stay out of the memory. */
import { getHeapStatistics } from "node:v8";
import { LabError } from "../../shared/contract/errors.ts";
import type { PageView, SessionPart } from "../../shared/contract/transfer.ts";
import type { Source } from "../../shared/export/source.ts";
import { Causality } from "../../shared/trace/causality.ts";
import { labLane, type RecordedEvent } from "../../shared/trace/event.ts";
import { changesFaults } from "../../shared/trace/faults.ts";
import { History } from "../../shared/trace/history.ts";
import { isCausal, queryOf, termsOf } from "../../shared/trace/query.ts";
import type { SessionFile } from "../lab/session-file.ts";
import { batchEvents, type Recording, type Report } from "./recording.ts";

type Chosen = Pick<Source, "history" | "causality" | "isWanted">;

/** The events that say which nodes and faults there are. */
const isSetting = (event: RecordedEvent) =>
  changesFaults(event) || (event.node === labLane && event.name === "cluster");

/** With `needsOrder`, all events are kept, because a chain of causes may lead through those that are not wanted. */
export async function readPart(
  session: SessionFile,
  part: SessionPart,
  needsOrder: boolean,
  report: Report,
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
  const history = new History();
  const isInPart = (event: RecordedEvent) =>
    (membership || event.op !== "membership") &&
    (node === undefined || event.node === node) &&
    (key === undefined || event.key === key) &&
    (request === undefined || event.request === request) &&
    (ids?.has(event.id) ?? true) &&
    event.at - history.first >= from &&
    event.at - history.first <= to;
  const keepsAll = needsOrder || isCausal(filter);
  for (let after = 0; after < session.last; after += batchEvents) {
    await report({ words: "Reading the session", share: after / session.last });
    const page = session.page(after, batchEvents);
    // The first page tells when the session began.
    history.append(
      keepsAll || after === 0 ? page : page.filter((event) => isSetting(event) || isInPart(event)),
    );
    const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
    if (used > limit / 2)
      throw new LabError(
        "bad_input",
        `Only ${history.size} of ${session.last} events fit into memory: export a shorter time as a session file first.`,
      );
  }
  const causality = new Causality(history);
  const query = queryOf(termsOf(filter), { history, order: causality });
  if (query.problem !== null) throw new LabError("bad_input", query.problem);
  const isWanted = (event: RecordedEvent) => isInPart(event) && query.isMatch(event);
  if (!history.all.some(isWanted))
    throw new LabError("bad_input", `No event of this session fits: choose from ${session.last}.`);
  return { history, causality, isWanted };
}

/** Makes a session of a part. Its events get new numbers, and notes and view follow them. */
export function asRecording(
  session: SessionFile,
  { history, isWanted }: Chosen,
  view: PageView,
): { readonly recording: Recording; readonly view: PageView } {
  const wanted = history.all.filter(isWanted);
  const start = wanted.reduce((least, { at }) => Math.min(least, at), Infinity);
  const end = wanted.reduce((most, { at }) => Math.max(most, at), start);
  const events = history.all.filter(
    (event) => event.at === history.first || isWanted(event) || (isSetting(event) && event.at <= end),
  );
  const isWhole = events.length === session.last;
  const ids = new Map<number | undefined, number>(events.map(({ id }, index) => [id, index + 1]));
  const renumbered = (some: readonly number[]) => some.flatMap((id) => ids.get(id) ?? []);
  const { annotations } = session;
  const notes = annotations.notes
    .filter(({ at }) => isWhole || (at >= start && at <= end))
    .map((note) => ({ ...note, event: ids.get(note.event) }));
  const partial = `It holds only ${events.length} of the ${session.last} recorded events, so some causes may be missing.`;
  const note = [session.note ?? [], isWhole ? [] : partial].flat().join(" ");
  const { name, createdAt, recordedBy } = session.meta;
  return {
    recording: {
      meta: { name, createdAt, recordedBy, ...(note !== "" && { note }) },
      events,
      annotations: { ...annotations, notes },
      source: isWhole ? session.source : null,
    },
    view: {
      ...(!isWhole && { from: start - history.first, to: end - history.first }),
      ...view,
      event: ids.get(view.event),
      marked: view.marked && renumbered(view.marked),
      why: view.why && {
        ...view.why,
        sentences: view.why.sentences.map(({ words, events: proof }) => ({
          words,
          events: renumbered(proof),
        })),
      },
    },
  };
}
