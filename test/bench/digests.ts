/** What the nodes' digests add to a recording and to the lab's work, and how fast the Merkle diff follows the cursor. */
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SessionFile } from "../../main/sessions/file.ts";
import type { LabConnection } from "../../shared/contract/contract.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { SessionIndex } from "../../shared/trace/state/session-index.ts";
import { PageMeter } from "./page-meter.ts";
import { median, report } from "./report.ts";
import { withLab } from "./window.ts";

const keys = 10_000;

/** Parses, stores and indexes the events, as the lab does. */
function record(lines: readonly string[]): { bytes: number; ms: number } {
  const dir = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const path = join(dir, "bench.lightcone");
  const [index, before] = [new SessionIndex(), process.cpuUsage()];
  const file = SessionFile.create(path, { id: "bench", name: "bench", createdAt: 0, recordedBy: "bench" });
  for (const line of lines) {
    const events = JSON.parse(line) as RecordedEvent[];
    file.append(events);
    index.take(events);
  }
  file.close();
  const { user, system } = process.cpuUsage(before);
  const { size } = statSync(path);
  rmSync(dir, { recursive: true });
  return { bytes: size, ms: (user + system) / 1_000 };
}

function reportCost(bench: string, events: readonly RecordedEvent[]): void {
  const batches = [...Map.groupBy(events, (_, index) => Math.floor(index / 200)).values()];
  const whole = batches.map((batch) => JSON.stringify(batch));
  const bare = batches.map((batch) =>
    JSON.stringify(batch, (name, value) => (name === "merkle" ? undefined : value)),
  );
  const pairs = Array.from({ length: 8 }, (_, round) =>
    round % 2 === 0 ? [record(whole), record(bare)] : [record(bare), record(whole)].toReversed(),
  );
  for (const [field, name] of [
    ["bytes", "size"],
    ["ms", "cpu"],
  ] as const) {
    const value = median(pairs.map(([more, less]) => 100 * (more![field] / less![field] - 1)));
    report({
      bench: `${bench}-${name}`,
      value,
      unit: "% more",
      target: 10,
      better: "lower",
      detail: { events: events.length },
    });
  }
}

async function recorded(lab: LabConnection): Promise<RecordedEvent[]> {
  const [{ session }, all] = [await lab.call("lab.state", {}), [] as RecordedEvent[]];
  for (;;) {
    const { events, last } = await lab.call("events.page", {
      session: session.id,
      after: all.length,
      limit: 20_000,
    });
    all.push(...events);
    if (all.length >= last) return all;
  }
}

export async function digests(): Promise<void> {
  let [underLoad, onlyWrites]: (readonly RecordedEvent[])[] = [[], []];
  await withLab([], async (_page, lab) => {
    await lab.call("pace.set", { pace: "real" });
    await lab.call("load.set", { running: true, opsPerSecond: 100 });
    await new Promise((done) => setTimeout(done, 20_000));
    underLoad = await recorded(lab);
  });
  await withLab(["--nodes=3", "--load=0"], async (page, lab) => {
    await lab.call("pace.set", { pace: "real" });
    for (let first = 0; first < keys; first += 50)
      await Promise.all(
        Array.from({ length: 50 }, (_, index) =>
          lab.call("data.put", { node: "node-1", key: `key-${first + index}`, value: "x" }),
        ),
      );
    onlyWrites = await recorded(lab);
    await page.getByText(/10,000 shared keys/).waitFor();
    const meter = await PageMeter.of(page);
    const { x, y, width, height } = (await page.getByRole("slider", { name: "Moment shown" }).boundingBox())!;
    const dragTo = (share: number, steps: number) =>
      page.mouse.move(x + share * width, y + height / 2, { steps });
    await dragTo(0.99, 1);
    await page.mouse.down();
    const { perSecond, ...detail } = await meter.framesDuring(async () => {
      await dragTo(0.7, 100);
      await page.getByText(/ [1-9],\d{3} shared keys/).waitFor();
      await dragTo(0.99, 100);
    });
    report({
      bench: "digests-cursor",
      value: perSecond,
      unit: "frames/s",
      target: 30,
      better: "higher",
      detail: { ...detail },
    });
  });
  reportCost("digests-load", underLoad!);
  reportCost("digests-writes", onlyWrites!);
}
