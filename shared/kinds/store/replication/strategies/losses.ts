/**
 * Finds the versions that last-write-wins has dropped, so that each node reports each loss exactly once.
 *
 * A version is lost when the version that replaced it came from a writer that had not seen it. A node finds that out
 * when it merges the two. Afterwards, the key's context covers the lost dot and the version is gone, so the same loss
 * is never found again. A state may be merged several times before it is stored (for example, the answers to a read).
 * So losses are remembered together with the merged state.
 */
import { isAmong, isSeen, type KeyState, type Version } from "../../../../clock/dotted.ts";
import { none } from "../../../../lists.ts";
import { isLost } from "./last-write-wins.ts";

export class Losses {
  readonly #of = new WeakMap<KeyState, readonly Version[]>();

  /** Must be called with each merge of two states and its result. */
  merged(a: KeyState, b: KeyState, state: KeyState): void {
    if (state === a || state.versions.length === 0) return;
    const winner = state.versions[0]!;
    const candidates = [...a.versions, ...b.versions, ...this.#known(a), ...this.#known(b)];
    const lost: Version[] = [];
    for (const version of candidates) {
      if (isLost(version, winner) && !isAmong(version.dot, lost)) lost.push(version);
    }
    if (lost.length > 0) this.#of.set(state, lost);
  }

  /** The versions that a node loses when it replaces `before` by `state`. */
  found(before: KeyState, state: KeyState): readonly Version[] {
    const winner = state.versions[0];
    if (winner === undefined) return none;
    const stored = before.versions.filter((version) => isLost(version, winner));
    const passing = this.#known(state).filter(
      (version) =>
        !isAmong(version.dot, before.versions) &&
        !isSeen(version.dot, before.context) &&
        isLost(version, winner),
    );
    return [...stored, ...passing];
  }

  #known(state: KeyState): readonly Version[] {
    return this.#of.get(state) ?? none;
  }
}
