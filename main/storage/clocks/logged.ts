/** Writes one line for each call of a store: what was asked, how long it took, and how it failed. */
import type { VectorClockStore } from "./vector-clock-store.ts";
import { around, type StoreOperation, observe } from "./wrapper.ts";
import { messageOf } from "../../../shared/text/phrases.ts";

const labels: Readonly<Record<StoreOperation, string>> = {
  save: "saving",
  load: "loading",
  has: "looking for",
  delete: "deleting",
};

/** `now` returns milliseconds from any starting point. */
export function logged(
  store: VectorClockStore,
  write: (line: string) => void,
  now: () => number = () => performance.now(),
): VectorClockStore {
  return around(store, ({ operation, node }, action) => {
    const began = now();
    return observe(action, (failure) => {
      const what = `${labels[operation]} the vector clock of ${node}`;
      const took = `${(now() - began).toFixed(1)} ms`;
      if (failure === null) write(`${what}: done in ${took}`);
      else write(`${what}: failed after ${took}: ${messageOf(failure.error)}`);
    });
  });
}
