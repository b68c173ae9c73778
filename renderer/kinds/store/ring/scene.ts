/** Lays out the picture of the ring around the origin. It is magnified when the discs of all places do not fit on it. */
import { naturalOrder } from "../../../../shared/trace/event-log.ts";
import type { Size } from "../../../base/ui/use-size.ts";
import type { Point } from "../../../cluster/geometry.ts";
import { type Box, type Disc, textWidth, placeAll } from "../../../cluster/labels.ts";
import { turnOf } from "../../../../shared/kinds/store/ring/arcs.ts";
import { magnifiedRing } from "./magnified-ring.ts";
import { namedRing } from "./named-ring.ts";
import type { RingSubject } from "./subject.ts";
import { type Lens, type NodeDisc, type Note, placeLook, pointAt, type Span, type Track } from "./track.ts";
import {
  dotsMax,
  dotsOfProgress,
  placeKeys,
  type RingDot,
} from "../../../../shared/kinds/store/layout/ring.ts";
import { percent } from "../../../../shared/text/phrases.ts";

export interface Scene {
  readonly centre: Point;
  /** The size of type. */
  readonly unit: number;
  readonly ring: Track;
  readonly lens: Lens | null;
  readonly dots: readonly (Disc & Pick<RingDot, "move">)[];
  /** Whether the arc of each dot can be seen, and the view has room to say which keys they are. */
  readonly isCountable: boolean;
  readonly crowns: readonly (Point & RingSubject["leaders"][number])[];
  readonly notes: readonly (Note & Box)[];
  /** The shares of the nodes, in two columns beside the ring. */
  readonly shares: readonly (NodeDisc & { readonly text: string })[];
}

/** The size of a note's type, as a share of its height. */
export const noteUnits = 0.92;

export function sceneOf(subject: RingSubject, size: Size, isLarge: boolean): Scene {
  const { width, height, em } = size;
  const side = Math.min(width, height);
  const unit = Math.min(Math.max(side / (isLarge ? 24 : 20), Math.min(em * 0.8, 13)), em * 2);
  const beside = unit * (subject.topic.kind === "change" && isLarge ? 4.6 : 2.5);
  const radius = Math.max(unit * 2, Math.min(height / 2 - unit * 2.3, width / 2 - beside));
  // A fifth of the ring stays free of discs, or no arc would be seen.
  const room = (Math.PI * radius * 0.8) / (subject.ring.points.length + 1);
  const parts =
    room >= Math.min(unit, em) * 0.8
      ? namedRing(subject, size, unit, radius, Math.min(unit * 1.05, room * 0.85))
      : magnifiedRing(subject, size, unit, isLarge);
  const { centre, ring, lens, turned } = parts;

  const areDiscsOnRing = lens === null && ring.radius === radius;
  const inner = ring.radius - unit * (areDiscsOnRing ? 1.7 : 1.15);
  const crowns = subject.leaders.map((leader) => ({
    ...leader,
    ...pointAt(lens === null ? inner - unit * 0.5 : ring.radius, turnOf(leader.position) + turned),
  }));
  // A small ring that has given up room to a lens or to its discs needs the rest for the words in its middle.
  const hasDots = isLarge || areDiscsOnRing;
  const dots = hasDots ? placeDots(dotsOf(subject), inner, unit, turned) : [];
  const bounds = { x: width / 2 - centre.x, y: height / 2 - centre.y, width: width - 4, height };
  return {
    centre,
    unit,
    ring,
    lens,
    dots,
    isCountable: lens === null && isLarge,
    crowns,
    notes: placeNotes(ring, lens, dots, bounds, unit),
    shares: isLarge ? [] : sharesBeside(subject, ring, width, unit),
  };
}

/** Clockwise. In a what-if, the keys that move are those with a new first owner. */
function dotsOf({ dots, topic }: RingSubject): RingDot[] {
  if (topic.kind === "change" && topic.progress !== undefined) return dotsOfProgress(topic.progress);
  const drawn = dots.slice(0, dotsMax).filter((dot) => topic.kind !== "key" || dot !== topic.position);
  return drawn
    .sort((a, b) => a - b)
    .map((position) => {
      const [old, now] =
        topic.kind === "change"
          ? [topic.before, topic.after].map((ring) => ring.ownersAt(position, 1)[0])
          : [];
      return { position, move: old === now ? null : { receiver: now!, stage: "moved" } };
    });
}

function placeDots(dots: readonly RingDot[], radius: number, unit: number, turned: number): Scene["dots"] {
  const size = unit * (dots.length > 60 ? 0.15 : 0.25);
  const turns = dots.map(({ position }) => turnOf(position) + turned);
  // Few dots keep to two rows, which leaves more room for the words in the middle.
  const places = placeKeys(turns, [0, 0], radius, size * 2.8, dots.length > 30 ? 3 : 2);
  return dots.map(({ move }, index) => {
    const [x, y] = places[index]!;
    return { x, y, radius: move === null ? size : size * 1.45, move };
  });
}

function placeNotes(
  ring: Track,
  lens: Lens | null,
  dots: readonly Disc[],
  bounds: Box,
  unit: number,
): Scene["notes"] {
  const covered = ({ radius, thickness, discs }: Track, { from, to }: Span): Disc[] => {
    const count = Math.ceil(((to - from) * 2 * Math.PI * radius) / unit);
    const beads = Array.from({ length: count + 1 }, (_, i) =>
      pointAt(radius, from + ((to - from) * i) / count),
    );
    return [...discs, ...beads.map((bead) => ({ ...bead, radius: thickness * 0.7 }))];
  };
  const avoided = [
    ...dots,
    ...covered(ring, { from: 0, to: 1 }),
    ...(lens === null ? [] : covered(lens, lens.span)),
  ];
  const wishes = (lens ?? ring).notes.map((note) => {
    const { beside } = note;
    const sign = note.isInward === true ? -1 : 1;
    const texts = note.shorter === undefined ? [note.text] : [note.text, note.shorter];
    const forms = [unit, Math.max(unit * 0.6, Math.min(unit, 11))].flatMap((height) =>
      texts.map((text) => ({ ...note, text, width: textWidth(text, height * noteUnits), height })),
    );
    return { beside, towards: { x: sign * beside.x, y: sign * beside.y }, forms, reaches: [1, 2.5, 4] };
  });
  return placeAll(wishes, avoided, bounds, unit * 0.25).filter((note) => note !== null);
}

const listedSharesMax = 10;

function sharesBeside(subject: RingSubject, ring: Track, width: number, unit: number): Scene["shares"] {
  const nodes = subject.ring.nodes.toSorted(naturalOrder);
  const edge = Math.max(
    ring.radius + unit * 0.6,
    ...ring.discs.map(({ x, y }) => Math.hypot(x, y) + unit * 1.2),
  );
  const isWanted = subject.topic.kind === "nodes" && ring.notes.length === 0;
  if (!isWanted || nodes.length > listedSharesMax || width / 2 - edge < unit * 4.6) return [];
  const perColumn = Math.ceil(nodes.length / 2);
  const middle = (edge + Math.min(width / 2, edge + unit * 7)) / 2;
  return nodes.map((node, index) => ({
    x: (index < perColumn ? -middle : middle) - unit * 1.4,
    y: ((index % perColumn) - (perColumn - 1) / 2) * unit * 1.9 + unit,
    radius: unit * 0.72,
    node,
    look: placeLook(node, subject),
    text: percent(subject.shares.get(node) ?? 0),
  }));
}
