import type { ReactNode } from "react";
import { useLab } from "../store.ts";

/** The text of a panel without a cluster. The advice to start one does not help in a recording. */
export function NoCluster({ children }: { readonly children: ReactNode }): ReactNode {
  const isLive = useLab(({ mode }) => mode.kind === "live");
  return isLive
    ? children
    : "This recording has no cluster state at this moment. Logs imported from other programs never have one.";
}
