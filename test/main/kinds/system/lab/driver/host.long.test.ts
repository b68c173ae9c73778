/** The usual limit of a driver that is busy. The quick test has a shorter one. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startDriver } from "../../../../../../main/kinds/system/lab/driver/host.ts";
import { temporaryDir } from "../../../../lab/temporary.ts";

const unused = () => Promise.reject(new Error("The driver asks for nothing."));

it("ends a driver after 5 s in an endless loop", { timeout: 60_000 }, async () => {
  const path = join(temporaryDir(), "loop.mjs");
  writeFileSync(path, "export function invoke() { for (;;); }");
  const cluster = {
    nodes: ["A"],
    ports: {},
    settings: {},
    folderOf: () => "",
    portFrom: unused,
    run: unused,
  };
  const host = startDriver({ ...cluster, path, onFault: () => undefined });
  onTestFinished(() => host.close());
  expect(await host.invoke("A", "c1", { f: "get" }, 50_000)).toMatchObject({
    code: "driver",
    message: expect.stringContaining("loop.mjs:1: the driver has been busy for 5 s"),
  });
});
