/** Exports and imports in the real window, and the exported page opened from the disk. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { writeRecording } from "../../../main/transfer/recording.ts";
import { storeViews } from "../shell/panels.ts";
import { markup, report, stormRecording } from "../../main/transfer/recordings.ts";
import { nextSlide, slideIn } from "../slides/ways.ts";
import { shareLab } from "../shared-lab.ts";
import { RealWindow } from "../shell/real-window.ts";
import { openView, showDetail } from "../shell/ways.ts";
import { dropFile } from "./ways.ts";

const real = new RealWindow(1, { hasLessons: false });
const spoilLab = shareLab(real);
const dir = mkdtempSync(join(tmpdir(), "lightcone-transfer-test-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const drop = (name: string, bytes: Buffer) => dropFile(real.page, name, bytes);
const dropSample = (name: string) =>
  drop(name, readFileSync(join(import.meta.dirname, "../../samples", name)));

async function chooseInMenu(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "Export", exact: true }).click();
  await page.getByRole("menuitem", { name }).click();
}

const confirmExport = () =>
  real.page.getByRole("dialog").getByRole("button", { name: "Export", exact: true }).click();

async function downloaded(page: Page, act: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  const path = join(dir, download.suggestedFilename());
  await download.saveAs(path);
  return path;
}

/** The share of pixels in which two pictures clearly differ, at a quarter of the size, and the share that is not blank. */
async function compare(addresses: readonly string[]): Promise<{ differing: number; inked: number }> {
  const [a, b] = await Promise.all(
    addresses.map(async (src) => {
      const image = Object.assign(new Image(), { src });
      await image.decode();
      const ctx = new OffscreenCanvas(300, 120).getContext("2d")!;
      ctx.imageSmoothingQuality = "high";
      ctx.drawImage(await createImageBitmap(image), 0, 0, 300, 120);
      return ctx.getImageData(0, 0, 300, 120).data;
    }),
  );
  const share = (other: (index: number) => number) =>
    a!.filter((value, index) => Math.abs(value - other(index)) > 40).length / a!.length;
  return { differing: share((index) => b![index]!), inked: share(() => 255) };
}

it("a dropped session becomes a page that opens from the disk with selection and notes, links to moments, and saves pictures", async () => {
  const recording = stormRecording();
  await writeRecording(join(dir, "storm.lightcone"), recording, report);
  await drop("storm.lightcone", readFileSync(join(dir, "storm.lightcone")));
  await real.page.getByText("Saved recording").waitFor();
  await real.idle();
  const noted = recording.annotations.notes[0]!.event!;
  await real.search().fill(`event:${noted}`);
  await real.page.keyboard.press("Enter");
  await real.idle();
  await chooseInMenu(real.page, "Web page…");
  const path = await downloaded(real.page, () => confirmExport());

  const page = await real.browser.newPage({ offline: true, reducedMotion: "reduce" });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(60_000);
  page.on("pageerror", (error) => real.complaints.push(String(error)));
  page.on("console", (message) => real.complaints.push(message.text()));
  await page.goto(pathToFileURL(path).href);
  await page.waitForURL(new RegExp(`#event=${noted}&`));
  const inspector = page.locator('[data-part="inspector"]');
  await inspector.getByText("A client asked").first().waitFor();
  expect(await page.title()).toBe(`${markup} · Lightcone`);
  expect(
    await page
      .evaluate("JSON.stringify(window.__lightcone.events())")
      .then((json) => JSON.parse(json as string) as unknown),
  ).toMatchObject(recording.events);

  for (const detail of ["story", "messages"] as const) {
    await showDetail(page, detail);
    await page.evaluate("window.__lightcone.idle()");
    const [svg, png] = [
      await downloaded(page, () => chooseInMenu(page, "as SVG")),
      await downloaded(page, () => chooseInMenu(page, "as PNG")),
    ];
    expect(readFileSync(svg, "utf8")).toMatch(/>Look &#60;\/title[^]*Faults(:| from) /);
    const { differing, inked } = await page.evaluate(compare, [
      `data:image/png;base64,${readFileSync(png, "base64")}`,
      `data:image/svg+xml;base64,${readFileSync(svg, "base64")}`,
    ]);
    expect(differing).toBeLessThan(inked / 3);
  }

  await page.goto(`${pathToFileURL(path).href}#event=1&at=0.5`);
  await inspector.getByText("The lab started a cluster").first().waitFor();
  await page.reload();
  await inspector.getByText("The lab started a cluster").first().waitFor();
  expect(Number(await page.getByLabel("Moment shown").inputValue())).toBeCloseTo(
    recording.events[0]!.at + 500,
    1,
  );
  for (const view of storeViews.filter((id) => id !== "sql")) {
    await openView(page, view);
    expect(await page.getByText(/This needs a lab|Back to live|^SQL$|^Lessons$/).count(), view).toBe(0);
  }
  expect(real.complaints).toEqual([]);
});

it("asks for the pattern of an unknown log, cancels one that never ends, and exports rows of the table", async () => {
  const log = Buffer.from(`[a] Ask ${markup} | {"a":1}\n[b] Answer | {"a":1,"b":1}\n${"a".repeat(80)}\n`);
  const importWith = async (pattern: string) => {
    await drop("own.log", log);
    await real.page.getByRole("alert").getByText("No event was found in own.log").waitFor();
    await real.page.getByLabel("Pattern of an event").fill(pattern);
    await real.page.keyboard.press("Enter");
  };
  await importWith("(?<host>(a+)+)!(?<clock>)(?<event>)");
  const progress = real.page.getByRole("region", { name: "Importing own.log" });
  await progress.getByRole("button", { name: "Cancel" }).click();
  await progress.waitFor({ state: "detached" });
  await importWith(String.raw`\[(?<host>\w)\] (?<event>.*) \| (?<clock>.*)`);
  await real.page.getByText("own.log, line 3, column 1: the text does not match the pattern").waitFor();
  await real.panel("events").getByText(`Ask ${markup}`).first().waitFor();
  for (const view of ["cluster", "ring", "merkle"]) expect(await real.panel(view).count()).toBe(0);
  await real.page.getByLabel("Words in the event").fill("Answer");
  await real.page.getByText("1 of 2", { exact: true }).waitFor();
  await real.button("Export these rows…").click();
  const table = readFileSync(await downloaded(real.page, () => confirmExport()), "utf8");
  expect(table.trim().split("\n").slice(1)).toEqual([expect.stringContaining(",Answer,")]);
  expect(real.complaints).toEqual([]);
});

it("names a file that it does not read without asking for a pattern, and opens Jaeger's download, OTLP in protobuf and a plain log", async () => {
  await dropSample("zipkin-js-v1.json");
  await real.page.getByText(/^zipkin-js-v1\.json is a trace in version 1 of Zipkin's/).waitFor();
  expect(await real.page.getByRole("dialog").count()).toBe(0);
  await dropSample("jaeger-download.json");
  await real.panel("events").getByText("charge card").first().waitFor();
  await dropSample("every-field.otlp.pb");
  await real.panel("events").getByText("card checked").first().waitFor();
  await dropSample("request-ids.log");
  await real.panel("events").getByText("charges the card").first().waitFor();
  await real.page.getByText("the order between lanes is inferred from request ids").first().waitFor();
  expect(real.complaints).toEqual([]);
});

it("hands the trace of the running cluster to a page that answers like Perfetto", async () => {
  const html = `<script>onmessage = ({ data, source, origin }) => {
    if (data === "PING") source.postMessage("PONG", origin);
    else window.trace = new TextDecoder().decode(data.perfetto.buffer);
  }</script>`;
  const server = createServer((_, response) => response.setHeader("Content-Type", "text/html").end(html));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  await real.command("Open in Perfetto…");
  await real.page
    .getByLabel("Address of Perfetto")
    .fill(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const [viewer] = await Promise.all([
    real.page.waitForEvent("popup"),
    real.button("Open in Perfetto").click(),
  ]);
  expect(await (await viewer.waitForFunction("window.trace")).jsonValue()).toContain("node-started node-1");
});

it("saves a scenario with the background load, and offers it when it was left out", async () => {
  spoilLab();
  await real.running.call("cluster.new", { nodes: 3, preset: "lab" });
  await real.running.call("load.set", { running: true, opsPerSecond: 10 });
  await expect.poll(async () => (await real.running.state()).load.ok, { timeout: 30_000 }).toBeGreaterThan(2);
  await real.running.call("load.set", { running: false });
  await real.running.call("data.put", { node: "node-1", key: "cart", value: "milk" });
  await real.live(3).waitFor();
  await real.idle();
  const save = () => chooseInMenu(real.page, "Save what I did as a scenario");
  expect(readFileSync(await downloaded(real.page, save), "utf8")).toContain("client: load-1");
  await chooseInMenu(real.page, "Other formats…");
  await real.page.getByRole("dialog").getByLabel("Format").selectOption("scenario");
  await real.page.getByLabel("Include the background load").click();
  expect(readFileSync(await downloaded(real.page, confirmExport), "utf8")).not.toContain("client: load-1");
  const offer = real.page.getByRole("button", { name: "Save with the load" });
  expect(readFileSync(await downloaded(real.page, () => offer.click()), "utf8")).toContain("client: load-1");
});

it("saves what was done by hand as a scenario, plays it when it is dropped, and names the line of a mistake", async () => {
  const save = () => chooseInMenu(real.page, "Save what I did as a scenario");
  spoilLab();
  await real.running.call("cluster.new", { nodes: 3, preset: "lab" });
  await real.live(3).waitFor();
  await real.idle();
  await save();
  await real.page.getByText("write a key, kill a node or partition the network").first().waitFor();
  await real.running.call("data.put", { node: "node-1", key: "cart", value: "milk", w: 3 });
  await real.running.call("node.kill", { node: "node-3" });
  const path = await downloaded(real.page, save);
  expect(basename(path)).toMatch(/^cluster-\d{4}-\d\d-\d\d-\d{6}\.yaml$/);
  const text = readFileSync(path, "utf8");
  expect(text).toContain("put: { node: node-1, key: cart, value: milk, w: 3, as: write milk }");

  await drop("mine.yaml", Buffer.from(text.replace("kill:", "kil:")));
  const line = text.split("\n").findIndex((each) => each.includes("kill:")) + 1;
  await real.page.getByText(`mine.yaml:${line}: `).first().waitFor();
  expect(await real.page.getByRole("dialog").count()).toBe(0);
  await drop("mine.yaml", Buffer.from(text));
  await slideIn(real.page, 0).waitFor();
  while ((await slideIn(real.page).getByText("kill node-3").count()) === 0)
    expect(await nextSlide(real.page)).toBe(true);
  expect((await real.running.state()).studio.run).toMatchObject({ verdict: { verdict: "holds" } });
  expect(real.complaints).toEqual([]);
});
