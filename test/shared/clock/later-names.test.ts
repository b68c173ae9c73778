/** The names in dots and contexts, for the longest node id and for an id that ends like a later name. */
import { expect, it } from "vitest";
import { isContext, type KeyState, actorName, nodeOf } from "../../../shared/clock/dotted.ts";
import { isVectorClock } from "../../../shared/clock/vector-clock.ts";
import { asKey, asNodeId } from "../../../shared/ids.ts";
import { departedIn } from "../../../shared/kinds/store/replication/purge/departed.ts";
import { isSession, sessionAllows } from "../../../shared/kinds/store/replication/session.ts";

const longest = asNodeId("x".repeat(63));

it.each([0, 2 ** 32 - 1])(
  "a context may have the later name %d of the longest id, and a node's clock may not",
  (unique) => {
    const name = actorName(longest, unique);
    expect(nodeOf(name)).toBe(longest);
    expect(isContext({ [name]: 1 })).toBe(true);
    expect(isSession({ k: { [name]: 1 } })).toBe(true);
    expect(isVectorClock({ [name]: 1 })).toBe(false);
  },
);

it.each([`${longest}x`, `${longest}x._0000000`, "._0000000", "constructor"])(
  "a context may not have the name %s",
  (name) => {
    expect(isContext({ [name]: 1 })).toBe(false);
  },
);

it("a member whose id ends like a later name is not taken for a node that has left", () => {
  const member = asNodeId("db._replica");
  const state: KeyState = { context: { [member]: 1, [actorName(member, 7)]: 1, gone: 1 }, versions: [] };
  expect(departedIn(state, new Set([member]))).toEqual(["gone"]);
  expect(sessionAllows({ k: { [member]: 2 } }, asKey("k"), state, {}, (node) => node !== member)).toBe(false);
});
