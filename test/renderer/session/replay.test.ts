import { afterEach, describe, expect, it } from "vitest";
import { labStore } from "../../../renderer/base/store.ts";
import { neighbourMoment, step } from "../../../renderer/session/replay.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { eventOf } from "../fake-lab.ts";

function historyOf() {
  const eventLog = new EventLog();
  eventLog.append([
    eventOf(1, { at: 10, node: asNodeId("node-1") }),
    eventOf(2, { at: 20, node: asNodeId("node-2") }),
    eventOf(3, { at: 30, node: asNodeId("node-1"), op: "membership" }),
    eventOf(4, { at: 40, node: asNodeId("lab"), op: "lab", name: "kill" }),
  ]);
  return eventLog;
}

const first = labStore.getInitialState();
afterEach(() => labStore.setState(first, true));

describe("stepping through time", () => {
  it("goes to the next event of any lane, over membership when it is hidden", () => {
    const eventLog = historyOf();
    expect(neighbourMoment(eventLog, 10, 1, false)).toBe(20);
    expect(neighbourMoment(eventLog, 20, 1, false)).toBe(40);
    expect(neighbourMoment(eventLog, 20, 1, true)).toBe(30);
    expect(neighbourMoment(eventLog, 40, 1, true)).toBeNull();
    expect(neighbourMoment(eventLog, 40, -1, false)).toBe(20);
    expect(neighbourMoment(eventLog, 10, -1, false)).toBeNull();
  });

  it("goes on into the part of the session that the window does not hold", () => {
    const eventLog = historyOf();
    eventLog.goesOnUntil(100);
    const asked: number[] = [];
    labStore.setState({ eventLog, cursor: 40, lookAt: (from) => asked.push(from) > 0 });
    step(1);
    expect(asked).toEqual([41]);
    expect(labStore.getState().cursor).toBe(40);
  });

  it("back from the present lands on the last event, on from the last returns to the present", () => {
    labStore.setState({ eventLog: historyOf() });
    step(-1);
    expect(labStore.getState().cursor).toBe(40);
    step(-1);
    expect(labStore.getState().cursor).toBe(20);
    step(1);
    step(1);
    expect(labStore.getState().cursor).toBeNull();
  });
});
