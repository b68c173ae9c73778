/** Writes the node-local rows that the coordinator of a restore sends to this node. */
import type { ReplaceLocalRows } from "../../../../../shared/kinds/store/strong/replace-rows.ts";
import { askStrong, type StoreHost } from "../ask-strong.ts";

export interface LocalWriteQuestion {
  readonly kind: "write-local";
  readonly id: string;
  readonly write: ReplaceLocalRows;
}

/** Much longer than a question is repeated. */
const rememberedMs = 60_000;

/** A question that comes twice is carried out once, so that it does not undo the calls made in between. */
export function localWriter(host: StoreHost): (question: LocalWriteQuestion) => Promise<void> {
  const begun = new Map<string, Promise<unknown>>();
  const forgetLater = (id: string) => setTimeout(() => begun.delete(id), rememberedMs).unref();
  return async ({ id, write }) => {
    if (!begun.has(id)) forgetLater(id);
    await begun.getOrInsertComputed(id, () => askStrong(host, write));
  };
}
