/** The nodes of the running cluster as entries of a menu, each with its colour. */
import type { NodeState } from "../../shared/contract/contract.ts";
import { nodeTone } from "../../shared/pictures/story/tones.ts";
import { actionOf, noteOn, perform } from "./act.ts";
import { colourOf } from "../base/colours.ts";
import { labAtChoice } from "../base/demonstration.ts";
import { liveKind } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import type { MenuEntry, MenuItem } from "../base/ui/menu.tsx";
import { isResume } from "./actions.ts";

type Part = Omit<MenuItem, "label"> | { readonly entries: readonly MenuEntry[] };

function labelOf({ id, status }: NodeState): string {
  const notes = [status === "running" ? null : status, liveKind().leadOf?.(id)].filter(Boolean);
  return notes.length === 0 ? id : `${id} (${notes.join(", ")})`;
}

export function forEachNode(partOf: (node: NodeState) => Part): MenuEntry[] {
  const { eventLog } = labStore.getState();
  return (labAtChoice(labStore.getState())?.nodes ?? []).map((node) => ({
    label: labelOf(node),
    colour: colourOf(nodeTone(node.id, eventLog.lanes)).strong,
    ...partOf(node),
  }));
}

/** One declared action for each node. */
export const actionOnEachNode = (id: string): MenuEntry[] =>
  forEachNode(({ id: node }) => {
    const action = actionOf({ kind: "node", node }, id);
    return {
      ...(isResume(action) && { label: action.title }),
      note: noteOn(action),
      disabled: action.problem !== null,
      problem: action.refusal,
      run: () => void perform(action),
    };
  });
