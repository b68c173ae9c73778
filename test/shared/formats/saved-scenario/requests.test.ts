/** What only the lab's events tell about the requests to real nodes. */
import { expect, it } from "vitest";
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import { requestsOf } from "../../../../shared/formats/saved-scenario/requests.ts";

const ofLab = (at: number, name: string, detail: object = {}) => ({
  at,
  name,
  node: labLane,
  op: "lab",
  detail: { node: "A", op: "get", key: "k", ...detail },
});
const served = (at: number, ok = true) =>
  ["request", "reply"].map((name) => ({
    at,
    name,
    node: "A",
    op: "get",
    key: "k",
    request: `A-${at}`,
    detail: { ok },
  }));
const timesOf = (...events: object[]): number[] =>
  requestsOf(events.map((event, id) => ({ id, type: "local", ...event }) as RecordedEvent)).all.map(
    ({ at }) => at,
  );

it("keeps a request to a dead node apart from one that the node serves while it starts", () => {
  const failed = (definite?: true) => ofLab(101, "request-failed", { ms: 1, error: "unreachable", definite });
  const start = [...served(900), ofLab(950, "node-started")];
  expect(timesOf(failed(), ofLab(200, "restart"), ...start)).toEqual([100, 900]);
  expect(timesOf(ofLab(50, "restart"), failed(true), ...start)).toEqual([100, 900]);
});

it("gives a request that has waited for a paused node the time at which it was sent", () => {
  const times = ofLab(1_500, "client-times", { answers: [{ request: "A-900", sentAt: 100, ms: 801 }] });
  expect(timesOf(...served(900), times)).toEqual([100]);
});

it("has a refused request once, whether or not its node has recorded it", () => {
  const refused = ofLab(901, "request-ended", { ms: 801, error: "unavailable" });
  expect(timesOf(...served(900, false), refused)).toEqual([100]);
  expect(timesOf(refused)).toEqual([100]);
});
