import { expect, it } from "vitest";
import { noticedAtOnce, runHeldUpBy } from "./frozen.ts";

it.skipIf(process.platform === "win32")("a lab whose event loop is blocked has not stood still", async () => {
  expect(await runHeldUpBy("sleep 5")).toMatchObject({ verdict: { verdict: "holds" }, standstills: [] });
  expect(await noticedAtOnce("sleep 5")).toEqual([]);
});
