/**
 * Writes text beside events if there is room: the name above, and the clock below with its changed counters in bold.
 */
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { Key, NodeId } from "../../../shared/ids.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { failureOf, isExtraEnd, isWritten } from "../../../shared/trace/imported/imported.ts";
import { isPresent, isRestated } from "../../../shared/trace/state/present.ts";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import { detailOf, fieldOf } from "../../../shared/events/typed.ts";
import { prepareHalo } from "./canvas.ts";
import { isDimmed } from "./colours.ts";
import type { FaultStrip } from "./paint-faults.ts";
import type { TextBox } from "./paint-losses.ts";
import { notchText, pxOfTime } from "./paint-lanes.ts";
import type { Row } from "../lanes/layout.ts";
import type { Dot } from "../scene.ts";
import { ribbonsIn } from "./paint-roles.ts";
import { describeFailure, writtenText } from "../../../shared/trace/imported/written.ts";
import { clockWords, type EventClock } from "../../../shared/trace/diagram/names.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import type { Picture } from "./picture.ts";
import { readerFor, readerOf } from "../../../shared/kinds/readers.ts";
import { ellipsise } from "../../../shared/text/abbreviate.ts";
import { keyOutcome } from "../../../shared/trace/keys/requests.ts";
import { outcomeLabel, requestLabel, shortenerOf } from "../../../shared/pictures/story/labels.ts";
import { withConsistency } from "../../../shared/pictures/story/consistency.ts";
import { eventsOfRequest } from "../../../shared/trace/search/subjects.ts";

export interface ClockPart {
  readonly text: string;
  readonly isChanged: boolean;
}

/**
 * The clock ⟨3,0,1⟩ in the order of the lanes, as parts. A counter is changed when it differs from the previous clock
 * in the lane.
 */
export function clockParts(
  clock: VectorClock,
  before: VectorClock | null,
  lanes: readonly NodeId[],
): readonly ClockPart[] {
  const parts: ClockPart[] = [{ text: "⟨", isChanged: false }];
  lanes.forEach((node, index) => {
    if (index > 0) parts.push({ text: ",", isChanged: false });
    const counter = clock[node] ?? 0;
    parts.push({ text: String(counter), isChanged: counter !== (before?.[node] ?? 0) });
  });
  parts.push({ text: "⟩", isChanged: false });
  return parts;
}

/** A clock with more counters would cover its neighbours. The inspector shows it. */
const countersMax = 16;

/** How many events back the previous clock is searched for. */
const nearMax = 200;

/** Texts of the application longer than this are cut off beside their sign. */
const textMax = 24;
const writtenMax = 48;

/**
 * The short name of an event. A client's request and its reply have the words of the story, which leave out the
 * `followed` key. A message is named by its kind, and an event of the lessons' application by its text or number.
 */
export function shortName(event: RecordedEvent, eventLog?: EventLog, followed?: Key | null): string {
  const { name, op, key } = event;
  const reader = eventLog ? readerOf(eventLog) : readerFor(null);
  if (op !== "lab" && eventLog !== undefined && reader.words !== undefined)
    return shortened(reader.words(eventLog, event, textMax) ?? name, writtenMax);
  if (isWritten(event)) return shortened(writtenText(event), writtenMax);
  if (isPresent(event) || isRestated(event)) return "state for the lab";
  const shorten = eventLog && shortenerOf(eventLog);
  const wordsOf = (request: RecordedEvent): string => {
    const words = requestLabel(request, key !== followed, shorten);
    return eventLog === undefined ? words : withConsistency(eventLog, request, words);
  };
  if (name === "raft-request" || (name === "request" && key !== undefined)) return wordsOf(event);
  if (name === "reply" && key !== undefined) {
    const asked = eventLog && event.request && eventsOfRequest(eventLog, event.request).find(isRequest);
    return `${wordsOf(asked ?? event)}: ${outcomeLabel(event, shorten)}`;
  }
  if (detailOf(event, "reply").error !== undefined) return `reply ✕ ${keyOutcome(event)}`;
  const own = reader.label(event);
  if (own !== null) return own;
  const said = fieldOf(event, "text") ?? detailOf(event, "minted").id;
  if (said === undefined || op === "lab") return name;
  return name === "event" || isRequest(event) ? shortened(said) : `${name} ${shortened(said)}`;
}

const shortened = (phrase: string, most = textMax) => ellipsise(phrase, most);

/**
 * The clock of an event. For events that the application stamped, it is the application's clock, which counts as in
 * textbooks. Otherwise it is the node's clock. Null for a message that the application has received but not delivered
 * yet.
 */
export function stampOf(event: RecordedEvent): VectorClock | null {
  const { clock, op } = event;
  if (op !== "internal") return clock;
  const vector = fieldOf(event, "vector") ?? {};
  if (Object.keys(vector).length > 0) return vector;
  return fieldOf(event, "text") === undefined ? clock : null;
}

/** The text of a mark: above it the name, or below it the clock or the number of events. */
interface Label {
  readonly mark: Dot;
  readonly parts: readonly ClockPart[];
  readonly width: number;
  readonly isMono: boolean;
  readonly colour?: string | undefined;
}

/** Returns the room that the texts have taken. */
export function paintLabels(picture: Picture, strips: readonly FaultStrip[]): TextBox[] {
  const taken: TextBox[] = [];
  const { scene, layout } = picture;
  const sparse = scene.hasLabels;
  // Lanes are rounded to whole pixels. With its own room, one lane could have labels while the others have none.
  const roomAbove = Math.max(...layout.rows.map(({ y, top }) => y - top));
  const roomBelow = Math.max(...layout.rows.map(({ y, stripeTop }) => stripeTop - y));
  for (const [index, row] of layout.rows.entries()) {
    if (layout.rows[index - 1]?.index === row.index) continue;
    const claims = scene.marks
      .filter((mark) => mark.row.index === row.index)
      .map((mark) => ({ mark, claim: claimOf(mark) }))
      .sort((a, b) => b.claim - a.claim);
    const marks = claims.map(({ mark }) => mark);
    // The ring around the selected event needs more room than a sign.
    const clear = picture.radius * (marks[0]?.standing === "self" ? 2.3 : 1.35);
    const above = new Shelves(picture, roomAbove, clear, -1, taken);
    const below = new Shelves(picture, roomBelow, clear, 1, taken);
    const label = (mark: Dot) => {
      const isShown =
        (sparse && (row.group?.collapsed !== true || claimOf(mark) > 0)) || mark.standing === "self";
      const isAlone = isOneStep(mark) && mark.isChain !== true;
      const first = mark.track.events[mark.start];
      // As in the story, the step that answers a client says so.
      const ofStep = (picture.followed === null ? undefined : notableIn(mark)) ?? first;
      const named = mark.isChain === true ? first : isAlone ? ofStep : notableIn(mark);
      if (isShown && named !== undefined && !isExtraEnd(named))
        above.put(nameLabel(picture, mark, named), true);
      const hasClock = isAlone || (mark.standing === "self" && picture.eventClock !== null);
      const clock = hasClock && isShown ? clockLabel(picture, mark) : null;
      if (clock !== null) below.put(clock, true);
      else if (!isAlone) below.put(countLabel(picture, mark), false);
    };
    for (const { text: phrase, left, right, isLeader, isRivalled } of ribbonsIn(picture, row))
      if (right - left > picture.tokens.size * (isLeader ? 1 : 4))
        above.putNotch({ text: phrase, left: left + 8, tone: isRivalled ? "danger" : "consensus" }, row);
    for (const { row: faulty, text: phrase, left, tone } of strips)
      if (faulty.index === row.index) below.putNotch({ text: phrase, left: left + 8, tone }, row);
    const claiming = claims.filter(({ claim }) => claim > 0).length;
    marks.slice(0, claiming).forEach(label);
    for (const notch of notchesIn(picture, row)) above.putNotch(notch, row);
    marks.slice(claiming).forEach(label);
  }
  return taken;
}

/** Among a few events that share a sign: the reply to a client or a failure, or else the request. */
function notableIn({ track, start, end }: Dot): RecordedEvent | undefined {
  const events = end - start <= togetherMax ? track.events.slice(start, end) : [];
  return events.findLast(isAnswer) ?? events.find(isOfClient);
}

const isAnswer = (event: RecordedEvent): boolean => event.name === "reply" || failureOf(event) !== null;

const togetherMax = 12;
const isOfClient = ({ name }: RecordedEvent) => name === "request" || name === "reply" || name === "minted";

/**
 * The priority for the room beside a mark: first the selected event, then marked events, then requests and replies of
 * clients.
 */
function claimOf(mark: Dot): number {
  if (mark.standing === "self") return 3;
  if (mark.isMatch) return 2;
  return notableIn(mark) === undefined ? 0 : 1;
}

/** Text about the node itself: what it had kept at a restart, its role, or a lasting fault. */
interface Notch {
  readonly text: string;
  readonly left: number;
  readonly tone: "text2" | "warning" | "consensus" | "cut" | "danger";
}

function notchesIn(picture: Picture, row: Row): readonly Notch[] {
  const { bands, eventLog, tokens } = picture;
  return bands
    .filter((band) => band.kind === "restart")
    .filter((band) => band.node === row.node)
    .map((band) => ({
      text: readerOf(eventLog).reportsItself
        ? notchText(band, readerOf(eventLog).kept(eventLog, row.node, band.from))
        : "restarted",
      left: pxOfTime(picture, row.node, band.from) + tokens.size * 0.77,
      tone: band.clock === "restored" ? "text2" : "danger",
    }));
}

/**
 * Rows of text above or below a lane. A label goes into the first row in which it does not overlap another, or is left
 * out.
 */
class Shelves {
  readonly #picture: Picture;
  readonly #side: -1 | 1;
  readonly #clear: number;
  readonly #height: number;
  readonly #taken: TextBox[];
  readonly #shelves: { readonly left: number; readonly right: number }[][];

  /** There is room for text up to `room` px from the lane. The signs take the first `clear` px. */
  constructor(picture: Picture, room: number, clear: number, side: -1 | 1, taken: TextBox[]) {
    this.#taken = taken;
    this.#picture = picture;
    this.#side = side;
    this.#clear = clear;
    this.#height = picture.tokens.size * 1.12;
    const shelves = (room - clear) / this.#height;
    // If there is not enough room for a whole row, one row may reach into the next lane. Names may reach further than clocks.
    const count = shelves > (side === -1 ? 0.35 : 0.65) ? Math.max(1, Math.min(3, Math.floor(shelves))) : 0;
    this.#shelves = Array.from({ length: count }, () => []);
  }

  put(label: Label, mayClimb: boolean): void {
    const { layout } = this.#picture;
    const { x } = label.mark;
    // The text of a mark that has left the view would seem to belong to the next one.
    if (x < layout.gutter - this.#picture.radius) return;
    // The text of a visible mark stays in view.
    const most = x > layout.width ? Number.POSITIVE_INFINITY : layout.width - label.width - 4;
    const left = Math.max(layout.gutter + 2, Math.min(x - label.width / 2, most));
    const away = this.#take(left, left + label.width, label.mark.row, mayClimb);
    if (away !== null) paintParts(this.#picture, label, left, label.mark.row.y + away);
  }

  putNotch({ text: phrase, left: start, tone }: Notch, row: Row): void {
    const { ctx, layout, tokens } = this.#picture;
    if (start > layout.width || start < 0) return;
    ctx.font = `600 ${smallOf(this.#picture)}px ${tokens.font}`;
    const { width } = ctx.measureText(phrase);
    const left = Math.min(start, layout.width - width - 4);
    const away = this.#take(left, left + width, row, true);
    if (away === null) return;
    prepareHalo(this.#picture);
    ctx.strokeText(phrase, left, row.y + away);
    ctx.fillStyle = tokens[tone];
    ctx.fillText(phrase, left, row.y + away);
  }

  /** Reserves room between two positions. Returns the distance from the lane, or null when there is no room. */
  #take(left: number, right: number, row: Row, mayClimb: boolean): number | null {
    const shelves = mayClimb ? this.#shelves : this.#shelves.slice(0, 1);
    const level = shelves.findIndex((shelf) =>
      shelf.every((other) => right + 5 < other.left || left - 5 > other.right),
    );
    if (level === -1) return null;
    shelves[level]!.push({ left, right });
    const away = this.#side * (this.#clear + this.#height * (level + 0.5));
    this.#taken.push({ left, right, y: row.y + away });
    return away;
  }
}

const smallOf = ({ tokens }: Picture) => tokens.size * 0.8;

const countLabel = (picture: Picture, mark: Dot): Label =>
  monoLabel(picture, mark, [{ text: `×${mark.end - mark.start}`, isChanged: false }]);

function nameLabel(picture: Picture, mark: Dot, event: RecordedEvent): Label {
  const { ctx, tokens } = picture;
  // The events of unique numbers stand close together, and the number alone is clear enough.
  const { id } = detailOf(event, "minted");
  const said =
    mark.isChain === true && !isWritten(event)
      ? event.name
      : id !== undefined && !isWritten(event)
        ? shortened(id)
        : shortName(
            event,
            picture.eventLog,
            picture.followed?.keys.length === 1 ? picture.followed.keys[0] : null,
          );
  const failure = failureOf(event);
  const name = failure === null ? said : `${said}, ${shortened(describeFailure(failure), writtenMax)}`;
  const tone = isOfClient(event) ? picture.followed?.marks.get(event.id) : undefined;
  ctx.font = `550 ${smallOf(picture)}px ${tokens.font}`;
  return {
    mark,
    colour: tone && tokens.values[tone],
    parts: [{ text: name, isChanged: false }],
    width: ctx.measureText(name).width,
    isMono: false,
  };
}

/** Whether all events of the mark happened at one reading of the node's clock. In textbooks, that is one event. */
export const isOneStep = ({ track, start, end }: Dot) => track.stepsOf(start + 1) === track.stepsOf(end);

const monoLabel = (picture: Picture, mark: Dot, parts: readonly ClockPart[]): Label => {
  const length = parts.reduce((sum, part) => sum + part.text.length, 0);
  return { mark, parts, width: length * smallOf(picture) * 0.6, isMono: true };
};

/**
 * The clock as text: the event clock in use, or else one that is counted over the drawn events. Stamps of the
 * application are shown as they are, and so are wrong node clocks in place of counted ones.
 */
function clockLabel(picture: Picture, mark: Dot): Label | null {
  const { countedOf, eventClock, isWhole, lanes } = picture;
  if (lanes.length > countersMax) return null;
  const { events } = mark.track;
  const last = mark.end - 1;
  const event = events[last]!;
  // The fields of an algorithm's message are not stamps, whatever their names.
  const isStamped = readerOf(picture.eventLog).words === undefined && isOwn(event);
  const stamp = isStamped ? stampOf(event) : event.clock;
  // The application stamps events only in lessons about clocks.
  if (stamp === null || !(isWhole || mark.standing === "self" || isStamped)) return null;
  if (eventClock !== null && !isStamped) return eventClockLabel(picture, mark, eventClock);
  if (isStamped || mark.isWarned)
    return monoLabel(picture, mark, clockParts(stamp, stampBefore(events, last), lanes));
  const before = events[mark.start - 1];
  const counted = countedOf(event);
  if (counted === null || Object.keys(counted).length === 0) return null;
  const parts = clockParts(counted, before === undefined ? null : countedOf(before), lanes);
  if (!isWhole || mark.standing !== "self" || event.clock === null) return monoLabel(picture, mark, parts);
  const own = clockParts(event.clock, events[last - 1]?.clock ?? null, lanes);
  return monoLabel(picture, mark, [...parts, { text: " node’s own ", isChanged: false }, ...own]);
}

/** The label of the selection has the clock of the selected event, and names it. */
function eventClockLabel(picture: Picture, mark: Dot, eventClock: EventClock): Label | null {
  const { countedOf, eventLog, lanes, selection } = picture;
  const { events } = mark.track;
  const chosen = mark.standing === "self" && selection?.kind === "event" && eventLog.event(selection.id);
  // A sign on another lane stands out too if it merges events of the past and of the future.
  const selected = chosen && chosen.node === events[mark.start]!.node && chosen;
  if (!selected && !isOneStep(mark)) return null;
  const [clock, before] = [countedOf(selected || events[mark.end - 1]!), events[mark.start - 1]];
  if (clock === null) return null;
  const parts = clockParts(clock, (before && countedOf(before)) ?? clock, lanes);
  const name = selected ? [{ text: ` ${clockWords[eventClock].name}`, isChanged: false }] : [];
  return monoLabel(picture, mark, [...parts, ...name]);
}

const isOwn = (event: RecordedEvent) => stampOf(event) !== event.clock;

/**
 * The clock to compare with. For an event that the application stamped, it is the previous nearby stamp of the
 * application.
 */
function stampBefore(events: readonly RecordedEvent[], index: number): VectorClock | null {
  if (!isOwn(events[index]!)) return events[index - 1]?.clock ?? null;
  for (let place = index - 1; place >= 0 && place > index - nearMax; place--) {
    if (isOwn(events[place]!)) return stampOf(events[place]!);
  }
  return null;
}

/** Every character of the mono font is 0.6 em wide, bold or not. */
function paintParts(picture: Picture, { colour, isMono, mark, parts }: Label, left: number, y: number): void {
  const { ctx, tokens } = picture;
  const size = smallOf(picture);
  prepareHalo(picture);
  ctx.globalAlpha = isDimmed(picture, mark) && !mark.isMatch ? 0.5 : 1;
  const each = (paint: (part: ClockPart, x: number) => void) => {
    let x = left;
    for (const part of parts) {
      ctx.font = isMono
        ? `${part.isChanged ? 800 : 450} ${size}px ${tokens.mono}`
        : `550 ${size}px ${tokens.font}`;
      paint(part, x);
      x += part.text.length * size * 0.6;
    }
  };
  // First draws borders in the background colour, so that the text is readable on lines. They come before all text,
  // because they would cover neighbouring characters.
  each((part, x) => ctx.strokeText(part.text, x, y));
  each((part, x) => {
    ctx.fillStyle = colour ?? (part.isChanged ? tokens.text : tokens.text2);
    ctx.fillText(part.text, x, y);
  });
  ctx.globalAlpha = 1;
}
