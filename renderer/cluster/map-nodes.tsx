import {
  CircleAlert,
  CircleStop,
  Crown,
  HardDrive,
  Hourglass,
  type LucideIcon,
  Pause,
  Skull,
} from "lucide-react";
import { memo } from "react";
import { cx } from "../base/ui/cx.ts";
import { shortName, type ShownNode, type ShownStatus } from "../base/nodes.ts";
import { type Doubt, doubtText } from "./beliefs.ts";
import styles from "./cluster-map.module.css";
import type { Point } from "./geometry.ts";
import type { MapLayout } from "./map-layout.ts";

const icons: Partial<Record<ShownStatus, LucideIcon>> = {
  starting: Hourglass,
  paused: Pause,
  stopped: CircleStop,
  killed: Skull,
  failed: CircleAlert,
};

interface MapNodeProps {
  readonly node: ShownNode;
  readonly place: Point;
  readonly centre: Point;
  readonly radius: number;
  readonly em: number;
  readonly labels: MapLayout["labels"];
  readonly doubt: Doubt;
  readonly hasDiskFault: boolean;
  /** Which Raft groups it leads, in words; null for none. */
  readonly leads: string | null;
  readonly isSelected: boolean;
  readonly isTarget: boolean;
  /** Whether the node has heard the news that a lesson is about. Undefined when there is no news. */
  readonly hasHeard: boolean | undefined;
}

/** Describes a node in one sentence, for screen readers. */
export function describeNode(node: ShownNode, doubt: Doubt, more: readonly string[] = []): string {
  const parts = [node.node, node.status, ...(node.clockLost ? ["without the clock it had"] : []), ...more];
  const doubts = doubtText(doubt);
  return [...parts, ...(doubts === null ? [] : [doubts])].join(", ");
}

export const MapNode = memo(function MapNode(props: MapNodeProps) {
  const { node, place, radius, em, doubt, isSelected, isTarget } = props;
  const { status } = node;
  const Icon = icons[status];
  const iconSize = radius * 1.1;
  const hasName = isNamed(props);
  const doubted = status === "running" && doubt.suspect + doubt.dead > 0;
  return (
    <g
      className={cx(styles["node"], styles[status], isTarget && styles["target"])}
      data-heard={props.hasHeard}
      transform={`translate(${place.x},${place.y})`}
    >
      {isSelected && <circle className={styles["selected"]} r={radius + em * 0.42} />}
      {doubted && <circle className={styles["doubted"]} r={radius + em * 0.24} />}
      <Shape status={status} radius={radius} />
      {status === "paused" && <circle className={styles["hatch"]} fill="url(#map-hatch)" r={radius} />}
      {Icon === undefined ? (
        radius > em * 0.6 && (
          <text
            className={styles["short"]}
            dy="0.35em"
            fontSize={Math.min(em * 1.15, radius * 0.95, (radius * 2.6) / shortName(node.node).length)}
          >
            {shortName(node.node)}
          </text>
        )
      ) : (
        <Icon
          className={styles["icon"]}
          x={-iconSize / 2}
          y={-iconSize / 2}
          width={iconSize}
          height={iconSize}
          aria-hidden
        />
      )}
      {props.labels !== "none" && <Label {...props} />}
      {props.hasDiskFault && <Badge kind="disk" radius={radius} em={em} />}
      {props.leads !== null && <Badge kind="leader" radius={radius} em={em} />}
      {!hasName && Icon !== undefined && radius > em * 0.6 && (
        <text className={styles["corner"]} x={radius * 0.9} y={-radius * 0.7} fontSize={em * 0.8}>
          {shortName(node.node)}
        </text>
      )}
    </g>
  );
});

/** The sign at a node whose disk fails, is full or is slow, and that of a Raft leader. */
function Badge({
  kind,
  radius,
  em,
}: {
  readonly kind: "disk" | "leader";
  readonly radius: number;
  readonly em: number;
}) {
  const [Icon, x, y] = kind === "disk" ? [HardDrive, 0.75, 0.75] : [Crown, -1.3, -0.6];
  const side = Math.max(em * 1.1, radius * 0.75);
  return (
    <g className={styles[kind]} transform={`translate(${radius * x},${radius * y})`}>
      <circle r={side * 0.78} />
      <Icon x={-side / 2} y={-side / 2} width={side} height={side} aria-hidden />
    </g>
  );
}

function Shape({ status, radius }: { readonly status: ShownStatus; readonly radius: number }) {
  const side = radius * 1.8;
  if (status === "stopped")
    return (
      <rect
        className={styles["shape"]}
        x={-side / 2}
        y={-side / 2}
        width={side}
        height={side}
        rx={radius * 0.25}
      />
    );
  if (status === "failed") {
    const corners = [22.5, 67.5, 112.5, 157.5, 202.5, 247.5, 292.5, 337.5].map((degrees) => {
      const angle = (degrees * Math.PI) / 180;
      return `${radius * 1.05 * Math.cos(angle)},${radius * 1.05 * Math.sin(angle)}`;
    });
    return <polygon className={styles["shape"]} points={corners.join(" ")} />;
  }
  return <circle className={styles["shape"]} r={radius} />;
}

/** The name of a node, outside of the circle, with everything unusual below it. */
function Label(props: MapNodeProps) {
  const { place, centre, radius, em } = props;
  const above = isAbove(place, centre, em);
  const lines = linesOf(props);
  const first = above ? -(radius + em * 0.75 + (lines.length - 1) * em * 1.05) : radius + em * 1.45;
  return (
    <g className={styles["label"]}>
      {lines.map(({ text, tone }, line) => (
        <text
          key={text}
          className={styles[tone]}
          y={first + line * em * 1.05}
          fontSize={tone === "name" ? em : em * 0.86}
        >
          {text}
        </text>
      ))}
    </g>
  );
}

/** Whether a label stands above its node. Labels are outside of the circle of nodes. */
export const isAbove = (place: Point, centre: Point, em: number): boolean => place.y < centre.y - em;

type Named = Pick<MapNodeProps, "node" | "labels">;

/** Whether the name is beside the sign. A short name fits into the sign, unless the sign has a picture. */
const isNamed = ({ node, labels }: Named) =>
  (labels === "full" || labels === "short") &&
  (shortName(node.node) !== node.node || icons[node.status] !== undefined);

interface Line {
  readonly text: string;
  readonly tone: "name" | "note" | "alarm";
}

/** The lines of text beside a node. */
export function linesOf(
  props: Named & Pick<MapNodeProps, "doubt" | "hasDiskFault" | "leads">,
): readonly Line[] {
  const { node, labels } = props;
  if (labels === "none") return [];
  const notes = notesOn(node, props.doubt, props.hasDiskFault, labels !== "full");
  // The map has room for one note, and the crown says enough.
  if (props.leads !== null && notes.length === 0) notes.push({ text: props.leads, tone: "note" });
  return isNamed(props) ? [{ text: node.node, tone: "name" }, ...notes] : notes;
}

function notesOn(node: ShownNode, doubt: Doubt, hasDiskFault: boolean, isShort: boolean): Line[] {
  const notes: Line[] = [];
  if (node.status !== "running") notes.push({ text: node.status, tone: "note" });
  else if (node.clockLost) notes.push({ text: "clock lost", tone: "alarm" });
  if (hasDiskFault) notes.push({ text: "disk fault", tone: "alarm" });
  const doubts = node.status === "running" || node.status === "paused" ? doubtText(doubt, isShort) : null;
  if (doubts !== null) notes.push({ text: doubts, tone: "alarm" });
  return notes;
}
