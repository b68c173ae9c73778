/** A long recording of 16 nodes in the window of a real lab: opening, panning and zooming, selecting, scrubbing. */
import { linkSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Page } from "playwright-core";
import type { Detail } from "../../renderer/base/prefs.ts";
import type { LabConnection } from "../../shared/contract/contract.ts";
import { goTo, showDetail } from "../renderer/shell/ways.ts";
import { keptLongSession } from "./long-session.ts";
import { PageMeter } from "./page-meter.ts";
import { median, percentile, report, type Result } from "./report.ts";
import { withLab } from "./window.ts";

const rounds = 20;
const idle = (page: Page) => page.evaluate(() => window.__lightcone.idle());
const canvasOf = (page: Page) => page.getByLabel(/^Timeline of/);

async function addLongSession(lab: LabConnection, events: number): Promise<void> {
  await lab.call("load.set", { running: false });
  const { session, version } = await lab.call("lab.state", {});
  for (const file of await keptLongSession(events, version))
    linkSync(file, join(dirname(session.path), basename(file)));
}

async function measure(name: string, events: number, openTargetMs: number, detail: Detail): Promise<void> {
  await withLab([], async (page, lab) => {
    await addLongSession(lab, events);
    const meter = await PageMeter.of(page);
    const lower = (what: string, value: number, unit: string, target: number, more = {}) =>
      report({ bench: `${what}-${name}`, value, unit, target, better: "lower", detail: more });
    await showDetail(page, detail);
    await goTo(page, "Recordings");
    const open = page.getByRole("button", { name: "Open", exact: true });
    await open.waitFor();
    const opening = await meter.framesDuring(async () => {
      lower("open", await open.evaluate(openAndWait), "ms", openTargetMs);
      await idle(page);
    });
    lower("worst-frame", opening.worstFrameMs, "ms", 100, opening);
    const slider = await page.getByLabel("Moment shown").elementHandle();
    // The story ends at the cursor, so at the beginning of a session there is nothing to pan through.
    if (detail === "story") await slider.evaluate(scrub, 0.5).then(() => idle(page));
    const moving = await meter.framesDuring(() => canvasOf(page).evaluate(zoomAndPan));
    report({
      bench: `pan-zoom-${name}`,
      value: moving.inTimePercent,
      unit: "% of frames in time",
      target: 95,
      better: "higher",
      detail: { ...moving },
    });
    await idle(page);
    const memory = await meter.megabytes();
    const clicks = await timed(
      meter,
      () => clickEvent(page),
      () => (detail === "story" ? pointAtMark(page) : pointAtEvent(page)),
    );
    report({ bench: `cone-${name}`, target: 50, ...clicks });
    await page.keyboard.press("Escape");
    const jumps = await timed(meter, (round) => slider.evaluate(scrub, (0.1 + round * 0.618) % 1));
    report({ bench: `scrub-${name}`, target: 100, ...jumps });
    await idle(page);
    lower("memory", Math.max(memory, await meter.megabytes()), "MB", 300);
  });
}

/** The worst of some rounds. `act` returns the time that it has measured in the page. */
async function timed(
  meter: PageMeter,
  act: (round: number) => Promise<number>,
  prepare?: () => Promise<void>,
): Promise<Omit<Result, "bench" | "target">> {
  const [wall, thread]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds; round++) {
    await prepare?.();
    const before = await meter.threadMs();
    wall.push(await act(round));
    thread.push((await meter.threadMs()) - before);
  }
  return {
    value: percentile(wall, 1),
    unit: "ms",
    better: "lower",
    detail: { p50ms: Math.round(median(wall)), p50ThreadMs: Math.round(median(thread)) },
  };
}

/** Runs in the page, until the first events of the recording have been painted. */
async function openAndWait(button: HTMLElement): Promise<number> {
  const start = performance.now();
  button.click();
  while (window.__lightcone.events()[0]?.detail?.["name"] !== "Long")
    await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  return performance.now() - start;
}

/** Runs in the page: turns the wheel in every frame, from the whole session down to a third of a second. */
async function zoomAndPan(canvas: HTMLElement): Promise<void> {
  const { x, y, width } = canvas.getBoundingClientRect();
  const [from, to] =
    canvas.closest<HTMLElement>("[data-shown]")?.dataset["shown"]!.split(" ").map(Number) ?? [];
  // The story has no scale of time. It zooms out to three times as many marks, and in again.
  const zoomAt = (frame: number) =>
    from === undefined ? (frame < 200 ? 3.6 : -3.6) : -Math.log((to! - from) / 300) / 0.0022 / 200;
  for (let frame = 0; frame < 400; frame++) {
    const ctrlKey = frame % 40 < 20;
    const deltaY = ctrlKey ? zoomAt(frame) : frame % 80 < 40 ? 8 : -8;
    canvas.dispatchEvent(
      new WheelEvent("wheel", { ctrlKey, deltaY, clientX: x + width / 2, clientY: y + 100 }),
    );
    await new Promise(requestAnimationFrame);
  }
}

/** Clears the selection, and moves the pointer down the diagram until it is over an event or a message. */
async function pointAtEvent(page: Page): Promise<void> {
  await page.keyboard.press("Escape");
  await idle(page);
  const point = await canvasOf(page).evaluate((canvas) => {
    const { left, top, right, bottom } = canvas.getBoundingClientRect();
    for (let clientX = (left + right) / 2; clientX < right - 20; clientX += 20)
      for (let clientY = top + 60; clientY < bottom; clientY += 5) {
        canvas.dispatchEvent(new PointerEvent("pointermove", { clientX, clientY }));
        if (canvas.style.cursor === "pointer") return [clientX, clientY] as const;
      }
    throw new Error("No event is in view.");
  });
  await page.mouse.move(...point);
  await page.mouse.down();
}

async function pointAtMark(page: Page): Promise<void> {
  await page.keyboard.press("Escape");
  await idle(page);
  await canvasOf(page).locator('path[fill="none"][data-target*="event"]').nth(8).hover({ force: true });
  await page.mouse.down();
}

/** From the release of the button to the end of the next frame, which has the light cone. */
async function clickEvent(page: Page): Promise<number> {
  const watch = await page.evaluateHandle(() => ({
    ms: new Promise<number>((resolve) => {
      const onUp = ({ timeStamp }: Event) =>
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - timeStamp)));
      window.addEventListener("pointerup", onUp, { once: true });
    }),
  }));
  await page.mouse.up();
  return watch.evaluate(async ({ ms }) => {
    await ms;
    if (document.querySelector('[data-side="future"], [data-timeline] path[opacity]') === null)
      throw new Error("The click showed no light cone.");
    return ms;
  });
}

/** Runs in the page: sets the slider, and waits until it stands there and the diagram shows that moment. */
async function scrub(slider: HTMLInputElement, share: number): Promise<number> {
  const at = Math.round(Number(slider.min) + share * (Number(slider.max) - Number(slider.min)));
  const { dataset } = document.querySelector<HTMLElement>("[data-shown], [data-timeline] > [data-idle]")!;
  const start = performance.now();
  slider.valueAsNumber = at;
  slider.dispatchEvent(new Event("input", { bubbles: true }));
  while (performance.now() - start < 30_000) {
    await new Promise(requestAnimationFrame);
    const [from, to] = (dataset["shown"] ?? `${dataset["until"]} ${dataset["until"]}`).split(" ").map(Number);
    if (slider.valueAsNumber === at && from! <= at && at <= to!) return performance.now() - start;
  }
  throw new Error(`The moment ${at} was not shown within 30 s: the slider is at ${slider.value}.`);
}

/** Each prepares a way into the lab, and returns the last act, which is timed. */
const foreignWays: Record<
  string,
  (page: Page, lab: LabConnection, path: string) => Promise<() => Promise<unknown>>
> = {
  async list(page, lab, path) {
    linkSync(path, join(dirname((await lab.call("lab.state", {})).session.path), basename(path)));
    await goTo(page, "Recordings");
    const button = page.getByRole("button", { name: "Open", exact: true });
    await button.waitFor();
    return () => button.click();
  },
  /** As after a double click: the lab copies the file, and a new page shows it. */
  async path(page, lab, path) {
    const address = page.url().replace(/#.*/, "");
    return async () => {
      const { id } = await lab.call("session.import", { path, reuse: true, checkLater: true });
      await page.goto(`${address}?#session=${id}`);
    };
  },
  async upload(page, _lab, path) {
    await goTo(page, "Recordings");
    const choosing = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "Import…" }).click();
    const chooser = await choosing;
    return () => chooser.setFiles(path);
  },
};

/** A session without an index, as another lab has exported it. */
export async function foreignMillion(): Promise<void> {
  for (const [way, prepare] of Object.entries(foreignWays))
    await withLab([], async (page, lab) => {
      const { version } = await lab.call("lab.state", {});
      const path = (await keptLongSession(1_000_000, version)).find((file) => file.endsWith(".lightcone"))!;
      const open = await prepare(page, lab, path);
      const start = performance.now();
      await open();
      await page.waitForFunction(() => window.__lightcone?.events()[0]?.detail?.["name"] === "Long");
      await page.evaluate(() => new Promise(requestAnimationFrame));
      const value = performance.now() - start;
      await page.getByText("Checking Long").first().waitFor({ state: "hidden" });
      const checkedMs = Math.round(performance.now() - start);
      await page.getByLabel("Moment shown").evaluate(scrub, 0.5);
      const detail = { checkedMs, middleMs: Math.round(performance.now() - start) };
      report({
        bench: `open-foreign-million-${way}`,
        value,
        unit: "ms",
        target: 2_000,
        better: "lower",
        detail,
      });
    });
}

/** From the click on *Requests* until the chart of the whole recording has been painted. */
export async function chartMillion(): Promise<void> {
  await withLab([], async (page, lab) => {
    await addLongSession(lab, 1_000_000);
    await goTo(page, "Recordings");
    await page.getByRole("button", { name: "Open", exact: true }).evaluate(openAndWait);
    await idle(page);
    const { value, ...detail } = await page
      .getByRole("tab", { name: "Requests", exact: true })
      .evaluate(async (button: HTMLElement) => {
        const start = performance.now();
        button.focus();
        while (performance.now() - start < 30_000) {
          await new Promise(requestAnimationFrame);
          const chart = document.querySelector('[data-part="chart"] [role="slider"]');
          if (chart === null) continue;
          await new Promise(requestAnimationFrame);
          return {
            value: performance.now() - start,
            shown: chart.ariaValueText,
            marks: Number(chart.ariaValueMax),
          };
        }
        throw new Error("The chart was not drawn within 30 s.");
      });
    report({ bench: "chart-million", value, unit: "ms", target: 1_000, better: "lower", detail });
  });
}

export const million = (): Promise<void> => measure("million", 1_000_000, 2_000, "messages");
export const millionAsStory = (): Promise<void> => measure("million-story", 1_000_000, 2_000, "story");
export const tenMillion = (): Promise<void> => measure("10-million", 10_000_000, 5_000, "messages");
