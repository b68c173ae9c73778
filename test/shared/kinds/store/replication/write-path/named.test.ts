/** A write under a name that its coordinator does not know: the other owners are asked before it is carried out. */
import { describe, expect, it } from "vitest";
import { absentKey, type KeyState, write } from "../../../../../../shared/clock/dotted.ts";
import type { NodeId } from "../../../../../../shared/ids.ts";
import type { ClientRequest } from "../../../../../../shared/kinds/store/replication/types.ts";
import { key } from "../effects.ts";
import { errorOf, nodes, put, receive, type Scene, scene, sent } from "../operations.ts";

const { a, b, c, d, e } = nodes;
const named = { token: "once" } as const;

function answers(made: Scene, from: NodeId, asked: ClientRequest, state: KeyState, insteadOf?: NodeId): void {
  const reply = { kind: "READ_REPLY", request: asked.id, key, state } as const;
  receive(made, from, asked, insteadOf === undefined ? reply : { ...reply, insteadOf });
}

const written = (node: NodeId, value: string): KeyState =>
  write(absentKey, { dot: { node, counter: 4 }, value, at: 0 }, {});

/** What an owner holds that knows the first try. */
const firstTry: KeyState = {
  ...written(b, "red"),
  marks: [{ token: named.token, dot: { node: b, counter: 4 }, at: 0 }],
};

const values = ({ store }: Scene) => store.get(key).versions.map(({ value }) => value);

const laterBy = (made: Scene, ms: number) => {
  made.fx.now += ms;
  made.coordinator.tick(made.fx);
};

describe("a write under an unknown name", () => {
  it("waits for every owner in reach, also when another one fails meanwhile", () => {
    const made = scene();
    const asked = put(made, named);
    expect(sent(made)).toEqual(["READ b", "READ c"]);
    made.coordinator.unreachable(made.fx, c, []);
    expect(values(made)).toEqual([]);
    answers(made, b, asked, firstTry);
    expect(made.fx.events.map(({ name }) => name)).toContain("repeated");
    expect(made.store.get(key)).toEqual(firstTry);
  });

  it("asks the others while one owner is being refilled", () => {
    const made = scene();
    made.moves.placement = { owners: [a, b, c], pending: [], epoch: 1, rebuilding: [c] };
    const asked = put(made, named);
    expect(values(made)).toEqual([]);
    answers(made, b, asked, firstTry);
    expect(made.store.get(key)).toEqual(firstTry);
  });

  it("is refused without any effect when too few owners say whether they know it", () => {
    const made = scene();
    put(made, named);
    sent(made);
    laterBy(made, 999);
    expect(made.fx.outcomes).toEqual([]);
    laterBy(made, 1);
    expect(errorOf(made.fx.outcomes[0])).toMatchObject({
      code: "quorum_not_met",
      definite: true,
      successful: [a],
    });
    expect([sent(made), values(made), made.coordinator.isIdle]).toEqual([[], [], true]);
  });

  it("is refused at once when too few can answer", () => {
    const made = scene();
    made.statuses.set(b, "dead");
    made.moves.placement = { owners: [a, b, c], pending: [], epoch: 1, rebuilding: [c] };
    put(made, named);
    expect(errorOf(made.fx.outcomes[0])).toMatchObject({ code: "quorum_not_met", definite: true });
    expect(values(made)).toEqual([]);
  });

  it("goes on with the answers of a quorum when the others are silent, and with a late one too", () => {
    const made = scene();
    const early = put(made, named);
    answers(made, b, early, absentKey);
    laterBy(made, 499);
    expect(values(made)).toEqual([]);
    laterBy(made, 1);
    expect(values(made)).toEqual(["red"]);

    const other = scene();
    const late = put(other, named);
    laterBy(other, 700);
    answers(other, b, late, absentKey);
    expect(values(other)).toEqual(["red"]);
  });

  it("goes on in any case when its quorums need not meet, because then nobody is sure to know it", () => {
    const made = scene({}, { n: 3, r: 1, w: 1 });
    put(made, named);
    laterBy(made, 500);
    expect(values(made)).toEqual(["red"]);
  });

  it("without a context replaces what the owners had when they were asked, and nothing newer", () => {
    const made = scene();
    const asked = put(made, named);
    answers(made, b, asked, written(b, "older"));
    const newer = written(c, "newer");
    const copy = { op: "put", key, state: newer, origin: c, replicas: [a, b, c], n: 3, epoch: 0 } as const;
    receive(made, c, asked, { kind: "REPLICATE", request: asked.id, ...copy });
    answers(made, c, asked, absentKey);
    expect(new Set(values(made))).toEqual(new Set(["newer", "red"]));
  });

  it("is recognised by a coordinator that stands in for the owners", () => {
    const made = scene({ sloppy: true });
    made.moves.placement = { owners: [b, c, d], pending: [], epoch: 0 };
    for (const owner of [b, c, d]) made.statuses.set(owner, "dead");
    const asked = put(made, named);
    expect(sent(made)).toEqual([`READ ${e}`]);
    answers(made, e, asked, firstTry, c);
    expect(made.fx.events.map(({ name }) => name)).toContain("repeated");
    expect(made.store.get(key)).toEqual(firstTry);
  });
});

it("a write without a name asks nobody first", () => {
  const made = scene();
  put(made);
  expect(sent(made)).toEqual(["REPLICATE b", "REPLICATE c"]);
});
