import type { KeyboardEvent } from "react";
import type { SessionModel } from "../../shared/trace/model.ts";
import { labStore } from "../base/store.ts";
import styles from "./cluster-map.module.css";
import type { MapLayout } from "./map-layout.ts";
import { describeNode } from "./map-nodes.tsx";
import { doubtsAbout } from "./network.ts";
import { type ShownNode } from "../base/nodes.ts";
import { groupsOf, leadWords } from "../../shared/trace/raft/groups.ts";

/**
 * The buttons for the nodes: a round one over each drawn sign, for pointer and keyboard. One of them can be reached
 * with Tab. Arrow keys move around the circle and select a node, and Enter opens its menu.
 */
export function MapButtons(props: {
  readonly model: SessionModel;
  readonly nodes: readonly ShownNode[];
  readonly layout: MapLayout;
  readonly selected: string | null;
  readonly isLive: boolean;
  readonly diskFaults: ReadonlyMap<string, readonly string[]>;
}) {
  const { model, nodes, layout, selected, isLive, diskFaults } = props;
  const groups = groupsOf(model);
  const reached = nodes.some((node) => node.node === selected) ? selected : nodes[0]?.node;
  const side = layout.radius * 2.7;
  return nodes.map((node, index) => {
    const place = layout.places.get(node.node);
    if (place === undefined) return null;
    return (
      <button
        key={node.node}
        type="button"
        data-node={node.node}
        className={styles["button"]}
        style={{ left: place.x - side / 2, top: place.y - side / 2, width: side, height: side }}
        aria-label={describeNode(
          node,
          doubtsAbout(model, node.node),
          [leadWords(groups, node.node) ?? [], diskFaults.get(node.node) ?? []].flat(),
        )}
        aria-pressed={selected === node.node}
        aria-haspopup={isLive ? "menu" : undefined}
        tabIndex={reached === node.node ? 0 : -1}
        onKeyDown={(event) => onKeyDown(event, nodes, index, isLive)}
      />
    );
  });
}

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

function onKeyDown(
  event: KeyboardEvent<HTMLButtonElement>,
  nodes: readonly ShownNode[],
  index: number,
  isLive: boolean,
): void {
  const step = steps[event.key];
  const button = event.currentTarget;
  if (step !== undefined) {
    const { node } = nodes[(index + step + nodes.length) % nodes.length]!;
    labStore.getState().select({ kind: "node", node });
    button.parentElement?.querySelector<HTMLElement>(`[data-node="${CSS.escape(node)}"]`)?.focus();
  } else if (event.key === "Enter" && isLive) openMenuOn(button);
  else return;
  event.preventDefault();
}

/** Opens the context menu with Enter. The browser itself opens it with the menu key. */
function openMenuOn(element: HTMLElement): void {
  const { left, top, width, height } = element.getBoundingClientRect();
  const at = { clientX: left + width / 2, clientY: top + height / 2 };
  element.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, ...at }));
}
