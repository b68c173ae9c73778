import { expect, it } from "vitest";
import { calmMs, noticedAtOnce, runHeldUpBy } from "./frozen.ts";

it.skipIf(process.platform === "win32")("a frozen lab says so, and waits the rest of its calm", async () => {
  const run = await runHeldUpBy("kill -STOP $PPID; sleep 3; kill -CONT $PPID");
  expect(run.verdict).toMatchObject({ verdict: "holds", broken: null });
  expect(run.warnings).toEqual([expect.stringMatching(/^The lab stalled /)]);
  const { from, to } = run.standstills.findLast((each) => each.from < run.finalReadAt)!;
  expect(from).toBeGreaterThan(run.loadEndedAt);
  expect(run.finalReadAt - run.loadEndedAt).toBeGreaterThan(to - from + calmMs - 1);
});

it.skipIf(process.platform === "win32")("a lab notices a freeze in its very first moment", async () => {
  expect(await noticedAtOnce("kill -STOP $PPID; sleep 3; kill -CONT $PPID")).not.toEqual([]);
});
