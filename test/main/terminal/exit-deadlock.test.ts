import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";

const file = join(import.meta.dirname, "../../../main/terminal/exit-deadlock.ts");

/** Many functions become warm just before the exit, in a heap that the engine is reluctant to grow. */
const program = (arrays: number) => `
  require(${JSON.stringify(file)}).preventExitDeadlock();
  const functions = [];
  for (let n = 0; n < 1500; n++) {
    const terms = Array.from({ length: 60 }, (_, factor) => "s+=a.x*" + factor + "+a.y;");
    functions.push(new Function("a", "let s=" + n + ";" + terms.join("") + "return s"));
  }
  const ballast = [];
  for (let n = 0; n < ${arrays}; n++) ballast.push(new Array(20000).fill(n));
  const point = { x: 1, y: 2 };
  for (const each of functions) for (let call = 0; call < 12; call++) each(point);
  process.exit(7);`;

it("lets a process exit while its functions are being compiled", () => {
  // The heap must be near its limit. Without the flag, some of these sizes hang.
  for (let arrays = 0; arrays < 80; arrays += 10) {
    const args = ["--optimize-for-size", "--eval", program(arrays)];
    expect(spawnSync(process.execPath, args, { timeout: 60_000, killSignal: "SIGKILL" }).status).toBe(7);
  }
});
