/** Describes the cluster in one line. */
import { capitalised } from "../../shared/text/phrases.ts";
import { readerFor } from "../../shared/kinds/readers.ts";
import { plural } from "../base/format.ts";
import { shownNodes } from "../base/nodes.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { useLab } from "../base/store.ts";

/** "Store · 5 nodes" and "N 3, R 2, W 2" at the cursor; null when the session has no cluster. */
export function useClusterWords(): { readonly name: string; readonly settings: string } | null {
  const model = useSteadyModel(500);
  const eventLog = useLab((state) => state.eventLog);
  if (model.cluster === null) return null;
  const kind = readerFor(model.cluster).nameIn?.(eventLog) ?? capitalised(model.cluster.kind);
  const settings = readerFor(model.cluster).describeSettings(model);
  return { name: `${kind} · ${plural(shownNodes(model).length, "node")}`, settings: settings.join(" · ") };
}
