/** The keys of the cluster picture: arrows select the next node, and Enter opens the menu of a node. */
import type { KeyboardEvent } from "react";
import { select } from "../base/store.ts";

const steps: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export function onMapKey(
  event: KeyboardEvent<HTMLElement>,
  nodes: readonly string[],
  current: string,
  isLive: boolean,
): void {
  const stage = event.currentTarget.closest("[data-stage]");
  const elementOf = (node: string) => stage?.querySelector(`[data-node="${CSS.escape(node)}"]`);
  const step = steps[event.key];
  if (step !== undefined) {
    const node = nodes[(nodes.indexOf(current) + step + nodes.length) % nodes.length]!;
    select({ kind: "node", node });
    const element = elementOf(node);
    if (element instanceof HTMLButtonElement) element.focus();
  } else if (isLive && isMenuKey(event)) openMenuOn(elementOf(current));
  else return;
  event.preventDefault();
}

/** The browser would open the menu of the whole picture, which has the focus, and not that of the node. */
const isMenuKey = ({ key, shiftKey }: KeyboardEvent) =>
  key === "Enter" || key === "ContextMenu" || (key === "F10" && shiftKey);

function openMenuOn(element: Element | null | undefined): void {
  if (!element) return;
  const { left, top, width, height } = element.getBoundingClientRect();
  const at = { clientX: left + width / 2, clientY: top + height / 2 };
  element.dispatchEvent(new MouseEvent("contextmenu", { bubbles: true, cancelable: true, ...at }));
}
