import type { SessionModel } from "../../shared/trace/model.ts";
import { useAtCursor } from "../base/use-steady-model.ts";
import { faultsInForce } from "./disk-faults.ts";

/** The active faults of each node's disk at the moment of the cursor. */
export const useDiskFaults = (model: SessionModel): ReadonlyMap<string, readonly string[]> =>
  useAtCursor(({ history, cursor }) => faultsInForce(history.lab, cursor), [model]);
