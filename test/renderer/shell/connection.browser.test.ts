/** The window's address, and its connection to the lab. */
import type { Page } from "playwright-core";
import { beforeEach, expect, it, onTestFinished } from "vitest";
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

it("says that the lab does not answer its first calls, and makes them again", async () => {
  const path = sessionFileIn(temporaryDir(), "Lecture.lightcone");
  const session = await running.call("session.import", { path });
  const context = await real.browser.newContext();
  onTestFinished(() => context.close());
  context.setDefaultTimeout(60_000);
  const waiting = await context.newPage();
  await waiting.clock.install();
  let line: "dead" | "mended" | "used" = "dead";
  // The calls are lost, so only a later call can get an answer. Until then, the lab's news is lost too.
  await waiting.routeWebSocket(/./, (socket) => {
    const lab = socket.connectToServer();
    socket.onMessage((message) => {
      if (line === "dead") return;
      line = "used";
      lab.send(message);
    });
    lab.onMessage((message) => line === "used" && socket.send(message));
  });
  await waiting.goto(addressShowing(real.host.url, [session]));
  const banner = waiting.getByText("Waiting for the lab.");
  await banner.waitFor();
  line = "mended";
  await waiting.clock.fastForward(30_000);
  await waiting.getByRole("button", { name: "Back to live" }).waitFor();
  await waiting.evaluate("window.__lightcone.idle()");
  await banner.waitFor({ state: "detached" });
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
