/** A node on an empty disk hears that it had another one: which versions get its new name. */
import { describe, expect, it } from "vitest";
import type { KeyState } from "../../../../../shared/clock/dotted.ts";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import { KeyStore } from "../../../../../shared/kinds/store/replication/key-store.ts";
import { Actor, type ActorOptions } from "../../../../../shared/kinds/store/replication/actor.ts";
import { writeVersion } from "../../../../../shared/kinds/store/replication/writing.ts";
import { Effects, request } from "./effects.ts";

const key = asKey("colour");
const node = asNodeId("A");
const newName = "A._0000007";

/** What the others hold: a write that was made on the lost disk. */
const earlier: KeyState = {
  context: { [node]: 181 },
  versions: [{ dot: { node, counter: 181 }, value: "earlier", at: 0 }],
};

function emptyNode(names?: ActorOptions["names"]) {
  const fx = new Effects(node);
  const store = new KeyStore([], { wall: 0 });
  const writer = new Actor({ node, store, restored: null, names, unique: 7, counter: 0 });
  return {
    write(value: string) {
      const written = writeVersion(
        fx,
        store,
        writer.names.nameFor(fx, key),
        request("put", { key, value, context: {} }),
      );
      if ("error" in written) throw new Error(written.error.message);
      store.replace(fx, key, written.state, { op: "put" }, { op: "put", origin: node, replicas: [] });
    },
    copy(state: KeyState) {
      const merged = store.merge(key, store.get(key), state);
      store.replace(fx, key, merged, { op: "put" }, { op: "hint", origin: node, replicas: [] });
    },
    forgot: () => writer.startNewActorEpoch(fx),
    /** The values and their writers, after a merge with the other replicas. */
    read: () => store.merge(key, store.get(key), earlier).versions.map(({ dot, value }) => [dot.node, value]),
  };
}

describe("a node that hears of its lost disk", () => {
  it("repeats its writes, so that an earlier write does not hide them", () => {
    const a = emptyNode();
    a.write("new");
    a.forgot();
    expect(a.read()).toEqual([
      ["A", "earlier"],
      [newName, "new"],
    ]);
  });

  it("repeats its writes under each name that a cleanup had left it", () => {
    const limit = { nodes: [asNodeId("B")], n: 1, virtualNodes: 1 };
    const a = emptyNode([{ name: node, limit }, { name: asNodeId("A._0000003") }]);
    a.write("new");
    expect(a.read()).toContainEqual(["A._0000003", "new"]);
    a.forgot();
    expect(a.read()).toContainEqual([newName, "new"]);
  });

  it("does not repeat an earlier write that it got as a copy", () => {
    const a = emptyNode();
    a.copy(earlier);
    a.forgot();
    expect(a.read()).toEqual([["A", "earlier"]]);
  });

  it("repeats its writes from before and after such a copy", () => {
    const a = emptyNode();
    a.write("before");
    a.copy(earlier);
    a.write("after");
    a.forgot();
    expect(a.read()).toEqual([
      ["A", "earlier"],
      [newName, "before"],
      [newName, "after"],
    ]);
  });
});
