/** What is drawn along a circle, for the ring itself and for the lens: arcs, discs, the walk and notes. */
import { onCircle } from "../../../../shared/pictures/drawing/shapes.ts";
import { distance, type Point } from "../../../cluster/geometry.ts";
import { ellipsise, abbreviate } from "../../../../shared/text/abbreviate.ts";
import type { Disc } from "../../../cluster/labels.ts";
import {
  type Arc,
  arcsOf,
  type Move,
  type WalkStep,
  turnOf,
} from "../../../../shared/kinds/store/ring/arcs.ts";
import { isAborted } from "../../../../shared/kinds/store/ring/change.ts";
import { roleIn } from "../../../../shared/kinds/store/trace/ring/words.ts";
import type { ChangeTopic, KeyTopic, RingSubject } from "./subject.ts";
import { short } from "../../../../shared/pictures/drawing/path.ts";
import { type Band, bandsOfChange } from "../../../../shared/kinds/store/ring/change.ts";
import { statusLabel } from "../../../../shared/trace/faults/labels.ts";

export interface NodeDisc extends Disc {
  readonly node: string;
  readonly look: "full" | "quiet" | "passed" | "stand-in" | "down";
  /** Whatever its part in the picture is, a node that does not run is grey. */
  readonly isDown?: boolean;
  /** The turn of its place, if the disc stands outside the ring. */
  readonly pinnedAt?: number;
}

export interface Note {
  readonly text: string;
  /** For when the text has no room. */
  readonly shorter?: string;
  /** A node gives the note its colour. */
  readonly tone: "key" | "plain" | "down" | { readonly node: string };
  readonly beside: Disc;
  readonly isInward?: boolean;
}

export type Span = Pick<Arc, "from" | "to">;

/** What is drawn along one circle: the ring itself, or the lens. */
export interface Track {
  readonly radius: number;
  readonly thickness: number;
  readonly bands: readonly Band[];
  readonly discs: readonly NodeDisc[];
  /** From the key to its last owner, and from there to the last stand-in. */
  readonly walk: (Span & { readonly beyond: number }) | null;
  readonly notes: readonly Note[];
}

export interface Lens extends Track {
  readonly span: Span;
  /** The piece of the ring that it shows. */
  readonly source: Span;
}

export interface Tracks {
  readonly centre: Point;
  readonly ring: Track;
  readonly lens: Lens | null;
  /** How far the whole ring is turned. */
  readonly turned: number;
}

/** The point of a circle around the origin. */
export function pointAt(radius: number, turn: number): Point {
  const [x, y] = onCircle([0, 0], radius, turn);
  return { x, y };
}

/** SVG path of a part of a circle around the origin. */
export function arcPath({ from, to }: Span, radius: number): string {
  const at = (turn: number) => onCircle([0, 0], radius, turn).map(short).join();
  // One arc command cannot draw a whole circle.
  const stops = to - from > 0.5 ? [(from + to) / 2, to] : [to];
  return `M${at(from)}${stops.map((turn) => `A${short(radius)},${short(radius)} 0 0 1 ${at(turn)}`).join("")}`;
}

/** The arcs of all nodes. Those that move are loud in the colour of their new owner, and so are those of the active node. */
export function bandsOf({ ring, topic, active }: RingSubject): Band[] {
  if (topic.kind === "change") return bandsOfChange(topic);
  return arcsOf(ring.points).map((arc) => ({ ...arc, isHighlighted: arc.node === active }));
}

/** How far clockwise a position lies from another, in turns. */
export const ahead = (from: number, to: number) => (turnOf(to - from) + 1) % 1;

export const stepLook = ({ node, role }: WalkStep, down: RingSubject["down"]): NodeDisc["look"] =>
  role !== "owner" ? role : down.has(node) ? "down" : "full";

export function placeLook(node: string, { topic, down }: RingSubject): NodeDisc["look"] {
  if (topic.kind !== "change" || topic.change.node !== node) return down.has(node) ? "down" : "full";
  return topic.change.kind === "leave" ? "down" : "full";
}

export function walkOver(steps: readonly WalkStep[], from: number, turns: readonly number[]): Track["walk"] {
  return { from, to: turns[steps.findLastIndex(({ role }) => role === "owner")]!, beyond: turns.at(-1)! };
}

type Along = Pick<Track, "radius" | "discs">;

/** The dot of the followed key. Where a disc would cover it, it lies just inside the ring. */
export function keyDisc({ radius, discs }: Along, turn: number, unit: number): Disc {
  const size = unit * 0.45;
  const cover = discs.find((disc) => distance(disc, pointAt(radius, turn)) < disc.radius + size / 2);
  return { ...pointAt(radius - (cover === undefined ? 0 : cover.radius + size), turn), radius: size };
}

export function walkNotes(
  { key, others = [] }: KeyTopic,
  along: Along,
  from: number,
  down: RingSubject["down"],
  unit: number,
): Note[] {
  const beside = keyDisc(along, from, unit);
  return [
    { text: abbreviate(key, others, 14), shorter: abbreviate(key, others, 7), tone: "key", beside },
    ...along.discs.flatMap((disc): Note[] => {
      const isStandIn = disc.look === "stand-in";
      if (disc.look === "down" || (isStandIn && down.has(disc.node)))
        return [{ text: statusLabel(down.get(disc.node) ?? ""), tone: "down", beside: disc }];
      return isStandIn ? [{ text: "hint", tone: "plain", beside: disc }] : [];
    }),
  ];
}

const notedMovesMax = 3;

const owning = (node: string) => `${ellipsise(node, 10)}’s`;

export function changeNotes(
  { change, progress }: ChangeTopic,
  along: Along,
  moves: readonly Move[],
  unit: number,
): Note[] {
  const isJoin = change.kind === "join";
  const [was, now] = progress?.hasSwitched === false ? ["still", "soon"] : ["was", "now"];
  // The arcs of an aborted change do not move.
  const notedMax = isAborted(change) ? 0 : notedMovesMax;
  const own = along.discs.find(({ node }) => node === change.node)!;
  const longest = moves.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, notedMax);
  return [
    { text: roleIn(change), tone: isJoin ? { node: change.node } : "down", beside: own },
    ...longest.map(({ node, receiver, from, to }) => ({
      text: isJoin ? `${was} ${owning(node)}` : `${now} ${owning(receiver)}`,
      tone: { node: receiver },
      beside: { ...pointAt(along.radius, (from + to) / 2), radius: unit * 0.6 },
    })),
  ];
}
