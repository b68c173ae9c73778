/** The labels of the cluster picture: chips and notes beside the nodes, and the faults beside their links. */
import { colourOf, useNodeColours } from "../base/colours.ts";
import { cx } from "../base/ui/cx.ts";
import styles from "./cluster-map.module.css";
import { between, distance, pathOf, type Point } from "./geometry.ts";
import { type Box, distanceTo } from "./labels.ts";
import type { MapLayout } from "./map-layout.ts";
import { type Label, labelEms } from "./node-label.ts";
import type { PlacedLabels } from "./place-map-labels.ts";

export function MapLabels({ placed, layout }: { readonly placed: PlacedLabels; readonly layout: MapLayout }) {
  const { places, radius, em } = layout;
  const colourOfNode = useNodeColours();
  return placed.labels.map((label, index) => {
    const isApart = label.node !== undefined && distanceTo(label, places.get(label.node)!) > radius + em / 2;
    const node = placed.isCrowded || isApart ? label.node : undefined;
    return (
      <g key={index}>
        {label.node === undefined && (
          <path className={styles["stem"]} stroke="currentColor" d={stem(label.anchor, 0, label)} />
        )}
        {node !== undefined && (
          <path
            className={styles["stem"]}
            style={{ stroke: colourOfNode(node).strong }}
            d={stem(places.get(node)!, radius, label)}
          />
        )}
        {node !== undefined && label.pieces.length > 1 && (
          <rect
            className={styles["frame"]}
            style={{ stroke: colourOfNode(node).strong }}
            x={label.x - label.width / 2 - 1}
            y={label.y - label.height / 2 - 1}
            width={label.width + 2}
            height={label.height + 2}
            rx={em * 0.35}
          />
        )}
        <LabelPieces label={label} />
      </g>
    );
  });
}

/** From the edge of a disc to the nearest point of its label. */
function stem(from: Point, radius: number, label: Box): string {
  const to = {
    x: Math.min(Math.max(from.x, label.x - label.width / 2), label.x + label.width / 2),
    y: Math.min(Math.max(from.y, label.y - label.height / 2), label.y + label.height / 2),
  };
  return pathOf({ from: between({ from, to }, radius / distance(from, to)), to });
}

function LabelPieces({ label }: { readonly label: Label & Point }) {
  const { em } = label;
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
            className={cx(
              styles["chip"],
              styles[look.kind],
              (look.keptFor !== undefined || look.isLogged === true) && styles["hint"],
            )}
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
