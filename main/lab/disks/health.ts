/**
 * Adds the check of a running node's files to what the node says of its storage. The node reads its log and snapshots
 * only when it starts, so it does not know of later damage.
 */
import type { StorageView } from "../../../shared/contract/storage.ts";

/** `checked` may be older than `live`, so only its findings are taken. */
export function withHealth(live: StorageView, checked: StorageView): StorageView {
  const { damage, isChecking, isDamagedAtStart } = checked.log;
  const problems = new Map(checked.snapshots.map(({ name, problem }) => [name, problem]));
  const snapshots = live.snapshots.map((each) => ({
    ...each,
    problem: each.problem ?? problems.get(each.name) ?? null,
  }));
  const replayFrom = snapshots.find(({ problem }) => problem === null)?.position ?? 0;
  const log = { ...live.log, damage, replayFrom, ...(isChecking ? { isChecking } : { isDamagedAtStart }) };
  return { ...live, log, snapshots };
}
