/**
 * An owner's part in another node's cleanup: it confirms that it has all that the other node holds of some keys.
 *
 * It goes by digests, and asks for each state that differs from its own. A context would not be enough: it may have come
 * from a client, without the versions' stamps and idempotency records. The answer leaves after the flush, as all do.
 *
 * Its copy takes the place of the other node's. So it confirms nothing if its own log is less durable.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import { digestText } from "../../merkle/digest.ts";
import { accept } from "../anti-entropy/repair.ts";
import type { Unsized } from "../anti-entropy/wire.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { Message } from "../messages.ts";
import type { PartOptions } from "../part.ts";
import type { TombstonePurge } from "../purge.ts";
import type { LogDurability } from "../types.ts";

export interface ConfirmOptions extends PartOptions {
  readonly purge: Pick<TombstonePurge, "isCandidate">;
  readonly durability: LogDurability;
}

const ranks: Readonly<Record<LogDurability, number>> = { memory: 0, written: 1, synced: 2 };

/** The answer to `from`. `cleanup` is this node's own fingerprint of the ring. */
export function confirm(
  fx: ReplicationEffects,
  options: ConfirmOptions,
  from: NodeId,
  question: Message<"OFFER" | "REPAIR">,
  cleanup: string,
): Unsized {
  const { exchange, step } = question;
  if (question.cleanup !== cleanup) return { kind: "DECLINE", exchange, step, reason: "ring" };
  if (ranks[options.durability] < ranks[question.durability ?? "synced"])
    return { kind: "DECLINE", exchange, step, reason: "durability" };
  if (question.kind === "REPAIR") {
    accept(fx, options, from, question.items);
    return { kind: "REPAIRED", exchange, step, cleanup, items: [], rest: [] };
  }
  const { store } = options;
  const offered = question.keys.map(([key]) => key);
  for (const key of offered) restartAge(fx, options, key);
  const keys = offered.filter((key, index) => digestText(key, store.get(key)) !== question.digests?.[index]);
  const extra = offered.flatMap((key) => {
    const replicas = store.extraReplicas(key);
    return replicas?.includes(from) ? [[key, replicas] as const] : [];
  });
  return { kind: "WANTED", exchange, step, cleanup, keys, extra };
}

/**
 * A node without the key agrees to a purge at once, although an old copy that it has sent may still be on its way. So the
 * tombstone must live for another lifetime (../purge). A new log entry makes that durable.
 */
function restartAge(fx: ReplicationEffects, { store, view, config, purge }: ConfirmOptions, key: Key): void {
  if (!purge.isCandidate(key)) return;
  store.logAgain(fx, key, view.placement(key, config.n).owners);
}
