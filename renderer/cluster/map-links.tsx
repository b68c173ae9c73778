/** A link of the cluster picture: a thin line, or a loud one for each direction that has a fault. */
import { type LinkSettings, restingLink } from "../../shared/contract/state.ts";
import { pairName } from "../base/nodes.ts";
import { cx } from "../base/ui/cx.ts";
import styles from "./cluster-map.module.css";
import { between, pathOf, type Point, type Segment, shifted, trimmed } from "./geometry.ts";
import { describeLink, settingTexts, shortCount } from "./link-words.ts";
import type { MapLayout } from "./map-layout.ts";
import type { ShownLink } from "./shown-links.ts";

const isAlike = ({ there, back }: ShownLink) => JSON.stringify(there) === JSON.stringify(back);

export const lineOf = ({ a, b }: ShownLink, { places, radius, em }: MapLayout): Segment =>
  trimmed({ from: places.get(a)!, to: places.get(b)! }, radius + em * 0.15);

/** The faults of a link in a few words, one line for each. */
export function faultTexts(link: ShownLink): string[] {
  const cut = link.there?.blocked === true && link.back?.blocked === true ? "cut" : "cut one way";
  const texts = [link.there, link.back].flatMap((settings) =>
    settings === undefined ? [] : settings.blocked ? [cut] : settingTexts(settings),
  );
  return [...new Set(texts)];
}

export function MapLink(props: {
  readonly link: ShownLink;
  readonly layout: MapLayout;
  /** Number of blocked messages in both directions. */
  readonly blocked: number;
}) {
  const { link, layout, blocked } = props;
  const { a, b, there, back } = link;
  const { em } = layout;
  const line = lineOf(link, layout);
  const reverse = { from: line.to, to: line.from };
  const apart = there !== undefined && back !== undefined ? em * 0.3 : 0;
  const title = [
    describeLink(a, b, there ?? restingLink, null),
    describeLink(b, a, back ?? restingLink, null),
    ...(blocked > 0 ? [`${shortCount(blocked)} messages blocked`] : []),
  ].join("\n");
  return (
    <g data-link={pairName(a, b)} className={cx(styles["link"], link.isSelected && styles["chosen"])}>
      <title>{title}</title>
      <path className={styles["hit"]} d={pathOf(line)} strokeWidth={em} />
      {!link.isLoud || there === undefined ? null : (
        <Fault
          line={isAlike(link) ? line : shifted(line, apart)}
          settings={there}
          em={em}
          hasArrow={!isAlike(link)}
        />
      )}
      {!link.isLoud || back === undefined || isAlike(link) ? null : (
        <Fault line={shifted(reverse, apart)} settings={back} em={em} hasArrow />
      )}
      {!link.isLoud && (
        <path
          className={cx(styles["context"], there?.blocked === true && styles["across"])}
          d={pathOf(line)}
        />
      )}
    </g>
  );
}

function Fault(props: {
  readonly line: Segment;
  readonly settings: LinkSettings;
  readonly em: number;
  readonly hasArrow: boolean;
}) {
  const { line, settings, em } = props;
  const angle = (Math.atan2(line.to.y - line.from.y, line.to.x - line.from.x) * 180) / Math.PI;
  return (
    <g className={cx(styles["fault"], settings.blocked ? styles["cut"] : styles["impaired"])}>
      <path className={styles["line"]} d={pathOf(line)} />
      {props.hasArrow && (
        <polygon
          points={`0,0 ${-em * 0.85},${em * 0.38} ${-em * 0.85},${-em * 0.38}`}
          transform={`translate(${line.to.x},${line.to.y}) rotate(${angle})`}
        />
      )}
      {settings.blocked && <path className={styles["cross"]} d={crossAt(between(line, 0.5), em * 0.36)} />}
    </g>
  );
}

const crossAt = ({ x, y }: Point, size: number) =>
  `M${x - size},${y - size}L${x + size},${y + size}M${x - size},${y + size}L${x + size},${y - size}`;
