/** The ways into the perspective of one node, "As seen by node-3". */
import type { NodeId } from "../../shared/ids.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import type { WindowCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import type { MenuItem } from "../base/ui/menu.tsx";

export const perspectiveTitle = (node: string): string =>
  `As seen by ${laneName(labStore.getState().eventLog, node)}`;

/** Enters the node's perspective, or leaves it. */
export const togglePerspective = (node: string): void =>
  labStore.setState(({ seenBy }) => ({ seenBy: seenBy === node ? null : (node as NodeId) }));

export const perspectiveItem = (node: string): MenuItem => ({
  label: perspectiveTitle(node),
  checked: labStore.getState().seenBy === node,
  run: () => togglePerspective(node),
});

export const perspectiveCommand = (node: NodeId): WindowCommand => ({
  id: `perspective.${node}`,
  title: () => perspectiveTitle(node),
  group: "Timeline",
  keywords: "perspective knows causal past vector clock",
  checked: ({ seenBy }) => seenBy === node,
  run: () => togglePerspective(node),
});
