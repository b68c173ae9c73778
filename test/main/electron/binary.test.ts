/**
 * The application in a real Electron, where there is one: from a checkout as `npm start` opens it, and packed. What needs
 * no binary is tried here and with a double (whole.test.ts) by the same suite.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { _electron, type ElectronApplication, type Page } from "playwright-core";
import { expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import { desktopObstacle, electronBinary, launchElectron } from "../../../main/electron/locate.ts";
import { eventually } from "../../eventually.ts";
import { packToDrive, root } from "../../packaging/pack.ts";
import { skipped } from "../../skipped.ts";
import { freePort } from "../worker/cluster.ts";
import { liveSign } from "../../renderer/shell/ways.ts";
import { type Application, clusterFlagsIn, desktopSuite } from "./desktop-suite.ts";

const binary = electronBinary();
const obstacle =
  desktopObstacle() ??
  (binary === null ? "Electron's binary is not here: npx install-electron fetches it." : null);

interface RealApplication extends Application {
  readonly electron: ElectronApplication;
}

/** `program` with what stands before the person's arguments. */
async function start(program: string, before: readonly string[], scratch: string): Promise<RealApplication> {
  const folder = join(scratch, "person");
  mkdirSync(folder);
  const dataDir = join(scratch, "data");
  const args = [...before, `--data-dir=${dataDir}`];
  const env = Object.fromEntries(
    Object.entries(process.env).filter(([name]) => name !== "ELECTRON_RUN_AS_NODE"),
  ) as Record<string, string>;
  const complaints: string[] = [];
  let electron!: ElectronApplication;
  let hasClosed = false;
  async function launch(more: readonly string[]): Promise<Page> {
    electron = await _electron.launch({
      executablePath: program,
      args: [...args, ...more],
      env,
      chromiumSandbox: true,
    });
    hasClosed = false;
    electron.once("close", () => (hasClosed = true));
    const page = await electron.firstWindow();
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(message.text());
    });
    page.on("pageerror", (error) => complaints.push(String(error)));
    return page;
  }
  const quit = async () => {
    if (!hasClosed) await electron.evaluate(({ app }) => app.quit());
    await eventually(() => expect(hasClosed).toBe(true));
  };
  return {
    page: await launch(clusterFlagsIn(folder)),
    get electron() {
      return electron;
    },
    folder,
    dataDir,
    complaints,
    startWith: (path) => launch([path]),
    chooseInMenu: (commandId) =>
      eventually(() =>
        electron.evaluate(({ Menu }, id) => {
          const item = Menu.getApplicationMenu()?.getMenuItemById(id);
          if (item?.enabled !== true) throw new Error(`The menu does not offer ${id}.`);
          item.click();
        }, commandId),
      ),
    choosePath: (path) =>
      electron.evaluate(({ dialog }, chosen) => {
        dialog.showSaveDialog = async () => ({ canceled: false, filePath: chosen });
      }, path),
    async openFile(path) {
      const [code] = await once(spawn(program, [...args, path], { env, stdio: "ignore" }), "exit");
      expect(code, "the second start hands over and ends").toBe(0);
    },
    quit,
    async clean() {
      await electron.close();
      rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

const scratchDir = () => mkdtempSync(join(tmpdir(), "lightcone-electron-"));

/** What the double can only claim. */
function inElectron(application: () => RealApplication): void {
  it("serves nothing from outside the window's folder", async () => {
    const statuses = await application().electron.evaluate(async ({ net }) => {
      const paths = ["desktop.html", "..%2f..%2fpackage.json", "%2e%2e/main/cli.js", "%2fetc%2fhostname"];
      const answers = await Promise.all(paths.map((path) => net.fetch(`lightcone://app/${path}`)));
      return answers.map((answer) => answer.status);
    });
    expect(statuses).toEqual([200, 404, 404, 404]);
  });

  it("neither leaves its page nor opens another", async () => {
    const { electron, page } = application();
    // Playwright would wait for the end of the navigation that Electron cancels, and never hear of it
    // (microsoft/playwright#38077).
    vi.stubEnv("PLAYWRIGHT_SKIP_NAVIGATION_CHECK", "1");
    onTestFinished(() => void vi.unstubAllEnvs());
    let visits = 0;
    const server = createServer((_request, response) => {
      visits += 1;
      response.end();
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    await page.evaluate(
      (url) => {
        location.href = url;
        window.open(url);
      },
      `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    );
    await liveSign(page, 3).waitFor();
    expect(page.url()).toBe("lightcone://app/desktop.html");
    expect(electron.windows()).toHaveLength(1);
    expect(visits).toBe(0);
    server.close();
  });

  it("copies text, and may not read what others have copied", async () => {
    const { electron, page } = application();
    await page.evaluate(() => navigator.clipboard.writeText("copied"));
    expect(await electron.evaluate(({ clipboard }) => clipboard.readText())).toBe("copied");
    const read = page.evaluate(() => navigator.clipboard.readText().catch((error: Error) => error.name));
    expect(await read).toBe("NotAllowedError");
  });
}

/** What the page at this debugging port shows, as soon as there is one; "" before. */
async function textAt(port: number): Promise<string> {
  const pages = await fetch(`http://127.0.0.1:${port}/json/list`).then(
    async (response) => (await response.json()) as { type: string; webSocketDebuggerUrl: string }[],
    () => [],
  );
  const page = pages.find(({ type }) => type === "page");
  if (page === undefined) return "";
  const socket = new WebSocket(page.webSocketDebuggerUrl);
  await once(socket, "open");
  const answered = once(socket, "message") as Promise<[Buffer]>;
  const params = { expression: "document.body.innerText" };
  socket.send(JSON.stringify({ id: 1, method: "Runtime.evaluate", params }));
  const [answer] = await answered;
  socket.close();
  return (JSON.parse(answer.toString()) as { result: { result: { value: string } } }).result.result.value;
}

if (!skipped(obstacle !== null, obstacle ?? "")) {
  it("opens for npm start, and ends with it", async () => {
    const scratch = scratchDir();
    const port = await freePort();
    const flags = [`--remote-debugging-port=${port}`, `--data-dir=${join(scratch, "data")}`, "--nodes=2"];
    const child = launchElectron(["--from-terminal", ...flags]);
    const ended = once(child, "exit");
    const messages: unknown[] = [];
    child.on("message", (message) => messages.push(message));
    await eventually(() => expect(messages).toEqual(expect.arrayContaining(["drawn", { nodes: "running" }])));
    await eventually(async () => expect(await textAt(port)).toMatch(/\b2 nodes\b/));
    // As when the terminal's process is gone, however it went.
    child.disconnect();
    expect(await ended).toEqual([0, null]);
    rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
  });
  desktopSuite(
    "the application in Electron, from a checkout",
    () => start(binary!, [root], scratchDir()),
    inElectron,
  );
  desktopSuite(
    "the application in Electron, packed",
    async () => {
      const scratch = scratchDir();
      return start(await packToDrive(join(scratch, "packed")), [], scratch);
    },
    inElectron,
  );
} else it.skip("the application in Electron", () => {});
