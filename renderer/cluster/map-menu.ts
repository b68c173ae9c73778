/** The context menus of the map: the actions on the node or link that was clicked. */
import { actionEntries, linkRefusal } from "../actions/act.ts";
import { nodeMenu } from "../actions/node-menu.ts";
import { perspectiveItem } from "../actions/perspective.ts";
import type { ShownNode } from "../base/nodes.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";

type OpenLink = (from: string, to: string) => void;

export function nodeEntries(node: string, nodes: readonly ShownNode[], openLink: OpenLink): MenuEntry[] {
  const others = nodes.filter((other) => other.node !== node);
  const links: MenuEntry = {
    label: "Link to",
    entries: others.map((other) => ({
      label: `${other.node}…`,
      problem: linkRefusal(node),
      run: () => openLink(node, other.node),
    })),
  };
  return [...nodeMenu(node, others.length > 0 ? [links] : []), "separator", perspectiveItem(node)];
}

export function linkEntries(from: string, to: string, openLink: OpenLink): MenuEntry[] {
  return [
    { heading: `${from} – ${to}` },
    ...actionEntries({ kind: "link", from, to }),
    "separator",
    { label: `Settings from ${from} to ${to}…`, problem: linkRefusal(from), run: () => openLink(from, to) },
    { label: `Settings from ${to} to ${from}…`, problem: linkRefusal(to), run: () => openLink(to, from) },
  ];
}

export const backgroundEntries = (): MenuEntry[] => [
  { heading: "Cluster" },
  ...actionEntries({ kind: "network" }),
];
