/** The settings of a new cluster that nobody has chosen. */
import { LabError } from "../../contract/errors.ts";
import { problemOf } from "../../store/replication/quorum.ts";
import type { Quorum } from "../../store/replication/types.ts";

export const virtualNodes = 150;

/** Three replicas and quorums of two, as in Dynamo. A cluster of one node can only keep one copy. */
export function quorumFor(nodes: number, wanted: { [Name in keyof Quorum]?: number | undefined }): Quorum {
  const usual = nodes === 1 ? { n: 1, r: 1, w: 1 } : { n: 3, r: 2, w: 2 };
  const n = wanted.n ?? usual.n;
  const majority = Math.floor(n / 2) + 1;
  const fallback = wanted.n === undefined ? usual : { r: majority, w: majority };
  const quorum = { n, r: wanted.r ?? fallback.r, w: wanted.w ?? fallback.w };
  const problem = problemOf(quorum, Number.POSITIVE_INFINITY);
  if (problem !== null) throw new LabError("bad_input", problem);
  return quorum;
}
