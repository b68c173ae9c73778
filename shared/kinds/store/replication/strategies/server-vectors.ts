/**
 * Version vectors without dots, with one entry for each server, as in early stores. They exist to show the problem that
 * dots solve.
 *
 * A version has a vector: everything that its client had seen, and the counter of the server that took the write. A
 * version replaces another one when its vector is above the other's. But a server's counter means "every write that I
 * took so far", which includes writes of other clients that the writer may never have seen. So if two clients write
 * through the same server without reading, the second write replaces the first, although neither knew of the other. The
 * first write was acknowledged and is lost.
 *
 * Source: Preguiça, Baquero, Almeida, Fonte, Gonçalves 2012, "Dotted Version Vectors", §3.2 (version vectors with one
 * entry per server).
 */
import { byDot, isAmong, joinedState, liveValues, stateOf, type Version } from "../../../../clock/dotted.ts";
import { descends, merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import type { Behaviour } from "./behaviour.ts";

interface Facts {
  readonly vector: VectorClock;
}

export const serverVectors: Behaviour = {
  write(known, version, context) {
    const { node, counter } = version.dot;
    const vector = merge(context, { [node]: counter });
    const versions = highest([...known.versions, { ...version, facts: { vector } satisfies Facts }]);
    return stateOf(merge(known.context, vector), versions, known.marks);
  },

  merge(a, b) {
    const gained = b.versions.filter(({ dot }) => !isAmong(dot, a.versions));
    return joinedState(a, b, highest([...a.versions, ...gained]));
  },

  values: liveValues,
};

const vectorOf = ({ dot, facts }: Version): VectorClock =>
  (facts as Partial<Facts> | undefined)?.vector ?? { [dot.node]: dot.counter };

/** The versions whose vector no other vector covers. */
const highest = (versions: readonly Version[]) =>
  versions
    .filter(
      (version) =>
        !versions.some((other) => other !== version && descends(vectorOf(other), vectorOf(version))),
    )
    .sort(byDot);
