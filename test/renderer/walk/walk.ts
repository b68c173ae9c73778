/**
 * A random walk through the window, in a real browser and on real nodes. After each action it applies the rules of
 * ./screen-rules.ts, ./clock-rule.ts and ./lab-rules.ts. The seed decides the cluster, the window's size and theme, and
 * the user's choices. Real nodes differ in timing, so two walks with one seed can part.
 *
 * `npm run walk -- --minutes 60` tries new seeds, and `npm run walk -- --seed 7` repeats one. A new screen needs nothing
 * here if it can be reached by controls with names. A new rule needs a test in which it fails.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Page } from "playwright-core";
import { studio } from "../../../main/studio/studio.ts";
import { startWebHost } from "../../../main/web/host.ts";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { drawFrom } from "../../../shared/draw.ts";
import { type OutlineUpdate, updated } from "../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../shared/trace/outline/types.ts";
import { huntWorkerEntry, workerEntry } from "../../entries.ts";
import { RunningLab } from "../../main/lab/running-lab.ts";
import { TestCluster } from "../../main/worker/cluster.ts";
import { borrowBrowser } from "../../shared-browser.ts";
import { liveSign } from "../shell/ways.ts";
import { ClockWatch } from "./clock-rule.ts";
import { controlsOf } from "./controls.ts";
import { GuardedLab } from "./guarded-lab.ts";
import { judgeConsent, judgeOutline } from "./lab-rules.ts";
import { type Finding, findingsOf, judgeScreen, ProgressWatch } from "./screen-rules.ts";
import { sizes, User } from "./user.ts";

const root = join(import.meta.dirname, "../../..");
const screenshots = join(root, "out/walk");
/** Ends what hangs, not what is slow. */
const patienceMs = 90_000;

const clusters: readonly CommandParams<"cluster.new">[] = [
  { nodes: 3 },
  { nodes: 5 },
  { nodes: 3, replication: { consistency: "strong" } },
  { nodes: 3, clockStore: "memory" },
  { nodes: 4, zones: ["eu-a", "eu-b", "eu-c"] },
  { nodes: 2, n: 2, r: 1, w: 1, replication: { conflicts: { "": "last-write-wins" } } },
  { nodes: 3, kind: "register" },
];

export interface Failure extends Finding {
  readonly actions: readonly string[];
  readonly screenshot: string;
}

export const describeFailure = ({ rule, what, actions, screenshot }: Failure): string =>
  [`${rule}: ${what}`, ...actions.map((words, index) => `  ${index}. ${words}`), screenshot].join("\n");

/** Collects the page's errors, and keeps it from other hosts. */
export async function watchPage(page: Page, ownUrl: string): Promise<string[]> {
  const errors: string[] = [];
  const { origin } = new URL(ownUrl);
  await page.context().route(
    (url) => url.protocol.startsWith("http") && url.origin !== origin,
    (route) => route.abort(),
  );
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => void (message.type() === "error" && errors.push(message.text())));
  page.on("popup", (popup) => void popup.close());
  // With a listener, the browser opens no chooser of its own.
  page.on("filechooser", () => undefined);
  return errors;
}

/** A replay draws for as long as it plays. */
async function drawn(page: Page): Promise<Finding[]> {
  const isDrawn = await page.evaluate(`new Promise((resolve) => {
    const timer = setInterval(() => document.querySelector('[aria-label="Pause the replay"]') && end(true), 300);
    const end = (isDrawn) => resolve(isDrawn, clearInterval(timer));
    setTimeout(end, ${patienceMs}, false);
    window.__lightcone.idle().then(() => end(true));
  })`);
  return findingsOf("progress", isDrawn ? [] : ["the window does not finish drawing"]);
}

/** A screen may pass through states that nobody can see, so a finding counts only if it stays. */
async function lookAt(page: Page, isKnown: (finding: Finding) => boolean) {
  let lasting: Finding[] = [];
  for (let look = 0; ; look++) {
    const stuck = await drawn(page);
    const controls = await controlsOf(page);
    const now = (await judgeScreen(page, controls)).filter((finding) => !isKnown(finding));
    lasting = look === 0 ? now : lasting.filter(({ what }) => now.some((each) => each.what === what));
    if (lasting.length === 0 || look === 2) return { controls, findings: [...stuck, ...lasting] };
    await page.waitForTimeout(400);
  }
}

const kindOf = ({ what }: Finding) => what.replaceAll(/\d+/g, "0");

const selectionIn = (page: Page): Promise<string> =>
  page.evaluate(
    () => document.querySelector<HTMLElement>("[data-part=details]")?.innerText.slice(0, 120) ?? "",
  );

/** Returns the first failure of each kind, and goes on after it. */
export async function walk(
  seed: number,
  length: number,
  onAction?: (words: string) => void,
): Promise<{ actions: number; failures: Failure[] }> {
  const draw = drawFrom(seed);
  const cluster = clusters[seed % clusters.length]!;
  const [[width, height], theme] = [draw.one(sizes), draw.one(["light", "dark", "projector"])];
  await using stack = new AsyncDisposableStack();
  const scenarios = join(root, "assets/scenarios");
  const running = RunningLab.withoutCluster({
    pace: draw.one(["real", "slow"] as const),
    studio: studio({ scenarios, workerEntry, huntWorkerEntry, version: "0.0.0" }),
  });
  stack.defer(() => running.close());
  const outside = new TestCluster();
  stack.defer(() => outside.end());
  const [{ address, process: outsider }] = await Promise.all([
    outside.start("outside", { flags: ["--n=1", "--r=1", "--w=1"] }),
    running.call("cluster.new", cluster),
  ]);
  // Unlike the lab's nodes, it would outlive a walk that is ended with Ctrl+C.
  const endOutsider = () => void outsider.kill("SIGKILL");
  process.once("exit", endOutsider);
  stack.defer(() => void process.off("exit", endOutsider));
  const lab = new GuardedLab(running.lab, [address]);
  const host = await startWebHost({ lab, port: 0, rendererDir: join(root, "dist/renderer") });
  stack.defer(() => host.close());
  const browser = stack.use(await borrowBrowser());
  const page = await browser.newPage({
    viewport: { width, height },
    reducedMotion: "reduce",
    permissions: ["clipboard-read", "clipboard-write"],
  });
  page.setDefaultTimeout(patienceMs);
  const errors = await watchPage(page, host.url);
  await page.goto(host.url);
  await liveSign(page).waitFor();
  await page.keyboard.press("ControlOrMeta+Shift+P");
  await page.getByRole("dialog").getByRole("combobox").pressSequentially(`theme ${theme}`);
  await page.getByRole("option", { name: `Theme: ${theme}` }).click({ timeout: 10_000 });

  const user = new User(page, seed, address);
  const progress = new ProgressWatch(patienceMs);
  const clocks = new ClockWatch();
  const actions = [`seed ${seed}: ${JSON.stringify(cluster)} at ${width}×${height}, theme ${theme}`];
  const failures = new Map<string, Failure>();
  const note = async (findings: readonly Finding[]) => {
    const news = findings.filter((finding) => !failures.has(kindOf(finding)));
    if (news.length === 0) return;
    mkdirSync(screenshots, { recursive: true });
    const screenshot = join(screenshots, `${seed}-${actions.length - 1}.png`);
    await page.screenshot({ path: screenshot });
    for (const finding of news)
      failures.set(kindOf(finding), { ...finding, actions: [...actions], screenshot });
  };
  const outlineFindings = async () => {
    const { session } = await running.state();
    // There is none while another cluster starts.
    const { update } = await running
      .call("events.outline", { session: session.id })
      .catch(() => ({ update: null }));
    const { rows } = update === null ? emptyOutline : updated(emptyOutline, update as OutlineUpdate);
    const events = new Map(running.pushed.map((event) => [event.id, event]));
    return judgeOutline(rows, (id) => events.get(id), lab.sent);
  };

  let { controls, findings } = await lookAt(page, () => false);
  await note(findings);
  let [selection, chosen, judged] = [await selectionIn(page), "", 0];
  let named: readonly string[] = [];
  const step = async () => {
    const wasInLayer = controls.some(({ isInLayer }) => isInLayer);
    const action = await user.act(controls);
    actions.push(action.words);
    onAction?.(action.words);
    // A link may lead out of the window, and the user comes back.
    if (!(await page.evaluate("'__lightcone' in window").catch(() => false))) await page.goto(host.url);
    ({ controls, findings } = await lookAt(page, (finding) => failures.has(kindOf(finding))));
    // A menu keeps the words that opened it, and a choice at an earlier step waits until the steps are repeated.
    const isFollowUp = wasInLayer || lab.sent.slice(-50).some(({ name }) => name === "hand.continue");
    named = [...(isFollowUp ? named : []), ...action.named];
    const consent = judgeConsent(lab.sent.slice(judged), [...named, chosen]);
    judged = lab.sent.length;
    const [shown, stuck, changedClocks, unasked] = await Promise.all([
      selectionIn(page),
      progress.judge(page),
      clocks.judge(page),
      outlineFindings(),
    ]);
    if (shown.split("\n")[0] !== selection.split("\n")[0]) chosen = action.maySelect ? shown : "";
    selection = shown;
    await note([
      ...findingsOf("error", errors.splice(0)),
      ...action.findings,
      ...findings,
      ...stuck,
      ...changedClocks,
      ...consent,
      ...unasked,
    ]);
  };
  while (actions.length <= length) {
    const hanging = sleep(3 * patienceMs, true, { ref: false });
    if ((await Promise.race([step(), hanging])) !== true) continue;
    const failure = {
      rule: "progress",
      what: "the window does not respond",
      actions,
      screenshot: "",
    } as const;
    return { actions: actions.length - 1, failures: [...failures.values(), failure] };
  }
  // Work that still reports progress after that may be long, such as a lesson on real servers.
  const until = Date.now() + 1.1 * patienceMs;
  while (progress.isWaiting && failures.size === 0 && Date.now() < until) {
    await page.waitForTimeout(200);
    await note(await progress.judge(page));
  }
  return { actions: actions.length - 1, failures: [...failures.values()] };
}
