/** Slides and diagrams that the real window saves. */
import { readFileSync } from "node:fs";
import { unzipSync } from "fflate";
import { expect, it } from "vitest";
import { tinyCaptions, tinyLesson } from "../../main/transfer/lesson.ts";
import { readPdf } from "../../shared/pictures/handouts/pdf.ts";
import { useRealWindow } from "../shell/real-window.ts";

const real = useRealWindow(1);

async function exported(format: string, slide = "All slides"): Promise<{ name: string; bytes: Buffer }> {
  await real.button("Export").click();
  await real.page.getByRole("menuitem", { name: "PDF…" }).click();
  const dialog = real.page.getByRole("dialog");
  if (format !== "PDF") await dialog.getByLabel("Format").selectOption(`slides.${format.toLowerCase()}`);
  await dialog.getByLabel("Slides", { exact: true }).selectOption({ label: slide });
  return confirmed();
}

async function confirmed(): Promise<{ name: string; bytes: Buffer }> {
  const [download] = await Promise.all([
    real.page.waitForEvent("download"),
    real.page.getByRole("dialog").getByRole("button", { name: "Export", exact: true }).click(),
  ]);
  return { name: download.suggestedFilename(), bytes: readFileSync(await download.path()) };
}

it("saves the slides of a lesson as PDF, PNG and SVG, with letters that only the browser can draw, and its diagram", async () => {
  const buffer = Buffer.from(tinyLesson.replace("hold a key", "hold 钥匙"));
  const [chooser] = await Promise.all([real.page.waitForEvent("filechooser"), real.command("Import…")]);
  await chooser.setFiles({ name: "tiny.yaml", mimeType: "text/yaml", buffer });
  await real.page.locator('[data-kind="scene"]').waitFor();

  const pdf = await exported("PDF");
  const { pages, bookmarks, pictures } = await readPdf(pdf.bytes);
  expect([pdf.name, bookmarks, pictures]).toEqual(["Two b copies b more.pdf", tinyCaptions, 1]);
  expect(pages.at(-1)).toMatch(/B asks itself.*B asks both/);

  const pngs = Object.entries(unzipSync((await exported("PNG")).bytes));
  expect(pngs.map(([name]) => name.slice(-7))).toEqual([
    "-01.png",
    "-02.png",
    "-03.png",
    "-04.png",
    "-05.png",
  ]);
  for (const [, bytes] of pngs) expect(Buffer.from(bytes).readUInt32BE(16)).toBe(2048);
  expect(new Set(pngs.map(([, { length }]) => length)).size).toBe(5);

  const svg = await exported("SVG", "3: A writes v1.");
  expect([svg.name.slice(-7), svg.bytes.includes(">A writes v1.</text>")]).toEqual(["-03.svg", true]);
  expect(real.complaints).toEqual([]);

  await real.button("Export").click();
  await real.page.getByRole("menuitem", { name: "Other formats…" }).click();
  await real.page.getByRole("dialog").getByLabel("Format").selectOption("pdf");
  await real.page.getByRole("dialog").getByLabel("Width").selectOption("8.5");
  const diagram = await readPdf((await confirmed()).bytes);
  expect(diagram.size[0]).toBe(241);
  expect(diagram.pages.join(" ")).toMatch(/\(a\) .*Time runs to the right/);
});
