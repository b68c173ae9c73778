/**
 * The part of a recording that its added slides show: the events of their keys during their time.
 *
 * A picture also depends on what came before, and on the order that other keys' messages give. Such events are kept
 * with their data masked (./masking.ts). No rule tells how many a picture needs, so each slide is drawn from the part
 * and from the whole, and the part grows until they agree.
 */
import { type AddedSlide, keysOfSlide } from "../../contract/added-slides.ts";
import { badInput } from "../../contract/errors.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { withNewIds } from "../../explain/stored.ts";
import { detachedSlide } from "../../pictures/slides/added/pictures.ts";
import { startsCluster } from "../../trace/cluster.ts";
import { withDiagramClocks } from "../../trace/diagram/stamps.ts";
import { EventLog } from "../../trace/event-log.ts";
import { type Drawing, drawingOf, nameOfSlide, renumberedSlide } from "./kept-slides.ts";
import { Masking, ownKeysOf, type Visible } from "./masking.ts";
import { isSetting } from "./part.ts";

export interface SlidesPart {
  /** With their old ids. */
  readonly events: readonly RecordedEvent[];
  /** The new id of each event, by the old one. */
  readonly ids: ReadonlyMap<number | undefined, number>;
  /** The old ids of the events that are not masked. */
  readonly shown: ReadonlySet<number>;
  readonly slides: readonly AddedSlide[];
}

/** Each keeps what those before it keep. */
const extents = ["state", "order", "history"] as const;
type Extent = (typeof extents)[number];

/** They sum up all keys, and no picture needs them unless it draws them. */
const summaries: ReadonlySet<string> = new Set(["checked", "workload-failed", "property-broken"]);
const outputs: ReadonlySet<string> = new Set(["log", "print", "misbehaved", "client-times", "ran-late"]);
/** A shortened label has at least this many characters of its text. */
const beginningMin = 6;

/** What the slides show. */
class Shown {
  readonly keys = new Set<string>();
  readonly until: number;
  readonly #spans: readonly (readonly [from: number, to: number])[];
  /** The events that they draw or name, and the messages of those. */
  readonly #ids = new Set<number>();
  readonly #messages = new Set<string>();
  readonly #words: string;
  readonly #isWritten = new Map<string, boolean>();

  constructor(
    whole: EventLog,
    slides: readonly AddedSlide[],
    drawings: readonly Drawing[],
    keys: readonly string[],
  ) {
    for (const [index, { events = {}, marked = [] }] of slides.entries())
      for (const event of whole.withIds([...Object.values(events), ...marked, ...drawings[index]!.events])) {
        this.#ids.add(event.id);
        if (event.message !== undefined) this.#messages.add(event.message);
        for (const key of ownKeysOf(event)) this.keys.add(key);
      }
    for (const key of [...keys, ...slides.flatMap(keysOfSlide)]) this.keys.add(key);
    this.#spans = slides
      .filter(({ view }) => view !== "none")
      .map(({ view, span, at }) =>
        view === "timeline" && span ? [span.from, Math.min(span.to, at)] : [at, at],
      );
    this.until = Math.max(whole.first, ...slides.map(({ view, at }) => (view === "none" ? -Infinity : at)));
    this.#words = drawings.flatMap(({ texts }) => texts).join("\n");
  }

  draws({ id, message }: RecordedEvent): boolean {
    return this.#ids.has(id) || this.#messages.has(message!);
  }

  isDuring({ at }: RecordedEvent): boolean {
    return this.#spans.some(([from, to]) => from <= at && at <= to);
  }

  /** Whether a slide has this text as whole words, or shortened. */
  readonly writes = (text: string): boolean =>
    text !== "" && this.#isWritten.getOrInsertComputed(text, () => isWrittenIn(this.#words, text));
}

function isWrittenIn(words: string, text: string): boolean {
  if (words.includes(text))
    return new RegExp(String.raw`(?<![\w-])${RegExp.escape(text)}(?![\w-])`).test(words);
  for (let end = beginningMin; end < text.length && words.includes(text.slice(0, end)); end++)
    if (words.includes(`${text.slice(0, end)}…`)) return true;
  return false;
}

function eventsFor(whole: EventLog, shown: Shown, extent: Extent, membership: boolean) {
  const key = (each: string): boolean => shown.keys.has(each);
  // Without a key, a statement or a note may be about any of them.
  const hasOtherKeys = whole.all.some((event) => !ownKeysOf(event).every(key));
  const hasCluster = whole.lab.some(startsCluster);
  const all: Visible = { key, value: () => true, text: () => true };
  const written: Visible = { key, value: shown.writes, text: shown.writes };
  const [masking, events, ids] = [new Masking(), [] as RecordedEvent[], new Set<number>()];
  for (const event of whole.all) {
    const [keys, isDrawn] = [ownKeysOf(event), shown.draws(event)];
    if (event.at > shown.until && !isDrawn) continue;
    if (summaries.has(event.name) && !isDrawn && (hasOtherKeys || !shown.isDuring(event))) continue;
    const [isOwn, isOther] = [keys.length > 0 && keys.every(key), keys.length > 0 && !keys.some(key)];
    const isDuring = shown.isDuring(event);
    const isState = hasCluster && event.type === "local" && !outputs.has(event.name);
    const isChatter = event.op === "membership" && event.type !== "local" && !membership;
    const isNeeded =
      extent !== "state" || (!isOther && !isChatter && (isDuring || keys.length > 0 || isState));
    if (!isNeeded && !isDrawn && !isSetting(event) && event.at !== whole.first) continue;
    const isRevealed = isDuring || extent === "history";
    // The entries of a Raft log have the values of all keys, and so may the text of a step.
    const isMixed = hasOtherKeys && keys.length === 0 && (event.op === "consensus" || event.name === "step");
    const isShown = (isDrawn && !isMixed) || (isRevealed && (isOwn || (keys.length === 0 && !hasOtherKeys)));
    if (isShown) ids.add(event.id);
    events.push(masking.event(event, isShown ? all : written));
  }
  return { events, shown: ids };
}

/** A label is shortened so that it differs from those of other keys and values, which a part lacks. A masked one has a bracket. */
const withoutShortened = ({ texts }: Drawing): string =>
  texts.join("\n").replaceAll(/(?<!\S)[^\s(]*…\S*/gu, "…");

/** Throws LabError if a slide cannot be drawn without other keys. `membership`: false leaves out probes and heartbeats. */
export async function partOfSlides(
  whole: EventLog,
  added: readonly AddedSlide[],
  membership: boolean,
  pause: (share: number) => Promise<void>,
): Promise<SlidesPart> {
  const detached = added.map((slide) => detachedSlide(whole, slide));
  const drawings: Drawing[] = [];
  for (const slide of added) {
    await pause(drawings.length / added.length / 2);
    drawings.push(drawingOf(whole, slide));
  }
  const shown = new Shown(
    whole,
    added,
    drawings,
    detached.flatMap(({ keys }) => keys),
  );
  let differing = 0;
  for (const extent of extents) {
    const chosen = eventsFor(whole, shown, extent, membership);
    const ids = new Map<number | undefined, number>(chosen.events.map(({ id }, index) => [id, index + 1]));
    const events = withDiagramClocks(chosen.events, [whole.all]).map((event) => withNewIds(event, ids));
    const eventLog = EventLog.of(events.map((event, index) => ({ ...event, id: index + 1 })));
    const slides: AddedSlide[] = [];
    for (const [index, { slide }] of detached.entries()) {
      await pause((1 + index / added.length) / 2);
      const renumbered = renumberedSlide(slide, whole, { eventLog, ids });
      const [before, after] = [drawings[index]!, drawingOf(eventLog, renumbered)];
      const isSame =
        extent === "history"
          ? withoutShortened(before) === withoutShortened(after)
          : before.picture === after.picture;
      if (!isSame) break;
      slides.push(renumbered);
    }
    if (slides.length === added.length) return { events, ids, shown: chosen.shown, slides };
    differing = slides.length;
  }
  throw badInput(
    `The picture of ${nameOfSlide(added, added[differing]!)} depends on keys that no slide shows: remove it, or include the whole recording (--whole-recording).`,
  );
}
