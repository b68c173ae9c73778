/** Tells the phases, once a second, how many more nodes may fail. */
import type { Parts, Watcher } from "../../../../trace/outline/kind.ts";
import { marginWatcher } from "../availability/watcher.ts";

export function phaseMarginWatcher(parts: Parts): Watcher {
  const watcher = marginWatcher(parts);
  return {
    take: (event) => watcher.take(event),
    pass(now) {
      watcher.pass?.(now);
      const margin = watcher.margin();
      if (margin !== null) parts.margins.report(margin.is === "spare" ? margin : { is: margin.is });
    },
  };
}
