/** The buttons of the large cluster picture: a round one over each disc. One of them can be reached with Tab. */
import styles from "./cluster-map.module.css";
import { onMapKey } from "./map-keys.ts";
import type { MapLayout } from "./map-layout.ts";
import { describeNode, type NodeFacts } from "./node-facts.ts";

export function MapButtons(props: {
  readonly nodes: readonly NodeFacts[];
  readonly layout: MapLayout;
  readonly selected: string | null;
  readonly current: string;
  readonly isLive: boolean;
}) {
  const { nodes, layout, selected, current, isLive } = props;
  const side = layout.radius * 2.2;
  return nodes.map((facts) => {
    const { node } = facts;
    const place = layout.places.get(node)!;
    return (
      <button
        key={node}
        type="button"
        data-node={node}
        className={styles["button"]}
        style={{ left: place.x - side / 2, top: place.y - side / 2, width: side, height: side }}
        title={describeNode(facts)}
        aria-label={describeNode(facts)}
        aria-pressed={selected === node}
        aria-haspopup={isLive ? "menu" : undefined}
        tabIndex={current === node ? 0 : -1}
        onKeyDown={(event) => onMapKey(event, [...layout.places.keys()], node, isLive)}
      />
    );
  });
}
