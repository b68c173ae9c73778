/** `npm run dev` in a copy of the checkout, whose sources the test may edit. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { normalizePath } from "vite";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { connectToLab } from "../../../main/web/connect.ts";
import { announcedLab, isProcess } from "../../../main/web/running.ts";
import { borrowBrowser } from "../../shared-browser.ts";
import { liveSign } from "../../renderer/shell/ways.ts";

const root = join(import.meta.dirname, "../../..");
const copied =
  "assets dist docs main renderer shared ARCHITECTURE.md CONTRIBUTING.md LICENSE README.md package.json package-lock.json tsconfig.json vite.config.ts";

function copyCheckout(): string {
  const copy = realpathSync(mkdtempSync(join(tmpdir(), "lightcone-dev-")));
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }));
  for (const name of copied.split(" ")) cpSync(join(root, name), join(copy, name), { recursive: true });
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"), "junction");
  return copy;
}

async function statusOf(url: URL, headers: Record<string, string> = {}): Promise<number | undefined> {
  const request = get(url, { headers, agent: false });
  const [response] = (await Promise.race([once(request, "response"), once(request, "upgrade")])) as [
    IncomingMessage,
  ];
  response.socket.destroy();
  return response.statusCode;
}

async function expectGuards(url: string, copy: string): Promise<void> {
  const status = (path: string, headers?: Record<string, string>) => statusOf(new URL(path, url), headers);
  const socket = {
    origin: new URL(url).origin,
    connection: "Upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": Buffer.alloc(16).toString("base64"),
    "sec-websocket-protocol": "vite-ping",
  };
  expect(await status("/entry.web.tsx")).toBe(200);
  expect(await status("/hot-updates", socket)).toBe(101);
  // Vite alone would accept both.
  for (const foreign of [{ host: "other.localhost" }, { origin: "http://localhost:1" }]) {
    expect(await status("/entry.web.tsx", foreign)).toBe(403);
    expect(await status("/hot-updates", { ...socket, ...foreign })).toBe(403);
  }
  expect(await status("/lab", socket)).toBe(401);
  expect(await status("/sessions/any")).toBe(401);
  expect(await status("/__open-in-editor")).toBe(404);
  writeFileSync(join(copy, "assets/running.json"), "{}");
  for (const file of ["data/running.json", "assets/running.json", "package-lock.json"])
    for (const query of ["", "?import", "?import&raw"])
      expect(await status(posix.join("/@fs", normalizePath(copy), file) + query), file + query).toBe(403);
}

it("shows edits while the cluster keeps running, and guards the sources like the lab", async () => {
  const copy = copyCheckout();
  const command = ["main/web/dev/main.ts", "--nodes=2", "--load=0", "--no-open", "--data-dir=data"];
  const child = spawn(process.execPath, command, { cwd: copy, stdio: "pipe" });
  const ended = once(child, "exit");
  onTestFinished(async () => {
    child.kill();
    await ended;
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
  await expect.poll(() => output).toContain("#token=");
  const url = announcedLab(join(copy, "data"))!;
  const lab = await connectToLab(url, (...args) => new WebSocket(...args));
  onTestFinished(() => lab.close());
  const pids = async () => (await lab.call("lab.state", {})).nodes.map(({ pid }) => pid!);
  const before = await pids();

  await using browser = await borrowBrowser();
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  page.setDefaultTimeout(120_000);
  const problems: string[] = [];
  page.on("pageerror", ({ message }) => problems.push(message));
  page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
  await page.goto(url);
  await liveSign(page, 2).waitFor();
  page.on("load", () => problems.push("The page was loaded again."));

  const edit = (file: string, old: string, added: string) => {
    const path = join(copy, "renderer", file);
    writeFileSync(path, readFileSync(path, "utf8").replace(old, old + added));
  };
  edit("shell/shell.tsx", "<Banners />", "<p>An edit</p>");
  await page.getByText("An edit").waitFor();
  edit("shell/shell.module.css", ".shell {", "& p { visibility: hidden; }");
  await page.getByText("An edit").waitFor({ state: "hidden" });
  edit("shell/views.ts", `title: "Cluster`, " edited");
  await page.getByText("Cluster edited").first().waitFor();
  expect(problems).toEqual([]);
  expect((await pids()).filter(isProcess)).toEqual(before);

  await expectGuards(url, copy);
  const refusal = (...flags: string[]) =>
    spawnSync(process.execPath, [...command, ...flags], { cwd: copy, encoding: "utf8", timeout: 60_000 })
      .stderr;
  expect(refusal()).toContain("data: close it first");
  expect(refusal("--data-dir=renderer/data")).toContain("lies among the sources");

  child.kill("SIGINT");
  await ended;
  await expect.poll(() => before.filter(isProcess)).toEqual([]);
});
