/** The network of a shot as a graph: the links that work, and the place of each node in a picture. */
import type { LinksOptions } from "../../scenario/schema/figures.ts";
import { type Box, onCircle, type Point } from "../../../../pictures/drawing/shapes.ts";
import { modelAt } from "../../../../trace/state/model.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import type { Actor } from "./cast.ts";

export type Link = readonly [Actor, Actor];

/** A link works when both its nodes run and messages pass in both directions, because Raft needs the answers too. */
export function linksIn({ eventLog }: Shot, cast: readonly Actor[]): Link[] {
  const { partition, links } = modelAt(eventLog, null);
  const isOpen = (pair: string) =>
    partition?.cut.includes(pair) !== true && links.get(pair)?.["blocked"] !== true;
  const running = cast.filter(({ isDown }) => !isDown);
  return running
    .flatMap((one, place) => running.slice(place + 1).map((other): Link => [one, other]))
    .filter(([a, b]) => isOpen(`${a.node}>${b.node}`) && isOpen(`${b.node}>${a.node}`));
}

/** The places are stretched until the outermost nodes stand on the edges of the room. */
export function placesIn(room: Box, cast: readonly Actor[], places: LinksOptions["places"] = {}): Point[] {
  const given = cast.flatMap(({ node }) => (Object.hasOwn(places, node) ? [places[node]!] : []));
  const points =
    given.length === cast.length ? given : cast.map((_, place) => onCircle([0, 0], 1, place / cast.length));
  const stretched = (axis: 0 | 1, low: number, high: number) => {
    const values = points.map((point) => point[axis]);
    const [least, span] = [Math.min(...values), Math.max(...values) - Math.min(...values)];
    return values.map((value) => low + (high - low) * (span < 1e-9 ? 0.5 : (value - least) / span));
  };
  const downs = stretched(1, room.top, room.bottom);
  return stretched(0, room.left, room.right).map((across, place) => [across, downs[place]!]);
}
