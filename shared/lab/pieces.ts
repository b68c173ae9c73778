/** Cuts pieces out of a session for `events.piece`: from one keyframe to the next, with the state before them. */
import type { CommandResults } from "../contract/contract.ts";
import type { TimeMs } from "../ids.ts";
import type { RecordedEvent } from "../events/event.ts";
import { Keyframes, type PieceStart } from "../trace/state/keyframes.ts";

type Piece = CommandResults["events.piece"] & { start: PieceStart | null };

export interface Paged {
  /** The highest id. */
  readonly last: number;
  page(after: number, limit: number): RecordedEvent[];
}

const pieceEventsMax = 20_000;

/** This many events take some 10 ms. */
const stepEvents = 1_000;

export function pieceAround(session: Paged, keyframes: Pick<Keyframes, "around">, at: TimeMs): Piece {
  const steps = stepsToPieceAround(session, keyframes, at);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/**
 * Yields after each step of the work. Keyframes are far apart after they were thinned, and where
 * a very late event has made some invalid. The state near the moment is then folded from the keyframe before it.
 */
export function* stepsToPieceAround(
  session: Paged,
  keyframes: Pick<Keyframes, "around">,
  at: TimeMs,
): Generator<void, Piece> {
  const [{ start, next }, { last }] = [keyframes.around(at), session];
  const from = start?.keyframe.from ?? 1;
  const end = Math.min(next - 1, last, from - 1 + pieceEventsMax);
  const isCut = end < Math.min(next - 1, last) && session.page(end - 1, 1)[0]!.at <= at;
  if (!isCut) return { events: session.page(from - 1, end - from + 1), last, start };
  const folded = Keyframes.resuming(start);
  for (let after = from - 1; ; after += stepEvents) {
    const page = session.page(after, stepEvents);
    const later = page.findIndex((event) => event.at > at);
    folded.take(later === -1 ? page : page.slice(0, later));
    if (later === -1 && after + stepEvents < last) yield;
    else {
      const near = folded.newest();
      return { ...near, events: near.events.concat(later === -1 ? [] : page.slice(later)), last };
    }
  }
}

/** The events before the id `end`. Without a keyframe near enough, the piece has no state. */
export function pieceBefore(session: Paged, keyframes: Pick<Keyframes, "before"> | null, end: number): Piece {
  const keyframe = keyframes?.before(end) ?? null;
  const from = keyframe?.from ?? 1;
  const isWhole = end - from <= pieceEventsMax;
  const after = isWhole ? from - 1 : end - 1 - pieceEventsMax;
  const start: PieceStart | null = keyframe !== null && isWhole ? { keyframe, opening: null } : null;
  return { events: session.page(after, end - 1 - after), last: session.last, start };
}
