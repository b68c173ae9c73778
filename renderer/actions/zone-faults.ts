/** The faults as their chips show them: a zone whose nodes are all down or paused in the same way is one fault. */
import type { TimeMs } from "../../shared/ids.ts";
import type { Fault } from "../../shared/trace/faults/in-force.ts";
import { faultLabel, statusLabel } from "../../shared/trace/faults/labels.ts";
import { zonesOf } from "../../shared/trace/zones.ts";
import { shownNodes } from "../base/nodes.ts";
import { modelIn } from "../base/present.ts";
import type { LabStore } from "../base/store.ts";

export type ShownFault = Fault | { readonly kind: "zone"; readonly zone: string; readonly status: string };

export const chipLabel = (fault: ShownFault): string =>
  fault.kind === "zone" ? `zone ${fault.zone} ${statusLabel(fault.status)}` : faultLabel(fault);

/** `faults` are those in force at `at`. The only node of a zone keeps its own name. */
export function withZoneFaults(
  faults: readonly Fault[],
  state: LabStore,
  at: TimeMs | null,
): readonly ShownFault[] {
  const zones = zonesOf(state.eventLog);
  const processes = faults.filter((fault) => fault.kind === "process");
  if (zones.size === 0 || processes.length < 2) return faults;
  const members = Map.groupBy(shownNodes(modelIn(state, at)), ({ node }) => zones.get(node));
  return faults.flatMap((fault): ShownFault[] => {
    const zone = fault.kind === "process" ? zones.get(fault.node) : undefined;
    if (fault.kind !== "process" || zone === undefined) return [fault];
    const alike = processes.filter(({ node, status }) => zones.get(node) === zone && status === fault.status);
    if (alike.length < 2 || alike.length !== members.get(zone)?.length) return [fault];
    return fault === alike[0] ? [{ kind: "zone", zone, status: fault.status }] : [];
  });
}
