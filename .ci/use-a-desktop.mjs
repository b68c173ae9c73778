// node .ci/use-a-desktop.mjs RECORDING PROGRAM …
// Starts a desktop application, sees its window, opens a recording by a second start as a double click does, and then
// plays a scenario on real processes in its lab.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "../dist/client/index.js";
import { until, windowAt } from "../test/smoke/electron-window.ts";

const [recording, program, ...words] = process.argv.slice(2);
const dataDir = mkdtempSync(join(tmpdir(), "lightcone-desktop-"));
const start = (more) => spawn(program, [...words, `--data-dir=${dataDir}`, more], { stdio: "inherit" });
const port = 29_222;

console.log(`Trying the window of ${program}`);
const application = start(`--remote-debugging-port=${port}`);
const ended = once(application, "exit");
try {
  const page = await windowAt(port);
  await until("it shows a cluster", () => page.evaluate(() => document.body.innerText.includes("node-5")));

  await once(start(recording), "exit");
  await until("it shows the recording", () =>
    page.evaluate(() => globalThis["__lightcone"].events().some(({ name }) => name === "step")),
  );

  // A second start must not have taken away the files that new nodes need.
  const lab = await connect({ dataDir });
  await lab.call("scenario.start", { scenario: "02-reply-before-question", world: "real" });
  const { verdict, error } = await until("a scenario has run", async () => {
    const { run } = (await lab.call("lab.state")).studio;
    return run.status !== "running" && run;
  });
  lab.close();
  if (verdict?.verdict !== "holds")
    throw new Error(`The scenario does not hold: ${JSON.stringify(error ?? verdict)}`);
} finally {
  if (process.platform === "win32") spawnSync("taskkill", ["/T", "/F", "/PID", String(application.pid)]);
  else application.kill();
  await ended;
}
