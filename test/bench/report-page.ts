/** The report of 100,000 operations: the time from opening its page until the proof and both plots are drawn. */
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { writeReportFile } from "../../main/transfer/report-file.ts";
import { checkModel } from "../../shared/checks/check-model.ts";
import type { Operation } from "../../shared/checks/types.ts";
import { historyPage } from "../../shared/report/history.ts";
import { launchBrowser } from "../browser.ts";
import { rendererDir } from "../main/transfer/recordings.ts";
import { median, report } from "./report.ts";

const count = 100_000;

/** Ten clients take turns to write a key and to read it. The last read is stale. */
function operationOf(id: number): Operation {
  const isRead = id % 2 === 1;
  return {
    id,
    process: String(id % 10),
    f: isRead ? "read" : "write",
    key: `k${Math.floor(id / 2) % 50}`,
    input: isRead ? null : id,
    output: isRead ? id - (id === count - 1 ? 101 : 1) : null,
    outcome: "ok",
    invoked: 2 * id,
    returned: 2 * id + 1,
    invokedNs: id * 1e6,
    returnedNs: id * 1e6 + 1e4 + ((id * 7919) % 9e5),
  };
}

export async function reportPage(): Promise<void> {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const browser = await launchBrowser();
  try {
    const path = join(dir, "report.html");
    const history = Array.from({ length: count }, (_, id) => operationOf(id));
    const verdict = checkModel("kv", history, { states: 1e7, isTimeUp: () => false }, {});
    writeReportFile(
      path,
      historyPage({ name: "a", verdict, history, faults: [] }, { command: "" }),
      rendererDir,
    );
    const times: number[] = [];
    for (let round = 0; round < 5; round++) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, offline: true });
      await page.goto(pathToFileURL(path).href);
      await page.locator('[aria-label="Proof"]').getByRole("figure").waitFor();
      await page.locator("canvas[width]").waitFor();
      await page.getByRole("slider").waitFor();
      const drawn =
        "new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now()))))";
      times.push(Math.round(await page.evaluate(drawn)));
      await page.close();
    }
    const detail = { times, bytes: statSync(path).size };
    report({
      bench: "report-page",
      value: median(times),
      unit: "ms",
      target: 2_000,
      better: "lower",
      detail,
    });
  } finally {
    await browser.close();
    rmSync(dir, { recursive: true, force: true });
  }
}
