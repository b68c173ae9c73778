/** A link of the cluster picture: a thin line, or a loud one for each direction that has a fault. */
import { useMemo } from "react";
import { type LinkSettings, restingLink } from "../../shared/contract/state.ts";
import { pathOf } from "../../shared/pictures/drawing/path.ts";
import { pairName } from "../base/nodes.ts";
import { cx } from "../base/ui/cx.ts";
import { along, beside, curveOf, type Route, routeOf } from "./link-route.ts";
import { describeLink, shortCount } from "./describe-link.ts";
import type { MapLayout } from "./map-layout.ts";
import type { ShownLink } from "./shown-links.ts";
import { arrowhead, cross } from "../../shared/pictures/drawing/shapes.ts";
import styles from "./cluster-map.module.css";

const isAlike = ({ there, back }: ShownLink) => JSON.stringify(there) === JSON.stringify(back);

export function MapLink(props: {
  readonly link: ShownLink;
  readonly layout: MapLayout;
  /** Number of blocked messages in both directions. */
  readonly blocked: number;
}) {
  const { link, layout, blocked } = props;
  const { a, b, there, back } = link;
  const { em } = layout;
  const line = useMemo(() => routeOf({ a, b }, layout), [a, b, layout]);
  const reverse = { ...line, from: line.to, to: line.from };
  const apart = there !== undefined && back !== undefined ? em * 0.3 : 0;
  const title = [
    describeLink(a, b, there ?? restingLink, null),
    describeLink(b, a, back ?? restingLink, null),
    ...(blocked > 0 ? [`${shortCount(blocked)} ${blocked === 1 ? "message" : "messages"} blocked`] : []),
  ].join("\n");
  return (
    <g data-link={pairName(a, b)} className={cx(styles["link"], link.isSelected && styles["chosen"])}>
      <title>{title}</title>
      <path className={styles["hit"]} d={curveOf(line)} strokeWidth={em} />
      {!link.isHighlighted || there === undefined ? null : (
        <FaultyLink
          line={isAlike(link) ? line : beside(line, apart)}
          settings={there}
          em={em}
          hasArrow={!isAlike(link)}
        />
      )}
      {!link.isHighlighted || back === undefined || isAlike(link) ? null : (
        <FaultyLink line={beside(reverse, apart)} settings={back} em={em} hasArrow />
      )}
      {!link.isHighlighted && (
        <path
          className={cx(styles["context"], there?.blocked === true && styles["across"])}
          d={curveOf(line)}
        />
      )}
    </g>
  );
}

function FaultyLink(props: {
  readonly line: Route;
  readonly settings: LinkSettings;
  readonly em: number;
  readonly hasArrow: boolean;
}) {
  const { line, settings, em } = props;
  const head = arrowhead([line.via.x, line.via.y], [line.to.x, line.to.y], em * 0.85);
  const { x, y } = along(line, 0.5);
  return (
    <g className={cx(styles["fault"], settings.blocked ? styles["cut"] : styles["impaired"])}>
      <path className={styles["line"]} d={curveOf(line)} />
      {props.hasArrow && <polygon points={head.points.join(" ")} />}
      {settings.blocked && (
        <path
          className={styles["cross"]}
          d={cross([x, y], em * 0.36)
            .map(pathOf)
            .join("")}
        />
      )}
    </g>
  );
}
