import { readFileSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { check } from "../../../../main/cli/storage/check.ts";
import { targetAt } from "../../../../main/cli/storage/target.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { sessionFileIn } from "../../sessions/session-file-in.ts";

const verdictOn = async (path: string) =>
  (await check(targetAt(path), { pause: async () => undefined, progress: () => undefined })).verdict;

it("validate finds a session sound, changed or cut short, and leaves it as it is", async () => {
  const path = sessionFileIn(temporaryDir(), "a.lightcone");
  const bytes = readFileSync(path);
  expect([await verdictOn(path), readFileSync(path).equals(bytes)]).toEqual(["sound", true]);
  writeFileSync(path, bytes.toString("latin1").replace("a.lightcone", "b.lightcone"), "latin1");
  expect(await verdictOn(path)).toBe("damaged");
  writeFileSync(path, bytes.subarray(0, bytes.length / 2));
  expect(await verdictOn(path)).toBe("damaged");
  writeFileSync(`${path}-wal`, "");
  expect(await verdictOn(path)).toBe("unknown");
});
