import { expect, it, onTestFinished, vi } from "vitest";
import { largerHeap } from "../../../main/files/installation.ts";

it("the advice for a larger heap names the npm package only in a desktop package", () => {
  expect(largerHeap(8192)).toBe("NODE_OPTIONS=--max-old-space-size=8192");
  const versions = vi
    .spyOn(process, "versions", "get")
    .mockReturnValue({ ...process.versions, electron: "45.4.1" });
  onTestFinished(() => versions.mockRestore());
  expect(largerHeap(8192)).toBe("NODE_OPTIONS=--max-old-space-size=8192, which needs the npm package");
});
