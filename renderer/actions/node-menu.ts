import { labAtChoice } from "../base/demonstration.ts";
import { kinds, liveKind } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { actionEntries } from "./act.ts";
import { diskEntries } from "./disk-commands.ts";

/**
 * The context menu of a node, on the map and on the timeline. The entries `more` come after the actions on its links.
 */
export function nodeMenu(node: string, more: readonly MenuEntry[] = []): MenuEntry[] {
  const { status, zone } = labAtChoice(labStore.getState())?.nodes.find(({ id }) => id === node) ?? {};
  if (status === undefined) return [];
  const target = { kind: "node", node } as const;
  return [
    { heading: [node, status, liveKind().leadOf?.(node)].filter(Boolean).join(", ") },
    ...actionEntries(target, ["run", "network"]),
    ...more,
    ...kinds.flatMap((each) => each.nodeMenu?.(node) ?? []),
    { label: "Wall clock", needs: ["host"], entries: actionEntries(target, ["clock"]) },
    { label: "Disk", needs: ["storage"], entries: diskEntries(node, status) },
    ...(zone === undefined
      ? []
      : [{ label: `Zone ${zone}`, entries: actionEntries({ kind: "zone", zone }) }]),
    "separator",
    ...actionEntries(target, ["end"]),
  ];
}
