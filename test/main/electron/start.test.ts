/** How the desktop host starts, opens files and fails, on the double. The lab is the test's own. */
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { connect } from "../../../main/client/main.ts";
import { log, logBytesMax, logPath } from "../../../main/electron/log.ts";
import { filesIn } from "../../../main/electron/opened-files.ts";
import { leaveMsMax } from "../../../main/electron/reloading.ts";
import { startAfterwards } from "../../../main/electron/start-afterwards.ts";
import { serveLab } from "../../../main/web/serve.ts";
import type { OpenedNews } from "../../../shared/contract/bridge.ts";
import { withoutCluster } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { launchBrowser } from "../../browser.ts";
import { eventually } from "../../eventually.ts";
import { type TestLab, testLab } from "../../shared/contract/test-lab.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { launched } from "../web/launched.ts";
import { makeRendererDir } from "../web/renderer-dir.ts";
import * as electron from "./double/electron.ts";
import { offered } from "./double/menu.ts";
import { openDesktop, type OpenOptions, startDesktop, type StartedDesktop } from "./open-desktop.ts";

vi.mock("electron", () => import("./double/electron.ts"));
vi.mock("../../../main/electron/start-afterwards.ts");

let browser: Browser;
beforeAll(async () => void (browser = await launchBrowser()));
afterAll(() => browser.close());

let lab: TestLab;
let desktop: StartedDesktop | null;
beforeEach(() => {
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
  desktop = null;
  lab = testLab();
  const answer = lab.dispatch.bind(lab);
  // Each file but a damaged one becomes a session that is named after its path.
  lab.dispatch = async (name, params) => {
    if (name !== "session.import") return answer(name, params);
    const { path } = params as { path: string };
    if (path.includes("damaged")) throw new LabError("bad_session_file", "It is damaged.");
    return { id: path };
  };
});
afterEach(async () => {
  await desktop?.close();
  vi.restoreAllMocks();
});

const open = async (options?: OpenOptions) => (desktop = await openDesktop(browser, lab, options));
async function start(options?: OpenOptions): Promise<StartedDesktop> {
  desktop = await startDesktop(browser, lab, options);
  await desktop.started;
  return desktop;
}

const { app } = electron;
const messages = () => electron.dialogs.messages;
const answering =
  (...answers: string[]) =>
  () =>
    void electron.dialogs.answers.push(...answers);
const logged = () => readFileSync(logPath(), "utf8");
const fileNamed = (name: string) => resolve("/runs", name);
const doubleClick = (...files: string[]) => app.emit("second-instance", {}, ["lightcone", ...files], "/runs");
const failing = (error: Error) => () => {
  throw error;
};

/** Begins to listen in the page. Returns the function that gives the ids of the sessions of each message. */
async function listenInPage(): Promise<() => Promise<string[][]>> {
  const page = await electron.currentWindow().webContents.page;
  const heard = await page.evaluateHandle(() => {
    const all: OpenedNews[] = [];
    window.lightcone?.onOpened((news) => all.push(news));
    return all;
  });
  return async () =>
    (await heard.jsonValue()).flatMap((news) =>
      "sessions" in news ? [news.sessions.map(({ id }) => id)] : [],
    );
}

describe("the start", () => {
  it("shows the window while the nodes still start, without waiting for an event of the system", async () => {
    const { promise: begun, resolve: begin } = Promise.withResolvers<void>();
    const { beginnings } = await open({ begin: () => begun });
    expect([electron.currentWindow().visible, beginnings()]).toEqual([true, 1]);
    begin();
  });

  it("leaves the sandbox off where an AppImage has switched it off", async () => {
    await start({ before: () => app.switches.add("no-sandbox") });
    expect([app.switches.has("no-sandbox"), app.sandboxed]).toEqual([true, false]);
    expect(electron.currentWindow().options.webPreferences).toMatchObject({ sandbox: true });
  });

  it("brings a hidden or minimised window forward when it is repeated", async () => {
    await start();
    const window = electron.currentWindow();
    const focus = vi.fn();
    window.on("focus", focus).visible = false;
    doubleClick();
    window.minimize();
    app.emit("open-file", { preventDefault() {} }, fileNamed("a.lightcone"));
    expect(focus).toHaveBeenCalledTimes(2);
  });

  it("lets programs in with the token only, and withdraws the address at the end", async () => {
    const { dataDir } = await start();
    const program = await connect({ dataDir });
    expect(await program.call("data.put", { key: "k" } as never)).toEqual({ key: "k" });
    program.close();
    const file = join(dataDir, "running.json");
    const { origin, hash } = new URL((JSON.parse(readFileSync(file, "utf8")) as { url: string }).url);
    expect(origin).toMatch(/^http:\/\/127\.0\.0\.1:/);
    expect((await fetch(`${origin}/sessions/x`)).status).toBe(401);
    app.quit();
    await eventually(() => expect(app.exitCode).toBe(0));
    expect(existsSync(file)).toBe(false);
    expect(logged()).not.toContain(hash.slice("#token=".length));
  });

  it.each([
    [[], true],
    [["/runs/a.lightcone"], false],
  ])("on macOS outside of Applications, with %j, offers the move: %s", async (args, isOffered) => {
    vi.spyOn(process, "platform", "get").mockReturnValue("darwin");
    const before = () => {
      Object.assign(app, { isPackaged: true, isInApplications: false });
      electron.dialogs.answers.push("Move to Applications");
    };
    await start({ args, before });
    expect(app.isInApplications).toBe(isOffered);
  });
});

const heldIn = (state: object) => {
  lab.emit("state", { ...withoutCluster, ...state } as never);
  return [...electron.blockers.values()];
};

const statesWith = (status: string) =>
  [
    { run: { status } },
    { hunt: { status } },
    { speed: { status } },
    { experiment: { status } },
    { experiment: { status: "over", real: { status } } },
  ].map((studio) => ({ studio }));

it("keeps the system awake for as long as something runs", async () => {
  await start();
  for (const state of [...statesWith("running"), { load: { running: true } }, { continuing: { step: 0 } }]) {
    const held = ["prevent-app-suspension"];
    expect([heldIn(state), heldIn(state), heldIn({})], JSON.stringify(state)).toEqual([held, held, []]);
  }
  expect(statesWith("cancelled").flatMap(heldIn)).toEqual([]);
});

/** Returns the messages about nodes that the command gets, and what is printed. */
async function startFromTerminal(nodes: readonly object[], ...args: string[]) {
  const send = vi.spyOn(process as { send(message: unknown): boolean }, "send").mockReturnValue(true);
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  await start({ args: ["--from-terminal", ...args], nodes });
  const sent = send.mock.calls.map(([message]) => message).filter((message) => "nodes" in Object(message));
  return { sent, printed: write.mock.calls.join() };
}

describe("the nodes of the first cluster", () => {
  const crashed = { id: "node-1", status: "failed", error: "node-1 ended by SIGSEGV without saying why." };
  const killed = { id: "node-2", status: "killed", error: null };

  it("are reported to the command if none starts, which then opens the browser", async () => {
    const { sent, printed } = await startFromTerminal([killed, crashed], "--kind=store");
    expect(sent).toEqual([{ nodes: "starting" }, { nodes: "failed", reason: crashed.error }]);
    expect([printed, messages()]).toEqual([expect.not.stringContaining("in its window"), []]);
  });

  it("count as started if one runs", async () => {
    expect(await startFromTerminal([crashed, { id: "node-2", status: "running", error: null }])).toEqual({
      sent: [{ nodes: "starting" }, { nodes: "running" }],
      printed: expect.stringContaining("in its window"),
    });
  });

  it("may all fail if they are the user's program", async () => {
    expect(await startFromTerminal([crashed], "--kind=program")).toEqual({
      sent: [],
      printed: expect.stringContaining("in its window"),
    });
  });

  it("are reported in a dialog if none starts and there is no terminal", async () => {
    await start({ nodes: [killed] });
    await eventually(() =>
      expect(messages()).toEqual([
        expect.stringMatching(/^No node could start\. node-2 was killed.*browser/s),
      ]),
    );
    expect([app.exitCode, electron.hasWindow()]).toEqual([null, true]);
  });
});

describe.skipIf(process.platform === "win32")("the PATH of the login shell", () => {
  it("is awaited by a new cluster, but not by the window and its first cluster", async () => {
    const { promise, resolve: answer } = Promise.withResolvers<string>();
    const { dataDir, beginnings, started } = await open({ takeLoginPath: () => promise });
    await started;
    const program = await connect({ dataDir });
    onTestFinished(() => program.close());
    const made = Promise.allSettled([program.call("cluster.new", {})]);
    await program.call("data.put", { key: "k" } as never);
    expect([beginnings(), lab.calls.some(({ name }) => name === "cluster.new")]).toEqual([1, false]);
    answer("The lab looks in /here.");
    await made;
    expect(lab.calls).toContainEqual(expect.objectContaining({ name: "cluster.new" }));
    expect(logged()).toContain("The lab looks in /here.");
  });

  it.each([
    ["starts then", false],
    ["never starts if the application has quit meanwhile", true],
  ])("is awaited by a cluster that a flag names, which %s", async (_, quits) => {
    const { promise, resolve: answer } = Promise.withResolvers<string>();
    const { beginnings, started } = await open({ args: ["--kind=etcd"], takeLoginPath: () => promise });
    expect(beginnings()).toBe(0);
    if (quits) app.quit();
    answer("");
    await started;
    expect(beginnings()).toBe(quits ? 0 : 1);
  });

  it("does not replace that of a terminal", async () => {
    const takeLoginPath = vi.fn(async () => "");
    await start({ args: ["--from-terminal", "a.lightcone"], takeLoginPath });
    expect(takeLoginPath).not.toHaveBeenCalled();
  });
});

describe("files to open", () => {
  it.each([
    [
      ["a.lightcone", "--nodes=3", "B.LIGHTCONE"],
      ["a.lightcone", "B.LIGHTCONE"],
    ],
    [[pathToFileURL(fileNamed("für #1.lightcone")).href], ["für #1.lightcone"]],
    [["--open=renamed.db"], ["renamed.db"]],
    [["--data-dir=/d/x.lightcone", "--data-dir", "/d/y.lightcone", "/home/ann/.lightcone", "notes.txt"], []],
  ])("among %j are %j", (args, names) => {
    expect(filesIn(args, "/runs")).toEqual(names.map(fileNamed));
  });

  it("wait for the page, and no cluster starts in front of them", async () => {
    const files = ["a.lightcone", "b.lightcone"].map(fileNamed);
    const { beginnings } = await open({ args: files });
    const heard = await listenInPage();
    await expect.poll(heard).toEqual([files]);
    expect(beginnings()).toBe(0);

    doubleClick("c.lightcone", "damaged.lightcone");
    await expect.poll(heard).toEqual([files, [fileNamed("c.lightcone")]]);
    expect(messages()).toEqual(["A file was not opened. It is damaged."]);

    await electron.currentWindow().webContents.reloaded();
    doubleClick("d.lightcone");
    await expect.poll(await listenInPage()).toEqual([[fileNamed("d.lightcone")]]);
  });

  it("get a cluster beside them if a flag asks for one", async () => {
    expect((await start({ args: ["--nodes=3", "a.lightcone"] })).beginnings()).toBe(1);
  });

  it("count as those of the start when the Finder names them before Electron is ready", async () => {
    const named = () => app.emit("open-file", { preventDefault() {} }, fileNamed("a.lightcone"));
    const { beginnings } = await open({ before: () => queueMicrotask(named) });
    await expect.poll(await listenInPage()).toEqual([[fileNamed("a.lightcone")]]);
    expect(beginnings()).toBe(0);
  });

  it("start the application again when its window has just been closed", async () => {
    const { dataDir } = await start();
    electron.currentWindow().close();
    doubleClick("a.lightcone");
    const args = ["app", `--data-dir=${dataDir}`, `--open=${fileNamed("a.lightcone")}`];
    expect(app.relaunches).toMatchObject([{ args }]);
  });

  it("start an AppImage again without Electron's relaunch", async () => {
    const { dataDir } = await start({ before: () => (app.isPackaged = true) });
    vi.stubEnv("APPIMAGE", "/home/ann/Lightcone.AppImage");
    onTestFinished(() => void vi.unstubAllEnvs());
    electron.currentWindow().close();
    doubleClick("a.lightcone");
    const args = [`--data-dir=${dataDir}`, `--open=${fileNamed("a.lightcone")}`];
    expect(startAfterwards).toHaveBeenCalledWith("/home/ann/Lightcone.AppImage", args, expect.anything());
    expect(app.relaunches).toEqual([]);
  });
});

describe("a start that fails says why in a dialog", () => {
  it("for a flag that is wrong", async () => {
    await start({ args: ["--nodes=many"] });
    expect([app.exitCode, ...messages()]).toEqual([
      1,
      expect.stringMatching(/^Lightcone cannot start\. --nodes /),
    ]);
  });

  it("for a data folder that cannot be written", async () => {
    const file = join(temporaryDir(), "file");
    writeFileSync(file, "");
    await start({ args: [`--data-dir=${file}`] });
    expect([app.exitCode, ...messages()]).toEqual([
      1,
      expect.stringMatching(/data directory .* cannot be written/),
    ]);
  });

  it("for a mistake of ours, whose stack is in the log", async () => {
    await start({
      onOpenLab: failing(new TypeError("a mistake")),
      before: answering("Show the log", "Quit"),
    });
    expect([app.exitCode, electron.shownInFolder]).toEqual([1, [logPath()]]);
    expect(logged()).toMatch(/Lightcone 0\.0\.0 starts.*TypeError: a mistake\n +at /s);
  });

  it("but not to somebody at a terminal", async () => {
    const begin = failing(new LabError("bad_input", "There is no cluster to resume."));
    const { closings } = await start({ args: ["--from-terminal"], begin });
    await eventually(() => expect([app.exitCode, closings(), messages()]).toEqual([1, 1, []]));
    expect(vi.spyOn(process.stderr, "write")).toHaveBeenCalledWith("There is no cluster to resume.\n");
  });

  it("for a cluster that does not start, and the window stays", async () => {
    await start({ begin: failing(new LabError("refused", "The disk is full.")) });
    await eventually(() => expect(messages()).toEqual(["The cluster did not start. The disk is full."]));
    expect([app.exitCode, electron.hasWindow()]).toEqual([null, true]);
  });

  it("for a lab in the browser on the same folder, and opens the file there", async () => {
    const dataDir = temporaryDir();
    const renderer = makeRendererDir();
    const other = await serveLab({ lab, host: "browser", dataDir, rendererDir: renderer.path, port: 0 });
    onTestFinished(() => other.close().then(() => renderer.remove()));
    const onOpenLab = failing(new LabError("wrong_state", "Another lab is running."));
    const file = fileNamed("a.lightcone");
    await start({ dataDir, args: [file], onOpenLab, before: answering("Open in the browser") });
    expect(electron.openedOutside).toEqual([expect.not.stringContaining("token")]);
    expect(await launched(electron.openedOutside[0]!)).toBe(
      `${other.url}&session=${encodeURIComponent(file)}`,
    );
    expect([app.exitCode, electron.hasWindow()]).toEqual([0, false]);
  });
});

describe("a failure while it runs", () => {
  it.each(["uncaughtException", "unhandledRejection"] as const)(
    "%s closes the lab and is told",
    async (name) => {
      const running = await start({ before: answering("Start again") });
      running.signal(name, new RangeError("a mistake"));
      await eventually(() => expect([app.exitCode, running.closings()]).toEqual([1, 1]));
      expect(messages()).toEqual([
        expect.stringMatching(/^Lightcone has failed.*a mistake.*recordings are kept/s),
      ]);
      expect(logged()).toMatch(/RangeError: a mistake\n +at /);
      expect(app.relaunches).toHaveLength(1);
    },
  );

  it("a page that has crashed is loaded again, but not without end", async () => {
    await start({ before: answering("Open in the browser") });
    const { webContents } = electron.currentWindow();
    const reload = vi.spyOn(webContents, "reload").mockReturnValue();
    for (const reason of ["clean-exit", "crashed", "crashed", "oom"])
      webContents.emit("render-process-gone", {}, { reason });
    await eventually(() => expect(electron.openedOutside).toEqual([expect.not.stringContaining("token")]));
    expect(await launched(electron.openedOutside[0]!)).toContain("#token=");
    expect(messages()).toEqual([expect.stringMatching(/crashed 3 times in a row \(out of memory\)/)]);
    expect(reload).toHaveBeenCalledTimes(2);
  });

  it("a page that hangs is reloaded only on request, after its process has ended, and that is not a crash", async () => {
    const { closings } = await open();
    const { webContents } = electron.currentWindow();
    const steps: string[] = [];
    vi.spyOn(webContents, "reload").mockImplementation(() => void steps.push("reload"));
    webContents.prependListener("render-process-gone", () => steps.push("gone"));
    const crash = vi.spyOn(webContents, "forcefullyCrashRenderer");
    const hang = async (answer: string) => {
      answering(answer)();
      webContents.emit("unresponsive");
      await new Promise(setImmediate);
    };
    await hang("Wait");
    expect(messages()).toEqual([expect.stringMatching(/^The window does not respond.*cluster .* go on/)]);
    await hang("(away)");
    webContents.emit("unresponsive");
    expect(messages(), "one question at a time").toHaveLength(2);
    webContents.emit("responsive");
    await new Promise(setImmediate);
    expect(crash).not.toHaveBeenCalled();

    for (let count = 1; count <= 3; count++) {
      await hang("Reload");
      await eventually(() => expect(steps).toHaveLength(2 * count));
    }
    expect(steps).toEqual(["gone", "reload", "gone", "reload", "gone", "reload"]);
    expect([messages().length, closings(), app.exitCode]).toEqual([5, 0, null]);
  });

  it("Reload ends the page's process only if the page does not leave by itself", async () => {
    await open();
    const { webContents } = electron.currentWindow();
    const reload = vi.spyOn(webContents, "reload").mockReturnValue();
    const crash = vi.spyOn(webContents, "forcefullyCrashRenderer");
    const item = await offered("page.reload");
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    try {
      item.click();
      webContents.emit("did-navigate");
      vi.advanceTimersByTime(leaveMsMax);
      expect(crash).not.toHaveBeenCalled();
      item.click();
      vi.advanceTimersByTime(leaveMsMax);
    } finally {
      vi.useRealTimers();
    }
    await eventually(() => expect(reload).toHaveBeenCalledTimes(3));
    expect([crash.mock.calls.length, messages()]).toEqual([1, []]);
  });

  it("a page that cannot be started says why, and ends the lab if the person says so", async () => {
    // In Electron, the load fails first, and the crash is reported in a later task.
    vi.spyOn(electron.BrowserWindow.prototype, "loadURL").mockImplementationOnce(async () => {
      const { webContents } = electron.currentWindow();
      vi.spyOn(webContents, "isCrashed").mockReturnValue(true);
      setTimeout(() => webContents.emit("render-process-gone", {}, { reason: "launch-failed" }), 20);
      throw new Error("ERR_FAILED (-2)");
    });
    const { closings } = await start({ before: answering("Quit") });
    await eventually(() => expect([app.exitCode, closings()]).toEqual([1, 1]));
    expect(messages()).toEqual([expect.stringContaining("did not start the window's process")]);
  });

  it("a page that cannot be loaded can be tried again", async () => {
    vi.spyOn(electron.BrowserWindow.prototype, "loadURL").mockRejectedValueOnce(new Error("ERR_FAILED (-2)"));
    await open({ before: answering("Try again") });
    expect(messages()).toEqual([expect.stringMatching(/^The window cannot show the lab.*ERR_FAILED/)]);
  });

  it("a page that cannot be loaded ends a start from a terminal, which then opens the browser", async () => {
    vi.spyOn(electron.BrowserWindow.prototype, "loadURL").mockRejectedValueOnce(new Error("ERR_FAILED (-2)"));
    const begin = () => eventually(() => expect(app.exitCode).not.toBeNull());
    await start({ args: ["--from-terminal"], begin });
    expect([app.exitCode, messages()]).toEqual([1, []]);
    expect(logged()).toMatch(/The window cannot show the lab.*ERR_FAILED/);
  });

  it("a part of the page that is gone with the application is told once", async () => {
    const { page, rendererDir } = await open();
    renameSync(rendererDir, `${rendererDir}-moved`);
    await Promise.allSettled(["a.js", "b.js"].map((url) => page.addScriptTag({ url })));
    expect(messages()).toEqual([expect.stringMatching(/Lightcone was moved, updated or deleted/)]);
  });

  it("fills no disk: the log has a limit", () => {
    const folder = join(temporaryDir(), "desktop");
    mkdirSync(folder);
    app.setPath("userData", folder);
    for (let count = 0; count < 350; count++) log("x".repeat(50_000));
    for (const name of ["lightcone.log", "lightcone.old.log"])
      expect(statSync(join(folder, name)).size).toBeLessThan(logBytesMax * 1.02);
  });
});
