/** The whole window in a real browser, over the real host, and over real or simulated nodes. */
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, beforeEach } from "vitest";
import type { LabOptions } from "../../../main/lab/lab.ts";
import { studio } from "../../../main/studio/studio.ts";
import { startWebHost, type WebHost } from "../../../main/web/host.ts";
import type { LabService } from "../../../shared/contract/server.ts";
import type { ViewId } from "../../../renderer/base/view.ts";
import type { Detail } from "../../../renderer/base/prefs.ts";
import { borrowBrowser, type BorrowedBrowser } from "../../shared-browser.ts";
import { huntWorkerEntry, workerEntry } from "../../entries.ts";
import { RunningLab } from "../../main/lab/running-lab.ts";
import { RunningSimulatedLab } from "../../main/lab/simulated-lab.ts";
import { emptyTab, sharedPort, spoilTab } from "./shared-tab.ts";
import {
  command,
  enlarge,
  goTo,
  listScenarios,
  liveSign,
  openView,
  type PlaceTitle,
  searchField,
  showDetail,
} from "./ways.ts";

const root = join(import.meta.dirname, "../../..");
const rendererDir = join(root, "dist/renderer");
const lessons = join(root, "assets/scenarios");

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface LabChoice extends Pick<LabOptions, "storage" | "pace"> {
  /** A system file. Without one, the nodes are the store's. */
  readonly system?: string;
  /** False spares the lab and the palette the list of all lessons. */
  readonly hasLessons?: boolean;
}

export class RealWindow {
  running!: RunningLab;
  host!: WebHost;
  browser!: BorrowedBrowser;
  page!: Page;
  /** What the browser complained of: a refused style, a failed request, an error nobody caught. */
  readonly complaints: string[] = [];

  readonly #nodes: number;
  readonly #choice: LabChoice;

  constructor(nodes = 3, choice: LabChoice = {}) {
    [this.#nodes, this.#choice] = [nodes, choice];
  }

  async start(): Promise<void> {
    await this.startLab();
    await this.startBrowser();
  }

  async startLab(nodes = this.#nodes): Promise<void> {
    const { system, hasLessons = true, ...options } = this.#choice;
    const scenarios = hasLessons ? lessons : join(lessons, "none");
    this.running = await RunningLab.start({
      ...options,
      nodes,
      ...(system !== undefined && { kind: system }),
      studio: studio({ scenarios, workerEntry, huntWorkerEntry, version: "0.0.0" }),
    });
    if (system === undefined)
      await this.running.untilAlive(Array.from({ length: nodes }, (_, index) => `node-${index + 1}`));
  }

  async startSimulatedLab(): Promise<void> {
    this.running = await RunningSimulatedLab.of(this.#nodes);
  }

  async startBrowser(): Promise<void> {
    await this.serve(await sharedPort());
    this.browser = await borrowBrowser();
  }

  /** Each time with another token, as a lab that is started again. It serves whichever lab is `running`. */
  async serve(port = 0): Promise<void> {
    const lab: LabService = {
      dispatch: (name, params) => this.running.lab.dispatch(name, params),
      on: (name, listener) => this.running.lab.on(name, listener),
    };
    this.host = await startWebHost({ lab, port, rendererDir });
  }

  async end(): Promise<void> {
    try {
      if (this.page !== undefined) await emptyTab(this.host.url);
    } finally {
      await this.browser?.close();
      await this.host?.close();
      await this.running?.close();
    }
  }

  async endLab(): Promise<void> {
    try {
      await emptyTab(this.host.url);
    } finally {
      await this.running.close();
    }
  }

  /** The page finds nothing that an earlier one has stored. */
  async open(size: Size = { width: 1280, height: 800 }): Promise<void> {
    this.page = await emptyTab(this.host.url);
    this.complaints.length = 0;
    await this.page.setViewportSize(size);
    this.page.on("console", (message) => {
      if (message.type() === "error" || message.type() === "warning") this.complaints.push(message.text());
    });
    this.page.on("pageerror", (error) => this.complaints.push(String(error)));
    await this.page.goto(this.host.url);
    await this.panel("timeline").waitFor();
    await this.live((await this.running.state()).nodes.length).waitFor();
    await this.idle();
  }

  readonly idle = () => this.page.evaluate("window.__lightcone.idle()");
  readonly button = (name: string) => this.page.getByRole("button", { name, exact: true });
  /** "timeline", "inspector", a view such as "ring", or a place such as "lessons". */
  readonly panel = (name: string) => this.page.locator(`[data-part="${name}"]`);
  readonly live = (nodes = this.#nodes) => liveSign(this.page, nodes);
  readonly search = () => searchField(this.page);
  readonly goTo = (place: PlaceTitle) => goTo(this.page, place);
  readonly listScenarios = () => listScenarios(this.page);
  readonly openView = (view: ViewId) => openView(this.page, view);
  readonly enlarge = (view: ViewId) => enlarge(this.page, view);
  readonly command = (title: string) => command(this.page, title);
  readonly showDetail = (detail: Detail) => showDetail(this.page, detail);
}

/** Each test has a fresh lab, and a freshly loaded window in the shared tab. */
function useWindow(real: RealWindow, startLab: () => Promise<void>, size?: Size): RealWindow {
  beforeAll(() => real.startBrowser());
  afterAll(() => real.end());
  beforeEach(async ({ onTestFinished }) => {
    await startLab();
    onTestFinished(({ task }) => {
      // It may have left a key or a button pressed.
      if (task.result?.state === "fail") spoilTab();
      return real.endLab();
    });
    await real.open(size);
  });
  return real;
}

/** For views that need processes or files. Each test starts its nodes, so ask for few. */
export function useRealWindow(nodes?: number, choice?: LabChoice, size?: Size): RealWindow {
  const real = new RealWindow(nodes, choice);
  return useWindow(real, () => real.startLab(), size);
}

/** For all other views. */
export function useSimulatedWindow(nodes = 3, size?: Size): RealWindow {
  const real = new RealWindow(nodes);
  return useWindow(real, () => real.startSimulatedLab(), size);
}
