/** A start cannot know of records that a power cut has taken whole. The view does, if it has seen them. */
import type { NodeStorage } from "../../shared/contract/storage.ts";

interface Seen {
  readonly view: NodeStorage;
  /** Where the log ended when the node last ran. */
  readonly reached: number;
  /** The notice. It stays through the start that follows the loss. */
  readonly loss: string | null;
}

export const firstSeen = (view: NodeStorage): Seen => ({ view, reached: view.log.last, loss: null });

export function nextSeen(seen: Seen, view: NodeStorage): Seen {
  if (view.kinds.log === "memory") return firstSeen(view);
  const { last } = view.log;
  if (view.source === "live") {
    const isNewStart = view.lastStart?.position !== (seen.view.lastStart ?? view.lastStart)?.position;
    return { view, reached: last, loss: isNewStart ? null : seen.loss };
  }
  const end = last === 0 ? "was then empty" : `then ended at ${last}`;
  return {
    ...seen,
    view,
    loss: last < seen.reached ? `Its log had reached record ${seen.reached}, and ${end}.` : null,
  };
}
