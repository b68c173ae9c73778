/** The signs of operations for use in text: PUT ▲, GET ●, DELETE ▼, membership ■, others ◆. */
import { type EventOperation, operations } from "../../../shared/events/event.ts";
import { traceGlyph } from "./glyphs.ts";

interface Props {
  readonly op: EventOperation;
  readonly size?: string;
  /** True to use the colour of the surrounding text, for backgrounds on which the operation's colour is not visible. */
  readonly plain?: boolean;
}

/** The sign of an operation, with the same shape and colour as on the timeline. */
export function Sign({ op, size = "0.85em", plain = false }: Props) {
  return (
    <svg width={size} height={size} viewBox="-6 -6 12 12" aria-hidden="true" style={{ flex: "none" }}>
      <path d={paths.get(op)} fill={plain ? "currentColor" : `var(--lc-${op})`} />
    </svg>
  );
}

const paths: ReadonlyMap<EventOperation, string> = new Map(operations.map((op) => [op, svgPathOf(op)]));

/** Converts the canvas shapes to an SVG path. */
function svgPathOf(op: EventOperation): string {
  const parts: string[] = [];
  const pen = {
    moveTo: (x: number, y: number) => parts.push(`M${x} ${y}`),
    lineTo: (x: number, y: number) => parts.push(`L${x} ${y}`),
    closePath: () => parts.push("Z"),
    rect: (x: number, y: number, width: number, height: number) =>
      parts.push(`M${x} ${y}h${width}v${height}h${-width}Z`),
    arc: (x: number, y: number, r: number) =>
      parts.push(`M${x + r} ${y}A${r} ${r} 0 1 1 ${x - r} ${y}A${r} ${r} 0 1 1 ${x + r} ${y}Z`),
  };
  traceGlyph(pen, op, 0, 0, 5);
  return parts.join("");
}
