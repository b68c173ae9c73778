import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { eventually, RunningLab } from "./running-lab.ts";

it("lab and nodes have one time line, also where the wall clock was set before a node started", async () => {
  const workerEntry = fileURLToPath(new URL("later-wall-clock.ts", import.meta.url));
  const lab = await RunningLab.start({ workerEntry, nodes: 2 });
  try {
    await lab.call("data.put", { node: "node-1", key: "k", value: "v" });
    await lab.call("node.kill", { node: "node-2" });
    await eventually(async () => expect(await lab.acts("exited")).toHaveLength(1));
    const events = await lab.recorded();
    const eventLog = new EventLog();
    eventLog.append(events);
    const [first, last] = [eventLog.lab[0]!.at, eventLog.lab.at(-1)!.at];
    const beside = events.filter(({ at }) => at < first || at > last + 5_000);
    expect(beside, "events of another time").toEqual([]);
    const early = events.filter(
      ({ type, message, at }) => type === "receive" && at < (eventLog.send(message!)?.at ?? 0),
    );
    expect(early, "messages that arrive before they are sent").toEqual([]);
    expect(modelAt(eventLog, null).nodes.get("node-2" as never)?.status).toBe("killed");
  } finally {
    await lab.close();
  }
});
