/** Joins and leaves that do not come to their end: what the ring and the outline say, against the nodes' own records. */
import { describe, expect, it } from "vitest";
import { changeAt } from "../../../../../renderer/kinds/store/ring/change.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";
import { explainRow } from "../../../../../shared/explain/causes/rows.ts";
import { Inquiry } from "../../../../../shared/explain/explanation.ts";
import { asNodeId } from "../../../../../shared/ids.ts";
import { changedRing } from "../../../../../shared/kinds/store/ring/change.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";
import { replicaOf } from "../../../../../shared/kinds/store/simulation/adapter.ts";
import {
  changeBehind,
  changesUntil,
  openMoves,
  othersOf,
} from "../../../../../shared/kinds/store/trace/ring/changes.ts";
import { progressOf } from "../../../../../shared/kinds/store/trace/ring/progress.ts";
import { describeChange, progressLines } from "../../../../../shared/kinds/store/trace/ring/words.ts";
import { outlineOf } from "../../../../../shared/trace/outline/outline.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { pair, Watched } from "../../../../shared/kinds/store/trace/divergence/watched.ts";
import { recorded } from "../../../../shared/trace/events.ts";

const [A, D] = pair("A", "D");
const E = asNodeId("E");

function filled(): Watched {
  const watched = Watched.of(["A", "B", "C", "D"]);
  watched.fill(12);
  return watched;
}

/** The headline and the middle of the ring. With `recentMs` 0, only a change that is still under way. */
function ringOf({ eventLog }: Watched, recentMs = 60_000): string | null {
  const model = modelAt(eventLog, null);
  const change = changeAt(changesUntil(eventLog, model), model, recentMs);
  if (change === undefined) return null;
  const changed = changedRing(change, Ring.of(othersOf(eventLog, model, change), 150), 3)!;
  return `${describeChange(changed)}: ${progressLines(progressOf(eventLog, model, change, changed)).join(" ")}`;
}

const phaseAtA = ({ lab }: Watched, node: string) =>
  replicaOf(lab.world.machines.running(A)!).topology.nodes.find((record) => record.node === node)?.phase;

function answerOfFailure(events: readonly RecordedEvent[]): string | undefined {
  const { eventLog, causality } = recorded(events);
  const row = outlineOf(eventLog).rows.find(({ title }) => title === "D could not leave the cluster")!;
  return explainRow(new Inquiry(eventLog, causality), row)?.answer;
}

function restart({ lab }: Watched, node = D): void {
  lab.act({ name: "restart", value: { node, clock: "keep" } });
  lab.run(2_000);
}

describe("a leave", () => {
  it("that fails ends its move, names the link, and leaves nothing to a second attempt", () => {
    const watched = filled();
    const { lab } = watched;
    lab.act({ name: "cut", value: { from: D, to: A } });
    lab.act({ name: "cut", value: { from: A, to: D } });
    lab.act({ name: "stop", value: D });
    expect(ringOf(watched)).toBe("The leave of D has failed: The leave has failed");
    const events = watched.eventLog.all;
    const stop = events.find(({ node, name }) => node === D && name === "stop")!;
    expect(changeBehind(watched.eventLog, modelAt(watched.eventLog, null), stop)?.node).toBe(D);
    expect(answerOfFailure(events)).toBe(
      "The link from D to A was blocked, and the link from A to D was blocked. D waited for A to take over its keys or to confirm its leave, and gave up.",
    );
    // An old recording has only the node's sentence.
    const old = events.map((event) =>
      event === stop ? { ...stop, detail: { failure: "D has not left." } } : event,
    );
    expect(answerOfFailure(old)).toBe("D has not left.");

    lab.act({ name: "heal", value: "all" });
    restart(watched);
    expect(phaseAtA(watched, D)).toBe("serving");
    expect([ringOf(watched, 0), openMoves(modelAt(watched.eventLog, null))]).toEqual([null, []]);

    lab.act({ name: "remove", value: D });
    expect(ringOf(watched)).toMatch(/^D leaves, and its arcs go to all others: /);
    expect(changesUntil(watched.eventLog, modelAt(watched.eventLog, null))).toHaveLength(2);
  });

  it("whose node is killed waits for that node, and is given up when it starts again", () => {
    const watched = filled();
    const { lab } = watched;
    lab.act({ name: "rule", value: { do: "drop", message: "HANDOVER", name: "lose" } });
    lab.begin({ name: "stop", value: D });
    lab.run(500);
    lab.act({ name: "kill", value: D });
    lab.run(3_000);
    expect([phaseAtA(watched, D), ringOf(watched, 0)]).toEqual([
      "leaving",
      "The leave waits for D: The leave waits for D",
    ]);
    restart(watched);
    expect([phaseAtA(watched, D), ringOf(watched, 0)]).toEqual(["serving", null]);
    expect(ringOf(watched)).toMatch(/^The leave of D was abandoned/);
  });
});

describe("a join whose node is killed", () => {
  it("just before its end waits for that node", () => {
    const watched = filled();
    const { lab } = watched;
    lab.begin({ name: "add", value: E });
    lab.until(() => phaseAtA(watched, E) === "entering");
    lab.act({ name: "kill", value: E });
    lab.run(5_000);
    expect([phaseAtA(watched, E), ringOf(watched, 0)]).toEqual([
      "entering",
      "The join waits for E: The join waits for E",
    ]);
    restart(watched, E);
    expect([phaseAtA(watched, E), ringOf(watched, 0)]).toEqual(["serving", null]);
    expect(ringOf(watched)).toMatch(/^E joins, and takes arcs from all others: /);
  });

  it("before it has its keys is given up by the others, and begins anew after a restart", () => {
    const watched = filled();
    const { lab } = watched;
    lab.act({ name: "rule", value: { do: "drop", message: "HANDOVER", name: "lose" } });
    lab.begin({ name: "add", value: E });
    lab.run(500);
    lab.act({ name: "kill", value: E });
    lab.act({ name: "end-rule", value: "lose" });
    lab.until(() => phaseAtA(watched, E) === "left", 120_000);
    lab.run(500);
    expect(ringOf(watched)).toBe("The join of E was abandoned: The join was abandoned");
    restart(watched, E);
    expect(phaseAtA(watched, E)).toBe("serving");
    expect(ringOf(watched)).toMatch(/^E joins, and takes arcs from all others: /);
  });
});
