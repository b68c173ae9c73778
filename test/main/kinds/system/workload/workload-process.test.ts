import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { WorkloadProcess } from "../../../../../main/kinds/system/workload/workload-process.ts";

it("waits for its response when the notification of the previous one comes late", async () => {
  const path = join(import.meta.dirname, "../../../../broken/systems/till/workload.mjs");
  const opened = await WorkloadProcess.open(path);
  onTestFinished(() => opened.close());
  const { name } = opened.model(1_000);
  const wait = vi.spyOn(Atomics, "wait").mockReturnValueOnce("ok");
  onTestFinished(() => wait.mockRestore());
  expect(opened.model(1_000).name).toBe(name);
});
