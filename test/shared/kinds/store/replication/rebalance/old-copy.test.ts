/** The check for an old copy of the directory: purges of releases without votes, and the first vote after a start. */
import { expect, it } from "vitest";
import type { StoredPurges } from "../../../../../../shared/kinds/store/replication/types.ts";
import { KeyStore } from "../../../../../../shared/kinds/store/replication/key-store.ts";
import type { Message } from "../../../../../../shared/kinds/store/replication/messages.ts";
import { OldCopy } from "../../../../../../shared/kinds/store/replication/rebalance/old-copy.ts";
import { PurgeHistory } from "../../../../../../shared/kinds/store/replication/rebalance/purge-history.ts";
import { replicationDefaults } from "../../../../../../shared/kinds/store/replication/settings.ts";
import { Effects, nodes } from "../effects.ts";

const { a, b, c } = nodes;
/** As 0.10.7 stored and sent it: without votes. */
const purgesUntil = (last: number) => ({ last, lastUnlisted: 0, writes: {} });

function restarted(stored: StoredPurges) {
  const [fx, store] = [new Effects(a), new KeyStore([])];
  const purges = new PurgeHistory(store.purgedKeys, stored);
  const oldCopy = new OldCopy({
    node: a,
    config: { ...replicationDefaults, n: 3, r: 2, w: 2, requestTimeout: 1_000 },
    store,
    purges,
    mayBeOld: true,
    extent: { index: 5, counter: 5 },
    audience: () => [b, c],
    now: 0,
  });
  return { fx, purges, oldCopy };
}

it("a directory without votes has missed a purge if the cluster has a later one, and says so once", () => {
  const { fx, purges, oldCopy } = restarted(purgesUntil(2));
  purges.learn(fx, purgesUntil(2));
  expect(oldCopy.purgeWithoutVote()).toBeNull();
  purges.learn(fx, purgesUntil(3));
  expect([oldCopy.purgeWithoutVote(), oldCopy.purgeWithoutVote()]).toEqual([{ lastPurge: 2 }, null]);
});

it("a directory with votes is not judged by the numbers of purges", () => {
  const { fx, purges, oldCopy } = restarted({ ...purgesUntil(2), ownVotes: 3 });
  purges.learn(fx, purgesUntil(3));
  expect(oldCopy.purgeWithoutVote()).toBeNull();
});

it("a node votes only when every other member has checked it", () => {
  const { fx, oldCopy } = restarted(purgesUntil(0));
  const mayVote = [b, c].map((peer) => {
    oldCopy.check(fx, peer, { kind: "TOPOLOGY_ACK" } as Message<"TOPOLOGY_ACK">);
    return oldCopy.mayVote([a, b, c]);
  });
  expect(mayVote).toEqual([false, true]);
});
