/** The ring of many places: it is pale, and a lens outside of it magnifies the few places that matter. */
import type { Size } from "../../../base/ui/use-size.ts";
import { coarse, type WalkStep, turnOf } from "../../../../shared/kinds/store/ring/arcs.ts";
import type { Band } from "../../../../shared/kinds/store/ring/change.ts";
import { spread } from "../../../../shared/pictures/drawing/spread.ts";
import { memoise } from "../../../../shared/memoise.ts";
import type { RingSubject } from "./subject.ts";
import {
  ahead,
  bandsOf,
  changeNotes,
  type Lens,
  type NodeDisc,
  placeLook,
  pointAt,
  stepLook,
  type Tracks,
  walkNotes,
  walkOver,
} from "./track.ts";

/** The ring is turned so that the lens is at the top, unless it is so large that the lens has room all round. */
export function magnifiedRing(
  subject: RingSubject,
  { width, height, em }: Size,
  unit: number,
  isLarge: boolean,
): Tracks {
  const gap = unit * 2.9;
  const hasLens = subject.topic.kind !== "strong";
  const above = hasLens ? gap + unit * (subject.topic.kind === "change" ? 2.4 : 1.3) : unit * 1.3;
  const isAllRound = isLarge && subject.topic.kind === "key" && Math.min(width, height) > em * 34;
  const below = isAllRound ? above : unit * (subject.leaders.length > 0 ? 1.2 : 0.7);
  const beside = isAllRound ? above : unit * 4.5;
  const radius = Math.max(unit * 2, Math.min((height - above - below) / 2, width / 2 - beside));
  const shown = hasLens ? magnified(subject) : null;
  const middle = shown === null ? 0 : shown.start + shown.turns.at(-1)! / 2;
  const turned = isAllRound ? 0 : -middle;
  const cells = Math.round((2 * Math.PI * radius) / (unit * 0.36));
  const bands = coarseBands(subject, cells).map((band) => ({
    ...band,
    from: band.from + turned,
    to: band.to + turned,
  }));
  return {
    centre: { x: width / 2, y: (height + above - below) / 2 },
    ring: { radius, thickness: unit * 0.7, bands, discs: [], walk: null, notes: [] },
    lens: shown === null ? null : lensOf(subject, shown, radius + gap, middle + turned, unit),
    turned,
  };
}

const keptBands = memoise((_ring: RingSubject["ring"]) => new Map<string, readonly Band[]>());
const keptMax = 8;

/** The last results are kept, because thousands of arcs take longer than a frame, and they seldom change. */
function coarseBands(subject: RingSubject, cells: number): readonly Band[] {
  const { ring, active, topic } = subject;
  const kept = keptBands(ring);
  const name = JSON.stringify([active, topic.kind === "change" && topic.change, cells]);
  if (!kept.has(name)) {
    if (kept.size >= keptMax) kept.clear();
    const exact = bandsOf(subject);
    kept.set(
      name,
      exact.length <= cells
        ? exact
        : coarse(exact, cells, ({ node, isHighlighted }) => `${isHighlighted} ${node}`),
    );
  }
  return kept.get(name)!;
}

/** Neighbouring places, and how far each lies after `start`. */
interface Magnified {
  readonly start: number;
  readonly steps: readonly WalkStep[];
  readonly turns: readonly number[];
}

const piecePlaces = 5;
/** The room of a disc on the walk, in radii: enough that the line shows between two. */
const walkPitch = 2.9;

const seenFrom = (position: number, steps: readonly WalkStep[]) => ({
  start: turnOf(position),
  steps,
  turns: steps.map((step) => ahead(position, step.position)),
});

/** The walk from the key. Without one, a piece with many different nodes, around a place of the node in question. */
function magnified({ ring: { points }, topic, active }: RingSubject): Magnified {
  if (topic.kind === "key") {
    // The places between the stand-ins would be the larger part, and explain nothing. A dashed line stands for them.
    const last = topic.steps.findLastIndex(({ role }) => role === "owner");
    return seenFrom(
      topic.position,
      topic.steps.filter(({ role }, index) => index <= last || role === "stand-in"),
    );
  }
  const wanted = topic.kind === "change" ? topic.change.node : active;
  const count = Math.min(piecePlaces, points.length);
  const pieces = points
    .slice(0, 400)
    .map((_, first) => Array.from({ length: count }, (_unused, i) => points[(first + i) % points.length]!))
    .filter((piece) => wanted === null || piece[Math.floor(count / 2)]!.node === wanted);
  const variety = (piece: readonly { node: string }[]) =>
    new Set(piece.map(({ node }) => node)).size - piece.filter(({ node }) => node === wanted).length * count;
  const first = points.findIndex(({ node }) => node === wanted) - Math.floor(count / 2) + points.length;
  const fallback = Array.from({ length: count }, (_, i) => points[(first + i) % points.length]!);
  const piece = pieces.reduce(
    (best, other) => (variety(other) > variety(best) ? other : best),
    pieces[0] ?? fallback,
  );
  // The arc that moves needs the room of one place for its note.
  const shown = topic.kind === "change" ? piece.slice(1) : piece;
  return seenFrom(
    shown[0]!.position,
    shown.map((point) => ({ ...point, role: "owner" })),
  );
}

function lensOf(subject: RingSubject, shown: Magnified, radius: number, middle: number, unit: number): Lens {
  const { topic, down, active } = subject;
  const { steps } = shown;
  const isWalk = topic.kind === "key";
  const round = 2 * Math.PI * radius;
  const radii = discRadii(steps, unit, round * 0.36);
  const widths = [
    ...(isWalk ? [unit * 1.4] : []),
    ...radii.map((each) => each * (isWalk ? walkPitch : 3.6)),
  ].map((each) => each / round);
  const needed = widths.reduce((sum, each) => sum + each, 0);
  const half = Math.max(needed, Math.min(0.29, (unit * 19) / round)) / 2;
  const whole = shown.turns.at(-1)!;
  // All spare room goes to the arc that moves, which is the first one.
  const stops = topic.kind === "change" ? shown.turns.map((turn) => Math.sign(turn) * whole) : shown.turns;
  const wanted = [...(isWalk ? [0] : []), ...stops].map(
    (turn) => middle + (turn / (whole || 1) - 0.5) * 2 * half,
  );
  const placed = spread(wanted, widths, middle - half, middle + half);
  const turns = placed.slice(isWalk ? 1 : 0);
  const discs = steps.map((step, i): NodeDisc => {
    const look = isWalk ? stepLook(step, down) : placeLook(step.node, subject);
    return {
      ...pointAt(radius, turns[i]!),
      radius: radii[i]!,
      node: step.node,
      look,
      isDown: down.has(step.node),
    };
  });
  const overhang = (unit * (isWalk ? 1.3 : 0.4)) / round;
  const span = { from: middle - half - overhang, to: middle + half + overhang };
  const reach = Math.max(whole, (unit * 1.2) / round) / 2;
  const frame = { radius, discs, span, source: { from: middle - reach, to: middle + reach } };
  if (isWalk) {
    const notes = walkNotes(topic, frame, placed[0]!, down, unit).map((note) => ({
      ...note,
      isInward: note.tone !== "key",
    }));
    return { ...frame, thickness: unit * 0.32, bands: [], walk: walkOver(steps, placed[0]!, turns), notes };
  }
  const arcs = steps.map(({ node, position }, i) => {
    const arc = { node, from: turns[i - 1] ?? span.from, to: turns[i]!, isHighlighted: node === active };
    if (topic.kind !== "change") return { ...arc, giver: node };
    const [giver, receiver] = [topic.before, topic.after].map((ring) => ring.ownersAt(position, 1)[0]!);
    return { ...arc, giver: giver!, node: receiver!, isHighlighted: giver !== receiver };
  });
  const moves = arcs
    .filter(({ isHighlighted }) => isHighlighted)
    .map((arc) => ({ ...arc, node: arc.giver, receiver: arc.node }));
  const notes = topic.kind === "change" ? changeNotes(topic, frame, moves, unit) : [];
  return { ...frame, thickness: unit * 0.55, bands: arcs, walk: null, notes };
}

/** On a long walk the places that are passed over shrink to beads first, and then all discs shrink. */
function discRadii(steps: readonly WalkStep[], unit: number, lengthMax: number): number[] {
  const sized = (passed: number) =>
    steps.map(({ role }) => unit * (role === "passed" ? passed : role === "stand-in" ? 0.85 : 1));
  const lengthOf = (radii: readonly number[]) =>
    radii.reduce((sum, radius) => sum + radius * walkPitch, unit * 1.4);
  if (lengthOf(sized(0.68)) <= lengthMax) return sized(0.68);
  const beads = sized(0.22);
  return beads.map((radius) => radius * Math.min(1, lengthMax / lengthOf(beads)));
}
