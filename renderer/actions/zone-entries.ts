/** The zones of the running cluster as entries of a menu. Without zones there are none. */
import { nodesLabel } from "../../shared/trace/faults/labels.ts";
import { labAtChoice } from "../base/demonstration.ts";
import { labStore } from "../base/store.ts";
import type { MenuEntry } from "../base/ui/menu.tsx";
import { actionEntries, actionOf, needsOf, perform } from "./act.ts";
import { isResume, zonesOfLab } from "./actions.ts";

/** One declared action for each zone. */
export function actionOnEachZone(id: string): MenuEntry[] {
  const lab = labAtChoice(labStore.getState());
  return zonesOfLab(lab).map((zone) => {
    const action = actionOf({ kind: "zone", zone }, id);
    const nodes = lab!.nodes.flatMap((node) => (node.zone === zone ? node.id : []));
    return {
      label: isResume(action) ? action.title : `${zone} (${nodesLabel(nodes)})`,
      needs: needsOf(action),
      disabled: action.problem !== null,
      problem: action.refusal,
      run: () => void perform(action),
    };
  });
}

/** The context menu of a zone's box. */
export const zoneMenu = (zone: string): MenuEntry[] => [
  { heading: `Zone ${zone}` },
  ...actionEntries({ kind: "zone", zone }),
];
