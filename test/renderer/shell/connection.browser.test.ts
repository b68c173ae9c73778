/** The window's address, and its connection to the lab. */
import type { Page } from "playwright-core";
import { beforeEach, expect, it } from "vitest";
import { addressShowing } from "../../../main/web/running.ts";
import type { RunningLab } from "../../main/lab/running-lab.ts";
import { sessionFileIn } from "../../main/sessions/session-file-in.ts";
import { temporaryDir } from "../../main/lab/temporary.ts";
import { useRealWindow } from "./real-window.ts";

const real = useRealWindow(1, { hasLessons: false });
const { button } = real;
let page: Page;
let running: RunningLab;
beforeEach(() => {
  ({ page, running } = real);
});

it("refuses an address without its token in a sentence", async () => {
  const stranger = await real.browser.newContext();
  const other = await stranger.newPage();
  await other.goto(real.host.url.split("#")[0]!);
  await other.getByText("This address lacks its token.").waitFor();
  await stranger.close();
});

it("says that the connection was lost, then that the lab was restarted, and takes its new address", async () => {
  const { port } = new URL(real.host.url);
  await real.goTo("Recordings");
  await page.getByText("● recording").waitFor();
  await real.host.close();
  await page.getByText("The connection to the lab was lost.").waitFor();
  await page.getByText("● recording").waitFor({ state: "detached" });
  await real.goTo("Lab");
  await page.getByText("offline", { exact: true }).waitFor();
  await real.serve(Number(port));
  await page.getByText("The lab was restarted.").waitFor();
  // Nothing but the part behind the # is new, so the browser by itself loads nothing.
  await page.goto(real.host.url);
  await real.live().waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
});

it("shows the session that its address names, also when the token is new", async () => {
  const { port } = new URL(real.host.url);
  const path = sessionFileIn(temporaryDir(), "Lecture.lightcone");
  const session = await running.call("session.import", { path });
  await real.host.close();
  await real.serve(Number(port));
  await page.goto(addressShowing(real.host.url, [session]));
  await button("Back to live").waitFor();
  expect(page.url()).not.toContain("token");
});
