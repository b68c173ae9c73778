/** The labels of the cluster picture: chips and notes beside the nodes, and the faults beside their links. */
import { colourOf, useNodeColours } from "../base/colours.ts";
import type { Held } from "../base/kind-views.ts";
import { cx } from "../base/ui/cx.ts";
import type { Size } from "../base/ui/use-size.ts";
import styles from "./cluster-map.module.css";
import { between, distance, pathOf, type Point } from "./geometry.ts";
import { heldText } from "./held.ts";
import { type Box, type Disc, placeLabels, type Wish } from "./labels.ts";
import { along, type Route, routeOf } from "./link-route.ts";
import type { MapLayout } from "./map-layout.ts";
import { faultTexts } from "./map-links.tsx";
import type { NodeFacts } from "./node-facts.ts";
import { type Label, labelEms, labelForms, labelOf } from "./node-label.ts";
import type { ShownLink } from "./shown-links.ts";

/** With more faulty links than this, they have no words. */
export const wordedLinksMax = 4;

const rank = ({ holds, status, isLeader }: NodeFacts) =>
  status !== "running" ? 0 : holds.length > 0 || isLeader === true ? 1 : 2;

export function MapLabels(props: {
  readonly nodes: readonly NodeFacts[];
  readonly faults: readonly ShownLink[];
  readonly layout: MapLayout;
  readonly size: Size;
  readonly namesKeys: boolean;
  readonly doubted: ReadonlySet<string>;
  readonly held: Held;
}) {
  const { nodes, layout, namesKeys, doubted } = props;
  const { places, radius, em } = layout;
  const { width, height } = props.size;
  // Among many discs a label is near to several, so a line joins it to its own.
  const isCrowded = nodes.length > 6 || radius < em * 1.2;
  const colourOfNode = useNodeColours();
  const ranked = nodes.toSorted((a, b) => rank(a) - rank(b));
  const faults = props.faults.length <= wordedLinksMax ? props.faults : [];
  const ofNodes = ranked.map((facts): Wish<Label> => {
    const place = places.get(facts.node)!;
    const forms = labelForms(facts, { em, namesKeys, showsDoubt: doubted.has(facts.node) });
    return {
      beside: { ...place, radius },
      towards: place.outward,
      forms,
      reaches: isCrowded ? [1, 2.5, 4.5] : [1],
    };
  });
  const ofLinks = faults.map((link): Wish<Label> => {
    const middle = along(routeOf(link, layout), 0.5);
    const look = link.there?.blocked === true || link.back?.blocked === true ? "down" : "warning";
    const held = heldText(props.held, (...ends) => ends.includes(link.a) && ends.includes(link.b));
    const rows = [...faultTexts(link), ...(held === null ? [] : [held])].map((text) => [
      { text, look } as const,
    ]);
    return {
      beside: { ...middle, radius: em * 0.4 },
      reaches: [1, 3],
      towards: { x: middle.x - width / 2, y: middle.y - height / 2 },
      forms: rows.length === 0 ? [] : [labelOf(rows, em), labelOf(rows.slice(0, 1), em)],
    };
  });
  const avoided = [
    ...[...places.values()].map((place) => ({ ...place, radius })),
    ...layout.borders.flatMap((border) => beads({ ...border, via: between(border, 0.5) }, em * 0.35)),
    ...faults.flatMap((link) => beads(routeOf(link, layout), em * 0.15)),
  ];
  const bounds = { x: width / 2, y: height / 2, width: width - 4, height: height - 2 };
  return placeLabels(
    [...ofNodes, ...ofLinks, ...ofBorder(layout, props.held)],
    avoided,
    bounds,
    em * 0.35,
  ).map((label, index) => {
    if (label === null) return null;
    const node = isCrowded ? ranked[index]?.node : undefined;
    return (
      <g key={index}>
        {node !== undefined && (
          <path
            className={styles["stem"]}
            style={{ stroke: colourOfNode(node).strong }}
            d={stem(places.get(node)!, radius, label)}
          />
        )}
        <LabelPieces label={label} em={em} />
      </g>
    );
  });
}

/** What the partition holds, near one end of its line. */
function ofBorder({ borders: [border], places, em }: MapLayout, held: Held): Wish<Label>[] {
  const text = heldText(held, (from, to) => places.get(from)?.side !== places.get(to)?.side);
  if (border === undefined || text === null) return [];
  const broken = text.split(/ (?=held)/).map((word) => [{ text: word, look: "down" } as const]);
  const forms = [labelOf([[{ text, look: "down" }]], em), labelOf(broken, em)];
  return [
    {
      beside: { ...between(border, 0.92), radius: em * 0.4 },
      towards: { x: -1, y: 0 },
      reaches: [1, 3],
      forms,
    },
  ];
}

/** From the edge of a disc to the nearest point of its label. */
function stem(from: Point, radius: number, label: Box): string {
  const to = {
    x: Math.min(Math.max(from.x, label.x - label.width / 2), label.x + label.width / 2),
    y: Math.min(Math.max(from.y, label.y - label.height / 2), label.y + label.height / 2),
  };
  return pathOf({ from: between({ from, to }, radius / distance(from, to)), to });
}

/** A line as a row of discs, which labels avoid. */
function beads(line: Route, radius: number): Disc[] {
  const count = Math.ceil(distance(line.from, line.to) / 10);
  return Array.from({ length: count + 1 }, (_, index) => ({
    ...along(line, index / (count || 1)),
    radius,
  }));
}

function LabelPieces({ label, em }: { readonly label: Label & Point; readonly em: number }) {
  return (
    <g className={styles["label"]} transform={`translate(${label.x},${label.y})`} fontSize={em * labelEms}>
      {label.pieces.map(({ x, y, width, height, text, look }, index) =>
        typeof look === "string" ? (
          <text key={index} className={cx(styles["note"], styles[look])} x={x} y={y} dy="0.35em">
            {text}
          </text>
        ) : (
          <g
            key={index}
            className={cx(styles["chip"], styles[look.kind], look.keptFor !== undefined && styles["hint"])}
            style={{ color: colourOf(look.tone).strong, fill: colourOf(look.tone).soft }}
          >
            <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={em * 0.3} />
            <text x={x} y={y} dy="0.35em">
              {text}
            </text>
          </g>
        ),
      )}
    </g>
  );
}
