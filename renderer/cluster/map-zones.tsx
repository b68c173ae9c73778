/** The zones of the cluster picture: their boxes, and the lines between them with their latency. */
import { cx } from "../base/ui/cx.ts";
import styles from "./cluster-map.module.css";
import { pathOf } from "./geometry.ts";
import type { ShownZones } from "./shown-zones.ts";

export function MapZones({ zones, em }: { readonly zones: ShownZones; readonly em: number }) {
  return (
    <g fontSize={em}>
      {zones.links.map((link, index) => (
        <path key={index} className={cx(styles["zoneLink"], link.isCut && styles["cut"])} d={pathOf(link)} />
      ))}
      {zones.boxes.map(({ zone, side, x, y, width, height, title, fault }) => (
        <g
          key={`${zone} ${side}`}
          className={styles["zone"]}
          data-zone={zone}
          data-fault={fault ?? undefined}
        >
          <title>{`Zone ${zone}`}</title>
          <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={em * 0.7} />
          <text x={title.x - title.width / 2} y={title.y} dy="0.35em">
            {title.text}
          </text>
        </g>
      ))}
      {zones.latencies.map(({ x, y, text }, index) => (
        <text key={index} className={cx(styles["note"], styles["latency"])} x={x} y={y} dy="0.35em">
          {text}
        </text>
      ))}
    </g>
  );
}
