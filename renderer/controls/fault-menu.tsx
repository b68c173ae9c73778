/** The menu More faults: those of links, disks and clocks, and those that a kind of node adds. */
import { useCallback, useState } from "react";
import { faultMenus } from "../../shared/faults/table.ts";
import { actionEntries, actionOf, linkRefusal, perform } from "../actions/act.ts";
import { diskEntries } from "../actions/disk-commands.ts";
import { actionOnEachNode, forEachNode } from "../actions/node-entries.ts";
import { commandItem } from "../base/commands.ts";
import { choiceMoment, labAtChoice } from "../base/demonstration.ts";
import { kinds } from "../base/kind-views.ts";
import { modelIn } from "../base/present.ts";
import { labStore, useLab } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { LinkDialog } from "../cluster/link-form.tsx";
import { settingsOf } from "../../shared/pictures/cluster/network.ts";
import { MenuButton } from "./menu-button.tsx";

export function FaultMenu() {
  useLab((state) => state.lab);
  const [isOpen, setOpen] = useState(false);
  const close = useCallback(() => setOpen(false), []);
  return (
    <>
      <MenuButton entries={() => faultEntries(() => setOpen(true))}>More faults</MenuButton>
      {isOpen && (
        <LinkDialog settings={settingsOf(modelIn(labStore.getState(), choiceMoment()))} onClose={close} />
      )}
    </>
  );
}

function faultEntries(openLinks: () => void): MenuEntry[] {
  const state = labStore.getState();
  const hasLinks = (labAtChoice(state)?.nodes.length ?? 0) > 1;
  return [
    ...(hasLinks ? [{ label: "Block or slow links…", problem: linkRefusal(), run: openLinks }] : []),
    ...faultMenus.map(({ name, heading, needs, network }) => ({
      label: heading,
      needs,
      entries: [
        ...actionOnEachNode(`fault.${name}`),
        ...(network ? [commandItem(`network.${name}`, state, undefined, "All")] : []),
      ],
    })),
    {
      label: "Slow or break a disk",
      needs: ["storage"],
      entries: forEachNode(({ id, status }) => ({ entries: [...diskEntries(id, status), wipeItem(id)] })),
    },
    { label: "Wipe a node’s disk", needs: ["system"], entries: actionOnEachNode("node.wipe") },
    {
      label: "Set a wall clock",
      needs: ["host"],
      entries: forEachNode(({ id }) => ({ entries: actionEntries({ kind: "node", node: id }, ["clock"]) })),
    },
    { label: "Stop a node gracefully", needs: ["folder"], entries: actionOnEachNode("node.stop") },
    ...kinds.flatMap((each) => each.faultMenu?.() ?? []),
  ];
}

function wipeItem(node: string): MenuEntry {
  const wipe = actionOf({ kind: "node", node }, "node.wipe");
  return { label: wipe.label, danger: true, problem: wipe.refusal, run: () => void perform(wipe) };
}
