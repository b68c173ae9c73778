/** A recording of real servers in the window: it has heartbeats where the store has membership. */
import { expect, it } from "vitest";
import { pageOf } from "../../../main/transfer/page-file.ts";
import { noAnnotations } from "../../../shared/contract/annotations.ts";
import { rendererDir } from "../../main/transfer/recordings.ts";
import { staleRead } from "../../shared/pictures/story/system-run.ts";
import { useRealWindow } from "../shell/real-window.ts";
import { dropFile } from "../transfer/ways.ts";

const real = useRealWindow();

it("names the heartbeats in the legend and the export, and offers the level that draws them", async () => {
  const { page } = real;
  const meta = { name: "servers", createdAt: 0, recordedBy: "test" };
  const recording = { meta, events: staleRead().run.events, annotations: noAnnotations, source: null };
  await dropFile(page, "servers.html", Buffer.from([...pageOf(recording, {}, rendererDir)].join("")));
  await page.getByText("Saved recording").waitFor();
  await real.idle();
  await real.showDetail("messages");
  expect.soft(await page.getByLabel("Detail", { exact: true }).textContent()).toContain("everything");
  expect.soft(await page.getByLabel("Symbols").first().textContent()).toContain("heartbeats");
  await page.getByRole("button", { name: "Export", exact: true }).click();
  await page.getByRole("menuitem", { name: "Web page…" }).click();
  expect(await page.getByRole("dialog").innerText()).toContain("Include heartbeats");
  expect(real.complaints).toEqual([]);
});
