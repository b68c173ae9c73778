/**
 * A read that begins after a write was acknowledged must have seen that write, or a write that had seen it.
 *
 * That is what R + W > N promises when the quorum is strict: any R replicas and any W replicas have one in common. It
 * is less than linearizability, because two reads during a write may see it appear and vanish again. But it can be
 * decided at once, because with dotted version vectors the context of a read shows everything that the read has seen.
 * Comparing values would not work: a read may have seen a value although concurrent siblings or deletes rightly hide
 * it.
 *
 * Source: Gifford 1979, "Weighted Voting for Replicated Data"; the regular register of Lamport 1986.
 */
import { parseDot } from "../../../clock/dotted.ts";
import type { VectorClock } from "../../../clock/vector-clock.ts";
import { asSentence, plural } from "../../../text/phrases.ts";
import type { Operation, Verdict } from "../../../checks/types.ts";
import { blamed, did, type Verdicts, verdictsOf } from "../../../checks/describe.ts";

/** One acknowledged put, delete or get. */
export interface Access {
  readonly operation: Operation;
  /** `node:counter` of the written version; null for a read. */
  readonly dot: string | null;
  /** The context of the answer: all writes of the key that it had seen. */
  readonly seen: VectorClock;
}

interface Written {
  readonly access: Access;
  readonly node: string;
  readonly counter: number;
}

/**
 * Accesses without an answer may be left out, because the rule does not concern them. The answers do not show why a read
 * was stale: `explain` may add sentences on that.
 */
export function checkFreshReads(
  accesses: readonly Access[],
  explain: (write: Access, read: Access) => readonly string[] = () => [],
): Verdict {
  const verdicts = verdictsOf("fresh-reads", accesses.length);
  for (const { read, missed } of staleReads(accesses))
    return stale(verdicts, missed, read, explain(missed, read));
  const reads = accesses.filter(({ dot }) => dot === null).length;
  return verdicts.valid(`${plural(reads, "read")}: each had seen every write acknowledged before it began.`);
}

/** Every read that missed an acknowledged write, with one write that it missed. */
export function* staleReads(
  accesses: readonly Access[],
): Generator<{ readonly read: Access; readonly missed: Access }> {
  for (const ofKey of Map.groupBy(accesses, ({ operation }) => operation.key ?? "").values()) {
    const writes = ofKey
      .filter(({ dot }) => dot !== null)
      .map(writtenBy)
      .sort((a, b) => returned(a) - returned(b));
    const reads = ofKey.filter(({ dot }) => dot === null).sort((a, b) => invoked(a) - invoked(b));
    /** The newest acknowledged write of each coordinator. */
    const newest = new Map<string, Written>();
    let next = 0;
    for (const read of reads) {
      for (; next < writes.length && returned(writes[next]!) < invoked(read); next++) {
        const write = writes[next]!;
        if (write.counter > (newest.get(write.node)?.counter ?? 0)) newest.set(write.node, write);
      }
      const missed = newest.values().find(({ node, counter }) => (read.seen[node] ?? 0) < counter);
      if (missed !== undefined) yield { read, missed: missed.access };
    }
  }
}

function stale(verdicts: Verdicts, write: Access, read: Access, reasons: readonly string[]): Verdict {
  return verdicts.refuted({
    summary: `A read of ${read.operation.key} missed a write that was acknowledged before it began.`,
    proof: [write.operation, read.operation],
    blame: blamed(read.operation, "missed a write that was acknowledged before it began", write.operation),
    why: [
      `${asSentence(did(write.operation)).slice(0, -1)}, as ${write.dot}, and was acknowledged.`,
      `After that ${did(read.operation)}, and the answer had not seen ${write.dot}.`,
      ...reasons,
    ],
  });
}

const invoked = ({ operation }: Access) => operation.invoked;
const returned = ({ access }: Written) => access.operation.returned;

function writtenBy(access: Access): Written {
  const { node, counter } = parseDot(access.dot!);
  return { access, node, counter };
}
