/** The labels of the cluster picture: chips and notes beside the nodes, and the faults beside their links. */
import { colourOf } from "../base/colours.ts";
import { cx } from "../base/ui/cx.ts";
import type { Size } from "../base/ui/use-size.ts";
import styles from "./cluster-map.module.css";
import { between, distance, type Point, type Segment } from "./geometry.ts";
import { type Disc, placeLabels, type Wish } from "./labels.ts";
import type { MapLayout } from "./map-layout.ts";
import { faultTexts, lineOf } from "./map-links.tsx";
import type { NodeFacts } from "./node-facts.ts";
import { type Label, labelEms, labelForms, labelOf } from "./node-label.ts";
import type { ShownLink } from "./shown-links.ts";

/** With more faulty links than this, they have no words. */
export const wordedLinksMax = 4;

const rank = ({ holds, status }: NodeFacts) => (status !== "running" ? 0 : holds.length > 0 ? 1 : 2);

export function MapLabels(props: {
  readonly nodes: readonly NodeFacts[];
  readonly faults: readonly ShownLink[];
  readonly layout: MapLayout;
  readonly size: Size;
  readonly namesKeys: boolean;
  readonly doubted: ReadonlySet<string>;
}) {
  const { nodes, layout, namesKeys, doubted } = props;
  const { places, radius, em } = layout;
  const { width, height } = props.size;
  const faults = props.faults.length <= wordedLinksMax ? props.faults : [];
  const ofNodes = nodes
    .toSorted((a, b) => rank(a) - rank(b))
    .map((facts): Wish<Label> => {
      const place = places.get(facts.node)!;
      const forms = labelForms(facts, { em, namesKeys, showsDoubt: doubted.has(facts.node) });
      return { beside: { ...place, radius }, towards: place.outward, forms };
    });
  const ofLinks = faults.map((link): Wish<Label> => {
    const line = lineOf(link, layout);
    const middle = between(line, 0.5);
    const look = link.there?.blocked === true || link.back?.blocked === true ? "down" : "warning";
    const rows = faultTexts(link).map((text) => [{ text, look } as const]);
    return {
      beside: { ...middle, radius: em * 0.4 },
      reaches: [1, 3],
      towards: { x: middle.x - width / 2, y: middle.y - height / 2 },
      forms: rows.length === 0 ? [] : [labelOf(rows, em), labelOf(rows.slice(0, 1), em)],
    };
  });
  const avoided = [
    ...[...places.values()].map((place) => ({ ...place, radius })),
    ...layout.borders.flatMap((border) => beads(border, em * 0.35)),
    ...faults.flatMap((link) => beads(lineOf(link, layout), em * 0.15)),
  ];
  const bounds = { x: width / 2, y: height / 2, width: width - 4, height: height - 2 };
  return placeLabels([...ofNodes, ...ofLinks], avoided, bounds, em * 0.35).map(
    (label, index) => label !== null && <Words key={index} label={label} em={em} />,
  );
}

/** A line as a row of discs, which labels avoid. */
function beads(line: Segment, radius: number): Disc[] {
  const count = Math.ceil(distance(line.from, line.to) / 10);
  return Array.from({ length: count + 1 }, (_, index) => ({
    ...between(line, index / (count || 1)),
    radius,
  }));
}

function Words({ label, em }: { readonly label: Label & Point; readonly em: number }) {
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
