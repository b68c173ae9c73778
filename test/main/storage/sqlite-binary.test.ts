import { expect, it } from "vitest";
import { whyNotLoaded } from "../../../main/storage/sqlite-binary.ts";

it.each([
  "An Application Control policy has blocked this file.\r\n\\\\?\\C:\\lightcone\\win32-x64.node",
  "Eine Anwendungssteuerungsrichtlinie hat diese Datei blockiert.\r\n",
])("on Windows, names Smart App Control and the ways around it after %j", (complaint) => {
  expect(whyNotLoaded(complaint, "win32")).toMatch(/\([^\r]*\.\)\..*Smart App Control.*WSL or a container/);
});

it("names no feature of Windows elsewhere", () => {
  expect(whyNotLoaded("failed to map segment from shared object", "linux")).not.toContain("Smart App");
});
