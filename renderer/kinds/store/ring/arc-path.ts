import type { Arc } from "../../../../shared/kinds/store/ring/arcs.ts";

/** SVG path of a part of a circle around the origin. */
export function arcPath({ from, to }: Pick<Arc, "from" | "to">, radius: number): string {
  // One arc command cannot draw a whole circle.
  const stops = to - from > 0.5 ? [(from + to) / 2, to] : [to];
  const size = fixed(radius);
  return `M${at(radius, from)}${stops.map((turn) => `A${size},${size} 0 0 1 ${at(radius, turn)}`).join("")}`;
}

function at(radius: number, turn: number): string {
  const angle = turn * 2 * Math.PI;
  return `${fixed(radius * Math.sin(angle))},${fixed(-radius * Math.cos(angle))}`;
}

const fixed = (value: number): string => String(Math.round(value * 100) / 100);
