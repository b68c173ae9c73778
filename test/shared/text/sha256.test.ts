import { expect, onTestFinished, test, vi } from "vitest";
import { sha256Hex } from "../../../shared/text/sha256.ts";

test("the hash of abc is the one in the standard", () => {
  expect(sha256Hex("abc")).toBe("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
});

test("a runtime without Node's modules gets the same hashes", async () => {
  const builtins = vi.spyOn(process, "getBuiltinModule").mockReturnValue(undefined);
  onTestFinished(() => builtins.mockRestore());
  vi.resetModules();
  const portable = await import("../../../shared/text/sha256.ts");
  expect(builtins).toHaveBeenCalledWith("crypto");
  for (const data of ["", "Grüße", "🙂", "half \ud83d", "x".repeat(5_000), Uint8Array.of(0, 255)]) {
    expect(portable.sha256Hex(data)).toBe(sha256Hex(data));
  }
});
