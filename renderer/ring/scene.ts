/**
 * Lays out the picture of the ring around the origin.
 *
 * While the discs of all places fit on the ring, they stand on it. With more places the ring is pale, and a lens outside
 * of it magnifies the few places that matter.
 */
import { naturalOrder } from "../../shared/trace/history.ts";

import type { Size } from "../base/ui/use-size.ts";
import { onCircle, type Point } from "../cluster/geometry.ts";
import { type Box, clipped, type Disc, placeLabels, textWidth } from "../cluster/labels.ts";

import { type Arc, arcsOf, coarse, type Move, type Step, turnOf } from "./geometry.ts";
import { spread, warpFor } from "./spread.ts";
import type { ChangeTopic, KeyTopic, RingSubject } from "./subject.ts";
import { percent } from "./words.ts";

export interface Band extends Arc {
  readonly isLoud: boolean;
}

export interface NodeDisc extends Disc {
  readonly node: string;
  readonly look: "full" | "quiet" | "passed" | "stand-in" | "down";
}

interface Note {
  readonly text: string;
  /** A node gives the note its colour. */
  readonly tone: "key" | "plain" | "down" | { readonly node: string };
  readonly beside: Disc;
  readonly isInward?: boolean;
}

type Span = Pick<Arc, "from" | "to">;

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

export interface Scene {
  readonly centre: Point;
  /** The size of type. */
  readonly unit: number;
  readonly ring: Track;
  /** `span` is the lens, and `source` the piece of the ring that it shows. */
  readonly lens: (Track & { readonly span: Span; readonly source: Span }) | null;
  /** `receiver` is the new owner of a key that moves. */
  readonly dots: readonly (Disc & { readonly receiver: string | null })[];
  readonly crowns: readonly (Point & RingSubject["leaders"][number])[];
  readonly notes: readonly (Note & Box)[];
  /** The shares of the nodes, in two columns beside the ring. */
  readonly shares: readonly (NodeDisc & { readonly text: string })[];
}

const origin: Point = { x: 0, y: 0 };
const dotsMax = 240;
/** The size of a note's type, in units. */
export const noteUnits = 0.92;

export function sceneOf(subject: RingSubject, size: Size, isLarge: boolean): Scene {
  const { width, height, em } = size;
  const side = Math.min(width, height);
  const unit = Math.min(Math.max(side / (isLarge ? 24 : 20), Math.min(em * 0.8, 13)), em * 2);
  const radius = Math.max(unit * 2, side / 2 - unit * 2.5);
  // A fifth of the ring stays free of discs, or no arc would be seen.
  const room = (Math.PI * radius * 0.8) / (subject.ring.points.length + 1);
  const parts =
    room >= Math.min(unit, em) * 0.8
      ? namedRing(subject, size, unit, radius, Math.min(unit * 1.05, room * 0.85))
      : magnifiedRing(subject, size, unit, isLarge);
  const { centre, ring, lens, warp } = parts;
  const tracks = lens === null ? [ring] : [lens, ring];
  const inner = ring.radius - unit * (lens === null ? 1.7 : 1.3);
  const crowns = subject.leaders.map((leader) => ({
    ...leader,
    ...onCircle(origin, lens === null ? inner - unit * 0.5 : ring.radius, warp(turnOf(leader.position))),
  }));
  const bounds = { x: width / 2 - centre.x, y: height / 2 - centre.y, width: width - 4, height };
  return {
    centre,
    unit,
    ring,
    lens,
    dots: lens === null || isLarge ? dotsOf(subject, inner, unit, warp) : [],
    crowns,
    notes: placeNotes(tracks, lens?.span ?? null, bounds, unit),
    shares: isLarge ? [] : sharesBeside(subject, ring, width, unit),
  };
}

type Warp = (turn: number) => number;
type Parts = Pick<Scene, "centre" | "ring" | "lens"> & { readonly warp: Warp };

/** The arcs of all nodes. Those that move are loud in the colour of their new owner, and so are those of the active node. */
function bandsOf({ ring, topic, active }: RingSubject): Band[] {
  const arcs = arcsOf(ring.points);
  if (topic.kind !== "change") return arcs.map((arc) => ({ ...arc, isLoud: arc.node === active }));
  return [
    ...arcs.filter(({ node }) => node !== topic.change.node).map((arc) => ({ ...arc, isLoud: false })),
    ...topic.moves.map(({ receiver, from, to }) => ({ node: receiver, from, to, isLoud: true })),
  ];
}

function namedRing(
  subject: RingSubject,
  size: Size,
  unit: number,
  radius: number,
  discRadius: number,
): Parts {
  const { ring, topic, down, shares } = subject;
  const key = topic.kind === "key" ? [turnOf(topic.position)] : [];
  const turns = ring.points.map(({ position }) => turnOf(position));
  const gap = Math.min((discRadius * 3) / (2 * Math.PI * radius), 0.85 / (turns.length + 1));
  const warp = warpFor([...turns, ...key], gap);
  const discs = ring.points.map(({ node, position }): NodeDisc => {
    const step = topic.kind === "key" ? topic.steps.find((each) => each.position === position) : undefined;
    const look =
      step !== undefined ? stepLook(step, down) : topic.kind === "key" ? "quiet" : placeLook(node, subject);
    return { ...onCircle(origin, radius, warp(turnOf(position))), radius: discRadius, node, look };
  });
  const along = { radius, discs };
  const notes: Note[] = [];
  let walk: Track["walk"] = null;
  if (topic.kind === "key") {
    const from = warp(key[0]!);
    walk = walkOver(
      topic.steps,
      from,
      topic.steps.map(({ position }) => warp(key[0]! + ahead(topic.position, position))),
    );
    notes.push(...walkNotes(topic, along, from, down, unit));
  } else if (topic.kind === "change") {
    const moves = topic.moves.map((move) => ({ ...move, from: warp(move.from), to: warp(move.to) }));
    notes.push(...changeNotes(topic, along, moves, unit));
  } else if (ring.virtualNodes === 1)
    notes.push(
      ...discs.map((disc): Note => ({
        text: percent(shares.get(disc.node) ?? 0),
        tone: "plain",
        beside: disc,
      })),
    );
  const bands = bandsOf(subject).map((band) => ({ ...band, from: warp(band.from), to: warp(band.to) }));
  const centre = { x: size.width / 2, y: size.height / 2 };
  return {
    centre,
    ring: { radius, thickness: discRadius * 0.85, bands, discs, walk, notes },
    lens: null,
    warp,
  };
}

/** How far clockwise a position lies from another, in turns. */
const ahead = (from: number, to: number) => (turnOf(to - from) + 1) % 1;

const stepLook = ({ node, role }: Step, down: RingSubject["down"]): NodeDisc["look"] =>
  role !== "owner" ? role : down.has(node) ? "down" : "full";

function placeLook(node: string, { topic, down }: RingSubject): NodeDisc["look"] {
  if (topic.kind !== "change" || topic.change.node !== node) return down.has(node) ? "down" : "full";
  return topic.change.kind === "leave" ? "down" : "full";
}

function walkOver(steps: readonly Step[], from: number, turns: readonly number[]): Track["walk"] {
  return { from, to: turns[steps.findLastIndex(({ role }) => role === "owner")]!, beyond: turns.at(-1)! };
}

type Along = Pick<Track, "radius" | "discs">;

function walkNotes(
  { key }: KeyTopic,
  along: Along,
  from: number,
  down: RingSubject["down"],
  unit: number,
): Note[] {
  const beside = { ...onCircle(origin, along.radius, from), radius: unit * 0.45 };
  return [
    { text: clipped(key, 12), tone: "key", beside },
    ...along.discs.flatMap((disc): Note[] => {
      if (disc.look === "down") return [{ text: down.get(disc.node) ?? "", tone: "down", beside: disc }];
      return disc.look === "stand-in" ? [{ text: "stand-in", tone: "plain", beside: disc }] : [];
    }),
  ];
}

const notedMovesMax = 3;

const owning = (node: string) => `${clipped(node, 10)}’s`;

function changeNotes({ change }: ChangeTopic, along: Along, moves: readonly Move[], unit: number): Note[] {
  const isJoin = change.kind === "join";
  const own = along.discs.find(({ node }) => node === change.node)!;
  const longest = moves.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, notedMovesMax);
  return [
    { text: isJoin ? "new" : "leaves", tone: isJoin ? { node: change.node } : "down", beside: own },
    ...longest.map(({ node, receiver, from, to }) => ({
      text: isJoin ? `was ${owning(node)}` : `now ${owning(receiver)}`,
      tone: { node: receiver },
      beside: { ...onCircle(origin, along.radius, (from + to) / 2), radius: unit * 0.6 },
    })),
  ];
}

/** The small ring is turned so that the lens is at the top. The large one stands still, and has room all round. */
function magnifiedRing(subject: RingSubject, { width, height }: Size, unit: number, isLarge: boolean): Parts {
  const gap = unit * 2.9;
  const hasLens = subject.topic.kind !== "strong";
  const above = hasLens ? gap + unit * (subject.topic.kind === "change" ? 2.5 : 1.3) : unit * 1.3;
  const isAllRound = isLarge && subject.topic.kind === "key";
  const below = isAllRound ? above : unit * (subject.leaders.length > 0 ? 1.2 : 0.7);
  const beside = isAllRound ? above : unit * 4.5;
  const radius = Math.max(unit * 2, Math.min((height - above - below) / 2, width / 2 - beside));
  const shown = hasLens ? magnified(subject) : null;
  const middle = shown === null ? 0 : shown.start + shown.turns.at(-1)! / 2;
  const turned = isAllRound ? 0 : -middle;
  const cells = Math.round((2 * Math.PI * radius) / (unit * 0.36));
  const exact = bandsOf(subject);
  const bands = (
    exact.length <= cells ? exact : coarse(exact, cells, ({ node, isLoud }) => `${isLoud} ${node}`)
  ).map((band) => ({ ...band, from: band.from + turned, to: band.to + turned }));
  return {
    centre: { x: width / 2, y: (height + above - below) / 2 },
    ring: { radius, thickness: unit * 0.7, bands, discs: [], walk: null, notes: [] },
    lens: shown === null ? null : lensOf(subject, shown, radius + gap, middle + turned, unit),
    warp: (turn) => turn + turned,
  };
}

/** Neighbouring places, and how far each lies after `start`. */
interface Magnified {
  readonly start: number;
  readonly steps: readonly Step[];
  readonly turns: readonly number[];
}

const piecePlaces = 5;
/** The room of a disc on the walk, in radii: enough that the line shows between two. */
const walkPitch = 2.9;

const seenFrom = (position: number, steps: readonly Step[]) => ({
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
  return seenFrom(
    piece[0]!.position,
    piece.map((point) => ({ ...point, role: "owner" })),
  );
}

function lensOf(
  subject: RingSubject,
  shown: Magnified,
  radius: number,
  middle: number,
  unit: number,
): Scene["lens"] {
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
  const wanted = [...(isWalk ? [0] : []), ...shown.turns].map(
    (turn) => middle + (turn / (whole || 1) - 0.5) * 2 * half,
  );
  const placed = spread(wanted, widths, middle - half, middle + half);
  const turns = placed.slice(isWalk ? 1 : 0);
  const discs = steps.map((step, i): NodeDisc => {
    const look = isWalk ? stepLook(step, down) : placeLook(step.node, subject);
    return { ...onCircle(origin, radius, turns[i]!), radius: radii[i]!, node: step.node, look };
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
    const arc = { node, from: turns[i - 1] ?? span.from, to: turns[i]!, isLoud: node === active };
    if (topic.kind !== "change") return { ...arc, giver: node };
    const [giver, receiver] = [topic.before, topic.after].map((ring) => ring.ownersAt(position, 1)[0]!);
    return { ...arc, giver: giver!, node: receiver!, isLoud: giver !== receiver };
  });
  const moves = arcs
    .filter(({ isLoud }) => isLoud)
    .map((arc) => ({ ...arc, node: arc.giver, receiver: arc.node }));
  const [name, ...ofMoves] = topic.kind === "change" ? changeNotes(topic, frame, moves, unit) : [];
  const notes = name === undefined ? [] : [name, ...ofMoves.map((note) => ({ ...note, isInward: true }))];
  return { ...frame, thickness: unit * 0.55, bands: arcs, walk: null, notes };
}

/** On a long walk the places that are passed over shrink to beads first, and then all discs shrink. */
function discRadii(steps: readonly Step[], unit: number, lengthMax: number): number[] {
  const sized = (passed: number) =>
    steps.map(({ role }) => unit * (role === "passed" ? passed : role === "stand-in" ? 0.85 : 1));
  const lengthOf = (radii: readonly number[]) =>
    radii.reduce((sum, radius) => sum + radius * walkPitch, unit * 1.4);
  if (lengthOf(sized(0.68)) <= lengthMax) return sized(0.68);
  const beads = sized(0.22);
  return beads.map((radius) => radius * Math.min(1, lengthMax / lengthOf(beads)));
}

function dotsOf({ dots, topic }: RingSubject, radius: number, unit: number, warp: Warp): Scene["dots"] {
  const drawn = dots.slice(0, dotsMax).filter((dot) => topic.kind !== "key" || dot !== topic.position);
  const size = unit * (drawn.length > 60 ? 0.15 : 0.25);
  return drawn.map((position, index) => {
    const [old, now] =
      topic.kind === "change" ? [topic.before, topic.after].map((ring) => ring.ownersAt(position, 1)[0]) : [];
    const receiver = old === now ? null : (now ?? null);
    // Many dots stand in three rows, so that neighbours do not hide each other.
    const inward = drawn.length > 30 ? (index % 3) * size * 2.6 : 0;
    const at = onCircle(origin, radius - inward, warp(turnOf(position)));
    return { ...at, radius: receiver === null ? size : size * 1.45, receiver };
  });
}

function placeNotes(
  tracks: readonly Track[],
  lensSpan: Span | null,
  bounds: Box,
  unit: number,
): Scene["notes"] {
  const avoided = tracks.flatMap(({ radius, thickness, discs }, index) => {
    const { from, to } = index === 0 && lensSpan !== null ? lensSpan : { from: 0, to: 1 };
    const count = Math.ceil(((to - from) * 2 * Math.PI * radius) / unit);
    const beads = Array.from({ length: count + 1 }, (_, i) =>
      onCircle(origin, radius, from + ((to - from) * i) / count),
    );
    return [...discs, ...beads.map((bead) => ({ ...bead, radius: thickness / 2 }))];
  });
  const wishes = tracks
    .flatMap(({ notes }) => notes)
    .map((note) => {
      const { beside } = note;
      const sign = note.isInward === true ? -1 : 1;
      const texts = note.tone === "key" ? [note.text, clipped(note.text, 6)] : [note.text];
      const forms = texts.map((text) => ({
        ...note,
        text,
        width: textWidth(text, unit * noteUnits),
        height: unit,
      }));
      return { beside, towards: { x: sign * beside.x, y: sign * beside.y }, forms, reaches: [1, 2.5, 4] };
    });
  return placeLabels(wishes, avoided, bounds, unit * 0.25).filter((note) => note !== null);
}

const listedSharesMax = 10;

function sharesBeside(subject: RingSubject, ring: Track, width: number, unit: number): Scene["shares"] {
  const nodes = subject.ring.nodes.toSorted(naturalOrder);
  const edge = ring.radius + unit * (ring.discs.length > 0 ? 1.2 : 0.6);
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
