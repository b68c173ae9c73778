/** Whether the views of a subject are Raft's, or those of the ring. */
import type { Subject } from "../../../../trace/search/subject.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import { isAllStrong } from "../owners.ts";

export function isAboutRaft(
  { replication, raft, keys }: SessionModel,
  { key, isStrong }: Pick<Subject, "key" | "isStrong">,
): boolean {
  const hasOnlyRaft = raft.members.length > 0 && keys.values().every(({ siblings }) => siblings === 0);
  return isStrong || (key === null && (isAllStrong(replication?.consistency ?? {}) || hasOnlyRaft));
}
