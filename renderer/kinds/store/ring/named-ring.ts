/** The ring of few places: each has its disc on the ring itself. */
import type { Size } from "../../../base/ui/use-size.ts";
import { turnOf } from "../../../../shared/kinds/store/ring/arcs.ts";
import type { RingSubject } from "./subject.ts";
import {
  ahead,
  bandsOf,
  changeNotes,
  type NodeDisc,
  type Note,
  placeLook,
  pointAt,
  stepLook,
  type Track,
  type Tracks,
  walkNotes,
  walkOver,
} from "./track.ts";
import { percent } from "../../../../shared/text/phrases.ts";
import { spreadOnRing } from "../../../../shared/kinds/store/layout/ring.ts";

export function namedRing(
  subject: RingSubject,
  size: Size,
  unit: number,
  radius: number,
  discRadius: number,
): Tracks {
  const { ring, topic, down, shares } = subject;
  const warp = spreadOnRing(
    [...ring.points, ...(topic.kind === "key" ? [topic] : [])],
    radius,
    discRadius * 3,
  );
  const discs = ring.points.map(({ node, position }): NodeDisc => {
    const step = topic.kind === "key" ? topic.steps.find((each) => each.position === position) : undefined;
    const look =
      step !== undefined ? stepLook(step, down) : topic.kind === "key" ? "quiet" : placeLook(node, subject);
    return { ...pointAt(radius, warp(turnOf(position))), radius: discRadius, node, look };
  });
  const along = { radius, discs };
  const notes: Note[] = [];
  let walk: Track["walk"] = null;
  if (topic.kind === "key") {
    const key = turnOf(topic.position);
    const from = warp(key);
    walk = walkOver(
      topic.steps,
      from,
      topic.steps.map(({ position }) => warp(key + ahead(topic.position, position))),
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
