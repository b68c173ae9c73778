/** The words on the zones of the cluster picture: the name and fault of each box, and the latency between them. */
import { duration } from "../../shared/text/time.ts";
import { statusLabel } from "../../shared/trace/faults/labels.ts";
import { isHalted, type ShownNode } from "../base/nodes.ts";
import { between, type Point } from "./geometry.ts";
import { type Box, fitted, textWidth } from "./labels.ts";
import type { MapLayout, ZoneBox, ZoneLink } from "./map-layout.ts";

type Words = Box & { readonly text: string };
type Status = Pick<ShownNode, "node" | "status">;

export interface ShownZones {
  readonly boxes: readonly (ZoneBox & { readonly title: Words; readonly fault: string | null })[];
  readonly links: readonly ZoneLink[];
  /** Only the first line that is not cut has the latency. */
  readonly latencies: readonly Words[];
  /** The nodes whose status stands on their box. */
  readonly halted: ReadonlySet<string>;
}

/** The first side of the layout is the one from which the others are cut off. */
export function shownZones(
  { zones, em }: MapLayout,
  nodes: readonly Status[],
  latencyMs: number,
): ShownZones | null {
  if (zones === undefined) return null;
  const names = zones.boxes.map(({ zone }) => zone);
  const words = (text: string, at: Point): Words => ({ text, ...at, width: textWidth(text, em), height: em });
  const halted = new Set<string>();
  const boxes = zones.boxes.map((box) => {
    const [status, ...others] = new Set(
      nodes.flatMap(({ node, status: own }) => (box.nodes.includes(node) ? own : [])),
    );
    const isWhole = names.indexOf(box.zone) === names.lastIndexOf(box.zone);
    const isDown = isWhole && others.length === 0 && isHalted(status!) && status !== "starting";
    if (isDown) for (const node of box.nodes) halted.add(node);
    // Only a whole zone has a fault. The line of the partition shows what has become of a part.
    const isCut = isWhole && box.side > 0;
    const fault = isDown ? statusLabel(status!) : isCut ? "cut off" : null;
    const end = fault === null ? "" : `: ${fault}`;
    const text = fitted(box.zone, box.width - em * 0.6 - textWidth(end, em), em, names) + end;
    const x = box.x - box.width / 2 + em * 0.6 + textWidth(text, em) / 2;
    return { ...box, fault, title: words(text, { x, y: box.y - box.height / 2 + em * 0.9 }) };
  });
  const open = latencyMs > 0 ? zones.links.filter(({ isCut }) => !isCut) : [];
  const latencies = open.slice(0, 1).map((link) => {
    const { x, y } = between(link, 0.5);
    const isLevel = Math.abs(link.from.y - link.to.y) < em;
    return words(duration(latencyMs), { x, y: isLevel ? y - em * 0.8 : y });
  });
  return { boxes, links: zones.links, latencies, halted };
}
