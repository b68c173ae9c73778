/** Sets the load for the user, and tells other parts of the window when that has started it. */
import { create } from "zustand";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { labStore } from "../base/store.ts";

/** How often the user has started the load in this window. */
export const loadStarts = create<number>()(() => 0);

/** Returns false if the lab has refused. */
export async function sendLoad(load: Omit<CommandParams<"load.set">, "to">): Promise<boolean> {
  const { lab, run } = labStore.getState();
  const isSet = (await run("load.set", { ...load, to: "all" })) !== undefined;
  if (isSet && load.running && lab?.load.running !== true) loadStarts.setState((count) => count + 1, true);
  return isSet;
}
