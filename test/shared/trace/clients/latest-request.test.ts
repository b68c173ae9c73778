import { expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import {
  hasBusyClients,
  latestRequest,
  subjectOfKey,
  usedKeys,
} from "../../../../shared/trace/clients/latest-request.ts";
import { Traffic } from "../../../bench/long-session.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it("among busy clients, the followed request stays for seconds", () => {
  const eventLog = EventLog.of(
    new Traffic(0, 5_000).next(200_000).map((event, index) => ({ ...event, id: index + 1 })),
  );
  expect(hasBusyClients(eventLog)).toBe(true);
  expect(new Set([17_000, 19_000, 23_000].map((at) => latestRequest(eventLog, at))).size).toBe(1);
  expect(latestRequest(eventLog, 25_000)).not.toBe(latestRequest(eventLog, 23_000));
});

it("the user's requests come before those of the load, and a strong key is a key of its own", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("load.set", { running: true, opsPerSecond: 20 });
  await lab.call("data.put", { node: "node-1", key: "lock", value: "A", consistency: "strong" });
  await lab.call("data.get", { node: "node-2", key: "lock" });
  await lab.pass(3_000);
  const eventLog = EventLog.of(lab.recorded());
  expect(hasBusyClients(eventLog)).toBe(false);
  expect(latestRequest(eventLog, eventLog.last)).toMatchObject({ key: "lock", op: "get" });
  expect(usedKeys(eventLog).slice(0, 2)).toMatchObject([
    { key: "lock", isStrong: false },
    { key: "lock", isStrong: true },
  ]);
  expect(subjectOfKey(eventLog, asKey("lock")).isStrong).toBe(true);
});
